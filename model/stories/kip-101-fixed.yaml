# The steps of kip-101.yaml, with the fix.
configuration: replication/0.10
rules: {KIP-101: applied}
set: {start.records: 1}
steps:
- produce: A
- hold: {from: A, to: B, message: fetch_reply}
- restart: B
- crash: A
- elect: B
expect:
  leader-has-committed: holds
  isr-has-committed: holds
  no-acked-record-lost: holds
  watermark-replicated: holds
  latest-offset-monotonic: fails because KIP-207
