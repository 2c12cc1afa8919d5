<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="fencepost-conformance: fencepost reference 0.1.0" tests="1" skipped="0" failures="0" errors="0" time="0.023">
    <testsuite name="replication" tests="1" skipped="0" errors="0" failures="0">
        <testcase name="replication/tiering/kafka-4.4/late-upload/t1" classname="replication" time="0.014"/>
    </testsuite>
</testsuites>

<!-- checksum f8136ab9f7f80bc96b158c44a0df7cac -->
<!-- fencepost report; the next run replaces this file -->
