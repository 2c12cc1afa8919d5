schema: 0
id: fencing/bugs/late-commit-after-second-revocation-twin
title: 'With the fix: late-commit-after-second-revocation: A late commit overwrites the new owner''s offset'
protocol: fencing
variant: kafka-4.3
holds_for: [assignment-epoch-owned]
origin:
  twin:
    of: fencing/bugs/late-commit-after-second-revocation
    configuration: fencing/kafka-4.3/two-members-two-targets:rule.commit_check=assignment-epoch-owned:rule.static_rejoin=rejected
rests_on: [late-commit-after-second-revocation]
decisive: 6
configure: {topics: {t: 2}}
setup:
- {target: {a: [t-0, t-1], b: []}}
- {heartbeat: {member: b, epoch: 0, owned: []}}
- {heartbeat: {member: a, epoch: 0, owned: []}}
- {heartbeat: {member: b, epoch: 1, owned: null}}
start:
  group: {epoch: 2, assignment_epoch: 2, state: stable}
  a: {epoch: 2, state: stable, assigned: {t-0: 2, t-1: 2}, pending_revocation: {}}
  b: {epoch: 2, state: stable, assigned: {}, pending_revocation: {}}
  offsets: {}
  staged: {}
steps:
# 1. target assignment: a gets t-1, b gets t-0
- do: {target: {a: [t-1], b: [t-0]}}
  refuse:
  - {do: {heartbeat: {member: a, epoch: 3, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {heartbeat: {member: a, epoch: 1, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: a, epoch: 1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {fetch: {member: a, epoch: 1, partitions: [t-0], require_stable: false}}, error: STALE_MEMBER_EPOCH}
# 2. heartbeat from a, epoch 2 -> epoch 2, assigned t-1
- do: {heartbeat: {member: a, epoch: 2, owned: null}}
  answer: {epoch: 2, assigned: [t-1]}
  state:
    group: {epoch: 3, assignment_epoch: 3, state: reconciling}
    a: {epoch: 2, state: unrevoked, assigned: {t-1: 2}, pending_revocation: {t-0: 2}}
  refuse:
  - {do: {commit: {member: a, epoch: 3, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {heartbeat: {member: b, epoch: 1, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {heartbeat: {member: b, epoch: 1, owned: [t-0]}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: b, epoch: 1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
# 3. target assignment: a gets nothing, b gets t-0 t-1
- do: {target: {a: [], b: [t-0, t-1]}}
  refuse:
  - {do: {heartbeat: {member: z, epoch: 1, owned: null}}, error: UNKNOWN_MEMBER_ID}
  - {do: {commit: {member: z, epoch: 1, offsets: {t-0: 7}}}, error: UNKNOWN_MEMBER_ID}
  - {do: {fetch: {member: z, epoch: 1, partitions: [t-0], require_stable: false}}, error: UNKNOWN_MEMBER_ID}
  - {do: {leave: {member: z, epoch: -1}}, error: UNKNOWN_MEMBER_ID}
# 4. heartbeat from a, epoch 2, owns t-1 -> epoch 2, assigned nothing
- do: {heartbeat: {member: a, epoch: 2, owned: [t-1]}}
  answer: {epoch: 2, assigned: []}
  state:
    group: {epoch: 4, assignment_epoch: 4, state: reconciling}
    a: {epoch: 2, state: unrevoked, assigned: {}, pending_revocation: {t-1: 2}}
# 5. heartbeat from b, epoch 2 -> epoch 4, assigned t-0
- do: {heartbeat: {member: b, epoch: 2, owned: null}}
  answer: {epoch: 4, assigned: [t-0]}
  state: {b: {epoch: 4, state: unreleased, assigned: {t-0: 4}, pending_revocation: {}}}
# 6. commit from a, epoch 2: t-0 = 10 -> STALE_MEMBER_EPOCH
- do: {commit: {member: a, epoch: 2, offsets: {t-0: 10}}}
  error: STALE_MEMBER_EPOCH
