"""viv ensemble run as a wrapper, the fault search with viv shell as the client, and the targets of faults."""
import json
import os
import pathlib
import signal
import socket
import subprocess
import sys
import unittest
from xml.etree import ElementTree

from lab_setup_test import VIV, LabCase


class RunCase(LabCase):
    def script(self, text, *options, **more):
        return self.ensemble("run", *options, "--", "sh", "-c", text, **more)

    def start(self, *words):
        process = self.enterContext(subprocess.Popen(
            [VIV, *words], text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=self.environment, cwd=self.home,
            start_new_session=True, preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)))
        self.addCleanup(process.kill)
        return process


class Wrapper(RunCase):
    def test_a_failure_leaves_the_warnings_the_log_and_the_data(self):
        script = f"viv shell create /kept; viv shell create /large {'x' * 5000}"
        self.assertNotIn("Warnings", self.script(script + "; true", "--set", "jute.maxbuffer=4096").stderr)
        printed = self.script(script, "--keep", "--set", "jute.maxbuffer=4096", status=1).stderr
        self.assertIn("jute.maxbuffer is 4096", printed)

        self.script("true")  # This deletes abandoned labs.
        [kept] = self.home.glob("vivarium-*")
        self.assertIn(str(kept), printed)
        self.assertIn("jute.maxbuffer is 4096", (kept / "viv-ensemble.log").read_text())
        self.script("viv shell stat /kept", "--dir", kept)

    def test_a_shell_command_that_fails_at_once_closes_its_session(self):
        script = "for i in $(seq 12); do viv shell import missing.txt; done; viv shell mntr | grep global_sessions"
        sessions = int(self.script(script, "--servers", "1").stdout.split()[1])
        self.assertLessEqual(sessions, 2)  # The last command has two sessions of its own.

    def test_the_log_of_a_detached_lab_includes_the_start(self):
        taken = self.enterContext(socket.create_server(("127.0.0.1", 0))).getsockname()[1]
        self.up("--dir", "lab", "--servers", "1", "--set", "admin.enableServer=true", "--set", f"admin.serverPort={taken}")
        self.ensemble("down", "--dir", "lab")
        log = (self.home / "lab/viv-ensemble.log").read_text()
        self.assertIn("STANDALONE", log.upper())
        self.assertIn(str(taken), log)

    def test_options_end_at_the_command(self):
        for options in (), ("--memory",), ("--servers=1", "--lab", "run"):
            for words in ("--dir", "tests"), ("a", "--", "--help"), ("[a,b]", "", "status", "-h"), ("++", "shell", "[]"):
                self.assertEqual(self.ensemble("run", *options, "printf", "<%s>", *words).stdout, "".join(f"<{w}>" for w in words))
        self.assertIn("--fault", self.ensemble("run", "--fault", "each", "--", "true", status=2).stderr)

    def test_a_script_starts_as_it_does_from_a_shell(self):
        (self.home / "script").write_text("ulimit -Sn; cd / && viv shell ls /")
        (self.home / "script").chmod(0o700)
        self.assertEqual(self.script("ulimit -Sn 300; TMPDIR=. viv ensemble run ./script").stdout, "300\n[zookeeper]\n")

    def test_an_interrupt_ends_the_wrapper_like_the_command(self):
        for script, status in ("echo; exec cat", -signal.SIGINT), ("trap 'exit 130' INT; echo; while :; do :; done", 130):
            process = self.start("ensemble", "run", "sh", "-c", script)
            process.stdout.readline()
            process.send_signal(signal.SIGINT)
            self.assertEqual(process.wait(60), status)
            self.assertEqual(list(self.home.glob("vivarium-lab-*")), [])

    def test_server_processes_survive_a_signal_to_the_group(self):
        process = self.start("ensemble", "run", "--processes", "sh", "-c", "trap '' TERM HUP; echo; read line; viv shell ls /")
        process.stdout.readline()
        os.killpg(process.pid, signal.SIGTERM)
        os.killpg(process.pid, signal.SIGHUP)
        self.assertEqual(process.communicate("\n", 60)[0], "[zookeeper]\n")

    def test_bench_uses_the_lab(self):
        for bench in "--keys 1 --warm-up 0 --rounds 1 --seconds 0.05", "nodes --count 1":
            stat = self.script(f"viv bench {bench} >&2 && viv shell --json stat /", "--servers", "1", "--sasl").stdout
            self.assertNotEqual(json.loads(stat)["stat"]["pzxid"], "0x0")

    def test_a_running_lab_is_used_and_left_running(self):
        self.up("--lab", "dev", "--servers", "1", "--set", "maxClientCnxns=0")
        self.script("viv shell create /a", "--lab", "dev", "--set", "maxClientCnxns=0", "--tick-time", "2000")
        self.assertIn("snapCount", self.script("true", "--lab", "dev", "--set", "snapCount=50", status=1).stderr)
        self.script("viv shell stat /a", "--lab", "dev")
        self.assertEqual(len(self.running()), 1)

    def test_an_import_reports_its_changes_and_its_remedies(self):
        (self.home / "conf").mkdir()
        (self.home / "conf/colour").write_text("blue")
        first = self.script("viv shell set /colour red && viv shell get /a/b/colour", "--dir", "lab",
                            "--import", "conf", "--import", "conf/.=/", "--import", "conf=/a/b")
        self.assertIn("2 znodes at /conf", first.stderr)
        again = "--dir", "lab", "--import", "conf/.=/"
        self.assertIn("--overwrite", self.script("true", *again, status=1).stderr)
        self.assertEqual(self.script("viv shell get /colour", "--dir", "lab").stdout, "red\n")
        self.assertIn("overwrote /colour", self.script("true", *again, "--overwrite").stderr)
        self.script("true", *again)

        (self.home / "open").write_text("vivarium-branch 1\n/private/key\n")
        self.script("viv shell create /private '' ip:127.0.0.1:cdrwa", "--dir", "lab")
        self.assertNotIn("anyone", self.script("viv shell getAcl /private/key", "--dir", "lab", "--import", "open").stdout)

        (self.home / "protected").write_text("vivarium-branch 1\n/key\n  acl ip:127.0.0.1:cdrwa\n")
        self.assertIn("127.0.0.1", self.script("viv shell getAcl /new/key", "--import", "protected=/new/key").stdout)

        for lines, status, hint in (("/a\n  ttl 1000", 1, "extendedTypesEnabled"), ("/a\n  acl sasl:bob:r", 1, "--sasl"),
                                    ("/a | blue", 0, "Line 2"), ("/a = blue", 0, "Line 2"), ("a", 1, "Line 2")):
            (self.home / "fixture").write_text(f"vivarium-branch 1\n{lines}\n")
            self.assertIn(hint, self.script("true", "--import", "fixture", status=status).stderr)


