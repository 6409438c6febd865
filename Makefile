# lgos-sim: simulate thousands of LGOS nodes, break them on purpose, and check what happened. `make` lists the targets.
SIM   = bin/lgos-sim
NODES ?= 1000
SEEDS ?= 1..50
DRAWS ?= 200
CHECKS ?= 5000
HISTORIES ?= 1000000
FUZZ  ?= 60s
SAMPLE ?= 200
SYSTEMS = linux-arm64 darwin-arm64 windows-amd64
# As in internal/input/datasets.
DATA  = $(or $(LGOS_DATA),$(wildcard third_party/data),$(wildcard ../shared/data),third_party/data)

# Without paths in the compiled packages, every checkout and every copy that a test builds share Go's build cache. Without
# debug information, they compile and link faster. Commands that compile the node repeat these flags; see internal/source/gobuild.
FAST_FLAGS = -trimpath -gcflags=all=-dwarf=false
export GOFLAGS := $(filter-out $(FAST_FLAGS),$(shell go env GOFLAGS)) $(FAST_FLAGS)

# In a git hook, these variables would point the tests' own repositories at the user's. git status must not rewrite the index.
unexport GIT_DIR GIT_COMMON_DIR GIT_WORK_TREE GIT_INDEX_FILE GIT_PREFIX
export GIT_OPTIONAL_LOCKS := 0

.PHONY: help run live web external compare quick test test-all transcripts check check-format check-bench dist cross cross-js cross-wasip1 cross-386 cross-nocgo $(SYSTEMS:%=cross-%) digests twice soak mutants coverage operators fuzz bench report setup build lean clean

# It lists each target that has a comment with two hash signs, under the title that precedes it.
help:
	@awk -F ':.*## ' '/^##@ / { printf "%s%s:\n", gap, substr($$0, 5); gap = "\n" } \
		/^[a-z-]+:.*## / { printf "  make %-11s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)
	@printf '\nVariables:\n'
	@printf '  %-16s %s\n' GPU=off 'leave out what needs a Vulkan driver or ONNX Runtime' \
		BROWSER=off 'leave out what needs Chromium' DEBUG=1 'build the command for a debugger'

##@ Run

run: ## simulate all-at-once at NODES=1000, and leave a report in results/runs/latest
	@scripts/setup.sh --soft
	@$(MAKE) --no-print-directory --silent build
	@$(SIM) run all-at-once --nodes $(NODES) --workers 2 --device auto --out results/runs/latest

report: ## print the path of that report, and open it if there is a desktop
	@[ -e results/runs/latest/report.html ] || { echo 'no report yet: make run'; exit 2; }
	@echo results/runs/latest/report.html
	@if [ "$$(uname -s)" = Darwin ]; then open results/runs/latest/report.html; \
	elif [ "$${DISPLAY:-}$${WAYLAND_DISPLAY:-}" ]; then xdg-open results/runs/latest/report.html; fi

live: build web ## serve an encrypted space, and print its link (ARGS='--gun' adds flags)
	@scripts/live.sh $(ARGS)

compare: build external ## run one workload with the same faults on LGOS, GUN and Yjs
	cd scenarios/examples/external && for scenario in compare.yaml compare-clocks.yaml; do $(CURDIR)/$(SIM) compare $$scenario gun.yaml yjs.yaml --seeds 1..3 --allow-exec || exit; echo; done

