package live

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/skip"
)

const (
	patroniBinary = "/usr/bin/patroni"
	// Patroni runs in the network namespace of the local cluster's control plane, where Services and the cluster's DNS are reachable.
	controlPlaneNetwork = "etcd-local-control-plane"
	clusterResolvConf   = "/var/lib/etcd-operator-local/resolv.conf"
	// The first node has these ports, and the second one the next.
	postgresPort, apiPort = 25432, 28008
	// patroniTLSMount is where configurations expect the client certificate.
	patroniTLSMount = "/etc/etcd-tls"
	// leaderLogLine is logged after each cycle in which Patroni has renewed its leader lock in etcd.
	leaderLogLine = "the leader with the lock"
)

// postgresConfig is the part of Patroni's configuration that has nothing to do with etcd.
//
//nolint:dupword // In pg_hba, the first all is the database and the second the user.
const postgresConfig = `
scope: pg
name: pg-%[4]d
restapi: {listen: "127.0.0.1:%[5]d", connect_address: "127.0.0.1:%[5]d"}
bootstrap: {dcs: {}, initdb: [no-sync], pg_hba: ["local all all trust", "host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"]}
postgresql:
  listen: 127.0.0.1:%[3]d
  connect_address: 127.0.0.1:%[3]d
  data_dir: %[1]s/data
  bin_dir: %[2]s
  pgpass: %[1]s/pgpass
  parameters: {unix_socket_directories: "%[1]s", shared_buffers: 16MB, fsync: "off"}
  authentication: {superuser: {username: postgres, password: test}, replication: {username: replicator, password: test}}
`

// Patroni is the distribution's Patroni with one PostgreSQL server, running on the test machine.
type Patroni struct {
	kubernetes  *Kubernetes
	dir, binDir string
	// node numbers the nodes of a PostgreSQL cluster.
	node                  int
	etcdConfig, tlsSecret string
}

// RequirePatroni skips the test if Patroni cannot run.
func (k *Kubernetes) RequirePatroni() {
	k.T.Helper()
	k.RequireLocal("running Patroni against Services")
	if _, err := os.Stat(patroniBinary); err != nil || postgresBinDir() == "" || os.Geteuid() != 0 {
		skip.Missing(k.T, "Patroni", "run hack/test-e2e.sh as root, which installs it with PostgreSQL")
	}
}

func postgresBinDir() string {
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if len(found) == 0 {
		return ""
	}
	return filepath.Dir(found[len(found)-1])
}

// StartPatroni starts Patroni with the etcd3 section of its configuration and the certificate from a Secret. It stops when the test ends.
func (k *Kubernetes) StartPatroni(etcdConfig, tlsSecret string) *Patroni {
	k.T.Helper()
	return k.startPatroni(etcdConfig, tlsSecret, 0)
}

// StartReplica starts a second node, and waits until it streams from this one.
func (p *Patroni) StartReplica(timeout time.Duration) *Patroni {
	p.kubernetes.T.Helper()
	replica := p.kubernetes.startPatroni(p.etcdConfig, p.tlsSecret, p.node+1)
	replica.WaitFor("SELECT status FROM pg_stat_wal_receiver", "streaming", timeout)
	return replica
}

// SwitchOver makes a replica the primary.
func (p *Patroni) SwitchOver(to *Patroni, timeout time.Duration) {
	p.kubernetes.T.Helper()
	p.kubernetes.Eventually("Patroni switches over", timeout, func(context.Context) error {
		output, err := HostCommand(p.dir, patroniBinary+"ctl", "--config-file=patroni.yml", "switchover", "--force",
			fmt.Sprint("--candidate=pg-", to.node)).CombinedOutput()
		if !strings.Contains(string(output), "Successfully switched over") {
			return errors.Join(err, errors.New(string(output)))
		}
		return nil
	})
	to.WaitPrimary(timeout)
}

// WaitFor repeats a statement until it has a result.
func (p *Patroni) WaitFor(statement, want string, timeout time.Duration) {
	p.kubernetes.T.Helper()
	p.kubernetes.Eventually(fmt.Sprintf("%s on pg-%d returns %q", statement, p.node, want), timeout, func(ctx context.Context) error {
		got, err := p.psql(ctx, "--command="+statement)
		if err == nil && got != want {
			err = fmt.Errorf("it returns %q", got)
		}
		return err
	})
}

