# README.md describes the format.

harms:
  stall: [replicas-catch-up, truncation-ends, watermark-reaches-end, work-ends]
  divergence: [logs-match-by-epoch, follower-log-is-prefix, truncation-is-minimal]
  loss: [one-commit-per-offset, leader-has-committed, isr-has-committed, no-acked-record-lost, isr-logs-agree,
    watermark-monotonic, watermark-replicated, follower-watermark-bounded, latest-offset-monotonic, committed-not-truncated]
  leadership: [one-leader-per-epoch, one-writer-per-epoch, broker-epochs-monotonic]
  wrong response: [produce-response-correct, replica-response-correct, controller-response-correct]

limits:
- cause: A future replica misses a truncation below its high watermark during a disk outage.
  name: limit-stale-future-replica-a-future-replica
  harm: divergence
  trigger: [DiskOutage < Cut < FutureBack < FutureReplaces]
  finding: stale-future-replica

- cause: The high watermark waits for a replica outside the ISR, and is not recomputed once that replica is fenced or stops fetching.
  harm: stall
  trigger: [HighWaitsCaughtUp]
  fix: watermark_check=at-once

- cause: A move between log directories loses an empty leader epoch (KAFKA-15608).
  harm: stall
  trigger: [FutureReplaces + EpochLost]
  fix: moved_epoch=kept

- cause: Before truncation on fetch, a follower truncates to its high watermark if a move has lost its leader's epoch (KAFKA-15608).
  harm: loss
  trigger: [Move < FutureReplaces + EpochLost < EpochEndUndefined < Cut]
  fix: truncation=on-fetch

- cause: The broker trusts a damaged leader-epoch-checkpoint.
  harm: loss
  trigger: [DamagedCheckpoint]

- cause: Records in an old format have no leader epoch. Logs can diverge, and a follower can stay out of range.
  harm: loss
  trigger: [RecordWithoutEpoch]

- cause: A broker with an old message format caches no epochs, so it truncates to its high watermark, as before KIP-101.
  harm: loss
  trigger: [OldFormatBroker + FollowNoEpoch + Cut]

- cause: A follower that has a cached epoch stays out of range on a leader with an old message format, even without records.
  harm: stall
  trigger: [OldFormatBroker + DivergeUndefined|EpochEndUndefined]

- cause: One broker predates truncation on fetch.
  harm: loss
  trigger: [OtherVersion]
