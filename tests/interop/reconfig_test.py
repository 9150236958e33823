"""Tests membership changes in ensembles with Vivarium servers: `reconfig` with either kind of leader, and rolling restarts."""
import collections
import pathlib
import re
import struct
import subprocess
import threading
import unittest

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, KazooException
from kazoo.security import make_digest_acl_credential

import peers
import raw
from configuration_test import config_node
from history import AUTH

OURS = peers.OURS
RECONFIG = 16
MARSHALLING_ERROR, BAD_ARGUMENTS, NEW_CONFIG_NO_QUORUM, NO_AUTH, BAD_VERSION = -5, -8, -13, -102, -103


class Reconfigured(unittest.TestCase):
    """A client reconfigures the ensemble through an Apache server. Vivarium's zoo.cfg files are not changed."""

    def lines(self, ensemble):
        """sid -> the value of its line, as `reconfig` wants it."""
        return {server.sid: f"{re.search(rf'server.{server.sid}=(.*)', server.config.read_text())[1]}"
                            f":participant;127.0.0.1:{server.client_port}" for server in ensemble.servers}

    def prepare(self, ensemble, members):
        """Each server lists these members and itself."""
        lines = self.lines(ensemble)
        for server in ensemble.servers:
            text = re.sub(r"(?m)^(server\.|clientPort).*\n", "", server.config.read_text())
            listed = sorted({*members, server.sid})
            text += "".join(f"server.{sid}={lines[sid]}\n" for sid in listed)
            if server.kind == "apache":
                text += "reconfigEnabled=true\nskipACL=yes\n"
            server.config.write_text(text)
        return lines

    def client(self, *servers):
        client = KazooClient(",".join(server.address for server in servers), timeout=10.0)
        client.start(60)
        self.addCleanup(client.close)
        self.addCleanup(client.stop)
        return client

    def members_at(self, server):
        return [int(sid) for sid in re.findall(r"(?m)^server\.(\d+)=", "\n".join(config_node(server)))]

    def wait_for_vain_votes(self, one, two):
        """Waits until each server has sent the other the same vote three times. A repeated vote shows that the sender
        found no leader within the 200 ms that an election takes."""
        marks = {server: server.log_size() for server in (one, two)}

        def heard(server, other):
            votes = re.findall(rf"vote from server {other.sid} \(LOOKING\): (.*)", server.log_since(marks[server]))
            return max(collections.Counter(votes).values(), default=0)
        peers.wait_for("two servers to vote in vain", lambda: min(heard(one, two), heard(two, one)) >= 3)

    def test_two_of_five_elect_nobody(self):
        with peers.Ensemble([OURS, OURS, "apache", "apache", "apache"]) as ensemble:
            one, two, three, four, five = ensemble.servers
            lines = self.prepare(ensemble, [1, 2, 3])
            self.assertEqual(ensemble.start_led_by_last([one, two, three], majority=2), three)
            for server in (four, five):
                server.start()
            ensemble.wait_serving()
            for server, sid in ((three, 4), (one, 5)):  # A Vivarium server forwards it to the leader.
                text, stat = self.client(server).reconfig(joining=f"server.{sid}={lines[sid]}", leaving=None,
                                                          new_members=None)
                self.assertIn(f"server.{sid}=".encode(), text)
                self.assertEqual(stat.last_modified_transaction_id, int(text.rsplit(b"=", 1)[1], 16))
            for server in ensemble.servers:  # An Apache server does not restart with a configuration that lacks its own ID.
                peers.wait_for(f"five members at {server}", lambda: self.members_at(server) == [1, 2, 3, 4, 5])
            for restarted in (False, True):
                for server in ensemble.servers[2:] + ([one, two] if restarted else []):
                    server.kill()
                if restarted:
                    for server in (one, two):
                        server.start()
                self.wait_for_vain_votes(one, two)
                self.assertEqual([one.mode(), two.mode()], [None, None], "two servers of five have a leader")
            for server in (three, four, five):
                server.start()
            ensemble.wait_serving()
            self.assertEqual([server.mode() for server in ensemble.servers].count("leader"), 1)

    def test_ours_leads_who_has_agreed_on_a_version(self):
        with peers.Ensemble(["apache", "apache", OURS]) as ensemble:
            one, two, three = ensemble.servers
            self.prepare(ensemble, [1, 2, 3])
            for server in (one, two):
                server.start()
            ensemble.wait_serving([one, two])
            three.start()
            ensemble.wait_serving()
            two.kill()
            ensemble.wait_serving([one, three], seconds=30)
            self.assertEqual(three.mode(), "leader")
            two.start()
            ensemble.wait_serving(seconds=60)

    def test_a_leader_that_is_removed_is_left(self):
        with peers.Ensemble([OURS, OURS, "apache"]) as ensemble:
            one, two, three = ensemble.servers
            self.prepare(ensemble, [1, 2, 3])
            self.assertEqual(ensemble.start_led_by_last(), three)
            client = self.client(three)
            client.create("/before", b"x")
            try:
                client.reconfig_async(joining=None, leaving="3", new_members=None, from_config=-1).get(timeout=10)
            except KazooException:
                pass  # The connection may be lost when the leader is removed.
            peers.wait_for("a leader among the other two", lambda: "leader" in (one.mode(), two.mode()), 20)
            self.client(one, two).create("/after", b"x")


