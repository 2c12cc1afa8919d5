- about: KAFKA-1211
  configuration: replication/fixed/lost-message:rule.truncation=high-watermark
  property: P1d
  path: 0/0/0/0/0/0/0/1/1/2/2/3
- about: KAFKA-6361
  configuration: replication/fixed/fast-fail-over:rule.truncation=kip101:rule.answered_epoch=untold
  property: P1c
  path: 0/0/2/2/2/2/1/1/0/0/0
- about: KAFKA-7128
  configuration: replication/proposal-kept+epoch-start-ignored/joins-at-high-watermark
  property: P1c
  path: 0/0/0/0/0/0/1/1/2/0/1
- about: KAFKA-7164
  configuration: replication/kip-320+follows-new-leader-only/missed-epoch
  property: P3
  path: 0/0/1/0/0/0/3/0/3/1/1/3/2/2/4/0/1
- about: KIP-320
  configuration: replication/fixed/fast-fail-over:rule.request_epoch=none
  property: P7b
  path: 0/2/2/3/3/0/0/0/0/0/0/0/0/0/0/0/0/0/0
- about: KAFKA-7786
  configuration: replication/kip-320+answer-of-any-epoch/general:writes=1,0,0,0:chosen=3
  property: P1c
  path: 0/0/1/0/1/0/1/1/1/0/0/0/0/0/1/1/1
- about: KAFKA-13141
  configuration: replication/proposal-kept+diverging-fetch-counted/diverging-fetch
  property: P1c
  path: 0/0/1/0/1/0/1
- about: KIP-903
  configuration: replication/proposal-kept+broker-epoch-unchecked/wiped-replica
  property: P1c
  path: 0/0/0/0/0/1/1/1/4/0
- about: KIP-966
  configuration: replication/proposal-kept+no-elr/last-replica-standing
  property: P1b
  path: 0/1/0/2/0/5/1
- about: KAFKA-15583
  configuration: replication/proposal-kept+high-watermark-below-min-isr/last-replica-standing
  property: P1c
  path: 0/0/2/0
- about: KAFKA-18991
  configuration: replication/fixed/general:writes=1,0,0,0:chosen=3:rule.late_answer=by-offset
  property: P1c
  path: 0/0/0/0/1/1/2/0/2/2/2/0/0/1/1/1
- about: KAFKA-14704
  configuration: replication/proposal-kept+diverging-high-watermark/diverging-high-watermark
  property: P4e
  path: 0/0/1/0/1/1/0/0
- about: KAFKA-10706
  configuration: replication/fixed+cache-not-cleaned/general:writes=1,1,0,0:chosen=3
  property: P7b
  path: 0/0/1/1/2/1/0/0/0/0/0/0/0
- about: KIP-207
  configuration: replication/proposal-kept+latest-at-once/visible-end
  property: P4d
  path: 0/0/0/0/0/0/0/1
- about: future-high-watermark-unbounded
  configuration: replication/proposal-kept+future-high-watermark-unbounded/takes-over
  property: P4a
  path: 0/1/1/1
- about: KAFKA-10706
  configuration: replication/proposal-kept+cache-not-cleaned/empty-epochs
  property: P7b
  path: 0/1/1/1/1/0/0/0/0/0/0/0/0/0
- about: committed-isr
  configuration: replication/proposal-kept+committed-isr/maximal-set
  property: P4b
  path: 0/2/0/2/1
- about: epoch-not-marked
  configuration: replication/kip-320+epoch-not-marked/leader-without-records
  property: P1c
  path: 0/0/0/0/0/0/0/0/0/1/1/1/1/1/1/1
- about: min-with-high-watermark
  configuration: replication/kip-320-below-ibp-2.0+min-with-high-watermark/lost-message
  property: P3'
  path: 0/0/0/0/0/1/1/2/0/1
- about: no-epoch-to-high-watermark
  configuration: replication/kip-320-below-ibp-2.0+no-epoch-to-high-watermark/lost-message
  property: P3'
  path: 0/0/0/0/0/1/1/2/0/1
- about: one-round
  configuration: replication/kip-320+one-round/several-elections
  property: P1c
  path: 0/0/2/2/2/3/1/3/0/2/0/0/0
- about: leader-keeps-role
  configuration: replication/proposal-kept+leader-keeps-role/one-election
  property: P6a
  path: 0/2/0/1
- about: watermark-at-log-end
  configuration: replication/proposal-kept+watermark-at-log-end/one-election
  property: P4c
  path: 0/0/0/0/0
- about: append-keeps-last-epoch
  configuration: replication/proposal-kept+append-keeps-last-epoch/one-election
  property: P6b
  path: 0/2/2/2
- about: old-metadata-applied
  configuration: replication/proposal-kept+old-metadata-applied/expand-then-shrink
  property: P4b
  path: 0/2/0/0/0/1/2/1/1/1
- about: registers-unfenced
  configuration: replication/proposal-kept+registers-unfenced/goes-on-in-its-epoch
  property: P2a
  path: 0/0/2/0/0/2/1/0/1/1
- about: epoch-not-marked
  configuration: replication/proposal-kept+epoch-not-marked/leader-without-records-on-fetch
  property: P7b
  path: 0/0/1/1/1/1/1/0/0/0/0/0/0/0/0/0/0/0/0/0/0/0
