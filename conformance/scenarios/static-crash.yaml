# yaml-language-server: $schema=../schema/group-scenario.json
id: group/static-crash
title: A static member crashes in a batch, and its successor skips no record
static_member: true
steps:
  - produce: { partition: 1, records: 4 }
  - busy: 1
  - pause: 500
  - restart
