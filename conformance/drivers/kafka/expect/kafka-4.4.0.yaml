# What Apache Kafka 4.4.0 does otherwise than the traces that the oracle meets, as `replay --expect` reads it. Entries, steps
# and messages are written by --update-expect. A reason is given to a whole class of deviations, told by its message. Each
# trace here is also one whose `holds_for` leaves this version's variant out, but for those of a
# segment that was rolled, and that of a seek.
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
- trace: compaction/checkpoint-pair-tombstone-never-goes-repaired
  step: '7'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2] [3..3: 3 x=3], got [0..0 horizon 5100: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2] [3..3: 3 x=3]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/data-outlive-their-marker-on-a-follower-repaired
  step: '12'
  message: 'log: expected [3..3: 3 k=v3] [4..4 of p transactional ABORT horizon 5050], got [3..3: 3 k=v3] [4..4 of p transactional emptied marker]'
  reason: no release waits for the other replicas before a removal (docs/compaction.md 6.2)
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
- trace: compaction/kafka-4545-reader-misses-tombstone-repaired
  step: '11'
  message: 'log: expected [1..1: 1 k=(null)] [2..2: 2 x=2] [3..3: 3 x=3], got [1..1 horizon 5100: 1 k=(null)] [2..2: 2 x=2] [3..3: 3 x=3]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/kafka-4545-tombstone-goes-with-the-first-round-repaired
  step: '8'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2], got [0..0 horizon 5100: 0 k=(null)] [1..1: 1 x=1] [2..2: 2 x=2]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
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
- trace: compaction/records-never-mapped-after-lost-end-repaired
  step: '6'
  message: 'first dirty offset: expected 0, got 2'
  reason: 'N8: a start that has lost the end of the log lowers no checkpoint; one that is not above the end is taken as it stands (LogCleanerManager#cleanableOffsets; docs/findings/checkpoint-above-a-truncation.md)'
- trace: compaction/records-never-mapped-after-truncation-without-compaction-repaired
  step: '7'
  message: 'first dirty offset: expected 0, got 2'
  reason: 'N8: a truncation lowers the checkpoint only while the policy contains compact (LogCleanerManager#maybeTruncateCheckpoint; docs/findings/checkpoint-above-a-truncation.md)'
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
- trace: compaction/row/2.7-a-truncation-lowers-the-checkpoint
  step: '5'
  message: 'first dirty offset: expected 0, got 1'
  reason: 'N8: a start that has lost the end of the log lowers no checkpoint; one that is not above the end is taken as it stands (LogCleanerManager#cleanableOffsets; docs/findings/checkpoint-above-a-truncation.md)'
- trace: compaction/row/3.2-commit-at-its-horizon
  step: '1'
  message: 'segments after the refusals: expected 0, got 0 1'
  reason: Kafka rolls a full segment before it looks at the producer, so that a refused append can leave a new segment (docs/compaction.md 3.4)
- trace: compaction/row/4.1-the-age-of-the-file-keeps-it
  step: '4'
  message: 'log: expected [0..0: 0 k=(null)], got [0..0 horizon 5050: 0 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/row/a5-a-marker-before-its-horizon
  step: '1'
  message: 'segments after the refusals: expected 0, got 0 1'
  reason: Kafka rolls a full segment before it looks at the producer, so that a refused append can leave a new segment (docs/compaction.md 3.4)
- trace: compaction/row/a6-a-marker-at-its-horizon-gone
  step: '1'
  message: 'segments after the refusals: expected 0, got 0 1'
  reason: Kafka rolls a full segment before it looks at the producer, so that a refused append can leave a new segment (docs/compaction.md 3.4)
- trace: compaction/row/a7-an-emptied-marker-gone
  step: '1'
  message: 'segments after the refusals: expected 0, got 0 1'
  reason: Kafka rolls a full segment before it looks at the producer, so that a refused append can leave a new segment (docs/compaction.md 3.4)
- trace: compaction/row/a7-an-emptied-marker-kept
  step: '1'
  message: 'segments after the refusals: expected 0, got 0 1'
  reason: Kafka rolls a full segment before it looks at the producer, so that a refused append can leave a new segment (docs/compaction.md 3.4)
