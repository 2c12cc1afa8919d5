# The first problem of KIP-534, KAFKA-4545.
title: An old tombstone goes right after its first cleaning, and a consumer misses the deletion
configuration: compaction/3.0
steps:
- append: k
- append: [k, tombstone]
- tick             # The tombstone's segment grows older than delete.retention.ms.
- append: l
- read             # The consumer reads the value of k.
- clean
- append: l
- clean            # No time has passed since the first round.
- read
- tick             # Only now may the tombstone go.
- append: l
- clean
expect:
  consumer-sees-deletion: fails because KAFKA-4545
  deletion-visible-full-time: fails because KAFKA-4545
  delete-retention-honoured: fails because KAFKA-4545
