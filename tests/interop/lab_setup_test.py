"""viv ensemble run, the settings of a lab, and labs that lose their directory."""
import concurrent.futures
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "manual"))
from examples_test import kill_leftovers  # noqa: E402

VIV = os.environ["VIV"]
DETACHED = ("up", "--detach", "--json", "--client-port", "0")


def word(port, command, host="127.0.0.1"):
    """Returns the response to a four-letter word, or None if nothing listens on the port."""
    try:
        with socket.create_connection((host, port), timeout=60) as connection:
            connection.sendall(command.encode())
            return connection.makefile().read()
    except ConnectionError:
        return None


def ports_of(connect_string):
    return [int(address.rsplit(":", 1)[1]) for address in connect_string.split(",")]


class LabCase(unittest.TestCase):
    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.environment = {**os.environ, "PATH": os.path.dirname(VIV) + os.pathsep + os.environ["PATH"],
                            **dict.fromkeys(("HOME", "XDG_DATA_HOME", "TMPDIR"), str(self.home))}
        self.addCleanup(self.stop_all)

    def viv(self, *words, status=0, **options):
        done = subprocess.run([VIV, *map(str, words)], capture_output=True, text=True, timeout=120, env=self.environment,
                              cwd=self.home, **options)
        self.assertEqual(done.returncode, status, done)
        return done

    def ensemble(self, *words, **options):
        return self.viv("ensemble", *words, **options)

    def up(self, *options):
        """Starts a lab in the background, and returns its client ports."""
        ports = ports_of(json.loads(self.ensemble(*DETACHED, *options).stdout)["connectString"])
        self.wait_for(lambda: all("Mode: " in (word(port, "srvr") or "") for port in ports))
        return ports

    def running(self):
        return [lab for lab in json.loads(self.ensemble("list", "--all", "--json").stdout) if lab["process"]]

    def stop_all(self):
        # The server processes of a killed lab would otherwise write to the directory while it is being deleted.
        self.wait_for(lambda: not kill_leftovers(self.home))

    def wait_for(self, condition):
        deadline = time.monotonic() + 60
        while not condition():
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.02)


class Run(LabCase):
    def script(self, text, *options, **more):
        return self.ensemble("run", *options, "--", "sh", "-ec", text, **more)

    def start_script(self, text, *options):
        process = self.enterContext(subprocess.Popen([VIV, "ensemble", "run", *options, "--", "sh", "-c", text], text=True,
                                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=self.environment))
        self.addCleanup(process.kill)
        return process

    def test_the_command_gets_the_fixtures_and_controls_the_lab(self):
        (self.home / "app").mkdir()
        (self.home / "app/colour").write_text("blue")
        script = """viv shell --server "${ZOOKEEPER_CONNECT##*,}" get /app/colour
                    viv ensemble kill 1; viv ensemble start 1 --wait; viv ensemble status | grep -c 'FOLLOWING\\|LEADING'
                    viv shell get /app/colour; exit 7"""
        self.assertEqual(self.script(script, "--import", "app", status=7).stdout, "blue\n3\nblue\n")
        secured = self.script("viv shell get /app/colour; viv shell whoami; viv health --json", "--import", "app", "--tls",
                              "--sasl", "--memory", "--servers", "1").stdout
        for expected in "blue\n", "sasl: client", "standalone":
            self.assertIn(expected, secured.lower())
        self.assertEqual(list(self.home.glob("vivarium-lab-*")), [])

    def test_arguments_input_and_open_files_are_passed_on(self):
        small = "run", "--servers", "1", "--memory"
        self.assertEqual(self.ensemble(*small, "--", "printf", "<%s>", "[a,b]", "", "--help", "--").stdout, "<[a,b]><><--help><-->")
        self.assertEqual(self.ensemble(*small, "cat", input="typed").stdout, "typed")
        with (self.home / "extra").open("w") as extra:
            self.ensemble(*small, "--", "bash", "-c", f"echo kept >&{extra.fileno()}", pass_fds=[extra.fileno()])
        self.assertEqual((self.home / "extra").read_text(), "kept\n")
        self.assertIn("no-such-program", self.ensemble(*small, "--", "no-such-program", status=127).stderr)
        self.assertEqual(self.ensemble(*small, "--import", "missing.json", "--", "echo", "ran", status=1).stdout, "")
        self.ensemble(*small, "--", "sh", "-c", "kill -9 $$", status=128 + signal.SIGKILL)

    def test_a_stopped_lab_is_not_replaced_by_the_default_server(self):
        done = self.script("viv ensemble down; viv shell ls /", "--servers", "1", status=3)
        self.assertIn("VIV_LAB", done.stderr)

    def test_signals_reach_the_command_while_the_lab_still_runs(self):
        for number in signal.SIGTERM, signal.SIGHUP:
            process = self.start_script(f"trap 'viv shell ls /; exit 5' {number.name[3:]}; echo ready; read line", "--servers", "1")
            process.stdout.readline()
            process.send_signal(number)
            self.assertEqual((process.stdout.readline(), process.wait(60)), ("[zookeeper]\n", 5))

    def test_no_server_survives_a_kill(self):
        for options in (), ("--processes",):
            process = self.start_script("echo $ZOOKEEPER_CONNECT; read line", *options)
            ports = ports_of(process.stdout.readline())
            process.kill()
            self.wait_for(lambda: all(word(port, "ruok") is None for port in ports))
            self.wait_for(lambda: not self.running())
        self.script("true", "--servers", "1")
        self.assertEqual(list(self.home.glob("vivarium-lab-*")), [])

    def test_twenty_run_in_parallel(self):
        def run(number):
            return self.script(f"viv shell create /n{number} >/dev/null; viv shell ls /").stdout

        with concurrent.futures.ThreadPoolExecutor(20) as pool:
            self.assertEqual(list(pool.map(run, range(20))), [f"[n{number}, zookeeper]\n" for number in range(20)])


