# yaml-language-server: $schema=../schema/group-scenario.json
id: group/handover
title: A consumer stops reading a revoked partition, and resumes at the next owner's commit
steps:
  - assign: [0]
  - await: stable
  - pause: 1000
  - settle: [0]
