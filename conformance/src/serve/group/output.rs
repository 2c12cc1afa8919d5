//! Judges the lines that the program prints, and answers them.

use super::application::{Application, Line};
use super::rules::{End, Harm, Violation};
use super::stage::Stage;
use crate::scenarios::Partition;
use crate::targets::FaultKind;

impl Stage {
    /// Takes the program's output, and plays the steps that have become possible.
    pub(super) fn catch_up(&mut self) {
        let lines = self.application.as_mut().map_or_default(Application::take_lines);
        self.is_pool |= lines.iter().filter(|line| matches!(line, Line::Read { .. })).count() > 1;
        for line in lines {
            if self.end.is_some() {
                return;
            }
            let Some(application) = &mut self.application else { return };
            match line {
                Line::Error(text) => {
                    if application.last_error.as_ref() != Some(&text) {
                        self.history.add([], "the application", format!("error {text}"));
                    }
                    application.last_error = Some(text);
                }
                Line::NamedAnswers => (application.has_named_answers, self.is_pool) = (true, true),
                Line::Read { .. } if !application.has_joined => {
                    let fault = application
                        .fault(FaultKind::NotStarted, "the program printed a record before it joined the group");
                    self.finish(End::Broken(fault));
                }
                Line::Read { partition, offset } => self.read(partition, offset),
            }
        }
        self.advance();
    }

    fn read(&mut self, index: i32, offset: i64) {
        let Ok(partition) = Partition::try_from(index) else {
            let detail = format!("the program printed partition {index}; the line must be `read PARTITION OFFSET`");
            return self.judge(Err(Violation { harm: Harm::Invention, partition: None, detail }));
        };
        self.history.add([partition], "the application", format!("read {partition} offset {offset}"));
        self.fenced_heartbeats = 0;
        let (ledger, may_seek) = (&self.ledgers[&partition], self.plan.may_seek);
        if ledger.is_new(offset) {
            self.progress.note_record();
            self.is_pool |= self.is_busy() || ledger.seeks.has_passed(offset);
        }
        self.waste.repeats += usize::from(ledger.is_below_own_commit(offset));
        let seeks = may_seek && ledger.goes_back(offset) && !self.excuses.may_omit_commit && !self.knows_of_rebalance;
        let result = self.ledger(partition).read(offset, may_seek);
        self.program_seeks |= seeks && result.is_ok();
        self.judge(result);
        self.check_commit(partition);
        let application = self.application.as_mut().expect("the line came from it");
        if application.process(partition, offset) && self.end.is_none() {
            self.ledger(partition).answer(offset, false);
        }
    }

    /// The reason why a commit that passes an unanswered record proves nothing, if there is one.
    pub(super) fn doubt_answers(&self, partition: Partition, committed: i64) -> Option<&'static str> {
        let application = self.application.as_ref().filter(|it| !it.has_named_answers)?;
        let mut others = self.ledgers.iter().filter(|(other, it)| **other != partition && !it.is_released());
        if !self.ledgers[&partition].passes_unanswered(committed) {
            None
        } else if application.has_several_open(partition) {
            Some("the program does not wait for a line on standard input after each record")
        } else if self.is_pool && others.any(|(_, ledger)| ledger.has_uncommitted_answer()) {
            Some("a worker may have taken another's answer; the program can print `answers named`")
        } else {
            None
        }
    }

    /// Lets the application finish the records that it is kept busy with.
    pub(super) fn resume(&mut self) {
        for (partition, offset) in self.application.as_mut().map_or_default(Application::resume) {
            self.ledger(partition).answer(offset, true);
        }
    }
}
