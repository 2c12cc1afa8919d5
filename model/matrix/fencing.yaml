rows:
- configuration: fencing/no-fencing/two-members-two-targets
  unique: 271400
  generated: 949709
  reduced:
    unique: 110570
    generated: 391315
  fails:
    S21: 1
    S3: 11
    S3': 11
    S7: 11
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.0/two-members-two-targets
  unique: 268532
  generated: 941793
  reduced:
    unique: 105974
    generated: 376361
  fails:
    S4: 6
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.2/two-members-two-targets
  unique: 271400
  generated: 949709
  reduced:
    unique: 110570
    generated: 391315
  fails:
    S3: 13
    S4: 6
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/revocation-epoch-bumped/two-members-two-targets
  unique: 276678
  generated: 967545
  reduced:
    unique: 112528
    generated: 396603
  fails:
    S4: 9
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/revocation-epoch-kept/two-members-two-targets
  unique: 279546
  generated: 975461
  reduced:
    unique: 117832
    generated: 413711
  fails:
    S3: 13
    S4: 9
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-bumped/two-members-two-targets
  unique: 268532
  generated: 941793
  reduced:
    unique: 105974
    generated: 376361
  fails: {}
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.3/two-members-two-targets
  unique: 271400
  generated: 949709
  reduced:
    unique: 110570
    generated: 391315
  fails:
    S3: 13
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/two-members-two-targets
  unique: 271400
  generated: 949709
  reduced:
    unique: 110570
    generated: 391315
  fails: {}
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/one-lost-answer
  unique: 77706
  generated: 279361
  fails:
    L1: 18
    L2: 18
    L3: 18
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/leave-and-return
  unique: 90976
  generated: 247725
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/session-timer
  unique: 13232
  generated: 31385
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/rebalance-timer
  unique: 1249
  generated: 2634
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L1
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/crash
  unique: 22472
  generated: 62933
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/join-from-outside
  unique: 18636
  generated: 61665
  fails: {}
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/smaller-subscription
  unique: 281404
  generated: 1107259
  reduced:
    unique: 213096
    generated: 834681
  fails:
    S3: 13
  vacuous:
  - S4'
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/fetch
  unique: 1582
  generated: 4699
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S10
  - S11
  - S12
  - L5
  - L6
  - S20
- configuration: fencing/kafka-4.4/transaction
  unique: 28594
  generated: 108756
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/static-restart
  unique: 11505
  generated: 28308
  fails:
    L5: 10
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/fail-over
  unique: 11990
  generated: 34238
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/one-lost-answer
  unique: 77706
  generated: 279361
  fails:
    L1: 18
    L2: 18
    L3: 18
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/leave-and-return
  unique: 90976
  generated: 247725
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/session-timer
  unique: 13232
  generated: 31385
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/rebalance-timer
  unique: 1249
  generated: 2634
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L1
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/crash
  unique: 22472
  generated: 62933
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/join-from-outside
  unique: 18636
  generated: 61665
  fails: {}
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/smaller-subscription
  unique: 281404
  generated: 1107259
  reduced:
    unique: 213096
    generated: 834681
  fails: {}
  vacuous:
  - S4'
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/fetch
  unique: 1582
  generated: 4699
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S10
  - S11
  - S12
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned/transaction
  unique: 28594
  generated: 108756
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/static-restart
  unique: 11505
  generated: 28308
  fails:
    L5: 10
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/fail-over
  unique: 11990
  generated: 34238
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/two-commits
  unique: 2102049
  generated: 9793791
  reduced:
    unique: 799765
    generated: 3711013
  fails: {}
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/three-partitions
  unique: 2461429
  generated: 9273432
  reduced:
    unique: 901779
    generated: 3438306
  fails: {}
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/three-members-one-target
  unique: 122560
  generated: 531853
  reduced:
    unique: 77940
    generated: 327733
  fails: {}
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/three-targets-one-partition
  unique: 83675
  generated: 275505
  reduced:
    unique: 59497
    generated: 196620
  fails: {}
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/grip
  unique: 4700
  generated: 15429
  fails: {}
  vacuous:
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/transaction-two-targets
  unique: 801380
  generated: 2683965
  reduced:
    unique: 357090
    generated: 1243351
  fails: {}
  vacuous:
  - S4'
  - S5
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S18
  - S20
  - S22
