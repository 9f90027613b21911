# SPDX-FileCopyrightText: The Windlass Authors
# SPDX-License-Identifier: Apache-2.0

# macOS has make 3.81 and bash 3.2. Each line of a recipe runs in its own shell; longer recipes belong in cmd/tools/scripts.
MAKEFLAGS += --warn-undefined-variables --no-builtin-rules
SHELL := /bin/bash
.DELETE_ON_ERROR:
.SUFFIXES:
.DEFAULT_GOAL := help

# Builds, tests, linters and releases compile alike, so that the build cache serves them all. Only the linker omits DWARF, since a flag of
# the compiler would split that cache.
export CGO_ENABLED := 0
OWN_GOFLAGS := -trimpath -ldflags=-w
export GOFLAGS := $(OWN_GOFLAGS) $(filter-out $(OWN_GOFLAGS),$(shell go env GOFLAGS))

# The tools' versions are those of the nested module cmd/tools/external.
BIN := $(CURDIR)/bin
TOOLS := $(BIN)/tools
CONTROLLER_GEN := $(TOOLS)/controller-gen
GOLANGCI_LINT := $(TOOLS)/golangci-lint
DEADCODE := $(TOOLS)/deadcode
GOTESTSUM := $(TOOLS)/gotestsum
GOVULNCHECK := $(TOOLS)/govulncheck
CYCLONEDX_GOMOD := $(TOOLS)/cyclonedx-gomod
AXE := $(TOOLS)/axe.min.js
SCRIPTS := cmd/tools/scripts
PROGRAMS := ./cmd/windlass ./cmd/windlass-hub ./cmd/windlass-engine
TEST_MODULES := test/binaries test/binaries/prometheus
# Cluster API and the tools have the Kubernetes libraries of their own releases.
MODULES := . $(TEST_MODULES) test/capistack/binaries cmd/tools/external

.PHONY: help
help: ## Show the targets.
	@awk -F ':.*## ' '/^[a-z-]+:.*## / {printf "  %-18s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: generate
generate: $(CONTROLLER_GEN) ## Generate deep copies, CRDs, admission policies, the hub's role and tables of the docs from the Go types.
	$(CONTROLLER_GEN) object:headerFile=cmd/tools/external/boilerplate.go.txt paths=./fleet/api/...
	$(CONTROLLER_GEN) crd paths=./fleet/api/... output:crd:dir=config/chart/templates/crds
	$(CONTROLLER_GEN) rbac:roleName=windlass-hub paths=./fleet/... paths=./cmd/internal/... output:rbac:dir=config/chart/templates/roles
	go run ./cmd/tools/dev admission
	go test -count=1 ./cmd/internal/program -run TestFingerprintIsCurrent -update
	go run ./cmd/tools/dev kustomize
	go run ./cmd/tools/dev schemas
	go run ./cmd/tools/dev pages

.PHONY: build
build: ## Build the three programs into bin/.
	go build -o $(BIN)/ $(PROGRAMS)

BINDIR ?=
.PHONY: install
install: ## Build the windlass CLI and put it on the PATH, or into BINDIR.
	@go build -o "$(BIN)/" ./cmd/windlass
	@$(SCRIPTS)/install.sh "$(BIN)/windlass" '$(BINDIR)'

# ARGS are passed to windlass init by deploy, and to windlass-hub by run.
ARGS ?=
REQUIRE_IMAGES = if [ '$(origin IMAGES)' = file ]; then echo 'IMAGES is required, for example: make $@ IMAGES=registry.example.com/windlass' >&2; exit 1; fi
PUSH = go run ./cmd/tools/dev deploy -images '$(IMAGES)' -platforms '$(if $(filter file,$(origin PLATFORMS)),,$(PLATFORMS))'

.PHONY: deploy
deploy: ## Build the images, push them to IMAGES=<registry>, and install the hub in the current context.
	@$(REQUIRE_IMAGES)
	@go build -o $(BIN)/ ./cmd/windlass
	@$(PUSH) $(BIN)/windlass init $(ARGS)

.PHONY: push
push: ## Only build the images and push them to IMAGES=<registry>, for the engine without a hub.
	@$(REQUIRE_IMAGES)
	@$(PUSH)

