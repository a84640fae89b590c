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
