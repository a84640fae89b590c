package large

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime/pprof"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// Variables by which the test's program knows that it is to be an agent: the folder where its files are, where it tells its progress, and
// the file for a profile, if one is wanted.
const (
	rootVariable    = "LARGE_AGENT_ROOT"
	listenVariable  = "LARGE_AGENT_LISTEN"
	profileVariable = "LARGE_AGENT_PROFILE"
)

func TestMain(m *testing.M) {
	if root := os.Getenv(rootVariable); root != "" {
		if err := beAgent(root); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

// beAgent does what etcd-agent does in a pod.
func beAgent(root string) error {
	if file := os.Getenv(profileVariable); file != "" {
		to, err := os.Create(file)
		if err != nil {
			return err
		}
		if err := pprof.StartCPUProfile(to); err != nil {
			return err
		}
		defer pprof.StopCPUProfile()
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	var asked task.Task
	if err := json.Unmarshal([]byte(os.Getenv(task.Variable)), &asked); err != nil {
		return err
	}
	done, err := agent.Agent{Root: root, Output: os.Stderr, Listen: os.Getenv(listenVariable)}.Do(ctx, asked)
	if err != nil {
		return err
	}
	_, err = os.Stdout.Write(done.Encode())
	return err
}

// usage is what something took. Memory is what no limit can take back from a process: what it has of files is read again when it is needed.
type usage struct {
	took, processor time.Duration
	// agent is the most memory that the agent itself had, and all that with the programs that it started.
	agent, all int64
}

func (u usage) String() string {
	return fmt.Sprintf("%7.2f s, %7.2f s of a processor, %5d MiB, with etcd's programs %5d MiB", u.took.Seconds(), u.processor.Seconds(), u.agent>>20, u.all>>20)
}

// process is an agent that runs.
type process struct {
	t       *testing.T
	command *exec.Cmd
	out     bytes.Buffer
	began   time.Time
	listen  string
	kind    task.Kind

	mutex   sync.Mutex
	used    usage
	sampled sync.WaitGroup
	end     chan struct{}
}

// start starts an agent in a process of its own.
func start(t *testing.T, root, listen string, asked task.Task) *process {
	t.Helper()
	order, err := json.Marshal(asked)
	if err != nil {
		t.Fatal(err)
	}
	p := &process{t: t, command: exec.Command(os.Args[0]), began: time.Now(), listen: listen, kind: asked.Kind, end: make(chan struct{})}
	p.command.Env = append(os.Environ(), task.Variable+"="+string(order), rootVariable+"="+root, listenVariable+"="+listen)
	if *profiles != "" {
		p.command.Env = append(p.command.Env, profileVariable+"="+filepath.Join(*profiles, string(asked.Kind)))
	}
	p.command.Stdout, p.command.Stderr = &p.out, os.Stderr
	p.command.SysProcAttr = subprocess.KillWithParent()
	if err := p.command.Start(); err != nil {
		t.Fatal(err)
	}
	p.sampled.Go(func() {
		for {
			own, all := memory(p.command.Process.Pid)
			p.mutex.Lock()
			p.used.agent, p.used.all = max(p.used.agent, own), max(p.used.all, all)
			p.mutex.Unlock()
			select {
			case <-p.end:
				return
			case <-time.After(20 * time.Millisecond):
			}
		}
	})
	return p
}

// wait waits for the end, and tells what became of the task and what it took.
func (p *process) wait() (task.Result, usage) {
	p.t.Helper()
	err := p.command.Wait()
	close(p.end)
	p.sampled.Wait()
	if err != nil {
		p.t.Fatalf("the agent that is to %s: %v", p.kind, err)
	}
	p.used.took = time.Since(p.began)
	p.used.processor = p.command.ProcessState.UserTime() + p.command.ProcessState.SystemTime()
	return task.Decode(p.out.String()), p.used
}

// memory is what a process has by itself, and with all that it has started.
func memory(pid int) (own, all int64) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0, 0 // It has ended.
	}
	for line := range strings.Lines(string(status)) {
		if value, ok := strings.CutPrefix(line, "RssAnon:"); ok {
			kilobytes, _ := strconv.ParseInt(strings.Fields(value)[0], 10, 64)
			own = kilobytes << 10
		}
	}
	all = own
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid))
	for _, thread := range threads {
		children, _ := os.ReadFile(thread)
		for _, child := range strings.Fields(string(children)) {
			if number, err := strconv.Atoi(child); err == nil {
				_, more := memory(number)
				all += more
			}
		}
	}
	return own, all
}

// timed runs one of etcd's own programs.
func timed(t *testing.T, program string, arguments ...string) usage {
	t.Helper()
	began := time.Now()
	command := exec.Command(program, arguments...)
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s %v: %v: %s", program, arguments, err, out)
	}
	return usage{took: time.Since(began), processor: command.ProcessState.UserTime() + command.ProcessState.SystemTime()}
}
