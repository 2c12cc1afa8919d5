# PROTOCOL/VARIANT[+MUTANT]/BOUNDS. It supplies every key that is left out below.
configuration: compaction/kafka-4.4/transaction
# The values below come from this configuration. To check another one, print the file again.
printed_from: compaction/kafka-4.4/transaction

set:
  # Maximum log end offset. Allowed: 0 to 16.
  offsets: 4
  # Distinct keys. Allowed: 1 to 3.
  keys: 1
  # Keys that can get a tombstone. Allowed: 0 to 3.
  deletable: 1
  # Values are written, not only tombstones. Allowed: true, false.
  values: true
  # A producer without an id writes. Allowed: true, false.
  plain: true
  # Producers with an id. Allowed: 0 to 2.
  producers: 1
  # Producers with an id use no transactions. Allowed: true, false.
  idempotent: false
  # A transaction can end without data. Allowed: true, false.
  empty_transactions: false
  # Version of the transaction protocol. Allowed: 1 to 2. Kafka's name: transaction.version.
  protocol: 2
  # A batch can have two records. Allowed: true, false.
  pairs: false
  # Records without a key are written. Allowed: true, false.
  unkeyed: false
  # A client can write its own delete horizon. Allowed: true, false.
  client_horizons: false
  # Segment rolls. Allowed: 0 to 16.
  rolls: 2
  # The high watermark rises in a separate step. Allowed: true, false.
  lagging: false
  # Last tick of the clock, which starts at 1. Allowed: 1 to 60.
  clock: 3
  # Tombstone retention, in ticks. Allowed: 0 to 60. Kafka's name: delete.retention.ms.
  retention: 2
  # A value that delete.retention.ms can change to. Allowed: 0 to 60, or none.
  altered: none
  # Minimum compaction lag, in ticks. Allowed: 0 to 60. Kafka's name: min.compaction.lag.ms.
  min_lag: 0
  # Maximum compaction lag, in ticks. Allowed: 0 to 60, or none. Kafka's name: max.compaction.lag.ms.
  max_lag: none
  # Minimum dirty ratio, in per cent. Allowed: 0 to 100. Kafka's name: min.cleanable.dirty.ratio.
  dirty_percent: 0
  # Maximum dirty batches in a second log. Allowed: 0 to 16.
  other: 0
  # Limit on writes to the second log. Allowed: 0 to 16, or none.
  other_writes: none
  # Ticks until a record must be cleaned. Allowed: 0 to 60, or none.
  patience: none
  # Smallest offset map, in keys. Allowed: 1 to 16.
  map_least: 3
  # Largest offset map, in keys. Allowed: 1 to 16.
  map_most: 3
  # Batches per merged segment. Allowed: 1 to 16.
  capacity: 1
  # Every batch has an offset index entry. Allowed: true, false.
  indexed: true
  # Whether a cleaning round is one step or several. Allowed: atomic, steps.
  grain: atomic
  # A cleaning round can be aborted. Allowed: true, false.
  aborts: false
  # The broker can crash. Allowed: true, false.
  crashes: false
  # A crash can lose the producer snapshots. Allowed: true, false.
  replays: false
  # Log truncations. Allowed: 0 to 7.
  truncations: 0
  # Crashes that lose the end of the log. Allowed: 0 to 7.
  losses: 0
  # Switches between compact and delete. Allowed: 0 to 15.
  policies: 0
  # Losses of the cleaner's checkpoint. Allowed: 0 to 15.
  forgets: 0
  # Ticks until an idle producer expires. Allowed: 0 to 60, or none. Kafka's name: producer.id.expiration.ms.
  expiry: none
  # Retention can delete the oldest segment. Allowed: true, false. Kafka's name: cleanup.policy.
  deletes: false
  # DeleteRecords can move the log start. Allowed: true, false.
  deletes_records: false
  # The consumer's isolation level, if there is one. Allowed: none, read_uncommitted, read_committed. Kafka's name: isolation.level.
  reader: none
  # Replicas. Allowed: 1 to 2. Kafka's name: replication.factor.
  replicas: 1
  # The follower runs its own cleaner. Allowed: true, false.
  follower_cleans: false
  # The follower can become the leader. Allowed: true, false.
  elects: false
  # Check that tombstones and markers are eventually removed. Allowed: true, false.
  watch: false
  # Check that an idle cleaning round changes nothing. Allowed: true, false.
  idempotence: false
  # Truncations and crashes load stored producer snapshots. Allowed: true, false.
  snapshots: false
  # Truncations stay above the high watermark. Allowed: true, false.
  above_watermark: false
  # Truncations, policy changes and DeleteRecords can happen during a round. Allowed: true, false.
  round_events: false

rules:
  # The aborted transactions that the cleaner loads while it builds the offset map. Allowed: whole-segment, from-first-dirty.
  aborted: whole-segment
  # When a truncation lowers the cleaner's checkpoint. Allowed: compacted, always.
  clamp: compacted
  # How the broker handles a delete horizon that a client set. Allowed: kept, cleared.
  client_horizon: kept
  # How replaying an emptied transaction marker affects the producer's epoch. Allowed: forgets-epoch, keeps-epoch.
  emptied_marker: forgets-epoch
  # Which of two eligible logs the cleaner takes first. Allowed: dirtiest, overdue.
  first_log: dirtiest
  # The first sequence number that the log accepts from an unknown producer. Allowed: any, zero-in-new-log.
  first_sequence: any
  # The batch that the cleaner keeps, even if empty, so that consumers can reach the log end offset. Allowed: off, upper-bound, high-watermark.
  last_of_round: high-watermark
  # How the cleaner decides that a transaction marker has expired. Allowed: segment-mtime, batch-header, checkpoint-pair, checkpoint-list, record-header.
  markers: batch-header
  # Whether a producer snapshot outlives the marker of a transaction that is open in it. Allowed: kept, deleted.
  outdated_snapshot: kept
  # Whether the cleaner waits for all replicas before it removes a tombstone or marker. Allowed: alone, replicated.
  removal: alone
  # Which truncations abort a cleaning round. Allowed: below-active, always.
  round_abort: below-active
  # When a truncation replays the batches after the producer snapshot that it loads. Allowed: with-producers, always.
  snapshot_replay: with-producers
  # The tombstone batches that get a delete horizon. Allowed: retained, mapped, clean.
  stamp: retained
  # How the cleaner decides that a tombstone has expired. Allowed: segment-mtime, batch-header, checkpoint-pair, checkpoint-list, record-header.
  tombstones: batch-header
  # The condition that makes a log eligible for cleaning. Allowed: dirty, passed-horizon.
  worth: dirty

# Random walks instead of an exhaustive search, unless their number is 0.
walks: {number: 0, seed: 0, steps: 100}

# Check every property in every state, even after an event that it excludes.
# With false, a setting that permits a loss switches the property off, and the check passes.
unconditional: false

# A property's verdict: holds, holds unconditionally, not violated, not exercised, fails, or fails in N.
# `fails because CAUSE and CAUSE` accepts a failure only for those causes.
# `states: N` pins the number of states. Any other violation fails the check.
expect:
