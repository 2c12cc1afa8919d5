schema: 1
id: replication/pending/kafka-21954/without/crash-before-rejoin
title: A complete replica without its spare disk takes over after a crash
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
    configuration: controller/4.4.0/general:down=B,C:crashes=1:lossy=true:drops_disks=true
    path: 0/0/0/0/0/4/0/0
rests_on: []
decisive: 6
configure: {brokers: [A, B, C], min_isr: 2, elr: true, spare_brokers: [D], log_directories: 2}
setup: []
start: {}
steps:
# 1. controller: preferred election
- at: controller
  do: {control: {elect_preferred: {}}}
  answer: {metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B, C]}, replicas: [A, B, C]}}
# 2. controller: C completes a controlled shutdown
- at: controller
  do: {control: {stop: C}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A, B]}
      replicas: [A, B, C]
      fenced: [C]
# 3. controller: B completes a controlled shutdown
- at: controller
  do: {control: {stop: B}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 2, isr: [A], elr: [B]}
      replicas: [A, B, C]
      fenced: [B, C]
# 4. controller: B registers with the directories 0
- at: controller
  do: {control: {register: {broker: B, directories: [0]}}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 2, isr: [A], elr: [B]}
      replicas: [A, B, C]
      fenced: [B, C]
# 5. controller: heartbeat from B
- at: controller
  do: {control: {heartbeat: {broker: B}}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 2, isr: [A], elr: [B]}
      replicas: [A, B, C]
      fenced: [C]
# 6. controller: the session of A expires, and it is fenced
- at: controller
  do: {control: {fence: A}}
  answer:
    metadata:
      partition: {leader: B, leader_epoch: 1, partition_epoch: 3, isr: [B], elr: [A]}
      replicas: [A, B, C]
      fenced: [A, C]
