# Sequences that every Kafka release handles correctly, by model. `everyday.rs` plays each on all releases.
# `except` names the tickets for which a release really fails the story.

replication:
  two-writes: {steps: [produce A, produce A]}
  idle-partition: {steps: [produce A, shrink_isr A, produce A]}
  follower-crashes: {steps: [produce A, crash B, produce A]}
  follower-returns: {steps: [produce A, stop B, produce A, start B, produce A]}
  follower-misses-two-writes: {steps: [produce A, crash B, produce A, produce A, start B]}
  follower-is-fenced: {steps: [produce A, fence B, produce A, unfence B, produce A]}
  follower-shuts-down: {steps: [produce A, shut_down B, stop B, produce A, start B]}
  follower-lags: {steps: [produce A, hold A B, produce A, shrink_isr A, release, produce A]}
  leader-moves: {steps: [produce A, expire B, elect B, produce B]}
  leader-crashes: {steps: [produce A, expire B, crash A, produce B]}
  leader-returns: {steps: [produce A, expire B, crash A, produce B, start A, expire A, elect A, produce A]}
  replica-changes-disks: {steps: [produce A, alter_log_dirs B, produce A]}

consumer:
  reads-and-commits: {steps: [append A, append A, commit]}
  polls-twice: {steps: [poll, append A, poll]}
  commits-twice: {steps: [append A, commit, commit]}
  restarts: {steps: [append A, commit, restart, append A]}
  leader-moves: {steps: [append A, elect B, append B, commit]}
  leader-moves-between-old-brokers: {set: {old_brokers: true}, steps: [append A, elect B, append B]}
  reads-a-transaction: {steps: [append A transactional, end_transaction A]}

compaction:
  overwrites: {steps: [append k, append k, clean]}
  overwrites-idempotently: {set: {idempotent: true}, steps: [append k value p, append k value p, roll, clean]}
  commits-twice:
    steps: [append l value p, end_transaction p commit, append l value p, end_transaction p commit, clean]
  aborts: {steps: [append l value p, end_transaction p abort, clean], except: [KAFKA-5490, KAFKA-7385]}
  deletes-the-only-segment: {steps: [append k, delete_segments, append k, roll]}
  deletes-records-twice: {steps: [append k, append l, delete_records 1, delete_records 1]}

fencing:
  commits-around-a-join: {steps: [commit a, join b, commit a]}
  hands-over: {steps: [commit a, target b, commit b]}
  keeps-its-target: {steps: [commit a, join b, target a, commit a]}
  expires-and-rejoins: {steps: [commit a, expire a, join a]}
  crashes-and-rejoins: {steps: [commit a, crash a, expire a, join a]}
