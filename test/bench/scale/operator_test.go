//go:build bench

package scale

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/repository"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/internal/environment"
)

const (
	metricsAddress = "127.0.0.1:9001"
	pprofAddress   = "127.0.0.1:9002"
)

// operator is the product: the program of the image, as the chart starts it.
type operator struct {
	*program
	began time.Time
	logs  string
}

// program is a running program.
type program struct {
	command *exec.Cmd
	ended   chan struct{}
}

func startOperator(env *environment.Environment, clusters int, flags ...string) (*operator, error) {
	program, err := repository.Program("etcd-operator")
	if err != nil {
		return nil, err
	}
	command := exec.Command(program, "manager", "--operator-namespace=default", "--cluster-domain=cluster.local", "--agent-image=etcd-operator:test",
		"--metrics-bind-address="+metricsAddress, "--health-probe-bind-address=0")
	command.Args = append(command.Args, flags...)
	if os.Getenv("SCALE_PROFILES") != "" {
		command.Args = append(command.Args, "--pprof-bind-address="+pprofAddress)
	}
	command.Env = append(os.Environ(), "KUBECONFIG="+env.Kubeconfig, fmt.Sprint("GOMEMLIMIT=", memoryLimit(clusters)/5*4))
	began := time.Now()
	started, err := startLogged(command, filepath.Join(env.Logs(), "etcd-operator.log"))
	return &operator{started, began, env.Logs()}, err
}

// startLogged starts a program that dies with this one, with its output in a file.
func startLogged(command *exec.Cmd, log string) (*program, error) {
	file, err := os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	command.Stdout, command.Stderr = file, file
	command.SysProcAttr = subprocess.KillWithParent()
	p, started := &program{command, make(chan struct{})}, make(chan error)
	go func() {
		runtime.LockOSThread() // The kernel kills the program when the thread ends that has started it.
		err := command.Start()
		started <- err
		if err == nil {
			_ = command.Wait()
		}
		close(p.ended)
	}()
	return p, <-started
}

// end sends the program a signal and waits until it has ended.
func (p *program) end(signal syscall.Signal) {
	_ = p.command.Process.Signal(signal) // It may have ended already.
	<-p.ended
}

// usage is what the operator, and the members beside it, have taken so far.
type usage struct {
	at                time.Time
	operator, members time.Duration
	// reads are requests to the API server that change nothing, writes those that do, but for the lease.
	reads  int
	writes []string
	// backupReconciles counts the reconciles of EtcdBackups.
	backupReconciles int
	// heap is what the operator holds in its heap, garbage that was not collected yet included, spans the pages that it is spread over, and stacks what its
	// goroutines do, in bytes.
	heap, spans, stacks float64
}

func (o *operator) usage(members int) (usage, error) {
	own, err := processorTime(o.command.Process.Pid)
	if err != nil {
		return usage{}, err
	}
	others, err := processorTime(members)
	if err != nil {
		return usage{}, err
	}
	u := usage{at: time.Now(), operator: own, members: others}
	if err := u.readMetrics(); err != nil {
		return usage{}, err
	}
	u.writes, err = writes(filepath.Join(o.logs, "audit.log"))
	return u, err
}

// processorTime is what a process has taken of the processors (proc_pid_stat(5)).
func processorTime(pid int) (time.Duration, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, err
	}
	fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')')+2:]))
	user, err := strconv.Atoi(fields[11])
	system, errSystem := strconv.Atoi(fields[12])
	return time.Duration(user+system) * 10 * time.Millisecond, errors.Join(err, errSystem)
}

// residentMemory is the memory of a process in bytes.
type residentMemory struct {
	// all is the current size, and peak the largest so far.
	all, peak float64
	// own excludes the pages of the binary, which the kernel can drop and read again.
	own float64
}

