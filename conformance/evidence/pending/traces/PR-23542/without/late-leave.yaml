schema: 1
id: fencing/pending/pr-23542/without/late-leave
title: A static member that returns before its leave arrives gets UNRELEASED_INSTANCE_ID
protocol: fencing
variant: kafka-4.4
holds_for:
- kafka-4.0
- kafka-4.2
- kafka-4.3
- kafka-4.4
- revocation-epoch-bumped
- revocation-epoch-kept
- assignment-epoch-bumped
- client-exclusion
- client-listener
origin:
  coverage:
    goal: ''
    configuration: fencing/4.4.0/general:members=1:commits=1:sessions=1:leaves=1:returns=1:statics=a:grip=true
    path: 0/3/2/2/0/1/0
rests_on: []
decisive: 2
configure: {topics: {t: 1}}
setup: [{target: {a: [t-0]}}, {heartbeat: {member: a, epoch: 0, owned: [], instance: i1}}]
start:
  group: {epoch: 1, assignment_epoch: 1, state: stable}
  a: {epoch: 1, state: stable, assigned: {t-0: 1}, pending_revocation: {}}
  offsets: {}
  staged: {}
steps:
# 1. heartbeat from a, epoch 0, owns nothing, instance `i1` -> UNRELEASED_INSTANCE_ID
- do: {heartbeat: {member: a, epoch: 0, owned: [], instance: i1}}
  error: UNRELEASED_INSTANCE_ID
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
