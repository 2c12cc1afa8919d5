# The example in KIP-1251's motivation. Member a owns t-0 in epoch 1.
title: The owner's commit races with its heartbeat, and gets STALE_MEMBER_EPOCH
configuration: fencing/4.2
steps:
- commit: a        # It stays in flight, because a later step delivers it.
- join: b          # Member a gets epoch 2, and keeps t-0.
- deliver: {from: a, message: commit}
expect:
  owner-commit-accepted: fails because KIP-1251
  held-partition-commit-accepted: fails because KIP-1251
