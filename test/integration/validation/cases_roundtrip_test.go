//go:build integration

package validation

// timeFormats are times with and without a fraction and a zone. The CEL rules parse and compare them.
var timeFormats = map[string]string{
	"UTC":                   "'2026-03-01T10:15:30Z'",
	"a fraction":            "'2026-03-01T10:15:30.500000Z'",
	"a zone":                "'2026-03-01T10:15:30-05:30'",
	"a fraction and a zone": "'2026-03-01T10:15:30.123456789+01:00'",
}

var completeStores = map[string]string{
	"S3": `{s3: {bucket: etcd, prefix: a/b, endpoint: 'https://s3.example.com', region: eu, pathStyle: true,
		credentialsSecret: {name: a}, caSecret: {name: b}, serverSideEncryption: 'aws:kms', kmsKeyID: alias/etcd}}`,
	"GCS": `{gcs: {bucket: etcd, prefix: a/b, endpoint: 'https://gcs.example.com', credentialsSecret: {name: a},
		caSecret: {name: b}, kmsKeyName: projects/a/locations/b/keyRings/c/cryptoKeys/d}}`,
	"GCS with workload identity": `{gcs: {bucket: etcd,
		workloadIdentityProvider: projects/1/locations/global/workloadIdentityPools/a/providers/b}}`,
	"Azure": `{azure: {account: prod, container: etcd, prefix: a/b, endpoint: 'https://azure.example.com',
		credentialsSecret: {name: a}, caSecret: {name: b}, encryptionScope: scope}}`,
	"a volume": "{volume: {claimName: a, path: a/b}}",
}

const (
	// The endpoints are a set, and are not sorted.
	completeSource = `{endpoints: ['https://b:2379', 'https://a:2379'], tlsSecret: {name: a},
		credentialsSecret: {name: b}}`
	completeAgent = `{serviceAccountName: a, repository: example.com/etcd, nodeSelector: {a: b}, labels: {a: b},
		resources: {requests: {cpu: 1, memory: 0.5Gi}, limits: {memory: 1e9}}, tolerations: [{operator: Exists}],
		imagePullSecrets: [{name: a}], annotations: {a: b}, env: [{name: A, value: b}]}`
	completeContainer = `image: example.com/a, imagePullPolicy: Always, command: [a], args: [b],
		env: [{name: A, value: b}], resources: {limits: {cpu: 1500m}}, volumeMounts: [{name: a, mountPath: /a}]`
	completeProbe  = "{failureThreshold: 5, periodSeconds: 5, timeoutSeconds: 5}"
	completeIssuer = `{certManager: {issuerRef: {name: a, kind: Issuer, group: cert-manager.io},
		privateKey: {algorithm: RSA, size: 3072}, subject: {organizations: [b, a], organizationalUnits: [a],
		countries: [DE], provinces: [a], localities: [a], streetAddresses: [a], postalCodes: [a], serialNumber: a}}}`
	completePeers = `[{anyone: {}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}},
		{podSelector: {matchLabels: {a: b}}, namespaceSelector: {}}]`
	completeObject = "{kind: cm, name: a, namespace: shop, etcdPrefix: /registry}"
)

// completeSpecs returns specs by kind and name. Some fields exclude each other, so only all specs together set every
// field.
func completeSpecs() map[string]map[string]string {
	return map[string]map[string]string{
		"EtcdCluster": completeClusters(),
		"EtcdBackup":  completeBackups(),
		"EtcdRestore": completeRestores(),
	}
}

