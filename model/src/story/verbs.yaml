# The words of stories. Users' files contain them, so none may change its meaning. `vocabulary.rs` describes the keys.
# Each harness's `verbs.rs` names its steps with these verbs, and gives the arguments in this order.

replication:
  nodes: A B C D controller
  optional: {a pause while the leader handles a fetch: [finish_fetch], further brokers: [C, D]}
  features: {KIP-497: [resend], KIP-966: [elr]}
  verbs:
    produce: {takes: {broker: A B C D, records: =1 2}, does: "A leader appends one batch, with `acks=all`."}
    elect: {takes: {leader: A B C D, kind: =clean unclean}, does: "The controller elects a leader. An unclean election needs every ISR member down or fenced."}
    crash: {takes: &broker {broker: A B C D}, does: "A broker crashes."}
    stop: {takes: *broker, does: "A broker stops cleanly."}
    start:
      takes: {broker: A B C D, keep: =all 0..8, epoch_checkpoint: =intact empty without_newest without_oldest}
      does: A broker starts again, with its records below the offset `keep`.
    restart: {takes: *broker, does: "A follower crashes and is back before the controller notices, so it stays in the ISR."}
    shut_down: {takes: *broker, does: "The controller starts a broker's controlled shutdown."}
    shrink_isr: {takes: {leader: A B C D}, does: "A leader proposes to remove the followers that are behind its log end."}
    resend: {takes: {leader: A B C D}, does: "A leader sends its `AlterPartition` request again."}
    alter_log_dirs: {takes: *broker, does: "A broker starts to move its replica to another disk."}
    disk_offline: {takes: *broker, does: "The disk of that future replica fails."}
    disk_online: {takes: *broker, does: "That disk returns."}
    fence: {takes: *broker, when: routine, does: "The controller fences a broker until `unfence` or `start`. It is routine if the broker is down."}
    unfence: {takes: *broker, when: routine, does: "The controller unfences a broker. It is routine after `start`."}
    fail: {takes: {follower: A B C D}, when: routine, does: "A follower's request times out. It is routine if a crash has lost the request."}
    expire: {takes: {follower: A B C D}, when: last, does: "A waiting fetch returns empty, with the high watermark. It is routine outside the ISR."}
    metadata: {takes: {broker: A B C D, epoch: "0..6 ?"}, when: routine, does: "A broker applies metadata, up to a record of this leader epoch."}
    poll: {takes: {follower: A B C D}, when: routine, does: "An idle fetcher sends a request. After a response, it sends the next one at once."}
    checkpoint: {takes: *broker, when: routine, does: "A broker checkpoints its high watermark."}
    copy: {takes: *broker, when: routine, does: "The future replica fetches once."}
    finish_fetch: {takes: {leader: A B C D}, when: routine, does: "A leader records the position of a fetch that it has read. Such a story has no trace."}
    deliver:
      takes:
        from: A B C D controller ?
        to: A B C D controller ?
        message: fetch fetch_reply offset_for_leader_epoch offset_for_leader_epoch_reply list_offsets list_offsets_reply alter_partition alter_partition_reply register ?
      when: routine
      does: One message arrives.

consumer:
  nodes: A B C consumer
  optional: {a follower in the first ISR: [high_watermark], a third broker: [C]}
  features: {KIP-320: [divergence, divergence-offset]}
  verbs:
    append: {takes: {broker: A B C, kind: =plain transactional}, does: "A leader appends a record."}
    end_transaction: {takes: {broker: A B C}, does: "A leader appends the commit marker."}
    elect: {takes: {leader: A B C, kind: =clean unclean}, does: "The controller elects a leader. After an unclean election, the leader stays alone in the ISR."}
    recreate: {takes: {leader: A B C}, does: "The topic is deleted and created again."}
    commit: {does: "The application commits or stores its position."}
    restart: {does: "The application restarts."}
    seek:
      takes: {to: 0..8 beginning end divergence divergence-offset stored stored-offset found nearest, epoch: =none 0..6}
      does: The application seeks. A name that ends in `-offset` leaves the epoch out, and `beginning` and `divergence` need an exception before them.
    find_offset: {does: "The application calls the proposed `findOffsets`."}
    fail: {takes: {broker: A B C}, does: "The consumer loses its connection to a broker."}
    follow: {takes: {broker: A B C}, when: routine, does: "A broker learns of the leader and copies its log. It is routine unless the leader is alone in the ISR."}
    lead: {takes: {broker: A B C}, when: routine, does: "A broker learns of its own election."}
    high_watermark: {takes: {broker: A B C}, when: routine, does: "A leader commits what a follower has copied."}
    metadata: {takes: {leader: "A B C ?", epoch: "0..6 ?"}, when: routine, does: "The consumer receives metadata. Only the newest is routine."}
    poll: {when: routine, does: "The application polls for the first time, or after an exception."}
    elapse: {when: routine, does: "A back-off ends. It is routine once the consumer knows the leader."}
    deliver:
      takes:
        from: A B C consumer ?
        to: A B C consumer ?
        message: fetch fetch_reply offset_for_leader_epoch offset_for_leader_epoch_reply list_offsets list_offsets_reply ?
      when: routine
      does: One message arrives.

