# PROTOCOL/VARIANT[+MUTANT]/BOUNDS. It supplies every key that is left out below.
configuration: gaps/kafka-4.4/copy-leads

set:
  # Replicas of the partition. Allowed: 2 to 4. Kafka's name: replication.factor.
  brokers: 3
  # Replicas that start outside the ISR. Allowed: 0 to 3.
  outside: 1
  # The smallest ISR that accepts writes. Allowed: 1 to 4. Kafka's name: min.insync.replicas.
  min_isr: 1
  # Record keys. Allowed: 1 to 2.
  keys: 2
  # The ISR starts with one committed record. Allowed: true, false.
  committed: true
  # Batches of one record. Allowed: 0 to 8.
  writes: 3
  # Batches of two records. Allowed: 0 to 4.
  pairs: 0
  # One transaction writes a record, and is aborted. Allowed: true, false.
  transaction: false
  # Elections of another leader. Allowed: 0 to 6.
  elections: 2
  # Each election chooses the next broker. Allowed: true, false.
  in_turn: true
  # A leader stops writing after this many records in its epoch. Allowed: 0 to 20 for every broker, or a list of up to 4 that starts with A's.
  epoch_records: [2, 2, 0, 0]
  # An election can choose a replica outside the ISR. Allowed: true, false. Kafka's name: unclean.leader.election.enable.
  unclean: false
  # Followers that are fenced and leave the ISR. Allowed: 0 to 6.
  shrinks: 1
  # Cleaning rounds that remove a record. Allowed: 0 to 4.
  cleanings: 1
  # DeleteRecords requests, for any offset. Allowed: 0 to 4.
  deletions: 0
  # Deletions of segments by one replica's retention. Allowed: 0 to 4.
  retentions: 0
  # Followers that are replaced by empty replicas. Allowed: 0 to 4.
  new_replicas: 0
  # Clean restarts. Allowed: 0 to 4.
  restarts: 0
  # Crashes, which lose no record but recent checkpoints. Allowed: 0 to 4.
  crashes: 0
  # Lost fetch responses. Allowed: 0 to 4.
  lost_responses: 0

rules:
  # A new log start offset is written to its checkpoint file at once. Allowed: true, false.
  checkpoints_log_start: false
  # Looking up the high watermark's batch never moves it below the log start offset. Allowed: true, false.
  clamps_watermark: false
  # A follower discards its log if, at its first fetch of an epoch, the leader has deleted all of it. Allowed: true, false.
  discards_unchecked_log: false
  # A follower joins the ISR only once its log start offset has reached the leader's. Allowed: true, false.
  isr_needs_log_start: false
  # The cleaner keeps the header of each epoch's first batch, and a log's first epoch starts at its log start offset. Allowed: true, false.
  keeps_epoch_starts: false

# Random walks instead of an exhaustive search, unless their number is 0.
walks: {number: 0, seed: 0, steps: 100}

# Check every property in every state, even after an event that it excludes.
unconditional: false

# A property's verdict: holds, holds unconditionally, not violated, not exercised, fails, or fails in N.
# `states: N` pins the number of states. Any other violation fails the check.
expect:
  states: 70972
  committed-value-kept: fails in 12
  replicas-serve-same-values: fails in 11
  only-committed-records-served: fails in 10
  G5: holds
