"""The server, labs and lessons at the limits of open files, disk space and memory."""
import contextlib
import json
import os
import pathlib
import select
import signal
import subprocess
import tempfile
import unittest

import peers
from raw import RawClient


def limited(limits, *arguments):
    """Returns the command that runs viv after these shell commands."""
    return ["sh", "-c", limits + ' && exec "$@"', "sh", peers.VIV, *map(str, arguments)]


class Server(unittest.TestCase):
    def start(self, limits):
        ensemble = self.enterContext(peers.Ensemble(["vivarium"], extra="snapCount=100\n"))
        server = ensemble.servers[0]
        server.config.write_text(server.config.read_text().replace("preAllocSize=1024\n", ""))
        server.command = lambda: limited(limits, "server", "run", server.config)
        ensemble.start()
        return server

    def connect(self, server, count):
        """Tries to open the given number of sessions, and returns those that the server accepts."""
        accepted = []
        for _ in range(count):
            with contextlib.suppress(OSError):
                accepted.append(RawClient(server.client_port, timeout_ms=60000))
                self.addCleanup(accepted[-1].vanish)
        return accepted

    def test_raises_its_soft_limit(self):
        server = self.start("ulimit -Sn 256 && ulimit -Hn 1000")
        self.assertEqual(len(self.connect(server, 300)), 300)
        self.assertEqual(int(peers.mntr(server.client_port)["zk_max_file_descriptor_count"]), 1000)

    def test_refuses_clients_and_keeps_writing_snapshots(self):
        server = self.start("ulimit -n 256")
        clients = self.connect(server, 300)
        self.assertGreater(len(clients), 150)
        self.assertLess(len(clients), 256)
        for number in range(400):
            self.assertEqual(clients[0].create(f"/n{number}")[0], 0)
        peers.wait_for("snapshots", lambda: len(list(server.data.glob("version-2/snapshot.*"))) > 3, 30)
        self.assertEqual(server.log_text().count("near its limit of 256 open files"), 1)

        for client in clients[1:20]:
            client.close()
        peers.wait_for("a new session", lambda: self.connect(server, 1), 30)
        self.assertEqual(server.stop(), 0)

    def test_a_log_takes_little_disk_space(self):
        server = self.start("true")
        self.assertEqual(self.connect(server, 1)[0].create("/a")[0], 0)
        log = next(server.data.glob("version-2/log.*")).stat()
        self.assertEqual(log.st_size, 16 + 64 * 1024 * 1024)
        self.assertLess(log.st_blocks * 512, 256 * 1024)


class Labs(unittest.TestCase):
    ANY_PORTS = ("--client-port", 0, "--quorum-port", 0, "--election-port", 0)

    def up(self, limit, servers, *options):
        home = self.enterContext(tempfile.TemporaryDirectory())
        command = limited(f"ulimit -n {limit}", "ensemble", "up", "--servers", servers, "--json", *self.ANY_PORTS, *options)
        process = self.enterContext(subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                                                     env={**os.environ, "HOME": home, "XDG_DATA_HOME": home}))
        self.addCleanup(process.kill)
        return process

    def test_a_lab_that_cannot_fit_is_refused(self):
        for servers in (33, 50, 99):
            for place in ("--memory", "--temporary"):
                with self.subTest(servers=servers, place=place):
                    process = self.up(1024, servers, place)
                    _, errors = process.communicate(timeout=30)
                    self.assertEqual(process.returncode, 1)
                    self.assertRegex(errors, f"{servers} servers needs about .* open files, but the limit is 1024")

    def test_the_largest_lab_that_is_accepted_serves(self):
        for servers in range(16, 2, -1):
            process = self.up(400, servers, "--temporary")
            self.assertTrue(select.select([process.stdout], [], [], 120)[0])
            line = next((line for line in process.stdout if line.startswith("{")), None)
            if line:
                break
        self.assertGreaterEqual(servers, 9)
        for server in json.loads(line)["servers"]:
            self.assertTrue(server["serving"], line)
            client = RawClient(server["clientPort"])
            self.addCleanup(client.vanish)
            self.assertEqual(client.create(f"/{server['clientPort']}")[0], 0)
        process.send_signal(signal.SIGTERM)
        output, errors = process.communicate(timeout=30)
        self.assertEqual(process.returncode, 0)
        self.assertNotIn("open files", output + errors)


class Lessons(unittest.TestCase):
    def peak_kilobytes(self, steps):
        lesson = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "long.yaml"
        lesson.write_text("title: x\nsteps:\n  - {title: s, do: start all, until: all serve}\n" + "".join(
            f'  - {{title: s{step}, do: "A: create /n{step} x", until: A is told Created}}\n' for step in range(steps)))
        with subprocess.Popen([peers.VIV, "lesson", "run", lesson], stdout=subprocess.DEVNULL) as process:
            _, status, usage = os.wait4(process.pid, 0)
        self.assertEqual(status, 0)
        return usage.ru_maxrss

    def test_memory_does_not_grow_quadratically(self):
        self.assertLess(self.peak_kilobytes(800), 2 * self.peak_kilobytes(400))


if __name__ == "__main__":
    unittest.main()
