# yaml-language-server: $schema=../schema/group-scenario.json
id: group/leave-during-heartbeat
title: A consumer closes while it waits for a heartbeat response
steps:
  - produce: { partition: 1, records: 1 }
  - busy: 1
  - hold_response: { request: heartbeat }
  - assign: [0]
  - await: { held: heartbeat }
  - close
  - pause: 500
  - deliver: heartbeat
  - await: exited
  - restart
