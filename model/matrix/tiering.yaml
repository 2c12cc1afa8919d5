rows:
- configuration: tiering/kafka-4.4/bootstrap
  unique: 1114
  generated: 2598
  fails:
    T1: 6
    T2: 4
    T6: 4
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/bootstrap
  unique: 565
  generated: 1454
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/transaction
  unique: 169
  generated: 325
  fails:
    T4: 12
    T7: 10
  vacuous:
  - T5
  - T10
- configuration: tiering/tier-checked/transaction
  unique: 169
  generated: 325
  fails: {}
  vacuous:
  - T5
  - T10
- configuration: tiering/kafka-4.4/bootstrap-crash
  unique: 14386
  generated: 41050
  fails:
    T1: 6
    T2: 4
    T5: 4
    T6: 4
    T8: 8
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/bootstrap-crash
  unique: 17370
  generated: 48616
  fails: {}
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/late-upload
  unique: 3157
  generated: 8162
  fails:
    T1: 15
    T9: 15
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/late-upload
  unique: 3175
  generated: 8197
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/off-and-on
  unique: 39
  generated: 59
  fails:
    T1: 4
    T2: 3
    T5: 2
    T9: 3
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/off-and-on
  unique: 36
  generated: 49
  fails: {}
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/failed-purge
  unique: 3770
  generated: 11017
  fails:
    T1: 3
    T2: 3
    T5: 2
    T9: 3
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/failed-purge
  unique: 14779
  generated: 38859
  fails: {}
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/copy-paused
  unique: 7830
  generated: 27549
  fails:
    T5: 4
  vacuous:
  - T4
  - T7
  - T12
- configuration: tiering/tier-checked/copy-paused
  unique: 5143
  generated: 15807
  fails: {}
  vacuous:
  - T4
  - T7
  - T12
- configuration: tiering/kafka-4.4/expiry
  unique: 32
  generated: 69
  fails:
    T5: 4
  vacuous:
  - T4
  - T7
  - T12
- configuration: tiering/tier-checked/expiry
  unique: 24
  generated: 45
  fails: {}
  vacuous:
  - T4
  - T7
  - T12
- configuration: tiering/kafka-4.4/size
  unique: 2547
  generated: 7153
  fails:
    T1: 11
    T2: 2
    T5: 8
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/size
  unique: 2042
  generated: 5507
  fails: {}
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/size-after-upload
  unique: 476
  generated: 1317
  fails:
    T1: 10
    T2: 8
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/size-after-upload
  unique: 392
  generated: 1045
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/last-tiered
  unique: 644
  generated: 1664
  fails:
    T5: 10
    T8: 1
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/last-tiered
  unique: 596
  generated: 1451
  fails: {}
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/empty-tier
  unique: 22
  generated: 36
  fails:
    T8: 3
  vacuous:
  - T1
  - T3
  - T4
  - T5
  - T7
  - T9
  - T10
  - T12
- configuration: tiering/tier-checked/empty-tier
  unique: 28
  generated: 45
  fails: {}
  vacuous:
  - T1
  - T3
  - T4
  - T5
  - T7
  - T9
  - T10
  - T12
- configuration: tiering/kafka-4.4/all-uploaded
  unique: 10
  generated: 15
  fails:
    T8: 1
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/all-uploaded
  unique: 17
  generated: 24
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/unclean-cut
  unique: 27802
  generated: 71183
  fails:
    T1: 14
    T2: 11
    T3: 11
    T5: 11
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/unclean-cut
  unique: 23933
  generated: 61610
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/unclean-truncation
  unique: 7369
  generated: 20253
  fails:
    T1: 9
    T2: 6
    T5: 7
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/unclean-truncation
  unique: 4524
  generated: 13167
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/unclean-deletion
  unique: 486
  generated: 928
  fails:
    T2: 7
  vacuous:
  - T1
  - T3
  - T4
  - T5
  - T7
  - T9
  - T10
  - T12
- configuration: tiering/tier-checked/unclean-deletion
  unique: 536
  generated: 1019
  fails: {}
  vacuous:
  - T1
  - T3
  - T4
  - T5
  - T7
  - T9
  - T10
  - T12
- configuration: tiering/kafka-4.4/unclean-return
  unique: 1080
  generated: 2640
  fails:
    T1: 5
    T2: 6
    T5: 5
    T8: 8
    T9: 10
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/unclean-return
  unique: 902
  generated: 2011
  fails:
    T1: 5
    T2: 8
    T5: 5
    T8: 8
    T9: 11
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/unclean-lag
  unique: 82165
  generated: 313116
  fails:
    T1: 6
    T2: 7
    T5: 5
    T8: 7
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/unclean-start
  unique: 15078
  generated: 36775
  fails:
    T5: 11
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/unclean-bootstrap
  unique: 12216
  generated: 34253
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/unclean-marker
  unique: 673023
  generated: 1917928
  fails:
    T4: 19
    T5: 11
    T8: 16
  vacuous:
  - T10
