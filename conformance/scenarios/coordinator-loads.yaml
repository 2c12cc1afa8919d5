# yaml-language-server: $schema=../schema/group-scenario.json
id: group/coordinator-loads
title: The coordinator is loading when the consumer fetches the offset of a new partition
steps:
  - settle: [0]
  - hold_request: { request: offset_fetch, partition: 1 }
  - assign: [0, 1]
  - await: { held: offset_fetch }
  - fault: { request: any, effect: { error: COORDINATOR_LOAD_IN_PROGRESS }, lasting: true }
  - deliver: offset_fetch
  - pause: 1000
  - recover
