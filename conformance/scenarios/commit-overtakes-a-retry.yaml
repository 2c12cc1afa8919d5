# yaml-language-server: $schema=../schema/group-scenario.json
id: group/commit-overtakes-a-retry
title: Newer commits are due while an older one is delayed and then fails
steps:
  - hold_request: { request: commit, partition: 1 }
  - produce: { partition: 1, records: 1 }
  - await: { held: commit }
  - produce: { partition: 1, records: 1 }
  - pause: 600
  - produce: { partition: 1, records: 1 }
  - produce: { partition: 1, records: 1 }
  - fault: { request: commit, partition: 1, effect: { error: COORDINATOR_LOAD_IN_PROGRESS } }
  - deliver: commit
  - pause: 1500