- configuration: tiering/tier-checked/unclean-transaction
  unique: 63514
  generated: 151536
  fails:
    T12: 8
  vacuous:
  - T1
  - T3
  - T5
  - T9
  - T10
- configuration: tiering/kafka-4.4+overlaps-stay-indexed/covered
  unique: 24480
  generated: 67887
  fails:
    T1: 20
    T9: 20
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked+cursor-passes-epoch/unclean-truncation
  unique: 4339
  generated: 12783
  fails:
    T9: 9
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked+restart-drops-remote-range/restart
  unique: 14631
  generated: 42818
  fails:
    T2: 2
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked+start-not-checkpointed/restart
  unique: 14355
  generated: 41850
  fails:
    T5: 3
    T8: 9
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked+deletes-before-start-moves/expiry
  unique: 24
  generated: 39
  fails:
    T5: 4
  vacuous:
  - T4
  - T7
  - T12
- configuration: tiering/tier-checked+local-start-left-behind/bootstrap
  unique: 565
  generated: 1454
  fails:
    T1: 4
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked+last-segment-sets-start/overlap
  unique: 26273
  generated: 73883
  fails:
    T5: 18
  vacuous:
  - T4
  - T7
  - T12
- configuration: tiering/tier-checked+overlap-never-expires/overlap
  unique: 26069
  generated: 73449
  fails:
    T10: 19
  vacuous:
  - T4
  - T7
  - T12
- configuration: tiering/kafka-4.4+segment-counted-per-epoch/size-of-epochs
  unique: 514
  generated: 1203
  fails:
    T2: 11
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4+failed-copy-counted/size-of-failures
  unique: 231
  generated: 508
  fails:
    T2: 8
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4+both-tiers-counted/size-of-tiers
  unique: 132
  generated: 337
  fails:
    T1: 6
    T2: 3
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4+last-upload-counted-twice/size-of-tiers
  unique: 604
  generated: 1803
  fails:
    T1: 3
    T2: 1
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked+bootstrap-skips-epochs/bootstrap
  unique: 1195
  generated: 2986
  fails:
    T1: 6
    T2: 4
    T6: 4
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked+bootstrap-skips-snapshot/transaction
  unique: 169
  generated: 325
  fails:
    T4: 12
    T7: 10
  vacuous:
  - T5
  - T10
- configuration: tiering/tier-checked+read-ignores-epoch/unclean-truncation
  unique: 4524
  generated: 13167
  fails:
    T3: 7
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/general
  unique: 2
  generated: 2
  fails: {}
  vacuous:
  - T1
  - T2
  - T3
  - T4
  - T5
  - T6
  - T7
  - T8
  - T9
  - T10
  - T11
  - T12
- configuration: tiering/kafka-4.4/starter
  unique: 4834
  generated: 15466
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/starter-2
  unique: 4834
  generated: 15466
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/covered
  unique: 24480
  generated: 67887
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/restart
  unique: 12891
  generated: 38196
  fails: {}
  vacuous:
  - T4
  - T7
  - T10
  - T12
- configuration: tiering/tier-checked/overlap
  unique: 26249
  generated: 73939
  fails: {}
  vacuous:
  - T4
  - T7
  - T12
- configuration: tiering/kafka-4.4/size-of-epochs
  unique: 375
  generated: 812
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/size-of-failures
  unique: 53
  generated: 84
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
- configuration: tiering/kafka-4.4/size-of-tiers
  unique: 68
  generated: 157
  fails: {}
  vacuous:
  - T4
  - T5
  - T7
  - T10
  - T12
labels_beyond_smoke:
- truncates-into-remote-range
- truncates-below-uploaded
- bootstrap-diverges
- bootstrap-crashes
- skips-uploads
- nothing-to-skip
- all-uploaded
- upload-overlaps
- segment-superseded
- longer-segment-hidden
- update-ignored
- stale-index-trusted
- deletion-lands-late
- expires-by-start
- expires-by-size
- surplus-counted
- outdated-upload-trusted
- foreign-segment-skipped
- deletion-retried
- local-retention-moves-start
- start-forgotten
- winner-lacks-remote-records
- follower-lacks-remote-records
- winner-lacks-transaction-end
- winner-starts-below-uploader
- divergence-deleted
