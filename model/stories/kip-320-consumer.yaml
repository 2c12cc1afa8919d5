# The example of KIP-320's discussion thread, up to its second election. C then appends one more record.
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
expect:
  truncation-reported: fails because KAFKA-7747
  no-record-skipped: fails because KAFKA-7747
