"""viv shell beside Apache's own shell: the same lines to both, on one ensemble, and what they print is compared."""
import base64
import hashlib
import json
import re
import signal
import socket
import subprocess
import unittest

import peers

SYNC = "Sync is OK"
# What differs from run to run, or is the tool's own.
STAT = re.compile(r"^(cZxid|ctime|mZxid|mtime|pZxid|ephemeralOwner) = .*$", re.M)
EVENT = re.compile(r"^(WATCHER::|WatchedEvent .*)\n", re.M)

SAME = [
    "create ROOT hello", "create ROOT again", "create ROOT/a", "create ROOT/none/x", "create -e ROOT/e mine",
    "create -s ROOT/s- x", "create -c ROOT/c", "create -t 60000 ROOT/t x", "create -s -t 60000 ROOT/ts- x",
    "create -c -e ROOT/bad", "create -t 5 -e ROOT/bad", "create -s -e ROOT/se-", "create ROOT/acl x world:anyone:r",
    "create ROOT/two 'two words'", 'create ROOT/three "three more words"', "get ROOT", "get -s ROOT", "get ROOT/a",
    "get ROOT/none", "ls ROOT", "ls -s ROOT", "ls -sR ROOT", "ls -R ROOT", "ls ROOT/none", "stat ROOT",
    "stat ROOT/none", "set ROOT world", "set -s ROOT more", "set -v 1 ROOT late", "set ROOT/none x", "getAcl ROOT",
    "getAcl -s ROOT/acl", "getAcl ROOT/none", "setAcl ROOT/a world:anyone:crwa",
    "setAcl -s -v 1 ROOT/a world:anyone:cdrwa", "setAcl -v 7 ROOT/a world:anyone:ra",
    "setAcl -R ROOT/a world:anyone:cdrwa", "getEphemerals ROOT/e", "getEphemerals ROOT/x",
    "getAllChildrenNumber ROOT", "getAllChildrenNumber ROOT/none", "whoami", "addauth digest ann:secret", "whoami",
    "create ROOT/mine x auth::cdrwa", "getAcl ROOT/mine", "addWatch -m PERSISTENT ROOT/a", "addWatch ROOT/c",
    "removewatches ROOT/c", "removewatches ROOT/none", "removewatches -d ROOT/none", "delete ROOT",
    "delete ROOT/none", "delete -v 9 ROOT/a", "delete -v 0 ROOT/a", "setquota -n 5 ROOT", "setquota -b 1000 ROOT",
    "setquota -N 50 ROOT", "setquota -B 5000 ROOT", "setquota -n 5 ROOT/c", "setquota -n 5 ROOT/none",
    "delquota -b ROOT", "delquota ROOT", "delquota ROOT", "listquota ROOT", "config -s", "reconfig -remove 9",
    "printwatches off", "printwatches", "printwatches on", "printwatches", "deleteall ROOT/none",
    "deleteall ROOT/s-0000000002 -b 10", "get ROOT/mine",
]
# Both print the command's usage.
USAGE = ["ls", "get", "create", "set ROOT", "delete", "deleteall", "setAcl ROOT", "stat", "sync", "getAcl",
         "getAllChildrenNumber", "listquota", "delquota", "addWatch", "removewatches", "reconfig"]
# The shell of 3.8.0 has fewer options.
OLDER = {"get": "get [-s] [-w] path", "set ROOT": "set [-s] [-v version] path data"}


def normal(text):
    text = re.sub(r"(?m)^Line \d+: ", "", text)  # Only our shell prints the number of an invalid line.
    text = STAT.sub(r"\1", EVENT.sub("", text))
    return re.sub(r"\n\n+", "\n", text).strip()


