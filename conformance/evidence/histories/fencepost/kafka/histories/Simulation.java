package fencepost.kafka.histories;

import fencepost.kafka.ClusterMetadata;
import fencepost.kafka.Requests;
import fencepost.kafka.histories.Step.Chance;
import fencepost.kafka.histories.Step.Pick;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TransactionResult;

/** Runs one history, then ends all faults and checks the final state. */
final class Simulation {
    private static final List<List<String>> SUBSCRIPTIONS = List.of(List.of("t"), List.of("t", "u"), List.of("u"), List.of("t", "v"));
    private static final List<String> ADMINISTERED_TOPICS = List.of("t", "u");
    private static final List<String> GROWING_TOPICS = List.of("t", "v");
    private static final List<ConsumerStyle> CONSUMER_STYLES =
        List.of(ConsumerStyle.DEFAULT, ConsumerStyle.RANGE_ASSIGNOR, ConsumerStyle.DEFAULT, ConsumerStyle.PATTERN);
    private static final int TIMEOUT_ROUNDS = Setup.REBALANCE_TIMEOUT_MS / Setup.ROUND_MS + 1;
    private static final int MAX_SETTLING_ROUNDS = 60;
    private static final int MAX_PARTITIONS = 5;
    private static final int QUARTERS = 4;

    private enum ConsumerStyle { DEFAULT, RANGE_ASSIGNOR, PATTERN }

    final Journal journal;
    private final Setup setup;
    private final ClusterMetadata cluster = new ClusterMetadata(Map.of("t", 3, "u", 1, "v", 2, "store", 3));
    private final List<Seat> seats = IntStream.range(0, Step.SEATS).mapToObj(Seat::new).toList();
    private final Broker broker;
    private final MemberChecks members;
    private final Offsets offsets;
    private final Network network;
    private final LateCommits lateCommits;
    private boolean endedWithConsumers;

    private Simulation(History history, boolean keepsLines) {
        SeededIds.restart(history.seed());
        journal = new Journal(keepsLines);
        setup = Setup.of(history.options());
        broker = new Broker(setup, cluster, new OffsetsLog(), journal);
        broker.finishLoad();
        members = new MemberChecks(setup, seats, broker, cluster, journal);
        offsets = new Offsets(journal, cluster);
        network = new Network(broker, members, journal);
        lateCommits = new LateCommits(members, offsets, network);
    }

    static Simulation run(History history, boolean keepsLines) {
        Simulation simulation = new Simulation(history, keepsLines);
        for (Step step : history.steps()) {
            simulation.unlessFailed(() -> simulation.take(step));
        }
        simulation.unlessFailed(simulation::endFaults);
        simulation.unlessFailed(simulation::settle);
        simulation.unlessFailed(simulation::checkSettledGroup);
        return simulation;
    }

    long responses() {
        return network.exchanges();
    }

    /** True if the final checks had a consumer to judge. */
    boolean endedWithConsumers() {
        return endedWithConsumers;
    }

    private void unlessFailed(Runnable action) {
        if (journal.failure() == null) {
            action.run();
        }
    }

