# yaml-language-server: $schema=../schema/group-scenario.json
id: group/join-coordinator-moves
title: The coordinator moves when a consumer joins, and is unavailable at first
steps:
  - fault: { request: join, effect: move_coordinator }
  - remove
  - await: faults
  - fault: { request: find_coordinator, effect: { error: COORDINATOR_NOT_AVAILABLE } }
  - settle: [0, 1]
