name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  # Each part is a job with its own verdict.
  nightly:
    strategy:
      fail-fast: false
      matrix:
        part: [regression, searches]
    uses: ./.github/workflows/gates.yml
    with:
      gates: ${{ matrix.part }}
      timeout-minutes: 300
