- trace: consumer/committed-with-epoch/no-epoch/violates-p5-told-twin
  step: '4'
  message: 'sends: expected nothing, got to A: OffsetForLeaderEpoch: epoch 0, leader epoch 0'
  reason: 'a committed epoch is asked of the leader at once (README 5)'
- trace: consumer/late-hearing/strict/4-a-connection-is-lost
  step: '2'
  message: 'sends f2: expected to A: fetch at 2, leader epoch 0, got nothing'
  reason: after a lost connection it waits before it fetches again (README 8)
- trace: consumer/log-end/list-offsets-epoch/violates-p5-calm-twin
  step: '5'
  message: 'sends f2: expected to B: fetch at 2, leader epoch 1, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 1'
  reason: 'the epoch that ListOffsets answers becomes the position''s (README 4)'
- trace: consumer/log-end/strict/violates-p5-range
  step: '5'
  message: 'sends f2: expected to B: fetch at 2, leader epoch 1, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 1'
  reason: 'the epoch that ListOffsets answers becomes the position''s (README 4)'
- trace: consumer/log-end-no-policy/strict/violates-p5-range
  step: '5'
  message: 'sends f2: expected to B: fetch at 2, leader epoch 1, got to B: OffsetForLeaderEpoch: epoch 0, leader epoch 1'
  reason: 'the epoch that ListOffsets answers becomes the position''s (README 4)'
- trace: consumer/lost-suffix-no-policy/kip-320/violates-p5-told-twin
  step: '8'
  message: 'sends: expected nothing, got to B: fetch at 1, leader epoch 1'
  reason: it goes to the end of the epoch with no policy, too (README 1)
- trace: consumer/lost-suffix-no-policy/strict/2-the-application-seeks-to-an-offset
  step: '4'
  message: 'sends: expected nothing, got to B: fetch at 1, leader epoch 1'
  reason: it goes to the end of the epoch with no policy, too (README 1)
- trace: consumer/lost-suffix-no-policy/strict/2-the-application-seeks-with-an-epoch
  step: '4'
  message: 'sends: expected nothing, got to B: fetch at 1, leader epoch 1'
  reason: it goes to the end of the epoch with no policy, too (README 1)
- trace: consumer/replaced-record/franz-go/violates-p5-told-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 2, got to A: fetch at 2, leader epoch 2'
  reason: 'S15: the answer''s epoch is not compared with the one asked for (README 2)'
- trace: consumer/replaced-record/kip-320/violates-p5-alo-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 2, got to A: fetch at 2, leader epoch 2'
  reason: 'S15: the answer''s epoch is not compared with the one asked for (README 2)'
- trace: consumer/replaced-record/kip-320/violates-p5-told-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 2, got to A: fetch at 2, leader epoch 2'
  reason: 'S15: the answer''s epoch is not compared with the one asked for (README 2)'
- trace: consumer/replaced-record/librdkafka/violates-p5-told-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 2, got to A: fetch at 2, leader epoch 2'
  reason: 'S15: the answer''s epoch is not compared with the one asked for (README 2)'
- trace: consumer/replaced-record/strict/4-an-error-that-asks-for-metadata
  step: '5'
  message: 'sends f3: expected to A: fetch at 1, leader epoch 0, got nothing'
  reason: after such an error it waits for metadata before it fetches again (README 8)
- trace: consumer/replaced-record-no-policy/kip-320/violates-p5-told-twin
  step: '11'
  message: 'answer: expected LogTruncationException at 2, not known where, got no answer; sends: expected nothing, got to A: fetch at 2, leader epoch 2'
  reason: 'S15: the answer''s epoch is not compared with the one asked for (README 2)'
- trace: consumer/replaced-record-no-policy/strict/2-the-application-seeks-to-an-edge
  step: '11'
  message: 'answer: expected LogTruncationException at 2, not known where, got no answer; sends: expected nothing, got to A: fetch at 2, leader epoch 2'
  reason: 'S15: the answer''s epoch is not compared with the one asked for (README 2)'
