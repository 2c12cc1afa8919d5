# Sets up the toolchains and calls .ci/run. The ci, weekly and release workflows share it.
name: gates
on:
  workflow_call:
    inputs:
      release:
        type: boolean
        default: false
      fresh-seed:
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  gates:
    runs-on: ubuntu-24.04
    # Twice the release pass, which includes the builds and the tools. GitHub ends a job after 360 minutes.
    timeout-minutes: 180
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
      # All workflows share this key, so a tag starts with the builds of `main`. Only a job that passes saves them.
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            ~/.cache/fencepost-ci
            ~/.cache/go-build
            ~/.m2/repository
            ~/go/pkg/mod
            target/release
          key: builds-${{ hashFiles('Cargo.lock', 'Cargo.toml', 'rust-toolchain.toml', '.ci/tools.*', '**/pom.xml', '**/go.sum') }}
      - run: rustup toolchain install
      # Ubuntu's default blocks user namespaces, which Chromium's sandbox and the check `archive` use.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # A second attempt has the same id, so it repeats the seed.
      - run: echo "OPTIONS=--seed=$((GITHUB_RUN_ID % 2 ** 30))" >>"$GITHUB_ENV"
        if: inputs.fresh-seed
      - run: bash .ci/run ${{ inputs.release && 'release' || '' }} ${{ env.OPTIONS }}
        env:
          # Incremental state would only enlarge the cache.
          CARGO_INCREMENTAL: "0"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: logs
          path: target/ci
      - uses: actions/upload-artifact@v7
        with:
          name: gallery
          path: target/gallery
