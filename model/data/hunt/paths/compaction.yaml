- about: KAFKA-13194
  configuration: compaction/delete-horizon-repaired+high-watermark-ignored/lagging
  property: S1
  path: 0/0/4/0/3/5
- about: KAFKA-13727
  configuration: compaction/delete-horizon-repaired+index-of-mapped-part/transaction-map-of-one
  property: S10
  path: 0/0/0/2/4/0/1
- about: KAFKA-8351
  configuration: compaction/fixed+tracker-per-group/many-passes-two-keys:retention=0
  property: S8
  path: 0/2/6/5/1/4/5/5
- about: KAFKA-8351
  configuration: compaction/fixed+tracker-per-group/many-passes-two-keys:retention=0:replicas=2
  property: S8
  path: 0/3/0/0/7/6/0/0/0/2/5/6/6
- about: KAFKA-14055
  configuration: compaction/delete-horizon-repaired+markers-by-key/transaction
  property: S7
  path: 0/2/5/0/4/5
- about: KAFKA-5490
  configuration: compaction/delete-horizon-repaired+producer-not-kept/idempotent
  property: S16
  path: 0/2/0/4/5
- about: KAFKA-8522
  configuration: compaction/fixed/rounds-recur-merged:rule.tombstones=segment-mtime:rule.markers=segment-mtime
  property: L2
  path: 0/1/3/4/2/3/4/3/2/3/4
- about: KAFKA-4545
  configuration: compaction/fixed/late-first-round:rule.tombstones=segment-mtime:rule.markers=segment-mtime
  property: S7
  path: 0/1/3/3/2/3/2/4/3/3
- about: KAFKA-17076
  configuration: compaction/fixed/lagging-high-watermark:rule.last_of_round=off
  property: S17
  path: 0/3/4/4/4
- about: KAFKA-7467
  configuration: compaction/fixed+emptied-marker-fails/general:offsets=3:producers=1:empty_transactions=true:rolls=3:clock=2:retention=0
  property: L5
  path: 0/4/6/0/8/6/0/2/0/1
- about: KAFKA-7467
  configuration: compaction/fixed+emptied-marker-fails/general:offsets=3:producers=1:empty_transactions=true:rolls=3:clock=2:retention=0:replicas=2
  property: L5
  path: 0/5/0/0/0/7/1/9/7/1/3/1/2
- about: KAFKA-7385
  configuration: compaction/delete-horizon-repaired+empty-output-fails/transaction-protocol-1
  property: L5
  path: 0/2/6/4/6
- about: KAFKA-8335
  configuration: compaction/delete-horizon-repaired+producer-by-first-sequence/idempotent
  property: L1
  path: 0/2/2/4/5
- about: KAFKA-8764
  configuration: compaction/delete-horizon-repaired+gap-not-skipped/unkeyed-abort
  property: L5
  path: 0/0/3/4/0/0/0/0/1/0/0/0/0/0/0/0/0
- about: KAFKA-9133
  configuration: compaction/delete-horizon-repaired+start-inside-the-active-segment-fails/deleted-records
  property: L5
  path: 0/0/4/4
- about: KAFKA-9826
  configuration: compaction/delete-horizon-repaired+empty-range-cleaned/deleted-records
  property: L5
  path: 0/0/4/4
- about: last-batch-not-kept
  configuration: compaction/delete-horizon-repaired+last-batch-not-kept/unkeyed
  property: S17
  path: 0/3/4/4
- about: horizon-renewed
  configuration: compaction/kafka-4.4+horizon-renewed/retention-of-two
  property: S5
  path: 0/1/3/2/5/3/3/3
- about: tombstones-not-mapped
  configuration: compaction/delete-horizon-repaired+tombstones-not-mapped/plain
  property: S13
  path: 0/0/1/3/4
- about: segment-must-fit
  configuration: compaction/delete-horizon-repaired+segment-must-fit/map-of-one
  property: L5
  path: 0/0/0/3/4
- about: dirty-from-the-bound
  configuration: compaction/delete-horizon-repaired+dirty-from-the-bound/map-of-one
  property: S13
  path: 0/0/0/3/4
- about: stays-at-the-horizon
  configuration: compaction/delete-horizon-repaired+stays-at-the-horizon/watched:replicas=2
  property: L2
  path: 0/2/4/3/0/0/0/0/0/0/6/4/3/0/0/0/0/3/1/1/2
- about: stays-at-the-horizon
  configuration: compaction/delete-horizon-repaired+stays-at-the-horizon/watched
  property: L2
  path: 0/1/3/2/5/3/2/2/0/0/1
