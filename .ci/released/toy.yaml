rows:
- configuration: toy/polite/one-ask
  unique: 35
  generated: 57
  fails: {}
- configuration: toy/careless/one-ask
  unique: 58
  generated: 91
  fails:
    T1: 6
    T2: 4
- configuration: toy/polite/lossy
  unique: 68
  generated: 129
  fails:
    L1: 5
- configuration: toy/polite/three-asks
  unique: 355
  generated: 785
  fails: {}
- configuration: toy/careless/walks
  simulated:
    seed: 7
    number: 20
    steps: 12
  unique: 111
  generated: 260
  fails:
    T1: 6
    T2: 4
  vacuous:
  - L1
