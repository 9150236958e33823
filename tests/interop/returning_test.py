"""Tests unusual ways of joining an ensemble: with a transaction that no other server has, into an empty epoch, without
being listed, with Apache servers that have unusual settings, and with inconsistent data."""
import re
import shutil
import struct
import unittest
import zlib

import peers
from history import CREATE, GET_DATA, OPEN, encode
from mixed_test import SESSION_MS, tree
from raw import RawClient, session_at, text

OURS = peers.OURS
LOST = b"nobody else has this"
EPHEMERAL = 1


def ensemble_of(kinds, **more):
    """Uses long timeouts, so that no paused follower is dropped and no session expiry adds a transaction."""
    return peers.Ensemble(kinds, sync_limit=120, max_timeout_ms=SESSION_MS, **more)


def in_log(server, data):
    return any(data in log.read_bytes() for log in server.data.glob("version-2/log.*"))


def resume(server, session):
    """Resumes the session on this server, which needs no transaction."""
    return RawClient(server.client_port, SESSION_MS, session.session, session.password, patience=60)


def create_on_all(ensemble, path):
    """Returns the session that made the write."""
    session = session_at(ensemble.leader(), SESSION_MS)
    assert session.create(path, path.encode())[0] == 0
    peers.wait_for(f"{path} in every log", lambda: all(in_log(server, path.encode()) for server in ensemble.running()))
    return session


def restart_all(ensemble, servers):
    """Starts a new epoch, led by the last of the servers."""
    for server in ensemble.servers:
        server.kill()
    return ensemble.start_led_by_last(servers)


def lose_a_write(ensemble, session, holders):
    """Makes a write that only these servers log, then kills all servers."""
    for server in ensemble.running():
        if server not in holders:
            server.freeze()
    session.ask(CREATE, encode(CREATE, ("/lost", LOST, OPEN, 0)))
    peers.wait_for("the write in the logs", lambda: all(in_log(server, LOST) for server in holders))
    for server in ensemble.servers:
        server.kill()
    session.vanish()


class WithAWriteThatNobodyElseHas(unittest.TestCase):
    def assertGoneForGood(self, ensemble, holder):
        """Checks that the lost write does not reappear when the server replays its log at the next start."""
        for _ in range(2):
            holder.kill()
            holder.start()
            leader = ensemble.wait_serving(seconds=60)
            its = tree(holder)
            self.assertNotIn("/lost", its)
            self.assertIn("/before", its)
            self.assertEqual(its, tree(leader))

    def test_apaches_that_was_the_first_of_its_epoch(self):
        with ensemble_of([OURS, OURS, "apache"]) as ensemble:
            *ours, apache = ensemble.servers
            ensemble.start_led_by_last()
            session = create_on_all(ensemble, "/before")
            self.assertEqual(restart_all(ensemble, ensemble.servers), apache)
            lose_a_write(ensemble, resume(apache, session), [apache])
            ensemble.start_led_by_last(ours)
            self.assertGoneForGood(ensemble, apache)

    def test_apaches_that_is_the_first_behind_a_snapshot_which_it_was_sent(self):
        with ensemble_of(["apache"] + [OURS] * 4) as ensemble:
            apache, *others, leader = ensemble.servers
            ensemble.start_led_by_last([*others, leader])
            session = create_on_all(ensemble, "/before")
            apache.start()
            ensemble.wait_serving()
            self.assertIn("Getting a snapshot from leader", apache.log_text())
            lose_a_write(ensemble, session, [leader, apache])
            ensemble.start_led_by_last(others)
            self.assertGoneForGood(ensemble, apache)

    def test_ours_whose_log_cannot_be_cut_where_apaches_leader_says(self):
        with ensemble_of([OURS, OURS, OURS, "apache", "apache"]) as ensemble:
            late, *others, leader = ensemble.servers
            ensemble.start_led_by_last([*others, leader])
            session = create_on_all(ensemble, "/before")
            self.assertEqual(restart_all(ensemble, [*others, leader]), leader)
            late.start()  # It receives a snapshot with the new epoch's first zxid.
            ensemble.wait_serving()
            lose_a_write(ensemble, resume(leader, session), [leader, late])
            self.assertEqual(ensemble.start_led_by_last(others).kind, "apache")
            self.assertGoneForGood(ensemble, late)
            self.assertIn("cannot roll back to zxid", late.log_text())

    def test_ours_that_cannot_be_elected_costs_the_others_no_leader(self):
        weights = "group.1=1:2:3:4\nweight.1=1\nweight.2=1\nweight.3=1\nweight.4=0\n"
        with ensemble_of([OURS] * 4, extra=weights) as ensemble:
            *voters, weightless = ensemble.servers
            leader = ensemble.start()
            lose_a_write(ensemble, create_on_all(ensemble, "/before"), [leader, weightless])
            others = [server for server in voters if server is not leader]
            marks = {server: server.log_size() for server in others}
            for server in (weightless, *others):
                server.start()
            ensemble.wait_serving(seconds=60)
            self.assertEqual(sum(server.log_since(marks[server]).count("LEADING at") for server in others), 1)
            self.assertGoneForGood(ensemble, weightless)
            self.assertIn("using TRUNC", weightless.log_text())


