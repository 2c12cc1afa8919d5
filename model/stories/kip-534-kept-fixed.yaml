# The steps of kip-534-kept.yaml, with the fix.
configuration: compaction/3.0
rules: {KIP-534: applied}
set: {capacity: 5, retention: 2}
steps:
- append: [k, tombstone]
- clean
- tick
- append: l
- clean
- tick
- append: l
- clean
- tick
- append: l
- clean
- tick
- append: l
- clean
expect:
  tombstone-removed: not violated
  idle-log-drops-tombstones: holds
