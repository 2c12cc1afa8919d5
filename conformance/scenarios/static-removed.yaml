# yaml-language-server: $schema=../schema/group-scenario.json
id: group/static-removed
title: A static member's session expires, and it rejoins under the same instance id
static_member: true
steps:
  - remove
  - settle: [0]
