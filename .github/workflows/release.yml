# Attaches an archive of both programs to the release of a tag.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: write
jobs:
  archive:
    # The programs need a glibc at least as new as that of the machine that built them.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - run: bash .ci/run --tag
      - run: rustup toolchain install
      - run: bash .ci/run archive
      - run: .ci/archive target/archive
      - run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null || gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" target/archive/* --clobber
        env:
          GH_TOKEN: ${{ github.token }}
