# Runs every item of the long suites (.ci/suites.yaml).
name: weekly
on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  suite:
    strategy:
      fail-fast: false
      matrix:
        suite: [release, models, sweeps, demos, patches, targets, seeds, figures]
    uses: ./.github/workflows/gates.yml
    with:
      gates: ${{ matrix.suite }}
      # With one item at a time, `demos` would exceed the six hours that GitHub gives a job.
      jobs: 2
      # The version's seed would repeat the same cases every week.
      fresh-seed: true
      timeout-minutes: 330
