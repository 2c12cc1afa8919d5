#!/usr/bin/env bash
# Unpacks the archive of both programs outside the checkout, and runs them there.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
archive=$(.ci/archive "$work")
cd "$work"
sha256sum --check "$archive.sha256"
tar -xzf "$archive" --strip-components 1
./fencepost-model check --format summary
./fencepost-conformance replay
