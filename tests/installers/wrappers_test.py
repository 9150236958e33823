"""Tests zkServer.sh and zkCli.sh in a copy of their directory. The environment variable VIV names the program."""
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/interop"))
from peers import VIV, free_ports, wait_for  # noqa: E402

JAAS = "%s { org.apache.zookeeper.server.auth.DigestLoginModule required %s; };\n"


class Wrappers(unittest.TestCase):
    def setUp(self):
        temporary = tempfile.TemporaryDirectory()
        self.addCleanup(temporary.cleanup)
        self.folder = pathlib.Path(temporary.name).resolve()
        self.home = shutil.copytree(ROOT / "installers/zookeeper", self.folder / "zoo keeper")
        self.environment = {"PATH": f"{os.path.dirname(VIV)}:{os.environ['PATH']}", "HOME": str(self.folder), "USER": "ann"}
        self.port, self.other_port = free_ports(2)
        self.configure()

    def configure(self, *lines, file="conf/zoo.cfg"):
        sample = (self.home / "conf/zoo_sample.cfg").read_text()
        text = sample.replace("=/tmp/zookeeper", f"={self.folder}/data").replace("=2181", f"={self.port}")
        (self.home / file).parent.mkdir(exist_ok=True)
        (self.home / file).write_text(text + "\n".join(["clientPortAddress=127.0.0.1", "preAllocSize=64", *lines, ""]))

    def script(self, name, *arguments, stdin="", **variables):
        return subprocess.run([self.home / "bin" / name, *arguments], input=stdin, capture_output=True, text=True,
                              cwd=self.folder, env=self.environment | variables, timeout=120)

    def server(self, *arguments, **variables):
        """Runs zkServer.sh, and returns its exit status and standard output."""
        if "start" in arguments:
            self.addCleanup(self.script, "zkServer.sh", *("stop" if word == "start" else word for word in arguments), **variables)
        self.last = self.script("zkServer.sh", *arguments, **variables)
        return self.last.returncode, self.last.stdout

    def start(self, *arguments, **variables):
        self.assertEqual(self.server(*arguments or ["start"], **variables), (0, "Starting zookeeper ... STARTED\n"), self.last.stderr)

    def client(self, *command, **more):
        return self.script("zkCli.sh", "-server", f"127.0.0.1:{self.port}", *command, **more)

    def test_a_tutorial_gets_apaches_output_and_exit_statuses(self):
        self.start()
        self.assertIn("/conf/zoo.cfg\n", self.last.stderr)
        process = int((self.folder / "data/zookeeper_server.pid").read_text())
        self.assertEqual(self.server("start"), (1, f"Starting zookeeper ... already running as process {process}.\n"))
        found = f"Client port found: {self.port}. Client address: 127.0.0.1. Client SSL: false.\n"
        self.assertEqual(self.server("status"), (0, found + "Mode: standalone\n"))
        self.assertEqual(self.client("create", "/greeting", "hello world").returncode, 0)
        self.assertEqual(self.client("get", "/missing").returncode, 1)

        self.assertEqual(self.server("restart"), (0, "Stopping zookeeper ... STOPPED\nStarting zookeeper ... STARTED\n"))
        self.assertIn("hello world", self.client(stdin="get /greeting\nquit\n").stdout)
        self.assertIn("binding to port", next(self.home.glob("logs/zookeeper-ann-server-*.out")).read_text())

        self.assertEqual(self.server("stop"), (0, "Stopping zookeeper ... STOPPED\n"))
        self.assertEqual(self.server("status"), (1, found + "Error contacting service. It is probably not running.\n"))
        missing = f"no zookeeper to stop (could not find file {self.folder}/data/zookeeper_server.pid)"
        self.assertEqual(self.server("stop"), (0, f"Stopping zookeeper ... {missing}\n"))

    def test_a_script_continues_only_after_apaches_znode_commands(self):
        self.start()
        ran = self.client(stdin="get /missing\ncreate /first\nexport /first missing/first.txt\ndelete /first\n")
        self.assertIn("stopped at line 3", ran.stderr)
        self.assertEqual(self.client("stat", "/first").returncode, 0)

    def test_an_invalid_command_line_fails(self):
        for arguments in ["stpo"], ["--config", "", "status"]:
            self.assertEqual(self.server(*arguments), (2, ""))

    def test_the_foreground_server_logs_the_readiness_lines_and_receives_signals(self):
        self.configure("admin.enableServer=true", f"admin.serverPort={self.other_port}")
        log = self.folder / "output"
        with log.open("w") as output:
            server = subprocess.Popen([self.home / "bin/zkServer.sh", "start-foreground"], stdout=output, env=self.environment,
                                      stderr=subprocess.DEVNULL)
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        wait_for("the last readiness line", lambda: "PrepRequestProcessor (sid:0) started" in log.read_text())
        self.assertIn(f"Started AdminServer on address 127.0.0.1, port {self.other_port} and command URL /commands", log.read_text())
        self.assertIn(f"binding to port /127.0.0.1:{self.port}", log.read_text())

        with socket.create_connection(("127.0.0.1", self.port)) as connection:
            connection.sendall(b"srvr")
            with connection.makefile() as response:
                version = response.readline().split()[2].rstrip(",")
        self.assertEqual(self.server("version"), (0, f"Apache ZooKeeper, version {version}\n"))
        server.terminate()
        self.assertEqual(server.wait(120), 0)

    def test_a_member_without_a_quorum_does_not_appear_to_be_ready(self):
        members = [f"server.{sid}=127.0.0.1:{':'.join(map(str, free_ports(2)))}" for sid in (1, 2, 3)]
        self.configure(*members, "admin.enableServer=true", f"admin.serverPort={self.other_port}")
        (self.folder / "data").mkdir()
        (self.folder / "data/myid").write_text("1\n")
        with socket.create_server(("127.0.0.1", self.other_port)):  # The AdminServer cannot open its port.
            self.start(ZOO_LOG_DIR="elsewhere", ZOO_LOG_FILE="server.log")
        self.assertEqual(self.server("status")[0], 1)
        self.assertNotIn("Mode", self.last.stdout + self.last.stderr)
        self.assertIn("No leader yet", self.last.stderr)
        log = (self.folder / "elsewhere/server.log").read_text()
        self.assertIn("binding to port", log)
        self.assertNotIn("PrepRequestProcessor", log)
        self.assertNotIn("Started AdminServer", log)

    def test_the_configuration_is_found_as_apache_finds_it(self):
        other = self.home / "other"
        for arguments, variables, file in ((["print-cmd"], {"ZOOCFGDIR": other}, other / "zoo.cfg"),
                                           (["print-cmd"], {"ZOOCFGDIR": other, "ZOOCFG": "a.cfg"}, other / "a.cfg"),
                                           (["--config", other, "print-cmd", "b.cfg"], {"ZOOCFGDIR": "/"}, other / "b.cfg"),
                                           (["print-cmd", "./c.cfg"], {}, "./c.cfg")):
            self.server(*arguments, **variables)
            self.assertEqual(self.last.stderr, f"Using config: {file}\n")

    def test_the_process_id_is_written_to_zoopidfile(self):
        self.start(ZOOPIDFILE="run/zk.pid")
        os.kill(int((self.folder / "run/zk.pid").read_text()), 0)
        self.assertFalse((self.folder / "data/zookeeper_server.pid").exists())
        self.assertEqual(self.server("stop", ZOOPIDFILE="run/zk.pid"), (0, "Stopping zookeeper ... STOPPED\n"))
        self.assertFalse((self.folder / "run/zk.pid").exists())
        self.assertEqual(self.server("start", ZOOPIDFILE="run")[0], 1)
        self.assertIn("Cannot write the process ID", self.last.stderr)

    def test_an_invalid_configuration_neither_starts_nor_stops_a_server(self):
        self.configure("secureclientport=2281")
        self.assertEqual(self.server("start"), (1, "Starting zookeeper ... FAILED TO START\n"))
        self.assertIn("secureclientport", self.last.stderr)
        self.configure()
        self.start()
        self.configure("secureclientport=2281")
        self.assertEqual(self.server("restart"), (1, "FAILED TO RESTART\n"))
        self.assertEqual(self.server("status")[0], 0)

    def test_status_and_stop_work_after_a_typo_and_without_the_file(self):
        self.configure("4lw.commands.whitelist=ruok,mntr")
        self.start()
        self.configure("tickTime=2OOO")
        status, output = self.server("status")
        self.assertEqual((status, output.splitlines()[1:]), (0, ["Mode: standalone"]))
        self.assertEqual(self.server("stop"), (0, "Stopping zookeeper ... STOPPED\n"))
        self.assertIn("tickTime=2OOO", self.last.stderr)
        self.configure()
        self.start()
        (self.home / "conf/zoo.cfg").unlink()
        self.assertEqual(self.server("stop"), (0, "Stopping zookeeper ... STOPPED\n"))
        missing = f"no zookeeper to stop (could not find file {self.home}/conf/ process .cfg)"
        self.assertEqual(self.server("stop", f"{self.home}/conf/ process .cfg"), (0, f"Stopping zookeeper ... {missing}\n"))
        self.assertIn("no zookeeper to stop", self.server("stop")[1])

    def test_the_environment_files_enable_authentication(self):
        conf = self.home / "conf"
        (self.folder / "server.jaas").write_text(JAAS % ("Server", 'user_ann="secret"'))
        (self.folder / "client.jaas").write_text(JAAS % ("Client", 'username="ann" password="secret"'))
        self.configure("authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
        server_flags = 'SERVER_JVMFLAGS="-Djava.security.auth.login.config=$HOME/server.jaas -Dzookeeper.sessionRequireClientSASLAuth=true"'
        (conf / "java.env").write_text(server_flags[:-1])
        self.assertEqual(self.server("start"), (1, ""))
        self.assertIn("java.env", self.last.stderr)

        (conf / "java.env").write_text(server_flags)
        self.start()
        self.assertEqual(self.client("ls", "/").returncode, 1)
        (conf / "zookeeper-env.sh").write_text("CLIENT_JVMFLAGS=-Djava.security.auth.login.config=$HOME/client.jaas")
        self.assertEqual(self.client("ls", "/").stdout, "[zookeeper]\n")

    def test_start_prints_the_warnings(self):
        self.configure("maxClientConnections=5")
        self.start()
        self.assertIn("unknown key maxClientConnections", self.last.stderr)
        self.assertEqual(self.server("restart")[0], 0)
        self.assertEqual(self.last.stderr.count("unknown key"), 1)

    def test_stop_works_whatever_is_wrong_with_an_environment_file(self):
        file = self.home / "conf/java.env"
        location = "BASE=$HOME\nexport ZOOPIDFILE=$BASE/elsewhere.pid\n"
        for text, encoding in [('JVMFLAGS="-Xmx1g\n' + location, "utf-8"), (location, "utf-16"), ("exit 1\n" + location, "utf-8"),
                               ("set -u\nA=$UNSET\n" + location, "utf-8"), (location + "set -eu\n", "utf-8")]:
            with self.subTest(text=text, encoding=encoding):
                file.write_text(location)
                self.start()
                file.write_text(text, encoding=encoding)
                self.assertEqual(self.server("stop"), (0, "Stopping zookeeper ... STOPPED\n"), self.last.stderr)

    def test_environment_files_from_other_systems(self):
        self.configure()
        file = self.home / "conf/zookeeper-env.sh"
        shutil.copy(self.home / "conf/zoo.cfg", self.home / "conf/other.cfg")
        text = "# A comment\nif true; then\nZOOCFG=other.cfg\nfi\n"
        for line_end, encoding in ("\r\n", "utf-8"), ("\r", "utf-8"), ("\n", "utf-8-sig"):
            file.write_bytes(text.replace("\n", line_end).encode(encoding))
            self.assertIn('other.cfg"', self.server("print-cmd")[1])
            self.assertNotIn("not found", self.last.stderr)
        file.write_bytes(text.encode("utf-16"))
        self.assertEqual(self.server("print-cmd"), (1, ""))
        self.assertIn("Save the file as UTF-8", self.last.stderr)

    def test_installed_scripts_use_the_program_of_their_installation(self):
        prefix = self.folder / "prefix"
        self.home = shutil.copytree(self.home, prefix / "share/vivarium/zookeeper")
        (prefix / "bin").mkdir()
        (prefix / "bin/viv").symlink_to(VIV)
        self.assertIn(f'"{prefix}/bin/viv" server run', self.server("print-cmd")[1])


if __name__ == "__main__":
    unittest.main()
