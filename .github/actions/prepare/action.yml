name: Prepare
description: Installs Go, Python, Node.js, GCC and Helm, and restores the libraries that earlier runs have downloaded.
runs:
  using: composite
  steps:
    - uses: actions/setup-go@v6
      with:
        go-version-file: test-harness/clients/robustness/go.mod
        cache-dependency-path: test-harness/clients/*/go.sum
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-node@v6
      with:
        node-version: 26
    # The runner has GCC 13, which refuses C23, and Helm 3, with which HelmTest skips itself.
    - uses: mamba-org/setup-micromamba@v2
      id: tools
      with:
        environment-name: tools
        create-args: --channel conda-forge gcc=16 kubernetes-helm=4
        init-shell: none
    - run: echo "${{ steps.tools.outputs.environment-path }}/bin" >>"$GITHUB_PATH"
      shell: bash
    # Jobs fetch different plugins, so each saves a cache of its own. The project's own jars stay out,
    # or a later run could test them instead of its own build.
    - uses: actions/cache@v5
      with:
        path: |
          ~/.m2/wrapper
          ~/.m2/repository/*
          !~/.m2/repository/sys
        key: maven-${{ hashFiles('**/pom.xml', 'mvnw') }}-${{ matrix.job || github.job }}
        restore-keys: |
          maven-${{ hashFiles('**/pom.xml', 'mvnw') }}-
          maven-
