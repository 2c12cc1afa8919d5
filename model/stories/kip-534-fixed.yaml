# The steps of kip-534.yaml, with the fix.
configuration: compaction/3.0
rules: {KIP-534: applied}
steps:
- append: k
- append: [k, tombstone]
- tick
- append: l
- read
- clean
- append: l
- clean
- read
- tick
- append: l
- clean
expect:
  delete-retention-honoured: holds
