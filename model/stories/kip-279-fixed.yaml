# The steps of kip-279.yaml, with the fix.
configuration: replication/1.1
rules: {KIP-279: applied}
set: {start.records: 1}
steps:
- hold: [A, B]
- produce: A
- elect: B
- produce: B
- elect: A
- produce: A
expect:
  isr-has-committed: holds
  logs-match-by-epoch: holds
  follower-log-is-prefix: holds
  isr-logs-agree: holds
