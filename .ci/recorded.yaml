# The stored results that are quick to record. `.ci/run --bless` runs these scripts in order, and builds the programs before
# each one, because they embed what the earlier ones have written. The gates and the tests check these results.

matrix: fencepost-model check --bless --matrix model/matrix --format summary
evidence: $bin/examples/record presence claims paths
# Even an export without changes touches the folders, after which Cargo compiles the models again.
traces: fencepost-model export --check >/dev/null || fencepost-model export
schemas: $bin/examples/write_schema
trace-headers: cargo test --quiet --release --workspace --test fixtures -- --include-ignored
traces-of-bugs: python3 .ci/checks/route.py --bin-dir "$bin" --bless
failing-traces: cargo test --quiet --release --workspace --test commands the_failing_traces -- --ignored
starter-headers: python3 .ci/checks/starters.py --model "$FENCEPOST_MODEL" --bless
finding-pages: python3 docs/tools/finding_pages.py --bless
snapshots: cargo test --quiet --release --workspace --no-fail-fast
manual-output: python3 docs/tools/check_commands.py --bin-dir "$bin" --bless
# Only a driver can update its list, so this step only names the lists that lack a new trace.
stale-lists: python3 .ci/checks/lists.py "$FENCEPOST_CONFORMANCE"
