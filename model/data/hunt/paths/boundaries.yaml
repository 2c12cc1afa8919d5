# The paths at the boundaries of the fixes. See ../README.md.
- about: 'removal: the follower would fetch the tombstone next'
  configuration: compaction/fixed/general:offsets=5:keys=2:rolls=3:retention=0:replicas=2:elects=true
  property: S2
  steps:
  - 'broker A: a client writes a value for key k'
  - 'broker A receives: fetch from offset 0'
  - 'broker B receives: fetch response [0 k=v0]'
  - 'broker A receives: fetch from offset 1'
  - 'broker B receives: empty fetch response'
  - 'broker A: a client writes a tombstone for key k'
  - 'broker A: the active segment rolls'
  - 'broker A: a client writes a value for key l'
  - 'broker A: the cleaner runs (with room for 3 keys)'
  - 'broker A: the active segment rolls'
  - 'broker A: a client writes a value for key l'
  - 'broker A: the cleaner runs (with room for 3 keys)'
  - 'broker A: the active segment rolls'
  - 'broker A: the cleaner runs (with room for 3 keys)'
  - 'broker A receives: fetch from offset 1'
  then:
  - 'broker B receives: fetch response [3 l=v3]'
  - 'broker A receives: fetch from offset 4'
  - 'broker A: leadership moves to the caught-up follower'
  - 'broker B receives: become leader'
- about: 'removal: the follower would fetch the marker next'
  configuration: compaction/fixed/away-follower-transactions
  property: S8
  steps:
  - 'broker A: producer p writes a value for key k'
  - 'broker A receives: fetch from offset 0'
  - 'broker B receives: fetch response [0 p@0 in a transaction k=v0]'
  - 'broker A receives: fetch from offset 1'
  - 'broker B receives: empty fetch response'
  - 'broker A: producer p aborts its transaction'
  - 'broker A: a client writes a value for key k'
  - 'broker A: a client writes a value for key k'
  - 'broker A: a client writes a value for key k'
  - 'broker A: the active segment rolls'
  - 'broker A: the cleaner runs (with room for 1 key)'
  - 'broker A: the cleaner runs (with room for 1 key)'
  - 'broker A: the clock advances'
  - 'broker A: the cleaner runs (with room for 1 key)'
  - 'broker A receives: fetch from offset 1'
  then:
  - 'broker B receives: fetch response [1 ABORT of p@1, emptied]'
  - 'broker A receives: fetch from offset 2'
  - 'broker B receives: fetch response [4 k=v4]'
  - 'broker A receives: fetch from offset 5'
  - 'broker A: leadership moves to the caught-up follower'
  - 'broker B receives: become leader'
- about: 'removal: the follower has the data, and is several offsets before the marker'
  configuration: compaction/fixed/away-follower-transactions
  property: S8
  steps:
  - 'broker A: producer p writes a value for key k'
  - 'broker A receives: fetch from offset 0'
  - 'broker B receives: fetch response [0 p@0 in a transaction k=v0]'
  - 'broker A: a client writes a value for key k'
  - 'broker A: a client writes a value for key k'
  - 'broker A: a client writes a value for key k'
  - 'broker A: producer p aborts its transaction'
  - 'broker A: the active segment rolls'
  - 'broker A: the cleaner runs (with room for 1 key)'
  - 'broker A: the cleaner runs (with room for 1 key)'
  - 'broker A: the clock advances'
  - 'broker A: the cleaner runs (with room for 1 key)'
  - 'broker A receives: fetch from offset 1'
  - 'broker B receives: fetch response [3 k=v3]'
  - 'broker A receives: fetch from offset 4'
  then:
  - 'broker B receives: fetch response [4 ABORT of p@1, emptied]'
  - 'broker A receives: fetch from offset 5'
  - 'broker A: leadership moves to the caught-up follower'
  - 'broker B receives: become leader'
- about: 'stamp: the tombstone is at the first dirty offset'
  configuration: compaction/fixed/general:offsets=2:rolls=1:clock=2:map_least=1:grain=steps:aborts=true:reader=read_committed
  property: S3'
  steps:
  - a client writes a value for key k
  - a client writes a tombstone for key k
  - the active segment rolls
  - the cleaner starts a round
  - the cleaner builds its offset map (at most 1 key)
  - the cleaner rewrites the next segment group and swaps it in
  - the cleaner writes its checkpoint
  - the cleaner starts a round
  - the clock advances
  - 'broker A receives: fetch from offset 0'
  - 'consumer receives: fetch response [0 k=v0], next offset 1'
  - the cleaner builds its offset map (at most 1 key)
  - the cleaner rewrites the next segment group and swaps it in
  - the cleaning round is aborted
  - the cleaner starts a round
  - the cleaner builds its offset map (at most 1 key)
  - the cleaner rewrites the next segment group and swaps it in
  - 'broker A receives: fetch from offset 1'
- about: 'stamp: the tombstone is just below the first dirty offset'
  configuration: compaction/fixed/general:offsets=3:keys=2:rolls=3:clock=2:watch=true
  property: L2
  steps:
  - a client writes a tombstone for key k
  - the active segment rolls
  - a client writes a value for key l
  - the cleaner runs (with room for 3 keys)
  - the active segment rolls
  - a client writes a value for key l
  - the cleaner runs (with room for 3 keys)
  - the active segment rolls
  - the clock advances
  - the cleaner runs (with room for 3 keys)
