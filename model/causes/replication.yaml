# README.md describes the format.

- cause: "stale-future-replica: a future replica misses a truncation below its high watermark during a disk outage."
  properties: [logs-match-by-epoch, follower-log-is-prefix, truncation-is-minimal]
  trigger: [DiskOutage < Cut < FutureBack < FutureReplaces]

- cause: The high watermark waits for a replica outside the ISR, and is not recomputed once that replica is fenced or stops fetching.
  properties: [watermark-reaches-end]
  trigger: ["HighWaitsCaughtUp, Fence|Shutdown|Registered|ShrinkNobody|Shrink"]
  fix: watermark_check=at-once

- cause: A move between log directories loses an empty leader epoch (KAFKA-15608).
  properties: [truncation-ends, replicas-catch-up]
  trigger: [FutureReplaces + EpochLost]
  fix: moved_epoch=kept

- cause: The broker trusts a damaged leader-epoch-checkpoint.
  properties: [one-commit-per-offset, leader-has-committed, isr-has-committed, no-acked-record-lost, logs-match-by-epoch,
    isr-logs-agree, follower-log-is-prefix, truncation-is-minimal, watermark-replicated, latest-offset-monotonic,
    committed-not-truncated, truncation-ends]
  trigger: [DamagedCheckpoint]

- cause: Records in an old format have no leader epoch. Logs can diverge, and a follower can stay out of range.
  properties: &logs [one-commit-per-offset, leader-has-committed, isr-has-committed, no-acked-record-lost, logs-match-by-epoch,
    isr-logs-agree, follower-log-is-prefix, truncation-is-minimal, watermark-replicated, latest-offset-monotonic,
    committed-not-truncated, follower-watermark-bounded, truncation-ends, replicas-catch-up, watermark-reaches-end]
  trigger: [RecordWithoutEpoch]

- cause: A follower that has a cached epoch stays out of range on a leader with an old message format, even without records.
  properties: [truncation-ends, replicas-catch-up]
  trigger: [OldFormatBroker + DivergeUndefined|EpochEndUndefined]

- cause: One broker predates truncation on fetch.
  properties: *logs
  trigger: [OtherVersion]
