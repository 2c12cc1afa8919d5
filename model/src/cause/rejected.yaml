# The rules of each design that a KIP rejected, separated by spaces, and what that design does wrong. `+NAME` is a mutant.

+no-epoch-to-high-watermark: >-
  If the response has no epoch, the follower falls back to its high watermark instead of the leader's offset. That value
  lags, so it drops a committed record while the inter-broker protocol is older than 2.0.
+min-with-high-watermark: >-
  If the response has no epoch, the follower takes the smaller of the leader's offset and its own lagging high watermark,
  so it drops a committed record.
+unknown-epoch-to-high-watermark: >-
  A follower that cannot look up the response's epoch falls back to its lagging high watermark, which could drop a
  committed record. Only a release without the fix of KAFKA-7415 gets there, and there the fallback prevents a divergence.
+one-round: >-
  The follower truncates once, although it lacks the response's epoch, so it keeps records that diverge in an earlier epoch.
future_replica=currents-offset: >-
  The future replica copies the current replica's truncation offset instead of comparing epochs, so it keeps a removed
  record if it misses a truncation.
future_replica=asks-once: >-
  The future replica looks up its latest epoch only once. If the current replica lacks that epoch, the logs can diverge
  below the offset in the response.
batch_cut=batch-base: >-
  After truncating inside a batch, the follower fetches from that batch's base offset, so its high watermark
  can reach the log end. Like the design that was taken, it does not compare the records below that offset.
request_epoch=expected: >-
  A fetch carries the epoch of the follower's last record, which does not show that either broker has missed an election.
detection=leader: >-
  The consumer does not validate its position. Only the leader detects a truncation, from the epoch in the fetch request.
detection=leader-not-after-seek: >-
  The first fetch after a seek carries no epoch, so the leader cannot detect a truncation below that position.
lookup=find-then-seek: >-
  The application looks up an offset and then seeks to it without an epoch, so the log can change in between.
lookup=seek-to-nearest: >-
  A seek moves to the nearest valid offset, and the application gets no exception for the truncation.
tombstones=batch-header markers=segment-mtime: >-
  Only tombstones get a delete horizon. A marker still expires by its segment's modification time, so it can go too early or never.
tombstones=checkpoint-pair: >-
  Each round overwrites the partition's only cleaning time, so a tombstone never expires while rounds are frequent.
tombstones=checkpoint-list: >-
  The checkpoint stores the time of each round instead of a horizon, so lowering delete.retention.ms shortens a retention that has started.
tombstones=record-header: >-
  The header stores the time of the first cleaning instead of a horizon, so lowering delete.retention.ms shortens a retention that has started.
commit_check=revocation-epoch: >-
  A member has one revocation epoch for all its partitions, so revoking one also rejects a commit in flight for another.
client=exclusion: >-
  The client never has a commit and a heartbeat in flight together, but a request that timed out can still arrive later.
client=listener: >-
  The coordinator still rejects a commit with an older epoch, and the client must retry it.
