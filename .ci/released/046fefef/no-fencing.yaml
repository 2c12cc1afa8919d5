- trace: fencing/commit-from-before-the-grant-without-fencing-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/holder-refused-by-the-strict-check-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/holder-refused-by-the-strict-check
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-a-static-return
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-second-revocation-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-second-revocation-under-a-revocation-epoch-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-second-revocation-under-a-revocation-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-second-revocation-under-the-strict-check-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-second-revocation-under-the-strict-check
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-second-revocation
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-smaller-subscription-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-after-smaller-subscription
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-with-an-older-epoch-without-fencing-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-commit-without-fencing-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-heartbeat-takes-the-revocation-with-it
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-transactional-commit-after-second-revocation-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/late-transactional-commit-after-second-revocation
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-after-a-rollback
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-although-its-client-excludes-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-although-its-client-excludes
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-by-a-revocation-epoch-of-kept-epochs-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-by-a-revocation-epoch-of-kept-epochs
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-by-a-revocation-epoch-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-by-a-revocation-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-by-the-strict-check-of-4.2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-by-the-strict-check-of-4.2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-by-the-strict-check-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/owner-refused-by-the-strict-check
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/partition-granted-again-at-the-same-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/rejoining-member-holds-the-target-up-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/rejoining-member-holds-the-target-up
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/rejoining-member-is-fenced-again-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/rejoining-member-is-fenced-again
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/restarted-static-member-is-turned-away
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/revocation-that-nobody-hears-lasts
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/revocation-that-nobody-hears-makes-others-wait
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.2-a-dynamic-member-is-created
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.2-a-static-member-is-created
  step: '2.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.2-no-static-member-with-this-instance-id-unknown-member-id
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.2-the-group-is-full-group-max-size-reached
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.2-the-instance-id-is-another-members-fenced-instance-id
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.2-the-instance-id-is-in-use-unreleased-instance-id
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.2-the-member-does-not-exist-unknown-member-id
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.3-row-2-the-epoch-is-above-the-member-epoch-fenced-member-epoch
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.3-row-3-the-epoch-is-the-member-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.3-row-4-an-older-epoch-that-is-not-the-previous-one-fenced-member-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.3-row-4-the-previous-epoch-and-all-that-is-owned-is-assigned
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.3-row-4-the-previous-epoch-owning-what-is-not-assigned-fenced-member-epoch
  step: '1.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.3-row-4-the-previous-epoch-without-an-owned-set-fenced-member-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.4-a-changed-subscription-raises-the-group-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-from-stable-to-stable
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-from-unreleased-to-stable
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-from-unrevoked-to-unreleased
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-from-unrevoked-to-unrevoked
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-next-a-partition-that-was-asked-back-is-granted-anew
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-next-partitions-are-granted
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-next-what-is-to-be-given-up-is-not-reported-any-more
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-strip-nothing-of-an-unsubscribed-topic
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-unreleased-next
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-unrevoked-given-up-next
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-unrevoked-still-reported-a-newer-target-is-ignored
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-unrevoked-still-reported-subscription-changed-strip
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.5-unrevoked-still-reported-waits
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.6-a-static-member-leaves-for-a-while-in-a-revocation
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.6-the-member-does-not-exist-unknown-member-id
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.7-a-static-member-is-replaced
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.9-a-rebalance-timer-of-an-older-epoch-runs-out
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/2.9-a-rebalance-timer-runs-out
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.3-row-3-the-member-does-not-exist-unknown-member-id
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.3-row-5-the-member-epoch-by-the-owner
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.3-row-5-the-member-epoch-of-a-partition-that-another-member-owns
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.3-row-5-the-member-epoch-of-a-partition-that-the-member-does-not-own
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.3-row-7-an-older-epoch-not-below-the-assignment-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.3-row-7-an-older-epoch-of-a-partition-that-is-not-the-members-stale
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.3-row-7-an-older-epoch-of-a-partition-that-was-asked-back
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.3-row-7-below-the-assignment-epoch-stale
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.4-a-marker-drops-staged-offsets
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.4-a-marker-makes-staged-offsets-the-committed-ones
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.4-a-marker-meets-a-newer-plain-commit-which-stays
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.4-a-marker-of-a-producer-that-staged-nothing
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.6-nothing-is-committed
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.6-the-committed-offset
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.6-the-epoch-is-not-the-member-epoch-stale-member-epoch
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/3.6-the-member-does-not-exist-unknown-member-id
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/row/4.3-another-broker-takes-over-nothing-is-lost
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/row/4.3-another-broker-takes-over-writes-above-the-high-watermark-are-lost
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/row/4.3-the-high-watermark-rises
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/absent-owned-is-empty/s13-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/absent-owned-is-empty/s13
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/absent-owned-is-empty/s2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/absent-owned-is-empty/s2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/acknowledgement-missed/l2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/acknowledgement-missed/l2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/acknowledgement-missed/s13-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/acknowledgement-missed/s13
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/acknowledgement-missed/s2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/acknowledgement-missed/s2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/acknowledgement-missed/s6-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/acknowledgement-missed/s6
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/answered-above-the-high-watermark/s10-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/answered-above-the-high-watermark/s10
  step: '1'
  message: 'answer: expected committed t-0, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/assignment-epoch-ignored/s7-under-the-oracle
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/assignment-epoch-ignored/s7
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/commit-without-ownership/s3-refused
  step: '1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/commit-without-ownership/s3
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/empty-group-lags/l1-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/empty-group-lags/l1
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/fetch-unchecked/s9-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/fetch-unchecked/s9
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/first-epoch-refused/s4-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/first-epoch-refused/s4
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/granted-at-once/s1-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/granted-at-once/s1
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/granted-at-once/s2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/granted-at-once/s2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/granted-at-once/s3-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/granted-at-once/s3
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/granted-at-once/s9-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/granted-at-once/s9
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/high-watermark-ignored/s10-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/high-watermark-ignored/s10
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/kept-partition-renewed/s6-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/kept-partition-renewed/s6
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/leave-keeps-pending/l2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/leave-keeps-pending/l2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/marker-wins/s12-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/marker-wins/s12
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/member-epoch-before-revocation/s3-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/member-epoch-before-revocation/s3
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/missing-epochs-are-zero/s10
  step: '5'
  message: 'state of a: expected epoch 3, unrevoked, owns nothing, gives up t-0@0, got epoch 3, unrevoked, owns nothing, gives up t-0@3'
  reason: The variant has no fencing.
