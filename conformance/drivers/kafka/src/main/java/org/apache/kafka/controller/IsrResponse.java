package org.apache.kafka.controller;

import fencepost.kafka.Requested;
import java.util.List;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/** Reads the controller's response to AlterPartition. The leader adopts its values, so they must be the controller's own. */
final class IsrResponse {
    private IsrResponse() {
    }

    static AlterPartitionResponseData.PartitionData partition(AlterPartitionResponseData response) {
        return Requested.partition("an AlterPartition response", response.topics(), it -> it.topicId(), ControllerDecision.TOPIC_ID,
            it -> it.partitions(), it -> it.partitionIndex(), 0);
    }

    /** Applies an accepted change, checks its response, and returns the partition. */
    static PartitionRegistration replay(ControllerResult<AlterPartitionResponseData> result, ReplicationControlManager controller) {
        result.records().forEach(record -> controller.replay((PartitionChangeRecord) record.message()));
        PartitionRegistration state = controller.getPartition(ControllerDecision.TOPIC_ID, 0);
        check(partition(result.response()), state);
        return state;
    }

    /** {@code state} is the partition after the request's records have been replayed. */
    static void check(AlterPartitionResponseData.PartitionData response, PartitionRegistration state) {
        if (response.errorCode() == Errors.NONE.code()) {
            Requested.same("the leader, leader epoch, partition epoch, ISR and recovery state of an AlterPartition response",
                List.of(response.leaderId(), response.leaderEpoch(), response.partitionEpoch(), response.isr(), response.leaderRecoveryState()),
                List.of(state.leader, state.leaderEpoch, state.partitionEpoch, Replicas.toList(state.isr), state.leaderRecoveryState.value()));
        }
    }
}
