schema: 1
id: replication/pending/kafka-21954/with/crash-before-rejoin
title: A crash leaves no leader, although a complete replica runs
protocol: replication
variant: kafka-4.4
holds_for: []
origin:
  coverage:
    goal: scenario
    configuration: controller/4.4.0/general:down=B,C:crashes=1:lossy=true:drops_disks=true:rule.missing_disk_is_unclean=true:rule.offline_replica_leaves_elr=true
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
      partition: {leader: A, leader_epoch: 0, partition_epoch: 3, isr: [A]}
      replicas: [A, B, C]
      fenced: [B, C]
# 5. controller: heartbeat from B
- at: controller
  do: {control: {heartbeat: {broker: B}}}
  answer:
    metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 3, isr: [A]}, replicas: [A, B, C], fenced: [C]}
# 6. controller: the session of A expires, and it is fenced
- at: controller
  do: {control: {fence: A}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 1, partition_epoch: 4, isr: [], elr: [A]}
      last_known_leader: A
      replicas: [A, B, C]
      fenced: [A, C]
