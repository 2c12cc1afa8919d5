# The story: append: A; append: {broker: A, kind: transactional}; end_transaction: A; append: A; elect: B; append: B; elect: A; elect: B; elect: A; append: A
schema: 2
id: consumer/stories/seed-0
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=4:follows=7,7,0:appends=4,1,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/2/2/4/0/0/2/3/2/4/0/0/2/3/2/3/0/0/2/2/2/3/0/0/0/2/1/1/3/0/0/0/2/2/2/0/0/0/2/1/1/3/0/0/0/0/1/1/2/0/0/0/0/1/1/2/0/0/0/1/1/2/0/0/1
rests_on: []
decisive: 67
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 -> offset 0
- at: A
  do: {append: {records: [r0-0]}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0, high watermark 1 -> records 0:r0-0/e0
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. A: append of r0-1 in a transaction of p -> offset 1
- at: A
  do: {append: {records: [r0-1], producer: p}}
  answer: {offset: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 12. B: follows in epoch 0: truncates to 1, then appends 1:r0-1/e0 of p, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [[1, 0, r0-1, p]], epochs: [[0, 0]], high_watermark: 1}}
  state:
    B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1, p]], high_watermark: 1, epochs: [[0, 0]]}
# 13. A: the high watermark moves to 2
- at: A
  do: {high_watermark: 2}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1, p]], high_watermark: 2, epochs: [[0, 0]]}}
# 14. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [[1, 0, r0-1, p]], high_watermark: 2}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1, p]], high_watermark: 2, epochs: [[0, 0]]}}
# 15. consumer receives from A: fetch reply: records 1:r0-1/e0 of p, high watermark 2 -> records 1:r0-1/e0 of p
- at: consumer
  do: {deliver: f4}
  answer: {records: [[1, 0, r0-1, p]]}
  sends: {f5: {to: A, fetch: {offset: 2, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 16. B: follows in epoch 0: truncates to 2, then appends none, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [], epochs: [[0, 0]], high_watermark: 2}}
  state:
    B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1, p]], high_watermark: 2, epochs: [[0, 0]]}
# 17. A: commit of p's transaction -> offset 2
- at: A
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 2}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p]]
      high_watermark: 2
      epochs: [[0, 0]]
# 18. B: follows in epoch 0: truncates to 2, then appends 2:commit/e0 of p, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [[2, 0, commit, p]], epochs: [[0, 0]], high_watermark: 2}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p]]
      high_watermark: 2
      epochs: [[0, 0]]
# 19. A: the high watermark moves to 3
- at: A
  do: {high_watermark: 3}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p]]
      high_watermark: 3
      epochs: [[0, 0]]
# 20. A receives from consumer: fetch at 2, leader epoch 0
- at: A
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [[2, 0, commit, p]], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p]]
      high_watermark: 3
      epochs: [[0, 0]]
# 21. consumer receives from A: fetch reply: records 2:commit/e0 of p, high watermark 3
- at: consumer
  do: {deliver: f6}
  sends: {f7: {to: A, fetch: {offset: 3, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 22. B: follows in epoch 0: truncates to 3, then appends none, epochs {e0 from 0}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 3, records: [], epochs: [[0, 0]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p]]
      high_watermark: 3
      epochs: [[0, 0]]
# 23. A: append of r0-3 -> offset 3
- at: A
  do: {append: {records: [r0-3]}}
  answer: {offset: 3}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 3
      epochs: [[0, 0]]
# 24. B: follows in epoch 0: truncates to 3, then appends 3:r0-3/e0, epochs {e0 from 0}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 3, records: [[3, 0, r0-3]], epochs: [[0, 0]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 3
      epochs: [[0, 0]]
# 25. A: the high watermark moves to 4
- at: A
  do: {high_watermark: 4}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 26. A receives from consumer: fetch at 3, leader epoch 0
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [[3, 0, r0-3]], high_watermark: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 27. consumer receives from A: fetch reply: records 3:r0-3/e0, high watermark 4 -> records 3:r0-3/e0
- at: consumer
  do: {deliver: f8}
  answer: {records: [[3, 0, r0-3]]}
  sends: {f9: {to: A, fetch: {offset: 4, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 28. A receives from consumer: fetch at 4, leader epoch 0
- at: A
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [], high_watermark: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 29. B: follows in epoch 0: truncates to 4, then appends none, epochs {e0 from 0}, high watermark 4
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 4, records: [], epochs: [[0, 0]], high_watermark: 4}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 30. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 4]]
# 31. A: follows in epoch 1: truncates to 4, then appends none, epochs {e0 from 0, e1 from 4}, high watermark 4
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 4, records: [], epochs: [[0, 0], [1, 4]], high_watermark: 4}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 4]]
# 32. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 4, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 33. consumer receives from A: fetch reply: records none, high watermark 4
- at: consumer
  do: {deliver: f10}
  state: {consumer: {fetch_state: await_validation, offset: 4, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 34. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 4}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 4]]
# 35. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 4
- at: consumer
  do: {deliver: v2}
  sends: {f11: {to: B, fetch: {offset: 4, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 36. B: append of r1-4 -> offset 4
- at: B
  do: {append: {records: [r1-4]}}
  answer: {offset: 4}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 4
      epochs: [[0, 0], [1, 4]]
# 37. A: follows in epoch 1: truncates to 4, then appends 4:r1-4/e1, epochs {e0 from 0, e1 from 4}, high watermark 4
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 4, records: [[4, 1, r1-4]], epochs: [[0, 0], [1, 4]], high_watermark: 4}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 4
      epochs: [[0, 0], [1, 4]]
# 38. B: the high watermark moves to 5
- at: B
  do: {high_watermark: 5}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4]]
# 39. B receives from consumer: fetch at 4, leader epoch 1
- at: B
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[4, 1, r1-4]], high_watermark: 5}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4]]
# 40. consumer receives from B: fetch reply: records 4:r1-4/e1, high watermark 5 -> records 4:r1-4/e1
- at: consumer
  do: {deliver: f12}
  answer: {records: [[4, 1, r1-4]]}
  sends: {f13: {to: B, fetch: {offset: 5, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 41. B receives from consumer: fetch at 5, leader epoch 1
- at: B
  do: {deliver: f13}
  sends: {f14: {to: consumer, fetch_reply: {records: [], high_watermark: 5}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4]]
# 42. A: follows in epoch 1: truncates to 5, then appends none, epochs {e0 from 0, e1 from 4}, high watermark 5
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 5, records: [], epochs: [[0, 0], [1, 4]], high_watermark: 5}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4]]
# 43. A: becomes leader in epoch 2
- at: A
  do: {lead: {leader_epoch: 2}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [2, 5]]
# 44. B: follows in epoch 2: truncates to 5, then appends none, epochs {e0 from 0, e1 from 4, e2 from 5}, high watermark 5
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 5, records: [], epochs: [[0, 0], [1, 4], [2, 5]], high_watermark: 5}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [2, 5]]
# 45. consumer: metadata: A leads epoch 2
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 2}}
  sends: {v3: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 46. consumer receives from B: fetch reply: records none, high watermark 5
- at: consumer
  do: {deliver: f14}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 47. A receives from consumer: OffsetForLeaderEpoch: epoch 1, leader epoch 2
- at: A
  do: {deliver: v3}
  sends: {v4: {to: consumer, offset_for_leader_epoch_reply: {epoch: 1, end_offset: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [2, 5]]
# 48. consumer receives from A: OffsetForLeaderEpoch reply: epoch 1 ends at 5
- at: consumer
  do: {deliver: v4}
  sends: {f15: {to: A, fetch: {offset: 5, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 49. A receives from consumer: fetch at 5, leader epoch 2
- at: A
  do: {deliver: f15}
  sends: {f16: {to: consumer, fetch_reply: {records: [], high_watermark: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [2, 5]]
# 50. B: becomes leader in epoch 3
- at: B
  do: {lead: {leader_epoch: 3}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [3, 5]]
# 51. A: follows in epoch 3: truncates to 5, then appends none, epochs {e0 from 0, e1 from 4, e3 from 5}, high watermark 5
- at: A
  do: {follow: {leader_epoch: 3, truncate_to: 5, records: [], epochs: [[0, 0], [1, 4], [3, 5]], high_watermark: 5}}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [3, 5]]
# 52. consumer: metadata: B leads epoch 3
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 3}}
  sends: {v5: {to: B, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 1, leader: B, leader_epoch: 3}}
# 53. consumer receives from A: fetch reply: records none, high watermark 5
- at: consumer
  do: {deliver: f16}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 1, leader: B, leader_epoch: 3}}
# 54. B receives from consumer: OffsetForLeaderEpoch: epoch 1, leader epoch 3
- at: B
  do: {deliver: v5}
  sends: {v6: {to: consumer, offset_for_leader_epoch_reply: {epoch: 1, end_offset: 5}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [3, 5]]
# 55. consumer receives from B: OffsetForLeaderEpoch reply: epoch 1 ends at 5
- at: consumer
  do: {deliver: v6}
  sends: {f17: {to: B, fetch: {offset: 5, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 1, leader: B, leader_epoch: 3}}
# 56. B receives from consumer: fetch at 5, leader epoch 3
- at: B
  do: {deliver: f17}
  sends: {f18: {to: consumer, fetch_reply: {records: [], high_watermark: 5}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [3, 5]]
# 57. A: becomes leader in epoch 4
- at: A
  do: {lead: {leader_epoch: 4}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [4, 5]]
# 58. B: follows in epoch 4: truncates to 5, then appends none, epochs {e0 from 0, e1 from 4, e4 from 5}, high watermark 5
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 5, records: [], epochs: [[0, 0], [1, 4], [4, 5]], high_watermark: 5}}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [4, 5]]
# 59. consumer: metadata: A leads epoch 4
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 4}}
  sends: {v7: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 1, leader: A, leader_epoch: 4}}
# 60. consumer receives from B: fetch reply: records none, high watermark 5
- at: consumer
  do: {deliver: f18}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 1, leader: A, leader_epoch: 4}}
# 61. A receives from consumer: OffsetForLeaderEpoch: epoch 1, leader epoch 4
- at: A
  do: {deliver: v7}
  sends: {v8: {to: consumer, offset_for_leader_epoch_reply: {epoch: 1, end_offset: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [4, 5]]
# 62. consumer receives from A: OffsetForLeaderEpoch reply: epoch 1 ends at 5
- at: consumer
  do: {deliver: v8}
  sends: {f19: {to: A, fetch: {offset: 5, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 1, leader: A, leader_epoch: 4}}
# 63. A: append of r4-5 -> offset 5
- at: A
  do: {append: {records: [r4-5]}}
  answer: {offset: 5}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4], [5, 4, r4-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [4, 5]]
# 64. B: follows in epoch 4: truncates to 5, then appends 5:r4-5/e4, epochs {e0 from 0, e1 from 4, e4 from 5}, high watermark 5
- at: B
  do:
    follow:
      leader_epoch: 4
      truncate_to: 5
      records: [[5, 4, r4-5]]
      epochs: [[0, 0], [1, 4], [4, 5]]
      high_watermark: 5
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4], [5, 4, r4-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 4], [4, 5]]
# 65. A: the high watermark moves to 6
- at: A
  do: {high_watermark: 6}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4], [5, 4, r4-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 4], [4, 5]]
# 66. A receives from consumer: fetch at 5, leader epoch 4
- at: A
  do: {deliver: f19}
  sends: {f20: {to: consumer, fetch_reply: {records: [[5, 4, r4-5]], high_watermark: 6}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4], [5, 4, r4-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 4], [4, 5]]
# 67. consumer receives from A: fetch reply: records 5:r4-5/e4, high watermark 6 -> records 5:r4-5/e4
- at: consumer
  do: {deliver: f20}
  answer: {records: [[5, 4, r4-5]]}
  sends: {f21: {to: A, fetch: {offset: 6, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 4, leader: A, leader_epoch: 4}}
# 68. B: follows in epoch 4: truncates to 6, then appends none, epochs {e0 from 0, e1 from 4, e4 from 5}, high watermark 6
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 6, records: [], epochs: [[0, 0], [1, 4], [4, 5]], high_watermark: 6}}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, commit, p], [3, 0, r0-3], [4, 1, r1-4], [5, 4, r4-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 4], [4, 5]]
---
# The story: append: {broker: A, kind: transactional}; elect: B; append: B; end_transaction: B; elect: A; append: A
schema: 2
id: consumer/stories/seed-1
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=2:follows=7,7,0:appends=2,1,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/3/2/4/0/0/0/2/1/1/4/0/0/0/2/2/3/0/0/2/2/2/2/0/0/0/2/1/1/2/0/0/0/1/1/2/0/0/1
rests_on: []
decisive: 41
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 in a transaction of p -> offset 0
- at: A
  do: {append: {records: [r0-0], producer: p}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0 of p, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0, p]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0, p]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0 of p, high watermark 1 -> records 0:r0-0/e0 of p
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0, p]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 12. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 13. A: follows in epoch 1: truncates to 1, then appends none, epochs {e0 from 0, e1 from 1}, high watermark 1
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 1, records: [], epochs: [[0, 0], [1, 1]], high_watermark: 1}}
  state: {A: {role: follower, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 14. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 15. consumer receives from A: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f4}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 16. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 17. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v2}
  sends: {f5: {to: B, fetch: {offset: 1, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 18. B: append of r1-1 -> offset 1
- at: B
  do: {append: {records: [r1-1]}}
  answer: {offset: 1}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1]]
      high_watermark: 1
      epochs: [[0, 0], [1, 1]]
# 19. A: follows in epoch 1: truncates to 1, then appends 1:r1-1/e1, epochs {e0 from 0, e1 from 1}, high watermark 1
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 1, records: [[1, 1, r1-1]], epochs: [[0, 0], [1, 1]], high_watermark: 1}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1]]
      high_watermark: 1
      epochs: [[0, 0], [1, 1]]