- about: 'aborted: the abort marker is just below the first dirty offset'
  configuration: compaction/fixed/general:offsets=5:producers=1:rolls=1:map_least=1
  property: S13
  steps:
  - a client writes a value for key k
  - producer p writes a value for key k
  - producer p aborts its transaction
  - producer p writes a value for key k
  - producer p commits its transaction
  - the active segment rolls
  - the cleaner runs (with room for 1 key)
  - the cleaner runs (with room for 1 key)
- about: 'clamp: a crash leaves the checkpoint one above the log end offset'
  configuration: compaction/fixed/general:rolls=1:losses=1
  property: S12
  steps:
  - a client writes a value for key k
  - the active segment rolls
  - the cleaner runs (with room for 3 keys)
  - the broker crashes and loses the log from offset 0
- about: 'clamp: a truncation leaves the checkpoint one above the active segment''s base'
  configuration: compaction/fixed/general:rolls=1:truncations=1
  property: S12
  steps:
  - a client writes a value for key k
  - the active segment rolls
  - the cleaner runs (with room for 3 keys)
  - the log is truncated to offset 0
- about: 'clamp: the checkpoint falls exactly to the active segment''s base'
  configuration: compaction/fixed/general:rolls=1:truncations=1
  property: S12
  steps:
  - a client writes a value for key k
  - the active segment rolls
  - the cleaner runs (with room for 3 keys)
  - the log is truncated to offset 0
- about: 'emptied_marker: a replay restores exactly the marker''s epoch'
  configuration: compaction/fixed/general:offsets=5:producers=1:rolls=1:clock=2:map_least=1
  property: S16'
  steps:
  - a client writes a value for key k
  - a client writes a value for key k
  - a client writes a value for key k
  - producer p writes a value for key k
  - producer p aborts its transaction
  - the active segment rolls
  - the cleaner runs (with room for 1 key)
  - the cleaner runs (with room for 1 key)
  - the clock advances
  - the cleaner runs (with room for 1 key)
- about: 'last_of_round: an empty batch ends one offset below the high watermark'
  configuration: compaction/fixed/general:offsets=2:rolls=1
  property: L1
  steps:
  - a client writes a value for key k
  - a client writes a value for key k
  - the active segment rolls
  - the cleaner runs (with room for 3 keys)
- about: 'snapshot_replay: the marker is the last batch that a truncation leaves'
  configuration: compaction/fixed/general:offsets=4:producers=1:rolls=1:truncations=1:snapshots=true
  property: S9
  steps:
  - producer p writes a value for key k
  - producer p aborts its transaction
  - the log is truncated to offset 1
- about: 'outdated_snapshot: the snapshot is at the removed marker''s offset'
  configuration: compaction/fixed/general:offsets=5:deletable=0:producers=1:rolls=4:retention=0:truncations=1:snapshots=true
  property: S10
  steps:
  - producer p writes a value for key k
  - a client writes a value for key k
  - the active segment rolls
  - producer p aborts its transaction
  - producer p writes a value for key k
  - the active segment rolls
  - the cleaner runs (with room for 3 keys)
  - producer p aborts its transaction
  - the cleaner runs (with room for 3 keys)
  - the active segment rolls
  - the cleaner runs (with room for 3 keys)
  - the log is truncated to offset 3
- about: 'tombstones: a round starts exactly at the delete horizon'
  configuration: compaction/fixed/general:offsets=3:keys=2:rolls=3:clock=2:watch=true
  property: L2
  steps:
  - a client writes a tombstone for key k
  - the active segment rolls
  - a client writes a value for key l
  - the cleaner runs (with room for 3 keys)
  - the active segment rolls
  - a client writes a value for key l
  - the cleaner runs (with room for 3 keys)
  - the active segment rolls
  - the clock advances
  - the cleaner runs (with room for 3 keys)
- about: 'markers: a round starts one tick before the delete horizon'
  configuration: compaction/fixed/general:offsets=3:producers=1:rolls=3
  property: S7
  steps:
  - a client writes a tombstone for key k
  - the active segment rolls
  - producer p writes a value for key k
  - the active segment rolls
  - the cleaner runs (with room for 3 keys)
  - producer p aborts its transaction
  - the cleaner runs (with room for 3 keys)
  - the active segment rolls
  - the cleaner runs (with room for 3 keys)
- about: 'remote_state: the leader skips exactly one epoch'
  configuration: replication/fixed/general:brokers=3:start.leader=B:start.isr=A,B,C:writes=0,1,0,0:preferred=1:fences=2:fenced=A,B
  property: P1d
  steps:
  - B appends a record
  - C runs its replica fetcher
  - 'C -> B: fetch from offset 0 (epoch 0)'
  - 'B -> C: record B0, high watermark 0'
  - 'C -> B: fetch from offset 1 (epoch 0, last fetched epoch 0)'
  - controller elects the preferred replica
  - 'A applies metadata: A leads in epoch 1, ISR {A B C}, partition epoch 1'
  - 'C applies metadata: A leads in epoch 1, ISR {A B C}, partition epoch 1'
  - 'C -> A: fetch from offset 1 (epoch 1, last fetched epoch 0)'
  - 'A -> C: diverging: epoch 0 ends at 0'
  - controller fences A
  - 'B applies metadata: B leads in epoch 2, ISR {B C}, partition epoch 2, fenced {A}'
  - controller fences B
  - 'C applies metadata: C leads in epoch 3, ISR {C}, partition epoch 3, fenced {A B}'
