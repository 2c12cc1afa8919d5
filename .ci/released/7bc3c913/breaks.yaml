# What this release's manual shows, and no longer works on purpose. A key is the name that the gate `documented` prints.
# Its value is the upgrade step, in the same words as in CHANGELOG.md:
#
#   "docs/tutorial.md: fencepost-model check KIP-279": Replace `--old` with `--new`.
#   model/examples/own_protocol.rs: Add the method `reads` to your `impl Protocol`.
conformance/examples/compacting_log/main.rs: End your `Hello { .. }` with `..Hello::named("NAME")`.
conformance/drivers/rust-example: End your `Hello { .. }` with `..Hello::named("NAME")`.
# That example ignored `log_append_time`, which every log now gets together with a lag.
'docs/guide/test-a-log.md: fencepost-conformance test --count 2 --target "python3 $FENCEPOST/conformance/tests/data/own_log.py"': >-
  Implement them as [the guide](docs/guide/test-a-log.md#3-cover-more) says, or respond with `skipped`.