    private void take(Step step) {
        Seat seat = seats.get(step.seat());
        switch (step.kind()) {
            case START_CLASSIC, START_CONSUMER, START_STREAMS -> start(seat, step);
            case POLL -> poll(seat, true, Network.Fate.ARRIVES);
            case HEARTBEAT -> poll(seat, false, Network.Fate.ARRIVES);
            case DELAY -> poll(seat, !step.has(Chance.APPLICATION_IS_BUSY),
                step.has(Chance.WAITS_FOR_RESPONSE) ? Network.Fate.DELAYED : Network.Fate.DELAYED_PAST_TIMEOUT);
            case LOSE_RESPONSE -> poll(seat, true, Network.Fate.RESPONSE_LOST);
            case DELIVER -> {
                if (!seat.network.isEmpty()) {
                    network.deliver(seat, step.pick(Pick.DELAYED_REQUEST, seat.network));
                }
            }
            case RUN -> rounds(step.pick(Pick.ROUNDS, List.of(1, 2, 3, 4)), null, false);
            case PAUSE -> pause(seat, step.has(Chance.KEEPS_SENDING_HEARTBEATS));
            case SUBSCRIBE -> subscribe(seat, step.pick(Pick.NEW_SUBSCRIPTION, SUBSCRIPTIONS));
            case UNSUBSCRIBE -> leave(seat, sometimesLate(step), false);
            case CLOSE -> leave(seat, sometimesLate(step), true);
            case CLOSE_ALL -> seats.forEach(each -> leave(each, Network.Fate.ARRIVES, true));
            case CRASH -> crash(seat);
            case COMMIT, TRANSACTIONAL_COMMIT -> commit(seat, step);
            case END_TRANSACTION -> endTransaction(step.seat(), step.has(Chance.ABORTS) ? TransactionResult.ABORT : TransactionResult.COMMIT);
            case ADMIN_COMMIT -> network.send("admin", offsets.commit(null, administeredPartition(step), () -> null, null));
            case DELETE_OFFSETS -> network.send("admin", offsets.deleteOffset(administeredPartition(step)));
            case DELETE_GROUP -> network.send("admin", offsets.deleteGroup());
            case REMOVE_MEMBER -> removeMember(seat);
            case RETENTION_PASSES -> passRetention();
            case ADD_PARTITION -> addPartition(step.pick(Pick.TOPIC, GROWING_TOPICS));
            case DELETE_OR_CREATE_TOPIC -> deleteOrCreate("u");
            case FAIL_OVER -> failOver(!step.has(Chance.KEEPS_UNREPLICATED_RECORDS), step.has(Chance.LOADS_SLOWLY));
            case COMPACT -> compact(step.pick(Pick.COMPACTED_QUARTERS, List.of(4, 3, 2, 1)), step.has(Chance.REMOVES_TOMBSTONES));
            case STOP_REPLICATION -> broker.stopReplication();
            case REJECT_WRITE -> broker.rejectNextWrite();
            case RECOVER -> broker.recover();
        }
        if (!broker.isHealthy()) {
            seats.forEach(each -> each.disturbed = true);
        }
    }

    private static Network.Fate sometimesLate(Step step) {
        return step.has(Chance.LEAVE_IS_DELAYED) ? Network.Fate.DELAYED_PAST_TIMEOUT : Network.Fate.ARRIVES;
    }

    private static TopicPartition administeredPartition(Step step) {
        return new TopicPartition(step.pick(Pick.TOPIC, ADMINISTERED_TOPICS), 0);
    }

    private void compact(int quarters, boolean removesTombstones) {
        journal.note(() -> "the cleaner compacts " + quarters + "/4 of the log" + (removesTombstones ? ", and removes tombstones" : ""));
        broker.log.compact(broker.log.endOffset() * quarters / QUARTERS, removesTombstones);
    }

    /** Replaces the seat's process. */
    private void start(Seat seat, Step step) {
        if (step.has(Chance.PREDECESSOR_CRASHES)) {
            crash(seat);
        } else {
            leave(seat, Network.Fate.ARRIVES, true);
        }
        String name = seat.name + ++seat.starts;
        boolean isStatic = step.has(step.kind() == Step.Kind.START_STREAMS ? Chance.STATIC_STREAMS_MEMBER : Chance.STATIC_MEMBER);
        String instanceId = isStatic ? seat.name : null;
        List<String> topics = step.pick(Pick.FIRST_SUBSCRIPTION, SUBSCRIPTIONS);
        Client client = switch (step.kind()) {
            case START_CLASSIC ->
                new ClassicClient(name, instanceId, topics, cluster, setup.has(Setup.Option.COOPERATIVE), step.has(Chance.PREFERS_ROUND_ROBIN));
            case START_CONSUMER -> {
                ConsumerStyle style = step.pick(Pick.CONSUMER_STYLE, CONSUMER_STYLES);
                String assignor = style == ConsumerStyle.RANGE_ASSIGNOR ? "range" : null;
                yield new ConsumerClient(name, instanceId, topics, cluster, style == ConsumerStyle.PATTERN, assignor);
            }
            default -> new StreamsClient(name, instanceId, cluster, setup.has(Setup.Option.STANDBY_TASKS));
        };
        journal.note(() -> name + " starts as a " + (client.instanceId == null ? "" : "static ") + client.protocol() + " member");
        seat.client = client;
        seat.ownedSince.clear();
        members.started(client);
    }

