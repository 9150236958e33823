"""Runs built-in lessons on Apache ZooKeeper servers, and checks the conditions of every step.

By default, only the two lessons about TRUNC run. LESSONS is a pattern for the file names: LESSONS='*' runs every lesson except the
exercises, the introductory ones, which need exact timing, and the one about the older election, which Apache has removed.
Real servers do not stop at the end of a step, so each condition is awaited
separately, and a message, a vote or the LOOKING state counts if it occurred after the latest step with actions began.
"""
import itertools
import os
import pathlib
import re
import struct
import subprocess
import threading
import time
import unittest

import yaml

import peers
import proxy

LESSONS = pathlib.Path(__file__).resolve().parents[2] / "resources/lessons"
TRUNC_LESSONS = [*LESSONS.glob("*-old-leader-returns.yaml"), *LESSONS.glob("*-larger-epoch.yaml")]
PACKETS = {"REQUEST": 1, "PROPOSAL": 2, "ACK": 3, "COMMIT": 4, "INFORM": 8, "NEWLEADER": 10, "FOLLOWERINFO": 11, "UPTODATE": 12,
           "DIFF": 13, "TRUNC": 14, "SNAP": 15, "LEADERINFO": 17, "ACKEPOCH": 18}
MODES = {"LEADING": "leader", "FOLLOWING": "follower", "OBSERVING": "observer"}
SESSION_MS = 600_000  # No session may expire, because that would add a transaction.


def as_list(value):
    return value if isinstance(value, list) else [value]


def packet_types(stream):
    """Yields the type of each complete quorum packet."""
    def skip_buffer(at):
        return at + 4 + max(0, struct.unpack_from(">i", stream, at)[0])
    at = 0
    try:
        while True:
            kind, at = struct.unpack_from(">i", stream, at)[0], skip_buffer(at + 12)
            identities, at = struct.unpack_from(">i", stream, at)[0], at + 4
            for _ in range(2 * identities):
                at = skip_buffer(at)
            yield kind
            if kind == PACKETS["SNAP"]:
                at = stream.index(b"BenWasHere", at) + 10
    except (struct.error, ValueError):
        return


def logged_zxids(server, path=None):
    """Returns the zxids of the server's logged transactions, or of those for one path."""
    zxids, prefix = [], struct.pack(">i", len(path)) + path.encode() if path else b""
    for log in server.data.glob("version-2/log.*"):
        data, at = log.read_bytes(), 16
        while size := int.from_bytes(data[at + 8:at + 12], "big"):
            if data.startswith(prefix, at + 44):
                zxids.append(struct.unpack_from(">q", data, at + 24)[0])
            at += size + 13
    return zxids


def last_zxid(server):
    snapshots = [int(file.suffix[1:], 16) for file in server.data.glob("version-2/snapshot.*")]
    return max((zxid for zxid in logged_zxids(server) + snapshots if zxid & 0xffffffff), default=0)


