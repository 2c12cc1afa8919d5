# yaml-language-server: $schema=../schema/group-scenario.json
id: group/static-restart
title: A static member closes, and resumes at its own commit under the same instance id
static_member: true
steps:
  - produce: { partition: 1, records: 1 }
  - busy: 1
  - close
  - await: exited
  - produce: { partition: 1, records: 2 }
  - restart