.PHONY: run
run: ## Run a hub on this machine against the current context, without an image. For evaluation; Ctrl-C stops it.
	@go build -o $(BIN)/ ./cmd/windlass ./cmd/windlass-hub
	@$(BIN)/windlass init --set local=true
	@echo "Starting the hub on this machine. Continue in another terminal."
	@exec $(BIN)/windlass-hub --hub-id=hub --allow-member-addresses=127.0.0.0/8,::1/128 --metrics-bind-address=0 \
		--health-probe-bind-address=0 --zap-encoder=console $(ARGS)

# There are two tiers of tests (docs/development/testing.md). .ci/run calls test, test-scenarios and test-suites, which run the sample
# of package test/sample. test-all runs everything.
SAMPLE_TARGETS := test test-scenarios test-suites
GO_TEST_TARGETS := $(SAMPLE_TARGETS) test-all-scenarios test-all-suites test-oldest
.PHONY: $(GO_TEST_TARGETS)
$(GO_TEST_TARGETS): $(GOTESTSUM)
$(SAMPLE_TARGETS): export WINDLASS_SAMPLE := true
test-suites test-all-suites test-ui: export WINDLASS_BUILT := true
# A commit that passed once passes again: these targets try properties with the same inputs in each run, make search with new ones.
RAPID_SEED ?= 20261130
$(GO_TEST_TARGETS): export RAPID_SEED := $(RAPID_SEED)
# This trades memory for the processor time of the compiler, and of the API servers and controllers that tests and demos start.
$(GO_TEST_TARGETS) test-ui test-e2e mutants search sandbox sandbox-clusterapi demo demo-clusterapi: export GOGC := 400
# With that alone, test/virtual grows to 15 GB.
test-all-scenarios search: export GOMEMLIMIT := 8GiB
# On Linux, timers may then fire up to 3 ms late, which saves dozens of mostly idle programs a tenth of their CPU time.
# It applies to the commands on the same line.
BATCH_TIMERS := { echo 3000000 > /proc/self/timerslack_ns; } 2> /dev/null || true
# Prints a line for each package, and at the end the output of failures. The events stay in bin/<target>.json. make lint runs go vet.
CPUS = $(shell getconf _NPROCESSORS_ONLN)
GO_TEST = $(GOTESTSUM) --format-hide-empty-pkg --hide-summary=skipped --jsonfile $(BIN)/$@.json --post-run-command 'go run ./test/skips' \
	-- -vet=off -p $$(($(CPUS) + 1))
# Each suite spends about half of its time waiting, so four run at once. Dozens of Go programs that each schedule for all CPUs would
# waste a tenth of them on waking threads.
GO_TEST_SUITES = GOMAXPROCS=$$(($(CPUS) < 8 ? 1 : $(CPUS) / 4)) $(GO_TEST) -p 4

# In each list, the packages that take longest or mostly wait come first, so that no CPU is idle at the end.
QUICK_SUITES := ./test/integration/rollout ./test/integration/api
QUICK := $(QUICK_SUITES) ./test/gates ./policy/... ./fleet/model/... ./fleet/controller/... $(addprefix ./engine/,machine orchestrate safety protocol)
SCENARIOS = $(shell go list ./test/virtual ./test/properties ./test/year ./cmd/windlass/cli ./... | grep -v -e /test/integration/ -e '/test/env$$')
SUITES := $(addprefix ./test/integration/,hub install upgrade security rollout/replacement host engine restore gitea) ./test/env
ALL_SUITES := $(addprefix ./test/integration/,clusterapi upgrade argocd capi tasks hub ...) ./test/env

test: export KUBERNETES_VERSION ?= any
test: apiservers ## Test the decisions, the controllers, the gates, the API and one real rollout.
	@$(BATCH_TIMERS); $(GO_TEST) -timeout 20m $(shell go list $(QUICK))

# ONLY limits the scenarios to some names, such as 'TestAShortYear|TestLocalDrains'.
ONLY := .*
test-scenarios: ## Run the other unit tests, the scenarios within their budget, and the core of the stored cases.
	@$(GO_TEST) -timeout 40m $(filter-out $(shell go list $(QUICK)),$(SCENARIOS)) -run '^($(ONLY))$$'

test-suites: build binaries ## Run the suites that need a real server, without their slow specs, and one rollout with the real Cluster API.
	@$(BATCH_TIMERS); $(GO_TEST_SUITES) -timeout 40m $(SUITES)

