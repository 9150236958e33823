"""Ensembles of both kinds under continuous writes: who joins late, who comes back, who was deposed, and whether all trees
are equal afterwards, to every Stat field, ACL and byte.

Server 3 leads first (the largest id among equals), server 1 joins late, goes and comes back, and server 3 comes back as a
deposed leader whose log holds transactions that nobody else has. The four line-ups let each kind lead, send and receive each
way of synchronising, and each join is made while the ensemble is written through every member.

One is not: an Apache server that returns to another. Under writes 3.8.0 breaks off there with a NullPointerException
(ZOOKEEPER-4394), and what it saved until then counts as wrong digests afterwards. That is Apache's own: with three Apache
servers 4 of 8 such joins broke off. INTEROP_SERVERS=apache shows it.
"""
import itertools
import os
import re
import struct
import threading
import time
import unittest

from kazoo.client import KazooClient
from kazoo.security import make_digest_acl

import peers
from history import AUTH, CREATE, GET_ACL, GET_CHILDREN, GET_DATA, OPEN, SYNC, encode
from proxy import between
from raw import RawClient, session_at, text

OURS = peers.OURS
STAT = struct.Struct(">qqqqiiiqiiq")
TRUNC, SNAP = 14, 15
# Sessions that are left behind outlast the test: their end is a transaction, after which Apache's leader sends no TRUNC.
SESSION_MS = 600000
# Znodes that are asked for together, by three requests each. Beyond 250 requests one of five Apache servers stops reading,
# and where all are answered just then, it does so for good (ServerCnxn.incrOutstandingAndCheckThrottle).
AT_ONCE = 80
APACHES_OWN = "nothing is written while an Apache server returns to another: under writes 3.8.0 breaks off (ZOOKEEPER-4394)"

# What a server's log says when it brings a learner up to date, and when it is the learner.
SENT = {
    "vivarium": {"SNAP": r"using SNAP, up to", "DIFF": r"using DIFF, up to", "TRUNC": r"using TRUNC, up to"},
    "apache": {"SNAP": r"Sending snapshot last zxid of peer is", "DIFF": r"Sending DIFF|Sending diff", "TRUNC": r"Sending TRUNC"},
}
RECEIVED = {
    "vivarium": {"SNAP": r"using SNAP, up to", "DIFF": r"using DIFF, up to", "TRUNC": r"log truncated after"},
    "apache": {"SNAP": r"Getting a snapshot from leader", "DIFF": r"Getting a diff from the leader",
               "TRUNC": r"Truncating log to get in sync with the leader"},
}


def client(server, **options):
    zk = KazooClient(hosts=server.address, timeout=30.0, **options)
    zk.start(timeout=30)
    return zk


def close(zk):
    zk.stop()
    zk.close()


def tree(server):
    """path -> (data, every field of Stat, ACL) as this server has them."""
    zk = session_at(server, 30000)
    zk.send(struct.pack(">ii", -4, AUTH) + encode(AUTH, ("digest", b"bob:pw")))
    zk.receive()
    zk.request(SYNC, text("/"))
    found, pending = {}, ["/"]
    while pending:
        level = pending[:AT_ONCE]
        del pending[:AT_ONCE]
        answers = zk.requests([(op, text(path) + flag) for path in level
                               for op, flag in ((GET_DATA, b"\0"), (GET_ACL, b""), (GET_CHILDREN, b"\0"))])
        for path, (error, value), (_, acl), (_, children) in zip(level, *(answers[kind::3] for kind in range(3))):
            assert error == 0, f"{path} on {server}: {error}"
            found[path] = (value[4:-STAT.size], STAT.unpack(value[-STAT.size:]), acl[:-STAT.size])
            pending += [path.rstrip("/") + "/" + name for name in names(children)]
    zk.close()
    # What the server itself keeps there is not replicated: the time of its own start.
    return {path: value for path, value in found.items() if path != "/zookeeper/config"}


def names(listing):
    """The names in an answer to getChildren."""
    at = 4
    while at < len(listing):
        size = struct.unpack_from(">i", listing, at)[0]
        yield listing[at + 4:at + 4 + size].decode()
        at += 4 + size


class Writers:
    """Creations, changes and deletions through every server that serves, one after the other in a thread a server, until
    stopped. Where a server goes, its writer goes on with the next znode as soon as it is back."""

    def __init__(self, servers):
        self.stopping = threading.Event()
        self.acknowledged = {}  # path -> data, None where it was deleted
        self.written = dict.fromkeys(servers, 0)
        self.threads = [threading.Thread(target=self.write, args=(server,), daemon=True) for server in servers]

    def start(self):
        for thread in self.threads:
            thread.start()

    def write(self, server):
        zk, there = None, []
        for number in itertools.count():
            if self.stopping.is_set():
                break
            path, data = f"/load/s{server.sid}-{time.monotonic_ns()}", b"%d" % number
            try:
                zk = zk or RawClient(server.client_port, SESSION_MS)
                if zk.create(path, b"new")[0] or zk.set(path, data):
                    continue
                self.acknowledged[path] = data
                there.append(path)
                if len(there) > 50:
                    oldest = there.pop(0)
                    del self.acknowledged[oldest]
                    if zk.delete(oldest) == 0:
                        self.acknowledged[oldest] = None
                self.written[server] += 1
            except OSError:
                zk = None
                self.stopping.wait(0.05)
        if zk:
            zk.close()

    def go_on(self, servers, count=30):
        """Until so many more have been written through each of these servers."""
        enough = {server: self.written[server] + count for server in servers}
        peers.wait_for(f"writes through {servers}", lambda: all(self.written[one] >= enough[one] for one in servers))

    def stop(self, servers):
        """Once each of these has been written through again; nothing where they never began."""
        if any(thread.is_alive() for thread in self.threads):
            self.go_on(servers)
            self.stopping.set()
            for thread in self.threads:
                thread.join(30)