class Targets(RunCase):
    def test_roles_select_servers(self):
        def states():
            return {str(each["sid"]): each["state"] for each in json.loads(self.ensemble("status", "--json").stdout)["servers"]}

        self.up()
        before = states()
        ends = set(self.ensemble("cut", "follower", "follower").stdout.split())
        self.assertEqual([before[sid] for sid in ends], ["FOLLOWING"] * 2)
        self.ensemble("clear-faults")
        killed = self.ensemble("kill", "leader").stdout.strip()
        self.assertEqual((before[killed], states()[killed]), ("LEADING", "CRASHED"))
        self.ensemble("kill", "laeder", status=2)

    def test_paths_and_all_select_sessions(self):
        shell = "shell", "--server", f"127.0.0.1:{self.up('--servers', '1')[0]}"
        for name in "abc":
            client = self.start(*shell)
            print(f"create -e /{name} x ip:10.9.9.9:r", file=client.stdin, flush=True)
        self.wait_for(lambda: "a, b, c" in self.viv(*shell, "ls", "/").stdout)

        self.ensemble("expire", "/b")
        self.assertEqual(self.viv(*shell, "ls", "/").stdout, "[a, c, zookeeper]\n")
        self.assertIn("no ephemeral", self.ensemble("expire", "/zookeeper", status=1).stderr)
        self.ensemble("expire", "all")
        self.assertEqual(self.viv(*shell, "ls", "/").stdout, "[zookeeper]\n")


