"""Creates an incident for every health rule on real Apache servers, and watches `viv health` raise and clear the finding.

No response is faked. Four conditions that would take weeks to arise are prepared instead: the zxid starts near its limit
(Apache's own test property), a snapshot holds a high sequence number, a snapshot holds a znode that the other servers lack, and
a large preallocation makes the logs huge but sparse. Set INTEROP_CLASSPATH to test another version of Apache ZooKeeper.

The test of heavy load runs for HEALTHY_SECONDS (default 10). With HEALTHY_INTERVAL (default 0.25), the time windows of the rules
are twenty times shorter than usual. This runs it at full length:

    HEALTHY_SECONDS=600 HEALTHY_INTERVAL=5 python3 tests/interop/incidents_test.py Replicated.test_heavy_load_raises_no_finding
"""
import concurrent.futures
import contextlib
import itertools
import json
import os
import pathlib
import re
import resource
import signal
import socket
import struct
import subprocess
import tempfile
import threading
import time
import unittest
import zlib

import peers
import proxy
from certificates import Authority
from raw import PingingClient, text

SLOW_DISK = pathlib.Path(peers.VIV).with_name("slow_disk.so")
OTHER_HOST = "127.0.0.9"  # The source address of misbehaving clients, which distinguishes them from the monitor.
CREATE, DELETE, EXISTS, GET_DATA, SET_DATA, GET_CHILDREN = 1, 2, 3, 4, 5, 8
OPEN_ACL = struct.pack(">ii", 1, 31) + text("world") + text("anyone")
COVERED = set()


def covers(*ids):
    COVERED.update(ids)
    return lambda test: test


def create(path, sequential=False):
    return CREATE, text(path) + text("") + OPEN_ACL + struct.pack(">i", 2 * sequential)


def delete(path):
    return DELETE, text(path) + struct.pack(">i", -1)


def set_data(path):
    return SET_DATA, text(path) + text("x" * 100) + struct.pack(">i", -1)


def delete_queue(client, prefix):
    for start in itertools.count(0, 500):
        if client.requests([delete(f"{prefix}{number:010}") for number in range(start, start + 500)])[-1][0]:
            return


def write_snapshot(server, cversions):
    """Gives a server an initial snapshot with these znodes, each with the number of children that it has ever had."""
    znodes = {"": 0, "/zookeeper": 0, "/zookeeper/config": 0, "/zookeeper/quota": 0, **cversions}
    body = b"ZKSN" + struct.pack(">iqii", 2, -1, 0, 0)
    for path, cversion in znodes.items():
        body += text(path) + text("") + struct.pack(">q4q3i2q", -1, 0, 0, 0, 0, 0, cversion, 0, 0, 0)
    body += text("/")
    (server.data / "version-2").mkdir()
    (server.data / "version-2/snapshot.0").write_bytes(body + struct.pack(">q", zlib.adler32(body)) + text("/"))


def health_command(servers, timeout):
    return [peers.VIV, "health", "-server", ",".join(server.address for server in servers), "--json", "--timeout", str(timeout)]


class Watch:
    """Runs `viv health --watch`. `appears` considers every report since the previous wait ended, so that it cannot miss a
    finding that lasts only a few polls. The other waits consider only the reports that arrive after they began."""

    def __init__(self, servers, interval=0.25, timeout=20):
        command = [*health_command(servers, timeout), "--watch", "--interval", str(interval)]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        self.reports, self.seen = [], 0
        self.reader = threading.Thread(target=lambda: [self.reports.append(json.loads(line)) for line in self.process.stdout])
        self.reader.start()

    def close(self):
        self.process.terminate()  # The sessions of a killed monitor would expire during a later test.
        self.process.wait()
        self.reader.join()
        self.process.stdout.close()

    @contextlib.contextmanager
    def paused(self):
        """Makes the enclosed actions happen between two polls, however long they take."""
        self.process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.process.send_signal(signal.SIGCONT)

    def until(self, what, condition, start=None):
        start = len(self.reports) if start is None else start

        def find():
            for index, report in enumerate(self.reports[start:], start):
                if found := condition(report):
                    self.seen = index
                    return found
            return None
        try:
            return peers.wait_for(what, find, 90)
        except AssertionError as error:
            last = self.reports[-1] if self.reports else {}
            raise AssertionError(f"{error}; findings: {last.get('findings')}; members: {last.get('members')}") from None

    def polls(self, count):
        wanted = len(self.reports) + count
        peers.wait_for(f"{count} reports", lambda: len(self.reports) >= wanted)
        self.seen = wanted - 1

    def appears(self, rule, containing="", **fields):
        def find(report):
            return next((each for each in report["findings"]
                         if each["id"] == rule and containing in each["message"] and fields.items() <= each.items()), None)
        print(f"{rule}:", self.until(f"{rule} with {containing!r} {fields}", find, self.seen)["message"])

    def clears(self, *rules):
        self.until(f"{rules} to clear", lambda report: not any(each["id"] in rules for each in report["findings"]))


