schema: 1
id: replication/tiering/kafka-4.4/late-upload/t1
title: 'Counterexample to: each ISR member could serve every committed record from its log start offset on'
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
    property: T1
    configuration: tiering/kafka-4.4/late-upload
    path: 0/0/1/2/0/0/0/1/0/0/1/1/1/1/2/2
rests_on: []
decisive: 18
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
      commit_metadata: 0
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
          - copied
        - - 0
          - 1
          - copied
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
          - copied
        - - 0
          - 1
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
- at: B
  do:
    tiering:
      read: 1
  error: OFFSET_OUT_OF_RANGE
