title: A replica that lost its disk is not elected
configuration: replication/4.4
set: {start.isr: A}
steps:
- hold: [A, controller]      # A's proposal to add B to the ISR is late.
- produce: A
- crash: B
- hold: [A, B]
- start: {broker: B, keep: 0}
- release: [A, controller]
- crash: A
- elect: B
expect:
  impossible: 8
