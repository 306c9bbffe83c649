name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
# A new push to a pull request cancels its earlier run. Each push to main is checked to the end.
concurrency:
  group: ci-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      jobs: ${{ steps.list.outputs.jobs }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: echo "jobs=$(scripts/test/suites jobs | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  ci:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(needs.list.outputs.jobs) }}
    runs-on: ubuntu-24.04
    env:
      JOB: ${{ matrix.job }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - name: Check for the tools without which tests would be skipped
        run: kubectl version --client && helm version && command -v chromium && command -v chromedriver
      # The step has the time limit, because a job that times out is cancelled and keeps no logs.
      - run: .ci/run "$JOB"
        timeout-minutes: 45
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-ci-${{ matrix.job }}
          path: |
            target/**/*.log
            target/simulation
            test-harness/lab/target/pages

  # Only real hardware has Arm's weaker memory order.
  arm64:
    runs-on: ubuntu-24.04-arm
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: bin/install-jdk && make test
        timeout-minutes: 45
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-ci-arm64
          path: target/**/*.log

  # For a tag, the release workflow runs all searches.
  searches:
    if: github.ref_type != 'tag'
    uses: ./.github/workflows/suites.yml
    with:
      stages: search
      since: ${{ github.event.pull_request.base.sha || github.event.before }}
