"""The program that `converge` needs, for Apache Kafka: it starts one broker, and sets a partition's leader.

The arguments `--set KEY=VALUE` add a setting.
"""

import itertools
import json
import os
import signal
import sys
import uuid

from broker import Broker, temporary_broker
from controller import metadata_record
from vocabulary import BROKER


def serve(broker: Broker) -> None:
    broker.controller.ports |= {peer["id"]: peer["port"] for peer in json.loads(input())["peers"]}
    broker.start_empty()
    print(json.dumps({"port": broker.controller.ports[BROKER], "name": "Apache Kafka"}), flush=True)
    current = None
    for state in map(json.loads, sys.stdin):
        topic_id, values = uuid.UUID(state["topic_id"]).bytes, []
        if topic_id != current:
            if current:
                values.append(metadata_record("RemoveTopicRecord", 0, TopicId=current))
            values.append(metadata_record("TopicRecord", 0, Name=state["topic"], TopicId=topic_id))
            current = topic_id
        fields = {"PartitionId": 0, "Leader": state["leader"], "Isr": state["isr"]}
        fields |= {"LeaderEpoch": state["leader_epoch"], "PartitionEpoch": state["partition_epoch"]}
        broker.publish([*values, broker.controller.partition_record(topic_id, state["replicas"], **fields)])
        print("{}", flush=True)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    with temporary_broker(os.environ["FENCEPOST_KAFKA_JARS"]) as kafka:
        kafka.settings += "".join(f"{value}\n" for flag, value in itertools.pairwise(sys.argv) if flag == "--set")
        serve(kafka)
