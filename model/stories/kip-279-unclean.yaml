# The unclean elections that KIP-279's pull request tests: each broker writes alone in two epochs.
title: Logs diverge after three unclean elections
configuration: replication/1.1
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
- start: A         # B has never seen A's last epoch. With the fix, A asks again for an earlier one.
expect:
  logs-match-by-epoch: fails because KAFKA-6361
  follower-log-is-prefix: fails because KAFKA-6361
