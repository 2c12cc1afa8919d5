rows:
- configuration: compaction/kafka-4.4/early-stamp
  unique: 3695
  generated: 7021
  fails:
    S3: 10
    S3': 10
    S6: 4
  vacuous:
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n1/early-stamp
  unique: 3560
  generated: 6806
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n3/early-stamp
  unique: 3068
  generated: 6149
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/early-stamp
  unique: 3068
  generated: 6149
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/stale-abort-entry
  unique: 347338
  generated: 598724
  reduced:
    unique: 24095
    generated: 56713
  fails:
    S13: 8
    S16': 11
    S2: 10
    S6: 4
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n2/stale-abort-entry
  unique: 346866
  generated: 598584
  reduced:
    unique: 23983
    generated: 56649
  fails:
    S16': 11
    S6: 4
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/stale-abort-entry
  unique: 285201
  generated: 509067
  reduced:
    unique: 15865
    generated: 40894
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/stale-abort-entry-protocol-1
  unique: 357695
  generated: 608744
  reduced:
    unique: 24851
    generated: 57720
  fails:
    S13: 8
    S2: 10
    S6: 4
  vacuous:
  - S3
  - S3'
  - S8
  - S15
  - S16'
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n2/stale-abort-entry-protocol-1
  unique: 357223
  generated: 608604
  reduced:
    unique: 24739
    generated: 57656
  fails:
    S6: 4
  vacuous:
  - S3
  - S3'
  - S8
  - S15
  - S16'
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/stale-abort-entry-protocol-1
  unique: 293783
  generated: 518139
  reduced:
    unique: 16005
    generated: 41236
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S7
  - S8
  - S15
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/stale-abort-entry-sparse-index
  unique: 346866
  generated: 598584
  reduced:
    unique: 23983
    generated: 56649
  fails:
    S16': 11
    S6: 4
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/long-round
  unique: 869527
  generated: 2026414
  reduced:
    unique: 95035
    generated: 254985
  fails:
    S3': 17
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n3/long-round
  unique: 822591
  generated: 1933306
  reduced:
    unique: 94151
    generated: 253948
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n1/long-round
  unique: 869527
  generated: 2026414
  reduced:
    unique: 95035
    generated: 254985
  fails:
    S3': 17
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/long-round
  unique: 822591
  generated: 1933306
  reduced:
    unique: 94151
    generated: 253948
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/early-stamp-until-removal
  unique: 239254
  generated: 499672
  reduced:
    unique: 49505
    generated: 125241
  fails:
    S3: 9
    S3': 9
    S6: 4
  vacuous:
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n1/early-stamp-until-removal
  unique: 201102
  generated: 431808
  reduced:
    unique: 37224
    generated: 100503
  fails: {}
  vacuous:
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n3/early-stamp-until-removal
  unique: 184522
  generated: 402258
  reduced:
    unique: 26954
    generated: 81335
  fails: {}
  vacuous:
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/early-stamp-until-removal
  unique: 184522
  generated: 402258
  reduced:
    unique: 26954
    generated: 81335
  fails: {}
  vacuous:
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n1/long-round-until-removal
  unique: 763134
  generated: 1735339
  reduced:
    unique: 209667
    generated: 543291
  fails:
    S3': 19
  vacuous:
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n3/long-round-until-removal
  unique: 724227
  generated: 1658571
  reduced:
    unique: 203833
    generated: 531749
  fails: {}
  vacuous:
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/long-round-until-removal
  unique: 724227
  generated: 1658571
  reduced:
    unique: 203833
    generated: 531749
  fails: {}
  vacuous:
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/idle
  unique: 6046
  generated: 9190
  fails:
    L6: 7
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/horizon-makes-dirty/idle
  unique: 6198
  generated: 9413
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/idle
  unique: 5591
  generated: 8819
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/emptied-marker
  unique: 40194
  generated: 103272
  reduced:
    unique: 10604
    generated: 34498
  fails:
    S13: 8
    S16': 10
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n5/emptied-marker
  unique: 40121
  generated: 103168
  reduced:
    unique: 10540
    generated: 34403
  fails:
    S13: 8
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/emptied-marker
  unique: 40022
  generated: 103081
  reduced:
    unique: 10502
    generated: 34359
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/client-horizon
  unique: 12481
  generated: 25437
  reduced:
    unique: 2449
    generated: 6023
  fails:
    S3: 7
    S3': 7
    S7: 3
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/repaired-n6/client-horizon
  unique: 5400
  generated: 11356
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/client-horizon
  unique: 4636
  generated: 10029
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/policy-and-truncation
  unique: 72169
  generated: 206864
  reduced:
    unique: 14052
    generated: 40005
  fails:
    S12: 5
    S13: 7
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n8/policy-and-truncation
  unique: 57438
  generated: 178688
  reduced:
    unique: 9189
    generated: 29112
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/policy-and-truncation
  unique: 50220
  generated: 157831
  reduced:
    unique: 5223
    generated: 18570
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/truncation
  unique: 19146
  generated: 50506
  reduced:
    unique: 3063
    generated: 8104
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/truncation
  unique: 16740
  generated: 44701
  reduced:
    unique: 1741
    generated: 5297
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/lost-end
  unique: 21926
  generated: 53575
  reduced:
    unique: 4031
    generated: 9550
  fails:
    S12: 4
    S13: 6
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n8/lost-end
  unique: 18218
  generated: 49006
  reduced:
    unique: 2772
    generated: 7546
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/lost-end
  unique: 15930
  generated: 43454
  reduced:
    unique: 1616
    generated: 5052
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/away-follower
  unique: 261950
  generated: 703022
  reduced:
    unique: 75218
    generated: 234144
  fails:
    S2: 15
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-replicas/away-follower
  unique: 262017
  generated: 703216
  reduced:
    unique: 74790
    generated: 233451
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/away-follower
  unique: 203589
  generated: 568601
  reduced:
    unique: 47519
    generated: 169584
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/away-follower-transactions
  unique: 2267878
  generated: 6142726
  reduced:
    unique: 611815
    generated: 2074504
  fails:
    S13: 8
    S16': 10
    S8: 19
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-replicas/away-follower-transactions
  unique: 2264941
  generated: 6138473
  reduced:
    unique: 608878
    generated: 2070251
  fails:
    S13: 8
    S16': 13
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/away-follower-transactions
  unique: 2265361
  generated: 6139397
  reduced:
    unique: 609046
    generated: 2070671
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/follower-catches-up
  unique: 211347
  generated: 463208
  fails:
    S10: 16
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S5
  - S6
  - S7
  - S8
  - S11
  - S12
  - S13
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-3.9/follower-catches-up
  unique: 211347
  generated: 463208
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S5
  - S6
  - S7
  - S8
  - S11
  - S12
  - S13
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/follower-catches-up
  unique: 208843
  generated: 458464
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S5
  - S6
  - S7
  - S8
  - S11
  - S12
  - S13
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/abort-protocol-1
  unique: 971430
  generated: 2479932
  reduced:
    unique: 197886
    generated: 582695
  fails: {}
  vacuous:
  - S3
  - S3'
  - S15
  - S16'
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/abort-protocol-1
  unique: 752968
  generated: 1924230
  reduced:
    unique: 149194
    generated: 444825
  fails: {}
  vacuous:
  - S3
  - S3'
  - S15
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/crash-protocol-1
  unique: 994644
  generated: 6991018
  reduced:
    unique: 499298
    generated: 3635804
  fails: {}
  vacuous:
  - S3
  - S3'
  - S16'
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/crash-protocol-1
  unique: 774704
  generated: 5449357
  reduced:
    unique: 366865
    generated: 2710560
  fails: {}
  vacuous:
  - S3
  - S3'
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/crash-merged-protocol-1
  unique: 884457
  generated: 5958763
  reduced:
    unique: 463137
    generated: 3247417
  fails: {}
  vacuous:
  - S3
  - S3'
  - S16'
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/crash-merged-protocol-1
  unique: 688114
  generated: 4638422
  reduced:
    unique: 341287
    generated: 2426710
  fails: {}
  vacuous:
  - S3
  - S3'
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/abort-protocol-2
  unique: 1002688
  generated: 2564655
  reduced:
    unique: 205394
    generated: 607821
  fails:
    S16': 16
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/abort-protocol-2
  unique: 785622
  generated: 2011374
  reduced:
    unique: 157715
    generated: 471379
  fails: {}
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/crash-protocol-2
  unique: 1066759
  generated: 7492585
  reduced:
    unique: 548629
    generated: 3983120
  fails:
    S16': 14
  vacuous:
  - S3
  - S3'
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/crash-protocol-2
  unique: 833320
  generated: 5884985
  reduced:
    unique: 403878
    generated: 2984391
  fails: {}
  vacuous:
  - S3
  - S3'
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/crash-merged-protocol-2
  unique: 914848
  generated: 6145194
  reduced:
    unique: 487560
    generated: 3400333
  fails:
    S16': 14
  vacuous:
  - S3
  - S3'
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/crash-merged-protocol-2
  unique: 710318
  generated: 4776158
  reduced:
    unique: 358878
    generated: 2537052
  fails: {}
  vacuous:
  - S3
  - S3'
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/abort-inside-merged-protocol-1
  unique: 68553
  generated: 162237
  fails:
    S13: 20
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n2/abort-inside-merged-protocol-1
  unique: 68444
  generated: 161980
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/abort-inside-merged-protocol-1
  unique: 68444
  generated: 161980
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/crash-inside-merged-protocol-1
  unique: 69372
  generated: 272830
  fails:
    S13: 19
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n2/crash-inside-merged-protocol-1
  unique: 69263
  generated: 272518
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/crash-inside-merged-protocol-1
  unique: 69263
  generated: 272518
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/crash-inside-merged-protocol-1-tombstone
  unique: 1301978
  generated: 5199088
  fails:
    S13: 19
    S2: 21
  vacuous:
  - S3
  - S3'
  - S16'
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n2/crash-inside-merged-protocol-1-tombstone
  unique: 1301622
  generated: 5198052
  fails: {}
  vacuous:
  - S3
  - S3'
  - S16'
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/abort-inside-merged-protocol-2
  unique: 53886
  generated: 126356
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n2/abort-inside-merged-protocol-2
  unique: 53886
  generated: 126356
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/abort-inside-merged-protocol-2
  unique: 53886
  generated: 126356
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/crash-inside-merged-protocol-2
  unique: 55023
  generated: 214932
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n2/crash-inside-merged-protocol-2
  unique: 55023
  generated: 214932
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/crash-inside-merged-protocol-2
  unique: 55023
  generated: 214932
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/lagging-high-watermark
  unique: 3193
  generated: 5873
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.1/lagging-high-watermark
  unique: 2997
  generated: 5641
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-3.9/lagging-high-watermark
  unique: 3037
  generated: 5673
  fails:
    S17: 4
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/open-transaction-after-a-gap
  unique: 1055
  generated: 1771
  fails:
    S19: 6
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.1/open-transaction-after-a-gap
  unique: 1039
  generated: 1751
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/open-transaction-after-a-gap
  unique: 1049
  generated: 1765
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/compact-and-delete
  unique: 34593
  generated: 96302
  reduced:
    unique: 6483
    generated: 21705
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/compact-and-delete
  unique: 32815
  generated: 91293
  reduced:
    unique: 4095
    generated: 15666
  fails: {}
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/deleted-records
  unique: 8273
  generated: 22005
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/deleted-records
  unique: 8009
  generated: 21258
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/minimum-lag
  unique: 11898
  generated: 22020
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
- configuration: compaction/delete-horizon-repaired/minimum-lag
  unique: 10536
  generated: 20040
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
- configuration: compaction/kafka-4.4/pairs
  unique: 1393600
  generated: 3636337
  reduced:
    unique: 76430
    generated: 229549
  fails:
    S6: 3
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/pairs
  unique: 897810
  generated: 2409355
  reduced:
    unique: 33182
    generated: 105450
  fails: {}
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/aborted-data-and-reader
  unique: 903
  generated: 1253
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S5
  - S6
  - S7
  - S8
  - S11
  - S12
  - S13
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/aborted-data-and-reader
  unique: 903
  generated: 1253
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S5
  - S6
  - S7
  - S8
  - S11
  - S12
  - S13
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/pairs-map-of-two
  unique: 441389
  generated: 807414
  reduced:
    unique: 21493
    generated: 49216
  fails:
    S6: 4
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/pairs-map-of-two
  unique: 298584
  generated: 580556
  reduced:
    unique: 9377
    generated: 25002
  fails: {}
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/empty-transactions
  unique: 300742
  generated: 447171
  reduced:
    unique: 33292
    generated: 52068
  fails:
    L6: 9
  vacuous:
  - S3
  - S3'
  - S6
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/empty-transactions
  unique: 288651
  generated: 432521
  reduced:
    unique: 31995
    generated: 50114
  fails:
    L6: 9
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/expiry
  unique: 137854
  generated: 263823
  reduced:
    unique: 69934
    generated: 144479
  fails:
    L6: 11
    S13: 8
    S16': 10
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/expiry
  unique: 137541
  generated: 263820
  reduced:
    unique: 69754
    generated: 144444
  fails:
    L6: 11
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/idle-round
  unique: 438219
  generated: 1260123
  reduced:
    unique: 20649
    generated: 67823
  fails:
    S16': 11
    S6: 4
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/idle-round
  unique: 325571
  generated: 954154
  reduced:
    unique: 10275
    generated: 36492
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S15
  - S16
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/dirty-ratio
  unique: 10643
  generated: 17473
  fails:
    L7: 9
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - S19
  - S22
