- about: KAFKA-19975
  configuration: controller/fixed+completion-needs-all/one-move
  property: C8
  path: 0/2/0/2/0/0
- about: elr-not-elected
  configuration: controller/fixed+elr-not-elected/outage
  property: C6
  path: 0/0/0/0/0/0/0/0/0/0/0/0/0
- about: registers-unfenced
  configuration: controller/fixed+registers-unfenced/quick-restart
  property: C1
  path: 0/1/1/0
- about: cancel-keeps-added
  configuration: controller/fixed+cancel-keeps-added/one-move
  property: C4
  path: 0/1/0/1
- about: partition-epoch-ignored
  configuration: controller/fixed+partition-epoch-ignored/stale-proposal
  property: C2
  path: 0/1/0/0/0/1/2/3/0/1
- about: minimum-keeps-elr
  configuration: controller/fixed+minimum-keeps-elr/lowered-minimum
  property: C2
  path: 0/2/0/2
- about: deletion-keeps-elr-index
  configuration: controller/fixed+deletion-keeps-elr-index/deleted-topic
  property: C5
  path: 0/0/0/2/0/3/0
- about: rejected-proposal-kept
  configuration: controller/fixed+rejected-proposal-kept/rejected-proposal
  property: C7
  path: 0/0/0/0/0/2/1/0/0/0/0/0
- about: deletion-answered-at-once
  configuration: controller/fixed+deletion-answered-at-once/one-deletion
  property: C3
  path: 0/0/1/0
- about: watermark-below-minimum
  configuration: controller/fixed+watermark-below-minimum/below-minimum
  property: C2
  path: 0/2
- about: limit-a-late-copy-of-a-reassignment
  configuration: controller/fixed/resent-reassignment
  property: C4
  path: 0/2/0/0/0/0/0/0/0
- about: limit-without-unclean-recovery-the-last-known
  configuration: controller/fixed/loss-and-crash
  property: C1
  path: 0/0/1/0/4/2/0/1/0
- about: limit-setting-the-minimum-clears-the-elr
  configuration: controller/fixed/loss-and-minimum
  property: C1
  path: 0/2/0/2/1/0/0/0
- about: limit-a-new-minimum-clears-the-last
  configuration: controller/fixed/loss-and-minimum
  property: C6
  path: 0/0/0/4/1/0/2/0/0/0/0/0/0/0
- about: limit-the-controller-accepts-a-late-copy
  configuration: controller/fixed/resent-proposal
  property: C1
  path: 0/0/0/0/0/3/1/0/4/0/0/0/2/2/0/0/0
- about: limit-a-cancellation-leaves-fewer-complete-replicas
  configuration: controller/fixed/loss-and-cancellation
  property: C9
  path: 0/6/0/3/0/0/2/1/1/0/3
- about: limit-a-broker-restarts-without-a-failed
  configuration: controller/kafka-4.4/general:down=C:disk_failures=1:reassignments=1:rule.added_leaves_elr=true:rule.clearing_keeps_one_eligible=true:rule.clearing_updates_index=true:rule.deletion_updates_index=true:rule.deletion_waits_for_fenced=true:rule.deletion_waits_for_proposed=true:rule.disk_failure_delays_unfencing=true:rule.election_completes_reassignment=true:rule.elr_drains=true:rule.higher_minimum_first=true:rule.joining_needs_log_start=true:rule.last_member_is_remembered=true:rule.minimum_raises_epoch=true:rule.offline_replica_is_ineligible=true:rule.reassigns_from_original=true:rule.recreated_replica_leaves_elr=true:rule.rejection_raises_epoch=true
  property: C2
  path: 0/2/0/2/0/0/4/3/0/2/0
- about: limit-a-removed-broker-stays-in-the
  configuration: controller/kafka-4.4/general:crashes=1:reassignments=1:resizes=true
  property: C6
  path: 0/0/0/0/1/0/0/0
- about: removed_leaves_elr=true
  configuration: controller/fixed/general:replicas=2:down=B,D:crashes=1:lossy=true:reassignments=1:cancellations=1:acked_records_survive=true:rule.removed_leaves_elr=true
  property: C2
  path: 0/6/0/3/0/0/2/0/3/1/0
- about: lost_disk_leaves_elr=true
  configuration: controller/fixed/general:brokers=2:replicas=1:stops=1:disk_failures=1:reassignments=1:acked_records_survive=true:rule.lost_disk_leaves_elr=true
  property: C6
  path: 0/2/0/3/0/0/2/0/0/0/0/0/0/0
- about: unclean_recovery=aggressive
  configuration: controller/fixed/general:brokers=2:replicas=2:min_isr=1:writes=1:stops=2:rule.unclean_recovery=aggressive
  property: C2
  path: 0/0/0/0/0/0/0/1/2/0/1
- about: clearing_keeps_last_leader=true
  configuration: controller/fixed/general:brokers=2:replicas=2:down=B:settings=1:crashes=1:lossy=true:rule.clearing_keeps_last_leader=true
  property: C1
  path: 0/5/0/0/3/0/0/0/0/0
- about: limit-a-reassignment-completes-with-fewer-complete
  configuration: controller/fixed/general:brokers=5:min_isr=3:down=C:writes=1:reassignments=1:crashes=2:lossy=true:acked_records_survive=true
  property: C9
  path: 0/9/0/1/0/0/2/1/1/1/0/0/4/6
- about: PR-20716
  configuration: controller/fixed+directory-clears-elr/new-disk
  property: C1
  path: 0/3/0/0/1/0/0/0
- about: limit-late-metadata-hides-an-isr-member
  configuration: controller/fixed/general:late=B:fences=2:elections=1:deletions=1
  property: C3
  path: 0/0/0/0/0/0/1/0/0/2/1/0/0/0/0/2/3/0
