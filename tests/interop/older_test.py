"""Tests the shell against older servers. A proxy in front of an Apache server replaces the operations that an old release
lacks with an unknown operation code, so the server responds and disconnects as that release would."""
import struct
import subprocess
import unittest

import peers
from proxy import Proxy

MULTI, NOBODYS = 14, 999
UNKNOWN = {"3.6": {107}, "3.5": {22, *range(103, 108)}, "3.4": {*range(15, 23), *range(103, 108)}}


def as_to(release):
    """Rewrites a client's requests as a server of this release would understand them."""
    def change(pieces):
        stream, greeted = b"", False
        for piece in pieces:
            stream += piece
            while len(stream) >= 4 and len(stream) >= (end := 4 + struct.unpack_from(">i", stream)[0]):
                frame, stream = bytearray(stream[:end]), stream[end:]
                at = 12 if struct.unpack_from(">i", frame, 8)[0] == MULTI else 8  # In a multi, use the first operation.
                if greeted and struct.unpack_from(">i", frame, at)[0] in UNKNOWN[release]:
                    struct.pack_into(">i", frame, at, NOBODYS)
                greeted = True
                yield frame
    return change


class Older(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.ensemble = peers.Ensemble(["apache"])
        cls.addClassCleanup(cls.ensemble.__exit__, None)
        cls.server = cls.ensemble.start()

    def shell(self, release, *lines):
        """Returns the shell's output and the number of connections that it opened."""
        proxy = Proxy(self.server.client_port, asked=as_to(release))
        ran = subprocess.run([peers.VIV, "shell", "-server", f"127.0.0.1:{proxy.port}"], input="\n".join(lines) + "\n",
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120)
        return ran.stdout, len(proxy.connections)

    def test_what_follows_a_refusal_is_carried_out(self):
        for release in UNKNOWN:
            with self.subTest(release):
                path = f"/on-{release}"
                printed, _ = self.shell(release, "whoami", "addauth digest bob:pw", "getEphemerals", f"addWatch {path}",
                                        f"create {path} secret auth::cdrwa", f"removewatches {path}", f"get {path}")
                self.assertIn("Unimplemented", printed)
                self.assertNotIn("ConnectionLoss", printed)
                self.assertIn(f"Created {path}\n", printed)
                self.assertRegex(printed, r"(?m)^secret$")

    def test_it_is_asked_once_for_what_it_does_not_know(self):
        printed, connections = self.shell("3.4", "create /once", "create -c /container", "whoami", "getEphemerals", "create /twice")
        self.assertEqual((printed.count("Created"), printed.count("Unimplemented"), connections), (2, 3, 2), printed)

    def test_a_multi_creates(self):
        self.shell("3.6", "create /limited", "create /zookeeper/quota/limited")
        printed, _ = self.shell("3.4", "setquota -n 5 /limited", "listquota /limited")
        self.assertIn("count=5", printed)


if __name__ == "__main__":
    unittest.main(verbosity=2)
