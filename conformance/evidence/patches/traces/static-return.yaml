schema: 1
id: fencing/fixed/static-return
title: "With the fix: a static member's stale commit is still rejected after it returns with the same id"
protocol: fencing
variant: kafka-4.4
holds_for: []
origin: {written: {source: docs/findings/static-return.md}}
rests_on: [KIP-1251, GroupMetadataManager#consumerGroupStaticMemberGroupLeave]
decisive: 13
configure: {topics: {t: 1}}
setup:
- target: {a: [t-0]}
- heartbeat: {member: a, epoch: 0, owned: [], instance: i}
start: {offsets: {}}
steps:
- do: {target: {b: [t-0]}}
- do: {heartbeat: {member: b, epoch: 0, owned: []}}
  answer: {epoch: 2, assigned: []}
- do: {heartbeat: {member: a, epoch: 1, owned: null, instance: i}}
  answer: {epoch: 1, assigned: []}
- do: {heartbeat: {member: a, epoch: 1, owned: [], instance: i}}
  answer: {epoch: 2, assigned: null}
- do: {heartbeat: {member: b, epoch: 2, owned: null}}
  answer: {epoch: 2, assigned: [t-0]}
- do: {commit: {member: b, epoch: 2, offsets: {t-0: 100}}}
  answer: {committed: [t-0]}
- do: {target: {a: [t-0]}}
- do: {heartbeat: {member: b, epoch: 2, owned: null}}
  answer: {epoch: 2, assigned: []}
- do: {heartbeat: {member: b, epoch: 2, owned: []}}
  answer: {epoch: 3, assigned: null}
- do: {heartbeat: {member: a, epoch: 2, owned: null, instance: i}}
  answer: {epoch: 3, assigned: [t-0]}
- do: {leave: {member: a, epoch: -2, instance: i}}
  answer: {epoch: -2}
- do: {heartbeat: {member: a, epoch: 0, owned: [], instance: i}}
  answer: {epoch: 3, assigned: [t-0]}
- do: {commit: {member: a, epoch: 1, offsets: {t-0: 50}, instance: i}}
  error: STALE_MEMBER_EPOCH
  state: {offsets: {t-0: 100}}
- do: {commit: {member: a, epoch: 3, offsets: {t-0: 150}, instance: i}}
  answer: {committed: [t-0]}
