schema: 1
id: replication/pending/kafka-21954/with/reassignment-waits
title: A reassignment to a complete replica waits for a stopped broker
protocol: replication
variant: kafka-4.4
holds_for: []
origin:
  coverage:
    goal: scenario
    configuration: controller/4.4.0/general:brokers=2:replicas=2:down=A,B:reassignments=1:resizes=true:drops_disks=true:rule.missing_disk_is_unclean=true:rule.offline_replica_leaves_elr=true
    path: 0/0/0/0/0/2/0
rests_on: []
decisive: 6
configure: {brokers: [A, B], min_isr: 2, elr: true, log_directories: 2}
setup: []
start: {}
steps:
# 1. controller: preferred election
- at: controller
  do: {control: {elect_preferred: {}}}
  answer: {metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}, replicas: [A, B]}}
# 2. controller: B completes a controlled shutdown
- at: controller
  do: {control: {stop: B}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A], elr: [B]}
      replicas: [A, B]
      fenced: [B]
# 3. controller: A completes a controlled shutdown
- at: controller
  do: {control: {stop: A}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 1, partition_epoch: 2, isr: [], elr: [A, B]}
      last_known_leader: A
      replicas: [A, B]
      fenced: [A, B]
# 4. controller: A registers with the directories 0
- at: controller
  do: {control: {register: {broker: A, directories: [0]}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 1, partition_epoch: 3, isr: [], elr: [B]}
      last_known_leader: A
      replicas: [A, B]
      fenced: [A, B]
# 5. controller: heartbeat from A
- at: controller
  do: {control: {heartbeat: {broker: A}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 1, partition_epoch: 3, isr: [], elr: [B]}
      last_known_leader: A
      replicas: [A, B]
      fenced: [B]
# 6. controller: reassignment to [A]
- at: controller
  do: {control: {reassign: [A]}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 1, partition_epoch: 4, isr: [], elr: [B]}
      last_known_leader: A
      replicas: [A, B]
      removing: [B]
      fenced: [B]
