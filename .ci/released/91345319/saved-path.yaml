schema: 0
id: replication/kip-101/fast-fail-over-fa89c4c4/scenario-7d075e7f
title: A scenario of 9 steps
protocol: replication
variant: kip-101
holds_for:
- kip-101
origin:
  coverage:
    goal: scenario
    configuration: replication/kip-101/fast-fail-over:start.records=1
    path: 0/0/2/2/2/2/1/1/0/0
rests_on: []
decisive: 9
configure:
  brokers:
  - A
  - B
  min_isr: 1
setup:
- at:
  - A
  - B
  do:
    metadata:
    - leader: A
      leader_epoch: 0
      isr:
      - A
      - B
- at: A
  do:
    produce:
      id: s0
      records:
      - r0
      acks: all
- replicate:
    from: A
    to:
    - B
start:
  A:
    role: leader
    leader_epoch: 0
    log:
    - - 0
      - 0
      - r0
    high_watermark: 1
    isr:
    - A
    - B
    remote:
      B: 1
    epochs:
    - - 0
      - 0
    partition_epoch: 0
    failed: false
  B:
    role: follower
    leader_epoch: 0
    log:
    - - 0
      - 0
      - r0
    high_watermark: 1
    epochs:
    - - 0
      - 0
    partition_epoch: 0
    failed: false
  controller:
    leader: A
    leader_epoch: 0
    partition_epoch: 0
    isr:
    - A
    - B
steps:
- at: A
  do:
    produce:
      id: w1
      records:
      - r1
      acks: all
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      - - 1
        - 0
        - r1
      high_watermark: 1
      isr:
      - A
      - B
      remote:
        B: 1
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: controller
  do:
    elect:
      kind: chosen
      leader: B
  answer:
    appended:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      partition_epoch: 1
  state:
    controller:
      leader: B
      leader_epoch: 1
      partition_epoch: 1
      isr:
      - A
      - B
- at: B
  do:
    metadata:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      partition_epoch: 1
  state:
    B:
      role: leader
      leader_epoch: 1
      log:
      - - 0
        - 0
        - r0
      high_watermark: 1
      isr:
      - A
      - B
      remote:
        A: -1
      epochs:
      - - 0
        - 0
      partition_epoch: 1
      failed: false
- at: B
  do:
    produce:
      id: w2
      records:
      - r2
      acks: all
  state:
    B:
      role: leader
      leader_epoch: 1
      log:
      - - 0
        - 0
        - r0
      - - 1
        - 1
        - r2
      high_watermark: 1
      isr:
      - A
      - B
      remote:
        A: -1
      epochs:
      - - 0
        - 0
      - - 1
        - 1
      partition_epoch: 1
      failed: false
- at: controller
  do:
    elect:
      kind: chosen
      leader: A
  answer:
    appended:
    - leader: A
      leader_epoch: 2
      isr:
      - A
      - B
      partition_epoch: 2
  state:
    controller:
      leader: A
      leader_epoch: 2
      partition_epoch: 2
      isr:
      - A
      - B
- at: A
  do:
    metadata:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      partition_epoch: 1
    - leader: A
      leader_epoch: 2
      isr:
      - A
      - B
      partition_epoch: 2
  state:
    A:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 0
        - r0
      - - 1
        - 0
        - r1
      high_watermark: 1
      isr:
      - A
      - B
      remote:
        B: -1
      epochs:
      - - 0
        - 0
      partition_epoch: 2
      failed: false
- at: B
  do:
    metadata:
    - leader: A
      leader_epoch: 2
      isr:
      - A
      - B
      partition_epoch: 2
  sends:
    e1:
      to: A
      offset_for_leader_epoch:
        epoch: 1
        current_leader_epoch: -1
  completes:
    w2:
      error: NOT_LEADER_OR_FOLLOWER
  state:
    B:
      role: follower
      leader_epoch: 2
      log:
      - - 0
        - 0
        - r0
      - - 1
        - 1
        - r2
      high_watermark: 1
      epochs:
      - - 0
        - 0
      - - 1
        - 1
      partition_epoch: 2
      failed: false
- at: A
  do:
    deliver: e1
  sends:
    e2:
      to: B
      offset_for_leader_epoch_reply:
        epoch: -1
        end_offset: -1
  state:
    A:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 0
        - r0
      - - 1
        - 0
        - r1
      high_watermark: 1
      isr:
      - A
      - B
      remote:
        B: -1
      epochs:
      - - 0
        - 0
      partition_epoch: 2
      failed: false
- at: B
  do:
    deliver: e2
  sends:
    f1:
      to: A
      fetch:
        offset: 1
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    B:
      role: follower
      leader_epoch: 2
      log:
      - - 0
        - 0
        - r0
      high_watermark: 1
      epochs:
      - - 0
        - 0
      partition_epoch: 2
      failed: false
