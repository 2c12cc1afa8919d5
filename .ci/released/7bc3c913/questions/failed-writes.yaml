# PROTOCOL/VARIANT[+MUTANT]/BOUNDS. It supplies every key that is left out below.
configuration: fencing/kafka-4.4/general
# The values below come from this configuration. To check another one, print the file again.
printed_from: fencing/kafka-4.4/general
printed_by: 0.3.0

set:
  # Consumers in the group. Allowed: 1 to 3.
  members: 1
  # Partitions of topic t. Allowed: 1 to 4.
  partitions: 1
  # Partitions of a second topic, u. Allowed: 0 to 3.
  other_partitions: 0
  # Changes of the target assignment. Allowed: 0 to 7.
  targets: 0
  # Offset commits per member. Allowed: 0 to 15.
  commits: 1
  # A commit covers all of the member's partitions. Allowed: true, false.
  wide_commits: false
  # Commits get responses. Allowed: true, false.
  answers: false
  # Heartbeat timeouts per member. Allowed: 0 to 15.
  give_ups: 0
  # Commit timeouts per member. Allowed: 0 to 15.
  commit_give_ups: 0
  # Taking a new partition is a separate step. Allowed: true, false.
  assign_step: false
  # Offset fetches per member. Allowed: 0 to 15.
  fetches: 0
  # Transactions of member a. Allowed: 0 to 15.
  transactions: 0
  # Coordinator fail-overs. Allowed: 0 to 15.
  fail_overs: 1
  # Session timeouts. Allowed: 0 to 6.
  sessions: 0
  # Rebalance timeouts. Allowed: 0 to 6.
  rebalances: 0
  # Leaves per member. Allowed: 0 to 6.
  leaves: 0
  # Rejoins per member after a leave. Allowed: 0 to 6.
  returns: 0
  # Crashes of member a. Allowed: 0 to 1.
  crashes: 0
  # Restarts per static member, with a new id. Allowed: 0 to 3.
  restarts: 0
  # Subscription changes of member a. Allowed: 0 to 13.
  subscriptions: 0
  # A new target waits for the assignment interval. Allowed: true, false. Kafka's name: group.consumer.assignment.interval.ms.
  interval: false
  # The static members. Allowed: a list of a, b, c.
  statics: []
  # Members that have not joined at the start. Allowed: 0 to 3.
  outside: 0
  # Member a never revokes a partition. Allowed: true, false.
  stuck: false
  # A second release that the coordinator can fail over to. Allowed: none, 4.0, 4.2, 4.3, 4.4.
  other: none
  # Maximum group size, or 0 for no limit. Allowed: 0 to 4. Kafka's name: group.consumer.max.size.
  max_size: 0
  # Track which partitions a client has owned without a break. Allowed: true, false.
  grip: false
  # Convergence is checked at rest, even if further events are allowed. Allowed: true, false.
  settles: false
  # A write can survive a fail-over that fails its request. Allowed: true, false.
  surviving_writes: true
  # Instead of a fail-over, a write can fail and be reverted. Allowed: true, false.
  failed_writes: true

rules:
  # The coordinator can delay a new target assignment until the assignment interval has passed (KIP-1263). Allowed: true, false.
  assignment_delay: true
  # The assignor runs in the background, and its result is installed later (KAFKA-20292). Allowed: true, false.
  assignor_offload: false
  # The client's restrictions on its own commits. Allowed: free, exclusion, listener.
  client: free
  # How the coordinator checks the member epoch of an offset commit. Allowed: none, strict, revocation-epoch, assignment-epoch, assignment-epoch-owned.
  commit_check: assignment-epoch
  # When the check of KIP-1251 requires ownership for a commit with the current member epoch. Allowed: trusted, checked-while-revoking, checked-while-behind.
  current_epoch: trusted
  # The target epoch follows the group epoch when the last member leaves (KAFKA-20442). Allowed: true, false.
  # It follows `release`, unless you set it.
  # empty_group_catches_up: true
  # A known member may rejoin with epoch 0 (KAFKA-19233). Allowed: true, false.
  # It follows `release`, unless you set it.
  # epoch_zero_rejoins: true
  # A full group accepts a restarted static member in place of its predecessor (KAFKA-20601). Allowed: true, false.
  # It follows `release`, unless you set it.
  # full_group_takes_successor: true
  # Which fields a client puts in its heartbeats. `all` adds a zombie commit. Allowed: changed, all.
  heartbeat_fields: changed
  # The Kafka release to follow in the small coordinator behaviours that differ between releases. Allowed: 4.0, 4.2, 4.3, 4.4.
  release: "4.4"
  # After a write has failed, the coordinator starts the session timer of each member that lacks one (KAFKA-21279). Allowed: true, false.
  revert_restarts_timers: false
  # How often the coordinator sends an assignment that revokes partitions. Allowed: once, until-revoked.
  revocation_sent: once
  # What a static member's temporary leave does to its assignment epochs. Allowed: resets-epochs, keeps-epochs.
  static_leave: resets-epochs
  # Whether a static member may repeat its own join, for example after a lost response. Allowed: rejected, accepted.
  # It follows `commit_check`, unless you set it.
  # static_rejoin: rejected
  # How the member epoch changes when a member completes a revocation. Allowed: epoch-bumped, epoch-kept.
  unrevoked_exit: epoch-kept

# Random walks instead of an exhaustive search, unless their number is 0.
walks: {number: 0, seed: 0, steps: 100}

# Check every property in every state, even after an event that it excludes.
# With false, a setting that permits a loss switches the property off, and the check passes.
unconditional: false

# A property's verdict: holds, not violated, not exercised, fails, or fails in N.
# `fails because CAUSE and CAUSE` accepts a failure only for those causes.
# `states: N` pins the number of states. Any other violation fails the check.
expect:
  states: 37
