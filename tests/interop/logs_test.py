"""Stages incidents on real servers, and checks what viv explain and viv server status report about them."""
import concurrent.futures
import os
import socket
import struct
import subprocess
import sys
import unittest

import peers
import staged_incidents
from explain_test import IncidentChecks


class Staged(IncidentChecks):
    def check(self, release, at_once):
        with concurrent.futures.ThreadPoolExecutor(at_once) as pool:
            runs = {incident: pool.submit(staged_incidents.stage, release, incident) for incident in staged_incidents.INCIDENTS}
        for incident, logs in runs.items():
            with self.subTest(release=release, incident=incident):
                # A busy machine really has slow disks and pauses, which are not part of the incident.
                lines = [line for line in logs.result().splitlines()
                         if "fsync" not in line and (incident == "leader-paused" or "did not run" not in line)]
                self.assert_names_cause(incident, "\n".join(lines))


class Apache(Staged):
    def test_incidents(self):
        for release in staged_incidents.RELEASES[:-1]:
            self.check(release, 1)


@unittest.skipUnless("INTEROP_CLASSPATH" in os.environ, "tests/applications/apache runs this with each release")
class OfClassPath(Staged):
    def test_incidents(self):
        self.check("classpath", 2)


def status(server):
    return subprocess.run([peers.VIV, "server", "status", server.config], capture_output=True, text=True).stderr


class Vivarium(Staged):
    def test_incidents(self):
        self.check("vivarium", 10)

    def test_a_paused_server_is_not_called_stopped_and_logs_its_pause(self):
        with peers.Ensemble(["vivarium"] * 3) as ensemble:
            leader = ensemble.start()
            leader.freeze()
            self.assertIn("accepts connections, but the server does not respond", status(leader))
            leader.thaw()
            peers.wait_for("the pause to be logged", lambda: "this server did not run for" in leader.log_text(), 30)

    def test_the_status_warns_against_deleting_the_only_data(self):
        with peers.Ensemble(["vivarium"] * 3) as ensemble:
            for _ in range(2):
                ensemble.start()
                for server in ensemble.servers:
                    server.stop()
            for server in ensemble.servers[:2]:
                server.wipe()
                server.start()
            ensemble.wait_serving()

            ensemble[3].start()
            peers.wait_for("the reason", lambda: "Do not delete this server's data" in status(ensemble[3]), 30)
            peers.wait_for("the warning", lambda: "warning this server still cannot join" in ensemble[3].log_text(), 30)

    def test_refused_clients_do_not_flood_the_log(self):
        with peers.Ensemble(["vivarium"] * 3) as ensemble:
            server = ensemble[1]
            server.start()
            peers.wait_for("the client port", lambda: peers.word(server.client_port, "srvr"))
            for _ in range(50):
                with socket.create_connection(("127.0.0.1", server.client_port), 60) as client:
                    client.sendall(struct.pack(">iiqiqi16x", 44, 0, 0, 10000, 0, 16))
                    self.assertEqual(client.recv(1), b"")
            self.assertEqual(server.log_text().count("not currently serving"), 1)


if __name__ == "__main__":
    if subprocess.run([*staged_incidents.NAMESPACES, "nft", "add table inet probe"]).returncode != 0:
        print("These tests need nft and the permission to create namespaces.")
        sys.exit(77)
    unittest.main()
