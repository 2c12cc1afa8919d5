rows:
- configuration: replication/high-watermark/lost-message
  unique: 9177
  generated: 28887
  fails:
    P1b: 11
    P1c: 9
    P1d: 11
    P4b: 9
    P4d: 11
    P4e: 16
  vacuous:
  - P3'
  - P7a
  - P7b
- configuration: replication/kip-101/lost-message
  unique: 9386
  generated: 30474
  fails: {}
  vacuous:
  - P7a
- configuration: replication/proposal-kept/lost-message
  unique: 9128
  generated: 29521
  fails: {}
  vacuous:
  - P7a
- configuration: replication/high-watermark/power-failure-of-both
  unique: 349036
  generated: 1563486
  fails:
    P3: 9
    P4b: 12
  vacuous:
  - P3'
  - P7a
  - P7b
- configuration: replication/kip-101/power-failure-of-both
  unique: 507780
  generated: 2332036
  fails: {}
  vacuous:
  - P7a
- configuration: replication/proposal-kept/power-failure-of-both
  unique: 315488
  generated: 1460989
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kip-101/fast-fail-over
  unique: 11159
  generated: 27728
  fails:
    P1c: 11
    P2a: 12
    P3: 11
    P4b: 14
- configuration: replication/kip-320-below-ibp-2.0/fast-fail-over
  unique: 12416
  generated: 30616
  fails:
    P1c: 10
    P2a: 12
    P2b: 12
    P3: 10
    P3': 14
    P4b: 13
- configuration: replication/kip-279/fast-fail-over
  unique: 12390
  generated: 30598
  fails:
    P1c: 13
    P3': 14
    P4b: 13
- configuration: replication/kip-320/fast-fail-over
  unique: 9424
  generated: 23271
  fails: {}
- configuration: replication/proposal-kept/fast-fail-over
  unique: 7628
  generated: 18973
  fails: {}
- configuration: replication/proposal-kept/request-given-up
  unique: 37
  generated: 59
  fails: {}
  vacuous:
  - P3'
  - P4c
  - P6a
  - P6c
  - P7b
  - P8c
  - P8d
- configuration: replication/kip-279/zombie-follower
  unique: 1010018
  generated: 4202308
  fails:
    P1c: 16
    P2a: 17
    P2b: 25
    P3: 15
    P3': 15
    P4b: 16
- configuration: replication/kip-320/zombie-follower
  unique: 548857
  generated: 2365861
  fails: {}
- configuration: replication/proposal-kept/zombie-follower
  unique: 422640
  generated: 1841479
  fails: {}
- configuration: replication/kip-320-first-try/expected-epoch
  unique: 559602
  generated: 2321633
  fails:
    P1c: 12
    P3': 15
    P4b: 12
    P7b: 25
- configuration: replication/kip-320/expected-epoch
  unique: 303600
  generated: 1312683
  fails: {}
- configuration: replication/proposal-kept/expected-epoch
  unique: 221026
  generated: 967066
  fails: {}
- configuration: replication/kafka-4.0/late-diverging-answer
  unique: 6253452
  generated: 36977626
  fails:
    P1c: 17
    P3': 14
    P4b: 17
    P4e: 19
- configuration: replication/kafka-4.4/late-diverging-answer
  unique: 5747787
  generated: 34200814
  fails:
    P1c: 18
    P4b: 18
- configuration: replication/proposal-kept/late-diverging-answer
  unique: 5693497
  generated: 33950857
  fails: {}
- configuration: replication/kafka-4.4/skipped-epoch
  unique: 68286
  generated: 299495
  fails:
    P1c: 12
    P4b: 12
- configuration: replication/remote-state-forgotten/skipped-epoch
  unique: 65804
  generated: 290470
  fails: {}
- configuration: replication/remote-state-renewed/skipped-epoch
  unique: 65804
  generated: 290470
  fails: {}
- configuration: replication/proposal-kept/skipped-epoch
  unique: 65804
  generated: 290470
  fails: {}
- configuration: replication/kafka-4.4/skipped-epoch-then-failure
  unique: 2780441
  generated: 15890219
  fails:
    P1b: 14
    P1c: 12
    P1d: 14
    P4b: 12
    P4d: 14
    P4e: 17
  vacuous:
  - P7a
  - P7c
