name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  ci:
    uses: ./.github/workflows/gates.yml
    with:
      # Includes the installation of tools when the cache is empty.
      timeout-minutes: 120
