name: CI

on:
  push:
    branches: [main]
  pull_request:
  # Vulnerabilities become known without a change.
  schedule:
    - cron: "17 5 * * 1"

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  # The newest patch that the runner has.
  GO: 1.26.x
  # It installs Argo CD, Helm 3, MinIO, SeaweedFS, rclone and other Kubernetes versions for the tests.
  MICROMAMBA: 2.9.0-0
  # Where hack/build.sh keeps what it has built.
  ETCD_OPERATOR_CACHE: ${{ github.workspace }}/.cache/programs

jobs:
  lint:
    name: Lint
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The linter and apidiff compare with earlier commits.
          fetch-depth: 0
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        id: go
        with:
          go-version: ${{ env.GO }}
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: .cache/programs
          key: lint-${{ runner.os }}-${{ steps.go.outputs.go-version }}-${{ hashFiles('hack/build.sh', 'go.mod', 'hack/tools/**/go.mod', 'hack/tools/**/go.sum') }}
          restore-keys: lint-${{ runner.os }}-${{ steps.go.outputs.go-version }}-
      - run: make lint
      - run: make vet vet-darwin
      - run: make verify-api

  generated:
    name: Generated files
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        id: go
        with:
          go-version: ${{ env.GO }}
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: .cache/programs
          key: generated-${{ runner.os }}-${{ steps.go.outputs.go-version }}-${{ hashFiles('hack/build.sh', 'go.mod', 'hack/tools/**/go.mod', 'hack/tools/**/go.sum') }}
          restore-keys: generated-${{ runner.os }}-${{ steps.go.outputs.go-version }}-
      - run: make verify-generated
      - name: Modules are tidy
        run: |
          find . -name go.mod -not -path './.cache/*' -execdir go mod tidy \;
          git diff --exit-code

  vulnerabilities:
    name: Known vulnerabilities, fuzzing
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: ${{ env.GO }}
          # Most vulnerabilities are in Go's own library.
          check-latest: true
      - run: make vulncheck
      - run: make fuzz FUZZ_SECONDS=60

  release:
    name: Files of a release
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: ${{ env.GO }}
      - run: make release
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: build/release

  unit:
    name: Unit tests and simulation (Go ${{ matrix.go }})
    runs-on: ubuntu-24.04
    timeout-minutes: 75 # With -race, the unit tests alone took 44 minutes on two busy cores.
    strategy:
      fail-fast: false
      matrix:
        go: [1.26.x, 1.27.x]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: ${{ matrix.go }}
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-version: ${{ env.MICROMAMBA }}
          init-shell: none
      - name: Alertmanager, for the notification tests
        run: sudo apt-get update -q && sudo apt-get install -q --yes --no-install-recommends prometheus-alertmanager
      - run: make test-unit
        env:
          GOTESTFLAGS: -race
      - run: make test-sim test-definitions
        env:
          TEST_SET: gate
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: results-unit-${{ matrix.go }}
          path: build/results

  integration:
    name: Integration tests, coverage, chart
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        id: go
        with:
          go-version: ${{ env.GO }}
          cache: false # It would be shared with jobs that compile less.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            .cache/programs
            ~/.cache/go-build
            ~/go/pkg/mod
          key: ${{ github.job }}-${{ runner.os }}-${{ steps.go.outputs.go-version }}-${{ hashFiles('hack/build.sh', 'go.sum', 'hack/**/go.mod', 'hack/**/go.sum') }}
          restore-keys: ${{ github.job }}-${{ runner.os }}-${{ steps.go.outputs.go-version }}-
      - name: Prometheus, Alertmanager and strace, for the monitoring tests
        run: sudo apt-get update -q && sudo apt-get install -q --yes --no-install-recommends prometheus prometheus-alertmanager strace
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-version: ${{ env.MICROMAMBA }}
          init-shell: none
      - name: Tests and chart, as root because they create network namespaces
        run: >-
          sudo env "PATH=$PATH" "GOCACHE=$(go env GOCACHE)" "GOMODCACHE=$(go env GOMODCACHE)" "ETCD_OPERATOR_CACHE=$ETCD_OPERATOR_CACHE"
          CI=true TEST_SET=gate GOFLAGS=-buildvcs=false make coverage test-validation verify-chart
      - name: Let the runner save what root has cached
        run: sudo chown -R "$USER" .cache/programs ~/.cache/go-build ~/go/pkg/mod
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: results-integration
          path: |
            build/results
            build/coverage/profile.out

  # Specs with a workload, such as scaling, upgrades and migrations, run only here: on kind, a client's forwarded port ends with its pod.
  e2e-local:
    name: End to end, local cluster
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        id: go
        with:
          go-version: ${{ env.GO }}
          cache: false # It would be shared with jobs that compile less.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            .cache/programs
            ~/.cache/go-build
            ~/go/pkg/mod
          key: ${{ github.job }}-${{ runner.os }}-${{ steps.go.outputs.go-version }}-${{ hashFiles('hack/build.sh', 'go.sum', 'hack/**/go.mod', 'hack/**/go.sum') }}
          restore-keys: ${{ github.job }}-${{ runner.os }}-${{ steps.go.outputs.go-version }}-
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-version: ${{ env.MICROMAMBA }}
          init-shell: none
      - name: Tests, as root because they create network namespaces
        run: >-
          sudo env "PATH=$PATH" "GOCACHE=$(go env GOCACHE)" "GOMODCACHE=$(go env GOMODCACHE)" "ETCD_OPERATOR_CACHE=$ETCD_OPERATOR_CACHE"
          CI=true TEST_SET=gate GOFLAGS=-buildvcs=false make test-e2e test-e2e-conda-forge
      - name: Let the runner save what root has cached
        run: sudo chown -R "$USER" .cache/programs ~/.cache/go-build ~/go/pkg/mod
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: results-e2e-local
          path: build/results

  rest:
    name: Tests outside the gate
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        id: go
        with:
          go-version: ${{ env.GO }}
          cache: false # It would be shared with jobs that compile less.
      - uses: actions/cache@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            .cache/programs
            ~/.cache/go-build
            ~/go/pkg/mod
          key: ${{ github.job }}-${{ runner.os }}-${{ steps.go.outputs.go-version }}-${{ hashFiles('hack/build.sh', 'go.sum', 'hack/**/go.mod', 'hack/**/go.sum') }}
          restore-keys: ${{ github.job }}-${{ runner.os }}-${{ steps.go.outputs.go-version }}-
      - name: Prometheus, Alertmanager and strace, for the monitoring tests
        run: sudo apt-get update -q && sudo apt-get install -q --yes --no-install-recommends prometheus prometheus-alertmanager strace
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-version: ${{ env.MICROMAMBA }}
          init-shell: none
      - name: Tests, as root because they create network namespaces
        run: >-
          sudo env "PATH=$PATH" "GOCACHE=$(go env GOCACHE)" "GOMODCACHE=$(go env GOMODCACHE)" "ETCD_OPERATOR_CACHE=$ETCD_OPERATOR_CACHE"
          CI=true GOFLAGS=-buildvcs=false make test-rest
      - name: Let the runner save what root has cached
        run: sudo chown -R "$USER" .cache/programs ~/.cache/go-build ~/go/pkg/mod
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: results-rest
          path: build/results

  e2e:
    name: End to end, Kubernetes ${{ matrix.kubernetes }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          # The oldest and the newest, each with the release of kind that its image was built for.
          - kubernetes: v1.31.12
            digest: sha256:0f5cc49c5e73c0c2bb6e2df56e7df189240d83cf94edfa30946482eb08ec57d2
            kind: v0.30.0
          - kubernetes: v1.37.0
            digest: sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5
            kind: v0.33.0
    env:
      PROVIDER: kind
      KIND_NODE_IMAGE: kindest/node:${{ matrix.kubernetes }}@${{ matrix.digest }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: ${{ env.GO }}
      # The runner has Docker and Helm.
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          install_only: true
          version: ${{ matrix.kind }}
          kubectl_version: ${{ matrix.kubernetes }}
      - run: make kind-create
      - name: The quickstart of the README
        run: make deploy-test
      - run: make test-e2e
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: results-e2e-${{ matrix.kubernetes }}
          path: build/results

  image:
    name: Image
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: docker/setup-buildx-action@37fe631027851001ddb9b187196cc803df7f5f0e # v4.3.0
      - uses: docker/build-push-action@53b7df96c91f9c12dcc8a07bcb9ccacbed38856a # v7.3.0
        with:
          context: .
          platforms: linux/amd64,linux/arm64
          push: false
          cache-from: type=gha
          cache-to: type=gha,mode=max
