classic:
  findings:
    missed: []
    total: 1
  mutants:
    missed: []
    total: 10
controller:
  findings:
    missed: [elr-outlives-the-feature, minimum-raised, partition-before-settings]
    total: 17
  mutants:
    missed: [registers-unfenced]
    total: 10
fencing:
  findings:
    missed: [static-return, late-subscription]
    total: 5
  mutants:
    missed: []
    total: 34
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