# 20. B: the high watermark moves to 2
- at: B
  do: {high_watermark: 2}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 21. B receives from consumer: fetch at 1, leader epoch 1
- at: B
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [[1, 1, r1-1]], high_watermark: 2}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 22. consumer receives from B: fetch reply: records 1:r1-1/e1, high watermark 2 -> records 1:r1-1/e1
- at: consumer
  do: {deliver: f6}
  answer: {records: [[1, 1, r1-1]]}
  sends: {f7: {to: B, fetch: {offset: 2, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 23. A: follows in epoch 1: truncates to 2, then appends none, epochs {e0 from 0, e1 from 1}, high watermark 2
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 2, records: [], epochs: [[0, 0], [1, 1]], high_watermark: 2}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 24. B: commit of p's transaction -> offset 2
- at: B
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 2}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 25. A: follows in epoch 1: truncates to 2, then appends 2:commit/e1 of p, epochs {e0 from 0, e1 from 1}, high watermark 2
- at: A
  do:
    follow: {leader_epoch: 1, truncate_to: 2, records: [[2, 1, commit, p]], epochs: [[0, 0], [1, 1]], high_watermark: 2}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 26. B: the high watermark moves to 3
- at: B
  do: {high_watermark: 3}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1]]
# 27. B receives from consumer: fetch at 2, leader epoch 1
- at: B
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [[2, 1, commit, p]], high_watermark: 3}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1]]
# 28. consumer receives from B: fetch reply: records 2:commit/e1 of p, high watermark 3
- at: consumer
  do: {deliver: f8}
  sends: {f9: {to: B, fetch: {offset: 3, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 29. B receives from consumer: fetch at 3, leader epoch 1
- at: B
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [], high_watermark: 3}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1]]
# 30. A: follows in epoch 1: truncates to 3, then appends none, epochs {e0 from 0, e1 from 1}, high watermark 3
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 3, records: [], epochs: [[0, 0], [1, 1]], high_watermark: 3}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1]]
# 31. A: becomes leader in epoch 2
- at: A
  do: {lead: {leader_epoch: 2}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 3]]
# 32. B: follows in epoch 2: truncates to 3, then appends none, epochs {e0 from 0, e1 from 1, e2 from 3}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 3, records: [], epochs: [[0, 0], [1, 1], [2, 3]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 3]]
# 33. consumer: metadata: A leads epoch 2
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 2}}
  sends: {v3: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 34. consumer receives from B: fetch reply: records none, high watermark 3
- at: consumer
  do: {deliver: f10}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 35. A receives from consumer: OffsetForLeaderEpoch: epoch 1, leader epoch 2
- at: A
  do: {deliver: v3}
  sends: {v4: {to: consumer, offset_for_leader_epoch_reply: {epoch: 1, end_offset: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 3]]
# 36. consumer receives from A: OffsetForLeaderEpoch reply: epoch 1 ends at 3
- at: consumer
  do: {deliver: v4}
  sends: {f11: {to: A, fetch: {offset: 3, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 37. A: append of r2-3 -> offset 3
- at: A
  do: {append: {records: [r2-3]}}
  answer: {offset: 3}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p], [3, 2, r2-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 3]]
# 38. B: follows in epoch 2: truncates to 3, then appends 3:r2-3/e2, epochs {e0 from 0, e1 from 1, e2 from 3}, high watermark 3
- at: B
  do:
    follow:
      leader_epoch: 2
      truncate_to: 3
      records: [[3, 2, r2-3]]
      epochs: [[0, 0], [1, 1], [2, 3]]
      high_watermark: 3
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p], [3, 2, r2-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 3]]
# 39. A: the high watermark moves to 4
- at: A
  do: {high_watermark: 4}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p], [3, 2, r2-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 1], [2, 3]]
# 40. A receives from consumer: fetch at 3, leader epoch 2
- at: A
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[3, 2, r2-3]], high_watermark: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p], [3, 2, r2-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 1], [2, 3]]
# 41. consumer receives from A: fetch reply: records 3:r2-3/e2, high watermark 4 -> records 3:r2-3/e2
- at: consumer
  do: {deliver: f12}
  answer: {records: [[3, 2, r2-3]]}
  sends: {f13: {to: A, fetch: {offset: 4, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 2, leader: A, leader_epoch: 2}}
# 42. B: follows in epoch 2: truncates to 4, then appends none, epochs {e0 from 0, e1 from 1, e2 from 3}, high watermark 4
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 4, records: [], epochs: [[0, 0], [1, 1], [2, 3]], high_watermark: 4}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, r1-1], [2, 1, commit, p], [3, 2, r2-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 1], [2, 3]]
---
# The story: append: {broker: A, kind: transactional}; append: A; elect: B; append: B; append: B; end_transaction: B; append: B
schema: 2
id: consumer/stories/seed-2
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=1:follows=7,7,0:appends=2,3,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/3/2/4/0/0/2/2/2/4/0/0/0/2/1/1/3/0/0/0/1/1/3/0/0/1/1/1/3/0/0/1/2/1/2/0/0/1/1/1/1/0/0/1
rests_on: []
decisive: 46
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 in a transaction of p -> offset 0
- at: A
  do: {append: {records: [r0-0], producer: p}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0 of p, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0, p]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0, p]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0 of p, high watermark 1 -> records 0:r0-0/e0 of p
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0, p]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. A: append of r0-1 -> offset 1
- at: A
  do: {append: {records: [r0-1]}}
  answer: {offset: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, r0-1]], high_watermark: 1, epochs: [[0, 0]]}}
# 12. B: follows in epoch 0: truncates to 1, then appends 1:r0-1/e0, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [[1, 0, r0-1]], epochs: [[0, 0]], high_watermark: 1}}
  state:
    B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, r0-1]], high_watermark: 1, epochs: [[0, 0]]}
# 13. A: the high watermark moves to 2
- at: A
  do: {high_watermark: 2}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}}
# 14. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [[1, 0, r0-1]], high_watermark: 2}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}}
# 15. consumer receives from A: fetch reply: records 1:r0-1/e0, high watermark 2 -> records 1:r0-1/e0
- at: consumer
  do: {deliver: f4}
  answer: {records: [[1, 0, r0-1]]}
  sends: {f5: {to: A, fetch: {offset: 2, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 16. A receives from consumer: fetch at 2, leader epoch 0
- at: A
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [], high_watermark: 2}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}}
# 17. B: follows in epoch 0: truncates to 2, then appends none, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [], epochs: [[0, 0]], high_watermark: 2}}
  state:
    B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}
# 18. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1]]
      high_watermark: 2
      epochs: [[0, 0], [1, 2]]
# 19. A: follows in epoch 1: truncates to 2, then appends none, epochs {e0 from 0, e1 from 2}, high watermark 2
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 2, records: [], epochs: [[0, 0], [1, 2]], high_watermark: 2}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1]]
      high_watermark: 2
      epochs: [[0, 0], [1, 2]]
# 20. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 2, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 21. consumer receives from A: fetch reply: records none, high watermark 2
- at: consumer
  do: {deliver: f6}
  state: {consumer: {fetch_state: await_validation, offset: 2, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 22. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 2}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1]]
      high_watermark: 2
      epochs: [[0, 0], [1, 2]]
# 23. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 2
- at: consumer
  do: {deliver: v2}
  sends: {f7: {to: B, fetch: {offset: 2, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 24. B: append of r1-2 -> offset 2
- at: B
  do: {append: {records: [r1-2]}}
  answer: {offset: 2}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2]]
      high_watermark: 2
      epochs: [[0, 0], [1, 2]]
# 25. A: follows in epoch 1: truncates to 2, then appends 2:r1-2/e1, epochs {e0 from 0, e1 from 2}, high watermark 2
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 2, records: [[2, 1, r1-2]], epochs: [[0, 0], [1, 2]], high_watermark: 2}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2]]
      high_watermark: 2
      epochs: [[0, 0], [1, 2]]
# 26. B: the high watermark moves to 3
- at: B
  do: {high_watermark: 3}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 2]]
# 27. B receives from consumer: fetch at 2, leader epoch 1
- at: B
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [[2, 1, r1-2]], high_watermark: 3}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 2]]
# 28. consumer receives from B: fetch reply: records 2:r1-2/e1, high watermark 3 -> records 2:r1-2/e1
- at: consumer
  do: {deliver: f8}
  answer: {records: [[2, 1, r1-2]]}
  sends: {f9: {to: B, fetch: {offset: 3, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 29. A: follows in epoch 1: truncates to 3, then appends none, epochs {e0 from 0, e1 from 2}, high watermark 3
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 3, records: [], epochs: [[0, 0], [1, 2]], high_watermark: 3}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 2]]
# 30. B: append of r1-3 -> offset 3
- at: B
  do: {append: {records: [r1-3]}}
  answer: {offset: 3}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 2]]
# 31. A: follows in epoch 1: truncates to 3, then appends 3:r1-3/e1, epochs {e0 from 0, e1 from 2}, high watermark 3
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 3, records: [[3, 1, r1-3]], epochs: [[0, 0], [1, 2]], high_watermark: 3}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 2]]
# 32. B: the high watermark moves to 4
- at: B
  do: {high_watermark: 4}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 2]]
# 33. B receives from consumer: fetch at 3, leader epoch 1
- at: B
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [[3, 1, r1-3]], high_watermark: 4}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 2]]
# 34. consumer receives from B: fetch reply: records 3:r1-3/e1, high watermark 4 -> records 3:r1-3/e1
- at: consumer
  do: {deliver: f10}
  answer: {records: [[3, 1, r1-3]]}
  sends: {f11: {to: B, fetch: {offset: 4, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 35. A: follows in epoch 1: truncates to 4, then appends none, epochs {e0 from 0, e1 from 2}, high watermark 4
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 4, records: [], epochs: [[0, 0], [1, 2]], high_watermark: 4}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 2]]
# 36. B: commit of p's transaction -> offset 4
- at: B
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 4}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p]]
      high_watermark: 4
      epochs: [[0, 0], [1, 2]]
# 37. A: follows in epoch 1: truncates to 4, then appends 4:commit/e1 of p, epochs {e0 from 0, e1 from 2}, high watermark 4
- at: A
  do:
    follow: {leader_epoch: 1, truncate_to: 4, records: [[4, 1, commit, p]], epochs: [[0, 0], [1, 2]], high_watermark: 4}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p]]
      high_watermark: 4
      epochs: [[0, 0], [1, 2]]
# 38. B: the high watermark moves to 5
- at: B
  do: {high_watermark: 5}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p]]
      high_watermark: 5
      epochs: [[0, 0], [1, 2]]
# 39. B receives from consumer: fetch at 4, leader epoch 1
- at: B
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[4, 1, commit, p]], high_watermark: 5}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p]]
      high_watermark: 5
      epochs: [[0, 0], [1, 2]]
# 40. consumer receives from B: fetch reply: records 4:commit/e1 of p, high watermark 5
- at: consumer
  do: {deliver: f12}
  sends: {f13: {to: B, fetch: {offset: 5, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 41. A: follows in epoch 1: truncates to 5, then appends none, epochs {e0 from 0, e1 from 2}, high watermark 5
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 5, records: [], epochs: [[0, 0], [1, 2]], high_watermark: 5}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p]]
      high_watermark: 5
      epochs: [[0, 0], [1, 2]]
# 42. B: append of r1-5 -> offset 5
- at: B
  do: {append: {records: [r1-5]}}
  answer: {offset: 5}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p], [5, 1, r1-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 2]]
# 43. A: follows in epoch 1: truncates to 5, then appends 5:r1-5/e1, epochs {e0 from 0, e1 from 2}, high watermark 5
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 5, records: [[5, 1, r1-5]], epochs: [[0, 0], [1, 2]], high_watermark: 5}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p], [5, 1, r1-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 2]]
# 44. B: the high watermark moves to 6
- at: B
  do: {high_watermark: 6}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 2]]
# 45. B receives from consumer: fetch at 5, leader epoch 1
- at: B
  do: {deliver: f13}
  sends: {f14: {to: consumer, fetch_reply: {records: [[5, 1, r1-5]], high_watermark: 6}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 2]]
# 46. consumer receives from B: fetch reply: records 5:r1-5/e1, high watermark 6 -> records 5:r1-5/e1
- at: consumer
  do: {deliver: f14}
  answer: {records: [[5, 1, r1-5]]}
  sends: {f15: {to: B, fetch: {offset: 6, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 47. A: follows in epoch 1: truncates to 6, then appends none, epochs {e0 from 0, e1 from 2}, high watermark 6
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 6, records: [], epochs: [[0, 0], [1, 2]], high_watermark: 6}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, r0-1], [2, 1, r1-2], [3, 1, r1-3], [4, 1, commit, p], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 2]]
---
# The story: append: {broker: A, kind: transactional}; end_transaction: A; append: A; append: A; append: A; elect: B; append: B; append: B
schema: 2
id: consumer/stories/seed-3
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=1:follows=7,7,0:appends=4,2,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/3/2/4/0/0/2/3/2/3/0/0/2/2/2/3/0/0/2/2/2/3/0/0/2/2/2/3/0/0/0/2/1/1/2/0/0/0/1/1/2/0/0/1/1/1/1/0/0/1
rests_on: []
decisive: 52
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 in a transaction of p -> offset 0
- at: A
  do: {append: {records: [r0-0], producer: p}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0 of p, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0, p]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0, p]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0 of p, high watermark 1 -> records 0:r0-0/e0 of p
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0, p]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. A: commit of p's transaction -> offset 1
- at: A
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 1}
  state:
    A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 1, epochs: [[0, 0]]}
# 12. B: follows in epoch 0: truncates to 1, then appends 1:commit/e0 of p, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [[1, 0, commit, p]], epochs: [[0, 0]], high_watermark: 1}}
  state:
    B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 1, epochs: [[0, 0]]}
# 13. A: the high watermark moves to 2
- at: A
  do: {high_watermark: 2}
  state:
    A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 2, epochs: [[0, 0]]}
