// Package subprocess keeps child processes, such as a temporary etcd, from outliving the agent or a test.
package subprocess
