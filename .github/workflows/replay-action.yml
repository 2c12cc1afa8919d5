# Runs both actions as a user would, including their builds.
name: replay-action
on:
  workflow_dispatch:
  pull_request:
    paths: [.github/actions/**]
permissions:
  contents: read
jobs:
  example-driver:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install
      - id: fencepost
        uses: ./.github/actions/replay
        with:
          driver: python3 conformance/drivers/python/coordinator.py
          arguments: --protocol fencing
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: junit
          path: ${{ steps.fencepost.outputs.junit }}
  hunt:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      matrix:
        model: [fencing, classic]
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/check
        with:
          hunts: ${{ matrix.model }}/kafka-4.4 --time-limit 10
