"""Compares what a lab reports with what its servers run, and checks that changing its settings loses nothing."""
import json
import os
import pathlib
import pwd
import random
import shutil
import socket
import subprocess
import unittest
import uuid

from lab_setup_test import VIV, LabCase, word
from seeds import seed_range

SECOND_ADDRESS = "127.0.0.2"
ENABLE_TTL, DISABLE_TTL = "--set=extendedTypesEnabled=true", "--set=extendedTypesEnabled="


def connection_limit(port: int) -> str | None:
    """Returns the server's maxClientCnxns, or None if it is not serving."""
    lines = (word(port, "conf") or "").splitlines()
    return dict(line.partition("=")[::2] for line in lines).get("maxClientCnxns")


class SettingsCase(LabCase):
    def config(self, sid: int) -> pathlib.Path:
        return self.home / f"vivarium/lab/server{sid}/zoo.cfg"

    def append(self, sid: int, line: str) -> None:
        self.config(sid).write_text(self.config(sid).read_text() + line + "\n")

    def shell(self, port: int, *words: str) -> str:
        return self.viv("shell", "--server", f"127.0.0.1:{port}", *words).stdout

    def servers(self) -> list[dict]:
        return json.loads(self.ensemble("status", "--json").stdout)["servers"]

    def epoch(self) -> int:
        return max(server["epoch"] for server in self.servers())


