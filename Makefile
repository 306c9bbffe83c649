# All commands for users and contributors. `make` without a target lists them.
.DEFAULT_GOAL := help
SHELL := /bin/sh
.SUFFIXES:

MAVEN := scripts/build-step
CLUSTER ?= embedded
# These suites run real members, so only one of them runs on a machine at a time.
exclusive_suites = $(if $(T)$(QUICK),,test) test-long test-slow test-crowd test-fleet test-overload test-api test-crashes \
  test-etcd test-move test-upgrade test-monitoring test-traces torture
TESTS = $(if $(filter $@,$(exclusive_suites)),scripts/exclusive )scripts/run-tests $@
LAB := bin/lab
LAB_MODULE := -pl test-harness/lab -am
lab_options = $(if $(filter-out embedded,$(CLUSTER)),--cluster='$(CLUSTER)',)
CONFORMANCE_DATA ?=
E2E_KUBECONFIG ?=
comma := ,
# Make's own abspath would split a path that contains a space.
absolute = $(if $(filter /%,$(firstword $(1))),$(1),$(CURDIR)/$(1))

.PHONY: help
help: ## show this list
	@awk 'BEGIN { FS = ":.*## " } \
	  /^##@/ { if (names) print names; names = ""; group = substr($$0, 5); deep = group ~ /^Test deeply/; printf "\n%s\n", group } \
	  /^[a-z0-9-]+:.*## / && !deep { printf "  %-22s %s\n", $$1, $$2 } \
	  /^[a-z0-9-]+:.*## / && deep { if (length(names " " $$1) > 78) { print names; names = "" } names = (names ? names : " ") " " $$1 } \
	  END { if (names) print names }' $(MAKEFILE_LIST)

# These goals report an unsupported system before they build.
cluster_goals := $(filter test test-long test-slow soak $(if $(lab_options),,demo bug1 bug2 bug3 up bench),$(MAKECMDGOALS))
linux_goals := $(filter dist test-dist release docker-build docker-push setup-kind,$(MAKECMDGOALS))
.PHONY: system-fits
system-fits:
	@$(if $(linux_goals),scripts/check-system linux 'make $(linux_goals)')
	@$(if $(cluster_goals),scripts/check-system cluster 'make $(cluster_goals)')

##@ Try it
.PHONY: store live demo bug1 bug2 bug3 up down status
store: build ## start one member on localhost, with its data in raft-data
	@exec bin/raft-node --single

# Without CLUSTER the page shows simulated clusters.
live: build ## show in a browser why joint consensus is needed
	@$(LAB) live $(if $(filter file,$(origin CLUSTER)),,--cluster='$(CLUSTER)') $(LIVE_OPTIONS)

demo: build ## scale 3 -> 5 -> 3 under load while killing processes
	@$(LAB) demo $(lab_options) $(DEMO_OPTIONS)

RUNS ?= 1
bug1 bug2 bug3: build
	@$(LAB) bug $(@:bug%=%) --runs '$(RUNS)' $(if $(VARIANT),--variant '$(VARIANT)') $(lab_options)
bug1: ## the voters are kept outside the log; RUNS=n
bug2: ## no joint consensus: two majorities both commit
bug3: ## a member with a wiped disk votes under its old name

up: build ## start a local test cluster with the operator
	@$(LAB) up $(lab_options)

down: ## stop the local test cluster and remove its data
	@if [ -d .lab ] || [ -d .lab-current ] || $(LAB) --version >/dev/null 2>&1; then $(LAB) down $(lab_options); else echo "nothing is running"; fi

status: ## show a live table of the members
	@$(LAB) status $(lab_options)

.PHONY: monitoring test-monitoring
monitoring: build ## run Prometheus with all alerts, after make up
	@scripts/monitoring

.PHONY: bench
bench: build ## benchmark a cluster; QUICK=1 takes 5 minutes
	@$(LAB) bench $(if $(QUICK),--quick) $(BENCH_OPTIONS)

.PHONY: bench-usage
bench-usage: KEYS = 1000000
bench-usage: build ## measure usage, changes and rewind beside etcdctl get: KEYS=n
	@command -v etcdctl >/dev/null || { echo "bench-usage: put etcdctl on the PATH" >&2; exit 2; }
	@scripts/exclusive python3 -B test-harness/clients/bench_usage.py '$(KEYS)'

