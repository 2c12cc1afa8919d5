# What `check` and `show` present. `src/route/designs.rs` describes the keys.

overview:
  "Replication: do the replicas keep every acknowledged record?":
  - evidence: [replication/high-watermark/lost-message, P1d]
    harm: a follower truncates an acknowledged record
    show: KIP-101
  - evidence: [replication/kip-101/fast-fail-over, P3]
    harm: logs diverge after two quick elections
    show: KIP-279
  - evidence: [replication/kip-279/fast-fail-over, P1c]
    harm: a leader serves a follower of another epoch
    show: KIP-320
  - evidence: [replication/kafka-4.4/skipped-epoch, P1c]
    harm: a leader trusts a follower's old position
    show: lost-ack
  "Consumers: does a consumer notice that its records were truncated?":
  - evidence: [consumer/no-epoch/lost-suffix, P5-ALO]
    harm: a consumer skips records after a truncation
    show: KAFKA-7747
  "Compaction: does every consumer see a deletion, and does the tombstone then go?":
  - evidence: [compaction/segment-mtime/late-first-round, S7]
    harm: a tombstone is removed too early
    show: KAFKA-4545
  - evidence: [compaction/segment-mtime/rounds-recur-merged, L2]
    harm: merging segments keeps an expired tombstone
    show: KAFKA-8522
  - evidence: [compaction/kafka-4.4/stale-abort-entry, S2]
    harm: a deleted key comes back
    show: deleted-key
  "Offset commits: can the owner, and only the owner, commit?":
  - evidence: [fencing/kafka-4.2/two-members-two-targets, S4]
    harm: a rebalance rejects the owner's commit
    show: KIP-1251
  - evidence: [fencing/kafka-4.3/two-members-two-targets, S3]
    harm: a former owner's late commit is accepted
    show: zombie-commit