# 14. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [[1, 0, commit, p]], high_watermark: 2}}}
  state:
    A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 2, epochs: [[0, 0]]}
# 15. consumer receives from A: fetch reply: records 1:commit/e0 of p, high watermark 2
- at: consumer
  do: {deliver: f4}
  sends: {f5: {to: A, fetch: {offset: 2, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 16. B: follows in epoch 0: truncates to 2, then appends none, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [], epochs: [[0, 0]], high_watermark: 2}}
  state:
    B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 2, epochs: [[0, 0]]}
# 17. A: append of r0-2 -> offset 2
- at: A
  do: {append: {records: [r0-2]}}
  answer: {offset: 2}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 2
      epochs: [[0, 0]]
# 18. B: follows in epoch 0: truncates to 2, then appends 2:r0-2/e0, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [[2, 0, r0-2]], epochs: [[0, 0]], high_watermark: 2}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 2
      epochs: [[0, 0]]
# 19. A: the high watermark moves to 3
- at: A
  do: {high_watermark: 3}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 20. A receives from consumer: fetch at 2, leader epoch 0
- at: A
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [[2, 0, r0-2]], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 21. consumer receives from A: fetch reply: records 2:r0-2/e0, high watermark 3 -> records 2:r0-2/e0
- at: consumer
  do: {deliver: f6}
  answer: {records: [[2, 0, r0-2]]}
  sends: {f7: {to: A, fetch: {offset: 3, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 22. B: follows in epoch 0: truncates to 3, then appends none, epochs {e0 from 0}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 3, records: [], epochs: [[0, 0]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 23. A: append of r0-3 -> offset 3
- at: A
  do: {append: {records: [r0-3]}}
  answer: {offset: 3}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 3
      epochs: [[0, 0]]
# 24. B: follows in epoch 0: truncates to 3, then appends 3:r0-3/e0, epochs {e0 from 0}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 3, records: [[3, 0, r0-3]], epochs: [[0, 0]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 3
      epochs: [[0, 0]]
# 25. A: the high watermark moves to 4
- at: A
  do: {high_watermark: 4}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 26. A receives from consumer: fetch at 3, leader epoch 0
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [[3, 0, r0-3]], high_watermark: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 27. consumer receives from A: fetch reply: records 3:r0-3/e0, high watermark 4 -> records 3:r0-3/e0
- at: consumer
  do: {deliver: f8}
  answer: {records: [[3, 0, r0-3]]}
  sends: {f9: {to: A, fetch: {offset: 4, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 28. B: follows in epoch 0: truncates to 4, then appends none, epochs {e0 from 0}, high watermark 4
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 4, records: [], epochs: [[0, 0]], high_watermark: 4}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 29. A: append of r0-4 -> offset 4
- at: A
  do: {append: {records: [r0-4]}}
  answer: {offset: 4}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 4
      epochs: [[0, 0]]
# 30. B: follows in epoch 0: truncates to 4, then appends 4:r0-4/e0, epochs {e0 from 0}, high watermark 4
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 4, records: [[4, 0, r0-4]], epochs: [[0, 0]], high_watermark: 4}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 4
      epochs: [[0, 0]]
# 31. A: the high watermark moves to 5
- at: A
  do: {high_watermark: 5}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0]]
# 32. A receives from consumer: fetch at 4, leader epoch 0
- at: A
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [[4, 0, r0-4]], high_watermark: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0]]
# 33. consumer receives from A: fetch reply: records 4:r0-4/e0, high watermark 5 -> records 4:r0-4/e0
- at: consumer
  do: {deliver: f10}
  answer: {records: [[4, 0, r0-4]]}
  sends: {f11: {to: A, fetch: {offset: 5, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 34. A receives from consumer: fetch at 5, leader epoch 0
- at: A
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [], high_watermark: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0]]
# 35. B: follows in epoch 0: truncates to 5, then appends none, epochs {e0 from 0}, high watermark 5
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 5, records: [], epochs: [[0, 0]], high_watermark: 5}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0]]
# 36. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 5]]
# 37. A: follows in epoch 1: truncates to 5, then appends none, epochs {e0 from 0, e1 from 5}, high watermark 5
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 5, records: [], epochs: [[0, 0], [1, 5]], high_watermark: 5}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 5]]
# 38. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 39. consumer receives from A: fetch reply: records none, high watermark 5
- at: consumer
  do: {deliver: f12}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 40. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 5}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 5]]
# 41. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 5
- at: consumer
  do: {deliver: v2}
  sends: {f13: {to: B, fetch: {offset: 5, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 42. B: append of r1-5 -> offset 5
- at: B
  do: {append: {records: [r1-5]}}
  answer: {offset: 5}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 5]]
# 43. A: follows in epoch 1: truncates to 5, then appends 5:r1-5/e1, epochs {e0 from 0, e1 from 5}, high watermark 5
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 5, records: [[5, 1, r1-5]], epochs: [[0, 0], [1, 5]], high_watermark: 5}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 5]]
# 44. B: the high watermark moves to 6
- at: B
  do: {high_watermark: 6}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 5]]
# 45. B receives from consumer: fetch at 5, leader epoch 1
- at: B
  do: {deliver: f13}
  sends: {f14: {to: consumer, fetch_reply: {records: [[5, 1, r1-5]], high_watermark: 6}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 5]]
# 46. consumer receives from B: fetch reply: records 5:r1-5/e1, high watermark 6 -> records 5:r1-5/e1
- at: consumer
  do: {deliver: f14}
  answer: {records: [[5, 1, r1-5]]}
  sends: {f15: {to: B, fetch: {offset: 6, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 47. A: follows in epoch 1: truncates to 6, then appends none, epochs {e0 from 0, e1 from 5}, high watermark 6
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 6, records: [], epochs: [[0, 0], [1, 5]], high_watermark: 6}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 5]]
# 48. B: append of r1-6 -> offset 6
- at: B
  do: {append: {records: [r1-6]}}
  answer: {offset: 6}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5], [6, 1, r1-6]]
      high_watermark: 6
      epochs: [[0, 0], [1, 5]]
# 49. A: follows in epoch 1: truncates to 6, then appends 6:r1-6/e1, epochs {e0 from 0, e1 from 5}, high watermark 6
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 6, records: [[6, 1, r1-6]], epochs: [[0, 0], [1, 5]], high_watermark: 6}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5], [6, 1, r1-6]]
      high_watermark: 6
      epochs: [[0, 0], [1, 5]]
# 50. B: the high watermark moves to 7
- at: B
  do: {high_watermark: 7}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5], [6, 1, r1-6]]
      high_watermark: 7
      epochs: [[0, 0], [1, 5]]
# 51. B receives from consumer: fetch at 6, leader epoch 1
- at: B
  do: {deliver: f15}
  sends: {f16: {to: consumer, fetch_reply: {records: [[6, 1, r1-6]], high_watermark: 7}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5], [6, 1, r1-6]]
      high_watermark: 7
      epochs: [[0, 0], [1, 5]]
# 52. consumer receives from B: fetch reply: records 6:r1-6/e1, high watermark 7 -> records 6:r1-6/e1
- at: consumer
  do: {deliver: f16}
  answer: {records: [[6, 1, r1-6]]}
  sends: {f17: {to: B, fetch: {offset: 7, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 7, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 53. A: follows in epoch 1: truncates to 7, then appends none, epochs {e0 from 0, e1 from 5}, high watermark 7
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 7, records: [], epochs: [[0, 0], [1, 5]], high_watermark: 7}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 1, r1-5], [6, 1, r1-6]]
      high_watermark: 7
      epochs: [[0, 0], [1, 5]]
---
# The story: append: {broker: A, kind: transactional}; elect: B; elect: A; elect: B; elect: A; end_transaction: A; append: A; append: A
schema: 2
id: consumer/stories/seed-4
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=4:follows=7,7,0:appends=3,0,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/3/2/4/0/0/0/2/1/1/3/0/0/0/0/1/1/4/0/0/0/0/1/1/3/0/0/0/0/1/1/3/0/0/0/2/1/2/0/0/1/1/1/2/0/0/1/1/1/2/0/0/1
rests_on: []
decisive: 55
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 in a transaction of p -> offset 0
- at: A
  do: {append: {records: [r0-0], producer: p}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0 of p, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0, p]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0, p]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0 of p, high watermark 1 -> records 0:r0-0/e0 of p
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0, p]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 12. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 13. A: follows in epoch 1: truncates to 1, then appends none, epochs {e0 from 0, e1 from 1}, high watermark 1
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 1, records: [], epochs: [[0, 0], [1, 1]], high_watermark: 1}}
  state: {A: {role: follower, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 14. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 15. consumer receives from A: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f4}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 16. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 17. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v2}
  sends: {f5: {to: B, fetch: {offset: 1, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 18. B receives from consumer: fetch at 1, leader epoch 1
- at: B
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 19. A: becomes leader in epoch 2
- at: A
  do: {lead: {leader_epoch: 2}}
  state: {A: {role: leader, leader_epoch: 2, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 20. B: follows in epoch 2: truncates to 1, then appends none, epochs {e0 from 0, e2 from 1}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 1, records: [], epochs: [[0, 0], [2, 1]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 2, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 21. consumer: metadata: A leads epoch 2
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 2}}
  sends: {v3: {to: A, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 22. consumer receives from B: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f6}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 23. A receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 2
- at: A
  do: {deliver: v3}
  sends: {v4: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {A: {role: leader, leader_epoch: 2, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 24. consumer receives from A: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v4}
  sends: {f7: {to: A, fetch: {offset: 1, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 25. A receives from consumer: fetch at 1, leader epoch 2
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 2, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 26. B: becomes leader in epoch 3
- at: B
  do: {lead: {leader_epoch: 3}}
  state: {B: {role: leader, leader_epoch: 3, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [3, 1]]}}
# 27. A: follows in epoch 3: truncates to 1, then appends none, epochs {e0 from 0, e3 from 1}, high watermark 1
- at: A
  do: {follow: {leader_epoch: 3, truncate_to: 1, records: [], epochs: [[0, 0], [3, 1]], high_watermark: 1}}
  state: {A: {role: follower, leader_epoch: 3, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [3, 1]]}}
# 28. consumer: metadata: B leads epoch 3
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 3}}
  sends: {v5: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 3}}
# 29. consumer receives from A: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f8}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 3}}
# 30. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 3
- at: B
  do: {deliver: v5}
  sends: {v6: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {B: {role: leader, leader_epoch: 3, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [3, 1]]}}
# 31. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v6}
  sends: {f9: {to: B, fetch: {offset: 1, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 3}}
# 32. B receives from consumer: fetch at 1, leader epoch 3
- at: B
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {B: {role: leader, leader_epoch: 3, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [3, 1]]}}
# 33. A: becomes leader in epoch 4
- at: A
  do: {lead: {leader_epoch: 4}}
  state: {A: {role: leader, leader_epoch: 4, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [4, 1]]}}
# 34. B: follows in epoch 4: truncates to 1, then appends none, epochs {e0 from 0, e4 from 1}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 1, records: [], epochs: [[0, 0], [4, 1]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 4, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [4, 1]]}}
# 35. consumer: metadata: A leads epoch 4
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 4}}
  sends: {v7: {to: A, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 4}}
# 36. consumer receives from B: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f10}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 4}}
# 37. A receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 4
- at: A
  do: {deliver: v7}
  sends: {v8: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {A: {role: leader, leader_epoch: 4, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [4, 1]]}}
# 38. consumer receives from A: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v8}
  sends: {f11: {to: A, fetch: {offset: 1, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 4}}
# 39. A: commit of p's transaction -> offset 1
- at: A
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 1}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p]]
      high_watermark: 1
      epochs: [[0, 0], [4, 1]]
# 40. B: follows in epoch 4: truncates to 1, then appends 1:commit/e4 of p, epochs {e0 from 0, e4 from 1}, high watermark 1
- at: B
  do:
    follow: {leader_epoch: 4, truncate_to: 1, records: [[1, 4, commit, p]], epochs: [[0, 0], [4, 1]], high_watermark: 1}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p]]
      high_watermark: 1
      epochs: [[0, 0], [4, 1]]
# 41. A: the high watermark moves to 2
- at: A
  do: {high_watermark: 2}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [4, 1]]
# 42. A receives from consumer: fetch at 1, leader epoch 4
- at: A
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[1, 4, commit, p]], high_watermark: 2}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [4, 1]]
# 43. consumer receives from A: fetch reply: records 1:commit/e4 of p, high watermark 2
- at: consumer
  do: {deliver: f12}
  sends: {f13: {to: A, fetch: {offset: 2, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 4, leader: A, leader_epoch: 4}}
# 44. B: follows in epoch 4: truncates to 2, then appends none, epochs {e0 from 0, e4 from 1}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 2, records: [], epochs: [[0, 0], [4, 1]], high_watermark: 2}}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [4, 1]]
# 45. A: append of r4-2 -> offset 2
- at: A
  do: {append: {records: [r4-2]}}
  answer: {offset: 2}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2]]
      high_watermark: 2
      epochs: [[0, 0], [4, 1]]
# 46. B: follows in epoch 4: truncates to 2, then appends 2:r4-2/e4, epochs {e0 from 0, e4 from 1}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 2, records: [[2, 4, r4-2]], epochs: [[0, 0], [4, 1]], high_watermark: 2}}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2]]
      high_watermark: 2
      epochs: [[0, 0], [4, 1]]
# 47. A: the high watermark moves to 3
- at: A
  do: {high_watermark: 3}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2]]
      high_watermark: 3
      epochs: [[0, 0], [4, 1]]