##@ Run it on Kubernetes
BASE_IMAGE ?=
IMAGE_TAG ?= $(or $(tag),latest)
.PHONY: docker-build docker-push
docker-build: build ## build the images in target/images, without Docker
	@BASE_IMAGE='$(BASE_IMAGE)' IMAGE_TAG='$(IMAGE_TAG)' scripts/images
# After `minikube docker-env`, users expect a build to put its images into minikube.
ifneq ($(MINIKUBE_ACTIVE_DOCKERD),)
	for image in raft-node raft-operator; do minikube image load target/images/$$image.tar --profile '$(MINIKUBE_ACTIVE_DOCKERD)' || exit 1; done
endif

REGISTRY ?=
docker-push: build ## push the images to a registry: REGISTRY=HOST/PATH
	@[ -n "$(REGISTRY)" ] || { echo "docker-push: set REGISTRY to the registry to push to, for example registry.example.com/team" >&2; exit 2; }
	@BASE_IMAGE='$(BASE_IMAGE)' IMAGE_TAG='$(IMAGE_TAG)' scripts/images '$(REGISTRY)'

.PHONY: setup-kind teardown-kind install-crd deploy-operator deploy deploy-unsafe-early deploy-unsafe-nojoint delete undeploy-operator
# If a deploy target is requested along with a build, report a missing cluster before the build.
ifneq ($(filter deploy-operator deploy,$(MAKECMDGOALS)),)
build: cluster-there
endif
# Unless a tag is given, scripts/deploy takes the one that the images were built with.
DEPLOY = IMAGE_TAG='$(if $(filter file,$(origin IMAGE_TAG)),$(tag),$(IMAGE_TAG))' scripts/deploy
.PHONY: cluster-there
cluster-there:
	@scripts/deploy check

KIND_CLUSTER ?= raftcluster
setup-kind: docker-build ## create a kind cluster and load the images into it
	@command -v kind >/dev/null || { echo "setup-kind: kind is not installed: https://kind.sigs.k8s.io. Alternatively, run make demo, which needs no Kubernetes, or make deploy-operator on any other cluster" >&2; exit 2; }
	kind get clusters | grep -qx '$(KIND_CLUSTER)' || kind create cluster --name '$(KIND_CLUSTER)' --wait 120s
	kind export kubeconfig --name '$(KIND_CLUSTER)'
	for image in raft-node raft-operator; do kind load image-archive target/images/$$image.tar --name '$(KIND_CLUSTER)' || exit 1; done

teardown-kind: ## delete the kind cluster
	@command -v kind >/dev/null || { echo "teardown-kind: kind is not installed" >&2; exit 2; }
	kind delete cluster --name '$(KIND_CLUSTER)'

install-crd: ## install only the CRDs
	@scripts/deploy crd

deploy-operator: ## install the operator, and wait until it is ready
	@$(DEPLOY) operator

undeploy-operator: ## remove the operator; fails while RaftClusters exist
	@scripts/deploy no-operator

deploy: ## create a 3-member cluster, and a missing operator
	@$(DEPLOY) examples/raftcluster-safe.yaml

deploy-unsafe-early: ## create an unsafe cluster: the voters are kept outside the log
	@$(DEPLOY) examples/raftcluster-unsafe-early.yaml

deploy-unsafe-nojoint: ## create an unsafe cluster: no joint consensus
	@$(DEPLOY) examples/raftcluster-unsafe-nojoint.yaml

delete: ## delete the clusters that make deploy has created
	@scripts/deploy delete

##@ Develop
.PHONY: build test lint conformance bench-checker test-api clean
build: system-fits ## compile and package all modules, without tests
	@scripts/build
	@bin/start-cache make

# Maven compiles what has changed. The short runs thus need neither new jars nor a new start cache.
.PHONY: built-once
built-once: system-fits
	@scripts/class-path lab >/dev/null 2>&1 || scripts/build

# Only the command line selects tests, because the environment may use this name too.
T :=
all_results = -T 2 -Dmaven.test.failure.ignore=true -Dtest.seed=$(or $(SEED),1)
short_lived := -Dtest.compilers=-XX:TieredStopAtLevel=1
test: $(if $(T)$(QUICK),built-once,build) ## run the tests: 9 minutes; QUICK=1: 2; T=Name: one class
ifneq ($(T),)
	@modules=$$(scripts/modules-of-tests '$(T)') && \
	 $(TESTS) $(all_results) -pl "$$modules" -am -Dtest='$(T)' -Dexcluded.groups=real
