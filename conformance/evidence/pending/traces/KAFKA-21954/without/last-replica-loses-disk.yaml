schema: 1
id: replication/pending/kafka-21954/without/last-replica-loses-disk
title: The only replica loses its disk after the others were removed, and is elected again
protocol: replication
variant: kafka-4.4
holds_for:
- high-watermark
- kip-101
- kip-279
- kip-320-first-try
- kip-320
- kip-320-below-ibp-2.0
- kafka-4.0
- kafka-4.4
- remote-state-forgotten
- future-replica-marked
- future-replica-asks-once
- batch-base-after-cut
- remote-state-renewed
- proposal-kept
origin:
  coverage:
    goal: ''
    configuration: controller/4.4.0/general:disk_failures=1:reassignments=1:resizes=true
    path: 0/0/0/0/0/0/0/0/1/0/0/0/0/0/0/0
rests_on: []
decisive: 8
configure: {brokers: [A, B, C], min_isr: 2, elr: true, spare_brokers: [D], log_directories: 2}
setup: []
start: {}
steps:
# 1. controller: preferred election
- at: controller
  do: {control: {elect_preferred: {}}}
  answer: {metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B, C]}, replicas: [A, B, C]}}
# 2. controller: reassignment to [A]
- at: controller
  do: {control: {reassign: [A]}}
  answer:
    metadata: {partition: {leader: A, leader_epoch: 1, partition_epoch: 1, isr: [A], elr: [B, C]}, replicas: [A]}
# 3. controller: heartbeat from A, failed directory 0
- at: controller
  do: {control: {heartbeat: {broker: A, failed_directory: 0}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 2, isr: [], elr: [A, B, C]}
      last_known_leader: A
      replicas: [A]
# 4. controller: A completes a controlled shutdown
- at: controller
  do: {control: {stop: A}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 2, isr: [], elr: [A, B, C]}
      last_known_leader: A
      replicas: [A]
      fenced: [A]
# 5. controller: A registers with the directories 1
- at: controller
  do: {control: {register: {broker: A, directories: [1]}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 2, isr: [], elr: [A, B, C]}
      last_known_leader: A
      replicas: [A]
      fenced: [A]
# 6. controller: heartbeat from A
- at: controller
  do: {control: {heartbeat: {broker: A}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 2, isr: [], elr: [A, B, C]}
      last_known_leader: A
      replicas: [A]
# 7. controller: A reports its replica in directory 1
- at: controller
  do: {control: {assign_directory: {broker: A, directory: 1}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 3, isr: [], elr: [A, B, C]}
      last_known_leader: A
      replicas: [A]
      directories: {A: 1}
# 8. controller: preferred election
- at: controller
  do: {control: {elect_preferred: {}}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 3, partition_epoch: 4, isr: [A], elr: [B, C]}
      replicas: [A]
      directories: {A: 1}
