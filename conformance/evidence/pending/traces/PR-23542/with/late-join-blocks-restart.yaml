schema: 1
id: fencing/pending/pr-23542/with/late-join-blocks-restart
title: The late join of a crashed static member takes the instance id from its successor
protocol: fencing
variant: kafka-4.4
holds_for: []
origin:
  counterexample:
    property: L5
    configuration: fencing/4.4.0/general:members=1:commits=1:sessions=1:leaves=1:returns=1:crashes=1:restarts=1:statics=a:grip=true:rule.static_rejoin=accepted
    path: 0/3/2/2/0/0/0/1/0/2/0/0/1/2/1/0/0/0/0/0/0
rests_on: []
decisive: 7
configure: {topics: {t: 1}}
setup: [{target: {a: [t-0], a2: []}}, {heartbeat: {member: a, epoch: 0, owned: [], instance: i1}}]
start:
  group: {epoch: 1, assignment_epoch: 1, state: stable}
  a: {epoch: 1, state: stable, assigned: {t-0: 1}, pending_revocation: {}}
  a2: null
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
  - {do: {heartbeat: {member: a2, epoch: 1, owned: null, instance: i1}}, error: FENCED_INSTANCE_ID}
# 2. a leaves, epoch -2, instance `i1` -> epoch -2
- do: {leave: {member: a, epoch: -2, instance: i1}}
  answer: {epoch: -2}
  state:
    group: {epoch: 1, assignment_epoch: 1, state: reconciling}
    a: {epoch: -2, state: stable, assigned: {t-0: 0}, pending_revocation: {}}
  refuse:
  - {do: {commit: {member: a2, epoch: 1, offsets: {t-0: 7}}}, error: UNKNOWN_MEMBER_ID}
  - {do: {heartbeat: {member: z, epoch: 1, owned: null}}, error: UNKNOWN_MEMBER_ID}
  - {do: {fetch: {member: z, epoch: 1, partitions: [t-0], require_stable: false}}, error: UNKNOWN_MEMBER_ID}
  - {do: {leave: {member: z, epoch: -1}}, error: UNKNOWN_MEMBER_ID}
# 3. heartbeat from a, epoch 1, owns t-0, instance `i1` -> FENCED_MEMBER_EPOCH
- do: {heartbeat: {member: a, epoch: 1, owned: [t-0], instance: i1}}
  error: FENCED_MEMBER_EPOCH
# 4. commit from a, epoch 1: t-0 = 10 -> STALE_MEMBER_EPOCH
- do: {commit: {member: a, epoch: 1, offsets: {t-0: 10}}}
  error: STALE_MEMBER_EPOCH
# 5. the session timer of a expires
- do: {expire: {timer: session, member: a}}
  state: {group: {epoch: 2, assignment_epoch: 2, state: empty}, a: null}
  refuse: [{do: {heartbeat: {member: a, epoch: 1, owned: null, instance: i1}}, error: UNKNOWN_MEMBER_ID}]
# 6. heartbeat from a, epoch 0, owns nothing, instance `i1` -> epoch 3, assigned t-0
- do: {heartbeat: {member: a, epoch: 0, owned: [], instance: i1}}
  answer: {epoch: 3, assigned: [t-0]}
  state:
    group: {epoch: 3, assignment_epoch: 3, state: stable}
    a: {epoch: 3, state: stable, assigned: {t-0: 3}, pending_revocation: {}}
  refuse:
  - {do: {heartbeat: {member: a, epoch: 2, owned: null, instance: i1}}, error: FENCED_MEMBER_EPOCH}
  - {do: {commit: {member: a, epoch: 2, offsets: {t-0: 7}}}, error: STALE_MEMBER_EPOCH}
# 7. heartbeat from a2, epoch 0, owns nothing, instance `i1` -> UNRELEASED_INSTANCE_ID
- do: {heartbeat: {member: a2, epoch: 0, owned: [], instance: i1}}
  error: UNRELEASED_INSTANCE_ID
