name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  release-tests:
    uses: ./.github/workflows/suites.yml
    with:
      stages: search release

  random:
    uses: ./.github/workflows/suites.yml
    with:
      stages: random

  # A shared runner gives no figures worth keeping. This job only shows that the benchmarks work.
  benchmarks:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: |
          sudo apt-get update
          sudo apt-get install -y nghttp2-client
          scripts/test/equip conformance >>"$GITHUB_ENV"
          scripts/test/equip test-etcd >>"$GITHUB_ENV"
      - run: make suite NAME=bench-checker && make suite NAME=bench-ratis QUICK=1
