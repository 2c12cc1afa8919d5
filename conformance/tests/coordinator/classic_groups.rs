//! The parts of a classic group that traces hide: member ids, protocols, the leader and the clock. Also the claims of
//! its mutants.

use fencepost_reference::coordinator::classic_group::{Completed, Join, Joined, Phase, Sync};
use fencepost_reference::coordinator::records::ClassicProtocol;
use fencepost_reference::coordinator::request::{CommitPartition, OffsetCommitRequest, TxnOffsetCommitRequest};
use fencepost_reference::coordinator::{Epoch, ErrorCode, Mutant, Request, Rules};

use crate::group::{Group, g};

/// A join of version 3, which needs no second request. The subscription is the member's name.
fn first(name: &str, protocols: &[&str]) -> Join {
    let protocols = protocols.iter().map(|&it| ClassicProtocol { name: it.to_owned(), metadata: name.into() });
    Join { api_version: 3, ..Join::first(name, protocols.collect()) }
}

fn again(join: Join) -> Join {
    Join { member_id: join.new_member_id.clone(), ..join }
}

fn of_instance(name: &str) -> Join {
    Join { instance_id: Some("i".into()), ..first(name, &["range"]) }
}

impl Group {
    fn join_responses(&mut self) -> Vec<Result<Joined, ErrorCode>> {
        self.coordinator.validate();
        let responses = self.coordinator.take_classic_responses().into_iter();
        let joined = |completed| match completed {
            Completed::Join(joined) => joined,
            Completed::Sync(synced) => panic!("not a join: {synced:?}"),
        };
        responses.map(|(_, result)| result.map(joined)).collect()
    }

    fn send_join(&mut self, join: Join) -> Vec<Result<Joined, ErrorCode>> {
        self.coordinator.classic_join(&g(), join);
        self.join_responses()
    }

    /// A stable group of generation 1, whose only member is `a`.
    fn stable(rules: Rules, join: Join) -> Self {
        let mut group = Self::new(rules);
        group.send_join(join);
        group.coordinator.classic_sync(&g(), Sync { member_id: "a".into(), generation: Epoch(1), ..Sync::default() });
        group.coordinator.take_classic_responses();
        assert_eq!(group.classic_state(), (Phase::Stable, 1));
        group
    }

    fn classic_state(&self) -> (Phase, i32) {
        self.coordinator.validate();
        let group = self.coordinator.classic_group(&g()).expect("a classic group");
        (group.phase(), group.generation().0)
    }

    fn classic_commit(&mut self, member: &str, instance: Option<&str>, generation: i32) -> Result<(), ErrorCode> {
        let mut request = OffsetCommitRequest::new("g", member, generation, vec![CommitPartition::new("t", 0, 1)]);
        request.instance_id = instance.map(Into::into);
        self.answer(&Request::OffsetCommit(request)).map(drop)
    }
}

fn stable(rules: Rules) -> Group {
    Group::stable(rules, first("a", &["range"]))
}

#[test]
fn a_dynamic_member_gets_its_id_first_and_the_join_phase_waits_for_it() {
    let mut group = stable(Rules::default());
    let b = Join { api_version: 4, ..first("b", &["range"]) };
    assert_eq!(group.send_join(b.clone()), [Err(ErrorCode::MemberIdRequired)]);
    assert_eq!(group.classic_state(), (Phase::Stable, 1));
    assert_eq!(group.send_join(again(first("a", &["range"]))), []);
    assert_eq!(group.send_join(again(b)).len(), 2);
    assert_eq!(group.classic_state(), (Phase::CompletingRebalance, 2));
}