# 48. A receives from consumer: fetch at 2, leader epoch 4
- at: A
  do: {deliver: f13}
  sends: {f14: {to: consumer, fetch_reply: {records: [[2, 4, r4-2]], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2]]
      high_watermark: 3
      epochs: [[0, 0], [4, 1]]
# 49. consumer receives from A: fetch reply: records 2:r4-2/e4, high watermark 3 -> records 2:r4-2/e4
- at: consumer
  do: {deliver: f14}
  answer: {records: [[2, 4, r4-2]]}
  sends: {f15: {to: A, fetch: {offset: 3, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 4, leader: A, leader_epoch: 4}}
# 50. B: follows in epoch 4: truncates to 3, then appends none, epochs {e0 from 0, e4 from 1}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 3, records: [], epochs: [[0, 0], [4, 1]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2]]
      high_watermark: 3
      epochs: [[0, 0], [4, 1]]
# 51. A: append of r4-3 -> offset 3
- at: A
  do: {append: {records: [r4-3]}}
  answer: {offset: 3}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2], [3, 4, r4-3]]
      high_watermark: 3
      epochs: [[0, 0], [4, 1]]
# 52. B: follows in epoch 4: truncates to 3, then appends 3:r4-3/e4, epochs {e0 from 0, e4 from 1}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 3, records: [[3, 4, r4-3]], epochs: [[0, 0], [4, 1]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2], [3, 4, r4-3]]
      high_watermark: 3
      epochs: [[0, 0], [4, 1]]
# 53. A: the high watermark moves to 4
- at: A
  do: {high_watermark: 4}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2], [3, 4, r4-3]]
      high_watermark: 4
      epochs: [[0, 0], [4, 1]]
# 54. A receives from consumer: fetch at 3, leader epoch 4
- at: A
  do: {deliver: f15}
  sends: {f16: {to: consumer, fetch_reply: {records: [[3, 4, r4-3]], high_watermark: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2], [3, 4, r4-3]]
      high_watermark: 4
      epochs: [[0, 0], [4, 1]]
# 55. consumer receives from A: fetch reply: records 3:r4-3/e4, high watermark 4 -> records 3:r4-3/e4
- at: consumer
  do: {deliver: f16}
  answer: {records: [[3, 4, r4-3]]}
  sends: {f17: {to: A, fetch: {offset: 4, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 4, leader: A, leader_epoch: 4}}
# 56. B: follows in epoch 4: truncates to 4, then appends none, epochs {e0 from 0, e4 from 1}, high watermark 4
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 4, records: [], epochs: [[0, 0], [4, 1]], high_watermark: 4}}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 4, commit, p], [2, 4, r4-2], [3, 4, r4-3]]
      high_watermark: 4
      epochs: [[0, 0], [4, 1]]
---
# The story: append: {broker: A, kind: transactional}; end_transaction: A; append: A; elect: B; append: B; append: B; append: B; elect: A; elect: B; append: B
schema: 2
id: consumer/stories/seed-5
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=3:follows=7,7,0:appends=2,4,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/3/2/4/0/0/2/3/2/3/0/0/2/2/2/3/0/0/0/2/1/1/3/0/0/0/2/2/3/0/0/2/2/2/3/0/0/2/2/2/3/0/0/0/2/1/1/3/0/0/0/0/1/1/2/0/0/0/1/1/1/0/0/1
rests_on: []
decisive: 66
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 in a transaction of p -> offset 0
- at: A
  do: {append: {records: [r0-0], producer: p}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0 of p, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0, p]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0, p]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0 of p, high watermark 1 -> records 0:r0-0/e0 of p
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0, p]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. A: commit of p's transaction -> offset 1
- at: A
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 1}
  state:
    A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 1, epochs: [[0, 0]]}
# 12. B: follows in epoch 0: truncates to 1, then appends 1:commit/e0 of p, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [[1, 0, commit, p]], epochs: [[0, 0]], high_watermark: 1}}
  state:
    B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 1, epochs: [[0, 0]]}
# 13. A: the high watermark moves to 2
- at: A
  do: {high_watermark: 2}
  state:
    A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 2, epochs: [[0, 0]]}
# 14. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [[1, 0, commit, p]], high_watermark: 2}}}
  state:
    A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 2, epochs: [[0, 0]]}
# 15. consumer receives from A: fetch reply: records 1:commit/e0 of p, high watermark 2
- at: consumer
  do: {deliver: f4}
  sends: {f5: {to: A, fetch: {offset: 2, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 16. B: follows in epoch 0: truncates to 2, then appends none, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [], epochs: [[0, 0]], high_watermark: 2}}
  state:
    B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p], [1, 0, commit, p]], high_watermark: 2, epochs: [[0, 0]]}
# 17. A: append of r0-2 -> offset 2
- at: A
  do: {append: {records: [r0-2]}}
  answer: {offset: 2}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 2
      epochs: [[0, 0]]
# 18. B: follows in epoch 0: truncates to 2, then appends 2:r0-2/e0, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [[2, 0, r0-2]], epochs: [[0, 0]], high_watermark: 2}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 2
      epochs: [[0, 0]]
# 19. A: the high watermark moves to 3
- at: A
  do: {high_watermark: 3}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 20. A receives from consumer: fetch at 2, leader epoch 0
- at: A
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [[2, 0, r0-2]], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 21. consumer receives from A: fetch reply: records 2:r0-2/e0, high watermark 3 -> records 2:r0-2/e0
- at: consumer
  do: {deliver: f6}
  answer: {records: [[2, 0, r0-2]]}
  sends: {f7: {to: A, fetch: {offset: 3, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 22. A receives from consumer: fetch at 3, leader epoch 0
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 23. B: follows in epoch 0: truncates to 3, then appends none, epochs {e0 from 0}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 3, records: [], epochs: [[0, 0]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 24. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 25. A: follows in epoch 1: truncates to 3, then appends none, epochs {e0 from 0, e1 from 3}, high watermark 3
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 3, records: [], epochs: [[0, 0], [1, 3]], high_watermark: 3}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 26. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 27. consumer receives from A: fetch reply: records none, high watermark 3
- at: consumer
  do: {deliver: f8}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 28. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 3}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 29. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 3
- at: consumer
  do: {deliver: v2}
  sends: {f9: {to: B, fetch: {offset: 3, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 30. B: append of r1-3 -> offset 3
- at: B
  do: {append: {records: [r1-3]}}
  answer: {offset: 3}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 31. A: follows in epoch 1: truncates to 3, then appends 3:r1-3/e1, epochs {e0 from 0, e1 from 3}, high watermark 3
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 3, records: [[3, 1, r1-3]], epochs: [[0, 0], [1, 3]], high_watermark: 3}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 32. B: the high watermark moves to 4
- at: B
  do: {high_watermark: 4}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 33. B receives from consumer: fetch at 3, leader epoch 1
- at: B
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [[3, 1, r1-3]], high_watermark: 4}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 34. consumer receives from B: fetch reply: records 3:r1-3/e1, high watermark 4 -> records 3:r1-3/e1
- at: consumer
  do: {deliver: f10}
  answer: {records: [[3, 1, r1-3]]}
  sends: {f11: {to: B, fetch: {offset: 4, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 35. A: follows in epoch 1: truncates to 4, then appends none, epochs {e0 from 0, e1 from 3}, high watermark 4
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 4, records: [], epochs: [[0, 0], [1, 3]], high_watermark: 4}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 36. B: append of r1-4 -> offset 4
- at: B
  do: {append: {records: [r1-4]}}
  answer: {offset: 4}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 37. A: follows in epoch 1: truncates to 4, then appends 4:r1-4/e1, epochs {e0 from 0, e1 from 3}, high watermark 4
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 4, records: [[4, 1, r1-4]], epochs: [[0, 0], [1, 3]], high_watermark: 4}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 38. B: the high watermark moves to 5
- at: B
  do: {high_watermark: 5}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3]]
# 39. B receives from consumer: fetch at 4, leader epoch 1
- at: B
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[4, 1, r1-4]], high_watermark: 5}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3]]
# 40. consumer receives from B: fetch reply: records 4:r1-4/e1, high watermark 5 -> records 4:r1-4/e1
- at: consumer
  do: {deliver: f12}
  answer: {records: [[4, 1, r1-4]]}
  sends: {f13: {to: B, fetch: {offset: 5, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 41. A: follows in epoch 1: truncates to 5, then appends none, epochs {e0 from 0, e1 from 3}, high watermark 5
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 5, records: [], epochs: [[0, 0], [1, 3]], high_watermark: 5}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3]]
# 42. B: append of r1-5 -> offset 5
- at: B
  do: {append: {records: [r1-5]}}
  answer: {offset: 5}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3]]
# 43. A: follows in epoch 1: truncates to 5, then appends 5:r1-5/e1, epochs {e0 from 0, e1 from 3}, high watermark 5
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 5, records: [[5, 1, r1-5]], epochs: [[0, 0], [1, 3]], high_watermark: 5}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3]]
# 44. B: the high watermark moves to 6
- at: B
  do: {high_watermark: 6}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3]]
# 45. B receives from consumer: fetch at 5, leader epoch 1
- at: B
  do: {deliver: f13}
  sends: {f14: {to: consumer, fetch_reply: {records: [[5, 1, r1-5]], high_watermark: 6}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3]]
# 46. consumer receives from B: fetch reply: records 5:r1-5/e1, high watermark 6 -> records 5:r1-5/e1
- at: consumer
  do: {deliver: f14}
  answer: {records: [[5, 1, r1-5]]}
  sends: {f15: {to: B, fetch: {offset: 6, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 47. B receives from consumer: fetch at 6, leader epoch 1
- at: B
  do: {deliver: f15}
  sends: {f16: {to: consumer, fetch_reply: {records: [], high_watermark: 6}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3]]
# 48. A: follows in epoch 1: truncates to 6, then appends none, epochs {e0 from 0, e1 from 3}, high watermark 6
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 6, records: [], epochs: [[0, 0], [1, 3]], high_watermark: 6}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3]]
# 49. A: becomes leader in epoch 2
- at: A
  do: {lead: {leader_epoch: 2}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 6]]
# 50. B: follows in epoch 2: truncates to 6, then appends none, epochs {e0 from 0, e1 from 3, e2 from 6}, high watermark 6
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 6, records: [], epochs: [[0, 0], [1, 3], [2, 6]], high_watermark: 6}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 6]]
# 51. consumer: metadata: A leads epoch 2
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 2}}
  sends: {v3: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: await_validation, offset: 6, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 52. consumer receives from B: fetch reply: records none, high watermark 6
- at: consumer
  do: {deliver: f16}
  state: {consumer: {fetch_state: await_validation, offset: 6, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 53. A receives from consumer: OffsetForLeaderEpoch: epoch 1, leader epoch 2
- at: A
  do: {deliver: v3}
  sends: {v4: {to: consumer, offset_for_leader_epoch_reply: {epoch: 1, end_offset: 6}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 6]]
# 54. consumer receives from A: OffsetForLeaderEpoch reply: epoch 1 ends at 6
- at: consumer
  do: {deliver: v4}
  sends: {f17: {to: A, fetch: {offset: 6, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 55. A receives from consumer: fetch at 6, leader epoch 2
- at: A
  do: {deliver: f17}
  sends: {f18: {to: consumer, fetch_reply: {records: [], high_watermark: 6}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 6]]
# 56. B: becomes leader in epoch 3
- at: B
  do: {lead: {leader_epoch: 3}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [3, 6]]
# 57. A: follows in epoch 3: truncates to 6, then appends none, epochs {e0 from 0, e1 from 3, e3 from 6}, high watermark 6
- at: A
  do: {follow: {leader_epoch: 3, truncate_to: 6, records: [], epochs: [[0, 0], [1, 3], [3, 6]], high_watermark: 6}}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [3, 6]]
# 58. consumer: metadata: B leads epoch 3
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 3}}
  sends: {v5: {to: B, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: await_validation, offset: 6, offset_epoch: 1, leader: B, leader_epoch: 3}}
# 59. consumer receives from A: fetch reply: records none, high watermark 6
- at: consumer
  do: {deliver: f18}
  state: {consumer: {fetch_state: await_validation, offset: 6, offset_epoch: 1, leader: B, leader_epoch: 3}}
# 60. B receives from consumer: OffsetForLeaderEpoch: epoch 1, leader epoch 3
- at: B
  do: {deliver: v5}
  sends: {v6: {to: consumer, offset_for_leader_epoch_reply: {epoch: 1, end_offset: 6}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [3, 6]]
# 61. consumer receives from B: OffsetForLeaderEpoch reply: epoch 1 ends at 6
- at: consumer
  do: {deliver: v6}
  sends: {f19: {to: B, fetch: {offset: 6, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 1, leader: B, leader_epoch: 3}}
# 62. B: append of r3-6 -> offset 6
- at: B
  do: {append: {records: [r3-6]}}
  answer: {offset: 6}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5], [6, 3, r3-6]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [3, 6]]
# 63. A: follows in epoch 3: truncates to 6, then appends 6:r3-6/e3, epochs {e0 from 0, e1 from 3, e3 from 6}, high watermark 6
- at: A
  do:
    follow:
      leader_epoch: 3
      truncate_to: 6
      records: [[6, 3, r3-6]]
      epochs: [[0, 0], [1, 3], [3, 6]]
      high_watermark: 6
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5], [6, 3, r3-6]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [3, 6]]
# 64. B: the high watermark moves to 7
- at: B
  do: {high_watermark: 7}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5], [6, 3, r3-6]]
      high_watermark: 7
      epochs: [[0, 0], [1, 3], [3, 6]]
# 65. B receives from consumer: fetch at 6, leader epoch 3
- at: B
  do: {deliver: f19}
  sends: {f20: {to: consumer, fetch_reply: {records: [[6, 3, r3-6]], high_watermark: 7}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5], [6, 3, r3-6]]
      high_watermark: 7
      epochs: [[0, 0], [1, 3], [3, 6]]