- trace: compaction/row/b5-a-tombstone-without-a-horizon
  step: '4'
  message: 'log: expected [0..0: 0 k=(null)], got [0..0 horizon 5050: 0 k=(null)]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/row/c-the-batch-is-stamped-some-records-retained
  step: '5'
  message: 'log: expected [0..1: 0 k=v, 1 x=(null)] [2..2: 2 k=v2], got [0..1 horizon 5100: 0 k=v, 1 x=(null)] [2..2: 2 k=v2]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/horizon-renewed/s5/repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1], got [0..0 horizon 5100: 0 k=(null)] [1..1: 1 x=1]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/old-files-deleted-last-first/s15/repaired
  step: '11'
  message: 'log: expected [2..2: 2 k=(null)] [3..3: 3 k=v3], got [1..1: 1 k=v1] [2..2 horizon 5000: 2 k=(null)] [3..3: 3 k=v3]; segments: expected 0 3, got 0 1 2 3'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/old-files-deleted-last-first/s2/repaired
  step: '11'
  message: 'log: expected [2..2: 2 k=(null)] [3..3: 3 x=3], got [1..1: 1 k=v1] [2..2 horizon 5000: 2 k=(null)] [3..3: 3 x=3]; segments: expected 0 3, got 0 1 2 3'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/old-files-deleted-last-first/s7/repaired
  step: '6'
  message: 'log: expected [0..0: 0 k=(null)], got [0..0]'
  reason: 'N1 and N3: stamped a round earlier, the tombstone goes a round earlier (docs/findings/early-stamp.md)'
- trace: compaction/slip/stays-at-the-horizon/l2/repaired
  step: '5'
  message: 'log: expected [0..0: 0 k=(null)] [1..1: 1 x=1], got [0..0 horizon 5050: 0 k=(null)] [1..1: 1 x=1]'
  reason: 'N1 and N3: Kafka stamps a tombstone in the first pass that keeps it, not in the first that finds it clean (docs/findings/early-stamp.md)'