- configuration: fencing/kafka-4.4/two-commits
  unique: 2102049
  generated: 9793791
  reduced:
    unique: 799765
    generated: 3711013
  fails:
    S3: 13
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/three-partitions
  unique: 2461429
  generated: 9273432
  reduced:
    unique: 901779
    generated: 3438306
  fails:
    S3: 13
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/three-members-one-target
  unique: 122560
  generated: 531853
  reduced:
    unique: 77940
    generated: 327733
  fails: {}
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/three-targets-one-partition
  unique: 83675
  generated: 275505
  reduced:
    unique: 59497
    generated: 196620
  fails: {}
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/grip
  unique: 4700
  generated: 15429
  fails: {}
  vacuous:
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/transaction-two-targets
  unique: 793892
  generated: 2658621
  reduced:
    unique: 353346
    generated: 1230679
  fails:
    S3: 14
  vacuous:
  - S4'
  - S5
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S18
  - S20
  - S22
- configuration: fencing/kafka-4.2/grip
  unique: 4700
  generated: 15429
  fails:
    S4: 9
    S4': 9
  vacuous:
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/three-commits
  unique: 16199712
  generated: 95431275
  reduced:
    unique: 5914322
    generated: 34611455
  fails: {}
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/three-targets
  unique: 5973802
  generated: 22794513
  reduced:
    unique: 1931094
    generated: 7784727
  fails: {}
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/three-members-without-commits
  unique: 3157463
  generated: 10557467
  reduced:
    unique: 933292
    generated: 3287211
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/fail-over-two-targets
  unique: 3647751
  generated: 12198488
  reduced:
    unique: 1971232
    generated: 6670233
  fails: {}
  vacuous:
  - S4'
  - S5
  - S9
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/one-lost-answer-and-rebalance-timer
  unique: 88967
  generated: 331336
  fails:
    L1: 19
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/one-lost-answer-two-targets
  unique: 369494
  generated: 1384394
  fails:
    L1: 17
    L2: 17
    L3: 20
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/two-lost-answers
  unique: 1918820
  generated: 9942484
  fails:
    L1: 18
    L2: 18
    L3: 18
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/stuck-after-a-lost-answer
  unique: 678182
  generated: 2577198
  fails:
    L4: 23
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L1
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/rebalance-timer-two-targets
  unique: 111073
  generated: 278271
  reduced:
    unique: 47033
    generated: 123443
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/session-timer-and-commit
  unique: 22907
  generated: 70800
  fails: {}
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/leave-and-return-and-commit
  unique: 179250
  generated: 616420
  fails: {}
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/session-timer-and-fetch
  unique: 12169
  generated: 34904
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S18
  - S20
  - S21
- configuration: fencing/assignment-epoch-owned/full-group
  unique: 1580
  generated: 4810
  fails:
    L5: 15
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/two-static-members
  unique: 367965
  generated: 1068744
  fails:
    L5: 14
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/static-leave-and-lost-answer
  unique: 1960
  generated: 5979
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/static-leave-and-rebalance-timer
  unique: 1612
  generated: 3941
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L3
  - L4
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/smaller-subscription-and-lost-answer
  unique: 2122094
  generated: 8187747
  fails:
    L1: 19
    L2: 19
    L3: 19
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/alone-with-smaller-subscription
  unique: 6010
  generated: 16027
  fails:
    L1: 17
    S6: 9
  vacuous:
  - S1
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/two-subscriptions-and-interval
  unique: 58580
  generated: 213391
  fails:
    S6: 8
  vacuous:
  - S3
  - S3'
  - S4'
  - S8
  - S9
  - S10
  - S11
  - S12
  - L3
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/static-restart-and-lost-answer
  unique: 14418
  generated: 48305
  fails:
    L5: 8
  vacuous:
  - S1
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/two-subscriptions
  unique: 128442
  generated: 340732
  reduced:
    unique: 101175
    generated: 275312
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/late-subscription
  unique: 9539
  generated: 22773
  fails:
    L1: 16
  vacuous:
  - S1
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/static-return
  unique: 2133948
  generated: 7515526
  fails:
    L5: 16
    S7: 15
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/rollback
  unique: 39499
  generated: 142981
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/rollback
  unique: 243458
  generated: 911317
  fails:
    S4: 12
  vacuous:
  - S4'
  - S5
  - S9
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.3/transaction
  unique: 3450
  generated: 10777
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S18
  - S20
  - S22
