# The steps of kip-320-zombie-leader.yaml, with the fix.
configuration: replication/2.0.1
rules: {KIP-320: applied}
steps:
- produce: A
- hold: [metadata, B]
- hold: [metadata, C]
- elect: B
- elect: A
- produce: A
- metadata: [B, 1]
- metadata: [C, 1]
expect:
  isr-has-committed: holds
  watermark-replicated: holds
  truncation-is-minimal: holds