- about: 'known_record: the metadata is one partition epoch ahead of a pending proposal'
  configuration: replication/fixed/general:start.isr=A:unfences=1:crashes=0,1,0,0
  property: P7a
  steps:
  - 'B applies metadata: A leads in epoch 0, ISR {A}, partition epoch 0'
  - 'B -> A: fetch from offset 0 (epoch 0)'
  - 'A -> controller: AlterPartition to ISR {A B}, in epoch 0, partition epoch 0'
  - 'A applies metadata: A leads in epoch 0, ISR {A B}, partition epoch 1'
  - B crashes
  - B restarts with log end offset 0
  - 'B -> controller: registers with broker epoch 2'
  - controller unfences B
  - 'A applies metadata: A leads in epoch 0, ISR {A}, partition epoch 2, broker epoch B=2'
  - 'controller -> A: ISR {A B}, partition epoch 1'
  - 'B applies metadata: A leads in epoch 0, ISR {A}, partition epoch 2, broker epoch B=2'
  - 'B -> A: fetch from offset 0 (epoch 0)'
- about: 'future_mark: the future replica has the record at the truncation offset'
  configuration: replication/fixed/general:start.leader=B:writes=1,2,0,0:chosen=1:moves=B
  property: P1c
  steps:
  - B appends a record
  - B appends a record
  - B begins to move its replica to another disk
  - controller elects A
  - 'A applies metadata: A leads in epoch 1, ISR {A B}, partition epoch 1'
  - A appends a record
  - 'B applies metadata: A leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'B -> A: fetch from offset 2 (epoch 1, last fetched epoch 0)'
  - B runs one fetch of its future replica
  - B runs one fetch of its future replica
  - 'A -> B: diverging: epoch 0 ends at 0'
  - 'B -> A: fetch from offset 0 (epoch 1)'
  - B runs one fetch of its future replica
  - 'A -> B: record A0, high watermark 0'
  - 'B -> A: fetch from offset 1 (epoch 1, last fetched epoch 1)'
  - B runs one fetch of its future replica
- about: 'truncation: the leader has the follower''s last epoch'
  configuration: replication/fixed/general:writes=1,0,0,0:chosen=1
  property: P7b
  steps:
  - A appends a record
  - B runs its replica fetcher
  - 'B -> A: fetch from offset 0 (epoch 0)'
  - 'A -> B: record A0, high watermark 0'
  - 'B -> A: fetch from offset 1 (epoch 0, last fetched epoch 0)'
  then:
  - 'A -> B: diverging: epoch 0 ends at 1'
  - 'B -> A: fetch from offset 1 (epoch 0, last fetched epoch 0)'
  - 'A -> B: diverging: epoch 0 ends at 1'
  - 'B -> A: fetch from offset 1 (epoch 0, last fetched epoch 0)'
  - 'A -> B: diverging: epoch 0 ends at 1'
- about: 'truncation: the leader''s epoch is one below the follower''s last one'
  configuration: replication/fixed/general:writes=1,1,0,0:chosen=2
  property: P1c
  steps:
  - A appends a record
  - controller elects B
  - 'B applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - B appends a record
  - controller elects A
  - 'A applies metadata: A leads in epoch 2, ISR {A B}, partition epoch 2'
  - 'B applies metadata: A leads in epoch 2, ISR {A B}, partition epoch 2'
  - 'B -> A: fetch from offset 1 (epoch 2, last fetched epoch 1)'
- about: 'truncation: the epoch ends exactly at the fetch offset'
  configuration: replication/fixed/general:writes=1,0,0,0:chosen=1
  property: P7b
  steps:
  - A appends a record
  - B runs its replica fetcher
  - 'B -> A: fetch from offset 0 (epoch 0)'
  - 'A -> B: record A0, high watermark 0'
  - 'B -> A: fetch from offset 1 (epoch 0, last fetched epoch 0)'
  then:
  - 'A -> B: diverging: epoch 0 ends at 1'
  - 'B -> A: fetch from offset 1 (epoch 0, last fetched epoch 0)'
  - 'A -> B: diverging: epoch 0 ends at 1'
  - 'B -> A: fetch from offset 1 (epoch 0, last fetched epoch 0)'
  - 'A -> B: diverging: epoch 0 ends at 1'
- about: 'truncation: the epoch ends one below the fetch offset'
  configuration: replication/fixed/general:writes=1,1,0,0:chosen=2
  property: P1c
  steps:
  - A appends a record
  - controller elects B
  - 'A applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'B applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - B appends a record
  - 'A -> B: fetch from offset 1 (epoch 1, last fetched epoch 0)'
- about: 'truncation: the follower has one record after the epoch''s end'
  configuration: replication/fixed/general:writes=1,0,0,0:chosen=1
  property: P7b
  steps:
  - A appends a record
  - controller elects B
  - 'A applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'B applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'A -> B: fetch from offset 1 (epoch 1, last fetched epoch 0)'
  - 'B -> A: diverging: epoch 0 ends at 0'
  then:
  - 'A -> B: fetch from offset 1 (epoch 1, last fetched epoch 0)'
  - 'B -> A: diverging: epoch 0 ends at 0'
  - 'A -> B: fetch from offset 1 (epoch 1, last fetched epoch 0)'
  - 'B -> A: diverging: epoch 0 ends at 0'
- about: 'truncation: the follower shares the record before the epoch''s end'
  configuration: replication/fixed/general:writes=1,0,0,0:chosen=1
  property: P3'
  steps:
  - A appends a record
  - controller elects B
  - 'A applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'B applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'A -> B: fetch from offset 1 (epoch 1, last fetched epoch 0)'
  - 'B -> A: diverging: epoch 0 ends at 0'