def zxid(server):
    return re.search(r"Zxid: (0x[0-9a-f]+)", peers.word(server.client_port, "srvr")).group(1)


def depose(ensemble, leader):
    """Stops all and starts the others again; the leader's log holds what nobody else has."""
    raw = session_at(leader, SESSION_MS)
    assert raw.create("/before", b"all have this")[0] == 0

    def equal():  # a commit needs a quorum only: wait for the third
        return len({zxid(server) for server in ensemble.servers}) == 1
    peers.wait_for("the same last transaction everywhere", equal)
    followers = [server for server in ensemble.servers if server is not leader]
    for follower in followers:  # they hear nothing any more, and the leader does not know yet
        follower.freeze()
    lost = b"nobody else has this"
    for number in range(5):
        raw.ask(CREATE, encode(CREATE, (f"/lost-{number}", lost, OPEN, 0)))
    peers.wait_for("the lost transactions in the leader's log",
                   lambda: any(log.read_bytes().count(lost) == 5 for log in leader.data.glob("version-2/log.*")))
    for server in ensemble.servers:
        server.kill()
    raw.vanish()
    ensemble.start_led_by_last(followers)


class Mixed(unittest.TestCase):
    def assertSynchronised(self, way, leader, learner, offsets):
        """The log of the leader or of the learner says that it went this way (Apache's leader does not tell each)."""
        def told():
            return (re.search(SENT[leader.kind][way], leader.log_since(offsets[leader]))
                    or re.search(RECEIVED[learner.kind][way], learner.log_since(offsets[learner])))
        peers.wait_for(f"{way} in the log of {leader} or {learner}", told, 10)

    def live(self, kinds):
        """The last server leads the first; then the last but one leads the last, which has logged what nobody else has."""
        # Who was away gets a DIFF however much was written meanwhile, from the log on the disk; who has nothing gets a snapshot
        # all the same.
        with peers.Ensemble(kinds, extra="commitLogCount=50\nsnapshotSizeFactor=0\n", max_timeout_ms=SESSION_MS) as ensemble:
            first, *others = ensemble.servers
            self.assertEqual(ensemble.start_led_by_last(others), others[-1])
            self.fill(others[-2], others[-1])
            self.joins("SNAP", ensemble, first)
            self.joins("DIFF", ensemble, first)
            depose(ensemble, others[-1])
            self.assertEqual(ensemble.leader(), others[-2])
            self.joins_deposed(ensemble, others[-1])

    def fill(self, two, three):
        """At least 10 000 transactions, through two servers, of every kind."""
        clients = [client(two), client(three)]
        clients[0].create("/load", b"")
        clients[0].create("/secret", b"s", acl=[make_digest_acl("bob", "pw", all=True)])
        for start in range(0, 5200, 400):
            pending = []
            for number in range(start, start + 400):
                zk = clients[number % 2]
                pending.append(zk.create_async(f"/load/n{number:05}", os.urandom(20), sequence=number % 7 == 0))
                pending.append(zk.set_async("/load", b"%d" % number))
            for answer in pending:
                answer.get(60)
        transaction = clients[1].transaction()
        transaction.create("/multi", b"m")
        transaction.set_data("/multi", b"m2")
        transaction.delete("/load/n00001")
        transaction.commit()
        failing = clients[1].transaction()
        failing.create("/never", b"")
        failing.delete("/missing")
        failing.commit()
        for zk in clients:
            close(zk)

    def writers(self, ensemble):
        writers = Writers(ensemble.servers)
        self.addCleanup(writers.stopping.set)
        return writers

    def joins(self, way, ensemble, learner):
        """The learner comes, or goes and comes back, while the ensemble is written through each member."""
        writers = self.writers(ensemble)
        writers.start()
        if learner.process:
            writers.go_on(ensemble.servers)
            learner.stop()
        others = ensemble.running()
        writers.go_on(others)
        self.synchronise(way, ensemble, learner, writers, others)

    def joins_deposed(self, ensemble, learner):
        """By TRUNC, or by SNAP where ours leads. Apache's leader sends a TRUNC only as long as nothing has been written in its
        epoch: so the writers begin when it is on its way, and it is held back until each member has been written through."""
        writers, others, leader = self.writers(ensemble), ensemble.running(), ensemble.leader()
        writers.acknowledged.update({"/before": b"all have this"}, **{f"/lost-{number}": None for number in range(5)})
        way, packet = ("TRUNC", TRUNC) if leader.kind == "apache" else ("SNAP", SNAP)

        def hold(pieces):
            for piece in pieces:
                if piece.startswith(struct.pack(">i", packet)) and not any(writers.written.values()):
                    writers.start()
                    writers.go_on(others, 5)
                yield piece
        if leader.kind == learner.kind == "apache":
            print(APACHES_OWN, flush=True)
        else:
            between(learner, leader, "quorum", hold)
        self.synchronise(way, ensemble, learner, writers, others)

    def synchronise(self, way, ensemble, learner, writers, others):
        leader, before = ensemble.leader(), dict(writers.written)
        offsets = {server: server.log_size() for server in ensemble.servers}
        learner.start()
        ensemble.wait_serving()
        meanwhile = [writers.written[server] - before[server] for server in others]
        self.assertSynchronised(way, leader, learner, offsets)
        writers.stop(ensemble.servers)
        print(f"{learner.kind} joined {leader.kind} by {way}; written meanwhile through the others: {meanwhile}", flush=True)
        self.compare(ensemble, writers.acknowledged)

    def compare(self, ensemble, acknowledged):
        trees = [tree(server) for server in ensemble.servers]
        for path, value in acknowledged.items():
            self.assertEqual(trees[0].get(path, (None,))[0], value, f"{path} was acknowledged")
        for other, server in zip(trees[1:], ensemble.servers[1:]):
            self.assertEqual(sorted(trees[0]), sorted(other), f"the paths of {server}")
            for path, value in trees[0].items():
                self.assertEqual(value, other[path], f"{path} on {server} beside {ensemble.servers[0]}")
        for server in ensemble.servers:
            if server.kind == "apache":
                self.assertEqual(peers.mntr(server.client_port)["zk_digest_mismatches_count"], "0", str(server))

    def test_ours_leads_two_of_ours(self):
        self.live([OURS, "apache", OURS])

    def test_apache_leads_two_of_ours(self):
        self.live([OURS, OURS, "apache"])

    # The one in which an Apache server returns to another.
    def test_apache_leads_one_of_ours(self):
        self.live([OURS, "apache", "apache"])

    def test_ours_leads_one_of_ours(self):
        self.live(["apache", "apache", OURS])


