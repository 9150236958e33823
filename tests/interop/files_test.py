"""Every file that viv reads works as common editors save it, and an oversized one is refused quickly."""
import codecs
import gzip
import os
import pathlib
import re
import resource
import socket
import subprocess
import sys
import tempfile
import time
import unittest

from certificates import Authority

VIV = os.path.abspath(os.environ.get("VIV", "build/release/bin/viv"))
LESSON = pathlib.Path(__file__).parents[2] / "resources/lessons/06-five-one-after-another.yaml"
MEMORY_LIMIT = 1 << 30
SANITIZED = bool(re.search(rb"__[at]san_init", pathlib.Path(VIV).read_bytes()))  # Sanitizers reserve terabytes.
EDITORS = {
    "plain": lambda text: text.encode(),
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "cr": lambda text: text.replace("\n", "\r").encode(),
    "no-final-newline": lambda text: text.rstrip("\n").encode(),
    "notepad-bom": lambda text: codecs.BOM_UTF8 + text.replace("\n", "\r\n").encode(),
    "powershell-utf16le": lambda text: codecs.BOM_UTF16_LE + text.replace("\n", "\r\n").encode("utf-16-le"),
    "notepad-utf16be": lambda text: codecs.BOM_UTF16_BE + text.replace("\n", "\r\n").encode("utf-16-be"),
}


def free_ports(count):
    probes = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [probe.getsockname()[1] for probe in probes]
    for probe in probes:
        probe.close()
    return ports


def limit_memory():
    if sys.platform == "linux" and not SANITIZED:
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY_LIMIT, MEMORY_LIMIT))


