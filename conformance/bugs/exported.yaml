schema: 2
id: replication/kip-279/leader-without-records-37b2d7d1/p1c
title: 'Counterexample to: every in-sync and every eligible replica holds every committed record'
protocol: replication
design: {model: replication, release: '2.0.0', mutants: [joins-below-epoch-start]}
role: bug
holds_for: [kip-101]
origin:
  counterexample:
    property: P1c
    configuration: replication/2.0.0/leader-without-records
    path: 0/0/0/0/0/0/0/0/0/1/1/1/1/1/1/1
rests_on: [KAFKA-7415 in Kafka 2.0.0]
decisive: 15
configure: {brokers: [A, B], min_isr: 1}
setup: [{at: [A, B], do: {metadata: [{leader: A, leader_epoch: 0, isr: [A, B]}]}}, {replicate: {from: A, to: [B]}}]
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr: [A, B]
    remote: {B: 0}
    epochs: []
    partition_epoch: 0
    failed: false
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  controller: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}
# In `fencepost-model show`, record r0 is A0, r1 is B0.
steps:
# 1. A: produce request w1 with r0, acks all
- at: A
  do: {produce: {id: w1, records: [r0], acks: all}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 2. B: the replica fetcher runs
- at: B
  do: {poll: {}}
  sends: {f1: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
# 3. A receives from B: fetch at 0, last epoch -1, leader epoch -1
- at: A
  do: {deliver: f1}
  sends: {f2: {to: B, fetch_reply: {records: [[0, 0, r0]], high_watermark: 0}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 4. B receives from A: fetch reply: records 0:r0/e0, high watermark 0
- at: B
  do: {deliver: f2}
  sends: {f3: {to: A, fetch: {offset: 1, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 5. A receives from B: fetch at 1, last epoch -1, leader epoch -1
- at: A
  do: {deliver: f3}
  completes: {w1: {offset: 0}}
  state:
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
# 6. controller: leader election: chosen B -> appends B leads epoch 1, ISR {A, B}, partition epoch 1
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state: {controller: {leader: B, leader_epoch: 1, partition_epoch: 1, isr: [A, B]}}
# 7. A: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1
- at: A
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  sends: {e1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: -1}}}
  completes: {f3: {to: B, fetch_reply: {error: NOT_LEADER_OR_FOLLOWER}}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0]]
      high_watermark: 1
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
# 8. B receives from A: fetch reply: error NOT_LEADER_OR_FOLLOWER
- at: B
  do: {deliver: f3}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 9. B: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1
- at: B
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
# 10. B: produce request w2 with r1, acks all
- at: B
  do: {produce: {id: w2, records: [r1], acks: all}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0], [1, 1, r1]]
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[0, 0], [1, 1]]
      partition_epoch: 1
      failed: false
# 11. controller: leader election: chosen A -> appends A leads epoch 2, ISR {A, B}, partition epoch 2
- at: controller
  do: {elect: {kind: chosen, leader: A}}
  answer: {appended: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  state: {controller: {leader: A, leader_epoch: 2, partition_epoch: 2, isr: [A, B]}}
# 12. A: applies metadata: A leads epoch 2, ISR {A, B}, partition epoch 2
- at: A
  do: {metadata: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: -1}
      epochs: [[0, 0]]
      partition_epoch: 2
      failed: false
# 13. B: applies metadata: A leads epoch 2, ISR {A, B}, partition epoch 2
- at: B
  do: {metadata: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  sends: {e2: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: -1}}}
  completes: {w2: {error: NOT_LEADER_OR_FOLLOWER}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0], [1, 1, r1]]
      high_watermark: 0
      epochs: [[0, 0], [1, 1]]
      partition_epoch: 2
      failed: false
# 14. A receives from B: OffsetForLeaderEpoch: epoch 1, leader epoch -1
- at: A
  do: {deliver: e2}
  sends: {e3: {to: B, offset_for_leader_epoch_reply: {epoch: -1, end_offset: -1}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: -1}
      epochs: [[0, 0]]
      partition_epoch: 2
      failed: false
# 15. B receives from A: OffsetForLeaderEpoch reply: epoch -1 ends at -1
- at: B
  do: {deliver: e3}
  sends: {f4: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    B: {role: follower, leader_epoch: 2, log: [], high_watermark: 0, epochs: [], partition_epoch: 2, failed: false}
---
schema: 2
id: replication/kip-279/zombie-follower/p1c
title: 'Counterexample to: every in-sync and every eligible replica holds every committed record'
protocol: replication
design: {model: replication, release: '2.0.1', mutants: [late-epoch-answer-used]}
role: bug
holds_for: []
origin:
  counterexample:
    property: P1c
    configuration: replication/2.0.1/zombie-follower
    path: 0/1/0/1/0/1/4/1/0/0/0/0/0/0/1/0/0
rests_on: [KIP-320 in Kafka 2.0.1]
decisive: 16
configure: {brokers: [A, B, C], min_isr: 2}
setup:
- {at: [A, B, C], do: {metadata: [{leader: A, leader_epoch: 0, isr: [A, B, C]}]}}
- {replicate: {from: A, to: [B, C]}}
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr: [A, B, C]
    remote: {B: 0, C: 0}
    epochs: [[0, 0]]
    partition_epoch: 0
    failed: false
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  C: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  controller: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B, C]}
# In `fencepost-model show`, record r0 is A0.
steps:
# 1. B: the replica fetcher runs
- at: B
  do: {poll: {}}
  sends: {f1: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
# 2. A receives from B: fetch at 0, last epoch -1, leader epoch -1
- at: A
  do: {deliver: f1}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr: [A, B, C]
      remote: {B: 0, C: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 3. C: the replica fetcher runs
- at: C
  do: {poll: {}}
  sends: {f2: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    C: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
# 4. A receives from C: fetch at 0, last epoch -1, leader epoch -1
- at: A
  do: {deliver: f2}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr: [A, B, C]
      remote: {B: 0, C: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 5. controller: leader election: chosen B -> appends B leads epoch 1, ISR {A, B, C}, partition epoch 1
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 1, isr: [A, B, C], partition_epoch: 1}]}
  state: {controller: {leader: B, leader_epoch: 1, partition_epoch: 1, isr: [A, B, C]}}
# 6. controller: leader election: preferred -> appends A leads epoch 2, ISR {A, B, C}, partition epoch 2
- at: controller
  do: {elect: {kind: preferred}}
  answer: {appended: [{leader: A, leader_epoch: 2, isr: [A, B, C], partition_epoch: 2}]}
  state: {controller: {leader: A, leader_epoch: 2, partition_epoch: 2, isr: [A, B, C]}}
# 7. A: applies metadata: B leads epoch 1, ISR {A, B, C}, partition epoch 1; then A leads epoch 2, ISR {A, B, C}, partition epoch 2
- at: A
  do:
    metadata:
    - {leader: B, leader_epoch: 1, isr: [A, B, C], partition_epoch: 1}
    - {leader: A, leader_epoch: 2, isr: [A, B, C], partition_epoch: 2}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: []
      high_watermark: 0
      isr: [A, B, C]
      remote: {B: 0, C: 0}
      epochs: [[2, 0]]
      partition_epoch: 2
      failed: false
# 8. A: produce request w1 with r0, acks all
- at: A
  do: {produce: {id: w1, records: [r0], acks: all}}
  completes:
    f1: {to: B, fetch_reply: {records: [[0, 2, r0]], high_watermark: 0}}
    f2: {to: C, fetch_reply: {records: [[0, 2, r0]], high_watermark: 0}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 2, r0]]
      high_watermark: 0
      isr: [A, B, C]
      remote: {B: 0, C: 0}
      epochs: [[2, 0]]
      partition_epoch: 2
      failed: false
# 9. B receives from A: fetch reply: records 0:r0/e2, high watermark 0
- at: B
  do: {deliver: f1}
  sends: {f3: {to: A, fetch: {offset: 1, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 2, r0]]
      high_watermark: 0
      epochs: [[2, 0]]
      partition_epoch: 0
      failed: false
# 10. C receives from A: fetch reply: records 0:r0/e2, high watermark 0
- at: C
  do: {deliver: f2}
  sends: {f4: {to: A, fetch: {offset: 1, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    C:
      role: follower
      leader_epoch: 0
      log: [[0, 2, r0]]
      high_watermark: 0
      epochs: [[2, 0]]
      partition_epoch: 0
      failed: false
# 11. A receives from B: fetch at 1, last epoch -1, leader epoch -1
- at: A
  do: {deliver: f3}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 2, r0]]
      high_watermark: 0
      isr: [A, B, C]
      remote: {B: 1, C: 0}
      epochs: [[2, 0]]
      partition_epoch: 2
      failed: false
# 12. A receives from C: fetch at 1, last epoch -1, leader epoch -1
- at: A
  do: {deliver: f4}
  completes: {w1: {offset: 0}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 2, r0]]
      high_watermark: 1
      isr: [A, B, C]
      remote: {B: 1, C: 1}
      epochs: [[2, 0]]
      partition_epoch: 2
      failed: false
# 13. B: applies metadata: B leads epoch 1, ISR {A, B, C}, partition epoch 1
- at: B
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B, C], partition_epoch: 1}]}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 2, r0]]
      high_watermark: 0
      isr: [A, B, C]
      remote: {A: -1, C: -1}
      epochs: [[1, 1]]
      partition_epoch: 1
      failed: false
