//! The replication bounds that users can change, and their limits.

use fencepost_terms::variants::ReplicationRules;

use crate::bounds::Bounds;
use crate::harness::events::Event;
use crate::mutant::Mutant;
use crate::{Replication, Setting};
use fencepost_engine::harness::tunable::{Tunable, mutants};
use fencepost_engine::keys::{Key, only_existing_brokers, positive, require, within};
use fencepost_engine::nouns::Noun;
use fencepost_engine::parts::bugs::Bugs;

const BROKERS: &[&str] = &["A", "B", "C", "D"];

impl Tunable for Replication {
    type Bounds = Bounds;
    type Mutant = Mutant;
    type Rules = ReplicationRules;

    const FIXED: &'static str = super::FIXED;

    fn mutants() -> Vec<(Self::Mutant, String, &'static str)> {
        mutants()
    }

    fn bounds(&self) -> Bounds {
        self.setting.bounds
    }

    #[expect(clippy::too_many_lines, reason = "it is a table")]
    fn keys(bounds: &mut Bounds) -> Vec<Key<'_>> {
        let Bounds { fenced, stops, lossy, damages, moves, .. } = *bounds;
        let having = |budgets: &[u8]| -> u8 {
            (0..bounds.brokers).filter(|id| budgets[usize::from(*id)] > 0).map(|id| 1 << id).sum()
        };
        let (crashing, elects) = (having(&bounds.crashes), bounds.epochs > 0 && bounds.brokers > 1);
        let restarting = if bounds.restarts { crashing } else { 0 };
        // The controller also fences a broker that restarts.
        let deactivates = bounds.fences > 0 && fenced != 0 || restarting != 0 || bounds.shutdowns > 0;
        vec![
            Key::number(
                "brokers",
                &mut bounds.brokers,
                1..=4,
                "Brokers; those outside start.isr start without the partition",
            )
            .counts(Noun::Broker)
            .limits(&[Noun::Replica])
            .kafka("replication.factor"),
            Key::number("min_isr", &mut bounds.min_isr, 1..=4, "Minimum ISR size").kafka("min.insync.replicas"),
            Key::flag("elr", &mut bounds.elr, "The controller keeps eligible leader replicas (KIP-966)")
                .kafka_as("eligible.leader.replicas.version", positive),
            Key::choice("start.leader", &mut bounds.start.leader, BROKERS.iter().copied().zip(0..), "The first leader"),
            Key::number(
                "start.records",
                &mut bounds.start.records,
                0..=4,
                "Records at the start; committed if start.isr meets min_isr",
            )
            .limits(&[Noun::Record]),
            Key::set("start.isr", &mut bounds.start.isr, BROKERS, "The ISR at the start"),
            Key::flag("start.checkpointed", &mut bounds.start.checkpointed, "High watermarks start checkpointed"),
            Key::per_broker("writes", &mut bounds.writes, 4, "Records that each broker appends as the leader")
                .counts(Noun::Record),
            Key::number("offsets", &mut bounds.offsets, 0..=8, "Maximum log end offset"),
            Key::number(
                "epochs",
                &mut bounds.epochs,
                0..=6,
                "Leader epoch after which the controller starts no election",
            )
            .caps(Noun::Election),
            Key::number("preferred", &mut bounds.preferred, 0..=6, "Preferred leader elections")
                .counts(Noun::Election)
                .fault(Event::PreferredElection, "preferred leader elections")
                .needs(elects, "broker A in the ISR while another broker leads"),
            Key::number("chosen", &mut bounds.chosen, 0..=6, "Elections of any ISR member")
                .counts(Noun::Election)
                .fault(Event::ChosenElection, "elections of any ISR member")
                .needs(elects, "a follower in the ISR, and epochs above 0"),
            Key::number("unclean", &mut bounds.unclean, 0..=6, "Unclean elections, when there is no leader")
                .counts(Noun::Election)
                .kafka_switch("unclean.leader.election.enable")
                .fault(Event::UncleanElection, "unclean elections")
                .needs(
                    elects && deactivates,
                    "every ISR member fenced or shut down while another broker runs; see fences, shutdowns and shrinks",
                ),
            Key::number("fences", &mut bounds.fences, 0..=6, "Times that the controller fences a broker")
                .counts(Noun::Fence)
                .fault(Event::Fence, "fencing a live broker")
                .needs(fenced != 0, "a broker in fenced"),
            Key::set("fenced", &mut bounds.fenced, BROKERS, "Brokers that can be fenced")
                .limits(&[Noun::Fence])
                .only_with("fences"),
            Key::number("unfences", &mut bounds.unfences, 0..=6, "Times that the controller unfences a broker")
                .fault(Event::Unfence, "the return of a fenced broker")
                .needs(deactivates, "a broker that was fenced or has restarted"),
            Key::number("shutdowns", &mut bounds.shutdowns, 0..=4, "Controlled shutdowns")
                .kafka_switch("controlled.shutdown.enable")
                .fault(Event::Shutdown, "controlled shutdowns"),
            Key::per_broker("crashes", &mut bounds.crashes, 6, "Crashes of each broker")
                .counts(Noun::Crash)
                .fault(Event::Crash, "broker crashes"),
            Key::set("stops", &mut bounds.stops, BROKERS, "Brokers that can stop cleanly instead of crashing")
                .fault(Event::CleanStop, "clean stops")
                .needs(crashing & stops != 0, "crashes for the same broker"),
            Key::set("damages", &mut bounds.damages, BROKERS, "Brokers whose epoch checkpoint can be damaged")
                .fault(Event::DamagedCheckpoint, "damaged epoch checkpoints")
                .needs(restarting & damages != 0, "crashes for the same broker, and restarts"),
            Key::flag("restarts", &mut bounds.restarts, "A crashed broker restarts").only_with("crashes").fault_if(
                restarting != 0,
                Event::Restart,
                "broker restarts",
            ),
            Key::set("lossy", &mut bounds.lossy, BROKERS, "Brokers that can lose unflushed records in a crash")
                .fault(Event::LostRecords, "losing unflushed records")
                .needs(restarting & lossy != 0, "a record above flushed at a broker that crashes and restarts"),
            Key::number("flushed", &mut bounds.flushed, 0..=8, "Offset below which records survive a crash")
                .only_with("lossy"),
            Key::per_broker("fails", &mut bounds.fails, 7, "Request timeouts of each broker")
                .fault(Event::RequestTimeout, "request timeouts")
                .needs(true, "a broker that fetches as a follower"),
            Key::number("shrinks", &mut bounds.shrinks, 0..=4, "Times that each leader checks for lagging followers")
                .fault(Event::LagShrink, "ISR shrinks for lag")
                .needs(true, "an ISR member that is behind the leader's log end"),
            Key::flag("expires", &mut bounds.expires, "A waiting fetch can time out")
                .fault(Event::FetchTimeout, "fetch timeouts")
                .needs(true, "a follower"),
            Key::flag("checkpoints", &mut bounds.checkpoints, "Running brokers checkpoint the high watermark"),
            Key::number("batch", &mut bounds.batch, 1..=255, "Metadata records that a broker applies at once"),
            Key::set("pairs", &mut bounds.pairs, BROKERS, "Brokers that append batches of two records")
                .only_with("writes"),
            Key::set("old_formats", &mut bounds.old_formats, BROKERS, "Brokers whose records have no leader epoch"),
            Key::set("moves", &mut bounds.moves, BROKERS, "Brokers that move their replica to another disk")
                .fault(Event::Move, "moves to another disk"),
            Key::number("outages", &mut bounds.outages, 0..=15, "Outages of the disk that a replica moves to")
                .fault(Event::DiskOutage, "disk outages")
                .needs(moves != 0, "moves"),
            Key::flag(
                "split_fetches",
                &mut bounds.split_fetches,
                "A leader reads a fetch and records its position in two steps",
            ),
            Key::number(
                "resends",
                &mut bounds.resends,
                0..=4,
                "AlterPartition requests that each broker resends after a timeout",
            )
            .fault(Event::Resend, "resent proposals")
            .needs(true, "a leader that proposes an ISR change"),
            Key::set(
                "unnoticed",
                &mut bounds.unnoticed,
                BROKERS,
                "Followers that can restart before the controller notices a crash",
            )
            .only_with("crashes"),
            Key::flag(
                "settles",
                &mut bounds.settles,
                "Convergence is checked at rest, even if further faults are allowed",
            ),
            Key::flag(
                "clean_starts",
                &mut bounds.clean_starts,
                "A broker that stopped cleanly stays eligible when it registers again",
            )
            .only_with("stops"),
            Key::flag(
                "idle_checkpoints",
                &mut bounds.idle_checkpoints,
                "Running brokers also checkpoint an unchanged high watermark",
            )
            .only_with("checkpoints"),
            Key::flag(
                "counts_epochs",
                &mut bounds.counts_epochs,
                "No leader epoch is reserved for a restart, and a registration that needs a seventh is dropped",
            )
            .only_with("crashes"),
            Key::flag(
                "acks_one",
                &mut bounds.acks_one,
                "A leader below min.insync.replicas appends writes with acks=1",
            ),
        ]
    }

    fn validate(bounds: &Bounds, _: Self::Mutant) -> Result<(), String> {
        let start = bounds.start;
        require(start.isr >> bounds.brokers == 0, "start.isr names a broker that does not exist")?;
        require(start.isr >> start.leader & 1 == 1, "start.isr must contain start.leader")?;
        let sets = [
            ("fenced", bounds.fenced),
            ("stops", bounds.stops),
            ("damages", bounds.damages),
            ("lossy", bounds.lossy),
            ("pairs", bounds.pairs),
            ("old_formats", bounds.old_formats),
            ("moves", bounds.moves),
            ("unnoticed", bounds.unnoticed),
        ];
        let budgets = [("writes", &bounds.writes[..]), ("crashes", &bounds.crashes), ("fails", &bounds.fails)];
        only_existing_brokers(BROKERS, bounds.brokers, &sets, &budgets)?;
        let mut restarts = 0;
        for (id, name) in (0..bounds.brokers).zip(BROKERS) {
            let (writes, crashes) = (bounds.writes[usize::from(id)], bounds.crashes[usize::from(id)]);
            // A record's id has two bits per writer. The old format reserves one value.
            let records = writes + if id == start.leader { start.records } else { 0 };
            let what = format!("the number of records that {name} appends, writes + start.records,");
            within(what, records, 0..=4 - (bounds.old_formats >> id & 1))?;
            require(
                bounds.moves >> id & 1 == 0 || crashes == 0,
                format_args!("{name} is in moves, so it cannot crash"),
            )?;
            restarts += if bounds.restarts { crashes } else { 0 };
        }
        let elections =
            bounds.preferred + bounds.chosen + bounds.unclean + bounds.fences + bounds.unfences + bounds.shutdowns;
        within(
            "the highest leader epoch, one per election up to `epochs` and one per restart,",
            elections.min(bounds.epochs) + if bounds.counts_epochs { 0 } else { restarts },
            0..=6,
        )
    }

    fn rebuilt(&self, _: &'static str, rules: Self::Rules, mutants: &[Mutant], bounds: Bounds) -> Self {
        Self::new(Setting { bugs: Bugs::of(mutants), bounds, ..self.setting.with_rules(rules) })
    }
}
