# Known data and security faults of the etcd versions that the operator accepts, from etcd's source and changelogs:
# https://github.com/etcd-io/etcd/tree/main/CHANGELOG. Run "make generate" after a change, which copies this file into the chart.

# The newest known patch of each minor version.
latest: [3.5.37, 3.6.18, 3.7.5]

# A fault affects the earlier patches of the minor versions in fixedIn. The most serious ones come first.
faults:
  - text: etcdctl defrag can corrupt the data of a member that is receiving a snapshot
    fixedIn: [3.5.23, 3.6.5]
  - text: a crash after a defragmentation can bring back the old database
    fixedIn: [3.5.37, 3.6.18, 3.7.5]
  - text: a transaction can be applied in part
    fixedIn: [3.5.17]
  - text: the revision can decrease after a crash
    fixedIn: [3.5.14]
  - text: reads can be stale after a process pause
    fixedIn: [3.5.28, 3.6.9]
  - text: watches can miss deletions
    fixedIn: [3.5.18]
  - text: an old leader can revoke live leases
    fixedIn: [3.5.13]
  - text: removed members can return
    fixedIn: [3.5.26]
  - text: authorization can be bypassed (CVE-2026-33413, CVE-2026-33343)
    fixedIn: [3.5.28, 3.6.9]
  - text: watches leak keys that a user may not read (GHSA-xg4h-6gfc-h4m8)
    fixedIn: [3.5.33, 3.6.14, 3.7.1]
  - text: an empty range_end bypasses read permissions
    fixedIn: [3.5.37, 3.6.18]