- trace: fencing/slip/newer-epoch-accepted/s3-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/newer-epoch-accepted/s3
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/ownership-ignored/s3-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/ownership-ignored/s3-with-an-older-epoch-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/ownership-ignored/s3-with-an-older-epoch
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/ownership-ignored/s3
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/ownership-ignored/s9-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/ownership-ignored/s9
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/partial-commit/s8-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/partial-commit/s8
  step: '4'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0 t-1; committed: expected t-0 = 10, got t-0 = 10, t-1 = 10'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-is-free/s1-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-is-free/s1
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-is-free/s2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-is-free/s2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-is-free/s3-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-is-free/s3
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-is-free/s9-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-is-free/s9
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-partition-renewed/s5-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-partition-renewed/s5
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-partition-renewed/s6-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-partition-renewed/s6
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-refused/s4-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/pending-refused/s4
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/refusal-bumps/s8-under-the-oracle
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/refusal-bumps/s8
  step: '2'
  message: 'group: expected epoch 5, target of epoch 3, assigning, got epoch 4, target of epoch 3, assigning'
  reason: The variant has no fencing.
- trace: fencing/slip/regrant-forgets-owner/s1-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/regrant-forgets-owner/s1
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/regrant-forgets-owner/s2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/regrant-forgets-owner/s2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/regrant-keeps-epoch/s6-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/regrant-keeps-epoch/s6
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/rejoin-fenced/l5-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/rejoin-fenced/l5
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/removal-without-bump/l6
  step: '1'
  message: 'group: expected epoch 3, target of epoch 3, stable, got epoch 4, target of epoch 3, assigning'
  reason: The variant has no fencing.
