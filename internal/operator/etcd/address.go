package etcd

import (
	"strings"
)

// Address returns the address at which one EtcdCluster reaches a client URL. The pool keeps connections, certificates
// and tokens by address, so two clusters that name the same URL never use each other's credentials.
func Address(clusterUID, clientURL string) string { return clientURL + "#" + clusterUID }

// URL returns the client URL of an [Address].
func URL(address string) string {
	clientURL, _, _ := strings.Cut(address, "#")
	return clientURL
}
