#!/usr/bin/env bash
# Installs both programs from HEAD, removes the sources, and runs them in an empty folder.
# The argument is `git` (install from a git URL) or `package` (install from the output of `cargo package`).
set -euo pipefail
work=$(mktemp -d)
name=fencepost-install-$$
remove_sources() { rm -rf "${work:?}/$name" "$work/packages" "${CARGO_HOME:-$HOME/.cargo}"/git/{db,checkouts}/"$name"-*; }
trap 'remove_sources; rm -rf "$work"' EXIT

git clone --quiet . "$work/$name"
root=$work/installed
install=(cargo install --quiet --force --root "$root" --target-dir "$root")
if [ "$1" = git ]; then
  "${install[@]}" --locked --git "file://$work/$name" fencepost-model fencepost-conformance
else
  # The packages that only run unit tests cannot be packaged.
  cargo package --quiet --no-verify --workspace --exclude 'fencepost-*-tests' \
    --manifest-path "$work/$name/Cargo.toml" --target-dir "$work/$name/target"
  patches=()
  for archive in "$work/$name"/target/package/*.crate; do
    crate=$(basename "${archive%-*}")
    mkdir -p "$work/packages/$crate"
    tar -xmzf "$archive" --strip-components 1 -C "$work/packages/$crate"
    patches+=(--config "patch.crates-io.$crate.path='$work/packages/$crate'")
  done
  for crate in fencepost-model fencepost-conformance; do
    # A package lacks the workspace's profiles, so a release build would optimise every dependency.
    CARGO_PROFILE_DEV_DEBUG=false "${install[@]}" --debug --path "$work/packages/$crate" "${patches[@]}"
  done
fi
remove_sources

bash .ci/checks/without-sources.sh "$root/bin"
