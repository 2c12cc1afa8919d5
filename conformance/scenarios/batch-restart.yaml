# yaml-language-server: $schema=../schema/group-scenario.json
id: group/batch-restart
title: A static member closes in a record batch, and its successor resumes inside that batch
batches: true
static_member: true
steps:
  - produce: { partition: 1, records: 5 }
  - busy: 1
  - close
  - await: exited
  - restart
