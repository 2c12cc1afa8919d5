- about: KAFKA-20634
  configuration: fencing/assignment-epoch-owned+answered-above-the-high-watermark/fail-over
  property: S10
  path: 0/2/0/1
- about: KIP-1251
  configuration: fencing/fixed/two-members-two-targets:rule.commit_check=strict
  property: S4
  path: 0/0/1/3/4/2/0
- about: KAFKA-19233
  configuration: fencing/fixed/session-timer-and-lost-answer:rule.release=4.0
  property: L5
  path: 0/2/3/3/1/0/2/0/0/0/0/0/1/0/0/1/0/0
- about: KAFKA-20601
  configuration: fencing/fixed/general:leaves=1:restarts=1:statics=a:max_size=2:rule.release=4.0.0
  property: L5
  path: 0/1/0/0/0/0/0/1/0
- about: KAFKA-20442
  configuration: fencing/fixed/static-restart:rule.release=4.3
  property: L1
  path: 0/2/1/1/0/0/0/1/0/0/0
- about: commit-without-ownership
  configuration: fencing/kafka-4.4+commit-without-ownership/no-target
  property: S3
  path: 0/3
- about: removal-without-bump
  configuration: fencing/assignment-epoch-owned+removal-without-bump/crash
  property: S16
  path: 0/0
- about: leave-keeps-pending
  configuration: fencing/assignment-epoch-owned+leave-keeps-pending/static-leave
  property: L2
  path: 0/0/2/1/1/1/0/0/2/0
- about: ownership-ignored
  configuration: fencing/assignment-epoch-owned+ownership-ignored/fetch
  property: S3
  path: 0/0/1/2/3/3/0/0/3/2/0/2
- about: pending-partition-renewed
  configuration: fencing/assignment-epoch-owned+pending-partition-renewed/fetch
  property: S5
  path: 0/0/3/1/0
- about: retry-without-listener
  configuration: fencing/client-listener+retry-without-listener/no-answer-lost
  property: S20
  path: 0/0/1/3/2/0/0/2/1/0/0/0/0/1
- about: any-older-heartbeat
  configuration: fencing/assignment-epoch-owned+any-older-heartbeat/late-heartbeat-and-static-leave
  property: S16
  path: 0/0/1/1/3/2/1/1
- about: newer-heartbeat-accepted
  configuration: fencing/assignment-epoch-owned+newer-heartbeat-accepted/late-heartbeat-and-static-leave
  property: S16
  path: 0/0/1/2/1/0
- about: rejoin-fenced
  configuration: fencing/assignment-epoch-owned+rejoin-fenced/fail-over-and-session-timer
  property: L5
  path: 0/1/3/2/0/0/1
- about: granted-at-once
  configuration: fencing/assignment-epoch-owned+granted-at-once/fetch
  property: S1
  path: 0/2/3/1/0
- about: timers-not-armed
  configuration: fencing/assignment-epoch-owned+timers-not-armed/fail-over-and-session-timer
  property: L6
  path: 0/2/1/0/0/0
- about: absent-owned-is-empty
  configuration: fencing/assignment-epoch-owned+absent-owned-is-empty/fetch
  property: S13
  path: 0/0/3/1/0
- about: revoked-at-once
  configuration: fencing/assignment-epoch-owned+revoked-at-once/fetch
  property: S13
  path: 0/0/3/1/0
- about: member-epoch-before-revocation
  configuration: fencing/kafka-4.4+member-epoch-before-revocation/two-members-one-target
  property: S3
  path: 0/0/3/4/2/0/0/3/3/2/0/2
- about: refusal-bumps
  configuration: fencing/assignment-epoch-owned+refusal-bumps/fail-over-and-session-timer
  property: S8
  path: 0/0/2/0
- about: pending-is-free
  configuration: fencing/assignment-epoch-owned+pending-is-free/fetch
  property: S1
  path: 0/0/2/3/2/0/1
- about: missing-epochs-are-zero
  configuration: fencing/assignment-epoch-owned+missing-epochs-are-zero/rollback
  property: S10
  path: 0/1/2/4/1/0/0/2
- about: partial-commit
  configuration: fencing/assignment-epoch-owned+partial-commit/wide-commits
  property: S8
  path: 0/0/1/4/2/0/0/2/1/0/1
- about: high-watermark-ignored
  configuration: fencing/assignment-epoch-owned+high-watermark-ignored/fail-over
  property: S10
  path: 0/2/0/0/0
