smallest: writes=1,0,0,0
sizes:
- writes=1,1,0,0
- min_isr=2:start.leader=B:start.records=1:writes=1,1,0,0
- start.isr=A:writes=2,1,0,0
- start.records=1:writes=2,2,0,0
- brokers=3:min_isr=2:start.isr=A,B,C:start.leader=B:writes=0,1,0,0
- brokers=3:min_isr=2:start.isr=A,B:writes=1,0,0,0
- brokers=3:min_isr=2:start.isr=A,B,C:writes=2,1,0,0
# The ISR can recover while another replica is still eligible.
- brokers=3:min_isr=2:start.isr=A,B:writes=1,0,0,0:elr=true:fenced=B:fences=1
large:
- writes=2,2,0,0
- start.records=1:writes=2,2,0,0:start.checkpointed=true
- brokers=3:start.isr=A,B,C:writes=1
- brokers=3:min_isr=2:start.isr=A,B,C:start.leader=C:writes=2
- brokers=3:min_isr=3:start.isr=A,B,C:start.leader=B:writes=0,1,0,0
- brokers=3:min_isr=3:start.isr=A,B,C:writes=1
- brokers=3:min_isr=2:start.isr=A,B,C:writes=1:crashes=1:unfences=2:stops=A,B,C:checkpoints=true:epochs=3
sized_by: [brokers, min_isr]
raises:
  min_isr=3: brokers=3:start.isr=A,B,C
  min_isr=4: brokers=4:start.isr=A,B,C,D
faults:
  elections: [chosen=1, chosen=2, chosen=3, chosen=4]
  preferred elections: ["start.leader=B:preferred=1", preferred=2]
  fencing: ["fenced=A,B,C,D:fences=1", "fenced=A,B,C,D:fences=1:unfences=1", "fenced=A,B,C,D:fences=2:unfences=1"]
  ISR shrinks: [shrinks=1, shrinks=2]
  crashes of A: ["crashes=1,0,0,0:unfences=1", "crashes=1,0,0,0:unfences=1:lossy=A"]
  crashes of B: ["crashes=0,1,0,0:unfences=1:stops=B", "crashes=0,1,0,0:unfences=1:stops=B:lossy=B"]
  a broker that stays down: ["crashes=0,1,0,0:restarts=false:fenced=A,B,C,D:fences=1"]
  controlled shutdowns: [shutdowns=1]
  request timeouts: [fails=1]
  # A leader proposes nothing while its ISR is full and no follower lags.
  resent proposals: ["start.leader=A:start.isr=A:resends=1", "shrinks=1:resends=2"]
  fetch timeouts: [expires=true]
  eligible leader replicas: [elr=true]
  writes below the minimum ISR: ["acks_one=true:fenced=A,B,C,D:fences=1"]
  batches of two: ["pairs=A,B,C,D:writes=2"]
  moves between disks: [moves=B, "moves=A,B", "moves=A,B:outages=1"]
  fetches in two steps: [split_fetches=true]
off:
  unclean: unclean elections
  damages: damaged epoch checkpoints
  old_formats: old message formats
more_events: "unclean=1"
fixed: [offsets, flushed, batch, unnoticed, settles, clean_starts, idle_checkpoints, counts_epochs]
permits:
  unclean:
    when: after an unclean election
    property: no-acked-record-lost
    with: ["fenced=A,B,C,D:fences=1:shrinks=1", "fenced=A,B,C,D:fences=2:shrinks=1", "shutdowns=2:shrinks=1", "shutdowns=3:shrinks=1"]
  lossy:
    when: after a crash that loses records
    property: no-acked-record-lost
    with: ["crashes=1,0,0,0:unfences=1:shrinks=1", "crashes=1:unfences=2:epochs=2", "crashes=1:unfences=2:shrinks=1:epochs=3"]
prices: {successor_ns: 150, diagram_ns: 80, step_ns: 1800, question_ns: 70000}
