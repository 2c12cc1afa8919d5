# The zombie follower of KIP-320 and KAFKA-6880.
title: A follower that missed an election fetches from the returned leader, and keeps a truncated record
configuration: replication/2.0.1
steps:
- hold: [A, C]
- produce: A       # Only B copies this record.
- hold: B          # B misses both elections.
- elect: C
- release: [A, C]  # A truncates its record.
- produce: C
- produce: C
- elect: A
expect:
  isr-has-committed: fails because KIP-320
  logs-match-by-epoch: fails because KIP-320
  watermark-replicated: fails because KIP-320
  isr-logs-agree: fails because KIP-320
  follower-log-is-prefix: fails because KIP-320
