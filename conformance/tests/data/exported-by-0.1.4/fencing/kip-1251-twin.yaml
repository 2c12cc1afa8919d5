schema: 0
id: fencing/bugs/kip-1251-twin
title: 'With the fix: KIP-1251: The owner''s commit is rejected if its member epoch has just risen'
protocol: fencing
variant: kafka-4.2
holds_for: [kafka-4.3, kafka-4.4, assignment-epoch-bumped, assignment-epoch-owned]
origin:
  twin:
    of: fencing/bugs/kip-1251
    configuration: fencing/4.2.2/two-members-two-targets:rule.commit_check=assignment-epoch
rests_on: [KIP-1251]
decisive: 3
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
# 1. target assignment: a gets t-0 t-1, b gets nothing
- do: {target: {a: [t-0, t-1], b: []}}
  refuse:
  - {do: {heartbeat: {member: a, epoch: 3, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {heartbeat: {member: a, epoch: 1, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: a, epoch: 1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {fetch: {member: a, epoch: 1, partitions: [t-0], require_stable: false}}, error: STALE_MEMBER_EPOCH}
# 2. heartbeat from a, epoch 2 -> epoch 3, no assignment sent
- do: {heartbeat: {member: a, epoch: 2, owned: null}}
  answer: {epoch: 3, assigned: null}
  state:
    group: {epoch: 3, assignment_epoch: 3, state: reconciling}
    a: {epoch: 3, state: stable, assigned: {t-0: 2, t-1: 2}, pending_revocation: {}}
  refuse:
  - {do: {heartbeat: {member: a, epoch: 2, owned: null}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: a, epoch: 4, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {heartbeat: {member: b, epoch: 1, owned: [t-0]}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: b, epoch: 1, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
# 3. commit from a, epoch 2: t-0 = 10 -> committed t-0
- do: {commit: {member: a, epoch: 2, offsets: {t-0: 10}}}
  answer: {committed: [t-0]}
  state: {offsets: {t-0: 10}}
  refuse:
  - {do: {heartbeat: {member: z, epoch: 1, owned: null}}, error: UNKNOWN_MEMBER_ID}
  - {do: {commit: {member: z, epoch: 1, offsets: {t-0: 7}}}, error: UNKNOWN_MEMBER_ID}
  - {do: {fetch: {member: z, epoch: 1, partitions: [t-0], require_stable: false}}, error: UNKNOWN_MEMBER_ID}
  - {do: {leave: {member: z, epoch: -1}}, error: UNKNOWN_MEMBER_ID}
