# All commands for users and contributors. `make` without a target lists them.
.DEFAULT_GOAL := help
SHELL := /bin/sh
.SUFFIXES:
.PHONY: $(shell sed -n 's/^\([a-z][a-z0-9 -]*\):.*/\1/p' Makefile)

MAVEN := scripts/build/step
CLUSTER ?= embedded
LAB := bin/lab
lab_options = $(if $(filter-out embedded,$(CLUSTER)),--cluster='$(CLUSTER)',)

help: ## show this list
	@awk -F ':.*## ' '/^##@/ { print "\n" substr($$0, 5) } /^[a-z0-9-]+:.*## / { printf "  %-22s %s\n", $$1, $$2 }' Makefile

# These goals report an unsupported system before they build.
cluster_goals := $(filter test $(if $(lab_options),,demo bug1 bug2 bug3 up bench),$(MAKECMDGOALS))
linux_goals := $(filter dist release docker-build docker-push setup-kind,$(MAKECMDGOALS))
system-fits:
	@$(if $(linux_goals),scripts/run/check-system linux 'make $(linux_goals)')
	@$(if $(cluster_goals),scripts/run/check-system cluster 'make $(cluster_goals)')

##@ Try it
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

monitoring: build ## run Prometheus with all alerts, after make up
	@scripts/run/monitoring

bench: build ## benchmark a cluster; QUICK=1 takes 5 minutes
	@$(LAB) bench $(if $(QUICK),--quick) $(BENCH_OPTIONS)

##@ Run it on Kubernetes
BASE_IMAGE ?=
IMAGE_TAG ?= $(or $(tag),latest)
docker-build: build ## build the images in target/images, without Docker
	@BASE_IMAGE='$(BASE_IMAGE)' IMAGE_TAG='$(IMAGE_TAG)' scripts/release/images
# After `minikube docker-env`, users expect a build to put its images into minikube.
ifneq ($(MINIKUBE_ACTIVE_DOCKERD),)
	for image in raft-node raft-operator; do minikube image load target/images/$$image.tar --profile '$(MINIKUBE_ACTIVE_DOCKERD)' || exit 1; done
endif

REGISTRY ?=
docker-push: build ## push the images to a registry: REGISTRY=HOST/PATH
	@[ -n "$(REGISTRY)" ] || { echo "docker-push: set REGISTRY to the registry to push to, for example registry.example.com/team" >&2; exit 2; }
	@BASE_IMAGE='$(BASE_IMAGE)' IMAGE_TAG='$(IMAGE_TAG)' scripts/release/images '$(REGISTRY)'

# Report a missing cluster before a build, unless the same command creates the cluster.
ifneq ($(filter deploy-operator deploy,$(MAKECMDGOALS)),)
build: $(if $(filter setup-kind,$(MAKECMDGOALS)),,cluster-there)
endif
# Unless a tag is given, scripts/run/deploy takes the one that the images were built with.
DEPLOY = IMAGE_TAG='$(if $(filter file,$(origin IMAGE_TAG)),$(tag),$(IMAGE_TAG))' scripts/run/deploy
cluster-there:
	@scripts/run/deploy check

KIND_CLUSTER ?= raftcluster
kind-there:
	@for tool in kind kubectl; do command -v $$tool >/dev/null || { echo "setup-kind: $$tool is not installed, see docs/start/kind.md. Alternatively, run make demo, which needs no Kubernetes, or make deploy-operator on any other cluster" >&2; exit 2; }; done
setup-kind: kind-there docker-build ## create a kind cluster and load the images into it
	kind get clusters | grep -qx '$(KIND_CLUSTER)' || kind create cluster --name '$(KIND_CLUSTER)' --wait 120s
	kind export kubeconfig --name '$(KIND_CLUSTER)'
	for image in raft-node raft-operator; do kind load image-archive target/images/$$image.tar --name '$(KIND_CLUSTER)' || exit 1; done

teardown-kind: ## delete the kind cluster
	@command -v kind >/dev/null || { echo "teardown-kind: kind is not installed" >&2; exit 2; }
	kind delete cluster --name '$(KIND_CLUSTER)'

install-crd: ## install only the CRDs
	@scripts/run/deploy crd

deploy-operator: ## install the operator, and wait until it is ready
	@$(DEPLOY) operator

undeploy-operator: ## remove the operator; fails while RaftClusters exist
	@scripts/run/deploy no-operator

deploy: ## create a 3-member cluster, and a missing operator
	@$(DEPLOY) examples/raftcluster-safe.yaml

