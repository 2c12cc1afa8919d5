//! Decides whether a target has a bug. `attribution` gathers the evidence, and nothing here plays a trace.
//!
//! A *form* of a bug is a design of the reference that has it. A trace is *deciding* for a form if the form and the same
//! design with the fix respond differently, as far as the target can show.

use serde::Serialize;

/// What a target did in a deciding trace, at the step where the form and the fix differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// It responded as the form does, and as no design with the fix does.
    AsBug,
    /// It passed, and the trace exercises the bug.
    AsFix,
    /// It passed, but so could a target with another form of the bug.
    NotThisForm,
    /// It failed the trace, and did not respond as the form does.
    OtherFailure,
    /// It did not pass, which speaks neither for the form nor against it. It may have failed before that step.
    Unclear,
}

impl Sign {
    pub(super) fn refutes_form(self) -> bool {
        matches!(self, Self::AsFix | Self::NotThisForm | Self::OtherFailure)
    }

    pub(super) fn is_pass(self) -> bool {
        matches!(self, Self::AsFix | Self::NotThisForm)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, strum::Display, schemars::JsonSchema)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Presence {
    Present,
    Absent,
    Undecided,
}

/// Takes the deciding traces of each form. Returns the result, and the traces that it rests on.
///
/// An undecided bug comes with the deciding traces that the target did not pass. It has none if nothing exercised it.
pub fn decide<T: Copy>(forms: &[Vec<(T, Sign)>]) -> (Presence, Vec<T>) {
    let traces = |signs: &[(T, Sign)], is_wanted: fn(Sign) -> bool| -> Vec<T> {
        signs.iter().filter(|(_, sign)| is_wanted(*sign)).map(|(trace, _)| *trace).collect()
    };
    for form in forms {
        let shown = traces(form, |sign| sign == Sign::AsBug);
        // Another mistake can have the bug's outcome in some traces, so one trace without that outcome outweighs them.
        if !shown.is_empty() && traces(form, Sign::refutes_form).is_empty() {
            return (Presence::Present, shown);
        }
    }
    let all = forms.concat();
    let (exercised, failed) = (traces(&all, |sign| sign == Sign::AsFix), traces(&all, |sign| !sign.is_pass()));
    if failed.is_empty() && !exercised.is_empty() {
        (Presence::Absent, exercised)
    } else {
        (Presence::Undecided, failed)
    }
}
