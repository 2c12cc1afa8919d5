# Sets up the toolchains and calls .ci/run. The ci and nightly workflows share it.
name: gates
on:
  workflow_call:
    inputs:
      gates:
        type: string
        default: ""
      timeout-minutes:
        type: number
        required: true
permissions:
  contents: read
jobs:
  gates:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.timeout-minutes }}
    steps:
      - uses: actions/checkout@v6
        with:
          # The compatibility gates read the released commit.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache-dependency-path: conformance/drivers/franz-go/go.sum
      - uses: actions/setup-node@v6
        with:
          node-version: "22"
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cargo/registry
            ~/.cache/fencepost-ci
            target
          key: ${{ runner.os }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml', '.ci/tools.sh') }}
      - run: rustup toolchain install
      - run: rustup toolchain install nightly --profile minimal
        if: inputs.gates != ''
      # Ubuntu's default blocks the sandbox of Chromium, which the browser test uses.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: bash .ci/run ${{ inputs.gates }}
        env:
          # Incremental state would only enlarge the cache.
          CARGO_INCREMENTAL: "0"
      - uses: actions/upload-artifact@v7
        if: always() && inputs.gates != ''
        with:
          name: results
          path: |
            model/results/suites.txt
            target/ci
            target/tables
      - uses: actions/upload-artifact@v7
        if: inputs.gates == ''
        with:
          name: gallery
          path: target/gallery
