# The release pass, which `.ci/run --tag` runs. It must fit into two hours on two cores.
#
# A key is the full name of an entry or an item of suites.yaml. Its value, if it has one, replaces "$@" in that script.
# The items that take $SEED run first. Otherwise they run in this order, which puts the long ones early.
# Each comment estimates the entry's seconds while another item runs beside it. Keep their sum below 13,000.

models/story-laws: --count 30                  # 950
models/pinned-hunts:                           # 770
seeds/questions-fresh: --count 50              # 500
seeds/agreement-fresh: --count 80              # 900
seeds/kafka-paths-fresh:                       # 500
models/cause-laws: --count 3                   # 400
models/release-laws:                           # 220
models/mutant-causes:                          # 400
models/release-hunts:                          # 220
targets/own-release/4.4.0:                     # 320
targets/own-release/4.2.1:                     # 330
models/slow-tests:                             # 520
sweeps/all-proofs:                             # 20

models/recipe:                                 # 1250
models/recipe-settings:                        # 240
release/installed:                             # 820
figures/strength:                              # 710
release/older-released:                        # 930
release/oldest-rust:                           # 160
release/archive:                               # 30
# The latest release has itself passed against the older ones.
release/semver-checks: '"${releases[-1]}"'     # 150
sweeps/all-pages:                              # 270
models/planted-bugs:                           # 260
models/check-all:                              # 200
models/hunts:                                  # 200
demos/kips:                                    # 160
models/twins:                                  # 130
models/searched-route:                         # 140
targets/named-bugs:                            # 130
targets/all-stock-kafka/4.4.0:                 # 130
models/named-targets:                          # 90
sweeps/all-engines:                            # 90
models/starters:                               # 50
models/goals:                                  # 30
models/claims:                                 # 20
sweeps/all-lists:                              # 20
