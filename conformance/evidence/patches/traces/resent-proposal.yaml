schema: 1
id: replication/fixed/resent-proposal
title: 'With the fix: the controller rejects a late copy of a proposal that it has rejected before'
protocol: replication
variant: proposal-kept
holds_for: [proposal-kept]
origin: {written: {source: docs/findings/resent-proposal.md}}
rests_on: [KIP-497, KIP-841]
decisive: 7
configure: {brokers: [A, B], min_isr: 1}
setup:
- {at: A, do: {metadata: [{leader: A, leader_epoch: 0, isr: [A]}]}}
start: {controller: {leader: A, leader_epoch: 0, partition_epoch: 0, isr: [A]}}
steps:
- at: B
  do: {metadata: [{leader: A, leader_epoch: 0, isr: [A], partition_epoch: 0}]}
  sends: {f1: {to: A, fetch: {offset: 0, last_fetched_epoch: -1, current_leader_epoch: 0}}}
- at: A
  do: {deliver: f1}
  sends: {a1: {to: controller, alter_partition: {leader_epoch: 0, partition_epoch: 0, isr: {A: 1, B: 1}}}}
- at: A
  do: {fail: a1}
  sends: {a2: {to: controller, alter_partition: {leader_epoch: 0, partition_epoch: 0, isr: {A: 1, B: 1}}}}
- at: controller
  do: {fence: B}
  answer: {appended: [{broker: B, broker_epoch: 1, fenced: true}]}
- at: controller
  do: {deliver: a2}
  answer: {appended: [{leader: A, leader_epoch: 0, isr: [A], partition_epoch: 1}]}
  sends: {a3: {to: A, alter_partition_reply: {error: INELIGIBLE_REPLICA}}}
  note: The reference passes this step with `--variant proposal-kept:rule.rejection_raises_epoch=true`.
- at: controller
  do: {unfence: B}
  answer: {appended: [{broker: B, broker_epoch: 1}]}
- at: controller
  do: {deliver: a1}
  answer: {appended: []}
  sends: {a4: {to: A, alter_partition_reply: {error: INVALID_UPDATE_VERSION}}}
  state: {controller: {leader: A, leader_epoch: 0, partition_epoch: 1, isr: [A]}}
