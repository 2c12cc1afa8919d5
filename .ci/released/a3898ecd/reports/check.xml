<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="fencepost-model" tests="1" skipped="0" failures="0" errors="0">
    <testsuite name="tiering" tests="1" skipped="0" errors="0" failures="0">
        <testcase name="tiering/kafka-4.4/late-upload" classname="tiering" time="0.064">
            <system-out>tiering/kafka-4.4/late-upload (../questions/tiering-kafka.yaml)
  2 properties are violated. Checked all 3,157 states.
  Violated:      committed-record-readable fails in 15 steps (expected),
                 closed-segments-uploaded fails in 15 steps (expected)
  Bounds:        brokers=2, tiering=true, writes=2, rolls=2, elections=1, late_records=1,
                 all others 0, false or none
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
</testsuites>

<!-- checksum 28406d4e082b44c46862972a486ea53d -->
<!-- fencepost report; the next run replaces this file -->