class BesideApache(unittest.TestCase):
    def test_who_has_read_from_its_leader_in_a_quiet_epoch_is_served_by_ours(self):
        with ensemble_of([OURS, OURS, "apache"]) as ensemble:
            *ours, apache = ensemble.servers
            ensemble.start_led_by_last()
            session = create_on_all(ensemble, "/before")
            self.assertEqual(restart_all(ensemble, ensemble.servers), apache)
            _, seen, _ = resume(apache, session).request(GET_DATA, text("/before") + b"\0")
            self.assertEqual(seen & 0xFFFFFFFF, 0, "the zxid with which the epoch has begun")
            apache.kill()
            leader = ensemble.wait_serving(ours)
            back = RawClient(leader.client_port, SESSION_MS, session.session, session.password, last_zxid=seen)
            self.assertEqual(back.session, session.session)
            self.assertEqual(back.get("/before"), (0, b"/before"))

    def test_its_servers_that_ours_do_not_list_are_served_without_a_vote(self):
        with ensemble_of([OURS] * 3 + ["apache"] * 2, observers=1) as ensemble:
            *voters, newcomer, observer = ensemble.servers
            for server, unknown in [*((voter, "45") for voter in voters), (newcomer, "5"), (observer, "4")]:
                server.config.write_text(re.sub(rf"(?m)^server\.[{unknown}]=.*\n", "", server.config.read_text()))
            leader = ensemble.start_led_by_last(voters, majority=2)
            create_on_all(ensemble, "/before")
            for server in (newcomer, observer):
                server.start()
            ensemble.wait_serving(seconds=60)
            self.assertEqual([newcomer.mode(), observer.mode()], ["follower", "observer"])
            self.assertEqual([tree(newcomer), tree(observer)], [tree(leader)] * 2)
            for server in voters[:2]:
                server.kill()
            peers.wait_for("the last of three voters to stop leading", lambda: leader.mode() is None, 120)

    def test_sessions_that_end_without_a_list_of_their_ephemerals(self):
        with ensemble_of([OURS, "apache"], java=["-Dzookeeper.closeSessionTxn.enabled=false"]) as ensemble:
            ours, apache = ensemble.servers
            self.assertEqual(ensemble.start(), apache)
            session = create_on_all(ensemble, "/before")
            self.assertEqual(session.create("/before/ephemeral", flags=EPHEMERAL)[0], 0)
            session.close()
            expected = tree(apache)
            self.assertNotIn("/before/ephemeral", expected)
            self.assertEqual(tree(ours), expected)
            apache.kill()
            with peers.Ensemble([OURS]) as alone:
                shutil.copytree(apache.data / "version-2", alone.servers[0].data / "version-2")
                self.assertEqual(tree(alone.start()), expected)

    def test_sessions_that_only_its_follower_knows_may_write(self):
        with ensemble_of(["apache", OURS], extra="localSessionsEnabled=true\n") as ensemble:
            apache, ours = ensemble.servers
            self.assertEqual(ensemble.start(), ours)
            self.assertEqual(session_at(apache, SESSION_MS).create("/local", b"x")[0], 0)
            self.assertIn("/local", tree(ours))


def snapshot_with_an_orphan():
    """/lock is ephemeral, and there are no sessions."""
    def znode(path, owner=0, zxid=0, children=0):
        return text(path) + text("") + struct.pack(">qqqqqiiiqq", -1, zxid, zxid, 1000, 1000, 0, children, 0, owner, zxid)
    body = (struct.pack(">iiqii", 0x5A4B534E, 2, -1, 0, 0) + znode("", children=2) + znode("/zookeeper")
            + znode("/zookeeper/quota") + znode("/lock", owner=0x100000000000001, zxid=4) + text("/"))
    return body + struct.pack(">q", zlib.adler32(body)) + text("/")


class OnOddData(unittest.TestCase):
    def put(self, server, name, data):
        (server.data / "version-2").mkdir(exist_ok=True)
        (server.data / "version-2" / name).write_bytes(data)

    def test_an_ephemeral_without_a_session_goes(self):
        with peers.Ensemble([OURS]) as ensemble:
            self.put(ensemble.servers[0], "snapshot.5", snapshot_with_an_orphan())
            server = ensemble.start()
            peers.wait_for("the lock to go", lambda: "/lock" not in tree(server), 60)

    def test_snapshots_that_a_kill_has_cut_short_are_passed_over(self):
        with peers.Ensemble([OURS]) as ensemble:
            server = ensemble.servers[0]
            self.put(server, "snapshot.0", b"")
            ensemble.start()
            create_on_all(ensemble, "/before")
            server.kill()
            self.put(server, "snapshot.200000000", snapshot_with_an_orphan()[:100])
            self.assertIn("/before", tree(ensemble.start()))


if __name__ == "__main__":
    unittest.main(verbosity=2)
