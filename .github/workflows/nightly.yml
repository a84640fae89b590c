name: Nightly

on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:
    inputs:
      seed:
        description: TEST_SEED of a run to repeat; a random one if empty
        required: false

permissions:
  contents: read

env:
  GO: 1.26.x
  MICROMAMBA: 2.9.0-0
  ETCD_OPERATOR_CACHE: ${{ github.workspace }}/.cache/programs
  TEST_SEED: ${{ inputs.seed }}

jobs:
  shards:
    name: List the shards
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      shards: ${{ steps.list.outputs.shards }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - id: list
        run: echo "shards=$(hack/sweeps.sh --list)" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.shard }}
    needs: shards
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.shards.outputs.shards) }}
        target: [test-sweeps]
        include:
          - {shard: soak, target: soak}
          - {shard: unit, target: test-unit}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        id: go
        with:
          go-version: ${{ env.GO }}
          cache: false # It would be shared with jobs that compile less.
      # A cache for each shard would displace the others. The job rest of ci.yml builds most of the same binaries.
      - uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
        with:
          path: |
            .cache/programs
            ~/.cache/go-build
            ~/go/pkg/mod
          key: rest-${{ runner.os }}-${{ steps.go.outputs.go-version }}-${{ hashFiles('hack/build.sh', 'go.sum', 'hack/**/go.mod', 'hack/**/go.sum') }}
          restore-keys: rest-${{ runner.os }}-${{ steps.go.outputs.go-version }}-
      - name: Prometheus, Alertmanager and strace, for the monitoring tests
        run: sudo apt-get update -q && sudo apt-get install -q --yes --no-install-recommends prometheus prometheus-alertmanager strace
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-version: ${{ env.MICROMAMBA }}
          init-shell: none
      - name: Tests, as root because they create network namespaces
        env:
          TARGET: ${{ matrix.target }}
          SHARD: ${{ matrix.shard }}
        run: >-
          sudo env "PATH=$PATH" "GOCACHE=$(go env GOCACHE)" "GOMODCACHE=$(go env GOMODCACHE)" "ETCD_OPERATOR_CACHE=$ETCD_OPERATOR_CACHE"
          "TEST_SEED=${TEST_SEED:-$((RANDOM * 32768 + RANDOM))}" CI=true GOFLAGS=-buildvcs=false make "$TARGET" "SHARD=$SHARD"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        if: always()
        with:
          name: results-${{ matrix.shard }}
          path: build/results

  store:
    name: ${{ matrix.cloud }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - {cloud: Amazon S3, secret: TEST_STORE_S3}
          - {cloud: Google Cloud Storage, secret: TEST_STORE_GCS}
          - {cloud: Azure Blob Storage, secret: TEST_STORE_AZURE}
    env:
      CONFIGURED: ${{ secrets[matrix.secret] != '' }}
    steps:
      - name: Report that this cloud is skipped
        if: env.CONFIGURED != 'true'
        env:
          MESSAGE: "Skipped ${{ matrix.cloud }}: the secret ${{ matrix.secret }} is not set"
        run: |
          echo "::notice::$MESSAGE"
          echo "$MESSAGE" >>"$GITHUB_STEP_SUMMARY"
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        if: env.CONFIGURED == 'true'
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        if: env.CONFIGURED == 'true'
        with:
          go-version: ${{ env.GO }}
          cache: false
      - name: Conformance tests
        if: env.CONFIGURED == 'true'
        env:
          CONTENT: ${{ secrets[matrix.secret] }}
        run: |
          (umask 077 && printenv CONTENT >"$RUNNER_TEMP/store.yaml")
          env -u CONTENT make test-store "STORE=$RUNNER_TEMP/store.yaml"
