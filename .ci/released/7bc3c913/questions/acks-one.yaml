# PROTOCOL/VARIANT[+MUTANT]/BOUNDS. It supplies every key that is left out below.
configuration: replication/kafka-4.4/below-the-minimum
# The values below come from this configuration. To check another one, print the file again.
printed_from: replication/kafka-4.4/below-the-minimum
printed_by: 0.3.0

set:
  # Brokers; those outside start.isr start without the partition. Allowed: 1 to 4. Kafka's name: replication.factor.
  brokers: 3
  # Minimum ISR size. Allowed: 1 to 4. Kafka's name: min.insync.replicas.
  min_isr: 2
  # The controller keeps eligible leader replicas (KIP-966). Allowed: true, false. Kafka's name: eligible.leader.replicas.version.
  elr: true
  # The first leader. Allowed: A, B, C, D.
  start.leader: A
  # Records at the start; committed if start.isr meets min_isr. Allowed: 0 to 4.
  start.records: 0
  # The ISR at the start. Allowed: a list of A, B, C, D.
  start.isr: [A, B]
  # High watermarks start checkpointed. Allowed: true, false.
  start.checkpointed: false
  # Records that each broker appends as the leader. Allowed: 0 to 4 for every broker, or a list of up to 4 that starts with A's.
  writes: [1, 0, 0, 0]
  # Maximum log end offset. Allowed: 0 to 8.
  offsets: 8
  # Leader epoch after which the controller starts no election. Allowed: 0 to 6.
  epochs: 6
  # Preferred leader elections. Allowed: 0 to 6.
  preferred: 0
  # Elections of any ISR member. Allowed: 0 to 6.
  chosen: 0
  # Unclean elections, when there is no leader. Allowed: 0 to 6. Kafka's name: unclean.leader.election.enable.
  unclean: 0
  # Times that the controller fences a broker. Allowed: 0 to 6.
  fences: 1
  # Brokers that can be fenced. Allowed: a list of A, B, C, D.
  fenced: [A, B]
  # Times that the controller unfences a broker. Allowed: 0 to 6.
  unfences: 0
  # Controlled shutdowns. Allowed: 0 to 4. Kafka's name: controlled.shutdown.enable.
  shutdowns: 0
  # Crashes of each broker. Allowed: 0 to 6 for every broker, or a list of up to 4 that starts with A's.
  crashes: [0, 0, 0, 0]
  # Brokers that can stop cleanly instead of crashing. Allowed: a list of A, B, C, D.
  stops: []
  # Brokers whose epoch checkpoint can be damaged. Allowed: a list of A, B, C, D.
  damages: []
  # A crashed broker restarts. Allowed: true, false.
  restarts: true
  # Brokers that can lose unflushed records in a crash. Allowed: a list of A, B, C, D.
  lossy: []
  # Offset below which records survive a crash. Allowed: 0 to 8.
  flushed: 0
  # Request timeouts of each broker. Allowed: 0 to 7 for every broker, or a list of up to 4 that starts with A's.
  fails: [0, 0, 0, 0]
  # Times that each leader checks for lagging followers. Allowed: 0 to 4.
  shrinks: 0
  # A waiting fetch can time out. Allowed: true, false.
  expires: false
  # Running brokers checkpoint the high watermark. Allowed: true, false.
  checkpoints: false
  # Metadata records that a broker applies at once. Allowed: 1 to 255.
  batch: 255
  # Brokers that append batches of two records. Allowed: a list of A, B, C, D.
  pairs: []
  # Brokers whose records have no leader epoch. Allowed: a list of A, B, C, D.
  old_formats: []
  # Brokers that move their replica to another disk. Allowed: a list of A, B, C, D.
  moves: []
  # Outages of the disk that a replica moves to. Allowed: 0 to 15.
  outages: 0
  # A leader reads a fetch and records its position in two steps. Allowed: true, false.
  split_fetches: false
  # AlterPartition requests that each broker resends after a timeout. Allowed: 0 to 4.
  resends: 0
  # Followers that can restart before the controller notices a crash. Allowed: a list of A, B, C, D.
  unnoticed: []
  # Convergence is checked at rest, even if further faults are allowed. Allowed: true, false.
  settles: false
  # A broker that stopped cleanly stays eligible when it registers again. Allowed: true, false.
  clean_starts: false
  # Running brokers also checkpoint an unchanged high watermark. Allowed: true, false.
  idle_checkpoints: false
  # No leader epoch is reserved for a restart, and a registration that needs a seventh is dropped. Allowed: true, false.
  counts_epochs: false
  # A leader below min.insync.replicas appends writes with acks=1. Allowed: true, false.
  acks_one: true

