//! Any number of workers gives Stateright's state counts and counterexample lengths, and the same paths.

use std::cell::Cell;
use std::sync::Arc;

use fencepost_distributed::fingerprint::Width;
use fencepost_distributed::meet::Common;
use fencepost_distributed::settle::Explored;
use fencepost_distributed::team::{Shown, Task, Team, run};
use fencepost_engine::expand::Expander;
use fencepost_engine::limits::{Limits, Progress, StopReason};
use stateright::{Checker, Model};

use crate::puzzle::Puzzle;

pub(crate) struct Unseen;

impl Shown for Unseen {
    fn progress(&self, _: usize, _: Progress) {}
    fn finished(&self, _: usize) {}
}

pub(crate) fn task(model: Puzzle, width: Width) -> Task {
    Arc::new(move |worker, live| {
        fencepost_distributed::explore(worker, Box::new(Expander::new(model.clone())), width, live, || None)
    })
}

pub(crate) fn common(team: &Team) -> Common {
    Common {
        workers: team.workers,
        width: Width::Short,
        hosts: team.hosts.iter().map(ToString::to_string).collect(),
        configurations: 1,
        models: 1,
    }
}

fn explored(model: &Puzzle, workers: usize, width: Width) -> Explored {
    let team = local_team(workers);
    let ran = run(&team, vec![task(model.clone(), width)], &common(&team), &Limits::default(), &Unseen).expect("run");
    assert_eq!(ran.cut, None);
    ran.done.into_iter().next().expect("one task").explored
}

#[test]
fn counts_and_lengths_are_those_of_the_local_checker() {
    let model = Puzzle::up_to(5);
    let local = model.clone().checker().spawn_bfs().join();
    let found = explored(&model, 2, Width::Short);
    assert_eq!(found.unique(), local.unique_state_count() as u64);
    assert_eq!(found.generated(), local.state_count() as u64);
    // Stateright measures depth in states, which is one more than the steps.
    assert_eq!(found.depth as usize + 1, local.max_depth());
}

/// A sum of 7 takes six increments from the initial state `[0, 0, 0, 1]`. `[3, 6, 0, 0]` takes nine increments from
/// `[0, 0, 0, 0]`. The other initial state would save one increment, but needs two swaps.
#[test]
fn a_first_violation_is_a_shortest_one() {
    let found = explored(&Puzzle::up_to(6), 2, Width::Short);
    let depths: Vec<_> = found.first.iter().map(|first| first.as_ref().map(|first| first.depth)).collect();
    // All counters at 6 need 24 increments, and the initial state `[0, 0, 0, 1]` saves one.
    assert_eq!(depths, [Some(6), Some(9), None, Some(23), None]);
    for first in found.first.iter().take(2).flatten() {
        assert_eq!(first.path.as_ref().expect("the path of a violation").steps(), first.depth as usize);
    }
}

#[test]
fn paths_are_the_same_for_any_number_of_workers() {
    let model = Puzzle::up_to(6);
    for width in [Width::Short, Width::Exact] {
        let one = explored(&model, 1, width);
        for workers in [2, 3, 4, 7] {
            let several = explored(&model, workers, width);
            assert_eq!(several.first, one.first, "{workers} workers, {width:?}");
            assert_eq!(
                (several.unique(), several.generated(), several.depth),
                (one.unique(), one.generated(), one.depth)
            );
            assert_eq!(several.shares.len(), workers);
        }
    }
}

#[test]
fn each_path_ends_in_a_violation_of_its_property() {
    let model = Puzzle::up_to(6);
    let found = explored(&model, 3, Width::Short);
    for (property, first) in model.properties().iter().zip(&found.first) {
        let Some(path) = first.as_ref().and_then(|first| first.path.as_ref()) else { continue };
        let mut indices = path.0.iter();
        let mut state = model.init_states()[*indices.next().expect("a start")];
        for index in indices {
            let mut actions = Vec::new();
            model.actions(&state, &mut actions);
            state = model.next_state(&state, actions[*index]).expect("a step");
        }
        assert!(!(property.condition)(&model, &state), "{}", property.name);
    }
}

#[test]
fn a_limit_ends_all_workers_without_a_verdict() {
    let team = local_team(2);
    let limits = Limits { states: Some(100), ..Limits::default() };
    let ran = run(&team, vec![task(Puzzle::up_to(9), Width::Short)], &common(&team), &limits, &Unseen).expect("run");
    assert_eq!(ran.cut.map(|(cut, _)| cut), Some(StopReason::States));
}

#[test]
fn a_limit_keeps_the_violations_that_were_found() {
    struct Violated(Cell<Option<u64>>);
    impl Shown for Violated {
        fn progress(&self, _: usize, _: Progress) {}
        fn finished(&self, _: usize) {}
        fn cut_short(&self, violated: u64) {
            self.0.set(Some(violated));
        }
    }
    // The first two properties fail within 9 steps, and so among the first 715 of this puzzle's billions of states.
    let (team, shown) = (local_team(2), Violated(Cell::new(None)));
    let limits = Limits { states: Some(5_000), ..Limits::default() };
    run(&team, vec![task(Puzzle::up_to(200), Width::Short)], &common(&team), &limits, &shown).expect("run");
    assert_eq!(shown.0.get(), Some(0b11));
}

#[test]
fn several_tasks_run_in_order() {
    let team = local_team(2);
    let tasks = vec![task(Puzzle::up_to(3), Width::Short), task(Puzzle::up_to(4), Width::Exact)];
    let ran = run(&team, tasks, &common(&team), &Limits::default(), &Unseen).expect("run");
    // Four counters from 0 to `top` give (top + 1)^4 states.
    assert_eq!(ran.done.iter().map(|done| done.explored.unique()).collect::<Vec<_>>(), [256, 625]);
}

/// Creates a team within this process, with at least one worker.
fn local_team(workers: usize) -> Team {
    Team { workers: workers.max(1), hosts: Vec::new(), process: 0, wait: std::time::Duration::ZERO }
}
