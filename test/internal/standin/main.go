// Command standin changes etcd's membership the way the scripts of Bitnami's chart do. The chart next to it runs it in the end-to-end tests.
//
//	standin start        runs etcd. A member that was removed first erases its data and adds itself as a voter.
//	standin pre-stop     removes its own member.
//	standin pre-upgrade  removes every member that is not in the initial cluster.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"syscall"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

const etcdBinary = "/usr/local/bin/etcd"

func main() {
	if err := run(os.Args[len(os.Args)-1]); err != nil {
		log.Fatal(err)
	}
}

func run(command string) error {
	own := os.Getenv("ETCD_INITIAL_ADVERTISE_PEER_URLS")
	switch command {
	case "start":
		if _, err := os.Stat(os.Getenv("ETCD_DATA_DIR")); err == nil {
			if err := withMembers(rejoin); err != nil {
				log.Print(err)
			}
		}
		return syscall.Exec(etcdBinary, []string{etcdBinary}, os.Environ())
	case "pre-stop":
		return remove(func(url string) bool { return url == own })
	case "pre-upgrade":
		return remove(func(url string) bool { return !strings.Contains(os.Getenv("ETCD_INITIAL_CLUSTER"), url) })
	}
	return fmt.Errorf("unknown command %q", command)
}

// withMembers connects to the other pods of the chart, by their names.
func withMembers(use func(context.Context, *clientv3.Client, []*etcdserverpb.Member) error) error {
	config := clientv3.Config{Username: "root", Password: os.Getenv("ETCD_ROOT_PASSWORD"), DialTimeout: 5 * time.Second, Logger: zap.NewNop()}
	for entry := range strings.SplitSeq(os.Getenv("ETCD_INITIAL_CLUSTER"), ",") {
		if name, url, _ := strings.Cut(entry, "="); name != os.Getenv("ETCD_NAME") {
			config.Endpoints = append(config.Endpoints, strings.Replace(url, ":2380", ":2379", 1))
		}
	}
	client, err := clientv3.New(config)
	if err != nil {
		return err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	list, err := client.MemberList(ctx)
	if err != nil {
		return err
	}
	return use(ctx, client, list.Members)
}

func remove(matches func(peerURL string) bool) error {
	return withMembers(func(ctx context.Context, client *clientv3.Client, members []*etcdserverpb.Member) error {
		for _, member := range members {
			if slices.ContainsFunc(member.PeerURLs, matches) {
				if _, err := client.MemberRemove(ctx, member.ID); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

func rejoin(ctx context.Context, client *clientv3.Client, members []*etcdserverpb.Member) error {
	own := os.Getenv("ETCD_INITIAL_ADVERTISE_PEER_URLS")
	initial := []string{os.Getenv("ETCD_NAME") + "=" + own}
	for _, member := range members {
		if slices.Contains(member.PeerURLs, own) {
			return nil
		}
		initial = append(initial, fmt.Sprintf("%x=%s", member.ID, member.PeerURLs[0]))
	}
	if _, err := client.MemberAdd(ctx, []string{own}); err != nil {
		return err
	}
	if err := os.RemoveAll(os.Getenv("ETCD_DATA_DIR")); err != nil {
		return err
	}
	if err := os.Setenv("ETCD_INITIAL_CLUSTER", strings.Join(initial, ",")); err != nil {
		return err
	}
	return os.Setenv("ETCD_INITIAL_CLUSTER_STATE", "existing")
}
