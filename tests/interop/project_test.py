"""A project's vivarium.yaml: which lab a command selects, and how up, run and reset follow the file."""
import concurrent.futures
import json
import random
import subprocess
import unittest

from lab_setup_test import VIV, LabCase, ports_of, word
from seeds import seed_range

SMALL = {"servers": 1, "clientPort": 0, "import": ["seed=/app"]}


class ProjectCase(LabCase):
    def setUp(self):
        super().setUp()
        self.environment.pop("VIV_LAB", None)
        self.directory = self.checkout("shop")

    def checkout(self, name):
        directory = self.home / name
        (directory / "seed").mkdir(parents=True)
        (directory / "seed/colour").write_text("blue")
        (directory / "vivarium.yaml").write_text(json.dumps({"name": "shop", **SMALL}))
        return directory

    def define(self, **keys):
        (self.directory / "vivarium.yaml").write_text(json.dumps({**SMALL, **keys}))

    def viv(self, *words, status=0, **options):
        done = subprocess.run([VIV, *map(str, words)], capture_output=True, text=True, timeout=120, env=self.environment,
                              cwd=self.directory, **options)
        self.assertEqual(done.returncode, status, done)
        return done

    def ports(self, command="up", *options):
        return ports_of(json.loads(self.ensemble(command, "--json", *options).stdout)["connectString"])

    def get(self, path):
        return self.viv("shell", input=f"sync /\nget {path}\n").stdout.splitlines()[-1]


class Selection(ProjectCase):
    def test_init_writes_a_file_that_works_and_is_never_replaced(self):
        self.directory = self.home / "new"
        self.directory.mkdir()
        self.ensemble("init")
        self.assertIn("already exists", self.ensemble("init", status=1).stderr)
        self.assertEqual(len(self.ports("up", "--client-port", "0")), 3)
        self.assertEqual([path.name for path in self.directory.iterdir()], ["vivarium.yaml"])
        self.assertIn("needs no JVM options", self.ensemble("client-settings", "--for", "java").stderr)
        self.assertIn("clientPort", json.loads(self.ensemble("init", "--schema").stdout)["properties"])

    def test_each_checkout_has_its_own_lab(self):
        checkouts = self.directory, self.checkout("copy")
        for self.directory in checkouts:
            self.ensemble("up")
            self.assertIn(f"of the project in {self.directory}\n", self.viv("shell", "set", "/app/colour", self.directory.name).stderr)

        for checkout in checkouts:
            self.directory = checkout / "seed"
            read = self.viv("shell", "get", "/app/colour")
            self.assertEqual((read.stdout, read.stderr), (checkout.name + "\n", ""))
            self.assertEqual(self.ensemble("status").stderr, "")
            self.assertIn(f":{self.ports('status')[0]}", self.viv("health", "--json", "--interval", "0.1").stdout)
        self.assertEqual({lab["project"] for lab in self.running()}, set(map(str, checkouts)))

        self.assertIn(f"of the project in {checkouts[1]}\n", self.ensemble("rm", "--yes").stderr)
        self.assertEqual([lab["project"] for lab in self.running()], [str(checkouts[0])])

    def test_an_option_or_a_variable_names_another_target(self):
        self.ensemble("up")
        other = self.up("--lab", "other", "--servers", "1")[0]
        for options in ("--lab", "other"), ("--server", f"127.0.0.1:{other}"):
            self.assertEqual(self.viv("shell", *options, "ls", "/").stdout, "[zookeeper]\n")
        self.assertEqual(self.ensemble("run", "--lab", "other", "viv", "shell", "ls", "/").stdout, "[zookeeper]\n")

        self.environment["VIV_LAB"] = "other"
        self.assertEqual(self.ports("status"), [other])
        self.assertEqual(self.viv("shell", "ls", "/").stdout, "[zookeeper]\n")

    def test_a_missing_or_stopped_lab_is_not_replaced_by_another(self):
        self.up("--lab", "lab", "--servers", "1")
        self.assertIn("has no lab yet", self.ensemble("down", status=1).stderr)
        self.assertIn("has no lab yet", self.viv("shell", "ls", "/", status=3).stderr)
        self.ensemble("down", "--if-needed")

        self.ensemble("up")
        self.ensemble("down")
        advice = self.viv("shell", "ls", "/", status=3).stderr.splitlines()[0].split("run: viv ")[1]
        self.define(servers=2)
        self.viv(*advice.split())
        self.assertEqual(len(self.ports("status")), 2)

    def test_an_invalid_file_changes_nothing_and_the_lab_can_be_stopped(self):
        self.ensemble("up")
        (self.home / "private").write_text("secret")
        (self.directory / "seed/link").symlink_to(self.home / "private")
        for command in ("up",), ("reset", "--yes"), ("run", "true"), ("up", "--memory"):
            self.assertIn("vivarium.yaml:1: seed/link leads out of the project", self.ensemble(*command, status=1).stderr)
        self.assertEqual(self.viv("shell", "ls", "/app").stdout, "[colour]\n")
        self.ensemble("down")


