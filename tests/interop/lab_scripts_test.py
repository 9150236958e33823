"""Labs in scripts: selecting a lab, repeated and overlapping commands, failed starts, logs, and the terminal."""
import concurrent.futures
import json
import os
import pty
import random
import select
import shutil
import signal
import socket
import subprocess
import unittest

from lab_setup_test import VIV, LabCase, ports_of, word
from seeds import seed_range

SMALL = "--servers", "1", "--client-port", "0"


class Selection(LabCase):
    def test_every_route_selects_the_same_lab(self):
        labs = {lab: self.up("--lab", lab, "--servers", "1") for lab in ("shop", "./shop2", ".hidden")}
        for lab, ports in labs.items():
            self.viv("shell", "--server", f"127.0.0.1:{ports[0]}", "create", "/name", lab)

        for lab, ports in labs.items():
            other = next(each for each in labs if each != lab)
            for option, variable in (("--lab", lab), other), ((), lab):
                with self.subTest(lab=lab, option=option):
                    self.environment["VIV_LAB"] = variable
                    self.assertEqual(ports_of(json.loads(self.ensemble("status", "--json", *option).stdout)["connectString"]), ports)
                    self.assertEqual(self.viv("shell", *option, "get", "/name").stdout, lab + "\n")
                    self.assertIn(f":{ports[0]}", self.viv("health", "--json", "--interval", "0.1", *option).stdout)
                    before = word(ports[0], "srvr").split("Zxid")[1]
                    self.viv("bench", "nodes", "--count", "1", *option)
                    self.assertNotEqual(word(ports[0], "srvr").split("Zxid")[1], before)

    def test_a_plain_word_never_selects_a_directory(self):
        self.up("--dir", "here", "--servers", "1")
        self.environment["VIV_LAB"] = "here"
        for command in ("ensemble", "status"), ("ensemble", "status", "--lab", "here"):
            self.assertIn("--lab ./here", self.viv(*command, status=1).stderr)
        self.assertIn("--lab ./here", self.viv("shell", "ls", "/", status=3).stderr)
        self.assertEqual(self.ensemble("run", *SMALL, "viv", "shell", "ls", "/").stdout, "[zookeeper]\n")

    def test_an_empty_variable_selects_nothing(self):
        self.environment["VIV_LAB"] = ""
        for command in ("ensemble", "up", "--detach"), ("ensemble", "wipe", "1"), ("shell", "ls", "/"), ("health",), ("bench",):
            self.assertIn("VIV_LAB is set, but empty", self.viv(*command, status=2).stderr)
        self.ensemble("run", "--lab", "shop", *SMALL, "viv", "shell", "create", "/a", "")

    def test_a_second_choice_is_refused(self):
        self.assertIn("--dir", self.ensemble("down", "--lab", "a", "--dir", "b", status=2).stderr)

    def test_a_stopped_lab_and_a_mistyped_name_have_different_messages(self):
        self.ensemble("run", "--lab", "shop", *SMALL, "true")
        for command in ("status",), ("start", "all"), ("down",), ("sessions",):
            self.assertIn('Lab "shop" is not running. To start it, run: viv ensemble up --detach --lab shop',
                          self.ensemble(*command, "--lab", "shop", status=1).stderr)
        for command in ("status",), ("start", "all"), ("down",), ("logs",), ("settings",), ("add-server",), ("rm", "--yes"):
            self.assertIn('no lab named "shpo"', self.ensemble(*command, "--lab", "shpo", status=1).stderr)
        self.assertIn('"split"', self.ensemble("partition", status=2).stderr)