- about: stays-at-the-horizon
  configuration: compaction/horizon-makes-dirty+stays-at-the-horizon/watched
  property: L6
  path: 0/0/0/1/0/0/1/0
- about: checkpoint-first
  configuration: compaction/delete-horizon-repaired+checkpoint-first/abort
  property: S13
  path: 0/0/0/3/4/4
- about: KAFKA-7467
  configuration: compaction/delete-horizon-repaired+emptied-marker-fails/many-passes
  property: L5
  path: 0/1/2/2/0/0/0/2/0/1/0/0/0
- about: index-not-copied
  configuration: compaction/delete-horizon-repaired+index-not-copied/many-passes-protocol-1:replicas=2
  property: S8
  path: 0/1/1/1/2/3/1/0/0/0/0/0/0/0/0/0/0/0/0/2/2/1/1
- about: index-not-copied
  configuration: compaction/delete-horizon-repaired+index-not-copied/many-passes-protocol-1
  property: S8
  path: 0/0/0/0/1/2/0/1/1/0/0
- about: empty-data-unseen
  configuration: compaction/delete-horizon-repaired+empty-data-unseen/many-passes-protocol-1:replicas=2
  property: S8
  path: 0/1/1/1/2/3/1/0/0/0/0/0/0/0/0/0/0/0/0/2/2/1/1
- about: empty-data-unseen
  configuration: compaction/delete-horizon-repaired+empty-data-unseen/many-passes-protocol-1
  property: S8
  path: 0/0/0/0/1/2/0/1/1/0/0
- about: old-files-deleted-last-first
  configuration: compaction/delete-horizon-repaired+old-files-deleted-last-first/general:offsets=4:producers=1:rolls=3:grain=steps:crashes=true:replicas=2
  property: S15
  path: 0/3/7/3/7/3/7/5/1/1/1/4/1/1/5
- about: old-files-deleted-last-first
  configuration: compaction/kafka-4.4+old-files-deleted-last-first/crash
  property: S15
  path: 0/0/4/0/4/3/4/0/0/0/4
- about: markers-dropped-at-once
  configuration: compaction/delete-horizon-repaired+markers-dropped-at-once/transaction
  property: S11
  path: 0/2/4/4/5
- about: markers-mapped
  configuration: compaction/delete-horizon-repaired+markers-mapped/transaction
  property: S11
  path: 0/2/4/2/4/0/1
- about: aborted-data-mapped
  configuration: compaction/delete-horizon-repaired+aborted-data-mapped/transaction
  property: S1
  path: 0/0/2/4/4/5
- about: filtered-twice
  configuration: compaction/delete-horizon-repaired+filtered-twice/transaction
  property: S1
  path: 0/2/5/2/6/4/2
- about: aborted-unknown
  configuration: compaction/delete-horizon-repaired+aborted-unknown/transaction
  property: L3
  path: 0/2/4/4/5
- about: aborted-data-stamped
  configuration: compaction/delete-horizon-repaired+aborted-data-stamped/transaction
  property: L3
  path: 0/2/4/4/5
- about: tombstones-dropped-at-once
  configuration: compaction/delete-horizon-repaired+tombstones-dropped-at-once/reader
  property: S7
  path: 0/2/4/5
- about: clean-segments-skipped
  configuration: compaction/kafka-4.4+clean-segments-skipped/two-rounds
  property: L1
  path: 0/0/2/0/1/0/0
- about: records-renumbered
  configuration: compaction/kafka-4.4+records-renumbered/pair-and-a-newer-record
  property: L1
  path: 0/3/0/0/0
- about: checkpoint-below-the-start-taken
  configuration: compaction/delete-horizon-repaired+checkpoint-below-the-start-taken/deleted-segments
  property: L5
  path: 0/0/3/0/4/3/0/0/1/1/0
- about: KAFKA-8351
  configuration: compaction/delete-horizon-repaired+tracker-per-group/many-passes-two-keys
  property: S8
  path: 0/2/6/5/1/4/5/4/4
- about: segment-mtime
  configuration: compaction/segment-mtime/late-first-round
  property: S7
  path: 0/1/3/3/2/3/2/4/3/3
- about: checkpoint-list
  configuration: compaction/checkpoint-list/lost-checkpoint
  property: L2
  path: 0/1/2/3/4/4/3/3/3
- about: checkpoint-pair
  configuration: compaction/checkpoint-pair/markers
  property: S7
  path: 0/1/2/2/2/0/2/0/3/2/2
