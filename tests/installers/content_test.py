"""Checks the contents of the Debian package: content_test.py FOLDER, where FOLDER is from installers/release/debian."""
import gzip
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

from binaries import assert_release_build, build_id

FOLDER = pathlib.Path(sys.argv.pop())
PACKAGE = max(FOLDER.glob("*.deb"), key=os.path.getmtime)  # Packages of older versions may be there too.


def run(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


class Content(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.unpacked = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.unpacked.cleanup)
        cls.root = pathlib.Path(cls.unpacked.name)
        subprocess.run(["dpkg-deb", "-x", PACKAGE, cls.root], check=True)
        cls.documents = cls.root / "usr/share/doc/vivarium"

    def accepted(self, *command):
        answer = run(*command)
        self.assertEqual(answer.returncode, 0, answer.stdout)

    def test_lintian_has_nothing_to_say(self):
        answer = run("lintian", "--allow-root", PACKAGE)
        # The next test validates the AppStream metadata with appstreamcli.
        found = re.findall("^[EW]: (?!.* appstream-metadata-validation-failed).*", answer.stdout, re.M)
        self.assertEqual((found, answer.returncode), ([], 0), answer.stdout)

    def test_the_programs_are_release_builds_with_their_symbols_in_another_package(self):
        symbols = FOLDER / f"{PACKAGE.stem.replace('vivarium', 'vivarium-dbgsym')}.ddeb"
        with tempfile.TemporaryDirectory() as folder:
            self.accepted("dpkg-deb", "-x", symbols, folder)
            for name in ("viv", "vivarium"):
                with self.subTest(name):
                    program = self.root / "usr/bin" / name
                    key = build_id(program)
                    assert_release_build(self, program, f"{folder}/usr/lib/debug/.build-id/{key[:2]}/{key[2:]}.debug")

    def test_the_desktop_and_software_centres_understand_its_entries(self):
        share = self.root / "usr/share"
        self.accepted("desktop-file-validate", share / "applications/io.vivarium.Vivarium.desktop")
        said = run("appstreamcli", "validate", "--no-net", share / "metainfo/io.vivarium.Vivarium.metainfo.xml").stdout
        self.assertIn("Validation", said)
        self.assertEqual(re.findall("^[EW]: (?!.*url-homepage-missing).*", said, re.M), [])  # The project has no home page.
        icon = re.search("^Icon=(.*)$", (share / "applications/io.vivarium.Vivarium.desktop").read_text(), re.M)[1]
        self.assertTrue((share / f"icons/hicolor/scalable/apps/{icon}.svg").is_file())

    def test_every_link_of_its_documents_leads_somewhere(self):
        pages = list(self.documents.rglob("*.md"))
        self.assertIn(self.documents / "help/install.md", pages)
        self.assertIn(self.documents / "help/zh_CN/tutorial.md", pages)
        for page in pages:
            prose = re.sub(r"^```.*?^```", "", page.read_text(encoding="utf-8"), flags=re.M | re.S)
            for link in re.findall(r"\]\(([^)\s]+)\)", prose):
                if not re.match(r"[a-z]+:|#", link):
                    target = page.parent / link.split("#")[0]
                    self.assertTrue(target.exists(), f"{page.relative_to(self.documents)}: {link}")

    def test_the_apache_style_scripts_do_not_conflict_with_debians_zookeeper(self):
        scripts = sorted(str(file.relative_to(self.root)) for file in self.root.rglob("zk*.sh"))
        self.assertEqual(scripts, [f"usr/share/vivarium/zookeeper/bin/zk{name}.sh" for name in ("Cli", "Env", "Server")])
        self.assertEqual(list(self.root.rglob("zookeeper")), [self.root / "usr/share/vivarium/zookeeper"])

    def test_the_service_cannot_store_data_where_systemd_deletes_it(self):
        unit = (self.root / "usr/lib/systemd/system/viv@.service").read_text()
        read_only = " ".join(re.findall(r"^ReadOnlyPaths=(.*)", unit, re.MULTILINE)).split()
        self.assertLessEqual({"/tmp", "/var/tmp"}, set(read_only))

    def test_every_subcommand_has_its_manual_page(self):
        viv = self.root / "usr/bin/viv"
        listed = run(viv, "--help").stdout.split("Options:\n")[0]
        subcommands = re.findall(r"^  ([a-z]+) ", listed, re.M)
        self.assertIn("server", subcommands)
        for name in ["vivarium", "viv"] + ["viv-" + each for each in subcommands]:
            with gzip.open(self.root / f"usr/share/man/man1/{name}.1.gz", "rt") as page:
                self.assertIn(f"\n{name} \\- ".replace("viv-", r"viv\-"), page.read())

    def test_bash_completes_from_the_programs_own_options(self):
        def complete(program, *words):
            scripts = self.root / "usr/share/bash-completion/completions"
            return run("bash", "-c", """source "$1"; COMP_LINE="${*:3}"; COMP_POINT=${#COMP_LINE}
                                        "_$2" "$3" "${@: -1}"; echo "${COMPREPLY[@]}" """,
                       "bash", scripts / program, program, self.root / "usr/bin" / program, *words).stdout.split()

        self.assertEqual(complete("viv", "en"), ["ensemble"])
        self.assertEqual(complete("viv", "ensemble", "up", "--obs"), ["--observers"])
        self.assertEqual(complete("vivarium", "--scr"), ["--screenshot"])


if __name__ == "__main__":
    unittest.main()
