"""Sends every kind of write to real releases of Apache ZooKeeper, and to ensembles that are being upgraded.

One server's acceptance of a write does not show that all members can apply it. Each test therefore reads every member's tree
with kazoo: after the writes, after a restart, and after a rollback. installers/apache-releases downloads the releases.
"""
import contextlib
import os
import pathlib
import subprocess
import time
import unittest

from kazoo.client import KazooClient

import peers
from proxy import Proxy

RELEASES = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "vivarium/apache"
EVERY_WRITE = pathlib.Path(peers.VIV).with_name("every_write")
OLDEST, OLD, NEW = "3.4.13", "3.8.0", "3.9.3"
PASSWORD, DIGEST = "super:test", "super:D/InIHSb7yEEbrWz8b9l71RjZJU="
JAVA = ["-Dzookeeper.extendedTypesEnabled=true", f"-Dzookeeper.DigestAuthenticationProvider.superDigest={DIGEST}"]
FILES = {f"key{number}": f"value {number}" for number in range(192)} | {"job-0000000007": "sequential"}
UNIMPLEMENTED, BAD_VERSION = -6, -103


def classpath(release):
    """The server's jar is last, because its manifest names the system's copies of the others."""
    folder = RELEASES / release / "usr/share/java"
    assert folder.is_dir(), f"ZooKeeper {release} is missing. Run installers/apache-releases."
    names = ("slf4j-api", "slf4j-simple", "log4j-1.2", "commons-io", "metrics-core", "snappy-java", "netty-*.Final",
             "zookeeper-jute", "zookeeper")
    return ":".join(str(jar) for name in names for jar in sorted(folder.glob(f"{name}.jar")))


def delayed(pieces):
    """Adds the latency at which bulk operations are batched."""
    for piece in pieces:
        time.sleep(0.015)
        yield piece


def tree_of(server):
    """Returns the value, the stat and the ACL of each znode that a client has written."""
    client = KazooClient(server.address, timeout=60)
    client.start(120)
    try:
        client.sync("/")
        tree, level = {}, ["/"]
        while level:
            reads = [(path, client.get_async(path), client.get_acls_async(path), client.get_children_async(path)) for path in level]
            level = []
            for path, value, acl, children in reads:
                tree[path] = (*value.get(), acl.get()[0])
                level += [f"{path.rstrip('/')}/{name}" for name in children.get()]
        return {path: znode for path, znode in tree.items() if "/via" in path}
    finally:
        client.stop()
        client.close()


