"""Apache's Java client (java_client.bsh) against an ensemble of three. BeanShell runs the script: no JDK is needed."""
import pathlib
import subprocess
import unittest

import peers

CLASSPATH = peers.JAVA_CLASSPATH + ":/usr/share/java/bsh.jar"
SCRIPT = pathlib.Path(__file__).with_name("java_client.bsh")


def start(servers, scenario):
    return subprocess.Popen([*peers.JAVA, "-Xmx128m", "-cp", CLASSPATH, "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
                             "bsh.Interpreter", str(SCRIPT), servers, scenario],
                            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


class JavaClient(peers.EnsembleTest):
    def run_scenario(self, scenario, between=None):
        process = start(self.ensemble.connect_string(), scenario)
        if between:
            self.assertEqual(process.stdout.readline(), "ready\n")
            between()
        out, _ = process.communicate("go\n", timeout=120)
        self.assertEqual((out, process.returncode), ("done\n", 0))

    def test_basics(self):
        self.run_scenario("basics")

    def test_recipes(self):
        self.run_scenario("recipes")

    def test_reconnect_after_the_leader_is_killed(self):
        def kill():
            leader = self.ensemble.leader()
            leader.kill()
            peers.wait_for("a new leader", lambda: self.ensemble.leader())
        self.run_scenario("reconnect", kill)


if __name__ == "__main__":
    unittest.main(verbosity=2)
