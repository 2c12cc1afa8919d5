# The review of KIP-279 rejects this design because of these steps. No release has it.
title: A future replica that is offline misses a truncation, and keeps the removed records
configuration: replication/4.4
rules: {future_replica: currents-offset}
set: {start.records: 1}
steps:
- hold: [A, B]
- produce: A
- produce: A
- hold: copy
- alter_log_dirs: A
- copy: A
- copy: A          # The future replica has a record above the high watermark.
- disk_offline: A
- elect: B
- release: [A, B]  # A truncates that record.
- produce: B
- produce: B
- disk_online: A
expect:
  isr-has-committed: fails because rule-future_replica
  isr-logs-agree: fails because rule-future_replica
  logs-match-by-epoch: fails because rule-future_replica
  follower-log-is-prefix: fails because rule-future_replica
