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
  # The README's two commands. Nobody has run this job yet, so its failure does not fail the workflow.
  macos:
    runs-on: macos-latest
    continue-on-error: true
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: rustup toolchain install
      - run: cargo run --release --locked -p fencepost-model -- check
      # The browser test fails under CI without Chromium, and the other job runs it.
      - run: cargo test --release --locked --workspace -- --skip the_page_opens_at_the_last_state
