package cli

import (
	"bufio"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

// Confirmation asks the user before a command replaces the data or the volumes of a cluster. Without a terminal, it asks nothing.
type Confirmation struct {
	command *cobra.Command
	yes     bool
}

// Flag adds --yes to a command.
func (c *Confirmation) Flag(command *cobra.Command) {
	c.command = command
	command.Flags().BoolVarP(&c.yes, "yes", "y", false, "Do not ask for confirmation")
}

// Require is like [Confirmation.Ask], but without a terminal it needs --yes.
func (c *Confirmation) Require(preview string) error {
	if c.yes || !IsTerminal(c.command.InOrStdin()) {
		if fmt.Fprint(c.command.ErrOrStderr(), preview); !c.yes {
			return errors.New("nothing was changed; pass --yes to confirm without a terminal")
		}
	}
	return c.Ask(preview)
}

// Ask prints a preview, and returns an error unless the user agrees.
func (c *Confirmation) Ask(preview string) error {
	in := c.command.InOrStdin()
	if c.yes || !IsTerminal(in) {
		return nil
	}
	defer HideElapsed()()
	fmt.Fprint(c.command.ErrOrStderr(), preview, "Continue? [y/N] ")
	answers := make(chan string, 1)
	go func() {
		line, _ := bufio.NewReader(in).ReadString('\n')
		answers <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case <-c.command.Context().Done():
	case answer := <-answers:
		if answer == "y" || answer == "yes" {
			return nil
		}
	}
	return errors.New("canceled; nothing was changed")
}
