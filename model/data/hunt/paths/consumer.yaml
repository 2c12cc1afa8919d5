- about: KAFKA-7747
  configuration: consumer/fixed/lost-suffix:rule.detection=none
  property: P5-told
  path: 0/0/1/1/1/0/0
- about: KAFKA-9724
  configuration: consumer/strict+old-brokers-await/old-brokers
  property: P7d
  path: 0/0/2
- about: KAFKA-10113
  configuration: consumer/strict+divergent-as-position/where-the-logs-part
  property: P5-exception
  path: 0/0/2/0/0
- about: reply-after-seek
  configuration: consumer/strict+reply-after-seek/answer-after-a-seek
  property: P5-calm
  path: 0/0/0/1/0/2/1/0/0
- about: future-epoch-ends-at-log-end
  configuration: consumer/kip-320+future-epoch-ends-at-log-end/epoch-of-the-deleted-topic
  property: P5-ALO
  path: 0/1/0/1/0/0/1/0/0
- about: lists-current-epoch
  configuration: consumer/list-offsets-epoch+lists-current-epoch/log-start
  property: P5-calm
  path: 0/0/0/1/0/0/2/1/0
- about: undefined-ignored
  configuration: consumer/kip-320+undefined-ignored/epoch-of-the-deleted-topic
  property: P5-java
  path: 0/1/1/0/0
- about: current-epoch-answered
  configuration: consumer/strict+current-epoch-answered/epochs-at-odds
  property: P5-calm
  path: 0/0/0/2/0/0
- about: reset-has-position
  configuration: consumer/strict+reset-has-position/new-leader-during-a-reset
  property: P5-state
  path: 0/0/3/3
- about: epoch-error-thrown
  configuration: consumer/strict+epoch-error-thrown/epochs-at-odds
  property: P5-errors
  path: 0/0/2/0/0
- about: version-ignored
  configuration: consumer/strict+version-ignored/old-brokers
  property: P7d
  path: 0/0/2/0/0
- about: find-offsets
  configuration: consumer/find-offsets/look-up-then-seek
  property: P5-told
  path: 0/0/0/0/0/0/0/0/0/0/1/0/0/2/1/1/0
- about: franz-go
  configuration: consumer/franz-go/replaced-record
  property: P5-told
  path: 0/0/0/0/0/0/0/0/0/1/1/0/0/0
- about: epoch-cache
  configuration: consumer/epoch-cache/replaced-record
  property: P5-told
  path: 0/0/0/0/0/0/0/1/0/0
- about: limit-the-application-starts-from-a-record
  configuration: consumer/strict/read-above-the-high-watermark
  property: P5-CL
  path: 0/0
- about: limit-the-position-has-no-leader-epoch
  configuration: consumer/strict/seek-to-offset
  property: P5-told
  path: 0/0/0/0/0/1/0/0
- about: limit-an-unclean-election-loses-a-transaction
  configuration: consumer/strict/lost-marker
  property: P5-once
  path: 0/1/1/1/0/2/0/0
- about: limit-requests-to-old-brokers-carry-no
  configuration: consumer/strict/old-brokers
  property: P5-zombie
  path: 0/0/0/1/2/0/0
- about: limit-the-consumer-accepts-a-late-fetch
  configuration: consumer/kip-320/epoch-of-the-deleted-topic
  property: P5-told
  path: 0/0/3/0/3/1/1/1/1/1/1/1/1/1/0
- about: limit-the-consumer-takes-its-position-from
  configuration: consumer/strict/general:start.ends=1,0,0:start.read=1:appends=0,2,0:recreations=1:metadata=1:seeks=1:targets=end
  property: P5-told
  path: 0/3/0/2/1/1/1/0/0/0
- about: limit-a-committed-or-stored-position-has
  configuration: consumer/strict/general:start.ends=1,0,0:start.read=1:appends=0,2,0:recreations=1:metadata=2:commits=1:restarts=1
  property: P5-told
  path: 0/1/0/0/2/2/1/0/0/0/0
- about: limit-an-offset-that-the-application-seeks
  configuration: consumer/strict/general:start.ends=1,0,0:start.read=1:appends=0,2,0:recreations=1:metadata=2:seeks=1:targets=offset-1
  property: P5-ALO
  path: 0/1/0/0/0/1/0/0
- about: limit-the-consumer-keeps-its-position-when
  configuration: consumer/strict/general:start.ends=1,0,0:start.read=1:appends=0,2,0:recreations=1:metadata=2:rule.topic=topic-id-of-metadata
  property: P5-told
  path: 0/1/0/0/0/0/0/0/0
- about: limit-after-a-clean-election-the-consumer
  configuration: consumer/kip-320/starter:appends=1,1,0:fails=0
  property: P5-zombie
  path: 0/2/1/2/0/4/0/4/1/1/0
