# New versions wait for a week, in which others notice what is wrong with them. Those that mend a vulnerability do not wait.
version: 2
updates:
  - package-ecosystem: gomod
    directories: [/, /test/validator, /hack/tools/*, /hack/local, /hack/image, /hack/definitions, /hack/cert-manager, /hack/flux, /hack/mixin, /hack/olm-bundle, /hack/versitygw, /hack/fake-gcs-server]
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    allow:
      - dependency-type: direct
      # Go marks a module as indirect if only a tool line needs it.
      - {dependency-type: indirect, dependency-name: github.com/CycloneDX/cyclonedx-gomod}
      - {dependency-type: indirect, dependency-name: github.com/elastic/crd-ref-docs}
      - {dependency-type: indirect, dependency-name: github.com/fsouza/fake-gcs-server}
      - {dependency-type: indirect, dependency-name: github.com/golangci/golangci-lint/v2}
      - {dependency-type: indirect, dependency-name: github.com/google/go-jsonnet}
      - {dependency-type: indirect, dependency-name: github.com/norwoodj/helm-docs}
      - {dependency-type: indirect, dependency-name: github.com/onsi/ginkgo/v2}
      - {dependency-type: indirect, dependency-name: github.com/versity/versitygw}
      - {dependency-type: indirect, dependency-name: golang.org/x/exp}
      - {dependency-type: indirect, dependency-name: golang.org/x/vuln}
      - {dependency-type: indirect, dependency-name: gotest.tools/gotestsum}
      - {dependency-type: indirect, dependency-name: helm.sh/helm/v4}
      - {dependency-type: indirect, dependency-name: sigs.k8s.io/controller-tools}
      - {dependency-type: indirect, dependency-name: sigs.k8s.io/krew}
    groups:
      kubernetes:
        patterns: ["k8s.io/*", "sigs.k8s.io/*"]
  # Each of these keeps its minor version. hack/etcd/3.6.14 is an old patch on purpose.
  - package-ecosystem: gomod
    directories: [/hack/etcd/3.5, /hack/etcd/3.6, /hack/etcd/3.7]
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    allow:
      - {dependency-type: indirect, dependency-name: go.etcd.io/etcd/etcdctl/v3}
      - {dependency-type: indirect, dependency-name: go.etcd.io/etcd/etcdutl/v3}
      - {dependency-type: indirect, dependency-name: go.etcd.io/etcd/server/v3}
    ignore:
      - {dependency-name: "*", update-types: ["version-update:semver-minor"]}
    groups:
      etcd:
        patterns: ["*"]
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