# 14. C: applies metadata: B leads epoch 1, ISR {A, B, C}, partition epoch 1
- at: C
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B, C], partition_epoch: 1}]}
  sends: {e1: {to: B, offset_for_leader_epoch: {epoch: 2, current_leader_epoch: -1}}}
  state:
    C:
      role: follower
      leader_epoch: 1
      log: [[0, 2, r0]]
      high_watermark: 0
      epochs: [[2, 0]]
      partition_epoch: 1
      failed: false
# 15. B receives from C: OffsetForLeaderEpoch: epoch 2, leader epoch -1
- at: B
  do: {deliver: e1}
  sends: {e2: {to: C, offset_for_leader_epoch_reply: {epoch: -1, end_offset: -1}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 2, r0]]
      high_watermark: 0
      isr: [A, B, C]
      remote: {A: -1, C: -1}
      epochs: [[1, 1]]
      partition_epoch: 1
      failed: false
# 16. C receives from B: OffsetForLeaderEpoch reply: epoch -1 ends at -1
- at: C
  do: {deliver: e2}
  sends: {f5: {to: B, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    C: {role: follower, leader_epoch: 1, log: [], high_watermark: 0, epochs: [], partition_epoch: 1, failed: false}
---
schema: 2
id: replication/kip-320-with-answer-of-any-epoch/general-3fc290d7/p1c
title: 'Counterexample to: every in-sync and every eligible replica holds every committed record'
protocol: replication
design: {model: replication, release: '2.1.0', mutants: [late-epoch-answer-used]}
role: bug
holds_for: []
origin:
  counterexample:
    property: P1c
    configuration: replication/2.1.0/general:writes=1,0,0,0:chosen=3
    path: 0/0/1/0/1/0/1/1/1/0/0/0/0/0/1/1/1
rests_on: [KAFKA-7786 in Kafka 2.1.0]
decisive: 16
configure: {brokers: [A, B], min_isr: 1}
setup: [{at: [A, B], do: {metadata: [{leader: A, leader_epoch: 0, isr: [A, B]}]}}, {replicate: {from: A, to: [B]}}]
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr: [A, B]
    remote: {B: 0}
    epochs: [[0, 0]]
    partition_epoch: 0
    failed: false
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  controller: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}
# In `fencepost-model show`, record r0 is A0.
steps:
# 1. A: produce request w1 with r0, acks all
- at: A
  do: {produce: {id: w1, records: [r0], acks: all}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 2. controller: leader election: chosen B -> appends B leads epoch 1, ISR {A, B}, partition epoch 1
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state: {controller: {leader: B, leader_epoch: 1, partition_epoch: 1, isr: [A, B]}}
# 3. A: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1
- at: A
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  sends: {e1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  completes: {w1: {error: NOT_LEADER_OR_FOLLOWER}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
# 4. B: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1
- at: B
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[1, 0]]
      partition_epoch: 1
      failed: false
# 5. B receives from A: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: e1}
  sends: {e2: {to: A, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 0}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[1, 0]]
      partition_epoch: 1
      failed: false
# 6. controller: leader election: chosen A -> appends A leads epoch 2, ISR {A, B}, partition epoch 2
- at: controller
  do: {elect: {kind: chosen, leader: A}}
  answer: {appended: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  state: {controller: {leader: A, leader_epoch: 2, partition_epoch: 2, isr: [A, B]}}
# 7. A: applies metadata: A leads epoch 2, ISR {A, B}, partition epoch 2
- at: A
  do: {metadata: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: -1}
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 2
      failed: false
# 8. B: applies metadata: A leads epoch 2, ISR {A, B}, partition epoch 2
- at: B
  do: {metadata: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  sends: {e3: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 2}}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: []
      high_watermark: 0
      epochs: [[1, 0]]
      partition_epoch: 2
      failed: false
# 9. A receives from B: OffsetForLeaderEpoch: epoch 1, leader epoch 2
- at: A
  do: {deliver: e3}
  sends: {e4: {to: B, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: -1}
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 2
      failed: false
# 10. B receives from A: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: B
  do: {deliver: e4}
  sends: {f1: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 2}}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: []
      high_watermark: 0
      epochs: [[1, 0]]
      partition_epoch: 2
      failed: false
# 11. A receives from B: fetch at 0, last epoch -1, leader epoch 2
- at: A
  do: {deliver: f1}
  sends: {f2: {to: B, fetch_reply: {records: [[0, 0, r0]], high_watermark: 0}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 2
      failed: false
# 12. B receives from A: fetch reply: records 0:r0/e0, high watermark 0
- at: B
  do: {deliver: f2}
  sends: {f3: {to: A, fetch: {offset: 1, last_fetched_epoch: -1, current_leader_epoch: 2}}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 2
      failed: false
# 13. A receives from B: fetch at 1, last epoch -1, leader epoch 2
- at: A
  do: {deliver: f3}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: 1}
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 2
      failed: false
# 14. controller: leader election: chosen B -> appends B leads epoch 3, ISR {A, B}, partition epoch 3
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 3, isr: [A, B], partition_epoch: 3}]}
  state: {controller: {leader: B, leader_epoch: 3, partition_epoch: 3, isr: [A, B]}}
# 15. A: applies metadata: B leads epoch 3, ISR {A, B}, partition epoch 3
- at: A
  do: {metadata: [{leader: B, leader_epoch: 3, isr: [A, B], partition_epoch: 3}]}
  completes: {f3: {to: B, fetch_reply: {error: FENCED_LEADER_EPOCH}}}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0]]
      high_watermark: 1
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 3
      failed: false
# 16. A receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 0 -> truncated below the high watermark: to 0 below 1
- at: A
  do: {deliver: e2}
  answer: {truncated_below_high_watermark: [{to: 0, high_watermark: 1}]}
  sends: {f4: {to: B, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 3}}}
  state:
    A: {role: follower, leader_epoch: 3, log: [], high_watermark: 0, epochs: [], partition_epoch: 3, failed: false}
---
schema: 2
id: replication/controller/kafka-4.4-with-directory-clears-elr/new-disk/c1
title: 'Counterexample to: the leader has every acknowledged record'
protocol: replication
design: {model: controller, release: '4.2.0', mutants: [directory-clears-elr]}
role: bug
holds_for: []
origin:
  counterexample: {property: C1, configuration: controller/4.2.0/new-disk, path: 0/3/0/0/1/0/0/0}
rests_on: [PR-20716 in Kafka 4.2.0]
decisive: 7
configure: {brokers: [A, B, C], min_isr: 2, elr: true, log_directories: 2}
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
# 4. controller: A completes a controlled shutdown
- at: controller
  do: {control: {stop: A}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 1, partition_epoch: 3, isr: [], elr: [A, B]}
      last_known_leader: A
      replicas: [A, B, C]
      fenced: [A, B, C]
