#!/usr/bin/env bash
# Compares the public API of the four crates with $RELEASE, by the rules for a minor release. The argument is a folder that
# keeps the release's API between runs.
#
# cargo-semver-checks would resolve and compile the dependencies once per crate and side. Generating the rustdoc JSON
# here uses the lock files, and the dependencies that the docs gate has compiled.
set -euo pipefail
baseline=$1/api-$RELEASE-$(rustc --version | cut -d ' ' -f 2)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Only rustdoc may see this variable. If Cargo saw it, it would rebuild the dependencies.
printf '#!/bin/sh\nRUSTC_BOOTSTRAP=1 exec rustdoc "$@"\n' >"$work/rustdoc"
chmod +x "$work/rustdoc"

# Leaves the JSON files in target/doc.
document() {
  rm -rf target/doc
  RUSTDOC=$work/rustdoc \
    RUSTDOCFLAGS="-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow" \
    cargo doc --workspace --lib --no-deps --locked --quiet --target-dir target "$@"
}

if [ ! -d "$baseline" ]; then
  git archive "$RELEASE" | tar -x -C "$work"
  cp rust-toolchain.toml "$work"
  (cd "$work" && document --config 'profile.dev.package."*".opt-level=0' --config profile.dev.debug=false)
  mkdir -p "$1"
  mv "$work/target/doc" "$baseline"
fi
document
for crate in fixtures reference conformance model; do
  cargo semver-checks --release-type minor \
    --baseline-rustdoc "$baseline/fencepost_$crate.json" --current-rustdoc "target/doc/fencepost_$crate.json"
done