    private void poll(Seat seat, boolean applies, Network.Fate fate) {
        if (!seat.isSubscribed() || journal.failure() != null) {
            return;
        }
        Client client = seat.client;
        if (client.pending != null && broker.loop.nowMs() - client.pendingSinceMs > Setup.REBALANCE_TIMEOUT_MS + 2 * Setup.ROUND_MS) {
            journal.note(() -> client.name + "'s request times out");
            client.timedOut();
        }
        if (applies) {
            client.poll();
            members.ownershipChanged(seat);
        }
        if (client.pending == null) {
            client.pending = client.next();
            client.pendingSinceMs = broker.loop.nowMs();
            network.send(seat, client.pending, fate);
        }
        if (setup.has(Setup.Option.LATE_COMMITS)) {
            lateCommits.afterPoll(seat);
        }
    }

    /** In each round, every client polls. The paused one is silent, or only sends heartbeats. */
    private void rounds(int count, Seat paused, boolean heartbeats) {
        for (int round = 0; round < count; round++) {
            for (Seat seat : seats) {
                long changes = network.changes();
                if (seat != paused || heartbeats) {
                    poll(seat, seat != paused, Network.Fate.ARRIVES);
                }
                // A client acts on a response at once, without waiting for its heartbeat interval.
                if (seat != paused && network.changes() != changes) {
                    poll(seat, true, Network.Fate.ARRIVES);
                }
            }
            if (journal.failure() != null) {
                return;
            }
            journal.note(() -> Report.ROUND);
            broker.loop.advance(Setup.ROUND_MS);
            network.noteGroupType();
        }
    }

    private void pause(Seat seat, boolean heartbeats) {
        if (seat.isSubscribed()) {
            journal.note(() -> seat.client.name + (heartbeats ? " stops polling" : " pauses") + " for " + TIMEOUT_ROUNDS * Setup.ROUND_MS / 1000 + " s");
            seat.disturbed = true;
        }
        rounds(TIMEOUT_ROUNDS, seat, heartbeats);
    }

    private void subscribe(Seat seat, List<String> topics) {
        if (seat.client != null) {
            seat.client.subscribe(topics);
            journal.note(() -> seat.client.name + " subscribes to " + seat.client.topics);
        }
    }

    private void leave(Seat seat, Network.Fate fate, boolean closes) {
        Client client = seat.client;
        if (client != null) {
            journal.note(() -> client.name + (closes ? " closes" : " unsubscribes"));
        }
        if (seat.isSubscribed()) {
            client.pending = null;
            client.subscribe(List.of());
            seat.ownedSince.clear();
            network.send(seat, client.leave(), fate);
        }
        if (closes) {
            seat.client = null;
        }
    }

    private void crash(Seat seat) {
        if (seat.client != null) {
            journal.note(() -> seat.client.name + " crashes");
            seat.instanceTaken |= seat.client.instanceId != null;
            seat.client = null;
        }
    }

    private void commit(Seat seat, Step step) {
        if (seat.isSubscribed() && seat.client.epoch > 0 && !seat.ownedSince.isEmpty()) {
            List<TopicPartition> owned = seat.owned();
            Long producerId = step.kind() == Step.Kind.COMMIT ? null : Long.valueOf(step.seat());
            List<TopicPartition> committed = step.has(Chance.COMMITS_ALL_PARTITIONS) ? owned : List.of(step.pick(Pick.COMMITTED_PARTITION, owned));
            Network.Fate fate = step.has(Chance.COMMIT_IS_DELAYED) ? Network.Fate.DELAYED : Network.Fate.ARRIVES;
            for (TopicPartition partition : committed) {
                network.send(seat, offsets.commit(seat.client, partition, members.successor(seat, partition), producerId), fate);
            }
        }
    }

