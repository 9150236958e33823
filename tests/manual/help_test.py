#!/usr/bin/env python3
"""Checks the --help of every viv command, and runs its example.

    help_test.py SOURCE_DIR BIN_DIR

Each example gets a new home directory. If it uses the lab "shop", that lab is running, and a client owns /leader.
"""
import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest

from cli_reference import subcommands_in

SOURCE, PROGRAMS = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])
ENDLESS = "viv server run", "viv bench ceiling", "viv lesson watch"  # These run until Ctrl+C.
WINDOWS_ONLY = "viv server install", "viv server uninstall"


def help_of(command, columns=100):
    return subprocess.run([PROGRAMS / "viv", *command, "--help"], env={**os.environ, "COLUMNS": str(columns)},
                          capture_output=True, text=True, check=True, timeout=60).stdout


def every_command(command=()):
    yield command
    for name in subcommands_in(help_of(command)):
        yield from every_command((*command, name))


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


class Home:
    def __init__(self, stack):
        self.stack = stack
        self.path = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.options = {"cwd": self.path, "text": True, "env": {
            **os.environ, "PATH": f"{PROGRAMS}{os.pathsep}{os.environ['PATH']}",
            **dict.fromkeys(("HOME", "XDG_DATA_HOME", "TMPDIR"), str(self.path))}}
        (self.path / "zoo.cfg").write_text(f"dataDir=own-data\nclientPort={free_port()}\nadmin.enableServer=false\n")
        (self.path / "test.sh").write_text("#!/bin/sh\nviv shell ls / || viv shell ls /\n")
        (self.path / "test.sh").chmod(0o700)
        shutil.copy(SOURCE / "resources/lessons/07-how-many-may-fail.yaml", self.path / "lesson.yaml")
        (self.path / "attempt.json").write_text('{"vivarium":"attempt","version":1,"exercise":"Read a stale value","actions":[]}')
        stack.callback(self.stop_all)

    def run(self, line, check=True):
        return subprocess.run(line.split(), input="", capture_output=True, timeout=120, check=check, **self.options)

    def start(self, line, **streams):
        process = self.stack.enter_context(subprocess.Popen(
            line.split(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **streams, **self.options))
        self.stack.callback(process.kill)
        return process

    def stop_all(self):
        self.run("viv server stop zoo.cfg")
        for lab in json.loads(self.run("viv ensemble list --all --json").stdout):
            if lab["process"]:
                os.kill(lab["process"], signal.SIGKILL)

    def prepare(self, example):
        if re.search("--(name|lab) shop", example) and not example.startswith("viv ensemble up"):
            self.run("viv ensemble up --lab shop --client-port 0 --detach")
            owner = self.start("viv shell --lab shop", stdin=subprocess.PIPE)
            print("create -e /leader", file=owner.stdin, flush=True)
            owner.stdout.readline()
        if example.startswith("viv lesson watch"):
            for number in 1, 2, 3:
                (self.path / f"zoo{number}.cfg").write_text(f"dataDir=data{number}\nclientPort={free_port()}\n")
        if example.startswith(("viv inspect", "viv explain")):
            (self.path / "changes").write_text("create /app a\nset /app b\ncreate /lock\ndelete /lock\n")
            (self.path / "fill.sh").write_text("viv shell < changes")
            self.run("viv ensemble run --dir . sh fill.sh")
            (self.path / "data").symlink_to("server3/data")
            (self.path / "zookeeper.log").symlink_to("viv-ensemble.log")


class Help(unittest.TestCase):
    def test_each_help_is_wrapped_and_has_none_of_the_parsers_notation(self):
        for command in every_command():
            with self.subTest(command):
                text = help_of(command, 80).split("\nExample:\n")[0]
                self.assertEqual([line for line in text.splitlines() if len(line) > 80], [])
                self.assertNotRegex(text, r"\b(U?INT|FLOAT|REQUIRED|POSITIVE)\b|TEXT[:=]|Excludes:|Needs:|^  -\S+ TEXT")
        self.assertRegex(help_of(["ensemble", "up"]), r"--servers N .*\(1 to 99; default 3\)")

    def test_no_command_accepts_an_empty_value(self):
        with contextlib.ExitStack() as stack:
            home = Home(stack)
            for command in every_command():
                text = help_of(command, 1000)
                usage = re.search(r"^Usage: viv (.*)", text, re.M)[1].split()[len(command):]
                names = [name.strip("[.]") for name in usage if not re.search("OPTIONS|COMMAND", name)]
                valid = [{"SHELL": "bash"}.get(name, "1") for name in names]
                tail = ["true"] if command[-1:] == ("run",) and "COMMAND..." in usage else []

                lines = [[*valid[:index], "", *valid[index + 1:]] for index in range(len(names))]
                for option in re.findall(r"^  (?:-\w, )?(--[\w-]+) [A-Z]", text, re.M):
                    lines += [[option, "", *valid, *tail], [option + "=", "1", *valid, *tail]]
                for words in lines:
                    with self.subTest(command=command, words=words):
                        ran = subprocess.run(["viv", *command, *words], input="", capture_output=True, timeout=60, **home.options)
                        self.assertEqual(ran.returncode, 2, ran)

    def test_every_way_to_ask_prints_the_same_help(self):
        for words, command, status in (("", (), 2), ("help", (), 0), ("ensemble", ("ensemble",), 2),
                                       ("help lab up", ("ensemble", "up"), 0), ("lab help rm", ("ensemble", "rm"), 0)):
            with self.subTest(words), contextlib.ExitStack() as stack:
                home = Home(stack)
                home.options["env"]["COLUMNS"] = "100"
                done = home.run("viv " + words, check=False)
                self.assertEqual((done.returncode, done.stdout), (status, help_of(command)))
                self.assertEqual(home.run("viv version").stdout, home.run("viv --version").stdout)

    def test_each_example_runs(self):
        for command in every_command():
            lines = [line.strip() for line in help_of(command).split("\nExample:\n")[1].splitlines()]
            with self.subTest(command), contextlib.ExitStack() as stack:
                self.assertIn(" ".join(("viv", *command)), "\n".join(lines))
                home = Home(stack)
                home.prepare(lines[0])
                for line in lines:
                    self.run_line(home, line)

    def run_line(self, home, line):
        if line.startswith(ENDLESS):
            process = home.start(line)
            printed = process.stdout.readline()
            process.send_signal(signal.SIGTERM)
            return self.assertIn(process.wait(60), (0, -signal.SIGTERM), printed)

        # In a terminal, the user would confirm these two.
        done = home.run(line + " --yes" if re.match("viv ensemble (rm|reset) ", line) else line, check=False)
        self.assertEqual(done.returncode, 1 if line.startswith(WINDOWS_ONLY) else 0, done)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