- configuration: replication/remote-state-forgotten/skipped-epoch-then-failure
  unique: 2728326
  generated: 15633543
  fails: {}
  vacuous:
  - P7a
  - P7c
- configuration: replication/remote-state-renewed/skipped-epoch-then-failure
  unique: 2728326
  generated: 15633543
  fails: {}
  vacuous:
  - P7a
  - P7c
- configuration: replication/proposal-kept/skipped-epoch-then-failure
  unique: 2728326
  generated: 15633543
  fails: {}
  vacuous:
  - P7a
  - P7c
- configuration: replication/kafka-4.4/known-record
  unique: 10578
  generated: 44537
  fails:
    P1c: 13
    P4b: 14
  vacuous:
  - P3'
  - P6a
  - P7b
- configuration: replication/remote-state-renewed/known-record
  unique: 10578
  generated: 44537
  fails:
    P1c: 13
    P4b: 14
  vacuous:
  - P3'
  - P6a
  - P7b
- configuration: replication/proposal-kept/known-record
  unique: 8978
  generated: 37368
  fails: {}
  vacuous:
  - P3'
  - P6a
  - P7b
- configuration: replication/kafka-4.4/known-record-then-failure
  unique: 107475
  generated: 515364
  fails:
    P1b: 15
    P1c: 13
    P1d: 15
    P4b: 14
    P4d: 15
    P4e: 18
  vacuous:
  - P7a
- configuration: replication/remote-state-renewed/known-record-then-failure
  unique: 107475
  generated: 515364
  fails:
    P1b: 15
    P1c: 13
    P1d: 15
    P4b: 14
    P4d: 15
    P4e: 18
  vacuous:
  - P7a
- configuration: replication/proposal-kept/known-record-then-failure
  unique: 98017
  generated: 462923
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kafka-4.4/proposal-taken-back
  unique: 3420
  generated: 14687
  fails:
    P7c: 9
  vacuous:
  - P3'
  - P6a
  - P7a
  - P7b
- configuration: replication/proposal-kept/proposal-taken-back
  unique: 2888
  generated: 12244
  fails:
    P7c: 9
  vacuous:
  - P3'
  - P6a
  - P7a
  - P7b
- configuration: replication/future-replica-marked/disk-away
  unique: 5110
  generated: 15608
  fails:
    P1c: 16
- configuration: replication/proposal-kept/disk-away
  unique: 6673
  generated: 21315
  fails: {}
- configuration: replication/future-replica-asks-once/epoch-that-the-current-replica-lost
  unique: 44719
  generated: 145401
  fails:
    P1c: 19
    P2a: 18
    P2b: 20
- configuration: replication/proposal-kept/epoch-that-the-current-replica-lost
  unique: 44659
  generated: 145295
  fails: {}
- configuration: replication/future-replica-marked/both-move
  unique: 57285
  generated: 222727
  fails:
    P1c: 16
- configuration: replication/future-replica-asks-once/both-move
  unique: 106378
  generated: 437938
  fails: {}
- configuration: replication/proposal-kept/both-move
  unique: 106378
  generated: 437938
  fails: {}
- configuration: replication/kafka-4.4/stale-future-replica
  unique: 2111338
  generated: 8236365
  fails:
    P1a: 30
    P1b: 22
    P1c: 20
    P1d: 22
    P4e: 27
    P7b: 28
- configuration: replication/proposal-kept/stale-future-replica
  unique: 1725235
  generated: 7136932
  fails: {}
- configuration: replication/kafka-4.4/move-in-an-empty-epoch
  unique: 204
  generated: 484
  fails:
    P7b: 20
  vacuous:
  - P1a
  - P1b
  - P1c
  - P1d
  - P2a
  - P2b
  - P3'
  - P4a
  - P4b
  - P4c
  - P4d
  - P4e
  - P6b
  - P7c
  - P8a
- configuration: replication/proposal-kept/move-in-an-empty-epoch
  unique: 132
  generated: 368
  fails: {}
  vacuous:
  - P1a
  - P1b
  - P1c
  - P1d
  - P2a
  - P2b
  - P3'
  - P4a
  - P4b
  - P4c
  - P4d
  - P4e
  - P6b
  - P7b
  - P7c
  - P8a
