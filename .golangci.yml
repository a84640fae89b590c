# golangci-lint v2. `make lint` runs it, `make fmt` formats.
version: "2"

run:
  timeout: 10m
  build-tags: [integration, e2e, bench]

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
        # The core decides. It does no I/O, and so knows no client, no logger and no Kubernetes.
        core:
          list-mode: strict
          files:
            - "**/internal/core/**"
            - "!$test"
          allow:
            - $gostd
            - github.com/Masterminds/semver/v3
            - github.com/robfig/cron/v3
            - github.com/etcd-k8s-operator/etcd-k8s-operator/internal/core
          deny:
            - pkg: net/http
              desc: the core does no I/O
            - pkg: context
              desc: the core is a pure function of what it is given; it cannot be cancelled
            - pkg: math/rand
              desc: the same observation has to lead to the same decision
        # Certificates are examined as they were read: the package is given objects and the time.
        certificates:
          list-mode: lax
          files:
            - "**/internal/certificates/**"
            - "!$test"
          deny:
            - pkg: sigs.k8s.io/controller-runtime/pkg/client
              desc: internal/observe reads the objects, internal/act writes them
            - pkg: context
              desc: the package does no I/O; it cannot be cancelled
        # Backups are made by agents; the manager is kept free of what they need.
        manager:
          list-mode: lax
          files:
            - "**/cmd/etcd-operator/**"
            - "**/api/**"
            - "**/internal/{act,certificates,controller,core,etcd,metrics,notify,observe,pki,plainly,render,status,together,webhook}/**"
          deny:
            - pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/snapshot
              desc: the manager does not hold the clients of stores; agents make backups
            - pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/archive
              desc: as above
            - pkg: github.com/etcd-k8s-operator/etcd-k8s-operator/internal/agent/mirror
              desc: as above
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
          msg: the core is given the time; elsewhere, see the exclusions in .golangci.yml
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
      # Only the core must be given the time.
      - path-except: ^internal/core/
        linters: [forbidigo]
        text: time\.Now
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
