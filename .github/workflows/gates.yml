# Sets up the toolchains and calls .ci/run. The ci, weekly and release workflows share it.
name: gates
on:
  workflow_call:
    inputs:
      gates:
        type: string
        default: ""
      jobs:
        type: number
        default: 1
      fresh-seed:
        type: boolean
        default: false
      timeout-minutes:
        type: number
        required: true
permissions:
  contents: read
jobs:
  gates:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          # The gates `released` and `documented` read the latest release's commit.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: echo "CACHE=$CACHE" >>"$GITHUB_ENV"
        env:
          CACHE: ${{ github.workflow }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml', '.ci/tools.*', '**/pom.xml', '**/go.sum') }}
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: |
            ~/.cargo/registry
            ~/.cache/fencepost-ci
            ~/.cache/go-build
            ~/.m2/repository
            ~/go/pkg/mod
            target
          key: ${{ env.CACHE }}-complete
          restore-keys: ${{ env.CACHE }}-
      - run: rustup toolchain install
      # Ubuntu's default blocks the sandbox of Chromium, which the browser test uses.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # A second attempt has the same id, so it repeats the seed.
      - run: echo "SEED=$((GITHUB_RUN_ID % 2 ** 30))" >>"$GITHUB_ENV"
        if: inputs.fresh-seed
      - run: bash .ci/run --jobs ${{ inputs.jobs }} ${{ inputs.gates }}
        id: checks
        # The limit is on this step, so that the cache and the results are still saved after it.
        timeout-minutes: ${{ inputs.timeout-minutes }}
        env:
          # Incremental state would only enlarge the cache.
          CARGO_INCREMENTAL: "0"
      # A cache cannot be replaced. A failed run has built only a part, so it saves that under a key of its own.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && steps.checks.outcome != 'skipped' && steps.cache.outputs.cache-hit != 'true' }}
        with:
          path: |
            ~/.cargo/registry
            ~/.cache/fencepost-ci
            ~/.cache/go-build
            ~/.m2/repository
            ~/go/pkg/mod
            target
          key: ${{ env.CACHE }}-${{ steps.checks.outcome == 'success' && 'complete' || github.run_id }}
      - uses: actions/upload-artifact@v7
        if: always() && inputs.gates != ''
        with:
          name: results ${{ inputs.gates }}
          path: |
            target/ci
            target/tables
      - uses: actions/upload-artifact@v7
        if: inputs.gates == ''
        with:
          name: gallery
          path: target/gallery