- trace: fencing/slip/replaced-member-accepted/s11-under-the-oracle
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/replaced-member-accepted/s11
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/replaced-member-accepted/s3-refused
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/replaced-member-accepted/s3
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/retry-without-listener/s3-refused
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/retry-without-listener/s3
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/retry-without-listener/s4-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/retry-without-listener/s4
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/revoked-at-once/s13-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/revoked-at-once/s13
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/revoked-at-once/s2-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/revoked-at-once/s2
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/timers-not-armed/l6-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/timers-not-armed/l6
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/slip/unknown-member-accepted/s11-under-the-oracle
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/unknown-member-accepted/s11
  step: '2'
  message: 'answer: expected committed t-0, got error UNKNOWN_MEMBER_ID; committed: expected t-0 = 10, got nothing'
  reason: The variant has no fencing.
- trace: fencing/slip/unknown-member-accepted/s3-refused
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/unknown-member-accepted/s3
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/unstable-offset-answered/s9-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/unstable-offset-answered/s9
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/unsubscribed-kept/l1-under-the-oracle
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/slip/unsubscribed-kept/l1
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/stuck-owner-refused-after-an-outdated-heartbeat
  step: '1.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/subscription-replaces-its-topic
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/classic/becomes-a-consumer-member
  step: '1.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/classic/gives-a-partition-up
  step: '2.4'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/classic/join-sync-heartbeat
  step: '3.3'
  message: 'answer: expected error ILLEGAL_GENERATION, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/classic/older-generation
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got committed t-2'
  reason: The variant has no fencing.
- trace: fencing/classic/waits-for-a-partition
  step: '2.2'
  message: 'answer: expected error ILLEGAL_GENERATION, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/all-or-nothing
  step: '1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0 t-1 t-2; committed: expected nothing, got t-0 = 5, t-1 = 5, t-2 = 5'
  reason: The variant has no fencing.
- trace: fencing/commit/epoch-raised-while-in-flight-strict
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/epoch-raised-while-in-flight
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/full-heartbeat-that-owns-nothing-yet
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/late-commit-after-the-new-owners-fetch
  step: '7'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1; committed: expected t-1 = 10, got t-1 = 50'
  reason: The variant has no fencing.
- trace: fencing/commit/late-commit-after-the-new-owners
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/commit/metadata-too-large
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0, refused t-1: OFFSET_METADATA_TOO_LARGE'
  reason: The variant has no fencing.
- trace: fencing/commit/offsets-may-go-back
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/old-request-version
  step: '1.5'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/recreated-topic
  step: '4'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/revocation-epoch-refuses-the-owner
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/revocation-of-another-partition
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/self-zombie
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/commit/stamped-anew-is-accepted
  step: '5.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/commit/stamped-anew-is-refused
  step: '5.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/commit-check/equal-epoch-not-owned-refused-transactional
  step: '1'
  message: 'outcome: expected error ILLEGAL_GENERATION, got accepted for t-9'
  reason: The variant has no fencing.
- trace: fencing/commit-check/equal-epoch-not-owned-refused
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-9'
  reason: The variant has no fencing.
- trace: fencing/commit-check/equal-epoch-one-not-owned-refused
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0 t-9'
  reason: The variant has no fencing.
- trace: fencing/commit-check/newer-epoch-classic
  step: '1'
  message: 'outcome: expected error ILLEGAL_GENERATION, got accepted for t-0'
  reason: The variant has no fencing.
- trace: fencing/commit-check/newer-epoch-transactional-version-5
  step: '1'
  message: 'outcome: expected error ILLEGAL_GENERATION, got accepted for t-0'
  reason: The variant has no fencing.
