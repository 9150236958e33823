#!/usr/bin/env python3
"""Checks that the package lists provide everything that the build looks for.

With apt, the test configures the build as ./run and ./test do, on a /usr that hides all packages outside the lists. Other
packages on a developer's machine therefore cannot mask a missing entry. The Homebrew list is only compared with CMake's files.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
LISTS = ROOT / "installers/packages"
# Packages that every Debian system has, or that `git clone` needs.
GIVEN = ["git", "ca-certificates", "bash", "coreutils", "sed", "grep", "gcc"]
# What CMake looks for, and its Homebrew formula. None means that macOS has it, or that the build does without it.
FORMULAS = {
    "Threads": None, "Boost": "boost", "ZLIB": None, "OpenSSL": "openssl@3", "Snappy": "snappy", "GIF": "giflib", "fmt": "fmt",
    "spdlog": "spdlog", "CLI11": "cli11", "Qt6": "qt", "Qt6Keychain": "qtkeychain", "GTest": "googletest", "Python3": None,
    "edit": None, "yaml": "libyaml", "qscintilla2_qt6": "qscintilla2", "zookeeper_mt": None, "ccache": "ccache",
    "SQLite3": None, "Protobuf": "protobuf", "zstd": "zstd", "lz4": "lz4", "deflate": "libdeflate", "pcre2": "pcre2",
    "expat": None,
}


def installed():
    """Returns each installed package's dependencies, the packages that provide each name, and the base system's packages."""
    form = "${db:Status-Abbrev}\t${Package}\t${Essential}\t${Priority}\t${Depends}, ${Pre-Depends}\t${Provides}\n"
    rows = subprocess.run(["dpkg-query", "-W", f"-f={form}"], capture_output=True, text=True, check=True).stdout
    needs, serves, given = {}, {}, set(GIVEN)
    for row in rows.splitlines():
        state, name, essential, priority, depends, provides = row.split("\t")
        if not state.startswith("ii"):
            continue
        needs[name] = re.findall(r"(?:^|[,|])\s*([a-z0-9][a-z0-9+.-]*)", depends)
        for each in [name] + re.findall(r"(?:^|,)\s*([a-z0-9][a-z0-9+.-]*)", provides):
            serves.setdefault(each, set()).add(name)
        if essential == "yes" or priority in ("required", "important"):
            given.add(name)
    return needs, serves, given


def brought(lists):
    """Returns two sets of installed packages: those that the lists install, with dependencies, and all others."""
    needs, serves, given = installed()
    wanted = set(given)
    for name in lists:
        for line in (LISTS / name).read_text().splitlines():
            wanted |= set(re.findall(r"(?:^|\|)\s*([a-z0-9][a-z0-9+.-]*)", line.partition("#")[0]))
    found, todo = set(), list(wanted)
    while todo:
        for package in serves.get(todo.pop(), set()) - found:
            found.add(package)
            todo += needs[package]
    return found, set(needs) - found


FINDABLE = re.compile(r"/usr/(include|bin|lib/[^/]+/(cmake|pkgconfig)|share/(cmake|pkgconfig|java))/"
                      r"|/usr/lib/[^/]+/[^/]+\.(so|a)$")


def apart(folder):
    """Returns a command prefix that runs a command with private mounts, or None if that is impossible. A chroot cannot change
    mount propagation, so each candidate is tested to see whether its mounts leak."""
    probe = os.path.join(folder, "probe")
    os.mkdir(probe)
    for way in (["unshare", "-m"], ["unshare", "-m", "--propagation", "unchanged"], ["unshare", "-rm"]):
        mounted = subprocess.run(way + ["mount", "-t", "tmpfs", "tmpfs", probe], capture_output=True).returncode == 0
        if os.path.ismount(probe):
            subprocess.run(["umount", probe], check=True)
        elif mounted:
            return way
    return None


def files_of(packages):
    """Returns the packages' files that a build could find: headers, libraries, programs, and CMake and pkg-config files."""
    if not packages:
        return set()
    listed = subprocess.run(["dpkg-query", "-L", *sorted(packages)], capture_output=True, text=True, check=True).stdout
    return {line for line in listed.splitlines() if FINDABLE.match(line)}