func completeClusters() map[string]string {
	specs := map[string]string{
		"everything":      everything,
		"a revision":      "bootstrap: {backupRef: {name: a}, revision: 7}",
		"the latest data": "bootstrap: {backupRef: {name: a}, latest: true}",
		"a mirror":        imported(completeSource + ", mirror: Follow"),
		"a migration": `{migration: {source: ` + completeSource + `, stage: Join, statefulSet: old},
			security: {tls: {client: {source: {ca: {name: a}}}, peer: {source: {ca: {name: b}}}}}}`,
		"certificates": `security: {tls: {client: {source: {secrets: {server: {name: a}, operator: {name: b}}}},
			peer: {source: ` + completeIssuer + `}}}`,
		"network peers": networkPolicyOf("mode: Enabled, clients: " + completePeers + ", metrics: " + completePeers),
		"pod names":     "services: {memberAddresses: PodNames}",
		"containers": `podTemplate: {spec: {volumes: [{name: a, emptyDir: {sizeLimit: 1000000}}],
			initContainers: [{name: a, ` + completeContainer + `}], sidecars: [{name: b, ` + completeContainer + `}],
			probes: {startup: ` + completeProbe + `, liveness: ` + completeProbe + `,
			readiness: ` + completeProbe + `}}}`,
		"quantities as numbers": `{storage: {size: 2147483648, wal: {size: 1073741824}, autoGrow: {limit: 4294967296}},
			config: {quota-backend-bytes: "1073741824"}}`,
		"quantities that are not canonical": `{storage: {size: 1.5Gi, wal: {size: 1024Mi}, autoGrow: {limit: "2e10"}},
			config: {quota-backend-bytes: "1073741824"}}`,
		"durations that are not canonical": `{healing: {memberUnhealthyAfter: 600.5s, quorumLossAfter: 90m},
			security: {tls: {certificates: {duration: 90m, authorityDuration: 1000h0m0s, overlap: 0s}}}}`,
	}
	for name, at := range timeFormats {
		specs["a time with "+name] = "bootstrap: {backupRef: {name: a}, pointInTime: " + at + "}"
	}
	for name, store := range completeStores {
		specs["backups in "+name] = "backup: {store: " + store + "}"
		specs["copies in "+name] = "backup: {store: {volume: {claimName: b}}, secondary: {store: " + store + "}}"
	}
	return specs
}

func completeBackups() map[string]string {
	specs := map[string]string{
		"settings": backupOf(`agent: ` + completeAgent + `, deletionPolicy: Retain, verification: Never,
			encryption: {recipients: [` + key + `], identitySecret: {name: a}}, sharedWith: [b, a]`),
		"a path":            at(path),
		"a file":            backupOf("snapshot: {file: old/snapshot.db, version: 3.5.21}"),
		"another namespace": backupOf("from: {namespace: prod, name: nightly}, deletionPolicy: Retain"),
		"a schedule": backupOf(`source: ` + completeSource + `, repeat: {schedule: '@daily', timeZone: UTC,
			suspend: true, retention: {keepLast: 1, keepWithin: 1.5h, keepDaily: 1, keepWeekly: 1, keepMonthly: 1}}`),
	}
	for name, store := range completeStores {
		specs["in "+name] = backupOf("store: " + store)
	}
	return specs
}

func completeRestores() map[string]string {
	specs := map[string]string{
		"settings": restoreOf(`agent: ` + completeAgent + `, revision: 7, bumpRevision: 1, safetyBackup: Skip,
			completion: RollBack, approvedUID: 1b4e28ba-2fa1-11d2-883f-0016d3cca427`),
		"the latest data": restoreOf("latest: true, completion: Confirm"),
		"a survivor":      keysOf("survivor: {member: demo-0, acceptDamage: true}, leaveBehind: [demo-2, demo-1]"),
		"keys": keysOf(`keys: {backupRef: {name: a}, names: [/b, /a], prefixes: [/d, /c], mode: Exact,
			leases: Detach, dryRun: true}`),
		"an object": keysOf("keys: {object: " + completeObject + "}"),
		"deleted objects": keysOf(`keys: {deleted: {firstRevision: 7, lastRevision: 8, namespace: shop,
			etcdPrefix: /registry, objects: [{kind: cm, name: a, namespace: shop}], intended: [cm/b]}}`),
	}
	for name, at := range timeFormats {
		specs["a time with "+name] = restoreOf("pointInTime: " + at)
		specs["a period with "+name] = keysOf("keys: {deleted: {helmRelease: a, since: " + at + ", until: " + at + "}}")
	}
	return specs
}
