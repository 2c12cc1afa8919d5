smallest: joins=1:commits=1
sizes:
- joins=1:transactions=1
large:
- partitions=2:joins=2:commits=2:transactions=1
- members=3:partitions=2:joins=2:commits=1:transactions=1
- members=3:partitions=3:joins=4:commits=2:transactions=2
shape: [partitions, outside]
sized_by: [members]
faults:
  cooperative assignment: [cooperative=true]
  offset fetches: [fetches=1, fetches=2]
  both kinds of commit: ["commits=1:transactions=1"]
  leaves: [leaves=1, leaves=2]
  static members: ["statics=a:restarts=1", "statics=a,b:restarts=2"]
  late static members: ["statics=a:rebalances=1:joins=2"]
  commits from outside the group: [standalone_commits=1]
  rebalance timeouts: [rebalances=1, rebalances=2]
  session timeouts: [sessions=1, sessions=2]
  more rebalances: [joins=2, joins=3]
  member restarts: [restarts=1]
  heartbeats: [heartbeats=1, heartbeats=2]
  late joins: [outside=1]
fixed: [leader_epochs]
prices: {successor_ns: 180, diagram_ns: 80, step_ns: 700, question_ns: 30000}