# The stages run one after the other, because the suites depend on real time and the scenarios would starve them.
STAGES := test-e2e test-ui test-oldest demo test-all-suites mutants verify test-all-scenarios
.PHONY: test-all
test-all: ## Run every test, in stages that are also targets. Needs Chromium, and root for the real nodes.
	@$(SCRIPTS)/run-stages.sh '$(MAKE)' $(STAGES)

test-all-scenarios: ## Run all unit tests, scenarios, years, stored cases and some random ones.
	@$(GO_TEST) -timeout 2h $(SCENARIOS) -run '^($(ONLY))$$'

test-all-suites: build binaries argocd ## Run all suites with all their specs, including the upgrade from each release.
	@$(BATCH_TIMERS); $(GO_TEST_SUITES) -timeout 2h $(ALL_SUITES)

.PHONY: mutants
mutants: ## Disable one safety gate after another, and fail unless a test notices each.
	@go run ./test/mutants

# These suites depend most on the version of the hub's API server. An old one crashes if it compiles an admission policy while another
# thread evaluates one (kubernetes/kubernetes#135757).
.PHONY: test-oldest
test-oldest: export KUBERNETES_VERSION ?= 1.30
test-oldest: export KUBEBUILDER_ASSETS :=
test-oldest: build controller-manager ## Run the API suite, with all admission policies, and the README's quick start on Kubernetes 1.30, or on KUBERNETES_VERSION=1.32.
	@GOMAXPROCS=1 $(GO_TEST) -timeout 25m ./test/integration/api
	@go test -vet=off -count=1 -timeout 25m ./test/integration/install -ginkgo.fail-on-empty -ginkgo.focus='The README leads'

# The sandbox has no network, so all modules and binaries are downloaded first.
.PHONY: test-e2e
test-e2e: ## Deploy the hub and upgrade real kubeadm nodes in Linux namespaces. Needs root (docs/development/testing.md).
	@test/e2e/sandbox/isolate.sh check
	@go mod download
	@go mod download -C test/capistack/binaries sigs.k8s.io/cluster-api sigs.k8s.io/cluster-api/test
	@go run -tags e2e ./test/e2e/cmd/binaries
	@go build -o $(BIN)/ $(PROGRAMS)
	@go test -vet=off -c -tags e2e -o $(BIN)/e2e.test ./test/e2e
	@$(BATCH_TIMERS); exec setpriv --pdeathsig KILL test/e2e/sandbox/isolate.sh run $(BIN)/e2e.test -ginkgo.v -ginkgo.no-color -ginkgo.timeout 40m

# Unlike go run, exec lets the program get each signal and stop its servers.
.PHONY: sandbox sandbox-clusterapi demo demo-clusterapi demo-programs
sandbox sandbox-clusterapi demo demo-clusterapi: export KUBERNETES_VERSION ?= any
sandbox sandbox-clusterapi demo demo-clusterapi: export WINDLASS_BUILT := true
sandbox: demo-programs ## Start a real hub with nine simulated clusters, to try Windlass by hand (docs/start/sandbox.md). Ctrl-C stops it.
	@exec "$(BIN)/demo" -sandbox

sandbox-clusterapi: demo-programs ## Start a real hub with four clusters whose machines the real Cluster API replaces. Ctrl-C stops it.
	@exec "$(BIN)/demo" -sandbox -clusterapi

demo: demo-programs ## Take a patch through a canary, waves and regional windows, and stop a bad one. BOARD=1: in a browser, too.
	@exec "$(BIN)/demo"

demo-clusterapi: demo-programs ## Publish a good and a bad node image for four clusters of the real Cluster API. BOARD=1: in a browser, too.
	@exec "$(BIN)/demo" -clusterapi

demo-programs:
	@echo "Compiling Windlass. The first time takes some minutes."
	@go run ./test/env/cmd/compile -o "$(BIN)/" ./test/demo $(PROGRAMS)

.PHONY: test-ui pictures
test-ui pictures: export AXE := $(AXE)
test-ui pictures: export PICTURES := $(BIN)/board
test-ui: build apiservers $(AXE) ## Test the dashboard in Chromium. Its screenshots go to bin/board/.
	@command -v chromium > /dev/null || { echo "install Chromium first, for example Debian's package chromium"; exit 1; }
	@go test -vet=off -count=1 -timeout 20m -tags browser ./test/integration/board -ginkgo.timeout=18m

