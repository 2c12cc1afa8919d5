schema: 0
id: replication/kip-279/leader-without-records-37b2d7d1/p1c
title: 'Counterexample to: every in-sync and every eligible replica holds every committed record'
protocol: replication
variant: kip-279
mutant: joins-below-epoch-start
holds_for:
- kip-101
origin:
  counterexample:
    property: P1c
    configuration: replication/2.0.0/leader-without-records
    path: 0/0/0/0/0/0/0/0/0/1/1/1/1/1/1/1
rests_on:
- KAFKA-7415 in Kafka 2.0.0
decisive: 15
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
- replicate:
    from: A
    to:
    - B
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr:
    - A
    - B
    remote:
      B: 0
    epochs: []
    partition_epoch: 0
    failed: false
  B:
    role: follower
    leader_epoch: 0
    log: []
    high_watermark: 0
    epochs: []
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
      - r0
      acks: all
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: B
  do:
    poll: {}
  sends:
    f1:
      to: A
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    B:
      role: follower
      leader_epoch: 0
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 0
      failed: false
- at: A
  do:
    deliver: f1
  sends:
    f2:
      to: B
      fetch_reply:
        records:
        - - 0
          - 0
          - r0
        high_watermark: 0
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: B
  do:
    deliver: f2
  sends:
    f3:
      to: A
      fetch:
        offset: 1
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    B:
      role: follower
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: A
  do:
    deliver: f3
  completes:
    w1:
      offset: 0
  state:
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
- at: A
  do:
    metadata:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      partition_epoch: 1
  sends:
    e1:
      to: B
      offset_for_leader_epoch:
        epoch: 0
        current_leader_epoch: -1
  completes:
    f3:
      to: B
      fetch_reply:
        error: NOT_LEADER_OR_FOLLOWER
  state:
    A:
      role: follower
      leader_epoch: 1
      log:
      - - 0
        - 0
        - r0
      high_watermark: 1
      epochs:
      - - 0
        - 0
      partition_epoch: 1
      failed: false
- at: B
  do:
    deliver: f3
  state:
    B:
      role: follower
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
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
      high_watermark: 0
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
      - r1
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
        - r1
      high_watermark: 0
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
    e2:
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
        - r1
      high_watermark: 0
      epochs:
      - - 0
        - 0
      - - 1
        - 1
      partition_epoch: 2
      failed: false
- at: A
  do:
    deliver: e2
  sends:
    e3:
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
    deliver: e3
  sends:
    f4:
      to: A
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    B:
      role: follower
      leader_epoch: 2
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 2
      failed: false
---
schema: 0
id: replication/kip-279/zombie-follower/p1c
title: 'Counterexample to: every in-sync and every eligible replica holds every committed record'
protocol: replication
variant: kip-279
mutant: late-epoch-answer-used
holds_for: []
origin:
  counterexample:
    property: P1c
    configuration: replication/2.0.1/zombie-follower
    path: 0/1/0/1/0/1/4/1/0/0/0/0/0/0/1/0/0
rests_on:
- KIP-320 in Kafka 2.0.1
decisive: 16
configure:
  brokers:
  - A
  - B
  - C
  min_isr: 2
setup:
- at:
  - A
  - B
  - C
  do:
    metadata:
    - leader: A
      leader_epoch: 0
      isr:
      - A
      - B
      - C
- replicate:
    from: A
    to:
    - B
    - C
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr:
    - A
    - B
    - C
    remote:
      B: 0
      C: 0
    epochs:
    - - 0
      - 0
    partition_epoch: 0
    failed: false
  B:
    role: follower
    leader_epoch: 0
    log: []
    high_watermark: 0
    epochs: []
    partition_epoch: 0
    failed: false
  C:
    role: follower
    leader_epoch: 0
    log: []
    high_watermark: 0
    epochs: []
    partition_epoch: 0
    failed: false
  controller:
    leader: A
    leader_epoch: 0
    partition_epoch: 0
    isr:
    - A
    - B
    - C
steps:
- at: B
  do:
    poll: {}
  sends:
    f1:
      to: A
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    B:
      role: follower
      leader_epoch: 0
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 0
      failed: false
- at: A
  do:
    deliver: f1
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      - C
      remote:
        B: 0
        C: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: C
  do:
    poll: {}
  sends:
    f2:
      to: A
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    C:
      role: follower
      leader_epoch: 0
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 0
      failed: false
- at: A
  do:
    deliver: f2
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      - C
      remote:
        B: 0
        C: 0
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
      - C
      partition_epoch: 1
  state:
    controller:
      leader: B
      leader_epoch: 1
      partition_epoch: 1
      isr:
      - A
      - B
      - C
- at: controller
  do:
    elect:
      kind: preferred
  answer:
    appended:
    - leader: A
      leader_epoch: 2
      isr:
      - A
      - B
      - C
      partition_epoch: 2
  state:
    controller:
      leader: A
      leader_epoch: 2
      partition_epoch: 2
      isr:
      - A
      - B
      - C
- at: A
  do:
    metadata:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      - C
      partition_epoch: 1
    - leader: A
      leader_epoch: 2
      isr:
      - A
      - B
      - C
      partition_epoch: 2
  state:
    A:
      role: leader
      leader_epoch: 2
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      - C
      remote:
        B: 0
        C: 0
      epochs:
      - - 2
        - 0
      partition_epoch: 2
      failed: false
- at: A
  do:
    produce:
      id: w1
      records:
      - r0
      acks: all
  completes:
    f1:
      to: B
      fetch_reply:
        records:
        - - 0
          - 2
          - r0
        high_watermark: 0
    f2:
      to: C
      fetch_reply:
        records:
        - - 0
          - 2
          - r0
        high_watermark: 0
  state:
    A:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 2
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      - C
      remote:
        B: 0
        C: 0
      epochs:
      - - 2
        - 0
      partition_epoch: 2
      failed: false
- at: B
  do:
    deliver: f1
  sends:
    f3:
      to: A
      fetch:
        offset: 1
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    B:
      role: follower
      leader_epoch: 0
      log:
      - - 0
        - 2
        - r0
      high_watermark: 0
      epochs:
      - - 2
        - 0
      partition_epoch: 0
      failed: false
- at: C
  do:
    deliver: f2
  sends:
    f4:
      to: A
      fetch:
        offset: 1
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    C:
      role: follower
      leader_epoch: 0
      log:
      - - 0
        - 2
        - r0
      high_watermark: 0
      epochs:
      - - 2
        - 0
      partition_epoch: 0
      failed: false
- at: A
  do:
    deliver: f3
  state:
    A:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 2
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      - C
      remote:
        B: 1
        C: 0
      epochs:
      - - 2
        - 0
      partition_epoch: 2
      failed: false
- at: A
  do:
    deliver: f4
  completes:
    w1:
      offset: 0
  state:
    A:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 2
        - r0
      high_watermark: 1
      isr:
      - A
      - B
      - C
      remote:
        B: 1
        C: 1
      epochs:
      - - 2
        - 0
      partition_epoch: 2
      failed: false
