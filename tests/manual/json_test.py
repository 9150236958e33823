#!/usr/bin/env python3
"""Compares json.md with the output of every viv command that has the option --json.

    json_test.py SOURCE_DIR BIN_DIR

The code has no table of JSON fields, so the page is written by hand. Each field that a command prints must be named in the
command's section. Each row of a table of fields must be printed with the stated type. The descriptions are not checked.
"""
import collections
import contextlib
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys

from examples_test import enter_private_network, temporary_home

TYPES = {str: "string", bool: "boolean", int: "integer|number", float: "number", list: "array", dict: "object"}
# The contents of these objects depend on the data, or are described in the section of another command.
OPAQUE = {"viv shell": {"values", "facts", "tables", "assessment"}, "viv ensemble up": {"client", "faults"},
          "viv ensemble status": {"client", "faults"}, "viv ensemble faults": {"faults"},
          "viv inspect get": {"stat", "acl"}, "viv inspect ls": {"stat"}, "viv inspect history": {"acl"}}
# These fields need a terminal, Kubernetes, diverged members, or a particular timing.
NOT_PRINTED = {"viv shell": {"state"}, "viv health": {"pod"}, "viv inspect diff": {"znodes"},
               "viv bench outage": {"noticedMs", "electedMs", "epochMs", "servingMs", "connectedMs", "writtenMs"}}
SHELL_SCRIPT = """create /a x; create /a/b; get -w /a; set /a y; ls /a; ls -R /a; getAcl /a; setAcl -R /a world:anyone:cdrwa;
    addWatch /a; removewatches /a; setquota -n 5 /a; listquota /a; delquota /a; sync /a; getAllChildrenNumber /a; getEphemerals;
    config; du /a; find /a; cp -r /a /c; set /c z; diff /a /c; export /a a.txt; import a.txt /c; summary /a; deleteall /c;
    replace /a y z; export -format folder /a folder;
    get /missing; srvr; addauth digest a:b; whoami; help; history; printwatches; version; close""".replace(";", "\n")


class Outputs:
    """Runs viv, and collects the values of the JSON fields by command and field name."""

    def __init__(self, program):
        self.program = program
        self.fields = collections.defaultdict(lambda: collections.defaultdict(list))

    def run(self, arguments, script=""):
        return subprocess.run([self.program, *shlex.split(arguments)], input=script, stdout=subprocess.PIPE, text=True, timeout=60).stdout

    def collect(self, command, value):
        if isinstance(value, list):
            for element in value:
                self.collect(command, element)
        elif isinstance(value, dict):
            for name, field in value.items():
                self.fields[command][name].append(field)
                if name != "assessment" and name not in OPAQUE.get(command, ()):  # One section describes all assessments.
                    self.collect(command, field)

    def sample(self, command, arguments="", script=""):
        values = [json.loads(line) for line in self.run(f"{command} --json {arguments}", script).splitlines()]
        self.collect(f"viv {command}", values)
        return values

    @contextlib.contextmanager
    def background(self, arguments):
        with subprocess.Popen([self.program, *shlex.split(arguments)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
            try:
                yield process
            finally:
                process.terminate()


def sample_session(viv):
    with viv.background("shell") as shell:
        def send_request():
            print("ls /", file=shell.stdin, flush=True)
            shell.stdout.readline()

        send_request()
        session = viv.sample("ensemble sessions")[0]["sessions"][0]["id"]
        viv.run(f"ensemble delay {session} 1")
        viv.sample("ensemble faults")
        with viv.background(f"ensemble trace {session} --json --count 1") as trace:
            while trace.poll() is None:
                send_request()
            viv.collect("viv ensemble trace", json.loads(trace.stdout.readline()))


def sample_commands(viv):
    lab = viv.sample("ensemble up", "--detach")[0]["directory"]
    sample_session(viv)
    viv.sample("shell", "--keep-going", script=SHELL_SCRIPT)
    for command in ("ensemble status", "ensemble list", "ensemble client-settings", "server list"):
        viv.sample(command)
    viv.sample("ensemble run", f"--faults lose-reply -- {shlex.quote(str(viv.program))} shell create /a")
    viv.sample("ensemble settings", "--set maxClientCnxns=0")
    viv.sample("bench", "--keys 1 --warm-up 0 --rounds 1 --seconds 0.05")
    viv.sample("bench nodes", f"--count 10 --pid {os.getpid()}")
    viv.sample("bench outage", "--seconds 0.05")
    viv.run("ensemble stop 2")
    viv.sample("health", "--interval 0.05 --server 127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183")
    viv.run("ensemble down")
    with viv.background("ensemble up --memory --json") as foreground:
        viv.collect("viv ensemble up", json.loads(foreground.stdout.readline()))

    created = viv.sample("inspect log", f"{lab} /a")[0]["zxid"]
    for command, arguments in (("get", "/a"), ("ls", "/a"), ("history", "/a"), ("deleted", ""), ("export", "/a -o past.txt"),
                               ("diff", ""), ("diff", f"--at {created}")):
        viv.sample(f"inspect {command}", f"{lab} {arguments}")
    log = min(pathlib.Path(lab, "server1").rglob("version-2/log.*"))
    with log.open("r+b") as file:
        file.seek(200)
        file.write(b"damage")
    viv.sample("inspect check", f"{lab}/server1 --plan")
    viv.sample("inspect check", lab)

    viv.sample("explain", "-", "2025-01-01 10:02:11,000 [myid:1] - INFO  [QuorumPeer[myid=1]:QuorumPeer@1455] - LOOKING\n")

    pathlib.Path("invalid.yaml").write_text("title: No steps\n")
    viv.sample("lesson check", "invalid.yaml")
    viv.sample("lesson run", "first-election")


def sections_of(page):
    """Returns the text under each heading that names a command, by heading."""
    return dict(section.split("\n", 1) for section in re.split(r"^#+ (?=viv )", page.read_text(encoding="utf-8"), flags=re.M)[1:])


def differences(manual, printed):
    sections = sections_of(manual / "json.md")
    fields = {heading: {} for heading in sections}
    for command, usage in sections_of(manual / "cli.md").items():
        if "\n  --json" in usage and command not in printed:
            yield f"{command}: this test has no sample of the output"
    for command, values in printed.items():
        heading = next(each for each in sections if set(command.split()) <= set(re.split(",? ", each)))
        fields[heading].update(values)
    for heading, text in sections.items():
        yield from (f"{heading}: {name} is not described" for name in fields[heading] if not re.search(rf"[`.]{name}`", text))
        for table in re.findall(r"^\| Field \| Type .*\n(?:\|.*\n)+", text, re.M):
            for names, stated in re.findall(r"^\| (`.*?) \| (.*?) \|", table, re.M):
                for name in set(re.findall(r"(\w+)`", names)) - NOT_PRINTED.get(heading, set()):
                    types = [TYPES[type(value)] for value in fields[heading].get(name, ()) if value is not None]
                    if name not in fields[heading] or (types and not re.search("|".join(types), stated)):
                        yield f"{heading}: {name} is not printed as {stated}"


def main():
    enter_private_network()
    source, programs = (pathlib.Path(argument).resolve() for argument in sys.argv[1:3])
    viv = Outputs(programs / "viv")
    with temporary_home() as home:
        os.chdir(home)
        os.environ.clear()
        os.environ.update(HOME=home, TMPDIR=home, LANG="C.UTF-8")
        sample_commands(viv)
    sys.exit("\n".join(differences(source / "resources/help", viv.fields)) or 0)


if __name__ == "__main__":
    main()
