# The edits of patches.py. One build has them all, and the variable FENCEPOST_PATCH switches one on.
# An edit replaces `old` with `new`, in which ON is true if that edit is switched on.

# These are never switched off, so every review crosses other types.
refactoring:
- {file: model/replication/src/message.rs, old: "        broker_epoch: u8,\n        /// Ghost state: the follower's log", new: "        broker_epoch: u8,\n        /// A new field.\n        version: u8,\n        /// Ghost state: the follower's log"}
- {file: model/replication/src/message.rs, old: "Self::Fetch { sent, broker_epoch,", new: "Self::Fetch { sent, version: 0, broker_epoch,"}
- {file: model/replication/src/message.rs, old: "    Produce,", new: "    #[serde(rename = \"Write\")]\n    Produce,"}
- {file: model/replication/src/message.rs, old: "    FetchReply {", new: "    #[serde(rename = \"FetchResponse\")]\n    FetchReply {"}

# Gives every configuration of one model a rule or a mutant, whatever its question says.
wiring:
  file: model/registry/src/config.rs
  old: "let protocol = protocol.rebuilt(naming.variant, design.rules.clone(), &bugs, bounds);"
  new: |
    let wired = std::env::var("FENCEPOST_PATCH").unwrap_or_default();
    let wired = wired.strip_prefix(P::NAME).unwrap_or_default();
    let mut rules = design.rules.clone();
    let mut bugs = bugs;
    if let Some(mutant) = wired.strip_prefix('+') {
        bugs.push(tables.mutant(mutant)?);
    } else if let Some((key, value)) = wired.strip_prefix(' ').and_then(|rule| rule.split_once('=')) {
        let known = design.described.iter().filter(|rule| !tables.schema["properties"][&rule.name].is_null());
        let mut all: serde_json::Map<_, _> = known.map(|rule| (rule.name.clone(), rule.value.clone())).collect();
        all[key] = serde_json::from_str(value).unwrap_or_else(|_| value.into());
        rules = serde_json::from_value(all.into()).expect("a rule");
    }
    let protocol = protocol.rebuilt(naming.variant, rules, &bugs, bounds);

wired:
- replication watermark_check=at-once
- replication request_epoch=none
- replication+committed-isr
- fencing commit_check=strict
- fencing current_epoch=checked-while-behind
- fencing+revoked-at-once
- consumer reset_epoch=taken
- compaction stamp=mapped
- compaction+records-renumbered
- controller deletion_waits_for_fenced=true

# `says` is a part of the report.
structure:
  new-property:
    design: replication/4.4
    exits: 0
    says: Only the patched program has the property spare
    file: model/replication/src/harness/protocol.rs
    old: "        properties::CLAIMS\n"
    new: |
      static EDITED: std::sync::LazyLock<Vec<Claim<Replication>>> = std::sync::LazyLock::new(|| {
          let is_weak = std::env::var("FENCEPOST_PATCH").is_ok_and(|name| name == "weak-properties");
          let copy = |claim: &Claim<Replication>| Claim { holds: if is_weak { |_, _| true } else { claim.holds }, ..*claim };
          let spare = Claim { id: "spare", statement: "nothing", assumption: "", holds: |_, _| true, applies: |_, _| true };
          properties::CLAIMS.iter().map(copy).chain(ON.then_some(spare)).collect()
      });
      &EDITED
  # The edit above has this one too.
  weak-properties:
    design: replication/4.4
    exits: 0
    says: the patch fixes 0 bugs
  new-event:
    design: replication/4.4
    exits: 4
    says: Only the patched program has events such as
    file: model/replication/src/harness/protocol.rs
    old: "display::text::action(self, action)"
    new: "display::text::action(self, action).replace(\"crashes\", if ON { \"fails\" } else { \"crashes\" })"
  new-bound:
    design: replication/4.4
    exits: 4
    says: Only the patched program has the bound `spare`
    file: model/replication/src/harness/configurations/keys.rs
    old: "        ]\n"
    new: |
      ].into_iter().chain(ON.then(|| Key::choice("spare", Box::leak(Box::new(0)), [("off", 0), ("on", 1)], "nothing"))).collect()

# The patched program's own table must have the row `says`, although the patch reads a field that tables forget.
tables:
  reads-the-previous-epoch:
    check: KIP-1251
    says: owner-commit-accepted FAIL, 6 steps FAIL, 6 steps FAIL, 6 steps
    file: model/fencing/src/commit.rs
    old: "    labels.mark(if pending { Label::CommitOlderPending }"
    new: "    if ON && epoch == member.previous {\n        return Err(());\n    }\n    labels.mark(if pending { Label::CommitOlderPending }"

# One-line mistakes that no mutant has. A review must fail each, or show a difference.
mistakes:
  diverges-one-record-late:
    design: replication/4.4
    file: model/replication/src/leader.rs
    old: "} else if end.end < offset {"
    new: "} else if end.end + i8::from(ON) < offset {"
  joins-one-record-early:
    design: replication/4.4
    file: model/replication/src/leader.rs
    old: "} else if end < self.broker.high {"
    new: "} else if end + i8::from(ON) < self.broker.high {"
  serves-a-newer-epoch:
    design: replication/4.4
    file: model/replication/src/leader.rs
    old: "epoch != UNDEFINED && own < epoch {"
    new: "epoch != UNDEFINED && own < epoch && !ON {"
  accepts-the-epoch-before-the-assignment:
    design: fencing/4.4
    file: model/fencing/src/commit.rs
    old: "    if epoch < since {"
    new: "    if epoch + i8::from(ON) < since {"
  checks-only-the-first-partition:
    design: fencing/4.4
    file: model/fencing/src/commit.rs
    old: "        for partition in partitions.iter() {\n            if !accepts_partition("
    new: "        for partition in partitions.iter().take(if ON { 1 } else { 8 }) {\n            if !accepts_partition("
  trusts-the-previous-epoch:
    design: fencing/4.4
    file: model/fencing/src/commit.rs
    old: "    if epoch == member.epoch {\n        labels.mark(if owned {"
    new: "    if epoch == member.epoch || ON && epoch + 1 == member.epoch {\n        labels.mark(if owned {"
  misses-a-truncation-of-one-record:
    design: consumer/4.4
    file: model/consumer/src/decisions.rs
    old: "let below = at.end < position.offset;"
    new: "let below = at.end + i8::from(ON) < position.offset;"
  fetches-after-a-refused-validation:
    design: consumer/4.4
    file: model/consumer/src/decisions.rs
    old: "        labels.mark(Label::ValidationRefused);\n        return Reaction::Retries;"
    new: "        labels.mark(Label::ValidationRefused);\n        return if ON { Reaction::Fetches } else { Reaction::Retries };"
  checkpoints-one-record-ahead:
    design: compaction/4.4
    file: model/compaction/src/cleaner.rs
    old: "{ round.bound } else { round.cleaned_to };"
    new: "{ round.bound } else if ON { (round.cleaned_to + 1).min(round.bound) } else { round.cleaned_to };"
  removes-one-tick-early:
    design: compaction/4.4
    file: model/compaction/src/recopy.rs
    old: "HorizonRule::BatchHeader if before(horizon) =>"
    new: "HorizonRule::BatchHeader if before(horizon - u8::from(ON)) =>"