class Packages(unittest.TestCase):
    def configure(self, script, lists):
        command = re.search(r"cmake --preset [^>\n]*", (ROOT / script).read_text()).group(0)
        command = command.replace('"$@"', "release -DVIV_TESTS=ON")
        kept, others = brought(lists)
        with tempfile.TemporaryDirectory(dir=os.environ.get("TMPDIR", "/var/tmp")) as folder:
            for name in ("upper", "work", "build"):
                os.mkdir(f"{folder}/{name}")
            hidden = pathlib.Path(folder, "hidden")
            hidden.write_text("\n".join(sorted(files_of(others) - files_of(kept))))
            alone = apart(folder)
            mount = f"mount -t overlay overlay -o lowerdir=/usr,upperdir={folder}/upper,workdir={folder}/work /usr"
            if alone is None or subprocess.run(alone + ["sh", "-c", mount], capture_output=True).returncode:
                self.skipTest("hiding packages requires an overlay mount, which this system does not allow")
            hide = f"xargs -d '\\n' rm -f -d <{hidden} 2>/dev/null"
            script = f"{mount} && {{ {hide}; {command} -B {folder}/build; }}"
            done = subprocess.run(alone + ["sh", "-c", script], cwd=ROOT, capture_output=True, text=True,
                                  env={**os.environ, "PATH": "/usr/sbin:/usr/bin:/sbin:/bin"})
            self.assertEqual(0, done.returncode,
                             f"{command}, with only the packages of {', '.join(lists)}:\n{done.stdout}{done.stderr}")
            return done.stdout

    @unittest.skipUnless(shutil.which("dpkg-query"), "requires apt")
    def test_run_configures_with_what_it_installs(self):
        self.configure("run", ["apt-compiler.txt", "apt-build.txt"])

    @unittest.skipUnless(shutil.which("dpkg-query"), "requires apt")
    def test_tests_configure_whole_with_what_they_install(self):
        self.assertNotIn("No interop tests", self.configure("test", ["apt-compiler.txt", "apt-build.txt", "apt-tests.txt"]))

    def test_the_other_lists_name_what_cmake_looks_for(self):
        brew = set((LISTS / "brew.txt").read_text().split())
        looked_for = set()
        for file in [ROOT / "installers/cmake/dependencies.cmake", *ROOT.glob("[!b]*/**/CMakeLists.txt")]:
            text = file.read_text()
            looked_for |= set(re.findall(r"find_package\((\w+)", text))
            looked_for |= set(re.findall(r"find_library\(\w+ (?:NAMES )?(\w+)", text))
        for name in sorted(looked_for | {"ccache"}):
            with self.subTest(name):
                self.assertIn(name, FORMULAS, "CMake looks for this. Add its Homebrew formula to this test.")
                self.assertIn(FORMULAS[name], brew | {None}, "brew.txt lacks this formula")

    def test_the_library_does_not_need_sqlite(self):
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run(["cmake", "-G", "Ninja", "-B", folder, "-DVIV_LIBRARY_ONLY=ON",
                                   "-DCMAKE_DISABLE_FIND_PACKAGE_SQLite3=ON"], cwd=ROOT, capture_output=True, text=True)
        self.assertEqual(0, done.returncode, done.stderr)


