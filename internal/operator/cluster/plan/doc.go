// Package plan has the rules that decide what happens next to a cluster, and the guards that they have to pass. It does no I/O and has no clock:
// the same [state.View] always gives the same [Plan], so the operator can stop at any point and continue from its next observation.
//
// Invariants:
//   - Unknown is a value of its own: a member that did not respond is not a dead member.
//   - At most one action of a plan disrupts anything. The others are idempotent.
//   - No repair waits for the readiness of a pod: a learner and a member without quorum are never ready (etcd's /readyz,
//     https://etcd.io/docs/v3.6/op-guide/monitoring/).
//
// plan.go lists the rules in their order, and each has a file of its own. gate_*.go stop everything else, upkeep_*.go disrupt no member, and
// rule_*.go change one member at a time. removal.go, restart.go and waiting.go have the guards, which return a [Blocker].
package plan