pictures: build $(AXE) ## Renew the pictures of the dashboard in docs/pictures/. They use the font Inter if it is installed.
	go test -count=1 -tags browser ./test/integration/board -ginkgo.label-filter=pictures
	for page in overview rollout; do cp $(BIN)/board/releases-$$page-light-1280.png docs/pictures/board-$$page.png || exit; done

.PHONY: tour
tour: ## Take releases through staging to 500 clusters in virtual time; needs no cluster. BOARD=1: in a browser.
	@go run ./test/tour

.PHONY: bench
bench: apiservers ## Run the benchmarks of the decisions, the dashboard and the engine: some minutes (docs/reference/benchmarks.md).
	go test -run '^$$' -bench . -benchmem ./policy/... ./fleet/...
	go test -run '^$$' -bench . -benchtime 1x -p 1 ./cmd/windlass/forecast ./test/properties
	go test -run '^$$' -bench . ./cmd/windlass/board
	go test -run '^$$' -bench . -benchtime 1x -timeout 30m ./test/integration/host/

.PHONY: bench-season
bench-season: ## Run fleets for three to six months in virtual time, with images and in place (docs/reference/benchmarks.md).
	go test -v -run '^$$' -bench Season -benchtime 1x -timeout 2h ./test/year

# BENCH selects the parts of bench-scale, as go test -bench does.
BENCH := Members|ChangedMachine|Freeze|Plan|Commits
.PHONY: bench-scale
bench-scale: apiservers ## Measure what management clusters cost a hub, with 50 to 1,000 of them: about an hour (docs/operations/sizing.md).
	go test -run '^$$' -bench '$(BENCH)' -benchtime 1x -timeout 2h ./test/integration/scale/

.PHONY: bench-idle
bench-idle: apiservers ## Measure the CPU and memory of an idle hub, beside the binaries in WINDLASS_BENCH_HUBS: some minutes (docs/operations/sizing.md).
	go test -run '^$$' -bench Idle -benchtime 1x -timeout 1h -v ./test/integration/scale/

# fuzz and search look for new inputs that break a test. They are for people and not part of CI, since two runs may differ.
# What they find is written to testdata: commit it, and make test tries it every time.
FUZZTIME := 60s
FUZZ = go test -run '^$$' -fuzztime $(FUZZTIME) -fuzzminimizetime 20x -fuzz
.PHONY: fuzz
fuzz: ## Look for calendars, fleets, files and Git packs that break a test, FUZZTIME (60s) each. Not part of CI.
	$(FUZZ) '^FuzzWindow$$' ./policy/window/
	$(FUZZ) '^FuzzDecide$$' ./policy/
	$(FUZZ) '^FuzzRead$$' ./cmd/windlass/input/
	$(FUZZ) '^FuzzPack$$' ./fleet/remote/git/
	$(FUZZ) '^FuzzMarkers$$' ./fleet/remote/commit/

# A failure prints the seed to repeat it with: make test-all-scenarios RAPID_SEED=<seed>.
SEARCHCHECKS := 3000
SEARCHYEARS := 6
PROPERTIES = $(shell go list -f '{{range .XTestImports}}{{if eq . "pgregory.net/rapid"}}{{$$.ImportPath}}{{end}}{{end}}' ./...)
.PHONY: search
search: ## Try each property with SEARCHCHECKS (3000) new inputs, and the years with SEARCHYEARS (6) seeds: hours. Not part of CI.
	RAPID_SEED=0 RAPID_CHECKS=$(SEARCHCHECKS) go test -count=1 -timeout 8h $(PROPERTIES)
	go test -count=1 -timeout 4h ./test/year -run '^TestAYear$$' -seeds $(SEARCHYEARS)

.PHONY: lint
lint: $(GOLANGCI_LINT) ## Type-check all code, and run go vet and the other linters of .golangci.yml.
	$(GOLANGCI_LINT) run --allow-parallel-runners ./...

.PHONY: verify
verify: verify-format verify-tidy verify-versions verify-generate verify-compatibility lint verify-reachable verify-alerts verify-vulnerabilities ## Check that generated files, modules and formatting are current and breaks declared, lint, and look for known vulnerabilities.

.PHONY: verify-format
verify-format:
	@$(SCRIPTS)/verify-format.sh

.PHONY: verify-tidy
verify-tidy:
	@for module in $(MODULES); do echo "go mod tidy -diff in $$module"; (cd "$$module" && go mod tidy -diff) || exit; done

