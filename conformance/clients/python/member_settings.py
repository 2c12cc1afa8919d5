"""The settings of a group member. kafka-python and aiokafka use the same names."""

from os import environ

SETTINGS = {
    "bootstrap_servers": environ["BOOTSTRAP"],
    "group_id": environ["GROUP"],
    "group_instance_id": environ.get("INSTANCE"),
    "max_poll_interval_ms": int(environ.get("MAX_POLL_MS", "300000")),
    "auto_offset_reset": "latest",
    "isolation_level": "read_committed",
    "heartbeat_interval_ms": 200,
    "auto_commit_interval_ms": 200,
}
