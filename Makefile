# `make help` lists the targets. What takes more than a line is a script in hack/.

SHELL := /usr/bin/env bash -o errexit -o nounset -o pipefail -c
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

VERSION ?= $(shell sed -n 's/^appVersion: *//p' charts/etcd-operator/Chart.yaml)
IMAGE ?= ghcr.io/etcd-k8s-operator/etcd-operator:$(VERSION)
OPERATOR_RELEASE ?= etcd-operator
OPERATOR_NAMESPACE ?= etcd-operator-system
# Programs built from hack/ come before those of the machine.
export PATH := $(CURDIR)/build/bin:$(PATH):/usr/local/go/bin

GO_PACKAGES := ./api/... ./cmd/... ./examples/... ./internal/... ./test/...
TEST_TAGS := integration e2e bench

##@ Start here

.PHONY: help
help: ## Show this help.
	@awk 'BEGIN { FS = ":.*##" } \
		/^##@/ { printf "\n\033[1m%s\033[0m\n", substr($$0, 5) } \
		/^[a-z0-9-]+:.*##/ { printf "  \033[36m%-22s\033[0m%s\n", $$1, $$2 }' $(MAKEFILE_LIST)

.PHONY: quickstart
quickstart: ## From nothing to a running 3-member cluster on a real Kubernetes, without Docker.
	@hack/quickstart.sh

.PHONY: deploy
deploy: ## Build and push IMAGE=REGISTRY/NAME:TAG without Docker, and install the operator in the current cluster (HELM_FLAGS=...).
	@hack/deploy.sh "$(if $(filter file,$(origin IMAGE)),,$(IMAGE))" $(HELM_FLAGS)

.PHONY: local-down
local-down: ## Remove the local Kubernetes, also after an unclean stop.
	@hack/local-down.sh

##@ Test

.PHONY: test
test: ## Run the quick tests, which need neither root nor a cluster.
	@TEST_SET=$${TEST_SET:-short} hack/test.sh unit sim

.PHONY: test-rest
test-rest: ## Run the tests that .ci/run leaves out, which test/rest.txt lists (needs root).
	@TEST_SET=rest hack/test.sh integration validation e2e sim

.PHONY: test-all
test-all: ## Run the tests of both sets, and check the coverage (needs root).
	@hack/test.sh unit definitions integration validation coverage e2e sim

.PHONY: test-unit
test-unit: ## Run all unit tests, with every etcd version and object store. Unchanged packages are skipped.
	@hack/test.sh unit

.PHONY: test-sim
test-sim: ## Run the simulator: every order of events, up to a bound.
	@hack/test.sh sim

.PHONY: test-integration
test-integration: ## Run the tests with a real kube-apiserver and real etcd processes.
	@hack/test.sh integration

.PHONY: test-validation
test-validation: ## Run the validation tests on the oldest supported Kubernetes and the quickstart's (needs micromamba).
	@hack/test.sh validation

.PHONY: test-definitions
test-definitions: ## Validate the chart's CRDs with the oldest and the newest supported Kubernetes.
	@hack/test.sh definitions

.PHONY: test-store
test-store: ## Run the store conformance tests against the real bucket in STORE=store.yaml, below a temporary prefix.
	@[[ -f "$${STORE:-}" ]] || { echo "error: STORE is '$${STORE:-}', not a file; see docs/development/real-buckets.md" >&2; exit 1; }
	@go test -vet=off -tags grpcnotrace,store ./internal/agent/objectstore -run '^TestBucket$$' -v -count 1 -timeout 30m \
		-store "$$(realpath -- "$$STORE")"

.PHONY: test-sweeps
test-sweeps: ## Run the simulator with more states, every fault at every write, and the tests that only sweeps run (hours; SHARD=e2e: one part).
	@hack/sweeps.sh $(SHARD)

SOAK_MINUTES ?= 60
.PHONY: soak
soak: ## Apply random operations and faults to clusters under a kube-apiserver and Patroni, for SOAK_MINUTES=60.
	@TEST_SEED=$${TEST_SEED:-$$RANDOM} SOAK_MINUTES=$(SOAK_MINUTES) hack/test-e2e.sh --label-filter=soak --procs 1 --flake-attempts 1 --timeout 100h --poll-progress-after 100h

.PHONY: test-e2e
test-e2e: ## Run the end-to-end tests on the local cluster (PROVIDER=kind: on kind; KEEP=1: keep it).
	@hack/test.sh e2e