func memory(pid int) (residentMemory, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return residentMemory{}, err
	}
	size := func(field string) float64 {
		_, rest, _ := strings.Cut(string(text), field+":")
		kilobytes, _ := strconv.Atoi(strings.Fields(rest)[0])
		return float64(kilobytes) * 1024
	}
	return residentMemory{all: size("VmRSS"), peak: size("VmHWM"), own: size("RssAnon")}, nil
}

// readMetrics asks the operator how many requests it has made that read, and what it has in memory.
func (u *usage) readMetrics() error {
	answer, err := get("http://" + metricsAddress + "/metrics")
	if err != nil {
		return err
	}
	defer func() { _ = answer.Close() }()
	lines := bufio.NewScanner(answer)
	for lines.Scan() {
		name, text, _ := strings.Cut(lines.Text(), " ")
		value, _ := strconv.ParseFloat(text, 64)
		switch {
		case strings.HasPrefix(name, "rest_client_requests_total{") && strings.Contains(name, `method="GET"`):
			u.reads += int(value)
		case strings.HasPrefix(name, `controller_runtime_reconcile_total{controller="etcdbackup",`):
			u.backupReconciles += int(value)
		case name == "go_memstats_heap_alloc_bytes":
			u.heap = value
		case name == "go_memstats_heap_inuse_bytes":
			u.spans = value
		case name == "go_memstats_stack_inuse_bytes":
			u.stacks = value
		}
	}
	return lines.Err()
}

// writes are those of the operator in the API server's audit log.
func writes(log string) (all []string, err error) {
	file, err := os.Open(log)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	reader := bufio.NewReader(file)
	for {
		line, err := reader.ReadString('\n')
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, err
		}
		if strings.Contains(line, `"userAgent":"etcd-operator/`) && strings.Contains(line, `"stage":"ResponseComplete"`) && !strings.Contains(line, `"resource":"leases"`) {
			_, uri, _ := strings.Cut(line, `"requestURI":"`)
			uri, _, _ = strings.Cut(uri, `"`)
			_, verb, _ := strings.Cut(line, `"verb":"`)
			verb, _, _ = strings.Cut(verb, `"`)
			all = append(all, verb+" "+uri)
		}
	}
}

// profile writes a profile of the operator beside the results: one of some seconds, or one of the moment.
func profile(kind, name string, seconds int) error {
	if os.Getenv("SCALE_PROFILES") == "" {
		return nil
	}
	during := ""
	if seconds > 0 {
		during = fmt.Sprintf("?seconds=%d", seconds)
	}
	answer, err := get(fmt.Sprintf("http://%s/debug/pprof/%s%s", pprofAddress, kind, during))
	if err != nil {
		return err
	}
	defer func() { _ = answer.Close() }()
	root, err := repository.Root()
	if err != nil {
		return err
	}
	results := filepath.Join(root, "build", "results")
	if err := os.MkdirAll(results, 0o750); err != nil {
		return err
	}
	file, err := os.Create(filepath.Join(results, fmt.Sprintf("scale-%s.%s.pprof", name, kind)))
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	_, err = io.Copy(file, answer)
	return err
}

// order tells the members something.
func order(what string) error {
	answer, err := get("http://" + nodesAddress + what)
	if err != nil {
		return err
	}
	return answer.Close()
}

func whatMembersSaw() (all seen, err error) {
	answer, err := get("http://" + nodesAddress + "/seen")
	if err != nil {
		return all, err
	}
	defer func() { _ = answer.Close() }()
	err = json.NewDecoder(answer).Decode(&all)
	return all, err
}

func get(url string) (io.ReadCloser, error) {
	request, err := http.NewRequestWithContext(context.Background(), http.MethodGet, url, http.NoBody)
	if err != nil {
		return nil, err
	}
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	if answer.StatusCode != http.StatusOK {
		return nil, errors.Join(fmt.Errorf("%s: %s", url, answer.Status), answer.Body.Close())
	}
	return answer.Body, nil
}

// memoryLimit is the documented limit of the operator's container, in bytes. The operator sets GOMEMLIMIT to four fifths of it.
func memoryLimit(clusters int) int { return (384 + max(clusters-200, 0)) << 20 }