#[test]
fn the_group_selects_a_shared_protocol_and_sends_the_subscriptions_to_the_leader() {
    let a = first("a", &["sticky", "range"]);
    let mut group = Group::stable(Rules::default(), a.clone());
    assert_eq!(group.send_join(first("c", &["other"])), [Err(ErrorCode::InconsistentGroupProtocol)]);
    group.send_join(first("b", &["range"]));
    let [Ok(a), Ok(b)] = &group.send_join(again(a))[..] else { panic!("two responses") };
    assert_eq!((a.protocol_name.as_str(), b.leader.as_str(), b.members.len()), ("range", "a", 0));
    assert_eq!(a.members.iter().map(|it| &it.metadata[..]).collect::<Vec<_>>(), [b"a", b"b"]);
    // A repeated join starts no rebalance.
    assert_eq!(group.send_join(again(first("b", &["range"]))), [Ok(b.clone())]);
}

#[test]
fn a_restarted_static_leader_computes_no_assignment() {
    let mut group = Group::stable(Rules::default(), of_instance("a"));
    let [Ok(old_client)] = &group.send_join(of_instance("b"))[..] else { panic!("one response") };
    assert_eq!((old_client.leader.as_str(), old_client.skip_assignment), ("a", false));
    let responses = group.send_join(Join { api_version: 9, ..of_instance("c") });
    let [Ok(new_client)] = &responses[..] else { panic!("one response") };
    assert_eq!((new_client.leader.as_str(), new_client.skip_assignment), ("c", true));
    assert_eq!(group.classic_state(), (Phase::Stable, 1));
}

#[test]
fn each_new_member_extends_the_initial_delay() {
    let mut group = Group::new(Rules::default());
    group.coordinator.set_initial_rebalance_delay(3_000);
    assert_eq!(group.send_join(first("a", &["range"])), []);
    assert_eq!(group.send_join(first("b", &["range"])), []);
    group.coordinator.advance(6_000);
    assert_eq!(group.join_responses(), []);
    group.coordinator.advance(6_001);
    assert_eq!((group.join_responses().len(), group.classic_state()), (2, (Phase::CompletingRebalance, 1)));
}

#[test]
fn a_commit_restarts_the_session() {
    let mut group = stable(Rules::default());
    group.coordinator.advance(40_000);
    assert_eq!(group.classic_commit("a", None, 1), Ok(()));
    group.coordinator.advance(84_999);
    assert_eq!(group.classic_state(), (Phase::Stable, 1));
    group.coordinator.advance(85_000);
    assert_eq!(group.classic_state(), (Phase::Empty, 2));
}

pub(crate) fn claim(mutant: Mutant) -> Option<fn(Rules) -> bool> {
    Some(match mutant {
        Mutant::ClassicMemberNotChecked => |rules| stable(rules).classic_commit("b", None, 1).is_err(),
        Mutant::ClassicGenerationNotChecked => |rules| stable(rules).classic_commit("a", None, 0).is_err(),
        Mutant::ClassicPartialChecks => |rules| stable(rules).classic_commit("a", Some("unknown"), 1).is_err(),
        Mutant::ClassicAnonymousCommit => |rules| stable(rules).classic_commit("", None, -1).is_err(),
        Mutant::ClassicInstanceNotChecked => |rules| {
            let mut group = Group::stable(rules, of_instance("a"));
            group.send_join(of_instance("b"));
            group.classic_commit("a", Some("i"), 1) == Err(ErrorCode::FencedInstanceId)
        },
        Mutant::ClassicCommitWhileCompleting => |rules| {
            let mut group = Group::new(rules);
            group.send_join(first("a", &["range"]));
            group.classic_commit("a", None, 1) == Err(ErrorCode::RebalanceInProgress)
        },
        Mutant::ClassicCommitRefusedWhilePreparing => |rules| {
            let mut group = stable(rules);
            group.send_join(first("b", &["range"]));
            group.classic_commit("a", None, 1).is_ok()
        },
        Mutant::ClassicTransactionNotChecked => |rules| {
            let request = TxnOffsetCommitRequest::new("g", 9, "b", 1, vec![CommitPartition::new("t", 0, 1)]);
            stable(rules).answer(&Request::TxnOffsetCommit(request)) == Err(ErrorCode::UnknownMemberId)
        },
        _ => return None,
    })
}
