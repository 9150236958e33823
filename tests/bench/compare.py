#!/usr/bin/env python3
"""Compares `viv server run` with the newest Apache ZooKeeper, which Maven downloads, on this machine.

    tests/bench/compare.py [--viv build/package/bin/viv] [--dir build/bench] [--rounds 5] [--seconds 5] [--quick]

Both peers run as processes of their own on the same disk, with fsync on, with the same configuration, keys and load
client (viv bench); rounds alternate between the two. Apache is warmed up first. It runs on the JDK in JAVA_HOME, with G1
and with ZGC, and each row of the table has its better result. What is measured:

  ready      three servers with empty directories, from the start of the processes until all of them serve
  run        the whole time of `viv ensemble run -- true`, beside the time until three of the other servers are ready
  memory     resident memory of an idle server, five seconds after that
  reads      pipelined getData of 100 bytes: one server, then sessions on all three
  writes     pipelined setData of 100 bytes: one server, then sessions on all three
  TLS        the same writes on three servers that use TLS between them; clients connect without TLS
  16 by 16   the same on one server, with 16 sessions of 16 requests in flight
  latency    one request at a time, on one server
  nodes      znodes of 100 bytes below one parent: the time to create them, the server's resident memory, the longest
             wait of another session's reads while all of them are listed, and the time from a start after SIGKILL
             until the server serves again
  outage     the longest time without a write, one after the other, while the leader is killed with SIGKILL

With --beside OTHER_VIV another build of ours takes Apache's place: is this one slower than that? The TLS row then
needs --only-quorum-tls.

Prints a table with medians and spreads as Markdown, and keeps every figure in DIR/raw.jsonl.
"""
import argparse
import json
import math
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import time

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parent.parent / name) for name in ("interop", "applications")]
import peers  # noqa: E402
import releases  # noqa: E402
from certificates import Authority  # noqa: E402

OTHERS = {}  # For each kind of server that ours is compared with, the command that precedes its zoo.cfg.
KINDS = ["viv"]  # main() adds the others.
SIXTEEN = ("--sessions", "16", "--in-flight", "16")  # shapes of a load
ONE = ("--sessions", "1", "--in-flight", "1")
POLL = 0.002  # seconds between two looks at a server that starts