class Settings(LabCase):
    def settings(self, *options):
        return {each["key"]: each["value"] for each in json.loads(self.ensemble("settings", "--json", *options).stdout)["settings"]}

    def test_they_apply_to_every_server_and_are_kept(self):
        self.up("--servers", "2", "--set", "maxClientCnxns=500", "--set", "zookeeper.extendedTypesEnabled=true")
        self.assertEqual(self.settings("--set", "maxSessionTimeout=600000", "--set", "extendedTypesEnabled="),
                         {"maxClientCnxns": "500", "maxSessionTimeout": "600000"})
        self.ensemble("add-server")
        self.ensemble("down")
        ports = self.up("--tick-time", "700")
        self.assertEqual(len(ports), 3)
        for port in ports:
            for line in "maxClientCnxns=500", "maxSessionTimeout=600000", "tickTime=700":
                self.assertIn(line, word(port, "conf").splitlines())

    def test_a_value_that_equals_the_default_of_a_server_is_still_reported(self):
        self.up("--servers", "1", "--set", "preAllocSize=65536", "--set", "DigestAuthenticationProvider.superDigest=a:b")
        self.assertEqual(self.settings(), {"preAllocSize": "65536", "DigestAuthenticationProvider.superDigest": "***"})

    def test_nothing_is_silently_ignored(self):
        for setting, hint in [("maxclientcnxns=1", "did you mean maxClientCnxns"), ("tickTime=soon", "must be an integer"),
                              ("clientPort=1", "manages"), ("server.9=a:1:2", "manages"), ("forceSync=false", "treated as"),
                              ("jmx.port=1", "no effect"), ("ssl.keyStore.location=key.pem", "absolute"), ("tickTime", "KEY=VALUE")]:
            self.assertIn(hint, self.ensemble("up", "--set", setting, status=2).stderr)
        self.assertIn("greater than the maximum", self.ensemble("up", "--set", "minSessionTimeout=999999", status=1).stderr)
        self.assertIn("not an address of this machine", self.ensemble("up", "--listen", "192.0.2.1", status=1).stderr)
        self.assertEqual(json.loads(self.ensemble("list", "--json").stdout), [])

        self.up("--servers", "2")
        self.ensemble("down")
        with (self.home / "vivarium/lab/server2/zoo.cfg").open("a") as file:
            file.write("maxClientConnections=5\n")
        warnings = self.ensemble("up", "--detach", "--quorum-port", "7000").stderr.splitlines()
        self.assertEqual(len(warnings), 2, warnings)
        self.assertIn("unknown key maxClientConnections", warnings[0])
        self.assertIn("--quorum-port is ignored", warnings[1])
        self.assertEqual(self.ensemble("restart", "2", "--wait").stderr.splitlines(), warnings[:1])

    def test_a_secured_lab_cannot_be_weakened(self):
        self.ensemble(*DETACHED, "--servers", "1", "--tls")
        self.assertIn("protection", self.ensemble("settings", "--set", "enforce.auth.schemes=digest", status=1).stderr)
        self.assertEqual(self.settings("--set", "snapCount=50"), {"snapCount": "50"})

    def test_settings_with_which_a_server_cannot_start_are_undone(self):
        ports = self.up()
        broken = "client.portUnification=true", "ssl.clientAuth=none", f"ssl.keyStore.location={self.home}/missing.pem"
        failed = self.ensemble("settings", *(f"--set={each}" for each in broken), status=1)
        self.assertIn("previous configuration was restored", failed.stderr)
        self.assertEqual(self.settings(), {})
        for port in ports:
            self.assertIn("Mode: ", word(port, "srvr"))


class LostDirectory(LabCase):
    def test_a_lab_whose_directory_was_deleted_is_listed_and_can_be_stopped(self):
        ports = self.up("--dir", "gone")
        shutil.rmtree(self.home / "gone")
        self.assertEqual([lab["directory"] for lab in self.running()], [str(self.home / "gone")])
        self.assertIn("deleted, moved or replaced", self.ensemble("restart", "1", "--dir", "gone", status=1).stderr)
        self.ensemble("down", "--dir", "gone")
        self.assertEqual([word(port, "ruok") for port in ports], [None] * 3)
        self.assertEqual(self.running(), [])
        self.assertFalse((self.home / "gone").exists())

    def test_a_moved_lab_leaves_its_successor_alone(self):
        [port] = self.up("--dir", "first", "--servers", "1")
        self.viv("shell", "--server", f"127.0.0.1:{port}", "create", "/old")
        (self.home / "first").rename(self.home / "moved")
        self.ensemble("up", "--detach", "--dir", "first", "--servers", "1", "--client-port", port)
        self.assertEqual(self.viv("shell", "--server", f"127.0.0.1:{port}", "ls", "/").stdout, "[zookeeper]\n")
        [other] = self.up("--dir", "moved")
        self.assertEqual(self.viv("shell", "--server", f"127.0.0.1:{other}", "ls", "/").stdout, "[old, zookeeper]\n")
        self.ensemble("down", "--dir", "first")


if __name__ == "__main__":
    unittest.main()
