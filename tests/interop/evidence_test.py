"""Withholds evidence from viv inspect and from the shell's queries. Status 0 must still mean complete and correct.

health_test.py and explain_test.py do the same for their commands."""
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import unittest

from seeds import seed_range

VIV = os.path.abspath(os.environ.get("VIV", "build/release/bin/viv"))
ZNODES = 60
REORDERING = "/odd\u202egnp.exe"
CONTROLS = "\u009b31m\u007f"


def viv(*words, script=None):
    return subprocess.run([VIV, *map(str, words)], input=script or "", capture_output=True, encoding="utf-8", timeout=120)


class WithALab(unittest.TestCase):
    """A standalone server with several snapshots and logs. `original` is a copy of its files."""

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.lab = cls.folder / "lab"
        started = viv("ensemble", "up", "--dir", cls.lab, "--servers", 1, "--client-port", 0, "--detach",
                      "--set", "snapCount=20", "--set", "preAllocSize=16")
        assert started.returncode == 0, started
        cls.addClassCleanup(viv, "ensemble", "down", "--dir", cls.lab)

        lines = ["create /app real", f"create '{REORDERING}' '{CONTROLS}'"]
        assert cls.shell("create", "-e", "/leader", "host").returncode == 0
        for number in range(ZNODES):
            lines += [f"create /app/n{number} v{number}", f"set /app/n{number // 2} w{number}"]
            lines += [f"delete /app/n{number}"] * (number > 40 and number % 5 == 0)
        written = cls.shell(script="\n".join(lines))
        assert written.returncode == 0, written.stderr
        assert viv("ensemble", "stop", 1, "--dir", cls.lab).returncode == 0
        cls.original = shutil.copytree(cls.lab / "server1/data", cls.folder / "original")
        assert viv("ensemble", "start", 1, "--dir", cls.lab, "--wait").returncode == 0

    @classmethod
    def shell(cls, *words, script=None):
        return viv("shell", "--lab", cls.lab, *words, script=script)

    def copy(self, source=None):
        return shutil.copytree(source or self.original, pathlib.Path(tempfile.mkdtemp(dir=self.folder)) / "data")


def files_of(data, kind):
    return sorted(data.glob(f"version-2/{kind}.*"), key=lambda file: int(file.suffix[1:], 16))


def damage_record(log, generator):
    content = bytearray(log.read_bytes())
    content[generator.randrange(16, len(content.rstrip(b"\0")))] ^= 0xFF
    log.write_bytes(content)


def withhold(data, generator):
    for kind in generator.choice([["log"], ["snapshot"], ["log", "snapshot"]]):
        files = files_of(data, kind)
        for file in generator.sample(files, generator.choice([1, 2, len(files)])):
            if kind == "log" and generator.random() < 0.3:
                damage_record(file, generator)
            elif generator.random() < 0.2:
                os.truncate(file, generator.randrange(len(file.read_bytes().rstrip(b"\0"))))
            else:
                file.unlink()


