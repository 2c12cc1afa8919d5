# yaml-language-server: $schema=../schema/group-scenario.json
id: group/log-fetched-record-compacted
title: The program crashes in a record, and the cleaner removes that record before the restart
steps:
  - produce: { partition: 1, records: 4 }
  - busy: 1
  # A pool gets the time to finish the other three, and to save which record it still owes.
  - allow: read
  - pause: 1000
  - compact
  - restart