class Matching(ProjectCase):
    def test_up_matches_the_file_or_changes_nothing_and_reset_always_matches(self):
        for seed in seed_range(2):
            choose = random.Random(seed)
            self.ensemble("rm", "--yes", "--if-needed")
            servers, colour = 0, "blue"
            for step in range(6):
                wanted, limit = choose.randint(1, 3), choose.choice((None, 60, 7))
                self.define(servers=wanted, processes=choose.random() < 0.2, settings={"maxClientCnxns": limit} if limit else {})
                with self.subTest(seed=seed, step=step):
                    if wanted < servers:
                        self.assertIn("viv ensemble reset would delete", self.ensemble("up", status=1).stderr)
                        self.ensemble("reset", status=1, stdin=subprocess.DEVNULL)
                        self.assertEqual(json.loads(self.ensemble("list", "--json").stdout)[0]["servers"], servers)
                        self.ensemble("reset", "--yes")
                        colour = "blue"

                    with concurrent.futures.ThreadPoolExecutor(3) as pool:
                        ports, *others = pool.map(self.ports, ["up"] * choose.randint(1, 3))
                    self.assertEqual(others, [ports] * len(others))
                    self.assertEqual(len(ports), wanted)
                    for port in ports:
                        self.assertIn(f"maxClientCnxns={limit or 60}\n", word(port, "conf"))
                    self.assertEqual(self.get("/app/colour"), colour)

                    servers, colour = wanted, f"step{step}"
                    self.viv("shell", "set", "/app/colour", colour)
                    self.ensemble(*choose.choice((("down",), ("stop", "all"), ("kill", "1"), ("status",))))

    def test_repeating_up_restarts_nothing(self):
        self.define(tickTime=500, settings={"extendedTypesEnabled": True, "forceSync": "no", "4lw.commands.whitelist": "*"})
        self.ensemble("up")
        log = self.ensemble("logs").stdout
        self.assertEqual(len(self.ensemble("up", "--detach").stderr.splitlines()), 1)
        self.assertEqual(self.ensemble("logs").stdout.count("STANDALONE"), log.count("STANDALONE"))

    def test_up_moves_the_ports_and_adds_an_observer(self):
        port = self.up("--lab", "other", "--servers", "1")[0]
        self.ensemble("rm", "--yes", "--lab", "other")
        self.ensemble("up")
        self.define(clientPort=port)
        self.assertEqual(self.ports(), [port])
        self.define(observers=1)
        self.assertIn("Mode: observer", word(self.ports()[1], "srvr"))

    def test_up_fails_without_a_quorum(self):
        self.define(servers=3)
        self.ensemble("up")
        for server in "12":
            self.ensemble("pause", server)
        self.assertIn("no quorum", self.ensemble("up", status=1).stderr)

    def test_only_reset_secures_an_existing_lab(self):
        self.ensemble("up")
        self.define(tls=True, sasl=True)
        self.assertIn("created without TLS", self.ensemble("up", status=1).stderr)
        self.ensemble("reset", "--yes")
        self.assertIn("sasl: client", self.viv("shell", "whoami").stdout)
        self.assertEqual(self.get("/app/colour"), "blue")

    def test_a_changed_seed_waits_for_reset(self):
        self.ensemble("up")
        (self.directory / "seed/colour").write_text("red")
        self.assertIn("viv ensemble reset would", self.ensemble("up").stderr)
        self.assertEqual(self.get("/app/colour"), "blue")

        self.ensemble("down")
        self.ensemble("reset", "--yes")
        self.assertEqual(self.running(), [])
        self.assertNotIn("Warning", self.ensemble("up").stderr)
        self.assertEqual(self.get("/app/colour"), "red")

    def test_up_imports_the_seed_after_a_wipe_even_if_the_lab_has_znodes(self):
        lab = json.loads(self.ensemble("up", "--json").stdout)["directory"]
        for is_running in True, False:
            if not is_running:
                self.ensemble("down")
            self.ensemble("reset", "--yes", "--dir", lab)
            self.ensemble("run", "--dir", lab, "--", VIV, "shell", "create", "/busy")
            self.ensemble("up")
            self.assertEqual(self.get("/app/colour"), "blue")

    def test_reset_deletes_nothing_if_the_seed_is_invalid(self):
        self.ensemble("up")
        self.viv("shell", "set", "/app/colour", "mine")
        (self.directory / "more.json").write_text("{")
        self.define(**{"import": ["seed=/app", "more.json"]})
        self.assertIn("The lab was not reset", self.ensemble("reset", "--yes", status=1).stderr)
        self.assertEqual(self.get("/app/colour"), "mine")

    def test_a_failed_import_is_repeated_but_overwrites_nothing(self):
        (self.directory / "more.json").write_text("{")
        self.define(**{"import": ["seed=/app", "more.json"]})
        for _ in range(2):
            self.assertIn("the seed is incomplete", self.ensemble("up", status=1).stderr)

        self.viv("shell", "set", "/app/colour", "mine")
        self.define(**{"import": ["seed=/app", "seed=/more"]})
        self.assertIn("viv ensemble reset would", self.ensemble("up", status=1).stderr)
        self.assertEqual(self.get("/app/colour"), "mine")
        self.viv("shell", "set", "/app/colour", "blue")
        self.ensemble("up")
        self.assertEqual(self.get("/more/colour"), "blue")

    def test_parallel_commands_take_turns(self):
        for lab in (), ("--lab", "plain"):
            self.up(*lab, "--servers", "1")
            imports = [("run", *lab, "--import", "seed", "true")] if lab else []
            for verb, *options in ("reset", "--yes", *lab), *imports, ("rm", "--yes", "--if-needed", *lab):
                with self.subTest(lab=lab, verb=verb), concurrent.futures.ThreadPoolExecutor(4) as pool:
                    for done in [pool.submit(self.ensemble, verb, *options) for _ in range(4)]:
                        done.result()


