schema: 0
id: replication/restart/forgets-a-fenced-broker
title: A restarted broker does not know that another broker was fenced, so that one can join the ISR
protocol: replication
variant: kafka-4.4
holds_for: [kafka-4.4, proposal-kept]
origin:
  written: {source: docs/protocols/replication.md 1.9}
rests_on: [Partition#isReplicaIsrEligible]
decisive: 5
configure: {brokers: [A, B], min_isr: 1}
setup:
- {at: B, do: {metadata: [{broker: A, broker_epoch: 1, fenced: true}]}}
start: {}
steps:
- at: B
  do: {crash: {}}
- at: B
  do: {start: {broker_epoch: 2}}
- at: B
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [B], partition_epoch: 1}, {broker: B, broker_epoch: 2}]}
- at: A
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [B], partition_epoch: 1}, {broker: B, broker_epoch: 2}]}
  sends: {f1: {to: B, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 1}}}
- at: B
  do: {deliver: f1}
  sends:
    a1: {to: controller, alter_partition: {broker_epoch: 2, leader_epoch: 1, partition_epoch: 1, isr: {A: 1, B: 2}}}
