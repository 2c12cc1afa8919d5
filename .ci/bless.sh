#!/usr/bin/env bash
# `.ci/run --bless` writes again the files that the tests and the gates compute. Review the diff afterwards.
set -euo pipefail
source .ci/tools.sh
if [ -n "${FENCEPOST_BIN:-}" ]; then
  echo "--bless builds the programs between its steps, so it cannot use FENCEPOST_BIN." >&2
  exit 2
fi
bin=$PWD/target/release
export FENCEPOST_BLESS=1 INSTA_UPDATE=always PATH=$bin:$PATH

# The programs embed what the earlier steps have written, so each step builds them first.
step() {
  echo "-- $*"
  need_programs
  "$@"
}

# Even an export without changes touches the folders, after which Cargo compiles the models again.
export_traces() { fencepost-model export --check >/dev/null || fencepost-model export; }

step fencepost-model check --bless --matrix model/matrix --format summary
step "$bin/examples/record" presence claims identifiers paths
step export_traces
step python3 conformance/stories/write.py
step "$bin/examples/write_schema"
step cargo test --quiet --release --workspace --test fixtures -- --include-ignored
step python3 .ci/checks/route.py --bless
step cargo test --quiet --release --workspace --test commands the_failing_traces -- --include-ignored
step python3 docs/tools/finding_pages.py --bless
step python3 docs/tools/figures.py --bless
step cargo test --quiet --release --workspace --no-fail-fast
step python3 docs/tools/check_commands.py --bin-dir "$bin" --bless
# Only a driver can update its list, so this step only names the lists that lack a new trace.
step python3 .ci/checks/lists.py fencepost-conformance
