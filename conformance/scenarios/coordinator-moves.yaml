# yaml-language-server: $schema=../schema/group-scenario.json
id: group/coordinator-moves
title: The coordinator moves when the consumer fetches the offset of a new partition
steps:
  - settle: [0]
  - fault: { request: offset_fetch, partition: 1, effect: move_coordinator }
  - settle: [0, 1]