# With another version of one module, Go compiles all packages that import it again: for golang.org/x/time, most of Kubernetes.
.PHONY: verify-versions
verify-versions:
	@go run ./cmd/tools/dev modversions go.mod $(addsuffix /go.mod,$(TEST_MODULES))

.PHONY: verify-generate
verify-generate: $(CONTROLLER_GEN)
	@$(SCRIPTS)/verify-generate.sh $(TOOLS)

.PHONY: verify-compatibility
verify-compatibility: build
	@go run ./test/compat

# A function that only the tests of its own package call belongs in those tests.
.PHONY: verify-reachable
verify-reachable: $(DEADCODE)
	@unreachable=$$($(DEADCODE) -test -tags browser,e2e -filter '/windlass/(cmd|config|engine|fleet|policy)' \
		$(PROGRAMS) ./cmd/tools/... ./test/...) && echo "$${unreachable:-all functions are reachable}" && [ -z "$$unreachable" ]

.PHONY: verify-alerts
verify-alerts:
	@promtool=$$(go run ./test/env/cmd/prometheus -promtool) && cd config/chart/files && "$$promtool" test rules *_test.yaml

.PHONY: verify-vulnerabilities
verify-vulnerabilities: build $(GOVULNCHECK)
	@$(SCRIPTS)/verify-vulnerabilities.sh $(GOVULNCHECK) $(BIN)/windlass $(BIN)/windlass-hub $(BIN)/windlass-engine

VERSION := v0.0.0
IMAGES := registry.example.com/windlass
URL := https://example.com/windlass/$(VERSION)
PLATFORMS := linux/amd64,linux/arm64,darwin/amd64,darwin/arm64,windows/amd64,windows/arm64
.PHONY: release
release: $(CYCLONEDX_GOMOD) ## Make the files of a release in dist/: VERSION=v0.1.0 IMAGES=… URL=… (docs/development/publishing-a-release.md).
	@go run ./cmd/tools/dev release -version '$(VERSION)' -images '$(IMAGES)' -url '$(URL)' -platforms '$(PLATFORMS)' \
		-cyclonedx-gomod $(CYCLONEDX_GOMOD)
	@cat dist/checksums.txt

.PHONY: clean
clean: ## Remove what was built. The third-party programs stay in the user's cache, such as ~/.cache/windlass.
	rm -rf "$(BIN)" .demo .sandbox .sandbox-clusterapi .tour dist

# What the tests run beside our programs: found, downloaded, or built once.
.PHONY: binaries
binaries: controller-manager clusterapi
	@go run ./test/env/cmd/prometheus > /dev/null

.PHONY: clusterapi
clusterapi:
	@go run ./test/capistack/cmd/binaries > /dev/null

# The suite installs these too, but is skipped where it cannot. This target then fails.
.PHONY: argocd
argocd:
	@go run ./test/argocd/cmd/programs > /dev/null

.PHONY: controller-manager
controller-manager:
	@go run ./test/env/cmd/binaries -controller-manager > /dev/null

.PHONY: apiservers
apiservers:
	@go run ./test/env/cmd/binaries > /dev/null

$(CONTROLLER_GEN): cmd/tools/external/go.mod cmd/tools/external/go.sum
	go build -C cmd/tools/external -o $@ sigs.k8s.io/controller-tools/cmd/controller-gen

$(GOLANGCI_LINT): cmd/tools/external/go.mod cmd/tools/external/go.sum
	@echo "building golangci-lint: some minutes, once"
	@go build -C cmd/tools/external -o $@ github.com/golangci/golangci-lint/v2/cmd/golangci-lint

$(DEADCODE): cmd/tools/external/go.mod cmd/tools/external/go.sum
	go build -C cmd/tools/external -o $@ golang.org/x/tools/cmd/deadcode

$(GOTESTSUM): cmd/tools/external/go.mod cmd/tools/external/go.sum
	@go build -C cmd/tools/external -o $@ gotest.tools/gotestsum

$(GOVULNCHECK): cmd/tools/external/go.mod cmd/tools/external/go.sum
	go build -C cmd/tools/external -o $@ golang.org/x/vuln/cmd/govulncheck

# Its own checksum is part of what it writes: it must not depend on our commit.
$(CYCLONEDX_GOMOD): cmd/tools/external/go.mod cmd/tools/external/go.sum
	go build -C cmd/tools/external -buildvcs=false -o $@ github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod

$(AXE):
	@$(SCRIPTS)/download-axe.sh $@