- trace: fencing/commit-check/newer-epoch-transactional-version-6
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0'
  reason: The variant has no fencing.
- trace: fencing/commit-check/newer-epoch
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-below-assignment-epoch
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-classic-refused
  step: '1'
  message: 'outcome: expected error ILLEGAL_GENERATION, got accepted for t-1'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-not-owned
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-2'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-one-partition-not-owned
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0 t-1 t-2'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-one-partition-refused
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0 t-1'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-pending-below-assignment-epoch
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-1'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-strict
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-transactional-version-5
  step: '1'
  message: 'outcome: expected error ILLEGAL_GENERATION, got accepted for t-1'
  reason: The variant has no fencing.
- trace: fencing/commit-check/older-epoch-transactional-version-6
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-1'
  reason: The variant has no fencing.
- trace: fencing/commit-check/static-away-last-epoch
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0'
  reason: The variant has no fencing.
- trace: fencing/commit-check/static-away-minus-one
  step: '1'
  message: 'outcome: expected error STALE_MEMBER_EPOCH, got accepted for t-0'
  reason: The variant has no fencing.
- trace: fencing/epoch-check/join-of-a-known-member-fenced-before-4-2
  step: '1'
  message: 'outcome: expected error FENCED_MEMBER_EPOCH, got accepted'
  reason: The variant has no fencing.
- trace: fencing/fail-over/older-commit-is-still-accepted
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/fail-over/state-survives
  step: '1.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/fail-over/static-member-that-is-away
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/fail-over/timers-start-again
  step: '3.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/fetch/anyone-may-read-any-partition
  step: '2.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/handover/absent-owned-set-releases-nothing
  step: '5.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/handover/given-up-before-it-was-asked
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/handover/life-of-an-assignment-epoch
  step: '4.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/handover/newcomer-takes-a-share
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-2'
  reason: The variant has no fencing.
- trace: fencing/handover/nothing-lost
  step: '2.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/handover/owner-leaves-in-the-middle-of-its-revocation
  step: '4.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/handover/partial-grant
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-2'
  reason: The variant has no fencing.
- trace: fencing/handover/stale-epoch-of-an-earlier-ownership
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/handover/taken-back-before-it-was-given-up
  step: '5.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/handover/three-members-in-a-row
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/handover/unsubscribed-topic
  step: '1.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/heartbeat/rebalance-timeout-of-a-second-revocation
  step: '4.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/heartbeat/rebalance-timeout-removes
  step: '4.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/heartbeat/removed-member-joins-again
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/heartbeat/session-expires
  step: '3.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/heartbeat/subscription-raises-the-group-epoch
  step: '3.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed u-0'
  reason: The variant has no fencing.
- trace: fencing/held/answer-waits-for-the-high-watermark
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/held/fail-over-loses-what-was-not-replicated
  step: '5.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/held/new-owner-sees-what-was-accepted
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/held/refusal-may-rest-on-what-is-lost
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/held/request-without-records-waits
  step: '2.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/held/requests-are-answered-in-order
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/held/staged-offsets
  step: '1.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got no answer'
  reason: The variant has no fencing.
- trace: fencing/interval/empty-group-does-not-wait
  step: '3.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/interval/target-waits
  step: '5.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/leader-epoch/handed-to-the-new-owner
  step: '4.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/leader-epoch/plain-commit
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/leader-epoch/replaced-by-none
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/leader-epoch/transaction
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0'
  reason: The variant has no fencing.
- trace: fencing/mixed-versions/no-interval-before-4-3
  step: '2'
  message: 'answer: expected epoch 3, no assignment sent, got epoch 2, no assignment sent'
  reason: The variant has no fencing.
- trace: fencing/mixed-versions/strict-all-the-way
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/reconcile/stable-subscription-shrinks-before-4-2
  step: '1'
  message: 'outcome: expected epoch 7 (before: 5), stable, owns t-0@3 u-0@7, got epoch 7 (before: 7), unrevoked, owns u-0@7, gives up t-0@3'
  reason: The variant has no fencing.