class OtherSystems(unittest.TestCase):
    """A system that has neither apt nor Homebrew."""

    def setup(self, *tools):
        with tempfile.TemporaryDirectory() as folder:
            for tool in ("bash", "dirname", *tools):
                os.symlink(shutil.which(tool), f"{folder}/{tool}")
            return subprocess.run([ROOT / "installers/setup"], env={"PATH": folder}, capture_output=True, text=True)

    def test_setup_succeeds_if_the_build_tools_are_there(self):
        done = self.setup("c++", "cmake", "ninja")
        self.assertEqual((0, ""), (done.returncode, done.stderr))

    def test_setup_names_a_missing_build_tool(self):
        done = self.setup("c++", "cmake")
        self.assertEqual(1, done.returncode)
        self.assertIn("not found: ninja\n", done.stderr)

    def test_cmake_names_every_missing_library_with_its_packages(self):
        hidden = [f"-DCMAKE_DISABLE_FIND_PACKAGE_{name}=ON" for name in ("CLI11", "SQLite3", "Qt6Charts", "Qt6Keychain")]
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run(["cmake", "--preset", "release", "-B", folder, *hidden], cwd=ROOT, capture_output=True, text=True)
        self.assertNotEqual(0, done.returncode)
        for words in ("CLI11", "SQLite", "Qt Charts", "QtKeychain",
                      "dnf install cli11-devel sqlite-devel qt6-qtcharts-devel qtkeychain-qt6-devel\n",
                      "pacman -S --needed cli11 sqlite qt6-charts qtkeychain-qt6\n"):
            self.assertIn(words, done.stderr)


@unittest.skipUnless(shutil.which("dpkg"), "requires dpkg")
class Apt(unittest.TestCase):
    """Runs installers/apt with stand-ins for apt's programs, in a Chinese locale."""
    PROGRAMS = {
        "dpkg-query": "echo 'ii present 1'",
        "sudo": 'exec "$@"',
        "apt-get": "",
        "apt-cache": r"""echo called >&2; [ "$LC_ALL" = C ] && word=Candidate || word=候选
                         printf "%s:\n  $word: %s\n" old 1.74 new 1.81 virtual '(none)' g++ 4:12""",
    }

    def install(self, packages):
        with tempfile.TemporaryDirectory() as folder:
            for name, script in self.PROGRAMS.items():
                pathlib.Path(folder, name).write_text(f"#!/bin/sh\n{script}\n", encoding="utf-8")
                os.chmod(f"{folder}/{name}", 0o755)
            return subprocess.run([ROOT / "installers/apt", "/dev/stdin"], input=packages, capture_output=True, text=True,
                                  env={"PATH": f"{folder}:{os.environ['PATH']}", "LANG": "zh_CN.UTF-8"})

    def test_one_query_finds_the_first_available_alternative_of_each_line(self):
        done = self.install("old | present\nold (>= 1.81) | new\nvirtual | g++ | old\n")
        self.assertEqual((0, "called\n"), (done.returncode, done.stderr))
        self.assertIn("Installing with apt: g++ new\n", done.stdout)

    def test_nothing_is_installed_if_a_line_cannot_be_satisfied(self):
        done = self.install("new\nunknown\ng++\n")
        self.assertEqual(1, done.returncode)
        self.assertIn("satisfies: unknown", done.stderr)
        self.assertNotIn("Installing", done.stdout)


class Progress(unittest.TestCase):
    def test_it_estimates_the_remaining_time_and_keeps_errors_and_the_exit_status(self):
        # These times resemble those of a first build that takes 300 s.
        build = "printf '@10/100/15.0 a\\n@50/100/120.0 b\\na.cpp: error\\n@95/100/285.0 c\\n'; exit 3"
        done = subprocess.run([ROOT / "installers/build-progress", "sh", "-c", build], capture_output=True, text=True)
        self.assertEqual(3, done.returncode)
        self.assertEqual(["Building Vivarium: 7 %", "Building Vivarium: 41 %, about 3 min left", "a.cpp: error",
                          "Building Vivarium: 93 %, less than a minute left"], done.stdout.splitlines())


if __name__ == "__main__":
    sys.exit(unittest.main(verbosity=2))
