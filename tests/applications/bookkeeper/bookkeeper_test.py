"""BookKeeper with three bookies: every acknowledged entry is read, and no ledger ID repeats."""
import json
import unittest

import peers
import scenario
import workload

ROOT = "/ledgers"
BOOKIE = """\
metadataServiceUri={uri}
zkTimeout=20000
bookiePort={port}
advertisedAddress=127.0.0.1
listeningInterface=lo
allowLoopback=true
journalDirectories=bookie-{port}/journal
ledgerDirectories=bookie-{port}/ledgers
journalPreAllocSizeMB=1
diskUsageThreshold=0.999
diskUsageWarnThreshold=0.998
diskUsageLwmThreshold=0.998
"""


class Job(scenario.Scenario):
    def uri(self):
        return f"zk+hierarchical://{self.ensemble.address.replace(',', ';')}{ROOT}"

    def ask(self, command):
        return json.loads(self.client.ask(command))

    def start_bookies(self):
        self.bookies = []
        for port in self.ports:
            settings = self.folder / f"bookie-{port}.conf"
            settings.write_text(BOOKIE.format(uri=self.uri(), port=port))
            self.bookies.append(self.start_java(f"bookie-{port}", "org.apache.bookkeeper.server.Main", "--conf", settings))
        self.wait_for_bookies()

    def wait_for_bookies(self):
        peers.wait_for(f"{len(self.bookies)} available bookies", lambda: self.ask("bookies") == len(self.bookies))

    def writing(self):
        """Writes ledgers in the background, and adds them to `written`. Another client must recover those that stay open."""
        writer = self.start_java("writer", "Ledgers", self.uri())

        def write():
            if ledger := json.loads(writer.ask("write")):
                self.written.append(ledger)

        return workload.repeating(write)

    def check_progress(self, event):
        self.wait_for_bookies()
        before = len(self.written)
        peers.wait_for(f"new ledgers after {event}", lambda: sum(entries for _, entries in self.written[before:]) >= 30)
        self.report(f"{len(self.written)} ledgers after {event}")

    def check_ledgers(self):
        ids = [ledger for ledger, _ in self.written]
        self.assertEqual(ids, sorted(set(ids)), "Ledger IDs must increase.")
        self.assertLessEqual(set(ids), set(self.ask("list")))
        for ledger, acknowledged in self.written:
            self.assertGreaterEqual(self.ask(f"recover {ledger}"), acknowledged, f"the entries of ledger {ledger}")
        self.report(f"read all {sum(entries for _, entries in self.written)} acknowledged entries")

    def test_ledgers(self):
        self.ports = peers.free_ports(3)
        self.written = []
        self.client = self.start_java("client", "Ledgers", self.uri())
        self.assertTrue(self.ask("format"))
        self.start_bookies()

        with self.writing():
            self.check_progress("the start")
            self.hold_if_requested()
            self.record_if_requested("bookkeeper", ROOT, {"ledgers": self.ask("list")})
            self.ensemble.apply_faults(lambda: f"{ROOT}/available/127.0.0.1:{self.ports[0]}", self.check_progress)
        self.check_ledgers()

        # IDs come from a sequence counter. If the import lost it, a new ledger would get the ID of this deleted one.
        deleted, _ = self.written.pop(0)
        self.assertTrue(self.ask(f"delete {deleted}"))
        for process in self.processes:
            process.stop()
        self.move_to_new_ensemble(ROOT)
        self.client = self.start_java("client", "Ledgers", self.uri())
        self.start_bookies()
        with self.writing():
            self.check_progress("the import")
        self.assertNotIn(deleted, self.ask("list"))
        self.check_ledgers()


class OnVivarium(Job, unittest.TestCase):
    kind = "vivarium"


class OnApache(Job, unittest.TestCase):
    kind = "apache"


if __name__ == "__main__":
    unittest.main()
