//! What happened in a run or on a path.
//!
//! A model lists its *events* in one enum and implements [`Eventful`]. A key names the event of each fault that it allows
//! (`Key::fault`), and the triggers of findings and known limits name events and labels.
//!
//! Every search runs its steps through `World`, which records their events in the model's
//! [`Events`]. So no search needs code of its own for that, and no state grows.

use std::fmt;
use std::marker::PhantomData;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use strum::VariantArray;

use super::protocol::{Protocol, Walk};
use super::scene::last_step;
use super::world::{ActionOf, WorldState};

/// Every path has this event at its last step.
const LAST: &str = "Last";

/// A model that reports events. It also needs an [`Events`] field, which [`Protocol::events`] returns.
///
/// A property that looks ahead must use `World::peek`, because its steps do not happen.
pub trait Eventful: Protocol {
    /// An enum with at most 64 cases.
    type Event: Copy + PartialEq + VariantArray + Into<&'static str>;
    /// The enum of the coverage labels.
    type Label: fmt::Debug + VariantArray;

    /// The events without which a run tests little. Each has a sentence for its absence, such as "No record was written".
    const WORK: &'static [(Self::Event, &'static str)];

    /// The faults on this configuration's keys.
    fn faults(&self) -> Vec<Fault>;

    /// Marks the faults and the work in a step of one actor. It runs at every step of a search, so it must be cheap.
    fn in_step(
        &self,
        before: &Self::ActorState,
        action: &ActionOf<Self>,
        after: &Self::ActorState,
        marks: &mut Marks<Self::Event>,
    );

    /// Marks further events of the last step or state of `walk`. Only triggers use these, so they may read the whole path.
    fn on_path(&self, walk: &Walk<Self>, marks: &mut Marks<Self::Event>) {
        let _ = (walk, marks);
    }

    /// If the property with this id looks ahead from the last state of `walk`, the steps that it takes. The cause of a
    /// violation can lie in them, so triggers see them after the path's own.
    fn look_ahead(&self, walk: &Walk<Self>, property: &str) -> Steps<Self> {
        let _ = (walk, property);
        Vec::new()
    }
}

/// Actions, each with the state that it leads to.
pub type Steps<P> = Vec<(ActionOf<P>, WorldState<P>)>;

/// A set of events.
pub struct Marks<E>(u64, PhantomData<E>);

impl<E: PartialEq + VariantArray> Marks<E> {
    #[inline]
    fn collect(mark: impl FnOnce(&mut Self)) -> u64 {
        let mut marks = Self(0, PhantomData);
        mark(&mut marks);
        marks.0
    }

    #[inline]
    #[expect(clippy::needless_pass_by_value, reason = "an event is one byte")]
    pub fn add(&mut self, event: E) {
        self.0 |= 1 << E::VARIANTS.iter().position(|other| *other == event).expect("the list has every case");
    }

    #[inline]
    pub fn add_if(&mut self, happened: bool, event: E) {
        if happened {
            self.add(event);
        }
    }
}

/// A kind of injected failure, as its key declares it.
#[derive(Clone, Debug)]
pub struct Fault {
    pub event: &'static str,
    /// The fault in reports, such as "broker crashes".
    pub words: &'static str,
    pub key: String,
    /// True if the key's value asks for the fault.
    pub enabled: bool,
    /// False if another key rules the fault out. True does not mean that it occurs.
    pub(crate) unblocked: bool,
    /// What else the fault needs, for the warning that it never occurred.
    pub needs: Option<&'static str>,
}

impl Fault {
    #[must_use]
    pub fn is_ruled_out(&self) -> bool {
        !(self.enabled && self.unblocked)
    }
}

/// The events of all steps that were taken in one configuration. Clones of a model share them.
#[derive(Clone)]
pub struct Events<P: Protocol> {
    seen: Arc<AtomicU64>,
    in_step: fn(&P, &P::ActorState, &ActionOf<P>, &P::ActorState) -> u64,
    on_path: fn(&P, &Walk<P>) -> u64,
    look_ahead: fn(&P, &Walk<P>, &str) -> Steps<P>,
    declared: fn(&P) -> Declared,
}

/// The processes of a distributed search compare their models' `Debug` output, so it must not depend on the events.
impl<P: Protocol> fmt::Debug for Events<P> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Events")
    }
}

struct Declared {
    events: Vec<&'static str>,
    labels: Vec<&'static dyn fmt::Debug>,
    work: Vec<(&'static str, &'static str)>,
    faults: Vec<Fault>,
}

impl Declared {
    fn named(&self, bits: u64) -> impl Iterator<Item = &'static str> {
        self.events.iter().enumerate().filter(move |(bit, _)| bits >> bit & 1 == 1).map(|(_, name)| *name)
    }
}

impl<P: Protocol> Events<P> {
    #[must_use]
    pub fn new() -> Self
    where
        P: Eventful,
    {
        const { assert!(P::Event::VARIANTS.len() <= 64, "each event has a bit") };
        Self {
            seen: Arc::default(),
            in_step: |model, before, action, after| Marks::collect(|marks| model.in_step(before, action, after, marks)),
            on_path: |model, walk| Marks::collect(|marks| model.on_path(walk, marks)),
            look_ahead: P::look_ahead,
            declared: |model| Declared {
                events: P::Event::VARIANTS.iter().map(|event| (*event).into()).collect(),
                labels: P::Label::VARIANTS.iter().map(|label| label as _).collect(),
                work: P::WORK.iter().map(|(event, absent)| ((*event).into(), *absent)).collect(),
                faults: model.faults(),
            },
        }
    }

