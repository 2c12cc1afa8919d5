# yaml-language-server: $schema=../schema/group-scenario.json
id: group/commit-fails
title: Commits fail while their partition is revoked
steps:
  - hold_request: { request: commit, partition: 1 }
  - produce: { partition: 1, records: 1 }
  - await: { held: commit }
  - assign: [0]
  # Kafka returns this error if the write to the offsets topic times out.
  - fault: { request: commit, partition: 1, effect: { error: COORDINATOR_NOT_AVAILABLE }, lasting: true }
  - deliver: commit
  - allow: { released: 1 }
  - recover
  - settle: [0]
