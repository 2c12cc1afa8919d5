smallest: uploaded=1:elections=1
sizes:
- uploaded=1:elections=1
- writes=2:rolls=2:elections=1
- outside=1:uploaded=1:writes=1:rolls=1:elections=1
- outside=1:transactional=1:rolls=1
- uploaded=1:writes=2:rolls=2:elections=1:shrinks=1
- brokers=3:outside=1:uploaded=1:writes=1:rolls=1:elections=1
large:
- writes=4:rolls=6:elections=2:shrinks=1
- uploaded=1:writes=2:transactional=2:rolls=6:elections=3:shrinks=2
- brokers=3:outside=1:writes=4:transactional=1:rolls=7:elections=3:shrinks=2
shape: [outside, uploaded, retention_size]
sized_by: [brokers]
# Among searches of equal cost, the last kind goes first.
faults:
  tiering that starts later: ["tiering=false:switches=1"]
  more elections: [elections=2, elections=3]
  new epochs for the same leader: [epoch_bumps=1]
  switches of copying: [copy_switches=1, copy_switches=2]
  a lagging index: [late_metadata=true]
  KIP-1023: [last_tiered=true]
  crashes: [crashes=1, crashes=2]
  clean restarts: [restarts=1]
  store failures: [store_failures=1, store_failures=2]
  retention by size: [retention_size=2, retention_size=1]
  DeleteRecords: [deletions=1, deletions=2]
  retention by time: [expirations=1, expirations=2]
  new replicas: [new_replicas=1]
  late metadata records: [late_records=1, late_records=2]
  switches of tiering: [switches=2, switches=3]
off:
  unclean: unclean elections
more_events: "unclean=true"
fixed: []
prices: {successor_ns: 1600, diagram_ns: 80, step_ns: 4000, question_ns: 45000}
