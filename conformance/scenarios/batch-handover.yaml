# yaml-language-server: $schema=../schema/group-scenario.json
id: group/batch-handover
title: A consumer resumes in the middle of a record batch, and reads batches of several records
batches: true
steps:
  - produce: { partition: 0, records: 5 }
  - busy: 0
  - assign: [0, 1, 2]
  - allow: stable
  - resume
  - settle: [0, 1, 2]