class Shell(peers.EnsembleTest):
    def setUp(self):
        self.root = "/" + self.id().rsplit(".", 1)[1]

    def zkcli(self):
        return [*peers.JAVA, "-Xmx128m", "-cp", peers.JAVA_CLASSPATH, "-Djline.terminal=jline.UnsupportedTerminal",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "org.apache.zookeeper.ZooKeeperMain", "-server",
                self.ensemble.servers[0].address, "-waitforconnection"]

    def viv(self, *words):
        return [peers.VIV, "shell", "--keep-going", "-server", self.ensemble.servers[0].address, *words]

    def answers(self, program, lines):
        """What it prints for each of the lines."""
        text = "".join(f"{line}\nsync /\n" for line in ["sync /", *lines]) + "quit\n"
        out = subprocess.run(program, input=text, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                             timeout=120).stdout
        parts = out.split(SYNC)
        self.assertEqual(len(parts), len(lines) + 3, out)
        return parts[2:-1]

    def both(self, lines):
        """(line, Apache's answer, ours) for each; each shell has a znode of its own for ROOT."""
        theirs, ours = self.root + "-theirs", self.root + "-ours-"  # of one length
        apaches = self.answers(self.zkcli(), [line.replace("ROOT", theirs) for line in lines])
        viv = self.answers(self.viv(), [line.replace("ROOT", ours) for line in lines])
        return [(line, normal(one.replace(theirs, "ROOT")), normal(two.replace(ours, "ROOT")))
                for line, one, two in zip(lines, apaches, viv)]

    def test_the_answers_are_the_same(self):
        for line, theirs, ours in self.both(SAME):
            with self.subTest(line):
                self.assertEqual(ours, theirs)

    def test_a_frozen_server_does_not_hide_one_that_responds(self):
        with socket.create_server(("127.0.0.1", 0)) as frozen:
            servers = f"127.0.0.1:{frozen.getsockname()[1]},{self.ensemble.servers[0].address}"
            # Each shell chooses its first server at random.
            shells = [subprocess.Popen([peers.VIV, "shell", "-server", servers, "ls", "/"], stdout=subprocess.DEVNULL)
                      for _ in range(12)]
            self.assertEqual([shell.wait(60) for shell in shells], [0] * len(shells))

    def test_usage_is_the_same(self):
        for line, theirs, ours in self.both(USAGE):
            with self.subTest(line):
                self.assertTrue(theirs)
                # Our shell adds the cause and its own options.
                ours = re.sub(r" \[--(no-check|yes|erase-indexes|keep-acls\|--replace-acls|decode)\]", "", ours)
                ours = re.sub(r"^An argument is missing\.\n| \[-p\]|\|-file file| \[-file file \[-f\]\]| \[-b\](?= path \[data)", "", ours)
                if peers.APACHE <= (3, 8, 0):
                    ours = OLDER.get(line, ours)
                # Behind it stand a comment, or since 3.9 what each option does: `help` of ours says that.
                self.assertEqual(ours, re.split(" #|\n", theirs)[0])

    def test_what_is_not_understood_is_said_by_both(self):
        for line, theirs, ours in self.both(["ls -x ROOT", "frobnicate", "create -t soon ROOT/x", "deleteall ROOT -b x",
                                             "setquota -n x ROOT", "setquota ROOT"]):
            with self.subTest(line):
                sentence = re.search(r"Unrecognized option: -x|Command not found|-t argument must be a long value"
                                     r"|-b argument must be an int value|NumberFormatException"
                                     r"|Missing required option: \[-n num soft quota.*\]", theirs)
                self.assertTrue(sentence, theirs)
                if sentence.group() != "NumberFormatException":  # the Java class of it is not ours to print
                    self.assertIn(sentence.group(), ours)

    def test_each_reads_the_quota_that_the_other_wrote(self):
        self.answers(self.viv(), [f"create {self.root}", f"setquota -n 5 -B 700 {self.root}"])
        limits = "Output quota for ROOT count=5,bytes=-1=;byteHardLimit=700;countHardLimit=-1"
        theirs = self.answers(self.zkcli(), [f"listquota {self.root}", f"setquota -N 9 {self.root}"])[0]
        self.assertIn(limits, theirs.replace(self.root, "ROOT"))
        ours = self.answers(self.viv(), [f"listquota {self.root}"])[0]
        self.assertIn(limits.replace("countHardLimit=-1", "countHardLimit=9"), ours.replace(self.root, "ROOT"))

    def test_deprecated_forms_run_in_both(self):
        for line, theirs, ours in self.both(["create ROOT x", "get ROOT watch", "ls ROOT true", "stat ROOT 1", "delete ROOT 0"])[1:]:
            with self.subTest(line):
                notice = re.compile(r"'\w+ path \[\w+\]' has been deprecated.*")
                self.assertRegex(ours, notice)
                self.assertEqual(notice.sub("", ours).strip(), notice.sub("", theirs).strip())

    def test_persistent_watches_tell_of_every_change(self):
        lines = [f"create {self.root}", f"addWatch {self.root}", f"create {self.root}/a", f"set {self.root}/a x",
                 f"delete {self.root}/a", f"removewatches {self.root}", f"set {self.root} quiet"]
        out = subprocess.run(self.viv(), input="\n".join(lines + ["sync /", ""]), text=True, capture_output=True,
                             timeout=60).stdout
        events = re.findall(r"type:(\w+) path:(\S+)", out)
        self.assertEqual(events, [("NodeCreated", self.root + "/a"), ("NodeDataChanged", self.root + "/a"),
                                  ("NodeDeleted", self.root + "/a"), ("PersistentWatchRemoved", self.root)])


