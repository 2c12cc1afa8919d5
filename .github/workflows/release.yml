# Runs the gates and the release pass on a tag. If both pass, it attaches an archive of both programs to the release.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  gates:
    uses: ./.github/workflows/gates.yml
    with:
      timeout-minutes: 120
  pass:
    uses: ./.github/workflows/gates.yml
    with:
      gates: --tag
      jobs: 2
      # Includes the builds and the installation of tools.
      timeout-minutes: 240
  archive:
    needs: [gates, pass]
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      # Built on Debian 12, the programs need only glibc 2.34, which is that of RHEL 9.
      - run: >-
          docker run --rm --user "$(id -u):$(id -g)" --volume "$PWD:/src" --workdir /src
          --env HOME=/tmp --env OLDEST_GLIBC=2.34 rust:1-bookworm
          bash -c 'rustup toolchain install && bash .ci/checks/archive.sh && .ci/archive target/archive'
      - run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null || gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" target/archive/* --clobber
        env:
          GH_TOKEN: ${{ github.token }}
