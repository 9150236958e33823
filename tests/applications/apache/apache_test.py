"""Runs Vivarium's tools against the last release of each series of Apache ZooKeeper, and its server together with 3.8 and 3.9.

The classes are named after the series, so `apache.Release39` selects the newest. Most tests run a suite of tests/interop.
"""
import json
import subprocess
import unittest

import peers
import releases
import releases_test


class Tools(releases_test.RealServers):
    """The tests for every release."""
    release = ""
    logger = releases.LOG4J  # The logger of Apache's distribution.

    def classpath(self, release):
        return releases.class_path(release)

    def run_suite(self, script, *arguments):
        releases.run_interop(script, *arguments, INTEROP_CLASSPATH=self.classpath(self.release))

    def health(self, status):
        ran = subprocess.run([peers.VIV, "health", "-server", self.ensemble.connect_string(), "--json", "--timeout", "30"],
                             capture_output=True, text=True, timeout=300)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return json.loads(ran.stdout)

    def test_shell_and_writes(self):
        self.check(*[self.release] * 3)

    def test_health(self):
        self.start(*[self.release] * 3)
        report = self.health(0)
        self.assertEqual([(member["id"], member["version"], member["state"]) for member in report["members"]],
                         [(1, self.release, "FOLLOWING"), (2, self.release, "FOLLOWING"), (3, self.release, "LEADING")])
        is_supported = self.release in (releases.RELEASES["3.8"], releases.NEWEST)
        self.assertEqual("known-defects" in [finding["id"] for finding in report["findings"]], not is_supported)

        self.ensemble[1].kill()
        report = self.health(4)
        self.assertIn(self.ensemble[1].address, [finding["member"] for finding in report["findings"]])
        self.assertEqual([report["quorum"][key] for key in ("exists", "voters", "serving", "tolerated")], [True, 3, 2, 0])

    def test_console(self):
        self.run_suite("console_test.py", "Console.test_everyday_work")

    def test_past_trees(self):
        self.run_suite("inspect_tree_test.py", "PastTrees.test_the_trees_equal_the_record")

    def test_start_predictions(self):
        self.run_suite("inspect_check_test.py", "Check.test_the_verdicts_match_apache_and_it_loads_the_repaired_copies")

    def test_explain(self):
        releases.run_interop("logs_test.py", "OfClassPath", INTEROP_CLASSPATH=releases.class_path(self.release, self.logger))


class Server(Tools):
    """The additional tests for the releases that can share an ensemble with Vivarium."""
    logger = releases.LOGBACK

    def test_same_responses(self):
        self.run_suite("differential_test.py")

    def test_mixed_ensembles_and_rolling_replacement(self):
        self.run_suite("matrix.py")

    def test_tls_between_servers(self):
        self.run_suite("secure_quorum_test.py", "SecureQuorum.test_tls", "SecureQuorum.test_tls_with_apaches_defaults")

    def test_same_words_and_commands(self):
        self.run_suite("words_test.py")

    def test_same_shell(self):
        self.run_suite("shell_test.py")


class Release34(Tools):
    release = releases.RELEASES["3.4"]


class Release35(Tools):
    release = releases.RELEASES["3.5"]


class Release36(Tools):
    release = releases.RELEASES["3.6"]


class Release37(Tools):
    release = releases.RELEASES["3.7"]


class Release38(Server):
    release = releases.RELEASES["3.8"]


class Release39(Server):
    release = releases.RELEASES["3.9"]


if __name__ == "__main__":
    unittest.main(defaultTest=[f"Release{series.replace('.', '')}" for series in releases.RELEASES], verbosity=2)
