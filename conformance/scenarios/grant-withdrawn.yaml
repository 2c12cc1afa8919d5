# yaml-language-server: $schema=../schema/group-scenario.json
id: group/grant-withdrawn
title: A partition is granted and revoked while the application is busy
steps:
  - produce: { partition: 0, records: 1 }
  - busy: 0
  - assign: [0, 1, 2]
  - allow: { granted: 2 }
  - assign: [0, 1]
  - allow: stable
  - resume
  - settle: [0, 1]
