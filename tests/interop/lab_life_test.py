"""A lab's whole life in the terminal: reset, clone, logs and rm, with the completion and the colours."""
import os
import pathlib
import pty
import random
import subprocess
import unittest

from lab_setup_test import VIV, LabCase
from seeds import seed_range


class Life(LabCase):
    def znodes(self, name):
        return self.viv("shell", "--lab", name, "ls", "/").stdout.strip()

    def in_terminal(self, *words, typed="", **variables):
        main, child = pty.openpty()
        os.write(main, typed.encode())
        subprocess.run([VIV, *words], stdin=child, stdout=child, stderr=child, timeout=120,
                       env={**self.environment, "TERM": "xterm", "NO_COLOR": "", **variables})
        printed = os.read(main, 65536).decode()
        os.close(child)
        os.close(main)
        return printed

    def test_reset_and_rm_delete_only_what_the_lab_has_written(self):
        self.up("--lab", "bystander", "--servers", "1")
        self.viv("shell", "--lab", "bystander", "create", "/kept")
        for seed in seed_range(4):
            with self.subTest(seed=seed):
                choose, name = random.Random(seed), f"lab{seed}"
                self.up("--lab", name, "--servers", choose.choice((1, 3)))
                self.viv("shell", "--lab", name, "create", "/data")
                directory = pathlib.Path(next(lab["directory"] for lab in self.running() if lab["name"] == name))
                lab = choose.choice((("--lab", name), ("--dir", directory)))
                folders = directory, directory / "server1", directory / "server1/data/version-2"
                own = {folder / choose.choice(("notes.txt", "log.txt", "zoo.cfg.mine")) for folder in folders}
                for file in own:
                    file.write_text("mine")

                for command in "reset", "rm":
                    self.assertIn("--yes", self.ensemble(command, *lab, status=1).stderr)
                self.assertEqual(self.znodes(name), "[data, zookeeper]")

                if seed % 2:
                    self.ensemble("down", *lab)
                self.assertIn(str(directory), self.ensemble("reset", "--yes", *lab).stderr)
                if seed % 2:
                    self.up("--lab", name)
                self.assertEqual(self.znodes(name), "[zookeeper]")

                self.ensemble("rm", "--yes", *lab)
                self.assertEqual({file for file in directory.rglob("*") if file.is_file()}, own)
                self.assertEqual([lab["name"] for lab in self.running()], ["bystander"])
        self.assertEqual(self.znodes("bystander"), "[kept, zookeeper]")

    def test_a_slip_deletes_nothing(self):
        self.up("--servers", "1")
        self.ensemble("rm", "--yes", "--lab", "", status=2)
        self.ensemble("rm", "--yes", "shop", status=2)
        self.assertIn("no lab", self.ensemble("rm", "--yes", "--lab", "typo", status=1).stderr)
        self.assertIn("no lab", self.ensemble("rm", "--yes", "--dir", ".", status=1).stderr)
        (self.home / "own/server1").mkdir(parents=True)
        own = {"ensemble.json": '{"hosts": []}', "server1/zoo.cfg": "dataDir=data\nclientPort=1\n"}
        for name, text in own.items():
            (self.home / "own" / name).write_text(text)
        self.ensemble("run", "--dir", "own", "true", status=1)
        self.ensemble("rm", "--yes", "--dir", "own", status=1)
        self.assertEqual({name: (self.home / "own" / name).read_text() for name in own}, own)
        self.assertIn("Nothing was deleted", self.in_terminal("lab", "rm", typed="\n"))
        self.assertEqual(len(self.running()), 1)

        self.assertIn("Deleted", self.in_terminal("lab", "rm", typed="y\n"))
        self.assertEqual(self.running(), [])

    def test_a_clone_runs_beside_its_original(self):
        self.up("--lab", "shop", "--sasl")
        self.viv("shell", "--lab", "shop", "create", "/a")
        self.assertIn("viv ensemble down --lab shop", self.ensemble("clone", "copy", "--lab", "shop", status=1).stderr)
        self.ensemble("down", "--lab", "shop")
        self.ensemble("clone", "copy", "--lab", "shop", "--client-port", "0")
        self.assertIn("zxid -", self.ensemble("add-server", "--lab", "copy").stdout)

        for name in "shop", "copy":
            self.up("--lab", name)
        self.viv("shell", "--lab", "copy", "create", "/b")
        self.assertEqual([self.znodes("shop"), self.znodes("copy")], ["[a, zookeeper]", "[a, b, zookeeper]"])
        self.assertIn("3 of 3 voters", self.viv("health", "--lab", "shop", "--interval", "0.1").stdout)

    def test_all_servers_stop_and_start_and_the_log_follows(self):
        self.up("--lab", "shop")
        self.assertIn("--lab shop", self.ensemble("status", status=1).stderr)
        self.viv("shell", "--lab", "typo", "ls", "/", status=3)
        with subprocess.Popen([VIV, "lab", "logs", "-f", "--lab", "shop"], stdout=subprocess.PIPE, text=True,
                              env=self.environment) as following:
            following.stdout.readline()
            self.ensemble("stop", "all", "--lab", "shop")
            self.assertIn("start all --lab shop", self.ensemble("up", "--detach", "--lab", "shop", status=1).stderr)
            self.ensemble("start", "all", "--wait", "--lab", "shop")
            self.ensemble("restart", "all", "--wait", "--lab", "shop")
            self.ensemble("down", "--lab", "shop")
            self.assertIn("epoch 3", following.stdout.read())
        self.assertIn("epoch 3", self.ensemble("logs", "--lab", "shop").stdout)

    def test_run_reports_that_it_created_a_lab(self):
        run = "run", "--lab", "typo", "--servers", "1", "true"
        self.assertIn("viv ensemble rm --lab typo", self.ensemble(*run).stderr)
        self.assertEqual(self.ensemble(*run).stderr, "")

    def test_completion_and_colours(self):
        def offered(*words):
            return [line.split("\t")[0] for line in self.viv("complete", "--", *words).stdout.splitlines()]

        self.up("--lab", "shop", "--servers", "2")
        self.assertEqual(offered("lab", "rm", "--lab", ""), ["shop"])
        self.assertEqual(offered("shell", "--lab", "s"), ["shop"])
        self.assertEqual(offered("ensemble", "start", "--lab", "shop", ""), ["1", "2", "all"])
        self.assertEqual(offered("ensemble", "cut", "--lab=shop", "1", "l"), ["leader"])

        self.assertIn("\x1b[32mLEADING", self.in_terminal("lab", "status", "--lab", "shop"))
        plain = self.in_terminal("lab", "status", "--lab", "shop", NO_COLOR="1")
        self.assertEqual(plain.splitlines(), self.ensemble("status", "--lab", "shop").stdout.splitlines())


if __name__ == "__main__":
    unittest.main()
