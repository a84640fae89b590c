//go:build bench

package bench

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"
)

// sampleAgents samples the anonymous memory of the agents that start on the local cluster from now on. The function that it returns reports the
// peak in MiB for a command of etcd-agent.
func sampleAgents(ctx context.Context) func(command string) float64 {
	var mutex sync.Mutex
	peaks, earlier := map[string]float64{}, agentProcesses()
	go func() {
		for ; ctx.Err() == nil; time.Sleep(200 * time.Millisecond) {
			for process, command := range agentProcesses() {
				status, _ := os.ReadFile(filepath.Join(process, "status")) // It may have exited.
				if _, rest, found := strings.Cut(string(status), "RssAnon:"); found && earlier[process] == "" {
					kibibytes, _ := strconv.Atoi(strings.Fields(rest)[0])
					mutex.Lock()
					peaks[command] = max(peaks[command], float64(kibibytes)/1024)
					mutex.Unlock()
				}
			}
		}
	}()
	return func(command string) float64 {
		mutex.Lock()
		defer mutex.Unlock()
		return peaks[command]
	}
}

// agentProcesses returns the commands of the running agents by their directories in /proc.
func agentProcesses() map[string]string {
	agents := map[string]string{}
	processes, _ := filepath.Glob("/proc/[0-9]*")
	for _, process := range processes {
		line, _ := os.ReadFile(filepath.Join(process, "cmdline"))
		if arguments := strings.Split(string(line), "\x00"); len(arguments) > 1 && filepath.Base(arguments[0]) == "etcd-agent" {
			agents[process] = arguments[1]
		}
	}
	return agents
}
