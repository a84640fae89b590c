// Package plan decides what happens next to an etcd cluster.
//
// It is a pure function of what was observed and of the clock: [Decide] takes an [Observation] and returns a
// [Decision], which names the actions to carry out, why, what to report, and when to look again. It knows no
// client, no context, no clock, no randomness and no logger, and it imports the standard library and a semver
// package only (a test enforces that). Nothing is remembered between two calls: after a crash at any point the
// next observation leads to the right next step.
//
// The laws of the package:
//   - Unknown is a value of its own: a member that did not answer is not a dead member.
//   - At most one action of a decision disrupts anything; the others are idempotent.
//   - Nothing waits for the readiness of a pod before it repairs: a learner, and a member without quorum, are
//     never ready (etcd's /readyz, https://etcd.io/docs/v3.6/op-guide/monitoring/).
//
// Where to look:
//   - decide.go lists all rules in their order. gate_*.go keep everything else from being done, upkeep_*.go takes nothing from any member,
//     and rule_*.go change one member at a time. Each file has one rule.
//   - removal.go and restart.go have the guards that every removal and every restart has to pass, and waiting.go the reasons to wait.
//   - observation.go has all that decisions are made from; view.go works out what follows from it, with health.go and memberlist.go.
//   - action.go has all that can be done.
//   - report.go has all that the status can say, and makereport.go, conditions.go and events.go work it out. memberproblem.go says why a
//     member is not healthy, partition.go who does not reach whom, and limits.go what members may soon suffer from.
package plan
