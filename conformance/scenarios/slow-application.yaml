# yaml-language-server: $schema=../schema/group-scenario.json
id: group/slow-application
title: A consumer does not commit prefetched records while the application is slow
steps:
  - produce: { partition: 1, records: 1 }
  - busy: 1
  # The client prefetches a batch during one slow record. It must not commit that batch during the next one.
  - repeat:
      times: 10
      steps:
        - produce: { partition: 1, records: 4 }
        - pause: 500
        - busy: 1
  - pause: 500
