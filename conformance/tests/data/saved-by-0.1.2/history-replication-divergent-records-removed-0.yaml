# fencepost-conformance fuzz --promises --variant kafka-4.4 --repeat FILE
- elect: {leader: A}
- produce: 1
- elect: {leader: B}
- produce: 1
- follow: A
