schema: 1
id: fencing/pending/pr-23542/with/late-leave
title: A late temporary leave suspends the member that has returned, so its commit is rejected
protocol: fencing
variant: kafka-4.4
holds_for: []
origin:
  counterexample:
    property: S4'
    configuration: fencing/4.4.0/general:members=1:commits=1:sessions=1:leaves=1:returns=1:statics=a:grip=true:rule.static_rejoin=accepted
    path: 0/3/2/2/0/0/0/2
rests_on: []
decisive: 3
configure: {topics: {t: 1}}
setup: [{target: {a: [t-0]}}, {heartbeat: {member: a, epoch: 0, owned: [], instance: i1}}]
start:
  group: {epoch: 1, assignment_epoch: 1, state: stable}
  a: {epoch: 1, state: stable, assigned: {t-0: 1}, pending_revocation: {}}
  offsets: {}
  staged: {}
steps:
# 1. heartbeat from a, epoch 0, owns nothing, instance `i1` -> epoch 1, assigned t-0
- do: {heartbeat: {member: a, epoch: 0, owned: [], instance: i1}}
  answer: {epoch: 1, assigned: [t-0]}
  refuse:
  - {do: {heartbeat: {member: a, epoch: 2, owned: null, instance: i1}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: a, epoch: 2, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
  - {do: {fetch: {member: a, epoch: 2, partitions: [t-0], require_stable: false}}, error: STALE_MEMBER_EPOCH}
  - {do: {heartbeat: {member: z, epoch: 1, owned: null}}, error: UNKNOWN_MEMBER_ID}
# 2. a leaves, epoch -2, instance `i1` -> epoch -2
- do: {leave: {member: a, epoch: -2, instance: i1}}
  answer: {epoch: -2}
  state:
    group: {epoch: 1, assignment_epoch: 1, state: reconciling}
    a: {epoch: -2, state: stable, assigned: {t-0: 0}, pending_revocation: {}}
  refuse:
  - {do: {commit: {member: z, epoch: 1, offsets: {t-0: 7}}}, error: UNKNOWN_MEMBER_ID}
  - {do: {fetch: {member: z, epoch: 1, partitions: [t-0], require_stable: false}}, error: UNKNOWN_MEMBER_ID}
  - {do: {leave: {member: z, epoch: -1}}, error: UNKNOWN_MEMBER_ID}
# 3. commit from a, epoch 1: t-0 = 10 -> STALE_MEMBER_EPOCH
- do: {commit: {member: a, epoch: 1, offsets: {t-0: 10}}}
  error: STALE_MEMBER_EPOCH