- at: B
  do:
    metadata:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      - C
      partition_epoch: 1
  state:
    B:
      role: leader
      leader_epoch: 1
      log:
      - - 0
        - 2
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      - C
      remote:
        A: -1
        C: -1
      epochs:
      - - 1
        - 1
      partition_epoch: 1
      failed: false
- at: C
  do:
    metadata:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      - C
      partition_epoch: 1
  sends:
    e1:
      to: B
      offset_for_leader_epoch:
        epoch: 2
        current_leader_epoch: -1
  state:
    C:
      role: follower
      leader_epoch: 1
      log:
      - - 0
        - 2
        - r0
      high_watermark: 0
      epochs:
      - - 2
        - 0
      partition_epoch: 1
      failed: false
- at: B
  do:
    deliver: e1
  sends:
    e2:
      to: C
      offset_for_leader_epoch_reply:
        epoch: -1
        end_offset: -1
  state:
    B:
      role: leader
      leader_epoch: 1
      log:
      - - 0
        - 2
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      - C
      remote:
        A: -1
        C: -1
      epochs:
      - - 1
        - 1
      partition_epoch: 1
      failed: false
- at: C
  do:
    deliver: e2
  sends:
    f5:
      to: B
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    C:
      role: follower
      leader_epoch: 1
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 1
      failed: false
---
schema: 0
id: replication/kip-320-with-answer-of-any-epoch/general-3fc290d7/p1c
title: 'Counterexample to: every in-sync and every eligible replica holds every committed record'
protocol: replication
variant: kip-320
mutant: late-epoch-answer-used
holds_for: []
origin:
  counterexample:
    property: P1c
    configuration: replication/2.1.0/general:writes=1,0,0,0:chosen=3
    path: 0/0/1/0/1/0/1/1/1/0/0/0/0/0/1/1/1
rests_on:
- KAFKA-7786 in Kafka 2.1.0
decisive: 16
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
- replicate:
    from: A
    to:
    - B
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr:
    - A
    - B
    remote:
      B: 0
    epochs:
    - - 0
      - 0
    partition_epoch: 0
    failed: false
  B:
    role: follower
    leader_epoch: 0
    log: []
    high_watermark: 0
    epochs: []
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
      - r0
      acks: all
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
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
- at: A
  do:
    metadata:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      partition_epoch: 1
  sends:
    e1:
      to: B
      offset_for_leader_epoch:
        epoch: 0
        current_leader_epoch: 1
  completes:
    w1:
      error: NOT_LEADER_OR_FOLLOWER
  state:
    A:
      role: follower
      leader_epoch: 1
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 1
      failed: false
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
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        A: -1
      epochs:
      - - 1
        - 0
      partition_epoch: 1
      failed: false
- at: B
  do:
    deliver: e1
  sends:
    e2:
      to: A
      offset_for_leader_epoch_reply:
        epoch: 0
        end_offset: 0
  state:
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        A: -1
      epochs:
      - - 1
        - 0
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
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: -1
      epochs:
      - - 0
        - 0
      - - 2
        - 1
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
    e3:
      to: A
      offset_for_leader_epoch:
        epoch: 1
        current_leader_epoch: 2
  state:
    B:
      role: follower
      leader_epoch: 2
      log: []
      high_watermark: 0
      epochs:
      - - 1
        - 0
      partition_epoch: 2
      failed: false
- at: A
  do:
    deliver: e3
  sends:
    e4:
      to: B
      offset_for_leader_epoch_reply:
        epoch: 0
        end_offset: 1
  state:
    A:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: -1
      epochs:
      - - 0
        - 0
      - - 2
        - 1
      partition_epoch: 2
      failed: false
- at: B
  do:
    deliver: e4
  sends:
    f1:
      to: A
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: 2
  state:
    B:
      role: follower
      leader_epoch: 2
      log: []
      high_watermark: 0
      epochs:
      - - 1
        - 0
      partition_epoch: 2
      failed: false
- at: A
  do:
    deliver: f1
  sends:
    f2:
      to: B
      fetch_reply:
        records:
        - - 0
          - 0
          - r0
        high_watermark: 0
  state:
    A:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      - - 2
        - 1
      partition_epoch: 2
      failed: false
- at: B
  do:
    deliver: f2
  sends:
    f3:
      to: A
      fetch:
        offset: 1
        last_fetched_epoch: -1
        current_leader_epoch: 2
  state:
    B:
      role: follower
      leader_epoch: 2
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 2
      failed: false
- at: A
  do:
    deliver: f3
  state:
    A:
      role: leader
      leader_epoch: 2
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
      - - 2
        - 1
      partition_epoch: 2
      failed: false
- at: controller
  do:
    elect:
      kind: chosen
      leader: B
  answer:
    appended:
    - leader: B
      leader_epoch: 3
      isr:
      - A
      - B
      partition_epoch: 3
  state:
    controller:
      leader: B
      leader_epoch: 3
      partition_epoch: 3
      isr:
      - A
      - B
- at: A
  do:
    metadata:
    - leader: B
      leader_epoch: 3
      isr:
      - A
      - B
      partition_epoch: 3
  completes:
    f3:
      to: B
      fetch_reply:
        error: FENCED_LEADER_EPOCH
  state:
    A:
      role: follower
      leader_epoch: 3
      log:
      - - 0
        - 0
        - r0
      high_watermark: 1
      epochs:
      - - 0
        - 0
      - - 2
        - 1
      partition_epoch: 3
      failed: false
- at: A
  do:
    deliver: e2
  answer:
    truncated_below_high_watermark:
    - to: 0
      high_watermark: 1
  sends:
    f4:
      to: B
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: 3
  state:
    A:
      role: follower
      leader_epoch: 3
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 3
      failed: false
---
schema: 1
id: replication/controller/kafka-4.4-with-directory-clears-elr/new-disk/c1
title: 'Counterexample to: the leader has every acknowledged record'
protocol: replication
variant: kafka-4.4
mutant: directory-clears-elr
holds_for: []
origin:
  counterexample:
    property: C1
    configuration: controller/4.2.0/new-disk
    path: 0/3/0/0/1/0/0/0
rests_on:
- PR-20716 in Kafka 4.2.0
decisive: 7
configure:
  brokers:
  - A
  - B
  - C
  min_isr: 2
  elr: true
  log_directories: 2
setup: []
start: {}
steps:
- at: controller
  do:
    control:
      elect_preferred: {}
  answer:
    metadata:
      partition:
        leader: A
        leader_epoch: 0
        partition_epoch: 0
        isr:
        - A
        - B
        - C
      replicas:
      - A
      - B
      - C
- at: controller
  do:
    control:
      stop: C
  answer:
    metadata:
      partition:
        leader: A
        leader_epoch: 0
        partition_epoch: 1
        isr:
        - A
        - B
      replicas:
      - A
      - B
      - C
      fenced:
      - C