else ifneq ($(QUICK),)
	@$(TESTS) $(all_results) $(short_lived) -Dgroups='!long' -Dsurefire.excludesFile='$(CURDIR)/test-harness/not-quick.txt'
else
	@$(TESTS) $(all_results) $(short_lived) -Dgroups='!long' -DforkCount=1.5C
endif

SINCE ?= HEAD
.PHONY: test-affected
test-affected: ## run what the changes SINCE=COMMIT can break; ALL=1
	@bin/test-release --since '$(SINCE)' $(if $(ALL),,--ci) $(if $(DRY_RUN),--dry-run || [ $$? = 1 ])

lint: ## check format, warnings, Error Prone and architecture
	@$(MAVEN) lint -T 1C spotless:check test -Dchecks -Dtest='*ArchitectureTest' -Dexcluded.groups=real -Dsurefire.failIfNoSpecifiedTests=false
	@$(MAVEN) lint-ratis -f test-harness/ratis spotless:check test-compile -Dchecks
	@echo "lint: clean"

.PHONY: site
site: ## build the manual as a site, and check its links
	@python3 -m venv target/site-tools
	@target/site-tools/bin/pip -q --disable-pip-version-check install -r scripts/site/requirements.txt
	@rm -rf target/site && python3 scripts/site/stage.py target/site/pages
	@cp scripts/site/mkdocs.yml target/site && cd target/site && ../site-tools/bin/zensical build --strict
	@echo "To read it: python3 -m http.server -b localhost -d target/site/html"

.PHONY: outdated
outdated: ## list the libraries that have a newer release
	@./mvnw -B -ntp -N org.codehaus.mojo:versions-maven-plugin:2.19.1:display-property-updates \
	  '-Dmaven.version.ignore=.*[.-](alpha|beta|rc|cr|M|Beta|Alpha|RC|CR)[.-]?[0-9]*' >target/outdated.log || { tail -20 target/outdated.log >&2; exit 1; }
	@grep -e '->' target/outdated.log | sed 's/^\[INFO\] *//' || echo "outdated: all libraries are up to date"

.PHONY: dist test-dist
dist: build ## build an archive for Linux that needs no Java
	@scripts/dist

.PHONY: release
release: dist ## write all files of a release to target/release
	@BASE_IMAGE='$(BASE_IMAGE)' scripts/release

clean: ## remove the build output
	@$(MAVEN) clean clean

##@ Test deeply: docs/internals/testing.md describes each target
conformance: ## run the public test data for Raft and linearizability; CONFORMANCE_DATA=DIR
	@[ -d '$(or $(CONFORMANCE_DATA),conformance-data)' ] || { echo "conformance: the test data is missing: set CONFORMANCE_DATA to a directory with the files that test-harness/README.md lists under Public test data" >&2; exit 2; }
	@$(TESTS) -pl raft-node/core,test-harness/linearizability -am -Dtest='*Conformance*' \
	  $(if $(CONFORMANCE_DATA),-Dconformance.data='$(call absolute,$(CONFORMANCE_DATA))')

CHECKER := test-harness/linearizability/target
bench-checker: ## benchmark the linearizability checker on one core with 512 MB
	@$(MAVEN) bench-checker test-compile -pl test-harness/linearizability -am
	@"$$(bin/find-jdk)/bin/java" -Xmx512m -XX:ActiveProcessorCount=1 -XX:+UseSerialGC -cp $(CHECKER)/classes:$(CHECKER)/test-classes \
	  sys.storage.harness.linearizability.benchmark.CheckerBenchmark '$(call absolute,$(if $(CONFORMANCE_DATA),$(CONFORMANCE_DATA),conformance-data))'

.PHONY: test-random test-release
test-random: ## run the randomized suites at full length with a fresh seed: SEED=x to repeat, SUITE=name for only one
	@seed=$(or $(SEED),$$(od -An -N3 -tu4 /dev/urandom | tr -d ' ')); echo "test-random: SEED=$$seed"; \
	 for suite in $(or $(SUITE),$$(scripts/suites list random)); do scripts/suites run "$$suite" "$$seed" || exit; done

test-release: ## run the long tests that a release must pass, and print one table; continues after an interruption
	@bin/test-release

