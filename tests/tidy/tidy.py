#!/usr/bin/env python3
"""tidy: the rules of STYLE.md and ARCHITECTURE.md that a program can check.

    tidy.py ROOT MODULES     MODULES: lines "name:dependency dependency", as zk_module() was told them

Prints one line per violation, "file:line: what is wrong", and exits with 1 if there is any.
"""
import pathlib
import re
import sys

LINES_MAX = 800
FUNCTION_LINES_MAX = 70
SOURCES = {".h", ".cpp"}
FOLDERS = ("core", "ui", "app", "tests")

THREAD_HEADERS = {"thread", "mutex", "shared_mutex", "condition_variable", "future", "semaphore", "latch",
                  "barrier", "stop_token"}
THREAD_PLACES = ("core/runtime/net/", "core/runtime/host/", "core/runtime/control/", "core/runtime/local/", "core/runtime/launch/",
                 "core/runtime/ensemble/mailbox.h", "core/runtime/ensemble/observers", "core/runtime/ensemble/group",
                 "core/simulation/sim/job_runner", "core/simulation/sim/worker.h", "core/simulation/sim/sim_ensemble",
                 "core/simulation/lesson/player", "core/znodes/undo/shared_log", "core/znodes/undo/key_ring",
                 "core/tools/inspect/past_dialer", "core/tools/examine/", "core/tools/faultsearch/", "core/tools/monitor/",
                 "core/common/sasl/tickets_linux", "core/common/sasl/kerberos_macos",
                 "core/vivarium/", "ui/bridge/", "app/", "tests/")
ASIO_PLACES = ("core/runtime/net/", "core/runtime/host/end_signals", "core/runtime/local/held_ports", "core/runtime/launch/",
               "app/", "tests/")
MACHINES = ("core/common/base/", "core/common/jute/", "core/common/trace/", "core/common/config/", "core/protocol/",
            "core/tools/shell/", "core/simulation/sim/")
PLATFORM_HEADER = re.compile(r"^(windows\.h|winsock2?\.h|ws2tcpip\.h|io\.h|unistd\.h|fcntl\.h|dirent\.h|poll\.h|pwd\.h|"
                             r"signal\.h|termios\.h|netdb\.h|dlfcn\.h|spawn\.h|histedit\.h|sys/.*|arpa/.*|netinet/.*|net/if\.h|"
                             r"linux/.*|mach/.*)$")
PLATFORM_FILE = re.compile(r"_(posix|windows|linux|macos|unix)\.(h|cpp)$")
# What macOS lacks: calls of Linux and their flags, and parts of C++20 and later that Xcode's library has not, or not yet.
LINUX_ONLY = re.compile(
    r"\b(epoll_\w+|fdatasync|pipe2|accept4|dup3|eventfd|signalfd|timerfd_\w+|inotify_\w+|prctl|gettid|memfd_create|fallocate"
    r"|mremap|malloc_trim|getrandom|pthread_setname_np|pthread_setaffinity_np|MSG_NOSIGNAL|O_DIRECT|O_TMPFILE|SOCK_CLOEXEC"
    r"|SOCK_NONBLOCK)\b")
NOT_IN_LIBCXX = re.compile(
    r"\bstd::(jthread|stop_token|stop_source|move_only_function|execution|osyncstream|atomic_ref|chrono::(parse|from_stream"
    r"|zoned_time|locate_zone|current_zone|get_tzdb|utc_clock|tai_clock|gps_clock))\b"
    r"|\b(?:double|float)&?\s+(\w+)\b[^}]*?\bstd::from_chars\([^;]*?,\s*\3\s*[,)]")
CLOCK = re.compile(r"\b(steady_clock|system_clock|high_resolution_clock|clock_gettime|gettimeofday|random_device)\b"
                   r"|(?<![\w.>:])(s?rand|time)\s*\(\s*(\)|NULL|nullptr|0\s*\))")
# The calls that run a nested event loop, in which the calling widget can be deleted. Qt has no other way to start a drag.
NESTED_LOOP = re.compile(r"(?<!\bdrag->)\bexec(?=\s*\()|\b(QEventLoop|processEvents)\b|\bQ\w+Dialog::get\w+"
                         r"|\bQMessageBox::(about|aboutQt|critical|information|question|warning)\b")
LOOP_PLACES = ("app/vivarium/main.cpp", "app/vivarium/export_command.cpp")
# The folders of ui/, lowest layer first. A folder may include only its own headers and those of lower layers.
UI_LAYERS = (("bridge",),
             ("common",),
             ("connections", "value", "summary", "faults"),
             ("changes", "labs", "requests"),
             ("tree", "monitoring"),
             ("znode", "chart", "replay"),
             ("browser", "diagram"),
             ("shell", "history", "window", "lessons"),
             ("slides", "tracking"),
             ("operate", "classroom"))