- trace: fencing/reconcile/unrevoked-to-unrevoked-bumped
  step: '1'
  message: 'outcome: expected epoch 6 (before: 5), unrevoked, owns nothing, gives up t-0@3, got epoch 5 (before: 5), unrevoked, owns nothing, gives up t-0@3'
  reason: The variant has no fencing.
- trace: fencing/records/write-without-epochs
  step: '1'
  message: 'outcome: expected 0000000000050000000401020000000000000000000000000000007403000000000000000100020000000000000000000000000000007502000000020000, got 0000000000050000000401020000000000000000000000000000007403000000000000000101000903000000030000000502000000000000000000000000000000750200000002010005020000000400'
  reason: The variant has no fencing.
- trace: fencing/regression/acknowledgement-missed-for-a-newer-target
  step: '3.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/answer-on-another-leaders-watermark
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got no answer'
  reason: The variant has no fencing.
- trace: fencing/regression/classic-group-upgraded-then-compacted
  step: '1'
  message: 'outcome: expected epoch 2, target of epoch 2, stable; a: epoch 2, stable, owns t-0@2; committed nothing; staged nothing, got error UNKNOWN_SERVER_ERROR'
  reason: The variant has no fencing.
- trace: fencing/regression/classic-member-told-of-a-stale-epoch
  step: '1'
  message: 'answer: expected error ILLEGAL_GENERATION, got committed t-0; committed: expected nothing, got t-0 = 5'
  reason: The variant has no fencing.
- trace: fencing/regression/classic-records-compacted-otherwise
  step: '1'
  message: 'outcome: expected not reported; committed nothing; staged nothing, got error UNKNOWN_SERVER_ERROR'
  reason: The variant has no fencing.
- trace: fencing/regression/classic-records-in-the-offsets-log
  step: '1'
  message: 'outcome: expected not reported; committed nothing; staged nothing, got error UNKNOWN_SERVER_ERROR'
  reason: The variant has no fencing.
- trace: fencing/regression/empty-group-ahead-of-its-target
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/empty-group-left-behind-before-4-4
  step: '1'
  message: 'group: expected epoch 3, target of epoch 2, empty, got epoch 3, target of epoch 3, empty'
  reason: The variant has no fencing.
- trace: fencing/regression/fenced-again-before-4-2
  step: '2'
  message: 'answer: expected error FENCED_MEMBER_EPOCH, got epoch 4, assigned t-0 t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/fenced-member-joins-again
  step: '10.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/instance-replaced-while-others-reconcile
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/leader-epoch-lost-on-reload
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/load-of-a-simple-group-that-became-a-consumer-group
  step: '4.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/load-of-tombstones
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/newcomer-with-a-delayed-target
  step: '3.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/next-transaction-after-a-marker
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/old-owned-list-between-short-heartbeats
  step: '6.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/one-producer-two-partitions
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/oversized-metadata-leaves-nothing-pending
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/pending-partition-given-back
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/slow-handler-commits-with-the-newest-epoch
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/slow-handler-overwrites
  step: '5.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/staged-offset-newer-than-a-plain-commit
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/staged-offset-older-than-a-plain-commit
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/stale-claim-of-an-owned-partition
  step: '4.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/static-leave-during-revocation
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/strict-epoch-refuses-the-owner
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/regression/target-handed-out-at-once
  step: '2.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/regression/target-of-an-unsubscribed-topic
  step: '1.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/away-keeps-its-partitions-from-others
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/classic-predecessor-is-replaced
  step: '1.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/comes-back-with-another-subscription
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed u-0'
  reason: The variant has no fencing.
