// Command probes writes, watches and keeps a lease with etcd's Go client. Its arguments are the endpoint, the directory
// of the certificate and a key.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// connect is the example in the manual.
func connect(endpoint, dir string) (*clientv3.Client, error) {
	files := transport.TLSInfo{TrustedCAFile: dir + "/ca.crt", CertFile: dir + "/tls.crt", KeyFile: dir + "/tls.key"}
	config, err := files.ClientConfig()
	if err != nil {
		return nil, err
	}
	return clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, TLS: config})
}

func repeat(step func() error) {
	for ; ; time.Sleep(200 * time.Millisecond) {
		if err := step(); err != nil {
			fmt.Println("error", err)
		}
	}
}

func main() {
	ctx, key := context.Background(), os.Args[3]
	client, err := connect(os.Args[1], os.Args[2])
	if err != nil {
		log.Fatal(err)
	}
	first, err := client.Put(ctx, key, "x")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("member", first.Header.MemberId)
	_, _ = fmt.Scanln()
	go repeat(func() error {
		session, err := concurrency.NewSession(client, concurrency.WithTTL(15))
		if err == nil {
			_, err = client.Put(ctx, key+"/lease", "x", clientv3.WithLease(session.Lease()))
		}
		if err != nil {
			return err
		}
		<-session.Done()
		return errors.New("the lease has expired")
	})
	go repeat(func() (err error) {
		for response := range client.Watch(ctx, key) {
			if err = response.Err(); err == nil {
				fmt.Println("watch")
			}
		}
		return err
	})
	repeat(func() error {
		began := time.Now()
		_, err := client.Put(ctx, key, "x")
		if err == nil {
			fmt.Println("write", time.Since(began).Seconds())
		}
		return err
	})
}
