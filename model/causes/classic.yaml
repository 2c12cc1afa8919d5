# README.md describes the format.

- cause: A static member that misses a rebalance keeps its partitions, and the leader does not know that it has them.
  properties: [one-owner-per-partition, no-zombie-commit, new-owner-sees-commits]
  trigger: [RebalanceTimeout + StaticMemberStays]
