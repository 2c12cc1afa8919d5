# The steps of kip-320-consumer.yaml, with the fix.
configuration: consumer/2.2
rules: {KIP-320: applied}
set: {start.ends: 1, start.read: 1}
steps:
- elect: [B, unclean]
- append: B
- follow: C
- append: B
- hold: consumer
- elect: [C, unclean]
- append: C
- append: C
- follow: B
- release: consumer
- hold: consumer
- elect: [A, unclean]
- append: A
expect:
  truncation-reported: holds
  no-record-skipped: holds
