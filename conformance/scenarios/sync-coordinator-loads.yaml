# yaml-language-server: $schema=../schema/group-scenario.json
id: group/sync-coordinator-loads
title: The coordinator is loading when a member sends SyncGroup
protocol: classic
steps:
  - fault: { request: sync, effect: { error: COORDINATOR_LOAD_IN_PROGRESS } }
  - settle: [0, 2]