class InThreads(SettingsCase):
    options: tuple[str, ...] = ()

    def start(self, *options: str) -> list[int]:
        return self.up(*self.options, *options)

    def test_an_address_is_closed_during_a_partition(self) -> None:
        ports = self.start("--listen", SECOND_ADDRESS)
        self.ensemble("split", "1")
        self.ensemble("restart", "1")

        self.assertIn("listen on 127.0.0.1.", self.ensemble("settings", "--listen", "127.0.0.1").stdout)
        self.assertEqual([word(port, "ruok", SECOND_ADDRESS) for port in ports], [None] * 3)

    def test_a_change_that_is_only_in_the_files_is_applied_once(self) -> None:
        ports = self.start()
        for sid in 1, 2, 3:
            self.append(sid, "maxClientCnxns=70")

        self.ensemble("settings", "--set", "maxClientCnxns=70")
        self.assertEqual([connection_limit(port) for port in ports], ["70"] * 3)

        epoch = self.epoch()
        self.assertEqual(self.ensemble("settings", "--set", "maxClientCnxns=70").stderr, "")
        self.assertEqual(self.epoch(), epoch)

    def test_a_reconfiguration_does_not_open_a_port_to_other_machines(self) -> None:
        ports = self.start("--set=skipACL=yes", "--set=reconfigEnabled=true")
        line = "server.2=127.0.0.1:{quorumPort}:{electionPort};{clientPort}".format(**self.servers()[1])
        self.shell(ports[0], "reconfig", "-add", line)
        self.shell(ports[1], "create", "/after")
        self.assertEqual(self.check_report()["listenAddress"], "127.0.0.1")

        self.ensemble("restart", "2", "--wait")
        self.assertEqual(self.check_report()["pendingKeys"], [])

    def check_report(self) -> dict:
        """Fails if the report differs from a running server without a warning about that key. Returns the report."""
        printed = self.ensemble("settings", "--json")
        report = json.loads(printed.stdout)
        limit = {each["key"]: each["value"] for each in report["settings"]}.get("maxClientCnxns", "60")

        for port in (server["clientPort"] for server in self.servers()):
            if word(port, "ruok") is None:
                continue
            self.assertEqual(word(port, "ruok", SECOND_ADDRESS) is not None, report["listenAddress"] == SECOND_ADDRESS)
            if "maxClientCnxns" not in printed.stderr:
                self.assertIn(connection_limit(port), (limit, None))
        return report

    def random_step(self, rng: random.Random) -> None:
        sid, limit = rng.randint(1, 3), str(rng.randint(70, 72))
        match rng.choice(["set", "listen", "edit", "edit", "restart", "restart", "kill", "split", "heal"]):
            case "set":
                self.assertEqual(self.ensemble("settings", "--set", f"maxClientCnxns={limit}").stderr.count("not applied"), 0)
                self.assertLessEqual({connection_limit(server["clientPort"]) for server in self.servers()}, {limit, None})
            case "listen":
                address = rng.choice(["127.0.0.1", SECOND_ADDRESS])
                self.ensemble("settings", "--listen", address)
                self.assertEqual(self.check_report()["listenAddress"], address)
            case "edit":
                self.append(sid, f"maxClientCnxns={limit}")
            case "heal":
                self.ensemble("split", "--off")
            case command:
                self.ensemble(command, sid)

    def test_the_report_is_true_after_random_operations(self) -> None:
        self.start("--tick-time", "500")
        for seed in seed_range(2):
            rng = random.Random(seed)
            with self.subTest(seed=seed):
                for _ in range(12):
                    self.random_step(rng)
                    self.check_report()

    def test_ttl_znodes_prevent_disabling_their_setting(self) -> None:
        ports = self.start(ENABLE_TTL)
        self.shell(ports[0], "create", "-t", "86400000", "/ttl")
        self.shell(ports[0], "create", "/ttl/child", "kept")
        self.shell(ports[0], "create", "-c", "/container")
        epoch = self.epoch()
        self.assertIn("1 TTL znode.", self.ensemble("settings", DISABLE_TTL, status=1).stderr)
        self.assertEqual(self.epoch(), epoch, "A refusal must not restart the servers.")

        self.ensemble("down")
        for command in ["settings"], ["up", "--detach"]:
            self.assertIn("1 TTL znode.", self.ensemble(*command, "--set=extendedTypesEnabled=false", status=1).stderr)
        for sid in 1, 2, 3:
            self.append(sid, "extendedTypesEnabled=false")
        self.assertIn("set extendedTypesEnabled=true", self.ensemble("up", "--detach", *self.options, status=1).stderr)
        self.wait_for(lambda: not self.running())

        ports = self.start(ENABLE_TTL)
        self.assertEqual(self.shell(ports[0], "get", "/ttl/child"), "kept\n")
        self.shell(ports[0], "deleteall", "/ttl")
        for port in ports:
            self.shell(port, "sync", "/")
        self.assertNotIn("extendedTypesEnabled", self.ensemble("settings", DISABLE_TTL).stdout)

    def test_an_http_port_that_is_in_use_is_reported_until_it_opens(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as taken:
            self.start("--servers", "1", "--set=admin.enableServer=true", f"--set=admin.serverPort={taken.getsockname()[1]}")
            for command in "status", "settings":
                self.assertIn("AdminServer port", self.ensemble(command).stderr)
            self.wait_for(lambda: "AdminServer port" in (self.home / "vivarium/lab/viv-ensemble.log").read_text())

        self.assertEqual(self.ensemble("settings", "--set=admin.serverPort=0").stderr, "")


class InProcesses(InThreads):
    options = ("--processes",)


class Files(SettingsCase):
    def test_comments_and_ignored_keys_survive_every_change(self) -> None:
        self.up("--servers", "1")
        notes = "# The load test needs this.\nmaxClientCnxns = 0\nteam=storage"
        self.append(1, notes)

        for command in ["settings", ENABLE_TTL], ["add-server"], ["down"], ["run", "--lab", "lab", "--tick-time", "900", "true"]:
            self.ensemble(*command)
            self.assertIn(notes, self.config(1).read_text())

    def test_a_setting_of_a_disabled_feature_causes_a_warning(self) -> None:
        run = "run", "--servers", "1", "--set=admin.serverPort=0"
        self.assertIn("admin.enableServer=true", self.ensemble(*run, "true").stderr)
        self.assertEqual(self.ensemble(*run, "--set=admin.enableServer=true", "true").stderr, "")

    def test_a_copy_starts_whatever_remains_of_the_original(self) -> None:
        self.ensemble("run", "--dir", "original", "--", VIV, "shell", "create", "/kept")
        for name in "copy", "older":
            shutil.copytree(self.home / "original", self.home / name)
        for file in self.home.glob("older/*/zoo.cfg"):  # Older versions did not record the lab's directory.
            file.write_text("".join(line for line in file.read_text().splitlines(True) if not line.startswith("#")))

        for name, removed in ("older", "server3"), ("copy", "server*"):
            for server in list(self.home.glob(f"original/{removed}")):
                shutil.rmtree(server)
                (server / "data").mkdir(parents=True)
            self.ensemble("run", "--dir", name, "--", VIV, "shell", "stat", "/kept")

    def test_a_server_outside_a_lab_warns_before_it_deletes_ttl_znodes(self) -> None:
        self.ensemble("run", "--lab", "lab", "--servers", "1", ENABLE_TTL, "--", VIV, "shell", "create", "-t", "86400000", "/ttl")
        self.config(1).write_text(self.config(1).read_text().replace("extendedTypesEnabled=true", ""))

        log = self.home / "server.log"
        output = self.enterContext(log.open("w"))
        command = [VIV, "server", "run", str(self.config(1))]
        server = self.enterContext(subprocess.Popen(command, stdout=output, stderr=output, env=self.environment))
        self.addCleanup(server.kill)
        self.wait_for(lambda: "STANDALONE" in log.read_text())
        self.assertIn("set extendedTypesEnabled=true", log.read_text().partition("STANDALONE")[0])

    def test_without_home_labs_are_in_the_home_directory_of_the_account(self) -> None:
        command = [VIV, "ensemble", "settings", "--lab", str(uuid.uuid4())]
        error = subprocess.run(command, env={}, capture_output=True, text=True, timeout=60).stderr
        self.assertIn(os.path.join(pwd.getpwuid(os.geteuid()).pw_dir, ".local/share/vivarium/labs"), error)


if __name__ == "__main__":
    unittest.main()