- about: limit-a-seek-replaces-a-position-before
  configuration: consumer/strict/general:start.epoch=5:start.ends=2,1,0:start.read=2:unclean=1:appends=0,2,0:metadata=2:seeks=1:targets=offset-2-epoch-6:commits=1:restarts=1
  property: P5-told
  path: 0/0/0/0/3/0/0/0/0/0/2/1/2/2/0/1/0
- about: limit-after-several-elections-one-epoch-and
  configuration: consumer/strict/several-truncations
  property: P5-ALO
  path: 0/0/0/4/3/1/1/1/1/0/0/0/0/1/1/0/1/0
- about: limit-a-reset-gives-a-position-without
  configuration: consumer/strict/general:start.ends=1,1,0:start.read=1:unclean=1:appends=1,2,0:metadata=1:seeks=1:targets=end
  property: P5-told
  path: 0/2/2/0/0/2/2/2/2/2/1/0/1/0
- about: detection=leader
  configuration: consumer/leader-detects/replaced-record
  property: P5-told
  path: 0/0/0/0/0/0/0/1/0/0
- about: reset_epoch=taken
  configuration: consumer/list-offsets-epoch/log-end
  property: P5-calm
  path: 0/0/3/0/0/3/1/0
- about: lookup=seek-to-nearest
  configuration: consumer/seek-to-nearest/stored-no-policy
  property: P5-exception
  path: 0/0/2/4/0/0
- about: lookup=find-then-seek
  configuration: consumer/strict/look-up-then-seek:rule.lookup=find-then-seek
  property: P5-told
  path: 0/0/0/0/0/0/0/0/1/0/0/0/1/0/0
- about: topic=leader-epoch
  configuration: consumer/leader-epoch-alone/topic-created-anew
  property: P5-zombie
  path: 0/1/4/0/3/3/0
- about: limit-no-topic-ids
  configuration: consumer/kip-320/general:start.epoch=1:start.ends=2,0,0:start.read=1:recreations=1:metadata=1:rule.topic=leader-epoch
  property: P5-zombie
  path: 0/2/0/1/1/0
- about: detection=leader-not-after-seek
  configuration: consumer/leader-detects-not-after-seek/replaced-record
  property: P5-told
  path: 0/0/0/0/0/0/0/1/0/0
- about: limit-a-pending-seek-to-the-log
  configuration: consumer/kip-320/general:start.ends=1,0,0:start.read=1:appends=2,0,0:recreations=1:metadata=1:seeks=1:targets=end:rule.topic=topic-id
  property: P5-told
  path: 0/1/0/3/0/1/1/0/0/0
- about: limit-a-late-listoffsets-response-from-the
  configuration: consumer/strict/general:start.epoch=2:start.ends=1,1,0:start.high=1:start.read=1:appends=2,2,0:recreations=1:unclean=1:metadata=3:seeks=1:targets=beginning,end:late_hearing=true
  property: P5-zombie
  path: 0/5/0/3/1/2/2/2/0/0/2/0
- about: limit-topic-ids-have-no-order-so
  configuration: consumer/strict/general:start.epoch=1:start.ends=1,1,0:start.high=1:appends=2,2,0:recreations=1:unclean=2:metadata=4:stale=2:elapses=2:late_hearing=true
  property: P5-zombie
  path: 0/4/0/0/0/3/3/1/4/1/0
- about: limit-without-a-leader-epoch-in-its
  configuration: consumer/strict/old-brokers
  property: P5-zombie
  path: 0/0/0/1/2/0/0
- about: limit-a-guessed-divergence-offset-is-committed
  configuration: consumer/strict/general:start.ends=2,0,0:unclean=3:appends=1,2,0:metadata=5:elapses=2:commits=1:restarts=1
  property: P5-calm
  path: 0/0/0/1/1/0/2/0/0/0/0/2/1/0/3/3/5/2/0
- about: limit-a-guessed-divergence-offset-is-committed
  configuration: consumer/kafka-4.4/general:start.ends=0,0,0:unclean=3:appends=2,1,0:metadata=4:commits=1:restarts=1
  property: P5-calm
  path: 0/0/0/1/1/1/0/1/0/0/0/0/1/1/0/2/2/4/2/0
- about: limit-a-deposed-old-broker-cannot-fence
  configuration: consumer/kafka-4.4/general:brokers=3:start.ends=1,0,0:start.alone=false:start.high=1:start.read=1:old_brokers=true:clean=2:follows=1,1,1:transactions=1:metadata=1
  property: P5-range
  path: 0/0/0/0/4/4/1/2/3/2/3/1/0/0/0/0
- about: limit-a-restarted-consumer-accepts-a-deposed
  configuration: consumer/strict/general:unclean=1:follows=1,0,0:appends=0,1,0:metadata=3:seeks=1:targets=offset-1:restarts=1:commits=1
  property: P5-range
  path: 0/0/1/1/0/0/0/0/4/2/4/0/3/0