class Files(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="vivarium-files-")
        cls.addClassCleanup(folder.cleanup)
        cls.folder = pathlib.Path(folder.name)
        cls.environment = {"PATH": os.environ["PATH"], "HOME": folder.name, "MALLOC_ARENA_MAX": "1"}
        cls.authority = Authority(cls.folder / "authority")
        cls.certificate = cls.authority.issue("own")
        cls.port, cls.secure_port = free_ports(2)
        config = cls.folder / "server.cfg"
        config.write_text(f"dataDir={cls.folder}/data\nclientPort={cls.port}\nclientPortAddress=127.0.0.1\n"
                          f"secureClientPort={cls.secure_port}\nsecureClientPortAddress=127.0.0.1\n"
                          f"ssl.keyStore.location={cls.certificate}\nadmin.enableServer=false\nforceSync=no\n"
                          f"ssl.trustStore.location={cls.authority.certificate}\n")
        server = subprocess.Popen([VIV, "server", "run", config], env=cls.environment, stdout=subprocess.DEVNULL)
        cls.addClassCleanup(server.wait)
        cls.addClassCleanup(server.terminate)
        deadline = time.monotonic() + 60
        while cls.viv(*cls.shell(), "ls", "/").returncode != 0:
            if server.poll() is not None or time.monotonic() > deadline:
                raise AssertionError("the server did not start")

    @classmethod
    def viv(cls, *words, stdin=os.devnull, before=None):
        with open(stdin, "rb") as source:
            return subprocess.run([VIV, *map(str, words)], stdin=source, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                  env=cls.environment, preexec_fn=before, timeout=60, encoding="utf-8", errors="replace")

    @classmethod
    def shell(cls, secure=False):
        return ["shell", "-server", f"127.0.0.1:{cls.secure_port if secure else cls.port}"]

    def write(self, name, text, save=str.encode):
        path = self.folder / name
        path.parent.mkdir(exist_ok=True)
        path.unlink(missing_ok=True)
        path.write_bytes(save(text))
        return path

    def expect(self, text, *words, **options):
        done = self.viv(*words, **options)
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertIn(text, done.stdout)
        return done.stdout

    def ensemble_config(self, save=str.encode):
        members = "".join(f"server.{sid}=127.0.0.1:{28880 + sid}:{38880 + sid};{21810 + sid}\n" for sid in (1, 2, 3))
        dynamic = self.write("zoo.cfg.dynamic", members, save)
        self.write("节点/myid", "2\n", save)
        return self.write("zoo.cfg", f"# 配置\ndataDir={self.folder}/节点\ninitLimit=7\nsyncLimit=5\n"
                                     f"dynamicConfigFile={dynamic}\n", save)

    def test_server_files(self):
        expected = self.expect("节点", "server", "check", self.ensemble_config())
        for editor, save in EDITORS.items():
            with self.subTest(editor):
                self.assertEqual(self.expect("21812", "server", "check", self.ensemble_config(save)), expected)

    def test_lessons(self):
        for editor, save in EDITORS.items():
            with self.subTest(editor):
                self.expect("", "lesson", "check", self.write("lesson.yaml", LESSON.read_text("utf-8"), save))

    def test_scripts(self):
        for editor, save in EDITORS.items():
            with self.subTest(editor):
                script = f"create /{editor} 上不\n# A comment\n\nget /{editor}\nexit\nunknown\n"
                printed = self.expect("", *self.shell(), stdin=self.write("script", script, save))
                self.assertEqual(printed, f"Created /{editor}\n上不\n")

    def test_identity_files(self):
        self.expect("Created", *self.shell(), "--auth", "digest:jo:密码", "create", "/private", "secret", "auth::cdrwa")
        for editor, save in EDITORS.items():
            with self.subTest(editor):
                identities = self.write("identities", "digest:jo:密码\ndigest:ann:other\n", save)
                self.assertEqual(self.expect("", *self.shell(), "--auth-file", identities, "get", "/private"), "secret\n")
        self.expect("contains no credentials", *self.shell(), "--auth-file", self.write("identities", ""), "ls", "/")
        spaced = self.write("identities", "digest:jo:密码 \n")
        self.assertIn("ends with a space", self.viv(*self.shell(), "--auth-file", spaced, "get", "/private").stdout)

    def test_tls_files(self):
        encrypted = subprocess.run(["openssl", "pkey", "-in", self.certificate, "-aes128", "-passout", "pass:sesame"],
                                   capture_output=True, text=True, check=True).stdout
        encrypted += self.certificate.with_suffix(".crt").read_text()
        for editor in ("plain", "crlf", "no-final-newline"):
            with self.subTest(editor):
                save = EDITORS[editor]
                trust = self.write("trust.pem", self.authority.certificate.read_text(), save)
                own = self.write("own.pem", self.certificate.read_text().replace("\n", "\n    "), save)
                self.expect("zookeeper", *self.shell(secure=True), "--trust", trust, "--cert", own, "ls", "/")
                properties = self.write("client.properties", (
                    f"zookeeper.client.secure=true\nzookeeper.ssl.trustStore.location={trust}\n"
                    f"zookeeper.ssl.keyStore.location={self.write('encrypted.pem', encrypted, save)}\n"
                    f"zookeeper.ssl.keyStore.passwordPath={self.write('password', 'sesame' + chr(10), save)}\n"), save)
                self.expect("zookeeper", *self.shell(secure=True), "-client-configuration", properties, "ls", "/")

    def readers(self, file):
        """Yields (name, arguments, standard input) for every way of giving the file to viv."""
        yield "zoo.cfg", ["server", "check", file], os.devnull
        for name in ("节点/myid", "zoo.cfg.dynamic"):
            config = self.ensemble_config()
            (self.folder / name).unlink()
            (self.folder / name).symlink_to(file)
            yield name, ["server", "check", config], os.devnull
        yield "lesson", ["lesson", "check", file], os.devnull
        yield "script", self.shell(), file
        yield "reconfig", [*self.shell(), "reconfig", "-file", file], os.devnull
        for option in ("--auth-file", "-client-configuration", "--trust", "--cert"):
            yield option, [*self.shell(secure=True), option, file, "ls", "/"], os.devnull

    def expect_refusals(self, file, pattern):
        for name, words, stdin in self.readers(file):
            with self.subTest(name):
                done = self.viv(*words, stdin=stdin, before=limit_memory)
                self.assertIn(done.returncode, (3,) if name in ("--trust", "--cert") else (1, 2), done.stdout[:500])
                self.assertRegex(done.stdout, pattern)
                self.assertLess(len(done.stdout), 1000)

    def test_a_3_gb_file_is_refused(self):
        huge = self.write("huge", "")
        os.truncate(huge, 3 << 30)
        self.expect_refusals(huge, r"is larger than the limit of \d+ [KM]iB|The input is not text")

    def test_other_encodings_are_refused_with_the_cause(self):
        for encoding in ("utf-16-le", "utf-32"):
            with self.subTest(encoding):
                file = self.write("other", "1\n", lambda text: text.encode(encoding))
                self.expect_refusals(file, r"save it as UTF-8|^--(trust|cert)\b.*not in PEM, PKCS12 or JKS format")

    def test_a_gzip_bomb_is_refused(self):
        bomb = self.write("bomb.gz", "", lambda _: gzip.compress(bytes(16 << 20)) * 192)  # It expands to 3 GiB.
        self.expect_refusals(bomb, r"is larger than the limit|is not (a )?text|zero byte|only this server's id"
                                   r"|^--(trust|cert)\b.*not in PEM, PKCS12 or JKS format")


if __name__ == "__main__":
    unittest.main(verbosity=2)
