rows:
- configuration: controller/kafka-4.4/cancel-and-repeat
  unique: 194329
  generated: 375042
  reduced:
    unique: 56031
    generated: 117199
  fails:
    C1: 9
    C2: 6
    C5: 8
    C8: 6
  vacuous:
  - C3
- configuration: controller/fixed/cancel-and-repeat
  unique: 194329
  generated: 375042
  reduced:
    unique: 56031
    generated: 117199
  fails:
    C1: 9
    C2: 6
    C5: 8
    C8: 6
  vacuous:
  - C3
- configuration: controller/kafka-4.4/dropped-disk
  unique: 27037
  generated: 48222
  reduced:
    unique: 13153
    generated: 24370
  fails:
    C1: 11
    C2: 6
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/dropped-disk
  unique: 27037
  generated: 48222
  reduced:
    unique: 13153
    generated: 24370
  fails:
    C1: 11
    C2: 6
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/switched-off
  unique: 76992
  generated: 164305
  reduced:
    unique: 54259
    generated: 115483
  fails:
    C1: 11
    C2: 5
    C6: 16
  vacuous:
  - C3
  - C4
- configuration: controller/fixed/switched-off
  unique: 72414
  generated: 155062
  reduced:
    unique: 37792
    generated: 82165
  fails:
    C1: 11
    C2: 5
    C6: 16
  vacuous:
  - C3
  - C4
- configuration: controller/kafka-4.4/late-minimum
  unique: 9526
  generated: 21069
  fails:
    C1: 9
    C2: 6
    C6: 10
  vacuous:
  - C3
  - C4
- configuration: controller/fixed/late-minimum
  unique: 9038
  generated: 19961
  fails:
    C1: 9
    C2: 6
    C6: 10
  vacuous:
  - C3
  - C4
- configuration: controller/kafka-4.4/late-minimum-and-fence
  unique: 14232
  generated: 31278
  fails:
    C1: 10
    C2: 6
    C6: 11
  vacuous:
  - C3
  - C4
- configuration: controller/fixed/late-minimum-and-fence
  unique: 13082
  generated: 28562
  fails:
    C6: 11
  vacuous:
  - C3
  - C4
- configuration: controller/kafka-4.4/outage-minimum
  unique: 973
  generated: 1425
  fails:
    C6: 14
  vacuous:
  - C3
  - C4
- configuration: controller/fixed/outage-minimum
  unique: 973
  generated: 1425
  fails:
    C6: 14
  vacuous:
  - C3
  - C4
- configuration: controller/kafka-4.4/outage-switch-off
  unique: 553
  generated: 805
  fails:
    C6: 14
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/outage-switch-off
  unique: 553
  generated: 805
  fails:
    C6: 14
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/outage-switch-on
  unique: 3152
  generated: 5293
  fails:
    C6: 17
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/outage-switch-on
  unique: 3152
  generated: 5293
  fails:
    C6: 17
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/outage-disk
  unique: 13070
  generated: 22637
  fails:
    C1: 7
    C2: 4
    C6: 5
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/outage-disk
  unique: 13070
  generated: 22637
  fails:
    C1: 7
    C2: 4
    C6: 5
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/outage-resize
  unique: 1416
  generated: 2237
  fails:
    C8: 6
  vacuous:
  - C3
- configuration: controller/fixed/outage-resize
  unique: 1416
  generated: 2237
  fails:
    C8: 6
  vacuous:
  - C3
- configuration: controller/kafka-4.4/deleted-after-minimum
  unique: 18431
  generated: 31869
  fails:
    C5: 8
    C6: 15
  vacuous:
  - C3
  - C4
- configuration: controller/fixed/deleted-after-minimum
  unique: 14927
  generated: 26765
  fails:
    C6: 15
  vacuous:
  - C3
  - C4
- configuration: controller/kafka-4.4/deleted-in-outage
  unique: 21996
  generated: 40259
  reduced:
    unique: 8788
    generated: 16249
  fails:
    C1: 7
    C2: 4
    C5: 6
    C6: 5
  vacuous:
  - C3
  - C4
