//go:build integration

package validation

import (
	"bytes"
	"cmp"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// command is a command of a page, in the words that a shell makes of it.
type command struct {
	line  int
	input string
	words []string
}

// stub stands in the place of a page's title, before its commands. No program is found, so bash passes each on to the test instead.
// Whoever reads the output of one gets a text that is good for a name and in base64, or a public key of age.
const stub = `exec 3>&1; cd() { :; }; export() { :; }; command_not_found_handle() { local input; read -r -d '' input;
case $1 in kubectl|helm|etcd|etcdctl|etcdutl) printf '\x1e' >&3; printf '%s\x1f' "${BASH_LINENO[0]}" "$input" "$@" >&3;; esac;
if [[ $1 == age-keygen ]]; then printf 'age1%058d\n' 0; else echo text; fi; }`

var (
	fence = regexp.MustCompile("^( *)```([a-z]*)$")
	// aside is where a command writes to, and that it goes on in the background.
	aside = regexp.MustCompile(` >>? ?[\w$./-]+| &$`)
	// inText is a command within a sentence. Two words only name a command.
	inText = regexp.MustCompile("`((?:kubectl|helm|etcdctl|etcdutl)(?: [^` ]+){2,})`")
)

// commandsOf is what a page tells its readers to run. bash takes the lines apart. It is restricted: it cannot write files, or start a
// program by its path, and says so if a page has it do that.
func commandsOf(t *testing.T, page string) (commands []command) {
	t.Helper()
	var complaints bytes.Buffer
	shell := exec.CommandContext(t.Context(), "bash", "--norc", "-r", "-c", script(string(readFile(t, filepath.Join(root, page)))), page)
	shell.Env, shell.Stderr = []string{"PATH=/nowhere"}, &complaints
	// The exit code is that of the last line, which says nothing.
	output, _ := shell.Output()
	if complaints.Len() > 0 {
		t.Errorf("a shell cannot read the commands:\n%s", &complaints)
	}
	for _, record := range strings.Split(string(output), "\x1e")[1:] {
		parts := strings.Split(record, "\x1f")
		line, _ := strconv.Atoi(parts[0])
		commands = append(commands, command{line: line, input: parts[1], words: parts[2 : len(parts)-1]})
	}
	return commands
}

// script is the page with its commands only, each on the line that it has there. A manifest becomes the input of kubectl apply.
// A fragment becomes the input of kubectl patch, unless it adds to a list that must exist.
func script(page string) string {
	lines := strings.Split(withPublicKey(page), "\n")
	patches := map[int]string{}
	for _, f := range fragmentsOf(page) {
		if !f.extendsLists() {
			patches[f.line-1] = f.patchCommand()
		}
	}
	var block, indent string
	for i, line := range lines {
		lines[i] = ""
		found := fence.FindStringSubmatch(line)
		switch {
		case found != nil && block == "manifest":
			block, lines[i] = "", "```"
		case found != nil && block != "":
			block = ""
		case found != nil && patches[i] != "":
			indent = found[1]
			block = "manifest"
			lines[i] = patches[i] + " <<'```'"
		case found != nil && strings.HasPrefix(strings.TrimSpace(lines[i+1]), "apiVersion:"):
			indent, block, lines[i] = found[1], "manifest", "kubectl apply --filename - <<'```'"
		case found != nil:
			indent, block = found[1], cmp.Or(found[2], "text")
		case block == "":
			for _, match := range inText.FindAllStringSubmatch(line, -1) {
				lines[i] += match[1] + "; "
			}
		case block == "manifest":
			lines[i] = strings.TrimPrefix(line, indent)
		case block == "sh":
			lines[i] = aside.ReplaceAllString(strings.TrimPrefix(line, indent), "")
		}
	}
	lines[0] = strings.ReplaceAll(stub, "\n", " ")
	return strings.Join(lines, "\n")
}