- about: record-header
  configuration: compaction/record-header/markers-merged
  property: L4
  path: 0/1/4/2/4/2/0/4/2/0/4/2/2/2
- about: limit-a-truncation-removes-an-abort-marker
  configuration: compaction/delete-horizon-repaired/abort-truncated-during-a-round
  property: S1
  path: 0/0/1/4/2/0/3/2/2
- about: limit-no-cleaning-round-runs-without-new
  configuration: compaction/delete-horizon-repaired/watched
  property: L6
  path: 0/0/1/3/2/1/2/0/1/0
- about: limit-the-fix-stamps-only-tombstones-below
  configuration: compaction/delete-horizon-repaired/lost-checkpoint
  property: L2
  path: 0/1/2/3/4/5/4/3/3
- about: limit-the-fix-keeps-a-tombstone-or
  configuration: compaction/delete-horizon-repaired/another-replica
  property: L2
  path: 0/2/3/3/1/2/2/1/1
- about: limit-the-log-is-not-dirty-enough
  configuration: compaction/delete-horizon-repaired/general:offsets=3:keys=2:rolls=2:clock=3:dirty_percent=50:patience=1
  property: L7
  path: 0/0/0/3/0/1/1/1/0
- about: limit-a-producer-snapshot-outlives-a-cleaned
  configuration: compaction/kafka-4.4/general:offsets=5:deletable=0:producers=1:protocol=1:rolls=4:retention=0:truncations=1:snapshots=true
  property: S10
  path: 0/1/0/4/2/1/4/4/2/1/0/0/3
- about: limit-a-truncation-skips-the-replay-after
  configuration: compaction/kafka-4.4/general:offsets=2:producers=1:clock=2:truncations=1:expiry=1:snapshots=true
  property: S10
  path: 0/2/4/0/2/1
- about: limit-a-follower-misses-a-tombstone-or
  configuration: compaction/kafka-4.4/general:offsets=3:keys=2:rolls=2:clock=2:replicas=2:elects=true
  property: S2
  path: 0/1/0/0/2/4/3/3/1/1/1/0/0/0/1/2
- about: limit-a-follower-misses-a-tombstone-or
  configuration: compaction/3.0.2/general:offsets=3:keys=2:rolls=2:retention=0:replicas=2:elects=true
  property: S2
  path: 0/1/0/0/2/4/3/2/1/1/0/0/0/1/2
- about: tombstones=record-header
  configuration: compaction/delete-horizon-repaired/altered-retention:rule.tombstones=record-header
  property: S7
  path: 0/1/2/3/4/5/4
- about: tombstones=segment-mtime
  configuration: compaction/delete-horizon-repaired/late-first-round:rule.tombstones=segment-mtime
  property: S7
  path: 0/1/3/3/2/3/2/4/3/3
- about: tombstones=checkpoint-list
  configuration: compaction/delete-horizon-repaired/altered-retention:rule.tombstones=checkpoint-list
  property: S7
  path: 0/1/2/3/4/5/4
- about: tombstones=checkpoint-pair
  configuration: compaction/delete-horizon-repaired/frequent-rounds:rule.tombstones=checkpoint-pair
  property: L2
  path: 0/1/2/2/2/0/1/1/0/1/0/0
- about: markers=segment-mtime
  configuration: compaction/delete-horizon-repaired/markers:rule.markers=segment-mtime
  property: S7
  path: 0/1/2/2/2/0/2/0/3/2/2
- about: markers=segment-mtime
  configuration: compaction/fixed/markers:replicas=2:rule.markers=segment-mtime
  property: S7
  path: 0/2/3/3/2/6/1/5/3/2/0/0/0/1/1
- about: limit-a-dirtier-log-that-keeps-receiving
  configuration: compaction/delete-horizon-repaired/general:offsets=2:rolls=2:clock=3:other=3:patience=1
  property: L7
  path: 0/0/2/0/1/1/1/0/1/1
- about: limit-a-follower-misses-a-tombstone-or
  configuration: compaction/delete-horizon-repaired/general:offsets=5:keys=2:rolls=3:retention=0:replicas=2:elects=true:rule.removal=alone
  property: S2
  path: 0/1/0/0/2/4/3/5/4/3/5/4/4/0/0/0/4/2
- about: limit-a-delete-horizon-keeps-its-time
  configuration: compaction/kafka-4.4/general:offsets=3:keys=2:rolls=2:clock=2:altered=2:reader=read_committed
  property: S3'
  path: 0/1/2/0/0/4/3/3/1/1/2/1/0
