# Runs the release pass on `main`.
name: weekly
on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  pass:
    uses: ./.github/workflows/gates.yml
    with:
      release: true
      # The version's seed would repeat the same cases every week.
      fresh-seed: true
