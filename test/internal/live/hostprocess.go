package live

import (
	"context"
	"net"
	"net/http"
	"os"
	"os/exec"
	"time"
)

// HostCommand returns a command that runs a binary of the test machine as a client in the local cluster: it uses the
// cluster's DNS, and kube-proxy routes its connections to Services. It inherits no proxy settings or credentials.
func HostCommand(dir string, args ...string) *exec.Cmd {
	// ip netns exec creates a mount namespace, so the bind mount is private. Each command replaces the previous one, so the PID stays.
	enter := []string{"netns", "exec", controlPlaneNetwork, "sh", "-c", `mount --bind "$0" /etc/resolv.conf && exec "$@"`, clusterResolvConf}
	command := exec.Command("ip", append(enter, args...)...)
	command.Dir, command.Env = dir, []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir}
	return command
}

// HostHTTP reaches the loopback ports of a [HostCommand].
var HostHTTP = &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{
	DialContext: func(ctx context.Context, _, address string) (net.Conn, error) { return dialLocalCluster(ctx, address) },
}}
