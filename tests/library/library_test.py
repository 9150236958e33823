#!/usr/bin/env python3
"""Builds and runs the program in resources/help/library.md as a separate project outside the checkout.

    library_test.py installed|fetched SOURCE BUILD

"installed" uses the output of `cmake --install BUILD --component library`. "fetched" uses FetchContent with a temporary Git
repository that holds the current files of SOURCE. The program, its CMakeLists.txt and the expected output all come from
the page. "installed" also builds the page's other programs as C++17.
"""
import os
import pathlib
import re
import subprocess
import sys
import tempfile

CMAKE = os.environ.get("CMAKE", "cmake")
ADDRESS = "https://example.org/vivarium.git"  # The placeholder URL in the page.
QUICK = ["-G", "Ninja", "-DCMAKE_BUILD_TYPE=None", "-DCMAKE_CXX_FLAGS=-O0", "-DCMAKE_UNITY_BUILD=ON",
         "-DCMAKE_UNITY_BUILD_BATCH_SIZE=12"]


def run(*command, **more):
    done = subprocess.run([str(part) for part in command], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, **more)
    if done.returncode != 0:
        sys.exit(f"{' '.join(map(str, command))}\nended with {done.returncode}:\n{done.stdout}")
    return done.stdout


def blocks(page, language):
    """Returns the page's code blocks in a language."""
    fences = re.findall(r"^```(\w*)\n(.*?)^```$", page, re.M | re.S)
    return [text for named, text in fences if named == language]


def repository(source, at):
    """Creates a Git repository from the tracked and unignored files of `source`, and returns its URL."""
    listed = run("git", "-C", source, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    there = "\0".join(name for name in listed if name and (source / name).is_file())
    run("git", "init", "-q", "-b", "main", at)
    git = ["git", "-C", source, f"--git-dir={at}/.git", f"--work-tree={source}"]
    run(*git, "add", "--force", "--pathspec-from-file=-", "--pathspec-file-nul", input=there)
    run(*git, "-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-q", "-m", "All files")
    return f"file://{at}"


def manual_page(source, name):
    return (source / "resources/help" / name).read_text(encoding="utf-8")


def install(build, folder):
    """Installs the library below `folder`, and returns the CMake options that find it."""
    run(CMAKE, "--install", build, "--component", "library", "--prefix", folder / "prefix")
    return [f"-DCMAKE_PREFIX_PATH={folder / 'prefix'}"]


def build_project(folder, files, options, targets):
    """Writes the files of a CMake project, builds the targets, and returns the build directory."""
    project = folder / "example"
    project.mkdir()
    for name, text in files.items():
        (project / name).write_text(text, encoding="utf-8")
    run(CMAKE, "-S", project, "-B", project / "build", *QUICK, *options)
    run(CMAKE, "--build", project / "build", "--target", *targets)
    return project / "build"


def programs_of(page):
    """Returns each C++ program of a page with its output, which is the next text block."""
    found = re.findall(r"^```cpp\n(.*?)^```$.*?^```text\n(.*?)^```$", page, re.M | re.S)
    assert found and len(found) == len(blocks(page, "cpp"))
    return found


def main():
    way, source, build = sys.argv[1], pathlib.Path(sys.argv[2]), pathlib.Path(sys.argv[3])
    page = manual_page(source, "library.md")
    (program, printed), *others = programs_of(page)
    files, expected = {"main.cpp": program}, {"example": printed}
    fetched, installed = blocks(page, "cmake")
    with tempfile.TemporaryDirectory(prefix="vivarium-library-") as temporary:
        folder = pathlib.Path(temporary)
        if way == "fetched":
            assert ADDRESS in fetched
            text, options = fetched.replace(ADDRESS, repository(source, folder / "vivarium.git")), []
        else:
            text = installed
            options = [*install(build, folder), "-DCMAKE_CXX_STANDARD=17", "-DCMAKE_NO_SYSTEM_FROM_IMPORTED=ON"]
            for number, (code, output) in enumerate(others):
                name = f"program{number}"
                files[f"{name}.cpp"], expected[name] = code, output
                text += (f"add_executable({name} {name}.cpp)\n"
                         f"target_link_libraries({name} PRIVATE Vivarium::vivarium)\n"
                         f"target_compile_options({name} PRIVATE -Wall -Wextra -Wpedantic -Wshadow -Werror)\n")
        programs = build_project(folder, {**files, "CMakeLists.txt": text}, options, expected)
        for name, wanted in expected.items():
            actual = run(programs / name)
            if actual != wanted:
                sys.exit(f"Expected output of {name}:\n{wanted}\nActual output:\n{actual}")


if __name__ == "__main__":
    main()