class Shell:
    """A lesson's client, which is Apache's zkCli. Each command is followed by `version`, whose output marks the end of the response."""

    def __init__(self, address):
        command = [*peers.JAVA, "-cp", peers.JAVA_CLASSPATH, "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                   "org.apache.zookeeper.ZooKeeperMain", "-server", address, "-timeout", str(SESSION_MS)]
        self.process = subprocess.Popen(command, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.lines, self.step_start, self.responded = [], 0, threading.Event()
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        for line in self.process.stdout:
            if "CLI version" in line:
                self.responded.set()
            elif line.strip():
                self.lines.append(line)
        self.responded.set()

    def run(self, command, waits):
        peers.wait_for("the session", lambda: re.findall(r"state:(\w+)", "".join(self.lines))[-1] == "SyncConnected", 60)
        self.responded.clear()
        self.process.stdin.write(f"{command}\nversion\n")
        self.process.stdin.flush()
        assert not waits or self.responded.wait(60), f"No response to {command}"


class Player:
    """Performs a lesson's actions on an ensemble whose links all pass through proxies."""

    def __init__(self, ensemble, test):
        self.ensemble, self.test, self.clients, self.links, self.quorum_proxies = ensemble, test, {}, {}, {}
        self.election_ports = {}
        for one, other in itertools.permutations(ensemble.servers, 2):
            self.links.setdefault(frozenset((one, other)), threading.Event()).set()
            self.add_proxies(one, other)
        self.forget_events()

    def add_proxies(self, one, other):
        link = self.links[frozenset((one, other))]
        own_port = re.search(rf"server\.{one.sid}=127\.0\.0\.1:\d+:(\d+)", one.config.read_text())[1]

        def hold(pieces):
            for piece in pieces:
                link.wait()
                yield piece
            link.wait()

        def redirect(pieces):  # The peer connects back to the address in the handshake, which must also be a proxy.
            for piece in hold(pieces):
                yield piece.replace(f"127.0.0.1:{own_port}".encode(), f"127.0.0.1:{self.election_ports[other, one]}".encode())

        self.quorum_proxies[one, other] = proxy.between(one, other, "quorum", hold, asked=hold, patience=5)
        election = proxy.between(one, other, "election", hold, asked=redirect)
        self.election_ports[one, other] = election.port
        for cleanup in (election.close, self.quorum_proxies[one, other].close, link.set):
            self.test.addCleanup(cleanup)

    def servers(self, words):
        return self.ensemble.servers if words in ("all", "nobody") else [self.ensemble[int(sid)] for sid in re.findall(r"\d+", words)]

    def count_packets(self, sender, receiver, name):
        streams = [each[0] for each in self.quorum_proxies[sender, receiver].connections]
        streams += [each[1] for each in self.quorum_proxies[receiver, sender].connections]
        return sum(list(packet_types(bytes(stream))).count(PACKETS[name]) for stream in streams)

    def forget_events(self):
        self.offsets = {server: server.log_size() for server in self.ensemble.servers}
        self.earlier = {(*pair, name): self.count_packets(*pair, name) for pair in self.quorum_proxies for name in PACKETS}
        for client in self.clients.values():
            client.step_start = len(client.lines)

    def has_sent(self, sender, receiver, name):
        return sender != receiver and self.count_packets(sender, receiver, name) > self.earlier[sender, receiver, name]

    def has_printed(self, server, pattern):
        return re.search(pattern, server.log_since(self.offsets[server]))

    def start(self, servers):
        """Starts the servers together. The links of the largest ID open first, so that its vote is never too late."""
        held = {pair: link for pair, link in self.links.items() if pair & set(servers)}
        for link in held.values():
            link.clear()
        for server in servers:
            server.start()
        peers.wait_for("the first votes", lambda: all(self.has_printed(server, "New election") for server in servers))
        best = [server for server in servers if "peerType" not in server.config.read_text()][-1]
        for pair, link in held.items():
            if best in pair:
                link.set()
        peers.wait_for("the best vote", lambda: all(self.has_printed(server, f"n.sid:{best.sid},") for server in servers))
        for link in held.values():
            link.set()

    def act(self, line, conditions):
        if found := re.fullmatch(r"([A-Z])(?:@(\d))?: (.*)", line):
            name, sid, command = found.groups()
            if name not in self.clients:
                if all(link.is_set() for link in self.links.values()):
                    self.ensemble.wait_serving()
                self.clients[name] = Shell(self.ensemble[int(sid)].address)
                self.test.addCleanup(self.clients[name].process.kill)
            commits = not any("have not logged" in each for each in conditions)
            return self.clients[name].run(command, waits=commits)
        verb, _, words = line.partition(" ")
        chosen = self.servers(words)
        if verb == "start":
            self.start(chosen)
        elif verb in ("cut", "split", "heal"):
            for pair, link in self.links.items():
                if len(pair & set(chosen)) == (1 if verb == "split" else 2):
                    link.set() if verb == "heal" else link.clear()
        else:
            for server in chosen:
                {"crash": server.kill, "stop": server.stop, "pause": server.freeze, "resume": server.thaw}[verb]()

    def has_received(self, name, words):
        received = "".join(line for line in self.clients[name].lines[self.clients[name].step_start:] if "Connecting to" not in line)
        assert not received if words == "nothing" else all(word in received for word in words.split()), received
        return True

    def has_committed(self, server, path):
        applied = int(re.search(r"Zxid: (\w+)", peers.word(server.client_port, "srvr"))[1], 16)
        return applied >= max(zxid for each in self.ensemble.servers for zxid in logged_zxids(each, path))

    def holds(self, line, since):
        """Evaluates a condition. Raises an error if its form is unknown."""
        if found := re.fullmatch(r"([A-Z]) receives (.*)", line):
            return self.has_received(*found.groups())
        if found := re.fullmatch(r"(\d+) ms have passed", line):
            return time.monotonic() - since >= int(found[1]) / 1000
        if found := re.fullmatch(r"epoch is (\d+)", line):
            return (self.ensemble.leader().data / "version-2/currentEpoch").read_text() == found[1]
        subject, predicate = re.fullmatch(r"(all|nobody|\d(?:(?:,| and) \d)*) (?:(?:is|are|has|have) )?(.*)", line).groups()
        chosen = self.servers(subject)
        forms = {
            r"(LEADING|FOLLOWING|OBSERVING)": lambda server, state: server.mode() == MODES[state],
            r"LOOKING": lambda server: self.has_printed(server, "New election|my state:LOOKING"),
            r"CRASHED": lambda server: server.process is None,
            r"serves?": lambda server: server.mode(),
            r"votes? for (\d)": lambda server, sid: self.has_printed(server, f"n.sid:{server.sid}, n.state:LOOKING, n.leader:{sid},"),
            r"in round (\d)": lambda server, number: self.has_printed(server, f"n.sid:{server.sid}, .*n.round:0x{number},"),
            r"a majority": lambda server: server.mode() == "leader",
            r"the same log": lambda server: last_zxid(server) == last_zxid(chosen[0]),
            r"ahead of (.*)": lambda server, others: last_zxid(server) > max(map(last_zxid, self.servers(others))),
            r"(not )?logged (.*)": lambda server, negated, path: bool(logged_zxids(server, path)) != bool(negated),
            r"committed (.*)": self.has_committed,
            r"sent (\w+) to (.*)": lambda server, name, others: all(self.has_sent(server, each, name) for each in self.servers(others)),
            r"received (\w+)": lambda server, name: any(self.has_sent(each, server, name) for each in self.ensemble.servers),
        }
        (check, found), = [(check, found) for form, check in forms.items() if (found := re.fullmatch(form, predicate))]
        return all(bool(check(server, *found.groups())) != (subject == "nobody") for server in chosen)

    def play(self, actions, conditions):
        if actions:
            self.forget_events()
        for line in actions:
            self.act(line, conditions)
        since = time.monotonic()
        for line in sorted(conditions, key=lambda each: "nothing" in each):
            peers.wait_for(line, lambda: self.holds(line, since), 60)


class OnApache(unittest.TestCase):
    def play(self, lesson):
        observers = lesson.get("observers", 0)
        with peers.Ensemble(["apache"] * (lesson["servers"] + observers), observers=observers, max_timeout_ms=SESSION_MS) as ensemble:
            player = Player(ensemble, self)
            for step in lesson["steps"]:
                player.play(as_list(step.get("do", [])), as_list(step.get("until", [])))
            for client in player.clients.values():
                client.step_start = 0
            player.play([], as_list(lesson["end"]))

    def test_the_conditions_of_every_step_hold(self):
        files = sorted(LESSONS.glob(os.environ["LESSONS"] + ".yaml")) if "LESSONS" in os.environ else TRUNC_LESSONS
        self.assertTrue(files)
        for file in files:
            lesson = yaml.safe_load(file.read_text(encoding="utf-8"))
            if lesson.get("election") != "older" and lesson["group"]["en"] not in ("Start here", "Exercises"):
                with self.subTest(file.name):
                    self.play(lesson)
                    print(file.name, "passed on Apache ZooKeeper", ".".join(map(str, peers.APACHE)), flush=True)
                self.doCleanups()


if __name__ == "__main__":
    unittest.main()
