schema: 1
id: replication/pending/kafka-21749/with/reassignment-waits
title: A reassignment waits for the crashed leader, although both target brokers run
protocol: replication
variant: kafka-4.4
holds_for: []
origin:
  coverage:
    goal: scenario
    configuration: controller/4.4.0/general:brokers=3:replicas=2:down=B,C:crashes=1:lossy=true:reassignments=2:resizes=true:rule.added_leaves_elr=true:rule.forgets_removed_leader=true:rule.removed_leaves_elr=true
    path: 0/1/0/0/0/1/0/7/0/0/6/0/1/0/0/0
rests_on: []
decisive: 10
configure: {brokers: [A, B], min_isr: 2, elr: true, spare_brokers: [C]}
setup: []
start: {}
steps:
# 1. controller: preferred election
- at: controller
  do: {control: {elect_preferred: {}}}
  answer: {metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}, replicas: [A, B]}}
# 2. controller: C completes a controlled shutdown
- at: controller
  do: {control: {stop: C}}
  answer:
    metadata: {partition: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}, replicas: [A, B], fenced: [C]}
# 3. controller: B completes a controlled shutdown
- at: controller
  do: {control: {stop: B}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A], elr: [B]}
      replicas: [A, B]
      fenced: [B, C]
# 4. controller: C registers
- at: controller
  do: {control: {register: {broker: C}}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A], elr: [B]}
      replicas: [A, B]
      fenced: [B, C]
# 5. controller: heartbeat from C
- at: controller
  do: {control: {heartbeat: {broker: C}}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A], elr: [B]}
      replicas: [A, B]
      fenced: [B]
# 6. controller: reassignment to [A]
- at: controller
  do: {control: {reassign: [A]}}
  answer:
    metadata: {partition: {leader: A, leader_epoch: 1, partition_epoch: 2, isr: [A]}, replicas: [A], fenced: [B]}
# 7. controller: the session of A expires, and it is fenced
- at: controller
  do: {control: {fence: A}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 3, isr: [], elr: [A]}
      last_known_leader: A
      replicas: [A]
      fenced: [A, B]
# 8. controller: reassignment to [B, C]
- at: controller
  do: {control: {reassign: [B, C]}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 4, isr: [], elr: [A]}
      last_known_leader: A
      replicas: [B, C, A]
      adding: [B, C]
      removing: [A]
      fenced: [A, B]
# 9. controller: B registers
- at: controller
  do: {control: {register: {broker: B}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 4, isr: [], elr: [A]}
      last_known_leader: A
      replicas: [B, C, A]
      adding: [B, C]
      removing: [A]
      fenced: [A, B]
# 10. controller: heartbeat from B
- at: controller
  do: {control: {heartbeat: {broker: B}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 2, partition_epoch: 4, isr: [], elr: [A]}
      last_known_leader: A
      replicas: [B, C, A]
      adding: [B, C]
      removing: [A]
      fenced: [A]