- at: controller
  do:
    control:
      stop: B
  answer:
    metadata:
      partition:
        leader: A
        leader_epoch: 0
        partition_epoch: 2
        isr:
        - A
        elr:
        - B
      replicas:
      - A
      - B
      - C
      fenced:
      - B
      - C
- at: controller
  do:
    control:
      stop: A
  answer:
    metadata:
      partition:
        leader: null
        leader_epoch: 1
        partition_epoch: 3
        isr: []
        elr:
        - A
        - B
      last_known_leader: A
      replicas:
      - A
      - B
      - C
      fenced:
      - A
      - B
      - C
- at: controller
  do:
    control:
      register:
        broker: A
        unclean: true
        directories:
        - 1
        - 2
  answer:
    metadata:
      partition:
        leader: null
        leader_epoch: 1
        partition_epoch: 4
        isr: []
        elr:
        - B
      last_known_leader: A
      replicas:
      - A
      - B
      - C
      fenced:
      - A
      - B
      - C
- at: controller
  do:
    control:
      assign_directory:
        broker: A
        directory: 1
  answer:
    metadata:
      partition:
        leader: null
        leader_epoch: 1
        partition_epoch: 5
        isr: []
      last_known_leader: A
      replicas:
      - A
      - B
      - C
      directories:
        A: 1
      fenced:
      - A
      - B
      - C
- at: controller
  do:
    control:
      heartbeat:
        broker: A
  answer:
    metadata:
      partition:
        leader: A
        leader_epoch: 2
        partition_epoch: 6
        isr:
        - A
        recovering: true
      replicas:
      - A
      - B
      - C
      directories:
        A: 1
      fenced:
      - B
      - C
---
schema: 0
id: replication/kafka-4.0/general-3fc290d7/p1c
title: 'Counterexample to: every in-sync and every eligible replica holds every committed record'
protocol: replication
variant: kafka-4.0
holds_for:
- kafka-4.0
origin:
  counterexample:
    property: P1c
    configuration: replication/4.0.0/general:writes=1,0,0,0:chosen=3
    path: 0/0/0/0/1/1/2/0/2/2/2/0/0/1/1/1
rests_on:
- KAFKA-18991 in Kafka 4.0.0
decisive: 15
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
- replicate:
    from: A
    to:
    - B
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr:
    - A
    - B
    remote:
      B: 0
    epochs:
    - - 0
      - 0
    partition_epoch: 0
    failed: false
  B:
    role: follower
    leader_epoch: 0
    log: []
    high_watermark: 0
    epochs: []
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
      - r0
      acks: all
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: B
  do:
    poll: {}
  sends:
    f1:
      to: A
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: 0
  state:
    B:
      role: follower
      leader_epoch: 0
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 0
      failed: false
- at: A
  do:
    deliver: f1
  sends:
    f2:
      to: B
      fetch_reply:
        records:
        - - 0
          - 0
          - r0
        high_watermark: 0
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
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
- at: A
  do:
    metadata:
    - leader: B
      leader_epoch: 1
      isr:
      - A
      - B
      partition_epoch: 1
  sends:
    f3:
      to: B
      fetch:
        offset: 1
        last_fetched_epoch: 0
        current_leader_epoch: 1
  completes:
    w1:
      error: NOT_LEADER_OR_FOLLOWER
  state:
    A:
      role: follower
      leader_epoch: 1
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 1
      failed: false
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
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        A: -1
      epochs:
      - - 1
        - 0
      partition_epoch: 1
      failed: false
- at: B
  do:
    deliver: f3
  sends:
    f4:
      to: A
      fetch_reply:
        diverging:
          epoch: 0
          end_offset: 0
        high_watermark: 0
  state:
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        A: -1
      epochs:
      - - 1
        - 0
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
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: -1
      epochs:
      - - 0
        - 0
      - - 2
        - 1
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
  state:
    B:
      role: follower
      leader_epoch: 2
      log: []
      high_watermark: 0
      epochs:
      - - 1
        - 0
      partition_epoch: 2
      failed: false
- at: B
  do:
    deliver: f2
  sends:
    f5:
      to: A
      fetch:
        offset: 1
        last_fetched_epoch: 0
        current_leader_epoch: 2
  state:
    B:
      role: follower
      leader_epoch: 2
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 2
      failed: false
- at: A
  do:
    deliver: f5
  state:
    A:
      role: leader
      leader_epoch: 2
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
      - - 2
        - 1
      partition_epoch: 2
      failed: false
- at: controller
  do:
    elect:
      kind: chosen
      leader: B
  answer:
    appended:
    - leader: B
      leader_epoch: 3
      isr:
      - A
      - B
      partition_epoch: 3
  state:
    controller:
      leader: B
      leader_epoch: 3
      partition_epoch: 3
      isr:
      - A
      - B
- at: A
  do:
    metadata:
    - leader: B
      leader_epoch: 3
      isr:
      - A
      - B
      partition_epoch: 3
  completes:
    f5:
      to: B
      fetch_reply:
        error: FENCED_LEADER_EPOCH
  state:
    A:
      role: follower
      leader_epoch: 3
      log:
      - - 0
        - 0
        - r0
      high_watermark: 1
      epochs:
      - - 0
        - 0
      - - 2
        - 1
      partition_epoch: 3
      failed: false
- at: A
  do:
    deliver: f4
  answer:
    truncated_below_high_watermark:
    - to: 0
      high_watermark: 1
  sends:
    f6:
      to: B
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: 3
  state:
    A:
      role: follower
      leader_epoch: 3
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 3
      failed: false
---
schema: 0
id: compaction/segment-mtime-with-tracker-per-group/many-passes-two-keys-910a11ba/s8
title: 'Counterexample to: a transaction marker is removed or emptied only after all data batches of its transaction'
protocol: compaction
variant: segment-mtime
mutant: tracker-per-group
holds_for: []
origin:
  counterexample:
    property: S8
    configuration: compaction/2.2.1/many-passes-two-keys:retention=0
    path: 0/2/6/5/6/4/5
rests_on:
- KAFKA-8351 in Kafka 2.2.1
decisive: 8
configure:
  now_ms: 5000
  delete_retention_ms: 0
  map_entries: 1
  index_interval_bytes: 0
  transaction_protocol: 1
  segment_bytes: 80
setup: []
start:
  log: []
steps:
- do:
    append:
      producer: p
      transactional: true
      records:
      - key: k
        value: v
  answer:
    first: 0
    last: 0
- do:
    roll: {}
- do:
    end_transaction:
      producer: p
      result: commit
  answer:
    first: 1
    last: 1
  state:
    producers:
      p:
        epoch: 0
        last_data: 0
        last_sequence: 0
- do:
    high_watermark: 2
- do:
    clean: {}
  answer:
    from: 0
    bound: 1
    cleaned_to: 1
    map_entries: 1
  state:
    log:
    - first: 0
      last: 0
      producer: p
      transactional: true
      records:
      - - 0
        - k
        - v
    - first: 1
      last: 1
      producer: p
      transactional: true
      marker: commit
      records: []
    aborted: []
    first_dirty: 1