class Incidents(unittest.TestCase):
    def watch(self, *servers, **options):
        watch = Watch(servers or self.ensemble.servers, **options)
        self.addCleanup(watch.close)
        watch.polls(1 if "interval" in options else 4)
        return watch

    def connect(self, server, timeout_ms=60000, source=None):
        client = peers.wait_for(f"a session on {server}", lambda: PingingClient(server.client_port, timeout_ms, source=source))
        self.addCleanup(client.vanish)
        return client

    def repeating(self, client, requests, pause):
        """Sends the requests again and again, at most once per `pause` seconds."""
        return self.looping(lambda: client.requests(requests), pause)

    @contextlib.contextmanager
    def looping(self, action, pause=0.0):
        stop, errors = threading.Event(), []

        def run():
            try:
                while not stop.wait(pause):
                    action()
            except OSError as error:
                errors.append(error)
        thread = threading.Thread(target=run)
        thread.start()
        try:
            yield
        finally:
            stop.set()
            thread.join()
        self.assertEqual(errors, [])

    def check_once(self, *servers, timeout=20):
        """Returns the exit status of a single `viv health`, and its findings by id."""
        done = subprocess.run(health_command(servers, timeout), capture_output=True, text=True, timeout=120)
        return done.returncode, {each["id"]: each for each in json.loads(done.stdout)["findings"]}


