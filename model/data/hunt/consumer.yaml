# Unclean elections are on, because this protocol exists to detect the truncations that they cause.
smallest: start.ends=1,0,0:start.high=1:start.read=1:appends=0,1,0:metadata=1:elapses=1
sizes:
- start.ends=1,1,0:start.high=1:start.read=1:appends=1,2,0:metadata=2:elapses=2
- start.ends=2,1,0:start.high=2:start.read=2:appends=1,2,0:metadata=2:elapses=2
- start.ends=3,1,0:start.high=3:start.read=1:appends=0,1,0:metadata=2:elapses=2
- start.ends=2,1,0:start.high=2:appends=0,1,0:metadata=2:elapses=2
large:
- start.ends=2,2,0:start.high=2:start.read=1:appends=2,2,0:metadata=4:elapses=4:follows=1
- brokers=3:start.ends=2,1,1:start.high=2:start.read=1:appends=2:metadata=4:elapses=4:follows=1
- start.ends=2,2,0:start.alone=false:start.high=1:appends=2,2,0:batch=2:metadata=3:elapses=3:follows=2
- brokers=3:start.ends=2,1,2:start.alone=false:start.high=2:start.read=2:metadata=2:elapses=2
probes:
- start.ends=1,1,0:start.high=1:start.committed=offset-2-epoch-1:unclean=1:appends=0,1,0:metadata=2:stale=1:elapses=1
- start.ends=1,1,0:start.high=1:start.read=1:unclean=1:appends=0,2,0:metadata=2:stale=1:elapses=2:commits=1:restarts=1
- start.ends=2,1,0:start.high=2:start.committed=offset-2-epoch-0:unclean=1:appends=1,2,0:metadata=2:stale=1:elapses=2
shape: [batch]
sized_by: [brokers]
faults:
  unclean elections: [unclean=1, unclean=2]
  clean elections: ["clean=1:follows=1", "clean=2:follows=2"]
  stale metadata: [stale=1, stale=2]
  late leaders: ["late_hearing=true:unclean=1"]
  lost connections: [fails=1, fails=2]
  restarts: ["commits=1:restarts=1", "commits=2:restarts=2"]
  seeks: ["seeks=1:targets=beginning,offset-1,divergence,divergence-offset", "seeks=2:commits=1:targets=beginning,end,stored,nearest"]
  no reset policy: [reset=none]
  a reset to the end: [reset=latest]
  a read replica: ["preferred=B:follows=1"]
  a recreated topic: ["recreations=1:start.epoch=1", "recreations=1:start.epoch=2:appends=2,2,0"]
  # Without topic ids, only such a topic's metadata does not look stale.
  a recreated topic with the same epoch: [recreations=1]
  transactions: ["transactions=1:read_committed=true"]
off:
  old_format: old message formats
  old_brokers: old brokers
  committed: commits without a leader epoch
more_events: "old_brokers=true"
fixed: [elected, offsets, start.committed, start.stored, start.at_end, uncounted]
permits:
  unclean: &replaced
    when: after an unclean election or a recreated topic
    property: consumed-record-kept
    with: [metadata=2]
  recreations: *replaced
prices: {successor_ns: 200, diagram_ns: 80, step_ns: 900, question_ns: 90000}