- trace: consumer/stored-without-epoch/kip-320/violates-p5-told
  step: '4'
  message: 'sends: expected nothing, got to A: ListOffsets: earliest, leader epoch 0'
  reason: 'a seek before the first poll finds the partition not assigned yet: the reset goes first (README 5)'
- trace: consumer/topic-created-anew/franz-go/violates-p5-java-twin
  step: '11'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to B: fetch at 3, leader epoch 1; sends: expected nothing, got to A: fetch at 3, leader epoch 0'
  reason: a topic that is created anew is not adopted, and a position outlives it (README 6)
- trace: consumer/topic-created-anew/franz-go/violates-p5-told-twin
  step: '10'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 1, got to B: fetch at 2, leader epoch 1'
  reason: a topic that is created anew is not adopted, and a position outlives it (README 6)
- trace: consumer/topic-created-anew/kip-320/violates-p5-alo-twin
  step: '5'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: fetch at 2, leader epoch 0'
  reason: a topic that is created anew is not adopted, and a position outlives it (README 6)
- trace: consumer/topic-created-anew/kip-320/violates-p5-calm-twin
  step: '6'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 1, got to B: fetch at 2, leader epoch 1'
  reason: a topic that is created anew is not adopted, and a position outlives it (README 6)
- trace: consumer/topic-created-anew/kip-320/violates-p5-told-twin
  step: '8'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: fetch at 2, leader epoch 0'
  reason: a topic that is created anew is not adopted, and a position outlives it (README 6)
- trace: consumer/topic-created-anew/leader-epoch-alone/violates-p5-alo-twin
  step: '5'
  message: 'sends l1: expected to B: ListOffsets: earliest, leader epoch 0, got to B: fetch at 2, leader epoch 0'
  reason: a topic that is created anew is not adopted, and a position outlives it (README 6)
- trace: consumer/topic-created-anew/leader-epoch-alone/violates-p5-zombie-twin
  step: '7'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 2, leader epoch 0'
  reason: a topic that is created anew is not adopted, and a position outlives it (README 6)
- trace: consumer/topic-created-anew/strict/8-metadata-of-another-topic-is-accepted
  step: '4'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 2, leader epoch 0'
  reason: a topic that is created anew is not adopted, and a position outlives it (README 6)
- trace: consumer/where-the-logs-part/divergent-as-position/violates-p5-exception-twin
  step: '4'
  message: 'sends: expected nothing, got to B: fetch at 1, leader epoch 1'
  reason: it goes to the end of the epoch with no policy, too (README 1)
- trace: consumer/commit/epoch-newer-than-the-metadata
  step: '3'
  message: 'sends: expected nothing, got to A: OffsetForLeaderEpoch: epoch 2, leader epoch 1'
  reason: a committed or sought epoch above that of the metadata is asked for at once, of the leader that is known (README 5)
- trace: consumer/commit/leader-epoch-is-not-committed
  step: '6'
  message: 'sends: expected nothing, got to C: fetch at 0, leader epoch 1'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/commit/pair-restarts-validated
  step: '7'
  message: 'sends: expected nothing, got to C: fetch at 3, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/follower-fetch/follower-that-is-behind
  step: '11'
  message: 'sends: expected nothing, got to B: fetch at 2, leader epoch 2'
  reason: what is under way is given up at a new leader, and asked for again (README 7)
- trace: consumer/late-answers/fetch-fenced
  step: '4'
  message: 'sends f3: expected to A: fetch at 2, leader epoch 1, got nothing'
  reason: 'FENCED_LEADER_EPOCH: it asks for metadata, and fetches no more until it has heard and validated (README 8)'
- trace: consumer/regression/kafka-10113-position-and-divergence
  step: '4'
  message: 'sends: expected nothing, got to C: fetch at 3, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/regression/kafka-10123-a-reset-has-no-position
  step: '4'
  message: 'sends: expected nothing, got to B: ListOffsets: earliest, leader epoch 2'
  reason: what is under way is given up at a new leader, and asked for again (README 7)
