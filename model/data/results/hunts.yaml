classic:
  findings:
    missed: []
    total: 1
  mutants:
    missed: []
    total: 10
compaction:
  findings:
    missed: [follower-hides-abort, reopened-transaction, crash-before-the-checkpoint, length-of-the-round, gap-below-open-transaction]
    total: 12
  mutants:
    missed: [old-files-deleted-last-first]
    total: 31
consumer:
  findings:
    missed: []
    total: 4
  mutants:
    missed: []
    total: 10
controller:
  findings:
    missed: [elr-outlives-the-feature, minimum-raised, partition-before-settings, deleted-topic-blocks-registration]
    total: 17
  mutants:
    missed: []
    total: 11
fencing:
  findings:
    missed: [static-return, late-subscription]
    total: 5
  mutants:
    missed: []
    total: 36
gaps:
  findings:
    missed: [watermark-below-log-start]
    total: 4
  mutants:
    missed: []
    total: 6
replication:
  findings:
    missed: [resent-proposal, stale-future-replica]
    total: 5
  mutants:
    missed: []
    total: 22
tiering:
  findings:
    missed: [unclean-remote-read]
    total: 15
  mutants:
    missed: [overlaps-stay-indexed]
    total: 15
