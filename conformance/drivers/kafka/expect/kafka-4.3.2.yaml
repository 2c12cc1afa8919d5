# Where Apache Kafka 4.3.2 differs from the fixed variants. `replay --update-expect` maintains everything except the reasons.
- trace: compaction/admission/retry-blocks-the-next-batch-repaired
  step: '4'
  message: 'answer: expected offsets 2 to 2, got error OUT_OF_ORDER_SEQUENCE_NUMBER'
  reason: The verification of a retried batch stays pending, and rejects higher sequence numbers (ProducerAppendInfo#checkSequence; docs/protocols/compaction-producers.md).
- trace: compaction/another-replica-waits-for-a-follower
  step: '6'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2], got [0..0 horizon 5050: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/checkpoint-above-a-lost-end-repaired
  step: '5'
  message: 'first dirty offset: expected 0, got 1'
  reason: 'N8: a start that has lost the end of the log lowers no checkpoint; one that is not above the end is taken as it stands (LogCleanerManager#cleanableOffsets; docs/findings/checkpoint-above-a-truncation.md)'
- trace: compaction/checkpoint-above-a-truncated-log-repaired
  step: '6'
  message: 'first dirty offset: expected 0, got 1'
  reason: 'N8: a truncation lowers the checkpoint only while the policy contains compact (LogCleanerManager#maybeTruncateCheckpoint; docs/findings/checkpoint-above-a-truncation.md)'
- trace: compaction/checkpoint-list-lost-file-begins-anew-repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1], got [0..0 horizon 5050: 0 k=(null)] [1..1: 1 x=1]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/checkpoint-list-lower-retention-counts-at-once-repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1], got [0..0 horizon 5100: 0 k=(null)] [1..1: 1 x=1]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/checkpoint-pair-marker-never-goes-repaired
  step: '5'
  message: 'log: expected [1..1 of p transactional ABORT], got [0..0 of p transactional] [1..1 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/checkpoint-pair-tombstone-never-goes-repaired
  step: '7'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2] [3..3: 3 x=3], got [0..0 horizon 5100: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2] [3..3: 3 x=3]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/data-outlive-their-marker-on-a-follower-repaired
  step: '12'
  message: 'log: expected [3..3: 3 k=v3] [4..4 of p transactional ABORT horizon 5050], got [3..3: 3 k=v3] [4..4 of p transactional emptied marker]'
  reason: no release waits for the other replicas before a removal (docs/protocols/compaction.md 6.2)
- trace: compaction/deleted-key-comes-back-after-partial-round-protocol-1-repaired
  step: '8'
  message: 'log: expected [0..0: 0 k=v] [2..2 of p transactional ABORT] [3..3 of p transactional: 3 k=(null)] [4..4 of p transactional COMMIT], got [0..0: 0 k=v] [2..2 of p transactional ABORT] [3..3 of p transactional horizon 5100: 3 k=(null)] [4..4 of p transactional COMMIT]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/deleted-key-comes-back-after-partial-round-repaired
  step: '8'
  message: 'log: expected [0..0: 0 k=v] [2..2 of p transactional ABORT] [3..3 of p transactional: 3 k=(null)] [4..4 of p transactional COMMIT], got [0..0: 0 k=v] [2..2 of p transactional ABORT] [3..3 of p transactional horizon 5100: 3 k=(null)] [4..4 of p transactional COMMIT]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/deleted-key-comes-back-with-a-follower-repaired
  step: '7'
  message: 'log: expected [1..1: 1 k=(null)] [2..2: 2 x=2], got [1..1 horizon 5050: 1 k=(null)] [2..2: 2 x=2]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/emptied-marker-forgets-the-epoch-repaired
  step: '12'
  message: 'producers: expected p: epoch 1, last data -1, last sequence -1, got p: epoch -1, last data -1, last sequence -1'
  reason: 'N5: an emptied marker does not tell its epoch (docs/findings/epoch-of-an-emptied-marker.md)'
- trace: compaction/epoch-repaired-and-value-stays-repaired
  step: '9'
  message: 'answer: expected from 3, bound 5, cleaned to 5, keys mapped: 1, got from 3, bound 5, cleaned to 5, keys mapped: 0; log: expected [2..2 of p transactional ABORT horizon 5050] [3..3 of p transactional: 3 k=v3] [4..4 of p transactional COMMIT], got [0..0: 0 k=v] [2..2 of p transactional ABORT horizon 5050] [3..3 of p transactional: 3 k=v3] [4..4 of p transactional COMMIT]'
  reason: 'N2: an aborted transaction from below the first dirty offset hides later records (docs/findings/stale-abort-entry.md)'