- trace: consumer/regression/kafka-20716-marker-lost-committed-then-aborted
  step: '4'
  message: 'sends: expected nothing, got to C: fetch at 2, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/regression/kafka-8429-answer-after-a-seek-with-epoch
  step: '4'
  message: 'sends v3: expected to C: OffsetForLeaderEpoch: epoch 1, leader epoch 2, got to C: fetch at 2, leader epoch 2'
  reason: a seek with an epoch, of a partition that is in use, validates nothing (README 5)
- trace: consumer/regression/kafka-9840-undefined-answer-latest
  step: '4'
  message: 'sends l1: expected to A: ListOffsets: latest, leader epoch 1, got to A: fetch at 3, leader epoch 1'
  reason: 'an answer without an end: it goes on at its position if nothing was consumed, or without a policy (README 3)'
- trace: consumer/regression/kafka-9840-undefined-answer-none
  step: '4'
  message: 'answer: expected LogTruncationException at 3, not known where, got no answer; sends: expected nothing, got to A: fetch at 3, leader epoch 1'
  reason: 'an answer without an end: it goes on at its position if nothing was consumed, or without a policy (README 3)'
- trace: consumer/regression/librdkafka-5158-committed-pair-is-validated
  step: '5'
  message: 'sends: expected nothing, got to C: fetch at 2, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/regression/redpanda-1181-no-leader-epochs
  step: '3'
  message: 'sends f1: expected to C: fetch at 3, leader epoch -1, got to A: fetch at 3, leader epoch 1'
  reason: metadata without an epoch, after one with, is ignored (README 6)
- trace: consumer/s15/replaced-record-reset-earliest
  step: '4'
  message: 'sends l1: expected to L: ListOffsets: earliest, leader epoch 4, got to L: fetch at 3, leader epoch 4'
  reason: the epoch of the answer is not compared with the one asked for (README 2; S15 of docs/protocols/consumers.md)
- trace: consumer/s15/replaced-record-reset-latest
  step: '4'
  message: 'sends l1: expected to L: ListOffsets: latest, leader epoch 4, got to L: fetch at 3, leader epoch 4'
  reason: the epoch of the answer is not compared with the one asked for (README 2; S15 of docs/protocols/consumers.md)
- trace: consumer/s15/replaced-record-seen
  step: '4'
  message: 'answer: expected LogTruncationException at 3, not known where, got no answer; sends: expected nothing, got to L: fetch at 3, leader epoch 4'
  reason: the epoch of the answer is not compared with the one asked for (README 2; S15 of docs/protocols/consumers.md)
- trace: consumer/s20/truncation-is-seen
  step: '5'
  message: 'sends: expected nothing, got to C: fetch at 3, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/s20/zombie-leader-before-anything-newer
  step: '9'
  message: 'sends: expected nothing, got to B: fetch at 2, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/seek/end-that-is-out-of-range-earliest
  step: '6'
  message: 'sends f2: expected to C: fetch at 5, leader epoch 2, got to C: OffsetForLeaderEpoch: epoch 1, leader epoch 2'
  reason: the epoch that ListOffsets returns becomes that of the position, and is validated (README 4)
- trace: consumer/seek/end-that-is-out-of-range-latest
  step: '6'
  message: 'sends f2: expected to C: fetch at 5, leader epoch 2, got to C: OffsetForLeaderEpoch: epoch 1, leader epoch 2'
  reason: the epoch that ListOffsets returns becomes that of the position, and is validated (README 4)
- trace: consumer/seek/end-that-is-out-of-range-none
  step: '6'
  message: 'sends f2: expected to C: fetch at 5, leader epoch 2, got to C: OffsetForLeaderEpoch: epoch 1, leader epoch 2'
  reason: the epoch that ListOffsets returns becomes that of the position, and is validated (README 4)