# 5. controller: A registers with the directories 1, 2, after an unclean shutdown
- at: controller
  do: {control: {register: {broker: A, unclean: true, directories: [1, 2]}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 1, partition_epoch: 4, isr: [], elr: [B]}
      last_known_leader: A
      replicas: [A, B, C]
      fenced: [A, B, C]
# 6. controller: A reports its replica in directory 1
- at: controller
  do: {control: {assign_directory: {broker: A, directory: 1}}}
  answer:
    metadata:
      partition: {leader: null, leader_epoch: 1, partition_epoch: 5, isr: []}
      last_known_leader: A
      replicas: [A, B, C]
      directories: {A: 1}
      fenced: [A, B, C]
# 7. controller: heartbeat from A
- at: controller
  do: {control: {heartbeat: {broker: A}}}
  answer:
    metadata:
      partition: {leader: A, leader_epoch: 2, partition_epoch: 6, isr: [A], recovering: true}
      replicas: [A, B, C]
      directories: {A: 1}
      fenced: [B, C]
---
schema: 2
id: replication/kafka-4.0/general-3fc290d7/p1c
title: 'Counterexample to: every in-sync and every eligible replica holds every committed record'
protocol: replication
design: {model: replication, release: '4.0.0'}
role: bug
holds_for: [kafka-4.0]
origin:
  counterexample:
    property: P1c
    configuration: replication/4.0.0/general:writes=1,0,0,0:chosen=3
    path: 0/0/0/0/1/1/2/0/2/2/2/0/0/1/1/1
rests_on: [KAFKA-18991 in Kafka 4.0.0]
decisive: 15
configure: {brokers: [A, B], min_isr: 1}
setup: [{at: [A, B], do: {metadata: [{leader: A, leader_epoch: 0, isr: [A, B]}]}}, {replicate: {from: A, to: [B]}}]
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr: [A, B]
    remote: {B: 0}
    epochs: [[0, 0]]
    partition_epoch: 0
    failed: false
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  controller: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}
# In `fencepost-model show`, record r0 is A0.
steps:
# 1. A: produce request w1 with r0, acks all
- at: A
  do: {produce: {id: w1, records: [r0], acks: all}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 2. B: the replica fetcher runs
- at: B
  do: {poll: {}}
  sends: {f1: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 0}}}
  state:
    B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
# 3. A receives from B: fetch at 0, last epoch -1, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: B, fetch_reply: {records: [[0, 0, r0]], high_watermark: 0}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 4. controller: leader election: chosen B -> appends B leads epoch 1, ISR {A, B}, partition epoch 1
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state: {controller: {leader: B, leader_epoch: 1, partition_epoch: 1, isr: [A, B]}}
# 5. A: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1
- at: A
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  sends: {f3: {to: B, fetch: {offset: 1, last_fetched_epoch: 0, current_leader_epoch: 1}}}
  completes: {w1: {error: NOT_LEADER_OR_FOLLOWER}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
# 6. B: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1
- at: B
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[1, 0]]
      partition_epoch: 1
      failed: false
# 7. B receives from A: fetch at 1, last epoch 0, leader epoch 1
- at: B
  do: {deliver: f3}
  sends: {f4: {to: A, fetch_reply: {diverging: {epoch: 0, end_offset: 0}, high_watermark: 0}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[1, 0]]
      partition_epoch: 1
      failed: false
# 8. controller: leader election: chosen A -> appends A leads epoch 2, ISR {A, B}, partition epoch 2
- at: controller
  do: {elect: {kind: chosen, leader: A}}
  answer: {appended: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  state: {controller: {leader: A, leader_epoch: 2, partition_epoch: 2, isr: [A, B]}}
# 9. A: applies metadata: A leads epoch 2, ISR {A, B}, partition epoch 2
- at: A
  do: {metadata: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: -1}
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 2
      failed: false
# 10. B: applies metadata: A leads epoch 2, ISR {A, B}, partition epoch 2
- at: B
  do: {metadata: [{leader: A, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: []
      high_watermark: 0
      epochs: [[1, 0]]
      partition_epoch: 2
      failed: false
# 11. B receives from A: fetch reply: records 0:r0/e0, high watermark 0
- at: B
  do: {deliver: f2}
  sends: {f5: {to: A, fetch: {offset: 1, last_fetched_epoch: 0, current_leader_epoch: 2}}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 2
      failed: false
# 12. A receives from B: fetch at 1, last epoch 0, leader epoch 2
- at: A
  do: {deliver: f5}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0]]
      high_watermark: 1
      isr: [A, B]
      remote: {B: 1}
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 2
      failed: false
# 13. controller: leader election: chosen B -> appends B leads epoch 3, ISR {A, B}, partition epoch 3
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 3, isr: [A, B], partition_epoch: 3}]}
  state: {controller: {leader: B, leader_epoch: 3, partition_epoch: 3, isr: [A, B]}}
# 14. A: applies metadata: B leads epoch 3, ISR {A, B}, partition epoch 3
- at: A
  do: {metadata: [{leader: B, leader_epoch: 3, isr: [A, B], partition_epoch: 3}]}
  completes: {f5: {to: B, fetch_reply: {error: FENCED_LEADER_EPOCH}}}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0]]
      high_watermark: 1
      epochs: [[0, 0], [2, 1]]
      partition_epoch: 3
      failed: false
# 15. A receives from B: fetch reply: diverges: epoch 0 ends at 0, high watermark 0 -> truncated below the high watermark: to 0 below 1
- at: A
  do: {deliver: f4}
  answer: {truncated_below_high_watermark: [{to: 0, high_watermark: 1}]}
  sends: {f6: {to: B, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 3}}}
  state:
    A: {role: follower, leader_epoch: 3, log: [], high_watermark: 0, epochs: [], partition_epoch: 3, failed: false}
---
schema: 2
id: compaction/segment-mtime-with-tracker-per-group/many-passes-two-keys-910a11ba/s8
title: 'Counterexample to: a transaction marker is removed or emptied only after all data batches of its transaction'
protocol: compaction
design: {model: compaction, release: '2.2.1', mutants: [tracker-per-group]}
role: bug
holds_for: []
origin:
  counterexample:
    property: S8
    configuration: compaction/2.2.1/many-passes-two-keys:retention=0
    path: 0/2/6/4/6/4/5
rests_on: [KAFKA-8351 in Kafka 2.2.1]
decisive: 8
configure:
  now_ms: 5000
  delete_retention_ms: 0
  map_entries: 1
  index_interval_bytes: 0
  transaction_protocol: 1
  segment_bytes: 80
setup: []
start: {log: []}
# In `fencepost-model show`, the keys x and y are l and m, the value at offset N is vN, and time T is 4950 + 50 T ms.
steps:
# 1. transactional append of p: k=v -> offsets 0 to 0
- do: {append: {producer: p, transactional: true, records: [{key: k, value: v}]}}
  answer: {first: 0, last: 0}
# 2. the segment is rolled
- do: {roll: {}}
# 3. ABORT marker for p -> offsets 1 to 1
- do: {end_transaction: {producer: p, result: abort}}
  answer: {first: 1, last: 1}
  state: {producers: {p: {epoch: 0, last_data: 0, last_sequence: 0}}}
# 4. the high watermark moves to 2
- do: {high_watermark: 2}
# 5. the cleaner runs -> from 0, bound 1, cleaned to 1, keys mapped: 0
- do: {clean: {}}
  answer: {from: 0, bound: 1, cleaned_to: 1, map_entries: 0}
  state:
    log:
    - {first: 0, last: 0, producer: p, transactional: true, records: []}
    - {first: 1, last: 1, producer: p, transactional: true, marker: abort, records: []}
    aborted: [{producer: p, first: 0, last: 1, last_stable: 2}]
    first_dirty: 1
# 6. the segment is rolled
- do: {roll: {}}
# 7. the cleaner runs -> from 1, bound 2, cleaned to 2, keys mapped: 0
- do: {clean: {}}
  answer: {from: 1, bound: 2, cleaned_to: 2, map_entries: 0}
  state: {log: [{first: 0, last: 0, producer: p, transactional: true, records: []}], aborted: [], first_dirty: 2}
# 8. read_committed read from 0 -> nothing
- do: {read: {isolation: read_committed, from: 0}}
  answer: {records: []}
