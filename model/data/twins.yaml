# How the twins that `export BUG` writes reach code that does not have Kafka's own messages.

# A twin carries its bug's history, which has only the operations of the guides (model-labelled). The gate `kip-tests`
# plays each on a guide's example driver, with the bug and without it.
histories:
  KAFKA-1211:
    promise: common-records-kept
    steps:
    - elect: {leader: A}
    - produce: 1
    - follow: B
    - crash: B
    - follow: B
  KAFKA-6361:
    promise: divergent-records-removed
    steps:
    - elect: {leader: B}
    - produce: 1
    - elect: {leader: A}
    - produce: 1
    - elect: {leader: B}
    - follow: A
  KIP-320:
    promise: stale-messages-harmless
    steps:
    - elect: {leader: A}
    - write: {records: 1}
    - catch_up: B
    - exchange: {delay: A, follower: B}
    - elect: {leader: C}
    - catch_up: B
    - elect: {leader: A}
    - catch_up: C
    - deliver_all: {}
  KIP-1251:
    promise: owner-accepted
    steps:
    - join: a
    - join: b

# The bugs whose twins `serve` can play on an unmodified consumer. The gate `route` checks this list.
served: [KAFKA-7747, KAFKA-10113, replaced-record]