- trace: consumer/seek/epoch-newer-than-the-metadata
  step: '4'
  message: 'sends: expected nothing, got to A: OffsetForLeaderEpoch: epoch 2, leader epoch 1'
  reason: a committed or sought epoch above that of the metadata is asked for at once, of the leader that is known (README 5)
- trace: consumer/seek/stored-pair
  step: '4'
  message: 'sends: expected nothing, got to C: fetch at 3, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/topic/created-anew-is-told
  step: '6'
  message: 'answer: expected LogTruncationException at 3, not known where, got no answer; sends: expected nothing, got to A: fetch at 3, leader epoch 0'
  reason: 'a topic that was created anew is not adopted: it is fetched by its old id (README 6)'
- trace: consumer/topic/created-anew-resets
  step: '6'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 3, leader epoch 0'
  reason: 'a topic that was created anew is not adopted: it is fetched by its old id (README 6)'
- trace: consumer/truncation/grown-since
  step: '5'
  message: 'sends: expected nothing, got to C: fetch at 3, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/truncation/told-again
  step: '5'
  message: 'sends: expected nothing, got to C: fetch at 3, leader epoch 2'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/topic/late-records-of-another-topic
  step: '5'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 2, leader epoch 0'
  reason: 'a recreated topic is not adopted: it is fetched by its old id (README 6)'
- trace: consumer/reset/response-raises-the-last-seen-epoch
  step: '3'
  message: 'sends: expected nothing, got to A: ListOffsets: latest, leader epoch 1'
  reason: a new leader epoch cancels the ListOffsets request in flight, and it is sent again (README 7)
- trace: consumer/regression/librdkafka-4434-commit-after-a-marker
  step: '9'
  message: 'answer: expected committed 3 behind a record of epoch 2, got committed 2 behind a record of epoch 1'
  reason: CommitUncommittedOffsets commits the offset after the last polled record, and does not pass a marker
- trace: consumer/regression/librdkafka-4434-commit-after-an-abort-marker
  step: '9'
  message: 'answer: expected committed 3 behind a record of epoch 2, got committed 1 behind a record of epoch 1'
  reason: same cause as consumer/regression/librdkafka-4434-commit-after-a-marker
- trace: consumer/regression/librdkafka-4796-new-leader-without-an-epoch
  step: '3'
  message: 'sends f1: expected to B: fetch at 1, leader epoch -1, got to A: fetch at 1, leader epoch 1'
  reason: metadata without an epoch, after one with, is ignored (README 6)
- trace: consumer/s20/same-leader-returns
  step: '6'
  message: 'sends: expected nothing, got to A: fetch at 3, leader epoch 3'
  reason: a truncation moves the position and the fetch without a policy too, and is told (README 1)
- trace: consumer/commit/pair-restarts-after-growth
  step: '8'
  message: 'sends: expected nothing, got to C: fetch at 3, leader epoch 2'
  reason: same cause as consumer/s20/same-leader-returns
- trace: consumer/follower-fetch/error-during-validation
  step: '8'
  message: 'sends v1: expected to A: OffsetForLeaderEpoch: epoch 0, leader epoch 0, got nothing'
  reason: a seek with an epoch, of a partition that is in use, validates nothing (README 5)
- trace: consumer/old-brokers/no-epoch-in-a-fetch
  step: '1'
  message: 'answer: expected committed 2 behind a record of epoch 0, got committed 2'
  reason: with brokers that predate KIP-320, its commit has no leader epoch
- trace: consumer/old-message-format/latest-offset
  step: '5'
  message: 'sends: expected nothing, got to B: ListOffsets: latest, leader epoch 1'
  reason: a new leader epoch cancels the ListOffsets request in flight, and it is sent again (README 7)
- trace: consumer/reset/error-while-another-request-is-in-flight
  step: '9'
  message: 'sends l4: expected to A: ListOffsets: latest, leader epoch 0, got nothing'
  reason: after a seek to the end and an error, it sends no further ListOffsets request within its backoff
