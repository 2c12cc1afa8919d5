# yaml-language-server: $schema=../schema/group-scenario.json
id: group/leave
title: A consumer closes, and its successor resumes at the next owner's commit
steps:
  - produce: { partition: 1, records: 1 }
  - busy: 1
  - close
  - await: exited
  - restart
