schema: 1
id: replication/convergence/third-replica
title: Two empty followers copy one record from a third replica
protocol: replication
variant: kafka-4.4
holds_for: [kafka-4.4]
origin: {written: {source: docs/testing-leader-epochs.md}}
rests_on: [KIP-101]
decisive: 2
configure: {brokers: [A, B, C], min_isr: 1, convergence_rounds: 20}
setup:
- {at: C, do: {metadata: [{leader: C, leader_epoch: 0, isr: [A, B, C], partition_epoch: 0}]}}
- {at: C, do: {produce: {id: w0, records: [c0], acks: leader}}}
start: {}
steps:
- at: A
  do: {follow: {leader: C, leader_epoch: 0, isr: [A, B, C], partition_epoch: 0}}
  answer: {records: [[0, 0, c0]], kept_below: 0}
- at: B
  do: {follow: {leader: C, leader_epoch: 0, isr: [A, B, C], partition_epoch: 0}}
  answer: {records: [[0, 0, c0]], kept_below: 0}
