# yaml-language-server: $schema=../schema/group-scenario.json
id: group/stale-commit
title: A consumer keeps committing after a commit gets STALE_MEMBER_EPOCH
protocol: consumer
# Before KIP-1251, a commit must have exactly the member's epoch.
coordinator: kafka-4.2
reached_if: { request: commit, error: STALE_MEMBER_EPOCH }
steps:
  - assign: [0, 1]
  - hold_response: { request: heartbeat }
  - await: { held: heartbeat }
  - produce: { partition: 1, records: 1 }
  - pause: 1500
  - deliver: heartbeat
