- pinned:
    count: 477
    compared:
    - fencing/*
    except:
    - fencing/classic/classic-member-has-no-rebalance-timer
    - fencing/classic/commit-after-replacing-the-last-consumer
    - fencing/classic/removal-cancels-the-sync-timer
    - fencing/classic/static-member-is-replaced
    - fencing/classic/static-member-joins-again
    - fencing/classic/timers
    - fencing/commit-check/*
    - fencing/commit-from-before-the-grant-without-fencing
    - fencing/commit-from-before-the-grant-without-fencing-under-the-oracle
    - fencing/epoch-check/*
    - fencing/fail-over/timers-start-again
    - fencing/handover/acknowledgement-stops-the-rebalance-timer
    - fencing/heartbeat/full-group-takes-a-static-member-back
    - fencing/heartbeat/group-is-full
    - fencing/heartbeat/rebalance-timeout-of-a-second-revocation
    - fencing/heartbeat/rebalance-timeout-removes
    - fencing/heartbeat/removed-member-joins-again
    - fencing/heartbeat/session-expires
    - fencing/held/*
    - fencing/late-heartbeat-takes-the-revocation-with-it
    - fencing/leader-epoch/*
    - fencing/leave/late-leave-removes-the-member-that-joined-again
    - fencing/mixed-versions/*
    - fencing/next/*
    - fencing/owner-refused-after-a-rollback
    - fencing/owner-refused-although-its-client-excludes
    - fencing/owner-refused-although-its-client-excludes-under-the-oracle
    - fencing/owner-refused-by-a-revocation-epoch
    - fencing/owner-refused-by-a-revocation-epoch-of-kept-epochs
    - fencing/owner-refused-by-a-revocation-epoch-of-kept-epochs-under-the-oracle
    - fencing/owner-refused-by-a-revocation-epoch-under-the-oracle
    - fencing/owner-refused-by-the-strict-check
    - fencing/owner-refused-by-the-strict-check-of-4.2
    - fencing/owner-refused-by-the-strict-check-of-4.2-under-the-oracle
    - fencing/owner-refused-by-the-strict-check-under-the-oracle
    - fencing/partition-granted-again-at-the-same-epoch
    - fencing/reconcile/*
    - fencing/records/*
    - fencing/regression/*
    - fencing/rejoining-member-holds-the-target-up
    - fencing/rejoining-member-holds-the-target-up-under-the-oracle
    - fencing/rejoining-member-is-fenced-again
    - fencing/rejoining-member-is-fenced-again-under-the-oracle
    - fencing/restarted-static-member-is-turned-away
    - fencing/revocation-that-nobody-hears-lasts
    - fencing/revocation-that-nobody-hears-makes-others-wait
    - fencing/row/*
    - fencing/slip/*
    - fencing/static/away-keeps-its-partitions-from-others
    - fencing/static/classic-predecessor-is-replaced
    - fencing/static/session-expires-while-away
    - fencing/static/timer-of-a-member-that-moved-on
    known: |
      0012ec3a 0029e77e 009a30d5 009fc14d 012473ba 0169e7ef 01bb11bd 01d532f6 022748c7 0289629d 03842245 03f63be0
      04726c67 05010b36 059b97ba 05b1df6d
      086af870 0a1dfa6f 0a678f0d 0a7adc20 0bbf0781
      0c49761a 0c6a80f8 0cc69d70 0d106526 0d2e2a28 0d314dc5 0e80defb 0e84d13f 0e88493a 0f260e7a 0f3a2216
      115f946e 11f3fa5b 123fd507 12bda36b 13a00e5e 13d01d46
      16bc64ce 172d2335
      187c6aac 1894a603 18b693c2 19286ead 19dadcea 1aab6b0c 1afdb17e 1b127bb4 1b4d4bc6 1b6b7a32 1b792f5a 1ba54753 1bb6b26e
      1c2ca47e 1c5dcd2a 1cd3d001 1d1b6853 1d3d0710 1d70eabf 1dc162f1 1dcdcd3e 1e0672cc 1e55f4d5 1ea7b4bd 1eb9201b 1f091fbf 1f4066ac 1f823285
      2048591e 207f107d 20aa8dea 20e0c38b 20fd4ad1 213170ea 215c8d0a 21c5e65e 227be9e2 22ea0931 231f620b 23349a5b 23958fd1 2396efc4
      248bf060 2575f778 2584eaee 26472f4a 265f3c5b 2773879e 27df1d34 27fca1f9
      28e9faf4 290ebe2a 2911f938 29215ce2 2996832a 29e67375 2a27a90f 2be271e5
      2c290271 2d291b3c 2d6dfe3b 2dafe30b 2e9934a1
      30c61c30 30d88109 314c8e88 31627917 317cef5e 31926ece 32170916 321a5d6b 33078a03 33416e8c 3373a580
      34dbacfe 34ec2f4d 352b5850 3532f167 36a8de1b 374f6cc9 378b9dcc
      38b19b19 38b28211 38c55b75 3997070c 39bf2aac 3aa2dbfd 3ab36ae5 3acdb7bb 3ad79d47
      3c4b8430 3d711467 3e09b4bb 3ef13b5b 3f6ce9f6 3f9b5ce2
      407199de 40b06817 43b9486e
      441be7d8 44432cc1 44642ff8 458988f5 4630db07 47d65b3a
      4b33117c 4b61a1eb 4b6b8d65 4b971450
      4c1e89c1 4c63a025 4d049f02 4dc685c2 4dc9d07a 4e7060b1 4e930cc4 4e9f7dfa 4fac25ce 4fafabdb 4fc1d32f 4ff7d40d
      504927ec 5082bea3 511f9c10 5214dfad 531c6ee9
      54571f40 54e25452 56da5ae2 56e795ff 56fdca22 57ffb868
      5901d367 594a7266 59602246 596d91e1 5af12840 5bca7410
      5ca06015 5cd90139 5d5507c6 5deca9a5 5e546cf6 5e800256 5eeb676e 5f9f3229 5fb0463d
      60995359 60eeeab0 61241100 619133fd 61e1cc46 61f519f8 626a7808
      6565da73 65683b0d 656e5d5c 65b1cf06 65fca7a5 66154557 66bf145d 67001630
      68eae855 6a34b375 6a54e0b4 6af18b2e
      6d8892b6 6ed1c58b 6f11ed37 6f46a2af 6f56753c 6f6d9070 6f755b5f 6fb43d52 6fb6f12c 6ff4862e
      70800137 70a26592 71d6d4c1 72bc7e79 739f2657
      742147ff 7448a3d8 74617ff3 747016b0 75346c18 75672be7 75a1c54f 75ee19ec 7647f91b 765dd801 76c80ee5 76df2f28 7754e363
      786b2100 78e098e4 78fa2e87 791b8b8e 7a22b8dc 7a725396 7af17606 7beb1ff0
      7c6c6628 7ce3795b 7ce40a84 7d93a56c 7e019b6d 7ea76085 7ee79dbb 7fd60035
      80bc4ab5 80da16ee 80ee1944 81181415 811ceab5 819c7396 82cceba7
      84828a81 84b4ac2b 84bac89a 84ff27ac 8503c978 8528ee72 8529d75e 856b1899 86e3b7e1 879e8941
      88a1de12 8942baee 8956ad59
      8c4b58df 8cc6ee95 8d4c8765 8e14333e 8e30de5f 8e53b170 8e7967bc 8ea63bef
      90bff8dd 90f55f89 9128a967 92975156 92cb2e63
      9492d123 97e45fdf
      9842ee9f 9a95d8cf 9ac090d1 9b651f42 9b8e0a46
      9c2a9818 9c39a456 9c8989a6 9d53efba 9d5ee31d 9ebaa366
      a04e2fb8 a0dc9bd9 a0f19844 a14e192c a233135d a2d52d82
      a44f574e a472a883 a4799e51 a479b09d a65116cd a65685ae a6d09b7b a7ad158c
      a8106a34 a8ae61dd a9062485 abb41397
      ac7c0361 acc8d5c3 ad3463b0 ad5b5947 ad6b1c31 ad9a0087 ad9b7a4b ada98077 aeea2a3a af388286 af8c741c
      b090c91c b1ccdea2 b1dc089d b202f132 b22aa0e2 b23bcc14 b24d7052 b275b586 b2c1188d b34e8f4d b39ab460
      b60a8391 b6ba1305 b6f89e37
      b81d82ea b842c92a b85f3f1b b8656ed3 b8939ef2 b93c9b4b ba19793b ba1db2b1 bbb1545b
      bc207c36 bc6c227d bd13278c bdb01ba4 bdc2de4e bdcc948d be586082 beceeb39 bf38c7ae bf3c1384 bfea9df0
      c116fc66 c16737b2 c2a6ff3b c2cdf4b7 c2edf3bd c3868b95
      c4593607 c45cd1e3 c47402dc c4f97f86 c56d4d69 c5b9cce1 c5c40d27 c6c7d10e c6eff7dd c7234b8b c7ec2585
      c892ef04 c90be2b2 c98681ff c9d6bb38 c9e0a6ed c9e53920 ca072353 cab409d7 caf97b9c cbcbef18
      cc4eb688 cd8f20c1 ceaf7150 cfaf8efc cfb34bb1 cfcf9c6b
      d026bb6c d09771b2 d0bdba1a d0c74c58 d13b834c d2572b31 d397f7c5 d3cc7f71
      d473b87f d486c1e9 d59722fa d5cf04a1 d5e1a113 d60297c1 d649d737 d64b4f6b d64fdd5f d703f402 d7b8f8ed d7c74331 d7d64ef2
      d8f7fd08 d92c39de d9b4dfb9 dab05519 dab2b020 daf0f5a2 db72e124 dbba0ac6 dbbd693e
      dc38fc6f ddc4ec62 de3dd7c8 dee85195 df0832dc
      e0de4fb4 e1c49e14
      e49bb5d1 e503bdb7 e5fbbd28 e64ceaad e670ac2c e6ee9242 e75b0db8
      e94b7bed ea6ec067 eabaeac3 eb00fabf eb34b9ca eb42f37d
      ec0dade1 ecb47244 ee26789d ee94cf21 ef5e9836 ef6916ff efe01605
      f019affd f0fc8cfb f1ff8393 f317e6a0 f3690aa4
      f4263a2e f4b16cce f4dc5ef3 f5767166 f6f3a382 f7b11b73
      f8235153 fa0db473 fa29a5ea fa869957 fac9e85f facaf1da fad9ba91 faf9a41b faf9f500 fb049dd5 fb128107 fbba8c95
      fd4c635c fd81d7d6 fe61c606 fed42576 fef786b7
