# The steps of kip-1251-transaction.yaml, with the fix.
configuration: fencing/4.2
rules: {KIP-1251: applied}
steps:
- txn_commit: a
- join: b
- deliver: {from: producer, message: txn_commit}
expect:
  owner-commit-accepted: holds
  held-partition-commit-accepted: holds
