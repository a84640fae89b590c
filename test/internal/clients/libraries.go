package clients

import (
	"bufio"
	"crypto/rand"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// The libraries, by their headings in the manual.
const (
	Go         = "Go"
	PythonGRPC = "python-etcd3"
	PythonHTTP = "etcd3gw"
	Node       = "Node.js"
	// NodeDefaults is the example for Node.js with the circuit breaker that the library has by default.
	NodeDefaults = "Node.js-defaults"
)

const (
	// python is the interpreter that finds Debian's packages.
	python = "/usr/bin/python3"
	probes = "test/internal/clients/probes/"
	// maxAttempts bounds the connections that are opened to reach every member.
	maxAttempts = 60
)

// HasPythonGRPC reports whether Debian's python3-etcd3 is installed.
func HasPythonGRPC() bool { return exec.Command(python, "-c", "import etcd3").Run() == nil }

// probeCommand returns the arguments that run a library's probe.
func (t Target) probeCommand(library, dir string) []string {
	t.T.Helper()
	if library == Go {
		if !strings.Contains(t.read(probes+"main.go"), t.example(Go, "go", dir)) {
			t.T.Fatal("the Go example in docs/connecting.md differs from " + probes + "main.go")
		}
		return []string{t.inCheckout("build/bin/probes"), "https://" + t.Host() + ":2379", dir}
	}
	if library == PythonGRPC || library == PythonHTTP {
		t.must(os.WriteFile(filepath.Join(dir, "probe.py"), []byte(t.example(library, "python", dir)+t.read(probes+"probe.py")), 0o600))
		return []string{python, "probe.py"}
	}
	example := t.example(Node, "js", dir)
	if library == NodeDefaults {
		example = strings.Replace(example, ", faultHandling }", " }", 1)
	}
	t.must(os.WriteFile(filepath.Join(dir, "probe.js"), []byte(example+t.read(probes+"probe.js")), 0o600))
	return []string{"env", "NODE_PATH=" + t.inCheckout("build/bin/etcd3-node/node_modules"), "node", "probe.js"}
}

// StartLibrary starts a process for each member, with one connection through the Service. It writes five times a second,
// watches its key, and keeps a lease of 15 s. It starts a new watch or lease only when its library reports the end of one.
func (t Target) StartLibrary(library string) (connections []*Connection) {
	t.T.Helper()
	dir := t.mount(t.T.TempDir())
	args, members, reached := t.probeCommand(library, dir), len(t.MustMembers(t.Etcd)), map[string]bool{}
	for attempt := 0; len(reached) < members; attempt++ {
		if attempt == maxAttempts {
			t.T.Fatalf("%s has reached %d of %d members; see its log in build/results/clients", library, len(reached), members)
		}
		key := "/clients/" + rand.Text()
		process := command(dir, append(args, key)...)
		input, err := process.StdinPipe()
		t.must(err)
		output, err := process.StdoutPipe()
		t.must(err)
		kill, lines := t.start(library, process), bufio.NewScanner(output)
		deadline := time.AfterFunc(time.Minute, kill)
		connected := lines.Scan()
		if !deadline.Stop() {
			t.T.Fatalf("%s has not connected within a minute; see its log in build/results/clients, and those of the members", library)
		}
		if !connected || !strings.HasPrefix(lines.Text(), "member ") || reached[lines.Text()] {
			kill()
			continue
		}
		reached[lines.Text()] = true
		_, err = io.WriteString(input, "\n")
		t.must(err)
		c := &Connection{Client: library, leasePrefix: key + "/lease"}
		go c.follow(lines)
		connections = append(connections, c)
	}
	t.WaitWorking(connections)
	return connections
}

// follow records the output of a probe.
func (c *Connection) follow(lines *bufio.Scanner) {
	for lines.Scan() {
		switch kind, rest, _ := strings.Cut(lines.Text(), " "); kind {
		case "write":
			took, _ := time.ParseDuration(rest + "s")
			c.record(&c.writes, sample{took: took})
		case "watch":
			c.record(&c.watches, sample{})
		default:
			c.record(&c.failures, sample{text: rest})
		}
	}
}
