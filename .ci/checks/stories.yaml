# The input of law_stories.py, for each model.
#
#   stories   stories in which every verb happens
#   releases  the releases on which a random story can run
#   peers     the names that a random step can exchange
#   budgets   the bounds that only allow more steps: `counts` take their maximum, and `others` the given value
#   start     the bounds that a later step can change, and that change the start (docs/reference/stories.md)
#   earlier   the events that change what happens before them (docs/reference/stories.md)
#   detours   beginnings that restore the leader and the ISR

replication:
  stories:
  - configuration: replication/2.1
    steps: [produce A, crash A]
  - configuration: replication/4.4
    steps: [produce A, stop B, produce A, start B, shut_down A, stop A, start A, elect A]
  - configuration: replication/2.0.0
    steps: [produce A, expire B, checkpoint B, restart B, hold A B, produce A, fail B, release, elect B, produce B]
  - configuration: replication/3.4
    steps: [hold A B, produce A, hold A controller, shrink_isr A, resend A, release, fence B, produce A, unfence B]
  - configuration: replication/4.4
    steps: [produce A, alter_log_dirs A, disk_offline A, produce A, disk_online A, copy A]
  - configuration: replication/2.8.0
    steps: [poll B, produce A, finish_fetch A, deliver A B fetch_reply, elect B, metadata A]
  - configuration: replication/0.11.0
    steps: [produce A, crash B, produce A, crash A, start B 0, elect B unclean, produce B, start A]
  releases: ["0.10.2", "0.11.0", "1.1", "2.0.0", "2.1", "2.7", "2.8.0", "3.4", "3.9.1", "4.4.0", fixed]
  peers: [A, B]
  budgets:
    counts: [chosen, epochs, fences, offsets, outages, resends, shrinks, shutdowns, unfences]
    others: {writes: 4, fails: 7, checkpoints: true, expires: true}
  start: [brokers]
  earlier: [elect]
  detours:
  - [elect B, elect A]
  - [stop B, start B]
  - [fence B, unfence B]
  - [stop B, start B, stop A, elect B, start A, elect A]
  - [crash A, elect B, start A, elect A]

consumer:
  stories:
  - configuration: consumer/2.2
    steps: [append A, hold consumer, elect B unclean, append B, append B]
  - configuration: consumer/4.4
    set: {read_committed: true}
    steps: [append A transactional, end_transaction A, commit, restart, append A, seek 0, seek end, fail A]
  - configuration: consumer/2.5.0
    steps: [poll, append A, follow B, high_watermark A, elect B, lead B, metadata B, append B, deliver B consumer]
  - configuration: consumer/4.4
    steps: [append A, commit, hold consumer, recreate A, append A, append A, restart]
  - configuration: consumer/2.3
    steps: [append A, hold lead, elect B unclean, elapse, release, append B]
  - configuration: consumer/find-offsets
    set: {start.ends: [2, 1], start.read: 2, reset: none}
    steps: [elect B unclean, append B, find_offset, seek found]
  releases: ["2.0.0", "2.2", "2.3", "2.5.0", "2.8", "3.9.1", "4.4.0", fixed]
  peers: [A, B]
  budgets:
    counts: [clean, commits, fails, offsets, restarts, seeks, stale]
    others: {appends: 4}
  start: [brokers, start.alone]
  earlier: []

compaction:
  stories:
  - configuration: compaction/3.9.1
    steps: [append k, append l tombstone, clean, tick, append k p, end_transaction p abort, clean, tick, expire_producers]
  - configuration: compaction/4.4
    steps: [append k, hold B, append k tombstone, clean, tick, append l, clean, release, elect B]
  - configuration: compaction/4.4
    steps: [append_batch, roll, high_watermark, build_map, abort_round, build_map, clean_group, finish_round, read]
  - configuration: compaction/2.4.0
    steps: [append k, append l, append k, lose_checkpoint, crash, truncate 2, append l, delete_records 1]
  - configuration: compaction/4.4
    steps: [append k, append l, alter cleanup_policy, tick, delete_segments]
  - configuration: compaction/4.4
    steps: [append k, fetch, deliver A B, append_other, clean_other]
  releases: ["0.11.0", "2.0.0", "2.4.0", "3.0", "3.1", "3.9.1", "4.4.0", fixed]
  peers: [k, l]
  budgets:
    counts: [forgets, offsets, rolls]
    others: {}
  start: [replicas, reader, grain, expiry]
  earlier: []

fencing:
  stories:
  - configuration: fencing/4.2.1
    steps: [txn_commit, join b, deliver producer coordinator txn_commit, end_transaction abort]
  - configuration: fencing/4.4
    set: {partitions: 2}
    steps: [hold deliver a coordinator commit, commit a t-0, target b, target b b, commit b]
  - configuration: fencing/4.1.2
    steps: [commit a, hold deliver coordinator b heartbeat_reply, join b, time_out b, release, expire b]
  - configuration: fencing/4.2.1
    steps: [hold replicate, commit a, fail_over, release, commit a, replicate, leave b, subscribe a u]
  - configuration: fencing/4.4
    steps: [crash a, expire a, restart a]
  - configuration: fencing/4.4
    steps: [hold replicate, commit a, fail_write, release, commit a]
  - configuration: fencing/4.4
    rules: {assignor_offload: true}
    steps: [commit a, join b, install, commit a]
  - configuration: fencing/4.4
    steps: [target b, interval, heartbeat a, reconcile a, fetch b]
  - configuration: fencing/4.2
    rules: {client: listener}
    steps: [commit a, join b, deliver a coordinator commit, retry a]
  releases: ["4.0", "4.1.2", "4.2.1", "4.3.1", "4.4.0", fixed]
  peers: [a, b]
  budgets:
    counts: [commit_give_ups, fail_overs, give_ups, leaves, rebalances, returns, sessions]
    others: {}
  start: [members, outside, partitions, other_partitions, statics, grip]
  earlier: []
