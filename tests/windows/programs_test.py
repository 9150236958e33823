"""Tests viv on Windows: paths with drive letters, backslashes, spaces and non-ASCII characters; Ctrl-C; background servers and
services; and the system's proxy settings and certificate authorities."""
import hashlib
import json
import os
import pty
import re
import select
import socket
import ssl
import struct
import termios
import threading
import time
import unittest

import certificates
import peers
import windows
from windows import VIV, name_of


class Terminal:
    """Runs viv in a pseudo-terminal."""

    def __init__(self, *arguments):
        self.process, self.end = pty.fork()
        if self.process == 0:
            os.execv(peers.VIV, [peers.VIV, *arguments])
        self.shown = b""

    def text(self):
        """Returns the output so far, without the cursor movements that Wine inserts between characters."""
        return re.sub(rb"\x1b\[[?0-9;]*[a-zA-Z]", b"", self.shown).decode(errors="replace")

    def read(self, seconds):
        """Reads pending output. Returns False if the program has exited."""
        if select.select([self.end], [], [], seconds)[0]:
            try:
                self.shown += os.read(self.end, 65536)
            except OSError:
                return False
        return True

    def wait_for(self, text, seconds=120):
        deadline = time.monotonic() + seconds
        while text not in self.text():
            left = deadline - time.monotonic()
            if left < 0 or not self.read(left):
                raise AssertionError(f"{text!r} was not shown, but: {self.text()}")

    def enter(self, line):
        peers.wait_for("Wine to read keys", lambda: not termios.tcgetattr(self.end)[3] & termios.ICANON)
        os.write(self.end, f"{line}\r".encode())

    def press_ctrl_c(self):
        """Sends Ctrl-C, waits for the program to exit, and returns its exit status."""
        os.write(self.end, b"\x03")
        while self.read(60):  # Drain the output, or the program would block on writing it.
            pass
        return os.waitstatus_to_exitcode(os.waitpid(self.process, 0)[1])


def act_as_proxy(listener, port, asked):
    """Acts as a SOCKS 5 proxy for one client, and forwards it to a local port regardless of the requested address."""
    with listener.accept()[0] as near, socket.create_connection(("127.0.0.1", port)) as far:
        near.recv(3)
        near.sendall(b"\5\0")
        asked.append(near.recv(300))
        near.sendall(b"\5\0\0\1" + bytes(6))
        while True:
            speaker = select.select([near, far], [], [])[0][0]
            if not (said := speaker.recv(65536)):
                return
            (far if speaker is near else near).sendall(said)


