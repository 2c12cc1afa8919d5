# The release pass, which `.ci/run --tag` runs. It must fit into two hours on two cores.
#
# A key is the full name of an entry or an item of suites.yaml. Its value, if it has one, replaces "$@" in that script.
# The items that take $SEED run first. Otherwise they run in this order, which puts the long ones early.
# Each comment estimates the entry's seconds while another item runs beside it. Keep their sum below 13,000.

models/story-laws: --count 30                  # 800
models/pinned-hunts:                           # 690
seeds/questions-fresh: --count 50              # 160
seeds/agreement-fresh: --count 80              # 350
seeds/kafka-paths-fresh:                       # 600
models/cause-laws: --count 3                   # 620
models/release-laws:                           # 250
models/mutant-causes:                          # 350
models/release-hunts:                          # 250
targets/own-release/4.4.0:                     # 110
targets/own-release/4.2.1:                     # 110
models/slow-tests:                             # 580
sweeps/all-proofs:                             # 20

models/recipe:                                 # 2470
models/recipe-settings:                        # 150
release/installed:                             # 700
figures/strength:                              # 1070
release/older-released:                        # 780
release/archive:                               # 60
sweeps/all-pages:                              # 120
models/planted-bugs:                           # 260
models/check-all:                              # 170
models/hunts:                                  # 160
demos/kips:                                    # 170
models/twins:                                  # 130
models/searched-route:                         # 220
targets/named-bugs:                            # 130
targets/all-stock-kafka/4.4.0:                 # 130
models/named-targets:                          # 70
sweeps/all-engines:                            # 90
models/starters:                               # 40
models/goals:                                  # 20
models/claims:                                 # 20
sweeps/all-lists:                              # 20