# 66. consumer receives from B: fetch reply: records 6:r3-6/e3, high watermark 7 -> records 6:r3-6/e3
- at: consumer
  do: {deliver: f20}
  answer: {records: [[6, 3, r3-6]]}
  sends: {f21: {to: B, fetch: {offset: 7, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 7, offset_epoch: 3, leader: B, leader_epoch: 3}}
# 67. A: follows in epoch 3: truncates to 7, then appends none, epochs {e0 from 0, e1 from 3, e3 from 6}, high watermark 7
- at: A
  do: {follow: {leader_epoch: 3, truncate_to: 7, records: [], epochs: [[0, 0], [1, 3], [3, 6]], high_watermark: 7}}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 0, commit, p], [2, 0, r0-2], [3, 1, r1-3], [4, 1, r1-4], [5, 1, r1-5], [6, 3, r3-6]]
      high_watermark: 7
      epochs: [[0, 0], [1, 3], [3, 6]]
---
# The story: append: A; append: A; append: A; append: A; append: A; append: A
schema: 2
id: consumer/stories/seed-6
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:follows=7,7,0:appends=6,0,0:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/2/0/0/2/0/0/2/0/0/2/0/0/2/0/0/2/0/0/2/0/0
rests_on: []
decisive: 21
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0, alone: true}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 2. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 3. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 4. A: append of r0-0 -> offset 0
- at: A
  do: {append: {records: [r0-0]}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 5. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 6. consumer receives from A: fetch reply: records 0:r0-0/e0, high watermark 1 -> records 0:r0-0/e0
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 7. A: append of r0-1 -> offset 1
- at: A
  do: {append: {records: [r0-1]}}
  answer: {offset: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [[1, 0, r0-1]], high_watermark: 2}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 1:r0-1/e0, high watermark 2 -> records 1:r0-1/e0
- at: consumer
  do: {deliver: f4}
  answer: {records: [[1, 0, r0-1]]}
  sends: {f5: {to: A, fetch: {offset: 2, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. A: append of r0-2 -> offset 2
- at: A
  do: {append: {records: [r0-2]}}
  answer: {offset: 2}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 11. A receives from consumer: fetch at 2, leader epoch 0
- at: A
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [[2, 0, r0-2]], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 12. consumer receives from A: fetch reply: records 2:r0-2/e0, high watermark 3 -> records 2:r0-2/e0
- at: consumer
  do: {deliver: f6}
  answer: {records: [[2, 0, r0-2]]}
  sends: {f7: {to: A, fetch: {offset: 3, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 13. A: append of r0-3 -> offset 3
- at: A
  do: {append: {records: [r0-3]}}
  answer: {offset: 3}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 14. A receives from consumer: fetch at 3, leader epoch 0
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [[3, 0, r0-3]], high_watermark: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 15. consumer receives from A: fetch reply: records 3:r0-3/e0, high watermark 4 -> records 3:r0-3/e0
- at: consumer
  do: {deliver: f8}
  answer: {records: [[3, 0, r0-3]]}
  sends: {f9: {to: A, fetch: {offset: 4, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 16. A: append of r0-4 -> offset 4
- at: A
  do: {append: {records: [r0-4]}}
  answer: {offset: 4}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0]]
# 17. A receives from consumer: fetch at 4, leader epoch 0
- at: A
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [[4, 0, r0-4]], high_watermark: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0]]
# 18. consumer receives from A: fetch reply: records 4:r0-4/e0, high watermark 5 -> records 4:r0-4/e0
- at: consumer
  do: {deliver: f10}
  answer: {records: [[4, 0, r0-4]]}
  sends: {f11: {to: A, fetch: {offset: 5, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 19. A: append of r0-5 -> offset 5
- at: A
  do: {append: {records: [r0-5]}}
  answer: {offset: 5}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 0, r0-5]]
      high_watermark: 6
      epochs: [[0, 0]]
# 20. A receives from consumer: fetch at 5, leader epoch 0
- at: A
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[5, 0, r0-5]], high_watermark: 6}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 0, r0-5]]
      high_watermark: 6
      epochs: [[0, 0]]
# 21. consumer receives from A: fetch reply: records 5:r0-5/e0, high watermark 6 -> records 5:r0-5/e0
- at: consumer
  do: {deliver: f12}
  answer: {records: [[5, 0, r0-5]]}
  sends: {f13: {to: A, fetch: {offset: 6, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 0, leader: A, leader_epoch: 0}}
---
# The story: append: A; elect: B; elect: A; elect: B; elect: A; append: A
schema: 2
id: consumer/stories/seed-7
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=4:follows=7,7,0:appends=2,0,0:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/2/0/0/2/2/3/0/0/0/2/1/1/2/0/0/0/0/1/1/3/0/0/0/0/1/1/2/0/0/0/0/1/1/2/0/0/0/1/1/1/0/0/1
rests_on: []
decisive: 43
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 -> offset 0
- at: A
  do: {append: {records: [r0-0]}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0, high watermark 1 -> records 0:r0-0/e0
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 12. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 13. A: follows in epoch 1: truncates to 1, then appends none, epochs {e0 from 0, e1 from 1}, high watermark 1
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 1, records: [], epochs: [[0, 0], [1, 1]], high_watermark: 1}}
  state: {A: {role: follower, leader_epoch: 1, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 14. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 15. consumer receives from A: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f4}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 16. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 17. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v2}
  sends: {f5: {to: B, fetch: {offset: 1, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 18. B receives from consumer: fetch at 1, leader epoch 1
- at: B
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 19. A: becomes leader in epoch 2
- at: A
  do: {lead: {leader_epoch: 2}}
  state: {A: {role: leader, leader_epoch: 2, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 20. B: follows in epoch 2: truncates to 1, then appends none, epochs {e0 from 0, e2 from 1}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 1, records: [], epochs: [[0, 0], [2, 1]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 2, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 21. consumer: metadata: A leads epoch 2
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 2}}
  sends: {v3: {to: A, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 22. consumer receives from B: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f6}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 23. A receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 2
- at: A
  do: {deliver: v3}
  sends: {v4: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {A: {role: leader, leader_epoch: 2, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 24. consumer receives from A: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v4}
  sends: {f7: {to: A, fetch: {offset: 1, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 25. A receives from consumer: fetch at 1, leader epoch 2
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 2, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 26. B: becomes leader in epoch 3
- at: B
  do: {lead: {leader_epoch: 3}}
  state: {B: {role: leader, leader_epoch: 3, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [3, 1]]}}
# 27. A: follows in epoch 3: truncates to 1, then appends none, epochs {e0 from 0, e3 from 1}, high watermark 1
- at: A
  do: {follow: {leader_epoch: 3, truncate_to: 1, records: [], epochs: [[0, 0], [3, 1]], high_watermark: 1}}
  state: {A: {role: follower, leader_epoch: 3, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [3, 1]]}}
# 28. consumer: metadata: B leads epoch 3
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 3}}
  sends: {v5: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 3}}
# 29. consumer receives from A: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f8}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 3}}
# 30. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 3
- at: B
  do: {deliver: v5}
  sends: {v6: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {B: {role: leader, leader_epoch: 3, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [3, 1]]}}
# 31. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v6}
  sends: {f9: {to: B, fetch: {offset: 1, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 3}}
# 32. B receives from consumer: fetch at 1, leader epoch 3
- at: B
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {B: {role: leader, leader_epoch: 3, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [3, 1]]}}
# 33. A: becomes leader in epoch 4
- at: A
  do: {lead: {leader_epoch: 4}}
  state: {A: {role: leader, leader_epoch: 4, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [4, 1]]}}
# 34. B: follows in epoch 4: truncates to 1, then appends none, epochs {e0 from 0, e4 from 1}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 1, records: [], epochs: [[0, 0], [4, 1]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 4, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [4, 1]]}}
# 35. consumer: metadata: A leads epoch 4
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 4}}
  sends: {v7: {to: A, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 4}}
# 36. consumer receives from B: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f10}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 4}}
# 37. A receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 4
- at: A
  do: {deliver: v7}
  sends: {v8: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {A: {role: leader, leader_epoch: 4, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0], [4, 1]]}}
# 38. consumer receives from A: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v8}
  sends: {f11: {to: A, fetch: {offset: 1, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 4}}
# 39. A: append of r4-1 -> offset 1
- at: A
  do: {append: {records: [r4-1]}}
  answer: {offset: 1}
  state:
    A: {role: leader, leader_epoch: 4, log: [[0, 0, r0-0], [1, 4, r4-1]], high_watermark: 1, epochs: [[0, 0], [4, 1]]}
# 40. B: follows in epoch 4: truncates to 1, then appends 1:r4-1/e4, epochs {e0 from 0, e4 from 1}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 1, records: [[1, 4, r4-1]], epochs: [[0, 0], [4, 1]], high_watermark: 1}}
  state:
    B: {role: follower, leader_epoch: 4, log: [[0, 0, r0-0], [1, 4, r4-1]], high_watermark: 1, epochs: [[0, 0], [4, 1]]}
# 41. A: the high watermark moves to 2
- at: A
  do: {high_watermark: 2}
  state:
    A: {role: leader, leader_epoch: 4, log: [[0, 0, r0-0], [1, 4, r4-1]], high_watermark: 2, epochs: [[0, 0], [4, 1]]}
# 42. A receives from consumer: fetch at 1, leader epoch 4
- at: A
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[1, 4, r4-1]], high_watermark: 2}}}
  state:
    A: {role: leader, leader_epoch: 4, log: [[0, 0, r0-0], [1, 4, r4-1]], high_watermark: 2, epochs: [[0, 0], [4, 1]]}
# 43. consumer receives from A: fetch reply: records 1:r4-1/e4, high watermark 2 -> records 1:r4-1/e4
- at: consumer
  do: {deliver: f12}
  answer: {records: [[1, 4, r4-1]]}
  sends: {f13: {to: A, fetch: {offset: 2, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 4, leader: A, leader_epoch: 4}}
# 44. B: follows in epoch 4: truncates to 2, then appends none, epochs {e0 from 0, e4 from 1}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 4, truncate_to: 2, records: [], epochs: [[0, 0], [4, 1]], high_watermark: 2}}
  state:
    B: {role: follower, leader_epoch: 4, log: [[0, 0, r0-0], [1, 4, r4-1]], high_watermark: 2, epochs: [[0, 0], [4, 1]]}
---
# The story: append: {broker: A, kind: transactional}; elect: B; elect: A; end_transaction: A; elect: B; append: B
schema: 2
id: consumer/stories/seed-8
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=3:follows=7,7,0:appends=1,1,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/3/2/4/0/0/0/2/1/1/4/0/0/0/0/1/1/4/0/0/0/3/2/3/0/0/0/2/1/1/2/0/0/0/1/1/1/0/0/1
rests_on: []
decisive: 42
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 in a transaction of p -> offset 0
- at: A
  do: {append: {records: [r0-0], producer: p}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0 of p, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0, p]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0, p]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0 of p, high watermark 1 -> records 0:r0-0/e0 of p
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0, p]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 12. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 13. A: follows in epoch 1: truncates to 1, then appends none, epochs {e0 from 0, e1 from 1}, high watermark 1
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 1, records: [], epochs: [[0, 0], [1, 1]], high_watermark: 1}}
  state: {A: {role: follower, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 14. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 15. consumer receives from A: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f4}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 16. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 17. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v2}
  sends: {f5: {to: B, fetch: {offset: 1, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 18. B receives from consumer: fetch at 1, leader epoch 1
- at: B
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 19. A: becomes leader in epoch 2
- at: A
  do: {lead: {leader_epoch: 2}}
  state: {A: {role: leader, leader_epoch: 2, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 20. B: follows in epoch 2: truncates to 1, then appends none, epochs {e0 from 0, e2 from 1}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 1, records: [], epochs: [[0, 0], [2, 1]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 2, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 21. consumer: metadata: A leads epoch 2
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 2}}
  sends: {v3: {to: A, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 22. consumer receives from B: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f6}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 23. A receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 2
- at: A
  do: {deliver: v3}
  sends: {v4: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {A: {role: leader, leader_epoch: 2, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [2, 1]]}}
# 24. consumer receives from A: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v4}
  sends: {f7: {to: A, fetch: {offset: 1, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 2}}
# 25. A: commit of p's transaction -> offset 1
- at: A
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 1}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 1
      epochs: [[0, 0], [2, 1]]
# 26. B: follows in epoch 2: truncates to 1, then appends 1:commit/e2 of p, epochs {e0 from 0, e2 from 1}, high watermark 1
- at: B
  do:
    follow: {leader_epoch: 2, truncate_to: 1, records: [[1, 2, commit, p]], epochs: [[0, 0], [2, 1]], high_watermark: 1}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 1
      epochs: [[0, 0], [2, 1]]
# 27. A: the high watermark moves to 2
- at: A
  do: {high_watermark: 2}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1]]
# 28. A receives from consumer: fetch at 1, leader epoch 2
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [[1, 2, commit, p]], high_watermark: 2}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1]]
# 29. consumer receives from A: fetch reply: records 1:commit/e2 of p, high watermark 2
- at: consumer
  do: {deliver: f8}
  sends: {f9: {to: A, fetch: {offset: 2, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 2, leader: A, leader_epoch: 2}}
# 30. A receives from consumer: fetch at 2, leader epoch 2
- at: A
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [], high_watermark: 2}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1]]
# 31. B: follows in epoch 2: truncates to 2, then appends none, epochs {e0 from 0, e2 from 1}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 2, records: [], epochs: [[0, 0], [2, 1]], high_watermark: 2}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1]]
# 32. B: becomes leader in epoch 3
- at: B
  do: {lead: {leader_epoch: 3}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1], [3, 2]]
# 33. A: follows in epoch 3: truncates to 2, then appends none, epochs {e0 from 0, e2 from 1, e3 from 2}, high watermark 2
- at: A
  do: {follow: {leader_epoch: 3, truncate_to: 2, records: [], epochs: [[0, 0], [2, 1], [3, 2]], high_watermark: 2}}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1], [3, 2]]
