# yaml-language-server: $schema=../schema/group-scenario.json
id: group/log-empty-marker
title: Compaction has left only the header of a transaction marker
steps:
  - produce: { partition: 0, records: 2, transaction: cleaned }
  - produce: { partition: 0, records: 1 }
  - produce: { partition: 1, records: 2, transaction: cleaned }
  - produce: { partition: 1, records: 1 }
  - await: read
  # After this pause, the release must commit every record. An eager member also resumes partition 0 from its commit.
  - pause: 1200
  - settle: [0]
