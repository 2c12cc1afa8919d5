# yaml-language-server: $schema=../schema/group-scenario.json
id: group/rejoin-coordinator-loads
title: The coordinator is loading when a member sends JoinGroup in a rebalance
protocol: classic
steps:
  - fault: { request: join, effect: { error: COORDINATOR_LOAD_IN_PROGRESS } }
  - settle: [0]