- do:
    roll: {}
- do:
    clean: {}
  answer:
    from: 1
    bound: 2
    cleaned_to: 2
    map_entries: 0
  state:
    log:
    - first: 0
      last: 0
      producer: p
      transactional: true
      records:
      - - 0
        - k
        - v
    aborted: []
    first_dirty: 2
- do:
    read:
      isolation: read_committed
      from: 0
  answer:
    records:
    - - 0
      - k
      - v
---
schema: 0
id: replication/kip-320-with-latest-at-once/visible-end/p4d
title: 'Counterexample to: the latest offset that the current leader reports to clients is committed, and never decreases'
protocol: replication
variant: kip-320
mutant: latest-before-epoch-start
holds_for: []
origin:
  counterexample:
    property: P4d
    configuration: replication/2.1.1/visible-end
    path: 0/0/0/0/0/0/0/1
rests_on:
- KIP-207 in Kafka 2.1.1
decisive: 8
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
- replicate:
    from: A
    to:
    - B
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr:
    - A
    - B
    remote:
      B: 0
    epochs:
    - - 0
      - 0
    partition_epoch: 0
    failed: false
  B:
    role: follower
    leader_epoch: 0
    log: []
    high_watermark: 0
    epochs: []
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
      - r0
      acks: all
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: B
  do:
    poll: {}
  sends:
    f1:
      to: A
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: 0
  state:
    B:
      role: follower
      leader_epoch: 0
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 0
      failed: false
- at: A
  do:
    deliver: f1
  sends:
    f2:
      to: B
      fetch_reply:
        records:
        - - 0
          - 0
          - r0
        high_watermark: 0
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: B
  do:
    deliver: f2
  sends:
    f3:
      to: A
      fetch:
        offset: 1
        last_fetched_epoch: -1
        current_leader_epoch: 0
  state:
    B:
      role: follower
      leader_epoch: 0
      log:
      - - 0
        - 0
        - r0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: A
  do:
    deliver: f3
  completes:
    w1:
      offset: 0
  state:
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
      high_watermark: 0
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
- at: B
  do:
    list_offsets:
      timestamp: latest
  answer:
    offset: 0
    epoch: 1
---
schema: 0
id: compaction/segment-mtime-with-emptied-marker-fails/general-84aed751/l5
title: 'Counterexample to: every cleaning round advances the first dirty offset or reaches its upper bound, and none fails'
protocol: compaction
variant: segment-mtime
mutant: emptied-marker-fails
holds_for: []
origin:
  counterexample:
    property: L5
    configuration: compaction/2.0.0/general:offsets=4:producers=1:empty_transactions=true:rolls=3:clock=2:retention=0
    path: 0/0/6/7/4/0/6/7/4/0/1
rests_on:
- KAFKA-7467 in Kafka 2.0.0
decisive: 13
configure:
  now_ms: 5000
  delete_retention_ms: 0
  map_entries: 3
  index_interval_bytes: 0
  transaction_protocol: 1
  segment_bytes: 151
setup: []
start:
  log: []
steps:
- do:
    append:
      records:
      - key: k
        value: v
  answer:
    first: 0
    last: 0
- do:
    roll: {}
- do:
    high_watermark: 1
- do:
    clean: {}
  answer:
    from: 0
    bound: 1
    cleaned_to: 1
    map_entries: 1
  state:
    log:
    - first: 0
      last: 0
      records:
      - - 0
        - k
        - v
    aborted: []
    first_dirty: 1
- do:
    end_transaction:
      producer: p
      result: abort
  answer:
    first: 1
    last: 1
  state:
    producers:
      p:
        epoch: 0
        last_data: -1
        last_sequence: -1
- do:
    append:
      records:
      - key: k
        value: v2
  answer:
    first: 2
    last: 2
- do:
    roll: {}
- do:
    high_watermark: 3
- do:
    clean: {}
  answer:
    from: 1
    bound: 3
    cleaned_to: 3
    map_entries: 1
  state:
    log:
    - first: 1
      last: 1
      producer: p
      transactional: true
      emptied_marker: true
      records: []
    - first: 2
      last: 2
      records:
      - - 2
        - k
        - v2
    aborted: []
    first_dirty: 3
  note: The expired marker keeps its header, as the last batch of its producer or of the round.
- do:
    end_transaction:
      producer: p
      result: abort
  answer:
    first: 3
    last: 3
  state:
    producers:
      p:
        epoch: 0
        last_data: -1
        last_sequence: -1
- do:
    roll: {}
- do:
    high_watermark: 4
- do:
    clean: {}
  state:
    log:
    - first: 1
      last: 1
      producer: p
      transactional: true
      emptied_marker: true
      records: []
    - first: 2
      last: 2
      records:
      - - 2
        - k
        - v2
    - first: 3
      last: 3
      producer: p
      transactional: true
      marker: abort
      records: []
    segments:
    - 0
    - 1
    - 3
    - 4
    aborted: []
---
schema: 0
id: compaction/segment-mtime-with-empty-range-cleaned/deleted-records/l5
title: 'Counterexample to: every cleaning round advances the first dirty offset or reaches its upper bound, and none fails'
protocol: compaction
variant: segment-mtime
mutant: empty-range-cleaned
holds_for: []
origin:
  counterexample:
    property: L5
    configuration: compaction/2.5.0/deleted-records:clock=1:retention=2
    path: 0/0/4/4
rests_on:
- KAFKA-9826 in Kafka 2.5.0
decisive: 4
configure:
  now_ms: 5000
  delete_retention_ms: 100
  map_entries: 3
  index_interval_bytes: 0
  transaction_protocol: 1
  cleanup_policy:
  - compact
  - delete
setup: []
start:
  log: []
steps:
- do:
    append:
      records:
      - key: k
        value: v
  answer:
    first: 0
    last: 0
- do:
    high_watermark: 1
- do:
    delete_records: 1
- do:
    clean: {}
  answer:
    from: 1
    bound: 0
    cleaned_to: 1
    map_entries: 0
  state:
    log:
    - first: 0
      last: 0
      records:
      - - 0
        - k
        - v
    first_dirty: 1
---
schema: 0
id: consumer/kip-320-with-old-brokers-await/old-brokers/p7d
title: 'Counterexample to: position validation either completes or throws'
protocol: consumer
variant: kip-320
mutant: old-brokers-await
holds_for: []
origin:
  counterexample:
    property: P7d
    configuration: consumer/2.5.0/old-brokers
    path: 0/0/2
rests_on:
- KAFKA-9724 in Kafka 2.5.0
decisive: 2
configure:
  brokers:
  - A
  - B
  reset: earliest
  old_brokers: true
setup:
- at: A
  do:
    lead:
      leader_epoch: 0
      alone: true
- at: A
  do:
    append:
      records:
      - r0-0
- at: A
  do:
    append:
      records:
      - r0-1
