# KIP-1251's main case. The producer must abort its transaction.
title: The owner's transactional commit races with its heartbeat, and gets ILLEGAL_GENERATION
configuration: fencing/4.2
steps:
- txn_commit: a
- join: b
- deliver: {from: producer, message: txn_commit}
expect:
  owner-commit-accepted: fails because KIP-1251
  held-partition-commit-accepted: fails because KIP-1251
