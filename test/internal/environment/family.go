//go:build linux

package environment

import (
	"cmp"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"strings"

	"github.com/vishvananda/netlink"
)

// familyVariable is ipv6 for a cluster whose pods and Services have addresses of IPv6 and no others. Without it they have those of IPv4.
const familyVariable = "IP_FAMILY"

// addresses are those of the cluster.
type addresses struct {
	// gateway is the test process's own address in the pods' network: API server and DNS listen there.
	gateway netip.Addr
	// Pods have the addresses between these two. Those before are kept for the cluster itself.
	beforePods, behindPods netip.Addr
	// services are the addresses of Services, and kubernetes is the first of them, that of the API server.
	services   string
	kubernetes netip.Addr
	forwarding string // the kernel's setting that makes a router
	family     int
}

var families = map[string]addresses{
	"ipv4": {
		gateway: netip.MustParseAddr("10.245.0.1"), beforePods: netip.MustParseAddr("10.245.0.255"), behindPods: netip.MustParseAddr("10.245.255.255"),
		services: "10.96.0.0/12", kubernetes: netip.MustParseAddr("10.96.0.1"),
		forwarding: "/proc/sys/net/ipv4/ip_forward", family: netlink.FAMILY_V4,
	},
	"ipv6": {
		gateway: netip.MustParseAddr("fd00:10:245::1"), beforePods: netip.MustParseAddr("fd00:10:245::ff"), behindPods: netip.MustParseAddr("fd00:10:245::ffff"),
		services: "fd00:10:96::/112", kubernetes: netip.MustParseAddr("fd00:10:96::1"),
		forwarding: "/proc/sys/net/ipv6/conf/all/forwarding", family: netlink.FAMILY_V6,
	},
}

var (
	cluster        = families[cmp.Or(os.Getenv(familyVariable), "ipv4")]
	gatewayAddress = cluster.gateway
)

// checkFamily refuses a family that there is not.
func checkFamily() error {
	if !gatewayAddress.IsValid() {
		return fmt.Errorf("start the test environment: %s is %q; it has to be ipv4 or ipv6", familyVariable, os.Getenv(familyVariable))
	}
	return nil
}

// WithoutIPv4 are the variables of a test binary that another one starts, with a cluster of its own that has no IPv4.
func WithoutIPv4(own []string) []string {
	return append(Separate(own), familyVariable+"=ipv6")
}

// Separate returns the variables for a child process that starts an environment of its own.
func Separate(own []string) []string {
	return slices.DeleteFunc(slices.Clone(own), func(variable string) bool { return strings.HasPrefix(variable, isolatedVariable+"=") })
}
