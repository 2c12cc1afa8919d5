# README.md describes the format.

harms:
  reused epoch: [group-epochs-monotonic]
  fatal error: [fenced-client-rejoins]
  stall: [group-converges, revocation-ends, release-wait-ends, owner-can-commit, crashed-client-removed, work-ends]
  rejected commit: [owner-commit-accepted, held-partition-commit-accepted]
  zombie commit: [no-zombie-commit, new-owner-sees-commits, retried-commit-owned]
  coordinator: [one-owner-per-partition, release-before-handover, no-old-epoch-zombie-commit, group-epochs-ordered,
    no-commit-before-assignment, rejection-changes-nothing, commits-survive-fail-over, removed-member-fenced,
    latest-commit-wins, no-implicit-release, commit-takes-effect, fetch-returns-committed, heartbeat-takes-effect,
    response-fits-request, outsider-commit-fenced]
  client: [client-follows-responses]

deleted:
  limit-a-commit-with-the-current-member:
  - limit-a-member-rejoins-during-the-assignment
  - limit-a-heartbeat-fails-and-its-retry
  - limit-with-all-fields-in-every-heartbeat
  - rule-commit_check

limits:
- cause: The group is full, which is fatal for the client.
  harm: stall
  trigger: [JoinRejected]

- cause: A restarted static member joins while its predecessor holds the instance id, which is fatal too.
  harm: stall
  trigger: [Restart < StaticUnreleased + !RepeatedJoin]

- cause: A partition is released and regained while the assignment interval keeps the target epoch.
  harm: reused epoch
  trigger: [TargetDelayed + StripRevokes|StripDrops < NextGrants|NextRegrants]

- cause: "H4: an outdated owned set releases a partition that the client holds or is about to take."
  harm: rejected commit
  trigger: [OutdatedRelease]

- cause: "H6: a delayed temporary leave suspends a static member that has already returned."
  harm: rejected commit
  trigger: [Return < StaticLeftForNow|StaticLeftUnrevoked]

- cause: "H5: a static member that repeats its own join gets UNRELEASED_INSTANCE_ID."
  harm: fatal error
  trigger: [RepeatedJoin + StaticUnreleased]
  fix: static_rejoin=accepted

- cause: A heartbeat fails, and its retry releases a partition that the client then commits with the current member epoch.
  harm: zombie commit
  trigger: [HeartbeatTimeout < OutdatedRelease < UnownedCommit]
  fix: commit_check=assignment-epoch-owned
  finding: commit-after-early-release

- cause: A member rejoins during the assignment interval and gets its old epoch, so its late commit needs no ownership.
  harm: zombie commit
  trigger: [Leave < Return < TargetDelayed + UnownedCommit]
  fix: commit_check=assignment-epoch-owned
  finding: commit-after-rejoin

- cause: With all fields in every heartbeat, one during onPartitionsAssigned releases a partition that the client then commits.
  harm: zombie commit
  trigger: [OutdatedRelease < UnownedCommit]
  with: heartbeat_fields=all
  fix: commit_check=assignment-epoch-owned

# After a fail-over to a Kafka release, the coordinator has the bugs of that release.

- cause: The older release after a fail-over accepts a commit with the current epoch from any member (H1, H2).
  harm: zombie commit
  trigger: [OtherRelease + UnownedCommit]

- cause: A release before 4.3 has no assignment epochs.
  harm: rejected commit
  trigger: [Before43]

- cause: Before 4.3.2, an empty group's target stays behind (KAFKA-20442). Before 4.2, unsubscribed topics stay assigned.
  harm: stall
  trigger: [OtherRelease + GroupEmptied, "Subscribe, Before42"]

- cause: A Kafka release rejects the repeated join of a static member (H5), and before 4.2 of any member (KAFKA-19233).
  harm: stall
  trigger: [OtherRelease + RepeatedJoin + StaticUnreleased|EpochZeroFenced]
