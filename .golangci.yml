# golangci-lint v2. `make lint` runs it, `make fmt` formats.
version: "2"

run:
  timeout: 10m
  build-tags: [integration, e2e, bench, store]

linters:
  default: none
  enable:
    # Bugs.
    - asasalint
    - bidichk
    - bodyclose
    - copyloopvar
    - durationcheck
    - errcheck
    - errchkjson
    - errorlint
    - exhaustive
    - fatcontext
    - gosec
    - govet
    - ineffassign
    - makezero
    - nilerr
    - noctx
    - rowserrcheck
    - staticcheck
    - unused
    # What the design promises.
    - depguard
    - forbidigo
    # Code that people read.
    - cyclop
    - dupword
    - funlen
    - gocritic
    - lll
    - misspell
    - nakedret
    - nolintlint
    - revive
    - unconvert
    - unparam
    - usestdlibvars

  settings:
    cyclop:
      max-complexity: 20
    depguard:
      rules:
        # One rule for each layer in docs/architecture/README.md. TestArchitectureDiagram checks the imports between the operator's directories.
        pure:
          files: ["**/internal/operator/{state,reporting,operation,backup/schedule,**/plan,cluster/report,cluster/requeue,cluster/decision}/**", "!$test"]
          deny:
            - {pkg: context, desc: a pure package does no I/O}
            - {pkg: net/http, desc: a pure package does no I/O}
            - {pkg: k8s.io/client-go, desc: a pure package does no I/O}
            - {pkg: sigs.k8s.io/controller-runtime, desc: a pure package does no I/O}
            - {pkg: math/rand, desc: the same observation must lead to the same decision}
            - {pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube, desc: a pure package gets plain values from its reader}
            - {pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/etcd, desc: a pure package gets plain values from its reader}
            - {pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/resources, desc: a pure package gets plain values from its reader}
        operator:
          files: ["**/{api,cmd/etcd-operator,internal/operator}/**", "!$test"]
          deny:
            - {pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent, desc: use internal/task}
            - {pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin, desc: use internal/task}
        commands:
          list-mode: strict
          files: ["**/internal/plugin/{agentpod,cli,inspect,operate,printable,protect}/**", "!$test"]
          allow: [$gostd, filippo.io, github.com/klauspost/compress/zstd, github.com/pmezard/go-difflib, github.com/spf13, go.etcd.io/etcd/api, go.yaml.in, golang.org, k8s.io, sigs.k8s.io,
            github.com/etcd-k8s-operator/etcd-k8s-operator/api,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/advisory,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/condition,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/crontab,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/errtext,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/human,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/incident,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubectl,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/kubeobject,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/lineage,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/task,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/timeutil,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/agentpod,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/cli,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/printable,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/protect,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin/preview,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/catalog,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/clientpods,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/jobs,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kinds,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/kube,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/lifecycle,
            github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator/naming]
        agent:
          files: ["**/{cmd/etcd-agent,internal/agent,internal/task,internal/pki,internal/errtext}/**", "!$test"]
          deny:
            - {pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/operator, desc: use internal/task}
            - {pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/plugin, desc: use internal/task}
            - {pkg: k8s.io/client-go, desc: agents have no access to the Kubernetes API}
            - {pkg: sigs.k8s.io/controller-runtime, desc: agents have no access to the Kubernetes API}
        everywhere:
          list-mode: lax
          files: [$all]
          deny:
            - pkg: io/ioutil
              desc: use io and os
            - pkg: github.com/pkg/errors
              desc: use errors and fmt.Errorf with %w
            - pkg: k8s.io/utils/pointer
              desc: use new(value)
    errcheck:
      check-type-assertions: true
      exclude-functions:
        - (io.Closer).Close
        - (*os.File).Close
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    exhaustive:
      default-signifies-exhaustive: true
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^time\.Sleep$
          msg: wait for what is expected (a watch, a channel, a deadline) instead of for time to pass
        - pattern: ^time\.Now$
          msg: a pure package takes the time from its observation
    funlen:
      lines: 80
      statements: 50
      ignore-comments: true
    gocritic:
      enabled-tags: [diagnostic, performance]
      disabled-checks:
        # Observations are values on purpose: what is passed by value cannot be changed behind one's back.
        - hugeParam
        - rangeValCopy
    gosec:
      excludes:
        # Paths given by flags and by tests are the point of them.
        - G304
    govet:
      enable-all: true
      disable:
        - fieldalignment
        - shadow
    lll:
      # hack/line-length.sh holds lines that are new since 50abe332 to 120 columns.
      line-length: 180
      tab-width: 4
    misspell:
      locale: US
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: context-keys-type
        - name: dot-imports
        - name: early-return
        - name: empty-block
        - name: error-naming
        - name: error-return
        - name: error-strings
        - name: errorf
        - name: exported
          arguments: [disableStutteringCheck]
        - name: import-shadowing
          disabled: true
        - name: increment-decrement
        - name: indent-error-flow
        - name: package-comments
        - name: range
        - name: receiver-naming
        - name: redefines-builtin-id
        - name: superfluous-else
        - name: time-naming
        - name: unexported-return
        - name: unreachable-code
        - name: unused-parameter
        - name: var-declaration
        - name: var-naming
    staticcheck:
      checks:
        - all
        # Package comments are checked by revive.
        - -ST1000
      dot-import-whitelist:
        - github.com/onsi/ginkgo/v2
        - github.com/onsi/gomega

  exclusions:
    generated: strict
    paths:
      - applyconfiguration
    rules:
      # Markers (+kubebuilder:…) cannot be broken into lines.
      - path: ^api/
        linters: [lll]
        source: ^\s*// \+
      # A message stays on one line, so that it can be searched for.
      - linters: [lll]
        source: '"[^"]{30,}'
      # Tests are tables and scenarios: long, and free to wait, to run programs and to repeat themselves.
      - path: (_test\.go|^test/)
        linters: [funlen, cyclop, gosec, lll, noctx, unparam, forbidigo, errcheck]
      - path: (_test\.go|^test/)
        linters: [revive]
        text: "dot-imports|exported|package-comments|unused-parameter"
      # What sets a machine up as root runs the programs that it is told to, and makes folders and files that other users'
      # processes have to read: the modes, arguments and paths that gosec warns of are its purpose.
      - path: ^hack/local/
        linters: [gosec]
      # Only the pure packages must be given the time.
      - path-except: ^internal/operator/(.*/plan|state|cluster/(report|decision)|backup/schedule)/
        linters: [forbidigo]
        text: time\.Now
      # Existing backups are encrypted to X25519 keys.
      - linters: [staticcheck]
        text: "SA1019: filippo.io/age.*not post-quantum"
      # What a program prints on its way out.
      - path: ^cmd/
        linters: [forbidigo]

formatters:
  enable: [gofmt, gci]
  settings:
    gci:
      sections:
        - standard
        - default
        - prefix(github.com/etcd-k8s-operator/etcd-k8s-operator)
    gofmt:
      simplify: true
      rewrite-rules:
        - pattern: interface{}
          replacement: any
  exclusions:
    generated: strict

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