- at: B
  do:
    follow:
      leader_epoch: 0
      truncate_to: 0
      records:
      - - 0
        - 0
        - r0-0
      epochs:
      - - 0
        - 0
      high_watermark: 1
- at: consumer
  do:
    assign:
      committed:
        offset: 0
- read:
    from: A
    up_to: 2
start:
  consumer:
    fetch_state: fetching
    offset: 2
    offset_epoch: 0
    leader: A
  A:
    role: leader
    leader_epoch: 0
    log:
    - - 0
      - 0
      - r0-0
    - - 1
      - 0
      - r0-1
    high_watermark: 2
    epochs:
    - - 0
      - 0
  B:
    role: follower
    leader_epoch: 0
    log:
    - - 0
      - 0
      - r0-0
    high_watermark: 1
    epochs:
    - - 0
      - 0
steps:
- at: B
  do:
    lead:
      leader_epoch: 1
      alone: true
  state:
    B:
      role: leader
      leader_epoch: 1
      log:
      - - 0
        - 0
        - r0-0
      high_watermark: 1
      epochs:
      - - 0
        - 0
      - - 1
        - 1
- at: consumer
  do:
    metadata:
      leader: B
      leader_epoch: 1
  state:
    consumer:
      fetch_state: await_validation
      offset: 2
      offset_epoch: 0
      leader: B
---
schema: 1
id: replication/tiering/kafka-4.4-with-both-tiers-counted/size-of-tiers/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
variant: kafka-4.4
mutant: both-tiers-counted
holds_for: []
origin:
  counterexample:
    property: T2
    configuration: tiering/4.3.0/size-of-tiers
    path: 0/3/4/3
rests_on:
- KAFKA-20732 in Kafka 4.3.0
decisive: 16
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: B
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    stop: {}
- at: A
  do:
    start: {}
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - A
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      start_expiration:
        bytes: 78
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
---
schema: 0
id: fencing/kafka-4.3/general-ebf07715/l5
title: 'Counterexample to: a fenced or removed client rejoins the group'
protocol: fencing
variant: kafka-4.3
holds_for:
- kafka-4.0
- kafka-4.2
- kafka-4.3
- client-exclusion
- client-listener
origin:
  counterexample:
    property: L5
    configuration: fencing/4.3.1/general:leaves=1:restarts=1:statics=a:max_size=2
    path: 0/1/0/0/0/0/0/1/0
rests_on:
- KAFKA-20601 in Kafka 4.3.1
decisive: 3
configure:
  topics:
    t: 1
  max_size: 2
setup:
- target:
    a:
    - t-0
    a2: []
    b: []
    b2: []
- heartbeat:
    member: b
    epoch: 0
    owned: []
- heartbeat:
    member: a
    epoch: 0
    owned: []
    instance: i1
- heartbeat:
    member: b
    epoch: 1
    owned: null
start:
  group:
    epoch: 2
    assignment_epoch: 2
    state: stable
  a:
    epoch: 2
    state: stable
    assigned:
      t-0: 2
    pending_revocation: {}
  a2: null
  b:
    epoch: 2
    state: stable
    assigned: {}
    pending_revocation: {}
  b2: null
  offsets: {}
  staged: {}
steps:
- do:
    leave:
      member: a
      epoch: -2
      instance: i1
  answer:
    epoch: -2
  state:
    group:
      epoch: 2
      assignment_epoch: 2
      state: reconciling
    a:
      epoch: -2
      state: stable
      assigned:
        t-0: 0
      pending_revocation: {}
  refuse:
  - do:
      commit:
        member: a
        epoch: -1
        offsets:
          t-0: 7
    error: STALE_MEMBER_EPOCH
  - do:
      fetch:
        member: a
        epoch: -1
        partitions:
        - t-0
        require_stable: false
    error: STALE_MEMBER_EPOCH
  - do:
      heartbeat:
        member: b
        epoch: 3
        owned: null
    error: FENCED_MEMBER_EPOCH
  - do:
      heartbeat:
        member: b
        epoch: 1
        owned: null
    error: FENCED_MEMBER_EPOCH
- do:
    heartbeat:
      member: a2
      epoch: 0
      owned: []
      instance: i1
  error: GROUP_MAX_SIZE_REACHED
  refuse:
  - do:
      heartbeat:
        member: b
        epoch: 1
        owned:
        - t-0
    error: FENCED_MEMBER_EPOCH
  - do:
      commit:
        member: b
        epoch: 1
        offsets:
          t-0: 7
    error: STALE_MEMBER_EPOCH
  - do:
      heartbeat:
        member: a2
        epoch: 1
        owned: null
        instance: i1
    error: GROUP_MAX_SIZE_REACHED
  - do:
      commit:
        member: a2
        epoch: 1
        offsets:
          t-0: 7
    error: UNKNOWN_MEMBER_ID
- do:
    leave:
      member: b
      epoch: -1
  answer:
    epoch: -1
  state:
    group:
      epoch: 3
      assignment_epoch: 2
      state: assigning
    b: null
  refuse:
  - do:
      heartbeat:
        member: b
        epoch: 1
        owned: null
    error: UNKNOWN_MEMBER_ID
  - do:
      heartbeat:
        member: a2
        epoch: 1
        owned: null
        instance: i1
    error: FENCED_INSTANCE_ID
  - do:
      fetch:
        member: z
        epoch: 1
        partitions:
        - t-0
        require_stable: false
    error: UNKNOWN_MEMBER_ID
  - do:
      leave:
        member: z
        epoch: -1
    error: UNKNOWN_MEMBER_ID
---
schema: 0
id: fencing/kafka-4.3/static-restart/l1
title: 'Counterexample to: the target assignment is current, every member is STABLE, and its client consumes its part of the topics that it subscribes to'
protocol: fencing
variant: kafka-4.3
holds_for:
- kafka-4.0
- kafka-4.2
- kafka-4.3
- client-exclusion
- client-listener
origin:
  counterexample:
    property: L1
    configuration: fencing/4.3.1/static-restart
    path: 0/2/1/1/0/0/0/1/0/0/0
rests_on:
- KAFKA-20442 in Kafka 4.3.1
decisive: 4
configure:
  topics:
    t: 2
setup:
- target:
    a:
    - t-0
    - t-1
    a2: []
    b: []
    b2: []
- heartbeat:
    member: b
    epoch: 0
    owned: []
- heartbeat:
    member: a
    epoch: 0
    owned: []
    instance: i1
- heartbeat:
    member: b
    epoch: 1
    owned: null
start:
  group:
    epoch: 2
    assignment_epoch: 2
    state: stable
  a:
    epoch: 2
    state: stable
    assigned:
      t-0: 2
      t-1: 2
    pending_revocation: {}
  a2: null
  b:
    epoch: 2
    state: stable
    assigned: {}
    pending_revocation: {}
  b2: null
  offsets: {}
  staged: {}