class RealServers(unittest.TestCase):
    classpath = staticmethod(classpath)

    def start(self, *releases, extra=""):
        """Starts a member of each release. The last one leads."""
        ensemble = peers.Ensemble(["apache"] * len(releases), init_limit=120, sync_limit=120, extra="forceSync=no\n" + extra, java=JAVA)
        self.ensemble = self.enterContext(ensemble)
        self.assertIs(self.restart(*releases), ensemble.servers[-1])

    def restart(self, *releases):
        for server, release in zip(self.ensemble.servers, releases):
            server.kill()
            server.classpath = self.classpath(release)
        leader = self.ensemble.start_led_by_last()
        for server, release in zip(self.ensemble.servers, releases):
            self.assertIn(f"version: {release}", peers.word(server.client_port, "srvr"))
        return leader

    def shell(self, server, *lines, status=0):
        """Runs the commands over a slow link. Returns the output and the number of connections."""
        with contextlib.closing(Proxy(server.client_port, delayed)) as link:
            ran = subprocess.run([peers.VIV, "shell", "--keep-going", "-server", f"127.0.0.1:{link.port}"],
                                 input="\n".join(lines) + "\n", text=True,
                                 stdout=subprocess.PIPE, stderr=subprocess.STDOUT, cwd=self.ensemble.folder, timeout=300)
        if status is not None:
            self.assertEqual(ran.returncode, status, ran.stdout)
        return ran.stdout, len(link.connections)

    def common_tree(self, expected=None):
        """Returns the tree, which must be the same on all members."""
        for server in self.ensemble.servers:
            tree = tree_of(server)
            expected = tree if expected is None else expected
            different = sorted(path for path in tree.keys() | expected.keys() if tree.get(path) != expected.get(path))
            self.assertEqual([(path, tree.get(path), expected.get(path)) for path in different[:3]], [], server)
        return expected

    def write_in_bulk(self, server, root):
        folder = self.ensemble.folder / "files"
        folder.mkdir(exist_ok=True)
        for name, value in FILES.items():
            (folder / name).write_text(value)
        self.shell(server, f"import --no-counters files {root}", f"cp -r {root} {root}-copy", f"set {root}-copy/key1 other",
                   f"set {root}-copy/key2 other", f"cp -r -f {root} {root}-copy", f"setAcl -R {root}-copy world:anyone:cdra",
                   f"setquota -n 999 {root}", f"delquota {root}", f"deleteall {root}", f"setquota -n 999 {root}-copy")

        tree = self.common_tree()
        self.assertNotIn(root, tree)
        self.assertEqual({name: tree[f"{root}-copy/{name}"][0].decode() for name in FILES}, FILES)
        self.assertIn(b"count=999", tree[f"/zookeeper/quota{root}-copy/zookeeper_limits"][0])
        self.assertLess(len({tree[f"{root}-copy/{name}"][1].czxid for name in FILES}), len(FILES) / 2, "the copy was not batched")

    def write_each_kind(self, server, root, release):
        """Compares the results that the client reports with the members' trees."""
        self.shell(server, f"create {root}")
        results = {}
        with subprocess.Popen([EVERY_WRITE, server.address + root], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as writer:
            for line in iter(writer.stdout.readline, "done\n"):
                path, kind, *numbers = line.split()
                results[path] = kind, tuple(map(int, numbers))
            stats = {path[len(root):]: znode[1] for path, znode in self.common_tree().items() if path.startswith(root + "/")}
        self.assertEqual(writer.returncode, 0)

        errors = {"/rolled-back": (BAD_VERSION,)}
        if release.startswith("3.4."):  # It has no containers and TTLs, and its single create returns no stat.
            errors |= {f"/{form}{mode}": (UNIMPLEMENTED,) for form in ("single", "multi") for mode in (4, 5, 6)}
            stats |= {path: stat._replace(ctime=0, mtime=0, dataLength=0) for path, stat in stats.items() if path.startswith("/single")}
        self.assertEqual({path: numbers for path, (kind, numbers) in results.items() if kind == "error"}, errors)
        self.assertEqual({path: numbers for path, (kind, numbers) in results.items() if kind == "stat"}, stats)
        peers.wait_for("the ephemeral znodes to be deleted", lambda: f"{root}/single1" not in tree_of(server))

    def check(self, *releases):
        self.start(*releases)
        for server, release in list(zip(self.ensemble.servers, releases))[-2:]:
            self.write_in_bulk(server, f"/via{server.client_port}-bulk")
            self.write_each_kind(server, f"/via{server.client_port}", release)
        tree = self.common_tree()

        # The rollback comes first. A restart writes a snapshot, after which the old release would not read the log.
        if NEW in releases:
            self.restart(*[OLD] * len(releases))
            self.common_tree(tree)
        self.restart(*releases)
        self.common_tree(tree)


class Releases(RealServers):
    def test_ensemble_of_3_4(self):
        self.check(OLDEST, OLDEST, OLDEST)

    def test_standalone_3_8(self):
        self.check(OLD)

    def test_standalone_3_9(self):
        self.check(NEW)

    def test_3_9_leads_3_8(self):
        self.check(NEW, OLD, NEW)

    def test_3_8_leads_3_9(self):
        self.check(OLD, NEW, OLD)

    def test_reconfig_with_either_leader(self):
        for releases in ((OLD, NEW), (NEW, OLD)):
            with self.subTest(releases):
                self.start(*releases, extra="reconfigEnabled=true\n")
                line = "server.9=127.0.0.1:{}:{}:observer;127.0.0.1:{}".format(*peers.free_ports(3))
                self.shell(self.ensemble[1], f"addauth digest {PASSWORD}", f"reconfig -add {line}")
                for rolled_back in (False, True):
                    if rolled_back:
                        self.restart(OLD, OLD)
                    for server in self.ensemble.servers:
                        self.assertIn(line, self.shell(server, "sync /", "config")[0])

    def test_requests_that_3_4_lacks(self):
        self.start(OLDEST)
        server = self.ensemble.servers[0]

        self.write_in_bulk(server, "/via")
        offset = server.log_size()
        self.shell(server, "export /via-copy tree.json")
        self.assertNotIn("Unexpected Exception", server.log_since(offset))
        self.assertEqual(server.log_since(offset).count("unknown type 22"), 1, "multiRead must be tried once")

        printed, _ = self.shell(server, "whoami", "addauth digest bob:pw", "getEphemerals", "addWatch /a",
                                "create /a secret auth::cdrwa", "removewatches /a", "get /a", status=None)
        self.assertIn("Unimplemented", printed)
        self.assertNotIn("ConnectionLoss", printed)
        self.assertRegex(printed, r"(?m)^secret$")

        printed, connections = self.shell(server, "create /b", "create -c /c", "whoami", "getEphemerals", "create /d", status=None)
        self.assertEqual((printed.count("Created"), printed.count("Unimplemented"), connections), (2, 3, 2), printed)

        health = subprocess.run([peers.VIV, "health", "-server", server.address, "--verbose"], capture_output=True, text=True).stdout
        self.assertIn("3.5.1", health)
        self.assertNotIn("whitelist", health)


if __name__ == "__main__":
    unittest.main(verbosity=2)
