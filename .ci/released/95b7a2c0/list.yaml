- trace: fencing/promise/owner-accepted
  step: '0'
  message: 'owner-accepted: expected kept, got broken'
  harms:
    the commit of an owner is refused (KIP-1251): 0 0.1 1 2.1
  reason: The commit check needs the current epoch.
