"""Three Kafka brokers in ZooKeeper mode deliver every acknowledged message through the faults."""
import unittest

import brokers
import peers
import scenario
from brokers import ROOT


def problems_of(cluster):
    """Returns the state of each partition that Kafka reports as unhealthy."""
    problems = {}
    for name, topic in cluster["topics"].items():
        for number, partition in enumerate(topic["partitions"]):
            if partition["leader"] == -1:
                problems[name, number] = "offline"
            elif len(partition["inSync"]) < len(partition["replicas"]):
                problems[name, number] = "under-replicated"
    return problems


class Kafka(scenario.Scenario):
    def ask(self, *command):
        return brokers.ask(self.clients, *command)

    def start_broker(self, port):
        settings = brokers.write_settings(self.folder, f"broker{port}", port, self.ensemble.address)
        self.brokers[port] = self.start_java(f"broker{port}", "kafka.Kafka", settings)

    def start_kafka(self):
        self.brokers = {}
        for port in peers.free_ports(3):
            self.start_broker(port)
        self.bootstrap = ",".join(f"127.0.0.1:{port}" for port in self.brokers)
        self.clients = self.start_java("clients", "Clients", self.bootstrap)
        self.wait_for_cluster()

        peers.wait_for("the controller to know all brokers", lambda: self.ask("create", "orders", 3, 3), interval=1)
        self.ask("create", "audit", 3, 1)
        self.ask("produce")
        self.changes = 0
        self.check("starting")
        self.check_messages()

    def agreed_cluster(self):
        """Returns Kafka's description of its cluster if all running brokers are in it and the summary agrees. Fails otherwise."""
        cluster = self.ask("cluster")
        self.assertCountEqual(cluster["brokers"].values(), [f"PLAINTEXT://127.0.0.1:{port}" for port in self.brokers])

        summary = self.ensemble.summary(ROOT)
        tables, problems = summary["tables"], problems_of(cluster)
        sizes = {name: len(topic["partitions"]) for name, topic in cluster["topics"].items()}
        self.assertEqual({str(row["id"]): row["endpoints"] for row in tables["brokers"]}, cluster["brokers"])
        self.assertEqual({row["topic"]: row["partitions"] for row in tables["topics"]}, sizes)
        self.assertEqual({(row["topic"], row["partition"]): row["state"] for row in tables["problems"]}, problems)

        states = list(problems.values())
        self.assertEqual(summary["facts"], {
            "controller": cluster["controller"], "brokers": len(self.brokers), "topics": len(sizes), "partitions": sum(sizes.values()),
            "offline": states.count("offline"), "underReplicated": states.count("under-replicated")})
        return cluster

    def wait_for_cluster(self, states=()):
        """Waits until the summary agrees with Kafka, and the unhealthy partitions have exactly these states."""
        def settled():
            cluster = self.agreed_cluster()
            self.assertEqual(set(problems_of(cluster).values()), set(states))
            return cluster
        return peers.wait_for("Kafka and its summary to agree", settled, 300, interval=1)

    def check(self, fault):
        """Checks that messages are acknowledged, and that a change of the configuration reaches a broker through ZooKeeper."""
        before = self.ask("acknowledged")
        peers.wait_for("messages to be acknowledged", lambda: self.ask("acknowledged") > before + 10, 300, interval=0.2)
        cluster = self.wait_for_cluster()

        self.changes += 1
        setting = min(cluster["brokers"]), "log.retention.bytes"
        value = self.ask("configure", *setting, 10 ** 9 + self.changes)
        peers.wait_for("the broker to apply a setting", lambda: self.ask("setting", *setting) == value, interval=0.2)
        self.report(f"passed after {fault}")

    def check_messages(self):
        self.assertEqual(self.ask("consume"), {"missing": [], "duplicates": 0})

    def registrations(self):
        """Returns the session of each broker."""
        return {row["id"]: row["session"] for row in self.ensemble.summary(ROOT)["tables"]["brokers"]}


class Job(Kafka):
    def controller_epoch(self):
        return self.ensemble.read(lambda client: int(client.get(f"{ROOT}/controller_epoch")[0]))

    def survive_server_faults(self):
        sessions, controller = self.registrations(), self.wait_for_cluster()["controller"]
        epoch = self.controller_epoch()
        self.ensemble.apply_faults(lambda: f"{ROOT}/controller", self.check)
        self.assertEqual([broker for broker, session in self.registrations().items() if session != sessions[broker]], [controller])
        self.assertEqual(self.controller_epoch(), epoch + 1)

    def survive_killed_controller(self):
        before = self.wait_for_cluster()
        port = int(before["brokers"][str(before["controller"])].rsplit(":", 1)[1])
        self.brokers.pop(port).kill()

        during = self.wait_for_cluster(states=("offline", "under-replicated"))
        self.assertIn(str(during["controller"]), during["brokers"])
        self.record_if_requested("kafka", ROOT, during)

        self.start_broker(port)
        self.check("killing the controller")

    def survive_import(self):
        self.ask("stop")
        self.check_messages()
        before, epoch = self.wait_for_cluster(), self.controller_epoch()
        producers, committed = self.ask("producers"), self.ask("committed")
        setting = min(before["brokers"]), "log.retention.bytes"
        value = self.ask("setting", *setting)
        for broker in self.brokers.values():
            broker.kill()

        self.move_to_new_ensemble(ROOT)
        for port in self.brokers:
            self.start_broker(port)
        after = self.wait_for_cluster()
        self.assertEqual((after["id"], after["brokers"]), (before["id"], before["brokers"]))
        self.assertEqual(*({name: topic["id"] for name, topic in each["topics"].items()} for each in (after, before)))
        self.assertEqual((self.ask("committed"), self.ask("setting", *setting)), (committed, value))
        self.assertGreater(self.controller_epoch(), epoch)

        self.ask("produce")
        self.check("the import")
        self.check_messages()
        self.assertGreater(max(self.ask("producers")), max(producers))

        self.start_broker(peers.free_ports(1)[0])
        self.assertGreater(max(self.wait_for_cluster()["brokers"]), max(before["brokers"]))

    def test_job(self):
        self.start_kafka()
        self.hold_if_requested(Subtree=ROOT, Brokers=self.bootstrap)
        self.survive_server_faults()
        self.survive_killed_controller()
        self.survive_import()


class OnVivarium(Job, unittest.TestCase):
    kind = "vivarium"


class OnApache(Job, unittest.TestCase):
    kind = "apache"


class FromApacheToVivarium(Kafka, unittest.TestCase):
    kind = "apache"

    def test_replacing_one_server_at_a_time(self):
        self.start_kafka()
        sessions = self.registrations()
        self.ensemble.replace_with_vivarium(self.check)
        self.assertEqual(self.registrations(), sessions)
        self.check_messages()


if __name__ == "__main__":
    unittest.main()