.PHONY: test-e2e-conda-forge
test-e2e-conda-forge: ## Run the quick end-to-end tests on the quickstart's Kubernetes from conda-forge (needs micromamba).
	@KUBERNETES_FROM=conda-forge hack/test-e2e.sh --label-filter=quick

FUZZ_SECONDS ?= 20
.PHONY: fuzz
fuzz: ## Run every fuzz test, each for FUZZ_SECONDS=20.
	@hack/fuzz.sh $(FUZZ_SECONDS)

.PHONY: coverage
coverage: ## Measure the merged coverage of unit and integration tests; fails under 80 %.
	@hack/test.sh unit integration coverage

.PHONY: bench-create
bench-create: ## Time the creation of a cluster, compared with a hand-written StatefulSet.
	@hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchCreate -v -count 1 -timeout 30m

.PHONY: bench-lifecycle
bench-lifecycle: ## Time every operation on a running cluster, or OPERATION=volume_lost, and its effect on clients (BENCH_ROUNDS=1; DATABASE_GB=2 for a large database; add WRITE_RATE=1000 for writes per second, with ETCD_MINOR=3.6, NOSPACE_LIMIT=8m and CLIENT_TLS=off; or WATCHES=5000 for many watches, with LEASES=2000).
ifdef WATCHES
	@ETCD_MINORS="3.6 3.7" OBJECT_STORE=1 hack/with-cluster.sh go test -tags bench ./test/bench \
		-run 'TestBenchWatchedLifecycle$(if $(OPERATION),/$(OPERATION))' -v -count 1 -timeout 120m
else ifdef WRITE_RATE
	@[[ -n "$(DATABASE_GB)" ]] || { echo "error: WRITE_RATE needs a database size; add DATABASE_GB=1" >&2; exit 1; }
	@[[ "$(ETCD_MINOR)" =~ ^(3\.[567])?$$ ]] || { echo "error: ETCD_MINOR is '$(ETCD_MINOR)'; it must be 3.5, 3.6 or 3.7" >&2; exit 1; }
	@HUGE_PAGES=unchanged ETCD_MINORS=$(or $(ETCD_MINOR),3.6) hack/with-cluster.sh go test -tags bench ./test/bench \
		-run 'TestBenchBusyLifecycle$(if $(OPERATION),/$(OPERATION))' -v -count 1 -timeout 120m
else
	@ETCD_MINORS="$(if $(DATABASE_GB),,3.5 3.6.14 )3.6 3.7" $(if $(DATABASE_GB),OBJECT_STORE=1) hack/with-cluster.sh go test -tags bench ./test/bench \
		-run 'TestBench$(if $(DATABASE_GB),Large)Lifecycle$(if $(OPERATION),/$(OPERATION))' -v -count 1 -timeout 120m
endif

.PHONY: bench-catchup
bench-catchup: ## Measure readers of a busy cluster's history, or OPERATION=watch, leases, mirror, history, one_key, values, deletion, mixed, undo, outage, store_outage or archiver_outage (WRITE_RATE=1000; OUTAGE=15m; REVISIONS=1000000; VALUE_SIZE=16000; KEYS=500000; ETCD_MINOR=3.6).
	@HUGE_PAGES=unchanged ETCD_MINORS="$(sort 3.6 $(ETCD_MINOR))" OBJECT_STORE=1 hack/with-cluster.sh go test -tags bench ./test/bench \
		-run 'TestBenchCatchUp$(if $(OPERATION),/$(OPERATION))' -v -count 1 -parallel 2 -timeout 120m

.PHONY: bench-clients
bench-clients: ## Measure what operations cost clients in Go, Python and Node.js, a kube-apiserver, Patroni, Vault and Traefik (OPERATION=planned/replacement; OPERATION=logins for a busy client whose token is revoked).
	@hack/bench-clients.sh "$(OPERATION)"

.PHONY: bench-compare
bench-compare: ## Compare with other operators, whose images and manifests are in OPERATORS=DIRECTORY; see hack/other-operators.sh (BENCH_ROUNDS=7).
	@[[ -d "$(OPERATORS)" ]] || { echo "error: OPERATORS is '$(OPERATORS)', not a directory; see hack/other-operators.sh for its contents" >&2; exit 1; }
	@ETCD_MINORS="3.6.14 3.6" hack/with-cluster.sh hack/other-operators.sh "$(OPERATORS)" \
		go test -tags bench ./test/bench -run TestBenchCompare -v -count 1 -timeout 120m

