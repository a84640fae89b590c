package survivor

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/subprocess"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil"
)

// Fields of etcd's InternalRaftRequest (api/etcdserverpb/raft_internal.proto).
const (
	// oldRequest is of etcd's first interface, by which 3.5 tells of members and versions.
	oldRequest = 2
	// firstOfCluster is the first of those that are about members and versions, not about data.
	firstOfCluster = 1300
)

// changesOf are the changes of data among entries.
func changesOf(entries []*raftpb.Entry) (changes [][]byte) {
	for _, e := range entries {
		if e.GetType() == raftpb.EntryNormal && changesData(e.GetData()) {
			changes = append(changes, e.GetData())
		}
	}
	return changes
}

// changesData reads only the field numbers of a request. The generated type lacks oldRequest, and rejects strings that
// are not UTF-8, which etcd 3.5 and 3.6 accept.
func changesData(request []byte) bool {
	for rest := request; len(rest) > 0; {
		field, _, length := protowire.ConsumeField(rest)
		if length < 0 || field == oldRequest || field >= firstOfCluster {
			return false
		}
		rest = rest[length:]
	}
	return len(request) > 0
}

// replay has etcd itself apply changes to a database, as a member of a cluster of two whose other member does not exist.
func (s Settings) replay(ctx context.Context, database string, changes [][]byte) error {
	folder := database + ".replay"
	data := filepath.Join(folder, "data")
	if err := os.Mkdir(folder, 0o700); err != nil {
		return err
	}
	if err := snapshot.MakeData(ctx, s.Etcdutl, database, data, "--name=replay", "--initial-cluster="+replayCluster, "--initial-advertise-peer-urls=unix://peer:1"); err != nil {
		return fmt.Errorf("etcdutl cannot prepare the database of %s: %w", s.Member, err)
	}
	last, err := appendCommitted(filepath.Join(data, "member", "wal"), append(changes, lastChanges()...))
	if err != nil {
		return err
	}
	made := filepath.Join(data, "member", "snap", "db")
	// Etcd writes what it has applied after a tenth of a second. Killed before, it goes on from there.
	for wait := 200 * time.Millisecond; ; wait *= 2 {
		if err := s.apply(ctx, folder, last, wait); err != nil {
			return fmt.Errorf("etcd cannot apply the WAL of %s: %w", s.Member, err)
		}
		content, err := readDatabase(made)
		if err != nil {
			return err
		}
		if content.damage != "" {
			return errors.New(content.damage)
		}
		switch index := content.applied.Index; {
		case index == last:
			return errors.Join(os.Rename(made, database), os.RemoveAll(folder))
		case index > last || wait > time.Minute:
			return fmt.Errorf("etcd applied the WAL of %s only to entry %d of %d; retry", s.Member, index, last)
		}
	}
}

// replayCluster are the two members. Etcd wants a port, which becomes a part of the socket's name.
const replayCluster = "replay=unix://peer:1,nobody=unix://nobody:1"

// lastChanges are two that cancel each other out: an alarm of a member that does not exist, and its end. With each change of its database etcd writes
// down the index of the entry, so that afterward all is known to be there. Not every change of clients is one of the database.
func lastChanges() (changes [][]byte) {
	member := rand.Uint64() //nolint:gosec // It is no secret.
	for _, action := range []etcdserverpb.AlarmRequest_AlarmAction{etcdserverpb.AlarmRequest_ACTIVATE, etcdserverpb.AlarmRequest_DEACTIVATE} {
		change, _ := proto.Marshal(&etcdserverpb.InternalRaftRequest{
			ID: 1, Alarm: &etcdserverpb.AlarmRequest{Action: action, MemberID: member, Alarm: etcdserverpb.AlarmType_NOSPACE},
		})
		changes = append(changes, change)
	}
	return changes
}

// apply runs etcd until it has applied an entry, and a while longer.
func (s Settings) apply(ctx context.Context, folder string, last uint64, wait time.Duration) error {
	var said bytes.Buffer
	process := exec.CommandContext(ctx, s.Etcd, "--name=replay", "--data-dir=data", //nolint:gosec // The caller's program.
		"--listen-client-urls=unix://client:1", "--advertise-client-urls=unix://client:1", "--listen-metrics-urls=unix://metrics",
		"--listen-peer-urls=unix://peer:1", "--initial-advertise-peer-urls=unix://peer:1", "--initial-cluster="+replayCluster,
		"--quota-backend-bytes=-1", "--unsafe-no-fsync", "--log-level=error")
	process.Dir, process.Stdout, process.Stderr = folder, &said, &said
	process.Env = []string{} // Etcd takes settings from there, too.
	process.SysProcAttr = subprocess.KillWithParent()
	place, err := os.Open(folder)
	if err != nil {
		return err
	}
	defer place.Close()
	if err := process.Start(); err != nil {
		return err
	}
	ended := make(chan struct{})
	go func() {
		_ = process.Wait()
		close(ended)
	}()
	defer func() {
		_ = process.Process.Kill()
		<-ended
	}()
	metrics := metricsIn(place)
	defer metrics.CloseIdleConnections()
	look := time.NewTicker(50 * time.Millisecond)
	defer look.Stop()
	for {
		select {
		case <-ended:
			return errors.Join(ctx.Err(), fmt.Errorf("it exited: %s", snapshot.LastLine(said.Bytes())))
		case <-look.C:
			if appliedBy(ctx, metrics) < last {
				continue
			}
			return timeutil.Sleep(ctx, wait)
		}
	}
}

// metricsIn asks the process for its metrics whose socket is in a folder. The path of a socket may have 107 bytes, and this one always fits.
func metricsIn(folder *os.File) *http.Client {
	return &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) {
			return (&net.Dialer{}).DialContext(ctx, "unix", fmt.Sprintf("/proc/self/fd/%d/metrics", folder.Fd()))
		},
	}}
}

var applied = regexp.MustCompile(`(?m)^etcd_server_proposals_applied_total (\S+)$`)

// appliedBy is the last entry that an etcd says it has applied; 0 if it does not answer yet.
func appliedBy(ctx context.Context, metrics *http.Client) uint64 {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://replay/metrics", nil)
	if err != nil {
		return 0
	}
	answer, err := metrics.Do(request)
	if err != nil {
		return 0
	}
	defer answer.Body.Close()
	var body bytes.Buffer
	if _, err := body.ReadFrom(answer.Body); err != nil {
		return 0
	}
	found := applied.FindSubmatch(body.Bytes())
	if found == nil {
		return 0
	}
	index, _ := strconv.ParseFloat(string(found[1]), 64)
	return uint64(index)
}
