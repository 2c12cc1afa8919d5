# yaml-language-server: $schema=../schema/group-scenario.json
id: group/fenced
title: A consumer that gets FENCED_MEMBER_EPOCH gives up its partitions and rejoins
protocol: consumer
reached_if: { request: heartbeat, error: FENCED_MEMBER_EPOCH }
steps:
  # Each `assign` raises the epoch. After two lost responses, the client is two epochs behind.
  - repeat:
      times: 2
      steps:
        - assign: [0, 1]
        - fault: { request: heartbeat, effect: lose_response }
        - await: faults
  - settle: [0]