steps:
- do:
    heartbeat:
      member: a2
      epoch: 0
      owned: []
      instance: i1
  error: UNRELEASED_INSTANCE_ID
  refuse:
  - do:
      heartbeat:
        member: a
        epoch: 3
        owned: null
        instance: i1
    error: FENCED_MEMBER_EPOCH
  - do:
      heartbeat:
        member: a
        epoch: 1
        owned: null
        instance: i1
    error: FENCED_MEMBER_EPOCH
  - do:
      commit:
        member: a
        epoch: 1
        offsets:
          t-0: 7
    error: STALE_MEMBER_EPOCH
  - do:
      fetch:
        member: a
        epoch: 1
        partitions:
        - t-0
        require_stable: false
    error: STALE_MEMBER_EPOCH
- do:
    leave:
      member: a
      epoch: -1
      instance: i1
  answer:
    epoch: -1
  state:
    group:
      epoch: 3
      assignment_epoch: 2
      state: assigning
    a: null
  refuse:
  - do:
      heartbeat:
        member: a
        epoch: 1
        owned: null
        instance: i1
    error: UNKNOWN_MEMBER_ID
  - do:
      commit:
        member: a
        epoch: 1
        offsets:
          t-0: 7
    error: UNKNOWN_MEMBER_ID
  - do:
      heartbeat:
        member: b
        epoch: 1
        owned: null
    error: FENCED_MEMBER_EPOCH
  - do:
      heartbeat:
        member: b
        epoch: 1
        owned:
        - t-0
    error: FENCED_MEMBER_EPOCH
- do:
    leave:
      member: b
      epoch: -1
  answer:
    epoch: -1
  state:
    group:
      epoch: 4
      assignment_epoch: 2
      state: empty
    b: null
  refuse:
  - do:
      heartbeat:
        member: b
        epoch: 1
        owned: null
    error: UNKNOWN_MEMBER_ID
  - do:
      fetch:
        member: z
        epoch: 1
        partitions:
        - t-0
        require_stable: false
    error: UNKNOWN_MEMBER_ID
  - do:
      leave:
        member: z
        epoch: -1
    error: UNKNOWN_MEMBER_ID
- do:
    target:
      a:
      - t-1
      a2:
      - t-1
      b:
      - t-0
      b2:
      - t-0
---
schema: 1
id: replication/tiering/kafka-4.4-with-last-upload-counted-twice/size-of-tiers/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
variant: kafka-4.4
mutant: last-upload-counted-twice
holds_for: []
origin:
  counterexample:
    property: T2
    configuration: tiering/4.3.0/size-of-tiers
    path: 0/2
rests_on:
- KAFKA-20977 in Kafka 4.3.0
decisive: 12
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: B
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      start_expiration:
        bytes: 78
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
---
schema: 1
id: replication/tiering/kafka-4.4-with-failed-copy-counted/size-of-failures/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
variant: kafka-4.4
mutant: failed-copy-counted
holds_for: []
origin:
  counterexample:
    property: T2
    configuration: tiering/3.9.0/size-of-failures:rule.kafka_17062=present
    path: 0/0/0/0/0/0/0/1/1
rests_on:
- KAFKA-17062 in Kafka 3.8.0
decisive: 9
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy:
        fault: times_out
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      start_expiration:
        bytes: 78
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
---
schema: 1
id: replication/tiering/tier-checked-with-last-segment-sets-start/overlap/t5
title: 'Counterexample to: an ISR member''s log start offset has passed the deleted records, so that a consumer can start there'
protocol: replication
variant: kafka-4.4
mutant: last-segment-sets-start
holds_for: []
origin:
  counterexample:
    property: T5
    configuration: tiering/3.9.0/overlap:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16146=present
    path: 0/0/1/2/0/0/0/1/0/0/2/1/1/1/1/2/2/0/2
rests_on:
- KAFKA-16890 in Kafka 3.7.1
decisive: 19
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-1e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: B
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - A
        - B
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: B
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: B
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copying
- at: B
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copied
- at: B
  do:
    tiering:
      delete_local: 2
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 2
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copied
- at: B
  do:
    tiering:
      start_expiration:
        below: 2
  state:
    tiered storage:
      B:
        log_start: 1
        local_start: 2
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 2
        epochs:
        - - 0
          - 1
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copied
- at: A
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copied
- at: B
  do:
    tiering:
      continue_expiration:
        calls: 1
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - deleting
      B:
        log_start: 1
        local_start: 2
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 2
        epochs:
        - - 0
          - 1
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - deleting
- at: B
  do:
    tiering:
      read: 1
  error: OFFSET_OUT_OF_RANGE
---
schema: 1
id: replication/tiering/tier-checked-with-overlap-never-expires/overlap/t10
title: 'Counterexample to: once faults end and all remote segments have expired, the log start offset passes them'
protocol: replication
variant: kafka-4.4
mutant: overlap-never-expires
holds_for: []
origin:
  counterexample:
    property: T10
    configuration: tiering/3.9.0/overlap:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16511=present:rule.kafka_16146=present
    path: 0/0/1/2/0/0/0/1/0/0/2/1/1/1/2/0/0/0/2/2
rests_on:
- KAFKA-16511 in Kafka 3.7.0
decisive: 20
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-1e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: B
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - A
        - B
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: B
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: B
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copying
- at: B
  do:
    tiering:
      start_expiration:
        below: 2
  state:
    tiered storage:
      B:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 1
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copying
- at: A
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copying
- at: B
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copied
      B:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 1
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copied
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
        - - 0
          - 1
          - copied
- at: B
  do:
    tiering:
      continue_expiration:
        calls: 1
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - deleting
        - - 0
          - 1
          - copied
      B:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 1
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - deleting
        - - 0
          - 1
          - copied
- at: B
  do:
    tiering:
      continue_expiration:
        calls: 1
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 1
          - copied
      B:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 1
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 1
          - copied
- at: B
  do:
    tiering:
      start_expiration:
        below: 2
  state:
    tiered storage:
      B:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 1
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 1
          - copied
---
schema: 1
id: replication/tiering/tier-checked-with-start-not-checkpointed/restart/t5
title: 'Counterexample to: an ISR member''s log start offset has passed the deleted records, so that a consumer can start there'
protocol: replication
variant: kafka-4.4
mutant: start-not-checkpointed
holds_for: []
origin:
  counterexample:
    property: T5
    configuration: tiering/3.9.0/restart:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16146=present
    path: 0/1/2/3
rests_on:
- KAFKA-16146 in Kafka 3.7.1
decisive: 16
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      append:
        id: record-1e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    tiering:
      delete_local: 1
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    delete_records: 1
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 1
        - 2
        epochs:
        - - 0
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    stop: {}
- at: A
  do:
    start: {}
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - A
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 1
        - 2
        epochs:
        - - 0
          - 1
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    tiering:
      read: 0
  error: OFFSET_OUT_OF_RANGE
