# yaml-language-server: $schema=../schema/group-scenario.json
id: group/log-marker-at-the-end
title: The log ends with the marker of a committed or an aborted transaction
steps:
  - produce: { partition: 0, records: 2, transaction: commit }
  - produce: { partition: 0, records: 2, transaction: abort }
  - produce: { partition: 1, records: 2, transaction: abort }
  - produce: { partition: 1, records: 2, transaction: commit }
  - await: read
  # After this pause, the release must commit every record. An eager member also resumes partition 0 from its commit.
  - pause: 1200
  - settle: [0]