- trace: fencing/static/commit-does-not-look-at-the-instance
  step: '1.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/leaves-for-a-while-and-comes-back
  step: '2.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/leaves-for-good
  step: '3.3'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/own-lost-join-is-refused
  step: '5.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/rejoin-opens-its-partitions-to-every-epoch
  step: '1.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/return-revives-a-stale-commit
  step: '11'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/static/static-member-repeats-its-join
  step: '3'
  message: 'answer: expected epoch 2, assigned t-0, got error UNRELEASED_INSTANCE_ID'
  reason: The variant has no fencing.
- trace: fencing/static/target-moves-while-away
  step: '3.1'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-2'
  reason: The variant has no fencing.
- trace: fencing/static/timer-of-a-member-that-moved-on
  step: '1.2'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-1'
  reason: The variant has no fencing.
- trace: fencing/transaction/abort-marker
  step: '3.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0'
  reason: The variant has no fencing.
- trace: fencing/transaction/commit-marker
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0'
  reason: The variant has no fencing.
- trace: fencing/transaction/epoch-raised-while-in-flight
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0'
  reason: The variant has no fencing.
- trace: fencing/transaction/errors-of-version-5
  step: '4'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-1; staged: expected nothing, got P: t-1 = 50'
  reason: The variant has no fencing.
- trace: fencing/transaction/errors-of-version-6
  step: '4'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got staged t-1; staged: expected nothing, got P: t-1 = 50'
  reason: The variant has no fencing.
- trace: fencing/transaction/marker-after-the-new-owners-commit
  step: '5.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-1'
  reason: The variant has no fencing.
- trace: fencing/transaction/metadata-too-large
  step: '1.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0, refused t-1: OFFSET_METADATA_TOO_LARGE'
  reason: The variant has no fencing.
- trace: fencing/transaction/not-fenced-again-by-its-marker
  step: '4.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-1'
  reason: The variant has no fencing.
- trace: fencing/transaction/staged-twice
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0'
  reason: The variant has no fencing.
- trace: fencing/transaction/two-producers
  step: '2.1'
  message: 'answer: expected error ILLEGAL_GENERATION, got staged t-0'
  reason: The variant has no fencing.
- trace: fencing/twice/partition-moves
  step: '12'
  message: 'answer: expected error STALE_MEMBER_EPOCH, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/anonymous-commit
  step: '3'
  message: 'answer: expected committed t-0, got error UNKNOWN_MEMBER_ID'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/commit-refused-while-preparing
  step: '7'
  message: 'answer: expected error REBALANCE_IN_PROGRESS, got committed t-0'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/commit-while-completing
  step: '8'
  message: 'answer: expected committed t-0, got error REBALANCE_IN_PROGRESS'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/generation-not-checked
  step: '9'
  message: 'answer: expected committed t-0, got error ILLEGAL_GENERATION'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/instance-not-checked
  step: '4'
  message: 'answer: expected committed t-0, got error FENCED_INSTANCE_ID'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/marker-wins
  step: '9'
  message: 'answer: expected t-0 = 12, got t-0 = 11'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/member-not-checked
  step: '7'
  message: 'answer: expected committed t-0, got error UNKNOWN_MEMBER_ID'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/transaction-not-checked
  step: '9'
  message: 'answer: expected staged t-0, got error ILLEGAL_GENERATION'
  reason: The variant has no fencing.
- trace: fencing/classic-group/model/mutant/unstable-offset-answered
  step: '11'
  message: 'answer: expected t-0 = none, got no offsets, refused t-0: UNSTABLE_OFFSET_COMMIT'
  reason: The variant has no fencing.
- trace: fencing/upgrade/handover
  step: '7'
  message: 'answer: expected error ILLEGAL_GENERATION, got committed t-1'
  reason: The variant has no fencing.
- pinned:
    count: 814
    subjects_shown: true
    compared:
    - fencing/*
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
      5ca06015 5cd90139 5d49b5ef 5d5507c6 5deca9a5 5dff52fc 5e546cf6 5e65c0de 5e800256 5e956949 5eeb676e 5f9f3229 5fb0463d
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
