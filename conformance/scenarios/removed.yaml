# yaml-language-server: $schema=../schema/group-scenario.json
id: group/removed
title: The session expires just before a commit arrives
steps:
  - hold_request: { request: commit, partition: 1 }
  - produce: { partition: 1, records: 1 }
  - await: { held: commit }
  - remove
  - assign: [0]
  - deliver: commit
  - settle: [0]
