// Package upgrade compares the operator and the cluster chart with the last release, on generated clusters and values.
//
// A recording has the objects that a release created for each cluster, and the result of a restart, a wake-up, a recreation
// or a restore under that release. Today's operator starts from the same objects, and must reach the same results. Both run in the
// model of kubectl etcd plan, with the real reader, plan and executor. test/releases/breaks.txt lists the intended differences.
package upgrade
