#!/usr/bin/env python3
"""Shows that every rule of tidy, and the layer guard of the build, catches a planted violation.

    tidy_test.py ROOT
"""
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).parent))
import documents  # noqa: E402
import tidy  # noqa: E402

ROOT = pathlib.Path(sys.argv.pop(1)) if len(sys.argv) > 1 else pathlib.Path(__file__).parents[2]
HEAD = "// What this file is.\n"


class Planted(unittest.TestCase):
    def findings(self, path, text):
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder) / path
            file.parent.mkdir(parents=True)
            file.write_text(text)
            return tidy.Tree(folder,
                             ["base:", "tree:base", "zab:base", "net:zab tree", "models:tree", "views:models"]).check()

    def assertFinds(self, path, text, words):
        found = self.findings(path, text)
        self.assertEqual(len(found), 1, found)
        self.assertIn(words, found[0])

    def assertClean(self, path, text):
        self.assertEqual(self.findings(path, text), [])

    def test_undeclared_include(self):
        self.assertFinds("core/protocol/tree/a.h", HEAD + '#include "zab/leader.h"\n', "does not depend on zab")
        self.assertClean("core/runtime/net/a.h", HEAD + '#include "base/ids.h"\n#include "zab/leader.h"\n')

    def test_a_module_that_this_build_leaves_out_has_no_edges(self):
        self.assertClean("ui/bridge/a.h", HEAD + '#include "tree/path.h"\n')

    def test_a_model_does_not_include_a_view_of_any_feature(self):
        for feature in ("tree", "labs"):
            self.assertFinds("ui/tree/models/a.h", HEAD + f'#include "ui/{feature}/views/b.h"\n', "does not depend on views")
        self.assertClean("ui/tree/views/a.h", HEAD + '#include "ui/labs/models/b.h"\n#include "tree/path.h"\n')

    def test_layers_of_the_console(self):
        for include in ('"ui/operate/views/b.h"', '<ui/operate/views/b.h>', '"ui/monitoring/models/b.h"'):
            self.assertFinds("ui/tree/views/a.h", HEAD + f"#include {include}\n", "is not in a lower layer")
        self.assertFinds("ui/tree/views/a.h", HEAD + '#include "../../operate/views/b.h"\n', "by its full path")
        self.assertFinds("ui/unlisted/views/a.h", HEAD, "the folder has no layer")
        self.assertClean("ui/tree/views/a.h", HEAD + '#include "ui/tree/models/b.h"\n#include "ui/common/views/b.h"\n')

    def test_nested_event_loops(self):
        for call in ("menu.exec(at)", "dialog->exec()", "QEventLoop loop", "qApp->processEvents()",
                     "QFileDialog::getOpenFileName(this)", "QMessageBox::question(this, a, b)"):
            self.assertFinds("ui/tree/views/a.cpp", f"{call};\n", "nested event loop")
        self.assertClean("ui/tree/views/a.cpp", "menu.popup(at); drag->exec(Qt::CopyAction);\n")
        self.assertClean("app/vivarium/main.cpp", "QApplication::exec();\n")

    def test_asio(self):
        self.assertFinds("core/protocol/tree/a.cpp", "#include <boost/asio/io_context.hpp>\n", "only in net")
        self.assertFinds("core/runtime/net/a.cpp", "#include <boost/asio.hpp>\n", "not the whole library")
        self.assertClean("core/runtime/net/a.cpp", "#include <boost/asio/io_context.hpp>\n")

    def test_threads(self):
        self.assertFinds("core/protocol/tree/a.cpp", "#include <mutex>\n", "threads")
        self.assertClean("core/runtime/net/a.cpp", "#include <thread>\n")

    def test_clocks_and_chance(self):
        self.assertFinds("core/protocol/zab/a.cpp", "auto t = std::chrono::steady_clock::now();\n", "time and random numbers")
        self.assertFinds("core/protocol/zab/a.cpp", "std::random_device device;\n", "time and random numbers")
        self.assertFinds("core/protocol/zab/a.cpp", "long t = time(nullptr);\n", "time and random numbers")
        self.assertClean("core/protocol/zab/a.cpp", "// steady_clock in words\nlong a = self.time();\n")

    def test_qt_in_core(self):
        self.assertFinds("core/protocol/tree/a.cpp", "#include <QString>\n", "must not use Qt")

    def test_platform_headers(self):
        self.assertFinds("core/protocol/storage/disk.cpp", "#include <unistd.h>\n", "platform")
        self.assertClean("core/protocol/storage/disk_posix.cpp", "#include <unistd.h>\n#include <sys/file.h>\n")

    def test_what_macos_lacks(self):
        self.assertFinds("core/protocol/storage/disk_posix.cpp", "int f(int a) {\n    return ::fdatasync(a);\n}\n",
                         "_posix.cpp:2: macOS lacks")
        self.assertFinds("core/runtime/net/a.cpp", 'std::ifstream file("/proc/self/exe");\n', "macOS lacks")
        self.assertClean("core/runtime/net/a_linux.cpp", 'std::ifstream file("/proc/self/exe");\n')
        self.assertClean("core/protocol/storage/disk_posix.cpp",
                         "#ifdef __APPLE__\n::fcntl(a, F_FULLFSYNC);\n#else\n::fdatasync(a);\n#endif\n")
        self.assertFinds("app/viv/a.cpp", "std::jthread thread(work);\n", "library of macOS lacks std::jthread")
        parse = "Wrong read(const std::string& text, %s& to) {\n    std::from_chars(begin, end, to);\n}\n"
        self.assertFinds("core/common/config/a.cpp", parse % "double", "a.cpp:2: the C++ library of macOS lacks std::from_chars")
        self.assertClean("core/common/config/a.cpp", parse % "long")

    def test_opening_paragraph(self):
        self.assertFinds("core/protocol/tree/a.h", "#pragma once\n", "start with a comment")

    def test_long_file(self):
        self.assertFinds("core/protocol/tree/a.cpp", "int a;\n" * 801, "800 lines")
        self.assertClean("core/protocol/tree/a.cpp", "int a;\n" * 800)

    def test_long_function(self):
        body = "    call();\n"
        self.assertFinds("core/protocol/tree/a.cpp", "void f() {\n" + body * 70 + "}\n", "function has 72 lines")
        self.assertClean("core/protocol/tree/a.cpp", "void f() {\n" + body * 68 + "}\n")
        self.assertFinds("core/protocol/tree/a.cpp", "A::A(int b)\n    : b_(b) {\n" + body * 70 + "}\n", "function")

    def test_blank_lines_and_comments_do_not_count(self):
        self.assertClean("core/protocol/tree/a.cpp", "// A comment.\nint a;\n\n" * 800)
        self.assertClean("core/protocol/tree/a.cpp", "void f() {\n" + "    // A step.\n    call();\n\n" * 68 + "}\n")

    def test_flat_switch_is_excepted(self):
        cases = "".join(f"    case {n}: return {n};\n" for n in range(90))
        self.assertClean("core/protocol/tree/a.cpp", "int f(int a) {\n    switch (a) {\n" + cases + "    }\n}\n")

    def test_a_place_or_module_without_files_is_reported(self):
        with tempfile.TemporaryDirectory() as folder:
            (pathlib.Path(folder) / "core/runtime/host/a.cpp").mkdir(parents=True)
            found = [line.split()[-1] for line in tidy.Tree(folder, ["host:net", "net:"]).unmatched()]
        self.assertLessEqual({"core/runtime/net/", "net", "ui/chart/"}, set(found))
        self.assertFalse({"core/runtime/host/", "host"} & set(found))

    def test_guards_of_the_build(self):
        planted = (("core/common/jute", "DEPENDS", "DEPENDS storage", "jute may not depend on storage"),
                   ("core/runtime/lab", "DEPENDS", "DEPENDS acts", "lab may not depend on acts"),
                   ("ui", "DEPENDS bridge", "DEPENDS bridge monitor", "models may not depend on a driver"),
                   ("ui", "*/views/*.cpp", "*/moved/*.cpp", "No file matches */moved/*.cpp"))
        with tempfile.TemporaryDirectory() as folder:
            copy = pathlib.Path(folder) / "copy"
            shutil.copytree(ROOT, copy, ignore=shutil.ignore_patterns("build", ".git", "tests"))
            for module, old, new, message in planted:
                file = copy / module / "CMakeLists.txt"
                original = file.read_text()
                file.write_text(original.replace(old, new))
                done = subprocess.run(["cmake", "-S", copy, "-B", copy / "build", "-DVIV_TESTS=OFF", "-G", "Ninja"],
                                      capture_output=True, text=True)
                file.write_text(original)
                self.assertNotEqual(done.returncode, 0)
                self.assertIn(message, done.stderr)