class Load:
    """Clients that write continuously, and record acknowledged writes and lost sessions."""

    def __init__(self, servers, clients=3, interval=0):
        self.interval = interval  # The seconds between two writes of one client.
        self.stopping = threading.Event()
        self.acknowledged, self.lost = [], []
        self.clients = [KazooClient(",".join(server.address for server in servers), timeout=30.0, connection_retry=-1)
                        for _ in range(clients)]
        for client in self.clients:
            client.add_listener(lambda state: self.lost.append(state) if state == "LOST" else None)
            client.start(60)
            client.create("/present/client", makepath=True, ephemeral=True, sequence=True)
        self.sessions = [client.client_id[0] for client in self.clients]
        self.threads = [threading.Thread(target=self.write, args=(number,), daemon=True) for number in range(clients)]
        for thread in self.threads:
            thread.start()

    def write(self, number):
        client, count = self.clients[number], 0
        while not self.stopping.wait(self.interval):
            path = f"/load-{number}-{count}"
            count += 1
            try:
                client.create(path, b"x")
                self.acknowledged.append(path)
            except KazooException:  # The connection was lost, so the outcome is unknown.
                self.stopping.wait(0.05)

    def go_on(self):
        """Waits until each client has made progress."""
        enough = len(self.acknowledged) + 50
        peers.wait_for("more writes", lambda: len(self.acknowledged) >= enough, 60)

    def stop(self):
        self.stopping.set()
        for thread in self.threads:
            thread.join(60)