bench: build ## run every benchmark, and compare with other libraries
	@mkdir -p results/runs
	cd sim/bench && go test -count=1 -run 'TestPeers$$' -v . -args -hosts 1000,10000 -rows $(CURDIR)/results/runs/bench-peers.json
	$(SIM) bench engine --workers 1,2 --peers results/runs/bench-peers.json --json results/runs/bench-engine.json
	$(SIM) bench engine --workers 1,2 --load nodes --hosts $(NODES)
	scripts/peers.sh
	$(SIM) bench crdt --node --json results/runs/bench-crdt.json --peers third_party/crdt-peers $(foreach f,$(wildcard $(DATA)/seph-blog1.json.gz $(DATA)/friendsforever.json.gz),--trace $f) $(foreach f,$(wildcard $(DATA)/conformance.json.gz),--conformance $f)
	go test -run - -bench 'Join|Reopen|Words|Values' ./node ./node/graph
	$(SIM) bench gossip --json results/runs/bench-gossip.json --plot results/runs/bench-gossip.html
	go test -run - -bench BesideLibp2p -benchtime 3x -timeout 1h ./scenarios/bench
	$(SIM) bench gpu --json results/runs/bench-gpu.json --plot results/runs/bench-gpu.html
	$(SIM) bench tasks --json results/runs/bench-tasks.json --plot results/runs/bench-tasks.html
	$(SIM) bench tasks --overhead $(NODES)

##@ Build

setup: ## install Vulkan, ONNX Runtime, the embedding model and Chromium, or print how
	@scripts/setup.sh

# The compiler then spends less time on collecting garbage.
build lean web dist quick test test-all transcripts mutants: export GOGC ?= 400

# The commit is stamped here too, for go build leaves it out under -buildvcs=false.
STAMP = $(shell c=$$(git rev-parse HEAD 2>/dev/null) && { [ -z "$$(GIT_OPTIONAL_LOCKS=0 git status --porcelain)" ] || c=$$c-dirty; echo $$c; })

ifeq ($(DEBUG),1)
BUILD_FLAGS = -trimpath=false -gcflags='all=-N -l'
else
STRIP = -s -w
endif
BUILD_FLAGS += -ldflags '$(STRIP) -X github.com/lifegraph-os/lgos-sim/scenarios.Commit=$(STAMP)'

build: ## build bin/lgos-sim
	@scripts/build.sh $(SIM) $(BUILD_FLAGS)

lean: ## build bin/lgos-sim-lean, which is quicker to build and only runs and debugs
	@scripts/build.sh $(SIM)-lean -tags lean,nogpu $(BUILD_FLAGS)

web: ## build the page and the node for a browser into bin/web
	@scripts/web.sh

external: ## build the adapter for JavaScript nodes, and the GUN and Yjs examples
	@scripts/external.sh

dist: ## pack the command and ONNX Runtime into an archive in dist/
	@scripts/dist.sh

cross: cross-js cross-wasip1 cross-386 cross-nocgo $(SYSTEMS:%=cross-%) ## build for the browser, WASI, 32 bits, ARM, macOS and Windows, without cgo

cross-js cross-wasip1:
	GOOS=$(@:cross-%=%) GOARCH=wasm go build -o /dev/null ./cmd/lgos-sim

cross-386:
	GOARCH=386 go build -o /dev/null ./cmd/lgos-sim

# These binaries are discarded, and without optimisation they compile in half the time.
$(SYSTEMS:%=cross-%):
	GOOS=$(word 2,$(subst -, ,$@)) GOARCH=$(word 3,$(subst -, ,$@)) CGO_ENABLED=0 go build -gcflags='all=-N -l -dwarf=false' -o /dev/null ./cmd/lgos-sim

cross-nocgo:
	CGO_ENABLED=0 go build ./...

clean: ## remove what was built, not what setup installed
	rm -rf bin dist results/runs

##@ Test

quick: ## while editing: gofmt, eight scenarios, and the main unit tests
	@scripts/test.sh quick

test: ## the tests for every commit (WIDE=1 adds what CI adds, STAGES=docs picks stages)
	@scripts/test.sh short

test-all: ## make test with the slow tests, and every build and mutant (RESUME=1 continues)
	@scripts/test.sh all

# The packages with files that only a build for a browser compiles.
TAB_PACKAGES = ./node/browser/wasm ./internal/jobs/runner ./internal/jobs/runner/tab ./internal/jobs/sandbox ./internal/jobs/worker

