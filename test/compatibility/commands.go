package compatibility

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	// helpSection matches a heading and its indented lines. Each section lists commands, apart from otherSections.
	helpSection   = regexp.MustCompile(`(?m)^([A-Z][\w ]+):\n((?:  .*\n)+)`)
	otherSections = []string{"Aliases", "Examples", "Flags", "Global Flags"}
	flagLine      = regexp.MustCompile(`(?m)^ +(?:(-\w), )?(--[\w-]+)`)
	flagAlias     = regexp.MustCompile(`\(alias:\s+(--[\w-]+)\)`)
)

// readCommands builds the operator and the plugin, and adds the commands and flags that their help lists.
func (s Surface) readCommands(checkout string) error {
	directory, err := os.MkdirTemp("", "compatibility")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(directory) }()
	for _, binary := range []string{"etcd-operator", "kubectl-etcd"} {
		build := exec.Command("go", "build", "-tags=grpcnotrace", "-ldflags=-s -w", "-o", directory, "./cmd/"+binary)
		build.Dir = checkout
		if output, err := build.CombinedOutput(); err != nil {
			return fmt.Errorf("building %s: %w: %s", binary, err, output)
		}
		if err := s.addCommand(directory, []string{binary}); err != nil {
			return err
		}
	}
	return nil
}

func (s Surface) addCommand(directory string, command []string) error {
	name := strings.Join(command, " ")
	help, err := exec.Command(filepath.Join(directory, command[0]), slices.Concat(command[1:], []string{"--help"})...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s --help: %w: %s", name, err, help)
	}
	s["command "+name] = ""
	for _, match := range flagLine.FindAllSubmatch(help, -1) {
		s[fmt.Sprintf("flag %s %s", name, match[2])] = ""
		if len(match[1]) > 0 {
			s[fmt.Sprintf("flag %s %s", name, match[1])] = string(match[2])
		}
	}
	for _, match := range flagAlias.FindAllSubmatch(help, -1) {
		s[fmt.Sprintf("flag %s %s", name, match[1])] = ""
	}
	_, sections, _ := strings.Cut(string(help), "Usage:")
	for _, section := range helpSection.FindAllStringSubmatch(sections, -1) {
		if slices.Contains(otherSections, section[1]) {
			continue
		}
		for line := range strings.Lines(section[2]) {
			// Cobra adds these two to every binary.
			if sub := strings.Fields(line)[0]; sub != "help" && sub != "completion" {
				if err := s.addCommand(directory, append(slices.Clone(command), sub)); err != nil {
					return err
				}
			}
		}
	}
	return nil
}
