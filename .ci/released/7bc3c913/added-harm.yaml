schema: 1
id: fencing/review/rule-commit-check-no-zombie-commit
title: The steps with which a change violates no-zombie-commit
protocol: fencing
variant: kafka-4.4
holds_for:
- kafka-4.0
- kafka-4.2
- kafka-4.3
- kafka-4.4
- assignment-epoch-bumped
- assignment-epoch-owned
- client-exclusion
- client-listener
origin:
  coverage:
    goal: ''
    configuration: fencing/4.4.0/general:targets=1:commits=1
    path: 0/0/1/2/3/3/0/0/3/2/0/2/0/0/0/0/1/0/1/0/0/0/1/0/1/0/0/0/1/0/1
rests_on: []
decisive: 11
configure: {topics: {t: 1}}
setup:
- {target: {a: [t-0], b: []}}
- {heartbeat: {member: b, epoch: 0, owned: []}}
- {heartbeat: {member: a, epoch: 0, owned: []}}
- {heartbeat: {member: b, epoch: 1, owned: null}}
start:
  group: {epoch: 2, assignment_epoch: 2, state: stable}
  a: {epoch: 2, state: stable, assigned: {t-0: 2}, pending_revocation: {}}
  b: {epoch: 2, state: stable, assigned: {}, pending_revocation: {}}
  offsets: {}
  staged: {}
steps:
# 1. target assignment: a gets nothing, b gets t-0
- do: {target: {a: [], b: [t-0]}}
  refuse:
  - {do: {heartbeat: {member: a, epoch: 3, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {heartbeat: {member: a, epoch: 1, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: a, epoch: 1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {fetch: {member: a, epoch: 1, partitions: [t-0], require_stable: false}}, error: STALE_MEMBER_EPOCH}
# 2. heartbeat from a, epoch 2 -> epoch 2, assigned nothing
- do: {heartbeat: {member: a, epoch: 2, owned: null}}
  answer: {epoch: 2, assigned: []}
  state:
    group: {epoch: 3, assignment_epoch: 3, state: reconciling}
    a: {epoch: 2, state: unrevoked, assigned: {}, pending_revocation: {t-0: 2}}
  refuse:
  - {do: {commit: {member: a, epoch: 3, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {heartbeat: {member: b, epoch: 1, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {heartbeat: {member: b, epoch: 1, owned: [t-0]}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: b, epoch: 1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
# 3. heartbeat from a, epoch 2, owns nothing -> epoch 3, no assignment sent
- do: {heartbeat: {member: a, epoch: 2, owned: []}}
  answer: {epoch: 3, assigned: null}
  state: {a: {epoch: 3, state: stable, assigned: {}, pending_revocation: {}}}
  refuse:
  - {do: {heartbeat: {member: z, epoch: 1, owned: null}}, error: UNKNOWN_MEMBER_ID}
  - {do: {commit: {member: z, epoch: 1, offsets: {t-0: 7}}}, error: UNKNOWN_MEMBER_ID}
  - {do: {fetch: {member: z, epoch: 1, partitions: [t-0], require_stable: false}}, error: UNKNOWN_MEMBER_ID}
  - {do: {leave: {member: z, epoch: -1}}, error: UNKNOWN_MEMBER_ID}
# 4. heartbeat from b, epoch 2 -> epoch 3, assigned t-0
- do: {heartbeat: {member: b, epoch: 2, owned: null}}
  answer: {epoch: 3, assigned: [t-0]}
  state:
    group: {epoch: 3, assignment_epoch: 3, state: stable}
    b: {epoch: 3, state: stable, assigned: {t-0: 3}, pending_revocation: {}}
# 5. commit from a, epoch 2: t-0 = 10 -> STALE_MEMBER_EPOCH
- do: {commit: {member: a, epoch: 2, offsets: {t-0: 10}}}
  error: STALE_MEMBER_EPOCH
# 6. heartbeat from a, epoch 3 -> epoch 3, no assignment sent
- do: {heartbeat: {member: a, epoch: 3, owned: null}}
  answer: {epoch: 3, assigned: null}
# 7. heartbeat from b, epoch 3, owns t-0 -> epoch 3, no assignment sent
- do: {heartbeat: {member: b, epoch: 3, owned: [t-0]}}
  answer: {epoch: 3, assigned: null}
# 8. heartbeat from a, epoch 3 -> epoch 3, no assignment sent
- do: {heartbeat: {member: a, epoch: 3, owned: null}}
  answer: {epoch: 3, assigned: null}
# 9. heartbeat from b, epoch 3 -> epoch 3, no assignment sent
- do: {heartbeat: {member: b, epoch: 3, owned: null}}
  answer: {epoch: 3, assigned: null}
# 10. heartbeat from a, epoch 3 -> epoch 3, no assignment sent
- do: {heartbeat: {member: a, epoch: 3, owned: null}}
  answer: {epoch: 3, assigned: null}
# 11. heartbeat from b, epoch 3 -> epoch 3, no assignment sent
- do: {heartbeat: {member: b, epoch: 3, owned: null}}
  answer: {epoch: 3, assigned: null}
