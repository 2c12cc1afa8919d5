# The steps of kip-320-zombie-leader.yaml, with a design that KIP-320 rejects:
# a fetch carries the epoch of the follower's last record.
configuration: replication/2.0.1
rules: {request_epoch: expected}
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
  isr-has-committed: fails
  watermark-replicated: fails
  truncation-is-minimal: fails
  truncation-ends: fails because rule-request_epoch