HISTORIES ?= 1000000
.PHONY: test-checker
test-checker: ## compare the checker with a brute-force search on small random histories: HISTORIES=n
	@$(TESTS) --report '^brute force: ' -pl test-harness/linearizability -am -Dtest='*BruteForceTest,DistinctElementsTest' \
	  -Dlinearizability.histories=$(HISTORIES) $(if $(SEED),-Dtest.seed=$(SEED))

SEQUENCES ?= 100000
.PHONY: test-planner
test-planner: ## test the operator's decisions against a model of Raft and Kubernetes, under every kind of fault: SEQUENCES=n on one node and n on several, PLANNER_SEED=x to repeat
	@seed=$(or $(PLANNER_SEED),$(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); echo "test-planner: PLANNER_SEED=$$seed"; \
	 $(TESTS) --report '^planner: \|^  [a-z].*[0-9]$$' -pl operator -am -Dtest=PlannerModelTest,SyncModelTest -Dplanner.sequences=$(SEQUENCES) -Dplanner.seed=$$seed

EDITS_SEED ?= $(or $(SEED),$(shell od -An -N4 -tu4 /dev/urandom | tr -d ' '))
.PHONY: test-edits
test-edits: ## test the operator while other writers edit and delete its objects, its calls fail, backups meet obstacles, and it is installed, removed and upgraded between deletions: SEQUENCES=n, EDITS_SEED=x to repeat
	@seed=$(EDITS_SEED); echo "test-edits: EDITS_SEED=$$seed"; \
	 $(TESTS) --report '^edits: ' -pl operator -am -Dtest='EditsTest,TlsSwitchTest,LifecycleTest' -Dedits.sequences=$(SEQUENCES) -Dedits.seed=$$seed

# LifecycleApiTest runs last and on its own, because it deletes and reinstalls the CRD.
test-api: STEPS = 20
test-api: ## run the Kubernetes API tests against a real API server, then delete and restore clusters in random order: E2E_KUBECONFIG=FILE, STEPS=n, SEED=x
	@[ -n "$(E2E_KUBECONFIG)" ] || { echo "test-api: set E2E_KUBECONFIG to the kubeconfig of a cluster that the tests may modify" >&2; exit 2; }
	@echo "test-api: using the Kubernetes context $$(sed -n 's/^current-context: //p' '$(E2E_KUBECONFIG)') of $(E2E_KUBECONFIG)"
	@E2E_KUBECONFIG='$(call absolute,$(E2E_KUBECONFIG))' $(TESTS) -pl test-harness/local-kubernetes,test-harness/lab -am \
	  -Dtest='*ContractTest,ResourceApiTest,OperatorApiTest,NodeFailureApiTest'
	@E2E_KUBECONFIG='$(call absolute,$(E2E_KUBECONFIG))' $(TESTS)-lifecycle $(LAB_MODULE) \
	  -Dtest=LifecycleApiTest -Dlifecycle.steps=$(STEPS) -Dlifecycle.seed=$(or $(SEED),1)

.PHONY: e2e test-crashes
e2e: build ## run the end-to-end tests on the real cluster in KUBECONFIG, which they modify; E2E_TLS=1 for clusters with TLS; E2E_LOAD, E2E_MACHINE, E2E_TESTS: see bin/e2e
	@scripts/exclusive bin/e2e

test-crashes: build ## kill the operator in each step of a change, and fail each call and write once; uses the cluster in the kubeconfig like make e2e, or the local test cluster if there is no kubeconfig
	@if [ -n "$${KUBECONFIG:-}" ] || [ -f "$$HOME/.kube/config" ]; then E2E_TESTS=OperatorKillTest,OperatorCrashTest scripts/exclusive bin/e2e; else \
	   $(TESTS) $(LAB_MODULE) -Dtest='OperatorKillTest,OperatorCrashTest' -Dexcluded.groups=real; fi

.PHONY: test-long
test-long: FORKS = 1.5C
test-long: build ## run the searches through many generated cases, which make test leaves to CI: FORKS=1 leaves the machine idle enough to judge speed
	@$(TESTS) $(all_results) -Dgroups=long -Dmember.forks=$(FORKS)

.PHONY: test-slow
test-slow: build ## run the tests that make test skips because each takes a minute: most end-to-end tests on the local test cluster, kill -9, interrupted commands
	@$(TESTS) $(LAB_MODULE) -Dgroups=slow -Dexcluded.groups='real | crowd | crashes'

.PHONY: test-crowd
test-crowd: build ## test thousands of concurrent connections, slow readers, watches and large values, killing a member during each test
	@$(TESTS) $(LAB_MODULE) -Dtest=CrowdTest -Dgroups=crowd -Dexcluded.groups=real

.PHONY: test-fleet
test-fleet: CLUSTERS = 50
test-fleet: build ## run one operator with many played clusters, silent and flooded ones among them, and with extreme values in every field: CLUSTERS=n
	@$(TESTS) $(LAB_MODULE) -Dtest='ManyClustersTest$(if $(filter file,$(origin CLUSTERS)),$(comma)ExtremeFieldsTest)' -Dexcluded.groups=real \
	  -Dfleet.clusters='$(CLUSTERS)' -Dtest.compilers=-Xmx$$((1000 + 4 * $(CLUSTERS)))m

.PHONY: test-overload
# DURATION has a default for make soak, which does not apply here.
overload_duration = $(if $(filter file,$(origin DURATION)),,$(DURATION))
# The clients must not spend the machine on encryption; see jvm.options of the server.
fast_tls := -XX:CompileCommand=quiet -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.01 -XX:FreqInlineSize=50 -XX:InlineSmallCode=500
test-overload: build ## send members more than their memory holds, with every route and RPC: SEED=x for one seed, DURATION=30m for fresh seeds
	@$(TESTS) $(LAB_MODULE) -Dtest.compilers='$(fast_tls)' -Dexcluded.groups=real \
	  -Dtest='OverloadTest$(if $(SEED)$(overload_duration),,$(comma)LargeRequestsTest$(comma)NeighboursTest)' \
	  $(if $(SEED),-Doverload.seeds='$(SEED)',$(if $(overload_duration),-Doverload.duration='$(overload_duration)'))

.PHONY: kubernetes-on-raft
kubernetes-on-raft: build ## run a Kubernetes control plane that stores its objects in a RaftCluster, while that cluster is scaled and loses its leader: OBJECTS=n, STORIES=MainJobTest,AccessTest to run end-to-end tests on it, KUBE_UP=COMMAND KUBE_DOWN=COMMAND
	@scripts/exclusive scripts/kubernetes-on-raft

.PHONY: test-clients
test-clients: build ## run the test suites of etcd clients against etcd and against RaftCluster: ETCD_BIN=FILE with etcdctl in the same directory, CLIENTS='patroni jetcd' to select clients
	@ETCD_BIN='$(call absolute,$(ETCD_BIN))' scripts/exclusive scripts/test-clients $(CLIENTS)

.PHONY: test-arm64
test-arm64: build ## run an arm64 member beside two x86-64 members: ARM64_JAVA_HOME=DIR, whose bin/java may start an emulator
	@ARM64_JAVA_HOME='$(call absolute,$(ARM64_JAVA_HOME))' scripts/exclusive python3 -B test-harness/clients/mixed_architectures.py

.PHONY: test-robustness
test-robustness: RUNS = 2
test-robustness: build ## validate members under faults and scaling with the traffic and the model of etcd's robustness tests; needs Go: RUNS=n, SEED=x to repeat the faults
	@scripts/exclusive scripts/test-robustness --runs '$(RUNS)' $(if $(SEED),--seed '$(SEED)')

.PHONY: lint-scripts
lint-scripts: ## check all shell scripts, also new ones; needs ShellCheck
	@command -v shellcheck >/dev/null || { echo "lint-scripts: install ShellCheck: https://www.shellcheck.net" >&2; exit 2; }
	@{ git ls-files -co --exclude-standard '*.sh'; git grep -IlE --untracked '^#!.*[/ ](ba)?sh$$' -- ':!*.md' ':!*.java'; } | sort -u | xargs shellcheck
	@echo "lint-scripts: clean"

.PHONY: lint-clients
lint-clients: ## check style and types of the Python, Go and JavaScript files
	@python3 -m venv target/lint-clients
	@target/lint-clients/bin/python -m pip -q --disable-pip-version-check install ruff==0.17.8 mypy==2.5.0
	@target/lint-clients/bin/python -m ruff check --no-cache --target-version py315 test-harness/clients scripts/site
	@target/lint-clients/bin/python -m mypy --strict --cache-dir=target/lint-clients/cache test-harness/clients scripts/site
	@differences=$$(gofmt -d test-harness/clients examples/go) && [ -z "$$differences" ] || { echo "$$differences" >&2; exit 1; }
	@cd test-harness/clients/robustness && go vet .
	@cd test-harness/clients/sessions && go vet .
	@cd examples/go && go vet ./...
	@node --check test-harness/clients/etcd3-tour.cjs

.PHONY: test-etcd
test-etcd: SEQUENCES = 1000
test-etcd: build ## send the same commands and random requests to etcd and to a RaftCluster, and compare the responses: ETCD_BIN=FILE with etcdctl in the same directory, SEQUENCES=n, ETCD_SEED=x to repeat
	@[ -n "$(ETCD_BIN)" ] || { echo "test-etcd: set ETCD_BIN to the path of an etcd binary, version 3.6 or later" >&2; exit 2; }
	@$(TESTS) --report '^etcd: ' -pl raft-node/server -am -Dgroups=etcd -Dexcluded.groups=real \
	  -Dtest='EtcdSequencesTest,LimitsTest,RealEtcdLinkTest,CertificateDirectoriesTest,AuthComparisonTest,EtcdRestorationTest,EtcdExportTest,Etcdctl*Test,GatewayComparisonTest,CoordinationTest' \
	  -Detcd.bin='$(call absolute,$(ETCD_BIN))' -Detcd.sequences=$(SEQUENCES) -Detcd.seed=$(or $(ETCD_SEED),$(SEED),1)

.PHONY: test-etcd-common
test-etcd-common: build ## run etcd's own tests/common against one member of etcd and of RaftCluster; needs Go: T=PATTERN
	@scripts/exclusive python3 -B test-harness/clients/etcd_common.py $(if $(T),'$(T)')

.PHONY: go-sessions test-move
go-sessions:
	@command -v go >/dev/null || { echo "the tests with etcd's Go client need Go 1.27 or later: https://go.dev/doc/install" >&2; exit 2; }
	@cd test-harness/clients/sessions && go build -o '$(CURDIR)/target/sessions' .

test-move: SEEDS = 20
test-move: build go-sessions ## move from a running etcd and back, under load, kills, partitions, alarms and restores: ETCD_BIN=FILE, ETCDUTL=FILE unless it is in the same directory, SEEDS=n, FIRST=x, SEED=x for one run
	@[ -n "$(ETCD_BIN)" ] || { echo "test-move: set ETCD_BIN to the path of an etcd binary, version 3.4 or later" >&2; exit 2; }
	@$(TESTS) --report '^move: ' $(short_lived) -pl raft-node/server -am -Dgroups=etcd -Dexcluded.groups=real \
	  -Dtest='LiveMoveTest$(if $(SEED),,$(comma)MoveObstaclesTest$(comma)SwitchPauseTest$(comma)MoveMutantsTest)' \
	  -Detcd.bin='$(call absolute,$(ETCD_BIN))' $(if $(ETCDUTL),-Detcdutl.bin='$(call absolute,$(ETCDUTL))') \
	  -Dmove.first=$(or $(SEED),$(FIRST),1) -Dmove.seeds=$(if $(SEED),1,$(SEEDS))

.PHONY: test-examples
test-examples: build ## run the Go programs in examples/go against a member with TLS and users
	@scripts/exclusive scripts/test-examples

.PHONY: test-docker test-restarts
test-docker: docker-build ## run the commands of the page on Docker and Compose on a real Docker engine
	@scripts/exclusive scripts/test-docker

test-restarts: ROUNDS = 10
test-restarts: build go-sessions ## restart members with TLS and users in turn, under etcd's Go client: ROUNDS=n
	@$(TESTS) --report '^restarts: ' -pl raft-node/server -am -Dgroups=etcd -Dexcluded.groups=real -Dtest=PlannedRestartsTest -Drestart.rounds='$(ROUNDS)'

FROM ?= 7e7ad11b
.PHONY: test-upgrade
# The earlier release is built outside this clone, because 28b8301 cannot be built in a path that
# contains a space.
test-upgrade: build ## upgrade a cluster from an earlier release to this one under load: FROM=REVISION
	@git rev-parse -q --verify '$(FROM)^{commit}' >/dev/null || { echo "test-upgrade: this clone has no revision $(FROM): set FROM to a commit or tag, and run git fetch --unshallow in a shallow clone" >&2; exit 2; }
	@earlier=$$(mktemp -d) || exit 1; trap 'rm -rf "$$earlier"' EXIT; trap 'exit 130' INT TERM; \
	 git archive '$(FROM)' | tar -x -C "$$earlier" && RAFT_JAVA_HOME=$$(bin/find-jdk) make -C "$$earlier" build && \
	 $(TESTS) $(LAB_MODULE) -Dtest=UpgradeTest -Dearlier.release="$$earlier"

.PHONY: test-stores
test-stores: build ## test backups against MinIO with Object Lock and against Azurite; needs minio, azurite-blob, age and etcdutl
	@$(TESTS) -pl raft-node/server -am -Dtest='RealStoresTest*' -Dexcluded.groups=real

test-monitoring: build ## check that each alert fires when it should and that Prometheus has data for each panel; needs prometheus and promtool
	@scripts/monitoring check
	@$(TESTS) $(LAB_MODULE) -Dtest=MonitoringTest -Dexcluded.groups=real

SEEDS ?= 200
.PHONY: simulate
simulate: build ## simulate clusters in virtual time under every kind of fault: SEEDS=n, SEED=x to replay one run, SCRIPT=file for a scenario
	@bin/simulate $(if $(SCRIPT),scenario '$(SCRIPT)',$(if $(SEED),--first $(SEED) --seeds 1,--first $(or $(FIRST),1) --seeds $(SEEDS)))

.PHONY: mutants
mutants: build ## break the protocol on purpose in many ways, and check that the simulator detects each; MUTANTS_OPTIONS=--explain shows how
	@bin/simulate mutants $(MUTANTS_OPTIONS)
	@$(TESTS) --report '^| ' -pl operator -am -Dtest=PlannerMutantsTest -Dgroups=mutants -Dexcluded.groups=real

.PHONY: test-spec test-traces
test-spec: build ## check the TLA+ specification, and play its counterexamples on the real core: DEEP=1, SEED=x, TLA_TOOLS=FILE, TRACES=n to check traces of the simulator too
	@bin/spec models $(if $(DEEP),--deep) $(if $(SEED),--seed '$(SEED)')
	@$(if $(TRACES),bin/spec traces --seeds '$(TRACES)')

test-traces: build ## check traces of the simulator, of mutants and of real members against the specification: SEEDS=n, SEED=x for the first
	@bin/spec traces --all-actions --seeds '$(SEEDS)' --first '$(or $(SEED),1)'
	@bin/spec mutants
	@$(TESTS) $(LAB_MODULE) -Dtest='VotersCommandTest#threeFiveThree*'

COVERAGE_SEEDS ?= 2000
.PHONY: simulate-coverage
simulate-coverage: build ## measure the simulation's branch coverage of the protocol core
	@bin/simulate --coverage --seeds $(COVERAGE_SEEDS)

ROUNDS ?= 200
.PHONY: torture
torture: build ## kill -9 one, two or all three members at once under load: ROUNDS=n, TORTURE_SEED=x
	@$(TESTS) --report '^kill -9: ' $(LAB_MODULE) -Dtest=TortureTest -Dexcluded.groups=real \
	  -Dtorture.rounds=$(ROUNDS) -Dtorture.seed=$(or $(TORTURE_SEED),$(SEED),1)

DURATION ?= 5m
.PHONY: soak
soak: build ## run mixed load with random faults and scaling, then check linearizability: DURATION=1m, SEED=x to repeat a plan, SOAK_OPTIONS
	@scripts/exclusive $(LAB) soak --duration '$(DURATION)' $(if $(SEED),--seed '$(SEED)',) $(SOAK_OPTIONS)

test-dist: dist ## test the archive in an empty directory, and an external Maven project that uses the client and the checker
	@scripts/exclusive scripts/test-dist

.PHONY: bench-ratis
bench-ratis: build ## compare write and read performance with etcd and Apache Ratis, a library for the JVM (50 MB to download)
	@$(MAVEN) bench-ratis -f test-harness/ratis package -Dmaven.test.skip=true
	@RATIS_CLASS_PATH="$$(ls '$(CURDIR)'/test-harness/ratis/target/ratis-peer-*.jar):$$(cat test-harness/ratis/target/classpath)" \
	  $(LAB) bench compare $(if $(QUICK),--quick) $(BENCH_OPTIONS)