- about: 'request_epoch: the request has the leader''s own epoch'
  configuration: replication/fixed/general:writes=1,0,0,0:chosen=1
  property: P8b
  steps:
  - B runs its replica fetcher
  - 'B -> A: fetch from offset 0 (epoch 0)'
- about: 'KAFKA-7128: the follower is exactly at the start of the leader''s epoch'
  configuration: replication/fixed/joins-at-high-watermark
  property: P7a
  steps:
  - controller elects B
  - 'A applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'B applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'A -> B: fetch from offset 0 (epoch 1, last fetched epoch 0)'
  - 'C applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'C -> B: fetch from offset 0 (epoch 1)'
- about: 'KAFKA-7128: the follower is one offset before the start of the leader''s epoch'
  configuration: replication/fixed/joins-at-high-watermark
  property: P1c
  steps:
  - A appends a record
  - B runs its replica fetcher
  - 'B -> A: fetch from offset 0 (epoch 0)'
  - 'A -> B: record A0, high watermark 0'
  - 'B -> A: fetch from offset 1 (epoch 0, last fetched epoch 0)'
  - controller elects B
  - 'B applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'C applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'C -> B: fetch from offset 0 (epoch 1)'
  then:
  - 'B -> controller: AlterPartition to ISR {A B C}, in epoch 1, partition epoch 1'
- about: 'epoch_mark: the epoch starts no later than the log end offset'
  configuration: replication/fixed/general:writes=2,1,0,0:chosen=3
  property: P7b
  steps:
  - A appends a record
  - A appends a record
  - controller elects B
  - 'A applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'B applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'A -> B: fetch from offset 2 (epoch 1, last fetched epoch 0)'
  then:
  - 'B -> A: diverging: epoch 0 ends at 1'
  - 'A -> B: fetch from offset 1 (epoch 1, last fetched epoch 0)'
  - 'B -> A: OFFSET_OUT_OF_RANGE'
  - B appends a record
  - 'A -> B: ListOffsets latest, in epoch 1'
  - 'B -> A: latest offset 1'
  - 'A -> B: ListOffsets earliest, in epoch 1'
  - 'B -> A: earliest offset 0'
  - 'A -> B: fetch from offset 1 (epoch 1, last fetched epoch 0)'
  - 'B -> A: diverging: epoch 0 ends at 0'
- about: 'epoch_mark: the epoch starts no earlier than the log end offset'
  configuration: replication/fixed/general:writes=1,0,0,0:chosen=1
  property: P3'
  steps:
  - A appends a record
  - B runs its replica fetcher
  - 'B -> A: fetch from offset 0 (epoch 0)'
  - 'A -> B: record A0, high watermark 0'
  - controller elects B
  - 'A applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'B applies metadata: B leads in epoch 1, ISR {A B}, partition epoch 1'
  - 'A -> B: fetch from offset 1 (epoch 1, last fetched epoch 0)'
  then:
  - 'B -> A: diverging: epoch 0 ends at 0'
- about: 'confirmation: the epoch ends exactly at the position'
  configuration: consumer/fixed/general:start.ends=2,0,0:start.stored=offset-2-epoch-0:reset=none:seeks=1:targets=stored
  property: P5-calm
  steps:
  - consumer seeks to its stored offset and epoch
  - 'consumer -> A: OffsetsForLeaderEpoch for epoch 0, in epoch 0'
  - 'A -> consumer: epoch 0 ends at 2'
- about: 'confirmation: the epoch ends one below the position'
  configuration: consumer/fixed/general:start.ends=2,1,0:start.read=2:unclean=1:appends=0,2,0:metadata=1
  property: P5-told
  steps:
  - B is elected
  - B appends
  - B appends
  - 'consumer receives metadata: B leads in epoch 1'
  - 'consumer -> B: OffsetsForLeaderEpoch for epoch 0, in epoch 1'
  - 'B -> consumer: epoch 0 ends at 1'
  then:
  - 'consumer -> B: fetch from offset 2 (epoch 1)'
  - 'B -> consumer: records [2@e1], high watermark 3'
- about: 'confirmation: the returned epoch is one below the position''s'
  configuration: consumer/fixed/general:start.ends=2,0,0:start.read=1:unclean=2:appends=0,1,0:metadata=2
  property: P5-told
  steps:
  - B is elected
  - A is elected
  - B appends
  - 'consumer receives metadata: B leads in epoch 1'
  - 'consumer -> B: OffsetsForLeaderEpoch for epoch 0, in epoch 1'
  - 'B -> consumer: epoch 0 ends at 0'
  - 'consumer -> B: fetch from offset 0 (epoch 1)'
  - 'B -> consumer: records [0@e1], high watermark 1'
  - 'consumer receives metadata: A leads in epoch 2'
  - 'consumer -> A: OffsetsForLeaderEpoch for epoch 1, in epoch 2'
  - 'A -> consumer: epoch 0 ends at 2'
  then:
  - 'consumer -> A: fetch from offset 1 (epoch 2)'
  - 'A -> consumer: records [1@e0], high watermark 2'