- configuration: fencing/kafka-4.3/smaller-subscription
  unique: 281404
  generated: 1107259
  reduced:
    unique: 213096
    generated: 834681
  fails:
    S3: 13
  vacuous:
  - S4'
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.0/session-timer-and-lost-answer
  unique: 33733
  generated: 118538
  fails:
    L1: 17
    L5: 17
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/client-exclusion/no-answer-lost
  unique: 2680
  generated: 6471
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S21
  - S22
- configuration: fencing/client-exclusion/one-commit-answer-lost
  unique: 10386
  generated: 32461
  fails:
    S4: 10
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/client-exclusion/one-lost-answer
  unique: 79656
  generated: 293139
  fails:
    L1: 18
    L2: 18
    L3: 18
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S15
  - S20
  - S21
  - S22
- configuration: fencing/client-listener/no-answer-lost
  unique: 5626
  generated: 18345
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S21
  - S22
- configuration: fencing/client-listener/one-commit-answer-lost
  unique: 44682
  generated: 191191
  reduced:
    unique: 27602
    generated: 114081
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S22
- configuration: fencing/client-listener/one-lost-answer
  unique: 102268
  generated: 423271
  fails:
    L1: 18
    L2: 18
    L3: 18
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S15
  - S20
  - S21
  - S22
- configuration: fencing/client-exclusion/one-lost-answer-two-partitions
  unique: 295020
  generated: 1108089
  fails:
    L1: 18
    L2: 18
    L3: 18
    S4: 10
  vacuous:
  - S3
  - S3'
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L6
  - S15
  - S20
  - S21
  - S22
- configuration: fencing/client-listener+retry-without-listener/no-answer-lost
  unique: 2025
  generated: 6505
  fails:
    S20: 13
    S3: 15
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S22
- configuration: fencing/assignment-epoch-owned+regrant-forgets-owner/three-targets-one-partition
  unique: 15545
  generated: 40068
  fails:
    S1: 14
    S2: 14
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4+member-epoch-before-revocation/two-members-one-target
  unique: 4914
  generated: 16405
  fails:
    S3: 11
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+removal-without-bump/crash
  unique: 216
  generated: 557
  fails:
    S16: 1
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L1
  - L2
  - L3
  - L4
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+leave-keeps-pending/static-leave
  unique: 729
  generated: 1725
  fails:
    L2: 9
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L3
  - L4
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+timers-not-armed/fail-over-and-session-timer
  unique: 3660
  generated: 9880
  fails:
    L6: 5
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+fetch-unchecked/fetch-two-targets
  unique: 104759
  generated: 317963
  reduced:
    unique: 36197
    generated: 107879
  fails:
    S22: 17
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S14
  - S18
  - S20
  - S21
- configuration: fencing/assignment-epoch-owned+missing-epochs-are-zero/rollback
  unique: 6732
  generated: 20454
  fails:
    S10: 7
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S11
  - S12
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4+commit-without-ownership/no-target
  unique: 81
  generated: 271
  fails:
    S3: 1
  vacuous:
  - S1
  - S2
  - S3'
  - S4
  - S4'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S13
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - S15
  - S16
  - S19
  - S20
  - S22
  - S23