rules:
  # Whether an `OffsetsForLeaderEpoch` response includes the epoch of its end offset. Allowed: untold, told.
  answered_epoch: told
  # Where a follower fetches after truncating inside a batch. Allowed: target, batch-base.
  batch_cut: target
  # When a leader adds its epoch to the epoch cache. Allowed: first-append, election.
  epoch_mark: election
  # How a leader discards its followers' positions under `remote_state`. It matters only with `split_fetches`. Allowed: replaced, replaced-unchecked, reset.
  follower_state: replaced
  # The truncations of the current replica that mark the future replica for truncation. Allowed: complete-truncation, every-truncation, never.
  future_mark: complete-truncation
  # How a future replica (a copy that moves to another log directory) finds where to truncate. Allowed: asks, currents-offset, asks-once, on-fetch.
  future_replica: asks
  # What must be equal before a future replica replaces the current one. Allowed: end-offset, end-offset-and-epoch.
  future_swap: end-offset
  # What `future_replica=on-fetch` does if the current replica cannot look up the future replica's latest epoch. Allowed: out-of-range, removed.
  future_unknown_epoch: out-of-range
  # Whether a leader keeps a pending ISR change when it receives metadata that it already has. Allowed: drops-proposal, keeps-proposal.
  known_record: drops-proposal
  # How a follower recognises a stale fetch response. Allowed: by-offset, by-offset-and-epoch.
  late_answer: by-offset-and-epoch
  # Whether a move between log directories keeps a leader epoch that has no records. Allowed: lost, kept, whole-history.
  moved_epoch: lost
  # A leader records no position for a fetch that it has read in an earlier leader epoch (KAFKA-15590). It matters only with `split_fetches`. Allowed: true, false.
  rechecks_fetch_epoch: false
  # After a crash, a follower fetches the records above its high watermark again, and replaces them (KAFKA-21650). Allowed: true, false.
  refetches_tail: false
  # The controller raises the partition epoch when it rejects a proposal with `INELIGIBLE_REPLICA`. This fixes the bug in `docs/findings/resent-proposal.md`. Allowed: true, false.
  rejection_raises_epoch: false
  # When a leader resets the positions that it has recorded for its followers. Allowed: new-leader, skipped-epoch, new-epoch.
  remote_state: new-leader
  # The epoch that a follower's requests carry for fencing. Allowed: none, expected, current.
  request_epoch: current
  # Under truncation on fetch, a follower appends no batch from an epoch after its own (KAFKA-18723). Allowed: true, false.
  # It follows `late_answer`, unless you set it.
  # stops_at_later_epoch: true
  # How a follower finds where to truncate. Allowed: high-watermark, kip101, kip279, on-fetch.
  truncation: on-fetch
  # When a leader recomputes the high watermark after it stops waiting for a replica. Allowed: next-change, at-once.
  watermark_check: next-change

# Random walks instead of an exhaustive search, unless their number is 0.
walks: {number: 0, seed: 0, steps: 100}

# Check every property in every state, even after an event that it excludes.
# With false, a setting that permits a loss switches the property off, and the check passes.
unconditional: false

# A property's verdict: holds, not violated, not exercised, fails, or fails in N.
# `fails because CAUSE and CAUSE` accepts a failure only for those causes.
# `states: N` pins the number of states. Any other violation fails the check.
expect:
  states: 34473
