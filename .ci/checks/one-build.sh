#!/usr/bin/env bash
# `cargo install` resolves features separately for each program. If the programs enable different features of a crate that
# fencepost-fixtures depends on, Cargo builds fencepost-fixtures twice. `cargo build --workspace` hides this.
set -euo pipefail

# Lists the crates that a package depends on, with their features.
crates() { cargo tree --locked --edges normal --prefix none --format '{p} [{f}]' -p "$1" | sed 's/ (\*)$//' | sort -u; }

shared=$(crates fencepost-fixtures | awk '{ print $1, $2, "" }')
if ! diff <(crates fencepost-model | grep -F "$shared") <(crates fencepost-conformance | grep -F "$shared"); then
  echo "The checker (<) and the replayer (>) enable different features. Add the missing ones to the other's Cargo.toml." >&2
  exit 1
fi
echo "both programs use one build of fencepost-fixtures"

# The README's test command must reuse all that its check has built. The workspace and its tests can enable more features.
builds() { cargo tree --locked --prefix none --format '{p} [{f}]' "$@" | sed 's/ (\*)$//' | sort -u; }
of_tests=$(builds --workspace --edges normal,build,dev)
rebuilt=$(comm -23 <(builds -p fencepost-model --edges normal,build) - <<<"$of_tests" | awk '{ print $1, $2, "" }')
if [ -n "$rebuilt" ]; then
  grep -F "$rebuilt" <<<"$of_tests" >&2
  echo "The tests build these crates with more features than the checker. Add the features to model/Cargo.toml." >&2
  exit 1
fi
echo "the tests reuse the checker's build"
