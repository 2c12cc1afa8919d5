//! The bounds in which a story's events, and the routine steps that they cause, can happen.

use super::syntax::{Hold, Kind, Pattern, Step};
use crate::engine::keys::text;
use crate::registry::custom::Custom;

const BROKERS: [&str; 4] = ["A", "B", "C", "D"];
const MEMBERS: [&str; 3] = ["a", "b", "c"];
/// The last leader epoch of the replication model. No budget of its controller is larger.
const EPOCHS: usize = 6;

/// `base` is the configuration without the user's bounds, which are `given`.
pub(super) fn derive(steps: &[Step], base: &Custom, given: &[(String, String)]) -> Vec<(String, String)> {
    let story = Needs { steps, base, given };
    let all = match base.protocol {
        "replication" => story.replication(),
        "consumer" => story.consumer(),
        "compaction" => story.compaction(),
        "fencing" => story.fencing(),
        other => unreachable!("{other} has no verbs"),
    };
    all.into_iter().flatten().collect()
}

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

struct Needs<'a> {
    steps: &'a [Step],
    base: &'a Custom,
    given: &'a [(String, String)],
}

impl Needs<'_> {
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
    fn mentions(&self, words: &str) -> bool {
        let has = |step: &Step, word: &str| match &step.kind {
            Kind::Event(one) | Kind::Hold(Hold::Steps(one)) => one.verb == word || one.arguments.contains(&word),
            Kind::Hold(Hold::Node(node)) => *node == word,
            Kind::Hold(Hold::Link(ends)) => ends.contains(&word),
            Kind::Release(_) | Kind::Settle => false,
        };
        self.steps.iter().any(|step| words.split(' ').any(|word| has(step, word)))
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
        vec![
            self.at_least("brokers", brokers.len()),
            set_if(self.base.bound("brokers") != Some(brokers.len().into()), "start.isr", &brokers.join(",")),
            each("writes", brokers, |one| self.count("produce", &[one]) + self.count("produce", &[one, "2"])),
            those("pairs", brokers, |one| self.count("produce", &[one, "2"]) > 0),
            self.at_least("offsets", 8),
            set_if(true, "epochs", &EPOCHS.saturating_sub(if starts > 0 { self.all("crash stop restart") } else { 0 })),
            capped("chosen", self.count("elect", &["clean"])),
            capped("unclean", self.count("elect", &["unclean"])),
            capped("fences", self.all("crash stop fence")),
            doing("fenced", "crash stop fence"),
            capped("unfences", self.all("start unfence")),
            self.at_least("shutdowns", self.all("shut_down")),
            each("crashes", brokers, |one| self.count("crash stop restart", &[one])),
            doing("stops", "stop"),
            doing("unnoticed", "restart"),
            set_if(self.mentions("crash stop restart"), "restarts", &(starts > 0)),
            starting_without("lossy", "all"),
            starting_without("damages", "intact"),
            each("fails", brokers, |one| self.count("fail", &[one]) + starts - self.count("start", &[one])),
            self.at_least("shrinks", self.most("shrink_isr", brokers, &[])),
            flag("expires", self.mentions("expire start unfence shrink_isr unclean")),
            flag("checkpoints", self.mentions("checkpoint start restart")),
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
        let copies = if has_isr || self.value("start.alone") == "false" {
            1 + self.all("append end_transaction elect")
        } else {
            0
        };
        let changes = self.all("elect recreate restart fail");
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
            flag("late_hearing", self.mentions("lead")),
            each("follows", brokers, |one| (copies + self.count("follow", &[one])).min(7)),
            each("appends", brokers, |one| self.count("append", &[one])),
            self.at_least("offsets", 8),
            self.at_least("recreations", self.all("recreate")),
            self.at_least("transactions", self.count("append", &["transactional"])),
            self.at_least("metadata", (1 + changes + 2 * self.all("metadata")).min(15)),
            self.at_least("stale", self.all("metadata")),
            self.at_least("elapses", (changes + self.all("elapse seek metadata")).min(15)),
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
        let in_steps = self.mentions("build_map clean_group finish_round abort_round");
        let isolation = if producers > 0 { "read_committed" } else { "read_uncommitted" };
        // The model calls a log idle once no write and no tick remain, even before the last segment has rolled.
        // A spare tick prevents that if the story's last write leads to a cleaning round.
        let last =
            |verbs: &[&str]| self.steps.iter().rposition(|it| it.event().is_some_and(|it| verbs.contains(&it.verb)));
        let (tick, write) = (last(&["tick"]), last(&["append", "append_batch", "end_transaction"]));
        let is_cleaned = self.value("dirty_percent") == "0" || write < last(&["clean", "build_map"]);
        let stays_busy = tick.is_some() && tick < write && is_cleaned;
        vec![
            set_if(true, "offsets", &offsets),
            self.at_least("keys", keys),
            self.at_least("deletable", keys),
            self.at_least("producers", producers),
            flag("pairs", self.mentions("append_batch")),
            flag("unkeyed", self.count("append", &["none"]) > 0),
            flag("client_horizons", self.mentions("expired_tombstone")),
            self.at_least("rolls", (offsets + cuts).min(16)),
            flag("lagging", self.mentions("high_watermark")),
            set_if(true, "clock", &(1 + self.most("tick", &BROKERS, &[]) + usize::from(stays_busy))),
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
        let is_given = self.given.iter().any(|(key, _)| key == "members");
        // A member that never joins would keep the group from converging.
        let usual = if first_outside.is_some() && !is_given { 0 } else { self.value("members").parse().unwrap_or(0) };
        let members = self.reach(&MEMBERS).max(usual);
        let rejoins = MEMBERS.iter().map(|one| self.count("join", &[one]) - usize::from(starts_outside(one))).max();
        let partitions = |names: &[&str], first: usize| {
            let is_moved =
                |index: &usize| self.events().any(|one| one.verb == "target" && one.arguments[first + index] != "same");
            (0..names.len()).rfind(is_moved).map_or(0, |last| last + 1).max(self.reach(names))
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
            most("give_ups", "time_out", &["heartbeat"]),
            most("commit_give_ups", "time_out", &["commit"]),
            self.at_least("fetches", if self.mentions("fetch fetch_reply") { 15 } else { 0 }),
            self.at_least("transactions", self.all("txn_commit")),
            self.at_least("fail_overs", self.all("fail_over")),
            self.at_least("sessions", self.count("expire", &["session"])),
            self.at_least("rebalances", self.count("expire", &["rebalance"])),
            most("leaves", "leave", &[]),
            self.at_least("returns", rejoins.unwrap_or(0)),
            self.at_least("crashes", self.all("crash").min(1)),
            most("restarts", "restart", &[]),
            self.at_least("subscriptions", self.all("subscribe")),
            flag("interval", self.mentions("interval")),
            those("statics", &MEMBERS, |one| {
                self.count("restart", &[one]) + self.count("leave", &[one, "temporarily"]) > 0
            }),
            flag("settles", self.mentions("leave crash")),
        ]
    }
}