- trace: consumer/reset/none-before-any-metadata
  step: '3'
  message: 'answer: expected NoOffsetForPartitionException, got no answer'
  reason: before it has metadata, it does not report a missing committed offset
- trace: consumer/commit/epoch-rises-between-two-commits
  step: '5'
  message: 'answer: expected committed 1 behind a record of epoch 1, got no answer'
  reason: CommitUncommittedOffsets sends nothing until a record has been polled
- trace: consumer/compacted/marker-at-the-end
  step: '4'
  message: 'answer: expected committed 4 behind a record of epoch 1, got committed 3 behind a record of epoch 1'
  reason: same cause as consumer/regression/librdkafka-4434-commit-after-a-marker
- trace: consumer/follower-fetch/old-brokers-keep-the-replica
  step: '3'
  message: 'sends f3: expected to B: fetch at 1, leader epoch -1, got to A: fetch at 1, leader epoch -1'
  reason: the driver's old brokers offer a Fetch version that cannot name a preferred replica
- trace: consumer/stored-no-policy/seek-to-nearest/violates-p5-exception-twin
  step: '6'
  message: 'sends: expected nothing, got to B: fetch at 1, leader epoch 1'
  reason: it goes to the end of the epoch with no policy, too (README 1)
- trace: consumer/follower-fetch/follower-that-is-ahead
  step: '7'
  message: 'sends f5: expected to A: fetch at 0, leader epoch 1, got nothing'
  reason: after FENCED_LEADER_EPOCH from a follower, it does not fetch again at once (README 8)
- trace: consumer/restart-on-old-metadata/kip-320/violates-p5-calm-twin
  step: '14'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 2, leader epoch 0'
  reason: after a response without an end offset, it goes on at its position if it has consumed nothing (README 3)
- trace: consumer/restart-on-old-metadata/kip-320/violates-p5-calm
  step: '14'
  message: 'sends l1: expected to A: ListOffsets: earliest, leader epoch 0, got to A: fetch at 2, leader epoch 0'
  reason: same cause as consumer/restart-on-old-metadata/kip-320/violates-p5-calm-twin
- trace: consumer/commit/epoch-before-any-metadata
  step: '5'
  message: 'answer: expected LogTruncationException at 3, not known where, got no answer; sends: expected nothing, got to A: fetch at 3, leader epoch 1'
  reason: same cause as consumer/regression/redpanda-11864-epoch-of-the-future
- trace: consumer/regression/redpanda-11864-epoch-of-the-future
  step: '4'
  message: 'answer: expected LogTruncationException at 3, not known where, got no answer; sends: expected nothing, got to A: fetch at 3, leader epoch 3'
  reason: after a response without an end offset, it goes on at its position if it has consumed nothing (README 3)
- target:
    protocols:
    - consumer
    kinds:
    - wire
    features:
    - mixed_versions
    - old_message_formats
    - restart
    - topics_change
    - transactions
    skipped:
    - position
