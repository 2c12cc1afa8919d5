# yaml-language-server: $schema=../schema/group-scenario.json
id: group/busy-revoke
title: A partition is revoked while the application processes one of its records
steps:
  - produce: { partition: 1, records: 4 }
  - busy: 1
  - assign: [0]
  - allow: { released: 1 }
  - resume
  - settle: [0]
