#!/usr/bin/python3
"""Measures Kafka 3.9 on three Vivarium servers and on three Apache ZooKeeper servers, in alternating rounds.

Each round starts new servers and three new brokers, and warms up the servers with `viv bench`. It then measures:

  creation    the time to create topics of 100 partitions, one after another, until every partition has a leader
  controller  the time from deleting /controller until the next controller has created a topic; the median of three changes

It needs Maven and a JDK, which `installers/setup --tests --applications` installs. The result is a Markdown table.
"""
import argparse
import contextlib
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time

from kazoo.client import KazooClient

TESTS = pathlib.Path(__file__).resolve().parent.parent
sys.path[:0] = [str(TESTS / folder) for folder in ("interop", "applications", "applications/kafka")]
import brokers  # noqa: E402
import java  # noqa: E402
import maven  # noqa: E402
import peers  # noqa: E402
import releases  # noqa: E402

NAMES = {"apache": f"Apache ZooKeeper {releases.NEWEST}", "vivarium": "Vivarium"}
TOPIC_SIZE = 100


def start_servers(stack, kind, arguments):
    options = ["-Xmx1000m", f"-XX:+Use{arguments.collector}"]
    default_preallocation = "preAllocSize=65536\n"  # The tests use a smaller one.
    ensemble = stack.enter_context(peers.Ensemble([kind] * 3, tick_ms=2000, extra=default_preallocation, java=options))
    for server in ensemble.servers:
        server.classpath = releases.class_path(releases.NEWEST)
    ensemble.start()

    for load in "write", "read":
        subprocess.run([peers.VIV, "bench", "--server", ensemble.connect_string(), "--workload", load, "--rounds", "1",
                        "--seconds", str(arguments.warm_up), "--warm-up", "0"], check=True, stdout=subprocess.DEVNULL)
    return ensemble


def start_kafka(stack, ensemble):
    """Starts the brokers, and returns the clients once all brokers have registered."""
    class_path = maven.application(TESTS / "applications/kafka")

    def start(name, *command):
        process = java.Java(ensemble.folder / f"{name}.log", class_path, *command, heap="1g", java=["java"])
        stack.callback(process.kill)
        return process

    ports = peers.free_ports(3)
    for port in ports:
        start(f"broker{port}", "kafka.Kafka", brokers.write_settings(ensemble.folder, f"broker{port}", port, ensemble.connect_string()))
    clients = start("clients", "Clients", ",".join(f"127.0.0.1:{port}" for port in ports))

    peers.wait_for("the controller to know all brokers", lambda: brokers.ask(clients, "create", "warm-up", 3, 3), interval=1)
    return clients


def time_creation(clients, partitions):
    def all_have_leaders():
        topics = brokers.ask(clients, "cluster")["topics"]
        leaders = [each["leader"] for name in topics if name.startswith("topic") for each in topics[name]["partitions"]]
        return len(leaders) == partitions and -1 not in leaders

    started = time.monotonic()
    for first in range(0, partitions, TOPIC_SIZE):
        brokers.ask(clients, "create", f"topic{first}", min(TOPIC_SIZE, partitions - first), 1)
    peers.wait_for("the partitions' leaders", all_have_leaders, 900)
    return time.monotonic() - started


def time_controller_change(clients, zookeeper):
    epoch = int(zookeeper.get("/controller_epoch")[0])
    started = time.monotonic()
    zookeeper.delete("/controller")
    peers.wait_for("an election", lambda: zookeeper.exists("/controller"), interval=0.005)
    brokers.ask(clients, "create", f"probe{epoch}", 1, 1)
    seconds = time.monotonic() - started

    zookeeper.sync("/")
    assert int(zookeeper.get("/controller_epoch")[0]) == epoch + 1, "there was not exactly one election"
    return seconds


def measure_round(kind, arguments):
    """Returns the two times in seconds."""
    with contextlib.ExitStack() as stack:
        ensemble = start_servers(stack, kind, arguments)
        clients = start_kafka(stack, ensemble)
        creation = time_creation(clients, arguments.partitions)

        zookeeper = KazooClient(ensemble.connect_string() + brokers.ROOT, timeout=60)
        zookeeper.start()
        stack.callback(zookeeper.stop)
        return creation, statistics.median(time_controller_change(clients, zookeeper) for _ in range(3))


def print_table(results, partitions):
    print(f"\n| Seconds: median (range) | {' | '.join(NAMES.values())} | Ratio |\n|---|---|---|---|")
    for index, title in enumerate((f"Kafka creates {partitions:,} partitions", "Kafka changes its controller")):
        apache, ours = ([times[index] for times in results[kind]] for kind in NAMES)
        cells = [f"{statistics.median(times):.2f} ({min(times):.2f} to {max(times):.2f})" for times in (apache, ours)]
        print(f"| {title} | {' | '.join(cells)} | {statistics.median(apache) / statistics.median(ours):.1f} |")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", default="build/package/bin/viv")
    parser.add_argument("--java", default="java", help="the JVM of Apache's servers; Kafka always uses the default one")
    parser.add_argument("--collector", choices=("G1GC", "ZGC"), default="G1GC", help="the garbage collector of Apache's servers")
    parser.add_argument("--dir", default="build/bench", help="a folder on the disk that the servers and brokers should use")
    parser.add_argument("--partitions", type=int, default=5000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--warm-up", type=float, default=8, help="seconds of writes, and then of reads, before each round")
    arguments = parser.parse_args()

    peers.VIV, peers.JAVA = str(pathlib.Path(arguments.viv).resolve()), [arguments.java]
    folder = pathlib.Path(arguments.dir).resolve()
    folder.mkdir(parents=True, exist_ok=True)
    tempfile.tempdir = str(folder)

    results = {kind: [] for kind in NAMES}
    for number in range(1, arguments.rounds + 1):
        for kind, name in NAMES.items():
            creation, change = measure_round(kind, arguments)
            results[kind].append((creation, change))
            print(f"Round {number}, {name}: creation {creation:.2f} s, controller {change:.2f} s", flush=True)
    print_table(results, arguments.partitions)


if __name__ == "__main__":
    main()