- configuration: fencing/assignment-epoch-owned+acknowledgement-missed/rebalance-timer
  unique: 51509
  generated: 118855
  reduced:
    unique: 22028
    generated: 53501
  fails:
    L2: 33
    S13: 9
    S2: 9
    S6: 9
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+unsubscribed-kept/smaller-subscription
  unique: 64142
  generated: 220355
  reduced:
    unique: 45348
    generated: 154077
  fails:
    L1: 16
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+rejoin-fenced/fail-over-and-session-timer
  unique: 2293
  generated: 6446
  fails:
    L5: 6
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+empty-group-lags/static-restart
  unique: 99278
  generated: 339769
  fails:
    L1: 10
    L5: 10
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L2
  - L3
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+marker-wins/transaction
  unique: 45550
  generated: 174590
  reduced:
    unique: 31770
    generated: 119650
  fails:
    S12: 8
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S10
  - S11
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned+answered-above-the-high-watermark/fail-over
  unique: 10158
  generated: 28652
  fails:
    S10: 3
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+granted-at-once/fetch
  unique: 3186
  generated: 10553
  fails:
    S1: 4
    S2: 4
    S3: 5
    S9: 9
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S10
  - S11
  - S12
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned+absent-owned-is-empty/fetch
  unique: 3859
  generated: 13373
  fails:
    S13: 4
    S2: 4
  vacuous:
  - S1
  - S4
  - S4'
  - S5
  - S6
  - S7
  - S10
  - S11
  - S12
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned+revoked-at-once/fetch
  unique: 3859
  generated: 13373
  fails:
    S13: 4
    S2: 4
  vacuous:
  - S1
  - S4
  - S4'
  - S5
  - S6
  - S7
  - S10
  - S11
  - S12
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned+pending-is-free/fetch
  unique: 5892
  generated: 19335
  fails:
    S1: 6
    S2: 6
    S3: 7
    S9: 11
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S10
  - S11
  - S12
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned+kept-partition-renewed/crash
  unique: 24006
  generated: 66471
  fails:
    S6: 3
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+regrant-keeps-epoch/two-members-two-targets
  unique: 274208
  generated: 958949
  reduced:
    unique: 113078
    generated: 398915
  fails:
    S6: 10
  vacuous:
  - S4'
  - S5
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+pending-partition-renewed/fetch
  unique: 1699
  generated: 4978
  fails:
    S5: 4
    S6: 4
  vacuous:
  - S4
  - S4'
  - S7
  - S10
  - S11
  - S12
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned+unknown-member-accepted/session-timer
  unique: 112430
  generated: 389085
  reduced:
    unique: 80212
    generated: 274817
  fails:
    S11: 2
    S18: 2
    S3: 6
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+newer-epoch-accepted/static-restart
  unique: 98908
  generated: 339063
  fails:
    L5: 10
    S21: 1
    S3: 10
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L2
  - L3
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+assignment-epoch-ignored/session-timer
  unique: 112430
  generated: 389085
  reduced:
    unique: 80212
    generated: 274817
  fails:
    S7: 7
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+ownership-ignored/fetch
  unique: 1418
  generated: 4211
  fails:
    S21: 9
    S3: 11
    S3': 11
    S9: 14
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S10
  - S11
  - S12
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned+pending-refused/session-timer
  unique: 112430
  generated: 389085
  reduced:
    unique: 80212
    generated: 274817
  fails:
    S4: 9
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+first-epoch-refused/session-timer
  unique: 112430
  generated: 389085
  reduced:
    unique: 80212
    generated: 274817
  fails:
    S4: 4
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+partial-commit/wide-commits
  unique: 7052
  generated: 22520
  fails:
    S8: 10
  vacuous:
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+replaced-member-accepted/static-restart
  unique: 98908
  generated: 339063
  fails:
    L5: 10
    S11: 6
    S3: 6
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L2
  - L3
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+rebalance-timer-restarted/rebalance-timer
  unique: 5186
  generated: 12329
  fails:
    L1: 10
    L2: 10
    L3: 13
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+unstable-offset-answered/transaction
  unique: 42874
  generated: 169076
  reduced:
    unique: 29814
    generated: 115056
  fails:
    S9: 16
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S10
  - S11
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned+high-watermark-ignored/fail-over
  unique: 11107
  generated: 30857
  fails:
    S10: 4
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned+refusal-bumps/fail-over-and-session-timer
  unique: 5227
  generated: 14260
  fails:
    S8: 3
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+any-older-heartbeat/late-heartbeat-and-static-leave
  unique: 1944
  generated: 5885
  fails:
    S16: 7
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned+newer-heartbeat-accepted/late-heartbeat-and-static-leave
  unique: 2000
  generated: 6041
  fails:
    S16: 5
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/late-heartbeat-and-static-leave
  unique: 1960
  generated: 5979
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/general
  unique: 9
  generated: 19
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S13
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - S14
  - S15
  - S16
  - S17
  - S18
  - S19
  - S20
  - S21
  - S22
  - S23
