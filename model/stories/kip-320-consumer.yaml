# The example of KIP-320's discussion thread. C appends one more record than there, so that offset 3 is in range.
title: A consumer reads past a record that an unclean election has replaced
configuration: consumer/2.2
set: {start.ends: 1, start.read: 1}
steps:
- elect: [B, unclean]
- append: B
- follow: C        # C copies offset 1.
- append: B        # The consumer reads offset 2, which C lacks.
- hold: consumer
- elect: [C, unclean]
- append: C        # This record takes offset 2.
- append: C
- follow: B
- release: consumer    # With the fix, the consumer resumes at offset 2.
- hold: consumer
- elect: [A, unclean]
- append: A        # With the fix, the consumer resumes at offset 1.
expect:
  truncation-reported: fails because KAFKA-7747
  no-record-skipped: fails because KAFKA-7747
