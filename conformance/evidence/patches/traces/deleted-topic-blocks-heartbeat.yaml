schema: 1
id: replication/fixed/deleted-topic-blocks-heartbeat
title: "With the fix: a deleted topic does not fail the heartbeat that reports its directory"
protocol: replication
variant: kafka-4.4
holds_for: []
origin: {written: {source: docs/findings/deleted-topic-blocks-heartbeat.md}}
rests_on: [docs/protocols/controller.md, ReplicationControlManager#handleDirectoriesOffline]
decisive: 7
configure: {brokers: [A, B, C], min_isr: 2, elr: true, spare_brokers: [D], log_directories: 2}
setup: []
start: {}
steps:
- at: controller
  do: {control: {elect_preferred: {}}}
  answer: {metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B, C]}, replicas: [A, B, C]}}
- at: controller
  do: {control: {stop: C}}
  answer: {metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A, B]}, replicas: [A, B, C], fenced: [C]}}
- at: controller
  do: {control: {stop: B}}
  answer: {metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 2, isr: [A], elr: [B]}, replicas: [A, B, C], fenced: [B, C]}}
- at: controller
  do: {control: {stop: A}}
  answer: {metadata: {partition: {leader: null, leader_epoch: 1, partition_epoch: 3, isr: [], elr: [A, B]}, last_known_leader: A, replicas: [A, B, C], fenced: [A, B, C]}}
- at: controller
  do: {control: {register: {broker: A, directories: [0, 1]}}}
  answer: {metadata: {partition: {leader: null, leader_epoch: 1, partition_epoch: 3, isr: [], elr: [A, B]}, last_known_leader: A, replicas: [A, B, C], fenced: [A, B, C]}}
- at: controller
  do: {control: {delete_topic: {}}}
  answer: {metadata: {fenced: [A, B, C]}}
# The heartbeat unfences A. Only the fix for failed-disk-elected delays that.
- at: controller
  do: {control: {heartbeat: {broker: A, failed_directory: 0}}}
  answer: {metadata: {fenced: [B, C]}}