---
schema: 2
id: replication/kip-320-with-latest-at-once/visible-end/p4d
title: 'Counterexample to: the latest offset that the current leader reports to clients is committed, and never decreases'
protocol: replication
design: {model: replication, release: '2.1.1', mutants: [latest-before-epoch-start]}
role: bug
holds_for: []
origin:
  counterexample: {property: P4d, configuration: replication/2.1.1/visible-end, path: 0/0/0/0/0/0/0/1}
rests_on: [KIP-207 in Kafka 2.1.1]
decisive: 8
configure: {brokers: [A, B], min_isr: 1}
setup: [{at: [A, B], do: {metadata: [{leader: A, leader_epoch: 0, isr: [A, B]}]}}, {replicate: {from: A, to: [B]}}]
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr: [A, B]
    remote: {B: 0}
    epochs: [[0, 0]]
    partition_epoch: 0
    failed: false
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  controller: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}
# In `fencepost-model show`, record r0 is A0.
steps:
# 1. A: produce request w1 with r0, acks all
- at: A
  do: {produce: {id: w1, records: [r0], acks: all}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 2. B: the replica fetcher runs
- at: B
  do: {poll: {}}
  sends: {f1: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 0}}}
  state:
    B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
# 3. A receives from B: fetch at 0, last epoch -1, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: B, fetch_reply: {records: [[0, 0, r0]], high_watermark: 0}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 4. B receives from A: fetch reply: records 0:r0/e0, high watermark 0
- at: B
  do: {deliver: f2}
  sends: {f3: {to: A, fetch: {offset: 1, last_fetched_epoch: -1, current_leader_epoch: 0}}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0]]
      high_watermark: 0
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 5. A receives from B: fetch at 1, last epoch -1, leader epoch 0
- at: A
  do: {deliver: f3}
  completes: {w1: {offset: 0}}
  state:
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
# 6. controller: leader election: chosen B -> appends B leads epoch 1, ISR {A, B}, partition epoch 1
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state: {controller: {leader: B, leader_epoch: 1, partition_epoch: 1, isr: [A, B]}}
# 7. B: applies metadata: B leads epoch 1, ISR {A, B}, partition epoch 1
- at: B
  do: {metadata: [{leader: B, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0]]
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[0, 0], [1, 1]]
      partition_epoch: 1
      failed: false
# 8. B: ListOffsets: latest -> offset 0, epoch 1
- at: B
  do: {list_offsets: {timestamp: latest}}
  answer: {offset: 0, epoch: 1}
---
schema: 2
id: compaction/segment-mtime-with-emptied-marker-fails/general-84aed751/l5
title: 'Counterexample to: every cleaning round advances the first dirty offset or reaches its upper bound, and none fails'
protocol: compaction
design: {model: compaction, release: '2.0.0', mutants: [emptied-marker-fails]}
role: bug
holds_for: []
origin:
  counterexample:
    property: L5
    configuration: compaction/2.0.0/general:offsets=4:producers=1:empty_transactions=true:rolls=3:clock=2:retention=0
    path: 0/0/6/7/4/0/6/7/4/0/1
rests_on: [KAFKA-7467 in Kafka 2.0.0]
decisive: 13
configure:
  now_ms: 5000
  delete_retention_ms: 0
  map_entries: 3
  index_interval_bytes: 0
  transaction_protocol: 1
  segment_bytes: 151
setup: []
start: {log: []}
# In `fencepost-model show`, the keys x and y are l and m, the value at offset N is vN, and time T is 4950 + 50 T ms.
steps:
# 1. append: k=v -> offsets 0 to 0
- do: {append: {records: [{key: k, value: v}]}}
  answer: {first: 0, last: 0}
# 2. the segment is rolled
- do: {roll: {}}
# 3. the high watermark moves to 1
- do: {high_watermark: 1}
# 4. the cleaner runs -> from 0, bound 1, cleaned to 1, keys mapped: 1
- do: {clean: {}}
  answer: {from: 0, bound: 1, cleaned_to: 1, map_entries: 1}
  state: {log: [{first: 0, last: 0, records: [[0, k, v]]}], aborted: [], first_dirty: 1}
# 5. ABORT marker for p -> offsets 1 to 1
- do: {end_transaction: {producer: p, result: abort}}
  answer: {first: 1, last: 1}
  state: {producers: {p: {epoch: 0, last_data: -1, last_sequence: -1}}}
# 6. append: k=v2 -> offsets 2 to 2
- do: {append: {records: [{key: k, value: v2}]}}
  answer: {first: 2, last: 2}
# 7. the segment is rolled
- do: {roll: {}}
# 8. the high watermark moves to 3
- do: {high_watermark: 3}
# 9. the cleaner runs -> from 1, bound 3, cleaned to 3, keys mapped: 1
- do: {clean: {}}
  answer: {from: 1, bound: 3, cleaned_to: 3, map_entries: 1}
  state:
    log:
    - {first: 1, last: 1, producer: p, transactional: true, emptied_marker: true, records: []}
    - {first: 2, last: 2, records: [[2, k, v2]]}
    aborted: []
    first_dirty: 3
  note: The expired marker keeps its header, as the last batch of its producer or of the round.
# 10. ABORT marker for p -> offsets 3 to 3
- do: {end_transaction: {producer: p, result: abort}}
  answer: {first: 3, last: 3}
  state: {producers: {p: {epoch: 0, last_data: -1, last_sequence: -1}}}
# 11. the segment is rolled
- do: {roll: {}}
# 12. the high watermark moves to 4
- do: {high_watermark: 4}
# 13. the cleaner runs
- do: {clean: {}}
  state:
    log:
    - {first: 1, last: 1, producer: p, transactional: true, emptied_marker: true, records: []}
    - {first: 2, last: 2, records: [[2, k, v2]]}
    - {first: 3, last: 3, producer: p, transactional: true, marker: abort, records: []}
    segments: [0, 1, 3, 4]
    aborted: []
---
schema: 2
id: compaction/segment-mtime-with-empty-range-cleaned/deleted-records/l5
title: 'Counterexample to: every cleaning round advances the first dirty offset or reaches its upper bound, and none fails'
protocol: compaction
design: {model: compaction, release: '2.5.0', mutants: [empty-range-cleaned]}
role: bug
holds_for: []
origin:
  counterexample: {property: L5, configuration: 'compaction/2.5.0/deleted-records:clock=1:retention=2', path: 0/0/4/4}
rests_on: [KAFKA-9826 in Kafka 2.5.0]
decisive: 4
configure:
  now_ms: 5000
  delete_retention_ms: 100
  map_entries: 3
  index_interval_bytes: 0
  transaction_protocol: 1
  cleanup_policy: [compact, delete]
setup: []
start: {log: []}
# In `fencepost-model show`, the keys x and y are l and m, the value at offset N is vN, and time T is 4950 + 50 T ms.
steps:
# 1. append: k=v -> offsets 0 to 0
- do: {append: {records: [{key: k, value: v}]}}
  answer: {first: 0, last: 0}
# 2. the high watermark moves to 1
- do: {high_watermark: 1}
# 3. records below 1 are deleted
- do: {delete_records: 1}
# 4. the cleaner runs -> from 1, bound 0, cleaned to 1, keys mapped: 0
- do: {clean: {}}
  answer: {from: 1, bound: 0, cleaned_to: 1, map_entries: 0}
  state: {log: [{first: 0, last: 0, records: [[0, k, v]]}], first_dirty: 1}
---
schema: 2
id: consumer/kip-320-with-old-brokers-await/old-brokers/p7d
title: 'Counterexample to: position validation either completes or throws'
protocol: consumer
design: {model: consumer, variant: kip-320, mutants: [old-brokers-await]}
role: bug
holds_for: []
origin:
  counterexample: {property: P7d, configuration: consumer/kip-320+old-brokers-await/old-brokers, path: 0/0/2}
rests_on: [A planted bug that resembles KAFKA-9724]
decisive: 2
configure: {brokers: [A, B], reset: earliest, old_brokers: true}
setup:
- {at: A, do: {lead: {leader_epoch: 0, alone: true}}}
- {at: A, do: {append: {records: [r0-0]}}}
- {at: A, do: {append: {records: [r0-1]}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0]], epochs: [[0, 0]], high_watermark: 1}}}
- {at: consumer, do: {assign: {committed: {offset: 0}}}}
- {read: {from: A, up_to: 2}}
start:
  consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: A}
  A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}
