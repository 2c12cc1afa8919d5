schema: 0
id: replication/bugs/kafka-6361-twin
title: 'With the fix: KAFKA-6361: Logs diverge after several fast leader changes (KIP-279)'
protocol: replication
variant: kip-101
mutant: joins-below-epoch-start
holds_for: []
origin:
  twin:
    of: replication/bugs/kafka-6361
    configuration: replication/1.1.0/fast-fail-over:start.records=1:rule.answered_epoch=told:rule.truncation=kip279
rests_on: [KAFKA-6361]
decisive: 11
configure: {brokers: [A, B], min_isr: 1}
setup:
- {at: [A, B], do: {metadata: [{leader: A, leader_epoch: 0, isr: [A, B]}]}}
- {at: A, do: {produce: {id: s0, records: [r0], acks: all}}}
- {replicate: {from: A, to: [B]}}
start:
  A:
    role: leader
    leader_epoch: 0
    log: [[0, 0, r0]]
    high_watermark: 1
    isr: [A, B]
    remote: {B: 1}
    epochs: [[0, 0]]
    partition_epoch: 0
    failed: false
  B:
    role: follower
    leader_epoch: 0
    log: [[0, 0, r0]]
    high_watermark: 1
    epochs: [[0, 0]]
    partition_epoch: 0
    failed: false
  controller: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}
steps:
# 1. A: produce request w1 with r1, acks all
- at: A
  do: {produce: {id: w1, records: [r1], acks: all}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0], [1, 0, r1]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: 1}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 2. controller: leader election: chosen B -> appends B leads epoch 1, ISR {A, B}, partition epoch 1
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state: {controller: {leader: B, leader_epoch: 1, partition_epoch: 1, isr: [A, B]}}
# 3. B: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1
- at: B
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0]]
      high_watermark: 1
      isr: [A, B]
      remote: {A: -1}
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
# 4. B: produce request w2 with r2, acks all
- at: B
  do: {produce: {id: w2, records: [r2], acks: all}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0], [1, 1, r2]]
      high_watermark: 1
      isr: [A, B]
      remote: {A: -1}
      epochs: [[0, 0], [1, 1]]
      partition_epoch: 1
      failed: false
# 5. controller: leader election: chosen A -> appends A leads epoch 2, ISR {A, B}, partition epoch 2
- at: controller
  do: {elect: {kind: chosen, leader: A}}
  answer: {appended: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  state: {controller: {leader: A, leader_epoch: 2, partition_epoch: 2, isr: [A, B]}}
# 6. A: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1; then A leads epoch 2, ISR {A, B}, partition epoch 2
- at: A
  do:
    metadata:
    - {leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}
    - {leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0], [1, 0, r1]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: 1}
      epochs: [[0, 0]]
      partition_epoch: 2
      failed: false
# 7. A: produce request w3 with r3, acks all
- at: A
  do: {produce: {id: w3, records: [r3], acks: all}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0], [1, 0, r1], [2, 2, r3]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: 1}
      epochs: [[0, 0], [2, 2]]
      partition_epoch: 2
      failed: false
# 8. B: applies metadata: A leads epoch 2, ISR {A, B}, partition epoch 2
- at: B
  do: {metadata: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  sends: {e1: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: -1}}}
  completes: {w2: {error: NOT_LEADER_OR_FOLLOWER}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0], [1, 1, r2]]
      high_watermark: 1
      epochs: [[0, 0], [1, 1]]
      partition_epoch: 2
      failed: false
# 9. A receives from B: OffsetForLeaderEpoch: epoch 1, leader epoch -1
- at: A
  do: {deliver: e1}
  sends: {e2: {to: B, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 2}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0], [1, 0, r1], [2, 2, r3]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: 1}
      epochs: [[0, 0], [2, 2]]
      partition_epoch: 2
      failed: false
# 10. B receives from A: OffsetForLeaderEpoch reply: epoch 0 ends at 2
- at: B
  do: {deliver: e2}
  sends: {f1: {to: A, fetch: {offset: 1, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 1
      epochs: [[0, 0]]
      partition_epoch: 2
      failed: false
# 11. A receives from B: fetch at 1, last epoch -1, leader epoch -1
- at: A
  do: {deliver: f1}
  sends: {f2: {to: B, fetch_reply: {records: [[1, 0, r1], [2, 2, r3]], high_watermark: 1}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0], [1, 0, r1], [2, 2, r3]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: 1}
      epochs: [[0, 0], [2, 2]]
      partition_epoch: 2
      failed: false
