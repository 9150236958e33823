"""Checks that a packaged Linux program is hardened, fully optimised and stripped, and that its debug symbols belong to it."""
import re
import subprocess


def output(*command):
    return subprocess.run(command, env={"PATH": "/usr/bin:/bin"}, capture_output=True, text=True, check=True).stdout


def build_id(program):
    return re.search(r"Build ID: (\w+)", output("readelf", "--notes", program))[1]


def assert_release_build(test, program, symbols):
    """Makes the assertions with the unittest case `test`. `symbols` is the program's separate debug file."""
    headers = output("readelf", "--wide", "--program-headers", "--section-headers", "--dynamic", program)
    test.assertRegex(headers, r"FLAGS_1.* PIE")
    test.assertRegex(headers, r"FLAGS_1.* NOW")  # With GNU_RELRO, this makes all relocations read-only.
    test.assertIn("GNU_RELRO", headers)
    test.assertRegex(headers, r"GNU_STACK.* RW ", "the stack is executable")
    test.assertNotRegex(headers, r"\.symtab|\.debug_", "the program is not stripped")

    imports = output("nm", "--dynamic", "--undefined-only", program)
    test.assertEqual(["__stack_chk_fail"], re.findall(r"__stack_chk_fail", imports))
    test.assertNotEqual([], re.findall(r"__\w+_chk@", imports), "the program calls no fortified function")

    test.assertEqual(build_id(program), build_id(symbols))
    functions = output("nm", "--defined-only", symbols)
    main = re.search(r"^(\w+) T main$", functions, re.M)[1]
    test.assertRegex(output("addr2line", "--exe", symbols, main), r"/main\.cpp:[1-9]")
    # Each std::unique_ptr reaches its pointer through this trivial function, which is inlined unless a source is compiled with -O0.
    test.assertEqual(0, functions.count("7_M_headE"), "the program contains unoptimised code")
