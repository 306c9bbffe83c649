name: Release tests
on:
  workflow_call:
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "suites=$(scripts/suites list release | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  # Each suite has a machine to itself, so that it can judge speed too.
  suite:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    env:
      SUITE: ${{ matrix.suite }}
    steps:
      # The upgrade test builds earlier releases.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-go@v6
        with:
          go-version-file: test-harness/clients/robustness/go.mod
          cache-dependency-path: test-harness/clients/*/go.sum
      - run: scripts/equip "$SUITE" >>"$GITHUB_ENV"
      - run: bin/test-release "$SUITE"
      - if: failure()
        run: tail -n 100 "target/release-tests/$SUITE.log"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.suite }}
          path: |
            target/**/*.log
            target/e2e-report
