#!/usr/bin/env bash
# Tests the index, Stateright's explorer and the gallery in Chromium. Needs Linux, Node.js 26 and `chromium` on the PATH.
# If FIREFOX is the path of that browser, it takes the place of Chromium.
# Leaves the gallery in target/gallery and screenshots in target/screenshots. The arguments are options for `node --test`.
set -euo pipefail
cd "$(dirname "$0")/../.."
FENCEPOST_MODEL=$(realpath "${FENCEPOST_MODEL:-target/release/fencepost-model}")
FENCEPOST_CONFORMANCE=$(realpath "${FENCEPOST_CONFORMANCE:-target/release/fencepost-conformance}")
CHROMIUM=$(command -v chromium) || [ -n "${FIREFOX:-}" ] || { echo "chromium is not on the PATH" >&2; exit 1; }
export FENCEPOST_MODEL FENCEPOST_CONFORMANCE CHROMIUM NODE_PATH=$PWD/target/browser/node_modules

mkdir -p target/browser
cp model/tests/browser/package.json target/browser
npm install --silent --no-audit --ignore-scripts --prefix target/browser
"$FENCEPOST_MODEL" gallery --out target/gallery
node --test --test-concurrency=1 --test-reporter=spec "$@" model/tests/browser/*.test.cjs
