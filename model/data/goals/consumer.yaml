contained:
  consumer/clean-elections/strict/7-a-clean-election: consumer/clean-elections/strict/7-a-follower-truncates
  consumer/committed-without-epoch/kip-320/1-an-offset-is-looked-for: consumer/committed-without-epoch/kip-320/2-the-position-is-reset
  consumer/committed-without-epoch/kip-320/2-the-earliest-offset: consumer/committed-without-epoch/kip-320/2-the-position-is-reset
  consumer/committed-without-epoch/kip-320/4-a-fetch-above-the-logs-end: consumer/committed-without-epoch/kip-320/2-the-position-is-reset
  consumer/committed-without-epoch/kip-320/4-out-of-range: consumer/committed-without-epoch/kip-320/2-the-position-is-reset
  consumer/late-hearing/strict/4-the-requests-epoch-is-newer: consumer/late-hearing/strict/3-an-error-asked-again
  consumer/look-up-then-seek/find-offsets/7e-the-application-looks-an-offset-up: consumer/look-up-then-seek/find-offsets/7e-an-offset-is-looked-up
  consumer/lost-suffix-no-policy/strict/3-the-end-is-below-the-position: consumer/lost-suffix-no-policy/strict/2-the-application-seeks-to-an-offset
  consumer/marker-and-clean-elections/strict/9-a-marker: consumer/marker-and-clean-elections/strict/9-a-marker-or-an-aborted-record-is-passed-over
  consumer/marker-and-clean-elections/strict/9-a-record-of-a-transaction: consumer/marker-and-clean-elections/strict/9-a-marker-or-an-aborted-record-is-passed-over
  consumer/replaced-record-no-policy/strict/3-another-epoch-was-answered: consumer/replaced-record-no-policy/strict/2-the-application-seeks-to-an-edge
  consumer/replaced-record/strict/4-the-requests-epoch-is-older: consumer/replaced-record/strict/4-an-error-that-asks-for-metadata
  consumer/seek-to-offset/leader-detects/7a-a-larger-epoch-starts-below-the-offset: consumer/seek-to-offset/leader-detects/7a-the-leader-tells-of-a-truncation
  consumer/topic-created-anew/strict/8-the-positions-topic-is-no-more: consumer/topic-created-anew/strict/8-metadata-of-another-topic-is-accepted
  consumer/topic-created-anew/strict/8-the-topic-is-created-anew: consumer/topic-created-anew/strict/8-a-fetch-for-another-topic
