schema: 1
id: replication/pending/kafka-21954/with/moved-replica-loses-disk
title: The only replica returns without its disk after a move, and is never elected
protocol: replication
variant: kafka-4.4
holds_for: []
origin: {written: {source: docs/findings/pending-changes.md}}
rests_on: []
decisive: 9
configure: {brokers: [A], min_isr: 2, elr: true, spare_brokers: [B], log_directories: 2}
setup: []
start: {}
steps:
# 1. controller: preferred election -> A leads epoch 0, ISR {A}, partition epoch 0, replicas [A]
- at: controller
  do: {control: {elect_preferred: {}}}
  answer: {metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A]}, replicas: [A]}}
# 2. controller: reassignment to [B]
- at: controller
  do: {control: {reassign: [B]}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A]}
      replicas: [B, A]
      adding: [B]
      removing: [A]
      directories: {B: null}
# 3. controller: B reports its replica in directory 0
- at: controller
  do: {control: {assign_directory: {broker: B, directory: 0}}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 2, isr: [A]}
      replicas: [B, A]
      adding: [B]
      removing: [A]
# 4. controller: A proposes the ISR {A: -1, B: 1}, leader epoch 0, partition epoch 2 -> NEW_LEADER_ELECTED
- at: controller
  do: {control: {alter_isr: {from: A, leader_epoch: 0, partition_epoch: 2, isr: {A: -1, B: 1}}}}
  error: NEW_LEADER_ELECTED
# 5. controller: B completes a controlled shutdown
- at: controller
  do: {control: {stop: B}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 4, isr: [], elr: [A, B]}
      last_known_leader: B
      replicas: [B]
      fenced: [B]
# 6. controller: B registers with the directories 1
- at: controller
  do: {control: {register: {broker: B, directories: [1]}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 5, isr: [], elr: [A]}
      last_known_leader: B
      replicas: [B]
      fenced: [B]
# 7. controller: heartbeat from B
- at: controller
  do: {control: {heartbeat: {broker: B}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 5, isr: [], elr: [A]}
      last_known_leader: B
      replicas: [B]
# 8. controller: B reports its replica in directory 1
- at: controller
  do: {control: {assign_directory: {broker: B, directory: 1}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 6, isr: [], elr: [A]}
      last_known_leader: B
      replicas: [B]
      directories: {B: 1}
# 9. controller: preferred election
- at: controller
  do: {control: {elect_preferred: {}}}
  answer:
    metadata:
      partition:
        leader: null
        leader_epoch: 2
        partition_epoch: 6
        isr: []
        elr: [A]
      last_known_leader: B
      replicas: [B]
      directories: {B: 1}
