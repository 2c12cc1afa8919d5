# yaml-language-server: $schema=../schema/group-scenario.json
id: group/poll-interval-expires
title: A consumer that exceeds its poll interval drops its prefetched records and rejoins
max_poll_ms: 3000
steps:
  - produce: { partition: 1, records: 1 }
  - busy: 1
  - produce: { partition: 1, records: 2 }
  - await: left
  - resume