    private void endTransaction(int seat, TransactionResult result) {
        Client.Request request = offsets.endTransaction(seat, result);
        if (request != null && broker.isHealthy()) {
            network.send(seats.get(seat).name + "'s producer", request);
        }
    }

    private void removeMember(Seat seat) {
        seat.disturbed = true;
        var data = new LeaveGroupRequestData().setGroupId(Requests.GROUP)
            .setMembers(List.of(new LeaveGroupRequestData.MemberIdentity().setGroupInstanceId(seat.name)));
        network.send("admin", new Client.Request(() -> "LeaveGroup(instance " + seat.name + ")", service -> service
            .leaveGroup(Client.context(ApiKeys.LEAVE_GROUP), data)
            .thenApply(response -> new Client.Response(Errors.forCode(response.errorCode()), () -> "accepted", false, () -> { }))));
    }

    private Map<String, Integer> partitionCounts() {
        Map<String, Integer> counts = new TreeMap<>();
        cluster.topics().forEach((name, topic) -> counts.put(name, topic.partitions()));
        return counts;
    }

    private void addPartition(String topic) {
        Map<String, Integer> counts = partitionCounts();
        if (counts.merge(topic, 1, Integer::sum) <= MAX_PARTITIONS) {
            journal.note(() -> "topic " + topic + " gets another partition");
            // A changelog needs as many partitions as its source topic.
            counts.put("store", counts.get("t"));
            ServiceRelease.onMetadataUpdate(broker.service, cluster.replaceTopics(counts), List.of());
        }
    }

    private void deleteOrCreate(String topic) {
        // The service blocks until the deletion of the offsets is replicated.
        broker.recover();
        Map<String, Integer> counts = partitionCounts();
        List<TopicPartition> deleted = counts.remove(topic) == null ? List.of() : List.of(new TopicPartition(topic, 0));
        journal.note(() -> "topic " + topic + (deleted.isEmpty() ? " is created" : " is deleted"));
        if (deleted.isEmpty()) {
            counts.put(topic, 1);
        }
        members.topicDeleted(topic);
        offsets.topicDeleted(deleted);
        ServiceRelease.onMetadataUpdate(broker.service, cluster.replaceTopics(counts), deleted);
    }

    private void failOver(boolean losesUnreplicated, boolean slowly) {
        if (broker.isHealthy()) {
            compareWithLoaded(broker.log.copy(), "the log");
        }
        if (journal.failure() != null) {
            return;
        }
        boolean loses = losesUnreplicated && broker.log.highWatermark() < broker.log.endOffset();
        journal.note(() -> "the coordinator fails over" + (loses ? ", loses its unreplicated records" : "") + (slowly ? ", and is loading" : ""));
        broker.failOver(losesUnreplicated);
        if (!slowly) {
            broker.finishLoad();
            unlessFailed(() -> offsets.check(broker.service));
        }
    }

    private void compareWithLoaded(OffsetsLog log, String how) {
        Journal loading = new Journal(false);
        Broker loaded = new Broker(setup, cluster, log, loading);
        loaded.finishLoad();
        if (loading.failure() == null) {
            LoadCheck.compare(broker, loaded, how, journal);
        } else {
            journal.note(() -> "another coordinator loads " + how);
            journal.fail(loading.failure().kind(), loading.failure().detail());
        }
    }

    /** Loads the log as it is, and as the cleaner could leave it. */
    private void checkLoads() {
        compareWithLoaded(broker.log.copy(), "the log");
        checkCompactedLoad(QUARTERS);
        checkCompactedLoad(QUARTERS - 1);
    }

    private void checkCompactedLoad(int quarters) {
        OffsetsLog compacted = broker.log.copy();
        compacted.compact(compacted.endOffset() * quarters / QUARTERS, false);
        unlessFailed(() -> compareWithLoaded(compacted, "the compacted log"));
    }

