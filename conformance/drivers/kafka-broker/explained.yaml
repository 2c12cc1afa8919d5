# The demos' results that the models and the findings' data do not predict. survey_demos.py fails on any other.

- finding: minimum-change-forgets-replica
  releases: [4.0.2, 4.1.2, 4.2.2]
  result: the control failed
  because: >-
    The control's last leader also returns with a new disk. On these releases that alone loses the records, as the demo
    new-disk-clears-elr shows (PR-20716).

- finding: leftover-moves-log-start
  releases: [3.9.2]
  result: the demo did not reach its result
  because: >-
    The demo waits for the expiration task to repeat a failed deletion. Kafka 4.0 added that retry, and 3.9 leaves such a
    segment until it expires.

- finding: unreplicated-log-start
  releases: [3.9.2]
  result: the demo did not reach its result
  because: >-
    Kafka 3.9 still counts a segment whose deletion has failed towards retention.bytes, so each round expires another one,
    also in the control. The bug needs the retry of that deletion, which came with 4.0.

- finding: follower-hides-abort
  releases: [4.0.0]
  result: the bug is absent
  because: >-
    KAFKA-806 exposes the bug, and it reached the 4.0 branch only in 4.0.1. Before it, a fetch never ends inside one append.
