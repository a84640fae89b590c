# The protections that omitted values must not end. The operator records the same fields on the PVCs.
#
#   field     its path in the spec
#   ends      its setting without the protection. That is also the default, unless there is another one
#   within    a field, and a pattern that its JSON must match for the protection to apply
#   switch    the value of Bitnami's chart that turns it on
- {field: security.auth.mode, ends: Disabled, switch: auth.rbac.create}
- {field: security.tls.client.mode, ends: Disabled, default: Required, switch: auth.client.secureTransport}
- field: security.tls.client.clientCertificates
  ends: Disabled
  default: Required
  within: [security.tls.client.mode, ^$|Required|Permissive]
  switch: auth.client.enableAuthentication
- {field: security.tls.peer.mode, ends: Disabled, default: Required, switch: auth.peer.secureTransport}
- {field: security.networkPolicy.mode, ends: Disabled}
- {field: security.networkPolicy.clients, ends: [{podSelector: {}}], within: [security.networkPolicy.mode, Enabled]}
- {field: security.networkPolicy.metrics, ends: [{podSelector: {}}], within: [security.networkPolicy.mode, Enabled]}
- {field: backup.encryption, ends: {recipients: []}, within: [backup, .]}
- {field: backup.store.s3.serverSideEncryption, ends: "", within: [backup.store.s3, .]}
- {field: backup.secondary.store.s3.serverSideEncryption, ends: "", within: [backup.secondary.store.s3, .]}
- {field: services.client.loadBalancerSourceRanges, ends: [], within: [services.client.type, LoadBalancer]}
