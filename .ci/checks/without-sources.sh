#!/usr/bin/env bash
# Usage: without-sources.sh FOLDER. Runs the main jobs of the two programs of FOLDER in an empty folder.
set -euo pipefail
PATH=$(realpath "$1"):$PATH
work=$(mktemp -d)
trap '[ -z "${server:-}" ] || kill "$server"; rm -rf "$work"' EXIT
cd "$work"

late_commit=fencing/kafka-4.3/two-members-two-targets
# Any check fails if the matrix of any protocol is missing.
fencepost-model check "$late_commit" consumer/kip-320/lost-suffix
fencepost-model show "$late_commit" --violates S3 --format yaml >late-commit.yaml
fencepost-conformance replay late-commit.yaml
fencepost-conformance replay
fencepost-model simulate consumer/kip-320/lost-suffix --seed 7 | fencepost-conformance replay -

mkfifo "$work/explorer"
fencepost-model explore --trace late-commit.yaml --address 127.0.0.1:0 >"$work/explorer" &
server=$!
url=$(grep -m 1 '^http://' "$work/explorer")
# The successors of the last state but one include the violation.
path=${url#*#/steps/}
curl --silent --show-error --fail --noproxy '*' --retry 5 --retry-connrefused --output states.json "${url%%#*}.states/${path%/*}"
grep -q 'VIOLATES no-zombie-commit' states.json
echo "the programs work without their sources"
