package agent

import (
	"context"
	"errors"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"filippo.io/age"
	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/test/fixture/etcdtest"
)

// fakeMember says how it is, and answers a linearizable read only if it does not lag.
type fakeMember struct {
	etcdserverpb.UnimplementedKVServer
	etcdserverpb.UnimplementedMaintenanceServer
	etcdserverpb.UnimplementedClusterServer
	id, leader uint64
	lags       bool
	alarms     []string
}

func (m *fakeMember) Status(context.Context, *etcdserverpb.StatusRequest) (*etcdserverpb.StatusResponse, error) {
	return &etcdserverpb.StatusResponse{Header: &etcdserverpb.ResponseHeader{MemberId: m.id, Revision: 7}, Leader: m.leader, Errors: m.alarms}, nil
}

func (m *fakeMember) Range(context.Context, *etcdserverpb.RangeRequest) (*etcdserverpb.RangeResponse, error) {
	if m.lags {
		return nil, status.Error(codes.InvalidArgument, "etcdserver: it has not applied all of it")
	}
	return &etcdserverpb.RangeResponse{Header: &etcdserverpb.ResponseHeader{}}, nil
}

func (m *fakeMember) MemberList(context.Context, *etcdserverpb.MemberListRequest) (*etcdserverpb.MemberListResponse, error) {
	return &etcdserverpb.MemberListResponse{Members: []*etcdserverpb.Member{{ID: m.id, Name: "follower"}, {ID: m.leader, Name: "leader"}}}, nil
}

func (m *fakeMember) serve(t *testing.T, name string) task.Member {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer()
	etcdserverpb.RegisterKVServer(server, m)
	etcdserverpb.RegisterMaintenanceServer(server, m)
	etcdserverpb.RegisterClusterServer(server, m)
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(server.Stop)
	return task.Member{Name: name, URL: "http://" + listener.Addr().String()}
}

// A follower is asked for the snapshot, but not one that lacks what was acknowledged: an import would lose it.
func TestWhoIsAskedForASnapshot(t *testing.T) {
	leader := (&fakeMember{id: 1, leader: 1}).serve(t, "leader")
	follower := (&fakeMember{id: 2, leader: 1}).serve(t, "follower")
	late := (&fakeMember{id: 3, leader: 1, lags: true}).serve(t, "late")
	for want, members := range map[string][]task.Member{
		"follower": {leader, late, follower}, "leader": {late, leader}, "": {late},
	} {
		chosen, client, err := etcdAccess{name: "it", members: members}.choose(t.Context())
		if chosen.Name != want || (err == nil) != (want != "") || err != nil && !strings.Contains(err.Error(), "member late") {
			t.Errorf("%s is asked, want %s: %v", chosen.Name, want, err)
		}
		if client != nil {
			_ = client.Close()
		}
	}
}

func TestConnectLeader_ReturnsOnlyAUsableLeader(t *testing.T) {
	follower := (&fakeMember{id: 2, leader: 1}).serve(t, "follower")
	leader := (&fakeMember{id: 1, leader: 1}).serve(t, "leader")
	steppedDown := (&fakeMember{id: 1}).serve(t, "leader")
	via := etcdtest.Connect(t, follower.URL)
	for other, want := range map[task.Member]string{leader: leader.URL, steppedDown: "", {Name: "another"}: ""} {
		got := ""
		if client := (etcdAccess{members: []task.Member{follower, other}}).connectLeader(t.Context(), via); client != nil {
			got, _ = client.Endpoints()[0], client.Close()
		}
		if got != want {
			t.Errorf("with %v: connected to %q, want %q", other, got, want)
		}
	}
}

// While etcd says that members hold different data, nobody knows whose backup would be a good one. Without space, all hold the same.
func TestNobodyIsAskedWhoseDataMayBeWrong(t *testing.T) {
	for alarm, asked := range map[string]bool{"memberID:2 alarm:CORRUPT ": false, "alarm:CORRUPT": false, "memberID:2 alarm:NOSPACE ": true} {
		member := (&fakeMember{id: 3, leader: 1, alarms: []string{alarm}}).serve(t, "follower")
		for _, doubtful := range []bool{false, true} {
			_, client, err := etcdAccess{name: "it", members: []task.Member{member}, doubtful: doubtful}.choose(t.Context())
			if (err == nil) != (asked || doubtful) || err != nil && !strings.Contains(err.Error(), "the cluster has a CORRUPT alarm, so this member's data") {
				t.Errorf("with %q: %v", alarm, err)
			}
			if client != nil {
				_ = client.Close()
			}
		}
	}
}

// Of several Secrets that may have the private key, some may have something else.
func TestSeveralIdentities(t *testing.T) {
	var keys []string
	for range 2 {
		key, err := age.GenerateX25519Identity()
		if err != nil {
			t.Fatal(err)
		}
		keys = append(keys, key.String())
	}
	for name, c := range map[string]struct {
		files map[string]string
		want  []string
	}{
		"one":             {map[string]string{"identity.txt": keys[0] + "\n"}, keys[:1]},
		"one of two":      {map[string]string{"0-identity.txt": "a password", "1-identity.txt": "# public\n" + keys[1]}, keys[1:]},
		"two":             {map[string]string{"0-identity.txt": keys[0], "2-identity.txt": keys[1]}, keys},
		"none":            {nil, nil},
		"something else":  {map[string]string{"identity.txt": "a password"}, []string{"a password"}},
		"of other things": {map[string]string{"password": keys[0]}, nil},
	} {
		a := Agent{Root: t.TempDir()}
		folder := filepath.Join(a.Root, task.Identity)
		if err := os.MkdirAll(folder, 0o750); err != nil {
			t.Fatal(err)
		}
		for file, content := range c.files {
			if err := os.WriteFile(filepath.Join(folder, file), []byte(content), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		got, err := a.identities(task.Task{Identity: true})
		var lines []string
		for line := range strings.Lines(got) {
			if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
				lines = append(lines, line)
			}
		}
		if !slices.Equal(lines, c.want) || (err == nil) != (c.want != nil) {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
}

// Damaged data does not end an agent with a stack trace.
func TestDamagedData(t *testing.T) {
	data := t.TempDir()
	file := filepath.Join(data, "member", "snap", "db")
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		t.Fatal(err)
	}
	db, err := bbolt.Open(file, 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Update(func(tx *bbolt.Tx) error {
		keys, err := tx.CreateBucket(snapshot.KeyBucket)
		for n := 0; n < 2000 && err == nil; n++ {
			err = keys.Put([]byte{byte(n >> 8), byte(n), 16: '_'}, []byte(strings.Repeat("x", 100)))
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	page := os.Getpagesize()
	for at := 4 * page; at < len(content); at++ { // The first pages say where the others are.
		content[at] = 0xff
	}
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	_, err = survive(task.Verify, func() (task.Result, error) {
		_, err := snapshot.DigestFile(data)
		return task.Result{}, err
	})
	var final *FinalError
	if !errors.As(err, &final) || !final.Differs || !strings.Contains(err.Error(), "probably corrupt") {
		t.Errorf("it is %v", err)
	}
}
