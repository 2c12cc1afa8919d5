//! The advice about each finding.

use fencepost_bugs::{Bug, KafkaRelease, Status};
use fencepost_model::testing::assessment::advice::{Heading, of_finding, report};
use fencepost_model::testing::assessment::{Assessment, Given};
use fencepost_model::testing::settings::Setting;

fn release(name: &str) -> KafkaRelease {
    KafkaRelease::named(name).expect("a release")
}

#[test]
fn any_finding_can_have_a_line_that_says_what_to_do_or_what_happens() {
    for finding @ Bug { name, title, .. } in Bug::findings() {
        let all = of_finding(finding, KafkaRelease::latest());
        assert!(!all.is_empty(), "{name}");
        for (heading, text) in all {
            let is_advice = [finding.at_any_time, finding.in_outage].contains(&Some(text.as_str()));
            assert!(text.ends_with('.') && (is_advice || text.starts_with(title)), "{name}: {text}");
            assert!(heading != Heading::Workaround || finding.workaround.is_some(), "{name}");
        }
        assert!(finding.workaround.is_none_or(|text| !text.starts_with("None")), "{name} has no workaround");
    }
}

#[test]
fn a_workaround_is_not_offered_on_a_line_where_it_failed() {
    let finding = Bug::findings().find(|finding| finding.name == "empty-pattern").expect("a finding");
    let heading = |name| of_finding(finding, release(name))[0].0.text();
    assert_eq!(heading("4.2.0"), Heading::Unavoidable.text());
    assert_eq!(heading("4.3.0"), Heading::Workaround.text());
}

#[test]
fn tiered_storage_that_is_off_gets_no_advice_in_any_release() {
    let mut given = Given::default();
    given.settings.set(Setting::named("remote.log.storage.system.enable").expect("a setting"), "false".to_owned());
    let is_tiered = |bug: &'static Bug| bug.status == Status::Finding && bug.protocol == "tiering";
    for name in ["3.7.1", "4.0", "4.4"] {
        assert_ne!(report(&Assessment::new([release(name); 2], &Given::default(), &is_tiered)), "", "{name}");
        assert_eq!(report(&Assessment::new([release(name); 2], &given, &is_tiered)), "", "{name}");
    }
}
