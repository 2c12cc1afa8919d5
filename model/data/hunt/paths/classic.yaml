- about: KIP-447
  configuration: classic/fixed/fetch:rule.transaction_metadata=false:rule.stable_fetch=false
  property: S3
  path: 0/1/1/0/1/1/0/3/1/2
- about: marker-wins
  configuration: classic/kafka-4.4+marker-wins/offsets
  property: S12
  path: 0/0/1/1/0/1
- about: anonymous-commit
  configuration: classic/kafka-4.4+anonymous-commit/standalone
  property: S3
  path: 0/0/0/0/0/0/1/1
- about: instance-not-checked
  configuration: classic/kafka-4.4+instance-not-checked/restart
  property: S3
  path: 0/1/3/1/0/1
- about: unstable-offset-answered
  configuration: classic/kafka-4.4+unstable-offset-answered/fetch
  property: S9
  path: 0/1/0/2/0/2/0/0/0/0/3/0/1/4/1/2
- about: commit-while-completing
  configuration: classic/kafka-4.4+commit-while-completing/cooperative
  property: S7
  path: 0/0/0/2/0/0/3/1
- about: member-not-checked
  configuration: classic/kafka-4.4+member-not-checked/leave-plain
  property: S11
  path: 0/1/2/0/0
- about: transaction-not-checked
  configuration: classic/kafka-4.4+transaction-not-checked/fetch
  property: S3
  path: 0/1/1/0/1/1/0/3/1/2
- about: commit-refused-while-preparing
  configuration: classic/kafka-4.4+commit-refused-while-preparing/eager
  property: S4
  path: 0/1/1/0/0
- about: generation-not-checked
  configuration: classic/kafka-4.4+generation-not-checked/eager
  property: S3
  path: 0/1/1/0/1/1/0/3/1/2
- about: revocation-skipped
  configuration: classic/kafka-4.4+revocation-skipped/cooperative
  property: S2
  path: 0/0/0/2/0/0/3/1
- about: before-kip-447
  configuration: classic/before-kip-447/fetch
  property: S3
  path: 0/1/1/0/1/1/0/3/1/2
- about: stable_fetch=false
  configuration: classic/kafka-4.4/fetch:rule.stable_fetch=false
  property: S9
  path: 0/1/0/2/0/2/0/0/0/0/3/0/1/4/1/2
- about: transaction_metadata=false
  configuration: classic/kafka-4.4/fetch:rule.transaction_metadata=false
  property: S3
  path: 0/1/1/0/1/1/0/3/1/2
