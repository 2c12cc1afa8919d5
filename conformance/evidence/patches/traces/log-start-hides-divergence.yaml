schema: 1
id: replication/fixed/log-start-hides-divergence
title: 'With the fix: a follower forgets the transaction that its leader has aborted and deleted'
protocol: replication
variant: proposal-kept
holds_for: [proposal-kept]
origin: {written: {source: docs/findings/log-start-hides-divergence.md}}
rests_on: [docs/protocols/gaps.md, ReplicaFetcherThread#processPartitionData]
decisive: 8
configure: {brokers: [A, B], min_isr: 1}
setup: []
start: {}
steps:
- {at: A, do: {gaps: {lead: {leader_epoch: 0, partition_epoch: 0, isr: [A, B]}}}}
- {at: A, do: {gaps: {append: {records: [[t, t0e0]], transactional: true}}}}
- {at: B, do: {gaps: {lead: {leader_epoch: 1, partition_epoch: 1, isr: [A, B]}}}}
- {at: B, do: {gaps: {abort: {}}}}
- {at: B, do: {gaps: {lead: {leader_epoch: 1, partition_epoch: 2, isr: [B]}}}}
- {at: B, do: {delete_records: 1}}
# The leader's state is left out. Whether this fetch lets A rejoin the ISR depends on the fix for deleted-records-rejoin.
- at: A
  do: {gaps: {fetch: {}}}
  state:
    A: {role: follower, leader_epoch: 1, log: [], high_watermark: 1, epochs: [], log_end: 1, log_start: 1, failed: false}
- at: A
  do: {gaps: {last_stable_offset: {}}}
  answer: {offset: 1}
