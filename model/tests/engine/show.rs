//! `show`, `simulate`, `explore` and the diagrams, on the toy protocol.

use std::net::TcpListener;

use fencepost_engine::drawing::diagram;
use fencepost_engine::limits::{Limits, Silent};
use fencepost_engine::path::{Indices, walk};
use fencepost_engine::world::World;
use fencepost_model::render::show;
use fencepost_model::testing::trace;
use fencepost_model::testing::{ServeError, listen, page};
use fencepost_registry::ModelInstance;

use crate::toy::{Rule, Toy, registry};

fn counterexample(instance: &dyn ModelInstance) -> Indices {
    instance.shortest(0, &Limits::default(), &Silent).path.expect("two holders")
}

#[test]
fn a_counterexample_is_shown_in_three_formats() {
    let registry = registry();
    let instance = registry.find("toy/careless/one-ask").expect("a configuration");
    let path = counterexample(instance.as_ref());
    insta::assert_snapshot!("text", show::text(instance.as_ref(), &path, Some("T1")).expect("text"));
    insta::assert_snapshot!("mermaid", instance.mermaid(&path).expect("a diagram"));
    insta::assert_snapshot!("yaml", trace::yaml(instance.as_ref(), &path, "T1").expect("a trace"));
}

#[test]
fn a_diagram_has_an_arrow_for_each_message_and_says_what_is_violated() {
    let registry = registry();
    let instance = registry.find("toy/careless/one-ask").expect("a configuration");
    let svg = instance.timeline(&counterexample(instance.as_ref())).expect("a path").svg(None);
    assert_eq!(svg.matches("class=\"message\"").count(), 4, "two requests and two answers");
    assert_eq!(svg.matches("class=\"event\"").count(), 2, "each client asks once");
    assert!(svg.contains("violates T1: one client at most holds the ticket"));
    let world = World::new(Toy::new(Rule::Careless, 1));
    let start = walk(&world, &Indices(vec![0])).expect("a path");
    assert_eq!(diagram::svg(&world.protocol, &start), None, "a path without a step has none");
}

#[test]
fn a_lost_message_and_one_under_way_do_not_arrive_in_a_diagram() {
    let registry = registry();
    let instance = registry.find("toy/polite/lossy").expect("a configuration");
    // Both clients send a request. Client 1's is lost, and client 2's is still in flight.
    let path = "0/0/2/0".parse().expect("a path");
    let svg = instance.timeline(&path).expect("a path").svg(None);
    let count = |class: &str| svg.matches(&format!("class=\"{class}\"")).count();
    assert_eq!((count("message"), count("lost"), count("flying")), (0, 1, 1));
    insta::assert_snapshot!("mermaid_lost", instance.mermaid(&path).expect("a diagram"));
}

#[test]
fn the_seed_and_number_determine_a_random_behaviour() {
    let registry = registry();
    let instance = registry.find("toy/polite/three-asks").expect("a configuration");
    let behaviour =
        |seed, number| fencepost_model::traces::of(instance.as_ref()).simulated(seed, number, 12).expect("a trace");
    assert_eq!(behaviour(7, 3), behaviour(7, 3));
    assert_ne!(behaviour(7, 3), behaviour(7, 4));
    assert_ne!(behaviour(7, 3), behaviour(8, 3));
    let ids: Vec<_> = (0..3).map(|number| behaviour(7, number).header().id.to_string()).collect();
    assert_eq!(ids[2], "fencing/toy/polite/three-asks/seed-7/behaviour-2");
}

#[test]
fn a_used_address_is_an_error_and_port_zero_picks_a_free_port() {
    let taken = TcpListener::bind("127.0.0.1:0").expect("a port");
    let address = taken.local_addr().expect("an address");
    assert!(matches!(listen(&address.to_string()), Err(ServeError::InUse(at)) if at == address));
    assert!(matches!(listen("nowhere"), Err(ServeError::Address { .. })));
    let free = listen("127.0.0.1:0").expect("a free port").1;
    assert_ne!(free.port(), 0);
    assert_eq!(page(free, "a/b#c", &Indices(vec![0, 2, 1])), format!("http://{free}/explore/a/b%23c/#/steps/0/2/1"));
}