- configuration: replication/kip-320/lost-message-in-an-old-format
  unique: 8286
  generated: 27140
  fails:
    P1b: 12
    P1c: 10
    P1d: 12
    P4b: 11
    P4d: 12
    P4e: 16
  vacuous:
  - P7a
- configuration: replication/proposal-kept/lost-message-in-an-old-format
  unique: 12972
  generated: 38610
  fails:
    P1b: 12
    P1c: 10
    P1d: 12
    P4b: 11
    P4d: 12
    P4e: 16
    P7b: 19
  vacuous:
  - P3'
  - P7a
- configuration: replication/proposal-kept/lost-message-in-old-formats
  unique: 5477
  generated: 18520
  fails:
    P1b: 12
    P1c: 10
    P1d: 12
    P4b: 11
    P4d: 12
    P4e: 16
  vacuous:
  - P3'
  - P7a
  - P7b
- configuration: replication/kip-320/format-goes-back
  unique: 275
  generated: 578
  fails: {}
- configuration: replication/proposal-kept/format-goes-back
  unique: 590
  generated: 1251
  fails:
    P7b: 17
  vacuous:
  - P3'
- configuration: replication/proposal-kept/middle-of-a-batch
  unique: 186918
  generated: 878644
  fails:
    P3: 6
    P4b: 17
    P7a: 11
    P7c: 24
  vacuous:
  - P3'
  - P7b
- configuration: replication/batch-base-after-cut/middle-of-a-batch
  unique: 190164
  generated: 892466
  fails:
    P3: 6
    P4b: 17
    P7a: 11
  vacuous:
  - P3'
  - P7b
- configuration: replication/kip-320/batches-of-two
  unique: 72169
  generated: 206349
  fails: {}
- configuration: replication/proposal-kept/batches-of-two
  unique: 55738
  generated: 161297
  fails: {}
- configuration: replication/kafka-4.4/three-records
  unique: 460214
  generated: 1978274
  fails: {}
- configuration: replication/proposal-kept/three-records
  unique: 460214
  generated: 1978274
  fails: {}
- configuration: replication/kafka-4.4/one-record-by-one
  unique: 47265
  generated: 204556
  fails: {}
- configuration: replication/proposal-kept/one-record-by-one
  unique: 47265
  generated: 204556
  fails: {}
- configuration: replication/proposal-kept/three-epochs
  unique: 1454915
  generated: 8776855
  fails: {}
  vacuous:
  - P1d
  - P8a
- configuration: replication/proposal-kept/two-failures
  unique: 213236
  generated: 1092188
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kafka-4.4/late-requests
  unique: 207955
  generated: 996932
  fails: {}
- configuration: replication/proposal-kept/late-requests
  unique: 207955
  generated: 996932
  fails: {}
- configuration: replication/proposal-kept/leaves-and-joins
  unique: 1999595
  generated: 11948153
  fails: {}
- configuration: replication/kafka-4.4/two-brokers-crash
  unique: 146999
  generated: 633436
  fails: {}
  vacuous:
  - P7a
- configuration: replication/proposal-kept/two-brokers-crash
  unique: 146999
  generated: 633436
  fails: {}
  vacuous:
  - P7a
- configuration: replication/proposal-kept/two-brokers-lossy
  unique: 983316
  generated: 4737507
  fails: {}
- configuration: replication/proposal-kept/unclean-elections
  unique: 41385
  generated: 177399
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kafka-4.4/controlled-shutdown
  unique: 19010
  generated: 74598
  fails: {}
- configuration: replication/proposal-kept/controlled-shutdown
  unique: 19010
  generated: 74598
  fails: {}
- configuration: replication/proposal-kept/last-known-leader
  unique: 82910
  generated: 348064
  fails: {}
  vacuous:
  - P1d
  - P7a
  - P7c
  - P8a
- configuration: replication/kafka-4.4/comes-to-rest
  unique: 1189799
  generated: 6363483
  fails: {}
- configuration: replication/proposal-kept/comes-to-rest
  unique: 717516
  generated: 3602315
  fails: {}
