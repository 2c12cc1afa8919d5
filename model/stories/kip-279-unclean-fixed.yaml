# The steps of kip-279-unclean.yaml, with the fix.
configuration: replication/1.1
rules: {KIP-279: applied}
set: {start.records: 1}
steps:
- stop: B
- produce: A
- stop: A
- start: B
- elect: [B, unclean]
- produce: B
- stop: B
- start: A
- elect: [A, unclean]
- produce: A
- stop: A
- start: B
- elect: [B, unclean]
- produce: B
- start: A
expect:
  logs-match-by-epoch: holds
  follower-log-is-prefix: holds
