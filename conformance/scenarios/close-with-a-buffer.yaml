# yaml-language-server: $schema=../schema/group-scenario.json
id: group/close-with-a-buffer
title: A consumer closes while it has fetched records that the application has not processed
steps:
  - produce: { partition: 1, records: 5 }
  - busy: 1
  - close
  - await: exited
  - restart
