# yaml-language-server: $schema=../schema/group-scenario.json
id: group/join-coordinator-loads
title: The coordinator is loading when a consumer joins
steps:
  - hold_request: { request: join }
  - remove
  - await: { held: join }
  - fault: { request: any, effect: { error: COORDINATOR_LOAD_IN_PROGRESS }, lasting: true }
  - deliver: join
  - pause: 1000
  - recover
