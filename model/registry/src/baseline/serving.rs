//! Runs the calls of a patched program, as its baseline.

use std::cell::RefCell;
use std::io::{self, Write};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use fencepost_engine::assertion::FailedAssertion;
use fencepost_engine::comparison::{Scope, Timing};
use fencepost_engine::effort;
use fencepost_engine::keys::About;
use fencepost_engine::limits::{Limits, StopReason};
use fencepost_engine::path::Indices;
use fencepost_engine::script::Script;

use super::wire::{Call, GREETING, Keys, Method, Outcome, Steps, digest, encoded, read_frame, write_frame};
use crate::config::{Question, QuestionError, ResolvedConfig};
use crate::tables::{Cache, cached};
use crate::{ModelInstance, Registry};
use std::sync::Arc;

/// Writes a path as a trace in YAML, or says why it has none.
pub type Tracer<'a> = &'a dyn Fn(&dyn ModelInstance, &Indices) -> Result<String, String>;

struct Server<'a> {
    registry: &'a Registry,
    tracer: Tracer<'a>,
    /// By the name of their question.
    configs: Cache<String, ResolvedConfig>,
    /// The scope of the last digest, and the bytes of its graph.
    digested: RefCell<(Vec<u8>, Vec<u8>)>,
}

/// Serves on standard input and output until the input ends.
pub fn serve(registry: &Registry, tracer: Tracer<'_>) -> io::Result<()> {
    let server = Server { registry, tracer, configs: Cache::default(), digested: RefCell::default() };
    let mut input = io::stdin().lock();
    let mut output = io::stdout().lock();
    let mut response = GREETING.as_bytes().to_vec();
    loop {
        output.write_all(&response)?;
        output.flush()?;
        let frame = match read_frame(&mut input, u64::MAX) {
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => return Ok(()),
            frame => frame?,
        };
        let call = postcard::from_bytes(&frame).map_err(io::Error::other)?;
        let (result, outcome): (_, Outcome) = match catch_unwind(AssertUnwindSafe(|| server.run(call))) {
            Ok((result, cost)) => (result, Ok(cost)),
            Err(panic) => (Vec::new(), Err(FailedAssertion::of(&*panic))),
        };
        response.clear();
        write_frame(&mut response, &encoded(&outcome))?;
        write_frame(&mut response, &result)?;
    }
}

impl Server<'_> {
    /// The caller has counted the work of building a configuration.
    fn config(&self, question: &Question) -> Result<Arc<ResolvedConfig>, QuestionError> {
        cached(&self.configs, question.to_string(), &|| effort::uncounted(|| self.registry.configure(question)))
    }

    fn script(&self, steps: &Steps, instance: &dyn ModelInstance) -> Script {
        match steps {
            Steps::Path(question, path) => {
                self.config(question).expect("the path is from this program").instance.script(path)
            }
            Steps::Named(named) => instance.read(named),
        }
    }

    fn run(&self, call: Call) -> (Vec<u8>, Duration) {
        let Call { question, method, prices, work, time, states, memory_bytes } = call;
        let config = match self.config(&question) {
            Ok(config) => config,
            Err(error) => return (encoded(&Err::<Keys, _>(error.to_string())), Duration::ZERO),
        };
        let deadline = time.and_then(|time| Instant::now().checked_add(time));
        let limits = Limits { deadline, states, memory_bytes, ..Limits::default() };
        effort::set_prices(prices);
        effort::measured(|| effort::within(work, || self.result(&config, method, &limits)))
    }

    fn result(&self, config: &ResolvedConfig, method: Method, limits: &Limits) -> Vec<u8> {
        let instance = config.instance.as_ref();
        let script = |steps: &Steps| self.script(steps, instance);
        let graph = |timing: Timing, along: Option<&Steps>| {
            let along = along.map(script);
            instance.graph(&Scope { timing, along: along.as_ref(), limits }).map(|graph| graph.to_bytes())
        };
        let scope = |timing: Timing, along: Option<&Steps>| encoded(&(instance.name(), timing, along));
        match method {
            Method::Configure => encoded(&Ok::<_, String>(keys(config))),
            Method::Find(query) => encoded(&instance.find(query, limits)),
            Method::Graph(timing, along) => graph_result(graph(timing, along.as_ref())),
            Method::Digest(timing, along) => encoded(&graph(timing, along.as_ref()).map(|bytes| {
                let digest = digest(&bytes);
                self.digested.replace((scope(timing, along.as_ref()), bytes));
                digest
            })),
            Method::DigestedGraph(timing, along) => {
                let (last_scope, bytes) = self.digested.take();
                let is_last = last_scope == scope(timing, along.as_ref());
                graph_result(if is_last { Ok(bytes) } else { graph(timing, along.as_ref()) })
            }
            Method::FailedAssertion => encoded(&instance.failed_assertion(limits)),
            Method::Sample { start, mut random, steps, unmet } => {
                encoded(&(instance.sample(&start, &mut random, steps, unmet, limits), random))
            }
            Method::FairRuns { mut random, steps } => {
                encoded(&(instance.fair_runs(&mut random, steps, limits), random))
            }
            Method::Stall(path) => encoded(&instance.stall(&path)),
            Method::Violated(path) => {
                encoded(&instance.violated(&path).map(|all| all.iter().map(|one| one.id).collect::<Vec<_>>()))
            }
            Method::EventsOn(path, property) => encoded(&instance.events_on(&path, property)),
            Method::Named(path) => encoded(&instance.stored_script(&path).map(|script| instance.named(&script))),
            Method::Replayed(steps) => encoded(&instance.replayed(&script(&steps))),
            Method::Settled(steps) => encoded(&instance.settled(&script(&steps))),
            Method::Follow(steps, property) => encoded(&instance.follow(&script(&steps), property)),
            Method::Varied(steps, property) => encoded(&instance.varied(&script(&steps), property, limits)),
            Method::Shortened(steps, property) => {
                encoded(&instance.replayed(&instance.shortened(&script(&steps), property)))
            }
            Method::FlagsAfter(steps) => encoded(&instance.flags_after(&script(&steps))),
            Method::Narrate(path) => encoded(&instance.narrate(&path)),
            Method::Timeline(path) => encoded(&instance.timeline(&path)),
            Method::FixedTimeline(path) => encoded(&instance.fixed_timeline(&path)),
            Method::Repeated(steps) => encoded(&instance.repeated(&script(&steps))),
            Method::NextActions(path) => encoded(&instance.next_actions(&path)),
            Method::Trace(path) => encoded(&(self.tracer)(instance, &path)),
        }
    }
}

fn graph_result(graph: Result<Vec<u8>, StopReason>) -> Vec<u8> {
    match graph {
        Ok(bytes) => [encoded(&None::<StopReason>), bytes].concat(),
        Err(cut) => encoded(&Some(cut)),
    }
}

fn keys(config: &ResolvedConfig) -> Keys {
    let names = |keys: &[About]| keys.iter().map(|key| key.name.clone()).collect();
    let instance = &config.instance;
    Keys {
        bounds: names(&config.bounds),
        rules: names(&config.rules),
        properties: instance.properties().iter().map(|one| instance.property_name(one.id).to_owned()).collect(),
        conditions: instance.conditions().iter().map(|one| one.outside.to_owned()).collect(),
    }
}
