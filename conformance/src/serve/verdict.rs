//! Decides whether an outcome passes, and explains one that does not.

use fencepost_fixtures::consumer::ResetPolicy;
use fencepost_fixtures::{Design, Protocol};
use fencepost_reference::client::message::Question;
use fencepost_reference::client::rules::{Confirmation, Detection, Rules};

use super::Options;
use super::exchange::Exchange;
use super::outcome::PlayResult;
use super::player::Play;
use super::script::Script;
use super::server::Traffic;
use super::simulation::simulate;
use crate::protocols::consumer::adapter::rules;
use crate::protocols::replayable::Difference;
use crate::replay::cause::{Cause, Mismatch};
use crate::replay::design::Choice;
use crate::replay::presence::Sign;
use crate::replay::reason::Reason;
use crate::replay::verdict::{Failure, PastStep, Verdict};
use crate::targets::{Place, Settings};

pub struct Judgement {
    pub verdict: Verdict,
    /// The outcome as the report shows it, if there is one.
    pub outcome: Option<String>,
    pub(super) events: Vec<PastStep>,
    /// What the play shows of KIP-320, if it is deciding.
    pub(super) sign: Option<Sign>,
}

impl From<Verdict> for Judgement {
    fn from(verdict: Verdict) -> Self {
        Self { verdict, outcome: None, events: Vec::new(), sign: None }
    }
}

/// The reason why the outcome says nothing about the client, if there is one.
pub(super) fn obstacle(script: &Script, play: &Play, traffic: &Traffic, options: &Options<'_>) -> Option<&'static str> {
    let configure = &script.configure;
    let may_have_reported = configure.reset == ResetPolicy::None && !play.outcome.is_safe();
    // A program with the wrong isolation level cannot pass, but the aborted records that it prints fail it.
    let ignores_isolation = script.has_transactions() && traffic.read_committed == Some(!configure.read_committed);
    if ignores_isolation && !play.outcomes().any(|outcome| matches!(outcome, PlayResult::WrongRecords(_))) {
        Some("the program does not use the isolation level in $ISOLATION")
    } else if configure.preferred_replica.is_some() && traffic.ignores_preferred_replica {
        Some("the client cannot fetch from a follower (Fetch version 11)")
    } else if options.command.is_empty() && may_have_reported {
        Some("the client may have reported an error; pass it as a command, so that its output is visible")
    } else {
        None
    }
}

/// Judges the consumer's outcome against the reference client's. `rejected` describes a request that the brokers could
/// not serve.
pub fn judge(script: &Script, play: &Play, variant: &str, rejected: Option<String>) -> Judgement {
    let outcome = &play.outcome;
    let passed = |verdict: Verdict, remark: &str| {
        if play.is_commit_late && !play.is_decisive {
            let why = "the client's last commit did not come within --step-timeout".to_owned();
            return Verdict::Inconclusive(Reason::Lost(why)).into();
        }
        let not_reached = Verdict::Inconclusive("not reached: the play ended before the decisive step".into());
        Judgement {
            outcome: Some(format!("{outcome}{remark}")),
            ..if play.is_decisive { verdict } else { not_reached }.into()
        }
    };
    if outcome.is_safe() {
        return passed(Verdict::Passed, "");
    }
    let fixed = simulate(script, Rules::STRICT);
    // A stall or false error is excused only if the program's last request came at the same step and broker as the
    // reference client's. Otherwise a program that does nothing could pass.
    let last_contact = |play: &Play| play.exchanges.last().map(|exchange| (exchange.step, exchange.broker.clone()));
    let shares = |reference: &Play| {
        play.outcomes().all(|outcome| {
            reference.outcomes().any(|shared| shared == outcome)
                && (!matches!(outcome, PlayResult::Stalled(_) | PlayResult::FalseAlarm)
                    || (!play.exchanges.is_empty() && last_contact(play) == last_contact(reference)))
        })
    };
    if shares(&fixed) {
        return passed(Verdict::Passed, "; the fixed variant cannot avoid this either");
    }
    let design = Choice::new(Some(variant), &[]).design(Protocol::Consumer).expect("the command has checked it");
    let release = rules::of(design.alone()).expect("a valid design");
    if shares(&simulate(script, release)) {
        let without_s15 = simulate(script, Rules { confirmation: Confirmation::EndOffsetAndEpoch, ..release });
        let bug = if without_s15.outcome == *outcome { format!("of {variant}") } else { "S15".to_owned() };
        return passed(Verdict::KnownBug { is_subject: false }, &format!("; known bug {bug}"));
    }

    let missing = missing_request(play, &fixed).map(|request| format!("never sent {}", request.describe_request()));
    let has_epoch = |exchange: &Exchange| matches!(exchange.request, Question::Fetch(fetch) if fetch.current_leader_epoch.is_some());
    // If another broker leads, NOT_LEADER_OR_FOLLOWER tells the client of the election anyway.
    let is_unfenced =
        script.keeps_its_leader() && fixed.exchanges.iter().any(has_epoch) && !play.exchanges.iter().any(has_epoch);
    let unfenced = is_unfenced
        .then(|| "sent Fetch without a leader epoch, so the broker could not report the election".to_owned());
    let notes: Vec<String> = play.cause.clone().or(unfenced).or(missing).into_iter().chain(rejected).collect();
    let mismatch = Mismatch::Client { expected: (&fixed.outcome).into(), got: outcome.into() };
    let cause = Cause { operation: Some(script.situation()), mismatch };
    let difference = |got: &PlayResult| Difference::new("outcome", fixed.outcome.to_string(), got.to_string());
    let differences = play.outcomes().map(difference).collect();
    // Expectation lists store the step, so it must not depend on when a line of output arrived.
    let failure =
        Failure::new(Place::step(script.steps), script.steps, play.last_phase.to_string(), differences, cause);
    let failure = Failure { before: play.history.clone(), rule: Some(script.title.clone()), notes, ..failure };
    Judgement { outcome: Some(outcome.to_string()), ..Verdict::from(failure).into() }
}

/// `None` unless the play harms a consumer that does not validate its position, and none that follows KIP-320.
pub(super) fn sign_of_kip_320(script: &Script, play: &Play, verdict: &Verdict) -> Option<Sign> {
    let kip_320 = rules::of(Settings::of(&Design::variant("kip-320"))).expect("a consumer variant");
    let without = simulate(script, Rules { detection: Detection::None, ..kip_320 }).outcome;
    let misses_truncation = matches!(without, PlayResult::Skipped(_) | PlayResult::TruncationNotReported(_));
    if !misses_truncation || !simulate(script, kip_320).outcome.is_safe() {
        None
    } else if play.outcome.is_safe() {
        (*verdict == Verdict::Passed).then_some(Sign::AsFix)
    } else if play.outcome == without {
        Some(Sign::AsBug)
    } else {
        Some(Sign::OtherFailure)
    }
}

/// The first request that the reference's client sent and this client did not.
fn missing_request<'a>(play: &Play, reference: &'a Play) -> Option<&'a Exchange> {
    let mut expected = reference.exchanges.iter().filter(|exchange| exchange.shows_the_log());
    expected.find(|expected| !play.exchanges.iter().any(|sent| sent.asks_the_same(expected)))
}
