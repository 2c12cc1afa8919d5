# fencepost-conformance fuzz --promises --variant kafka-4.4 --repeat FILE
- join: c
- join: a
- full_heartbeat: c
- fail_over: {}
