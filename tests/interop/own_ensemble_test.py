"""Runs `viv lesson watch` on three servers that the test starts and stops as a student would."""
import subprocess
import unittest

import peers


def lesson(*arguments):
    return subprocess.run([peers.VIV, "lesson", *map(str, arguments)], capture_output=True, text=True, timeout=120)


class OwnEnsemble(unittest.TestCase):
    def fail_over(self, kind, name_of):
        with peers.Ensemble([kind] * 3) as ensemble:
            attempt = ensemble.folder / "attempt.json"
            command = [peers.VIV, "lesson", "watch", "--seconds", "240", "--save", attempt, *map(name_of, ensemble.servers)]
            with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as watch:
                def expect(text):
                    self.assertTrue(any(text in line for line in watch.stdout), text)
                try:
                    expect("Nothing listens")
                    leader = ensemble.start_led_by_last()
                    expect(f"Stop the leader, which is on port {leader.client_port}.")
                    self.assertIn("Goals met: 2", lesson("grade", "own-ensemble", attempt).stdout)
                    leader.stop()
                    expect(f"Start the server on port {leader.client_port} again.")
                    leader.start()
                    expect("Solved.")
                    self.assertEqual(watch.wait(60), 0)
                finally:
                    watch.kill()

            self.assertRegex(lesson("grade", "own-ensemble", attempt).stdout, "reported .*Reported by the student.* Goals met: 5")
            self.assertIn("for another exercise", lesson("grade", "stale-read", attempt).stdout)
            # A session or a write would have increased the counter.
            self.assertRegex(peers.word(ensemble.leader().client_port, "srvr"), r"Zxid: 0x\d+00000000\n")

    def test_a_failover_of_vivarium_servers_named_by_their_ports(self):
        self.fail_over("vivarium", lambda server: str(server.client_port))

    def test_a_failover_of_apache_servers_named_by_their_files(self):
        self.fail_over("apache", lambda server: server.config)

    def test_a_relative_data_directory_is_not_looked_for(self):
        with peers.Ensemble(["vivarium"] * 3) as ensemble:
            ensemble.start_led_by_last()
            files = [ensemble.folder / f"relative{index}.cfg" for index in range(3)]
            for file, server in zip(files, ensemble.servers, strict=True):
                file.write_text(server.config.read_text() + "\ndataDir=./data\n")
            self.assertIn("2 of 5 goals met. Stop the leader", lesson("watch", "--seconds", 3, *files).stderr)

    def test_a_duplicate_myid_is_named(self):
        with peers.Ensemble(["vivarium"] * 3) as ensemble:
            (ensemble[3].data / "myid").write_text("2\n")
            ensemble.start_led_by_last(ensemble.servers[:2])
            ensemble[3].start()
            self.assertNotEqual(ensemble[3].process.wait(60), 0)
            self.assertIn("do not both have the myid 2", ensemble[3].log_text())
            watched = lesson("watch", "--seconds", 1, *(server.config for server in ensemble.servers))
            self.assertEqual(watched.returncode, 1)
            self.assertIn(f"Duplicate myid: {ensemble[2].data}/myid and {ensemble[3].data}/myid both contain 2.", watched.stderr)


if __name__ == "__main__":
    unittest.main()