class Search(RunCase):
    def test_a_failure_in_a_secured_lab_is_reported_kept_and_repeated(self):
        script = r"printf '\033[31m<&\377\001\n'; viv shell create -s /job-$$-"
        report = json.loads(self.script(script, "--faults", "lose-reply", "--tls", "--sasl", "--keep", "--json", "--junit", "r.xml",
                                        status=1).stdout)
        [failure] = report["failures"]
        self.assertEqual((failure["faults"], failure["recurrences"] > 0), (["lose-reply:any:create:/job-*-:1"], True))
        self.assertEqual(list(self.home.glob("vivarium-*")), [pathlib.Path(failure["directory"])])
        self.assertIn("| <&??\n", ElementTree.parse(self.home / "r.xml").find(".//failure").text)
        self.assertIn("0000000000; response lost", self.script(failure["repeat"], status=1, errors="replace").stdout)

    def test_a_search_that_tests_nothing_does_not_pass(self):
        for script, hint in (("exit 3", "failed without faults"), ("true", "ZOOKEEPER_CONNECT"), ("viv shell ls /", "--path"),
                             ("mkdir once && viv shell create /a", "passed once")):
            self.assertIn(hint, self.script(script, "--faults", "each", "--path", "/a", status=1).stderr)
        self.assertIn("Not reached", self.script("true", "--inject", "expire:1:create:/a:1", status=1).stdout)
        for options in "--faults all", "--inject x", "--json", "--faults each --dir a", \
                "--faults each --lab a", "--faults each --jobs 2 --client-port 9000":
            self.script("true", *options.split(), status=2)

    def test_every_report_states_what_may_not_have_been_tested(self):
        script = "viv shell create /job-1$$; viv shell create /job-2$$; viv shell ls /"
        options = "--faults", "expire", "--faults", "lose-reply", "--path", "/job-*", "--path", "/typo"
        report = json.loads(self.script(script, *options, "--json", "--junit", "r.xml", status=5).stdout)
        self.assertEqual(report["passed"], 4)
        self.assertIn("--path /typo selected no request", report["coverageWarnings"])
        self.assertEqual(ElementTree.parse(self.home / "r.xml").find(".//system-err").text, report["coverageWarnings"])

        script = r"printf 'create /job-1%s\ncreate /job-2%s\n' $$ $$ | viv shell; viv shell ls /"
        self.assertNotIn("varied", self.script(script, "--faults", "lose-reply").stdout)
        script = "viv shell create /a; echo 'stat /a' >> polls; viv shell < polls; viv shell ls /"
        self.assertIn('"exists /a" varied between runs', self.script(script, "--faults", "expire", "--path", "/a").stdout)

    def test_a_run_that_gives_up_after_its_fault_is_unchecked(self):
        script, options = "viv shell ls / && viv shell stat /b; true", ("--faults", "lose-request")
        report = json.loads(self.script(script, *options, "--path", "/b", "--json", status=5).stdout)
        self.assertEqual((report["passed"], report["unchecked"]), (0, 1))
        self.assertIn("unchecked: 2", self.script(script, *options, "--junit", "r.xml", status=5).stdout)
        skipped = ElementTree.parse(self.home / "r.xml").findall(".//skipped")
        self.assertEqual([each.get("message").split(":")[0] for each in skipped], ["unchecked"] * 2)

    def test_the_report_opens_with_the_outcomes(self):
        script = ("viv shell create -s /a || { echo ConnectionLoss; exit 1; }; viv shell create -s /b || { echo ConnectionLoss; exit 1; }\n"
                  "viv shell create -s /c || { echo first line; seq 100000; echo wrong count; exit 1; }")
        lines = self.script(f"exec 2>&-; {script}", "--faults", "lose-reply", status=1).stdout.splitlines()
        self.assertEqual(lines[:2], ["1 run   wrong count     lost response to create /c",
                                     "2 runs  ConnectionLoss  2 requests (--verbose lists them)"])
        self.assertEqual([line.split(":")[0] for line in lines if line.startswith("Failed in")],
                         ["Failed in 1 run", "Failed in 2 runs, for example"])
        self.assertIn("catch it around that operation", "".join(lines))
        saved = pathlib.Path(next(line for line in lines if "Whole output" in line).split(": ")[1]).read_text()
        self.assertIn("first line\n1\n", saved)
        self.assertIn("create /a", saved)

    def test_each_different_failure_has_a_row_and_its_output(self):
        script = "for name in a b; do viv shell create -s /$name || { echo AssertionError: differs; echo '  in' $name; exit 1; }; done"
        report = self.script(script, "--faults", "lose-reply", status=1).stdout
        self.assertEqual((report.count("1 run   AssertionError"), report.count("|   in ")), (2, 2), report)
        self.assertNotIn("connection error", report)

    def test_a_hanging_command_cleans_up(self):
        script = "trap 'echo cleaned up; exit 1' INT; viv shell create -s /a || while :; do :; done"
        done = self.script(script, "--inject", "lose-reply:any:create:/a:1", "--timeout", "3", status=1)
        self.assertIn("| cleaned up", done.stdout)

    def test_junit_has_more_output_than_the_text(self):
        self.script("viv shell create -s /a || { echo cause; seq 50; false; }", "--faults", "lose-reply", "--junit", "r.xml", status=1)
        self.assertIn("cause", ElementTree.parse(self.home / "r.xml").find(".//system-out").text)

    def test_an_error_names_the_invalid_part_of_a_fault(self):
        for fault, hint in (("expire:1:setdata:/a:1", '"setdata" is unknown'), ("expire:1:create:/a", "occurrence"),
                            ("lose-reply:1:getData:/a:1", "requires a write")):
            self.assertIn(hint, self.script("true", "--inject", fault, status=2).stderr)

    def test_parallel_runs_get_their_own_labs_and_fixtures(self):
        (self.home / "fixture").write_text("vivarium-branch 1\n/a\n")
        script = "viv shell create /a/once && { seq -f 'create /b%g' 60 | viv shell; viv shell ls /; }"
        done = self.script(script, "--faults", "expire", "--path", "/b*", "--import", "fixture", "--jobs", "8", "--json")
        self.assertEqual(json.loads(done.stdout)["passed"], 60)

    def test_junit_replaces_only_a_report(self):
        for name, text, status in ("gradlew", "#!/bin/sh\n", 2), ("pom.xml", "<project/>", 2), ("old.xml", "<testsuites/>", 1):
            (self.home / name).write_text(text)
            self.ensemble("run", "--faults", "each", "--junit", name, "true", status=status)
            self.assertEqual((self.home / name).read_text() == text, status == 2)

    def test_a_hang_is_a_failure(self):
        self.assertIn("did not end within 1 s", self.script("sleep 600", "--faults", "each", "--timeout", "1", status=1).stdout)

    @unittest.skipUnless(sys.platform == "linux", "Other systems cannot follow a process that leaves its group.")
    def test_no_process_outlives_the_search(self):
        pid = self.home / "pid"
        script = "viv shell create -s /a || { (setsid sh -c 'echo $$ > pid; exec sleep 600' &); sleep 600; }"
        for number in signal.SIGINT, signal.SIGKILL:
            pid.write_text("")
            process = self.start("ensemble", "run", "--faults", "lose-reply", "--json", "sh", "-c", script)
            self.wait_for(pid.read_text)
            process.send_signal(number)
            self.assertEqual(process.wait(60), -number)
            self.wait_for(lambda: not os.path.exists("/proc/" + pid.read_text().strip()))
            if number == signal.SIGINT:
                report = json.load(process.stdout)
                self.assertEqual((report["interrupted"], report["failed"], report["notRun"]), (True, 0, 1))


if __name__ == "__main__":
    unittest.main()
