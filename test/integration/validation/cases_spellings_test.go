//go:build integration

package validation

// spellingRefusals are about what people type: the answer says what is wrong, and gives an example.
var spellingRefusals = []refusal{
	// Schedules.
	{name: "minute 60", spec: backed("schedule: 60 3 * * *"), want: []string{"spec.backup.schedule", "60 3 * * *", "minute (0-59)", "such as 15 3 * * *"}},
	{name: "hour 24", spec: backed("schedule: 0 24 * * *"), want: []string{"spec.backup.schedule", "hour (0-23)"}},
	{name: "day 32", spec: backed("schedule: 0 0 32 * *"), want: []string{"spec.backup.schedule", "day of month (1-31)"}},
	{name: "month 13", spec: backed("schedule: 0 0 1 13 *"), want: []string{"spec.backup.schedule", "month (1-12)"}},
	{name: "weekday 8", spec: backed("schedule: 0 0 * * 8"), want: []string{"spec.backup.schedule", "day of week (0-7)"}},
	{name: "the last day of a month", spec: backed("schedule: 0 0 L * *"), want: []string{"spec.backup.schedule", "0 0 L * *"}},
	{name: "every nothing", spec: backed("schedule: '*/0 * * * *'"), want: []string{"spec.backup.schedule", "*/0 * * * *"}},
	{name: "31 February", spec: backed("schedule: 0 0 31 2 *"), want: []string{"spec.backup.schedule", "0 0 31 2 *", "never be due", "1 to 28"}},
	{name: "30 February, by its name", spec: backed("drill: {schedule: '0 0 30 FEB ?'}"), want: []string{"spec.backup.drill.schedule", "never be due"}},
	{name: "31 in short months", spec: windowed("schedule: '0 0 31 4,jun,9,11 *'"), want: []string{"spec.maintenance.defragmentation.window.schedule", "never be due"}},
	{name: "a word without its sign", spec: backed("drill: {schedule: daily}"), want: []string{"spec.backup.drill.schedule", `"daily"`, "@daily"}},

	// Time zones.
	{name: "a city without a letter", spec: backed("schedule: '@daily', timeZone: Europe/Berln"), want: []string{"spec.backup.timeZone", "unknown time zone Europe/Berln", "such as Europe/Berlin"}},
	{name: "a city in lower case", spec: backed("schedule: '@daily', timeZone: europe/berlin"), want: []string{"spec.backup.timeZone", "unknown time zone europe/berlin", "in its spelling"}},
	{name: "a difference to UTC", spec: backed("schedule: '@daily', timeZone: '+02:00'"), want: []string{"spec.backup.timeZone", `"+02:00"`, "such as Europe/Berlin"}},
	{name: "a city with a space", spec: backed("drill: {schedule: '@daily', timeZone: 'Europe/Berlin '}"), want: []string{"spec.backup.drill.timeZone", `"Europe/Berlin "`, "such as Europe/Berlin"}},
	{name: "the zone of a machine", spec: windowed("schedule: '@daily', timeZone: Local"), want: []string{"spec.maintenance.defragmentation.window.timeZone", `"Local"`, "such as Europe/Berlin"}},

	// Units and letter case.
	{name: "a size in Gb", spec: "storage: {size: 2Gb}", want: []string{"spec.storage.size is 2Gb", "e.g. 10Gi"}},
	{name: "a size in MB", spec: "storage: {size: 512MB}", want: []string{"spec.storage.size is 512MB", "e.g. 10Gi"}},
	{name: "a size with a space", spec: "storage: {size: 10 Gi}", want: []string{"spec.storage.size is 10 Gi", "e.g. 10Gi"}},
	{name: "memory in MB", spec: inMemory("512MB"), want: []string{"spec.podTemplate.spec.resources.limits.memory", `"512MB"`, "1Gi of memory"}},
	{name: "memory in thousandths of bytes", spec: inMemory("512m"), want: []string{"spec.podTemplate.spec.resources.limits", "512m is half a byte: write 512Mi", `{"memory":"512m"}`}},
	{name: "memory with a broken exponent", spec: inMemory("1e1.5"), want: []string{"spec.podTemplate.spec.resources.limits.memory", `"1e1.5"`}},
	{name: "a divisor that nobody can read", spec: "podTemplate: {spec: {env: [{name: a, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1e1.5}}}]}}",
		want: []string{"resourceFieldRef.divisor", `"1e1.5"`}},
	{name: "days of history", spec: maintained("compaction: {retention: 1d}"), want: []string{"spec.maintenance.compaction.retention", `"1d"`, "e.g. 90m or 24h"}},
	{name: "a window with a space", spec: windowed("schedule: '@daily', duration: 2 h"), want: []string{"spec.maintenance.defragmentation.window.duration", `"2 h"`, "e.g. 90m or 3h"}},
	{name: "a mode in lower case", spec: maintained("compaction: {mode: periodic}"), want: []string{"spec.maintenance.compaction.mode", `"periodic"`, `"Periodic", "Disabled"`}},
	{name: "etcd's mode in upper case", spec: "config: {auto-compaction-mode: Periodic}", want: []string{"spec.config[auto-compaction-mode] is Periodic", "periodic, revision"}},
	{name: "a number without quotes", spec: "config: {snapshot-count: 10000}", want: []string{"spec.config.snapshot-count", `must be of type string: "integer"`}},

	// Names.
	{name: "a bucket as a URL", spec: s3("region: a, bucket: 's3://etcd'"), want: []string{"spec.backup.store.s3.bucket", "s3://etcd", "without s3://", "e.g. etcd-backups"}},
	{name: "a bucket of Google's as a URL", spec: "backup: {store: {gcs: {bucket: 'gs://etcd'}}}", want: []string{"spec.backup.store.gcs.bucket", "gs://etcd", "without gs://"}},
	{name: "a bucket in the endpoint", spec: s3("endpoint: 'https://s3.example.com/etcd'"), want: []string{"spec.backup.store", "endpoint https://s3.example.com/etcd must not have a path", "use the fields bucket"}},
	{name: "a bucket of Google's in the endpoint", spec: "backup: {store: {gcs: {bucket: etcd, endpoint: 'https://storage.googleapis.com/etcd/'}}}", want: []string{"endpoint https://storage.googleapis.com/etcd/ must not have a path"}},
	{name: "a region with a space", spec: s3("region: 'eu-central-1 '"), want: []string{"spec.backup.store.s3.region", `"eu-central-1 "`, "e.g. eu-central-1"}},
	{name: "an account with a dash", spec: "backup: {store: {azure: {account: my-backups, container: etcd}}}", want: []string{"spec.backup.store.azure.account", "my-backups", "e.g. mybackups"}},
	{name: "a container with a dash at its end", spec: "backup: {store: {azure: {account: prod, container: etcd-}}}", want: []string{"spec.backup.store.azure.container", "etcd-", "e.g. etcd-backups"}},
	{name: "a claim in capitals", spec: "backup: {store: {volume: {claimName: Backups}}}", want: []string{"claimName must be the name of a PersistentVolumeClaim"}},
	{name: "a Secret with a space", spec: s3("credentialsSecret: {name: 's3 '}"), want: []string{"spec.backup.store.s3.credentialsSecret.name", `"s3 "`, "name of a Secret"}},
	{name: "a Secret for notifications in capitals", spec: "notifications: {urlSecret: {name: Chat}}", want: []string{"urlSecret.name must be the name of a Secret"}},
	{name: "a backup with a space", spec: "bootstrap: {backupRef: {name: 'a '}}", want: []string{"spec.bootstrap.backupRef.name", `"a "`, "name of an EtcdBackup"}},

	// Settings with which etcd ends.
	{name: "a setting by both of its names", spec: "config: {corrupt-check-time: 1h, experimental-corrupt-check-time: 2h}", want: []string{"spec.config", "with and without experimental-"}},
	{name: "a gate and its flag", spec: "config: {feature-gates: CompactHashCheck=true, experimental-compact-hash-check-enabled: 'true'}", want: []string{"spec.config", "keep feature-gates"}},
	{name: "a gate without the one it needs", spec: "config: {feature-gates: LeaseCheckpointPersist=true}", want: []string{"spec.config", "LeaseCheckpointPersist needs LeaseCheckpoint"}},
	{name: "a flag without the one it needs", spec: "{version: 3.5.37, config: {experimental-enable-lease-checkpoint-persist: 'true'}}",
		want: []string{"spec.config", "LeaseCheckpointPersist needs LeaseCheckpoint"}},
	{name: "TLS from 1.3 up to 1.2", spec: "config: {tls-min-version: TLS1.3, tls-max-version: TLS1.2}", want: []string{"spec.config[tls-min-version]", "etcd would not start"}},
	{name: "ciphers for TLS 1.3", spec: "config: {tls-min-version: TLS1.3, cipher-suites: TLS_AES_128_GCM_SHA256}", want: []string{"spec.config[tls-min-version]", "cipher-suites"}},
	{name: "an unknown cipher", spec: "config: {cipher-suites: ECDHE-RSA-AES128-GCM-SHA256}", want: []string{"spec.config[cipher-suites]", "e.g. TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"}},
	{name: "more requests traced than there are", spec: "config: {distributed-tracing-sampling-rate: '1000001'}", want: []string{"spec.config", "at most 1000000"}},
	{name: "an origin without a port", spec: "config: {cors: 'https://app.example.com'}", want: []string{"spec.config[cors]", "https://app.example.com:443"}},
}

// inMemory is a spec with a limit of memory.
func inMemory(limit string) string {
	return "podTemplate: {spec: {resources: {limits: {memory: " + limit + "}}}}"
}

// momentRefusals are about times of a restore.
var momentRefusals = []refusal{
	{name: "a moment with a space", spec: restoreOf("pointInTime: '2026-03-01 10:15:30Z'"), want: []string{"spec.pointInTime", "2026-03-01 10:15:30Z", "date-time"}},
	{name: "a zone without a colon", spec: restoreOf("pointInTime: '2026-03-01T10:15:30+0100'"), want: []string{"spec.pointInTime", "date-time"}},
	{name: "a moment in lower case", spec: restoreOf("pointInTime: '2026-03-01t10:15:30z'"), want: []string{"spec.pointInTime", "such as 2026-03-01T10:15:30"}},
	{name: "a moment by its seconds", spec: restoreOf("pointInTime: 1772360130"), want: []string{"spec.pointInTime", "date-time"}},
}