- pinned:
    count: 442
    subjects_shown: true
    compared:
    - consumer/*
    except:
    - consumer/accept-metadata/*
    - consumer/answer-after-a-seek/*
    - consumer/clean-elections/strict/*
    - consumer/clock/*
    - consumer/commit/assigned-before-metadata
    - consumer/detect-truncation/*
    - consumer/divergence/*
    - consumer/fetch-reply/*
    - consumer/fetch/leader-behind-the-metadata
    - consumer/history/kept-over-a-restart
    - consumer/late-answers/metadata-twice
    - consumer/late-hearing/strict/2-metadata-is-passed-over
    - consumer/late-hearing/strict/3-an-error-asked-again
    - consumer/late-hearing/strict/4-a-fetch-without-records
    - consumer/late-hearing/strict/4-an-answer-for-another-position-is-dropped
    - consumer/lost-marker/strict/violates-p5-blocked
    - consumer/lost-suffix-no-policy/strict/7-who-led-before-appends
    - consumer/new-leader/*
    - consumer/preferred-replica/strict/4-the-high-watermark-rises
    - consumer/regression/redpanda-26583-epoch-of-the-earliest-offset
    - consumer/reset-target/*
    - consumer/reset/empty-log
    - consumer/restart/strict/5-the-application-restarts
    - consumer/seek/end-that-is-truncated
    - consumer/seek/to-nearest
    - consumer/seek/to-nearest-with-a-policy
    - consumer/stored-no-policy/seek-to-nearest/violates-p5-exception
    - consumer/topic-created-anew/strict/8-a-fetch-for-another-topic
    - consumer/transition/*
    - consumer/validation-reply/*
    known: |
      00ce3136 00e08662 02c35d90 03334fdb
      050aba2d 0558f471 05ca6a16 069a7822 069d11b0 06f0e03f
      088a397c 093f0d07 0985d430 0a64fb91 0a719437 0a9ad270 0be7ae8e
      0c483333 0cc2e1d5 0e53d24f 0e7693eb 0eef2d49 0f89a668
      1066f6ce 1136df69 116af600 124a8229 129557fa 12be803d 12ce45a5 132de664 138cea02 13b8b115
      14d3460a 15b85e1e 16660cb7 16b3f8cb 16d4ae5f 179f6799
      18528b7e 18d2576a 18f95fc7 1a0ab122 1b2151bb
      1c25ea6e 1c7f0916 1ce1265c 1db3c81f 1e407b13 1f4a12df
      2021e45a 2094c270 209f95e6 20cb0c08 20e723c5 20e932cf 20ea1dab 211d8b1b 2146721c 21ed6924 22c816dd 22e48282 237e2128
      240f8d4f 24e81e97 2542f403 25885abf 26bdd2ea 2754e291
      282fb1e4 290a8f40 293a796e 2960ad4f 29ad18b2 29d5066d 2acf24a6 2ba507b1 2bf2ee43
      2cc857fc 2d04e7fa 2d12d1fc 2d171ec2 2e65a56b 2ef35d1c 2f1891db 2fbf4662
      30022713 304a085e 30ca298f 315d7f11 3178dd66 32136b59 32297cac 325a5cdc 32bc2209 32d3f6d3 33da8ebd
      340b145c 34682837 34f55f2d 365cc255 36a4b4c2 36cd0e93 36f0b97c 36f29c4d 37963728 37fca9e3
      3821eebb 38c5d91f 38d7df67 38f57789 395c7e86 3a94e858 3b24792f 3b6ae02f 3b968c56 3bb9a8b0 3bc2e432
      3cd22d5b 3cdd4ed9 3d21b0f2 3dfcafbb 3f339705
      400a5d6e 400f21a8 411186b1 415fbafa 417d7336 42ca9fc7 42eec87d 43ce267a
      452d4d82 4534a1d6 4610dc66 46157822 47a4911d
      4860808c 4a3f4785 4a81d514 4af7dccf
      4cdc02ae 4ceb107a 4de0bacc 4debe63e 4f964a01
      503adb03 50513e0a 50e4ddc8 50e53bb0 513a9331 51a0cf16 51c8868e 51cf745e 51eefe99 522cb346 5297547d
      541ff077 55d6a864 55f368e5 566624b5 567da6b8 568a324a 56cf1301
      587fa353 5996aac7 5a7b80bb 5ad81d7b 5b8385d9 5bca9dfc
      5c8b5996 5d344f89 5d61276a 5ddff93d 5defbdb8 5df571b6 5ef800b8 5fa2fcb1
      603a6b86 6054089d 619bc2ca 61c65556 61d541c0 63ce3fdf
      640c5c04 64680409 64fd54d3 661f6664
      69014572 692efc9e 694f7c10 6a137ef8 6bcf19db
      6c59f6f3 6c7f8914 6d72ef63 6e3a40f2 6e5a3a60 6e5fa211 6e5fb991
      71d6feee 729e1166 72b4aec0 72da3731 72dbcb79 73004ee4 7310cfbd 739d8e41 73d6f000 73f5a5a6
      741a5569 756f56b6 75f78952 7625e55b 77181a65 77275917 777af343 777ec9e3 779ce6c7 77a6cdfe
      785887f3 7871aa45 7942e182 79f77e86 7a4e7031 7b22ec44
      7c5c4643 7c6f64b8 7c83bfb4 7ddbdddb 7e3840ce 7e5d9b38 7e8c4d20 7f9e587f
      802a7587 815acf12 81748474 81fa729e 82079268 821753e0 8229b21f 822a987f 82a6fe71 83bf7647 83c65c90
      8463d2b6 84b48ead 855ac9de 855ca4bb 8595f389 85bed283 85ce63e2
      887141d0 8abbeafc 8bae8706
      8c22efeb 8d11e285 8d676893 8d9f5ff1 8ded8df0 8ee2b48d 8f5b739b
      901ca494 905b9212 90f74fb4 92244adf 938352a7
      940ff8e7 94428f60 94e98dde 9516ad04 95939c71 9791d3db
      9824c339 98de2abf 99d24148 99d489b1 99f0f526 9a75621d 9ad04bde 9b35bac9 9bd8d72d 9bde25ea
      9c27b6a2 9c3dfc3e 9c527734 9cb4b05f 9cf53b10 9dbeee0b 9e34d519 9e53971f 9f8d6735 9f97a881
      a0cb4321 a1059bf1 a1a6f0ce a36eab5a a3c7f526
      a41019a9 a4850774 a4e36051 a55a9b80 a57ffe49 a5aae2eb a5d2e960 a63f9a12 a6677ede a69541bc a695969d a7850c97 a79a4f88 a7ec7ff8
      a8aa9ac2 a951e250 a995161b aaaa9229 ab6af6ae abb78259
      accaf53e ae35f2a7 ae592ffb ae787345 aff6b83b
      b105f739 b1742b8a b1c32548 b3db4cfc b3dfb166
      b410a7cc b455f753 b4bd10ee b55ba341 b5ee1d89 b61e0eea b65e8403 b6929dc8 b7765db5
      ba1371dd ba1ee515 baddbd2d bb762b5c
      bc0f29d3 bcb29b17 bd8cd3a7 bebf4093 bee74788
      c0b231db c0f5a061 c2389c86 c37aa4b2 c3f8cf5f
      c4039ab2 c4e1d75e c56904f5 c5bb5e88 c5fad8fe c6c4c10f c7ec9faf
      c8b0c7d0 c92c8405 c9cb78e0 caa7db80 cabe8d60 cacfa900
      ccf0fbd6 cf164eac cf1b664f cfbfb5eb cfe1315c
      d07fed4a d0c036a1 d0d88bf5 d11121f6 d19f06ac d26d2d1d d33794ca d3a0a180
      d4863a05 d55a569d d66bddbd d672e86e d67eb939
      d804b307 d8b2edd7 d8cd2bf1 d924df2b da2ae7b6 dae6eafb db489834 dbeba7c4
      dd3b6273 de9fb445 dff697cc
      e04ed44d e086c49a e13539f3 e1dd727f e25b8368 e3e210a2
      e4213f43 e45360f9 e47e97ac e4862874 e64d69ab
      e8323aef e8cf4b9d e97b83bb e9bed50d e9cd4773 eb4bd27f
      ec18a7df ecad71b6 ede189aa ee057a4d ee2b5e51 ee5039ad eea17166
      f0272608 f075a53f f1c158e2 f23371b1 f261a10c f2a42a55 f2ad8929 f3bf3c66
      f57e26f2 f59ae20d f648f9f6 f69a881e f7ab1b68
      f8791bdc f88b5c23 f94680ad fb23df71
      fc110f3d fc905347 fcc0c46b fde5032a fdfc41cc fe92f96d ff19da0d ffabfeee ffd6f037
