<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="fencepost-model" tests="2" skipped="0" failures="1" errors="0">
    <testsuite name="tiering" tests="1" skipped="0" errors="0" failures="0">
        <testcase name="tiering/kafka-4.4/late-upload" classname="tiering" time="0.037">
            <system-out>tiering/kafka-4.4/late-upload
  2 properties are violated. Checked all 3,157 states.
  Violated:      committed-record-readable fails in 15 steps (expected),
                 closed-segments-uploaded fails in 15 steps (expected)
  Impossible:    expired records, DeleteRecords requests, unclean elections,
                 new epochs for the same leader, ISR shrinks, new replicas, clean restarts,
                 broker crashes, failures of the object store,
                 brokers that lag behind the metadata log, switches of tiering, switches of copying
  Holds:         log-start-justified, response-has-committed-records, replicas-have-same-epochs,
                 followers-catch-up
  Not exercised: response-lists-aborts, log-start-readable, replicas-have-same-producers,
                 old-segments-expire
</system-out>
        </testcase>
    </testsuite>
    <testsuite name="check" tests="1" skipped="0" errors="0" failures="1">
        <testcase name="the run as a whole">
            <failure message="FAILED, the matrix is stale">
stale: the matrix has a row for fencing/kafka-4.4/starter-2, which is not a configuration

stale: the matrix has a row for compaction/kafka-4.4/starter-2, which is not a configuration

stale: the matrix has a row for replication/kafka-4.4/starter-2, which is not a configuration

stale: the matrix has a row for consumer/kip-320/starter-2, which is not a configuration

stale: the matrix has a row for classic/kafka-4.4/starter-2, which is not a configuration

stale: the matrix has a row for gaps/kafka-4.4/starter-2, which is not a configuration

stale: the matrix has a row for controller/kafka-4.4/starter-2, which is not a configuration

stale: the matrix has a row for tiering/kafka-4.4/starter-2, which is not a configuration
`fencepost-model check --all --bless` rewrites the matrix.
</failure>
        </testcase>
    </testsuite>
</testsuites>

<!-- checksum 1068b7a422853eebb763e864b3a01e3a -->
<!-- fencepost report; the next run replaces this file -->