class Repetition(LabCase):
    def start(self, *words):
        process = self.enterContext(subprocess.Popen(
            [VIV, *words], text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, env=self.environment,
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)))
        self.addCleanup(process.kill)
        return process

    def test_up_and_down_reach_their_state_from_any_other(self):
        self.environment["VIV_LAB"] = "./build/lab"
        up, down = ("up", "--detach", "--if-needed", *SMALL), ("down", "--if-needed")
        for seed in seed_range(2):
            choose = random.Random(seed)
            for _ in range(8):
                command = choose.choice((up, up, down))
                with self.subTest(seed=seed, command=command[0]), concurrent.futures.ThreadPoolExecutor(3) as pool:
                    list(pool.map(lambda words: self.ensemble(*words), [command] * choose.randint(1, 3)))
                    self.assertEqual(len(self.running()), int(command == up))
                    if command == down:
                        continue

                    self.viv("shell", "ls", "/")
                    choose.choice((lambda: None, lambda: self.ensemble("stop", "all"), lambda: self.ensemble("kill", "1"),
                                   lambda: shutil.rmtree(self.home / "build")))()

    def test_up_and_run_succeed_exactly_if_the_lab_has_a_quorum(self):
        self.up()
        for seed in seed_range(4):
            choose = random.Random(seed)
            absent, fault = choose.sample("123", 1 + seed % 2), ("pause", "split")[seed // 2 % 2]
            with self.subTest(seed=seed, fault=fault, absent=absent):
                for server in absent:
                    self.ensemble(fault, server)
                    if fault == "split" and len(absent) == 2:
                        self.ensemble("cut", *(other for other in "123" if other != server))
                        self.ensemble("cut", *(other for other in "321" if other != server))
                for command in ("up", "--detach", "--if-needed"), ("run", "--lab", "lab", "true"):
                    done = self.ensemble(*command, status=len(absent) - 1)
                    self.assertEqual("no quorum" in done.stderr, len(absent) == 2, done)
            self.ensemble(*(("resume", "all") if fault == "pause" else ("clear-faults",)))
            self.ensemble("start", "all", "--wait")

    def test_the_option_accepts_no_other_settings_and_is_not_the_default(self):
        self.up("--servers", "1")
        self.assertIn("snapCount", self.ensemble("up", "--detach", "--if-needed", "--set", "snapCount=50", status=1).stderr)
        self.assertIn("--if-needed", self.ensemble("up", "--detach", status=1).stderr)
        self.ensemble("down")
        self.ensemble("down", status=1)
        self.assertIn("Deleted", self.ensemble("rm", "--yes", "--if-needed").stdout)
        self.assertIn("does not exist", self.ensemble("rm", "--yes", "--if-needed").stderr)
        self.ensemble("rm", "--yes", status=1)

    def test_up_succeeds_only_if_the_lab_outlives_a_run(self):
        lab = "--lab", "shop", *SMALL
        for is_up in False, True:
            if is_up:
                self.ensemble("up", "--detach", "--if-needed", *lab)
            run = self.start("ensemble", "run", *lab, "sh", "-c", "echo; read line; viv shell ls /")
            run.stdout.readline()

            for options, status in (("--detach", "--if-needed"), int(not is_up)), (("--if-needed",), int(not is_up)), ((), 1):
                done = self.ensemble("up", *options, *lab, status=status)
                self.assertEqual("stops when that command ends" in done.stderr, not is_up, done)
            self.assertEqual(run.communicate("\n", 60)[0], "[zookeeper]\n")
            self.assertEqual(run.returncode, 0)
            self.assertEqual(len(self.running()), int(is_up))

    def test_processes_are_accepted_only_if_the_running_lab_has_them(self):
        for options in (), ("--processes",):
            self.up("--lab", "shop", "--servers", "1", *options)
            for command, *rest in ("up", "--detach", "--if-needed"), ("run", "true"):
                done = self.ensemble(command, "--lab", "shop", "--processes", *rest, status=0 if options else 1)
                self.assertEqual("--processes cannot be applied" in done.stderr, not options, done)
            self.ensemble("down", "--lab", "shop")

    def test_the_first_run_keeps_its_lab_for_the_second(self):
        run = "ensemble", "run", "--lab", "shop", *SMALL, "sh", "-c", "echo; read line; viv shell ls /"
        for is_interrupted in False, True:
            first = self.start(*run)
            first.stdout.readline()
            second = self.start(*run)
            second.stdout.readline()
            print(file=first.stdin, flush=True)
            self.assertTrue(any("Waiting for another command" in line for line in first.stderr))

            if is_interrupted:
                first.send_signal(signal.SIGINT)
                self.assertEqual(first.wait(60), -signal.SIGINT)
            else:
                self.assertEqual(second.communicate("\n", 60)[0], "[zookeeper]\n")
                self.assertEqual(first.wait(60), 0)
            self.assertEqual(self.running(), [])

    def test_runs_share_a_lab_at_any_moment_of_its_life(self):
        def run(number):
            self.ensemble("run", "--lab", "shop", *SMALL, "viv", "shell", "create", f"/n{number}")

        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            list(pool.map(run, range(24)))
        self.assertEqual(self.ensemble("run", "--lab", "shop", "viv", "shell", "ls", "/").stdout.count(","), 24)


class Files(LabCase):
    def files(self, directory):
        return {path: path.is_file() and path.read_bytes() for path in directory.rglob("*")}

    def test_a_failed_start_saves_nothing(self):
        taken = "--servers", "1", "--client-port", self.enterContext(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
        project = self.home / "project"
        (project / "empty").mkdir(parents=True)
        (project / "notes.txt").write_text("mine")
        before = self.files(project)
        for verb, *rest in ("up", "--detach"), ("up",), ("run", "--tls", "true"):
            for lab in "shop", project, project / "empty", project / "new":
                self.ensemble(verb, "--lab", lab, *taken, *rest, status=1)
                self.assertEqual(self.files(project), before)
        self.assertEqual(self.ensemble("list", "--json").stdout, "[]\n")

        ports = self.up("--lab", "shop", "--servers", "1")
        self.viv("shell", "--lab", "shop", "create", "/kept")
        self.ensemble("down", "--lab", "shop")
        self.ensemble("up", "--detach", "--lab", "shop", *taken, "--set", "snapCount=50", status=1)
        self.assertEqual(json.loads(self.ensemble("list", "--json").stdout)[0]["clientPorts"], ports)
        self.assertNotIn("snapCount", self.ensemble("settings", "--lab", "shop").stdout)

        # Without its zoo.cfg, the lab looks new, but it still has its data.
        next(self.home.rglob("zoo.cfg")).unlink()
        self.ensemble("up", "--detach", "--lab", "shop", *taken, status=1)
        self.ensemble("run", "--lab", "shop", *SMALL, "viv", "shell", "stat", "/kept")

    def test_a_recording_replaces_only_a_recording(self):
        self.up("--servers", "1")
        (self.home / "notes.txt").write_text("mine")
        for file, status in ("notes.txt", 1), ("new.jsonl", 0), ("new.jsonl", 0):
            self.ensemble("record", file, "--seconds", "1", status=status)
        self.assertEqual((self.home / "notes.txt").read_text(), "mine")

    def test_a_benchmark_fails_if_the_server_rejects_its_requests(self):
        script = "viv shell create /viv-nodes x world:anyone:rd && viv bench nodes --count 3"
        self.assertIn("not valid", self.ensemble("run", *SMALL, "sh", "-c", script, status=1).stderr)

    def test_rm_deletes_the_audit_logs(self):
        self.ensemble("run", "--lab", "./lab", *SMALL, "--set", "audit.enable=true", "--set", "audit.fileSizeLimitInKb=1",
                      "sh", "-c", "seq -f 'create /n%g' 30 | viv shell")
        data = self.home / "lab/server1/data"
        self.assertTrue((data / "zookeeper_audit.log.1").exists())
        (data / "zookeeper_audit.log.mine").write_text("mine")
        self.ensemble("rm", "--yes", "--lab", "./lab")
        self.assertEqual([file.name for file in data.iterdir()], ["zookeeper_audit.log.mine"])

    def test_logs_prints_the_last_lines_of_any_lab(self):
        self.ensemble("run", "--lab", "shop", "--client-port", "0", "true")
        lines = self.ensemble("logs", "--lab", "shop").stdout.splitlines()
        for count in 0, 2, len(lines) + 1:
            self.assertEqual(self.ensemble("logs", "--lab", "shop", "--tail", count).stdout.splitlines(), lines[-count:] if count else [])
        self.ensemble("logs", "--lab", "shop", "--tail", "-1", status=2)

        for options in (), ("--memory",):
            self.assertRegex(self.ensemble("run", *SMALL, *options, "viv", "lab", "logs").stdout,
                             r"(?m)^\d{4}-\d\d-\d\d [\d:]{8},\d{3} info  server 1: .*STANDALONE")


class Terminal(LabCase):
    def open_terminal(self, *words):
        """Starts a program with a controlling terminal."""
        process, self.terminal = pty.fork()
        if process == 0:
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            os.chdir(self.home)
            os.execvpe(words[0], words, {**self.environment, "TERM": "xterm", "COLUMNS": "80", "PS1": "ready> "})
        self.addCleanup(os.waitpid, process, 0)
        self.addCleanup(os.close, self.terminal)

    def type(self, text, until):
        """Returns what the terminal displays, up to and including `until`."""
        os.write(self.terminal, text.encode())
        shown = b""
        while not shown.endswith(until.encode()):
            self.assertTrue(select.select([self.terminal], [], [], 60)[0], shown)
            shown += os.read(self.terminal, 1)
        return shown.decode()

    def test_list_is_a_table_only_in_a_terminal(self):
        self.ensemble("run", "--lab", "old", *SMALL, "true")
        for lab in "shop", "weak":
            self.up("--lab", lab, "--servers", "1")
        self.ensemble("kill", "1", "--lab", "weak")
        self.assertRegex(self.ensemble("list").stdout, r"^old   voting servers: 1; observers: 0; client ports: \d+\n")

        self.open_terminal("sh", "-c", "viv lab list; echo end; read line")
        self.assertRegex(self.type("", "end"), r"^LAB +STATE +SERVERS .*\nold +stopped +1 .*\nshop +running +1 .*\nweak +0 of 1 serving ")

    def test_ctrl_c_discards_the_line_and_keeps_the_session(self):
        self.up("--servers", "1")
        self.open_terminal("viv", "shell", "--lab", "lab")
        self.type("", ") 0] ")
        self.type("create -e /mine\n", ") 1] ")
        self.type("delete /mine\x02\x02", "/mine")
        self.type("\x03", "^C")
        self.assertIn("[mine, zookeeper]", self.type("ls /\n", ") 2] "))

        for number, line in enumerate(("help\n", "help create\n"), 3):
            shown = self.type(line, f") {number}] ")
            self.assertIn("Create a znode.", shown)
            self.assertLessEqual(max(map(len, shown.splitlines())), 80)
        self.assertIn("\tcreate [-s]", self.viv("shell", "--lab", "lab", "help").stdout)

    def test_a_failure_discards_the_rest_of_a_paste(self):
        self.up("--servers", "1")
        self.open_terminal("viv", "shell", "--lab", "lab")
        self.type("", ") 0] ")
        self.type("create /old\nexport /old missing/old.txt\n" + "deleteall /old\n" * 400, "were not run")
        self.type("", ") 2] ")
        self.assertIn("[old, zookeeper]", self.type("ls /\n", ") 3] "))

    def test_bash_inserts_a_name_as_one_word(self):
        names = "my lab", "it's", "cost$x!", "a&b(1)", "end'"
        for name in names:
            self.ensemble("run", "--lab", name, *SMALL, "true")
        self.open_terminal("bash", "--norc")
        self.type('eval "$(viv completion bash)"; show() { printf "<%s>" "${@:4}"; echo " $((6 * 7))"; }\n', "ready> ")

        typed = [(name, quote + name[:2].rstrip("&")) for name in names for quote in ("", '"', "'")] + [("my lab", "my\\ l")]
        for name, start in typed:
            with self.subTest(start):
                # Ctrl+A puts "show" before the completed line.
                self.assertIn(f"<--lab><{name}> 42", self.type(f"viv lab status --lab {start}\t\x01show \n", " 42"))


if __name__ == "__main__":
    unittest.main()
