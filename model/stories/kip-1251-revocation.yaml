# KIP-1251's reason for one assignment epoch per partition.
title: A member gives up one partition, and its commit for another is rejected
configuration: fencing/4.2
steps:
- commit: [a, t-0]
- target: {t-1: b}
- deliver: {from: a, message: commit}
expect:
  owner-commit-accepted: fails because KIP-1251
  held-partition-commit-accepted: fails because KIP-1251
