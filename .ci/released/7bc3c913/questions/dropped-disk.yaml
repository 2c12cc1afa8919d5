# PROTOCOL/VARIANT[+MUTANT]/BOUNDS. It supplies every key that is left out below.
configuration: controller/kafka-4.4/general
# The values below come from this configuration. To check another one, print the file again.
printed_from: controller/kafka-4.4/general
printed_by: 0.3.0

set:
  # Brokers in the cluster. Allowed: 1 to 5.
  brokers: 2
  # Replicas at the start; A leads. Allowed: 1 to 5. Kafka's name: replication.factor.
  replicas: 2
  # The minimum ISR at the start. Allowed: 1 to 3. Kafka's name: min.insync.replicas.
  min_isr: 2
  # Eligible leader replicas are on at the start. Allowed: true, false. Kafka's name: eligible.leader.replicas.version.
  elr: true
  # Acknowledged records at the start. Allowed: 0 to 3.
  records: 1
  # The brokers that have shut down at the start, from the last to A. Allowed: a list of A, B, C, D, E.
  down: [B]
  # Records written with acks=all. Allowed: 0 to 4.
  writes: 0
  # The brokers that can apply metadata and settings late. Allowed: a list of A, B, C, D, E.
  late: []
  # Controlled shutdowns; a broker can always restart. Allowed: 0 to 6, or any.
  stops: 0
  # Session timeouts of running brokers. Allowed: 0 to 6, or any.
  fences: 0
  # Broker crashes. Allowed: 0 to 6, or any.
  crashes: 1
  # A crash can lose the broker's records. Allowed: true, false.
  lossy: true
  # Failures of one of a broker's two disks. Allowed: 0 to 4, or any.
  disk_failures: 0
  # A failed disk is always replaced before a restart. Allowed: true, false.
  replaces_disks: false
  # Proposals to remove lagging followers from the ISR. Allowed: 0 to 6, or any.
  shrinks: 0
  # Preferred elections that replace a leader. Allowed: 0 to 6, or any.
  elections: 0
  # Requests that start or change a reassignment. Allowed: 0 to 6, or any.
  reassignments: 0
  # A reassignment can change the number of replicas. Allowed: true, false.
  resizes: false
  # Cancellations of a reassignment. Allowed: 0 to 6, or any.
  cancellations: 0
  # Requests that set the minimum ISR higher, lower or the same. Allowed: 0 to 6, or any.
  settings: 0
  # Requests that switch ELR off or on. Allowed: 0 to 6, or any.
  switches: 0
  # DeleteRecords requests. Allowed: 0 to 4, or any.
  deletions: 0
  # The operator can delete the topic. Allowed: true, false.
  topic_deletion: false
  # Requests that reach the controller twice. Allowed: 0 to 2, or any.
  resends: 0
  # Also check the property of this name. Allowed: true, false.
  acked_records_survive: false
  # A broker can restart without its other, empty disk. Allowed: true, false.
  drops_disks: true

rules:
  # A broker that is added to the replica list leaves the ELR. Allowed: true, false.
  added_leaves_elr: false
  # A change of `min.insync.replicas` keeps the last leader electable, if the ISR is empty. Allowed: true, false.
  clearing_keeps_last_leader: false
  # A change of `min.insync.replicas` keeps one member of the ELR, if the ISR is empty. Allowed: true, false.
  clearing_keeps_one_eligible: false
  # Clearing the ELR also updates the controller's index from brokers to partitions. Allowed: true, false.
  clearing_updates_index: false
  # Deleting a topic always updates the controller's index from log directories to partitions. Allowed: true, false.
  deletion_updates_index: false
  # Below the minimum ISR, `DeleteRecords` also waits for fenced replicas. Allowed: true, false.
  deletion_waits_for_fenced: false
  # `DeleteRecords` also waits for a fenced replica that the leader has proposed for the ISR. Allowed: true, false.
  deletion_waits_for_proposed: false
  # A heartbeat that reports a new offline log directory does not unfence its broker. Allowed: true, false.
  disk_failure_delays_unfencing: false
  # An election from the ELR, or of the last known leader, can complete a reassignment. Allowed: true, false.
  election_completes_reassignment: false
  # After ELR is switched off, a partition keeps its ELR up to date until that is empty and the ISR is not. Allowed: true, false.
  elr_drains: false
  # A broker that leaves the replica list is no longer the last known leader (a part of KAFKA-21749). Allowed: true, false.
  forgets_removed_leader: false
  # A broker applies a higher `min.insync.replicas` before the partition changes that arrive with it. Allowed: true, false.
  higher_minimum_first: false
  # A follower joins the ISR only if its log start offset has reached the leader's. Allowed: true, false.
  joining_needs_log_start: false
  # A replica that is being added stays an added one if a new target keeps it (PR 24091). Allowed: true, false.
  kept_replica_stays_added: false
  # A partition without a leader stores a last known leader only when its ISR becomes empty: its last member. Allowed: true, false.
  last_member_is_remembered: false
  # A replica leaves the ELR when it moves from an offline log directory, or restarts before it has reported one. Allowed: true, false.
  lost_disk_leaves_elr: false
  # A change of `min.insync.replicas` raises the partition epoch, if there is a leader. Allowed: true, false.
  minimum_raises_epoch: false
  # A registration that lacks any of the broker's online log directories counts as unclean (a part of KAFKA-21954). Allowed: true, false.
  missing_disk_is_unclean: false
  # The controller rejects an ISR with a replica whose log directory is offline. Allowed: true, false.
  offline_replica_is_ineligible: false
  # A replica leaves the ELR as soon as its log directory is known to be offline (a part of KAFKA-21954). Allowed: true, false.
  offline_replica_leaves_elr: false
  # A reassignment that replaces another is computed from the original replicas. Allowed: true, false.
  reassigns_from_original: false
  # A replica leaves the ELR when it moves from an offline log directory. Allowed: true, false.
  recreated_replica_leaves_elr: false
  # The controller raises the partition epoch when it rejects an ISR with a fenced or restarted broker. Allowed: true, false.
  rejection_raises_epoch: false
  # A broker that leaves the replica list also leaves the eligible leader replicas (ELR). Allowed: true, false.
  removed_leaves_elr: false
  # How a partition without an electable replica gets a leader. Only the model has the strategies of KIP-966. Allowed: last-leader, balanced, aggressive.
  unclean_recovery: last-leader

# Random walks instead of an exhaustive search, unless their number is 0.
walks: {number: 0, seed: 0, steps: 100}

# Check every property in every state, even after an event that it excludes.
# With false, a setting that permits a loss switches the property off, and the check passes.
unconditional: false

# A property's verdict: holds, not violated, not exercised, fails, or fails in N.
# `fails because CAUSE and CAUSE` accepts a failure only for those causes.
# `states: N` pins the number of states. Any other violation fails the check.
expect:
  states: 795
