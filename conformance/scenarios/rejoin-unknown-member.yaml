# yaml-language-server: $schema=../schema/group-scenario.json
id: group/rejoin-unknown-member
title: The session expires just before a member's JoinGroup arrives
protocol: classic
steps:
  - hold_request: { request: join }
  - assign: [0]
  - await: { held: join }
  - remove
  - deliver: join
  - settle: [0]
