#!/usr/bin/env bash
# Usage: install.sh COMMIT... Installs both programs from each commit, side by side and from empty target folders, and prints the
# CPU time of each installation. The programs stay in target/install/COMMIT/bin, for `compare.py --baseline`.
set -euo pipefail
cd "$(dirname "$0")/../.."
TIMEFORMAT='%U %S'

measure() {
  local root=$PWD/target/install/$1
  rm -rf "$root"
  mkdir -p "$root"
  { time cargo install --quiet --locked --git "file://$PWD" --rev "$(git rev-parse "$1")" --root "$root" \
    --target-dir "$root/build" fencepost-model fencepost-conformance 2>&3; } 3>&2 2>"$root/seconds"
  rm -rf "$root/build"
}

jobs=()
for commit in "${@:?name at least one commit}"; do
  measure "$commit" &
  jobs+=($!)
done
for job in "${jobs[@]}"; do wait "$job"; done
for commit; do echo "$commit $(<"target/install/$commit/seconds")"; done |
  awk '{ cpu = $2 + $3; if (NR == 1) first = cpu; printf "%s: %.0f CPU-seconds, ratio %.2f\n", $1, cpu, cpu / first }'
