# KIP-320's discussion thread rejects `findOffsets` because of this race. No release has it.
title: The log changes between the look-up of an offset and the seek to it
configuration: consumer/find-offsets
set: {start.ends: [3, 2, 1], start.read: 3, reset: none}
steps:
- elect: [B, unclean]
- append: B
- find_offset      # The answer is offset 2, without an epoch.
- hold: consumer
- elect: [C, unclean]
- append: C
- append: C
- seek: found
expect:
  no-record-skipped: fails
