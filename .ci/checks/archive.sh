#!/usr/bin/env bash
# Usage: archive.sh [ARCHIVE]. Unpacks an archive of both programs, and runs them where they cannot read the clone.
# Without an argument, it installs both programs from the clone's build, and packs those.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
if [ $# = 0 ]; then
  for package in model conformance; do cargo install --quiet --locked --root "$work/installed" --path $package; done
  set -- "$(FENCEPOST_BIN=$work/installed/bin .ci/archive "$work")"
fi
(cd "$(dirname "$1")" && sha256sum --check "$(basename "$1").sha256")
tar -xzf "$1" --strip-components 1 -C "$work"
cp .ci/checks/without-sources.sh "$work"
clone=$PWD
cd "$work"
# In a mount namespace of its own, an empty file system covers the clone.
# shellcheck disable=SC2016 # The inner shell expands it.
unshare --map-root-user --mount bash -ec 'mount -t tmpfs none "$0"; bash without-sources.sh .' "$clone"
