# yaml-language-server: $schema=../schema/group-scenario.json
id: group/log-batch-without-its-tail
title: Compaction has removed the last records of a batch
steps:
  - produce: { partition: 0, records: 4, compacted: [2, 3] }
  - produce: { partition: 1, records: 4, compacted: [2, 3] }
  - await: read
  # After this pause, the release must commit every record. An eager member also resumes partition 0 from its commit.
  - pause: 1200
  - settle: [0]
