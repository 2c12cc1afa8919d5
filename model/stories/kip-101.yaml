# KIP-101's first scenario.
title: A restarted follower drops an acknowledged record, and then becomes the leader
configuration: replication/0.10
set: {start.records: 1}
steps:
- produce: A       # B copies the record, but its high watermark stays at 1.
- hold: {from: A, to: B, message: fetch_reply}
- restart: B       # B truncates to that high watermark. With the fix, it asks A instead.
- crash: A
- elect: B
expect:
  leader-has-committed: fails because KAFKA-1211
  isr-has-committed: fails because KAFKA-1211
  no-acked-record-lost: fails because KAFKA-1211
  watermark-replicated: fails because KAFKA-1211
  latest-offset-monotonic: fails because KAFKA-1211
