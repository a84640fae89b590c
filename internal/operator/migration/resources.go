package migration

import (
	appsv1 "k8s.io/api/apps/v1"

	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources"
	"github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task"
)

// MirrorApp is the name of mirrors among the agents. Their Deployments select by it.
const MirrorApp = "etcd-mirror"

// MirrorName and CutOverName are the names of the Deployment that repeats what an etcd outside does, and of the Job that ends it.
func MirrorName(cluster string) string { return cluster + "-mirror" }

// CutOverName is the name of the Job that waits until all is there.
func CutOverName(cluster string) string { return cluster + "-cutover" }

// WantsMirror is whether the mirror is to run: it needs a cluster that has its first data, and serves.
func WantsMirror(c resources.Cluster) bool {
	return c.Lifecycle().Mirrors() && c.DeletionTimestamp.IsZero() && c.Status.ClusterID != "" && !c.Lifecycle().Rests()
}

// MirrorDeployment is the Deployment that repeats what the source does.
func MirrorDeployment(c resources.Cluster, agents jobs.Agents) (*appsv1.Deployment, error) {
	c.Memory = jobs.RoundMemory(c.Memory)
	return jobs.Deployment(c, mirrorAgent(c, agents, task.Mirror, MirrorName(c.Name)), MirrorApp)
}

// CutOverAgent is the agent that waits until all is there that the source has, and compares it.
func CutOverAgent(c resources.Cluster, agents jobs.Agents) jobs.Agent {
	return mirrorAgent(c, agents, task.CutOver, CutOverName(c.Name))
}

func mirrorAgent(c resources.Cluster, agents jobs.Agents, kind task.Kind, name string) jobs.Agent {
	agent := jobs.ClusterAgent(c, agents, name)
	agent.Task.Kind, agent.Task.Memory = kind, c.Memory
	if len(agent.Task.Members) == 0 {
		// It is there before they serve: leases would expire that nobody renews.
		for _, name := range c.Names().FirstMembers() {
			agent.Task.Members = append(agent.Task.Members, task.Member{Name: name, URL: c.PublishedClientURL(name)})
		}
	}
	agent.AddSource(c.Spec.Bootstrap.Source)
	return agent
}
