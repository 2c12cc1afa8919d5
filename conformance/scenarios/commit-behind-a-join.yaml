# yaml-language-server: $schema=../schema/group-scenario.json
id: group/commit-behind-a-join
title: A cooperative member commits a kept partition while its JoinGroup is in flight
protocol: classic
reached_if: { request: commit, error: ILLEGAL_GENERATION }
steps:
  - produce: { partition: 0, records: 2 }
  - busy: 0
  - hold_response: { request: report }
  - assign: [0, 1, 2]
  - allow: { held: report }
  - resume
  - pause: 1000
  - deliver: report
  - settle: [0, 1, 2]
