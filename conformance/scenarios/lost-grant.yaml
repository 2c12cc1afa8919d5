# yaml-language-server: $schema=../schema/group-scenario.json
id: group/lost-grant
title: The response that grants a partition is lost
steps:
  - fault: { request: assignment, effect: lose_response }
  - settle: [0, 1, 2]
