# The fast leader fail-over of KIP-279 and KAFKA-6361.
title: Logs diverge after two quick elections
configuration: replication/1.1
set: {start.records: 1}
steps:
- hold: [A, B]     # The brokers do not hear from each other until the end.
- produce: A
- elect: B
- produce: B
- elect: A
- produce: A
expect:
  isr-has-committed: fails because KAFKA-6361
  logs-match-by-epoch: fails because KAFKA-6361
  follower-log-is-prefix: fails because KAFKA-6361
  isr-logs-agree: fails because KAFKA-6361
