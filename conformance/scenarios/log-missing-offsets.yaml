# yaml-language-server: $schema=../schema/group-scenario.json
id: group/log-missing-offsets
title: Compaction has removed a whole batch, and the first and a middle record of another
steps:
  - produce: { partition: 0, records: 2, compacted: [0, 1] }
  - produce: { partition: 0, records: 4, compacted: [0, 2] }
  - produce: { partition: 1, records: 2, compacted: [0, 1] }
  - produce: { partition: 1, records: 4, compacted: [0, 2] }
  - await: read
  - pause: 500
  - produce: { partition: 1, records: 1 }
  - await: read
  # After this pause, the release must commit every record. An eager member also resumes partition 0 from its commit.
  - pause: 1200
  - settle: [0]