# The node as a module for --against. Naming its files checks them without a build for WASI, which takes a minute.
GUEST_FILES = $(wildcard internal/wasmnode/guest/*.go)

check-format:
	@unformatted=$$(git ls-files -z '*.go' | xargs -0 gofmt -l); [ -z "$$unformatted" ] || { echo "gofmt: $$unformatted"; exit 1; }

check: check-format ## the linters: gofmt, vet, staticcheck, tsc and ESLint
	go vet ./...
	go vet $(GUEST_FILES)
	go tool staticcheck ./...
	GOOS=js GOARCH=wasm go vet -tags tab,lean $(TAB_PACKAGES)
	staticcheck=$$(go tool -n staticcheck) && GOOS=js GOARCH=wasm $$staticcheck -tags tab,lean -tests=false $(TAB_PACKAGES)
	[ "$(BROWSER)" = off ] || scripts/web.sh check

# The other libraries' benchmarks are a module of their own, with large dependencies.
check-bench: ## vet and staticcheck of the module sim/bench
	staticcheck=$$(go tool -n staticcheck) && cd sim/bench && go vet -tags libp2p ./... && $$staticcheck -tags libp2p ./...

# internal/testkit/transcript tests that no package is missing here, and lists those that are left alone.
transcripts: ## after a change of the node: rewrite the tests' transcripts and generated pages
	go test -vet=off -run '^Test(Stories|Broadcast|Transcripts)$$' ./node ./node/compute ./node/gossip ./node/journal ./node/rights ./sim ./scenarios/explain -rewrite
	go test -vet=off -run 'PropertyTables|FeatureTable' ./checkers ./checkers/internal/apps/all -update-docs
	go test -vet=off -run GeneratedFilesAreCurrent ./scenarios/internal/refgen -update

##@ Test in depth

digests: build ## run every scenario on both engines, and compare the digests
	scripts/each.sh twice 60 --seed 1 --judge

twice: build ## run one scenario in two processes, and compare the digests (NAME=partition-heal)
	$(SIM) twice $(or $(NAME),partition-heal) --nodes $(NODES) --seed 7

soak: build ## many more seeds, generated scenarios and property tests, and every mutant
	go test -v -timeout 2h ./scenarios/determinism -args -nodes $(NODES)
	scripts/each.sh run 60 --seeds $(SEEDS) --out results/runs/each
	go test -timeout 2h ./scenarios/tests -run 'TestPortable$$'
	go test -v -timeout 2h ./checkers/internal/model -run 'TestAgreement$$' -args -histories $(HISTORIES)
	go test -v -timeout 2h ./checkers/internal/model -run 'TestSmallHistories$$' -args -steps 5
	LGOS_DRAWS=$(DRAWS) go test ./scenarios/tests -run TestDraw -count=1 -timeout 2h
	go test -count=1 -timeout 2h $$(git grep -l pgregory.net/rapid -- 'node/*_test.go' | xargs -n 1 dirname | sort -u | sed 's|^|./|') -rapid.checks=$(CHECKS)
	scripts/mutants.sh 0/1

mutants: build ## check that each mutant is caught by its checker (SHARE=n: every n-th)
	scripts/mutants.sh 0/$(or $(SHARE),1)

coverage: ## measure how much of the node's code the scenarios and generated runs reach
	scripts/coverage.sh 80 --seeds 1..2

operators: build ## check that tests catch most of SAMPLE=200 random edits in each node package
	$(SIM) mutants --auto node/op node/crdt node/journal node/rights --sample $(SAMPLE) --score 85 --explained checkers/mutants/auto/equivalent.yaml
	$(SIM) mutants --auto node node/wire node/graph node/overlay node/gossip node/replica node/kernel node/compute node/app/chat node/internal/module node/internal/consent $(wildcard node/internal/api/*) --sample $(SAMPLE) --score 75 --explained checkers/mutants/auto/equivalent.yaml

fuzz: ## run every fuzz target for FUZZ=60s (ONLY=REGEXP picks some)
	scripts/fuzz.sh $(FUZZ) '$(ONLY)'
