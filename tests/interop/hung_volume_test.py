"""A server's network thread uses no files, so the server keeps running while its data volume hangs."""
import contextlib
import os
import re
import shutil
import signal
import socket
import subprocess
import types
import unittest

from kazoo.client import KazooClient

import peers


@contextlib.contextmanager
def connected(server):
    client = KazooClient(server.address, timeout=60)
    client.start(60)
    try:
        yield client
    finally:
        client.stop()
        client.close()


def refuses_connections(server):
    try:
        peers.word(server.client_port, "ruok")
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return False


class HungVolume(unittest.TestCase):
    @contextlib.contextmanager
    def own_volume(self, server):
        """Mounts a new file system on the data directory, and puts the text log there too."""
        image = server.folder / "volume.img"
        for command in (["mkfs.ext4", "-q", "-d", server.data, image, "300M"],
                        ["mount", "-o", "loop", image, server.data]):
            if not shutil.which(command[0]) or subprocess.run(command, capture_output=True).returncode:
                self.skipTest("this user cannot mount a loop device")
        server.log = server.data / "server.log"
        server.environment = {"HOME": str(server.data), "XDG_DATA_HOME": str(server.data)}
        try:
            yield
        finally:
            server.kill()
            shutil.copy(server.log, server.folder)
            server.log = server.folder / "server.log"
            subprocess.run(["umount", server.data], check=True)

    @contextlib.contextmanager
    def frozen(self, server):
        self.assertTrue(os.path.ismount(server.data))
        subprocess.run(["fsfreeze", "--freeze", server.data], check=True)
        try:
            yield
        finally:
            subprocess.run(["fsfreeze", "--unfreeze", server.data], check=True)

    def test_a_frozen_server_serves_reads_and_closes_its_port_when_it_is_stopped(self):
        with peers.Ensemble(["vivarium"]) as ensemble, self.own_volume(ensemble.servers[0]):
            server = ensemble.start()
            with connected(server) as reader, connected(server) as writer:
                with self.frozen(server):
                    writer.create_async("/pending")
                    peers.word(server.client_port, "junk")  # The server logs a warning.
                    peers.wait_for("the report", lambda: peers.mntr(server.client_port)["zk_disk_write_stuck"] == "1", 30)
                    self.assertIn("datadir_size", peers.word(server.client_port, "dirs"))
                    self.assertIsNone(reader.exists_async("/pending").get(timeout=30))

                    server.process.terminate()
                    peers.wait_for("the port to close", lambda: refuses_connections(server), 15)
                    status = subprocess.run([server.command()[0], "server", "status", server.config], capture_output=True, text=True)
                    self.assertIn(f"process {server.process.pid} holds its data directory", status.stderr)
            self.assertEqual(server.process.wait(60), 0)
            self.assertRegex(server.log_text(), r"(?s)packet length.*has been in progress.*Stopped")

    def test_a_hung_snapshot_is_reported_while_the_log_continues(self):
        with peers.Ensemble(["vivarium"], extra="snapCount=10\n") as ensemble, self.own_volume(ensemble.servers[0]):
            server = ensemble.servers[0]
            server.log = ensemble.folder / "text.log"
            server.config.write_text(server.config.read_text() + f"\ndataLogDir={ensemble.folder / 'transactions'}\n")
            ensemble.start()
            with connected(server) as writer, self.frozen(server):
                for _ in range(30):
                    writer.set_async("/", b"x").get(timeout=30)
                peers.wait_for("the warning", lambda: "disk of the snapshots" in server.log_text(), 30)

                metrics = peers.mntr(server.client_port)
                self.assertGreaterEqual(int(metrics["zk_disk_write_age_ms"]), 1000)
                self.assertEqual(metrics["zk_disk_write_stuck"], "0")

                def is_reported():
                    command = [server.command()[0], "server", "status", server.config]
                    return "audit log write has not completed" in subprocess.run(command, capture_output=True, text=True).stderr
                peers.wait_for("viv server status to report the snapshot", is_reported, 30)
            peers.wait_for("the report to end", lambda: not is_reported(), 30)

    def test_only_the_response_to_an_audited_write_waits_for_the_audit_log(self):
        with peers.Ensemble(["vivarium"] * 3, sync_limit=120, extra="audit.enable=true\n") as ensemble, \
                self.own_volume(ensemble[1]):
            ensemble.start()
            server = ensemble[1]
            with connected(server) as reader, connected(server) as writer:
                with self.frozen(server):
                    result = writer.create_async("/audited")
                    peers.wait_for("the commit", lambda: reader.exists_async("/audited").get(timeout=30), 30)
                    reader.exists_async("/").get(timeout=30)
                    self.assertFalse(result.ready())
                    self.assertGreaterEqual(int(peers.mntr(server.client_port)["zk_outstanding_requests"]), 1)
                    self.assertEqual(peers.mntr(server.client_port)["zk_cnt_updatelatency"], "0")
                result.get(timeout=30)
                self.assertEqual(peers.mntr(server.client_port)["zk_cnt_updatelatency"], "1")
                self.assertIn("znode=/audited", (server.data / "zookeeper_audit.log").read_text())

    def test_a_hung_audit_log_is_reported_and_holds_no_abandoned_connection(self):
        with peers.Ensemble(["vivarium"]) as ensemble:
            server, volume = ensemble.servers[0], types.SimpleNamespace(folder=ensemble.folder, data=ensemble.folder / "audit")
            volume.data.mkdir()
            volume.kill = server.kill
            server.config.write_text(server.config.read_text() + f"\naudit.enable=true\naudit.file={volume.data}/audit.log\n")
            with self.own_volume(volume):
                volume.log.touch()
                ensemble.start()
                with connected(server) as reader, connected(server) as writer, self.frozen(volume):
                    writer.create_async("/audited")
                    peers.wait_for("the warning", lambda: "disk of the audit log" in server.log_text(), 30)

                    # The server still acknowledges transactions, so it must not be counted as lost to the quorum.
                    metrics = peers.mntr(server.client_port)
                    self.assertGreaterEqual(int(metrics["zk_disk_write_age_ms"]), 1000)
                    self.assertEqual(metrics["zk_disk_write_stuck"], "0")

                    # The server closes its side as soon as it reads the end, so one later request is enough to wait for that.
                    abandoned = writer._connection._socket
                    port = abandoned.getsockname()[1]
                    abandoned.shutdown(socket.SHUT_WR)
                    reader.exists("/")
                    self.assertNotIn(f":{port}[", peers.word(server.client_port, "cons"))

    def test_a_server_that_stops_while_its_audit_log_hangs_logs_the_waiting_lines(self):
        with peers.Ensemble(["vivarium"], extra="audit.enable=true\n") as ensemble, self.own_volume(ensemble.servers[0]):
            server = ensemble.servers[0]
            server.log = ensemble.folder / "text.log"
            server.config.write_text(server.config.read_text() + f"\ndataLogDir={ensemble.folder / 'transactions'}\n")
            ensemble.start()
            with connected(server) as reader, connected(server) as writer, self.frozen(server):
                for number in range(3):
                    writer.create_async(f"/audited{number}")
                peers.wait_for("the commits", lambda: reader.exists("/audited2"), 30)

                server.process.terminate()
                peers.wait_for("the last line", lambda: "znode=/audited2" in server.log_text(), 20)
                self.assertIn("may lack its last 3 lines", server.log_text())
                self.assertEqual(re.findall(r"unwritten audit line: .*znode=/audited(\d)", server.log_text()), ["0", "1", "2"])

    @unittest.skipUnless(shutil.which("strace"), "strace is not installed")
    def test_the_network_thread_touches_no_file(self):
        with peers.Ensemble(["vivarium"] * 3, extra="audit.enable=true\nsnapCount=4\n") as ensemble:
            server, trace = ensemble[1], ensemble.folder / "trace"
            command = ["strace", "-f", "-y", "-s0", "-e", "trace=%file,%desc,accept,accept4", "-o", trace, *server.command()]
            server.command = lambda: command
            server.environment = {"ASAN_OPTIONS": "detect_leaks=0"}
            try:
                ensemble.start()
                with connected(server) as client:
                    for _ in range(10):
                        client.create("/a-", sequence=True, ephemeral=True)
                    for word in ("mntr", "conf", "dirs", "envi", "junk"):
                        peers.word(server.client_port, word)
                ensemble[2].kill()
                ensemble[3].kill()
                status = [peers.VIV, "server", "status", server.config]
                peers.wait_for("the reason", lambda: b"for this reason" in subprocess.run(status, capture_output=True).stderr)
            finally:
                os.kill(int(trace.read_text().split()[0]), signal.SIGKILL)
                server.process.wait(60)

            # getcwd reads no volume. strace prints a call on two lines if another thread's call overlaps it.
            calls = [call for call in trace.read_text().splitlines() if "getcwd" not in call]
            first = next(index for index, call in enumerate(calls) if re.match(r"\d+ +accept.*= \d", call))
            thread = calls[first].split()[0]
            # /proc, /sys and /dev are not stored on any volume.
            uses_file = re.compile(r'(\d<|")/(?!proc/|sys/|dev/)')
            self.assertEqual([call for call in calls[first:] if call.split()[0] == thread and uses_file.search(call)], [])


if __name__ == "__main__":
    unittest.main()
