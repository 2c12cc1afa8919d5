- trace: fencing/commit-check/equal-epoch-not-owned
  step: '1'
  message: 'outcome: expected accepted for t-9, got error STALE_MEMBER_EPOCH'
  reason: the driver implements the fixed variant, and this trace records another one
- trace: fencing/commit-check/no-fencing
  step: '1'
  message: 'outcome: expected accepted for t-9, got error STALE_MEMBER_EPOCH'
  reason: the driver implements the fixed variant, and this trace records another one
- trace: fencing/commit-check/older-epoch-strict
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0'
  reason: the driver implements the fixed variant, and this trace records another one
- trace: fencing/epoch-check/join-of-a-known-member-fenced-before-4-2
  step: '1'
  message: 'outcome: expected error FENCED_MEMBER_EPOCH, got accepted'
  reason: the driver implements the fixed variant, and this trace records another one
