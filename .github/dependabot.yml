# New versions wait for a week, in which others notice what is wrong with them. Those that mend a vulnerability do not wait.
version: 2
updates:
  - package-ecosystem: gomod
    directories: [/, /test/validator, /hack/tools/*, /hack/local, /hack/image, /hack/etcd/*, /hack/definitions, /hack/cert-manager, /hack/flux, /hack/olm-bundle, /hack/versitygw, /hack/fake-gcs-server]
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    groups:
      kubernetes:
        patterns: ["k8s.io/*", "sigs.k8s.io/*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