---
schema: 1
id: replication/tiering/tier-checked-with-local-start-left-behind/bootstrap/t1
title: 'Counterexample to: each ISR member could serve every committed record from its log start offset on'
protocol: replication
variant: kafka-4.4
mutant: local-start-left-behind
holds_for: []
origin:
  counterexample:
    property: T1
    configuration: tiering/3.9.0/bootstrap:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16511=present:rule.kafka_16146=present:rule.kafka_15695=present:rule.kafka_15241=present
    path: 0/2/1/2/1
rests_on:
- KAFKA-15695 in Kafka 3.6.1
decisive: 12
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      delete_local: 1
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: B
  do:
    tiering:
      fetch:
        download_fails: epochs
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 1
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - A
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 1
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 1
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      read: 0
  answer:
    records:
    - - 0
      - 0
      - record-0e0
- at: B
  do:
    tiering:
      read: 0
  error: OFFSET_OUT_OF_RANGE
---
schema: 1
id: replication/tiering/tier-checked-with-cursor-passes-epoch/unclean-truncation/t9
title: 'Counterexample to: once faults end, the remote tier serves every closed segment of the leader below its last stable offset'
protocol: replication
variant: kafka-4.4
mutant: cursor-passes-epoch
holds_for: []
origin:
  counterexample:
    property: T9
    configuration: tiering/3.9.0/unclean-truncation:rule.kafka_17062=present:rule.kafka_16890=present:rule.kafka_16511=present:rule.kafka_16146=present:rule.kafka_15695=present:rule.kafka_15241=present
    path: 0/1/5/0/0/0/0/1/0
rests_on:
- KAFKA-15241 in Kafka 3.6.1
decisive: 18
configure:
  brokers:
  - A
  - B
  min_isr: 1
  unclean_election: true
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      append:
        id: record-1e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: B
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - B
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: B
  do:
    tiering:
      append:
        id: record-1e1
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: B
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: B
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
---
schema: 1
id: replication/tiering/kafka-4.4-with-segment-counted-per-epoch/size-of-epochs/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
variant: kafka-4.4
mutant: segment-counted-per-epoch
holds_for: []
origin:
  counterexample:
    property: T2
    configuration: tiering/kafka-4.4+segment-counted-per-epoch/size-of-epochs
    path: 0/0/1/4/4/0/0/0/0/0/0/2
rests_on: []
decisive: 12
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-1e1
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 1
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 1
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 1
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        - - 1
          - 1
        open_transactions: []
        remote_segments:
        - - 0
          - 1
          - copied
- at: A
  do:
    tiering:
      start_expiration:
        bytes: 156
  state:
    tiered storage:
      A:
        log_start: 2
        local_start: 2
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 2
        epochs:
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 1
          - copied
---
schema: 1
id: replication/tiering/tier-checked-with-deletes-before-start-moves/expiry/t5
title: 'Counterexample to: an ISR member''s log start offset has passed the deleted records, so that a consumer can start there'
protocol: replication
variant: proposal-kept
mutant: deletes-before-start-moves
holds_for: []
origin:
  counterexample:
    property: T5
    configuration: tiering/tier-checked+deletes-before-start-moves/expiry
    path: 0/0/1/1/1
rests_on: []
decisive: 15
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: B
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      delete_local: 1
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      start_expiration:
        below: 1
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      continue_expiration:
        calls: 1
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - deleting
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - deleting
- at: A
  do:
    tiering:
      read: 0
  error: OFFSET_OUT_OF_RANGE
---
schema: 1
id: replication/tiering/tier-checked-with-restart-drops-remote-range/restart/t2
title: 'Counterexample to: an ISR member''s log start offset rises only as far as retention or the operator has allowed'
protocol: replication
variant: proposal-kept
mutant: restart-drops-remote-range
holds_for: []
origin:
  counterexample:
    property: T2
    configuration: tiering/tier-checked+restart-drops-remote-range/restart
    path: 0/1/4
rests_on: []
decisive: 14
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 1
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      append:
        id: record-1e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    tiering:
      delete_local: 1
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: 1
        segments:
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: A
  do:
    stop: {}
- at: A
  do:
    start: {}
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - A
  state:
    tiered storage:
      A:
        log_start: 1
        local_start: 1
        log_end: 2
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 1
        - 2
        epochs:
        - - 0
          - 0
        - - 1
          - 2
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
---
schema: 1
id: replication/tiering/kafka-4.4-with-overlaps-stay-indexed/covered/t1
title: 'Counterexample to: each ISR member could serve every committed record from its log start offset on'
protocol: replication
variant: kafka-4.4
mutant: overlaps-stay-indexed
holds_for: []
origin:
  counterexample:
    property: T1
    configuration: tiering/kafka-4.4+overlaps-stay-indexed/covered
    path: 0/0/1/2/0/1/2/0/0/0/1/0/0/0/0/0/2/1/1/1/3
rests_on: []
decisive: 24
configure:
  brokers:
  - A
  - B
  min_isr: 1
  tiered_storage:
    enabled: true
setup: []
start: {}
steps:
- at: A
  do:
    tiering:
      lead:
        leader_epoch: 0
        isr:
        - A
        - B
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 0
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs: []
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-0e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 1
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-1e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 0
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 2
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      append:
        id: record-2e0
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 2
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 1
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      fetch: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: B
  do:
    tiering:
      roll: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments: []
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
- at: A
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 0
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copying
- at: A
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: B
  do:
    tiering:
      lead:
        leader_epoch: 1
        isr:
        - A
        - B
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: -1
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        - - 1
          - 3
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: B
  do:
    tiering:
      start_task: {}
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        - - 1
          - 3
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
- at: B
  do:
    tiering:
      start_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
        - - 0
          - 2
          - copying
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        - - 1
          - 3
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
        - - 0
          - 2
          - copying
- at: B
  do:
    tiering:
      finish_copy: {}
  state:
    tiered storage:
      A:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 1
        segments:
        - 0
        - 1
        - 2
        epochs:
        - - 0
          - 0
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
        - - 0
          - 2
          - copied
      B:
        log_start: 0
        local_start: 0
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 2
        segments:
        - 0
        - 3
        epochs:
        - - 0
          - 0
        - - 1
          - 3
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
        - - 0
          - 2
          - copied
- at: B
  do:
    tiering:
      delete_local: 3
  state:
    tiered storage:
      B:
        log_start: 0
        local_start: 3
        log_end: 3
        high_watermark: 3
        highest_remote_offset: 2
        segments:
        - 3
        epochs:
        - - 0
          - 0
        - - 1
          - 3
        open_transactions: []
        remote_segments:
        - - 0
          - 0
          - copied
        - - 1
          - 1
          - copied
        - - 0
          - 2
          - copied
- at: B
  do:
    tiering:
      read: 0
  answer:
    records:
    - - 0
      - 0
      - record-0e0
    - - 1
      - 0
      - record-1e0
    - - 2
      - 0
      - record-2e0
- at: B
  do:
    tiering:
      read: 1
  answer:
    records:
    - - 1
      - 0
      - record-1e0
- at: B
  do:
    tiering:
      read: 2
  error: OFFSET_OUT_OF_RANGE
