# The steps of kip-320-find-offsets.yaml, with a client that keeps the epoch of the look-up.
configuration: consumer/find-offsets-and-cache
set: {start.ends: [3, 2, 1], start.read: 3, reset: none}
steps:
- elect: [B, unclean]
- append: B
- find_offset
- hold: consumer
- elect: [C, unclean]
- append: C
- append: C
- seek: found
expect:
  no-record-skipped: holds
