# KIP-320's reason for the current leader epoch in every request.
title: A follower truncates at a leader that has already been replaced
configuration: replication/2.0.1
steps:
- produce: A
- hold: [metadata, B]
- hold: [metadata, C]
- elect: B
- elect: A
- produce: A       # B and C copy this record, although they know of neither election.
- metadata: [B, 1]
- metadata: [C, 1] # C now follows B, which believes that it leads.
expect:
  isr-has-committed: fails because KIP-320
  watermark-replicated: fails because KIP-320
  truncation-is-minimal: fails because KIP-320