- configuration: compaction/kafka-4.4/maximum-lag
  unique: 10643
  generated: 17727
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - S19
  - S22
- configuration: compaction/kafka-4.4/maximum-lag-and-a-dirtier-log
  unique: 42572
  generated: 112128
  reduced:
    unique: 30968
    generated: 86147
  fails:
    L7: 11
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - S19
  - S22
- configuration: compaction/kafka-4.4/maximum-lag-and-a-log-that-rests
  unique: 74501
  generated: 175949
  reduced:
    unique: 54194
    generated: 135892
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - S19
  - S22
- configuration: compaction/segment-mtime/rounds-recur-merged
  unique: 157526
  generated: 314922
  reduced:
    unique: 54121
    generated: 114714
  fails:
    L2: 10
    L6: 9
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/rounds-recur-merged
  unique: 150940
  generated: 304797
  reduced:
    unique: 11069
    generated: 24901
  fails:
    L6: 9
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/tombstones-only/rounds-recur-merged
  unique: 150940
  generated: 304797
  reduced:
    unique: 19662
    generated: 42082
  fails:
    L6: 9
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/rounds-recur-merged
  unique: 125053
  generated: 256112
  reduced:
    unique: 10003
    generated: 22531
  fails:
    L6: 11
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/segment-mtime/late-first-round
  unique: 17071
  generated: 30889
  fails:
    S7: 9
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/late-first-round
  unique: 17075
  generated: 30895
  reduced:
    unique: 3973
    generated: 9558
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/tombstones-only/late-first-round
  unique: 17075
  generated: 30895
  reduced:
    unique: 5296
    generated: 11362
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/late-first-round
  unique: 16314
  generated: 29667
  reduced:
    unique: 3194
    generated: 8530
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/segment-mtime/late-first-round-reader
  unique: 657391
  generated: 1513451
  reduced:
    unique: 240423
    generated: 614453
  fails:
    S3: 13
    S3': 13
    S7: 9
  vacuous:
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/late-first-round-reader
  unique: 662246
  generated: 1521394
  reduced:
    unique: 93802
    generated: 275016
  fails: {}
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/tombstones-only/late-first-round-reader
  unique: 662246
  generated: 1521394
  reduced:
    unique: 125651
    generated: 339815
  fails: {}
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/late-first-round-reader
  unique: 627920
  generated: 1448973
  reduced:
    unique: 69893
    generated: 229117
  fails: {}
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/segment-mtime/markers
  unique: 88003
  generated: 134196
  reduced:
    unique: 47867
    generated: 79284
  fails:
    L4: 13
    L6: 10
    S16': 10
    S7: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/tombstones-only/markers
  unique: 88003
  generated: 134196
  reduced:
    unique: 47867
    generated: 79284
  fails:
    L4: 13
    L6: 10
    S16': 10
    S7: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-pair/markers
  unique: 101504
  generated: 151138
  reduced:
    unique: 63009
    generated: 98764
  fails:
    L4: 13
    L6: 10
    S16': 10
    S7: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-list/markers
  unique: 137991
  generated: 183422
  reduced:
    unique: 85533
    generated: 119872
  fails:
    L4: 13
    L6: 10
    S16': 10
    S7: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/record-header/markers
  unique: 88003
  generated: 134196
  reduced:
    unique: 47867
    generated: 79284
  fails:
    L4: 13
    L6: 10
    S16': 10
    S7: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/markers
  unique: 87904
  generated: 134218
  reduced:
    unique: 28509
    generated: 50308
  fails:
    L6: 10
    S16': 10
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/markers
  unique: 87904
  generated: 134218
  reduced:
    unique: 28509
    generated: 50308
  fails:
    L6: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/segment-mtime/markers-merged
  unique: 68325
  generated: 117336
  reduced:
    unique: 34232
    generated: 64965
  fails:
    L4: 13
    L6: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/tombstones-only/markers-merged
  unique: 68325
  generated: 117336
  reduced:
    unique: 34232
    generated: 64965
  fails:
    L4: 13
    L6: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-pair/markers-merged
  unique: 79252
  generated: 132258
  reduced:
    unique: 43321
    generated: 79024
  fails:
    L4: 13
    L6: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-list/markers-merged
  unique: 107991
  generated: 161164
  reduced:
    unique: 60387
    generated: 98470
  fails:
    L4: 13
    L6: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/record-header/markers-merged
  unique: 68325
  generated: 117336
  reduced:
    unique: 34232
    generated: 64965
  fails:
    L4: 13
    L6: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/markers-merged
  unique: 68241
  generated: 117349
  reduced:
    unique: 20904
    generated: 41202
  fails:
    L6: 10
    S16': 10
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/markers-merged
  unique: 68241
  generated: 117349
  reduced:
    unique: 20904
    generated: 41202
  fails:
    L6: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S17
  - S18
  - L2
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-pair/frequent-rounds
  unique: 20510
  generated: 34174
  reduced:
    unique: 6641
    generated: 12440
  fails:
    L2: 11
    L6: 8
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-list/frequent-rounds
  unique: 22958
  generated: 36272
  reduced:
    unique: 7558
    generated: 13292
  fails:
    L6: 8
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/record-header/frequent-rounds
  unique: 15288
  generated: 27194
  reduced:
    unique: 4984
    generated: 9720
  fails:
    L6: 8
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/frequent-rounds
  unique: 17806
  generated: 30650
  reduced:
    unique: 3555
    generated: 6341
  fails:
    L6: 8
    S6: 4
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/frequent-rounds
  unique: 12940
  generated: 24004
  reduced:
    unique: 2386
    generated: 4440
  fails:
    L6: 9
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-pair/rare-rounds
  unique: 270647
  generated: 588240
  reduced:
    unique: 76764
    generated: 180559
  fails: {}
  vacuous:
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/checkpoint-list/rare-rounds
  unique: 429102
  generated: 817686
  reduced:
    unique: 117519
    generated: 244535
  fails: {}
  vacuous:
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/record-header/rare-rounds
  unique: 227661
  generated: 497327
  reduced:
    unique: 50586
    generated: 124599
  fails: {}
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/rare-rounds
  unique: 220901
  generated: 485442
  reduced:
    unique: 11999
    generated: 32764
  fails: {}
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/rare-rounds
  unique: 196413
  generated: 436657
  reduced:
    unique: 7287
    generated: 22583
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/checkpoint-list/lost-checkpoint
  unique: 18518
  generated: 32297
  fails:
    L2: 8
    L6: 7
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/record-header/lost-checkpoint
  unique: 13650
  generated: 25844
  fails:
    L6: 7
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/lost-checkpoint
  unique: 16282
  generated: 29980
  reduced:
    unique: 5463
    generated: 10961
  fails:
    L6: 7
    S6: 4
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/lost-checkpoint
  unique: 12568
  generated: 24117
  fails:
    L2: 8
    L6: 8
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-list/another-replica
  unique: 573424
  generated: 1585361
  reduced:
    unique: 344343
    generated: 1008936
  fails:
    L2: 10
    L6: 11
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/record-header/another-replica
  unique: 500340
  generated: 1456149
  reduced:
    unique: 302017
    generated: 929989
  fails:
    L6: 11
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/another-replica
  unique: 669764
  generated: 1894258
  reduced:
    unique: 218835
    generated: 687387
  fails:
    L6: 11
    S6: 4
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/another-replica
  unique: 342011
  generated: 1047462
  reduced:
    unique: 97193
    generated: 342100
  fails:
    L2: 8
    L6: 13
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/record-header/altered-retention
  unique: 34931
  generated: 76315
  reduced:
    unique: 14695
    generated: 36324
  fails:
    S7: 6
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/checkpoint-list/altered-retention
  unique: 56741
  generated: 111023
  reduced:
    unique: 23702
    generated: 52734
  fails:
    S7: 6
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/altered-retention
  unique: 41668
  generated: 89329
  reduced:
    unique: 9711
    generated: 24514
  fails:
    S6: 4
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/altered-retention
  unique: 26583
  generated: 61963
  reduced:
    unique: 5922
    generated: 16263
  fails: {}
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/reader-and-crash
  unique: 473718
  generated: 2143896
  reduced:
    unique: 288189
    generated: 1352685
  fails:
    S16': 13
    S19: 11
    S3': 13
  vacuous:
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/reader-and-crash
  unique: 367198
  generated: 1677103
  reduced:
    unique: 216481
    generated: 1036151
  fails: {}
  vacuous:
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/reader-crash-two-producers
  unique: 13722475
  generated: 65400106
  reduced:
    unique: 7952115
    generated: 39698696
  fails: {}
  vacuous:
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/reader-two-producers-map-of-one
  unique: 2750522
  generated: 6004219
  reduced:
    unique: 520443
    generated: 1446263
  fails:
    S16': 10
    S19: 6
    S3: 9
    S3': 9
    S6: 4
  vacuous:
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/reader-two-producers-map-of-one
  unique: 2394623
  generated: 5302633
  reduced:
    unique: 362979
    generated: 1124404
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/any-map
  unique: 2667255
  generated: 6010191
  reduced:
    unique: 572202
    generated: 1673257
  fails:
    S13: 8
    S16': 10
    S2: 9
    S6: 4
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/any-map
  unique: 2395299
  generated: 5449732
  reduced:
    unique: 448019
    generated: 1398824
  fails: {}
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/uncommitted-reader
  unique: 1641308
  generated: 3435967
  reduced:
    unique: 239626
    generated: 683659
  fails: {}
  vacuous:
  - S6
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/uncommitted-reader
  unique: 1560206
  generated: 3297907
  reduced:
    unique: 202337
    generated: 619112
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/policy-and-truncation-tombstone
  unique: 533509
  generated: 1341109
  reduced:
    unique: 197021
    generated: 537670
  fails:
    S12: 5
    S13: 7
    S2: 15
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/repaired-n8/policy-and-truncation-tombstone
  unique: 334779
  generated: 979287
  reduced:
    unique: 111309
    generated: 351432
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/policy-and-truncation-tombstone
  unique: 328779
  generated: 955627
  reduced:
    unique: 87897
    generated: 292507
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+high-watermark-ignored/lagging
  unique: 31151
  generated: 66975
  reduced:
    unique: 2362
    generated: 6791
  fails:
    S1: 5
    S12: 3
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+index-of-mapped-part/transaction-map-of-one
  unique: 145294
  generated: 248152
  reduced:
    unique: 10122
    generated: 25316
  fails:
    L3: 6
    S1: 8
    S10: 6
    S7: 8
    S8: 9
    S9: 6
  vacuous:
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+tracker-per-group/many-passes-two-keys
  unique: 57513
  generated: 89328
  reduced:
    unique: 13179
    generated: 30302
  fails:
    S7: 8
    S8: 8
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+last-batch-not-kept/unkeyed
  unique: 474
  generated: 665
  fails:
    S17: 3
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+producer-not-kept/idempotent
  unique: 64903
  generated: 134699
  reduced:
    unique: 4153
    generated: 12170
  fails:
    S16: 4
    S16': 4
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+producer-by-first-sequence/idempotent
  unique: 74043
  generated: 146583
  reduced:
    unique: 4669
    generated: 13282
  fails:
    L1: 4
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+emptied-marker-fails/many-passes
  unique: 37204
  generated: 58991
  reduced:
    unique: 8393
    generated: 19370
  fails:
    L5: 12
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+empty-output-fails/transaction-protocol-1
  unique: 134474
  generated: 217366
  reduced:
    unique: 9107
    generated: 22269
  fails:
    L5: 4
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S15
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+segment-must-fit/map-of-one
  unique: 6789
  generated: 10275
  fails:
    L5: 4
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+filtered-twice/transaction
  unique: 134970
  generated: 220567
  reduced:
    unique: 9880
    generated: 23310
  fails:
    L3: 4
    S1: 6
    S10: 7
    S11: 9
    S7: 6
    S8: 10
    S9: 7
  vacuous:
  - S3
  - S3'
  - S6
  - S15
  - S16
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+gap-not-skipped/unkeyed-abort
  unique: 1577
  generated: 3237
  fails:
    L5: 16
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+aborted-data-stamped/transaction
  unique: 157168
  generated: 242651
  reduced:
    unique: 12798
    generated: 27554
  fails:
    L1: 5
    L3: 4
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+markers-by-key/transaction
  unique: 125523
  generated: 211986
  reduced:
    unique: 8579
    generated: 21532
  fails:
    S7: 5
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S15
  - S16
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+markers-mapped/transaction
  unique: 124180
  generated: 211137
  reduced:
    unique: 8407
    generated: 21321
  fails:
    S11: 6
    S7: 6
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+markers-dropped-at-once/transaction
  unique: 123284
  generated: 210436
  reduced:
    unique: 8357
    generated: 21244
  fails:
    S1: 8
    S11: 4
    S16: 4
    S16': 4
    S17: 4
    S7: 4
    S8: 4
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S15
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+expires-by-data/expiry
  unique: 183877
  generated: 351152
  reduced:
    unique: 56692
    generated: 124974
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+aborted-unknown/transaction
  unique: 137507
  generated: 226215
  reduced:
    unique: 9839
    generated: 23592
  fails:
    L3: 4
    S1: 5
    S10: 4
    S7: 5
    S9: 4
  vacuous:
  - S3
  - S3'
  - S6
  - S15
  - S16
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+stays-at-the-horizon/watched
  unique: 7663
  generated: 13161
  fails:
    L2: 10
    L6: 9
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/horizon-makes-dirty+stays-at-the-horizon/watched
  unique: 9336
  generated: 15495
  fails:
    L2: 10
    L6: 7
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4+horizon-renewed/retention-of-two
  unique: 2122
  generated: 3457
  fails:
    S5: 7
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+empty-data-unseen/many-passes-protocol-1
  unique: 41576
  generated: 63342
  reduced:
    unique: 9471
    generated: 21070
  fails:
    S8: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+tombstones-dropped-at-once/reader
  unique: 164389
  generated: 355434
  reduced:
    unique: 6742
    generated: 20497
  fails:
    S3: 7
    S3': 7
    S7: 3
  vacuous:
  - S5
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired+tombstones-not-mapped/plain
  unique: 6278
  generated: 10125
  fails:
    S13: 4
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+aborted-data-mapped/transaction
  unique: 125316
  generated: 211819
  reduced:
    unique: 8583
    generated: 21519
  fails:
    S1: 5
    S7: 5
  vacuous:
  - S3
  - S3'
  - S5
  - S6
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+dirty-from-the-bound/map-of-one
  unique: 7047
  generated: 10623
  fails:
    S13: 4
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+dirty-from-the-bound/unkeyed-idle-round
  unique: 577
  generated: 701
  fails:
    S13: 4
    S18: 5
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+checkpoint-first/abort
  unique: 33584
  generated: 83355
  reduced:
    unique: 7978
    generated: 22735
  fails:
    S13: 5
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4+old-files-deleted-last-first/crash
  unique: 70013
  generated: 288207
  fails:
    S15: 10
    S2: 10
    S7: 5
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+checkpoint-below-the-start-taken/deleted-segments
  unique: 810
  generated: 1785
  fails:
    L5: 10
  vacuous:
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+start-inside-the-active-segment-fails/deleted-records
  unique: 2743
  generated: 6160
  fails:
    L5: 3
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+empty-range-cleaned/deleted-records
  unique: 3347
  generated: 7793
  fails:
    L5: 3
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired+index-not-copied/many-passes-protocol-1
  unique: 40030
  generated: 62008
  reduced:
    unique: 8905
    generated: 20457
  fails:
    S8: 10
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/general
  unique: 3
  generated: 3
  fails: {}
  vacuous:
  - S1
  - S2
  - S3
  - S3'
  - S4
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S13
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L1
  - L2
  - L3
  - L4
  - L5
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/starter
  unique: 157021
  generated: 496697
  reduced:
    unique: 8992
    generated: 33158
  fails: {}
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/kafka-4.4/starter-2
  unique: 264029
  generated: 903045
  reduced:
    unique: 35101
    generated: 149266
  fails: {}
  vacuous:
  - S6
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/lagging
  unique: 16215
  generated: 33976
  reduced:
    unique: 1279
    generated: 3662
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/transaction-map-of-one
  unique: 144965
  generated: 247762
  reduced:
    unique: 10063
    generated: 25232
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/many-passes-two-keys
  unique: 56791
  generated: 88928
  reduced:
    unique: 12685
    generated: 29978
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/unkeyed
  unique: 510
  generated: 681
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/idempotent
  unique: 66823
  generated: 137263
  reduced:
    unique: 4253
    generated: 12394
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/many-passes
  unique: 37199
  generated: 58991
  reduced:
    unique: 8388
    generated: 19370
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/transaction-protocol-1
  unique: 127369
  generated: 213339
  reduced:
    unique: 8659
    generated: 21653
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S15
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/map-of-one
  unique: 7172
  generated: 12437
  fails: {}
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/transaction
  unique: 125450
  generated: 211912
  reduced:
    unique: 8588
    generated: 21530
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/unkeyed-abort
  unique: 1457
  generated: 3025
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/expiry-without-expires-by-data
  unique: 164796
  generated: 303409
  reduced:
    unique: 56692
    generated: 124974
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/watched
  unique: 7655
  generated: 13161
  fails:
    L6: 9
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/horizon-makes-dirty/watched
  unique: 10060
  generated: 17156
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L3
  - L4
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/retention-of-two
  unique: 2112
  generated: 3454
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/many-passes-protocol-1
  unique: 40071
  generated: 61950
  reduced:
    unique: 8770
    generated: 20420
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S14
  - S15
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/reader
  unique: 138483
  generated: 304907
  reduced:
    unique: 5791
    generated: 17666
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S22
- configuration: compaction/delete-horizon-repaired/plain
  unique: 5562
  generated: 9682
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/unkeyed-idle-round
  unique: 621
  generated: 828
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/abort
  unique: 40091
  generated: 102508
  reduced:
    unique: 9655
    generated: 28180
  fails: {}
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/crash
  unique: 69661
  generated: 287215
  fails:
    S7: 5
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/deleted-segments
  unique: 805
  generated: 1785
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/deleted-records-without-start-inside-the-active-segment-fails
  unique: 1777
  generated: 4435
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/reopened-transaction
  unique: 135297
  generated: 268951
  fails:
    S1: 12
    S10: 8
    S12: 9
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/reopened-transaction
  unique: 134416
  generated: 267765
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/snapshots-and-crashes
  unique: 55119
  generated: 201540
  fails:
    L3: 7
    S1: 8
    S10: 5
    S12: 4
    S13: 7
    S9: 5
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/snapshots-and-crashes
  unique: 37548
  generated: 148387
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/truncation-during-a-round
  unique: 7809
  generated: 20679
  fails: {}
  vacuous:
  - S3
  - S3'
  - S6
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/truncation-during-a-round
  unique: 7351
  generated: 19675
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/abort-truncated-during-a-round
  unique: 1826
  generated: 2995
  fails:
    L3: 7
    S1: 8
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/abort-truncated-during-a-round
  unique: 1826
  generated: 2995
  fails:
    L3: 7
    S1: 8
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S14
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/policy-and-deletion-during-a-round
  unique: 40910
  generated: 127352
  reduced:
    unique: 16921
    generated: 55594
  fails: {}
  vacuous:
  - S3
  - S3'
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/delete-horizon-repaired/policy-and-deletion-during-a-round
  unique: 34666
  generated: 109666
  reduced:
    unique: 14623
    generated: 48870
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4+records-renumbered/pair-and-a-newer-record
  unique: 280
  generated: 379
  fails:
    L1: 4
    S1: 4
    S14: 4
    S4: 4
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4+clean-segments-skipped/two-rounds
  unique: 39
  generated: 47
  fails:
    L1: 6
    S13: 6
    S14: 6
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/pair-and-a-newer-record
  unique: 280
  generated: 379
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S5
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
- configuration: compaction/kafka-4.4/two-rounds
  unique: 35
  generated: 47
  fails: {}
  vacuous:
  - S2
  - S3
  - S3'
  - S6
  - S7
  - S8
  - S9
  - S10
  - S11
  - S12
  - S15
  - S16
  - S16'
  - S17
  - S18
  - L2
  - L3
  - L4
  - L6
  - L7
  - S19
  - S22
labels_beyond_smoke:
- 'A6 a marker at its horizon: gone'
- 'A6 a marker at its horizon: emptied'
- 'A7 an emptied marker: gone'
- 'A7 an emptied marker: kept'
- C the batch is rebuilt
- C the batch is rebuilt with the horizon that it has
- C the batch is stamped, some records retained
- 3.2 COMMIT at its horizon
- 3.2 ABORT at its horizon
- 3.4 an emptied marker is replayed
- 3.2 a marker goes, and that of an earlier transaction stays