- trace: compaction/file-age-idle-log-repaired
  step: '8'
  message: 'log: expected [2..2: 2 k=v2] [4..4 of p transactional ABORT], got [2..2: 2 k=v2] [3..3 of p transactional] [4..4 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/fuzz/reopened-transaction-is-aborted-repaired
  step: '14'
  message: 'answer: expected 0 a=v, 2 b=v, got 2 b=v'
  reason: A truncation skips the replay of the producer state if the log had no producers (UnifiedLog#rebuildProducerState; docs/findings/known-limits.md).
- trace: compaction/fuzz/reopened-transaction-starts-in-a-gap-repaired
  step: '8'
  message: 'last stable offset: expected 0, got 1'
  reason: The last stable offset moves to the next batch when its position is looked up (UnifiedLog#maybeIncrementFirstUnstableOffset; docs/findings/known-limits.md).
- trace: compaction/fuzz/truncation-after-a-restart-loses-the-largest-timestamp-repaired
  step: '8'
  message: 'segments: expected 1, got 0 1; log start offset: expected 1, got 0'
  reason: A truncation reads the largest timestamp from the emptied time index (LogSegment#truncateTo; docs/findings/known-limits.md).
- trace: compaction/fuzz/truncation-reopens-a-cleaned-transaction-repaired
  step: '18'
  message: 'answer: expected 2 b=v, got nothing; last stable offset: expected 3, got 1'
  reason: A producer snapshot outlives the marker of a transaction that is open in it (ProducerAppendInfo#append; docs/findings/known-limits.md).
- trace: compaction/fuzz/truncation-reopens-a-committed-transaction-repaired
  step: '11'
  message: 'answer: expected 0 a=v, 2 b=v, got nothing; last stable offset: expected 3, got 0'
  reason: A truncation skips the replay of the producer state if the log had no producers (UnifiedLog#rebuildProducerState; docs/findings/known-limits.md).
- trace: compaction/kafka-4545-reader-misses-tombstone-repaired
  step: '11'
  message: 'log: expected [1..1: 1 k=(null)] [2..2: 2 x=2] [3..3: 3 x=3], got [1..1 horizon 5100: 1 k=(null)] [2..2: 2 x=2] [3..3: 3 x=3]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/kafka-4545-tombstone-goes-with-the-first-round-repaired
  step: '8'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2], got [0..0 horizon 5100: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/kafka-8522-marker-never-goes-repaired
  step: '5'
  message: 'log: expected [1..1 of p transactional ABORT], got [0..0 of p transactional] [1..1 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/kafka-8522-tombstone-never-goes-repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1], got [0..0 horizon 5050: 0 k=(null)] [1..1: 1 x=1]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/mapped-part-alone-is-stamped-and-a-round-is-long-repaired
  step: '12'
  message: 'log: expected [1..1: 1 k=(null)] [2..2: 2 x=2], got [1..1 horizon 5100: 1 k=(null)] [2..2: 2 x=2]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/reader-misses-tombstone-above-the-mapped-part-repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=v] [1..1: 1 k=(null)], got [0..0: 0 k=v] [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/reader-misses-tombstone-after-long-round-repaired
  step: '12'
  message: 'log: expected [1..1: 1 k=(null)] [2..2: 2 x=2], got [1..1 horizon 5100: 1 k=(null)] [2..2: 2 x=2]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/reader-misses-tombstone-with-a-clients-horizon-repaired
  step: '6'
  message: 'log: expected [1..1: 1 k=(null)], got [1..1]'
  reason: 'N6: a horizon that a client wrote is kept (docs/findings/horizon-of-a-client.md)'
- trace: compaction/record-header-lower-retention-counts-at-once-repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1], got [0..0 horizon 5100: 0 k=(null)] [1..1: 1 x=1]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/record-header-marker-never-goes-repaired
  step: '5'
  message: 'log: expected [1..1 of p transactional ABORT], got [0..0 of p transactional] [1..1 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/records-never-mapped-after-lost-end-repaired
  step: '6'
  message: 'first dirty offset: expected 0, got 2'
  reason: 'N8: a start that has lost the end of the log lowers no checkpoint; one that is not above the end is taken as it stands (LogCleanerManager#cleanableOffsets; docs/findings/checkpoint-above-a-truncation.md)'
- trace: compaction/records-never-mapped-after-truncation-without-compaction-repaired
  step: '7'
  message: 'first dirty offset: expected 0, got 2'
  reason: 'N8: a truncation lowers the checkpoint only while the policy contains compact (LogCleanerManager#maybeTruncateCheckpoint; docs/findings/checkpoint-above-a-truncation.md)'
- trace: compaction/regression/abort-entry-after-a-recovery-without-snapshots
  step: '6'
  message: 'aborted transactions: expected nothing, got p 0..1 (last stable offset 2)'
  reason: Before 4.4 the cleaner keeps the empty batch before its upper bound (KAFKA-20452), so recovery still finds the transaction.
- trace: compaction/regression/checkpoint-list-forgets-truncated-rounds
  step: '11'
  message: 'log: expected [1..1: 1 k=(null)], got [1..1 horizon 5200: 1 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/regression/cleared-horizon-adds-no-byte
  step: '3'
  message: 'segments: expected 0, got 0 1'
  reason: 'N6: Kafka keeps a client''s delete horizon, which makes the batch larger (docs/findings/horizon-of-a-client.md)'
- trace: compaction/regression/kafka-15591-second-batch-arrives-first-repaired
  step: '1'
  message: 'answer: expected error OUT_OF_ORDER_SEQUENCE_NUMBER, got offsets 0 to 0'
  reason: A log that never held a record accepts any first sequence number. Kafka 4.5 fixes this (KAFKA-15591).
- trace: compaction/regression/last-stable-offset-after-a-truncation-repaired
  step: '7'
  message: 'last stable offset: expected 2, got 0'
  reason: A truncation above the high watermark counts completed transactions as unreplicated again (UnifiedLog#truncateTo).
- trace: compaction/regression/last-stable-offset-below-the-log-start-repaired
  step: '4'
  message: 'last stable offset: expected 2, got 1'
  reason: The last stable offset moves to the base of the batch that contains the log start (UnifiedLog#maybeConvertToOffsetMetadata).
- trace: compaction/regression/look-up-by-time-below-the-log-start-repaired
  step: '7'
  message: 'answer: expected offset 1, timestamp 5000, got no answer'
  reason: A look-up by time searches only one segment (docs/findings/look-up-by-time-after-an-empty-segment.md).
- trace: compaction/regression/read-moves-the-high-watermark-across-a-gap-repaired
  step: '7'
  message: 'last stable offset: expected 0, got 1'
  reason: A read moves the high watermark to the base of the next batch (UnifiedLog#fetchHighWatermarkMetadata).
- trace: compaction/regression/record-header-waits-for-the-whole-batch
  step: '10'
  message: 'answer: expected 0 k=(null), 1 x=v, 2 y=v, got 1 x=v, 2 y=v'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/reopened-transaction-deletes-a-committed-record-repaired
  step: '8'
  message: 'producers: expected p: epoch 1, last data -1, last sequence -1, got p: epoch 0, last data 0, last sequence 0'
  reason: A truncation skips the replay of the producer state if the log had no producers (docs/findings/reopened-transaction.md).
- trace: compaction/row/2.4-a-gap-at-a-segments-end-is-skipped
  step: '7'
  message: 'log: expected [0..0: 0 k=v] [1..1: 1 k=v1] [3..3 of p transactional ABORT], got [0..0: 0 k=v] [1..1: 1 k=v1] [2..2 of p transactional] [3..3 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/row/2.5-segments-are-merged
  step: '5'
  message: 'log: expected [1..1 of p transactional ABORT], got [0..0 of p transactional] [1..1 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/row/2.7-a-truncation-lowers-the-checkpoint
  step: '5'
  message: 'first dirty offset: expected 0, got 1'
  reason: 'N8: a start that has lost the end of the log lowers no checkpoint; one that is not above the end is taken as it stands (LogCleanerManager#cleanableOffsets; docs/findings/checkpoint-above-a-truncation.md)'
- trace: compaction/row/2.8-a-crash-old-segments-come-back
  step: '9'
  message: 'log: expected [0..0: 0 k=v] [1..1 of p transactional: 1 k=v1] [2..2 of p transactional ABORT], got [0..0: 0 k=v] [1..1 of p transactional] [2..2 of p transactional ABORT]; segments: expected 0 1 2, got 0 2'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/row/3.2-a-marker-goes-and-that-of-an-earlier-transaction-stays
  step: '7'
  message: 'log: expected [0..0 of p transactional: 0 k=v] [1..1 of p transactional COMMIT] [3..3 of p transactional ABORT], got [0..0 of p transactional: 0 k=v] [1..1 of p transactional COMMIT] [2..2 of p transactional] [3..3 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/row/4.1-the-age-of-the-file-keeps-it
  step: '4'
  message: 'log: expected [0..0: 0 k=(null)], got [0..0 horizon 5050: 0 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/row/b5-a-tombstone-without-a-horizon
  step: '4'
  message: 'log: expected [0..0: 0 k=(null)], got [0..0 horizon 5050: 0 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/row/c-the-batch-is-stamped-some-records-retained
  step: '5'
  message: 'log: expected [0..1: 0 k=v, 1 x=(null)] [2..2: 2 k=v2], got [0..1 horizon 5100: 0 k=v, 1 x=(null)] [2..2: 2 k=v2]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/filtered-twice/s1/repaired
  step: '7'
  message: 'log: expected [0..0 of p transactional: 0 k=v] [1..1 of p transactional COMMIT] [3..3 of p transactional ABORT], got [0..0 of p transactional: 0 k=v] [1..1 of p transactional COMMIT] [2..2 of p transactional] [3..3 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/slip/gap-not-skipped/l5/repaired
  step: '10'
  message: 'log: expected [0..0: 0 k=v] [2..2: 2 k=v2], got [0..0: 0 k=v] [1..1] [2..2: 2 k=v2]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/slip/horizon-renewed/s5/repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1], got [0..0 horizon 5100: 0 k=(null)] [1..1: 1 x=1]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/old-files-deleted-last-first/s15/repaired
  step: '11'
  message: 'log: expected [2..2: 2 k=(null)] [3..3: 3 k=v3], got [2..2] [3..3: 3 k=v3]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/slip/old-files-deleted-last-first/s2/repaired
  step: '11'
  message: 'log: expected [2..2: 2 k=(null)] [3..3: 3 x=3], got [2..2] [3..3: 3 x=3]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/slip/old-files-deleted-last-first/s7/repaired
  step: '6'
  message: 'log: expected [0..0: 0 k=(null)], got [0..0]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/slip/stays-at-the-horizon/l2/repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1], got [0..0 horizon 5050: 0 k=(null)] [1..1: 1 x=1]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/tombstones-dropped-at-once/s3/repaired
  step: '6'
  message: 'log: expected [1..1: 1 k=(null)], got [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/tombstones-dropped-at-once/s3-whole/repaired
  step: '6'
  message: 'log: expected [1..1: 1 k=(null)], got [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/tombstones-dropped-at-once/s7/repaired
  step: '4'
  message: 'log: expected [0..0: 0 k=(null)], got [0..0 horizon 5100: 0 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/tombstones-not-mapped/s13/repaired
  step: '5'
  message: 'log: expected [1..1: 1 k=(null)], got [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/stale-entries-repaired-and-stamped-early-repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=v] [1..1: 1 k=(null)], got [0..0: 0 k=v] [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/superseded-value-stays-after-aborted-round-repaired
  step: '19'
  message: 'answer: expected from 2, bound 5, cleaned to 5, keys mapped: 1, got from 2, bound 5, cleaned to 5, keys mapped: 0; log: expected [1..1 of p transactional ABORT horizon 5100] [3..3 of p transactional: 3 k=v3] [4..4 of p transactional COMMIT], got [1..1 of p transactional ABORT horizon 5100] [2..2 of p transactional: 2 k=v2] [3..3 of p transactional: 3 k=v3] [4..4 of p transactional COMMIT]'
  reason: 'N2: an aborted transaction from below the first dirty offset hides later records (docs/findings/stale-abort-entry.md)'
- trace: compaction/superseded-value-stays-after-crash-repaired
  step: '19'
  message: 'answer: expected from 2, bound 5, cleaned to 5, keys mapped: 1, got from 2, bound 5, cleaned to 5, keys mapped: 0; log: expected [1..1 of p transactional ABORT horizon 5100] [3..3 of p transactional: 3 k=v3] [4..4 of p transactional COMMIT], got [1..1 of p transactional ABORT horizon 5100] [2..2 of p transactional: 2 k=v2] [3..3 of p transactional: 3 k=v3] [4..4 of p transactional COMMIT]'
  reason: 'N2: an aborted transaction from below the first dirty offset hides later records (docs/findings/stale-abort-entry.md)'
- trace: compaction/superseded-value-stays-after-partial-round-repaired
  step: '9'
  message: 'answer: expected from 3, bound 5, cleaned to 5, keys mapped: 1, got from 3, bound 5, cleaned to 5, keys mapped: 0; log: expected [2..2 of p transactional ABORT horizon 5100] [3..3 of p transactional: 3 k=v3] [4..4 of p transactional COMMIT], got [0..0: 0 k=v] [2..2 of p transactional ABORT horizon 5100] [3..3 of p transactional: 3 k=v3] [4..4 of p transactional COMMIT]'
  reason: 'N2: an aborted transaction from below the first dirty offset hides later records (docs/findings/stale-abort-entry.md)'
- trace: compaction/tombstone-stamped-above-the-mapped-part-repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=v] [1..1: 1 k=(null)], got [0..0: 0 k=v] [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/tombstone-with-a-clients-horizon-goes-at-once-repaired
  step: '4'
  message: 'log: expected [0..0: 0 k=(null)], got [0..0]'
  reason: 'N6: a horizon that a client wrote is kept (docs/findings/horizon-of-a-client.md)'
- trace: compaction/tombstones-only-marker-never-goes-repaired
  step: '5'
  message: 'log: expected [1..1 of p transactional ABORT], got [0..0 of p transactional] [1..1 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: consumer/clean-elections/kip-320/violates-p5-zombie-twin
  step: '8'
  message: 'answer: expected no answer, got records 1:r0-1/e0; state of the consumer: expected fetches, at 1, behind epoch 0, leader B, leader epoch 1, got fetches, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)'
- trace: consumer/late-fetch/kip-320/violates-p5-alo-twin
  step: '10'
  message: 'answer: expected no answer, got records 1:r0-1/e0; state of the consumer: expected fetches, at 1, behind epoch 0, leader B, leader epoch 1, got fetches, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)'
- trace: consumer/late-fetch/kip-320/violates-p5-told-twin
  step: '10'
  message: 'answer: expected no answer, got records 1:r0-1/e0; state of the consumer: expected fetches, at 1, behind epoch 0, leader B, leader epoch 1, got fetches, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)'
- trace: consumer/late-fetch/kip-320/violates-p5-zombie-twin
  step: '8'
  message: 'answer: expected no answer, got records 1:r0-1/e0; state of the consumer: expected fetches, at 1, behind epoch 0, leader B, leader epoch 1, got fetches, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)'
- trace: consumer/late-out-of-range/kip-320/violates-p5-range-twin
  step: '9'
  message: 'sends: expected nothing, got to C: ListOffsets: earliest, leader epoch 1; state of the consumer: expected fetches, at 2, behind epoch 0, leader C, leader epoch 1, got waits for an offset to reset to'
  reason: A late error from a former preferred replica resets the position (docs/findings/late-out-of-range.md).
- trace: consumer/lost-suffix/kip-320/violates-p5-told-twin
  step: '11'
  message: 'answer: expected no answer, got records 2:r0-2/e0; state of the consumer: expected fetches, at 2, behind epoch 1, leader B, leader epoch 1, got fetches, at 3, behind epoch 0, leader B, leader epoch 1'
  reason: 'an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)'
- trace: consumer/lost-suffix-no-policy/kip-320/violates-p5-told-twin
  step: '13'
  message: 'answer: expected no answer, got records 2:r0-2/e0; state of the consumer: expected fetches, at 2, behind epoch 1, leader B, leader epoch 1, got fetches, at 3, behind epoch 0, leader B, leader epoch 1'
  reason: 'an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)'
- trace: consumer/replaced-record/franz-go/violates-p5-told-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 2, got to A: fetch at 2, leader epoch 2; state of the consumer: expected waits for an offset to reset to, got fetches, at 2, behind epoch 1, leader A, leader epoch 2'
  reason: 'the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)'
- trace: consumer/replaced-record/kip-320/violates-p5-alo-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 2, got to A: fetch at 2, leader epoch 2; state of the consumer: expected waits for an offset to reset to, got fetches, at 2, behind epoch 1, leader A, leader epoch 2'
  reason: 'the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)'
- trace: consumer/replaced-record/kip-320/violates-p5-told-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 2, got to A: fetch at 2, leader epoch 2; state of the consumer: expected waits for an offset to reset to, got fetches, at 2, behind epoch 1, leader A, leader epoch 2'
  reason: 'the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)'
- trace: consumer/replaced-record/librdkafka/violates-p5-told-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 2, got to A: fetch at 2, leader epoch 2; state of the consumer: expected waits for an offset to reset to, got fetches, at 2, behind epoch 1, leader A, leader epoch 2'
  reason: 'the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)'
- trace: consumer/replaced-record-no-policy/kip-320/violates-p5-told-twin
  step: '11'
  message: 'answer: expected LogTruncationException at 2, not known where, got no answer; sends: expected nothing, got to A: fetch at 2, leader epoch 2; state of the consumer: expected validates, at 2, behind epoch 1, leader A, leader epoch 2, got fetches, at 2, behind epoch 1, leader A, leader epoch 2'
  reason: 'the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)'
- trace: consumer/replaced-record-no-policy/strict/2-the-application-seeks-to-an-edge
  step: '11'
  message: 'answer: expected LogTruncationException at 2, not known where, got no answer; sends: expected nothing, got to A: fetch at 2, leader epoch 2; state of the consumer: expected validates, at 2, behind epoch 1, leader A, leader epoch 2, got fetches, at 2, behind epoch 1, leader A, leader epoch 2'
  reason: 'the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)'
- trace: consumer/topic-created-anew/franz-go/violates-p5-java-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: OffsetForLeaderEpoch: epoch 1, leader epoch 0; state of the consumer: expected waits for an offset to reset to, got validates, at 3, behind epoch 1, leader A, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/topic-created-anew/franz-go/violates-p5-told-twin
  step: '10'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 1, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 1; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/topic-created-anew/kip-320/violates-p5-alo-twin
  step: '5'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 0; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/topic-created-anew/kip-320/violates-p5-calm-twin
  step: '6'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 1, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 1; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/topic-created-anew/kip-320/violates-p5-told-twin
  step: '8'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 0; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/topic-created-anew/leader-epoch-alone/violates-p5-alo-twin
  step: '5'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 0; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/topic-created-anew/leader-epoch-alone/violates-p5-zombie-twin
  step: '7'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got nothing; state of the consumer: expected waits for an offset to reset to, got fetches, at 2, behind epoch 0, leader A, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/topic-created-anew/strict/8-metadata-of-another-topic-is-accepted
  step: '4'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 2, leader epoch 0, topic id 2; state of the consumer: expected waits for an offset to reset to, got fetches, at 2, behind epoch 0, leader A, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: fencing/late-commit-after-second-revocation-refused
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/late-commit-after-second-revocation-under-a-revocation-epoch-refused
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/late-commit-after-second-revocation-under-the-strict-check-refused
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/late-commit-after-smaller-subscription-refused
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-smaller-subscription.md
- trace: fencing/late-transactional-commit-after-second-revocation-refused
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got staged t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/regression/classic-group-upgraded-then-compacted
  step: '1'
  message: 'outcome: expected epoch 2, target of epoch 2, stable; a: epoch 2, stable, owns t-0@2; committed nothing; staged nothing, got error UNKNOWN_SERVER_ERROR'
  reason: A consumer group's record after a classic group's record fails the load (KAFKA-21117).
- trace: fencing/regression/classic-records-compacted-otherwise
  step: '1'
  message: 'outcome: expected not reported; committed nothing; staged nothing, got error UNKNOWN_SERVER_ERROR'
  reason: A consumer group's record after a classic group's record fails the load (KAFKA-21117).
- trace: fencing/regression/classic-records-in-the-offsets-log
  step: '1'
  message: 'outcome: expected not reported; committed nothing; staged nothing, got error UNKNOWN_SERVER_ERROR'
  reason: A consumer group's record after a classic group's record fails the load (KAFKA-21117).
- trace: fencing/row/3.3-row-5-the-member-epoch-of-a-partition-that-another-member-owns
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/row/3.3-row-5-the-member-epoch-of-a-partition-that-the-member-does-not-own
  step: '5'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/row/3.4-a-marker-of-a-producer-that-staged-nothing
  step: '4'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got error ILLEGAL_GENERATION'
  reason: A transactional commit says STALE_MEMBER_EPOCH, and GROUP_ID_NOT_FOUND, from 4.4 on (KIP-1319); before, ILLEGAL_GENERATION.
  link: docs/protocols/fencing.md
- trace: fencing/slip/commit-without-ownership/s3-refused
  step: '1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/slip/retry-without-listener/s3-refused
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/slip/retry-without-listener/s4-under-the-oracle
  step: '5'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/static/static-member-repeats-its-join
  step: '3'
  message: 'answer: expected epoch 2, assigned t-0, got error UNRELEASED_INSTANCE_ID'
  reason: 'H5: a static member cannot repeat its own join (GroupMetadataManager#throwIfInstanceIdIsUnreleased).'
- trace: replication/acknowledged-record-lost-after-skipped-epoch-twin
  step: '12'
  message: 'completes f3: expected nothing, got to C: fetch reply: error FENCED_LEADER_EPOCH; completes w1: expected nothing, got acknowledged at 0; state of B: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {B, C}, remote ends {A: -1, C: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {B, C}, remote ends {A: 0, C: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/empty-epochs/cache-not-cleaned/violates-p7b-twin
  step: '4'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {A, B}, remote ends {B: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/empty-epochs/proposal-kept/1.3-end-offset-the-floor-of-an-epoch-that-is-not-known
  step: '4'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {A, B}, remote ends {B: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/empty-epochs/proposal-kept/4.2-a-leader-is-elected-again-past-an-epoch
  step: '3'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {A, B}, remote ends {B: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/expected-epoch/kip-320-first-try/violates-p1c-twin
  step: '9'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, C}, remote ends {B: -1, C: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, C}, remote ends {B: 0, C: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/fast-fail-over/kip-101/violates-p1c-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/fast-fail-over/kip-101/violates-p2a-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/fast-fail-over/kip-101/violates-p3-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/fast-fail-over/kip-279/violates-p3-exactly-twin
  step: '5'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log empty, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e2 from 0}, fetcher not failed, got leads epoch 2, partition epoch 2, log empty, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e2 from 0}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/fast-fail-over/kip-320-below-ibp-2.0/violates-p1c-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/fast-fail-over/kip-320-below-ibp-2.0/violates-p2a-twin
  step: '7'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0 1:r1/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 2}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0 1:r1/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 2}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/fast-fail-over/kip-320-below-ibp-2.0/violates-p2b-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/fast-fail-over/kip-320-below-ibp-2.0/violates-p3-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/known-record/kafka-4.4/violates-p1c-twin
  step: '11'
  message: 'completes w2: expected nothing, got acknowledged at 1; state of A: expected leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 1, ISR {A}, proposed ISR {A, B}, remote ends {B: 1}, epochs {e0 from 0}, fetcher not failed, got leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 2, ISR {A}, remote ends {B: 1}, epochs {e0 from 0}, fetcher not failed'
  reason: a record that the leader knows already drops its proposal (docs/findings/proposal-dropped.md)
- trace: replication/known-record/kafka-4.4/violates-p4b-twin
  step: '11'
  message: 'completes w2: expected nothing, got acknowledged at 1; state of A: expected leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 1, ISR {A}, proposed ISR {A, B}, remote ends {B: 1}, epochs {e0 from 0}, fetcher not failed, got leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 2, ISR {A}, remote ends {B: 1}, epochs {e0 from 0}, fetcher not failed'
  reason: a record that the leader knows already drops its proposal (docs/findings/proposal-dropped.md)
- trace: replication/late-diverging-answer/kafka-4.0/violates-p1c-twin
  step: '16'
  message: 'state of C: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B, C}, remote ends {A: -1, B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B, C}, remote ends {A: 0, B: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/late-diverging-answer/kafka-4.0/violates-p4b-twin
  step: '16'
  message: 'state of C: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B, C}, remote ends {A: -1, B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B, C}, remote ends {A: 0, B: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/lost-message/proposal-kept/1.3-assign-a-later-epoch-replaces-an-empty-one
  step: '3'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log empty, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e2 from 0}, fetcher not failed, got leads epoch 2, partition epoch 2, log empty, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e2 from 0}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/lost-message-in-an-old-format/proposal-kept/violates-p7b-twin
  step: '4'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log empty, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e2 from 0}, fetcher not failed, got leads epoch 2, partition epoch 2, log empty, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e2 from 0}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/maximal-set/proposal-kept/4.2-a-record-that-is-known-leaves-the-proposal
  step: '7'
  message: 'state of A: expected leads epoch 0, partition epoch 1, log 0:r0/e0, high watermark 0, ISR {A, B}, proposed ISR {A}, remote ends {B: 0}, epochs {e0 from 0}, fetcher not failed, got leads epoch 0, partition epoch 1, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0}, fetcher not failed'
  reason: a record that the leader knows already drops its proposal (docs/findings/proposal-dropped.md)
- trace: replication/move-in-an-empty-epoch/kafka-4.4/violates-p7b-twin
  step: '6'
  message: 'state of B: expected leads epoch 1, partition epoch 1, log empty, high watermark 0, ISR {A, B}, remote ends {A: -1}, epochs {e1 from 0}, fetcher not failed, got leads epoch 1, partition epoch 1, log empty, high watermark 0, ISR {A, B}, remote ends {A: -1}, epochs {}, fetcher not failed'
  reason: 'KAFKA-15608: a move to another log directory loses a leader epoch that has no records yet.'
- trace: replication/old-broker-fast-fail-over/kip-320-below-ibp-2.0/violates-p1c-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/old-broker-fast-fail-over/kip-320-below-ibp-2.0/violates-p2a-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/old-broker-fast-fail-over/kip-320-below-ibp-2.0/violates-p3-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/protocol-raised-at-a-fast-fail-over/kip-320-below-ibp-2.0/violates-p1c-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/protocol-raised-at-a-fast-fail-over/kip-320-below-ibp-2.0/violates-p2a-twin
  step: '7'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0 1:r1/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 2}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0 1:r1/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 2}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/protocol-raised-at-a-fast-fail-over/kip-320-below-ibp-2.0/violates-p2b-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/protocol-raised-at-a-fast-fail-over/kip-320-below-ibp-2.0/violates-p3-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/several-elections/one-round/violates-p1a-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/several-elections/one-round/violates-p1b-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/several-elections/one-round/violates-p1c-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/several-elections/one-round/violates-p1d-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/several-elections/one-round/violates-p2a-twin
  step: '7'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/several-elections/one-round/violates-p2b-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/several-elections/one-round/violates-p3-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/several-elections/one-round/violates-p4e-twin
  step: '6'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/skipped-epoch/kafka-4.4/violates-p1c-twin
  step: '12'
  message: 'completes f3: expected nothing, got to C: fetch reply: error FENCED_LEADER_EPOCH; completes w1: expected nothing, got acknowledged at 0; state of B: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {B, C}, remote ends {A: -1, C: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {B, C}, remote ends {A: 0, C: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/skipped-epoch/proposal-kept/4.5-no-expansion-below-the-start-of-the-epoch
  step: '5'
  message: 'state of B: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {B, C}, remote ends {A: -1, C: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {B, C}, remote ends {A: 0, C: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/skipped-epoch-then-failure/kafka-4.4/violates-p1d-twin
  step: '12'
  message: 'completes f3: expected nothing, got to C: fetch reply: error FENCED_LEADER_EPOCH; completes w1: expected nothing, got acknowledged at 0; state of B: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {B, C}, remote ends {A: -1, C: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {B, C}, remote ends {A: 0, C: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: compaction/finding-n1-early-stamp-repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=v] [1..1: 1 k=(null)], got [0..0: 0 k=v] [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N1: a tombstone above what the round has mapped is stamped all the same (MemoryRecords#filterTo).'
  link: docs/protocols/compaction.md
