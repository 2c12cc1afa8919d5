# yaml-language-server: $schema=../schema/group-scenario.json
id: group/open-transaction
title: A consumer waits for the previous owner's transactional commit (KIP-447)
steps:
  - settle: [0]
  - begin_transaction: 1
  - hold_response: { request: offset_fetch, partition: 1 }
  - assign: [0, 1]
  - await: { held: offset_fetch }
  - deliver: offset_fetch
  - pause: 1000
  - commit_transaction
