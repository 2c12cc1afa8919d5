- trace: fencing/promise/owner-accepted
  step: '0'
  message: 'owner-accepted: expected kept, got broken'
  harms:
    the commit of an owner is refused (KIP-1251): 0=5e249e6d 0.1=33aba713 1=4b354221 2.1=afbb919f
  reason: The commit check needs the current epoch.
- target:
    protocols:
    - fencing
    kinds:
    - wire
    features:
    - timers
    skipped:
    - fail_over
