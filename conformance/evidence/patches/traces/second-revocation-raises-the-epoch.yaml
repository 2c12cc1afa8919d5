schema: 1
id: fencing/fixed/second-revocation-raises-the-epoch
title: A member gets a new epoch between two revocations, so its late commit is rejected
protocol: fencing
variant: kafka-4.0
holds_for: [kafka-4.0]
origin: {written: {source: docs/findings/late-commit-after-second-revocation.md}}
rests_on: [KAFKA-19974, ConsumerGroup#validateOffsetCommit]
decisive: 6
configure: {topics: {t: 2}}
setup:
- target: {a: [t-0, t-1], b: []}
- heartbeat: {member: b, epoch: 0, owned: []}
- heartbeat: {member: a, epoch: 0, owned: []}
- heartbeat: {member: b, epoch: 1, owned: null}
start: {offsets: {}}
steps:
- do: {target: {a: [t-1], b: [t-0]}}
- do: {heartbeat: {member: a, epoch: 2, owned: null}}
  answer: {epoch: 2, assigned: [t-1]}
- do: {target: {a: [], b: [t-0, t-1]}}
- do: {heartbeat: {member: a, epoch: 2, owned: [t-1]}}
  answer: {epoch: 3, assigned: []}
  note: Kafka 4.1 raises the epoch here. Later releases keep it.
- do: {heartbeat: {member: b, epoch: 2, owned: null}}
  answer: {epoch: 4, assigned: [t-0]}
- do: {commit: {member: a, epoch: 2, offsets: {t-0: 10}}}
  error: STALE_MEMBER_EPOCH
