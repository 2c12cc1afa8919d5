# The steps of kip-1251.yaml, with the fix.
configuration: fencing/4.2
rules: {KIP-1251: applied}
steps:
- commit: a
- join: b
- deliver: {from: a, message: commit}
expect:
  owner-commit-accepted: holds
  held-partition-commit-accepted: holds