class EveryChange(unittest.TestCase):
    """Applies the same changes under load with either kind of leader. The run with an Apache leader confirms the expected errors,
    and the Apache members confirm the expected files."""

    def line(self, sid):
        quorum, election, client = self.ports[sid]
        return f"server.{sid}=127.0.0.1:{quorum}:{election}:{self.roles[sid]};127.0.0.1:{client}"

    def lines(self, sids):
        return [self.line(sid) for sid in sorted(sids)]

    def configure(self, server, members):
        text = re.sub(r"(?m)^(server\.|clientPort).*\n", "", server.config.read_text())
        server.config.write_text(text + "".join(line + "\n" for line in self.lines({*members, server.sid})))

    def check_errors(self, server):
        def error(joining=None, leaving=None, members=None, version=-1):
            lists = b"".join(struct.pack(">i", -1) if text is None else raw.text(text) for text in (joining, leaving, members))
            return client.request(RECONFIG, lists + struct.pack(">q", version))[0]
        client = raw.session_at(server, 30000)
        self.addCleanup(client.vanish)
        self.assertEqual(error(leaving="1"), NO_AUTH)
        client.request(AUTH, bytes(4) + raw.text("digest") + raw.text("super:secret"))
        self.assertEqual(error(leaving="1", version=7), BAD_VERSION)
        absent = [f"server.{sid}=127.0.0.1:{{}}:{{}};127.0.0.1:{{}}".format(*peers.free_ports(3)) for sid in (8, 9)]
        self.assertEqual(error(members=",".join([self.line(3), *absent])), NEW_CONFIG_NO_QUORUM)
        for invalid in ({"joining": "some thing"}, {"joining": absent[0].split(";")[0]}, {"leaving": "1,2"}, {"members": self.line(3)}):
            self.assertEqual(error(**invalid), BAD_ARGUMENTS, invalid)
        self.assertEqual(error(leaving="one"), MARSHALLING_ERROR)
        self.assertEqual([error(), error(leaving="7")], [0, 0])  # A request that changes nothing is valid.

    def by_kazoo(self, server, joining=None, leaving=None, members=None):
        client = KazooClient(server.address, timeout=30.0, auth_data=[("digest", "super:secret")])
        client.start(60)
        try:
            client.reconfig(joining, leaving, members)
        except ConnectionLoss:
            pass  # A change of the leader can close the connection before the response. expect() checks the result.
        finally:
            client.stop()
            client.close()

    def by_shell(self, program, server, arguments):
        done = subprocess.run([*program, "-server", server.address], input=f"addauth digest super:secret\nreconfig {arguments}\nquit\n",
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120)
        self.assertIn("Committed new configuration:\nserver.1=", done.stdout)

    def expect(self, members):
        """Waits until each member has its role and the same files, and the clients have written again."""
        expected = "\n".join(self.lines(members))

        def version_on(server):
            text = server.config.read_text()
            dynamic = pathlib.Path(re.search(r"(?m)^dynamicConfigFile=(.*)", text)[1])
            self.assertEqual(dynamic.read_text(), expected, server)
            self.assertNotRegex(text, r"(?m)^(server\.|clientPort)")
            self.assertIn(server.mode(), ["observer"] if self.roles[server.sid] == "observer" else ["leader", "follower"], server)
            version = dynamic.name.removeprefix("zoo.cfg.dynamic.")
            self.assertEqual("\n".join(config_node(server)), f"{expected}\nversion={version}", server)
            return version
        peers.wait_for("the new members", lambda: len({version_on(self.ensemble[sid]) for sid in members}) == 1, 90)
        self.load.go_on()

    def move(self, sid):
        """Chooses three new ports for the server, and returns its new line."""
        self.ports[sid] = peers.free_ports(3)
        self.ensemble[sid].client_port = self.ports[sid][2]
        return self.line(sid)

    def change_members(self):
        one, two, three, four, five = self.ensemble.servers
        java = [*peers.JAVA, "-Xmx128m", "-cp", peers.JAVA_CLASSPATH, "-Djline.terminal=jline.UnsupportedTerminal",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "org.apache.zookeeper.ZooKeeperMain", "-waitforconnection"]
        self.by_shell(java, two, f"-add {self.line(4)}")
        self.expect([1, 2, 3, 4])
        self.by_shell([peers.VIV, "shell"], one, f"-add {self.line(5)}")
        self.expect([1, 2, 3, 4, 5])
        self.roles.update({4: "participant", 5: "observer"})
        self.by_kazoo(three, members=",".join(self.lines([1, 2, 3, 4, 5])))
        self.expect([1, 2, 3, 4, 5])
        self.by_kazoo(five, joining=f"{self.move(1)},{self.move(2)}")
        self.expect([1, 2, 3, 4, 5])
        self.assertIs(self.ensemble.leader(), three)
        self.by_kazoo(two, leaving="3")
        self.expect([1, 2, 4, 5])
        three.kill()
        self.by_kazoo(five, joining=self.move(self.ensemble.leader().sid))
        self.expect([1, 2, 4, 5])

    def restart_as_the_other_kind(self, members):
        for sid in members:
            self.ensemble[sid].kill()
        for sid in members:
            server = self.ensemble[sid]
            server.kind = OURS if server.kind == "apache" else "apache"
            server.start()
        self.expect(members)

    def check(self, kinds):
        extra = f"reconfigEnabled=true\nDigestAuthenticationProvider.superDigest={make_digest_acl_credential('super', 'secret')}\n"
        with peers.Ensemble(kinds, tick_ms=200, init_limit=100, sync_limit=50, extra=extra) as self.ensemble:
            servers = self.ensemble.servers
            self.ports = {server.sid: [*peers.free_ports(2), server.client_port] for server in servers}
            self.roles = {server.sid: "observer" if server.sid == 4 else "participant" for server in servers}
            for server in servers:
                self.configure(server, [1, 2, 3])
            self.ensemble.start_led_by_last(servers[:3], majority=2)
            for server in servers[3:]:
                server.start()
            self.load = load = Load(servers, interval=0.01)
            self.addCleanup(load.stopping.set)
            self.check_errors(servers[0])
            self.ensemble.wait_serving()
            self.change_members()
            for client in load.clients:
                client.set_hosts(self.ensemble.connect_string())
            self.restart_as_the_other_kind([1, 2, 4, 5])
            load.stop()

            self.assertEqual(load.lost, [])
            for client in load.clients:
                client.stop()
                client.close()
            for server in self.ensemble.running():
                reader = KazooClient(server.address)
                reader.start(60)
                present = set(reader.get_children("/"))
                reader.stop()
                reader.close()
                self.assertEqual([path for path in load.acknowledged if path[1:] not in present], [], server)

    def test_vivarium_leads(self):
        self.check(["apache", OURS, OURS, "apache", OURS])

    def test_apache_leads(self):
        self.check([OURS, "apache", "apache", OURS, "apache"])


