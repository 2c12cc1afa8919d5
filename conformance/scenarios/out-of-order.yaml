# yaml-language-server: $schema=../schema/group-scenario.json
id: group/out-of-order
title: Later records finish before a slow one, and then the program crashes
steps:
  # Only a program with named answers can finish the other three.
  - produce: { partition: 1, records: 4 }
  - busy: 1
  - allow: read
  - pause: 1000
  - restart