class Programs(windows.Test):
    def write_config(self, data_dir, more=""):
        port, = peers.free_ports(1)
        config = self.folder / "我的 zoo.cfg"
        config.write_text(f"dataDir={name_of(data_dir)}\nclientPort={port}\nadmin.enableServer=false\n{peers.WORDS}\n{more}",
                          newline="\r\n")
        return config, port

    def started(self, more=""):
        config, port = self.write_config(self.folder / "data", more)
        self.addCleanup(windows.run, VIV, "server", "stop", name_of(config))
        self.assertIn("STARTED", self.says(VIV, "server", "start", name_of(config)))
        return name_of(config), port

    def log(self):
        return (self.folder / "data/viv-server.log").read_text()

    def test_a_server_with_names_of_windows_ends_cleanly_with_ctrl_c(self):
        data = self.folder / "日志 é" / ("long" * 50) / ("longer" * 30)
        config, port = self.write_config(data)
        server = Terminal("server", "run", name_of(config))
        server.wait_for("is listening for clients on port")
        self.client(port).create("/数据", b"1")
        self.assertEqual(server.press_ctrl_c(), 0, server.text())
        self.assertIn("Interrupted; shutting down", server.text())
        self.assertIn("Stopped", server.text())
        self.assertTrue(list((data / "version-2").glob("log.*")), "the data is stored in dataDir")

    def test_a_local_ensemble_ends_cleanly_with_ctrl_c(self):
        lab = Terminal("ensemble", "up", "--servers", "3", "--client-port", "0", "--dir", name_of(self.folder / "lab"))
        lab.wait_for("Ctrl+C")
        self.assertEqual(lab.press_ctrl_c(), 0, lab.text())

    def test_a_second_server_on_a_directory_says_who_has_it(self):
        config, _ = self.write_config(self.folder / "data")
        server = Terminal("server", "run", name_of(config))
        server.wait_for("is listening for clients on port")
        self.assertIn("is in use by process", self.says(VIV, "server", "run", name_of(config), status=1))
        self.assertEqual(server.press_ctrl_c(), 0)

    def test_a_server_in_the_background_is_found_and_stopped_cleanly(self):
        config, port = self.started()
        self.assertIn("Mode: standalone", self.says(VIV, "server", "status", config))
        self.assertIn(str(port), self.says(VIV, "server", "list"))
        self.assertIn("already running", self.says(VIV, "server", "start", config, status=1))
        self.assertIn("STOPPED", self.says(VIV, "server", "stop", config))
        self.assertIn("Stopped", self.log())

    def test_a_server_that_cannot_start_says_why(self):
        config, _ = self.write_config(self.folder / "data", "db.autocreate=false\n")
        self.assertIn("db.autocreate", self.says(VIV, "server", "start", name_of(config), status=1))

    def test_a_lab_of_processes_goes_on_in_the_background(self):
        lab = ("--dir", name_of(self.folder / "lab"))
        self.addCleanup(windows.run, VIV, "ensemble", "down", *lab)
        told = json.loads(self.says(VIV, "ensemble", "up", "--detach", "--processes", "--client-port", "0", "--json", *lab))
        self.assertEqual(["FOLLOWING", "FOLLOWING", "LEADING"], sorted(server["state"] for server in told["servers"]))
        self.assertIn("Stopped", self.says(VIV, "ensemble", "down", *lab))

    def test_a_service_serves_stops_cleanly_and_goes(self):
        _, port = self.write_config(self.folder / "data")
        install = (VIV, "server", "install", "我的 zoo.cfg", "--name", "tried", "-Dzookeeper.maxClientCnxns=7")
        uninstall = (VIV, "server", "uninstall", "--name", "tried")
        shell = (VIV, "shell", "-server", f"127.0.0.1:{port}")
        self.addCleanup(windows.run, *uninstall)
        self.assertIn("STARTED as service vivarium-tried", self.says(*install, cwd=self.folder))
        self.assertIn("maxClientCnxns=7", peers.word(port, "conf"))
        self.assertIn("LocalService", self.says("reg", "query", r"HKLM\System\CurrentControlSet\Services\vivarium-tried"))
        self.assertIn("already", self.says(*install, cwd=self.folder, status=1))
        self.says(*shell, "create", "/kept")
        self.says(*uninstall)
        self.assertIn("Stopped", self.log())
        peers.wait_for("the service to be forgotten", lambda: "does not exist" in windows.run(*uninstall)[1], 60)
        self.says(*install, cwd=self.folder)
        self.assertIn("kept", self.says(*shell, "ls", "/"))

    def test_a_service_keeps_its_data_private_and_warns_of_a_readable_configuration(self):
        """Wine maps the rights of Everyone to the Unix mode bits for others."""
        data = self.folder / "data"
        config, _ = self.write_config(data)
        config.chmod(0o644)
        data.mkdir(mode=0o755, exist_ok=True)
        self.addCleanup(windows.run, VIV, "server", "uninstall", "--name", "private")
        self.assertIn("icacls", self.says(VIV, "server", "install", name_of(config), "--name", "private"))
        self.assertEqual(0, data.stat().st_mode & 0o007)

    def test_a_service_that_cannot_start_is_not_installed(self):
        config, _ = self.write_config(self.folder / "data", "db.autocreate=false\n")
        self.assertIn("viv-server.log", self.says(VIV, "server", "install", name_of(config), "--name", "bad", status=1))
        self.assertIn("db.autocreate", self.log())
        self.says(VIV, "server", "uninstall", "--name", "bad", status=1)

    def test_no_password_stands_in_the_command_of_a_service(self):
        config, _ = self.write_config(self.folder / "data")
        said = self.says(VIV, "server", "install", name_of(config), "-Dzookeeper.ssl.keyStore.password=sesame", status=1)
        self.assertIn("keyStore.password is a secret", said)
        self.assertNotIn("sesame", said)
        self.says(VIV, "server", "uninstall", status=1)

    def test_the_shell_reads_and_prints_values_as_they_are(self):
        _, port = self.started()
        zk = self.client(port)
        zk.create("/行", "一\n二\r\n三".encode())
        self.assertEqual("一\n二\r\n三\n", self.says(VIV, "shell", "-server", f"127.0.0.1:{port}", "get", "/行"))
        shell = Terminal("shell", "-server", f"127.0.0.1:{port}")
        shell.enter("create /键 值")
        shell.wait_for("Created")
        shell.press_ctrl_c()
        self.assertEqual("值".encode(), zk.get("/键")[0])

    def test_clients_go_through_the_proxy_of_the_registry(self):
        _, port = self.started()
        with socket.create_server(("127.0.0.1", 0)) as listener:
            asked = []
            threading.Thread(target=act_as_proxy, args=(listener, port, asked), daemon=True).start()
            key = windows.OF_USER + r"\Internet Settings"
            self.register(key, "ProxyServer", f"socks=127.0.0.1:{listener.getsockname()[1]}")
            self.register(key, "ProxyEnable", 1)
            self.assertIn("[zookeeper]", self.says(VIV, "shell", "-server", "zk.test:2181", "ls", "/"))
            self.assertEqual([b"\5\1\0\3\7zk.test\x08\x85"], asked)

    def test_the_authorities_of_the_system_are_trusted(self):
        authority = certificates.Authority(self.folder / "证书")
        secure, = peers.free_ports(1)
        self.started(f"secureClientPort={secure}\nssl.clientAuth=none\n"
                     f"ssl.keyStore.location={name_of(authority.issue('server'))}\n")
        listing = (VIV, "shell", "--tls", "-server", f"127.0.0.1:{secure}", "ls", "/")
        self.assertIn("certificate", self.says(*listing, status=3))
        certificate = ssl.PEM_cert_to_DER_cert(authority.certificate.read_text())
        thumbprint = hashlib.sha1(certificate).digest()
        blob = b"".join(struct.pack("<3I", kind, 1, len(part)) + part for kind, part in ((3, thumbprint), (32, certificate)))
        self.register(rf"HKCU\Software\Microsoft\SystemCertificates\Root\Certificates\{thumbprint.hex().upper()}", "Blob", blob)
        self.assertIn("[zookeeper]", self.says(*listing))


if __name__ == "__main__":
    unittest.main(verbosity=2)
