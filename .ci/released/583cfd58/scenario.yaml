id: released/commit-meets-a-move
title: The coordinator moves while the last commit before a revocation is in flight
protocol: classic
coordinator: kafka-4.3
steps:
  - hold_request: { request: commit, partition: 1 }
  - produce: { partition: 1, records: 1 }
  - await: { held: commit }
  - assign: [0]
  - move_coordinator
  - deliver: commit
  - settle: [0]
