# yaml-language-server: $schema=../schema/group-scenario.json
id: group/lost-ack
title: The request that acknowledges a revocation is lost
steps:
  - fault: { request: report, effect: lose_request }
  - assign: [0]
  - await: stable
  - pause: 1000
  - settle: [0]
