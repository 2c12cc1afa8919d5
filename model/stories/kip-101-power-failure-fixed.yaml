# The steps of kip-101-power-failure.yaml, with the fix.
configuration: replication/0.10
rules: {KIP-101: applied}
set: {start.records: 1}
steps:
- produce: A
- crash: A
- crash: B
- start: {broker: B, keep: 1}
- elect: [B, unclean]
- produce: B
- start: A
expect:
  follower-log-is-prefix: holds
