"""Configures Kafka's brokers and talks to Clients.java, for the test and for tests/bench/kafka.py."""
import json

ROOT = "/kafka"


def write_settings(folder, name, port, zookeeper):
    """Writes a broker's configuration into the folder, and returns its path. Kafka generates the broker's ID, as by default."""
    path = folder / f"{name}.properties"
    path.write_text(f"""
        listeners=PLAINTEXT://127.0.0.1:{port}
        log.dirs={folder}/{name}
        zookeeper.connect={zookeeper}{ROOT}
        zookeeper.session.timeout.ms=30000
        zookeeper.connection.timeout.ms=180000
        auto.create.topics.enable=false
        offsets.topic.num.partitions=2
        log.cleaner.enable=false
        log.index.size.max.bytes=4096
    """)
    return path


def ask(clients, *command):
    """Runs a command of Clients.java, and returns its result."""
    reply = json.loads(clients.ask(" ".join(map(str, command)), seconds=900))
    assert "error" not in reply, f"{command} failed: {reply['error']}"
    return reply["result"]