- about: regrant-forgets-owner
  configuration: fencing/assignment-epoch-owned+regrant-forgets-owner/three-targets-one-partition
  property: S1
  path: 0/0/1/2/2/0/0/2/1/2/2/0/2/2/1
- about: kept-partition-renewed
  configuration: fencing/assignment-epoch-owned+kept-partition-renewed/crash
  property: S6
  path: 0/1/0/0
- about: unstable-offset-answered
  configuration: fencing/assignment-epoch-owned+unstable-offset-answered/transaction
  property: S9
  path: 0/0/2/1/1/3/4/3/1/0/3/2/1/2/1/3/2
- about: marker-wins
  configuration: fencing/assignment-epoch-owned+marker-wins/transaction
  property: S12
  path: 0/1/2/1/1/0/0/4/0
- about: acknowledgement-missed
  configuration: fencing/assignment-epoch-owned+acknowledgement-missed/rebalance-timer
  property: S13
  path: 0/0/2/1/0/0/0/2/1/0
- about: unsubscribed-kept
  configuration: fencing/assignment-epoch-owned+unsubscribed-kept/smaller-subscription
  property: L1
  path: 0/0/3/3/4/2/0/0/2/1/0/0/0/0/2/0/0
- about: unsubscribed-kept
  configuration: fencing/assignment-epoch-owned+unsubscribed-kept/smaller-subscription:members=3:commits=0
  property: L1
  path: 0/8/1/2/1/0/0/1/1/1/1/1/1/2/2/2/1/0/0/1/1/2/2/2/1/0
- about: newer-epoch-accepted
  configuration: fencing/assignment-epoch-owned+newer-epoch-accepted/static-restart
  property: S3
  path: 0/0/1/2/3/3/0/0/4/1/1
- about: replaced-member-accepted
  configuration: fencing/assignment-epoch-owned+replaced-member-accepted/static-restart
  property: S11
  path: 0/1/2/1/1/1/0
- about: empty-group-lags
  configuration: fencing/assignment-epoch-owned+empty-group-lags/static-restart
  property: L1
  path: 0/4/1/1/0/0/0/1/0/0/0
- about: fetch-unchecked
  configuration: fencing/assignment-epoch-owned+fetch-unchecked/fetch-two-targets
  property: S22
  path: 0/0/1/2/2/0/0/2/1/0/1/1/1/2/5/3/1/2
- about: unknown-member-accepted
  configuration: fencing/assignment-epoch-owned+unknown-member-accepted/session-timer
  property: S11
  path: 0/0/1
- about: assignment-epoch-ignored
  configuration: fencing/assignment-epoch-owned+assignment-epoch-ignored/session-timer
  property: S7
  path: 0/0/0/0/1/0/1/0
- about: pending-refused
  configuration: fencing/assignment-epoch-owned+pending-refused/session-timer
  property: S4
  path: 0/1/0/0/1/0/1/3/2/0
- about: first-epoch-refused
  configuration: fencing/assignment-epoch-owned+first-epoch-refused/session-timer
  property: S4
  path: 0/1/0/0/1
- about: regrant-keeps-epoch
  configuration: fencing/assignment-epoch-owned+regrant-keeps-epoch/two-members-two-targets
  property: S6
  path: 0/0/4/1/0/0/1/0/3/1/0
- about: rebalance-timer-restarted
  configuration: fencing/assignment-epoch-owned+rebalance-timer-restarted/rebalance-timer
  property: L1
  path: 0/0/1/2/2/0/0/2/1/0/0
- about: kafka-4.2
  configuration: fencing/kafka-4.2/two-members-two-targets
  property: S4
  path: 0/0/1/3/4/2/0
- about: revocation-epoch-bumped
  configuration: fencing/revocation-epoch-bumped/two-members-two-targets
  property: S4
  path: 0/0/1/4/2/0/0/2/1/0
- about: kafka-4.0
  configuration: fencing/kafka-4.0/two-members-two-targets
  property: S4
  path: 0/0/1/3/4/2/0
- about: client-exclusion
  configuration: fencing/client-exclusion/one-commit-answer-lost
  property: S4
  path: 0/0/2/1/0/0/1/1/1/1/0
- about: limit-the-group-is-full-which-is
  configuration: fencing/assignment-epoch-owned/full-group
  property: L5
  path: 0/0/1/2/2/0/3/2/0/0/0/0/1/0/0/0
- about: limit-a-partition-is-released-and-regained
  configuration: fencing/assignment-epoch-owned/alone-with-smaller-subscription
  property: S6
  path: 0/0/1/1/1/0/4/2/1/1
