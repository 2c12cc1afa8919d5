schema: 1
id: fencing/findings/late-commit-after-smaller-subscription
title: A member's late commit for a topic that it unsubscribed from overwrites the new owner's offset
protocol: fencing
variant: kafka-4.4
holds_for: [kafka-4.3, kafka-4.4]
origin:
  written: {source: docs/protocols/fencing.md 2.5 STRIP}
rests_on: [KIP-848, KAFKA-19431, CurrentAssignmentBuilder#updateCurrentAssignment]
decisive: 7
configure:
  topics: {t: 1, u: 1}
  assignment_interval_ms: 1000
setup:
- target:
    a: [t-0, u-0]
- heartbeat:
    member: a
    epoch: 0
    owned: []
    topics: [t, u]
start:
  a:
    epoch: 1
    state: stable
    assigned: {t-0: 1, u-0: 1}
    pending_revocation: {}
steps:
- do:
    heartbeat:
      member: a
      epoch: 1
      owned: [t-0, u-0]
      topics: [u]
      rebalance_timeout_ms: 300000
  answer:
    epoch: 1
    assigned: [u-0]
  state:
    group: {epoch: 2, assignment_epoch: 1, state: assigning}
    a:
      epoch: 1
      state: unrevoked
      assigned: {u-0: 1}
      pending_revocation: {t-0: 1}
- do:
    heartbeat:
      member: a
      epoch: 1
      owned: [u-0]
      topics: [u]
      rebalance_timeout_ms: 300000
  answer:
    epoch: 1
    assigned: [u-0]
  state:
    a:
      epoch: 1
      state: stable
      assigned: {u-0: 1}
      pending_revocation: {}
- do:
    expire: {timer: assignment_interval}
- do:
    target:
      a: [u-0]
      b: [t-0]
- do:
    heartbeat:
      member: b
      epoch: 0
      owned: []
  answer:
    epoch: 3
    assigned: [t-0]
  state:
    b:
      epoch: 3
      state: stable
      assigned: {t-0: 3}
      pending_revocation: {}
- do:
    commit:
      member: b
      epoch: 3
      offsets: {t-0: 100}
  answer:
    committed: [t-0]
- do:
    commit:
      member: a
      epoch: 1
      offsets: {t-0: 50}
  answer:
    committed: [t-0]
  state:
    offsets: {t-0: 50}
