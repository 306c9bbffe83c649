name: Suites
on:
  workflow_call:
    inputs:
      stages:
        description: The stages of test-harness/suites.txt to run, or "random" for fresh seeds
        type: string
        required: true
      since:
        description: If set, only the suites that the changes since this commit reach
        type: string
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    env:
      STAGES: ${{ inputs.stages }}
      SINCE: ${{ inputs.since }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      # A missing commit, as after a forced push, counts as a change of everything.
      - id: list
        run: |
          suites=$(xargs scripts/test/suites list <<<"$STAGES")
          if git cat-file -e "$SINCE^{commit}" 2>/dev/null; then
            reached=$(git -c core.quotePath=false diff --name-only --no-renames "$SINCE" HEAD | scripts/test/suites reached)
            suites=$(grep -xF "$suites" <<<"$reached" || true)
          fi
          echo "suites=$(jq -Rnc '[inputs | select(. != "")]' <<<"$suites")" >>"$GITHUB_OUTPUT"

  # Each suite has a machine to itself, so that it can judge speed too.
  suite:
    needs: list
    if: needs.list.outputs.suites != '[]'
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
    runs-on: ubuntu-24.04
    env:
      SUITE: ${{ matrix.suite }}
    steps:
      # The upgrade test builds earlier releases.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: ./.github/actions/prepare
      - run: scripts/test/equip "$SUITE" >>"$GITHUB_ENV"
        timeout-minutes: 60
      # The steps have the time limits, because a job that times out is cancelled and keeps no logs.
      - if: inputs.stages != 'random'
        run: scripts/test/suites run "$SUITE"
        timeout-minutes: 180
      # The output begins with the seed, and `make test-random SUITE=name SEED=x` repeats the run.
      - if: inputs.stages == 'random'
        run: make test-random SUITE="$SUITE"
        timeout-minutes: 180
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ inputs.stages }}-${{ strategy.job-index }}
          path: |
            target/**/*.log
            target/simulation
            target/soak
            target/e2e-report