    #[inline]
    pub fn record(&self, model: &P, before: &P::ActorState, action: &ActionOf<P>, after: &P::ActorState) {
        self.add_bits(self.of_step(model, before, action, after));
    }

    /// Records the events of a step that [`Shortcuts::step_in_place`](crate::shortcuts::Shortcuts::step_in_place) has taken.
    #[inline]
    pub fn mark(&self, mark: impl FnOnce(&mut Marks<P::Event>))
    where
        P: Eventful,
    {
        self.add_bits(Marks::collect(mark));
    }

    /// The events of one step, one bit each.
    #[inline]
    pub fn of_step(&self, model: &P, before: &P::ActorState, action: &ActionOf<P>, after: &P::ActorState) -> u64 {
        (self.in_step)(model, before, action, after)
    }

    /// The events so far, one bit each.
    #[inline]
    #[must_use]
    pub fn bits(&self) -> u64 {
        self.seen.load(Ordering::Relaxed)
    }

    #[inline]
    pub fn add_bits(&self, bits: u64) {
        // A write at every step would make the threads fight over the cache line.
        if bits & !self.bits() != 0 {
            self.seen.fetch_or(bits, Ordering::Relaxed);
        }
    }

    /// Runs a search whose steps do not count.
    pub fn unrecorded<T>(&self, search: impl FnOnce() -> T) -> T {
        let (before, result) = (self.bits(), search());
        self.seen.store(before, Ordering::Relaxed);
        result
    }

    pub fn observed(&self, model: &P) -> Observed {
        let declared = (self.declared)(model);
        Observed { occurred: declared.named(self.bits()).collect(), faults: declared.faults, work: declared.work }
    }

    /// Every name that a trigger can use.
    pub fn names(&self, model: &P) -> Vec<String> {
        let Declared { events, labels, .. } = (self.declared)(model);
        let labels = labels.iter().map(|label| format!("{label:?}"));
        events.into_iter().chain([LAST]).map(str::to_owned).chain(labels).collect()
    }

    /// See [`Eventful::look_ahead`].
    pub(crate) fn look_ahead(&self, model: &P, path: &Walk<P>, property: &str) -> Steps<P> {
        (self.look_ahead)(model, path, property)
    }

    /// The names of the events and labels of a path to a violation: those of its initial state, those of each step, and
    /// those of the steps `ahead`, which the violated property has supposed.
    pub fn of_path(&self, model: &P, path: &Walk<P>, ahead: Steps<P>) -> Vec<Vec<String>> {
        let (declared, mut steps, mut walk) = ((self.declared)(model), Vec::new(), path.to_vec());
        for (action, state) in ahead {
            walk.last_mut().expect("a path has a state").1 = Some(action);
            walk.push((state, None));
        }
        for prefix in (1..=walk.len()).map(|length| &walk[..length]) {
            let (mut bits, mut labels) = ((self.on_path)(model, prefix), Vec::new());
            if let Some((before, action, after)) = last_step(prefix) {
                let [old, new] = [before, after].map(|state| model.actor_state(&state.actors, action.actor()));
                bits |= (self.in_step)(model, &old, action, &new);
                labels = model.labels(before, action, after);
            }
            let labels = labels.into_iter().map(|label| format!("{:?}", declared.labels[usize::from(label)]));
            let last = (prefix.len() == path.len()).then_some(LAST);
            steps.push(declared.named(bits).chain(last).map(str::to_owned).chain(labels).collect());
        }
        steps
    }
}

impl<P: Protocol> Default for Events<P>
where
    P: Eventful,
{
    fn default() -> Self {
        Self::new()
    }
}

/// The faults and the work that occurred in one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Observed {
    pub faults: Vec<Fault>,
    pub(crate) occurred: Vec<&'static str>,
    work: Vec<(&'static str, &'static str)>,
}

impl Observed {
    #[must_use]
    pub fn has(&self, fault: &Fault) -> bool {
        self.occurred.contains(&fault.event)
    }

    /// The selected faults, in words.
    pub fn words(&self, wanted: &dyn Fn(&Fault) -> bool) -> Vec<&'static str> {
        self.faults.iter().filter(|fault| wanted(fault)).map(|fault| fault.words).collect()
    }

    /// Says which work is missing, if any is.
    #[must_use]
    pub fn missing_work(&self) -> Option<&'static str> {
        self.work.iter().find(|(event, _)| !self.occurred.contains(event)).map(|(_, absent)| *absent)
    }

    /// Adds another run of the same protocol.
    pub fn merge(&mut self, other: Self) {
        if self.faults.is_empty() {
            (self.faults, self.work) = (other.faults.clone(), other.work);
        }
        for (fault, other) in self.faults.iter_mut().zip(other.faults) {
            fault.enabled |= other.enabled;
        }
        let new: Vec<_> = other.occurred.into_iter().filter(|event| !self.occurred.contains(event)).collect();
        self.occurred.extend(new);
    }
}
