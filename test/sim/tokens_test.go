package sim

import "github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/cluster/decision"

func withPasswords(w World) World {
	w.Passwords = true
	return w
}

func withoutLearnerMetrics(w World) World {
	w.IgnoresLearnerMetrics = true
	return withPasswords(w)
}

// tokenMutants are operators that promote a learner only if it answers their Status call.
var tokenMutants = []mutant{
	{"needs the status of a new member", Delivers, withoutLearnerMetrics(changing(1, 0, 2, Sizes|Specs, 1, 3)), decision.Decide, false},
	{"needs the status of a replacement", Delivers, withoutLearnerMetrics(changing(3, 1, 1, Losses|Specs)), decision.Decide, false},
}
