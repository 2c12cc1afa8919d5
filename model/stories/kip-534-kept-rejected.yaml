# The steps of kip-534-kept.yaml, with a design that KIP-534 rejects:
# the checkpoint file has one cleaning time for each partition.
configuration: compaction/3.0
rules: {tombstones: checkpoint-pair}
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
  tombstone-removed: fails
  idle-log-drops-tombstones: fails