- configuration: replication/kip-320-below-ibp-2.0/old-broker-lost-message
  unique: 13047
  generated: 41083
  fails:
    P1b: 16
    P1c: 14
    P1d: 16
    P4b: 14
    P4d: 16
    P4e: 21
  vacuous:
  - P7a
- configuration: replication/kip-320-below-ibp-2.0+epoch-not-marked/old-broker-lost-message
  unique: 9386
  generated: 30474
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kip-320-below-ibp-2.0/old-broker-fast-fail-over
  unique: 12317
  generated: 30184
  fails:
    P1c: 11
    P2a: 12
    P3: 11
    P4b: 13
- configuration: replication/kip-320-below-ibp-2.0/protocol-raised-at-a-lost-message
  unique: 15345
  generated: 47967
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kip-320-below-ibp-2.0/protocol-raised-at-a-fast-fail-over
  unique: 12416
  generated: 30616
  fails:
    P1c: 10
    P2a: 12
    P2b: 12
    P3: 10
    P3': 14
    P4b: 13
- configuration: replication/kip-320-below-ibp-2.0/protocol-raised-at-a-fast-fail-over-back
  unique: 12390
  generated: 30598
  fails:
    P1c: 13
    P3': 14
    P4b: 13
- configuration: replication/kip-320/old-leader-refuses
  unique: 21895
  generated: 94503
  fails:
    P7a: 8
  vacuous:
  - P1d
  - P8a
- configuration: replication/proposal-kept/epoch-checkpoint-damaged
  unique: 1931210
  generated: 8572355
  fails:
    P3': 12
    P4b: 11
    P4e: 12
- configuration: replication/kafka-4.4/three-brokers-all-faults
  simulated:
    seed: 7
    number: 5000
    steps: 100
  unique: 179401
  generated: 241310
  fails:
    P1c: 53
    P4b: 55
- configuration: replication/proposal-kept/three-brokers-all-faults
  simulated:
    seed: 7
    number: 5000
    steps: 100
  unique: 179375
  generated: 241321
  fails: {}
- configuration: replication/proposal-kept/three-brokers-lossy
  simulated:
    seed: 7
    number: 5000
    steps: 100
  unique: 175845
  generated: 214864
  fails: {}
- configuration: replication/proposal-kept/three-brokers-unclean
  simulated:
    seed: 7
    number: 5000
    steps: 100
  unique: 202752
  generated: 279590
  fails: {}
- configuration: replication/proposal-kept/three-brokers-move
  simulated:
    seed: 7
    number: 5000
    steps: 100
  unique: 426480
  generated: 469663
  fails: {}
- configuration: replication/kip-320-below-ibp-2.0+no-epoch-to-high-watermark/lost-message
  unique: 18336
  generated: 55712
  fails:
    P1b: 15
    P1c: 13
    P1d: 15
    P3': 9
    P4b: 13
    P4d: 15
    P4e: 24
  vacuous:
  - P7a
- configuration: replication/kip-320-below-ibp-2.0+min-with-high-watermark/lost-message
  unique: 18308
  generated: 55664
  fails:
    P1b: 15
    P1c: 13
    P1d: 15
    P3': 9
    P4b: 13
    P4d: 15
    P4e: 20
  vacuous:
  - P7a
- configuration: replication/kip-320-below-ibp-2.0/lost-message
  unique: 15345
  generated: 47967
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kip-320+one-round/several-elections
  unique: 853991
  generated: 2707300
  fails:
    P1a: 16
    P1b: 14
    P1c: 12
    P1d: 14
    P2a: 14
    P2b: 14
    P3: 12
    P4e: 17
- configuration: replication/kip-320/several-elections
  unique: 850118
  generated: 2700668
  fails: {}
- configuration: replication/proposal-kept/several-elections
  unique: 656810
  generated: 2114425
  fails: {}
- configuration: replication/kip-320+epoch-not-marked/leader-without-records
  unique: 2278
  generated: 5737
  fails:
    P1c: 15
    P4b: 15
- configuration: replication/kip-320/leader-without-records
  unique: 2715
  generated: 6795
  fails: {}
- configuration: replication/proposal-kept/leader-without-records
  unique: 2155
  generated: 5447
  fails: {}
- configuration: replication/proposal-kept+epoch-not-marked/leader-without-records-on-fetch
  unique: 4512
  generated: 11960
  fails:
    P7b: 21
