//go:build integration

package validation

const (
	joins    = "migration: {source: {endpoints: ['http://old-0.old:2379']}}"
	migrated = "conditions: [{type: Migrated, status: 'False', reason: JoiningSource, message: m, lastTransitionTime: '2026-01-01T00:00:00Z'}]"
)

var migrationRefusals = []refusal{
	{name: "with a bootstrap", spec: "{" + joins + ", bootstrap: {backupRef: {name: a}}}", want: []string{"spec.migration", "mutually exclusive"}},
	{name: "in memory", spec: "{" + joins + ", storage: {medium: Memory}}", want: []string{"spec.migration", "Disk"}},
	{name: "hibernated", spec: "{" + joins + ", size: 0}", want: []string{"spec.size cannot be 0"}},
	{name: "added later", from: "{}", spec: joins, want: []string{"spec.migration cannot be added"}},
	{name: "removed halfway", from: joins, status: migrated, spec: "{}", want: []string{"spec.migration cannot be removed", "Abort"}},
	{
		name: "aborted after the confirmation", from: "migration: {stage: Confirm, source: {endpoints: ['http://a:2379']}}",
		spec: "migration: {stage: Abort, source: {endpoints: ['http://a:2379']}}", want: []string{"spec.migration.stage", "after Confirm"},
	},
	{name: "an alias with a dot", spec: "services: {aliases: [{name: etcd.shop}]}", want: []string{"spec.services.aliases[0].name"}},
	{name: "a signing key for simple tokens", spec: "security: {auth: {tokens: {type: Simple, signingKey: {name: a, key: b}}}}", want: []string{"signingKey", "JWT"}},
	fromSource("peer", "a CA and certificates", "{ca: {name: a}, secrets: {member: {name: a}}}", "exactly one of"),
}
