# fencepost-conformance test FILE --target COMMAND (or --bootstrap ADDRESS)
promise: owner-accepted
bug: KIP-1251
steps:
- join: a
- join: b
