# yaml-language-server: $schema=../schema/group-scenario.json
id: group/sync-overtaken
title: A second rebalance starts between a member's JoinGroup and SyncGroup
protocol: classic
steps:
  - hold_request: { request: sync }
  - assign: [0]
  - await: { held: sync }
  - assign: [0, 2]
  - deliver: sync
  - settle: [0, 2]