kips:
  KIP-101:
    promises:
      replication/high-watermark/lost-message:
        bounds: "{brokers} broker(s), {writes} record(s) and {epochs} election(s)"
        properties:
          no-acked-record-lost: the leader has every acknowledged record
      replication/high-watermark/power-failure-of-both:
        bounds: "{brokers} broker(s), {crashes} crash(es) and {epochs} election(s)"
        properties:
          follower-log-is-prefix: a follower's log is a prefix
    reported:
      replication/lost-message: [high-watermark, kip-101]
      replication/power-failure-of-both: [high-watermark, kip-101]
  KIP-279:
    promises:
      "replication/kip-101/fast-fail-over:start.records=1":
        bounds: "{brokers} broker(s), {writes} new record(s) and {epochs} election(s)"
        properties:
          logs-match-by-epoch: logs with the same epoch match
          follower-log-is-prefix: a follower's log is a prefix
          isr-has-committed: the ISR has every committed record
    alternatives:
      replication/fixed/disk-away: [future_replica=currents-offset]
      replication/fixed/epoch-that-the-current-replica-lost: [future_replica=asks-once]
      replication/fixed/middle-of-a-batch: [batch_cut=batch-base]
    rejected:
      no-epoch-to-high-watermark: [replication/kip-320-below-ibp-2.0+no-epoch-to-high-watermark/lost-message, P1d]
      min-with-high-watermark: [replication/kip-320-below-ibp-2.0+min-with-high-watermark/lost-message, P1d]
      unknown-epoch-to-high-watermark: [replication/kip-320+unknown-epoch-to-high-watermark/lost-message, P1d]
      one-round: [replication/kip-320+one-round/several-elections, P3]
      future-replica-marked: [replication/future-replica-marked/disk-away, P1c]
      future-replica-asks-once: [replication/future-replica-asks-once/epoch-that-the-current-replica-lost, P2a]
      batch-base-after-cut: [replication/batch-base-after-cut/middle-of-a-batch, P3]
    reported:
      replication/fast-fail-over: [kip-101, kip-279, kip-320]
      replication/disk-away: [future-replica-marked, fixed]
      replication/epoch-that-the-current-replica-lost: [future-replica-asks-once, fixed]
      replication/middle-of-a-batch: [batch-base-after-cut, fixed]
  KIP-320:
    promises:
      replication/kip-279/zombie-follower:
        bounds: "{brokers} broker(s), {writes} record(s) and {epochs} election(s)"
        properties:
          isr-has-committed: the ISR has every committed record
      consumer/no-epoch/lost-suffix:
        bounds: "a consumer, {brokers} broker(s) and {unclean} unclean election(s)"
        properties:
          no-record-skipped: the consumer skips no record
          truncation-reported: the consumer reports a truncation
    alternatives:
      replication/kip-279/expected-epoch: [request_epoch=current, request_epoch=expected]
      consumer/no-epoch/lost-suffix: [detection=validation, detection=leader]
      consumer/kip-320/replaced-record: [detection=leader]
      consumer/kip-320/seek-to-offset: [detection=leader, detection=leader-not-after-seek]
      consumer/find-offsets/look-up-then-seek: [detection=leader memory=until-restart]
      consumer/kip-320/stored-no-policy: [lookup=seek-to-nearest]
    rejected:
      kip-320-first-try: [replication/kip-320-first-try/expected-epoch, P1c]
      leader-detects: [consumer/leader-detects/replaced-record, P5-told]
      leader-detects-not-after-seek: [consumer/leader-detects-not-after-seek/seek-to-offset, P5-told]
      find-offsets: [consumer/find-offsets/look-up-then-seek, P5-told]
      seek-to-nearest: [consumer/seek-to-nearest/stored-no-policy, P5-exception]
    reported:
      replication/zombie-follower: [kip-279, kip-320]
      replication/expected-epoch: [kip-279, kip-320, kip-320-first-try]
      consumer/lost-suffix: [no-epoch, kip-320, leader-detects]
      consumer/seek-to-offset: [kip-320, leader-detects, leader-detects-not-after-seek]
      consumer/look-up-then-seek: [find-offsets, find-offsets-and-cache]
      consumer/stored-no-policy: [kip-320, seek-to-nearest]
  KIP-534:
    promises:
      compaction/segment-mtime/late-first-round-reader:
        bounds: "a consumer, {offsets} record(s), {keys} key(s) and {clock} point(s) in time"
        properties:
          consumer-sees-deletion: a timely consumer sees each deletion
      compaction/segment-mtime/rounds-recur-merged:
        bounds: "{offsets} record(s) in merged segments, {keys} key(s) and {clock} point(s) in time"
        properties:
          tombstone-removed: cleaning removes an expired tombstone
          idle-log-drops-tombstones: an idle log drops expired tombstones
    alternatives:
      compaction/segment-mtime/markers: [KIP-534=applied, tombstones=batch-header, tombstones=checkpoint-list, tombstones=record-header]
      compaction/kafka-4.4/idle: [worth=passed-horizon]
      compaction/kafka-3.9/frequent-rounds: [tombstones=checkpoint-pair, tombstones=checkpoint-list, tombstones=record-header]
      compaction/kafka-3.9/altered-retention: [tombstones=checkpoint-list, tombstones=record-header]
    rejected:
      checkpoint-pair: [compaction/checkpoint-pair/frequent-rounds, L2]
      checkpoint-list: [compaction/checkpoint-list/altered-retention, S7]
      record-header: [compaction/record-header/altered-retention, S7]
      tombstones-only: [compaction/tombstones-only/markers, S7]
    reported:
      compaction/late-first-round: [segment-mtime, kafka-3.9]
      compaction/rounds-recur-merged: [segment-mtime, kafka-3.9]
      compaction/markers: [segment-mtime, kafka-3.9, tombstones-only]
      compaction/frequent-rounds: [kafka-3.9, checkpoint-pair, checkpoint-list, record-header]
      compaction/altered-retention: [kafka-3.9, checkpoint-list, record-header]
  KIP-1251:
    promises:
      fencing/kafka-4.2/two-members-two-targets:
        bounds: "{members} member(s), {partitions} partition(s), {targets} new target(s) and {commits} commit(s) per member"
        properties:
          owner-commit-accepted: the owner's commit is accepted
          no-zombie-commit: a former owner's commit is rejected
    alternatives:
      fencing/kafka-4.2/two-members-two-targets: [commit_check=assignment-epoch, commit_check=revocation-epoch]
      fencing/assignment-epoch-bumped/two-members-two-targets: [commit_check=revocation-epoch]
      fencing/kafka-4.2/one-commit-answer-lost: [commit_check=assignment-epoch, client=exclusion, client=listener]
    rejected:
      revocation-epoch: [fencing/revocation-epoch-bumped/two-members-two-targets, S4]
      client-exclusion: [fencing/client-exclusion/one-commit-answer-lost, S4]
      client-listener: [fencing/client-listener/one-commit-answer-lost, L4]
    reported:
      fencing/two-members-two-targets: [kafka-4.0, kafka-4.2, kafka-4.3, revocation-epoch-bumped, revocation-epoch-kept]
      fencing/one-commit-answer-lost: [kafka-4.2, kafka-4.3, client-exclusion, client-listener]

exported:
  # The example needs eligible leader replicas, which came after the fix.
  KAFKA-15583: ["last-replica-standing:start.records=0", 0/0/2/0/0/0/0]
  # In the example, KAFKA-7385 would stop the cleaner first, because the emptied marker is alone in its segment.
  KAFKA-7467: ["general:offsets=4:producers=1:empty_transactions=true:rolls=3:clock=2:retention=0", 0/0/6/7/4/0/6/7/4/0/1]

told:
  # The steps of stories/kip-1251. The shortest violation ends while the commit is still in flight.
  KIP-1251: ["fencing/kafka-4.2/general:commits=1:answers=true:outside=1:grip=true:settles=true", S4, 0/0/1/2/2/0/0/0/0]
  # The shortest violation has no consumer.
  KAFKA-4545: [compaction/segment-mtime/late-first-round-reader, S3, 0/1/2/4/4/0/0/3/4/3/2/1/1/0]
