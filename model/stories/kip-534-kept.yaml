# The second problem of KIP-534, KAFKA-8522. With `capacity: 1`, no segments merge, and the tombstone goes.
title: Each round merges a tombstone into a newer segment, so it never expires
configuration: compaction/3.0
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
  tombstone-removed: fails because KAFKA-8522
  idle-log-drops-tombstones: fails because KAFKA-8522