steps:
# 1. B: becomes leader in epoch 1, the only in-sync replica
- at: B
  do: {lead: {leader_epoch: 1, alone: true}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 2. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  state: {consumer: {fetch_state: await_validation, offset: 2, offset_epoch: 0, leader: B}}
---
schema: 2
id: replication/tiering/kafka-4.4-with-both-tiers-counted/size-of-tiers/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
design: {model: tiering, release: '4.3.0', mutants: [both-tiers-counted]}
role: bug
holds_for: []
origin:
  counterexample: {property: T2, configuration: tiering/4.3.0/size-of-tiers, path: 0/3/4/3}
rests_on: [KAFKA-20732 in Kafka 4.3.0]
decisive: 16
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 6. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 7. B: rolls its log
- at: B
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 8. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 9. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 10. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 11. B: looks up what is uploaded
- at: B
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 12. A: leads epoch 0, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A]}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 13. A: shuts down cleanly
- at: A
  do: {stop: {}}
# 14. A: starts
- at: A
  do: {start: {}}
# 15. A: leads epoch 1, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 1, isr: [A]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 16. A: picks the remote segments to delete, retention.bytes 78
- at: A
  do: {tiering: {start_expiration: {bytes: 78}}}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
---
schema: 2
id: fencing/kafka-4.3/general-ebf07715/l5
title: 'Counterexample to: a fenced or removed client rejoins the group'
protocol: fencing
design: {model: fencing, release: '4.3.1'}
role: bug
holds_for: [kafka-4.0, kafka-4.2, kafka-4.3, client-exclusion, client-listener]
origin:
  counterexample:
    property: L5
    configuration: fencing/4.3.1/general:leaves=1:restarts=1:statics=a:max_size=2
    path: 0/1/0/0/0/0/0/1/0
rests_on: [KAFKA-20601 in Kafka 4.3.1]
decisive: 3
configure: {topics: {t: 1}, max_size: 2}
setup:
- {target: {a: [t-0], a2: [], b: [], b2: []}}
- {heartbeat: {member: b, epoch: 0, owned: []}}
- {heartbeat: {member: a, epoch: 0, owned: [], instance: i1}}
- {heartbeat: {member: b, epoch: 1, owned: null}}
start:
  group: {epoch: 2, assignment_epoch: 2, state: stable}
  a: {epoch: 2, state: stable, assigned: {t-0: 2}, pending_revocation: {}}
  a2: null
  b: {epoch: 2, state: stable, assigned: {}, pending_revocation: {}}
  b2: null
  offsets: {}
  staged: {}
