# README.md describes the format.

harms:
  idle log: [idle-log-drops-tombstones]
  uncleaned log: [every-record-cleaned]
  late removal: [tombstone-removed, marker-removed]
  wrong records: [latest-value-kept, deleted-key-stays-deleted, consumer-sees-deletion, deletion-visible-full-time,
    marker-outlives-data, aborted-records-indexed, read-committed-isolated, index-entry-has-marker, cleaner-below-lso,
    clean-keys-unique, superseded-before-horizon, idle-round-changes-nothing, superseded-records-removed,
    aborted-records-removed]
  cleaner: [no-early-horizon, delete-retention-honoured, producer-epoch-kept, work-ends]
  wrong fetch: [fetch-returns-next-records]
  broken cleaner: [records-unaltered, horizon-never-changes, swap-survives-crash, producer-sequence-kept, follower-reaches-end,
    cleaner-advances]
  wrong response: [write-takes-effect, log-changes-as-requested, minimum-lag-honoured]

limits:
- cause: No cleaning round runs without new writes, so an expired tombstone or marker stays.
  harm: idle log
  trigger: [ExpiredInIdleLog + Last]

- cause: The log is not dirty enough, and the maximum lag is unset or longer than the property waits.
  harm: uncleaned log
  trigger: [NotDirtyEnough + Last]

- cause: A dirtier log that keeps receiving writes always goes first.
  harm: uncleaned log
  trigger: [Outranked + !Overdue + Last]

- cause: The fix stamps only tombstones below the checkpoint, so a round whose checkpoint is lost or lowered does not count.
  harm: late removal
  trigger: [Swapped < LostCheckpoint|Truncated|RoundInterrupted, Crash + RoundInterrupted + CrashSwap|CrashDeleted|CrashRenamed]
  with: stamp=clean

- cause: The fix keeps a tombstone or a marker until the follower has it.
  harm: late removal
  trigger: [Unreplicated + Swapped|CrashSwap|CrashDeleted|CrashRenamed]
  with: removal=replicated

- cause: A truncation removes a transaction's marker from the active segment. The running round then treats its data as committed.
  name: limit-a-truncation-removes-an-abort-marker
  harm: wrong records
  trigger: [MarkerTruncated + ChangeDuringRound + !RoundInterrupted]
  fix: round_abort=always
  finding: truncated-marker

- cause: A truncation skips the replay after all producers have expired, so the log forgets an open transaction.
  harm: wrong records
  trigger: [Truncation + ReplaySkipped + !TransactionReopened]
  fix: snapshot_replay=always
  report:
    name: truncation-forgets-transaction
    impact: Aborted records become visible, and can replace a committed value
    harm: wrong data
    features: [KIP-98]

- cause: A producer snapshot outlives a cleaned marker, so loading it reopens that transaction.
  harm: wrong records
  trigger: [SnapshotReload + CleanedTransactionReopened]
  fix: outdated_snapshot=deleted

- cause: A follower misses a tombstone or a marker, because it is offline for longer than delete.retention.ms.
  harm: wrong records
  trigger: [Unreplicated + B7|A6Gone|A6Header|CrashSwap|CrashDeleted|CrashRenamed]
  fix: removal=replicated
  report:
    name: offline-follower-revives-keys
    impact: A deleted key comes back, or a transaction loses its outcome, when that follower becomes the leader
    harm: wrong data
    advice: >-
      Keep the topic's delete.retention.ms above your longest outage, which keeps tombstones that much longer. After a longer outage, let the
      broker copy its compacted partitions again from an empty log. Remove its log only while the partition has a leader and at least
      min.insync.replicas other replicas in its ISR, or the empty log can be elected.
