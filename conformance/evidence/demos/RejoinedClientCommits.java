import groups.GroupScenario;
import groups.Processor;
import harness.Network.Hold;
import harness.Network.Message;
import harness.Topic;
import harness.Transactions;
import harness.Wait;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A member cannot reach the coordinator for longer than its session, and another member takes over and commits. The first one's
 * background thread rejoins. Its new epoch then goes into the transaction of an old batch, or into the resent request of an old
 * commitSync. In the controls, a rebalance listener keeps the member from rejoining. Its commit is then resent without an epoch,
 * which a group accepts once it is empty. See docs/findings/rejoined-client-commits.md.
 */
public final class RejoinedClientCommits extends GroupScenario {
    private static final int RECORDS = 10;
    private static final long NEW_OFFSET = 100;

    private record Result(boolean isRight, String text) {}

    @Override
    protected void run() throws Exception {
        Transactions.useOneReplica(cluster);
        start(1);
        cluster.topic("u").write(RECORDS);
        var suspects = List.of(transaction("plain", CONSUMER, false), resend("plain", CONSUMER, false, false),
                resend("emptied", CONSUMER, true, true));
        var listening = List.of(transaction("listening", CONSUMER, true), resend("listening", CONSUMER, true, false));
        var classic = List.of(transaction("classic", CLASSIC, false), resend("classic", CLASSIC, false, false),
                resend("classic-emptied", CLASSIC, false, true));
        for (Future<Result> run : suspects) {
            bug(!run.get().isRight, run.get().text);
        }
        for (Future<Result> run : listening) {
            control(run.get().isRight, run.get().text);
        }
        for (Future<Result> run : classic) {
            workaround(run.get().isRight, run.get().text);
        }
    }

    /** The application works on a batch during the outage, and then commits it in a transaction. */
    private Future<Result> transaction(String name, String protocol, boolean listens) throws Exception {
        String group = name + "-transaction";
        Topic output = cluster.createTopic(group, Map.of(), 1);
        return Wait.inBackground(() -> {
            var first = new Processor(cluster, group + "-first", join(group, "first", protocol, listens), output);
            first.awaitBatch(RECORDS);
            int epoch = first.consumer.groupMetadata().generationId();
            Hold outage = cluster.network.lose(message -> message.clientId().equals(group + "-first"));
            awaitExpiry(group);
            var second = new Processor(cluster, group + "-second", join(group, "second", protocol, listens), output);
            second.awaitBatch(RECORDS);
            second.process();
            outage.drop();
            Wait.within(SESSION_SECONDS, () -> first.consumer.groupMetadata().generationId() > epoch);
            String outcome = first.process();
            int outputs = first.outputs();
            return new Result(outputs == RECORDS, "%s with a batch from epoch %d; %d inputs have produced %d read_committed outputs"
                    .formatted(outcome, epoch, RECORDS, outputs));
        });
    }

    /** The application is in commitSync during the outage. Afterwards, its heartbeats pass before its commit does. */
    private Future<Result> resend(String name, String protocol, boolean listens, boolean ownerLeaves) {
        String group = name + "-resend";
        String id = group + "-first";
        return Wait.inBackground(() -> {
            var first = join(group, "first", protocol, listens);
            awaitEach(1, first);
            Predicate<Message> isCommit = message -> message.clientId().equals(id) && message.isRequest(ApiKeys.OFFSET_COMMIT);
            Set<Integer> epochs = observeEpochs(isCommit);
            Hold commits = cluster.network.lose(isCommit);
            Future<String> outcome = Wait.inBackground(() -> commit(first, RECORDS));
            commits.awaitMessage();
            Hold heartbeats = cluster.network.lose(message -> message.clientId().equals(id)
                    && (message.isRequest(ApiKeys.HEARTBEAT) || message.isRequest(ApiKeys.CONSUMER_GROUP_HEARTBEAT)));
            awaitExpiry(group);
            var second = join(group, "second", protocol, listens);
            awaitEach(1, second);
            second.commitSync(Map.of(U0, new OffsetAndMetadata(NEW_OFFSET)));
            heartbeats.drop();
            if (Wait.within(SESSION_SECONDS, () -> describe(group).members().size() == 2)) {
                // The client sends a request with the new epoch only after it has handled the heartbeat's response.
                int lost = commits.count();
                Wait.within(SESSION_SECONDS, () -> commits.count() > lost + 1);
            }
            if (ownerLeaves) {
                second.close();
            }
            commits.drop();
            String text = "the commit of " + id + " is " + outcome.get() + " after attempts with the epochs " + epochs;
            long offset = committed(group, U0);
            return new Result(offset == NEW_OFFSET, text + "; the new owner has committed " + NEW_OFFSET + ", and the offset is " + offset);
        });
    }

    /** The member epochs of these commits, in the order of their first use. */
    private Set<Integer> observeEpochs(Predicate<Message> isCommit) {
        Set<Integer> epochs = new CopyOnWriteArraySet<>();
        cluster.network.hold(message -> {
            if (isCommit.test(message)) {
                epochs.add(((OffsetCommitRequestData) message.request()).generationIdOrMemberEpoch());
            }
            return false;
        });
        return epochs;
    }

    private void awaitExpiry(String group) throws Exception {
        Wait.until("the end of the session", () -> describe(group).members().isEmpty());
    }

    private KafkaConsumer<String, String> join(String group, String role, String protocol, boolean listens) {
        Map<String, Object> settings = new HashMap<>(Map.of("client.id", group + "-" + role, "default.api.timeout.ms", 180_000));
        if (protocol.equals(CLASSIC)) {
            settings.put("session.timeout.ms", SESSION_SECONDS * 1000);
        }
        var member = consumer(group, protocol, settings);
        if (listens) {
            subscribeAndListen(member, "u");
        } else {
            member.subscribe(List.of("u"));
        }
        return member;
    }

    private static String commit(KafkaConsumer<String, String> member, long offset) {
        try {
            member.commitSync(Map.of(U0, new OffsetAndMetadata(offset)));
            return "accepted";
        } catch (CommitFailedException refusal) {
            return "rejected";
        }
    }
}
