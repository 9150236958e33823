"""Checks the contents of the portable Linux archive: archive_test.py FOLDER, where FOLDER is from installers/release/archive."""
import os
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile
import unittest

from binaries import assert_release_build

FOLDER = pathlib.Path(sys.argv.pop())
# The libraries of glibc, which the archive takes from the system.
GIVEN = re.compile(r"(ld-linux[\w-]*|lib(c|m|dl|rt|pthread|resolv))\.so\.\d")


def newest(pattern):
    return max(FOLDER.glob(pattern), key=os.path.getmtime)  # Packages of older versions may be there too.


def unpack(folder):
    """Unpacks the archive into a directory whose name has a space and a non-ASCII character, and returns that directory."""
    with tarfile.open(newest("*-Linux.tar.gz")) as packed:
        packed.extractall(folder)
    return next(pathlib.Path(folder).iterdir()).rename(pathlib.Path(folder, "any pläce"))


def from_elsewhere(folder):
    """Returns the libraries that the programs, libraries and plugins in `folder` would load from outside it."""
    found = set()
    libraries = folder / "lib/vivarium"
    # The programs have an RPATH. The libraries inherit it at run time, which LD_LIBRARY_PATH imitates here.
    for files, place in (((folder / "bin").glob("viv*"), {}),
                         (libraries.rglob("*.so*"), {"LD_LIBRARY_PATH": str(libraries)})):
        listed = subprocess.run(["ldd", *files], env={**os.environ, **place}, stdout=subprocess.PIPE, text=True, check=True)
        for name, where in re.findall(r"^\s(\S+) => (.*?)(?: \(0x\w+\))?$", listed.stdout, re.M):
            if not GIVEN.fullmatch(name) and not where.startswith(str(folder)):
                found.add(name)
    return found


class Archive(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.unpacked = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.unpacked.cleanup)
        cls.folder = unpack(cls.unpacked.name)

    def test_no_library_is_the_systems_but_glibc(self):
        self.assertEqual(from_elsewhere(self.folder), set())

    def test_viv_loads_the_bundled_libraries_at_run_time(self):
        ran = subprocess.run([self.folder / "bin/viv", "--version"], env={**os.environ, "LD_DEBUG": "libs"},
                             capture_output=True, text=True, check=True)
        loaded = [pathlib.Path(path) for path in re.findall(r"calling init: (.+)", ran.stderr)]
        self.assertIn("libedit.so.2", [path.name for path in loaded])
        self.assertEqual([path for path in loaded if self.folder not in path.parents and not GIVEN.fullmatch(path.name)], [])

    def test_the_programs_are_release_builds_with_their_symbols_in_another_archive(self):
        with tempfile.TemporaryDirectory() as folder, tarfile.open(newest("*-Linux-debug.tar.gz")) as packed:
            packed.extractall(folder)
            for name in ("viv", "vivarium"):
                with self.subTest(name):
                    symbols, = pathlib.Path(folder).glob(f"*/{name}.debug")
                    assert_release_build(self, self.folder / "bin" / name, symbols)

    def test_a_key_store_of_java_8_does_not_need_the_systems_legacy_provider(self):
        with tempfile.TemporaryDirectory() as folder:
            def run(command, check=True, **variables):
                return subprocess.run(command, env={**os.environ, **variables}, cwd=folder, text=True, check=check,
                                      stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout

            run("openssl req -x509 -newkey ed25519 -nodes -subj /CN=localhost -keyout key.pem -out certificate.pem".split())
            run("openssl pkcs12 -export -legacy -in certificate.pem -inkey key.pem -passout pass:secret -out store.p12".split())
            pathlib.Path(folder, "zoo.cfg").write_text("dataDir=data\nsecureClientPort=2281\nssl.clientAuth=none\n"
                                                       "ssl.keyStore.location=store.p12\nssl.keyStore.password=secret\n")
            command = [self.folder / "bin/viv", "server", "check", "zoo.cfg"]
            run(command, OPENSSL_MODULES=folder)
            provider = self.folder / "lib/vivarium/ossl-modules/legacy.so"
            self.addCleanup(provider.rename(self.folder / "legacy").rename, provider)
            self.assertIn("require OpenSSL's legacy provider", run(command, check=False, OPENSSL_MODULES=folder))

    def test_a_library_that_is_missing_is_found(self):
        library = self.folder / "lib/vivarium/libz.so.1"
        away = library.rename(self.folder / "libz")
        try:
            self.assertEqual(from_elsewhere(self.folder), {"libz.so.1"})
        finally:
            away.rename(library)

    def test_the_licences_of_what_it_carries_are_in_it(self):
        notices = self.folder / "share/doc/vivarium/libraries"
        packages = re.findall(r"^(\S+) \S+: source ", (notices / "README").read_text(), re.M)
        self.assertIn("libqt6core6", " ".join(packages))
        for package in packages:
            notice = (notices / f"{package}.txt").read_text(errors="replace")
            for licence in re.findall(r"/usr/share/(common-licenses/[\w.+-]*\w)", notice):
                self.assertTrue((notices / licence).is_file(), f"{package}.txt names {licence}")


if __name__ == "__main__":
    unittest.main()