.PHONY: bench-recovery
bench-recovery: ## Measure downtime and lost writes when members are lost, with each quorum loss policy.
	@OBJECT_STORE=1 hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchRecovery -v -count 1 -timeout 60m

.PHONY: bench-restore
bench-restore: ## Time the phases and the outage of a restore and its rollback, or OPERATION=empty, large or expired, against BASELINE=95b82d93 and a restore by hand. Needs zstd.
ifneq ($(OPERATION),expired)
	@OBJECT_STORE=1 hack/with-cluster.sh hack/bench-restore.sh "$(OPERATION)"
endif
ifeq ($(filter-out expired,$(OPERATION)),)
	@hack/build.sh etcd/3.6 versitygw
	@go test ./test/large -run TestExpiredKeys -expired 1000000 -v -count 1 -timeout 30m
endif

.PHONY: bench-migration
bench-migration: ## Migrate a running StatefulSet by joining, and measure what its clients notice and the time for 1 GB.
	@hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchMigration -v -count 1 -timeout 60m

.PHONY: bench-undo
bench-undo: ## Restore 10,000 deleted keys and a deleted Kubernetes namespace online, in a database of 1 GB with a million archived changes.
	@OBJECT_STORE=1 hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchUndo -v -count 1 -timeout 60m

.PHONY: bench-gray
bench-gray: ## Measure slow and stalled disks, a frozen process and packet loss, beside a hand-written StatefulSet (GRAY_LOAD=30m of even load). Needs strace.
	@hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchGray -v -count 1 -parallel 2 -timeout 90m

.PHONY: bench-usage
bench-usage: ## Measure kubectl etcd usage on a database of 1 GB with a million keys.
	@OBJECT_STORE=1 hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchUsage -v -count 1 -timeout 30m

.PHONY: bench-store
bench-store: ## Time backups list and backups delete with 200 and 2,000 backups, against rclone. Needs rclone.
	@OBJECT_STORE=1 hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchStore -v -count 1 -timeout 30m

.PHONY: bench-plugin
bench-plugin: ## Compare the plugin's commands with etcdctl on 10 and 300,000 keys, or OPERATION=small, large, download or permissions. Needs age, curl and zstd.
	@OBJECT_STORE=1 hack/with-cluster.sh go test -tags bench ./test/bench -run 'TestBenchPlugin/$(OPERATION)' -v -count 1 -timeout 60m

.PHONY: bench-backup
bench-backup: ## Time backups of a small cluster and of 1 GB, their effect on clients, a recovery from the store, and archiving (BENCH_ROUNDS=3). Needs zstd.
	@OBJECT_STORE=1 hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchBackup -v -count 1 -timeout 60m
	@go test ./internal/agent/archive -run TestArchivingCost -cost -bench Replay -v -count 1

GB ?= 1
.PHONY: bench-large
bench-large: ## Compare agents with etcdctl and etcdutl on a database of GB=1. Needs five times as much disk space.
	@hack/build.sh etcd/3.6 versitygw
	@go test ./test/large -gb $(GB) -v -count 1 -timeout 2h

.PHONY: bench-watching
bench-watching: ## Measure the CPU that the operator's and Prometheus' queries cost a member.
	@hack/build.sh local etcd/3.6 mixin
	@go test -tags integration ./test/integration/monitoring -run TestWatchingCost -cost -v -count 1

.PHONY: bench-maintenance
bench-maintenance: ## Overwrite keys continuously with a small quota, then defragment (BENCH_MINUTES=30).
	@hack/with-cluster.sh go test -tags bench ./test/bench -run TestBenchMaintenance -v -count 1 -timeout 90m

.PHONY: bench-scale
bench-scale: ## Measure one operator with many clusters, whose nodes and members are simulated (SCALE_CLUSTERS=1000; SCALE_ONLY=Busy; SCALE_PROFILES=1 writes profiles).
	@hack/build.sh local etcd/3.6 operator
	@go test -tags bench ./test/bench/scale -run TestBenchScale$(SCALE_ONLY) -v -count 1 -timeout 3h

##@ Develop

.PHONY: generate
generate: ## Generate deep copy functions, CRDs, their copies in the chart, and the reference pages.
	@hack/generate.sh

