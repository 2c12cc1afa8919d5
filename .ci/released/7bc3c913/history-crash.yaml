# fencepost-conformance test FILE --target COMMAND (or --bootstrap ADDRESS)
promise: common-records-kept
bug: KAFKA-1211
steps:
- elect: {leader: A}
- produce: 1
- follow: B
- crash: B
- follow: B