def apache(class_path, collector="G1GC", heap_mb=1000):
    java = pathlib.Path(os.environ["JAVA_HOME"], "bin/java") if "JAVA_HOME" in os.environ else "java"
    return [java, f"-Xmx{heap_mb}m", f"-XX:+Use{collector}", "-cp", class_path, "-Dzookeeper.admin.enableServer=false",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=info", "org.apache.zookeeper.server.quorum.QuorumPeerMain"]


def ratio_text(ratio, lowest, highest):
    """Rounds a ratio to two significant digits, or to one if the spread of its rounds does not support the second."""
    first_digit = math.floor(math.log10(ratio))
    decimals = -first_digit if (highest - lowest) / 2 >= 10 ** first_digit else 1 - first_digit
    return f"{round(ratio, decimals):.{max(decimals, 0)}f}"


class Server:
    def __init__(self, kind, folder, sid, client_port, ensemble):
        self.kind, self.folder, self.sid, self.client_port = kind, folder, sid, client_port
        (folder / "data").mkdir(parents=True)
        (folder / "data" / "myid").write_text(f"{sid}\n")
        self.config = folder / "zoo.cfg"
        self.config.write_text(f"tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir={folder}/data\n"
                               f"clientPort={client_port}\nclientPortAddress=127.0.0.1\nmaxClientCnxns=0\n"
                               f"{peers.WORDS}\n{ensemble}")
        self.process = None

    def start(self, viv):
        command = OTHERS.get(self.kind, [viv, "server", "run"]) + [str(self.config)]
        with open(self.folder / "server.log", "ab") as log:
            self.process = subprocess.Popen(command, stdout=log, stderr=log, cwd=self.folder)

    def mode(self):
        try:
            for line in peers.word(self.client_port, "srvr", timeout=2).splitlines():
                if line.startswith("Mode: "):
                    return line[6:]
        except OSError:
            pass
        return None

    def resident(self):
        """Megabytes."""
        for line in pathlib.Path(f"/proc/{self.process.pid}/status").read_text().splitlines():
            if line.startswith("VmRSS:"):
                return int(line.split()[1]) / 1024
        raise RuntimeError("the system does not tell the memory of a process")

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()
            self.process = None


class Team:
    """Servers of one kind: three in an ensemble, or one alone."""

    def __init__(self, kind, folder, viv, size=3, settings=""):
        self.kind, self.viv = kind, viv
        shutil.rmtree(folder, ignore_errors=True)
        clients, quorums, elections = (peers.free_ports(size) for _ in range(3))
        lines = "".join(f"server.{i + 1}=127.0.0.1:{quorums[i]}:{elections[i]}\n" for i in range(size) if size > 1)
        self.servers = [Server(kind, folder / f"server{i + 1}", i + 1, clients[i], lines + settings) for i in range(size)]

    def start(self):
        """Seconds until every server serves."""
        begin = time.monotonic()
        for server in self.servers:
            server.start(self.viv)
        self.wait()
        return time.monotonic() - begin

    def wait(self):
        waiting, deadline = list(self.servers), time.monotonic() + 120
        while waiting:
            waiting = [server for server in waiting if server.mode() is None]
            if time.monotonic() > deadline:
                log = waiting[0].folder / "server.log"
                raise RuntimeError(f"{self.kind} does not serve within two minutes: see {log}")
            if waiting:
                time.sleep(POLL)

    def stop(self):
        for server in self.servers:
            server.kill()

    def connect(self):
        return ",".join(f"127.0.0.1:{server.client_port}" for server in self.servers)

    def leader(self):
        return peers.wait_for("a leader", lambda: next((s for s in self.servers if s.mode() == "leader"), None))

    def bench(self, workload, seconds, warm_up, shape=()):
        return run_json([self.viv, "bench", "--server", self.connect(), "--workload", workload, "--rounds", "1",
                         "--seconds", str(seconds), "--warm-up", str(warm_up), "--json", *shape])

    def outage(self, seconds):
        """Milliseconds without a write while the leader dies and comes back."""
        measuring = subprocess.Popen([self.viv, "bench", "outage", "--server", self.connect(),
                                      "--seconds", str(seconds), "--json"], stdout=subprocess.PIPE)
        time.sleep(seconds / 4)  # a part of the run on a healthy ensemble
        leader = self.leader()
        leader.kill()
        out, _ = measuring.communicate()
        leader.start(self.viv)
        self.wait()
        return json.loads(out)


def run_json(command):
    return json.loads(subprocess.run(command, stdout=subprocess.PIPE, check=True).stdout)


class Comparison:
    def __init__(self, arguments):
        self.arguments = arguments
        self.folder = pathlib.Path(arguments.dir).resolve()
        self.folder.mkdir(parents=True, exist_ok=True)
        self.raw = open(self.folder / "raw.jsonl", "a")
        self.figures = {}

    def keep(self, what, kind, round_number, value, detail=None):
        self.figures.setdefault(what, {}).setdefault(kind, []).append(value)
        self.raw.write(json.dumps({"at": time.strftime("%FT%TZ", time.gmtime()), "what": what, "kind": kind,
                                   "round": round_number, "value": value, "detail": detail}) + "\n")
        self.raw.flush()
        print(f"{what}, round {round_number}, {kind}: {value:,.1f}", flush=True)

    def team(self, kind, size=3, settings=""):
        return Team(kind, self.folder / f"{kind}{size}", self.arguments.viv, size, settings)

    def readiness(self):
        for number in range(1, self.arguments.rounds + 1):
            for kind in KINDS:
                team = self.team(kind)
                try:
                    self.keep("three servers ready, ms", kind, number, team.start() * 1000)
                    time.sleep(self.arguments.settle)  # what an idle server keeps, not what its start needs
                    memory = [server.resident() for server in team.servers]
                    self.keep("idle memory of a server, MB", kind, number, statistics.mean(memory), memory)
                finally:
                    team.stop()

    def run_overhead(self):
        for options in [], ["--memory"]:
            what = " ".join(["overhead of viv ensemble run", *options]) + ", ms"
            for number in range(1, self.arguments.rounds + 1):
                for kind in OTHERS:
                    team = self.team(kind)
                    try:
                        self.keep(what, kind, number, team.start() * 1000)
                    finally:
                        team.stop()
                begin = time.monotonic()
                subprocess.run([self.arguments.viv, "ensemble", "run", *options, "--", "true"], check=True)
                self.keep(what, "viv", number, (time.monotonic() - begin) * 1000)

    def loads(self, what, size, workload, shape=(), figure="median", settings=""):
        teams = {kind: self.team(kind, size, settings) for kind in KINDS}
        try:
            for team in teams.values():
                team.start()
            for kind in OTHERS:
                teams[kind].bench(workload, self.arguments.warm_up, 0, shape)
            for number in range(1, self.arguments.rounds + 1):
                for kind, team in teams.items():
                    result = team.bench(workload, self.arguments.seconds, min(1, self.arguments.seconds), shape)
                    value = result["median"] if figure == "median" else result["rounds"][0][figure] * 1000
                    self.keep(what, kind, number, value, result)
            if size > 1 and workload == "write" and not settings:
                self.outages(teams)
        finally:
            for team in teams.values():
                team.stop()

    def quorum_tls(self):
        """Both kinds use the same certificate, protocol version and cipher suite."""
        authority = Authority(self.folder / "certificates")
        settings = (f"sslQuorum=true\nssl.quorum.keyStore.location={authority.issue('server')}\n"
                    f"ssl.quorum.trustStore.location={authority.certificate}\nssl.quorum.protocol=TLSv1.3\n"
                    "ssl.quorum.enabledProtocols=TLSv1.3\nssl.quorum.ciphersuites=TLS_AES_128_GCM_SHA256\n")
        self.loads("pipelined writes a second, three servers with quorum TLS", 3, "write", settings=settings)

    def sixteen(self):
        self.loads("reads a second, 16 sessions by 16 requests", 1, "read", SIXTEEN)
        self.loads("writes a second, 16 sessions by 16 requests", 1, "write", SIXTEEN)

    def outages(self, teams):
        for number in range(1, self.arguments.rounds + 1):
            for kind, team in teams.items():
                result = team.outage(self.arguments.outage)
                self.keep("without a write after kill -9 of the leader, ms", kind, number, result["longestMs"], result)

    def nodes(self, count):
        named = f"{count:,} znodes"
        for number in range(1, self.arguments.rounds + 1):
            for kind in KINDS:
                team = self.team(kind, 1)
                try:
                    team.start()
                    server = team.servers[0]
                    if kind in OTHERS:
                        team.bench("write", self.arguments.warm_up, 0)
                    result = run_json([self.arguments.viv, "bench", "nodes", "--server", team.connect(),
                                       "--count", str(count), "--pid", str(server.process.pid), "--keep", "--json"])
                    self.keep(f"{named} created, ms", kind, number, result["createSeconds"] * 1000, result)
                    self.keep(f"{named}, memory of the server, MB", kind, number, result["residentMb"])
                    self.keep(f"{named} listed: another session's longest wait, ms", kind, number, result["waitMs"])
                    server.kill()
                    begin = time.monotonic()
                    server.start(self.arguments.viv)
                    team.wait()
                    taken = time.monotonic() - begin
                    self.keep(f"{named}, ready again after kill -9, ms", kind, number, taken * 1000)
                finally:
                    team.stop()

    def table(self):
        def cell(values):
            return f"{statistics.median(values):,.0f} ({min(values):,.0f} to {max(values):,.0f})"

        lines = [f"| | {self.arguments.beside or 'Apache ZooKeeper ' + releases.NEWEST} | Vivarium | ratio |", "|---|---|---|---|"]
        for what, by_kind in self.figures.items():
            more_is_better = "a second" in what
            best = (max if more_is_better else min)(OTHERS, key=lambda kind: statistics.median(by_kind[kind]))
            theirs, ours = by_kind[best], by_kind["viv"]

            above, below = (ours, theirs) if more_is_better else (theirs, ours)
            rounds = [one / other for one, other in zip(above, below)]
            ratio = ratio_text(statistics.median(above) / statistics.median(below), min(rounds), max(rounds))
            lines.append(f"| {what} | {cell(theirs)}, {best} | {cell(ours)} | {ratio} times |")
        return "\n".join(lines)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--viv", default="build/package/bin/viv")
    parser.add_argument("--beside", metavar="OTHER_VIV", help="another build, in Apache's place")
    parser.add_argument("--dir", default="build/bench")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--seconds", type=float, default=5, help="length of a round of load")
    parser.add_argument("--nodes", type=int, default=1000000, help="znodes below one parent; 0: leave that out")
    only = parser.add_mutually_exclusive_group()
    only.add_argument("--only-nodes", action="store_true", help="measure nothing else")
    only.add_argument("--only-quorum-tls", action="store_true", help="measure only the writes with TLS between the servers")
    only.add_argument("--only-sixteen", action="store_true", help="measure only 16 sessions with 16 requests in flight")
    only.add_argument("--only-run", action="store_true", help="measure only the overhead of viv ensemble run")
    parser.add_argument("--quick", action="store_true", help="one short round of each: does it work at all?")
    arguments = parser.parse_args()
    arguments.viv = str(pathlib.Path(arguments.viv).resolve())
    arguments.settle, arguments.warm_up, arguments.outage = 5, 15, 8
    if arguments.beside:
        OTHERS["other"] = [str(pathlib.Path(arguments.beside).resolve()), "server", "run"]
        arguments.warm_up = 2  # there is no JVM to warm up
    else:
        newest = releases.class_path(releases.NEWEST)
        OTHERS.update(G1=apache(newest), ZGC=apache(newest, "ZGC"))
    KINDS[:0] = OTHERS
    if arguments.quick:
        arguments.rounds, arguments.seconds, arguments.settle, arguments.warm_up, arguments.outage = 1, 1, 1, 2, 4
        arguments.nodes = min(arguments.nodes, 20000)
    comparison = Comparison(arguments)
    if arguments.only_quorum_tls:
        comparison.quorum_tls()
    elif arguments.only_sixteen:
        comparison.sixteen()
    elif arguments.only_run:
        comparison.run_overhead()
        arguments.nodes = 0
    elif not arguments.only_nodes:
        comparison.readiness()
        comparison.loads("pipelined reads a second, one server", 1, "read")
        comparison.loads("pipelined reads a second, three servers", 3, "read")
        comparison.loads("pipelined writes a second, one server", 1, "write")
        comparison.loads("pipelined writes a second, three servers", 3, "write")
        if not arguments.beside:  # Older builds do not support it.
            comparison.quorum_tls()
        comparison.sixteen()
        comparison.loads("median latency of a read, one at a time, \u00b5s", 1, "read", ONE, "medianMs")
        comparison.loads("median latency of a write, one at a time, \u00b5s", 1, "write", ONE, "medianMs")
    if arguments.nodes > 0 and not arguments.only_quorum_tls and not arguments.only_sixteen:
        comparison.nodes(arguments.nodes)
    print("\nMedian and, in brackets, the spread of", arguments.rounds, "alternating rounds:\n")
    print(comparison.table())
    return 0


if __name__ == "__main__":
    sys.exit(main())