class Growing(unittest.TestCase):
    """Grows from one server to three to five and back with new zoo.cfg files and restarts, as Kubernetes operators do."""

    def configure(self, server, sids):
        """Configures these servers. A single server runs standalone."""
        text = re.sub(r"(?m)^server\..*\n", "", server.config.read_text())
        server.config.write_text(text + "".join(f"server.{sid}={self.lines[sid]}\n" for sid in sids))

    def restart(self, ensemble, sids, members):
        """Restarts the servers one by one, the leader last."""
        leader = ensemble.leader()
        for server in sorted((ensemble[sid] for sid in sids), key=lambda server: server is leader):
            server.stop()
            self.configure(server, members)
            server.start()
            ensemble.wait_serving()
            self.load.go_on()

    def add(self, ensemble, sids, members):
        for sid in sids:
            self.configure(ensemble[sid], members)
            ensemble[sid].start()
            ensemble.wait_serving()
            self.load.go_on()

    def remove(self, ensemble, sids):
        for sid in sids:
            ensemble[sid].stop()
            ensemble.wait_serving()
            self.load.go_on()

    def test_under_load_loses_no_write_and_no_session(self):
        with peers.Ensemble([OURS] * 5) as ensemble:
            self.lines = {int(sid): line for sid, line in
                          re.findall(r"(?m)^server\.(\d+)=(.*)", ensemble[1].config.read_text())}
            self.configure(ensemble[1], [1])
            ensemble[1].start()
            ensemble.wait_serving()
            self.load = load = Load(ensemble.servers)
            self.addCleanup(load.stopping.set)
            load.go_on()

            ensemble[1].stop()  # It has the data, so the others must not form a quorum without it.
            self.configure(ensemble[1], [1, 2, 3])
            ensemble[1].start()
            self.add(ensemble, [2, 3], [1, 2, 3])
            self.add(ensemble, [4, 5], range(1, 6))  # The leader does not list them yet.
            self.restart(ensemble, [1, 2, 3], range(1, 6))

            self.remove(ensemble, [5, 4])  # The leader is now one of the servers that stay.
            self.restart(ensemble, [1, 2, 3], [1, 2, 3])
            self.remove(ensemble, [3])
            ensemble[2].stop()
            self.restart_alone(ensemble[1])
            load.go_on()
            load.stop()

            self.assertEqual(load.lost, [])
            self.assertEqual([client.client_id[0] for client in load.clients], load.sessions)
            there = set(load.clients[0].get_children("/"))
            self.assertEqual([path for path in load.acknowledged if path[1:] not in there], [])
            self.assertEqual(len(load.clients[0].get_children("/present")), len(load.clients))
            for client in load.clients:
                client.stop()
                client.close()

    def restart_alone(self, server):
        server.stop()
        self.configure(server, [1])
        server.start()
        peers.wait_for("one server alone", lambda: server.mode() == "standalone")


if __name__ == "__main__":
    unittest.main(verbosity=2)