- configuration: controller/fixed/deleted-in-outage
  unique: 19932
  generated: 37606
  reduced:
    unique: 7820
    generated: 14966
  fails:
    C1: 7
    C2: 4
    C6: 5
  vacuous:
  - C3
  - C4
- configuration: controller/kafka-4.4/changed-target
  unique: 1032
  generated: 1815
  fails:
    C4: 5
    C8: 7
  vacuous:
  - C3
- configuration: controller/fixed/changed-target
  unique: 1032
  generated: 1815
  fails:
    C4: 5
    C8: 7
  vacuous:
  - C3
- configuration: controller/kafka-4.4/delete-records
  unique: 6960
  generated: 15795
  fails:
    C3: 7
  vacuous:
  - C4
- configuration: controller/fixed/delete-records
  unique: 5517
  generated: 11551
  fails:
    C3: 7
  vacuous:
  - C4
- configuration: controller/kafka-4.4/offline-replica
  unique: 12707
  generated: 19101
  fails:
    C5: 12
    C6: 6
  vacuous:
  - C3
- configuration: controller/fixed/offline-replica
  unique: 12707
  generated: 19101
  fails:
    C5: 12
    C6: 6
  vacuous:
  - C3
- configuration: controller/kafka-4.4/proposed-replica
  unique: 164
  generated: 264
  fails:
    C3: 10
- configuration: controller/fixed/proposed-replica
  unique: 156
  generated: 246
  fails: {}
- configuration: controller/kafka-4.4/rejoin
  unique: 549
  generated: 1010
  fails:
    C3: 10
  vacuous:
  - C4
- configuration: controller/fixed/rejoin
  unique: 484
  generated: 845
  fails: {}
  vacuous:
  - C4
- configuration: controller/kafka-4.4/restart
  unique: 530
  generated: 972
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/last-replica
  unique: 70733
  generated: 128583
  reduced:
    unique: 16399
    generated: 34418
  fails:
    C1: 10
    C2: 7
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/late-leader
  unique: 1293
  generated: 2281
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/new-replica
  unique: 794
  generated: 1104
  fails:
    C5: 13
  vacuous:
  - C3
- configuration: controller/kafka-4.4/other-disk
  unique: 795
  generated: 985
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/resent-proposal
  unique: 17613
  generated: 32649
  reduced:
    unique: 4695
    generated: 9579
  fails:
    C1: 16
    C2: 13
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/resent-proposal
  unique: 17613
  generated: 32649
  reduced:
    unique: 4695
    generated: 9579
  fails:
    C1: 16
    C2: 13
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/resent-reassignment
  unique: 81
  generated: 107
  fails:
    C4: 8
  vacuous:
  - C3
- configuration: controller/fixed/resent-reassignment
  unique: 81
  generated: 107
  fails:
    C4: 8
  vacuous:
  - C3
- configuration: controller/kafka-4.4/loss-and-crash
  unique: 1683
  generated: 2269
  fails:
    C1: 8
    C2: 6
    C9: 9
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/loss-and-crash
  unique: 1683
  generated: 2269
  fails:
    C1: 8
    C2: 6
    C9: 9
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/loss-and-minimum
  unique: 2487
  generated: 3403
  fails:
    C1: 7
    C2: 5
    C6: 11
    C9: 10
  vacuous:
  - C3
  - C4
- configuration: controller/fixed/loss-and-minimum
  unique: 2159
  generated: 3075
  fails:
    C1: 7
    C2: 5
    C6: 11
    C9: 10
  vacuous:
  - C3
  - C4
- configuration: controller/kafka-4.4/loss-and-cancellation
  unique: 264597
  generated: 667601
  reduced:
    unique: 115081
    generated: 294911
  fails:
    C6: 16
    C9: 10
  vacuous:
  - C3