# 34. consumer: metadata: B leads epoch 3
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 3}}
  sends: {v5: {to: B, offset_for_leader_epoch: {epoch: 2, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: await_validation, offset: 2, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 35. consumer receives from A: fetch reply: records none, high watermark 2
- at: consumer
  do: {deliver: f10}
  state: {consumer: {fetch_state: await_validation, offset: 2, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 36. B receives from consumer: OffsetForLeaderEpoch: epoch 2, leader epoch 3
- at: B
  do: {deliver: v5}
  sends: {v6: {to: consumer, offset_for_leader_epoch_reply: {epoch: 2, end_offset: 2}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 2, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1], [3, 2]]
# 37. consumer receives from B: OffsetForLeaderEpoch reply: epoch 2 ends at 2
- at: consumer
  do: {deliver: v6}
  sends: {f11: {to: B, fetch: {offset: 2, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 38. B: append of r3-2 -> offset 2
- at: B
  do: {append: {records: [r3-2]}}
  answer: {offset: 2}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 2, commit, p], [2, 3, r3-2]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1], [3, 2]]
# 39. A: follows in epoch 3: truncates to 2, then appends 2:r3-2/e3, epochs {e0 from 0, e2 from 1, e3 from 2}, high watermark 2
- at: A
  do:
    follow:
      leader_epoch: 3
      truncate_to: 2
      records: [[2, 3, r3-2]]
      epochs: [[0, 0], [2, 1], [3, 2]]
      high_watermark: 2
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 2, commit, p], [2, 3, r3-2]]
      high_watermark: 2
      epochs: [[0, 0], [2, 1], [3, 2]]
# 40. B: the high watermark moves to 3
- at: B
  do: {high_watermark: 3}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 2, commit, p], [2, 3, r3-2]]
      high_watermark: 3
      epochs: [[0, 0], [2, 1], [3, 2]]
# 41. B receives from consumer: fetch at 2, leader epoch 3
- at: B
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[2, 3, r3-2]], high_watermark: 3}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 2, commit, p], [2, 3, r3-2]]
      high_watermark: 3
      epochs: [[0, 0], [2, 1], [3, 2]]
# 42. consumer receives from B: fetch reply: records 2:r3-2/e3, high watermark 3 -> records 2:r3-2/e3
- at: consumer
  do: {deliver: f12}
  answer: {records: [[2, 3, r3-2]]}
  sends: {f13: {to: B, fetch: {offset: 3, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 3, leader: B, leader_epoch: 3}}
# 43. A: follows in epoch 3: truncates to 3, then appends none, epochs {e0 from 0, e2 from 1, e3 from 2}, high watermark 3
- at: A
  do: {follow: {leader_epoch: 3, truncate_to: 3, records: [], epochs: [[0, 0], [2, 1], [3, 2]], high_watermark: 3}}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 2, commit, p], [2, 3, r3-2]]
      high_watermark: 3
      epochs: [[0, 0], [2, 1], [3, 2]]
---
# The story: append: A; append: {broker: A, kind: transactional}; append: A; append: A; append: A; end_transaction: A; append: A
schema: 2
id: consumer/stories/seed-9
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:follows=7,7,0:appends=6,0,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/3/0/0/2/0/0/3/0/0/2/0/0/2/0/0/2/0/0/3/0/0/2/0/0
rests_on: []
decisive: 24
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0, alone: true}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 2. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 3. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 4. A: append of r0-0 -> offset 0
- at: A
  do: {append: {records: [r0-0]}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 5. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 6. consumer receives from A: fetch reply: records 0:r0-0/e0, high watermark 1 -> records 0:r0-0/e0
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 7. A: append of r0-1 in a transaction of p -> offset 1
- at: A
  do: {append: {records: [r0-1], producer: p}}
  answer: {offset: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1, p]], high_watermark: 2, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [[1, 0, r0-1, p]], high_watermark: 2}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1, p]], high_watermark: 2, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 1:r0-1/e0 of p, high watermark 2 -> records 1:r0-1/e0 of p
- at: consumer
  do: {deliver: f4}
  answer: {records: [[1, 0, r0-1, p]]}
  sends: {f5: {to: A, fetch: {offset: 2, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. A: append of r0-2 -> offset 2
- at: A
  do: {append: {records: [r0-2]}}
  answer: {offset: 2}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 11. A receives from consumer: fetch at 2, leader epoch 0
- at: A
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [[2, 0, r0-2]], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 12. consumer receives from A: fetch reply: records 2:r0-2/e0, high watermark 3 -> records 2:r0-2/e0
- at: consumer
  do: {deliver: f6}
  answer: {records: [[2, 0, r0-2]]}
  sends: {f7: {to: A, fetch: {offset: 3, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 13. A: append of r0-3 -> offset 3
- at: A
  do: {append: {records: [r0-3]}}
  answer: {offset: 3}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 14. A receives from consumer: fetch at 3, leader epoch 0
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [[3, 0, r0-3]], high_watermark: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2], [3, 0, r0-3]]
      high_watermark: 4
      epochs: [[0, 0]]
# 15. consumer receives from A: fetch reply: records 3:r0-3/e0, high watermark 4 -> records 3:r0-3/e0
- at: consumer
  do: {deliver: f8}
  answer: {records: [[3, 0, r0-3]]}
  sends: {f9: {to: A, fetch: {offset: 4, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 16. A: append of r0-4 -> offset 4
- at: A
  do: {append: {records: [r0-4]}}
  answer: {offset: 4}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0]]
# 17. A receives from consumer: fetch at 4, leader epoch 0
- at: A
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [[4, 0, r0-4]], high_watermark: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4]]
      high_watermark: 5
      epochs: [[0, 0]]
# 18. consumer receives from A: fetch reply: records 4:r0-4/e0, high watermark 5 -> records 4:r0-4/e0
- at: consumer
  do: {deliver: f10}
  answer: {records: [[4, 0, r0-4]]}
  sends: {f11: {to: A, fetch: {offset: 5, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 19. A: commit of p's transaction -> offset 5
- at: A
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 5}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 0, commit, p]]
      high_watermark: 6
      epochs: [[0, 0]]
# 20. A receives from consumer: fetch at 5, leader epoch 0
- at: A
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [[5, 0, commit, p]], high_watermark: 6}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 0, commit, p]]
      high_watermark: 6
      epochs: [[0, 0]]
# 21. consumer receives from A: fetch reply: records 5:commit/e0 of p, high watermark 6
- at: consumer
  do: {deliver: f12}
  sends: {f13: {to: A, fetch: {offset: 6, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 22. A: append of r0-6 -> offset 6
- at: A
  do: {append: {records: [r0-6]}}
  answer: {offset: 6}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 0, commit, p], [6, 0, r0-6]]
      high_watermark: 7
      epochs: [[0, 0]]
# 23. A receives from consumer: fetch at 6, leader epoch 0
- at: A
  do: {deliver: f13}
  sends: {f14: {to: consumer, fetch_reply: {records: [[6, 0, r0-6]], high_watermark: 7}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1, p], [2, 0, r0-2], [3, 0, r0-3], [4, 0, r0-4], [5, 0, commit, p], [6, 0, r0-6]]
      high_watermark: 7
      epochs: [[0, 0]]
# 24. consumer receives from A: fetch reply: records 6:r0-6/e0, high watermark 7 -> records 6:r0-6/e0
- at: consumer
  do: {deliver: f14}
  answer: {records: [[6, 0, r0-6]]}
  sends: {f15: {to: A, fetch: {offset: 7, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 7, offset_epoch: 0, leader: A, leader_epoch: 0}}
---
# The story: append: A; append: A; append: A; elect: B; append: B; elect: A; append: A; elect: B; append: {broker: B, kind: transactional}; end_transaction: B; append: B
schema: 2
id: consumer/stories/seed-10
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=3:follows=7,7,0:appends=4,3,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/2/2/4/0/0/2/2/2/4/0/0/2/2/2/4/0/0/0/2/1/1/4/0/0/0/2/2/4/0/0/0/2/1/1/4/0/0/0/2/2/3/0/0/0/2/1/1/3/0/0/0/2/1/3/0/0/1/2/1/2/0/0/1/1/1/1/0/0/1
rests_on: []
decisive: 72
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 -> offset 0
- at: A
  do: {append: {records: [r0-0]}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0, high watermark 1 -> records 0:r0-0/e0
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. A: append of r0-1 -> offset 1
- at: A
  do: {append: {records: [r0-1]}}
  answer: {offset: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1]], high_watermark: 1, epochs: [[0, 0]]}}
# 12. B: follows in epoch 0: truncates to 1, then appends 1:r0-1/e0, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [[1, 0, r0-1]], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1]], high_watermark: 1, epochs: [[0, 0]]}}
# 13. A: the high watermark moves to 2
- at: A
  do: {high_watermark: 2}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}}
# 14. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [[1, 0, r0-1]], high_watermark: 2}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}}
# 15. consumer receives from A: fetch reply: records 1:r0-1/e0, high watermark 2 -> records 1:r0-1/e0
- at: consumer
  do: {deliver: f4}
  answer: {records: [[1, 0, r0-1]]}
  sends: {f5: {to: A, fetch: {offset: 2, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 16. B: follows in epoch 0: truncates to 2, then appends none, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [], epochs: [[0, 0]], high_watermark: 2}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0], [1, 0, r0-1]], high_watermark: 2, epochs: [[0, 0]]}}
# 17. A: append of r0-2 -> offset 2
- at: A
  do: {append: {records: [r0-2]}}
  answer: {offset: 2}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 2
      epochs: [[0, 0]]
# 18. B: follows in epoch 0: truncates to 2, then appends 2:r0-2/e0, epochs {e0 from 0}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 2, records: [[2, 0, r0-2]], epochs: [[0, 0]], high_watermark: 2}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 2
      epochs: [[0, 0]]
# 19. A: the high watermark moves to 3
- at: A
  do: {high_watermark: 3}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 20. A receives from consumer: fetch at 2, leader epoch 0
- at: A
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [[2, 0, r0-2]], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 21. consumer receives from A: fetch reply: records 2:r0-2/e0, high watermark 3 -> records 2:r0-2/e0
- at: consumer
  do: {deliver: f6}
  answer: {records: [[2, 0, r0-2]]}
  sends: {f7: {to: A, fetch: {offset: 3, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 22. A receives from consumer: fetch at 3, leader epoch 0
- at: A
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 23. B: follows in epoch 0: truncates to 3, then appends none, epochs {e0 from 0}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 3, records: [], epochs: [[0, 0]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 0
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0]]
# 24. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 25. A: follows in epoch 1: truncates to 3, then appends none, epochs {e0 from 0, e1 from 3}, high watermark 3
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 3, records: [], epochs: [[0, 0], [1, 3]], high_watermark: 3}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 26. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 27. consumer receives from A: fetch reply: records none, high watermark 3
- at: consumer
  do: {deliver: f8}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 28. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 3}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 29. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 3
- at: consumer
  do: {deliver: v2}
  sends: {f9: {to: B, fetch: {offset: 3, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 30. B: append of r1-3 -> offset 3
- at: B
  do: {append: {records: [r1-3]}}
  answer: {offset: 3}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 31. A: follows in epoch 1: truncates to 3, then appends 3:r1-3/e1, epochs {e0 from 0, e1 from 3}, high watermark 3
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 3, records: [[3, 1, r1-3]], epochs: [[0, 0], [1, 3]], high_watermark: 3}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 3]]
# 32. B: the high watermark moves to 4
- at: B
  do: {high_watermark: 4}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 33. B receives from consumer: fetch at 3, leader epoch 1
- at: B
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [[3, 1, r1-3]], high_watermark: 4}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 34. consumer receives from B: fetch reply: records 3:r1-3/e1, high watermark 4 -> records 3:r1-3/e1
- at: consumer
  do: {deliver: f10}
  answer: {records: [[3, 1, r1-3]]}
  sends: {f11: {to: B, fetch: {offset: 4, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 35. B receives from consumer: fetch at 4, leader epoch 1
- at: B
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [], high_watermark: 4}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 36. A: follows in epoch 1: truncates to 4, then appends none, epochs {e0 from 0, e1 from 3}, high watermark 4
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 4, records: [], epochs: [[0, 0], [1, 3]], high_watermark: 4}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3]]
# 37. A: becomes leader in epoch 2
- at: A
  do: {lead: {leader_epoch: 2}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3], [2, 4]]