- trace: compaction/slip/stays-at-the-horizon/l6
  step: '7'
  message: 'log: expected [1..1: 1 k=(null)] [2..2: 2 x=2], got [1..1 horizon 5100: 1 k=(null)] [2..2: 2 x=2]'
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
- trace: consumer/clean-elections/kip-320/violates-p5-zombie-twin
  step: '8'
  message: 'answer: expected no answer, got records 1:r0-1/e0; state of the consumer: expected fetches, at 1, behind epoch 0, leader B, leader epoch 1, got fetches, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'an answer is taken whatever the leader epoch of its request (FetchCollector#handleInitializeSuccess; docs/findings/late-answer.md)'
- trace: consumer/committed-with-epoch/no-epoch/violates-p5-told-twin
  step: '0'
  message: 'state of the consumer: expected validates, at 2, behind epoch 0, leader A, leader epoch 0, got has no position yet'
  reason: 'the client asks for what its group has committed at its first poll, which the setup of this trace does not have'
- trace: consumer/committed-without-epoch/kip-320/2-the-position-is-reset
  step: '0'
  message: 'state of the consumer: expected fetches, at 2, leader A, leader epoch 0, got has no position yet'
  reason: 'the client asks for what its group has committed at its first poll, which the setup of this trace does not have'
- trace: consumer/committed-without-epoch/kip-320/violates-p5-told
  step: '0'
  message: 'state of the consumer: expected fetches, at 2, leader A, leader epoch 0, got has no position yet'
  reason: 'the client asks for what its group has committed at its first poll, which the setup of this trace does not have'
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
- trace: consumer/restart-on-old-metadata/kip-320/violates-p5-calm-twin
  step: '11'
  message: 'state of the consumer: expected validates, at 2, behind epoch 1, leader epoch 1, got fetches, at 2, behind epoch 1'
  reason: 'a committed epoch does not become the last one seen where none was (Metadata#updateLastSeenEpochIfNewer; docs/findings/committed-epoch-before-metadata.md)'
- trace: consumer/topic-created-anew/franz-go/violates-p5-java-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: OffsetForLeaderEpoch: epoch 1, leader epoch 0; state of the consumer: expected waits for an offset to reset to, got validates, at 3, behind epoch 1, leader A, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
- trace: consumer/topic-created-anew/franz-go/violates-p5-told-twin
  step: '10'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 1, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 1; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
- trace: consumer/topic-created-anew/kip-320/violates-p5-alo-twin
  step: '5'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 0; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
- trace: consumer/topic-created-anew/kip-320/violates-p5-calm-twin
  step: '6'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 1, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 1; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 1'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
- trace: consumer/topic-created-anew/kip-320/violates-p5-told-twin
  step: '8'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 0; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
- trace: consumer/topic-created-anew/leader-epoch-alone/violates-p5-alo-twin
  step: '5'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 0; state of the consumer: expected waits for an offset to reset to, got validates, at 2, behind epoch 0, leader B, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
- trace: consumer/topic-created-anew/leader-epoch-alone/violates-p5-zombie-twin
  step: '7'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got nothing; state of the consumer: expected waits for an offset to reset to, got fetches, at 2, behind epoch 0, leader A, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
- trace: consumer/topic-created-anew/strict/8-metadata-of-another-topic-is-accepted
  step: '4'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 2, leader epoch 0, topic id 2; state of the consumer: expected waits for an offset to reset to, got fetches, at 2, behind epoch 0, leader A, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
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
  link: docs/compaction.md
- trace: compaction/finding-n2-stale-abort-entry-repaired
  step: '11'
  message: 'answer: expected from 3, bound 5, cleaned to 5, keys mapped: 1, got from 3, bound 5, cleaned to 5, keys mapped: 0'
  reason: 'N2: while the map is built, the aborted transactions of the whole segment count, also those that ended below the first dirty offset (Cleaner#buildOffsetMap).'
  link: docs/compaction.md
- trace: compaction/finding-n3-length-of-the-round-repaired
  step: '9'
  message: 'log: expected [1..1: 1 k=(null)], got [1..1 horizon 5100: 1 k=(null)]'
  reason: 'N3: the horizon is counted from the start of the round that drops the value (Cleaner#doClean).'
  link: docs/compaction.md
- trace: compaction/finding-n5-epoch-of-an-emptied-marker-repaired
  step: '17'
  message: 'producers: expected 7: epoch 4, last data -1, last sequence -1, got 7: epoch -1, last data -1, last sequence -1'
  reason: 'N5: the epoch in an emptied marker is not learnt when the log is replayed (ProducerAppendInfo#append).'
  link: docs/compaction.md
- trace: compaction/finding-n6-horizon-of-a-client-repaired
  step: '2'
  message: 'log: expected [0..0: 0 k=v] [1..1: 1 k=(null)], got [0..0: 0 k=v] [1..1 horizon 5: 1 k=(null)]'
  reason: 'N6: a horizon that a client has set is kept (LogValidator).'
  link: docs/compaction.md
- trace: compaction/finding-n8-checkpoint-above-a-truncation-repaired
  step: '15'
  message: 'answer: expected from 0, bound 4, cleaned to 4, keys mapped: 3, got from 3, bound 4, cleaned to 4, keys mapped: 1'
  reason: 'N8: a truncation lowers the checkpoint only while the policy contains compact (LogCleanerManager#maybeTruncateCheckpoint).'
  link: docs/compaction.md
- trace: consumer/commit/epoch-before-any-metadata-kept
  step: '2'
  message: 'state of the consumer: expected validates, at 3, behind epoch 2, leader epoch 2, got fetches, at 3, behind epoch 2'
  reason: a committed epoch does not become the last one seen where none was (Metadata#updateLastSeenEpochIfNewer; docs/findings/committed-epoch-before-metadata.md)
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
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
- trace: consumer/topic/created-anew-resets
  step: '6'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 3, leader epoch 0, topic id 2; state of the consumer: expected waits for an offset to reset to, got fetches, at 3, behind epoch 0, leader A, leader epoch 0'
  reason: 'a position outlives its topic: OffsetsForLeaderEpoch names no topic id (docs/consumers.md 8)'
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
- trace: fencing/regression/slow-handler-commits-with-the-newest-epoch
  step: '6'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1; committed: expected t-1 = 3, got t-1 = 2'
  reason: An epoch equal to the member epoch is accepted for any partition, owned or not (ConsumerGroup#validateOffsetCommit); the traces hold it against ownership.
  link: docs/findings/late-commit-after-second-revocation.md
- trace: replication/finding-known-record-keeps-proposal
  step: '16'
  message: 'state of A: expected leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 2, ISR {A, C}, proposed ISR {A, B, C}, remote ends {B: 2, C: 2}, got leads epoch 0, partition epoch 1, log 0:r0/e0 1:r1/e0, high watermark 2, ISR {A, C}, remote ends {B: 2, C: 2}'
  reason: a record that the leader knows already drops its proposal (docs/findings/proposal-dropped.md)
