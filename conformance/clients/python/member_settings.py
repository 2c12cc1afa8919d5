"""The settings of a group member. kafka-python and aiokafka use the same names."""

import sys
from os import environ

MANUAL = "manual" in sys.argv
SETTINGS = {
    "bootstrap_servers": environ["BOOTSTRAP"],
    "group_id": environ["GROUP"],
    "group_instance_id": environ.get("INSTANCE"),
    "max_poll_interval_ms": int(environ.get("MAX_POLL_MS", "300000")),
    "auto_offset_reset": "latest",
    "isolation_level": "read_committed",
    "heartbeat_interval_ms": 200,
    "enable_auto_commit": not MANUAL,
    "auto_commit_interval_ms": 200,
}