# 38. B: follows in epoch 2: truncates to 4, then appends none, epochs {e0 from 0, e1 from 3, e2 from 4}, high watermark 4
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 4, records: [], epochs: [[0, 0], [1, 3], [2, 4]], high_watermark: 4}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3], [2, 4]]
# 39. consumer: metadata: A leads epoch 2
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 2}}
  sends: {v3: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: await_validation, offset: 4, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 40. consumer receives from B: fetch reply: records none, high watermark 4
- at: consumer
  do: {deliver: f12}
  state: {consumer: {fetch_state: await_validation, offset: 4, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 41. A receives from consumer: OffsetForLeaderEpoch: epoch 1, leader epoch 2
- at: A
  do: {deliver: v3}
  sends: {v4: {to: consumer, offset_for_leader_epoch_reply: {epoch: 1, end_offset: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3], [2, 4]]
# 42. consumer receives from A: OffsetForLeaderEpoch reply: epoch 1 ends at 4
- at: consumer
  do: {deliver: v4}
  sends: {f13: {to: A, fetch: {offset: 4, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 43. A: append of r2-4 -> offset 4
- at: A
  do: {append: {records: [r2-4]}}
  answer: {offset: 4}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3], [2, 4]]
# 44. B: follows in epoch 2: truncates to 4, then appends 4:r2-4/e2, epochs {e0 from 0, e1 from 3, e2 from 4}, high watermark 4
- at: B
  do:
    follow:
      leader_epoch: 2
      truncate_to: 4
      records: [[4, 2, r2-4]]
      epochs: [[0, 0], [1, 3], [2, 4]]
      high_watermark: 4
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 4
      epochs: [[0, 0], [1, 3], [2, 4]]
# 45. A: the high watermark moves to 5
- at: A
  do: {high_watermark: 5}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4]]
# 46. A receives from consumer: fetch at 4, leader epoch 2
- at: A
  do: {deliver: f13}
  sends: {f14: {to: consumer, fetch_reply: {records: [[4, 2, r2-4]], high_watermark: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4]]
# 47. consumer receives from A: fetch reply: records 4:r2-4/e2, high watermark 5 -> records 4:r2-4/e2
- at: consumer
  do: {deliver: f14}
  answer: {records: [[4, 2, r2-4]]}
  sends: {f15: {to: A, fetch: {offset: 5, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 2, leader: A, leader_epoch: 2}}
# 48. A receives from consumer: fetch at 5, leader epoch 2
- at: A
  do: {deliver: f15}
  sends: {f16: {to: consumer, fetch_reply: {records: [], high_watermark: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4]]
# 49. B: follows in epoch 2: truncates to 5, then appends none, epochs {e0 from 0, e1 from 3, e2 from 4}, high watermark 5
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 5, records: [], epochs: [[0, 0], [1, 3], [2, 4]], high_watermark: 5}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4]]
# 50. B: becomes leader in epoch 3
- at: B
  do: {lead: {leader_epoch: 3}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 51. A: follows in epoch 3: truncates to 5, then appends none, epochs {e0 from 0, e1 from 3, e2 from 4, e3 from 5}, high watermark 5
- at: A
  do:
    follow: {leader_epoch: 3, truncate_to: 5, records: [], epochs: [[0, 0], [1, 3], [2, 4], [3, 5]], high_watermark: 5}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 52. consumer: metadata: B leads epoch 3
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 3}}
  sends: {v5: {to: B, offset_for_leader_epoch: {epoch: 2, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 53. consumer receives from A: fetch reply: records none, high watermark 5
- at: consumer
  do: {deliver: f16}
  state: {consumer: {fetch_state: await_validation, offset: 5, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 54. B receives from consumer: OffsetForLeaderEpoch: epoch 2, leader epoch 3
- at: B
  do: {deliver: v5}
  sends: {v6: {to: consumer, offset_for_leader_epoch_reply: {epoch: 2, end_offset: 5}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 55. consumer receives from B: OffsetForLeaderEpoch reply: epoch 2 ends at 5
- at: consumer
  do: {deliver: v6}
  sends: {f17: {to: B, fetch: {offset: 5, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 56. B: append of r3-5 in a transaction of p -> offset 5
- at: B
  do: {append: {records: [r3-5], producer: p}}
  answer: {offset: 5}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 57. A: follows in epoch 3: truncates to 5, then appends 5:r3-5/e3 of p, epochs {e0 from 0, e1 from 3, e2 from 4, e3 from 5}, high watermark 5
- at: A
  do:
    follow:
      leader_epoch: 3
      truncate_to: 5
      records: [[5, 3, r3-5, p]]
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
      high_watermark: 5
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p]]
      high_watermark: 5
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 58. B: the high watermark moves to 6
- at: B
  do: {high_watermark: 6}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 59. B receives from consumer: fetch at 5, leader epoch 3
- at: B
  do: {deliver: f17}
  sends: {f18: {to: consumer, fetch_reply: {records: [[5, 3, r3-5, p]], high_watermark: 6}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 60. consumer receives from B: fetch reply: records 5:r3-5/e3 of p, high watermark 6 -> records 5:r3-5/e3 of p
- at: consumer
  do: {deliver: f18}
  answer: {records: [[5, 3, r3-5, p]]}
  sends: {f19: {to: B, fetch: {offset: 6, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 3, leader: B, leader_epoch: 3}}
# 61. A: follows in epoch 3: truncates to 6, then appends none, epochs {e0 from 0, e1 from 3, e2 from 4, e3 from 5}, high watermark 6
- at: A
  do:
    follow: {leader_epoch: 3, truncate_to: 6, records: [], epochs: [[0, 0], [1, 3], [2, 4], [3, 5]], high_watermark: 6}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 62. B: commit of p's transaction -> offset 6
- at: B
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 6}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p], [6, 3, commit, p]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 63. A: follows in epoch 3: truncates to 6, then appends 6:commit/e3 of p, epochs {e0 from 0, e1 from 3, e2 from 4, e3 from 5}, high watermark 6
- at: A
  do:
    follow:
      leader_epoch: 3
      truncate_to: 6
      records: [[6, 3, commit, p]]
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
      high_watermark: 6
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p], [6, 3, commit, p]]
      high_watermark: 6
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 64. B: the high watermark moves to 7
- at: B
  do: {high_watermark: 7}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p], [6, 3, commit, p]]
      high_watermark: 7
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 65. B receives from consumer: fetch at 6, leader epoch 3
- at: B
  do: {deliver: f19}
  sends: {f20: {to: consumer, fetch_reply: {records: [[6, 3, commit, p]], high_watermark: 7}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p], [6, 3, commit, p]]
      high_watermark: 7
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 66. consumer receives from B: fetch reply: records 6:commit/e3 of p, high watermark 7
- at: consumer
  do: {deliver: f20}
  sends: {f21: {to: B, fetch: {offset: 7, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 7, offset_epoch: 3, leader: B, leader_epoch: 3}}
# 67. A: follows in epoch 3: truncates to 7, then appends none, epochs {e0 from 0, e1 from 3, e2 from 4, e3 from 5}, high watermark 7
- at: A
  do:
    follow: {leader_epoch: 3, truncate_to: 7, records: [], epochs: [[0, 0], [1, 3], [2, 4], [3, 5]], high_watermark: 7}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0], [1, 0, r0-1], [2, 0, r0-2], [3, 1, r1-3], [4, 2, r2-4], [5, 3, r3-5, p], [6, 3, commit, p]]
      high_watermark: 7
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 68. B: append of r3-7 -> offset 7
- at: B
  do: {append: {records: [r3-7]}}
  answer: {offset: 7}
  state:
    B:
      role: leader
      leader_epoch: 3
      log:
      - [0, 0, r0-0]
      - [1, 0, r0-1]
      - [2, 0, r0-2]
      - [3, 1, r1-3]
      - [4, 2, r2-4]
      - [5, 3, r3-5, p]
      - [6, 3, commit, p]
      - [7, 3, r3-7]
      high_watermark: 7
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 69. A: follows in epoch 3: truncates to 7, then appends 7:r3-7/e3, epochs {e0 from 0, e1 from 3, e2 from 4, e3 from 5}, high watermark 7
- at: A
  do:
    follow:
      leader_epoch: 3
      truncate_to: 7
      records: [[7, 3, r3-7]]
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
      high_watermark: 7
  state:
    A:
      role: follower
      leader_epoch: 3
      log:
      - [0, 0, r0-0]
      - [1, 0, r0-1]
      - [2, 0, r0-2]
      - [3, 1, r1-3]
      - [4, 2, r2-4]
      - [5, 3, r3-5, p]
      - [6, 3, commit, p]
      - [7, 3, r3-7]
      high_watermark: 7
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 70. B: the high watermark moves to 8
- at: B
  do: {high_watermark: 8}
  state:
    B:
      role: leader
      leader_epoch: 3
      log:
      - [0, 0, r0-0]
      - [1, 0, r0-1]
      - [2, 0, r0-2]
      - [3, 1, r1-3]
      - [4, 2, r2-4]
      - [5, 3, r3-5, p]
      - [6, 3, commit, p]
      - [7, 3, r3-7]
      high_watermark: 8
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 71. B receives from consumer: fetch at 7, leader epoch 3
- at: B
  do: {deliver: f21}
  sends: {f22: {to: consumer, fetch_reply: {records: [[7, 3, r3-7]], high_watermark: 8}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log:
      - [0, 0, r0-0]
      - [1, 0, r0-1]
      - [2, 0, r0-2]
      - [3, 1, r1-3]
      - [4, 2, r2-4]
      - [5, 3, r3-5, p]
      - [6, 3, commit, p]
      - [7, 3, r3-7]
      high_watermark: 8
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
# 72. consumer receives from B: fetch reply: records 7:r3-7/e3, high watermark 8 -> records 7:r3-7/e3
- at: consumer
  do: {deliver: f22}
  answer: {records: [[7, 3, r3-7]]}
  sends: {f23: {to: B, fetch: {offset: 8, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 8, offset_epoch: 3, leader: B, leader_epoch: 3}}
# 73. A: follows in epoch 3: truncates to 8, then appends none, epochs {e0 from 0, e1 from 3, e2 from 4, e3 from 5}, high watermark 8
- at: A
  do:
    follow: {leader_epoch: 3, truncate_to: 8, records: [], epochs: [[0, 0], [1, 3], [2, 4], [3, 5]], high_watermark: 8}
  state:
    A:
      role: follower
      leader_epoch: 3
      log:
      - [0, 0, r0-0]
      - [1, 0, r0-1]
      - [2, 0, r0-2]
      - [3, 1, r1-3]
      - [4, 2, r2-4]
      - [5, 3, r3-5, p]
      - [6, 3, commit, p]
      - [7, 3, r3-7]
      high_watermark: 8
      epochs: [[0, 0], [1, 3], [2, 4], [3, 5]]
---
# The story: append: {broker: A, kind: transactional}; elect: B; end_transaction: B; elect: A; append: A; elect: B; elect: A; append: A; append: A; append: A
schema: 2
id: consumer/stories/seed-11
title: A consumer reads each record once through random writes and clean elections
protocol: consumer
design: {model: consumer, release: '4.4.0'}
role: test
holds_for:
- kip-320
- librdkafka
- history-kept
- seek-to-nearest
- leader-epoch-alone
- partition-epoch
- pair-first-larger-epoch
- pair-timestamp
- pair-earliest
- pair-latest
- strict
origin:
  coverage:
    goal: scenario
    configuration: consumer/4.4.0/general:start.alone=false:clean=4:follows=7,7,0:appends=5,0,0:transactions=1:metadata=15:elapses=15:uncounted=follows,metadata,elapses
    path: 0/1/3/0/0/3/2/4/0/0/0/2/1/1/3/0/0/0/2/2/2/0/0/0/2/1/1/3/0/0/0/2/2/3/0/0/0/2/1/1/2/0/0/0/0/1/1/2/0/0/0/1/1/2/0/0/1/1/1/2/0/0/1/1/1/2/0/0/1
rests_on: []
decisive: 67
configure: {brokers: [A, B], reset: earliest}
setup:
- {at: A, do: {lead: {leader_epoch: 0}}}
- {at: B, do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [], high_watermark: 0}}}
- {at: consumer, do: {metadata: {leader: A, leader_epoch: 0}}}
- {at: consumer, do: {assign: {}}}
start:
  consumer: {fetch_state: initializing}
  A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}
  B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: []}
steps:
# 1. B: follows in epoch 0: truncates to 0, then appends none, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 2. consumer: poll
- at: consumer
  do: {poll: {}}
  sends: {l1: {to: A, list_offsets: {timestamp: earliest, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: await_reset}}
# 3. A receives from consumer: ListOffsets: earliest, leader epoch 0
- at: A
  do: {deliver: l1}
  sends: {l2: {to: consumer, list_offsets_reply: {offset: 0, epoch: 0}}}
  state: {A: {role: leader, leader_epoch: 0, log: [], high_watermark: 0, epochs: [[0, 0]]}}
# 4. consumer receives from A: ListOffsets reply: 0, epoch 0
- at: consumer
  do: {deliver: l2}
  sends: {f1: {to: A, fetch: {offset: 0, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 0, leader: A, leader_epoch: 0}}
# 5. A: append of r0-0 in a transaction of p -> offset 0
- at: A
  do: {append: {records: [r0-0], producer: p}}
  answer: {offset: 0}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 6. B: follows in epoch 0: truncates to 0, then appends 0:r0-0/e0 of p, epochs {e0 from 0}, high watermark 0
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 0, records: [[0, 0, r0-0, p]], epochs: [[0, 0]], high_watermark: 0}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 0, epochs: [[0, 0]]}}
# 7. A: the high watermark moves to 1
- at: A
  do: {high_watermark: 1}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 8. A receives from consumer: fetch at 0, leader epoch 0
- at: A
  do: {deliver: f1}
  sends: {f2: {to: consumer, fetch_reply: {records: [[0, 0, r0-0, p]], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 9. consumer receives from A: fetch reply: records 0:r0-0/e0 of p, high watermark 1 -> records 0:r0-0/e0 of p
- at: consumer
  do: {deliver: f2}
  answer: {records: [[0, 0, r0-0, p]]}
  sends: {f3: {to: A, fetch: {offset: 1, current_leader_epoch: 0}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: A, leader_epoch: 0}}
# 10. A receives from consumer: fetch at 1, leader epoch 0
- at: A
  do: {deliver: f3}
  sends: {f4: {to: consumer, fetch_reply: {records: [], high_watermark: 1}}}
  state: {A: {role: leader, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 11. B: follows in epoch 0: truncates to 1, then appends none, epochs {e0 from 0}, high watermark 1
- at: B
  do: {follow: {leader_epoch: 0, truncate_to: 1, records: [], epochs: [[0, 0]], high_watermark: 1}}
  state: {B: {role: follower, leader_epoch: 0, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0]]}}
# 12. B: becomes leader in epoch 1
- at: B
  do: {lead: {leader_epoch: 1}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 13. A: follows in epoch 1: truncates to 1, then appends none, epochs {e0 from 0, e1 from 1}, high watermark 1
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 1, records: [], epochs: [[0, 0], [1, 1]], high_watermark: 1}}
  state: {A: {role: follower, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 14. consumer: metadata: B leads epoch 1
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 1}}
  sends: {v1: {to: B, offset_for_leader_epoch: {epoch: 0, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 15. consumer receives from A: fetch reply: records none, high watermark 1
- at: consumer
  do: {deliver: f4}
  state: {consumer: {fetch_state: await_validation, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 16. B receives from consumer: OffsetForLeaderEpoch: epoch 0, leader epoch 1
- at: B
  do: {deliver: v1}
  sends: {v2: {to: consumer, offset_for_leader_epoch_reply: {epoch: 0, end_offset: 1}}}
  state: {B: {role: leader, leader_epoch: 1, log: [[0, 0, r0-0, p]], high_watermark: 1, epochs: [[0, 0], [1, 1]]}}
# 17. consumer receives from B: OffsetForLeaderEpoch reply: epoch 0 ends at 1
- at: consumer
  do: {deliver: v2}
  sends: {f5: {to: B, fetch: {offset: 1, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 1, offset_epoch: 0, leader: B, leader_epoch: 1}}
# 18. B: commit of p's transaction -> offset 1
- at: B
  do: {end_transaction: {producer: p, commit: true}}
  answer: {offset: 1}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 1
      epochs: [[0, 0], [1, 1]]
# 19. A: follows in epoch 1: truncates to 1, then appends 1:commit/e1 of p, epochs {e0 from 0, e1 from 1}, high watermark 1
- at: A
  do:
    follow: {leader_epoch: 1, truncate_to: 1, records: [[1, 1, commit, p]], epochs: [[0, 0], [1, 1]], high_watermark: 1}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 1
      epochs: [[0, 0], [1, 1]]
# 20. B: the high watermark moves to 2
- at: B
  do: {high_watermark: 2}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 21. B receives from consumer: fetch at 1, leader epoch 1
- at: B
  do: {deliver: f5}
  sends: {f6: {to: consumer, fetch_reply: {records: [[1, 1, commit, p]], high_watermark: 2}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 22. consumer receives from B: fetch reply: records 1:commit/e1 of p, high watermark 2
- at: consumer
  do: {deliver: f6}
  sends: {f7: {to: B, fetch: {offset: 2, current_leader_epoch: 1}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 1, leader: B, leader_epoch: 1}}
# 23. B receives from consumer: fetch at 2, leader epoch 1
- at: B
  do: {deliver: f7}
  sends: {f8: {to: consumer, fetch_reply: {records: [], high_watermark: 2}}}
  state:
    B:
      role: leader
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 24. A: follows in epoch 1: truncates to 2, then appends none, epochs {e0 from 0, e1 from 1}, high watermark 2
- at: A
  do: {follow: {leader_epoch: 1, truncate_to: 2, records: [], epochs: [[0, 0], [1, 1]], high_watermark: 2}}
  state:
    A:
      role: follower
      leader_epoch: 1
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1]]
# 25. A: becomes leader in epoch 2
- at: A
  do: {lead: {leader_epoch: 2}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1], [2, 2]]
# 26. B: follows in epoch 2: truncates to 2, then appends none, epochs {e0 from 0, e1 from 1, e2 from 2}, high watermark 2
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 2, records: [], epochs: [[0, 0], [1, 1], [2, 2]], high_watermark: 2}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1], [2, 2]]
# 27. consumer: metadata: A leads epoch 2
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 2}}
  sends: {v3: {to: A, offset_for_leader_epoch: {epoch: 1, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: await_validation, offset: 2, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 28. consumer receives from B: fetch reply: records none, high watermark 2
- at: consumer
  do: {deliver: f8}
  state: {consumer: {fetch_state: await_validation, offset: 2, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 29. A receives from consumer: OffsetForLeaderEpoch: epoch 1, leader epoch 2
- at: A
  do: {deliver: v3}
  sends: {v4: {to: consumer, offset_for_leader_epoch_reply: {epoch: 1, end_offset: 2}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1], [2, 2]]
# 30. consumer receives from A: OffsetForLeaderEpoch reply: epoch 1 ends at 2
- at: consumer
  do: {deliver: v4}
  sends: {f9: {to: A, fetch: {offset: 2, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 2, offset_epoch: 1, leader: A, leader_epoch: 2}}
# 31. A: append of r2-2 -> offset 2
- at: A
  do: {append: {records: [r2-2]}}
  answer: {offset: 2}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1], [2, 2]]
# 32. B: follows in epoch 2: truncates to 2, then appends 2:r2-2/e2, epochs {e0 from 0, e1 from 1, e2 from 2}, high watermark 2
- at: B
  do:
    follow:
      leader_epoch: 2
      truncate_to: 2
      records: [[2, 2, r2-2]]
      epochs: [[0, 0], [1, 1], [2, 2]]
      high_watermark: 2
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 2
      epochs: [[0, 0], [1, 1], [2, 2]]
# 33. A: the high watermark moves to 3
- at: A
  do: {high_watermark: 3}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2]]
# 34. A receives from consumer: fetch at 2, leader epoch 2
- at: A
  do: {deliver: f9}
  sends: {f10: {to: consumer, fetch_reply: {records: [[2, 2, r2-2]], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2]]
# 35. consumer receives from A: fetch reply: records 2:r2-2/e2, high watermark 3 -> records 2:r2-2/e2
- at: consumer
  do: {deliver: f10}
  answer: {records: [[2, 2, r2-2]]}
  sends: {f11: {to: A, fetch: {offset: 3, current_leader_epoch: 2}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 2, leader: A, leader_epoch: 2}}
# 36. A receives from consumer: fetch at 3, leader epoch 2
- at: A
  do: {deliver: f11}
  sends: {f12: {to: consumer, fetch_reply: {records: [], high_watermark: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2]]
# 37. B: follows in epoch 2: truncates to 3, then appends none, epochs {e0 from 0, e1 from 1, e2 from 2}, high watermark 3
- at: B
  do: {follow: {leader_epoch: 2, truncate_to: 3, records: [], epochs: [[0, 0], [1, 1], [2, 2]], high_watermark: 3}}
  state:
    B:
      role: follower
      leader_epoch: 2
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2]]
# 38. B: becomes leader in epoch 3
- at: B
  do: {lead: {leader_epoch: 3}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [3, 3]]
# 39. A: follows in epoch 3: truncates to 3, then appends none, epochs {e0 from 0, e1 from 1, e2 from 2, e3 from 3}, high watermark 3
- at: A
  do:
    follow: {leader_epoch: 3, truncate_to: 3, records: [], epochs: [[0, 0], [1, 1], [2, 2], [3, 3]], high_watermark: 3}
  state:
    A:
      role: follower
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [3, 3]]
# 40. consumer: metadata: B leads epoch 3
- at: consumer
  do: {metadata: {leader: B, leader_epoch: 3}}
  sends: {v5: {to: B, offset_for_leader_epoch: {epoch: 2, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 41. consumer receives from A: fetch reply: records none, high watermark 3
- at: consumer
  do: {deliver: f12}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 42. B receives from consumer: OffsetForLeaderEpoch: epoch 2, leader epoch 3
- at: B
  do: {deliver: v5}
  sends: {v6: {to: consumer, offset_for_leader_epoch_reply: {epoch: 2, end_offset: 3}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [3, 3]]
# 43. consumer receives from B: OffsetForLeaderEpoch reply: epoch 2 ends at 3
- at: consumer
  do: {deliver: v6}
  sends: {f13: {to: B, fetch: {offset: 3, current_leader_epoch: 3}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 2, leader: B, leader_epoch: 3}}
# 44. B receives from consumer: fetch at 3, leader epoch 3
- at: B
  do: {deliver: f13}
  sends: {f14: {to: consumer, fetch_reply: {records: [], high_watermark: 3}}}
  state:
    B:
      role: leader
      leader_epoch: 3
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [3, 3]]
# 45. A: becomes leader in epoch 4
- at: A
  do: {lead: {leader_epoch: 4}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 46. B: follows in epoch 4: truncates to 3, then appends none, epochs {e0 from 0, e1 from 1, e2 from 2, e4 from 3}, high watermark 3
- at: B
  do:
    follow: {leader_epoch: 4, truncate_to: 3, records: [], epochs: [[0, 0], [1, 1], [2, 2], [4, 3]], high_watermark: 3}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 47. consumer: metadata: A leads epoch 4
- at: consumer
  do: {metadata: {leader: A, leader_epoch: 4}}
  sends: {v7: {to: A, offset_for_leader_epoch: {epoch: 2, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 2, leader: A, leader_epoch: 4}}
# 48. consumer receives from B: fetch reply: records none, high watermark 3
- at: consumer
  do: {deliver: f14}
  state: {consumer: {fetch_state: await_validation, offset: 3, offset_epoch: 2, leader: A, leader_epoch: 4}}
# 49. A receives from consumer: OffsetForLeaderEpoch: epoch 2, leader epoch 4
- at: A
  do: {deliver: v7}
  sends: {v8: {to: consumer, offset_for_leader_epoch_reply: {epoch: 2, end_offset: 3}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 50. consumer receives from A: OffsetForLeaderEpoch reply: epoch 2 ends at 3
- at: consumer
  do: {deliver: v8}
  sends: {f15: {to: A, fetch: {offset: 3, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 3, offset_epoch: 2, leader: A, leader_epoch: 4}}
# 51. A: append of r4-3 -> offset 3
- at: A
  do: {append: {records: [r4-3]}}
  answer: {offset: 3}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 52. B: follows in epoch 4: truncates to 3, then appends 3:r4-3/e4, epochs {e0 from 0, e1 from 1, e2 from 2, e4 from 3}, high watermark 3
- at: B
  do:
    follow:
      leader_epoch: 4
      truncate_to: 3
      records: [[3, 4, r4-3]]
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
      high_watermark: 3
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3]]
      high_watermark: 3
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 53. A: the high watermark moves to 4
- at: A
  do: {high_watermark: 4}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 54. A receives from consumer: fetch at 3, leader epoch 4
- at: A
  do: {deliver: f15}
  sends: {f16: {to: consumer, fetch_reply: {records: [[3, 4, r4-3]], high_watermark: 4}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 55. consumer receives from A: fetch reply: records 3:r4-3/e4, high watermark 4 -> records 3:r4-3/e4
- at: consumer
  do: {deliver: f16}
  answer: {records: [[3, 4, r4-3]]}
  sends: {f17: {to: A, fetch: {offset: 4, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 4, offset_epoch: 4, leader: A, leader_epoch: 4}}
# 56. B: follows in epoch 4: truncates to 4, then appends none, epochs {e0 from 0, e1 from 1, e2 from 2, e4 from 3}, high watermark 4
- at: B
  do:
    follow: {leader_epoch: 4, truncate_to: 4, records: [], epochs: [[0, 0], [1, 1], [2, 2], [4, 3]], high_watermark: 4}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3]]
      high_watermark: 4
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 57. A: append of r4-4 -> offset 4
- at: A
  do: {append: {records: [r4-4]}}
  answer: {offset: 4}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4]]
      high_watermark: 4
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 58. B: follows in epoch 4: truncates to 4, then appends 4:r4-4/e4, epochs {e0 from 0, e1 from 1, e2 from 2, e4 from 3}, high watermark 4
- at: B
  do:
    follow:
      leader_epoch: 4
      truncate_to: 4
      records: [[4, 4, r4-4]]
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
      high_watermark: 4
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4]]
      high_watermark: 4
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 59. A: the high watermark moves to 5
- at: A
  do: {high_watermark: 5}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 60. A receives from consumer: fetch at 4, leader epoch 4
- at: A
  do: {deliver: f17}
  sends: {f18: {to: consumer, fetch_reply: {records: [[4, 4, r4-4]], high_watermark: 5}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 61. consumer receives from A: fetch reply: records 4:r4-4/e4, high watermark 5 -> records 4:r4-4/e4
- at: consumer
  do: {deliver: f18}
  answer: {records: [[4, 4, r4-4]]}
  sends: {f19: {to: A, fetch: {offset: 5, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 5, offset_epoch: 4, leader: A, leader_epoch: 4}}
# 62. B: follows in epoch 4: truncates to 5, then appends none, epochs {e0 from 0, e1 from 1, e2 from 2, e4 from 3}, high watermark 5
- at: B
  do:
    follow: {leader_epoch: 4, truncate_to: 5, records: [], epochs: [[0, 0], [1, 1], [2, 2], [4, 3]], high_watermark: 5}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4]]
      high_watermark: 5
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 63. A: append of r4-5 -> offset 5
- at: A
  do: {append: {records: [r4-5]}}
  answer: {offset: 5}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4], [5, 4, r4-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 64. B: follows in epoch 4: truncates to 5, then appends 5:r4-5/e4, epochs {e0 from 0, e1 from 1, e2 from 2, e4 from 3}, high watermark 5
- at: B
  do:
    follow:
      leader_epoch: 4
      truncate_to: 5
      records: [[5, 4, r4-5]]
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
      high_watermark: 5
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4], [5, 4, r4-5]]
      high_watermark: 5
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 65. A: the high watermark moves to 6
- at: A
  do: {high_watermark: 6}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4], [5, 4, r4-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 66. A receives from consumer: fetch at 5, leader epoch 4
- at: A
  do: {deliver: f19}
  sends: {f20: {to: consumer, fetch_reply: {records: [[5, 4, r4-5]], high_watermark: 6}}}
  state:
    A:
      role: leader
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4], [5, 4, r4-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
# 67. consumer receives from A: fetch reply: records 5:r4-5/e4, high watermark 6 -> records 5:r4-5/e4
- at: consumer
  do: {deliver: f20}
  answer: {records: [[5, 4, r4-5]]}
  sends: {f21: {to: A, fetch: {offset: 6, current_leader_epoch: 4}}}
  state: {consumer: {fetch_state: fetching, offset: 6, offset_epoch: 4, leader: A, leader_epoch: 4}}
# 68. B: follows in epoch 4: truncates to 6, then appends none, epochs {e0 from 0, e1 from 1, e2 from 2, e4 from 3}, high watermark 6
- at: B
  do:
    follow: {leader_epoch: 4, truncate_to: 6, records: [], epochs: [[0, 0], [1, 1], [2, 2], [4, 3]], high_watermark: 6}
  state:
    B:
      role: follower
      leader_epoch: 4
      log: [[0, 0, r0-0, p], [1, 1, commit, p], [2, 2, r2-2], [3, 4, r4-3], [4, 4, r4-4], [5, 4, r4-5]]
      high_watermark: 6
      epochs: [[0, 0], [1, 1], [2, 2], [4, 3]]
