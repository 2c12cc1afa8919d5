# yaml-language-server: $schema=../schema/group-scenario.json
id: group/busy-removed
title: The session expires while the application processes a record
steps:
  - produce: { partition: 1, records: 4 }
  - busy: 1
  - remove
  - allow: stable
  - resume