- about: partition-epoch-unchecked
  configuration: replication/proposal-kept+partition-epoch-unchecked/old-proposal
  property: P1c
  path: 0/0/2/0/0/0/1/1/2/2/1/2/2/2/4/1
- about: high-watermark
  configuration: replication/high-watermark/lost-message
  property: P1b
  path: 0/0/0/0/0/0/0/1/1/2/2/3
- about: kip-279
  configuration: replication/kip-279/zombie-follower
  property: P3
  path: 0/0/3/3/3/4/3/0/0/1/0/1/0/1/2/1
- about: kip-320-first-try
  configuration: replication/kip-320-first-try/expected-epoch
  property: P1c
  path: 0/0/1/0/0/2/2/3/1/0/4/3/0
- about: kip-320-below-ibp-2.0
  configuration: replication/kip-320-below-ibp-2.0/protocol-raised-at-a-fast-fail-over
  property: P2b
  path: 0/0/2/2/2/2/1/1/0/0/0/0/0
- about: kip-101
  configuration: replication/kip-101/fast-fail-over
  property: P1c
  path: 0/0/2/2/2/2/1/0/0/0/0/0
- about: follower_state=reset
  configuration: replication/fixed/skipped-epoch-during-a-fetch:rule.follower_state=reset
  property: P1c
  path: 0/3/3/4/0/0/1/3/0/0/4/0/0/3/2
- about: KAFKA-7415
  configuration: replication/proposal-kept/leader-without-records:rule.epoch_mark=first-append
  property: P7b
  path: 0/0/1/1/1/1/1/0/0/0/0/0/0/0/0/0/0/0/0/0/0/0
- about: KAFKA-7415
  configuration: replication/kip-320/leader-without-records:rule.epoch_mark=first-append
  property: P1c
  path: 0/0/0/0/0/0/0/0/0/1/1/1/1/1/1/1
- about: limit-a-follower-that-has-a-cached
  configuration: replication/proposal-kept/format-goes-back
  property: P7b
  path: 0/2/0/1/0/0/0/0/0/0/0/0/0/0/0/0/0/0
- about: limit-records-in-an-old-format-have
  configuration: replication/proposal-kept/lost-message-in-old-formats
  property: P1b
  path: 0/0/0/0/0/0/0/0/1/2/3/3/4
- about: limit-a-move-between-log-directories-loses
  configuration: replication/proposal-kept/move-in-an-empty-epoch:rule.moved_epoch=lost
  property: P7b
  path: 0/1/2/0/1/1/1/0/0/0/0/0/0/0/0/0/0/0/0/0/0
- about: limit-the-high-watermark-waits-for-a
  configuration: replication/4.4.0/general:elr=false:writes=1,0,0,0:fences=1:fenced=B:unfences=1:crashes=0,1,0,0:restarts=false
  property: P7c
  path: 0/0/1/0/1/1
- about: future_replica=currents-offset
  configuration: replication/future-replica-marked/disk-away
  property: P1c
  path: 0/1/1/1/1/2/2/0/0/0/0/0/0/0/0/0/0
- about: truncation=kip101
  configuration: replication/proposal-kept/fast-fail-over:rule.truncation=kip101
  property: P7a
  path: 0/0/0/1/1/2/1/0/0/0
- about: future_replica=asks-once
  configuration: replication/future-replica-asks-once/epoch-that-the-current-replica-lost
  property: P2a
  path: 0/0/2/3/2/2/2/2/2/3/1/0/0/0/0/0/0/1/1
- about: request_epoch=expected
  configuration: replication/proposal-kept/expected-epoch:rule.request_epoch=expected
  property: P1c
  path: 0/2/0/2/1/0/4/3/4/1/0/3/0
- about: limit-the-broker-trusts-a-damaged-leader
  configuration: replication/proposal-kept/epoch-checkpoint-damaged
  property: P3'
  path: 0/4/0/3/0/2/0/2/3/1/1/1/1
- about: limit-one-broker-predates-truncation-on-fetch
  configuration: replication/kafka-4.4/old-broker-fast-fail-over
  property: P1c
  path: 0/0/2/2/2/2/3/0
- about: limit-stale-future-replica-a-future-replica
  configuration: replication/kafka-4.4/disk-away:unclean=2:epochs=4:fences=2:unfences=1:shrinks=1:writes=2,2,0,0:offsets=3:rule.moved_epoch=kept
  property: P2a
  path: 0/5/3/2/6/4/7/7/7/7/8/8/3/4/0/0/0/2/2/0/0/0/2/0/0
- about: limit-a-broker-with-an-old-message
  configuration: replication/proposal-kept/general:start.leader=B:writes=0,1,0,0:chosen=2:old_formats=A
  property: P1c
  path: 0/0/0/0/0/0/0/1/1/2/2
- about: limit-before-truncation-on-fetch-a-follower
  configuration: replication/2.2.0/general:start.leader=B:writes=0,1,0,0:chosen=2:moves=B
  property: P1c
  path: 0/0/0/0/0/0/0/1/0/0/0/2/1/2/2/2/0/1
- about: future_replica=on-fetch
  configuration: replication/kafka-4.4/general:writes=1,1,0,0:chosen=2:moves=B:rule.future_mark=never:rule.future_replica=on-fetch
  property: P7a
  path: 0/0/1/2/1/1/2/1/0/0/1/0/0/1/0/0
