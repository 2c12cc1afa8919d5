# One trace for each bug in docs/findings/kfake.md. This is not a list of all failures.
- trace: fencing/commit/late-commit-after-the-new-owners-fetch
  step: '7'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The epoch check skips partitions that the member does not own.
- trace: consumer/regression/kafka-10113-position-and-divergence
  step: '3'
  message: 'sends v2: expected to consumer: OffsetForLeaderEpoch reply: epoch 1 ends at 3, got to consumer: OffsetForLeaderEpoch reply: epoch -1 ends at -1'
  reason: An epoch has no end until the next epoch has a record.
- trace: fencing/static/session-expires-while-away
  step: '2'
  message: 'answer: expected no answer, got error (the member is still in the group after its session timeout)'
  reason: A temporary leave stops the session timer.
- trace: fencing/heartbeat/only-the-subscription
  step: '1'
  message: 'answer: expected epoch 2, assigned t-0 u-0, got error (the heartbeat succeeded, but the subscription did not change)'
  reason: Only a full heartbeat changes the subscription.
- trace: compaction/black-box/open-transaction-then-abort
  step: '7'
  message: 'answer: expected 0 first=kept, 1 k=v1, got 0 first=kept'
  reason: Compaction passes the last stable offset.
- trace: compaction/black-box/log-start-stays
  step: '7'
  message: 'answer: expected 2 k=v3, got error OFFSET_OUT_OF_RANGE'
  reason: Compaction moves the log start offset.
- trace: compaction/black-box/tombstone-with-old-timestamp
  step: '7'
  message: 'answer: expected 0 first=kept, 2 k=(null), got 0 first=kept'
  reason: A tombstone expires by its own timestamp.
