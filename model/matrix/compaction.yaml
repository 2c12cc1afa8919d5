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
