//go:build integration

package validation

func keysOf(more string) string { return "{clusterRef: {name: demo}, " + more + "}" }

var keyRestoreRefusals = []refusal{
	{name: "no keys", spec: keysOf("revision: 7, keys: {}"), want: []string{"spec.keys selects no keys"}},
	{name: "an empty list", spec: keysOf("revision: 7, keys: {prefixes: []}"), want: []string{"spec.keys.prefixes", "at least 1"}},
	{name: "an empty name", spec: keysOf("revision: 7, keys: {names: ['']}"), want: []string{"spec.keys.names", "at least 1"}},
	{name: "no source", spec: keysOf("keys: {names: [a]}"), want: []string{"keys requires pointInTime, revision or keys.backupRef"}},
	{name: "the backup of a full restore", spec: restoreOf("revision: 7, keys: {names: [a]}"), want: []string{"keys cannot be combined", "set keys.backupRef"}},
	{name: "an unknown mode", spec: keysOf("revision: 7, keys: {names: [a], mode: Force}"), want: []string{"spec.keys.mode", "Force", "Exact"}},
	{name: "an object and keys", spec: keysOf("keys: {object: {kind: namespace, name: shop}, names: [a]}"), want: []string{"spec.keys.object restores one object"}},
	{name: "an object with Exact", spec: keysOf("keys: {object: {kind: namespace, name: shop}, mode: Exact}"), want: []string{"Missing or Overwrite"}},
	{name: "deleted objects with Overwrite", spec: keysOf("keys: {deleted: {helmRelease: web}, mode: Overwrite}"), want: []string{"restores only deleted objects"}},
	{name: "a period with Overwrite", spec: keysOf("keys: {deleted: {firstRevision: 8, lastRevision: 9}, mode: Overwrite}"), want: []string{"restores only deleted objects"}},
	{name: "named objects with Exact", spec: keysOf("keys: {deleted: {objects: [{kind: cm, name: a}]}, mode: Exact}"), want: []string{"restores only deleted objects"}},
	{name: "only a namespace", spec: keysOf("keys: {deleted: {namespace: shop}}"), want: []string{"spec.keys.deleted selects no objects"}},
	{name: "a reversed period", spec: keysOf("keys: {deleted: {since: '2026-03-02T10:00:00Z', until: '2026-03-01T10:00:00Z'}}"), want: []string{"until requires an earlier time"}},
	{name: "the year 1", spec: keysOf("keys: {deleted: {since: '0001-01-01T00:00:00Z'}}"), want: []string{"since must be a time after 2000"}},
	{name: "reversed revisions", spec: keysOf("keys: {deleted: {firstRevision: 9, lastRevision: 8}}"), want: []string{"requires a lastRevision that is not lower"}},
	{name: "a period and a point", spec: keysOf("revision: 7, keys: {deleted: {firstRevision: 8, lastRevision: 9}}"), want: []string{"a period in keys.deleted cannot be combined"}},
	{name: "two control planes", spec: keysOf("keys: {deleted: {objects: [{kind: cm, name: a, etcdPrefix: /t}]}}"), want: []string{"set spec.keys.deleted.etcdPrefix"}},
	{name: "the end of a dry run", from: keysOf("revision: 7, keys: {names: [a], dryRun: true}"), spec: keysOf("revision: 7, keys: {names: [a]}"), want: []string{"keys cannot be changed"}},
	{name: "a full restore after all", from: keysOf("revision: 7, keys: {names: [a]}"), spec: keysOf("revision: 7"), want: []string{"keys cannot be changed"}},
}

var secondaryRefusals = []refusal{
	{name: "no store", spec: backed("secondary: {}"), want: []string{"spec.backup.secondary.store", "Required"}},
	{name: "days", spec: backed("secondary: {store: {volume: {claimName: b}}, keepFor: 30d}"), want: []string{"keepFor must be a number of hours"}},
	{name: "no retention", spec: backed("secondary: {store: {volume: {claimName: b}}, keepFor: 0h}"), want: []string{"keepFor must be a number of hours"}},
}

const longName = "a-name-that-leaves-no-space-for-the-dates"

var repeatRefusals = []refusal{
	{name: "a cluster", spec: backupOf("repeat: {schedule: '@daily'}"), want: []string{"repeat requires source"}},
	{name: "words", spec: backupOf("source: " + outside + ", repeat: {schedule: nightly}"), want: []string{"spec.repeat.schedule", "five fields"}},
	{name: "a day that never comes", spec: backupOf("source: " + outside + ", repeat: {schedule: '0 0 31 2 *'}"), want: []string{"spec.repeat.schedule", "would never be due"}},
	{name: "a local time zone", spec: backupOf("source: " + outside + ", repeat: {schedule: '@daily', timeZone: Local}"), want: []string{"spec.repeat.timeZone", "IANA"}},
	{name: "days", spec: backupOf("source: " + outside + ", repeat: {schedule: '@daily', retention: {keepWithin: 7d}}"), want: []string{"spec.repeat.retention.keepWithin", "7d"}},
	{name: "a long name", objectName: longName, spec: backupOf("source: " + outside + ", repeat: {schedule: '@daily'}"), want: []string{"at most 40 characters with spec.repeat"}},
}
