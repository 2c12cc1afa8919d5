# The steps of kip-279-future-replica.yaml, with the future replica of every release, which compares epochs.
configuration: replication/4.4
set: {start.records: 1}
steps:
- hold: [A, B]
- produce: A
- produce: A
- hold: copy
- alter_log_dirs: A
- copy: A
- copy: A
- disk_offline: A
- elect: B
- release: [A, B]
- produce: B
- produce: B
- disk_online: A
expect:
  isr-has-committed: holds
  isr-logs-agree: holds
  logs-match-by-epoch: holds
  follower-log-is-prefix: holds