- configuration: controller/fixed/loss-and-cancellation
  unique: 264597
  generated: 667601
  reduced:
    unique: 115081
    generated: 294911
  fails:
    C6: 16
    C9: 10
  vacuous:
  - C3
- configuration: controller/fixed/everything
  simulated:
    seed: 0
    number: 20000
    steps: 120
  unique: 1811742
  generated: 1902386
  fails:
    C1: 53
    C2: 41
    C4: 7
    C5: 7
    C6: 25
    C8: 46
- configuration: controller/fixed+minimum-keeps-elr/lowered-minimum
  unique: 718
  generated: 1472
  fails:
    C2: 3
  vacuous:
  - C1
  - C3
  - C4
  - C6
- configuration: controller/fixed+registers-unfenced/quick-restart
  unique: 117
  generated: 137
  fails:
    C1: 3
    C2: 3
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed+completion-needs-all/one-move
  unique: 189
  generated: 289
  fails:
    C8: 5
  vacuous:
  - C3
- configuration: controller/fixed+cancel-keeps-added/one-move
  unique: 243
  generated: 377
  fails:
    C4: 3
  vacuous:
  - C3
- configuration: controller/fixed+partition-epoch-ignored/stale-proposal
  unique: 8285
  generated: 20591
  fails:
    C2: 9
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed+elr-not-elected/outage
  unique: 81
  generated: 109
  fails:
    C6: 12
  vacuous:
  - C1
  - C3
  - C4
  - C7
  - C8
- configuration: controller/fixed+deletion-keeps-elr-index/deleted-topic
  unique: 2803
  generated: 4692
  fails:
    C5: 6
  vacuous:
  - C3
  - C4
- configuration: controller/fixed+watermark-below-minimum/below-minimum
  unique: 211
  generated: 441
  fails:
    C2: 1
  vacuous:
  - C1
  - C3
  - C4
  - C6
  - C8
- configuration: controller/fixed+deletion-answered-at-once/one-deletion
  unique: 186
  generated: 332
  fails:
    C3: 3
  vacuous:
  - C4
- configuration: controller/fixed+rejected-proposal-kept/rejected-proposal
  unique: 131
  generated: 179
  fails:
    C7: 11
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed+directory-clears-elr/new-disk
  unique: 8268
  generated: 14016
  fails:
    C1: 7
    C2: 4
    C6: 5
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/general
  unique: 1
  generated: 1
  fails: {}
  vacuous:
  - C1
  - C2
  - C3
  - C4
  - C5
  - C6
  - C7
  - C8
  - C10
  - C11
- configuration: controller/kafka-4.4/starter
  unique: 91466
  generated: 183368
  reduced:
    unique: 36964
    generated: 78212
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/kafka-4.4/starter-2
  unique: 91466
  generated: 183368
  reduced:
    unique: 36964
    generated: 78212
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/lowered-minimum
  unique: 864
  generated: 1726
  fails: {}
  vacuous:
  - C1
  - C3
  - C4
  - C6
- configuration: controller/fixed/quick-restart
  unique: 84
  generated: 97
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/one-move
  unique: 165
  generated: 257
  fails: {}
  vacuous:
  - C3
- configuration: controller/fixed/stale-proposal
  unique: 7121
  generated: 17275
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/outage
  unique: 148
  generated: 201
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/deleted-topic
  unique: 2463
  generated: 4262
  fails: {}
  vacuous:
  - C3
  - C4
- configuration: controller/fixed/below-minimum
  unique: 104
  generated: 176
  fails: {}
  vacuous:
  - C1
  - C3
  - C4
  - C6
  - C8
- configuration: controller/fixed/one-deletion
  unique: 203
  generated: 353
  fails: {}
  vacuous:
  - C4
- configuration: controller/fixed/rejected-proposal
  unique: 134
  generated: 182
  fails: {}
  vacuous:
  - C3
  - C4
  - C8
- configuration: controller/fixed/new-disk
  unique: 7554
  generated: 12761
  fails:
    C6: 5
  vacuous:
  - C3
  - C4
  - C8