- configuration: replication/proposal-kept/leader-without-records-on-fetch
  unique: 4329
  generated: 11539
  fails: {}
- configuration: replication/proposal-kept+cache-not-cleaned/empty-epochs
  unique: 231
  generated: 594
  fails:
    P7a: 7
    P7b: 13
  vacuous:
  - P1d
  - P8a
- configuration: replication/proposal-kept/empty-epochs
  unique: 207
  generated: 548
  fails: {}
  vacuous:
  - P1d
  - P8a
- configuration: replication/kip-320+follows-new-leader-only/missed-epoch
  unique: 1159164
  generated: 4914678
  fails:
    P1c: 22
    P2a: 18
    P2b: 24
    P3: 16
    P7a: 13
- configuration: replication/kip-320/missed-epoch
  unique: 1074899
  generated: 4650789
  fails: {}
- configuration: replication/proposal-kept/missed-epoch
  unique: 750427
  generated: 3300165
  fails: {}
- configuration: replication/proposal-kept+epoch-start-ignored/joins-at-high-watermark
  unique: 42905
  generated: 202746
  fails:
    P1c: 10
- configuration: replication/proposal-kept/joins-at-high-watermark
  unique: 38350
  generated: 177467
  fails: {}
- configuration: replication/proposal-kept+diverging-fetch-counted/diverging-fetch
  unique: 237
  generated: 491
  fails:
    P1c: 6
    P4b: 7
- configuration: replication/proposal-kept/diverging-fetch
  unique: 225
  generated: 474
  fails: {}
- configuration: replication/proposal-kept+diverging-high-watermark/diverging-high-watermark
  unique: 254
  generated: 526
  fails:
    P4e: 7
  vacuous:
  - P7a
- configuration: replication/proposal-kept/diverging-high-watermark
  unique: 238
  generated: 502
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kip-320+answer-of-any-epoch/late-epoch-end
  unique: 10198206
  generated: 60000219
  fails:
    P1c: 20
    P3: 21
    P3': 16
    P4b: 22
    P4e: 20
- configuration: replication/kip-320/late-epoch-end
  unique: 8932454
  generated: 52940268
  fails: {}
- configuration: replication/proposal-kept/late-epoch-end
  unique: 5693497
  generated: 33950857
  fails: {}
- configuration: replication/proposal-kept+committed-isr/maximal-set
  unique: 274
  generated: 732
  fails:
    P1c: 5
    P4b: 4
  vacuous:
  - P3'
  - P6a
  - P7b
- configuration: replication/proposal-kept/maximal-set
  unique: 256
  generated: 688
  fails: {}
  vacuous:
  - P3'
  - P6a
  - P7b
- configuration: replication/proposal-kept+broker-epoch-unchecked/wiped-replica
  unique: 1688
  generated: 6183
  fails:
    P1c: 9
  vacuous:
  - P1d
  - P3'
  - P6a
  - P7b
  - P8a
- configuration: replication/proposal-kept/wiped-replica
  unique: 1165
  generated: 3747
  fails: {}
  vacuous:
  - P1d
  - P3'
  - P6a
  - P7b
  - P8a
- configuration: replication/proposal-kept+no-elr/last-replica-standing
  unique: 28426
  generated: 115165
  fails:
    P1b: 6
    P1c: 4
  vacuous:
  - P7a
  - P7c
- configuration: replication/proposal-kept+high-watermark-below-min-isr/last-replica-standing
  unique: 34759
  generated: 140015
  fails:
    P1b: 8
    P1c: 3
    P4d: 8
  vacuous:
  - P7a
  - P7c
- configuration: replication/proposal-kept/last-replica-standing
  unique: 30388
  generated: 122840
  fails: {}
  vacuous:
  - P7a
  - P7c
- configuration: replication/proposal-kept+latest-at-once/visible-end
  unique: 122
  generated: 254
  fails:
    P4d: 7
- configuration: replication/proposal-kept/visible-end
  unique: 122
  generated: 254
  fails: {}
- configuration: replication/proposal-kept+registers-unfenced/goes-on-in-its-epoch
  unique: 2311
  generated: 6149
  fails:
    P1b: 9
    P1c: 8
    P2a: 9
    P3: 10
  vacuous:
  - P6a
  - P6c
  - P8c
  - P8d
