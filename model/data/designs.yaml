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
    achieves: stops followers from losing acknowledged records when they truncate
    promises:
      replication/high-watermark/lost-message:
        bounds: "{brokers} broker(s), {writes} record(s) and {epochs} election(s)"
        properties: [no-acked-record-lost]
      replication/high-watermark/power-failure-of-both:
        bounds: "{brokers} broker(s), {crashes} crash(es) and {epochs} election(s)"
        properties: [follower-log-is-prefix]
  KIP-279:
    achieves: stops logs from diverging after fast leader changes
    promises:
      "replication/kip-101/fast-fail-over:start.records=1":
        bounds: "{brokers} broker(s), {writes} new record(s) and {epochs} election(s)"
        properties: [logs-match-by-epoch, follower-log-is-prefix, isr-has-committed]
    alternatives:
      replication/fixed/disk-away: [future_replica=currents-offset]
      replication/fixed/epoch-that-the-current-replica-lost: [future_replica=asks-once]
      replication/fixed/middle-of-a-batch: [batch_cut=batch-base]
    rejected:
    - no-epoch-to-high-watermark
    - min-with-high-watermark
    - unknown-epoch-to-high-watermark
    - one-round
    - future-replica-marked
    - future-replica-asks-once
    - batch-base-after-cut
  KIP-320:
    achieves: fences outdated followers, and lets consumers detect a truncation
    promises:
      replication/kip-279/zombie-follower:
        bounds: "{brokers} broker(s), {writes} record(s) and {epochs} election(s)"
        properties: [isr-has-committed]
      consumer/no-epoch/lost-suffix:
        bounds: "a consumer, {brokers} broker(s) and {unclean} unclean election(s)"
        properties: [no-record-skipped, truncation-reported]
    alternatives:
      replication/kip-279/expected-epoch: [request_epoch=current, request_epoch=expected]
      consumer/no-epoch/lost-suffix: [detection=validation, detection=leader]
      consumer/kip-320/replaced-record: [detection=leader]
      consumer/kip-320/seek-to-offset: [detection=leader, detection=leader-not-after-seek]
      consumer/find-offsets/look-up-then-seek: [detection=leader memory=until-restart]
      consumer/kip-320/stored-no-policy: [lookup=seek-to-nearest]
    rejected:
    - kip-320-first-try
    - leader-detects
    - leader-detects-not-after-seek
    - find-offsets
    - seek-to-nearest
  KIP-534:
    achieves: keeps tombstones for delete.retention.ms, and then removes them
    promises:
      compaction/segment-mtime/late-first-round-reader:
        bounds: "a consumer, {offsets} record(s), {keys} key(s) and {clock} point(s) in time"
        properties: [consumer-sees-deletion]
      compaction/segment-mtime/rounds-recur-merged:
        bounds: "{offsets} record(s) in merged segments, {keys} key(s) and {clock} point(s) in time"
        properties: [tombstone-removed, idle-log-drops-tombstones]
    alternatives:
      compaction/segment-mtime/markers: [KIP-534=applied, tombstones=batch-header, tombstones=checkpoint-list, tombstones=record-header]
      compaction/kafka-4.4/idle: [worth=passed-horizon]
      compaction/kafka-3.9/frequent-rounds: [tombstones=checkpoint-pair, tombstones=checkpoint-list, tombstones=record-header]
      compaction/kafka-3.9/altered-retention: [tombstones=checkpoint-list, tombstones=record-header]
    rejected:
    - checkpoint-pair
    - checkpoint-list
    - record-header
    - tombstones-only
  KIP-1251:
    achieves: accepts the owner's commit although its member epoch has just risen
    promises:
      fencing/kafka-4.2/two-members-two-targets:
        bounds: "{members} member(s), {partitions} partition(s), {targets} new target(s) and {commits} commit(s) per member"
        properties: [owner-commit-accepted, no-zombie-commit]
    alternatives:
      fencing/kafka-4.2/two-members-two-targets: [commit_check=assignment-epoch, commit_check=revocation-epoch]
      fencing/assignment-epoch-bumped/two-members-two-targets: [commit_check=revocation-epoch]
      fencing/kafka-4.2/one-commit-answer-lost: [commit_check=assignment-epoch, client=exclusion, client=listener]
    rejected:
    - revocation-epoch
    - client-exclusion
    - client-listener

