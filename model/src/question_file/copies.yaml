# The rules that a version printed as a design's own, and that the design no longer has. `copies.rs` describes the keys.
# The gate `released` fails if an entry is missing.

# These mutants only resemble their tickets, and belong to no release any more.
- {printed_until: 0.1.3, model: replication, before: 2.1.0, rule: [kafka_7152, present]}
- {printed_until: 0.1.3, model: replication, from: 3.5.1, before: 3.7.0, rule: [kafka_15510, present]}
- {printed_until: 0.1.3, model: compaction, before: 0.11.0.1, rule: [kafka_5490, present]}
- {printed_until: 0.1.3, model: compaction, from: 0.11.0.1, before: 2.2.1, rule: [kafka_8335, present]}
- {printed_until: 0.1.3, model: consumer, from: 2.3.0, before: 2.5.1, rule: [kafka_9724, present]}
- {printed_until: 0.1.3, model: consumer, from: 2.3.0, before: 2.6.0, rule: [kafka_10113, present]}

# These releases do not have the bug.
- {printed_until: 0.1.3, model: replication, before: 0.8.2, rule: [kafka_15583, present]}
- {printed_until: 0.1.3, model: replication, from: 2.0.1, before: 2.1.1, rule: [moved_epoch, lost]}
- {printed_until: 0.1.3, model: compaction, from: 0.11.0.1, before: 2.0.0, rule: [kafka_7385, present]}
- {printed_until: 0.1.1, model: controller, from: 3.6.0, before: 3.8.0, rule: [kafka_19975, present]}
- {printed_until: 0.1.1, model: fencing, from: 4.2.2, before: 4.3.0, rule: [kafka_20634, present]}

# These rules can lose records that Kafka keeps.
- {printed_until: 0.2.0, model: controller, variants: [fixed], rule: [added_leaves_elr, "true"]}
- {printed_until: 0.2.0, model: controller, variants: [fixed], rule: [clearing_keeps_one_eligible, "true"]}
- {printed_until: 0.2.0, model: controller, variants: [fixed], rule: [disk_failure_delays_unfencing, "true"]}
- {printed_until: 0.2.0, model: controller, variants: [fixed], rule: [minimum_raises_epoch, "true"]}
- {printed_until: 0.2.0, model: controller, variants: [fixed], rule: [offline_replica_is_ineligible, "true"]}
- {printed_until: 0.2.0, model: controller, variants: [fixed], rule: [reassigns_from_original, "true"]}
- {printed_until: 0.2.0, model: controller, variants: [fixed], rule: [recreated_replica_leaves_elr, "true"]}
