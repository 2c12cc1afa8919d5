schema: 1
id: replication/fixed/stale-future-replica
title: 'With the fix: a move between log directories keeps the acknowledged record'
protocol: replication
variant: proposal-kept
holds_for: [proposal-kept]
origin: {written: {source: docs/findings/stale-future-replica.md}}
rests_on: [KIP-595, ReplicaFetcherThread#truncate]
decisive: 22
configure: {brokers: [A, B], min_isr: 2}
setup:
- {at: [A, B], do: {metadata: [{leader: B, leader_epoch: 0, isr: [A, B]}]}}
- {at: B, do: {produce: {id: s0, records: [r0], acks: all}}}
- {replicate: {from: B, to: [A]}}
start: {B: {role: leader, leader_epoch: 0, log: [[0, 0, r0]], high_watermark: 1, isr: [A, B], remote: {A: 1}, epochs: [[0, 0]], partition_epoch: 0, failed: false}}
steps:
- at: B
  do: {alter_log_dirs: {}}
- at: controller
  do: {elect: {kind: chosen, leader: A}}
  answer: {appended: [{leader: A, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
- at: A
  do: {metadata: [{leader: A, leader_epoch: 1, isr: [A, B], partition_epoch: 1}]}
- at: A
  do: {produce: {id: w1, records: [r1], acks: all}}
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
- at: B
  do: {metadata: [{leader: A, leader_epoch: 1, isr: [A, B], partition_epoch: 1}, {leader: B, leader_epoch: 2, isr: [A, B], partition_epoch: 2}]}
  note: B skips an epoch. Its state is not compared here, because the fix for lost-ack changes it.
- at: B
  do: {produce: {id: w2, records: [r2], acks: all}}
- at: B
  do: {produce: {id: w3, records: [r3], acks: all}}
- at: controller
  do: {elect: {kind: chosen, leader: A}}
  answer: {appended: [{leader: A, leader_epoch: 3, isr: [A, B], partition_epoch: 3}]}
- at: A
  do: {metadata: [{leader: B, leader_epoch: 2, isr: [A, B], partition_epoch: 2}, {leader: A, leader_epoch: 3, isr: [A, B], partition_epoch: 3}]}
- at: B
  do: {metadata: [{leader: A, leader_epoch: 3, isr: [A, B], partition_epoch: 3}]}
  sends: {f1: {to: A, fetch: {offset: 3, last_fetched_epoch: 2, current_leader_epoch: 3}}}
  completes: {w2: {error: NOT_LEADER_OR_FOLLOWER}, w3: {error: NOT_LEADER_OR_FOLLOWER}}
- at: A
  do: {deliver: f1}
  sends: {f2: {to: B, fetch_reply: {diverging: {epoch: 1, end_offset: 2}, high_watermark: 1}}}
- at: B
  do: {copy: {}}
- at: B
  do: {copy: {}}
- at: B
  do: {copy: {}}
  state: {B: {role: follower, leader_epoch: 3, log: [[0, 0, r0], [1, 2, r2], [2, 2, r3]], high_watermark: 1, epochs: [[0, 0], [2, 1]], partition_epoch: 3, failed: false, future: {log: [[0, 0, r0], [1, 2, r2]], high_watermark: 1}}}
- at: B
  do: {deliver: f2}
  sends: {f3: {to: A, fetch: {offset: 1, last_fetched_epoch: 0, current_leader_epoch: 3}}}
- at: A
  do: {deliver: f3}
  sends: {f4: {to: B, fetch_reply: {records: [[1, 1, r1]], high_watermark: 1}}}
- at: B
  do: {deliver: f4}
  sends: {f5: {to: A, fetch: {offset: 2, last_fetched_epoch: 1, current_leader_epoch: 3}}}
  state: {B: {role: follower, leader_epoch: 3, log: [[0, 0, r0], [1, 1, r1]], high_watermark: 1, epochs: [[0, 0], [1, 1]], partition_epoch: 3, failed: false, future: {log: [[0, 0, r0], [1, 2, r2]], high_watermark: 1}}}
- at: A
  do: {deliver: f5}
  completes: {w1: {offset: 1}}
- at: B
  do: {copy: {}}
  state: {B: {role: follower, leader_epoch: 3, log: [[0, 0, r0], [1, 1, r1]], high_watermark: 1, epochs: [[0, 0], [1, 1]], partition_epoch: 3, failed: false, future: {log: [[0, 0, r0]], high_watermark: 1}}}
  note: The future replica truncates r2 instead of replacing the current log.
- at: controller
  do: {elect: {kind: chosen, leader: B}}
  answer: {appended: [{leader: B, leader_epoch: 4, isr: [A, B], partition_epoch: 4}]}
- at: B
  do: {metadata: [{leader: B, leader_epoch: 4, isr: [A, B], partition_epoch: 4}]}
  state: {B: {role: leader, leader_epoch: 4, log: [[0, 0, r0], [1, 1, r1]], high_watermark: 1, isr: [A, B], remote: {A: -1}, epochs: [[0, 0], [1, 1], [4, 2]], partition_epoch: 4, failed: false, future: {log: [[0, 0, r0]], high_watermark: 1}}}