class Standalone(Incidents):
    @classmethod
    def setUpClass(cls):
        cls.ensemble = peers.Ensemble(["apache"], tick_ms=100)
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        cls.server = cls.ensemble.servers[0]
        cls.server.config.write_text(cls.server.config.read_text().replace("maxClientCnxns=0", "maxClientCnxns=20"))
        write_snapshot(cls.server, {"/locks": 2_100_000_000})
        cls.ensemble.start()

    @covers("sequence-overflow")
    def test_sequence_numbers_near_their_limit(self):
        watch, client = self.watch(), self.connect(self.server)
        watch.appears("sequence-overflow", "2,100,000,000", path="/locks")
        with self.repeating(client, [create("/locks/lock-", sequential=True)], pause=0.1):
            watch.appears("sequence-overflow", "will overflow in about")
        names = re.findall(rb"lock-\d{10}", client.request(GET_CHILDREN, text("/locks") + b"\0")[2])
        self.assertIn(b"lock-2100000000", names)
        client.requests([*(delete(f"/locks/{name.decode()}") for name in names), delete("/locks"), create("/locks")])
        watch.clears("sequence-overflow")

    @covers("login-rejected")
    def test_credentials_that_the_server_rejects(self):
        done = subprocess.run([peers.VIV, "health", "-server", self.server.address, "--interval", "0.1", "--timeout", "20",
                               "--auth", "unknown:secret"], capture_output=True, text=True, timeout=120)
        self.assertEqual(done.returncode, 4, done.stdout + done.stderr)
        self.assertIn("WARNING: The login was rejected [login-rejected]", done.stdout)

    @covers("large-value")
    def test_a_value_near_the_packet_limit(self):
        client = self.connect(self.server)
        client.create("/large", b"x" * 950_000)
        watch = self.watch()
        watch.appears("large-value", "928 kB", path="/large")
        client.set("/large", b"")
        watch.clears("large-value")

    @covers("sessions-expiring")
    def test_a_wave_of_expired_sessions(self):
        watch = self.watch()
        for _ in range(8):
            self.connect(self.server, timeout_ms=2000, source=OTHER_HOST)  # These clients never ping.
        watch.appears("sessions-expiring", "attempts in the last")
        watch.clears("sessions-expiring")

    @covers("connection-limit")
    def test_a_client_that_leaks_connections(self):
        watch = self.watch()
        clients = [self.connect(self.server, source=OTHER_HOST) for _ in range(20)]
        watch.appears("connection-limit", "holds 20 of the 20", client=OTHER_HOST)
        for _ in range(3):
            socket.create_connection(("127.0.0.1", self.server.client_port), source_address=(OTHER_HOST, 0)).close()
        watch.appears("connection-limit", "rejects connections")
        for client in clients:
            client.close()
        watch.clears("connection-limit")

    @covers("descriptor-limit")
    def test_few_descriptors_left(self):
        watch, pid = self.watch(), self.server.process.pid
        usual = resource.prlimit(pid, resource.RLIMIT_NOFILE)
        self.addCleanup(resource.prlimit, pid, resource.RLIMIT_NOFILE, usual)
        used = len(os.listdir(f"/proc/{pid}/fd"))
        resource.prlimit(pid, resource.RLIMIT_NOFILE, (used + used // 6, usual[1]))
        watch.appears("descriptor-limit", member=self.server.address)
        resource.prlimit(pid, resource.RLIMIT_NOFILE, usual)
        watch.clears("descriptor-limit")

    @covers("watch-flood")
    def test_a_flood_of_watches(self):
        client = self.connect(self.server, source=OTHER_HOST)
        watch = self.watch()
        watch.polls(8)  # These define the usual number.
        with watch.paused():
            for batch in range(24):
                client.requests([(EXISTS, text(f"/watched-{batch}-{index}") + b"\1") for index in range(500)])
        watch.appears("watch-flood", client=OTHER_HOST)
        client.close()
        watch.clears("watch-flood")

    @covers("tree-growing", "large-child-list")
    def test_a_queue_that_nobody_consumes(self):
        client, name = self.connect(self.server), "/jobs/" + "job-" * 14
        client.create("/jobs")
        watch = self.watch(interval=0.1)
        with self.repeating(client, [create(name, sequential=True)] * 100, pause=0.02):
            watch.appears("large-child-list", path="/jobs")
            watch.appears("tree-growing")
            watch.appears("large-child-list", "exceeds", severity="critical")
        delete_queue(client, name)
        watch.clears("tree-growing", "large-child-list")

    @covers("data-directory-growing", "two-leaders", "small-ensemble", "known-defects")
    def test_a_second_server_that_never_purges(self):
        with peers.Ensemble(["apache"], extra="preAllocSize=1048576\nsnapCount=10\n") as other:
            server = other.start()
            watch = self.watch(self.server, server, interval=0.1)
            watch.appears("two-leaders", server.address, severity="critical")
            watch.appears("small-ensemble", severity="info")
            if peers.APACHE < (3, 8, 8):
                watch.appears("known-defects", severity="info")
            client = self.connect(server)
            while len(logs := sorted(server.data.glob("version-2/log.*"), key=lambda log: int(log.suffix[1:], 16))) < 25:
                client.set("/", b"")
            watch.appears("data-directory-growing", member=server.address)
            for log in logs[:-3]:
                log.unlink()
            watch.clears("data-directory-growing")
            alone = self.watch(server, interval=0.1)
            alone.appears("small-ensemble")
            server.kill()
            alone.clears("small-ensemble")
            watch.clears("two-leaders")


class Wiped(Incidents):
    @covers("zxid-decreased")
    def test_a_server_restarts_without_its_data(self):
        with peers.Ensemble(["apache"]) as ensemble:
            ensemble.start()
            server = ensemble.servers[0]
            self.connect(server).requests([set_data("/")] * 20)
            watch = self.watch(server)
            server.kill()
            server.wipe()
            server.start()
            watch.appears("zxid-decreased", "decreased from", severity="critical")


class Replicated(Incidents):
    @classmethod
    def setUpClass(cls):
        cls.ensemble = peers.Ensemble(["apache"] * 3, init_limit=120, sync_limit=120)
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        for server in cls.ensemble.servers:
            # LD_PRELOAD cannot hold a path with a space, so the loader finds the library by its name.
            server.environment = {"LD_PRELOAD": SLOW_DISK.name, "LD_LIBRARY_PATH": str(SLOW_DISK.parent),
                                  "SLOW_DISK_FLAG": str(server.folder / "slow")}
        cls.ensemble.start()

    def setUp(self):
        self.leader = self.ensemble.wait_serving()
        self.followers = [server for server in self.ensemble.servers if server is not self.leader]

    @contextlib.contextmanager
    def slow_disks(self, servers, milliseconds):
        for server in servers:
            (server.folder / "slow").write_bytes(bytes(milliseconds))
        try:
            yield
        finally:
            for server in servers:
                (server.folder / "slow").unlink()

    def test_heavy_load_raises_no_finding(self):
        watch = self.watch(interval=float(os.environ.get("HEALTHY_INTERVAL", 0.25)))
        watch.polls(3)
        clients = [self.connect(server) for server in self.ensemble.servers * 2]
        paths = [f"/load{index}" for index in range(len(clients))]
        for client, path in zip(clients, paths):
            client.create(path)
        batches = [[set_data(path), (GET_DATA, text(path) + b"\0")] * 100 for path in paths]
        ends = [time.monotonic()] * 2

        def send_round():
            list(pool.map(PingingClient.requests, clients, batches))
            ends.append(time.monotonic())
        with concurrent.futures.ThreadPoolExecutor(len(clients)) as pool, self.looping(send_round):
            time.sleep(float(os.environ.get("HEALTHY_SECONDS", 10)))  # This is the duration of the load, not a wait.
            status, findings = self.check_once(*self.ensemble.servers)
        self.assertEqual(status, 4 if findings.keys() - {"known-defects"} else 0)
        findings.update({each["id"]: each for report in watch.reports for each in report["findings"]})
        findings.pop("known-defects", None)
        # Every round waits for every server, so a server lags by at most two rounds. On an overloaded machine, that can be the
        # 2 s from which the finding is true.
        longest_lag = max(end - start for start, end in zip(ends, ends[2:]))
        print(f"heavy load: {sum(client.xid for client in clients)} requests, {len(watch.reports)} reports, lag < {longest_lag:.1f} s")
        if longest_lag >= 1.9:
            findings.pop("member-lagging", None)
        if longest_lag >= 0.9:
            findings.pop("slow-requests", None)
        self.assertEqual([each["message"] for each in findings.values()], [])

    @covers("member-hung", "write-flood")
    def test_a_frozen_follower_and_a_flooded_queue(self):
        frozen, other = self.followers
        client = self.connect(other, source=OTHER_HOST)
        client.create("/queue")
        with self.repeating(client, [create("/queue/item-", sequential=True)] * 200, pause=0.1):
            frozen.freeze()
            self.addCleanup(frozen.thaw)
            watch = self.watch(self.leader, other, frozen, timeout=2)
            watch.appears("member-hung", member=frozen.address)
            watch.appears("write-flood", client=OTHER_HOST, severity="warning")

            def single_check_reports_all():  # A check in which the machine is too busy for a flood rightly reports none.
                status, findings = self.check_once(*self.ensemble.servers, timeout=2)
                return status == 4 and {"member-hung", "no-failure-tolerated", "write-flood"} <= findings.keys()
            peers.wait_for("a single check to report the incident", single_check_reports_all, 90)
        frozen.thaw()
        delete_queue(client, "/queue/item-")
        watch.clears("member-hung", "write-flood", "no-failure-tolerated")

    @covers("read-flood")
    def test_a_client_that_polls(self):
        watch = self.watch()
        with self.repeating(self.connect(self.leader, source=OTHER_HOST), [(GET_DATA, text("/") + b"\0")] * 200, pause=0.05):
            watch.appears("read-flood", client=OTHER_HOST)
        watch.clears("read-flood")

    @covers("slow-disk")
    def test_a_slow_disk(self):
        slow, watch = self.followers[0], self.watch()
        with self.repeating(self.connect(self.leader), [set_data("/")], pause=0.05):
            with self.slow_disks([slow], 300):
                watch.appears("slow-disk", member=slow.address)
            watch.clears("slow-disk")

    @covers("slow-requests")
    def test_slow_writes_show_in_a_sync(self):
        watch = self.watch()
        watch.until("a request to each member", lambda report: all(each["timing"] for each in report["members"]))
        with self.repeating(self.connect(self.leader), [set_data("/")], pause=0.01), self.slow_disks(self.ensemble.servers, 2000):
            watch.appears("slow-requests", "A sync took")
        watch.clears("slow-requests")

    def test_a_check_waits_for_its_slow_session_and_closes_it(self):
        # A leader lists its sessions by their deadlines, and can omit one that is renewed meanwhile. A follower lists them all.
        follower = self.followers[0]

        def sessions():
            return set(re.findall(r"(?m)^(0x[0-9a-f]+)\t\d+ms$", peers.word(follower.client_port, "dump")))

        known = self.connect(follower)
        before = sessions()
        self.assertIn(hex(known.session), before)

        with self.slow_disks(self.ensemble.servers, 4000):
            status, findings = self.check_once(*self.ensemble.servers)
        self.assertEqual(status, 4)
        self.assertRegex(findings["slow-requests"]["evidence"], r"(Opening a session|A sync) took \d")
        known.set("/", b"")
        self.assertLessEqual(sessions(), before)

    def test_a_frozen_leader_is_the_first_finding(self):
        self.leader.freeze()
        self.addCleanup(self.leader.thaw)
        _, findings = self.check_once(*self.followers, self.leader, timeout=2)
        self.assertIn(self.leader.address, next(iter(findings.values()))["message"])
        self.assertNotIn("slow-disk", findings)

    @covers("member-down", "no-failure-tolerated", "no-quorum", "quorum-unknown")
    def test_the_followers_crash_one_after_the_other(self):
        watch = self.watch()
        self.addCleanup(lambda: [server.start() for server in self.followers if not server.process])
        partial = self.watch(self.followers[0])
        self.followers[0].kill()
        partial.appears("quorum-unknown", "No monitored server responds")
        watch.appears("member-down", "is down. The leader", member=self.followers[0].address, severity="warning")
        watch.appears("no-failure-tolerated")
        self.followers[1].kill()
        watch.appears("no-quorum", severity="critical")
        for server in self.followers:
            server.start()
        watch.clears("member-down", "no-failure-tolerated", "no-quorum")
        partial.clears("quorum-unknown")


class Proxied(Incidents):
    """The followers reach the leader through proxies, which can hold back or cut its traffic."""

    @classmethod
    def setUpClass(cls):
        cls.ensemble = peers.Ensemble(["apache"] * 3, tick_ms=200, init_limit=300, sync_limit=300)
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        cls.gates, cls.proxies = {server: threading.Event() for server in cls.ensemble.servers}, []
        for server, peer in itertools.permutations(cls.ensemble.servers, 2):
            gate = cls.gates[server]
            gate.set()
            link = proxy.between(server, peer, "quorum", lambda pieces, gate=gate: (each for each in pieces if gate.wait()), patience=2)
            cls.proxies.append((server, link))
        write_snapshot(cls.ensemble[2], {"/stray": 0})
        cls.ensemble[3].java = ["-Dzookeeper.testingonly.initialZxid=4200000000"]
        cls.ensemble.start_led_by_last()

    def cut(self, *servers):
        for server, link in self.proxies:
            if server in servers:
                link.cut()

    def hold_back(self, server):
        self.gates[server].clear()
        self.addCleanup(self.gates[server].set)

    @covers("members-disagree", "zxid-overflow")
    def test_1_a_diverged_follower_and_a_zxid_near_its_limit(self):
        """This test comes first, because it repairs what setUpClass has prepared."""
        watch, diverged, leader = self.watch(), self.ensemble[2], self.ensemble[3]
        watch.appears("members-disagree", "znodes, but the leader has", member=diverged.address, severity="critical")
        with self.repeating(self.connect(leader), [set_data("/")] * 10, pause=0.1):
            watch.appears("members-disagree", "Digest mismatches", member=diverged.address)
            watch.appears("zxid-overflow", "will overflow in about")
        diverged.kill()
        diverged.wipe()
        diverged.start()
        self.ensemble.wait_serving()
        leader.kill()
        leader.java = []
        leader.start()
        self.ensemble.wait_serving()
        watch.polls(8)
        watch.clears("members-disagree", "zxid-overflow", "member-down")

    @covers("member-lagging", "member-looking")
    def test_a_follower_that_is_cut_off_from_the_leader(self):
        leader, follower, watch = self.ensemble.wait_serving(), self.ensemble.follower(), self.watch()
        client = self.connect(leader)
        client.set("/", b"")
        self.hold_back(follower)
        with self.repeating(client, [set_data("/")] * 5, pause=0.1):
            watch.appears("member-lagging", member=follower.address)
            self.gates[follower].set()
            watch.clears("member-lagging")
        self.hold_back(follower)
        self.cut(follower)
        watch.appears("member-looking", member=follower.address)
        self.gates[follower].set()
        watch.clears("member-looking")

    def test_a_follower_with_a_slow_link_is_named_on_an_idle_ensemble(self):
        self.ensemble.wait_serving()
        follower, watch = self.ensemble.follower(), self.watch()
        watch.until("a request to each member", lambda report: all(each["timing"] for each in report["members"]))
        self.hold_back(follower)
        watch.appears("slow-requests", f"It was sent to {follower.address}")
        status, findings = self.check_once(*self.ensemble.servers, timeout=2)
        self.assertEqual(status, 4)
        self.assertIn(f"It was sent to {follower.address}", findings["slow-requests"]["evidence"])
        self.gates[follower].set()
        watch.clears("slow-requests")

    @covers("repeated-elections")
    def test_links_that_keep_breaking(self):
        self.ensemble.wait_serving()
        watch = self.watch(interval=0.1)

        def epoch(report):
            """A leader that serves no clients at the moment is recognised by its followers, and has no zxid."""
            return next((int(each["zxid"], 16) >> 32 for each in report["members"] if each["state"] == "LEADING" and each["zxid"]), 0)

        def elect_again():
            before = watch.until("a leader", epoch)
            # The leader keeps its role if the followers return before it notices their absence.
            peers.wait_for("the leader to step down", lambda: self.cut(*self.ensemble.servers) or epoch(watch.reports[-1]) != before, 30)
            watch.until("an election", lambda report: epoch(report) > before)
            return any(each["id"] == "repeated-elections" for each in watch.reports[-1]["findings"])
        peers.wait_for("repeated-elections", elect_again, 90)
        watch.clears("repeated-elections")


class Misconfigured(Incidents):
    @covers("server-lists-differ")
    def test_a_retired_server_in_one_list(self):
        """Only server 3 allows conf, so the other lists come from sessions."""
        with peers.Ensemble(["apache"] * 3) as self.ensemble:
            for server in self.ensemble.servers[:2]:
                server.config.write_text(server.config.read_text().replace(peers.WORDS, ""))
            stale, line = self.ensemble[1], "server.4=127.0.0.1:{}:{}".format(*peers.free_ports(2))
            correct = stale.config.read_text()
            stale.config.write_text(correct + line)
            # This server needs three votes, so it could not join if the other two had elected a leader without it.
            for server in (stale, self.ensemble[3], self.ensemble[2]):
                server.start()
                peers.wait_for("the server's first vote", lambda: "New election" in server.log_text())
            self.ensemble.wait_serving()

            watch = self.watch()
            watch.appears("server-lists-differ", line, member=stale.address)
            once = subprocess.run(health_command(self.ensemble.servers, 20), capture_output=True, text=True)
            self.assertIn("server lists differ", json.loads(once.stdout)["quorum"]["message"])

            stale.stop()
            stale.config.write_text(correct)
            stale.start()
            watch.until("a spare voter", lambda report: report["quorum"]["tolerated"] == 1)


class Secured(Incidents):
    def check_with_certificate(self, not_after):
        """Returns the findings of one check of a server whose certificate expires that many seconds from now."""
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        authority, port = Authority(folder.name), peers.free_ports(1)[0]
        own = authority.issue_between("server", time.time() - 30 * 86400, time.time() + not_after)
        config = f"secureClientPort={port}\nsecureClientPortAddress=127.0.0.1\nssl.keyStore.location={own}\nssl.clientAuth=none\n"
        netty = ["-Dzookeeper.serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory"]
        with peers.Ensemble(["apache"], extra=config, java=netty) as ensemble:
            ensemble.start()
            peers.wait_for("the secure port", lambda: socket.create_connection(("127.0.0.1", port), timeout=5).close() is None)
            done = subprocess.run([peers.VIV, "health", "-server", f"127.0.0.1:{port}", "--json", "--timeout", "20", "--interval", "0.25",
                                   "--trust", authority.certificate], capture_output=True, text=True, timeout=120)
        return {each["id"]: each for each in json.loads(done.stdout)["findings"]}

    @covers("certificate-expiring")
    def test_a_certificate_expires(self):
        self.assertIn("expires in", self.check_with_certificate(86400)["certificate-expiring"]["title"])
        self.assertIn("Renew the server's certificate", self.check_with_certificate(-60)["quorum-unknown"]["remedy"])


class Coverage(unittest.TestCase):
    def test_every_rule_has_an_incident(self):
        """The manual's page is generated from the table of rules."""
        page = pathlib.Path(__file__).resolve().parents[2] / "resources/help/findings.md"
        self.assertEqual(COVERED, set(re.findall(r"(?m)^\| `([a-z-]+)` \|", page.read_text(encoding="utf-8"))))


if __name__ == "__main__":
    unittest.main()
