- target:
    protocols:
    - fencing
    kinds:
    - wire
    features:
    - assignment_interval
    - classic_members
    - leader_epochs
    - request_validation
    - static_members
    - targets
    - timers
    - topics_change
    - transactions
    skipped:
    - expire
    - join_group
- pinned:
    count: 816
    subjects_shown: true
    compared:
    - fencing/*
    except:
    - fencing/classic-group/*
    - fencing/classic/classic-member-has-no-rebalance-timer
    - fencing/classic/commit-after-replacing-the-last-consumer
    - fencing/classic/common-assignor
    - fencing/classic/full-group
    - fencing/classic/heartbeat-starts-the-join-timer
    - fencing/classic/instance-id-of-another-member
    - fencing/classic/rejoin-cancels-the-join-timer
    - fencing/classic/removal-cancels-the-join-timer
    - fencing/classic/removal-cancels-the-sync-timer
    - fencing/classic/static-member-is-replaced
    - fencing/classic/static-member-joins-again
    - fencing/classic/sync-cancels-its-timer
    - fencing/classic/syncgroup-starts-the-join-timer
    - fencing/classic/timers
    - fencing/clock/*
    - fencing/commit-check/*
    - fencing/downgrade/*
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
    - fencing/leave/late-leave-removes-the-member-that-joined-again
    - fencing/mixed-versions/*
    - fencing/next/*
    - fencing/owner-refused-after-a-rollback
    - fencing/reconcile/*
    - fencing/records/*
    - fencing/regression/answer-on-another-leaders-watermark
    - fencing/regression/classic-group-upgraded-then-compacted
    - fencing/regression/classic-group-upgraded-then-compacted-fails
    - fencing/regression/classic-records-compacted-otherwise
    - fencing/regression/classic-records-compacted-otherwise-fails
    - fencing/regression/classic-records-in-the-offsets-log
    - fencing/regression/classic-records-in-the-offsets-log-fails
    - fencing/regression/consumer-group-records-alone
    - fencing/regression/empty-group-ahead-of-its-target
    - fencing/regression/empty-group-left-behind-before-4-4
    - fencing/regression/group-with-an-open-transaction-is-kept
    - fencing/regression/kafka-15449-late-commit-after-its-marker
    - fencing/regression/kafka-20254-streams-group-after-its-offsets
    - fencing/regression/kafka-20254-streams-group-in-the-log
    - fencing/regression/load-of-a-member-after-its-group
    - fencing/regression/load-of-tombstones-alone
    - fencing/regression/load-with-a-release-of-what-is-free
    - fencing/regression/load-without-a-release
    - fencing/regression/offsets-of-a-subscribed-topic-are-kept
    - fencing/rejoining-member-holds-the-target-up
    - fencing/rejoining-member-holds-the-target-up-under-the-oracle
    - fencing/rejoining-member-is-fenced-again
    - fencing/rejoining-member-is-fenced-again-under-the-oracle
    - fencing/row/2.2-a-static-member-is-created
    - fencing/row/2.2-no-static-member-with-this-instance-id-unknown-member-id
    - fencing/row/2.2-the-group-is-full-group-max-size-reached
    - fencing/row/2.6-the-member-does-not-exist-unknown-member-id
    - fencing/row/2.9-a-rebalance-timer-of-an-older-epoch-runs-out
    - fencing/row/2.9-a-rebalance-timer-runs-out
    - fencing/row/2.9-a-session-timer-runs-out
    - fencing/row/3.3-row-3-the-member-does-not-exist-unknown-member-id
    - fencing/row/3.3-row-7-an-older-epoch-stale-under-the-rule-in-force
    - fencing/row/3.6-the-epoch-is-not-the-member-epoch-stale-member-epoch
    - fencing/row/3.6-the-member-does-not-exist-unknown-member-id
    - fencing/row/3.7-assignment-epochs-are-missing-from-the-records-the-member-epoch-stands-in
    - fencing/row/4.3-another-broker-takes-over-nothing-is-lost
    - fencing/row/4.3-another-broker-takes-over-writes-above-the-high-watermark-are-lost
    - fencing/row/4.3-the-high-watermark-rises
    - fencing/slip/acknowledgement-missed/l2
    - fencing/slip/acknowledgement-missed/l2-under-the-oracle
    - fencing/slip/answered-above-the-high-watermark/*
    - fencing/slip/assignment-epoch-ignored/*
    - fencing/slip/empty-group-lags/*
    - fencing/slip/first-epoch-refused/*
    - fencing/slip/high-watermark-ignored/*
    - fencing/slip/kept-partition-renewed/*
    - fencing/slip/leave-keeps-pending/*
    - fencing/slip/marker-wins/*
    - fencing/slip/missing-epochs-are-zero/*
    - fencing/slip/partial-commit/*
    - fencing/slip/pending-partition-renewed/*
    - fencing/slip/pending-refused/*
    - fencing/slip/refusal-bumps/*
    - fencing/slip/regrant-keeps-epoch/*
    - fencing/slip/rejoin-fenced/*
    - fencing/slip/removal-without-bump/*
    - fencing/slip/timers-not-armed/*
    - fencing/slip/unknown-member-accepted/*
    - fencing/static/away-keeps-its-partitions-from-others
    - fencing/static/classic-predecessor-is-replaced
    - fencing/static/session-expires-while-away
    - fencing/static/timer-of-a-member-that-moved-on
    - fencing/subscription/offsets-of-a-dropped-topic-expire
    - fencing/transaction/late-commit-during-the-next-transaction
    - fencing/transaction/late-commit-has-an-old-producer-epoch
    - fencing/transaction/late-commit-joins-the-next-transaction
    - fencing/transaction/late-commit-of-version-3
    - fencing/transaction/pending-offset-delays-the-expiry
    - fencing/transaction/topic-deleted
    - fencing/twice/rebalance-times-out
    - fencing/twice/session-expires
    - fencing/upgrade/*
    known: |
      0012ec3a 0029e77e 009a30d5 009d68d1 009fc14d 012473ba 0169e7ef 01738092 01bb11bd 01d532f6 01dcc473 0200eb23 022748c7 0289629d 03048ab2 03842245 03f63be0
      04726c67 05010b36 05417b90 0558fdf8 059b97ba 05b1df6d 072dba02 07847c51 07986802
      0837bed0 0855adfe 086af870 089a9ce3 0913fe01 0a017a7d 0a1dfa6f 0a678f0d 0a7adc20 0a7f6654 0b6859ff 0bbf0781
      0c49761a 0c6a80f8 0c9ab104 0cc69d70 0d106526 0d2e2a28 0d314dc5 0d98906e 0e80defb 0e84d13f 0e88493a 0f260e7a 0f3a2216 0f97e874
      105a051e 10dbe1ff 115f946e 11a36e1d 11f3fa5b 123fd507 12bda36b 1341c7aa 135f566a 13a00e5e 13d01d46
      16bc64ce 172d2335
      184ecc82 187c6aac 1894a603 18b693c2 19286ead 1975aafe 19dadcea 1aab6b0c 1afdb17e 1b127bb4 1b4d4bc6 1b6b7a32 1b792f5a 1ba54753 1bb6b26e
      1c2ca47e 1c302ccf 1c5dcd2a 1ca83ce3 1cd3d001 1d1b6853 1d3d0710 1d70eabf 1dc162f1 1dcdcd3e 1e0672cc 1e55f4d5 1ea7b4bd 1eb9201b 1ef2845c 1efe2dca 1f091fbf 1f4066ac 1f6169d5 1f75bf6f 1f823285
      20098681 2048591e 207f107d 2092612f 20aa8dea 20e0c38b 20eee0da 20fd4ad1 213170ea 214a512c 215c8d0a 21c5e65e 21eef417 227be9e2 228e7e2f 22cffa88 22ea0931 231f620b 23349a5b 23958fd1 2396efc4
      248bf060 24cddf13 2575f778 2584eaee 258f1a85 25cbee91 2623c685 26472f4a 2649792a 264a8b33 265f3c5b 2773879e 27df1d34 27fca1f9
      28cc65a6 28e5dc6f 28e9faf4 290ebe2a 2911f938 29215ce2 2996832a 29e67375 2a27a90f 2ab326c6 2abf80ba 2b4eccbd 2bdab51a 2be271e5
      2c290271 2d291b3c 2d6dfe3b 2dafe30b 2e07153a 2e7c56e0 2e9934a1 2f68e1b2 2fe6aa70 2ff980eb
      30c61c30 30d88109 314c8e88 31627917 317cef5e 31926ece 32170916 321a5d6b 33078a03 33416e8c 3373a580 33beb561
      345fb544 347fdd5b 34dbacfe 34ec2f4d 352b5850 3532f167 35b0a628 3683bef2 36a04605 36a8de1b 374f6cc9 378b9dcc 3793d177 37c529eb 37e4daa6
      38549b45 387daacd 38b19b19 38b28211 38c55b75 3906f055 395e471c 3996c114 3997070c 39bafd92 39bf2aac 39f29ad2 3a389195 3a3ecbad 3aa2dbfd 3ab36ae5 3acdb7bb 3ad79d47 3b4ba8ec 3bde9b20
      3c4b8430 3d430229 3d49219b 3d711467 3e09b4bb 3ef13b5b 3f6ce9f6 3f9b5ce2 3f9fb0f5 3fb2d8d6
      407199de 40b06817 43b9486e
      441be7d8 44432cc1 44543738 44642ff8 44e0262e 455af164 458988f5 4591dfd1 4630db07 46c9ce2b 46e0be2a 475e23c9 47d65b3a
      49565a43 49b745b4 4a5622ee 4b1b62c3 4b305ce8 4b33117c 4b61a1eb 4b6b8d65 4b971450
      4c1e89c1 4c63a025 4d049f02 4dc685c2 4dc9d07a 4dea8197 4e7060b1 4e930cc4 4e9f7dfa 4fac25ce 4fad2b9d 4fafabdb 4fc1d32f 4ff7d40d
      504927ec 5082bea3 511f9c10 5138950c 5214dfad 524c9737 531c6ee9 53369fb5 537ad5bd 5381c447
      5454d919 54571f40 5485c19a 54e25452 550791ff 5598477f 55dbe906 561578ed 56da5ae2 56e795ff 56fdca22 5786020d 57ffb868
      5836bf5a 58f6b7b8 5901d367 594a7266 59602246 596a5f5e 596d91e1 599eda4a 59ab49a3 59c5befe 59cd6193 5a73f1c4 5aab770b 5af12840 5ba78c5b 5bca7410
      5c198f52 5ca06015 5cd90139 5d49b5ef 5d5507c6 5deca9a5 5dff52fc 5e546cf6 5e65c0de 5e800256 5e956949 5eeb676e 5f5f7273 5f9f3229 5fb0463d
      60995359 60eeeab0 61241100 615e79e4 619133fd 61d69c6f 61e1cc46 61f519f8 626a7808 629ad83d 638b3344 63f2bc9b
      64286b3b 648164f8 64ce11ef 651996ae 652d9222 65311446 6565da73 65683b0d 656e5d5c 65b1cf06 65e935b2 65fca7a5 66154557 66bf145d 67001630
      68e8fdd5 68eae855 6a34b375 6a54e0b4 6ab14d8b 6ab4ab81 6af18b2e 6b5ae475 6b830b0c 6b93e6ea 6ba4a62f 6be4bc6b 6bf2f4fe
      6d8892b6 6dbd559e 6ed1c58b 6f11ed37 6f46a2af 6f56753c 6f6d9070 6f755b5f 6fad21dd 6fb43d52 6fb6f12c 6ff4862e 6fff9967
      70800137 70a26592 7162ec8e 71d6d4c1 72bc7e79 739f2657 73eb1aa5
      742147ff 7448a3d8 74617ff3 747016b0 74a22dfb 750fb3a9 75346c18 75672be7 75a1c54f 75ee19ec 7605d016 7647f91b 765dd801 76a95cd3 76c80ee5 76df2f28 7754e363
      783b751e 786b2100 78e098e4 78fa2e87 791b8b8e 79d04f87 79f0969c 7a22b8dc 7a725396 7ac6deff 7af17606 7b0b7228 7b6a5d3f 7bd54017 7beb1ff0
      7c6c6628 7cbe12e4 7cd66707 7ce3795b 7ce40a84 7d93a56c 7d9de80a 7dfd842e 7e019b6d 7e2103a9 7ea76085 7ee5c23a 7ee79dbb 7f5c82bc 7fd60035
      801c7026 804355e8 80bc4ab5 80da16ee 80ee1944 81181415 811ceab5 81770c15 819c7396 81ecfa69 82433b26 82cceba7 83438205
      84828a81 84b4ac2b 84bac89a 84ff27ac 8503c978 85077fd2 8528ee72 8529d75e 856b1899 867e57f0 86e3b7e1 8764158b 879e8941
      881f5954 88a1de12 8942baee 89478ebf 8956ad59 89b717f4 89ec3e7d 8bc35ab8
      8c4b58df 8cc6ee95 8ce6ec0a 8d4c8765 8e14333e 8e30de5f 8e53b170 8e7967bc 8ea63bef
      90bff8dd 90f55f89 9128a967 916294f3 91daf5e3 91e26775 9271e9f7 92975156 92c47de2 92cb2e63 9315704e 93bca657 93ea9031
      9444c7f7 948e8e93 9492d123 97022af1 97e45fdf 97f7c9ae
      9842ee9f 98802c17 98ee8f5d 98f8a16d 99cd53c5 9a57a994 9a6bf025 9a880ae4 9a95d8cf 9aaa0a1d 9ac090d1 9b116f3a 9b1a9e13 9b651f42 9b8e0a46 9bf2b3b2
      9c2a9818 9c39a456 9c76131e 9c8989a6 9cd2ce5d 9d53efba 9d5ee31d 9ebaa366 9ee21333 9ef77425
      a04e2fb8 a0897bbb a0dc9bd9 a0f19844 a14e192c a233135d a2d52d82 a2db1b73 a2e6b059 a3009acf a36ff618 a3de9df8
      a447ad22 a44c0289 a44f574e a472a883 a4799e51 a479b09d a560fdea a598c263 a60c9915 a65116cd a65685ae a6d09b7b a7ad158c a7b370a4 a7f6daf4
      a8106a34 a8132b8b a8ae61dd a9062485 a94de31a aae17a0b aba41d81 abb41397 abcaea8b
      ac51741d ac7c0361 acc8d5c3 ad3463b0 ad5b5947 ad6b1c31 ad89750a ad9a0087 ad9b7a4b ada7842a ada98077 aea967a5 aeea2a3a af388286 af8c741c af9158d4 aff4448d affb0db2
      b0655415 b090c91c b1ccdea2 b1dc089d b1f34f3b b1ffaf36 b202f132 b22aa0e2 b23bcc14 b24d7052 b275b586 b2c1188d b30e2ac2 b343ce48 b34e8f4d b3505bdf b3936557 b39ab460
      b411d1b1 b43767ac b48207cf b50f57e5 b582d1eb b60a8391 b60b1177 b6ba1305 b6f89e37 b7bb4b74 b7ff2a0e
      b81d82ea b842c92a b85f3f1b b8656ed3 b8939ef2 b8ba2171 b93c9b4b ba19793b ba1db2b1 bb09dd86 bb4afdb0 bb5d2264 bbb1545b
      bc0f414b bc207c36 bc24e593 bc6453ea bc6c227d bd13278c bdb01ba4 bdc2de4e bdcc948d bdfda110 be180b1f be41f417 be586082 beceeb39 bf38c7ae bf3c1384 bfea9df0
      c021b2a7 c116fc66 c16737b2 c16a1338 c1ef1191 c28bb5ae c2a6ff3b c2aacf1d c2b42374 c2cdf4b7 c2edf3bd c3717b72 c3868b95
      c4593607 c45cd1e3 c47402dc c4ba38ff c4f30e83 c4f97f86 c522e7c7 c5392665 c53e98f0 c56d4d69 c5b9cce1 c5c40d27 c6c7d10e c6d701b7 c6eff7dd c7234b8b c7ec2585
      c892ef04 c90be2b2 c9285886 c98681ff c9d6bb38 c9e0a6ed c9e1eee9 c9e53920 ca072353 cab409d7 caf97b9c cbcbef18
      cc4eb688 cc50ddf9 ccbe2f47 cd35c313 cd8f20c1 cdf31a5e ce116784 ce403883 ceaf7150 cf1d6116 cfaf8efc cfb34bb1 cfcf9c6b cfe7d8f9
      d026bb6c d08cf872 d09771b2 d0bdba1a d0c74c58 d13b834c d2572b31 d294a872 d35037de d35d9ccb d397f7c5 d3cc7f71 d3f67195
      d473b87f d486c1e9 d48f5bf1 d4bcd7b7 d522b2a2 d59722fa d5cf04a1 d5e1a113 d60297c1 d649d737 d64b4f6b d64fdd5f d6a07785 d703f402 d7b8f8ed d7c74331 d7d64ef2
      d8f7fd08 d92c39de d9b4dfb9 da50bb0e dab05519 dab2b020 daf0f5a2 db72e124 dbba0ac6 dbbd693e
      dc38fc6f dcc317eb dd05bafe dd9f2bff ddc228e4 ddc4ec62 de2b2522 de3dd7c8 dee85195 df0832dc dfcc97b4 dfdfc403
      e0b132c9 e0d9c190 e0de4fb4 e0eb6132 e1c49e14 e233f3e3
      e456ae7e e49bb5d1 e503bdb7 e5674a2f e5a3f319 e5fbbd28 e644b336 e64ceaad e670ac2c e6b2365e e6ee9242 e75b0db8 e7f8bf5d
      e94b7bed ea3e1f89 ea62c60e ea6ec067 ea88e961 eabaeac3 eb00fabf eb34b9ca eb42f37d ebeb69f5
      ec0dade1 ecb47244 ed98e4c0 eda4702d ee26789d ee94cf21 ef5e9836 ef6916ff efe01605
      f019affd f0fc8cfb f18600f5 f1f99ec0 f1ff8393 f21280c1 f281e071 f2ab9582 f317e6a0 f3690aa4 f3690b08
      f4065f8a f4263a2e f4b16cce f4dc5ef3 f5368ce7 f5767166 f6377710 f6f3a382 f7525278 f7724e19 f7b11b73
      f8235153 f8b230cf f8f62095 f983d00e f9b7541b fa0db473 fa29a5ea fa49a1fe fa8077fd fa869957 fa8ed49e fac9e85f facaf1da fad9ba91 faf9a41b faf9f500 fb049dd5 fb128107 fb282425 fbab9e7d fbba8c95 fbf79d60
      fd4c635c fd521f02 fd81d7d6 fde0e4d7 fe61c606 fed42576 fef786b7 ff7fddf7