UI_LAYER_OF = {folder: number for number, layer in enumerate(UI_LAYERS) for folder in layer}
INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')


def blank(text):
    """The same text with comments, strings and characters blanked out, so that only code is left, on its lines."""
    pattern = re.compile(r'R"(\w*)\(.*?\)\1"|//[^\n]*|/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'', re.S)

    def empty(match):
        if match.group(0)[0] == "'" and match.start() > 0 and text[match.start() - 1].isalnum():
            return match.group(0)  # a digit separator: 1'000
        return re.sub(r"[^\n]", " ", match.group(0))

    return pattern.sub(empty, text)


def code_lines(code):
    """Returns the number of lines that are not empty in text from blank(). Comments therefore do not count."""
    return sum(1 for line in code.splitlines() if line.strip())


def functions(code):
    """Yields (first line, number of lines, body) of every function body: a brace that follows a parameter list."""
    stack = []
    head_start = 0
    for match in re.finditer(r"[{};]", code):
        sign, at = match.group(0), match.start()
        if sign == "{":
            head = code[head_start:at]
            is_function = bool(re.search(r"\)\s*(const|noexcept|override|final|mutable|&|\s)*(->[\w:<>,&*\s]+)?"
                                         r"(\s*:\s*[\w:<>]+[({].*)?\s*$", head, re.S))
            is_control = bool(re.search(r"(^|[^\w])(if|for|while|switch|catch|namespace|class|struct|enum|union|do|else"
                                        r"|try)\b[^;]*$",
                                        head.strip().split("\n")[-1] if head.strip() else ""))
            stack.append((at, is_function and not is_control and "namespace" not in head))
        elif sign == "}" and stack:
            start, is_function = stack.pop()
            if is_function and not any(outer for _, outer in stack):
                body = code[start:at + 1]
                yield code.count("\n", 0, start) + 1, code_lines(body), body
        head_start = match.end()


def is_flat_switch(body):
    """A switch whose cases are one line each: long, but read at a glance."""
    lines = [line.strip() for line in body.splitlines() if line.strip(" {}")]
    cases = sum(1 for line in lines if re.match(r"(case\b.*|default\s*):", line))
    return "switch" in body and cases * 2 >= len(lines)


def place(path, places):
    return any(path.startswith(start) for start in places)


def module_of(path):
    """Returns the module that a file of core/ or ui/ belongs to, or None. The layers of ui/ span all features."""
    match = re.match(r"ui/\w+/(models|views)/|(?:core/(?!vivarium/)\w+|core|ui)/(\w+)/", path)
    return match and (match.group(1) or match.group(2))


class Tree:
    def __init__(self, root, modules):
        self.root = pathlib.Path(root)
        self.below = {}
        for line in modules:
            name, _, dependencies = line.strip().partition(":")
            if name:
                self.below[name] = set(dependencies.split())
        changed = True
        while changed:  # edges are transitive
            changed = False
            for name, direct in self.below.items():
                whole = set(direct)
                for dependency in direct:
                    whole |= self.below.get(dependency, set())
                if whole != direct:
                    self.below[name], changed = whole, True
        self.found = []

    def say(self, path, line, what):
        self.found.append(f"{path}:{line}: {what}")

    def check(self):
        for folder in FOLDERS:
            for file in sorted((self.root / folder).rglob("*")):
                if file.suffix in SOURCES and file.is_file():
                    self.check_file(file, file.relative_to(self.root).as_posix())
        return self.found

    def unmatched(self):
        """Returns the places and modules that select no file. After a move, their rules would check nothing."""
        paths = [file.relative_to(self.root).as_posix() for folder in FOLDERS for file in (self.root / folder).rglob("*")]
        modules = set(map(module_of, paths))
        starts = (*THREAD_PLACES, *ASIO_PLACES, *MACHINES, *LOOP_PLACES, *(f"ui/{folder}/" for folder in UI_LAYER_OF))
        places = [start for start in starts if not any(path.startswith(start) for path in paths)]
        return [f"tests/tidy/tidy.py:1: no file belongs to {name}" for name in places + sorted(set(self.below) - modules)]

    def check_file(self, file, path):
        text = file.read_text(encoding="utf-8")
        code = blank(text)
        lines = text.splitlines()
        if code_lines(code) > LINES_MAX:
            self.say(path, len(lines), f"the file has more than {LINES_MAX} lines")
        if file.suffix == ".h" and not (lines and lines[0].startswith("//")):
            self.say(path, 1, "a header must start with a comment that describes it")
        for number, line in enumerate(lines, 1):
            match = INCLUDE.match(line)
            if match:
                self.check_include(path, number, match.group(2), match.group(1) == '"')
        if not path.startswith("tests/") and "_linux" not in path and "_windows" not in path:
            self.check_macos(path, text, code)
        if path.startswith("ui/") and path.split("/")[1] not in UI_LAYER_OF:
            self.say(path, 1, "the folder has no layer; add it to UI_LAYERS in tidy.py and to the diagram in ARCHITECTURE.md")
        if path.startswith(("ui/", "app/vivarium/")) and not place(path, LOOP_PLACES):
            for match in NESTED_LOOP.finditer(code):
                self.say(path, code.count("\n", 0, match.start()) + 1,
                         f"a widget must not run a nested event loop; use open(), popup() or chooseFiles(): {match.group(0)}")
        if place(path, MACHINES):
            for match in CLOCK.finditer(code):
                self.say(path, code.count("\n", 0, match.start()) + 1,
                         f"a state machine must get the time and random numbers from its caller: {match.group(0).strip()}")
        if not path.startswith("tests/"):
            for line, length, body in functions(code):
                if length > FUNCTION_LINES_MAX and not is_flat_switch(body):
                    self.say(path, line, f"the function has {length} lines; the limit is {FUNCTION_LINES_MAX}")

    def check_macos(self, path, text, code):
        for match in NOT_IN_LIBCXX.finditer(code):
            what = "std::from_chars of a floating-point number" if match.group(3) else match.group(0)
            self.say(path, code.count("\n", 0, match.end()) + 1, f"the C++ library of macOS lacks {what}")
        if "__APPLE__" not in code:  # a file that has it says what macOS does instead
            for match in [*LINUX_ONLY.finditer(code), *re.finditer(r'"/(proc|sys)/', text)]:
                self.say(path, code.count("\n", 0, match.start()) + 1,
                         f"macOS lacks {match.group(0)}; use it only in a file whose name ends in _linux")

    def check_include(self, path, line, name, own):
        if name in THREAD_HEADERS and not place(path, THREAD_PLACES):
            self.say(path, line, f"threads are allowed only in the modules listed in ARCHITECTURE.md: <{name}>")
        if name == "boost/asio.hpp" or name.startswith("boost/beast.hpp"):
            self.say(path, line, "include only the Asio headers that the file uses, not the whole library")
        if re.match(r"boost/(asio|beast|process)\b", name) and not place(path, ASIO_PLACES):
            self.say(path, line, f"Asio is allowed only in net, launch and the other ASIO_PLACES of tidy.py: {name}")
        if path.startswith("core/") and re.match(r"(Q[A-Z]|Qt[A-Z])", name):
            self.say(path, line, f"core/ must not use Qt: {name}")
        if path.startswith("ui/") and "QtConcurrent" in name and module_of(path) != "models":
            self.say(path, line, "only models may use QtConcurrent")
        if PLATFORM_HEADER.match(name) and not PLATFORM_FILE.search(path) and not path.startswith("tests/"):
            self.say(path, line, f"a platform-specific header is allowed only in a file named for the platform, such as _posix.cpp: {name}")
        if path.startswith("ui/"):
            self.check_ui_layer(path, line, name)
        if own:
            self.check_edge(path, line, name)

    def check_ui_layer(self, path, line, name):
        if name.startswith("../"):
            self.say(path, line, f'include a header of the console by its full path, which starts with "ui/": {name}')
        if not name.startswith("ui/"):
            return
        folder, target = path.split("/")[1], name.split("/")[1]
        if folder != target and {folder, target} <= UI_LAYER_OF.keys() and UI_LAYER_OF[target] >= UI_LAYER_OF[folder]:
            self.say(path, line, f"ui/{folder} includes {name}, but ui/{target} is not in a lower layer; see ARCHITECTURE.md")

    def check_edge(self, path, line, name):
        module, target = module_of(path), module_of(name) or name.split("/")[0]
        if module not in self.below:
            return  # this build leaves it out
        if target in self.below and target != module and target not in self.below[module]:
            self.say(path, line, f"{module} includes {name}, but does not depend on {target}")


def main():
    tree = Tree(sys.argv[1], pathlib.Path(sys.argv[2]).read_text().splitlines())
    found = tree.check() + tree.unmatched()
    print("\n".join(found) if found else "tidy")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