- about: 'late_fetch: the response is one leader epoch old'
  configuration: consumer/fixed/general:start.ends=1,0,0:start.read=1:preferred=B:unclean=1:follows=0,1,0:metadata=1
  property: P5-range
  steps:
  - consumer polls
  - 'consumer -> A: fetch from offset 1 (epoch 0)'
  - 'A -> consumer: fetch from B'
  - 'consumer -> B: fetch from offset 1 (epoch 0)'
  - B follows
  - B is elected
  - 'consumer receives metadata: B leads in epoch 1'
  - 'consumer -> B: OffsetsForLeaderEpoch for epoch 0, in epoch 1'
  - 'B -> consumer: epoch 0 ends at 1'
  - 'B -> consumer: OFFSET_OUT_OF_RANGE'
- about: 'late_fetch: the response starts one offset after the position'
  configuration: consumer/fixed/general:start.ends=2,0,0:seeks=1:targets=offset-1
  property: P5-poll
  steps:
  - consumer polls
  - 'consumer -> A: ListOffsets earliest, in epoch 0'
  - 'A -> consumer: earliest offset 0 (epoch 0)'
  - 'consumer -> A: fetch from offset 0 (epoch 0)'
  - 'A -> consumer: records [0@e0 1@e0], high watermark 2'
  - 'consumer -> A: fetch from offset 2 (epoch 0)'
  - consumer seeks to 1
  - 'A -> consumer: records [], high watermark 2'
- about: 'topic: the metadata has exactly the last seen epoch'
  configuration: consumer/fixed/general:start.committed=offset-2-epoch-1:unclean=1:metadata=1
  property: P7e
  steps:
  - B is elected
  - 'consumer receives metadata: B leads in epoch 1'
- about: 'topic: the metadata is one below the last seen epoch'
  configuration: consumer/fixed/general:start.ends=1,0,0:start.read=1:unclean=1:appends=0,1,0:metadata=2:stale=1
  property: P5-calm
  steps:
  - B is elected
  - B appends
  - 'consumer receives metadata: B leads in epoch 1'
  - 'consumer -> B: OffsetsForLeaderEpoch for epoch 0, in epoch 1'
  - 'B -> consumer: epoch 0 ends at 0'
  - 'consumer -> B: fetch from offset 0 (epoch 1)'
  - 'B -> consumer: records [0@e1], high watermark 1'
  - 'consumer receives metadata: A leads in epoch 0'
  then:
  - 'consumer -> A: OffsetsForLeaderEpoch for epoch 1, in epoch 0'
  - 'A -> consumer: undefined'
- about: 'unknown: the consumer resumes no later than the epoch''s end'
  configuration: consumer/fixed/general:start.ends=2,1,0:start.read=2:unclean=1:appends=0,2,0:metadata=1
  property: P5-told
  steps:
  - B is elected
  - B appends
  - B appends
  - 'consumer receives metadata: B leads in epoch 1'
  - 'consumer -> B: OffsetsForLeaderEpoch for epoch 0, in epoch 1'
  - 'B -> consumer: epoch 0 ends at 1'
  then:
  - 'consumer -> B: fetch from offset 2 (epoch 1)'
  - 'B -> consumer: records [2@e1], high watermark 3'
- about: 'unknown: the consumer resumes no earlier than the epoch''s end'
  configuration: consumer/fixed/general:start.ends=2,1,0:start.read=2:unclean=1:metadata=1
  property: P5-position
  steps:
  - B is elected
  - 'consumer receives metadata: B leads in epoch 1'
  - 'consumer -> B: OffsetsForLeaderEpoch for epoch 0, in epoch 1'
  - 'B -> consumer: epoch 0 ends at 1'
- about: 'unknown: the returned epoch is one below the position''s'
  configuration: consumer/fixed/replaced-record
  property: P5-told
  steps:
  - B is elected
  - A is elected
  - B appends
  - 'consumer receives metadata: B leads in epoch 1'
  - 'consumer -> B: OffsetsForLeaderEpoch for epoch 0, in epoch 1'
  - 'B -> consumer: epoch 0 ends at 1'
  - 'consumer -> B: fetch from offset 1 (epoch 1)'
  - 'B -> consumer: records [1@e1], high watermark 2'
  - 'consumer receives metadata: A leads in epoch 2'
  - 'consumer -> A: OffsetsForLeaderEpoch for epoch 1, in epoch 2'
  - 'A -> consumer: epoch 0 ends at 3'
  then:
  - 'consumer -> A: fetch from offset 2 (epoch 2)'
  - 'A -> consumer: records [2@e0], high watermark 3'
- about: 'detection: the request is one leader epoch behind the broker'
  configuration: consumer/fixed/general:unclean=1:recreations=1
  property: P5-fenced
  steps:
  - the topic is recreated, B leads
  - A is elected
  - consumer polls
  - 'consumer -> A: ListOffsets earliest, in epoch 0'
- about: 'detection: the request has the broker''s own epoch'
  configuration: consumer/fixed/general:start.ends=1,0,0:start.read=1
  property: P5-broker
  steps:
  - consumer polls
  - 'consumer -> A: fetch from offset 1 (epoch 0)'
- about: 'detection: the request is one leader epoch ahead of the broker'
  configuration: consumer/fixed/general:brokers=3:start.alone=false:preferred=B:clean=1:metadata=1
  property: P5-fenced
  steps:
  - C is elected
  - 'consumer receives metadata: C leads in epoch 1'
  - 'consumer -> C: ListOffsets earliest, in epoch 1'
  - 'C -> consumer: earliest offset 0 (epoch 1)'
  - 'consumer -> C: fetch from offset 0 (epoch 1)'
  - 'C -> consumer: fetch from B'
  - 'consumer -> B: fetch from offset 0 (epoch 1)'