- trace: compaction/finding-n2-stale-abort-entry-repaired
  step: '11'
  message: 'answer: expected from 3, bound 5, cleaned to 5, keys mapped: 1, got from 3, bound 5, cleaned to 5, keys mapped: 0'
  reason: 'N2: while the map is built, the aborted transactions of the whole segment count, also those that ended below the first dirty offset (Cleaner#buildOffsetMap).'
  link: docs/protocols/compaction.md
- trace: compaction/finding-n3-length-of-the-round-repaired
  step: '9'
  message: 'log: expected [1..1: 1 k=(null)], got [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N3: the horizon is counted from the start of the round that drops the value (Cleaner#doClean).'
  link: docs/protocols/compaction.md
- trace: compaction/finding-n5-epoch-of-an-emptied-marker-repaired
  step: '17'
  message: 'producers: expected 7: epoch 4, last data -1, last sequence -1, got 7: epoch -1, last data -1, last sequence -1'
  reason: 'N5: the epoch in an emptied marker is not learnt when the log is replayed (ProducerAppendInfo#append).'
  link: docs/protocols/compaction.md
- trace: compaction/finding-n6-horizon-of-a-client-repaired
  step: '2'
  message: 'log: expected [0..0: 0 k=v] [1..1: 1 k=(null)], got [0..0: 0 k=v] [1..1 horizon 5: 1 k=(null)]'
  reason: 'N6: a horizon that a client has set is kept (LogValidator).'
  link: docs/protocols/compaction.md
- trace: compaction/finding-n8-checkpoint-above-a-truncation-repaired
  step: '15'
  message: 'answer: expected from 0, bound 4, cleaned to 4, keys mapped: 3, got from 3, bound 4, cleaned to 4, keys mapped: 1'
  reason: 'N8: a truncation lowers the checkpoint only while the policy contains compact (LogCleanerManager#maybeTruncateCheckpoint).'
  link: docs/protocols/compaction.md
- trace: consumer/fetch-reply/row-2-strict
  step: '1'
  message: 'outcome: expected ignores, got hands out'
  reason: an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)
- trace: consumer/s15/replaced-record-reset-earliest
  step: '4'
  message: 'sends l1: expected to L: ListOffsets: earliest, leader epoch 4, got to L: fetch at 3, leader epoch 4; state of the consumer: expected waits for an offset to reset to, got fetches, at 3, behind epoch 3, leader L, leader epoch 4'
  reason: the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)
- trace: consumer/s15/replaced-record-reset-latest
  step: '4'
  message: 'sends l1: expected to L: ListOffsets: latest, leader epoch 4, got to L: fetch at 3, leader epoch 4; state of the consumer: expected waits for an offset to reset to, got fetches, at 3, behind epoch 3, leader L, leader epoch 4'
  reason: the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)
- trace: consumer/s15/replaced-record-seen
  step: '4'
  message: 'answer: expected LogTruncationException at 3, not known where, got no answer; sends: expected nothing, got to L: fetch at 3, leader epoch 4; state of the consumer: expected validates, at 3, behind epoch 3, leader L, leader epoch 4, got fetches, at 3, behind epoch 3, leader L, leader epoch 4'
  reason: the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)
- trace: consumer/s16/late-answer-not-taken
  step: '8'
  message: 'answer: expected no answer, got records 2:m2/e3; state of the consumer: expected fetches, at 2, behind epoch 1, leader L, leader epoch 4, got fetches, at 3, behind epoch 3, leader L, leader epoch 4'
  reason: an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)
- trace: consumer/seek/epoch-newer-than-the-metadata
  step: '3'
  message: 'state of the consumer: expected validates, at 3, behind epoch 2, leader epoch 2, got validates, at 3, behind epoch 2, leader A, leader epoch 1'
  reason: the classic consumer reads the leader before it raises the last epoch seen (ClassicKafkaConsumer#seek; docs/findings/committed-epoch-before-metadata.md)
- trace: consumer/topic/created-anew-is-told
  step: '6'
  message: 'answer: expected LogTruncationException at 3, not known where, got no answer; sends: expected nothing, got to A: fetch at 3, leader epoch 0, topic id 2'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/topic/created-anew-resets
  step: '6'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 3, leader epoch 0, topic id 2; state of the consumer: expected waits for an offset to reset to, got fetches, at 3, behind epoch 0, leader A, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/protocols/consumers.md 8)'
- trace: consumer/validation-reply/row-6-strict-at-the-position
  step: '1'
  message: 'outcome: expected throws LogTruncationException, not known where, got fetches'
  reason: the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)
- trace: consumer/validation-reply/row-6-strict-earliest
  step: '1'
  message: 'outcome: expected resets, got fetches'
  reason: the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)