class PlantedInDocuments(unittest.TestCase):
    def findings(self, **changed):
        files = {"README.md": "# Top\n[a](resources/help/a.md#two-words)\n```\n[in code](nowhere)\n```\n",
                 "resources/help/a.md": "# A\n## Two words\n[site](https://example.org) [here](#a)\n",
                 "core/protocol/protocol.md": "# P\n## Headers\n",
                 "resources/help/b.md": "# B\n| key | meaning |\n|---|---|\n| `one` | first |\n",
                 "resources/help/de/b.md": "# B\n[not translated](a.md#two-words)\n| Name | |\n|---|---|\n| `one` | |\n",
                 "core/a.h": '// Rules: protocol.md, "Headers" and\n// "Headers".\n'}
        with tempfile.TemporaryDirectory() as folder:
            for path, text in files.items():
                file = pathlib.Path(folder) / path
                file.parent.mkdir(parents=True, exist_ok=True)
                name = file.stem if file.parent.name != "de" else "de_" + file.stem
                file.write_text(changed.get(name, text))
            return documents.check(pathlib.Path(folder))

    def test_links_that_lead_somewhere(self):
        self.assertEqual(self.findings(), [])

    def test_dead_links(self):
        self.assertEqual(self.findings(README="\n[a](gone.md)\n"), ["README.md:2: gone.md does not exist"])
        self.assertEqual(self.findings(README="[a](resources/help/a.md#three)\n"),
                         ["README.md:1: resources/help/a.md has no heading #three"])

    def test_a_dead_link_in_a_page_beside_the_code(self):
        self.assertEqual(self.findings(protocol="# P\n## Headers\n[a](../../resources/help/a.md#three)\n"),
                         ["core/protocol/protocol.md:3: ../../resources/help/a.md has no heading #three"])

    def test_a_page_that_needs_the_sources(self):
        self.assertIn("not a manual page", self.findings(b="# B\n[top](../../README.md)\n")[0])
        self.assertIn("not a manual page", self.findings(de_b="[top](../../../README.md)\n")[0])

    def test_a_translated_page_that_is_behind(self):
        self.assertEqual(self.findings(de_b="# B\n"), ["resources/help/de/b.md:1: the row `one` is missing"])
        self.assertEqual(self.findings(b="# B\n## New\n"),
                         ["resources/help/de/b.md:1: the heading levels differ from the English page",
                          "resources/help/de/b.md:1: the row `one` is not in the English page"])
        self.assertEqual(self.findings(de_b="# B\n| `one` |\n# C\n"),
                         ["resources/help/de/b.md:1: the heading levels differ from the English page"])
        self.assertEqual(self.findings(b="# B\n| `one` | 75 ms |\n", de_b="# B\n| `one` | 336 ms |\n"),
                         ["resources/help/de/b.md:1: the number 75 from the English page is missing"])

    def test_code_that_names_a_missing_page(self):
        self.assertEqual(self.findings(a="## Two words\nSee gone.md.\n"), ["core/a.h:1: the manual has no page gone.md"])

    def test_a_section_that_is_cited_and_not_there(self):
        self.assertEqual(len(self.findings(protocol="# P\n## Footers\n")), 2)


if __name__ == "__main__":
    unittest.main(verbosity=1)