- about: 'commit_check: the member epoch is the partition''s assignment epoch'
  configuration: fencing/fixed/general:commits=1
  property: S4
  steps:
  - member a sends a commit for t-0
- about: 'commit_check: an older epoch is the partition''s assignment epoch'
  configuration: fencing/fixed/general:partitions=2:targets=2:commits=1
  property: S4
  steps:
  - member a sends a heartbeat
  - member a sends a commit for t-0
  - 'the assignor computes target a: t-1; b: t-0'
  - 'the assignor computes target a: t-0, t-1; b: nothing'
  - 'coordinator receives from assignor: target a: t-0, t-1; b: nothing'
  - 'coordinator receives from a: heartbeat (epoch 2)'
- about: 'commit_check: an epoch is one below the partition''s assignment epoch'
  configuration: fencing/fixed/general:fail_overs=1
  property: S10
  steps:
  - the coordinator fails over to another broker
- about: 'keeps_epoch_starts: a new log''s first epoch starts no later than its log end offset'
  configuration: gaps/fixed/general:brokers=3:writes=1:pairs=1:elections=2
  property: G5
  steps:
  - the leader appends key x
  - B is elected
  - the leader appends a batch of two records
  - C fetches
  - C is elected
  - A fetches
  - B fetches
- about: 'keeps_epoch_starts: a new log''s first epoch starts no earlier than its log end offset'
  configuration: gaps/fixed/general:brokers=3:writes=2:elections=2:deletions=1
  property: G1
  steps:
  - the leader appends key x
  - B fetches
  - B fetches
  - C fetches
  - C fetches
  - C is elected
  - the leader appends key x
  - the leader receives DeleteRecords for offset 1
  - A fetches
  - A is elected
  - B fetches
- about: 'keeps_epoch_starts: an epoch starts at offset 1, in a batch of one record'
  configuration: gaps/fixed/general:brokers=3:outside=1:keys=2:committed=true:writes=3:elections=2:shrinks=1:cleanings=1
  property: G1
  steps:
  - the leader appends key x
  - C fetches
  - B is elected
  - the leader appends key y
  - the leader appends key y
  - A is fenced, and leaves the ISR
  - B cleans its log below offset 3
  - C fetches
  - C fetches
  then:
  - C is elected
  - A fetches
  - A fetches
- about: 'clamps_watermark: the high watermark is at the log start offset'
  configuration: gaps/fixed/general:writes=1
  property: G1
  steps:
  - the leader appends key x
- about: 'clamps_watermark: the high watermark''s batch starts one below the log start offset'
  configuration: gaps/fixed/general:brokers=3:writes=1:pairs=1:elections=2:deletions=1
  property: G6
  steps:
  - the leader appends a batch of two records
  - B fetches
  - B fetches
  - C fetches
  - C fetches
  - the leader receives DeleteRecords for offset 1
  - B is elected
  - A fetches
  - A is elected
- about: 'isr_needs_log_start: the follower has exactly the leader''s log start offset'
  configuration: gaps/fixed/general:outside=1
  property: G5
  steps:
  - B fetches
- about: 'isr_needs_log_start: the follower''s log start offset is one below the leader''s'
  configuration: gaps/fixed/general:writes=2:elections=1:shrinks=1:deletions=1:lost_responses=1
  property: G1
  steps:
  - the leader appends key x
  - B is elected
  - the leader appends key x
  - A is fenced, and leaves the ISR
  - the leader receives DeleteRecords for offset 1
  then:
  - A fetches, but the response is lost
- about: 'discards_unchecked_log: the follower''s log starts one offset before the leader''s'
  configuration: gaps/fixed/general:transaction=true:elections=1:shrinks=1:deletions=1
  property: G4
  steps:
  - the leader appends key t in a transaction
  - B is elected
  - the leader appends the transaction's ABORT marker
  - A is fenced, and leaves the ISR
  - the leader receives DeleteRecords for offset 1
  - A fetches
  - A fetches
- about: 'discards_unchecked_log: the follower''s log ends one offset after the leader''s starts'
  configuration: gaps/fixed/general:brokers=3:pairs=1:elections=2:deletions=1
  property: G1
  steps:
  - the leader appends a batch of two records
  - B fetches
  - B fetches
  - C fetches
  - C fetches
  - C is elected
  - the leader receives DeleteRecords for offset 1
  - A fetches
- about: 'checkpoints_log_start: a crash does not raise the log start offset'
  configuration: gaps/fixed/general:crashes=1
  property: G1
  steps:
  - B crashes and restarts
- about: 'checkpoints_log_start: a crash does not lower the log start offset'
  configuration: gaps/fixed/general:writes=2:elections=1:shrinks=1:deletions=1:crashes=1
  property: G1
  steps:
  - the leader appends key x
  - B is elected
  - the leader appends key x
  - A is fenced, and leaves the ISR
  - the leader receives DeleteRecords for offset 1
  - B crashes and restarts
  - A fetches
- about: 'reads_within_epochs: a read stops before the first foreign record'
  configuration: tiering/fixed/unclean-cut
  property: T3
  steps:
  - the leader appends a record
  - the leader appends a record
  - B fetches
  - A rolls its active segment
  - B rolls its active segment
  - the leader starts its copy task
  - the leader starts an upload
  - the leader finishes its upload
  - B looks up the highest uploaded offset
  - B runs its local retention
  - B is elected
