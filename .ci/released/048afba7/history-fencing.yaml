# fencepost-conformance fuzz --promises --variant 4.2.1 --repeat FILE
- join: a
- join: b
