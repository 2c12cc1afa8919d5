# The steps of kip-1251-revocation.yaml, with the fix.
configuration: fencing/4.2
rules: {KIP-1251: applied}
steps:
- commit: [a, t-0]
- target: {t-1: b}
- deliver: {from: a, message: commit}
expect:
  owner-commit-accepted: holds
  held-partition-commit-accepted: holds