- about: 'reads_within_epochs: a read returns the last shared record'
  configuration: tiering/fixed/general:writes=1:rolls=1
  property: T1
  steps:
  - the leader appends a record
  - B fetches
  - B fetches
  - A rolls its active segment
  - the leader starts its copy task
  - the leader starts an upload
  - the leader finishes its upload
  - A runs its local retention
- about: 'reads_within_epochs: the abort marker is the last shared record'
  configuration: tiering/fixed/general:outside=1:transactional=1:rolls=1
  property: T4
  steps:
  - the leader appends a record in a transaction
  - the leader appends the transaction's ABORT marker
  - A rolls its active segment
  - the leader starts its copy task
  - the leader starts an upload
  - the leader finishes its upload
  - A runs its local retention
- about: 'reads_within_epochs: the first foreign record follows the fetch offset, in place of the abort marker'
  configuration: tiering/fixed/general:writes=1:transactional=1:rolls=3:elections=1:unclean=true:shrinks=1
  property: T4
  steps:
  - the leader appends a record in a transaction
  - the leader appends a record
  - the leader appends the transaction's ABORT marker
  - B fetches
  - A rolls its active segment
  - B rolls its active segment
  - the leader starts its copy task
  - B is fenced, and leaves the ISR
  - the leader starts an upload
  - the leader finishes its upload
  - B is elected
  - the leader appends the transaction's ABORT marker
  - B rolls its active segment
  - the leader starts its copy task
  - the leader starts an upload
  - the leader finishes its upload
  - B runs its local retention
  - B runs its local retention
- about: 'waits_for_log_start: the ISR has exactly the leader''s log start offset'
  configuration: tiering/fixed/general:writes=1:rolls=1
  property: T9
  steps:
  - the leader appends a record
  - B fetches
  - B fetches
  - A rolls its active segment
  - the leader starts its copy task
- about: 'waits_for_log_start: a follower''s log start offset is one below the leader''s'
  configuration: tiering/fixed/general:uploaded=1:expirations=1
  property: T5
  steps:
  - B runs its local retention
  - retention.ms passes for offset 0
  - the leader runs its expiration task
  then:
  - the leader continues to delete remote segments
- about: 'rechecks_uploads: the index lacks only a local segment''s last offset'
  configuration: tiering/fixed/general:brokers=3:outside=1:uploaded=1:elections=2:unclean=true
  property: T2
  steps:
  - C is elected
  - the leader runs its expiration task
  - the leader continues to delete remote segments
  - the leader continues to delete remote segments
  - B is elected
  then:
  - A runs its local retention
  - A fetches
- about: 'checkpoints_log_start: a crash does not raise the log start offset'
  configuration: tiering/fixed/general:outside=1:uploaded=1:crashes=1
  property: T2
  steps:
  - A crashes and restarts
- about: 'checkpoints_log_start: a crash does not lower the log start offset'
  configuration: tiering/fixed/general:outside=1:uploaded=1:writes=1:deletions=1:crashes=1
  property: T5
  steps:
  - the leader appends a record
  - A runs its local retention
  - the operator sends DeleteRecords below offset 1
  - A crashes and restarts
- about: 'repeats_bootstrap: the emptied log starts no later than before the crash'
  configuration: tiering/fixed/general:outside=1:uploaded=1:writes=1:crashes=1
  property: T1
  steps:
  - the leader appends a record
  - A runs its local retention
  - B fetches
  - B checkpoints its high watermark, crashes and restarts
  - B fetches
  then:
  - B fetches
- about: 'followers_drop_remote_range: the high watermark does not pass the local log start offset'
  configuration: tiering/fixed/general:writes=1:switches=1
  property: T1
  steps:
  - the leader appends a record
  - the operator switches tiering off
- about: 'followers_drop_remote_range: the high watermark is one below the local log start offset'
  configuration: tiering/fixed/general:uploaded=1:crashes=1:switches=1
  property: T5
  steps:
  - B runs its local retention
  - B crashes and restarts
  - the operator switches tiering off
  - B fetches
- about: 'followers_drop_remote_range: the log start offset moves exactly to the local one'
  configuration: tiering/fixed/general:uploaded=1:switches=1
  property: T5
  steps:
  - A runs its local retention
  - the operator switches tiering off
- about: 'finds_covering_segment: the offset is the last one of a hidden segment'
  configuration: tiering/fixed/general:writes=2:rolls=2:elections=1:late_records=1
  property: T1
  steps:
  - the leader appends a record
  - B fetches
  - A rolls its active segment
  - the leader appends a record
  - B fetches
  - B fetches
  - B rolls its active segment
  - the leader starts its copy task
  - the leader starts an upload
  - B is elected
  - the leader starts its copy task
  - the leader starts an upload
  - the leader finishes its upload
  - B runs its local retention
  - the metadata log receives late record 1
- about: 'finds_covering_segment: the only segment starts one above the offset'
  configuration: tiering/fixed/general:outside=1:uploaded=2:elections=2:unclean=true
  property: T1
  steps:
  - B is elected
  - the leader runs its expiration task
  - the leader continues to delete remote segments
  - A is elected
  then:
  - A runs its local retention
- about: 'keeps_tiered_history: an epoch starts just below the truncation offset'
  configuration: tiering/fixed/unclean-truncation
  property: T2
  steps:
  - B fetches
  - A runs its local retention
  - A runs its local retention
  - B is elected
  - A fetches
  - A fetches