class Inspect(WithALab):
    STATES = (["get", "/app/n3"], ["ls", "-R", "/app"], ["export", "/app"], ["diff", "--at", "30"], ["log", "--from", "1"])
    # Servers purge their oldest files, so these lists may begin later.
    LISTS = (["log"], ["deleted", "--json"])

    def test_status_0_means_the_same_result_as_from_all_files(self):
        def run(data, command):
            return viv("inspect", command[0], data, *command[1:])

        complete = {tuple(command): run(self.original, command) for command in (*self.STATES, *self.LISTS)}
        self.assertEqual({done.returncode for done in complete.values()}, {0})
        last = json.loads(run(self.original, ["check", "--json"]).stdout)["recoverableZxid"]
        latest_version = run(self.original, ["history", "/app/n29"]).stdout.splitlines()[-1].split()[0]

        statuses = set()
        for seed in seed_range(30):
            data = self.copy()
            withhold(data, random.Random(seed))
            for command, expected in complete.items():
                done = run(data, command)
                statuses.add(done.returncode)
                with self.subTest(seed=seed, command=command):
                    if done.returncode == 5:
                        self.assertRegex(done.stderr, r"The result is incomplete\.\n  \S.*\n    \S")
                    elif done.returncode == 0 and list(command) in self.STATES:
                        self.assertEqual(done.stdout, expected.stdout)
                    elif done.returncode == 0 and command == ("log",):
                        self.assertTrue(done.stdout and expected.stdout.endswith(done.stdout), done.stdout)
                    elif done.returncode == 0:
                        self.assertTrue(expected.stdout.startswith(done.stdout), done.stdout)

            with self.subTest(seed=seed):
                history = run(data, ["history", "/app/n29"])
                self.assertTrue(history.returncode != 0 or latest_version in history.stdout, history)
                check = run(data, ["check", "--json"])
                report = json.loads(check.stdout or "{}")
                self.assertEqual(report.get("assessment", {}).get("outcome") == "none-found", check.returncode == 0)
                self.assertTrue(check.returncode != 0 or report["recoverableZxid"] == last, report)
                repair = run(data, ["check", "--json", "--repair-into", data.with_name("new")])
                self.assertEqual(data.with_name("new").exists(), repair.returncode == 0)
                self.assertTrue(repair.returncode != 0 or json.loads(repair.stdout)["repair"]["zxid"] == last, repair)
        self.assertIn(5, statuses)

    def test_a_damaged_end_never_passes(self):
        for seed in seed_range(15):
            generator, data = random.Random(seed), self.copy()
            newest = files_of(data, "log")[-1]
            content = bytearray(newest.read_bytes())
            content[len(content.rstrip(b"\0")) - 5] ^= 0xFF
            newest.write_bytes(content)
            self.assertEqual(viv("inspect", "check", data).returncode, 4)

            withhold(data, generator)
            for command, *words in (["check"], ["diff", self.original], ["log"], ["deleted"], ["export", "/app"]):
                with self.subTest(seed=seed, command=command):
                    self.assertNotEqual(viv("inspect", command, data, *words).returncode, 0)

    def test_an_incomplete_export_needs_an_option_and_deletes_nothing(self):
        data = self.copy()
        for file in files_of(data, "snapshot") + files_of(data, "log")[:1]:
            file.unlink()
        before = self.shell("export", "/app").stdout

        for name in ("app.txt", "app.json"):
            file = data.with_name(name)
            refused = viv("inspect", "export", data, "/app", "-o", file)
            self.assertEqual((refused.returncode, file.exists()), (5, False))
            self.assertIn("--incomplete", refused.stderr)

            self.assertEqual(viv("inspect", "export", data, "/app", "-o", file, "--incomplete").returncode, 0)
            rejected = self.shell("import", "-f", "--delete", file)
            self.assertEqual(rejected.returncode, 1)
            self.assertIn("The source is incomplete", rejected.stderr)
            self.shell("import", "-f", file)
            self.assertEqual(self.shell("export", "/app").stdout, before)

    def test_an_export_that_has_its_root_but_a_gap_deletes_nothing(self):
        data = self.copy()
        for file in files_of(data, "snapshot")[1:] + files_of(data, "log")[2:3]:
            file.unlink()
        file = data.with_name("app.txt")
        self.assertEqual(viv("inspect", "export", data, "/app", "-o", file, "--incomplete").returncode, 0)
        self.assertIn("The source is incomplete", self.shell("import", "-f", "--delete", file).stderr)
        self.shell("import", file, "/restored")
        self.assertEqual(self.shell("get", "/restored").stdout, "real\n")

    def test_a_repair_without_logs_needs_an_option_and_its_copy_passes(self):
        data = self.copy()
        for file in [*files_of(data, "log"), data / "version-2/lastSynced"]:
            file.unlink()
        repair = ["inspect", "check", data, "--repair-into", data.with_name("new")]
        self.assertEqual((viv(*repair).returncode, data.with_name("new").exists()), (5, False))
        self.assertEqual(viv(*repair, "--incomplete").returncode, 0)
        for command in ("check", "ls", "export"):
            self.assertEqual(viv("inspect", command, self.copy(data.with_name("new"))).returncode, 0, command)

    def test_a_closed_session_is_not_called_expired(self):
        listed = viv("inspect", "history", self.original, "/leader", "--json")
        operations = [json.loads(line).get("op") for line in listed.stdout.splitlines()]
        self.assertEqual(list(filter(None, operations)), ["create", "sessionEnd"])

    def test_a_list_that_the_default_limit_cuts_is_incomplete(self):
        self.shell(script="create /busy\n" + "set /busy x\n" * 120)
        for options, status in (([], 5), (["--limit", 10], 0), (["--limit", 1000], 0)):
            self.assertEqual(viv("inspect", "history", self.lab, "/busy", *options).returncode, status)

    def outputs(self):
        """Returns commands whose output contains the unusual path or its value."""
        inspections = (["get", REORDERING], ["ls", "/"], ["history", REORDERING], ["export"], ["log"], ["diff", "--at", "1"])
        return [["inspect", command, self.original, *words] for command, *words in inspections] + \
               [["shell", "--lab", self.lab, *words] for words in (["get", REORDERING], ["ls", "/"], ["export", "/"])]

    def test_json_has_no_controls_and_keeps_the_text(self):
        for command in self.outputs():
            with self.subTest(command):
                printed = viv(*(command + ["--json"] if command[0] == "inspect" else ["shell", "--json", *command[1:]])).stdout
                self.assertNotRegex(printed, "[\u007f-\u009f\u202e]")
                values = [json.loads(line) for line in (printed.splitlines() if printed.endswith("}\n") and "\n]}" not in printed
                                                        else [printed])]
                self.assertIn(REORDERING[1:], json.dumps(values, ensure_ascii=False))

    @unittest.skipUnless(os.name == "posix", "The test needs a pseudo-terminal.")
    def test_a_terminal_gets_no_controls(self):
        spawn = "import pty, sys; pty.spawn(sys.argv[1:])"
        for command in self.outputs():
            with self.subTest(command):
                printed = subprocess.run([sys.executable, "-c", spawn, VIV, *map(str, command)], stdin=subprocess.DEVNULL,
                                         capture_output=True, encoding="utf-8", timeout=120).stdout
                self.assertTrue(printed)
                self.assertNotRegex(printed, "[\u007f-\u009f\u202e]")


