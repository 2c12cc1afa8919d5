//! Compares a path with its repetition under a fix, to find where and how the design errs.

use std::collections::BTreeMap;

use super::{Frame, Message, Timeline};
use crate::scene::{Cell, Event, Row};

impl Timeline {
    /// True if `repetition` takes every step of this path, and shows the same states, decisions and messages.
    #[must_use]
    pub fn is_like(&self, repetition: &Self) -> bool {
        let is_alike = |(own, other): (&Frame, &Frame)| {
            !other.is_skipped && own.scene.events == other.scene.events && own.scene.rows == other.scene.rows
        };
        let messages =
            |timeline: &Self| timeline.messages.iter().map(|one| (one.sent, one.text.clone())).collect::<Vec<_>>();
        self.frames.iter().zip(&repetition.frames).all(is_alike) && messages(self) == messages(repetition)
    }

    /// The step from which this path and `fixed` differ until this one violates `property`. An earlier difference that
    /// the two runs overcome did not cause the violation.
    #[must_use]
    pub fn fork(&self, fixed: &Self, property: &str) -> Option<usize> {
        let end = self.verdict(property)?.since;
        let acts_alike = |step: usize| {
            let flying =
                |timeline: &Self| timeline.in_flight(step).map(|(_, one)| one.content.clone()).collect::<Vec<_>>();
            !fixed.frames[step].is_skipped
                && self.frames[step].scene.events == fixed.frames[step].scene.events
                && flying(self) == flying(fixed)
        };
        let agrees = |step: &usize| {
            let decided =
                |timeline: &Self| timeline.frames[*step].scene.rows.iter().map(Row::decided).collect::<Vec<_>>();
            acts_alike(*step) && decided(self) == decided(fixed)
        };
        match (0..=end).rfind(agrees) {
            Some(step) => Some(end.min(step + 1)),
            // The two designs show different values from the start.
            None => (1..=end).find(|step| !acts_alike(*step)).or(Some(end)),
        }
    }

    /// What `fixed` does differently at `step`, and its next other effect, as sentences.
    #[must_use]
    pub fn instead(&self, fixed: &Self, step: usize) -> Option<String> {
        let next = (step + 1..fixed.frames.len()).find_map(|later| {
            let is_new = |event: &&Event| self.frames.iter().all(|frame| !frame.scene.events.contains(event));
            let event = fixed.frames[later].scene.events.iter().rfind(is_new)?;
            Some(format!(" Then, at step {later}, {}.", event.text))
        });
        Some(self.contrast(fixed, "With the fix", step)? + &next.unwrap_or_default())
    }

    /// One sentence on how a step differs in `fixed`, which `lead` introduces, as in "With the fix".
    #[must_use]
    pub fn contrast(&self, fixed: &Self, lead: &str, step: usize) -> Option<String> {
        let (own, other) = (&self.frames[step], &fixed.frames[step]);
        if other.is_skipped {
            return Some(format!("Here {}. {lead}, that cannot happen.", own.action));
        }
        let (events, others) = (&own.scene.events, &other.scene.events);
        let extra = events.iter().find(|event| !others.contains(event));
        let missing = others.iter().find(|event| !events.contains(event));
        match (extra, missing) {
            (Some(extra), Some(missing)) => Some(format!("Here {}. {lead}, {}.", extra.text, missing.text)),
            (Some(extra), None) => Some(format!("Here {}. {lead}, that does not happen.", extra.text)),
            (None, Some(missing)) => Some(format!("{lead}, this step has another effect: {}.", missing.text)),
            (None, None) => self
                .other_state(fixed, lead, step, Row::decided)
                .or_else(|| self.other_message(fixed, lead, step))
                .or_else(|| self.other_state(fixed, lead, step, Row::clone))
                .or_else(|| self.other_flight(fixed, lead, step)),
        }
    }

    /// `view` selects the values to compare.
    fn other_state(&self, fixed: &Self, lead: &str, step: usize, view: fn(&Row) -> Row) -> Option<String> {
        let (scene, absent) = (&self.frames[step].scene, Row::default());
        scene.rows.iter().find_map(|row| {
            let (row, other) = (&view(row), &view(fixed.frames[step].scene.row(&row.name).unwrap_or(&absent)));
            let cells = (0..).zip(&scene.columns).map(|(column, name)| {
                let [own, other] =
                    [row, other].map(|row| row.cell(column).filter(|cell| !cell.removed).map(Cell::words));
                (name.as_str(), own, other)
            });
            let values =
                row.value_names().chain(other.value_names()).map(|name| (name, row.value(name), other.value(name)));
            let (name, own, other) = cells.chain(values).find(|(_, own, other)| own != other)?;
            let [own, other] = [own, other].map(|value| value.map(|value| format!("\"{name}: {value}\"")));
            Some(match (own, other) {
                (Some(own), Some(other)) => format!("Here {} has {own}. {lead}, it has {other}.", row.name),
                (Some(own), None) => format!("Here {} has {own}. {lead}, it does not.", row.name),
                (None, other) => format!("{lead}, {} also has {}.", row.name, other?),
            })
        })
    }

    /// Pairs the messages in flight after a step, by their indices, with those that `other` has between the same lanes.
    /// Equal messages are paired first, whenever they were sent, and then those that the same step sent.
    pub(crate) fn paired_messages<'a>(&self, other: &'a Self, step: usize) -> BTreeMap<usize, &'a Message> {
        let (mut pairs, mut free) = (BTreeMap::new(), other.in_flight(step).map(|(_, one)| one).collect::<Vec<_>>());
        let rounds: [fn(&Message, &Message) -> bool; 3] =
            [|own, one| own.text == one.text, |own, one| own.sent == one.sent, |_, _| true];
        for is_alike in rounds {
            for (index, own) in self.in_flight(step) {
                let lanes = [&self.lanes[own.src], &self.lanes[own.dst]];
                let fits =
                    |one: &&Message| [&other.lanes[one.src], &other.lanes[one.dst]] == lanes && is_alike(own, one);
                if let Some(at) = free.iter().position(fits).filter(|_| !pairs.contains_key(&index)) {
                    pairs.insert(index, free.remove(at));
                }
            }
        }
        pairs
    }

    fn other_flight(&self, fixed: &Self, lead: &str, step: usize) -> Option<String> {
        let mut pairs = self.paired_messages(fixed, step).into_iter().map(|(index, one)| (&self.messages[index], one));
        let (own, other) = pairs.find(|(own, other)| own.text != other.text)?;
        Some(format!("Here \"{}\" is in flight. {lead}, it is \"{}\".", own.text, other.text))
    }

    fn other_message(&self, fixed: &Self, lead: &str, step: usize) -> Option<String> {
        let sent = |timeline: &Self| {
            let all = timeline.messages.iter().filter(|message| message.sent == step);
            let texts: Vec<_> =
                all.map(|Message { text, dst, .. }| format!("\"{text}\" to {}", timeline.lanes[*dst])).collect();
            if texts.is_empty() { "nothing".to_owned() } else { texts.join(" and ") }
        };
        let (own, other, sender) = (sent(self), sent(fixed), &self.lanes[self.frames[step].lane]);
        (own != other).then(|| format!("Here {sender} sends {own}. {lead}, it sends {other}."))
    }
}