steps:
# 1. a leaves, epoch -2, instance `i1` -> epoch -2
- do: {leave: {member: a, epoch: -2, instance: i1}}
  answer: {epoch: -2}
  state:
    group: {epoch: 2, assignment_epoch: 2, state: reconciling}
    a: {epoch: -2, state: stable, assigned: {t-0: 0}, pending_revocation: {}}
  refuse:
  - {do: {commit: {member: a, epoch: -1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {fetch: {member: a, epoch: -1, partitions: [t-0], require_stable: false}}, error: STALE_MEMBER_EPOCH}
  - {do: {heartbeat: {member: b, epoch: 3, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {heartbeat: {member: b, epoch: 1, owned: null}}, error: FENCED_MEMBER_EPOCH}
# 2. heartbeat from a2, epoch 0, owns nothing, instance `i1` -> GROUP_MAX_SIZE_REACHED
- do: {heartbeat: {member: a2, epoch: 0, owned: [], instance: i1}}
  error: GROUP_MAX_SIZE_REACHED
  refuse:
  - {do: {heartbeat: {member: b, epoch: 1, owned: [t-0]}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: b, epoch: 1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {heartbeat: {member: a2, epoch: 1, owned: null, instance: i1}}, error: GROUP_MAX_SIZE_REACHED}
  - {do: {commit: {member: a2, epoch: 1, offsets: {t-0: 7}}}, error: UNKNOWN_MEMBER_ID}
# 3. b leaves, epoch -1 -> epoch -1
- do: {leave: {member: b, epoch: -1}}
  answer: {epoch: -1}
  state: {group: {epoch: 3, assignment_epoch: 2, state: assigning}, b: null}
  refuse:
  - {do: {heartbeat: {member: b, epoch: 1, owned: null}}, error: UNKNOWN_MEMBER_ID}
  - {do: {heartbeat: {member: a2, epoch: 1, owned: null, instance: i1}}, error: FENCED_INSTANCE_ID}
  - {do: {fetch: {member: z, epoch: 1, partitions: [t-0], require_stable: false}}, error: UNKNOWN_MEMBER_ID}
  - {do: {leave: {member: z, epoch: -1}}, error: UNKNOWN_MEMBER_ID}
---
schema: 2
id: fencing/kafka-4.3/static-restart/l1
title: 'Counterexample to: the target assignment is current, every member is STABLE, and its client consumes its part of the topics that it subscribes to'
protocol: fencing
design: {model: fencing, release: '4.3.1'}
role: bug
holds_for: [kafka-4.0, kafka-4.2, kafka-4.3, client-exclusion, client-listener]
origin:
  counterexample: {property: L1, configuration: fencing/4.3.1/static-restart, path: 0/2/1/1/0/0/0/1/0/0/0}
rests_on: [KAFKA-20442 in Kafka 4.3.1]
decisive: 4
configure: {topics: {t: 2}}
setup:
- {target: {a: [t-0, t-1], a2: [], b: [], b2: []}}
- {heartbeat: {member: b, epoch: 0, owned: []}}
- {heartbeat: {member: a, epoch: 0, owned: [], instance: i1}}
- {heartbeat: {member: b, epoch: 1, owned: null}}
start:
  group: {epoch: 2, assignment_epoch: 2, state: stable}
  a: {epoch: 2, state: stable, assigned: {t-0: 2, t-1: 2}, pending_revocation: {}}
  a2: null
  b: {epoch: 2, state: stable, assigned: {}, pending_revocation: {}}
  b2: null
  offsets: {}
  staged: {}
steps:
# 1. heartbeat from a2, epoch 0, owns nothing, instance `i1` -> UNRELEASED_INSTANCE_ID
- do: {heartbeat: {member: a2, epoch: 0, owned: [], instance: i1}}
  error: UNRELEASED_INSTANCE_ID
  refuse:
  - {do: {heartbeat: {member: a, epoch: 3, owned: null, instance: i1}}, error: FENCED_MEMBER_EPOCH}
  - {do: {heartbeat: {member: a, epoch: 1, owned: null, instance: i1}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: a, epoch: 1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {fetch: {member: a, epoch: 1, partitions: [t-0], require_stable: false}}, error: STALE_MEMBER_EPOCH}
# 2. a leaves, epoch -1, instance `i1` -> epoch -1
- do: {leave: {member: a, epoch: -1, instance: i1}}
  answer: {epoch: -1}
  state: {group: {epoch: 3, assignment_epoch: 2, state: assigning}, a: null}
  refuse:
  - {do: {heartbeat: {member: a, epoch: 1, owned: null, instance: i1}}, error: UNKNOWN_MEMBER_ID}
  - {do: {commit: {member: a, epoch: 1, offsets: {t-0: 7}}}, error: UNKNOWN_MEMBER_ID}
  - {do: {heartbeat: {member: b, epoch: 1, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {heartbeat: {member: b, epoch: 1, owned: [t-0]}}, error: FENCED_MEMBER_EPOCH}
# 3. b leaves, epoch -1 -> epoch -1
- do: {leave: {member: b, epoch: -1}}
  answer: {epoch: -1}
  state: {group: {epoch: 4, assignment_epoch: 2, state: empty}, b: null}
  refuse:
  - {do: {heartbeat: {member: b, epoch: 1, owned: null}}, error: UNKNOWN_MEMBER_ID}
  - {do: {fetch: {member: z, epoch: 1, partitions: [t-0], require_stable: false}}, error: UNKNOWN_MEMBER_ID}
  - {do: {leave: {member: z, epoch: -1}}, error: UNKNOWN_MEMBER_ID}
# 4. target assignment: a gets t-1, a2 gets t-1, b gets t-0, b2 gets t-0
- do: {target: {a: [t-1], a2: [t-1], b: [t-0], b2: [t-0]}}
---
schema: 2
id: replication/tiering/kafka-4.4-with-last-upload-counted-twice/size-of-tiers/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
design: {model: tiering, release: '4.3.0', mutants: [last-upload-counted-twice]}
role: bug
holds_for: []
origin:
  counterexample: {property: T2, configuration: tiering/4.3.0/size-of-tiers, path: 0/2}
rests_on: [KAFKA-20977 in Kafka 4.3.0]
decisive: 12
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 6. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 7. B: rolls its log
- at: B
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 8. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 9. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 10. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 11. B: looks up what is uploaded
- at: B
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 12. A: picks the remote segments to delete, retention.bytes 78
- at: A
  do: {tiering: {start_expiration: {bytes: 78}}}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
---
schema: 2
id: replication/tiering/kafka-4.4-with-failed-copy-counted/size-of-failures/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
design: {model: tiering, release: '3.9.0', rules: {kafka_17062: present}, mutants: [failed-copy-counted]}
role: bug
holds_for: []
origin:
  counterexample:
    property: T2
    configuration: tiering/3.9.0/size-of-failures:rule.kafka_17062=present
    path: 0/0/0/0/0/0/0/2/1
rests_on: [KAFKA-17062 in Kafka 3.8.0]
decisive: 9
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 6. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 7. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 8. A: finishes the upload, but its call times out
- at: A
  do: {tiering: {finish_copy: {fault: times_out}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 9. A: picks the remote segments to delete, retention.bytes 78
- at: A
  do: {tiering: {start_expiration: {bytes: 78}}}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
---
schema: 2
id: replication/tiering/tier-checked-with-last-segment-sets-start/overlap/t5
title: 'Counterexample to: an ISR member''s log start offset has passed the deleted records, so that a consumer can start there'
protocol: replication
design:
  model: tiering
  release: '3.9.0'
  rules: {kafka_16146: present, kafka_16890: present, kafka_17062: present}
  mutants: [last-segment-sets-start]
role: bug
holds_for: []
origin:
  counterexample:
    property: T5
    configuration: tiering/3.9.0/overlap:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16146=present
    path: 0/0/1/2/0/0/0/1/0/0/2/1/1/1/1/2/2/0/2
rests_on: [KAFKA-16890 in Kafka 3.7.1]
decisive: 19
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. A: appends record-1e0
- at: A
  do: {tiering: {append: {id: record-1e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 6. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 7. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 8. B: rolls its log
- at: B
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 9. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 10. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 11. B: leads epoch 1, ISR {A, B}
- at: B
  do: {tiering: {lead: {leader_epoch: 1, isr: [A, B]}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 12. B: looks up what is uploaded
- at: B
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 13. B: starts to upload its next segment
- at: B
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, copying]]
# 14. B: finishes the upload
- at: B
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 2]
        epochs: [[0, 0], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, copied]]
# 15. B: local retention passes the records below 2
- at: B
  do: {tiering: {delete_local: 2}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 2
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [2]
        epochs: [[0, 0], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, copied]]
# 16. B: picks the remote segments to delete, with too old records below 2
- at: B
  do: {tiering: {start_expiration: {below: 2}}}
  state:
    tiered storage:
      B:
        log_start: 1
        local_start: 2
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [2]
        epochs: [[0, 1], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, copied]]
# 17. A: fetches once
- at: A
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, copied]]
# 18. B: continues to delete remote segments (calls: 1)
- at: B
  do: {tiering: {continue_expiration: {calls: 1}}}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, deleting]]
      B:
        log_start: 1
        local_start: 2
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [2]
        epochs: [[0, 1], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copying], [0, 1, deleting]]
# 19. B: read_committed fetch at offset 1 -> OFFSET_OUT_OF_RANGE
- at: B
  do: {tiering: {read: 1}}
  error: OFFSET_OUT_OF_RANGE
---
schema: 2
id: replication/tiering/tier-checked-with-overlap-never-expires/overlap/t10
title: 'Counterexample to: once faults end and all remote segments have expired, the log start offset passes them'
protocol: replication
design:
  model: tiering
  release: '3.9.0'
  rules: {kafka_16146: present, kafka_16511: present, kafka_16890: present, kafka_17062: present}
  mutants: [overlap-never-expires]
role: bug
holds_for: []
origin:
  counterexample:
    property: T10
    configuration: tiering/3.9.0/overlap:deletions=1:elections=0:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16511=present:rule.kafka_16146=present
    path: 0/0/0/0/0/0/0/1/1/1/1/3/3/0
rests_on: [KAFKA-16511 in Kafka 3.7.0]
decisive: 14
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. A: appends record-1e0
- at: A
  do: {tiering: {append: {id: record-1e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 6. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 7. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 8. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 9. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 1, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 1, copying]]
# 10. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
# 11. B: looks up what is uploaded
- at: B
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
# 12. A: deletes the records below 1
- at: A
  do: {delete_records: 1}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 2]
        epochs: [[0, 1]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
# 13. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0]
        epochs: [[0, 1]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
# 14. A: picks the remote segments to delete, with too old records below 2
- at: A
  do: {tiering: {start_expiration: {below: 2}}}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 2]
        epochs: [[0, 1]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
---
schema: 2
id: replication/tiering/tier-checked-with-start-not-checkpointed/restart/t5
title: 'Counterexample to: an ISR member''s log start offset has passed the deleted records, so that a consumer can start there'
protocol: replication
design:
  model: tiering
  release: '3.9.0'
  rules: {kafka_16146: present, kafka_16890: present, kafka_17062: present}
  mutants: [start-not-checkpointed]
role: bug
holds_for: []
origin:
  counterexample:
    property: T5
    configuration: tiering/3.9.0/restart:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16146=present
    path: 0/1/2/3
rests_on: [KAFKA-16146 in Kafka 3.7.1]
decisive: 16
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 6. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 7. A: appends record-1e0
- at: A
  do: {tiering: {append: {id: record-1e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 8. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 9. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copying]]
# 10. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 11. A: local retention passes the records below 1
- at: A
  do: {tiering: {delete_local: 1}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 12. A: deletes the records below 1
- at: A
  do: {delete_records: 1}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [1, 2]
        epochs: [[0, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 13. A: shuts down cleanly
- at: A
  do: {stop: {}}
# 14. A: starts
- at: A
  do: {start: {}}
# 15. A: leads epoch 1, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 1, isr: [A]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [1, 2]
        epochs: [[0, 1], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 16. A: read_committed fetch at offset 0 -> OFFSET_OUT_OF_RANGE
- at: A
  do: {tiering: {read: 0}}
  error: OFFSET_OUT_OF_RANGE
---
schema: 2
id: replication/tiering/tier-checked-with-local-start-left-behind/bootstrap/t1
title: 'Counterexample to: each ISR member could serve every committed record from its log start offset on'
protocol: replication
design:
  model: tiering
  release: '3.9.0'
  rules:
    kafka_15241: present
    kafka_15695: present
    kafka_16146: present
    kafka_16511: present
    kafka_16890: present
    kafka_17062: present
  mutants: [local-start-left-behind]
role: bug
holds_for: []
origin:
  counterexample:
    property: T1
    configuration: tiering/3.9.0/bootstrap:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16511=present:rule.kafka_16146=present:rule.kafka_15695=present:rule.kafka_15241=present
    path: 0/2/1/2/1
rests_on: [KAFKA-15695 in Kafka 3.6.1]
decisive: 12
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 6. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 7. A: local retention passes the records below 1
- at: A
  do: {tiering: {delete_local: 1}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 8. B: fetches once, and cannot download the epochs
- at: B
  do: {tiering: {fetch: {download_fails: epochs}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [1]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 9. A: leads epoch 1, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 1, isr: [A]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [1]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 10. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [1]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 11. A: read_committed fetch at offset 0 -> records 0:record-0e0/e0
- at: A
  do: {tiering: {read: 0}}
  answer: {records: [[0, 0, record-0e0]]}
# 12. B: read_committed fetch at offset 0 -> OFFSET_OUT_OF_RANGE
- at: B
  do: {tiering: {read: 0}}
  error: OFFSET_OUT_OF_RANGE
---
schema: 2
id: replication/tiering/tier-checked-with-cursor-passes-epoch/unclean-truncation/t9
title: 'Counterexample to: once faults end, the remote tier serves every closed segment of the leader below its last stable offset'
protocol: replication
design:
  model: tiering
  release: '3.9.0'
  rules:
    kafka_15241: present
    kafka_15695: present
    kafka_16146: present
    kafka_16511: present
    kafka_16890: present
    kafka_17062: present
  mutants: [cursor-passes-epoch]
role: bug
holds_for: []
origin:
  counterexample:
    property: T9
    configuration: tiering/3.9.0/unclean-truncation:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16511=present:rule.kafka_16146=present:rule.kafka_15695=present:rule.kafka_15241=present
    path: 0/1/5/0/0/0/0/1/0
rests_on: [KAFKA-15241 in Kafka 3.6.1]
decisive: 18
configure: {brokers: [A, B], min_isr: 1, unclean_election: true, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 6. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 7. A: appends record-1e0
- at: A
  do: {tiering: {append: {id: record-1e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 8. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 9. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copying]]
# 10. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 11. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 12. B: leads epoch 1, ISR {B}
- at: B
  do: {tiering: {lead: {leader_epoch: 1, isr: [B]}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 13. B: appends record-1e1
- at: B
  do: {tiering: {append: {id: record-1e1}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 14. A: fetches once
- at: A
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 15. A: fetches once
- at: A
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 1]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 16. A: fetches once
- at: A
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 1]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 17. B: rolls its log
- at: B
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 18. B: looks up what is uploaded
- at: B
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 2]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
---
schema: 2
id: replication/tiering/kafka-4.4-with-segment-counted-per-epoch/size-of-epochs/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
design: {model: tiering, variant: kafka-4.4, mutants: [segment-counted-per-epoch]}
role: bug
holds_for: []
origin:
  counterexample:
    property: T2
    configuration: tiering/kafka-4.4+segment-counted-per-epoch/size-of-epochs
    path: 0/0/1/4/4/0/0/0/0/0/0/2
rests_on: []
decisive: 12
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. A: leads epoch 1, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 1, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: []
# 6. A: appends record-1e1
- at: A
  do: {tiering: {append: {id: record-1e1}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: []
# 7. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: []
# 8. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: []
# 9. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: []
# 10. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 2]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 1, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 1, copying]]
# 11. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 2]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0], [1, 1]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
# 12. A: picks the remote segments to delete, retention.bytes 156
- at: A
  do: {tiering: {start_expiration: {bytes: 156}}}
  state:
    tiered storage:
      A:
        log_start: 2
        local_start: 2
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 2]
        epochs: [[1, 2]]
        open_transactions: []
        remote_segments: [[0, 1, copied]]
---
schema: 2
id: replication/tiering/tier-checked-with-deletes-before-start-moves/expiry/t5
title: 'Counterexample to: an ISR member''s log start offset has passed the deleted records, so that a consumer can start there'
protocol: replication
design: {model: tiering, variant: proposal-kept, mutants: [deletes-before-start-moves]}
role: bug
holds_for: []
origin:
  counterexample: {property: T5, configuration: tiering/tier-checked+deletes-before-start-moves/expiry, path: 0/0/1/1/1}
rests_on: []
decisive: 15
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 6. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 7. B: rolls its log
- at: B
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 8. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 9. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 10. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 11. B: looks up what is uploaded
- at: B
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 12. A: local retention passes the records below 1
- at: A
  do: {tiering: {delete_local: 1}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 13. A: picks the remote segments to delete, with too old records below 1
- at: A
  do: {tiering: {start_expiration: {below: 1}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 14. A: continues to delete remote segments (calls: 1)
- at: A
  do: {tiering: {continue_expiration: {calls: 1}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, deleting]]
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, deleting]]
# 15. A: read_committed fetch at offset 0 -> OFFSET_OUT_OF_RANGE
- at: A
  do: {tiering: {read: 0}}
  error: OFFSET_OUT_OF_RANGE
---
schema: 2
id: replication/tiering/tier-checked-with-restart-drops-remote-range/restart/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
design: {model: tiering, variant: proposal-kept, mutants: [restart-drops-remote-range]}
role: bug
holds_for: []
origin:
  counterexample: {property: T2, configuration: tiering/tier-checked+restart-drops-remote-range/restart, path: 0/1/4}
rests_on: []
decisive: 14
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 6. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 7. A: appends record-1e0
- at: A
  do: {tiering: {append: {id: record-1e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 8. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 9. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copying]]
# 10. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 11. A: local retention passes the records below 1
- at: A
  do: {tiering: {delete_local: 1}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments: [1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 12. A: shuts down cleanly
- at: A
  do: {stop: {}}
# 13. A: starts
- at: A
  do: {start: {}}
# 14. A: leads epoch 1, ISR {A}
- at: A
  do: {tiering: {lead: {leader_epoch: 1, isr: [A]}}}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments: [1, 2]
        epochs: [[0, 0], [1, 2]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
---
schema: 2
id: replication/tiering/kafka-4.4-with-overlaps-stay-indexed/covered/t1
title: 'Counterexample to: each ISR member could serve every committed record from its log start offset on'
protocol: replication
design: {model: tiering, variant: kafka-4.4, mutants: [overlaps-stay-indexed]}
role: bug
holds_for: []
origin:
  counterexample:
    property: T1
    configuration: tiering/kafka-4.4+overlaps-stay-indexed/covered
    path: 0/0/1/2/0/1/2/0/0/0/1/0/0/0/0/0/2/1/1/1/3
rests_on: []
decisive: 24
configure: {brokers: [A, B], min_isr: 1, tiered_storage: {enabled: true}}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}
- at: A
  do: {tiering: {lead: {leader_epoch: 0, isr: [A, B]}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: []
        open_transactions: []
        remote_segments: []
# 2. A: appends record-0e0
- at: A
  do: {tiering: {append: {id: record-0e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 3. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 4. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 5. A: appends record-1e0
- at: A
  do: {tiering: {append: {id: record-1e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 6. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 7. A: rolls its log
- at: A
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 8. A: appends record-2e0
- at: A
  do: {tiering: {append: {id: record-2e0}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 9. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 2
        highest_remote_offset: -1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 1
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 10. B: fetches once
- at: B
  do: {tiering: {fetch: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 11. B: rolls its log
- at: B
  do: {tiering: {roll: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 3]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 12. A: looks up what is uploaded
- at: A
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: []
# 13. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 3]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copying]]
# 14. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 0
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 3]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied]]
# 15. A: starts to upload its next segment
- at: A
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 0
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 3]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copying]]
# 16. A: finishes the upload
- at: A
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 3]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 17. B: leads epoch 1, ISR {A, B}
- at: B
  do: {tiering: {lead: {leader_epoch: 1, isr: [A, B]}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments: [0, 3]
        epochs: [[0, 0], [1, 3]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 18. B: looks up what is uploaded
- at: B
  do: {tiering: {start_task: {}}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments: [0, 3]
        epochs: [[0, 0], [1, 3]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied]]
# 19. B: starts to upload its next segment
- at: B
  do: {tiering: {start_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied], [0, 2, copying]]
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments: [0, 3]
        epochs: [[0, 0], [1, 3]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied], [0, 2, copying]]
# 20. B: finishes the upload
- at: B
  do: {tiering: {finish_copy: {}}}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments: [0, 1, 2]
        epochs: [[0, 0]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied], [0, 2, copied]]
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 2
        segments: [0, 3]
        epochs: [[0, 0], [1, 3]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied], [0, 2, copied]]
# 21. B: local retention passes the records below 3
- at: B
  do: {tiering: {delete_local: 3}}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 3
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 2
        segments: [3]
        epochs: [[0, 0], [1, 3]]
        open_transactions: []
        remote_segments: [[0, 0, copied], [1, 1, copied], [0, 2, copied]]
# 22. B: read_committed fetch at offset 0 -> records 0:record-0e0/e0 1:record-1e0/e0 2:record-2e0/e0
- at: B
  do: {tiering: {read: 0}}
  answer: {records: [[0, 0, record-0e0], [1, 0, record-1e0], [2, 0, record-2e0]]}
# 23. B: read_committed fetch at offset 1 -> records 1:record-1e0/e0
- at: B
  do: {tiering: {read: 1}}
  answer: {records: [[1, 0, record-1e0]]}
# 24. B: read_committed fetch at offset 2 -> OFFSET_OUT_OF_RANGE
- at: B
  do: {tiering: {read: 2}}
  error: OFFSET_OUT_OF_RANGE
---
schema: 2
id: replication/kip-279-with-equal-end-lags/general-f3a2b0b3/p7a
title: 'Counterexample to: in a quiescent state, every live and unfenced replica is in the ISR and has reached the leader''s log end, and every move between disks has ended'
protocol: replication
design: {model: replication, variant: kip-279, mutants: [equal-end-lags]}
role: bug
holds_for: []
origin:
  counterexample:
    property: P7a
    configuration: replication/kip-279+equal-end-lags/general:shrinks=1
    path: 0/0/0/1/1/1/0/0
rests_on: [A planted bug that resembles KAFKA-7152]
decisive: 7
configure: {brokers: [A, B], min_isr: 1}
setup: [{at: [A, B], do: {metadata: [{leader: A, leader_epoch: 0, isr: [A, B]}]}}, {replicate: {from: A, to: [B]}}]
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr: [A, B]
    remote: {B: 0}
    epochs: [[0, 0]]
    partition_epoch: 0
    failed: false
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 0, failed: false}
  controller: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A, B]}
steps:
# 1. A: checks the ISR for lagging replicas
- at: A
  do: {shrink_isr: {}}
  sends: {a1: {to: controller, alter_partition: {leader_epoch: 0, partition_epoch: 0, isr: {A: 1}}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr: [A, B]
      remote: {B: 0}
      pending_isr: [A]
      epochs: [[0, 0]]
      partition_epoch: 0
      failed: false
# 2. controller receives from A: AlterPartition: ISR {A: 1}, leader epoch 0, partition epoch 0, broker epoch 1 -> appends A leads epoch 0, ISR {A}, partition epoch 1
- at: controller
  do: {deliver: a1}
  answer: {appended: [{leader: A, leader_epoch: 0, isr: [A], partition_epoch: 1}]}
  sends: {a2: {to: A, alter_partition_reply: {leader: A, leader_epoch: 0, isr: [A], partition_epoch: 1}}}
  state: {controller: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A]}}
# 3. A: applies metadata: A leads epoch 0, ISR {A}, partition epoch 1
- at: A
  do: {metadata: [{leader: A, leader_epoch: 0, isr: [A], partition_epoch: 1}]}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr: [A]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
# 4. B: applies metadata: A leads epoch 0, ISR {A}, partition epoch 1
- at: B
  do: {metadata: [{leader: A, leader_epoch: 0, isr: [A], partition_epoch: 1}]}
  state:
    B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 1, failed: false}
# 5. B: the replica fetcher runs
- at: B
  do: {poll: {}}
  sends: {f1: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: -1}}}
  state:
    B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [], partition_epoch: 1, failed: false}
# 6. A receives from B: fetch at 0, last epoch -1, leader epoch -1
- at: A
  do: {deliver: f1}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr: [A]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
# 7. A receives from controller: AlterPartition reply: A leads epoch 0, ISR {A}, partition epoch 1
- at: A
  do: {deliver: a2}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr: [A]
      remote: {B: 0}
      epochs: [[0, 0]]
      partition_epoch: 1
      failed: false
---
schema: 2
id: replication/gaps/kafka-4.4/crash/g1
title: 'Counterexample to: each ISR member has each key''s latest committed value, unless DeleteRecords or retention has removed it'
protocol: replication
design: {model: gaps, variant: kafka-4.4}
role: bug
holds_for:
- kafka-4.0
- kafka-4.4
- remote-state-forgotten
- future-replica-marked
- future-replica-asks-once
- batch-base-after-cut
- remote-state-renewed
origin:
  counterexample: {property: G1, configuration: gaps/kafka-4.4/crash, path: 0/0/2/0/1/1/2/0}
rests_on: []
decisive: 10
configure: {brokers: [A, B], min_isr: 1}
setup: []
start: {}
steps:
# 1. A: leads epoch 0, ISR {A, B}, partition epoch 0
- at: A
  do: {gaps: {lead: {leader_epoch: 0, partition_epoch: 0, isr: [A, B]}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr: [A, B]
      remote: {B: -1}
      epochs: [[0, 0]]
      log_end: 0
      log_start: 0
      failed: false
    B:
      role: follower
      leader_epoch: 0
      log: []
      high_watermark: 0
      epochs: []
      log_end: 0
      log_start: 0
      failed: false
# 2. A: appends x=x0e0
- at: A
  do: {gaps: {append: {records: [[x, x0e0]]}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, x0e0]]
      high_watermark: 0
      isr: [A, B]
      remote: {B: -1}
      epochs: [[0, 0]]
      log_end: 1
      log_start: 0
      failed: false
# 3. B: leads epoch 1, ISR {A, B}, partition epoch 1
- at: B
  do: {gaps: {lead: {leader_epoch: 1, partition_epoch: 1, isr: [A, B]}}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, x0e0]]
      high_watermark: 0
      epochs: [[0, 0]]
      log_end: 1
      log_start: 0
      failed: false
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[1, 0]]
      log_end: 0
      log_start: 0
      failed: false
# 4. B: appends x=x0e1
- at: B
  do: {gaps: {append: {records: [[x, x0e1]]}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 1, x0e1]]
      high_watermark: 0
      isr: [A, B]
      remote: {A: -1}
      epochs: [[1, 0]]
      log_end: 1
      log_start: 0
      failed: false
# 5. B: leads epoch 1, ISR {B}, partition epoch 2
- at: B
  do: {gaps: {lead: {leader_epoch: 1, partition_epoch: 2, isr: [B]}}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, x0e0]]
      high_watermark: 0
      epochs: [[0, 0]]
      log_end: 1
      log_start: 0
      failed: false
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 1, x0e1]]
      high_watermark: 1
      isr: [B]
      remote: {A: -1}
      epochs: [[1, 0]]
      log_end: 1
      log_start: 0
      failed: false
# 6. B: deletes the records below 1
- at: B
  do: {delete_records: 1}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 1
      isr: [B]
      remote: {A: -1}
      epochs: [[1, 1]]
      log_end: 1
      log_start: 1
      failed: false
# 7. B: crashes
- at: B
  do: {crash: {}}
# 8. B: starts
- at: B
  do: {start: {}}
# 9. B: leads epoch 2, ISR {B}, partition epoch 3
- at: B
  do: {gaps: {lead: {leader_epoch: 2, partition_epoch: 3, isr: [B]}}}
  state:
    A:
      role: follower
      leader_epoch: 2
      log: [[0, 0, x0e0]]
      high_watermark: 0
      epochs: [[0, 0]]
      log_end: 1
      log_start: 0
      failed: false
    B:
      role: leader
      leader_epoch: 2
      log: [[0, 1, x0e1]]
      high_watermark: 1
      isr: [B]
      remote: {A: -1}
      epochs: [[2, 1]]
      log_end: 1
      log_start: 0
      failed: false
# 10. A: fetches once
- at: A
  do: {gaps: {fetch: {}}}
  state:
    A:
      role: follower
      leader_epoch: 2
      log: [[0, 0, x0e0]]
      high_watermark: 1
      epochs: [[0, 0]]
      log_end: 1
      log_start: 0
      failed: false
    B:
      role: leader
      leader_epoch: 2
      log: [[0, 1, x0e1]]
      high_watermark: 1
      isr: [A, B]
      remote: {A: 1}
      epochs: [[2, 1]]
      log_end: 1
      log_start: 0
      failed: false