- configuration: fencing/kafka-4.4/starter
  unique: 112430
  generated: 389085
  reduced:
    unique: 80212
    generated: 274817
  fails: {}
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/kafka-4.4/starter-2
  unique: 112430
  generated: 389085
  reduced:
    unique: 80212
    generated: 274817
  fails: {}
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/client-listener/no-answer-lost-without-retry-without-listener
  unique: 930
  generated: 2560
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/three-targets-one-partition-without-regrant-forgets-owner
  unique: 15155
  generated: 39198
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/two-members-one-target
  unique: 4246
  generated: 13907
  fails: {}
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/crash-without-removal-without-bump
  unique: 446
  generated: 1119
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/static-leave
  unique: 757
  generated: 1761
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - L4
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/fail-over-and-session-timer
  unique: 2293
  generated: 6446
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S6
  - S7
  - S9
  - S10
  - S11
  - S12
  - S13
  - L2
  - L3
  - L4
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/fetch-two-targets
  unique: 107895
  generated: 330123
  reduced:
    unique: 37661
    generated: 113337
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S14
  - S18
  - S20
  - S21
- configuration: fencing/assignment-epoch-owned/rollback-without-missing-epochs-are-zero
  unique: 5818
  generated: 18442
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/kafka-4.4/no-target
  unique: 27
  generated: 73
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S4'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S13
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - S15
  - S16
  - S19
  - S20
  - S21
  - S22
  - S23
- configuration: fencing/assignment-epoch-owned/rebalance-timer-without-acknowledgement-missed
  unique: 47498
  generated: 110539
  reduced:
    unique: 21072
    generated: 51499
  fails: {}
  vacuous:
  - S3
  - S3'
  - S4
  - S4'
  - S7
  - S9
  - S10
  - S11
  - S12
  - L2
  - L3
  - L6
  - S14
  - S15
  - S18
  - S20
  - S21
  - S22
- configuration: fencing/assignment-epoch-owned/smaller-subscription-without-unsubscribed-kept
  unique: 93482
  generated: 323773
  reduced:
    unique: 70388
    generated: 242519
  fails: {}
  vacuous:
  - S4'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/static-restart-without-empty-group-lags
  unique: 98908
  generated: 339063
  fails:
    L5: 10
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L2
  - L3
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/transaction-without-marker-wins
  unique: 42754
  generated: 165556
  reduced:
    unique: 29754
    generated: 113296
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S10
  - S11
  - L5
  - L6
  - S20
- configuration: fencing/assignment-epoch-owned/fail-over-without-answered-above-the-high-watermark
  unique: 9173
  generated: 26416
  fails: {}
  vacuous:
  - S4
  - S4'
  - S5
  - S7
  - S9
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/session-timer-without-unknown-member-accepted
  unique: 112430
  generated: 389085
  reduced:
    unique: 80212
    generated: 274817
  fails: {}
  vacuous:
  - S4'
  - S9
  - S10
  - S12
  - L6
  - S15
  - S20
  - S22
- configuration: fencing/assignment-epoch-owned/wide-commits
  unique: 7052
  generated: 22520
  fails: {}
  vacuous:
  - S4'
  - S5
  - S7
  - S9
  - S10
  - S11
  - S12
  - L5
  - L6
  - S15
  - S20
  - S22
labels_beyond_smoke:
- 2.5 from UNREVOKED to UNRELEASED
- 2.5 from UNRELEASED to UNREVOKED
- '2.6 the instance id is another member''s: FENCED_INSTANCE_ID'
