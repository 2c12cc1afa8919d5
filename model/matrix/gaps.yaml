rows:
- configuration: gaps/kafka-4.4/deleted-transaction
  unique: 5128
  generated: 9809
  fails:
    G4: 6
    G5: 6
- configuration: gaps/gaps-closed/deleted-transaction
  unique: 5593
  generated: 10688
  fails: {}
- configuration: gaps/kafka-4.4/start-inside-batch
  unique: 1026
  generated: 1775
  fails:
    G5: 6
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed/start-inside-batch
  unique: 1177
  generated: 2032
  fails: {}
  vacuous:
  - G4
  - G9
- configuration: gaps/kafka-4.4/lost-response
  unique: 880
  generated: 1643
  fails:
    G1: 6
    G7: 6
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed/lost-response
  unique: 1008
  generated: 1886
  fails: {}
  vacuous:
  - G4
  - G9
- configuration: gaps/kafka-4.4/crash
  unique: 1750
  generated: 3115
  fails:
    G1: 7
    G2: 7
    G3: 7
    G7: 4
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed/crash
  unique: 2090
  generated: 3731
  fails: {}
  vacuous:
  - G4
  - G9
- configuration: gaps/kafka-4.4/copy
  unique: 115
  generated: 169
  fails: {}
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed/copy
  unique: 122
  generated: 178
  fails: {}
  vacuous:
  - G4
  - G9
- configuration: gaps/kafka-4.4/cleaned-copy
  unique: 1710
  generated: 3079
  fails: {}
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/gaps-closed/cleaned-copy
  unique: 1858
  generated: 3347
  fails: {}
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/kafka-4.4/retention
  unique: 4794
  generated: 9646
  fails:
    G4: 6
  vacuous:
  - G7
- configuration: gaps/gaps-closed/retention
  unique: 5193
  generated: 10441
  fails: {}
  vacuous:
  - G7
- configuration: gaps/kafka-4.4/restart
  unique: 2369
  generated: 4038
  fails: {}
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed/restart
  unique: 2688
  generated: 4567
  fails: {}
  vacuous:
  - G4
  - G9
- configuration: gaps/kafka-4.4/cleaned-and-deleted
  unique: 5408
  generated: 10018
  fails: {}
- configuration: gaps/gaps-closed/cleaned-and-deleted
  unique: 5758
  generated: 10501
  fails: {}
- configuration: gaps/kafka-4.4/leader-returns
  unique: 33710
  generated: 69286
  fails:
    G5: 12
    G6: 9
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed/leader-returns
  unique: 39884
  generated: 79408
  fails: {}
  vacuous:
  - G4
  - G9
- configuration: gaps/kafka-4.4/unclean
  unique: 1980
  generated: 3113
  fails:
    G2: 7
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed/unclean
  unique: 2308
  generated: 3548
  fails:
    G2: 7
  vacuous:
  - G4
  - G9
- configuration: gaps/kafka-4.4/copy-leads
  unique: 70972
  generated: 212454
  fails:
    G1: 12
    G2: 11
    G3: 10
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/gaps-closed/copy-leads
  unique: 82714
  generated: 243426
  fails: {}
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/gaps-closed+divergence-by-offset-alone/elections
  unique: 287
  generated: 428
  fails:
    G1: 5
    G2: 5
    G3: 5
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/gaps-closed+empty-epoch-kept/elections
  unique: 233
  generated: 333
  fails:
    G5: 3
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/gaps-closed+joins-below-epoch-start/late-replica
  unique: 1940
  generated: 4260
  fails:
    G1: 6
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/gaps-closed+full-truncation-keeps-high-watermark/copy
  unique: 125
  generated: 181
  fails:
    G6: 3
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed+batch-around-start-rejected/copy
  unique: 123
  generated: 178
  fails:
    G5: 4
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed+log-start-ignored/start-inside-batch
  unique: 932
  generated: 1606
  fails:
    G5: 4
  vacuous:
  - G4
  - G9
- configuration: gaps/gaps-closed/general
  unique: 2
  generated: 2
  fails: {}
  vacuous:
  - G1
  - G2
  - G3
  - G4
  - G5
  - G6
  - G7
  - G8
  - G9
- configuration: gaps/kafka-4.4/starter
  unique: 84486
  generated: 257300
  fails: {}
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/kafka-4.4/starter-2
  unique: 84486
  generated: 257300
  fails: {}
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/gaps-closed/elections
  unique: 305
  generated: 474
  fails: {}
  vacuous:
  - G4
  - G6
  - G7
  - G9
- configuration: gaps/gaps-closed/late-replica
  unique: 1954
  generated: 4294
  fails: {}
  vacuous:
  - G4
  - G6
  - G7
  - G9
labels_beyond_smoke:
- truncates-below-log-start
- fails-at-log-start
- aborted-record-removed
- start-inside-gap
- watermark-below-start