class Shell(WithALab):
    def test_a_query_that_cannot_read_a_znode_never_exits_with_0(self):
        for seed in seed_range(6):
            root, hidden = f"/seed{seed}", f"/seed{seed}/n{random.Random(seed).randrange(20)}"
            self.assertEqual(self.shell("cp", "-r", "/app", root).returncode, 0)
            queries = (["find", root, "-value", "absent"], ["du", root], ["diff", "/app", root])
            self.assertEqual([self.shell(*query).returncode for query in queries], [0, 0, 0])

            self.assertEqual(self.shell(script=f"addauth digest ann:secret\nsetAcl {hidden} auth::cdrwa").returncode, 0)
            for query in queries:
                with self.subTest(seed=seed, query=query):
                    done = self.shell(*query)
                    self.assertEqual(done.returncode, 5, done)
                    self.assertIn("uthenticate", done.stderr)

    def test_a_value_that_cannot_be_decoded_makes_a_search_incomplete(self):
        self.assertEqual(self.shell("create", "-b", "/packed", "H4sIAAAAAAAAA8tIzcnJ").returncode, 0)  # A truncated gzip stream.
        self.assertEqual(self.shell("find", "/packed", "-value", "absent").returncode, 5)


if __name__ == "__main__":
    unittest.main()
