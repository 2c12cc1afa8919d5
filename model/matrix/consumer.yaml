rows:
- configuration: consumer/no-epoch/lost-suffix
  unique: 1731
  generated: 4624
  fails:
    P5-ALO: 6
    P5-told: 6
    P5-zombie: 6
  vacuous:
  - P5-java
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/kip-320/lost-suffix
  unique: 588
  generated: 1691
  fails:
    P5-told: 11
    P5-zombie: 11
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/librdkafka/lost-suffix
  unique: 588
  generated: 1691
  fails:
    P5-told: 11
    P5-zombie: 11
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/franz-go/lost-suffix
  unique: 536
  generated: 1593
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/lost-suffix
  unique: 536
  generated: 1593
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/no-epoch/replaced-record
  unique: 606
  generated: 1476
  fails:
    P5-ALO: 9
    P5-told: 9
    P5-zombie: 5
  vacuous:
  - P5-java
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/kip-320/replaced-record
  unique: 1049
  generated: 2650
  fails:
    P5-ALO: 13
    P5-told: 13
    P5-zombie: 7
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/librdkafka/replaced-record
  unique: 1049
  generated: 2650
  fails:
    P5-ALO: 13
    P5-told: 13
    P5-zombie: 7
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/franz-go/replaced-record
  unique: 819
  generated: 2176
  fails:
    P5-ALO: 13
    P5-told: 13
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/leader-detects/replaced-record
  unique: 428
  generated: 1089
  fails:
    P5-ALO: 9
    P5-told: 9
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/epoch-cache/replaced-record
  unique: 428
  generated: 1089
  fails:
    P5-ALO: 9
    P5-told: 9
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/history-kept/replaced-record
  unique: 813
  generated: 2166
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/replaced-record
  unique: 861
  generated: 2282
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/no-epoch/late-fetch
  unique: 325
  generated: 742
  fails:
    P5-ALO: 10
    P5-told: 10
    P5-zombie: 6
  vacuous:
  - P5-java
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/kip-320/late-fetch
  unique: 337
  generated: 800
  fails:
    P5-ALO: 14
    P5-told: 14
    P5-zombie: 8
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/late-fetch
  unique: 286
  generated: 723
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/no-epoch/lost-suffix-no-policy
  unique: 4058
  generated: 12102
  fails:
    P5-ALO: 6
    P5-told: 6
    P5-zombie: 6
  vacuous:
  - P5-java
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/kip-320/lost-suffix-no-policy
  unique: 7662
  generated: 27972
  fails:
    P5-told: 12
    P5-zombie: 12
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/lost-suffix-no-policy
  unique: 7316
  generated: 27083
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/replaced-record-no-policy
  unique: 7486
  generated: 24557
  fails:
    P5-ALO: 13
    P5-told: 13
    P5-zombie: 7
  vacuous:
  - P5-CL
  - P5-range
  - P5-once
  - P5-blocked