class OnApache(unittest.TestCase):
    """The commands that zkCli does not have, on one Apache server that lacks a quorum until the second member starts."""

    def shell(self, *words, text=None, status=0):
        ran = subprocess.run([peers.VIV, "shell", "-server", self.ensemble.connect_string(), *words], input=text, text=True,
                             capture_output=True, timeout=60, cwd=self.ensemble.folder)
        self.assertEqual(ran.returncode, status, ran.stdout + ran.stderr)
        return ran.stdout

    def test_a_terminated_import_stops_as_an_interrupted_one_does(self):
        with peers.Ensemble(["vivarium"]) as self.ensemble:
            self.ensemble.start()
            for number in signal.SIGTERM, signal.SIGHUP:
                file = self.ensemble.folder / "queue.txt"
                file.write_text(f"vivarium-branch 3\n/{number.name}\n  counter 9000000\n")
                with subprocess.Popen([peers.VIV, "shell", "-server", self.ensemble.connect_string(), "import", file], text=True,
                                      stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                      preexec_fn=lambda: signal.signal(number, signal.SIG_DFL)) as running:
                    peers.wait_for("the import to begin", lambda: number.name in self.shell("ls", "/"))
                    running.send_signal(number)
                    printed = running.communicate(timeout=60)[0]
                self.assertEqual((running.returncode, "Created: " in printed), (130, True), printed)

    def test_server_and_subtree_commands(self):
        with peers.Ensemble(["apache", "apache"]) as self.ensemble:
            first, second = self.ensemble.servers
            first.start()
            peers.wait_for("the first server", lambda: peers.word(first.client_port, "ruok") == "imok")
            with self.subTest("without a quorum"):
                self.assertIn(f"{first.address}: imok", self.shell("ruok", status=1))
                self.assertIn("not currently serving", self.shell("srvr", first.address))
            second.start()
            self.ensemble.wait_serving()
            with self.subTest("side by side"):
                self.assertRegex(self.shell("srvr"), r"(?m)^Mode +(follower +leader|leader +follower)$")
                members = json.loads(self.shell("mntr", "2", "--json"))["members"]
                self.assertEqual([(each["address"], each["values"]["zk_server_state"]) for each in members],
                                 [(second.address, second.mode())])
            with self.subTest("subtrees"):
                self.check_subtree_commands()
            with self.subTest("restrictive ACLs and sequence counters"):
                self.check_restrictive_acls_and_counters()

    def check_subtree_commands(self):
        out = self.shell(text="create /app top\ncreate /app/a hello world:anyone:cdra\ncreate -e /app/lock\n"
                              "find /app -ephemeral\nexport /app app.txt\ncp -r /app /copy\n")
        self.assertIn("\n/app/lock\n", out)
        self.assertEqual(self.shell("find", "/copy"), "/copy\n/copy/a\n")
        self.assertIn("cdra", self.shell("getAcl", "/copy/a"))
        self.assertRegex(self.shell("du", "-s", "/copy"), r" 8 +2 +0  /copy\n")
        self.shell("diff", "/app", "/copy")
        self.shell("set", "/copy", "pot")
        self.assertIn("Different value: /copy\n", self.shell("diff", "/copy", "-", text=self.shell("export", "/app"), status=1))
        self.shell("import", "app.txt", "/copy", status=1)
        self.assertIn("Overwrote /copy\n", self.shell("import", "-f", "app.txt", "/copy"))
        self.shell("diff", "/copy", "app.txt")

    def check_restrictive_acls_and_counters(self):
        export = ("vivarium-branch 1\n/shop\n  acl world:anyone:r\n/shop/queue\n  acl world:anyone:cr\n"
                  "/shop/queue/job-0000001200\n/shop/vault\n  acl digest:ann:%s:cdrwa\n  | secret\n/shop/vault/key\n"
                  % base64.b64encode(hashlib.sha1(b"ann:pw").digest()).decode())
        self.assertIn("Created: 5,", self.shell("import", "--replace-acls", "-", text=export, status=5))
        self.assertIn("job-0000001201", self.shell(text="create -s /shop/queue/job-\n"))
        out = self.shell(text="addauth digest ann:pw\ncp -r --replace-acls /shop /second\ndiff /shop /second\nget /second/vault\n")
        self.assertIn("Differences: 0.", out)
        self.assertIn("secret", out)
        self.assertEqual(self.shell("getAcl", "/second"), "'world,'anyone\n: r\n")
        self.assertIn("Would fail to write /shop/new: its parent's ACL denies this\n",
                      self.shell("cp", "-n", "--replace-acls", "/shop/queue", "/shop/new", status=1))


if __name__ == "__main__":
    unittest.main(verbosity=2)
