# yaml-language-server: $schema=../schema/group-scenario.json
id: group/late-fetch
title: A fetch response arrives after its partition was revoked
steps:
  - hold_response: { request: fetch, partition: 1 }
  - produce: { partition: 1, records: 2 }
  - await: { held: fetch }
  - assign: [0]
  - allow: stable
  - deliver: fetch
  - settle: [0]
