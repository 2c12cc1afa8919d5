# yaml-language-server: $schema=../schema/group-scenario.json
id: group/commit-fails-regrant
title: A consumer does not retry an old commit after its partition was revoked and granted again
steps:
  - hold_request: { request: commit, partition: 1 }
  - produce: { partition: 1, records: 1 }
  - await: { held: commit }
  - assign: [0]
  - fault: { request: commit, partition: 1, effect: { error: COORDINATOR_NOT_AVAILABLE }, lasting: true }
  - deliver: commit
  - allow: { released: 1 }
  - recover
  - await: stable
  # The partition returns before the client's next retry.
  - assign: [0, 1]
  - pause: 1500
