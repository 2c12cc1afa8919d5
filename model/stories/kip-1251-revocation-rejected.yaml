# The steps of kip-1251-revocation.yaml, with a design that KIP-1251 rejects:
# a member has one revocation epoch for all its partitions.
configuration: fencing/4.2
rules: {commit_check: revocation-epoch}
steps:
- commit: [a, t-0]
- target: {t-1: b}
- deliver: {from: a, message: commit}
expect:
  owner-commit-accepted: fails
  held-partition-commit-accepted: fails
