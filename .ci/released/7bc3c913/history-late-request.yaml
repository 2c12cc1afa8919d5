# fencepost-conformance test FILE --target COMMAND (or --bootstrap ADDRESS)
promise: stale-messages-harmless
bug: KIP-320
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