---
schema: 0
id: replication/kip-279-with-equal-end-lags/general-f3a2b0b3/p7a
title: 'Counterexample to: in a quiescent state, every live and unfenced replica is in the ISR and has reached the leader''s log end'
protocol: replication
variant: kip-320
mutant: equal-end-lags
holds_for: []
origin:
  counterexample:
    property: P7a
    configuration: replication/2.1.0/general:shrinks=1:rule.request_epoch=none:rule.kafka_7152=present
    path: 0/0/0/1/1/1/0/0
rests_on:
- KAFKA-7152 in Kafka 2.0.1
decisive: 7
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
- replicate:
    from: A
    to:
    - B
start:
  A:
    role: leader
    leader_epoch: 0
    log: []
    high_watermark: 0
    isr:
    - A
    - B
    remote:
      B: 0
    epochs:
    - - 0
      - 0
    partition_epoch: 0
    failed: false
  B:
    role: follower
    leader_epoch: 0
    log: []
    high_watermark: 0
    epochs: []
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
    shrink_isr: {}
  sends:
    a1:
      to: controller
      alter_partition:
        leader_epoch: 0
        partition_epoch: 0
        isr:
          A: 1
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: 0
      pending_isr:
      - A
      epochs:
      - - 0
        - 0
      partition_epoch: 0
      failed: false
- at: controller
  do:
    deliver: a1
  answer:
    appended:
    - leader: A
      leader_epoch: 0
      isr:
      - A
      partition_epoch: 1
  sends:
    a2:
      to: A
      alter_partition_reply:
        leader: A
        leader_epoch: 0
        isr:
        - A
        partition_epoch: 1
  state:
    controller:
      leader: A
      leader_epoch: 0
      partition_epoch: 1
      isr:
      - A
- at: A
  do:
    metadata:
    - leader: A
      leader_epoch: 0
      isr:
      - A
      partition_epoch: 1
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr:
      - A
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 1
      failed: false
- at: B
  do:
    metadata:
    - leader: A
      leader_epoch: 0
      isr:
      - A
      partition_epoch: 1
  state:
    B:
      role: follower
      leader_epoch: 0
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 1
      failed: false
- at: B
  do:
    poll: {}
  sends:
    f1:
      to: A
      fetch:
        offset: 0
        last_fetched_epoch: -1
        current_leader_epoch: -1
  state:
    B:
      role: follower
      leader_epoch: 0
      log: []
      high_watermark: 0
      epochs: []
      partition_epoch: 1
      failed: false
- at: A
  do:
    deliver: f1
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr:
      - A
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 1
      failed: false
- at: A
  do:
    deliver: a2
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr:
      - A
      remote:
        B: 0
      epochs:
      - - 0
        - 0
      partition_epoch: 1
      failed: false
---
schema: 1
id: replication/gaps/kafka-4.4/crash/g1
title: 'Counterexample to: each ISR member has each key''s latest committed value, unless DeleteRecords or retention has removed it'
protocol: replication
variant: kafka-4.4
holds_for:
- kafka-4.0
- kafka-4.4
- remote-state-forgotten
- future-replica-marked
- future-replica-asks-once
- batch-base-after-cut
- remote-state-renewed
origin:
  counterexample:
    property: G1
    configuration: gaps/kafka-4.4/crash
    path: 0/0/2/0/1/1/2/0
rests_on: []
decisive: 10
configure:
  brokers:
  - A
  - B
  min_isr: 1
setup: []
start: {}
steps:
- at: A
  do:
    gaps:
      lead:
        leader_epoch: 0
        partition_epoch: 0
        isr:
        - A
        - B
  state:
    A:
      role: leader
      leader_epoch: 0
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: -1
      epochs:
      - - 0
        - 0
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
- at: A
  do:
    gaps:
      append:
        records:
        - - x
          - x0e0
  state:
    A:
      role: leader
      leader_epoch: 0
      log:
      - - 0
        - 0
        - x0e0
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        B: -1
      epochs:
      - - 0
        - 0
      log_end: 1
      log_start: 0
      failed: false
- at: B
  do:
    gaps:
      lead:
        leader_epoch: 1
        partition_epoch: 1
        isr:
        - A
        - B
  state:
    A:
      role: follower
      leader_epoch: 1
      log:
      - - 0
        - 0
        - x0e0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      log_end: 1
      log_start: 0
      failed: false
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        A: -1
      epochs:
      - - 1
        - 0
      log_end: 0
      log_start: 0
      failed: false
- at: B
  do:
    gaps:
      append:
        records:
        - - x
          - x0e1
  state:
    B:
      role: leader
      leader_epoch: 1
      log:
      - - 0
        - 1
        - x0e1
      high_watermark: 0
      isr:
      - A
      - B
      remote:
        A: -1
      epochs:
      - - 1
        - 0
      log_end: 1
      log_start: 0
      failed: false
- at: B
  do:
    gaps:
      lead:
        leader_epoch: 1
        partition_epoch: 2
        isr:
        - B
  state:
    A:
      role: follower
      leader_epoch: 1
      log:
      - - 0
        - 0
        - x0e0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      log_end: 1
      log_start: 0
      failed: false
    B:
      role: leader
      leader_epoch: 1
      log:
      - - 0
        - 1
        - x0e1
      high_watermark: 1
      isr:
      - B
      remote:
        A: -1
      epochs:
      - - 1
        - 0
      log_end: 1
      log_start: 0
      failed: false
- at: B
  do:
    delete_records: 1
  state:
    B:
      role: leader
      leader_epoch: 1
      log: []
      high_watermark: 1
      isr:
      - B
      remote:
        A: -1
      epochs:
      - - 1
        - 1
      log_end: 1
      log_start: 1
      failed: false
- at: B
  do:
    crash: {}
- at: B
  do:
    start: {}
- at: B
  do:
    gaps:
      lead:
        leader_epoch: 2
        partition_epoch: 3
        isr:
        - B
  state:
    A:
      role: follower
      leader_epoch: 2
      log:
      - - 0
        - 0
        - x0e0
      high_watermark: 0
      epochs:
      - - 0
        - 0
      log_end: 1
      log_start: 0
      failed: false
    B:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 1
        - x0e1
      high_watermark: 1
      isr:
      - B
      remote:
        A: -1
      epochs:
      - - 2
        - 1
      log_end: 1
      log_start: 0
      failed: false
- at: A
  do:
    gaps:
      fetch: {}
  state:
    A:
      role: follower
      leader_epoch: 2
      log:
      - - 0
        - 0
        - x0e0
      high_watermark: 1
      epochs:
      - - 0
        - 0
      log_end: 1
      log_start: 0
      failed: false
    B:
      role: leader
      leader_epoch: 2
      log:
      - - 0
        - 1
        - x0e1
      high_watermark: 1
      isr:
      - A
      - B
      remote:
        A: 1
      epochs:
      - - 2
        - 1
      log_end: 1
      log_start: 0
      failed: false
