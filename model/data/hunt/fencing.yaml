smallest: targets=1
sizes:
- partitions=1:targets=1:commits=1
- partitions=1:targets=2:commits=1
- partitions=2:targets=2:commits=1
large:
- partitions=2:targets=3:commits=2
- partitions=3:targets=3:commits=1
- members=3:partitions=2:targets=2:commits=1
- members=3:partitions=3:targets=3:commits=2
probes:
- partitions=1:targets=2:rebalances=1:stuck=true
- targets=1:give_ups=1:rebalances=1
- give_ups=1:statics=a:leaves=1:restarts=1
- members=1:statics=a:leaves=1:restarts=1:commits=1:fetches=1:answers=true
- members=1:transactions=1:commits=2:fetches=1:answers=true
compared_sizes:
- members=1:targets=1
- members=1:targets=2:commits=1
compared_probes:
- members=1:other_partitions=1:give_ups=1:assign_step=true:subscriptions=1:interval=true:outside=1
shape: [partitions, other_partitions, max_size, outside]
sized_by: [members]
faults:
  more targets: [targets=3]
  offset fetches: [fetches=1, fetches=2]
  session timeouts: [sessions=1, sessions=2]
  coordinator fail-overs: [fail_overs=1, "fail_overs=1:surviving_writes=true", "fail_overs=2:surviving_writes=true"]
  failed writes: ["fail_overs=1:failed_writes=true"]
  heartbeat timeouts: [give_ups=1, give_ups=2]
  transactions: [transactions=1, transactions=2]
  subscription changes: ["other_partitions=1:subscriptions=1", "other_partitions=1:subscriptions=2"]
  the assignment interval: [interval=true]
  leaves: [leaves=1, "leaves=1:returns=1"]
  static members: ["statics=a:leaves=1:returns=1", "statics=a:leaves=1:restarts=1", "statics=a,b:leaves=1:returns=1:restarts=1"]
  member crashes: ["crashes=1:sessions=1"]
  rebalance timeouts: ["rebalances=1:stuck=true", "rebalances=2:stuck=false"]
  commit responses: ["answers=true:wide_commits=true", "answers=true:commit_give_ups=1"]
  slow assignment: [assign_step=true]
  late joins: [outside=1]
  tracked ownership: [grip=true]
  a full group: ["max_size=2"]
off:
  other: a fail-over to another release
more_events: "other=4.2"
fixed: [settles]
prices: {successor_ns: 180, diagram_ns: 80, step_ns: 1000, question_ns: 45000}
