schema: 0
id: fencing/late-commit-without-fencing
title: Without a fence the previous owner's late commit is accepted, though the partition is another's by now
protocol: fencing
variant: no-fencing
holds_for:
- no-fencing
origin:
  counterexample:
    property: S3
    configuration: fencing/no-fencing/two-members-two-targets
    path: 0/0/1/2/3/3/0/0/3/2/0/2
twin: fencing/late-commit-without-fencing-refused
rests_on:
- KIP-1251
decisive: 5
configure:
  topics:
    t: 2
setup:
- target:
    a:
    - t-0
    - t-1
    b: []
- heartbeat:
    member: b
    epoch: 0
    owned: []
- heartbeat:
    member: a
    epoch: 0
    owned: []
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
  b:
    epoch: 2
    state: stable
    assigned: {}
    pending_revocation: {}
  offsets: {}
  staged: {}
steps:
- do:
    target:
      a:
      - t-1
      b:
      - t-0
  refuse:
  - do:
      heartbeat:
        member: a
        epoch: 3
        owned: null
    error: FENCED_MEMBER_EPOCH
  - do:
      heartbeat:
        member: a
        epoch: 1
        owned: null
    error: FENCED_MEMBER_EPOCH
  - do:
      fetch:
        member: a
        epoch: 1
        partitions:
        - t-0
        require_stable: false
    error: STALE_MEMBER_EPOCH
  - do:
      heartbeat:
        member: b
        epoch: 1
        owned: null
    error: FENCED_MEMBER_EPOCH
- do:
    heartbeat:
      member: a
      epoch: 2
      owned: null
  answer:
    epoch: 2
    assigned:
    - t-1
  state:
    group:
      epoch: 3
      assignment_epoch: 3
      state: reconciling
    a:
      epoch: 2
      state: unrevoked
      assigned:
        t-1: 2
      pending_revocation:
        t-0: 2
  refuse:
  - do:
      heartbeat:
        member: b
        epoch: 1
        owned:
        - t-0
    error: FENCED_MEMBER_EPOCH
  - do:
      heartbeat:
        member: z
        epoch: 1
        owned: null
    error: UNKNOWN_MEMBER_ID
  - do:
      commit:
        member: z
        epoch: 1
        offsets:
          t-0: 7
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
    heartbeat:
      member: a
      epoch: 2
      owned:
      - t-1
  answer:
    epoch: 3
    assigned: null
  state:
    a:
      epoch: 3
      state: stable
      assigned:
        t-1: 2
      pending_revocation: {}
  refuse:
  - do:
      leave:
        member: z
        epoch: -1
    error: UNKNOWN_MEMBER_ID
- do:
    heartbeat:
      member: b
      epoch: 2
      owned: null
  answer:
    epoch: 3
    assigned:
    - t-0
  state:
    group:
      epoch: 3
      assignment_epoch: 3
      state: stable
    b:
      epoch: 3
      state: stable
      assigned:
        t-0: 3
      pending_revocation: {}
- do:
    commit:
      member: a
      epoch: 2
      offsets:
        t-0: 10
  answer:
    committed:
    - t-0
  state:
    offsets:
      t-0: 10
