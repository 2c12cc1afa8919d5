# yaml-language-server: $schema=../schema/group-scenario.json
id: group/commits-queue-up
title: Several commits queue up behind two slow ones while the application is busy
steps:
  - hold_request: { request: commit, partition: 1 }
  - produce: { partition: 1, records: 1 }
  - await: { held: commit }
  - produce: { partition: 1, records: 1 }
  - pause: 1000
  - produce: { partition: 1, records: 2 }
  - produce: { partition: 1, records: 1 }
  - busy: 1
  - deliver: commit
  # franz-go 1.21.3 sends the commits that wait behind this one out of order.
  - hold_request: { request: commit, partition: 1 }
  - pause: 1000
  - deliver: commit
  - pause: 1000