proposals:
  no-epoch-to-high-watermark:
    configuration: replication/kip-320-below-ibp-2.0+no-epoch-to-high-watermark/lost-message
    property: P1d
    reason:
    - The review of PR 4882
    - Brokers can stay on the older protocol after an upgrade, and should then still truncate as under KIP-101.
  min-with-high-watermark:
    configuration: replication/kip-320-below-ibp-2.0+min-with-high-watermark/lost-message
    property: P1d
    reason:
    - The review of PR 4882
    - It returns to the behaviour before KIP-101, which can lose a committed record.
  unknown-epoch-to-high-watermark:
    configuration: replication/kip-320+unknown-epoch-to-high-watermark/fast-fail-over:rule.KAFKA-7415=undone
    reason:
    - The review of PR 4882
    - Brokers on the older protocol use the leader's offset here, so an upgrade would bring the high watermark back.
  one-round:
    configuration: replication/kip-320+one-round/several-elections
    property: P3
  future-replica-marked:
    configuration: replication/future-replica-marked/disk-away
    taken: {future_replica: asks}
    property: P1c
    names: [initial offset, mark for truncation]
    reason:
    - The review of PR 4882
    - A future replica that is offline misses the current replica's truncation.
  future-replica-asks-once:
    configuration: replication/future-replica-asks-once/epoch-that-the-current-replica-lost
    taken: {future_replica: asks}
    property: P2a
    reason:
    - The review of PR 4882
    - A replica that uses leader epochs should go on truncating until the logs agree.
  batch-base-after-cut:
    configuration: replication/batch-base-after-cut/middle-of-a-batch
    taken: {batch_cut: target}
    property: P3
    reason:
    - The review of PR 4882
    - It was not rejected, but left to a separate Jira issue.
  kip-320-first-try:
    configuration: replication/kip-320-first-try/expected-epoch
    taken: {request_epoch: current}
    property: P1c
    names: [expected epoch, expected next epoch]
    reason:
    - KIP-320
    - Model checking showed that committed records can be lost unless the leader knows that all in-sync followers are in its epoch.
  leader-detects:
    configuration: consumer/leader-detects/replaced-record
    taken: {detection: validation}
    property: P5-told
    names: [LOG_TRUNCATION, minimum expected epoch]
  leader-detects-not-after-seek:
    configuration: consumer/leader-detects-not-after-seek/seek-to-offset
    taken: {detection: validation}
    property: P5-told
    reason:
    - The thread of KIP-320
    - After a seek to a plain offset, the consumer misses some truncations, which weakens the KIP's guarantee.
  find-offsets:
    configuration: consumer/find-offsets/look-up-then-seek
    taken: {detection: validation, lookup: seek-with-epoch}
    property: P5-told
    names: [findOffset, lookupOffsets, offsetsForLeaderEpochs, Approach 2]
    reason:
    - The thread of KIP-320
    - The log can be truncated again between the lookup and the first fetch.
  seek-to-nearest:
    configuration: consumer/seek-to-nearest/stored-no-policy
    taken: {lookup: seek-with-epoch}
    property: P5-exception
    names: [closest]
    reason:
    - The thread of KIP-320
    - It always swallows the truncation, so an application cannot ask for an exception.
  checkpoint-pair:
    configuration: compaction/checkpoint-pair/frequent-rounds
    taken: {tombstones: batch-header, markers: batch-header}
    property: L2
    names: [KIP-515, checkpoint file]
    reason:
    - The thread of KIP-534
    - It fixes only tombstones, because transaction markers do not become removable in the order of their offsets.
  checkpoint-list:
    configuration: compaction/checkpoint-list/altered-retention
    taken: {tombstones: batch-header, markers: batch-header}
    property: S7
  record-header:
    configuration: compaction/record-header/altered-retention
    taken: {tombstones: batch-header, markers: batch-header}
    property: S7
    names: [__deleteHorizonMs, internal header]
    reason:
    - The thread of KIP-534
    - A delete horizon in the batch header is more general, more accurate and simpler.
  tombstones-only:
    configuration: compaction/tombstones-only/markers
    taken: {markers: batch-header}
    property: S7
    reason:
    - The thread of KIP-534
    - Transaction markers have the same problem, and a large change should not solve only one case.
  revocation-epoch:
    configuration: fencing/revocation-epoch-bumped/two-members-two-targets
    taken: {commit_check: assignment-epoch}
    property: S4
    reason:
    - KIP-1251
    - It makes the race rarer, but spurious ILLEGAL_GENERATION errors remain.
  client-exclusion:
    configuration: fencing/client-exclusion/one-commit-answer-lost
    taken: {client: free, commit_check: assignment-epoch}
    property: S4
    names: [mutually exclusive]
    reason:
    - KIP-1251
    - It is a workaround, and would probably need a larger change to the Java client's APIs.
  client-listener:
    configuration: fencing/client-listener/one-commit-answer-lost
    taken: {client: free, commit_check: assignment-epoch}
    property: L4
    names: [rebalance listener, ConsumerRebalanceListener, onPartitionsRevoked, onPartitionsLost, application-retriable]
    reason:
    - KIP-1251
    - It makes transactions harder to use, and the Java producer would need a new kind of error.
  epoch-cache:
    configuration: consumer/epoch-cache/several-truncations
    property: P5-told
    names: [leader epoch cache]
    reason:
    - The thread of KIP-320
    - The cache is lost when the consumer restarts, so it cannot always find the truncation.
  history-kept:
    configuration: consumer/history-kept/several-truncations
    names: [leader epoch history]
  find-offsets-and-cache:
    configuration: consumer/find-offsets-and-cache/look-up-then-seek
  seek-with-epoch:
    configuration: consumer/kip-320/seek-with-epoch
    names: [seekToRecord, "seek(offset, leaderEpoch)", Approach 1]
  list-offsets-epoch:
    configuration: consumer/list-offsets-epoch/log-end
    property: P5-calm
    names: [currentPosition, offsetEpochs]
    reason:
    - The thread of KIP-320
    - A position need not be that of a consumed record, and a poll should not fail for a record that was never read.
  pair-timestamp:
    configuration: consumer/pair-timestamp/several-truncations
    property: P5-ALO
    names: [timestamp-based]
    reason:
    - KIP-320
    - A timestamp complicates the API, and locates the truncation less accurately than a leader epoch.
  pair-first-larger-epoch:
    configuration: consumer/pair-first-larger-epoch/several-truncations
    property: P5-ALO
    names: [start-offset-of-first-larger-epoch, KIP-101-based]
  partition-epoch:
    configuration: consumer/partition-epoch/topic-created-anew
    names: [KIP-232]
  batch-header:
    configuration: compaction/kafka-4.4/rounds-recur-merged
    names: [base timestamp, delete horizon, delete horizon flag]
  assignment-epoch:
    configuration: fencing/kafka-4.3/two-members-two-targets
    names: [AssignmentEpochs]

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