deploy-unsafe-early: ## create an unsafe cluster: the voters are kept outside the log
	@$(DEPLOY) examples/raftcluster-unsafe-early.yaml

deploy-unsafe-nojoint: ## create an unsafe cluster: no joint consensus
	@$(DEPLOY) examples/raftcluster-unsafe-nojoint.yaml

delete: ## delete the clusters that make deploy has created
	@scripts/run/deploy delete

##@ Develop
build: system-fits ## compile and package all modules, without tests
	@scripts/build/all
	@bin/start-cache make

# Maven compiles what has changed. The short runs thus need neither new jars nor a new start cache.
built-once: system-fits
	@scripts/run/class-path lab >/dev/null 2>&1 || scripts/build/all

# Only the command line selects tests, because the environment may use this name too.
T :=
TESTS = $(if $(T)$(QUICK),,scripts/test/exclusive )scripts/test/run-tests test -T 2 -Dmaven.test.failure.ignore=true -Dtest.seed=$(or $(SEED),1)
short_lived := -Dtest.compilers=-XX:TieredStopAtLevel=1
test: $(if $(T)$(QUICK),built-once,build) ## run the tests: 4 minutes; QUICK=1: 2; T=Name: one class
ifneq ($(T),)
	@modules=$$(scripts/test/modules-of-tests '$(T)') && \
	 $(TESTS) -pl "$$modules" -am -Dtest='$(T)' -Dexcluded.groups=real
else ifneq ($(QUICK),)
	@$(TESTS) $(short_lived) -Dgroups='!long' -Dsurefire.excludesFile='$(CURDIR)/test-harness/not-quick.txt'
else
	@$(TESTS) $(short_lived) -Dgroups='!long' -DforkCount=1.5C
endif

lint: ## check format, warnings, Error Prone and architecture
	@$(MAVEN) lint -T 1C spotless:check test -Dchecks -Dtest='*ArchitectureTest' -Dexcluded.groups=real -Dsurefire.failIfNoSpecifiedTests=false
	@$(MAVEN) lint-ratis -f test-harness/ratis spotless:check test-compile -Dchecks
	@echo "lint: clean"

site: ## build the manual as a site, and check its links
	@scripts/site/build

outdated: ## list the libraries that have a newer release
	@./mvnw -B -ntp -N org.codehaus.mojo:versions-maven-plugin:2.19.1:display-property-updates \
	  '-Dmaven.version.ignore=.*[.-](alpha|beta|rc|cr|M|Beta|Alpha|RC|CR)[.-]?[0-9]*' >target/outdated.log || { tail -20 target/outdated.log >&2; exit 1; }
	@grep -e '->' target/outdated.log | sed 's/^\[INFO\] *//' || echo "outdated: all libraries are up to date"

dist: build ## build an archive for Linux that needs no Java
	@scripts/release/dist

release: dist ## write all files of a release to target/release
	@BASE_IMAGE='$(BASE_IMAGE)' scripts/release/all

clean: ## remove the build output
	@$(MAVEN) clean clean

##@ Test deeply: docs/internals/testing.md says when
suite: ## run a suite of test-harness/suites.txt: NAME=x; without NAME, list them
	@scripts/test/suites play $(NAME)

# The manual for users names these suites as targets.
kubernetes-on-raft test-clients test-etcd-common test-examples test-fleet test-move test-robustness test-stores torture:
	@scripts/test/suites play $@

simulate: build ## simulate clusters under every kind of fault: SEEDS=n, SEED=x, SCRIPT=file
	@bin/simulate $(if $(SCRIPT),scenario '$(SCRIPT)',--first $(or $(SEED),$(FIRST),1) --seeds $(if $(SEED),1,$(or $(SEEDS),200)))

test-affected: ## run what the changes SINCE=COMMIT can break; ALL=1
	@bin/test-release --since '$(or $(SINCE),HEAD)' $(if $(ALL),,--ci) $(if $(DRY_RUN),--dry-run || [ $$? = 1 ])

test-random: ## run the randomized suites with a fresh seed: SEED=x, SUITE=name
	@seed=$(or $(SEED),$$(od -An -N3 -tu4 /dev/urandom | tr -d ' ')); echo "test-random: SEED=$$seed"; \
	 for suite in $(or $(SUITE),$$(scripts/test/suites list random)); do scripts/test/suites run "$$suite" "$$seed" || exit; done

test-release: ## run all suites that a release must pass; continues after an interruption
	@bin/test-release
