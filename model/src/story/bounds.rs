//! The bounds in which a story's events can happen.
//!
//! An event's budget is the number of times that the story names it. A routine step gets the model's maximum if the story
//! can cause it at all. Some delays are steps of their own only if the story mentions them, or if they are cheap and
//! the timing is `any`. The search reports any step that a budget blocks, so a mistake here never gives a pass.

use fencepost_engine::keys::text;
use fencepost_registry::config::ResolvedConfig;

use super::Timing;
use super::syntax::{Hold, Kind, Pattern, Step};

const BROKERS: [&str; 4] = ["A", "B", "C", "D"];
const MEMBERS: [&str; 3] = ["a", "b", "c"];
/// The last leader epoch of the replication model. No budget of its controller is larger.
const EPOCHS: usize = 6;
/// The most request timeouts of a broker, and the most times that a consumer's broker catches up.
const PER_BROKER: usize = 7;
/// The most metadata responses, back-offs and offset fetches of a client.
const PER_CLIENT: usize = 15;
const ROLLS: usize = 16;

/// `None` leaves the configuration's value.
type Bound = Option<(String, String)>;

fn set_if(is_needed: bool, key: &str, value: &(impl ToString + ?Sized)) -> Bound {
    is_needed.then(|| (key.to_owned(), value.to_string()))
}

fn flag(key: &str, is_needed: bool) -> Bound {
    set_if(is_needed, key, "true")
}

fn those(key: &str, names: &[&str], is_needed: impl Fn(&str) -> bool) -> Bound {
    let chosen: Vec<_> = names.iter().copied().filter(|name| is_needed(name)).collect();
    set_if(!chosen.is_empty(), key, &chosen.join(","))
}

fn each(key: &str, brokers: &[&str], count: impl Fn(&str) -> usize) -> Bound {
    set_if(true, key, &format!("{:?}", brokers.iter().map(|broker| count(broker)).collect::<Vec<_>>()))
}

#[derive(Clone, Copy)]
pub(super) struct Needs<'a> {
    pub(super) steps: &'a [Step],
    /// The configuration without the user's bounds, which are `given`.
    pub(super) base: &'a ResolvedConfig,
    pub(super) given: &'a [(String, String)],
    pub(super) timing: Timing,
    /// A word that counts as mentioned by a further hold.
    pub(super) held: Option<&'a str>,
}