func (p *Patroni) psql(ctx context.Context, commands ...string) (string, error) {
	flags := []string{
		"--no-psqlrc", "--quiet", "--tuples-only", "--set=ON_ERROR_STOP=1",
		"--host=" + p.dir, fmt.Sprint("--port=", postgresPort+p.node), "--username=postgres",
	}
	output, err := exec.CommandContext(ctx, filepath.Join(p.binDir, "psql"), append(flags, commands...)...).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%w: %s", err, output)
	}
	return strings.TrimSpace(string(output)), nil
}

func (k *Kubernetes) startPatroni(etcdConfig, tlsSecret string, node int) *Patroni {
	k.T.Helper()
	dir, err := os.MkdirTemp("", "patroni-") // The postgres user cannot enter T.TempDir.
	if err != nil {
		k.T.Fatal(err)
	}
	k.T.Cleanup(func() { _ = os.RemoveAll(dir) })
	p := &Patroni{kubernetes: k, dir: dir, binDir: postgresBinDir(), node: node, etcdConfig: etcdConfig, tlsSecret: tlsSecret}
	if err := p.writeFiles(); err != nil {
		k.T.Fatal(err)
	}
	log, err := os.Create(filepath.Join(dir, "log"))
	if err != nil {
		k.T.Fatal(err)
	}
	defer log.Close()
	process := HostCommand(dir, "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--pdeathsig=TERM", patroniBinary, "patroni.yml")
	process.Stdout, process.Stderr = log, log
	if err := process.Start(); err != nil {
		k.T.Fatal(err)
	}
	k.T.Cleanup(func() { p.stop(process) })
	return p
}

func (p *Patroni) writeFiles() error {
	var secret corev1.Secret
	if err := p.kubernetes.Get(context.Background(), key(p.kubernetes.Namespace, p.tlsSecret), &secret); err != nil {
		return err
	}
	owner, err := user.Lookup("postgres")
	if err != nil {
		return err
	}
	uid, _ := strconv.Atoi(owner.Uid)
	files := secret.Data
	files["patroni.yml"] = fmt.Appendf([]byte(strings.ReplaceAll(p.etcdConfig, patroniTLSMount, p.dir)), postgresConfig,
		p.dir, p.binDir, postgresPort+p.node, p.node, apiPort+p.node)
	for name, content := range files {
		path := filepath.Join(p.dir, name)
		err = errors.Join(err, os.WriteFile(path, content, 0o600), os.Chown(path, uid, -1))
	}
	return errors.Join(err, os.Chown(p.dir, uid, -1))
}

func (p *Patroni) stop(process *exec.Cmd) {
	_ = process.Process.Signal(syscall.SIGTERM)
	kill := time.AfterFunc(30*time.Second, func() { _ = process.Process.Kill() })
	defer kill.Stop()
	_ = process.Wait()
	// PostgreSQL outlives a Patroni that was killed.
	_ = exec.Command("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups",
		filepath.Join(p.binDir, "pg_ctl"), "stop", "--mode=immediate", "--pgdata="+filepath.Join(p.dir, "data")).Run()
	if p.kubernetes.T.Failed() {
		p.kubernetes.T.Logf("Patroni's log:\n%s", p.Log())
	}
}

// Dir returns the directory with the client certificate.
func (p *Patroni) Dir() string { return p.dir }

// Log returns the output of Patroni and PostgreSQL.
func (p *Patroni) Log() string {
	content, _ := os.ReadFile(filepath.Join(p.dir, "log"))
	return string(content)
}

// WaitPrimary waits until Patroni renews its leader lock and PostgreSQL accepts a write. It returns PostgreSQL's start time, which
// changes with a demotion.
func (p *Patroni) WaitPrimary(timeout time.Duration) (started string) {
	p.kubernetes.T.Helper()
	renewals := strings.Count(p.Log(), leaderLogLine)
	p.kubernetes.Eventually("Patroni has a writable primary", timeout, func(ctx context.Context) error {
		if strings.Count(p.Log(), leaderLogLine) == renewals {
			return errors.New("the leader lock was not renewed")
		}
		var err error
		started, err = p.psql(ctx, "--command=CREATE TABLE probe (); DROP TABLE probe", "--command=SELECT pg_postmaster_start_time()")
		return err
	})
	return started
}