class Temporary(ProjectCase):
    def test_run_has_the_definition_but_neither_the_data_nor_the_ports(self):
        self.define(clientPort=self.ports()[0], servers=2, settings={"maxClientCnxns": 7})
        self.viv("shell", "set", "/app/colour", "mine")
        script = "viv shell get /app/colour; viv ensemble settings | tail -1; viv ensemble status | grep -c ^server"
        self.assertEqual(self.ensemble("run", "sh", "-ec", script).stdout, "blue\nmaxClientCnxns=7\n2\n")
        self.assertEqual(self.ensemble("run", "--servers", "1", "--set", "maxClientCnxns=8", "sh", "-ec", script).stdout,
                         "blue\nmaxClientCnxns=8\n1\n")
        self.assertEqual(self.get("/app/colour"), "mine")

    def test_each_run_of_a_fault_search_has_the_seed(self):
        self.define(processes=True)
        self.ensemble("run", "--faults", "lose-reply", "sh", "-c", "viv shell create /a; viv shell get /app/colour")

    def test_a_lab_in_memory_has_the_seed_and_stops_on_a_signal(self):
        with subprocess.Popen([VIV, "ensemble", "up", "--memory", "--json"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                              env=self.environment, cwd=self.directory) as lab:
            self.addCleanup(lab.kill)
            try:
                servers = json.loads(lab.stdout.readline())["connectString"]
                self.assertEqual(self.viv("shell", "--server", servers, "get", "/app/colour").stdout, "blue\n")
            finally:
                lab.terminate()
            self.assertEqual(lab.wait(60), 0)


if __name__ == "__main__":
    unittest.main()