- trace: consumer/validation-reply/row-6-strict-none
  step: '1'
  message: 'outcome: expected throws LogTruncationException, not known where, got fetches'
  reason: the epoch of the answer is not held against the one that was asked for (SubscriptionState#maybeCompleteValidation; docs/findings/replaced-record.md)
- trace: fencing/commit/no-group-transactional-version-6
  step: '1'
  message: 'answer: expected error GROUP_ID_NOT_FOUND, got error ILLEGAL_GENERATION'
  harms:
    the result of txn_commit is wrong: 1=7956b5f3
  reason: A transactional commit says STALE_MEMBER_EPOCH, and GROUP_ID_NOT_FOUND, from 4.4 on (KIP-1319); before, ILLEGAL_GENERATION.
  link: docs/protocols/fencing.md
- trace: fencing/commit/stamped-anew-is-refused
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1; committed: expected t-1 = 100, got t-1 = 50'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/commit-check/equal-epoch-not-owned-refused-transactional
  step: '1'
  message: 'outcome: expected error ILLEGAL_GENERATION, got accepted for t-9'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/commit-check/equal-epoch-not-owned-refused
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-9'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/commit-check/equal-epoch-one-not-owned-refused
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0 t-9'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/commit-check/newer-epoch-transactional-version-6
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got error ILLEGAL_GENERATION'
  reason: A transactional commit says STALE_MEMBER_EPOCH, and GROUP_ID_NOT_FOUND, from 4.4 on (KIP-1319); before, ILLEGAL_GENERATION.
  link: docs/protocols/fencing.md
- trace: fencing/commit-check/older-epoch-transactional-version-6
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got error ILLEGAL_GENERATION'
  reason: A transactional commit says STALE_MEMBER_EPOCH, and GROUP_ID_NOT_FOUND, from 4.4 on (KIP-1319); before, ILLEGAL_GENERATION.
  link: docs/protocols/fencing.md
- trace: fencing/regression/slow-handler-commits-with-the-newest-epoch
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1; committed: expected t-1 = 3, got t-1 = 2'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: fencing/transaction/errors-of-version-6
  step: '4'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got error ILLEGAL_GENERATION'
  harms:
    the result of txn_commit is wrong: 4=03d75d4c
  reason: A transactional commit says STALE_MEMBER_EPOCH, and GROUP_ID_NOT_FOUND, from 4.4 on (KIP-1319); before, ILLEGAL_GENERATION.
  link: docs/protocols/fencing.md
- trace: replication/finding-known-record-keeps-proposal
  step: '16'
  message: 'state of A: expected leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 2, ISR {A, C}, proposed ISR {A, B, C}, remote ends {B: 2, C: 2}, got leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 2, ISR {A, C}, remote ends {B: 2, C: 2}'
  reason: a record that the leader knows already drops its proposal (docs/findings/proposal-dropped.md)
- trace: consumer/topic/late-records-of-another-topic
  step: '5'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 2, leader epoch 0, topic id 2'
  reason: 'a position outlives its topic (docs/protocols/consumers.md 8)'
- trace: replication/disk-away/proposal-kept/2.10-a-future-replica-takes-the-current-ones-place
  step: '3'
  message: 'state of B: expected leads epoch 0, partition epoch 0, log empty, high watermark 0, ISR {A, B}, remote ends {A: 0}, epochs {e0 from 0}, fetcher not failed, got leads epoch 0, partition epoch 0, log empty, high watermark 0, ISR {A, B}, remote ends {A: 0}, epochs {}, fetcher not failed'
  reason: 'KAFKA-15608: a move to another log directory loses a leader epoch that has no records yet.'
- trace: replication/epoch-that-the-current-replica-lost/future-replica-asks-once/violates-p1c-twin
  step: '10'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/epoch-that-the-current-replica-lost/future-replica-asks-once/violates-p2a-twin
  step: '10'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/epoch-that-the-current-replica-lost/future-replica-asks-once/violates-p2b-twin
  step: '10'
  message: 'state of A: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 0, ISR {A, B}, remote ends {B: 0}, epochs {e0 from 0, e2 from 1}, fetcher not failed'
  reason: 'S14: a leader that is elected again past an epoch keeps what it remembers of the followers (docs/findings/lost-ack.md)'
- trace: replication/regression/kafka-15608-empty-epoch-after-a-move
  step: '3'
  message: 'state of A: expected leads epoch 1, log 0:r0/e0, high watermark 1, ISR {A}, remote ends {}, epochs {e0 from 0, e1 from 1}, got leads epoch 1, log 0:r0/e0, high watermark 1, ISR {A}, remote ends {}, epochs {e0 from 0}'
  reason: 'KAFKA-15608: a move to another log directory loses a leader epoch that has no records yet.'
- trace: replication/stale-future-replica/kafka-4.4/violates-p1d-twin
  step: '6'
  message: 'state of B: expected leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {A, B}, remote ends {A: -1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, future replica empty, its high watermark 0, got leads epoch 2, partition epoch 2, log 0:r0/e0, high watermark 1, ISR {A, B}, remote ends {A: 1}, epochs {e0 from 0, e2 from 1}, fetcher not failed, future replica empty, its high watermark 0'
  reason: A leader that skipped an epoch keeps its follower positions (docs/findings/lost-ack.md).
- trace: replication/controller/model/finding/deleted-topic-blocks-heartbeat-twin
  step: '7'
  message: 'answer: expected no partition, fenced {B, C}, got error UNKNOWN_SERVER_ERROR'
  reason: Kafka lacks our fix (docs/findings/deleted-topic-blocks-heartbeat.md)
- trace: replication/controller/model/finding/deleted-topic-blocks-registration-twin
  step: '7'
  message: 'answer: expected no partition, fenced {B, C}, got error UNKNOWN_SERVER_ERROR'
  reason: Kafka lacks our fix (docs/findings/deleted-topic-blocks-registration.md)
- trace: replication/gaps/cleaner/header-copied
  step: '9'
  message: 'state of A: expected leads epoch 1, log 3:x3e1/e1, log start 0, log end 4, high watermark 4, ISR {A}, remote ends {B: 1}, epochs {e0 from 0, e1 from 1}, fetcher not failed, got leads epoch 1, log 3:x3e1/e1, log start 0, log end 4, high watermark 4, ISR {A}, remote ends {B: 2}, epochs {e0 from 0, e1 from 1}, fetcher not failed; state of B: expected follows epoch 1, log empty, log start 0, log end 2, high watermark 2, epochs {e1 from 0}, fetcher not failed, got follows epoch 1, log 3:x3e1/e1, log start 0, log end 4, high watermark 4, epochs {e1 from 2}, fetcher not failed'
  reason: Kafka lacks our fix (docs/findings/compaction-hides-divergence.md)
- trace: replication/gaps/compaction-hides-divergence-twin
  step: '13'
  message: 'state of B: expected leads epoch 1, log 0:x0e0/e0 2:y2e1/e1, log start 0, log end 3, high watermark 3, ISR {B}, remote ends {A: -1, C: 1}, epochs {e0 from 0, e1 from 1}, fetcher not failed, got leads epoch 1, log 0:x0e0/e0 2:y2e1/e1, log start 0, log end 3, high watermark 3, ISR {B}, remote ends {A: -1, C: 2}, epochs {e0 from 0, e1 from 1}, fetcher not failed; state of C: expected follows epoch 1, log 0:x0e0/e0, log start 0, log end 2, high watermark 2, epochs {e0 from 0, e1 from 1}, fetcher not failed, got follows epoch 1, log 0:x0e0/e0 2:y2e1/e1, log start 0, log end 3, high watermark 3, epochs {e0 from 0, e1 from 2}, fetcher not failed'
  reason: Kafka lacks our fix (docs/findings/compaction-hides-divergence.md)
- trace: replication/gaps/crash-forgets-log-start-twin
  step: '9'
  message: 'state of B: expected leads epoch 2, log empty, log start 1, log end 1, high watermark 1, ISR {B}, remote ends {A: -1}, epochs {e2 from 1}, fetcher not failed, got leads epoch 2, log 0:x0e1/e1, log start 0, log end 1, high watermark 1, ISR {B}, remote ends {A: -1}, epochs {e2 from 1}, fetcher not failed'
  reason: Kafka does not checkpoint a new log start offset at once (docs/protocols/gaps.md)
- trace: replication/gaps/deleted-records-rejoin-twin
  step: '6'
  message: 'state of A: expected leads epoch 0, log empty, log start 1, log end 1, high watermark 1, ISR {A}, remote ends {B: 1}, epochs {e0 from 1}, fetcher not failed, got leads epoch 0, log empty, log start 1, log end 1, high watermark 1, ISR {A, B}, remote ends {B: 1}, epochs {e0 from 1}, fetcher not failed'
  reason: Kafka lacks our fix (docs/findings/deleted-records-rejoin.md)
- trace: replication/gaps/log-start-hides-divergence-twin
  step: '7'
  message: 'state of A: expected follows epoch 1, log empty, log start 1, log end 1, high watermark 1, epochs {}, fetcher not failed, got follows epoch 1, log empty, log start 1, log end 1, high watermark 1, epochs {e0 from 1}, fetcher not failed; state of B: expected leads epoch 1, log empty, log start 1, log end 1, high watermark 1, ISR {B}, remote ends {A: 1}, epochs {e1 from 1}, fetcher not failed, got leads epoch 1, log empty, log start 1, log end 1, high watermark 1, ISR {A, B}, remote ends {A: 1}, epochs {e1 from 1}, fetcher not failed'
  reason: Kafka lacks our fix (docs/findings/log-start-hides-divergence.md)
- trace: replication/gaps/log-start-stops-follower-twin
  step: '7'
  message: 'state of A: expected follows epoch 1, log 1:x1e1/e1, log start 1, log end 2, high watermark 2, epochs {e1 from 1}, fetcher not failed, got follows epoch 1, log 0:x0e0/e0, log start 0, log end 1, high watermark 0, epochs {e0 from 0}, fetcher failed'
  reason: Kafka lacks our fix (docs/findings/log-start-hides-divergence.md)
- trace: replication/gaps/mutant/log-start-ignored-twin
  step: '6'
  message: 'state of A: expected leads epoch 0, log empty, log start 1, log end 1, high watermark 1, ISR {A}, remote ends {B: 1}, epochs {e0 from 1}, fetcher not failed, got leads epoch 0, log empty, log start 1, log end 1, high watermark 1, ISR {A, B}, remote ends {B: 1}, epochs {e0 from 1}, fetcher not failed'
  reason: Kafka lacks our fix (docs/findings/deleted-records-rejoin.md)
- trace: replication/gaps/watermark-below-log-start-twin
  step: '11'
  message: 'state of A: expected leads epoch 2, log 1:x1e0/e0 2:x2e1/e1, log start 1, log end 3, high watermark 1, ISR {A, B, C}, remote ends {B: -1, C: -1}, epochs {e0 from 1, e1 from 2, e2 from 3}, fetcher not failed, got leads epoch 2, log 1:x1e0/e0 2:x2e1/e1, log start 1, log end 3, high watermark 0, ISR {A, B, C}, remote ends {B: -1, C: -1}, epochs {e0 from 1, e1 from 2, e2 from 3}, fetcher not failed'
  reason: Kafka lacks our fix (docs/findings/watermark-below-log-start.md)
- trace: replication/tiering/finding-bootstrap-drops-producers-repaired
  step: '1'
  message: 'tiered storage of B: expected log end 1, epochs {e0 from 0}, producers {1 at sequence 0}, open transactions {1 from 0}, got log end 1, epochs {e0 from 0}, producers {}, open transactions {}'
  reason: Kafka lacks our fix (docs/findings/bootstrap-drops-producers.md)
- trace: replication/tiering/finding-interrupted-bootstrap-repaired
  step: '1'
  message: 'tiered storage of B: expected log end 0, epochs {}, producers {}, open transactions {}, got log end 2, epochs {}, producers {}, open transactions {}'
  reason: Kafka lacks our fix (docs/findings/interrupted-bootstrap.md)
- trace: replication/tiering/finding-late-upload-repaired
  step: '6'
  message: 'answer: expected records 1:r1/e0, got error OFFSET_OUT_OF_RANGE'
  reason: Kafka lacks our fix (docs/findings/late-upload.md)
- trace: replication/tiering/finding-tiering-enabled-again-repaired
  step: '1'
  message: 'tiered storage of A: expected highest remote offset -1, epochs {e0 from 0}, producers {}, open transactions {}, remote segments [], got highest remote offset 1, epochs {e0 from 0}, producers {}, open transactions {}, remote segments []'
  reason: Kafka lacks our fix (docs/findings/tiering-enabled-again.md)
- trace: replication/tiering/finding-unclean-remote-read-repaired
  step: '5'
  message: 'answer: expected records 0:r0/e0, got records 0:r0/e0 1:r1/e0'
  reason: Kafka lacks our fix (docs/findings/unclean-remote-read.md)
- trace: replication/tiering/model/bootstrap-drops-producers-twin
  step: '9'
  message: 'tiered storage of B: expected log start 0, local start 1, log end 1, high watermark 1, highest remote offset -1, segments [1], epochs {e0 from 0}, open transactions {1 from 0}, remote segments [0..0 copied], got log start 0, local start 1, log end 1, high watermark 1, highest remote offset -1, segments [1], epochs {e0 from 0}, open transactions {}, remote segments [0..0 copied]'
  reason: Kafka lacks our fix (docs/findings/bootstrap-drops-producers.md)
- trace: replication/tiering/model/empty-tier-stalls-follower-twin
  step: '5'
  message: 'tiered storage of B: expected log start 1, local start 1, log end 1, high watermark 1, highest remote offset -1, segments [1], epochs {}, open transactions {}, remote segments [], got log start 0, local start 0, log end 0, high watermark 0, highest remote offset -1, segments [0], epochs {}, open transactions {}, remote segments []'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#empty-tier-stalls-follower)
- trace: replication/tiering/model/follower-keeps-remote-range-twin
  step: '14'
  message: 'tiered storage of A: expected log start 0, local start 0, log end 1, high watermark 1, highest remote offset -1, segments [0, 1], epochs {e0 from 0}, open transactions {}, got log start 0, local start 0, log end 1, high watermark 1, highest remote offset 0, segments [0, 1], epochs {e0 from 0}, open transactions {}; tiered storage of B: expected log start 1, local start 1, log end 1, high watermark 1, highest remote offset -1, segments [1], epochs {e0 from 1}, open transactions {}, got log start 0, local start 1, log end 1, high watermark 1, highest remote offset 0, segments [1], epochs {e0 from 0}, open transactions {}'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#follower-keeps-remote-range)
- trace: replication/tiering/model/full-tier-stalls-follower-twin
  step: '8'
  message: 'tiered storage of B: expected log start 0, local start 1, log end 1, high watermark 1, highest remote offset -1, segments [1], epochs {e0 from 0}, open transactions {}, remote segments [0..0 copied], got log start 0, local start 0, log end 0, high watermark 0, highest remote offset -1, segments [0], epochs {}, open transactions {}, remote segments [0..0 copied]'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#full-tier-stalls-follower)
- trace: replication/tiering/model/interrupted-bootstrap-twin
  step: '8'
  message: 'tiered storage of B: expected log start 0, local start 0, log end 0, high watermark 0, highest remote offset -1, segments [0], epochs {}, open transactions {}, remote segments [0..0 copied], got log start 0, local start 1, log end 1, high watermark 1, highest remote offset -1, segments [1], epochs {}, open transactions {}, remote segments [0..0 copied]'
  reason: Kafka lacks our fix (docs/findings/interrupted-bootstrap.md)
- trace: replication/tiering/model/late-upload-twin
  step: '18'
  message: 'answer: expected records 1:record-1e0/e0, got error OFFSET_OUT_OF_RANGE'
  reason: Kafka lacks our fix (docs/findings/late-upload.md)
- trace: replication/tiering/model/returning-leader-trusts-uploads-twin
  step: '11'
  message: 'tiered storage of A: expected log start 0, local start 0, log end 1, high watermark 1, highest remote offset -1, segments [0, 1], epochs {e0 from 0, e2 from 1}, open transactions {}, remote segments [], got log start 0, local start 0, log end 1, high watermark 1, highest remote offset 0, segments [0, 1], epochs {e0 from 0, e2 from 1}, open transactions {}, remote segments []'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#returning-leader-trusts-uploads)
- trace: replication/tiering/model/size-counted-twice-twin
  step: '12'
  message: 'tiered storage of A: expected log start 1, local start 1, log end 2, high watermark 2, highest remote offset 1, segments [0, 1, 2], epochs {e0 from 1}, open transactions {}, remote segments [0..0 copied, 1..1 copied], got log start 2, local start 2, log end 2, high watermark 2, highest remote offset 1, segments [0, 1, 2], epochs {e0 from 2}, open transactions {}, remote segments [0..0 copied, 1..1 copied]'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#size-counted-twice)
- trace: replication/tiering/model/tiering-enabled-again-twin
  step: '13'
  message: 'tiered storage of A: expected log start 0, local start 0, log end 1, high watermark 1, highest remote offset -1, segments [0, 1], epochs {e0 from 0}, open transactions {}, got log start 0, local start 0, log end 1, high watermark 1, highest remote offset 0, segments [0, 1], epochs {e0 from 0}, open transactions {}; tiered storage of B: expected log start 0, local start 0, log end 1, high watermark 1, highest remote offset -1, segments [0, 1], epochs {e0 from 0}, open transactions {}, got log start 0, local start 0, log end 1, high watermark 1, highest remote offset 0, segments [0, 1], epochs {e0 from 0}, open transactions {}'
  reason: Kafka lacks our fix (docs/findings/tiering-enabled-again.md)
- trace: replication/tiering/model/truncation-drops-history-twin
  step: '15'
  message: 'tiered storage of A: expected log start 0, local start 1, log end 1, high watermark 1, highest remote offset 0, segments [1], epochs {e0 from 0}, open transactions {}, remote segments [0..0 copied, 1..1 copied], got log start 1, local start 1, log end 1, high watermark 1, highest remote offset 1, segments [1], epochs {}, open transactions {}, remote segments [0..0 copied, 1..1 copied]'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#truncation-drops-history)
- trace: replication/tiering/model/truncation-keeps-local-start-twin
  step: '6'
  message: 'tiered storage of A: expected log start 0, local start 0, log end 0, high watermark 0, highest remote offset -1, segments [0], epochs {}, open transactions {}, remote segments [], got log start 0, local start 1, log end 0, high watermark 0, highest remote offset -1, segments [0], epochs {}, open transactions {}, remote segments []'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#truncation-keeps-local-start)
- trace: replication/tiering/model/truncation-keeps-upload-offset-twin
  step: '15'
  message: 'tiered storage of A: expected log start 0, local start 1, log end 1, high watermark 1, highest remote offset 0, segments [1], epochs {e0 from 0}, open transactions {}, remote segments [0..0 copied, 1..1 copied], got log start 0, local start 1, log end 1, high watermark 1, highest remote offset 1, segments [1], epochs {e0 from 0}, open transactions {}, remote segments [0..0 copied, 1..1 copied]'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#truncation-keeps-upload-offset)
- trace: replication/tiering/model/unclean-remote-read-twin
  step: '13'
  message: 'answer: expected records 0:record-0e0/e0, got records 0:record-0e0/e0 1:record-1e0/e0'
  reason: Kafka lacks our fix (docs/findings/unclean-remote-read.md)
- trace: replication/tiering/model/unreplicated-log-start-twin
  step: '14'
  message: 'tiered storage of A: expected log start 1, local start 1, log end 1, high watermark 1, highest remote offset 0, segments [0, 1], epochs {e0 from 1}, open transactions {}, remote segments [0..0 copied], got log start 1, local start 1, log end 1, high watermark 1, highest remote offset 0, segments [0, 1], epochs {e0 from 1}, open transactions {}, remote segments [0..0 deleting]'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#unreplicated-log-start)
- trace: replication/tiering/model/without-mutant/bootstrap-skips-snapshot
  step: '9'
  message: 'tiered storage of B: expected log start 0, local start 1, log end 1, high watermark 1, highest remote offset -1, segments [1], epochs {e0 from 0}, open transactions {1 from 0}, remote segments [0..0 copied], got log start 0, local start 1, log end 1, high watermark 1, highest remote offset -1, segments [1], epochs {e0 from 0}, open transactions {}, remote segments [0..0 copied]'
  reason: Kafka lacks our fix (docs/findings/bootstrap-drops-producers.md)
- trace: replication/tiering/model/without-mutant/cursor-passes-epoch
  step: '14'
  message: 'tiered storage of A: expected log start 0, local start 0, log end 1, high watermark 1, highest remote offset 0, segments [0, 1], epochs {e0 from 0}, open transactions {}, remote segments [0..0 copied, 1..1 copied], got log start 0, local start 0, log end 1, high watermark 1, highest remote offset 1, segments [0, 1], epochs {e0 from 0}, open transactions {}, remote segments [0..0 copied, 1..1 copied]'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#truncation-keeps-upload-offset)
- trace: replication/tiering/model/without-mutant/deletes-before-start-moves
  step: '14'
  message: 'tiered storage of A: expected log start 1, local start 1, log end 1, high watermark 1, highest remote offset 0, segments [1], epochs {e0 from 1}, open transactions {}, remote segments [0..0 copied], got log start 1, local start 1, log end 1, high watermark 1, highest remote offset 0, segments [1], epochs {e0 from 1}, open transactions {}, remote segments [0..0 deleting]'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#unreplicated-log-start)
- trace: replication/tiering/model/without-mutant/last-segment-sets-start
  step: '17'
  message: 'tiered storage of A: expected log start 2, local start 2, log end 2, high watermark 2, highest remote offset -1, segments [2], epochs {}, open transactions {}, remote segments [0..0 copying, 0..1 copied], got log start 2, local start 2, log end 2, high watermark 2, highest remote offset -1, segments [0, 1], epochs {e0 from 2}, open transactions {}, remote segments [0..0 copying, 0..1 copied]'
  reason: Kafka lacks our fix (docs/findings/log-start-hides-divergence.md)
- trace: replication/tiering/finding-unclean-remote-abort-repaired
  step: '6'
  message: 'answer: expected records empty, got records 0:r0/e0 1:r1/e0'
  reason: Kafka lacks our fix (docs/findings/unclean-remote-read.md)
- trace: replication/tiering/abort-in-a-gap-of-the-remote-tier
  step: '2'
  message: 'tiered storage of A: expected log start 0, remote segments [2..3 copied, 0..0 copied], got log start 2, remote segments [2..3 copied]'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#leftover-moves-log-start)
- trace: replication/tiering/finding-deleted-upload-stalls-follower-repaired
  step: '1'
  message: 'tiered storage of A: expected highest remote offset 0, remote segments [], got highest remote offset 1, remote segments []'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#returning-leader-trusts-uploads)
- trace: replication/tiering/finding-leftover-moves-log-start-repaired
  step: '3'
  message: 'tiered storage of C: expected log start 1, got log start 2'
  reason: Kafka lacks our fix (docs/findings/tiered-offsets.md#leftover-moves-log-start)
- trace: compaction/sizes/fetch-larger-than-a-segment-repaired
  step: '2'
  message: 'answer: expected offsets 1 to 2, got error RECORD_LIST_TOO_LARGE'
  reason: UnifiedLog#append also applies segment.bytes to the response that a follower copies (KAFKA-17375).
- trace: compaction/row/a7-an-emptied-marker-gone
  step: '5'
  message: 'log: expected [1..1 of p transactional ABORT], got [0..0 of p transactional] [1..1 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/row/a7-an-emptied-marker-kept
  step: '5'
  message: 'log: expected [1..1 of p transactional ABORT], got [0..0 of p transactional] [1..1 of p transactional ABORT]'
  reason: up to 4.3 the last batch of each round is kept, emptied (KAFKA-20452; docs/protocols/compaction.md 0.1)
- trace: compaction/aborted-record-returned-after-a-catch-up-repaired
  step: '6'
  message: 'aborted transactions: expected p 0..1 (last stable offset 2), got p 0..1 (last stable offset 3)'
  reason: Kafka lacks our fix (docs/findings/follower-hides-abort.md)
- trace: replication/tiering/model/counted-in-both-tiers-twin
  step: '19'
  message: 'tiered storage of B: expected log start 0, local start 0, log end 2, high watermark 2, highest remote offset 0, segments [0, 1], epochs {e0 from 0, e1 from 2}, open transactions {}, remote segments [0..0 copied, 1..1 copied], got log start 1, local start 1, log end 2, high watermark 2, highest remote offset 0, segments [0, 1], epochs {e0 from 1, e1 from 2}, open transactions {}, remote segments [0..0 copied, 1..1 copied]'
  reason: Kafka lacks our fix (docs/findings/counted-in-both-tiers.md)
- trace: replication/tiering/finding-counted-in-both-tiers-repaired
  step: '2'
  message: 'tiered storage of B: expected log start 0, remote segments [0..1 copied, 2..3 copied], got log start 2, remote segments [2..3 copied]'
  reason: Kafka lacks our fix (docs/findings/counted-in-both-tiers.md)
- trace: fencing/static/other-instance-id-is-refused
  step: '1'
  message: 'answer: expected error INVALID_REQUEST, got epoch 2, assigned t-0 t-1'
  reason: Kafka refuses this join only since the candidate of 4.4.1 (PR 23542).
- target:
    protocols:
    - compaction
    - consumer
    - fencing
    - replication
    kinds:
    - function
    - state
    - wire
    features:
    - assignment_epochs
    - assignment_interval
    - bytes
    - checkpoint_damage
    - checkpoint_on_demand
    - classic_groups
    - classic_members
    - cluster
    - consumer_clock
    - controller
    - controller_checks
    - controller_events
    - controller_requests
    - convergence
    - crash_in_swap
    - damaged_files
    - early_lag_check
    - followers
    - future_replica
    - group_clock
    - group_downgrade
    - group_upgrade
    - high_watermarks
    - isolated_look_up
    - join_options
    - lagging_high_watermark
    - leader_epochs
    - log_gaps
    - log_limits
    - logs
    - marker_epochs
    - max_message_bytes
    - max_size
    - max_timestamp_look_up
    - mixed_versions
    - network
    - offsets_retention
    - old_message_formats
    - padded_records
    - power_loss
    - producer_expiration
    - reassignments
    - recovery_state
    - request_timeouts
    - restart
    - rounds_in_steps
    - segment_deletion
    - static_members
    - surviving_writes
    - targets
    - tiered_storage
    - time_look_up
    - timers
    - topics_change
    - transaction_verification
    - transactional_logs
    - transactions
    - truncation_effects
    - varied_records
    - waiting_fetches
    skipped:
    - detect_truncation
    - divergence
    - fail_over
    - offset_for_leader_epoch_version
    - reset
    - reset_target
- pinned:
    count: 3190
    subjects_shown: true
    compared:
    - compaction/*
    - consumer/*
    - fencing/*
    - replication/*
    except:
    - consumer/clean-elections/strict/*
    - consumer/detect-truncation/*
    - consumer/divergence/*
    - consumer/epoch-of-the-deleted-topic/future-epoch-ends-at-log-end/violates-p5-alo-twin
    - consumer/fetch/leader-behind-the-metadata
    - consumer/history/kept-over-a-restart
    - consumer/late-hearing/strict/4-a-fetch-without-records
    - consumer/lost-marker/strict/violates-p5-blocked
    - consumer/lost-suffix-no-policy/strict/7-who-led-before-appends
    - consumer/preferred-replica/strict/4-the-high-watermark-rises
    - consumer/regression/redpanda-26583-epoch-of-the-earliest-offset
    - consumer/reset-target/*
    - consumer/reset/empty-log
    - consumer/seek/to-nearest
    - consumer/seek/to-nearest-with-a-policy
    - consumer/stored-no-policy/seek-to-nearest/violates-p5-exception
    - consumer/topic-created-anew/strict/8-a-fetch-for-another-topic
    - fencing/commit/unknown-partition
    - fencing/commit/unknown-topic
    - fencing/heartbeat/form-is-checked-before-the-group
    - fencing/heartbeat/malformed-requests
    - fencing/mixed-versions/pending-through-an-older-coordinator
    - fencing/mixed-versions/rollback-that-rewrites
    - fencing/mixed-versions/rollback-that-writes-nothing
    - fencing/mixed-versions/static-member-away
    - fencing/mixed-versions/strict-all-the-way
    - fencing/mixed-versions/upgrade-from-strict
    - fencing/owner-refused-after-a-rollback
    - fencing/regression/kafka-15449-late-commit-after-its-marker
    - fencing/row/3.3-row-7-an-older-epoch-stale-under-the-rule-in-force
    - fencing/row/3.7-assignment-epochs-are-missing-from-the-records-the-member-epoch-stands-in
    - fencing/slip/missing-epochs-are-zero/*
    - fencing/transaction/late-commit-during-the-next-transaction
    - fencing/transaction/late-commit-has-an-old-producer-epoch
    - fencing/transaction/late-commit-joins-the-next-transaction
    - fencing/transaction/late-commit-of-version-3
    - fencing/transaction/unknown-partition
    - replication/format-goes-back/*
    - replication/lost-message-in-an-old-format/kip-320/violates-p1b
    - replication/lost-message-in-an-old-format/kip-320/violates-p1c
    - replication/lost-message-in-an-old-format/kip-320/violates-p1d
    - replication/lost-message-in-an-old-format/kip-320/violates-p4e
    - replication/lost-message-in-an-old-format/proposal-kept/violates-p1b
    - replication/lost-message-in-an-old-format/proposal-kept/violates-p1c
    - replication/lost-message-in-an-old-format/proposal-kept/violates-p4b
    - replication/lost-message-in-an-old-format/proposal-kept/violates-p7b
    - replication/middle-of-a-batch/batch-base-after-cut/*
    - replication/middle-of-a-batch/goes-on-at-the-base-of-the-batch
    - replication/middle-of-a-batch/goes-on-at-the-cut
    - replication/middle-of-a-batch/proposal-kept/*
    - replication/mixed-versions/*
    - replication/offset-for-leader-epoch-version/*
    - replication/old-broker-fast-fail-over/kip-320-below-ibp-2.0/violates-p1c
    - replication/old-broker-fast-fail-over/kip-320-below-ibp-2.0/violates-p2a
    - replication/old-broker-fast-fail-over/kip-320-below-ibp-2.0/violates-p3
    - replication/old-broker-fast-fail-over/kip-320-below-ibp-2.0/violates-p4b
    - replication/old-broker-lost-message/kip-320-below-ibp-2.0/violates-p1b
    - replication/old-broker-lost-message/kip-320-below-ibp-2.0/violates-p1c
    - replication/old-broker-lost-message/kip-320-below-ibp-2.0/violates-p1d
    - replication/old-broker-lost-message/kip-320-below-ibp-2.0/violates-p4b
    - replication/old-broker-lost-message/kip-320-below-ibp-2.0/violates-p4d
    - replication/old-broker-lost-message/kip-320-below-ibp-2.0/violates-p4e
    - replication/old-leader-refuses/*
    - replication/out-of-range/leader-ends-below
    - replication/out-of-range/leader-has-grown
    - replication/out-of-range/leader-that-knows-nothing-yet
    - replication/out-of-range/older-epoch
    - replication/protocol-raised-at-a-fast-fail-over/kip-320-below-ibp-2.0/violates-p1c
    - replication/protocol-raised-at-a-fast-fail-over/kip-320-below-ibp-2.0/violates-p2a
    - replication/protocol-raised-at-a-fast-fail-over/kip-320-below-ibp-2.0/violates-p2b
    - replication/protocol-raised-at-a-fast-fail-over/kip-320-below-ibp-2.0/violates-p3
    - replication/protocol-raised-at-a-lost-message/*
    - replication/regression/kafka-7601-old-format-append
    known: |
      0012ec3a 00239ec9 0029e77e 00406893 004f8553 009236ba 009a30d5 009d68d1 009fc14d 00a71817 00ce3136 00daa696 00e08662 00fec05b 012473ba 01299b31 012b6610 0169e7ef 01738092 0178d068 019331b2 01a8dfa8 01bb11bd 01bc84cc 01c90f64 01d48f88 01d532f6 01dcc473 01e4ea9f 0200eb23 02014a4a 020cd173 022748c7 022a1db5 0237f60e 024228ad 0287e039 0289629d 02986975 029d5118 02c35d90 02fa2654 03048ab2 03056d37 031040ff 0313798b 032b4bee 03334fdb 03406184 03842245 0389ecfa 03a81134 03e2cc50 03f63be0 03f65f2b
      043cbe2a 04726c67 049876ed 04d5fa27 04eb3bed 04ec6fb6 05010b36 050aba2d 0535dd0f 05417b90 0558f471 0558fdf8 057d30e0 059b97ba 05ab4d5f 05b1df6d 05b78181 05bef07d 05ca6a16 05f5a3bc 06049183 0609b81c 06848459 068b7b68 069a7822 069d11b0 06f0e03f 07237631 0724a550 072dba02 072ecbd1 0772f2f6 0777e705 07847c51 079377e3 07986802 079f3961 07b8fdf1 07e2c172
      08015f77 080c6e92 0837bed0 0855adfe 086af870 088a397c 089a9ce3 08b58aa6 08d0dc73 0913fe01 093f0d07 09632610 0985d430 09b6ff8c 09d34f7b 09d53368 0a017a7d 0a0f2508 0a14d542 0a1dfa6f 0a4af97b 0a64fb91 0a65d486 0a678f0d 0a719437 0a719d26 0a7adc20 0a7f6654 0a9ad270 0aae0845 0ab5932c 0ab5eb1c 0abbcef3 0acbaacb 0acca8d9 0adcd4e7 0af9681f 0b59647d 0b6859ff 0b7049b0 0b72c347 0b8d0b51 0bbf0781 0bc4de85 0bd6f782 0be7ae8e 0be84b34 0bf2acfb 0bf496ac
      0c06bee3 0c0a51a4 0c0f128b 0c0fa17a 0c119e5f 0c39f2b7 0c483333 0c49761a 0c4a1092 0c6a80f8 0c6c1e4f 0c6da020 0c8788c3 0c90ed3b 0c996a90 0c9ab104 0cc2e1d5 0cc69d70 0ccd31c1 0cda26ae 0ce2e45b 0d0850c0 0d106526 0d21a44b 0d2e2a28 0d314dc5 0d551825 0d78dc2b 0d98906e 0e074c43 0e0a7273 0e0f3d6d 0e11b0cc 0e3b71c9 0e44587f 0e53d24f 0e5f0f16 0e7693eb 0e80defb 0e84d13f 0e88493a 0eef2d49 0f189771 0f260e7a 0f393ad2 0f3a2216 0f48e1bd 0f89a668 0f97e874 0fa21f27 0fa8873e 0fd8cef8 0fe3d43b 0ffdf2d8
      105a051e 1066f6ce 106c7d4c 107aeb4e 1080ddb9 10a002e6 10afc580 10dbe1ff 1115823e 1136df69 114642eb 115f946e 116af600 119c1482 11a36e1d 11c395ae 11c78abe 11d424b8 11f3fa5b 11f6ee2a 12130303 123fd507 124a8229 124e2838 126664a8 1267b0c9 12709af2 127c2f31 129557fa 12bda36b 12be803d 12c673a4 12caf2d6 12cd923a 12ce45a5 12fe03ad 1328ee1d 132de664 1341c7aa 1350718f 135f566a 1361d8ca 138cea02 13939253 139f111d 13a00e5e 13b7a077 13b8b115 13c2c54e 13d01d46 13dbe9bb 13e41598 13e7f4cb 13ff1d8b
      145c1c8d 147ba318 14d3460a 14f3845c 14fad6a1 1517dd2a 151eb73c 15214d6e 15748e96 15a0c711 15b85e1e 15fb280c 161a2cc8 1621787c 16292b5d 1639618b 16660cb7 166c5cdf 168bd018 16b3f8cb 16bc64ce 16c4804b 16cb0e09 16cc8af7 16d4ae5f 16eb9b70 172d2335 173efc1b 1755707e 17884216 179f6799 179ff314 17b204e0 17db8254 17f6691b
      180b98b4 184ecc82 18528b7e 185f0207 187c6aac 1894a603 18b693c2 18d2576a 18e0fea0 18f95fc7 19005e62 19286ead 193c9d44 193f45b3 19402976 19592d99 197045ec 1975aafe 19dadcea 19dfbed4 1a0ab122 1a2662f1 1a547dcf 1a580d53 1a67deb0 1a6c11d0 1aab6b0c 1ab68b9e 1ac70cfc 1ac7cfde 1aca9f90 1ace688a 1ae02f47 1ae2118f 1afdb17e 1b127bb4 1b182567 1b2151bb 1b3760af 1b4d4bc6 1b54f35d 1b65c789 1b6b7a32 1b792f5a 1b93d48a 1b96860d 1ba54753 1bb6b26e 1bc47a86 1bd1ede3 1be7d959 1befdead
      1c054c5d 1c25ea6e 1c2ca47e 1c302ccf 1c3880f4 1c47f98e 1c5dcd2a 1c6caa12 1c74f17d 1c7f0916 1c9ff12e 1ca3770c 1ca475b7 1ca83ce3 1cd3d001 1ce1265c 1d1164d1 1d1b6853 1d3d0710 1d4a153f 1d60c0d6 1d70eabf 1d88fdde 1d9d5294 1db3c81f 1dc162f1 1dcdcd3e 1de57eeb 1e0672cc 1e2a513e 1e407b13 1e4a9e12 1e5416c9 1e55f4d5 1e7d0761 1e90571d 1ea10229 1ea7b4bd 1eb9201b 1ef2845c 1efe2dca 1f091fbf 1f279ced 1f3cedbb 1f4066ac 1f4a12df 1f6169d5 1f75bf6f 1f823285 1fbe74bd 1fc01ecf 1fc7c734 1fdcf0b2
      20098681 201cc43d 2021e45a 2025034b 2026d2a6 2048591e 2075225e 207f107d 2092612f 2094c270 209f95e6 20a875b1 20aa8dea 20c22565 20cb0c08 20cbab97 20cd3d67 20e0c38b 20e723c5 20e932cf 20ea1dab 20eee0da 20f26e1b 20fd4ad1 211d8b1b 213170ea 2146721c 214a512c 215c8d0a 2164342a 21683ed1 219c61df 21a29ce1 21b307d7 21b760cf 21c5e65e 21ed6924 21eef417 21f6602c 220ca34a 22277f4c 22317892 227be9e2 228e7e2f 22aa9080 22b1612f 22c816dd 22c9d53a 22cffa88 22d8f078 22e48282 22ea0931 2311a3eb 231d8a6c 231f620b 23349a5b 233f8bf3 233f900f 237b8257 237e2128 23958fd1 2396efc4 23af10ed 23cdaa4b 23cf06bd 23eadd78 23f85146
      240f8d4f 244181b0 24492bbc 2472943d 24794716 24814c3e 248bf060 24cddf13 24cf791c 24e3c6fd 24e81e97 24e8cc2c 2542f403 2548c9c8 255d028c 2560ab03 2575f778 2584eaee 25885abf 2588fe80 258f1a85 25a74e64 25a949e4 25c14d64 25c43eba 25cbee91 25dab471 25dcc924 25ec7c98 25f9752b 2623c685 26472f4a 2649792a 264a8b33 265f3c5b 26b6c3d0 26bdd2ea 26db7b13 26dd4bcd 27349672 2754e291 275db9fb 2773879e 2782567a 278a81f8 27df1d34 27fca1f9
      282fb1e4 28455668 2852d1bf 285df4bd 2864ca1f 28cc65a6 28e5dc6f 28e9faf4 2907a5cd 290a8f40 290ebe2a 2911f938 29215ce2 2928ea4b 293a796e 293a871a 2958e7bb 2960ad4f 29804564 2996832a 299cc264 29ad18b2 29b70ceb 29d5066d 29d9f27d 29e67375 2a1855c3 2a27a90f 2a57c049 2a672e2d 2a71aa51 2a7e4c40 2ab326c6 2abf80ba 2acf24a6 2ad27233 2ae1349b 2ae9e058 2b2e3524 2b4962a1 2b4eccbd 2b6b2ffb 2ba507b1 2bdab51a 2bdb4522 2bdd6140 2be271e5 2bec88ac 2bf2ee43
      2c0d4877 2c0e7071 2c290271 2c5cb050 2c7220fb 2c7bb9c9 2c7c10b8 2c8c670c 2c9f9198 2cb401ea 2cb8dcf5 2cc857fc 2cfe8433 2d04e7fa 2d12d1fc 2d166392 2d171ec2 2d291b3c 2d3c4b68 2d455f19 2d546761 2d557144 2d6dfe3b 2d713bcb 2d719d27 2d781bb2 2d80569e 2d819421 2d8bd566 2d8d1a44 2dafe30b 2db93df3 2de0dee8 2deced77 2e07153a 2e08859f 2e31665b 2e493e6e 2e65a56b 2e7c56e0 2e9934a1 2ec10d65 2edec5e8 2ee515da 2eea5250 2ef35d1c 2f03d7ec 2f1891db 2f68e1b2 2f8cd815 2f8ecc7c 2f9bb1cf 2fb31026 2fbf4662 2fdec215 2fe6aa70 2ff980eb 2ffe653b
      30022713 300c29b3 302ad3d1 303955c4 3043e403 3047f4ba 304a085e 306850ac 307a9ad9 3090a46d 30a70ab6 30afad31 30c61c30 30ca298f 30d88109 30e2ce50 30ecc800 30effdde 30f70328 31084eaa 314c8e88 315c09f8 315d7f11 31627917 3178dd66 317cef5e 318581da 3188bf9a 31926ece 31d4cd84 3209e70a 32136b59 32170916 321a0980 321a5d6b 32297cac 3249761b 325a5cdc 32b5c947 32bc2209 32cfd043 32d3f6d3 330010c6 33078a03 330d0009 331d2e15 33416e8c 3373a580 337793b9 33beb561 33bf50d4 33da8ebd
      340b145c 3421aa4e 345fb544 34657799 34682837 346fde1e 347fdd5b 34a530ce 34ad8416 34dbacfe 34ec2f4d 34f2ec0c 34f55f2d 35115808 352b5850 3532f167 3549b672 356fe472 359634ba 3597bfff 35b0a628 35d0e8be 35db3668 35e33ea2 3618f59e 364f5adc 365cc255 3683bef2 36a04605 36a4b4c2 36a8de1b 36cd0e93 36d77a72 36e02021 36f0b97c 36f29c4d 370723d5 374f6cc9 37524132 377d0888 3787d0b6 378b9dcc 3793d177 37963728 37a3b3aa 37c529eb 37e4daa6 37fca9e3
      3806d5f1 3821eebb 383d1423 38549b45 3862dadb 386c50e7 3878e06e 387daacd 3887ffcf 388bb6d6 388dba9b 38aff9ab 38b19b19 38b28211 38c55b75 38c5d91f 38cbc93a 38d55453 38d7df67 38ddf258 38e082e1 38e52f9c 38f57789 3906f055 3947c0cb 395c7e86 395e471c 39939c64 3996c114 3997070c 39a6c028 39b9893e 39bafd92 39bf2aac 39eaa3d8 39f29ad2 3a016f18 3a100e45 3a18d52f 3a389195 3a3ecbad 3a691d7d 3a74b193 3a841a7e 3a9061ed 3a94e858 3a9666b8 3aa2dbfd 3ab36ae5 3aba4634 3acdb7bb 3ad513cf 3ad79d47 3b24792f 3b3a3365 3b4ba8ec 3b5a32e6 3b6ae02f 3b6ff85b 3b968c56 3ba5d06d 3bb9a8b0 3bc2e432 3bd813fe 3bde9b20 3bf2af04
      3c09417c 3c468e5a 3c4b8430 3c760ef3 3c8959f8 3c8b183d 3cbd94ad 3cc7f8bf 3cd063a0 3cd22d5b 3cdd4ed9 3ce37cc4 3d21b0f2 3d2bd5fa 3d430229 3d49219b 3d711467 3d7248a0 3d98ac21 3dfcafbb 3e09b4bb 3e12847a 3e206a4d 3e2e3e11 3e3544f0 3e7018f5 3e9b4c59 3ef13b5b 3f339705 3f55f573 3f63397f 3f6b68f9 3f6ce9f6 3f9b5ce2 3f9fb0f5 3facc603 3fb2d8d6 3fc5de08 3fcb8995 3fcc826a 3fe292cf
      400a5d6e 400f21a8 401740aa 404ab007 405cd887 406325cf 406e3ddf 407199de 408b21b9 4095bf7c 40b06817 40d2092f 40d807ca 40e9cb03 411186b1 41346aa7 4152cad1 415fbafa 417d7336 41e02a92 42054de1 422867c4 425fa591 426c2181 42790bae 4284b13b 4285fc8c 42ca9fc7 42eec87d 4304a4d8 430dcdcf 430f021d 4318794c 43408da8 435403a2 43564e0b 43abe0ef 43b64bb9 43b9486e 43ce267a 43da1504
      44080a93 440a728e 441be7d8 4439c3f1 44432cc1 44543738 44642ff8 446b8cb4 44e0262e 452d4d82 4534a1d6 455af164 457e28bd 45837a56 458988f5 458ed40c 4591dfd1 4595f747 45a72052 45bae7ef 45fa86a6 4610dc66 46145f67 46157822 46289c7f 4630db07 46329d42 465127e2 4659ee03 46657aed 4692d43a 46c9ce2b 46e0be2a 46fb56e3 4729dc46 475e23c9 47a4911d 47b03cee 47d65b3a 47d74727 47f31d3f 47f4f15c 47ff884b
      4827cbda 48364e97 48453215 485c5e1b 485f3137 4860808c 489484f2 48962d48 48987292 48e91662 490dae71 491daaf4 49260a37 493299b7 4937d4b3 49565a43 496718e2 499ce85e 49a71a2f 49a7e92b 49b745b4 49e1cc26 49e8f236 49f4ba1c 4a0a2c35 4a1d7692 4a23d1e7 4a3f4785 4a4b5acc 4a5622ee 4a7258d7 4a7f9813 4a81d514 4a89d7ef 4ae6b5c0 4af7dccf 4b1b62c3 4b1e0afe 4b305ce8 4b33117c 4b61a1eb 4b6b8d65 4b898b7d 4b971450 4ba0ed93 4bc74b89 4bd2e606
      4c00361f 4c1e89c1 4c2753f6 4c63a025 4c76e4e3 4c8c085a 4c949636 4cb4ed29 4cd06713 4cdc02ae 4ceb107a 4d049f02 4d067968 4d48d8fe 4d75d9dd 4d92ea9e 4db1b2bb 4dc143c9 4dc685c2 4dc9d07a 4de0bacc 4dea8197 4debe63e 4e073e41 4e13d8c2 4e2e7bb1 4e7060b1 4e8d97e5 4e930cc4 4e9f7dfa 4eb2c820 4ec4fcef 4ec6718d 4ed0e905 4ed8fcac 4ee6529c 4f4b0e88 4f6452ff 4f7c9049 4f85f882 4f964a01 4fa2eca7 4fac25ce 4fad2b9d 4fafabdb 4fc1d32f 4fd56c72 4ff38467 4ff7d40d
      503adb03 50410f76 5041470c 504927ec 50513e0a 5065cfa1 506e6f32 5070a07f 5070a7db 5082bea3 50899da3 50b5b6b6 50e4ddc8 50e53bb0 511f9c10 512c8215 5138950c 513a9331 5156c8c0 516f3c41 517d966f 518b8f09 51a0cf16 51be482a 51c8868e 51cf745e 51d28a6b 51da8a22 51eefe99 5210e692 5214dfad 52289357 522cb346 524b4fcb 524c9737 5272a726 527503d1 5287e8ab 52884c81 528a1425 528c0ab6 5297547d 52b19934 52d1b0a2 52e648b2 531c6ee9 53339c60 53344f8c 53369fb5 533efaf1 5340eec8 5354d5cc 53680dea 5375a7b0 537ad5bd 537bd7fd 5381c447 53a79e50 53aa4e7c 53ef1513
      541ff077 542aaa32 5454d919 54571f40 54761ab7 5485c19a 549ad5aa 54a19d59 54cca2b4 54e25452 550791ff 552e21d3 556ecfc3 558756bb 5598477f 55d6a864 55dbe906 55de69b3 55f368e5 560e0316 561578ed 561a78c4 56234685 56450028 566624b5 567da6b8 568a324a 56cf1301 56da5ae2 56dc6f07 56e795ff 56fdca22 5713dbc2 575d77cf 57717260 5786020d 57a4e80a 57b5b445 57cf9f3c 57cfaea2 57efcd61 57ffb868
      5817db7b 5829ff19 5836bf5a 5848f619 5878fe7d 587fa353 58a02b7a 58f6b7b8 5901d367 59054371 5927bc92 592d636c 594a7266 595f9c03 59602246 596a5f5e 596d91e1 5996aac7 5996cd9f 5998e8d6 599eda4a 59a0ccdd 59ab49a3 59b1995f 59c5befe 59c6c9ce 59cd6193 59ee713d 59efae0f 5a01765a 5a1ab9a1 5a30c153 5a32d549 5a734f72 5a73f1c4 5a7b80bb 5a86c48b 5aab770b 5acfd16f 5ad0654f 5ad10150 5ad62c31 5ad81d7b 5af12840 5b22de29 5b2fcc72 5b3c605f 5b3f299f 5b7034b7 5b8385d9 5ba78c5b 5bb647f7 5bca7410 5bca9dfc 5bdcf725 5bf05600
      5c039fbb 5c06e947 5c0c9622 5c198f52 5c2f56d4 5c76fa45 5c8b5996 5ca06015 5cc0c52d 5cd90139 5d060699 5d07e76e 5d0cf136 5d2d0cee 5d344f89 5d49b5ef 5d5507c6 5d61276a 5da98135 5da9bd53 5ddff93d 5deca9a5 5defbdb8 5df571b6 5df78d66 5dff52fc 5e30c4ca 5e50fadc 5e546cf6 5e5490e0 5e64dec5 5e65c0de 5e6ab9c4 5e800256 5e956949 5eb51829 5ebf4727 5ed7c5a5 5eeb676e 5ef008f5 5ef800b8 5f204780 5f218ecb 5f37c99b 5f5f7273 5f8ffc4a 5f9f3229 5fa2fcb1 5fb0463d 5ffd4cbb
      603a6b86 6040dac5 6054089d 6068e4d1 6085057d 60925255 60995359 60c2460e 60dd1c90 60e5f516 60eeeab0 60f4ab7a 6107dd37 61162fdb 61241100 614ac90c 615e79e4 619133fd 6193fb40 619bc2ca 61c65556 61d541c0 61d69c6f 61e1cc46 61f519f8 6218ab22 622af65a 623a282e 624f755e 626a7808 62982419 629ad83d 629f6da3 629f8d5f 62cd8a46 62ede19a 62fe3f94 6304d0a8 632f2753 633364d1 63470af8 635e4014 6372c06c 638b3344 63beead1 63ce3fdf 63d06452 63e51670 63ec3d53 63ec3ee4 63f2bc9b
      64097d6c 640c5c04 64281717 64286b3b 644cb77c 64680409 648164f8 64beeeb9 64ce11ef 64d4bca9 64d5b631 64ed1449 64f91c2f 64fd54d3 651996ae 6525c104 652d9222 65311446 6564e9cb 6565da73 65671b8a 65683b0d 6569174d 656e5d5c 6579b42f 65b1cf06 65c76162 65e935b2 65fca7a5 66154557 66159e8e 6615e3ff 661f6664 6621f42f 662961c4 66370dfb 66567469 665943d8 667237b9 66807aae 66b064f4 66bf145d 66ea2f9c 67001630 670db5dc 671716f3 67cbfcf1 67d2c723 67d5d6b2
      68243bb0 682ef873 6844f8f8 684cf201 68644a6c 688a5a04 68d671dc 68dae010 68db3fdf 68e8fdd5 68eae855 69014572 69195ed0 691e736d 692efc9e 693018ae 69310d11 694f7c10 695a097d 696513d8 6a137ef8 6a34b375 6a54e0b4 6a69d8ba 6a69f938 6a714389 6ab14d8b 6ab4ab81 6acf6d36 6ae3180d 6af18b2e 6afa7a57 6b085438 6b15da65 6b4b867e 6b5ae475 6b7d346b 6b830b0c 6b888aec 6b8df717 6b93e6ea 6ba4a62f 6bb0c54a 6bcf19db 6be4bc6b 6bf25cf7 6bf2f4fe
      6c00952b 6c1a6753 6c47cfb6 6c59f6f3 6c7f8914 6c7f966d 6c9534c3 6cb33b7a 6ce228df 6d26185b 6d31d5a2 6d501e92 6d505d1c 6d511518 6d532a05 6d56d919 6d6cd7e9 6d716ea7 6d72ef63 6d8892b6 6d96a1f3 6d9e64f2 6dab0d7c 6daf1249 6dbd559e 6dc7f4bb 6dd44dbc 6de91138 6e0fb9aa 6e3a40f2 6e5a3a60 6e5fa211 6e5fb991 6e88306b 6eba15be 6ecd1005 6ed1c58b 6eebaf38 6f11ed37 6f1f0bf9 6f46a2af 6f56753c 6f6d9070 6f755b5f 6f9a9674 6fad21dd 6fb43d52 6fb6f12c 6fe18c4c 6feb011e 6ff4862e 6ff4f9c3 6ff7c264 6fff9967
      70025beb 701fd7fa 702deeaf 707d88ef 70800137 70853a2c 70a26592 70a681d1 70bd454f 70f879ce 712eab75 7150b84b 7162ec8e 7184e441 71adf46a 71c01a02 71c3e1b6 71d6d4c1 71d6feee 71de5a3e 720360a4 720e7200 7213caaa 729b81b8 729c57a5 729e1166 72b4aec0 72bc7e79 72bded32 72c4e16e 72da3731 72dbcb79 72f52de0 72fde4a4 73004ee4 73090822 7310cfbd 732dea7b 7383114e 739d8e41 739f2657 73a027f2 73ad274b 73d6f000 73d88055 73e6559a 73eb1aa5 73f5a5a6
      741a5569 742147ff 7448a3d8 74617ff3 747016b0 74936537 74a0ac13 74a22dfb 74d68a95 74e627cd 750fb3a9 751d36b9 75226aef 75346c18 75672be7 756f56b6 75a1c54f 75a40089 75b3d99c 75bba41b 75c6eca2 75ee19ec 75f78952 7605d016 761f2f05 7625e55b 7647f91b 76536a39 765dd801 767a6664 76827eea 76a95cd3 76b37006 76c80ee5 76c84d7f 76d3d540 76df2f28 771400ca 77172b35 77181a65 77275917 7754e363 777af343 777ec9e3 779ce6c7 77a5d39a 77a6cdfe
      781c3d59 783b751e 785345b0 7856e395 785887f3 786b080c 786b2100 7871aa45 788772c5 78e098e4 78e50c45 78f60322 78fa2e87 78fbc61f 791b8b8e 7942e182 7965c5f7 79d04f87 79d6eae1 79de7033 79dfc342 79f0969c 79f41324 79f77e86 7a182f0c 7a22b8dc 7a2ec61a 7a360b90 7a4e7031 7a725396 7a9197a6 7a93e4d6 7aa27853 7ab548df 7ac6deff 7ad29948 7af17606 7b01a1e4 7b0b7228 7b22ec44 7b233a5b 7b2404f4 7b30dff8 7b6a5d3f 7b90be9b 7ba31d88 7bd54017 7bd82e1a 7bd9a8ad 7be578e9 7beb1ff0 7bf7c552 7bfc0348
      7c0db05e 7c0e5f15 7c5c4643 7c6c6628 7c6f64b8 7c8378dc 7c83bfb4 7c9e9f20 7cbe12e4 7cc81081 7cd66707 7ce2366f 7ce24d4c 7ce3795b 7ce40a84 7ce7b565 7cee42d1 7d230f5a 7d309fee 7d43cfa9 7d600805 7d93a56c 7d9de80a 7db56749 7ddbd338 7ddbdddb 7dfd842e 7e019b6d 7e2103a9 7e3840ce 7e5d9b38 7e8c4d20 7ea3c4cd 7ea76085 7eb1616f 7eb42127 7eba031d 7ee5c23a 7ee79dbb 7eec5142 7f35f92b 7f5c82bc 7f869fb3 7f9e587f 7fa6af02 7fbd95a2 7fd60035 7fd6ccf7
      800744fe 801c7026 802a7587 802aa772 803db4c9 804355e8 8065f103 80a0e709 80a16f50 80bc4ab5 80bdc277 80da16ee 80edd350 80ee1944 81181415 811ceab5 815acf12 81748474 8174d0bb 81770c15 81805af9 818dd699 819c7396 81be758a 81cb75bd 81cd531e 81d32c60 81dea904 81ecfa69 81fa729e 82079268 821753e0 8229b21f 822a987f 82433b26 8244dff1 824d0661 825377b1 827beda8 8293facd 829b6665 82a6fe71 82cceba7 82efba61 82f8c584 83397c49 83438205 83bf7647 83c65c90 83cc29a2 83d7058d 83fbc629
      845c0092 8463d2b6 84828a81 84882fff 848a10ae 84abde21 84b48ead 84b4ac2b 84bac89a 84c54aee 84d0c756 84ff27ac 8503c978 85077fd2 85289129 8528ee72 8529d75e 8531539b 855ac9de 855ca4bb 85686726 856b1899 857c61d0 857ca836 857edcc4 8595f389 85bed283 85ce63e2 85d83023 860112df 8637416d 865b421a 867b5a66 867e57f0 86e17fb9 86e3b7e1 86fe76dc 8711ab17 872dd395 8737eb18 873d0dd8 8764158b 8795381c 879e8941 87a54c20 87a95654 87ab61f5 87b229e0 87edf6d8 87ee9b93 87f7f113 87fb7cb7
      881ec353 881f5954 88297d99 883d235e 886e2ea5 887141d0 88960039 88a1de12 88cb65d6 88e3590c 89101083 8942baee 89478ebf 8956ad59 89777bf1 897ea55c 899c4651 89b717f4 89ebe38a 89ec3e7d 89ef9aed 89fb3d98 8a432b2b 8a6961b1 8a8cbdc6 8abbeafc 8abdc7b5 8ac3bcc2 8ad10413 8ae2bc61 8b0988f4 8b1a121d 8b40f23f 8b4fdbbb 8bae8706 8bb500ad 8bc35ab8 8bdadde9
      8c01ad24 8c1dcdc7 8c22efeb 8c4b58df 8c55adab 8c8303ed 8c8def8f 8cc6ee95 8ce6ec0a 8cf3d0c4 8cf80584 8d11e285 8d4c8765 8d616cfc 8d669aa9 8d676893 8d799a01 8d7a82e0 8d9f5ff1 8da0cbb5 8de0e199 8ded8df0 8e1151cf 8e14333e 8e30de5f 8e367259 8e386e48 8e53b170 8e6df2ea 8e7967bc 8e80c373 8e9c1512 8e9c959c 8ea63bef 8ea66e2e 8eb99581 8ece0633 8ee2b48d 8ef6606f 8f01ea4b 8f128e43 8f5b739b 8f6bda01 8f7499ee 8f7d1f6d
      90101bd2 901ca494 902257bd 902ebc24 9051ab2d 905b9212 90684097 90bff8dd 90ec507d 90f55f89 90f6c5a2 90f74fb4 9128a967 9149a718 916294f3 916d44b9 91b44c56 91c61435 91c690df 91c70bf9 91d7fc6d 91daf5e3 91e26775 92244adf 92646ca8 92680f79 9271e9f7 92975156 92a631a3 92c47de2 92cb2e63 92e250f2 9315704e 9323fe10 936d77eb 9377597d 938352a7 9397a970 93bca657 93db36f1 93ea9031
      940ff8e7 94133584 9417bab5 9435d39c 94428f60 9444c7f7 946dfe2c 948e8e93 9492d123 94bb1a79 94e98dde 94f2d2a6 9516ad04 95264dfc 952b0e2b 9544f099 95713c98 958523c6 95882a30 95939c71 95a19fde 95c33e16 95d85214 961e4a5d 9626e56b 96485eb0 9655aeee 9662fe6f 96830b7a 97022af1 9706ce8d 97346952 974e4207 976db672 97704f0c 97892910 9791d3db 97be6dec 97cec033 97d7bcbc 97dae35a 97e45fdf 97f7c9ae
      9802ae69 98056440 982246a5 98236c69 9824c339 982b4d9a 9842ee9f 984a3ade 986cc925 986cf723 98802c17 988ba6e7 98950f0e 98a40343 98b3f007 98bb1d8b 98de2abf 98ee8f5d 98f8a16d 996424cb 99862523 99cd53c5 99d24148 99d489b1 99f0f526 9a10d0d8 9a354bed 9a41463e 9a57a994 9a6bf025 9a75621d 9a880ae4 9a95d8cf 9a986d7f 9a9fef67 9aaa0a1d 9aaa1b95 9ab96fee 9ac090d1 9ac82309 9ad04bde 9ad9bc29 9adb9c33 9aee5155 9b116f3a 9b1a9e13 9b35bac9 9b48e840 9b50aaaa 9b5d63b3 9b630ac1 9b651f42 9b8ac1ff 9b8e0a46 9bccc71a 9bd8d72d 9bde25ea 9bf0ae1b 9bf2b3b2
      9c0303b1 9c1d8162 9c27b6a2 9c2a9818 9c39a456 9c3afb95 9c3dfc3e 9c527734 9c5be7e4 9c76131e 9c8989a6 9cb4b05f 9cd2ce5d 9cf53b10 9cfc2a7c 9d0a3d09 9d53efba 9d5ee31d 9dac3cbc 9dbeee0b 9de4996a 9deb852a 9e0fda95 9e14156e 9e1b07e7 9e1b09b0 9e34d519 9e53971f 9e90517e 9ebaa366 9ec2d89e 9ede0e4b 9ee21333 9ee41e50 9ef77425 9efeb7c0 9eff7b85 9f06bf4c 9f38a906 9f58b21e 9f6a3cae 9f8d6735 9f95298d 9f97a881 9f9bdf92
      a007d1a3 a01b67c0 a03a8785 a03bdd9c a04e2fb8 a07b6591 a08465bd a0897bbb a0b1292c a0cb4321 a0dc9bd9 a0dffd84 a0f19844 a1059bf1 a13fc501 a14e192c a14f4e01 a1a6f0ce a1bd4c73 a1f5b4f8 a233135d a234971b a2664f92 a2a8986d a2c678f8 a2d52d82 a2db1b73 a2de35b5 a2e1071c a2e6b059 a2f93d2c a3009acf a3077501 a3182b73 a3218a8b a322e9f2 a33d28bd a34bc471 a3691a2a a36eab5a a36ff618 a385d24e a3baac32 a3c7f526 a3d81be0 a3de9df8 a3e00c0a
      a40640f1 a41019a9 a417debf a42e61e7 a439e3e9 a447ad22 a44c0289 a44f574e a472a883 a4799e51 a479b09d a4850774 a4b7ec04 a4b959e8 a4e36051 a4f4bdf0 a50c8269 a527c0af a55a9b80 a560fdea a5683118 a57ffe49 a588d063 a598284f a598c263 a5aae2eb a5b700a9 a5b893a6 a5c1051b a5c995c1 a5ca9c2b a5d2e960 a5ee7e9f a60c9915 a610dbb1 a61e9d63 a63484e1 a63f9a12 a65116cd a6527001 a65685ae a666ee60 a6677ede a69541bc a695969d a6a33f43 a6d09b7b a6eca8c6 a7064f6d a70c2253 a712be75 a71aed1e a71d8a09 a766b3a6 a7850c97 a79a4f88 a7ad158c a7b370a4 a7d74252 a7ec7ff8 a7f6daf4
      a8035ba2 a8106a34 a8132b8b a8353927 a8671d7c a86af559 a87bbc5e a8aa9ac2 a8ae61dd a8d5edff a9062485 a949dd5c a94de31a a951e250 a95d86ca a96441c0 a97f8ab5 a98a4abb a98c0465 a995161b aa21fa65 aa2e263b aa427c1a aa4bdf91 aa5da031 aa61b638 aa62c591 aaaa9229 aabc836e aadc1e59 aae17a0b ab0a4dd1 ab0f0f23 ab38618a ab5be7ad ab611a41 ab6af6ae ab7dd473 ab80f745 ab928f26 ab92d2b8 aba41d81 abb41397 abb78259 abcaea8b abe2dde2 abfc7193
      ac031b2c ac51741d ac712958 ac7c0361 acaacaa2 acb9755b acc8d5c3 accaf53e aced0f81 acf6f104 acff204f ad3463b0 ad3aeef9 ad47e419 ad4d34ea ad5b5947 ad6b1c31 ad89750a ad9a0087 ad9b7a4b ada7842a ada98077 adb27b4f ade652b7 ae05b12b ae1512c7 ae35f2a7 ae592ffb ae681cb8 ae707e7f ae787345 ae7e9226 ae911ac7 aea967a5 aeae0f88 aeea2a3a af388286 af422642 af530792 af7c0c95 af8c741c af9158d4 af985d88 aff4448d aff6b83b aff80403 affb0db2
      b007a282 b014819d b036578f b0502498 b0641127 b0655415 b06ecfa5 b090c91c b0b834c9 b0ca82ec b0ce80b3 b1004fe0 b105f739 b1105c95 b130dcf6 b14d3a5c b16091c5 b1692b96 b16f27db b1742b8a b187b9e1 b1b60c87 b1c063ec b1c32548 b1ccdea2 b1d91cb0 b1dc089d b1f34f3b b1f68dd0 b1ffaf36 b2028f04 b202f132 b20b5f8e b22aa0e2 b23bcc14 b24d7052 b25fe345 b2623107 b266d100 b275b586 b27a7a73 b2a5f0ea b2bbc297 b2c1188d b300c794 b307b252 b30e2ac2 b311a5f1 b31987fa b320ffd6 b32a1241 b33be69e b343ce48 b34e8f4d b3505bdf b3644bf7 b3936557 b3989f2e b39ab460 b3a51f4d b3db4cfc b3dfb166 b3e8eaaf b3fdfa6d
      b410a7cc b411d1b1 b43767ac b447e8dc b455f753 b48207cf b490d5e0 b4a5bf41 b4bd10ee b4e8eed2 b50f57e5 b55ba341 b55f2747 b5694e26 b5829844 b582d1eb b5b3e7c0 b5ee1d89 b60a8391 b60b1177 b617d78b b61e0eea b62a6f91 b654dba6 b65e8403 b6929dc8 b6af7e5b b6ba1305 b6cefe09 b6dd85f5 b6eb32cf b6f89e37 b6fb0a54 b702883e b715abbe b719ec71 b7307119 b732a266 b73dd44e b73ea6a4 b747c0a5 b748038d b7512a9d b7765db5 b796c790 b798efb0 b7bb4b74 b7c64299 b7cca351 b7ceb443 b7ff2a0e
      b81d82ea b842c92a b85f3f1b b8656ed3 b88b8917 b8939ef2 b8a44538 b8ba2171 b8dddcce b8ffc5bb b903d4e6 b93c9b4b b95c2a43 b9756b31 b97589fd b9acc88a b9c551db b9c95785 b9f80f92 ba1371dd ba184438 ba19793b ba1db2b1 ba1ee515 ba335b0a ba4bcbf4 ba67b72b ba829561 bac570a7 baddbd2d bae787d2 bae80941 baee02aa baeec003 bb00de41 bb09a5be bb09dd86 bb3a43d0 bb4afdb0 bb5d2264 bb6b13f5 bb762b5c bb7e0324 bb889534 bb8ea7df bba3856b bbb1545b bbbda961
      bc0f29d3 bc0f414b bc19d764 bc207c36 bc24e593 bc3a6ce9 bc4dca05 bc55b236 bc6453ea bc6c227d bc8c410a bcb29b17 bcfbab2b bd13278c bd1462bf bd38a2c8 bd6ee87a bd809c24 bd8b6ae7 bd8cd3a7 bdad54ec bdb01ba4 bdc2de4e bdcc948d bdfda110 be0df9d2 be180b1f be41f417 be511df8 be586082 be762828 be8c4710 be975e10 beb67061 bebbe410 bebf4093 bece0362 beceeb39 bed39b79 bee74788 bef8ee8d befbc627 bf10fe4e bf23ed90 bf2651d2 bf38c7ae bf3c1384 bf5e042b bf9e1254 bfcb7802 bfea9df0
      c00e1d1e c01f7449 c021b2a7 c02e950d c03ac0fe c04dfcdd c04e6069 c067af67 c0b231db c0cea4fc c0f5a061 c0f9ee25 c116fc66 c12fec2b c150a144 c16737b2 c16a1338 c1a11136 c1da3949 c1ef1191 c20b6b97 c2389c86 c24150d2 c26811a0 c28222cd c28bb5ae c2a6ff3b c2aacf1d c2b42374 c2c09bf1 c2c274d2 c2c3fad9 c2cc89b5 c2cdf4b7 c2edf3bd c30f035d c32798ee c3320f1b c358cb65 c36cdb49 c3717b72 c37aa4b2 c3868b95 c3a86a2a c3e5a395 c3f8cf5f
      c4039ab2 c42ba442 c43ce92e c4593607 c45cd1e3 c47039f7 c4709dde c47402dc c4860d84 c4947a87 c4951ffb c4ba38ff c4d84df0 c4dce3b5 c4e1d75e c4f30e83 c4f97f86 c522e7c7 c5392665 c539c231 c53e98f0 c54046dd c54ad2b6 c55adce2 c56167bd c56904f5 c56d4d69 c5b9cce1 c5bb5e88 c5c40d27 c5c6c80c c5c6e4ea c5d8b60a c5fad8fe c5fd035b c61c8835 c6244c60 c6267a3e c6384bbc c63aa461 c661baa3 c6787904 c6be5c58 c6c4c10f c6c7d10e c6d701b7 c6da3b90 c6eff7dd c7234b8b c72edb48 c773d7ad c7a6498e c7a6e9ee c7a8f5c3 c7d3deed c7ec2585 c7ec9faf c7ee9d70
      c804fd6b c81aa2a2 c81f3290 c82c94bd c83ac790 c87f128c c892ef04 c8b0c7d0 c8bfbd3c c8dcd14c c8eb18d3 c90be2b2 c9285886 c92c8405 c937ce75 c93a0af3 c98681ff c98cf21b c9cb78e0 c9ccc1a8 c9cf01ec c9d6bb38 c9e080d9 c9e0a6ed c9e1eee9 c9e53920 c9eb100a ca072353 caa04a39 caa7db80 cab409d7 cabe8d60 cacc507a cacfa900 cae035d5 cae0e714 cae5a901 cae63998 caf97b9c cb227fe4 cb2339f4 cb7a59c1 cb958594 cbba6687 cbcbef18 cbd74bda cbde847e cbe23659
      cc2262d9 cc4aa9f0 cc4be94e cc4eb688 cc50ddf9 cc95c67f ccbe2f47 ccd79c52 cce2de62 cceb76b8 ccf0fbd6 ccf5d90e cd35c313 cd8f20c1 cda306a7 cdca0469 cdd740da cde3f2f0 cdf31a5e cdfe85ab ce116784 ce199cab ce22b610 ce403883 ce545f33 ce903844 ce9985b0 ceaf7150 ceef840e cf027bb1 cf164eac cf170a2a cf1b664f cf1d6116 cf31076c cf56b3c2 cf767662 cf7c6f88 cfa7891c cfaf8efc cfb34bb1 cfbfb5eb cfcf9c6b cfe1315c cfe7d8f9 cff54b94
      d026bb6c d07fed4a d08cf872 d09771b2 d09b37f4 d09d05f4 d0bdba1a d0c036a1 d0c74c58 d0d22820 d0d88bf5 d0dd559b d1100154 d1104924 d11121f6 d118178e d12ec4f9 d132170c d1361664 d13b834c d17647f9 d1779eab d19f06ac d1ae6bde d1b0115e d1cfa85d d1e53849 d1fcdfbd d218a46c d226f327 d2453ce2 d2572b31 d26d2d1d d277208a d28dad59 d28ee906 d294a872 d29e3a02 d2a66d45 d2c5ab91 d2f65ffa d329efe8 d33794ca d34369a3 d35037de d35d9ccb d37af3bc d386eec4 d388cf96 d397f7c5 d3a0a180 d3cc7f71 d3e939d4 d3f5933f d3f67195
      d4018f73 d417bf10 d4462c03 d45f6fc5 d46fad70 d4721828 d473b87f d4841e77 d4863a05 d486c1e9 d48f5bf1 d4a51f04 d4bcd7b7 d5159cf0 d522b2a2 d54eeed4 d5567f01 d55a569d d59722fa d5b37bc4 d5cf04a1 d5e102fb d5e1a113 d602129d d60297c1 d60ed51a d627939f d644abaf d649d737 d64b4f6b d64fdd5f d65f5048 d66bddbd d66be150 d672e86e d67eb939 d68ef2d1 d6a07785 d6c57fcb d6cca7af d6eb0a88 d703f402 d70b2800 d74512bb d74bb895 d75539e9 d7723ea5 d78c0dc8 d79d3e9c d7b10b3a d7b8f8ed d7c74331 d7d64ef2
      d804b307 d8088ccd d82c1090 d83aca9e d83df225 d874f20d d8b2edd7 d8cd2bf1 d8d08284 d8f7fd08 d901a97c d9161429 d924df2b d92c39de d933ea7a d946390e d9a3875f d9b1de76 d9b4dfb9 da02afce da1dcd3e da2ae7b6 da3b116b da50bb0e da521920 da684a5c da707d1b dab05519 dab2b020 dad65bc8 dae6eafb daf0f5a2 db15d760 db2a84b5 db376dad db489834 db72e124 db740a50 db89c76b dbba0ac6 dbbd693e dbce48f8 dbeba7c4 dbebc667 dbf06611
      dc38fc6f dcc317eb dcc7bd8b dcd39d24 dd05bafe dd32318b dd3a8720 dd3b6273 dd4ef9c9 dd5a7bad dd69984e dd6c2769 dd79daba dd9f2bff ddbb8ad2 ddc228e4 ddc4ec62 ddd4f15d dde9079e ddffbb5a de2b2522 de3dd7c8 de3fcad6 de4780d6 de680ac9 de79037f de87b32e de9a80bc de9fb445 dec2880d dec8dacb ded781df dee85195 defeaeff df0832dc df1ab8c8 df2f2f54 df3ef247 df7a5fc3 df7fe84f dfb293fa dfcc97b4 dfdfc403 dfe0934c dfe268d4 dff697cc
      e0119538 e04bc866 e04ed44d e086c49a e08a7cf6 e0909806 e092743e e0962383 e0b132c9 e0d348ff e0d9c190 e0de4fb4 e0eb6132 e0f2fd0e e0f351e9 e0fe7125 e12e5b78 e13467ee e13539f3 e150a26a e16ab0ec e16f0fda e1934917 e1af67fb e1b38775 e1bce2b1 e1c49e14 e1dd727f e1f81150 e1ff75d3 e222c145 e22a5fed e233f3e3 e23f97aa e2545c0a e25b8368 e2931a6e e2b21ec0 e2e106a4 e2fc345f e305c0ca e316b3fa e32ab8c7 e336bd24 e33a3abd e37921f0 e38aacd5 e3a2d81a e3b073a4 e3c2b0d7 e3d43fca e3dd8196 e3e16fe8 e3e210a2 e3f6d291 e3f79781 e3ffac71
      e41fe9c0 e4213f43 e44734fc e45360f9 e456ae7e e47e97ac e4862874 e49bb5d1 e4e57ce7 e4f4b59c e503bdb7 e51ba5f1 e51c59d4 e55ce02f e5674a2f e5727844 e58f575b e5a3f319 e5c677b2 e5ca8c23 e5fbbd28 e61478ec e644b336 e64ceaad e64d69ab e65ed9d4 e670ac2c e690efa7 e69155a2 e6a51c55 e6b2365e e6ee9242 e70d40a9 e70f4ee4 e737519f e73b8952 e73f1a42 e74da917 e75b0db8 e7653162 e76fdc07 e775343f e7b6ea58 e7cb4412 e7f4a196 e7f70091 e7f8bf5d
      e8323aef e87ba5fd e8cf4b9d e91c23b8 e94b7bed e94f8981 e97b83bb e98110d4 e98efa51 e9bed50d e9c8716a e9cd4773 e9dd9bbc e9e74fb3 e9f85789 ea0f77e5 ea2710e5 ea3e1f89 ea4563ab ea62c60e ea6ec067 ea88e961 ea8fb4af ea906adf eab24921 eabaeac3 eafa7c62 eafd038f eafedc7b eb00fabf eb0a888e eb2cd3e7 eb34b9ca eb42f37d eb4841fb eb4bd27f eb53ba1c eb588a4d eb65ae71 eb679058 eba94c4f ebbdadbc ebeb69f5
      ec0dade1 ec18a7df ec47de70 ecad71b6 ecb4445c ecb47244 ecb5fa13 ecd98ccb ed028240 ed15c47e ed24803c ed312153 ed802d42 ed8df3bf ed98e4c0 eda4702d eda8a74b eda95687 ede189aa ede3af6d edea691a ee057a4d ee26789d ee2b5e51 ee5039ad ee517653 ee856c0d ee94cf21 eea17166 eef04f9a ef13f5d0 ef5c6c53 ef5e9836 ef6916ff ef7e4ccf efc7b1cb efd4832b efe01605 efe37edd
      f019affd f01ab96e f01b3b51 f0272608 f046892b f06976e8 f075a53f f089794d f0bbf889 f0db92a3 f0fc8cfb f10176d5 f115f03b f11976ac f13657f7 f16f645e f175e271 f18600f5 f1ae8d08 f1c158e2 f1e0a271 f1e67dee f1f99ec0 f1ff8393 f201aa20 f21280c1 f2164cac f23371b1 f2550d63 f261a10c f263adfa f281e071 f28a4822 f2a42a55 f2a46b9b f2a5ff76 f2ab9582 f2ad8929 f2b27e16 f30918bd f317e6a0 f3636185 f3690aa4 f3690b08 f36e0d81 f37039e0 f39132c2 f3b581ac f3bf3c66 f3ccce0a f3eb6a7a
      f4065f8a f4263a2e f43fb0e5 f4613822 f461a481 f46870d7 f4801693 f499dd19 f4a9a679 f4b16cce f4dc5ef3 f4eaccec f4f4119f f52e6bd3 f52ef27c f52f3d4a f5368ce7 f5767166 f57e26f2 f59ae20d f5b10034 f5c01c53 f5d71512 f5f4aa51 f6377710 f648f9f6 f65f32f7 f685f11e f69a881e f6b700b6 f6b716e6 f6d4da7a f6d4de29 f6e3e611 f6f3a382 f7125baa f7525278 f76f8fc3 f7724e19 f7887739 f7935cc2 f7ab1b68 f7b11b73 f7e0a4ad f7e400bf f7ec5a50
      f8235153 f82533f8 f84912d4 f854168a f85a35e7 f8788213 f8791bdc f87b5981 f87e6501 f88b5c23 f8b230cf f8bec327 f8d72acf f8ddfd19 f8ee67be f8f62095 f9194044 f932718a f94680ad f96a7e52 f983d00e f99252e6 f9a58bb7 f9b7541b f9c7d0c9 f9cf8d37 f9dde2b6 f9dfa9ae fa0db473 fa29a5ea fa459310 fa49a1fe fa583989 fa625a2e fa8077fd fa869957 fa8ed49e fac38c30 fac9e85f facaf1da fad9ba91 fae9489e faf9a41b faf9f500 fb049dd5 fb08314c fb128107 fb23df71 fb282425 fb41d34a fb6391e6 fbab9e7d fbb293e6 fbba8c95 fbbeb06b fbc3ef45 fbf79d60 fbfb7cc8
      fc0bbd2a fc110f3d fc37fd95 fc395cb1 fc39cc52 fc7dc297 fc905347 fcb0cfbb fcc0c46b fcd49907 fcedc2e0 fd38f031 fd4c635c fd521f02 fd81d7d6 fd8cbe17 fda1a56c fda9510a fdaddc52 fdbdc23f fdbff4a7 fdc2c158 fdcccdb0 fde0e4d7 fde5032a fde5fb66 fdfc41cc fe122a2a fe28bed5 fe2ae526 fe342f30 fe348aa2 fe486d33 fe4e1e41 fe4ed4f2 fe61c606 fe92dea2 fe92f96d fed2c0d5 fed42576 feec0bc0 fef786b7 fef8f365 ff091c83 ff19da0d ff2a656f ff2c395a ff4060a9 ff6f663e ff7fddf7 ffabfeee ffc7531d ffc7af92 ffd6f037 ffe5d2fc fff5d2ce fff8d72a
