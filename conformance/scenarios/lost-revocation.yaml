# yaml-language-server: $schema=../schema/group-scenario.json
id: group/lost-revocation
title: The response that revokes a partition is lost
steps:
  - fault: { request: assignment, effect: lose_response }
  - assign: [0]
  - await: stable
  - pause: 1000
  - settle: [0]
