# An outage makes the eligible leader replicas matter, so most sizes start in one. Late metadata makes most states, so only
# one small size has it from the start.
smallest: brokers=2:replicas=1:min_isr=1
sizes:
- down=B,C:writes=1
- down=A,B,C
- down=C:writes=1
- writes=1
- replicas=2:min_isr=1:late=A:writes=1
- elr=false:down=B,C:writes=1
# Two writes can wait at once, a deletion can leave a record, and the preferred replica does not lead.
- replicas=2:min_isr=1:down=A:writes=2
large:
- brokers=5:writes=2
- brokers=5:down=B,C:writes=2
- down=C:writes=1:acked_records_survive=true
- min_isr=1:records=2:writes=2
- min_isr=3:writes=2
- elr=false:writes=2
probes:
- brokers=3:replicas=1:min_isr=1:reassignments=1:resizes=true:cancellations=1:stops=1
compared_sizes:
- brokers=2:replicas=2
- brokers=2:replicas=2:down=B
- brokers=2:replicas=2:down=A,B
- brokers=2:replicas=2:elr=false:down=B
- brokers=3:replicas=2
- brokers=3:replicas=2:down=B
- brokers=3:replicas=2:down=A,B
- brokers=3:replicas=2:elr=false:down=B
compared_probes:
- brokers=2:replicas=2:down=B:settings=1:crashes=1:lossy=true
- brokers=2:replicas=2:down=B:switches=1:crashes=1:lossy=true
- brokers=2:replicas=2:elr=false:down=B:switches=1:crashes=1:lossy=true
- brokers=2:replicas=2:down=B:deletions=1
- replicas=2:down=B,D:reassignments=1:cancellations=1:crashes=1:lossy=true
- brokers=2:replicas=1:reassignments=1:disk_failures=1:stops=1
- brokers=2:replicas=2:down=A,B:reassignments=1:resizes=true:disk_failures=1
- brokers=3:replicas=2:down=B,C:reassignments=2:resizes=true:crashes=1:lossy=true
shape: [records]
sized_by: [brokers, replicas, min_isr, elr]
raises:
  min_isr=2: replicas=2
  min_isr=3: replicas=3
faults:
  reassignments: [reassignments=1, reassignments=2, reassignments=3]
  cancellations: ["reassignments=1:cancellations=1", "reassignments=2:cancellations=1"]
  changes of the replication factor: ["reassignments=1:resizes=true"]
  changes of the minimum ISR: [settings=1, settings=2]
  switches of ELR: [switches=1, switches=2]
  late metadata: [late=A, "late=A,B,C,D,E"]
  controlled shutdowns: [stops=1, stops=2, stops=3]
  fencing: [fences=1, fences=2]
  crashes: [crashes=1, "crashes=1:lossy=true", "crashes=2:lossy=true"]
  disk failures: [disk_failures=1, disk_failures=2]
  removals of a broker's other disk: [drops_disks=true]
  ISR shrinks: [shrinks=1, shrinks=2]
  preferred elections: [elections=1]
  DeleteRecords: [deletions=1, deletions=2]
  topic deletion: [topic_deletion=true]
  resent requests: [resends=1, resends=2]
more_events: "lossy=true:crashes=2"
fixed: [replaces_disks]
permits:
  lossy:
    when: after as many replicas as the minimum ISR lose records
    property: leader-has-acked
    with: ["crashes=2:stops=2", "crashes=3:stops=2"]
prices: {successor_ns: 1200, diagram_ns: 80, step_ns: 2500, question_ns: 40000}