    private void endFaults() {
        journal.note(() -> "the faults end");
        broker.recover();
        for (Seat seat : seats) {
            for (Seat.Delayed delayed : List.copyOf(seat.network)) {
                if (seat.client != null && seat.client.pending == delayed.request()) {
                    network.deliver(seat, delayed);
                }
            }
        }
        unlessFailed(() -> offsets.check(broker.service));
        unlessFailed(this::checkLoads);
    }

    /** Runs until the group has been idle for longer than every timeout. */
    private void settle() {
        int idleRounds = 0;
        for (int round = 0; round < MAX_SETTLING_ROUNDS && journal.failure() == null; round++) {
            long changes = network.changes();
            rounds(1, null, false);
            idleRounds = network.changes() == changes && members.unsettled() == null ? idleRounds + 1 : 0;
            if (idleRounds == TIMEOUT_ROUNDS) {
                return;
            }
        }
        Journal.Failure failure = Objects.requireNonNullElse(members.unsettled(), members.unsettled("the group never becomes idle", "it keeps rebalancing"));
        journal.fail(failure.kind(), failure.detail());
    }

    /** A fail-over must not disturb a settled group, every owner can commit, and the members' sessions still expire. */
    private void checkSettledGroup() {
        IntStream.range(0, Step.SEATS).forEach(seat -> endTransaction(seat, TransactionResult.COMMIT));
        checkCompactedLoad(QUARTERS);
        unlessFailed(() -> failOver(false, false));
        long changes = network.changes();
        unlessFailed(() -> rounds(2, null, false));
        if (network.changes() != changes) {
            journal.fail("member: a fail-over disturbs a settled " + members.groupType() + " group", "a heartbeat gets an error or a new assignment");
        }
        unlessFailed(this::checkOwnersCommits);
        unlessFailed(() -> offsets.check(broker.service));
        unlessFailed(this::checkOffsetsStay);
        unlessFailed(this::checkSessions);
    }

    /** Neither the retention period nor an administrator can remove the offset of a partition that has a consumer. */
    private void checkOffsetsStay() {
        List<TopicPartition> consumed = seats.stream().filter(Seat::isSubscribed).flatMap(seat -> seat.owned().stream())
            .filter(partition -> cluster.topic(partition.topic()) != null).toList();
        if (consumed.isEmpty()) {
            return;
        }
        List<Long> before = offsets.fetch(broker.service, consumed);
        network.send("admin", offsets.deleteOffset(consumed.get(0)));
        network.send("admin", offsets.deleteGroup());
        passRetention();
        rounds(Setup.CLEANUP_INTERVAL_MS / Setup.ROUND_MS + 1, null, false);
        if (!offsets.fetch(broker.service, consumed).equals(before)) {
            journal.fail("offsets: the offset of a consumed partition is removed (" + members.groupType() + " group)", "the members consume " + consumed);
        }
    }

    private void passRetention() {
        journal.note(() -> "the offsets' retention period passes");
        broker.loop.clock.advance(TimeUnit.MINUTES.toMillis(Setup.RETENTION_MINUTES));
        offsets.retentionPassed();
    }

    private void checkOwnersCommits() {
        for (Seat seat : seats.stream().filter(Seat::isSubscribed).toList()) {
            for (TopicPartition partition : seat.owned()) {
                endedWithConsumers = true;
                var response = network.send(seat.client.name, offsets.commit(seat.client, partition, () -> null, null)).getNow(null);
                if (response == null || response.error() != Errors.NONE && cluster.topic(partition.topic()) != null) {
                    journal.fail("offsets: the owner's commit is rejected (" + members.groupType() + " group)", seat.client.name + " owns " + partition);
                }
            }
        }
    }

    private void checkSessions() {
        seats.forEach(this::crash);
        journal.note(() -> "the coordinator fails over");
        broker.failOver(false);
        broker.finishLoad();
        rounds(3 * TIMEOUT_ROUNDS, null, false);
        if (!broker.members().isEmpty()) {
            journal.fail("convergence: a dead member stays after a fail-over (" + members.groupType() + " group)", Client.sorted(broker.members().keySet()));
        }
    }
}
