# The steps of kip-101.yaml, with a design that the review of KIP-279 rejects:
# if the answer has no epoch, the follower truncates to the smaller of that answer and its high watermark.
configuration: replication/kip-320-below-ibp-2.0+min-with-high-watermark
set: {start.records: 1}
steps:
- produce: A
- hold: {from: A, to: B, message: fetch_reply}
- restart: B
- crash: A
- elect: B
expect:
  leader-has-committed: fails because min-with-high-watermark
  isr-has-committed: fails because min-with-high-watermark
  no-acked-record-lost: fails because min-with-high-watermark
  watermark-replicated: fails because min-with-high-watermark
  latest-offset-monotonic: fails because min-with-high-watermark
  truncation-is-minimal: fails because min-with-high-watermark
