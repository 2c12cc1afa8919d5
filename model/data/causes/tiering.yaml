# README.md describes the format.

harms:
  stall: [log-start-readable, followers-catch-up, closed-segments-uploaded, old-segments-expire]
  lost or wrong records:
  - committed-record-readable
  - log-start-justified
  - response-has-committed-records
  - response-lists-aborts
  - replicas-have-same-epochs
  - replicas-have-same-producers
  - leader-follows-requests

limits:
- cause: A replica whose bootstrap was interrupted lacks its epochs or its producer state.
  harm: lost or wrong records
  trigger: [BootstrapInterrupted]
  fix: downloads_first=true
  finding: interrupted-bootstrap

- cause: A crash between the writes of a bootstrap leaves a log without its epochs or its producer state.
  harm: lost or wrong records
  trigger: [BootstrapCrashes]
  fix: repeats_bootstrap=true
  finding: interrupted-bootstrap

- cause: A segment that outlives switching tiering off makes the earlier offsets count as uploaded.
  harm: lost or wrong records
  trigger: [TieringResumes]
  fix: rechecks_uploads=true
  finding: tiering-enabled-again

- cause: Local retention trusts an upload that the leader of another history has deleted.
  harm: lost or wrong records
  trigger: ["UncleanElection < OnlyCopyDeleted, ExpiresByEpoch|ExpiresByStart|ExpiresByTime|ExpiresBySize|Switch"]
  fix: rechecks_uploads=true
  finding: returning-leader-trusts-uploads

- cause: The first remaining remote segment begins above the local log, and the log start offset moves there.
  harm: lost or wrong records
  trigger: [Switch, UncleanElection]
  fix: keeps_local_records=true
  finding: leftover-moves-log-start

- cause: After a crash, the log start offset falls back below the deleted records.
  harm: lost or wrong records
  trigger: [StartForgotten]
  fix: checkpoints_log_start=true
  finding: crash-forgets-log-start

- cause: An unclean election's winner needs remote segments that an earlier leader has deleted.
  harm: stall
  trigger: [WinnerLacksRemoteRecords]
  finding: unreplicated-log-start

- cause: After an unclean election, a follower needs remote segments that an earlier leader has deleted.
  harm: lost or wrong records
  trigger: [FollowerLacksRemoteRecords]
  finding: returning-leader-trusts-uploads

- cause: A deposed leader's last deletion removes a segment that the winner of an unclean election needs.
  harm: lost or wrong records
  trigger: ["UncleanElection < DeletionLandsLate"]

- cause: A follower keeps the log start offset of a history that an unclean election has dropped.
  harm: lost or wrong records
  trigger:
  - "Deletion|Aging|LocalRetentionMovesStart|ExpiresBySize|StartFound|Switch < UncleanElection < JoinsAboveLogStart"
  - "UncleanElection < LocalRetentionMovesStart < JoinsAboveLogStart"

- cause: A restarted follower keeps the local log start of a history that an unclean election has dropped.
  harm: lost or wrong records
  # This is the previous limit after a crash has lowered the log start offset, so the fix of that crash does not help.
  trigger: ["UncleanElection < Joins, StartForgotten < Joins"]
  with: checkpoints_log_start=false
  remains_with: checkpoints_log_start=true

- cause: A follower's lagging index still has a segment that the leader of another history has deleted.
  harm: lost or wrong records
  trigger: ["UncleanElection < StaleIndexTrusted"]
  finding: returning-leader-trusts-uploads

- cause: The uploader of a segment had a higher log start offset than the winner of an unclean election.
  harm: lost or wrong records
  trigger: [WinnerStartsBelowUploader]
  finding: unreplicated-log-start

- cause: The winner of an unclean election lacks the end of a transaction, which an earlier leader has deleted.
  harm: lost or wrong records
  trigger: [WinnerLacksTransactionEnd]

- cause: A follower bootstraps from a segment that diverges, and the log start offset then hides the divergence.
  harm: lost or wrong records
  trigger: ["BootstrapDiverges < FollowsLogStart|LocalRetentionMovesStart|Switch"]
  finding: log-start-hides-divergence

- cause: A follower's divergent log ends at the leader's log start offset, where the leader has no epochs to compare.
  harm: lost or wrong records
  trigger: [FollowsLogStart]
  fix: discards_unchecked_log=true
  finding: log-start-hides-divergence

- cause: A follower has deleted its divergent records before it fetches, and their transaction stays open.
  harm: lost or wrong records
  trigger: ["UncleanElection < DivergenceDeleted"]
  finding: log-start-hides-divergence
