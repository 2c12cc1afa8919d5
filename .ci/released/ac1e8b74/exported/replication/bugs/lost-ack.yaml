schema: 0
id: replication/bugs/lost-ack
title: 'lost-ack: Records acknowledged with acks=all are lost after clean elections'
protocol: replication
variant: kafka-4.4
holds_for: [kafka-4.0, kafka-4.4]
origin:
  counterexample:
    property: P1d
    configuration: replication/kafka-4.4/skipped-epoch-then-failure
    path: 0/1/1/0/0/0/1/0/1/0/0/2/3/4/6
twin: replication/bugs/lost-ack-twin
rests_on: [lost-ack]
decisive: 14
configure: {brokers: [A, B, C], min_isr: 2}
setup:
- {at: [A, B, C], do: {metadata: [{leader: B, leader_epoch: 0, isr: [A, B, C]}]}}
- {replicate: {from: B, to: [A, C]}}
start:
  A: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  B:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr: [A, B, C]
    remote: {A: 0, C: 0}
    epochs: [[0, 0]]
    partition_epoch: 0
    failed: false
  C: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  controller: {leader: B, leader_epoch: 0, partition_epoch: 0, isr: [A, B, C]}
# In `fencepost-model show`, record r0 is B0.
steps:
# 1. B: produce request w1 with r0, acks all
- at: B
  do: {produce: {id: w1, records: [r0], acks: all}}
  state:
    B:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B, C]
      remote: {A: 0, C: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 2. C: the replica fetcher runs
- at: C
  do: {poll: {}}
  sends: {f1: {to: B, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 0}}}
  state:
    C: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
# 3. B receives from C: fetch at 0, last epoch -1, leader epoch 0
- at: B
  do: {deliver: f1}
  sends: {f2: {to: C, fetch_reply: {records: [[0, 0, r0]], high_watermark: 0}}}
  state:
    B:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B, C]
      remote: {A: 0, C: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 4. C receives from B: fetch reply: records 0:r0/e0, high watermark 0
- at: C
  do: {deliver: f2}
  sends: {f3: {to: B, fetch: {offset: 1, last_fetched_epoch: 0, current_leader_epoch: 0}}}
  state:
    C:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 5. B receives from C: fetch at 1, last epoch 0, leader epoch 0
- at: B
  do: {deliver: f3}
  state:
    B:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B, C]
      remote: {A: 0, C: 1}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 6. controller: leader election: preferred -> appends A leads epoch 1, ISR {A, B, C}, partition epoch 1
- at: controller
  do: {elect: {kind: preferred}}
  answer: {appended: [{leader: A, leader_epoch: 1, isr: [A, B, C], partition_epoch: 1}]}
  state: {controller: {leader: A, leader_epoch: 1, partition_epoch: 1, isr: [A, B, C]}}
# 7. A: applies metadata: A leads epoch 1, ISR {A, B, C}, partition epoch 1
- at: A
  do: {metadata: [{leader: A, leader_epoch: 1, isr: [A, B, C], partition_epoch: 1}]}
  state:
    A:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr: [A, B, C]
      remote: {B: -1, C: -1}
      epochs: [[1, 0]]
      partition_epoch: 1
      failed: false
# 8. C: applies metadata: A leads epoch 1, ISR {A, B, C}, partition epoch 1
- at: C
  do: {metadata: [{leader: A, leader_epoch: 1, isr: [A, B, C], partition_epoch: 1}]}
  sends: {f4: {to: A, fetch: {offset: 1, last_fetched_epoch: 0, current_leader_epoch: 1}}}
  state:
    C:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
# 9. A receives from C: fetch at 1, last epoch 0, leader epoch 1
- at: A
  do: {deliver: f4}
  sends: {f5: {to: C, fetch_reply: {diverging: {epoch: 0, end_offset: 0}, high_watermark: 0}}}
  state:
    A:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr: [A, B, C]
      remote: {B: -1, C: -1}
      epochs: [[1, 0]]
      partition_epoch: 1
      failed: false
# 10. C receives from A: fetch reply: diverges: epoch 0 ends at 0, high watermark 0
- at: C
  do: {deliver: f5}
  sends: {f6: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 1}}}
  state:
    C: {role: follower, leader_epoch: 1, log: [], high_watermark: 0, epochs: [], partition_epoch: 1, failed: false}
# 11. controller: fences A
- at: controller
  do: {fence: A}
  answer:
    appended:
    - {leader: B, leader_epoch: 2, isr: [B, C], partition_epoch: 2}
    - {broker: A, broker_epoch: 1, fenced: true}
  state: {controller: {leader: B, leader_epoch: 2, partition_epoch: 2, isr: [B, C]}}
# 12. B: applies metadata: A leads epoch 1, ISR {A, B, C}, partition epoch 1; then B leads epoch 2, ISR {B, C}, partition epoch 2; then broker A of broker epoch 1 is fenced
- at: B
  do:
    metadata:
    - {leader: A, leader_epoch: 1, isr: [A, B, C], partition_epoch: 1}
    - {leader: B, leader_epoch: 2, isr: [B, C], partition_epoch: 2}
    - {broker: A, broker_epoch: 1, fenced: true}
  completes: {f3: {to: C, fetch_reply: {error: FENCED_LEADER_EPOCH}}, w1: {offset: 0}}
  state:
    B:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 1
      isr: [B, C]
      remote: {A: 0, C: 1}
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 2
      failed: false
# 13. controller: fences B
- at: controller
  do: {fence: B}
  answer:
    appended: [{leader: C, leader_epoch: 3, isr: [C], partition_epoch: 3}, {broker: B, broker_epoch: 1, fenced: true}]
  state: {controller: {leader: C, leader_epoch: 3, partition_epoch: 3, isr: [C]}}
# 14. C: applies metadata: B leads epoch 2, ISR {B, C}, partition epoch 2; then broker A of broker epoch 1 is fenced; then C leads epoch 3, ISR {C}, partition epoch 3; then broker B of broker epoch 1 is fenced
- at: C
  do:
    metadata:
    - {leader: B, leader_epoch: 2, isr: [B, C], partition_epoch: 2}
    - {broker: A, broker_epoch: 1, fenced: true}
    - {leader: C, leader_epoch: 3, isr: [C], partition_epoch: 3}
    - {broker: B, broker_epoch: 1, fenced: true}
  state:
    C:
      role: leader
      leader_epoch: 3
      log: []
      high_watermark: 0
      isr: [C]
      remote: {A: -1, B: -1}
      epochs: [[3, 0]]
      partition_epoch: 3
      failed: false
