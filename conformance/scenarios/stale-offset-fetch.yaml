# yaml-language-server: $schema=../schema/group-scenario.json
id: group/stale-offset-fetch
title: A consumer retries an offset fetch that gets STALE_MEMBER_EPOCH
protocol: consumer
reached_if: { request: offset_fetch, error: STALE_MEMBER_EPOCH }
steps:
  - settle: [0]
  - hold_response: { request: assignment }
  - assign: [0, 1]
  - await: { held: assignment }
  # The next heartbeat raises the epoch. The offset fetch is handled before the client receives that epoch.
  - assign: [0, 1]
  - hold_request: { request: offset_fetch }
  - hold_response: { request: heartbeat }
  - deliver: assignment
  - allow: { held: heartbeat }
  - allow: { held: offset_fetch }
  - deliver: offset_fetch
  - deliver: heartbeat
