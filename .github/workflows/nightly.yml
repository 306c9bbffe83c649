name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  release-tests:
    uses: ./.github/workflows/release-tests.yml

  # The output begins with the seed, and `make test-random SEED=x` repeats the run.
  random:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: make test-random
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-random
          path: |
            target/*.log
            target/simulation

  # A shared runner gives no figures worth keeping. This job only shows that the benchmarks work.
  benchmarks:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v6
        with:
          go-version-file: test-harness/clients/robustness/go.mod
          cache-dependency-path: test-harness/clients/*/go.sum
      - run: |
          sudo apt-get update
          sudo apt-get install -y nghttp2-client
          scripts/equip conformance >>"$GITHUB_ENV"
          scripts/equip test-etcd >>"$GITHUB_ENV"
      - run: make bench-checker bench-ratis QUICK=1
