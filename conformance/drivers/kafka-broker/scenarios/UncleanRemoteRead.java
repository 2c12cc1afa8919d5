import harness.Topic;
import java.util.List;
import java.util.Map;
import tiering.TieringScenario;

/**
 * An unclean election cuts the log inside an uploaded segment. In the control, the new leader's first record is smaller, so that its
 * own segment starts at the same offset and replaces the old one. See docs/findings/unclean-remote-read.md.
 */
public final class UncleanRemoteRead extends TieringScenario {
    @Override
    protected void steps() throws Exception {
        Topic bug = tiered("bug", 1, 2);
        Topic control = tiered("control", 1, 2);
        List<Topic> topics = List.of(bug, control);
        for (Topic topic : topics) {
            write(topic, 15);
        }
        cluster.stop(2);
        for (Topic topic : topics) {
            write(topic, 10);
            awaitUpload(topic, 1, 19);
        }
        cluster.stop(1);
        cluster.start(2);
        for (Topic topic : topics) {
            topic.electUncleanly();
            excuseFrom(topic, 15);
            // The large record does not fit, so the new leader starts a segment at offset 15.
            write(topic, 1, topic == bug ? 6 * RECORD_BYTES : RECORD_BYTES);
            write(topic, 20);
        }
        say("broker 2 has replaced the records from offset 15 on", bug, control);
        Reading fromDisk = read(bug);
        control(fromDisk.isClean(), fromDisk.text());

        for (Topic topic : topics) {
            expireLocally(topic, 30, 2);
        }
        judge(control, bug);
        workaround(read(bug, Map.of("max.partition.fetch.bytes", 1)));
    }
}
