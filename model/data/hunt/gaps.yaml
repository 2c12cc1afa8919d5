smallest: writes=1:elections=1:shrinks=1
sizes:
- writes=2:elections=1:shrinks=1
- writes=1:transaction=true:elections=1:shrinks=1
- brokers=3:outside=1:writes=3:elections=2:shrinks=1:in_turn=true
- brokers=3:writes=1:pairs=1:elections=2
- outside=1:writes=2:elections=1
large:
- writes=3:pairs=1:transaction=true:elections=3:shrinks=2
- brokers=3:outside=1:keys=2:committed=true:writes=4:elections=3:shrinks=2
- brokers=3:min_isr=2:keys=2:writes=4:pairs=1:transaction=true:elections=3:shrinks=2
- brokers=4:outside=1:min_isr=2:keys=2:committed=true:writes=4:elections=3:shrinks=2
shape: [keys, outside]
sized_by: [brokers, min_isr]
# Among searches of equal cost, the last kind goes first.
faults:
  a committed record and a second key: ["committed=true:keys=2"]
  more elections: [elections=2, elections=3]
  clean restarts: [restarts=1]
  crashes: [crashes=1, crashes=2]
  new replicas: [new_replicas=1]
  lost fetch responses: [lost_responses=1]
  batches of two: [pairs=1, pairs=2]
  retention: [retentions=1, retentions=2]
  DeleteRecords: [deletions=1, deletions=2]
  cleaning rounds: [cleanings=1, cleanings=2]
off:
  unclean: unclean elections
more_events: "unclean=true"
fixed: [epoch_records]
permits:
  unclean:
    when: after an unclean election
    property: committed-value-kept
    with: ["elections=1:shrinks=1"]
prices: {successor_ns: 1100, diagram_ns: 80, step_ns: 3000, question_ns: 40000}