- configuration: consumer/strict/replaced-record-no-policy
  unique: 7347
  generated: 24556
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/late-hearing
  unique: 16611
  generated: 60647
  fails:
    P5-told: 12
    P5-zombie: 12
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/strict/late-hearing
  unique: 14663
  generated: 55353
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/no-epoch/clean-elections
  unique: 37887
  generated: 113348
  fails:
    P5-zombie: 6
  vacuous:
  - P5-java
  - P5-told
  - P5-calm
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/kip-320/clean-elections
  unique: 67827
  generated: 215153
  fails:
    P5-zombie: 8
  vacuous:
  - P5-java
  - P5-told
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/clean-elections
  unique: 60255
  generated: 196047
  fails: {}
  vacuous:
  - P5-java
  - P5-told
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/read-above-the-high-watermark
  unique: 213
  generated: 566
  fails:
    P5-CL: 1
  vacuous:
  - P5-told
  - P5-calm
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/preferred-replica
  unique: 11389
  generated: 33974
  fails: {}
  vacuous:
  - P5-java
  - P5-told
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/preferred-replica
  unique: 11180
  generated: 33499
  fails: {}
  vacuous:
  - P5-java
  - P5-told
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/preferred-replica-lags
  unique: 562
  generated: 1326
  fails:
    P5-range: 10
    P5-zombie: 11
  vacuous:
  - P5-CL
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/preferred-replica-lags
  unique: 477
  generated: 1188
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/no-epoch/committed-with-epoch
  unique: 1731
  generated: 4624
  fails:
    P5-ALO: 6
    P5-told: 6
    P5-zombie: 6
  vacuous:
  - P5-java
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/kip-320/committed-with-epoch
  unique: 1230
  generated: 3768
  fails:
    P5-told: 13
    P5-zombie: 13
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/committed-with-epoch
  unique: 1178
  generated: 3670
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/committed-without-epoch
  unique: 920
  generated: 2637
  fails:
    P5-ALO: 6
    P5-told: 6
    P5-zombie: 6
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/committed-without-epoch
  unique: 774
  generated: 2348
  fails:
    P5-ALO: 6
    P5-told: 6
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/old-message-format
  unique: 998
  generated: 2854
  fails:
    P5-ALO: 6
    P5-told: 6
    P5-zombie: 6
  vacuous:
  - P5-java
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/strict/old-message-format
  unique: 852
  generated: 2565
  fails:
    P5-ALO: 6
    P5-told: 6
  vacuous:
  - P5-java
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/kip-320/stored-with-epoch
  unique: 16852
  generated: 61387
  fails:
    P5-ALO: 13
    P5-told: 13
    P5-zombie: 7
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/stored-with-epoch
  unique: 13734
  generated: 52384
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/stored-without-epoch
  unique: 11570
  generated: 39960
  fails:
    P5-ALO: 7
    P5-told: 7
    P5-zombie: 6
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/stored-without-epoch
  unique: 8734
  generated: 32152
  fails:
    P5-ALO: 7
    P5-told: 7
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/seek-to-nearest/stored-no-policy
  unique: 1518
  generated: 4672
  fails:
    P5-exception: 5
  vacuous:
  - P5-CL
  - P5-range
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/stored-no-policy
  unique: 1642
  generated: 5168
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/list-offsets-epoch/log-end
  unique: 1084
  generated: 2969
  fails:
    P5-calm: 7
    P5-range: 7
  vacuous:
  - P5-CL
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/log-end
  unique: 1310
  generated: 3664
  fails:
    P5-range: 7
    P5-told: 15
    P5-zombie: 8
  vacuous:
  - P5-CL
  - P5-calm
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/log-end
  unique: 1164
  generated: 3375
  fails:
    P5-range: 7
  vacuous:
  - P5-CL
  - P5-calm
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/list-offsets-epoch/log-end-no-policy
  unique: 1292
  generated: 3625
  fails:
    P5-calm: 7
    P5-range: 7
  vacuous:
  - P5-CL
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/log-end-no-policy
  unique: 970
  generated: 2682
  fails:
    P5-range: 7
    P5-zombie: 8
  vacuous:
  - P5-CL
  - P5-calm
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/log-end-no-policy
  unique: 866
  generated: 2466
  fails:
    P5-range: 7
  vacuous:
  - P5-CL
  - P5-calm
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/log-end-and-clean-election
  unique: 218
  generated: 662
  fails: {}
  vacuous:
  - P5-java
  - P5-told
  - P5-CL
  - P5-calm
  - P5-ALO
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/leader-detects/seek-to-offset
  unique: 566
  generated: 1567
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/leader-detects-not-after-seek/seek-to-offset
  unique: 874
  generated: 2403
  fails:
    P5-ALO: 7
    P5-told: 7
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/epoch-cache/seek-to-offset
  unique: 566
  generated: 1567
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/history-kept/seek-to-offset
  unique: 959
  generated: 2786
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/seek-to-offset
  unique: 731
  generated: 2040
  fails:
    P5-ALO: 7
    P5-told: 7
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/leader-detects-not-after-seek/seek-with-epoch
  unique: 635
  generated: 1706
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/seek-with-epoch
  unique: 989
  generated: 2848
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/seek-with-epoch
  unique: 989
  generated: 2848
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/restart-on-old-metadata
  unique: 5976
  generated: 18480
  fails:
    P5-calm: 12
    P5-zombie: 8
  vacuous:
  - P5-CL
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/restart-on-old-metadata
  unique: 5799
  generated: 18032
  fails:
    P5-calm: 12
  vacuous:
  - P5-CL
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/restart
  unique: 24897
  generated: 79619
  fails:
    P5-ALO: 14
    P5-told: 11
    P5-zombie: 8
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/restart
  unique: 21354
  generated: 70803
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/restart-without-epoch
  unique: 25083
  generated: 80061
  fails:
    P5-ALO: 8
    P5-told: 8
    P5-zombie: 8
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/restart-without-epoch
  unique: 21402
  generated: 70871
  fails:
    P5-ALO: 8
    P5-told: 8
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/find-offsets/look-up-then-seek
  unique: 9792
  generated: 31173
  fails:
    P5-ALO: 16
    P5-told: 16
  vacuous:
  - P5-CL
  - P5-range
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/find-offsets-and-cache/look-up-then-seek
  unique: 11457
  generated: 36765
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/epoch-cache/three-brokers
  unique: 5089550
  generated: 18427038
  reduced:
    unique: 3969655
    generated: 14788864
  fails:
    P5-ALO: 12
    P5-told: 12
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/three-brokers
  unique: 18156986
  generated: 71270810
  reduced:
    unique: 13882069
    generated: 55856007
  fails:
    P5-ALO: 17
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/pair-first-larger-epoch/several-truncations
  unique: 281607
  generated: 1062241
  fails:
    P5-ALO: 15
    P5-calm: 16
    P5-told: 15
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/pair-timestamp/several-truncations
  unique: 285564
  generated: 1077291
  fails:
    P5-ALO: 17
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/pair-earliest/several-truncations
  unique: 291722
  generated: 1095350
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/pair-latest/several-truncations
  unique: 291662
  generated: 1094467
  fails:
    P5-ALO: 17
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/epoch-cache/several-truncations
  unique: 58283
  generated: 183205
  fails:
    P5-ALO: 11
    P5-told: 11
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/history-kept/several-truncations
  unique: 286991
  generated: 1077978
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/several-truncations
  unique: 286038
  generated: 1076806
  fails:
    P5-ALO: 16
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/epoch-cache/several-truncations-and-restart
  unique: 1745975
  generated: 7296080
  fails:
    P5-ALO: 11
    P5-told: 11
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/history-kept/several-truncations-and-restart
  unique: 3353990
  generated: 14151450
  fails:
    P5-calm: 12
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/strict/several-truncations-and-restart
  unique: 3409924
  generated: 14361563
  fails:
    P5-ALO: 16
    P5-calm: 12
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/leader-epoch-alone/topic-created-anew
  unique: 134026
  generated: 415788
  reduced:
    unique: 99334
    generated: 323415
  fails:
    P5-ALO: 8
    P5-zombie: 6
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/partition-epoch/topic-created-anew
  unique: 60986
  generated: 185271
  reduced:
    unique: 36259
    generated: 116413
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/topic-created-anew
  unique: 177286
  generated: 523710
  reduced:
    unique: 129597
    generated: 396624
  fails:
    P5-ALO: 8
    P5-calm: 11
    P5-told: 12
    P5-zombie: 6
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/franz-go/topic-created-anew
  unique: 161008
  generated: 489015
  reduced:
    unique: 117281
    generated: 369821
  fails:
    P5-ALO: 8
    P5-java: 11
    P5-told: 16
    P5-zombie: 7
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/strict/topic-created-anew
  unique: 95590
  generated: 287841
  reduced:
    unique: 65307
    generated: 204246
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/lost-marker
  unique: 1302
  generated: 2987
  fails:
    P5-blocked: 4
    P5-once: 7
    P5-zombie: 9
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
- configuration: consumer/strict/lost-marker
  unique: 1241
  generated: 2902
  fails:
    P5-blocked: 4
    P5-once: 7
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
- configuration: consumer/kip-320/marker-and-clean-elections
  unique: 52069
  generated: 169761
  fails:
    P5-zombie: 11
  vacuous:
  - P5-java
  - P5-told
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-state
- configuration: consumer/strict/marker-and-clean-elections
  unique: 51497
  generated: 168605
  fails: {}
  vacuous:
  - P5-java
  - P5-told
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-state
- configuration: consumer/kip-320/late-out-of-range
  unique: 54
  generated: 93
  fails:
    P5-range: 9
  vacuous:
  - P5-java
  - P5-told
  - P5-ALO
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/late-out-of-range
  unique: 38
  generated: 69
  fails: {}
  vacuous:
  - P5-java
  - P5-told
  - P5-ALO
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/list-offsets-epoch+lists-current-epoch/log-start
  unique: 1578
  generated: 3843
  fails:
    P5-broker: 3
    P5-calm: 8
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/list-offsets-epoch/log-start
  unique: 1383
  generated: 3448
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320+undefined-ignored/epoch-of-the-deleted-topic
  unique: 1642
  generated: 3513
  fails:
    P5-java: 4
    P5-told: 16
    P5-zombie: 8
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320+future-epoch-ends-at-log-end/epoch-of-the-deleted-topic
  unique: 1388
  generated: 2911
  fails:
    P5-ALO: 8
    P5-broker: 3
    P5-told: 12
    P5-zombie: 10
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/epoch-of-the-deleted-topic
  unique: 1305
  generated: 2917
  fails:
    P5-told: 14
    P5-zombie: 14
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/strict+reply-after-seek/answer-after-a-seek
  unique: 758
  generated: 1919
  fails:
    P5-calm: 8
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/answer-after-a-seek
  unique: 500
  generated: 1318
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict+version-ignored/old-brokers
  unique: 2322
  generated: 7335
  fails:
    P7d: 4
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict+old-brokers-await/old-brokers
  unique: 96
  generated: 233
  fails:
    P7d: 2
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/old-brokers
  unique: 1324
  generated: 3742
  fails:
    P5-ALO: 6
    P5-told: 6
    P5-zombie: 6
  vacuous:
  - P5-java
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/strict+divergent-as-position/where-the-logs-part
  unique: 3676
  generated: 11773
  fails:
    P5-exception: 4
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/where-the-logs-part
  unique: 3676
  generated: 11773
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-errors
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict+reset-has-position/new-leader-during-a-reset
  unique: 982
  generated: 2940
  fails:
    P5-state: 3
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict/new-leader-during-a-reset
  unique: 970
  generated: 2920
  fails: {}
  vacuous:
  - P5-CL
  - P5-calm
  - P5-range
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
- configuration: consumer/strict+epoch-error-thrown/epochs-at-odds
  unique: 2120
  generated: 6383
  fails:
    P5-errors: 4
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict+current-epoch-answered/epochs-at-odds
  unique: 2666
  generated: 8078
  fails:
    P5-broker: 4
    P5-calm: 5
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-once
  - P5-blocked
- configuration: consumer/strict+follower-answers/epochs-at-odds
  unique: 2120
  generated: 6383
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/epochs-at-odds
  unique: 2120
  generated: 6383
  fails: {}
  vacuous:
  - P5-CL
  - P5-range
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/strict/general
  unique: 5
  generated: 6
  fails: {}
  vacuous:
  - P5-java
  - P5-told
  - P5-CL
  - P5-zombie
  - P5-calm
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-errors
  - P5-once
  - P5-blocked
  - P7d
- configuration: consumer/kip-320/starter
  unique: 8473
  generated: 28017
  fails: {}
  vacuous:
  - P5-java
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
- configuration: consumer/kip-320/starter-2
  unique: 54707
  generated: 209067
  fails: {}
  vacuous:
  - P5-java
  - P5-range
  - P5-ALO
  - P5-exception
  - P5-state
  - P5-once
  - P5-blocked
labels_beyond_smoke:
- 7 the offset of a time
- 7c the walk goes on
