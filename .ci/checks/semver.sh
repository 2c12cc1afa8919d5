#!/usr/bin/env bash
# Compares the public API of the four crates with $RELEASE, by the rules for a minor release.
#
# cargo-semver-checks would resolve and compile the dependencies once per crate and side. Generating the rustdoc JSON
# here uses the lock files and compiles the dependencies once.
set -euo pipefail
target=$PWD/target/semver

# document SOURCES NAME: leaves the JSON files in $target/NAME.
document() {
  # Both trees have the same package ids, so Cargo could take one's artifacts for the other's.
  rm -rf "$target"/debug/.fingerprint/fencepost-* "${target:?}/$2"
  (cd "$1" && RUSTC_BOOTSTRAP=1 \
    RUSTDOCFLAGS="-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow" \
    cargo doc --workspace --lib --no-deps --locked --quiet --target-dir "$target" \
    --config 'profile.dev.package."*".opt-level=0' --config profile.dev.debug=false)
  mv "$target/doc" "$target/$2"
}

if [ ! -d "$target/$RELEASE" ]; then
  sources=$(mktemp -d)
  trap 'rm -rf "$sources"' EXIT
  git archive "$RELEASE" | tar -x -C "$sources"
  cp rust-toolchain.toml "$sources"
  document "$sources" "$RELEASE"
fi
document . current
for crate in fixtures reference conformance model; do
  cargo semver-checks --release-type minor \
    --baseline-rustdoc "$target/$RELEASE/fencepost_$crate.json" --current-rustdoc "$target/current/fencepost_$crate.json"
done
