- about: KAFKA-20732
  configuration: tiering/kafka-4.4+both-tiers-counted/size-of-tiers
  property: T2
  path: 0/2/3/3
- about: KAFKA-15352
  configuration: tiering/tier-checked+deletes-before-start-moves/expiry
  property: T5
  path: 0/0/1/1/1
- about: bootstrap-skips-snapshot
  configuration: tiering/tier-checked+bootstrap-skips-snapshot/transaction
  property: T7
  path: 0/0/2/0/1/1/1/1/0/0/0
- about: KAFKA-17062
  configuration: tiering/kafka-4.4+failed-copy-counted/size-of-failures
  property: T2
  path: 0/0/0/0/0/0/0/2/1
- about: PR-13561
  configuration: tiering/kafka-4.4+segment-counted-per-epoch/size-of-epochs
  property: T2
  path: 0/0/1/4/4/0/0/0/0/0/0/2
- about: KAFKA-15695
  configuration: tiering/tier-checked+local-start-left-behind/bootstrap
  property: T1
  path: 0/2/1/2/1
- about: KAFKA-20977
  configuration: tiering/kafka-4.4+last-upload-counted-twice/size-of-tiers
  property: T2
  path: 0/2
- about: bootstrap-skips-epochs
  configuration: tiering/tier-checked+bootstrap-skips-epochs/bootstrap
  property: T2
  path: 0/2/1/2/1
- about: KAFKA-15241
  configuration: tiering/tier-checked+cursor-passes-epoch/unclean-truncation
  property: T9
  path: 0/1/5/0/0/0/0/1/0/0
- about: read-ignores-epoch
  configuration: tiering/tier-checked+read-ignores-epoch/unclean-truncation
  property: T3
  path: 0/3/0/1/1/1/1/2
- about: KAFKA-16146
  configuration: tiering/tier-checked+start-not-checkpointed/restart
  property: T5
  path: 0/1/2/3
- about: KAFKA-15351
  configuration: tiering/tier-checked+restart-drops-remote-range/restart
  property: T2
  path: 0/1/4
- about: KAFKA-15168
  configuration: tiering/kafka-4.4+overlaps-stay-indexed/covered
  property: T1
  path: 0/0/1/2/0/1/2/0/0/0/1/0/0/0/0/0/2/1/1/1/3
- about: KAFKA-16511
  configuration: tiering/tier-checked+overlap-never-expires/overlap
  property: T10
  path: 0/0/1/2/0/0/0/1/0/0/2/1/1/1/2/0/0/0/2/2
- about: KAFKA-16890
  configuration: tiering/tier-checked+last-segment-sets-start/overlap
  property: T5
  path: 0/0/1/2/0/0/0/1/0/0/2/1/1/1/1/2/2/0/2
- about: limit-a-deposed-leader-s-last-deletion
  configuration: tiering/tier-checked/unclean-return
  property: T1
  path: 0/1/1/2/3/2
- about: limit-an-unclean-election-s-winner-needs
  configuration: tiering/tier-checked/unclean-return
  property: T5
  path: 0/1/1/2/2/3
- about: limit-after-an-unclean-election-a-follower
  configuration: tiering/tier-checked/unclean-lag
  property: T1
  path: 0/1/3/4/4/8/0
- about: limit-a-replica-whose-bootstrap-was-interrupted
  configuration: tiering/kafka-4.4/unclean-truncation
  property: T5
  path: 0/2/1/3/1/1/2/2
- about: limit-after-a-crash-the-log-start
  configuration: tiering/kafka-4.4/bootstrap-crash
  property: T5
  path: 0/0/1/1/2
- about: limit-a-crash-between-the-writes-of
  configuration: tiering/tier-checked/bootstrap-crash:rule.repeats_bootstrap=false
  property: T1
  path: 0/0/1/0/6/0/0
- about: limit-the-first-remaining-remote-segment-begins
  configuration: tiering/tier-checked/failed-purge:rule.keeps_local_records=false
  property: T2
  path: 0/4/1/1/1/1
- about: limit-local-retention-trusts-an-upload-that
  configuration: tiering/tier-checked/unclean-return:late_records=0:rule.rechecks_uploads=false
  property: T1
  path: 0/2/3/3/4/2
- about: limit-a-follower-keeps-the-log-start
  configuration: tiering/tier-checked/general:outside=1:uploaded=1:writes=1:deletions=1:elections=2:unclean=true
  property: T2
  path: 0/4/0/4/4/0/0
- about: limit-a-restarted-follower-keeps-the-local
  configuration: tiering/tier-checked/general:outside=1:uploaded=1:writes=1:deletions=1:elections=1:unclean=true:crashes=1:rule.checkpoints_log_start=false
  property: T2
  path: 0/2/2/3/0/4/0
- about: limit-the-winner-of-an-unclean-election
  configuration: tiering/tier-checked/unclean-marker
  property: T4
  path: 0/0/0/0/1/2/2/2/5/0/0/2/1/1/1/1/0/1/1/2
- about: limit-a-segment-that-outlives-switching-tiering
  configuration: tiering/kafka-4.4/failed-purge:writes=1:rolls=1:late_records=1:rule.forgets_deleted_uploads=true
  property: T2
  path: 0/5/2/2/2/2
- about: limit-a-follower-s-lagging-index-still
  configuration: tiering/tier-checked/unclean-lag
  property: T1
  path: 0/4/5/5/3/8/0
- about: limit-the-uploader-of-a-segment-had
  configuration: tiering/fixed/general:brokers=3:outside=2:uploaded=1:writes=1:rolls=3:deletions=1:elections=1:unclean=true
  property: T5
  path: 0/0/2/0/0/2/5/2/2/5/2/3/1/1/1/1
- about: limit-a-follower-bootstraps-from-a-segment
  configuration: tiering/tier-checked/general:brokers=3:outside=2:writes=4:rolls=2:deletions=1:elections=3:unclean=true
  property: T3
  path: 0/0/1/0/3/4/4/4/8/3/0/3/1/1/1/2/1/1/1/4/2/2/4/2/5/0
- about: limit-a-follower-s-divergent-log-ends
  configuration: tiering/kafka-4.4/general:writes=2:transactional=1:deletions=1:elections=1:shrinks=1
  property: T12
  path: 0/1/4/0/0/2/2/0/0
- about: limit-a-follower-has-deleted-its-divergent
  configuration: tiering/kafka-4.4/unclean-transaction
  property: T12
  path: 0/1/4/4/0/0/2/0/0
