# The steps of kip-320.yaml, with the fix.
configuration: replication/2.0.1
rules: {KIP-320: applied}
steps:
- hold: [A, C]
- produce: A
- hold: B
- elect: C
- release: [A, C]
- produce: C
- produce: C
- elect: A
expect:
  isr-has-committed: holds
  logs-match-by-epoch: holds
  watermark-replicated: holds
  isr-logs-agree: holds
  follower-log-is-prefix: holds