compaction:
  nodes: A B consumer
  optional: {a follower: [fetch, B], a consumer: [read, consumer]}
  verbs:
    append:
      takes: {key: k l m none, record: =value tombstone expired_tombstone, producer: =plain p q}
      does: A client appends a record. The producers p and q write in transactions. A record without a key dates from before the topic was compacted.
    append_batch: {takes: {k: =value tombstone, l: =value tombstone}, does: "A client appends one batch with a record for k and one for l."}
    end_transaction: {takes: {producer: p q, result: commit abort}, does: "The log appends a marker."}
    tick: {takes: &replica {broker: =A B}, does: "A broker's clock advances by one tick, which is the default `delete.retention.ms`."}
    abort_round: {takes: *replica, does: "The cleaner aborts its round."}
    crash:
      takes: {during_swap: =none cleaned swap_named first_deleted all_deleted renamed, snapshots: =keeps_snapshots loses_snapshots, loses_from: =none 0..15}
      does: The leader crashes and recovers.
    truncate: {takes: {to: 0..15}, does: "The log is truncated."}
    delete_records: {takes: {to: 1..16}, does: "The log start offset advances. In a story with this verb or the next, a compacted topic has the policy `compact,delete`."}
    delete_segments: {does: "Retention deletes the oldest segment."}
    alter: {takes: {setting: cleanup_policy delete_retention}, does: "The topic's own policy switches between `compact` and `delete`, or the retention becomes the bound `altered`."}
    expire_producers: {does: "The log forgets the producers that were idle for `expiry` ticks (default: 1)."}
    lose_checkpoint: {does: "The cleaner's checkpoint file is lost."}
    elect: {takes: {leader: B}, does: "The follower takes over."}
    append_other: {does: "A client writes to a second log, which shares the cleaner."}
    read: {when: last, does: "The consumer fetches one batch. It reads from the start to the log end that its first fetch saw."}
    clean: {takes: *replica, when: unnamed, does: "The cleaner runs a round. That needs a record that it has not cleaned yet."}
    roll: {takes: *replica, when: unnamed, does: "The active segment rolls."}
    high_watermark: {when: unnamed, does: "The high watermark reaches the log end."}
    clean_other: {when: unnamed, does: "The cleaner cleans the second log."}
    build_map: {takes: *replica, when: routine, does: "A round builds its offset map."}
    clean_group: {takes: *replica, when: routine, does: "A round rewrites one group of segments."}
    finish_round: {takes: *replica, when: routine, does: "A round writes its checkpoint."}
    fetch: {when: routine, does: "The follower B fetches one batch."}
    deliver: {takes: {from: "A B ?", to: "A B consumer ?", message: "fetch_reply metadata ?"}, when: routine, does: "One message arrives."}

fencing:
  nodes: a b c coordinator assignor producer
  optional: {offset fetches: [fetch], further members: [b, c]}
  features: {KIP-1263: [interval]}
  verbs:
    join: {takes: &member {member: a b c}, does: "A member joins, or returns after `leave`. That moves no partition."}
    target:
      takes: {t-0: &owner =same a b c, t-1: *owner, t-2: *owner, t-3: *owner, u-0: *owner, u-1: *owner, u-2: *owner}
      does: The assignor gives partitions to other members.
    commit: {takes: {member: a b c, partition: &partition "t-0 t-1 t-2 t-3 u-0 u-1 u-2 all ?"}, does: "A member sends a commit for a partition that it owns."}
    txn_commit: {takes: {member: =a, partition: *partition}, does: "Member a gives its offsets to its `producer`, which sends them in a transaction."}
    end_transaction: {takes: {result: commit abort}, does: "The producer ends that transaction."}
    leave: {takes: {member: a b c, kind: =permanently temporarily}, does: "A member leaves. One that leaves temporarily is static."}
    crash: {takes: {member: =a}, does: "Member a stops without leaving."}
    restart: {takes: *member, does: "A static member that left or crashed starts with a new member id."}
    subscribe: {takes: {member: =a, topics: t u both}, does: "Member a changes its subscription."}
    expire: {takes: {member: a b c, timer: =session rebalance}, does: "A member's timeout expires at the coordinator."}
    time_out: {takes: {member: a b c, request: =heartbeat commit}, does: "A member stops waiting for a response. The request can still arrive."}
    fail_over:
      takes: {release: =same other, log: =replicated whole}
      does: Another broker becomes the coordinator. With the `whole` log, the writes of the waiting requests survive, although those requests fail.
    fail_write: {does: "The coordinator's waiting writes fail, and are reverted."}
    heartbeat: {takes: *member, when: routine, does: "A member sends a heartbeat."}
    reconcile: {takes: *member, when: routine, does: "A member revokes and takes partitions."}
    fetch: {takes: {member: a b c, partition: "t-0 t-1 t-2 t-3 u-0 u-1 u-2 ?"}, when: routine, does: "A member fetches the offset of a new partition. Members do so only in a story with this verb."}
    retry: {takes: *member, when: routine, does: "A member retries a commit, if its client rule does that."}
    replicate: {when: routine, does: "The coordinator's records are committed."}
    interval: {when: routine, does: "The assignment interval ends."}
    install: {when: routine, does: "With `assignor_offload`, the assignor finishes, and its result becomes the target."}
    deliver:
      takes:
        from: a b c coordinator assignor producer ?
        to: a b c coordinator producer ?
        message: heartbeat heartbeat_reply commit commit_reply txn_commit txn_commit_reply end_transaction end_transaction_reply fetch fetch_reply leave target offsets offsets_reply ?
      when: routine
      does: One message arrives.
