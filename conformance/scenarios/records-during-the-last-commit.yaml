# yaml-language-server: $schema=../schema/group-scenario.json
id: group/records-during-the-last-commit
title: Records arrive while the last commit before a revocation is in flight (KAFKA-14196)
steps:
  - produce: { partition: 1, records: 1 }
  - busy: 1
  - assign: [0]
  - hold_request: { request: commit, partition: 1 }
  - pause: 1000
  - resume
  - await: { held: commit }
  - produce: { partition: 1, records: 3 }
  - pause: 1500
  - deliver: commit
  - settle: [0]