- about: limit-a-restarted-static-member-joins-while
  configuration: fencing/assignment-epoch-owned/static-restart
  property: L5
  path: 0/1/1/1/0/0/0/1/0/0/0
- about: limit-h5-a-static-member-that-repeats
  configuration: fencing/kafka-4.4/static-leave-and-lost-answer
  property: L5
  path: 0/0/1/1/1/0/1/3/2/0/0/0/0/0/0/0
- about: limit-h5-a-static-member-that-repeats
  configuration: fencing/kafka-4.4/general:members=3:give_ups=1:statics=c:outside=1
  property: L5
  path: 0/0/2/4/2/1/0/1/0/3/0/2/0/0
- about: limit-h6-a-delayed-temporary-leave-suspends
  configuration: fencing/kafka-4.4/general:members=1:commits=1:sessions=1:leaves=1:returns=1:statics=a:grip=true
  property: S4'
  path: 0/0/2/1/1/0/0/0/1
- about: limit-before-4-3-2-an-empty
  configuration: fencing/assignment-epoch-owned/general:members=1:give_ups=1:fail_overs=1:leaves=1:returns=1:statics=a:other=4.3
  property: L1
  path: 0/1/2/1/1/0/0/0/0
- about: limit-a-kafka-release-rejects-the-repeated
  configuration: fencing/assignment-epoch-owned/general:members=1:give_ups=1:fail_overs=1:leaves=1:returns=1:statics=a:other=4.3
  property: L5
  path: 0/3/0/2/0/0/0/0
- about: limit-a-member-rejoins-during-the-assignment
  configuration: fencing/kafka-4.4/general:targets=1:commits=1:leaves=1:returns=1:interval=true
  property: S3
  path: 0/2/3/1/2/2/0/2/2/3/3/2
- about: commit_check=none
  configuration: fencing/assignment-epoch-owned/two-members-two-targets:rule.commit_check=none
  property: S3
  path: 0/0/1/2/3/3/0/0/3/2/0/2
- about: commit_check=revocation-epoch
  configuration: fencing/assignment-epoch-owned/two-members-two-targets:rule.commit_check=revocation-epoch
  property: S4
  path: 0/0/1/4/2/0/0/2/1/0
- about: limit-a-release-before-4-3-has
  configuration: fencing/assignment-epoch-owned/general:commits=1:fail_overs=1:leaves=1:other=4.2
  property: S4
  path: 0/2/3/5/2/0/1/3
- about: heartbeat_fields=all
  configuration: fencing/fixed/alone-with-smaller-subscription:rule.heartbeat_fields=all
  property: S6
  path: 0/0/0/0/1/2/2/3/2/1/1
- about: limit-h4-an-outdated-owned-set-releases
  configuration: fencing/assignment-epoch-owned/stuck-after-a-lost-answer
  property: L4
  path: 0/0/0/0/0/0/2/0/0/1/1/2/2/3/3/2/0/0/0/0/0/0/0/0
- about: limit-h4-an-outdated-owned-set-releases
  configuration: fencing/kafka-4.4/general:partitions=2:targets=2:commits=1:give_ups=1:outside=2:assign_step=true:stuck=true
  property: L2
  path: 0/0/2/1/0/0/2/5/2/0/1/1/0/0/3/3/2/1/5/5/5/5/0/2/1/2/1/0/1/5/0/3/1/1/0/1/1/0/0
- about: limit-a-heartbeat-fails-and-its-retry
  configuration: fencing/kafka-4.4/general:partitions=2:targets=2:commits=1:give_ups=1:outside=1:assign_step=true
  property: S3
  path: 0/0/7/1/0/0/1/1/1/5/0/1/1/3/5/0/3/2/2/4/2/0/0/6
- about: limit-with-all-fields-in-every-heartbeat
  configuration: fencing/kafka-4.4/general:targets=1:commits=1:assign_step=true:outside=2:rule.heartbeat_fields=all
  property: S3
  path: 0/0/0/0/0/1/2/3/2/0/0/0/3
- about: limit-the-older-release-after-a-fail
  configuration: fencing/fixed/general:partitions=2:targets=2:commits=1:fail_overs=1:other=4.2
  property: S3
  path: 0/1/0/1/2/3/3/0/2/0/3/2/5/3/0/1
- about: limit-the-write-of-a-leave-fails
  configuration: fencing/kafka-4.4/general:fail_overs=1:sessions=1:leaves=1:failed_writes=true
  property: L1
  path: 0/4/0/5/0/2
