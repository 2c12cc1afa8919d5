# fencepost-conformance fuzz --promises --variant kafka-4.4 --repeat FILE
- elect: {leader: B}
- produce: 1
- elect: {leader: B, without: [A, C]}
- elect: {leader: C}
- elect: {leader: C}
- produce: 1
- follow: B
