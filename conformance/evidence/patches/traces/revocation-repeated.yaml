# No variant passes this trace. `finding` uses it to confirm a fix of late-heartbeat-takes-the-revocation-with-it in the
# coordinator (model-labelled).
schema: 2
id: fencing/fix/revocation-repeated
title: The coordinator repeats a revocation whose response the member has not received
protocol: fencing
design: {variant: kafka-4.4}
role: test
holds_for: []
origin: {written: {source: docs/findings/late-heartbeat-takes-the-revocation-with-it.md}}
rests_on: [KIP-848]
decisive: 4
configure: {topics: {t: 2}}
setup:
- {target: {a: [t-0, t-1], b: []}}
- {heartbeat: {member: b, epoch: 0, owned: []}}
- {heartbeat: {member: a, epoch: 0, owned: []}}
- {heartbeat: {member: b, epoch: 1, owned: null}}
start: {}
steps:
- do: {heartbeat: {member: a, epoch: 2, owned: [t-0, t-1], topics: [t], rebalance_timeout_ms: 300000}}
  answer: {epoch: 2, assigned: [t-0, t-1]}
- do: {target: {a: [t-1], b: [t-0]}}
- do: {heartbeat: {member: a, epoch: 2, owned: null}}
  answer: {epoch: 2, assigned: [t-1]}
  note: The member no longer waits for this response.
- do: {heartbeat: {member: a, epoch: 2, owned: null}}
  answer: {epoch: 2, assigned: [t-1]}
