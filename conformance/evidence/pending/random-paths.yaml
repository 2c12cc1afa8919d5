# For each pending change that the Kafka driver can play: bounds in which random paths often reach the change.
KAFKA-21954:
- controller/4.4.0/general:brokers=3:down=C:disk_failures=3:drops_disks=true:replaces_disks=true:stops=3:crashes=2:reassignments=1
- controller/4.4.0/general:min_isr=3:disk_failures=3:drops_disks=true:stops=3:crashes=1:fences=2:switches=1:elections=1
KAFKA-21749:
- controller/4.4.0/general:brokers=3:replicas=2:down=B:reassignments=3:cancellations=2:resizes=true:stops=3:crashes=2:lossy=true
- controller/4.4.0/general:min_isr=3:down=B,C:reassignments=3:cancellations=2:resizes=true:stops=3:crashes=2:lossy=true:switches=2
- controller/4.4.0/general:brokers=3:replicas=2:down=B:reassignments=4:cancellations=3:resizes=true:fences=4
KAFKA-21982:
- controller/4.4.0/general:brokers=2:replicas=2:down=B:crashes=4:lossy=true:switches=4:stops=2:reassignments=1:cancellations=1
- controller/4.4.0/general:brokers=3:replicas=2:elr=false:down=B:crashes=3:lossy=true:switches=3:fences=3:reassignments=2:cancellations=2
PR-24091:
- controller/4.4.0/general:reassignments=3:cancellations=1:resizes=true:stops=2:crashes=1
- controller/4.4.0/general:replicas=2:reassignments=4:cancellations=1:resizes=true:fences=2
KAFKA-21748:
- controller/4.4.0/general:brokers=2:replicas=2:down=B:topic_deletion=true:disk_failures=2:fences=3
PR-24211:
- controller/4.4.0/general:brokers=3:topic_deletion=true:crashes=3:lossy=true:down=B,C:min_isr=3:settings=2
KAFKA-20961:
- replication/4.4.0/general:writes=1,1,0,0:chosen=3:moves=A,B
KAFKA-17249:
- tiering/4.4.0/bootstrap:store_failures=2:elections=2:restarts=1:writes=2:rolls=2:new_replicas=1:expirations=2:late_metadata=true
KAFKA-21410:
- compaction/4.4.0/stale-abort-entry
PR-23542:
- fencing/4.4.0/general:targets=0:commits=1:leaves=1:returns=1:statics=a,b:give_ups=2
- fencing/4.4.0/general:targets=0:members=1:statics=a:give_ups=3:leaves=1:returns=1:restarts=1
