# Runs the release pass on a tag. If that passes, it attaches an archive of both programs to the release.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  pass:
    uses: ./.github/workflows/gates.yml
    with:
      release: true
  archive:
    needs: pass
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      # Built on Debian 12, the programs need only glibc 2.34, which is that of RHEL 9.
      - run: >-
          docker run --rm --user "$(id -u):$(id -g)" --volume "$PWD:/src" --workdir /src
          --env HOME=/tmp --env OLDEST_GLIBC=2.34 rust:1-bookworm
          bash -c 'rustup toolchain install && .ci/archive target/packed'
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: bash .ci/checks/archive.sh target/packed/*.tar.gz
      - run: |
          gh release view "$GITHUB_REF_NAME" >/dev/null || gh release create "$GITHUB_REF_NAME" --verify-tag --notes "See CHANGELOG.md."
          gh release upload "$GITHUB_REF_NAME" target/packed/* --clobber
        env:
          GH_TOKEN: ${{ github.token }}