- about: 'keeps_tiered_history: the log starts just below the truncation offset'
  configuration: tiering/fixed/unclean-truncation
  property: T2
  steps:
  - B fetches
  - A runs its local retention
  - A runs its local retention
  - B is elected
  - A fetches
  - A fetches
- about: 'truncates_local_start: the local log start offset is one above the log end offset'
  configuration: tiering/fixed/unclean-deletion
  property: T2
  steps:
  - the leader appends a record
  - the operator sends DeleteRecords below offset 1
  - B is elected
  - the leader appends a record
  - A fetches
  - A fetches
  - A fetches
- about: 'truncates_local_start: the local log start offset is the log end offset'
  configuration: tiering/fixed/general:outside=1:uploaded=1:epoch_bumps=1
  property: T1
  steps:
  - A runs its local retention
  - B fetches
  - the leader gets a new leader epoch
  - B fetches
- about: 'counts_offsets_once: the remaining segments are one record short of the retention size'
  configuration: tiering/fixed/general:uploaded=2:retention_size=1:deletions=1
  property: T2
  steps:
  - the operator sends DeleteRecords below offset 1
  - the leader runs its expiration task
- about: 'counts_offsets_once: two segments overlap in one offset'
  configuration: tiering/fixed/general:writes=3:rolls=3:elections=1:retention_size=2
  property: T2
  steps:
  - the leader appends a record
  - B fetches
  - A rolls its active segment
  - the leader appends a record
  - A rolls its active segment
  - B rolls its active segment
  - B fetches
  - B fetches
  - the leader starts its copy task
  - the leader starts an upload
  - the leader finishes its upload
  - the leader starts an upload
  - B looks up the highest uploaded offset
  - the leader finishes its upload
  - B is elected
  - the leader runs its expiration task
- about: 'isr_needs_log_start: the follower has exactly the leader''s log start offset'
  configuration: tiering/fixed/general:outside=1:uploaded=1
  property: T8
  steps:
  - B fetches
  - B looks up the highest uploaded offset
- about: 'skips_empty_tier: the local log start offset is the log start offset'
  configuration: tiering/fixed/general:outside=1:writes=1:deletions=1:last_tiered=true
  property: T8
  steps:
  - the leader appends a record
  - the leader starts its copy task
  - the operator sends DeleteRecords below offset 1
- about: 'skips_empty_tier: the first pending upload is one above the log start offset'
  configuration: tiering/fixed/general:outside=1:uploaded=1:last_tiered=true
  property: T8
  steps:
  - A runs its local retention
- about: 'discards_unchecked_log: the follower''s log starts one offset before the leader''s'
  configuration: tiering/fixed/general:writes=2:transactional=1:deletions=1:elections=1:shrinks=1
  property: T12
  steps:
  - the leader appends a record in a transaction
  - B is elected
  - the leader appends a record
  - the leader appends a record
  - A is fenced, and leaves the ISR
  - the operator sends DeleteRecords below offset 1
  - A fetches
  - A fetches
- about: 'discards_unchecked_log: the follower''s log ends one offset after the leader''s starts'
  configuration: tiering/fixed/general:writes=2:deletions=1:elections=1
  property: T1
  steps:
  - the leader appends a record
  - the leader appends a record
  - B fetches
  - B fetches
  - B fetches
  - B is elected
  - the operator sends DeleteRecords below offset 1
  - A fetches
- about: 'keeps_local_records: a new leader keeps its first local record'
  configuration: tiering/fixed/general:writes=1:rolls=1
  property: T2
  steps:
  - the leader appends a record
- about: 'keeps_local_records: the log start offset moves exactly to the local one'
  configuration: tiering/fixed/general:outside=1:uploaded=1:elections=2:unclean=true
  property: T8
  steps:
  - A runs its local retention
  - B is elected
  - the leader runs its expiration task
  - the leader continues to delete remote segments
  - the leader continues to delete remote segments
  - A is elected
  - B fetches
  - the leader starts its copy task
- about: 'rechecks_uploads: the index lacks only the first local offset'
  configuration: tiering/fixed/general:outside=1:uploaded=1:elections=2:unclean=true
  property: T2
  steps:
  - B is elected
  - the leader runs its expiration task
  - the leader continues to delete remote segments
  - the leader continues to delete remote segments
  - A is elected
  then:
  - A runs its local retention
- about: 'keeps_tiered_history: a transaction opens exactly at the log start offset'
  configuration: tiering/fixed/general:transactional=1:writes=2:rolls=3:elections=2:shrinks=1:unclean=true
  property: T7
  steps:
  - the leader appends a record in a transaction
  - the leader appends a record
  - A rolls its active segment
  - B is fenced, and leaves the ISR
  - B fetches
  - the leader appends the transaction's ABORT marker
  - the leader starts its copy task
  - the leader starts an upload
  - the leader finishes its upload
  - B is elected
  - A runs its local retention
  - A fetches
- about: 'higher_minimum_first: the minimum rises by one'
  configuration: controller/fixed/general:replicas=2:min_isr=1:writes=1:late=A:fences=2:settings=1
  property: C1
  steps:
  - the operator sets min.insync.replicas to 2
  - the controller's update reaches the brokers
  - the controller fences B, which is still running
  - the controller's update reaches the brokers
  - the controller receives B's heartbeat
  - the controller's update reaches the brokers
  - the controller fences A, which is still running
  - A applies late metadata
  - the controller's update reaches the brokers
  - a producer sends a record with acks=all to A