impl Needs<'_> {
    pub(super) fn derived(&self) -> Vec<(String, String)> {
        let all = match self.base.protocol {
            "replication" => self.replication(),
            "consumer" => self.consumer(),
            "compaction" => self.compaction(),
            "fencing" => self.fencing(),
            other => unreachable!("{other} has no verbs"),
        };
        all.into_iter().flatten().collect()
    }

    /// The derived bounds, and then the user's.
    pub(super) fn with_given(&self) -> Vec<(String, String)> {
        [&self.derived(), self.given].concat()
    }

    /// A flag that only records history, and the property that needs it. A long story may have no room for it.
    pub(super) fn observer(&self) -> Option<(&'static str, &'static str)> {
        let commits = self.base.protocol == "fencing" && self.all("commit txn_commit") > 0;
        commits.then_some(("grip", "held-partition-commit-accepted"))
    }

    /// True if the model needs the cheap delay that the bound `key` adds, and that these words name.
    fn delays(&self, key: &str, words: &str) -> bool {
        self.mentions(words) || self.timing == Timing::Any && !self.is_given(key)
    }

    fn events(&self) -> impl Iterator<Item = &Pattern> {
        self.steps.iter().filter_map(Step::event)
    }

    /// The events with one of these verbs and all of these arguments.
    fn count(&self, verbs: &str, arguments: &[&str]) -> usize {
        let with_verb = self.events().filter(|event| verbs.split(' ').any(|verb| verb == event.verb));
        with_verb.filter(|event| arguments.iter().all(|word| event.arguments.contains(word))).count()
    }

    fn all(&self, verbs: &str) -> usize {
        self.count(verbs, &[])
    }

    /// The most such events that one of the nodes has.
    fn most(&self, verb: &str, nodes: &[&str], arguments: &[&str]) -> usize {
        nodes.iter().map(|node| self.count(verb, &[arguments, &[*node]].concat())).max().unwrap_or(0)
    }

    /// True if an event or a hold has one of these words, as its verb or as an argument.
    pub(super) fn mentions(&self, words: &str) -> bool {
        let has = |step: &Step, word: &str| match &step.kind {
            Kind::Event(one) | Kind::Hold(Hold::Steps(one)) => one.verb == word || one.arguments.contains(&word),
            Kind::Hold(Hold::Node(node)) => *node == word,
            Kind::Hold(Hold::Link(ends)) => ends.contains(&word),
            Kind::Release(_) | Kind::Settle => false,
        };
        words.split(' ').any(|word| self.held == Some(word) || self.steps.iter().any(|step| has(step, word)))
    }

    /// How many of the names are needed for the last one that a step or one of the user's bounds mentions.
    fn reach(&self, names: &[&str]) -> usize {
        let is_given =
            |name| self.given.iter().any(|(_, value)| value.split(['[', ',', ' ', ']']).any(|word| word == name));
        names.iter().rposition(|name| self.mentions(name) || is_given(*name)).map_or(0, |last| last + 1)
    }

    /// The user's value of a key, or else the configuration's.
    fn value(&self, name: &str) -> String {
        let key = self.base.bounds.iter().find(|key| key.name == name).expect("the model has this key");
        let given = self.given.iter().rfind(|(name, _)| key.is_named(name));
        given.map_or_else(|| text(&key.value), |(name, value)| key.translated(name, value))
    }

    fn is_given(&self, name: &str) -> bool {
        self.base.bounds.iter().any(|key| key.name == name && self.given.iter().any(|(given, _)| key.is_named(given)))
    }

    fn at_least(&self, key: &str, count: usize) -> Bound {
        set_if(self.value(key).parse().is_ok_and(|value: usize| value < count), key, &count)
    }

    fn brokers(&self) -> &'static [&'static str] {
        &BROKERS[..self.reach(&BROKERS).max(self.value("brokers").parse().unwrap_or(0)).min(BROKERS.len())]
    }

    fn replication(&self) -> Vec<Bound> {
        let (brokers, starts) = (self.brokers(), self.all("start"));
        let capped = |key, count: usize| self.at_least(key, count.min(EPOCHS));
        let doing = |key, verbs| those(key, brokers, |one| self.count(verbs, &[one]) > 0);
        let starting_without =
            |key, word| those(key, brokers, |one| self.count("start", &[one]) > self.count("start", &[one, word]));
        let lossy = starting_without("lossy", "all");
        vec![
            self.at_least("brokers", brokers.len()),
            set_if(self.base.bound("brokers") != Some(brokers.len().into()), "start.isr", &brokers.join(",")),
            each("writes", brokers, |one| self.count("produce", &[one]) + self.count("produce", &[one, "2"])),
            those("pairs", brokers, |one| self.count("produce", &[one, "2"]) > 0),
            self.at_least("offsets", 8),
            self.at_least("epochs", EPOCHS),
            flag("counts_epochs", starts > 0),
            capped("chosen", self.count("elect", &["clean"])),
            capped("unclean", self.count("elect", &["unclean"])),
            capped("fences", EPOCHS * self.all("crash stop fence")),
            doing("fenced", "crash stop fence"),
            capped("unfences", EPOCHS * self.all("start unfence")),
            self.at_least("shutdowns", self.all("shut_down")),
            each("crashes", brokers, |one| self.count("crash stop restart", &[one])),
            doing("stops", "stop"),
            flag(
                "clean_starts",
                brokers.iter().any(|one| self.count("stop", &[one]) * self.count("start", &[one]) > 0),
            ),
            doing("unnoticed", "restart"),
            set_if(self.mentions("crash stop restart"), "restarts", &(starts > 0)),
            // Only a stated value brings back the loss that the feature prevents, and a story must not depend on that.
            set_if(
                lossy.is_some()
                    && self.value("min_isr") != "1"
                    && self.value("elr") == "false"
                    && !self.is_given("elr"),
                "elr",
                "false",
            ),
            lossy,
            starting_without("damages", "intact"),
            each("fails", brokers, |_| if self.all("start restart fail") > 0 { PER_BROKER } else { 0 }),
            self.at_least("shrinks", self.most("shrink_isr", brokers, &[])),
            flag("expires", true),
            // Only a restart reads the checkpoint.
            flag("checkpoints", self.mentions("checkpoint start restart")),
            flag("idle_checkpoints", self.all("checkpoint") > 0),
            doing("moves", "alter_log_dirs"),
            self.at_least("outages", self.all("disk_offline")),
            flag("split_fetches", self.mentions("finish_fetch")),
            self.at_least("resends", self.most("resend", brokers, &[])),
            flag("settles", true),
        ]
    }

    fn consumer(&self) -> Vec<Bound> {
        let brokers = self.brokers();
        let first = self.events().find(|event| event.verb == "elect");
        let has_isr = first.is_some_and(|first| first.arguments.contains(&"clean")) || self.mentions("high_watermark");
        let target = |seek: &Pattern| match seek.arguments[..] {
            [to, "none"] if to.parse::<u8>().is_ok() => format!("offset-{to}"),
            [to, epoch] if to.parse::<u8>().is_ok() => format!("offset-{to}-epoch-{epoch}"),
            _ => seek.arguments[0].to_owned(),
        };
        let targets: Vec<_> = self.events().filter(|event| event.verb == "seek").map(target).collect();
        vec![
            self.at_least("brokers", brokers.len()),
            set_if(has_isr, "start.alone", "false"),
            self.at_least("start.high", if has_isr { self.value("start.read").parse().unwrap_or(0) } else { 0 }),
            self.at_least("clean", self.count("elect", &["clean"])),
            self.at_least("unclean", self.count("elect", &["unclean"])),
            flag("late_hearing", self.delays("late_hearing", "lead")),
            // With `targets` of their own, users get the start that those select outside a story.
            set_if(targets.iter().any(|to| to == "end") && !self.is_given("targets"), "start.at_end", "false"),
            each("follows", brokers, |_| PER_BROKER),
            those("uncounted", &["follows", "metadata", "elapses"], |key| !self.is_given(key)),
            each("appends", brokers, |one| self.count("append", &[one])),
            self.at_least("offsets", 8),
            self.at_least("recreations", self.all("recreate")),
            self.at_least("transactions", self.count("append", &["transactional"])),
            self.at_least("metadata", PER_CLIENT),
            self.at_least("stale", self.all("metadata")),
            self.at_least("elapses", PER_CLIENT),
            self.at_least("fails", self.all("fail")),
            self.at_least("seeks", targets.len()),
            set_if(!targets.is_empty(), "targets", &targets.join(",")),
            self.at_least("commits", self.all("commit")),
            self.at_least("restarts", self.all("restart")),
        ]
    }

    fn compaction(&self) -> Vec<Bound> {
        let offsets = self.all("append end_transaction") + 2 * self.all("append_batch");
        let keys = self.reach(&["k", "l", "m"]).max(if self.mentions("append_batch") { 2 } else { 1 });
        let producers = self.reach(&["p", "q"]);
        let has_follower = self.mentions("B fetch") || self.value("replicas") == "2";
        let losses = self.events().filter(|event| event.verb == "crash" && event.arguments[2] != "none").count();
        let (crashes, cuts) = (self.all("crash") > losses, self.all("truncate") + losses);
        let in_steps = self.delays("grain", "build_map clean_group finish_round abort_round");
        let isolation = if producers > 0 { "read_committed" } else { "read_uncommitted" };
        let clock = |broker| 1 + self.count("tick", &[broker]);
        let log_end = self.events().fold(0, |end, event| match (event.verb, event.arguments.last()) {
            ("append" | "end_transaction", _) => end + 1,
            ("append_batch", _) => end + 2,
            ("truncate" | "crash", Some(to)) => to.parse().unwrap_or(end),
            _ => end,
        });
        vec![
            set_if(true, "offsets", &offsets),
            self.at_least("keys", keys),
            self.at_least("deletable", keys),
            self.at_least("producers", producers),
            flag("pairs", self.mentions("append_batch")),
            flag("unkeyed", self.count("append", &["none"]) > 0),
            flag("client_horizons", self.mentions("expired_tombstone")),
            self.at_least("rolls", ROLLS),
            flag("lagging", self.delays("lagging", "high_watermark")),
            set_if(true, "clock", &clock("A").max(clock("B"))),
            set_if(true, "idle_at", &format!("{:?}", [log_end, clock("A"), clock("B"), cuts])),
            self.at_least("other", self.all("append_other")),
            set_if(self.mentions("append_other"), "other_writes", &self.all("append_other")),
            set_if(in_steps, "grain", "steps"),
            flag("round_events", in_steps && self.mentions("truncate delete_records cleanup_policy")),
            flag("aborts", self.mentions("abort_round")),
            flag("crashes", crashes),
            flag("replays", crashes),
            flag("snapshots", self.mentions("crash truncate") && !has_follower),
            self.at_least("truncations", if self.mentions("truncate") { cuts } else { 0 }),
            self.at_least("losses", if losses > 0 { cuts } else { 0 }),
            self.at_least("policies", self.count("alter", &["cleanup_policy"])),
            self.at_least("forgets", self.all("lose_checkpoint")),
            set_if(self.mentions("expire_producers") && self.value("expiry") == "none", "expiry", "1"),
            flag("deletes", self.mentions("delete_segments")),
            flag("deletes_records", self.mentions("delete_records")),
            set_if(self.mentions("read consumer") && self.value("reader") == "none", "reader", isolation),
            self.at_least("replicas", 1 + usize::from(has_follower)),
            flag("follower_cleans", self.count("tick roll clean build_map clean_group finish_round", &["B"]) > 0),
            flag("elects", self.mentions("elect")),
            flag("watch", true),
        ]
    }

    fn fencing(&self) -> Vec<Bound> {
        let starts_outside = |member: &&str| {
            let mut own =
                self.events().filter(|event| event.verb != "target" && event.arguments.first() == Some(member));
            own.find(|event| matches!(event.verb, "join" | "leave" | "commit" | "expire"))
                .is_some_and(|event| event.verb == "join")
        };
        let first_outside = MEMBERS.iter().position(starts_outside);
        // A member that never joins would keep the group from converging.
        let usual = if first_outside.is_some() && !self.is_given("members") {
            0
        } else {
            self.value("members").parse().unwrap_or(0)
        };
        let members = self.reach(&MEMBERS).max(usual);
        let rejoins = MEMBERS.iter().map(|one| self.count("join", &[one]) - usize::from(starts_outside(one))).max();
        let partitions = |names: &[&str], first: usize| {
            let is_moved =
                |index: &usize| self.events().any(|one| one.verb == "target" && one.arguments[first + index] != "same");
            (0..names.len()).rfind(is_moved).map_or(0, |last| last + 1).max(self.reach(names))
        };
        let give_ups = |member: &&str| match self.count("time_out", &[member, "heartbeat"]) {
            0 => 0,
            count => count + self.count("restart", &[member]),
        };
        let most = |key, verb, arguments: &[&str]| self.at_least(key, self.most(verb, &MEMBERS, arguments));
        vec![
            set_if(true, "members", &members),
            self.at_least("outside", first_outside.map_or(0, |first| members - first)),
            self.at_least("partitions", partitions(&["t-0", "t-1", "t-2", "t-3"], 0)),
            self.at_least(
                "other_partitions",
                partitions(&["u-0", "u-1", "u-2"], 4).max(self.mentions("subscribe").into()),
            ),
            set_if(true, "targets", &self.all("target")),
            most("commits", "commit", &[]),
            flag("wide_commits", self.mentions("all")),
            flag("answers", self.all("commit") > 0),
            // A restart uses up the same budget.
            self.at_least("give_ups", MEMBERS.iter().map(give_ups).max().unwrap_or(0)),
            most("commit_give_ups", "time_out", &["commit"]),
            self.at_least("fetches", if self.mentions("fetch fetch_reply") { PER_CLIENT } else { 0 }),
            self.at_least("transactions", self.all("txn_commit")),
            self.at_least("fail_overs", self.all("fail_over") + self.all("fail_write")),
            flag("failed_writes", self.all("fail_write") > 0),
            flag("surviving_writes", self.count("fail_over", &["whole"]) > 0),
            self.at_least("sessions", self.count("expire", &["session"])),
            self.at_least("rebalances", self.count("expire", &["rebalance"])),
            most("leaves", "leave", &[]),
            self.at_least("returns", rejoins.unwrap_or(0)),
            self.at_least("crashes", self.all("crash").min(1)),
            most("restarts", "restart", &[]),
            self.at_least("subscriptions", self.all("subscribe")),
            flag("interval", self.delays("interval", "interval")),
            those("statics", &MEMBERS, |one| {
                self.count("restart", &[one]) + self.count("leave", &[one, "temporarily"]) > 0
            }),
            flag("settles", true),
        ]
    }
}
