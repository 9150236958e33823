"""Dubbo with both kinds of registration: calls resume after each fault, and dead providers disappear.

Dubbo does not accept a loopback address for a provider, so the providers listen on all interfaces while the test runs.
"""
import json
import unittest

import peers
import scenario

SERVICE = "/dubbo/shop.Greeter"
INSTANCES = "/services/greeter"
# The register modes of the providers that each kind of consumer can find.
VISIBLE = {"FORCE_INTERFACE": ("interface", "all"), "FORCE_APPLICATION": ("instance", "all")}
# Without a network interface, Dubbo's NetUtils logs an exception for each of Dubbo's other messages.
LOGGING = ["-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-Dorg.slf4j.simpleLogger.log.org.apache.dubbo.common.utils.NetUtils=off"]


def ports_in(rows):
    return sorted(int(row["address"].rsplit(":", 1)[1]) for row in rows)


class Job(scenario.Scenario):
    def start_dubbo(self, name, main, *arguments):
        first, others = self.ensemble.address.split(",", 1)
        registry = f"zookeeper://{first}?backup={others}&session=20000&timeout=60000"
        return self.start_java(name, main, registry, *arguments, options=[f"-Duser.home={self.folder / name}", *LOGGING])

    def start_provider(self, mode):
        self.providers[mode] = self.start_dubbo(f"provider-{mode}", "shop.Provider", self.ports[mode], mode)

    def start_consumers(self):
        self.consumers = {kind: self.start_dubbo(f"consumer-{kind}", "shop.Consumer", kind) for kind in VISIBLE}

    def expected(self, modes):
        return sorted(self.ports[mode] for mode in modes if mode in self.providers)

    def check(self, event):
        """Waits until the consumers and the summaries know exactly the running providers, and calls reach each of them."""
        peers.wait_for(f"the consumers and the summaries after {event}", self.compare)
        self.report(f"calls reach the right providers after {event}")

    def compare(self):
        for kind, consumer in self.consumers.items():
            self.assertEqual(json.loads(consumer.ask("known")), self.expected(VISIBLE[kind]), kind)
            self.assertEqual(json.loads(consumer.ask("call")), self.expected(VISIBLE[kind]), kind)

        by_interface, by_application = self.expected(VISIBLE["FORCE_INTERFACE"]), self.expected(VISIBLE["FORCE_APPLICATION"])
        service = self.ensemble.summary(SERVICE)
        self.assertEqual(ports_in(service["tables"]["providers"]), by_interface)
        self.assertEqual(service["facts"]["instances"], len(by_application))
        self.assertEqual(bool(service["warnings"]), not self.providers)
        if by_application:
            self.assertEqual(ports_in(self.ensemble.summary(INSTANCES)["tables"]["instances"]), by_application)

        # A consumer that discovers applications does not register.
        [row] = self.ensemble.summary("/dubbo")["tables"]["services"]
        self.assertEqual((row["providers"], row["consumers"]), (len(self.providers), 1))
        return True

    def first_child(self, path):
        return f"{path}/{min(self.ensemble.read(lambda client: client.get_children(path)))}"

    def test_calls(self):
        self.ports = dict(zip(("interface", "instance", "all"), peers.free_ports(3)))
        self.providers = {}
        for mode in self.ports:
            self.start_provider(mode)
        self.start_consumers()
        self.check("the start")
        self.hold_if_requested()
        known = {kind: json.loads(consumer.ask("known")) for kind, consumer in self.consumers.items()}
        self.record_if_requested("dubbo", "/dubbo", known)
        self.record_if_requested("dubbo-instances", "/services", {})

        self.ensemble.apply_faults(lambda: self.first_child(INSTANCES), self.check)
        self.ensemble.expire_owner_of(self.first_child(f"{SERVICE}/providers"))
        self.check("expiring the session of a provider's URL")

        self.providers.pop("all").kill()
        self.check("killing a provider")

        for mode in list(self.providers):
            self.providers.pop(mode).stop()
        self.check("stopping all providers")

        # The imported mapping from the interface to its application lets a consumer subscribe before any provider runs.
        for consumer in self.consumers.values():
            consumer.kill()
        self.move_to_new_ensemble("/")
        self.assertEqual(self.ensemble.summary(SERVICE)["facts"]["applications"], "greeter")
        self.start_consumers()
        self.check("the import")

        self.start_provider("all")
        self.check("starting a provider on the new ensemble")


class OnVivarium(Job, unittest.TestCase):
    kind = "vivarium"


class OnApache(Job, unittest.TestCase):
    kind = "apache"


if __name__ == "__main__":
    unittest.main()