.PHONY: verify-generated
verify-generated: ## Fail if anything generated is out of date.
	@hack/generate.sh --verify

.PHONY: verify-api
verify-api: ## Fail if a change in api/ breaks Go programs that were written for the last release.
	@hack/apidiff.sh

.PHONY: docs
docs: ## Build the documentation site into build/site and check its links.
	@hack/docs.sh

.PHONY: fmt
fmt: ## Format the Go code.
	@hack/build.sh tools/lint
	golangci-lint fmt

.PHONY: vet
vet: ## Run go vet, with each build tag.
	go vet $(GO_PACKAGES)
	go vet -C test/validator .
	@for tag in $(TEST_TAGS); do echo "go vet -tags $$tag ./test/..."; go vet -tags $$tag ./test/...; done
	go vet -tags store ./internal/agent/objectstore

.PHONY: vet-darwin
vet-darwin: ## Check that the code and the tests of make test compile for macOS.
	source hack/lib.sh && go run ./hack/typecheck darwin ./...

.PHONY: lint
lint: ## Lint new Go code, the shell scripts and the chart.
	@hack/lint.sh

.PHONY: verify-chart
verify-chart: ## Install, upgrade and remove the chart on a real kube-apiserver, and check its permissions.
	@hack/verify-chart.sh

.PHONY: vulncheck
vulncheck: ## Look for known vulnerabilities that the code reaches.
	@hack/vulncheck.sh

.PHONY: sbom
sbom: ## Write the operator's SBOM into build/sbom, and check that it is complete.
	@hack/sbom.sh

##@ Build

.PHONY: build
build: ## Build the operator into build/bin.
	@VERSION=$(VERSION) hack/build.sh operator

.PHONY: image
image: ## Build the operator's image with Docker.
	@# With a note of its provenance, kind and minikube could not load it.
	BUILDX_NO_DEFAULT_ATTESTATIONS=1 docker build --tag $(IMAGE) --build-arg VERSION=$(VERSION) .

.PHONY: image-archives
image-archives: ## Build the operator's and etcd's images without Docker, into build/images.
	@hack/image-archives.sh

.PHONY: release
release: ## Build the files of a release in build/release: install.yaml, the chart, kubectl etcd and others.
	@hack/release.sh

.PHONY: rehearse-release
rehearse-release: ## Publish a release to a registry on loopback, then upgrade to it and install it on the local cluster (needs root).
	@hack/rehearse-release.sh

.PHONY: olm-bundle
olm-bundle: ## Build and validate the Operator Lifecycle Manager bundle in build/olm.
	@hack/release.sh olm

.PHONY: clean
clean: ## Remove build/. Expensive builds stay in the cache outside the checkout.
	rm -rf build

##@ Clusters

.PHONY: local-up
local-up: ## Start the local Kubernetes (3 nodes, root, no Docker).
	@hack/local-up.sh

.PHONY: kind-create
kind-create: ## Create a kind cluster with three workers (needs Docker and kind).
	@hack/kind/kind.sh create

.PHONY: deploy-test
deploy-test: ## On the kind cluster: build and install the operator, run the sample, write and read a key.
	@hack/kind/kind.sh deploy

.PHONY: kind-delete
kind-delete: ## Delete the kind cluster.
	@hack/kind/kind.sh delete

.PHONY: install
install: ## Install the chart into the cluster of the current kubeconfig.
	@command -v helm >/dev/null || hack/build.sh local:helm
	helm upgrade --install $(OPERATOR_RELEASE) charts/etcd-operator \
		--namespace $(OPERATOR_NAMESPACE) --create-namespace --set image.tag=$(VERSION) --wait

.PHONY: uninstall
uninstall: ## Remove the chart from the cluster of the current kubeconfig; clusters and CRDs are kept.
	@command -v helm >/dev/null || hack/build.sh local:helm
	@! manifest=$$(helm get manifest $(OPERATOR_RELEASE) --namespace $(OPERATOR_NAMESPACE) 2>/dev/null) || [[ $$manifest == *--operator-labels=* ]] || \
		{ echo "error: release $(OPERATOR_RELEASE) is not this operator; set OPERATOR_RELEASE and OPERATOR_NAMESPACE" >&2; exit 1; }
	helm uninstall $(OPERATOR_RELEASE) --namespace $(OPERATOR_NAMESPACE) --ignore-not-found --wait
