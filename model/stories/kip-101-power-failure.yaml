# KIP-101's second scenario. The power failure loses a record with or without the KIP.
title: After a power failure, two replicas keep different records at one offset
configuration: replication/0.10
set: {start.records: 1}
steps:
- produce: A
- crash: A
- crash: B
- start: {broker: B, keep: 1}    # B had not flushed the second record.
- elect: [B, unclean]
- produce: B
- start: A
expect:
  follower-log-is-prefix: fails because KAFKA-1211
