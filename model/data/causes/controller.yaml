# README.md describes the format.

harms:
  stall: [leader-elected, isr-becomes-full, requests-take-effect]
  wrong replicas: [reassignment-ends-as-requested]
  undeleted records: [deleted-stays-deleted]
  loss: [leader-has-acked, electable-has-acked, acked-records-survive]
  exception: [no-controller-exception]
  wrong response: [responses-match-effects]

except: [EligibleNotElected]

limits:
- cause: The controller accepts a late copy of a proposal that it has rejected.
  harm: loss
  trigger: [IneligibleReplica < AbandonedCopy + IsrChanged]
  fix: rejection_raises_epoch=true
  finding: resent-proposal

- cause: A late copy of a reassignment or a cancellation undoes the operator's later request. Kafka 4.4.0 applies both, by design.
  harm: wrong replicas
  trigger: [AbandonedCopy + ReassignmentStarts|ReassignmentChanged|Cancelled]

- cause: A new minimum clears the last known leader, and no eligible replica is left.
  harm: stall
  trigger: [MinimumClearsElr + WithoutLeader]
  finding: minimum-change-strands-partition

- cause: A removed broker stays in the ELR, and blocks the election of the last known leader.
  harm: stall
  trigger: [RemovedWhileEligible]
  finding: deleted-replica-elected

- cause: A broker restarts without a failed disk before it has reported its replica's directory.
  harm: loss
  trigger: [DiskFailure < RegisteredClean + WithUnknownDisk, LogCreatedAgain]
  finding: dropped-disk-elected

- cause: Setting the minimum clears the ELR, so the controller forgets complete replicas.
  harm: loss
  trigger: ["MinimumClearsElr, LossyCrash|DiskFailure"]
  finding: minimum-change-forgets-replica

- cause: A cancellation leaves fewer complete replicas than the minimum.
  harm: loss
  trigger: ["Cancelled + RemovedWhileEligible, LossyCrash|DiskFailure"]
  finding: cancellation-drops-copy

- cause: A reassignment completes with fewer complete replicas than the minimum.
  harm: loss
  trigger: ["ReassignmentCompletes + RemovedWhileEligible, LossyCrash|DiskFailure"]
  finding: completion-drops-copy

- cause: Without unclean recovery, the last known leader is elected, although another replica that crashed has more records. Kafka 4.4.0 does this by design.
  harm: loss
  trigger: ["UncleanLeavesElr < UncleanLeavesElr, LossyCrash|DiskFailure"]
  with: unclean_recovery=last-leader
  report:
    name: last-leader-lacks-records
    impact: Acknowledged records are lost after every eligible replica has crashed
    harm: loss
    advice: >-
      Start a broker that has lost a disk only when all replicated partitions of that disk have a leader, or every
      record can be lost. If one has none although its other replicas run, hold an unclean election first. That elects
      the first running replica and loses what it lacks, so reorder the replicas to put the most complete log first.
      If that replica fails before the election, Kafka elects the next one, unless you have stopped the others.
      If you remove the disk from log.dirs, also delete .kafka_cleanshutdown from the remaining disks before the start,
      which takes the broker out of the ELR of all its partitions.

- cause: Late metadata hides an ISR member from DeleteRecords, because the leader still sees that broker as fenced.
  harm: undeleted records
  trigger: ["Fenced < IsrChanged < FencedReplicaSkipped, LateMetadata < FencedReplicaSkipped"]
  report:
    name: deletion-skips-isr-member
    impact: Consumers read records that DeleteRecords has deleted
    harm: wrong data
    features: [KIP-497, KIP-500]
