# README.md describes the format.

- cause: No cleaning round runs without new writes, so an expired tombstone or marker stays.
  properties: [idle-log-drops-tombstones]
  trigger: [ExpiredInIdleLog + Last]

- cause: The log is not dirty enough, and the maximum lag is unset or longer than the property waits.
  properties: [every-record-cleaned]
  trigger: [NotDirtyEnough + Last]

- cause: A dirtier log that keeps receiving writes always goes first.
  properties: [every-record-cleaned]
  trigger: [Outranked + !Overdue + Last]

- cause: The fix stamps only tombstones below the checkpoint, so a round whose checkpoint is lost or lowered does not count.
  properties: [tombstone-removed]
  trigger: [Swapped < LostCheckpoint|Truncated|RoundInterrupted, Crash + RoundInterrupted + CrashSwap|CrashDeleted|CrashRenamed]
  with: stamp=clean

- cause: The fix keeps a tombstone or a marker until the follower has it.
  properties: [tombstone-removed, marker-removed]
  trigger: [Unreplicated + Swapped|CrashSwap|CrashDeleted|CrashRenamed]
  with: removal=replicated

- cause: A truncation removes an ABORT marker from the active segment. The running round then treats its data as committed.
  properties:
    [latest-value-kept, aborted-records-removed, idle-round-changes-nothing, consumer-sees-deletion, deletion-visible-full-time]
  trigger: [AbortTruncated + ChangeDuringRound + !RoundInterrupted]

- cause: A truncation skips the replay after all producers have expired, so the log forgets an open transaction.
  properties: [latest-value-kept, aborted-records-indexed, read-committed-isolated, aborted-records-removed]
  trigger: [Truncation + ReplaySkipped + !SnapshotReload]
  fix: snapshot_replay=always

- cause: A follower misses a tombstone or a marker, because it is offline for longer than delete.retention.ms.
  properties: [deleted-key-stays-deleted, marker-outlives-data]
  trigger: [Unreplicated + B7|A6Gone|A6Header|CrashSwap|CrashDeleted|CrashRenamed]
  fix: removal=replicated