class Members(unittest.TestCase):
    """Observers of either kind, and server ids from 0."""

    def replicate(self, ensemble):
        ensemble.start()
        for server in ensemble.servers:
            zk = client(server)
            zk.create(f"/from-{server.sid}", b"x")
            close(zk)
        trees = [tree(server) for server in ensemble.servers]
        for other in trees[1:]:
            self.assertEqual(trees[0], other)
        self.assertEqual(len([path for path in trees[0] if path.startswith("/from-")]), len(ensemble.servers))

    def test_our_observer_of_an_apache_ensemble(self):
        with peers.Ensemble(["apache", "apache", OURS], observers=1) as ensemble:
            self.replicate(ensemble)
            self.assertEqual(ensemble[3].mode(), "observer")

    def test_apache_observer_of_our_ensemble(self):
        with peers.Ensemble([OURS, OURS, "apache"], observers=1) as ensemble:
            self.replicate(ensemble)
            self.assertEqual(ensemble[3].mode(), "observer")

    def test_ids_from_zero(self):
        with peers.Ensemble([OURS, "apache", OURS], first_sid=0) as ensemble:
            self.replicate(ensemble)
            self.assertEqual(ensemble.leader().sid, 2)
            ensemble[2].kill()
            peers.wait_for("a new leader", lambda: ensemble.leader())
            ensemble[1].stop()
            ensemble[2].start()
            ensemble.wait_serving([ensemble[0], ensemble[2]])


class WrongDigest(unittest.TestCase):
    """Apache checks the digest that our leader sends: one that is changed on the way makes its count rise."""

    def test_planted_wrong_digest_is_counted(self):
        with peers.Ensemble(["apache", OURS, OURS]) as ensemble:
            one, two, three = ensemble.servers
            between(one, three, "quorum", self.spoil)
            ensemble.start()
            self.assertEqual(three.mode(), "leader")
            zk = client(three)
            zk.create("/a", b"1")
            close(zk)
            peers.wait_for("a mismatch", lambda: int(peers.mntr(one.client_port)["zk_digest_mismatches_count"]) > 0)

    def spoil(self, pieces):
        """Turns over the last byte of the digest of every PROPOSAL."""
        stream = b""
        for piece in pieces:
            stream += piece
            while len(stream) >= 16:
                kind, _, size = struct.unpack(">iqi", stream[:16])
                end = 16 + max(size, 0) + 4
                if len(stream) < end:
                    break
                packet = bytearray(stream[:end])
                if kind == 2 and size > 44:  # TxnHeader, body, and the digest's last byte
                    packet[end - 5] ^= 0xFF
                yield packet
                stream = stream[end:]


if __name__ == "__main__":
    unittest.main(verbosity=2)
