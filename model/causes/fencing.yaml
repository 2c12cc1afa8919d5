# README.md describes the format.

- cause: The group is full, which is fatal for the client.
  properties: [fenced-client-rejoins]
  trigger: [JoinRejected]

- cause: A restarted static member joins while its predecessor holds the instance id, which is fatal too.
  properties: [fenced-client-rejoins]
  trigger: [Restart < StaticUnreleased + !RepeatedJoin]

- cause: A partition is released and regained while the assignment interval keeps the target epoch.
  properties: [group-epochs-monotonic]
  trigger: [TargetDelayed + StripRevokes|StripDrops < NextGrants|NextRegrants]

- cause: "H4: an outdated owned set releases a partition that the client holds or is about to take."
  properties: [held-partition-commit-accepted, owner-can-commit, group-converges]
  trigger: [OutdatedRelease]

- cause: "H6: a delayed temporary leave suspends a static member that has already returned."
  properties: [held-partition-commit-accepted]
  trigger: [Return < StaticLeftForNow]

- cause: "H5: a static member that repeats its own join gets UNRELEASED_INSTANCE_ID."
  properties: [fenced-client-rejoins]
  trigger: [RepeatedJoin + StaticUnreleased]
  fix: static_rejoin=accepted

- cause: A commit with the current member epoch is accepted for a partition that the member does not own, as after a rejoin.
  properties: [no-zombie-commit, new-owner-sees-commits]
  trigger: [UnownedCommit]
  fix: commit_check=assignment-epoch-owned

# After a fail-over to a Kafka release, the coordinator has the bugs of that release.

- cause: The older release after a fail-over accepts a commit with the current epoch from any member (H1, H2).
  properties: [no-zombie-commit, new-owner-sees-commits]
  trigger: [OtherRelease + UnownedCommit]

- cause: A release before 4.3 has no assignment epochs.
  properties: [owner-commit-accepted, held-partition-commit-accepted]
  trigger: [Before43]

- cause: Before 4.3.2, an empty group's target stays behind (KAFKA-20442). Before 4.2, unsubscribed topics stay assigned.
  properties: [group-converges]
  trigger: [OtherRelease + GroupEmptied, "Subscribe, Before42"]

- cause: A Kafka release rejects the repeated join of a static member (H5), and before 4.2 of any member (KAFKA-19233).
  properties: [fenced-client-rejoins]
  trigger: [OtherRelease + RepeatedJoin + StaticUnreleased|EpochZeroFenced]