- configuration: replication/proposal-kept/goes-on-in-its-epoch
  unique: 7647
  generated: 25264
  fails: {}
- configuration: replication/proposal-kept+partition-epoch-unchecked/old-proposal
  unique: 3033596
  generated: 24598660
  fails:
    P1c: 15
    P4b: 16
  vacuous:
  - P3'
  - P6a
  - P7b
- configuration: replication/proposal-kept/old-proposal
  unique: 2327924
  generated: 18275596
  fails: {}
  vacuous:
  - P3'
  - P6a
  - P7b
- configuration: replication/proposal-kept+future-high-watermark-unbounded/takes-over
  unique: 47
  generated: 89
  fails:
    P4a: 3
  vacuous:
  - P3'
  - P6a
  - P6c
  - P7b
  - P8c
  - P8d
- configuration: replication/proposal-kept/takes-over
  unique: 45
  generated: 87
  fails: {}
  vacuous:
  - P3'
  - P6a
  - P6c
  - P7b
  - P8c
  - P8d
- configuration: replication/proposal-kept/general
  unique: 3
  generated: 3
  fails: {}
  vacuous:
  - P1a
  - P1b
  - P1c
  - P1d
  - P2a
  - P2b
  - P3'
  - P4a
  - P4b
  - P4c
  - P4d
  - P4e
  - P6a
  - P6b
  - P6c
  - P7b
  - P7c
  - P8a
  - P8c
  - P8d
- configuration: replication/kafka-4.4/starter
  unique: 790333
  generated: 4810726
  fails: {}
  vacuous:
  - P7a
  - P7c
- configuration: replication/kafka-4.4/starter-2
  unique: 490404
  generated: 1964928
  fails: {}
  vacuous:
  - P7a
- configuration: replication/kafka-4.4/starter-3-brokers
  unique: 25611755
  generated: 185902192
  fails: {}
  vacuous:
  - P7a
  - P7c
- configuration: replication/kafka-4.4/below-the-minimum
  unique: 800119
  generated: 4864759
  fails: {}
  vacuous:
  - P7a
  - P7c
- configuration: replication/proposal-kept+watermark-at-log-end/one-election
  unique: 210
  generated: 455
  fails:
    P4c: 4
- configuration: replication/proposal-kept+leader-keeps-role/one-election
  unique: 80
  generated: 157
  fails:
    P2a: 5
    P6a: 3
    P6b: 5
    P7a: 5
    P7c: 5
  vacuous:
  - P3'
  - P7b
- configuration: replication/proposal-kept+append-keeps-last-epoch/one-election
  unique: 229
  generated: 477
  fails:
    P1c: 6
    P2a: 4
    P3: 6
    P6b: 3
- configuration: replication/proposal-kept+old-metadata-applied/expand-then-shrink
  unique: 315
  generated: 844
  fails:
    P4b: 9
    P6c: 9
  vacuous:
  - P3'
  - P6a
  - P7b
- configuration: replication/proposal-kept/skipped-epoch-during-a-fetch
  unique: 7116509
  generated: 41090325
  fails: {}
  vacuous:
  - P7a
  - P7c
- configuration: replication/kafka-4.4/resent-proposal
  unique: 96127
  generated: 520336
  fails:
    P1b: 12
    P1c: 10
    P1d: 12
    P4b: 11
    P4d: 12
    P4e: 15
  vacuous:
  - P7a
- configuration: replication/proposal-kept/resent-proposal
  unique: 96127
  generated: 520336
  fails:
    P1b: 12
    P1c: 10
    P1d: 12
    P4b: 11
    P4d: 12
    P4e: 15
  vacuous:
  - P7a
- configuration: replication/proposal-kept/one-election
  unique: 225
  generated: 474
  fails: {}
- configuration: replication/proposal-kept/expand-then-shrink
  unique: 256
  generated: 688
  fails: {}
  vacuous:
  - P3'
  - P6a
  - P7b
labels_beyond_smoke:
- '2.5 row 4: another epoch, ask again'
- 1.4 recovery finds epochs in the records
- 1.6 a truncation inside a batch
- 1.7 a batch that begins in the hole of a cut is refused
