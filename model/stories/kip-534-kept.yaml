# The second problem of KIP-534, KAFKA-8522. A merged segment holds up to three batches.
title: Each round merges a tombstone into a newer segment, so it never expires
configuration: compaction/3.0
set: {capacity: 3}
steps:
- append: [k, tombstone]
- clean
- append: l
- clean
- tick
- append: l
- clean
expect:
  tombstone-removed: fails because KAFKA-8522
