classic:
  findings:
    missed: []
    total: 1
  mutants:
    missed: []
    total: 10
compaction:
  findings:
    missed: [reopened-transaction, truncated-marker, stale-abort-entry, crash-before-the-checkpoint, length-of-the-round]
    total: 10
  mutants:
    missed: [gap-not-skipped, empty-data-unseen, old-files-deleted-last-first, index-not-copied]
    total: 31
consumer:
  findings:
    missed: [committed-epoch-before-metadata]
    total: 4
  mutants:
    missed: []
    total: 10
controller:
  findings:
    missed: [elr-outlives-the-feature, minimum-raised, partition-before-settings, deleted-topic-blocks-registration, reassignment-waits-after-election]
    total: 17
  mutants:
    missed: []
    total: 11
fencing:
  findings:
    missed: [static-return]
    total: 5
  mutants:
    missed: []
    total: 36
gaps:
  findings:
    missed: []
    total: 4
  mutants:
    missed: []
    total: 6
replication:
  findings:
    missed: [lost-ack, resent-proposal, stale-future-replica]
    total: 5
  mutants:
    missed: [no-elr]
    total: 22
tiering:
  findings:
    missed: []
    total: 14
  mutants:
    missed: [overlaps-stay-indexed, last-segment-sets-start, segment-counted-per-epoch]
    total: 15
