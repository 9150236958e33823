"""Tests the scripts in installers/release on a small stand-in project.

CPack, NSIS, mksquashfs and osslsigncode are real. Apple's tools and gh are replaced by commands that record their arguments.
"""
import base64
import http.server
import os
import pathlib
import re
import subprocess
import tempfile
import threading
import unittest
import zipfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
VERSION = re.search(r"project\(vivarium VERSION ([\d.]+)", (ROOT / "CMakeLists.txt").read_text()).group(1)
WINDOWS_PROGRAM = "/usr/share/nsis/Stubs/zlib-amd64-unicode"
PROJECT = """cmake_minimum_required(VERSION 3.25)
project(vivarium VERSION 1.2.3 LANGUAGES NONE)
install(DIRECTORY files/ DESTINATION . USE_SOURCE_PERMISSIONS)
set(CPACK_PACKAGE_CONTACT "Example <example@vivarium.example>")
{}
include(CPack)
"""


def run(*command, **options):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, **options)
    assert done.returncode == 0, done.stdout
    return done.stdout


class ReleaseTest(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="vivarium release ")
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.build, self.dist, self.temporary = self.folder / "build", self.folder / "dist", self.folder / "tmp"
        self.temporary.mkdir()

    def write(self, name, content=b""):
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content)
        file.chmod(0o755)
        return file

    def configure(self, settings):
        """Configures a project that installs the directory "files"."""
        self.write("CMakeLists.txt", PROJECT.format(settings).encode())
        run("cmake", "-G", "Ninja", "-S", self.folder, "-B", self.build)

    def replace_command(self, name, script=""):
        self.write(f"commands/{name}", f'#!/bin/sh\necho "{name} $*" >>"{self.folder}/calls"\n{script}\n'.encode())

    def calls(self):
        return (self.folder / "calls").read_text().splitlines()

    def release(self, script, *arguments, succeeds=True, **variables):
        """Runs a script with only these variables, checks that it leaves no temporary file, and returns its output."""
        environment = {"PATH": f"{self.folder}/commands:{os.environ['PATH']}", "TMPDIR": self.temporary, **variables}
        done = subprocess.run([ROOT / "installers/release" / script, *arguments], env=environment, cwd=self.folder, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(succeeds, done.returncode == 0, done.stdout)
        self.assertEqual([], list(self.temporary.iterdir()))
        return done.stdout

    def assert_refused(self, script, *arguments, reason, **variables):
        self.assertIn(reason, self.release(script, "build", "dist", *arguments, succeeds=False, **variables))
        self.assertFalse(self.dist.exists())

    def assert_each_secret_is_required(self, script, secrets):
        for name in secrets:
            with self.subTest(name):  # GitHub passes a secret that does not exist as an empty string.
                self.assert_refused(script, reason=f"also requires {name}.", **{**secrets, name: ""})

    def delivered(self):
        return sorted(file.name for file in self.dist.iterdir())


class Publishing(ReleaseTest):
    def test_only_the_tag_of_the_version_is_accepted(self):
        self.release("check-tag", f"v{VERSION}")
        for tag in (VERSION, f"v{VERSION}.1", f"v{VERSION}-rc1", ""):
            self.assertIn(f"use the tag v{VERSION}", self.release("check-tag", tag, succeeds=False))

    def test_all_files_are_uploaded_with_their_checksums(self):
        self.replace_command("gh")
        self.write("dist/vivarium.zip", b"zip")
        self.write("dist/vivarium.deb", b"deb")
        self.release("publish", "v0", "dist", succeeds=False)
        self.release("publish", f"v{VERSION}", "dist")
        self.assertEqual("vivarium.deb: OK\nvivarium.zip: OK\n", run("sha256sum", "--check", "SHA256SUMS", cwd=self.dist))
        call, = self.calls()
        self.assertRegex(call, rf"^gh release create v{VERSION} --draft .* dist/vivarium.deb dist/vivarium.zip dist/SHA256SUMS$")
        self.assertNotIn("no package", call)

    def test_an_incomplete_release_is_marked_and_an_empty_one_is_refused(self):
        self.replace_command("gh")
        self.assertIn("contains no packages", self.release("publish", f"v{VERSION}", "dist", succeeds=False))

        self.write("dist/vivarium.deb", b"deb")
        self.release("publish", f"v{VERSION}", "dist", INCOMPLETE="true")
        call, = self.calls()
        self.assertIn("Some platforms have no package", call)


class Linux(ReleaseTest):
    RUNTIME = b"\x7fELF\2\1\1\0AI\2".ljust(64, b"\0")

    def setUp(self):
        super().setUp()
        self.write("main.cpp", b'#include <cstdio>\nint main() { std::puts("started"); }\n')
        run("g++", "-g", "main.cpp", "-o", self.write("files/bin/vivarium"), cwd=self.folder)
        self.write("build/bin/vivarium", (self.folder / "files/bin/vivarium").read_bytes())
        self.write("files/share/applications/io.vivarium.Vivarium.desktop")
        self.write("files/share/icons/hicolor/scalable/apps/vivarium.svg")
        self.configure("set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)")

    def test_the_debian_package_names_its_distribution_and_maintainer(self):
        self.release("debian", "build", "dist", MAINTAINER="A Name <name@vivarium.example>")
        symbols, name = self.delivered()
        self.assertEqual(name.replace("vivarium", "vivarium-dbgsym").replace(".deb", ".ddeb"), symbols)
        self.assertRegex(name, r"^vivarium_1\.2\.3_[a-z]+[\d.]*_\w+\.deb$")
        self.assertEqual("A Name <name@vivarium.example>\n", run("dpkg-deb", "--field", self.dist / name, "Maintainer"))

    def test_the_appimage_is_the_runtime_followed_by_the_programs(self):
        self.release("appimage", "build", "dist", self.write("runtime", self.RUNTIME))
        image = self.dist / f"vivarium-1.2.3-{os.uname().machine}.AppImage"
        self.assertEqual(["vivarium-1.2.3-Linux-debug.tar.gz", "vivarium-1.2.3-Linux.tar.gz", image.name], self.delivered())
        self.assertTrue(image.read_bytes().startswith(self.RUNTIME) and os.access(image, os.X_OK))
        contents = self.folder / "contents"
        run("unsquashfs", "-offset", str(len(self.RUNTIME)), "-dest", contents, image)
        self.assertEqual("started\n", run(contents / "AppRun"))
        for name in ("io.vivarium.Vivarium.desktop", "vivarium.svg", ".DirIcon"):
            self.assertTrue((contents / name).is_file(), name)

    def test_a_quick_build_is_refused(self):
        run("cmake", "-DVIV_QUICK_BUILD:BOOL=ON", self.build)
        for script in ("debian", "archive"):
            self.assert_refused(script, reason="build is a quick build")

    def test_a_file_that_is_not_a_runtime_is_refused(self):
        self.assert_refused("appimage", self.write("runtime", b"<html>Not Found</html>"), reason="is not an AppImage runtime")


class TimestampHandler(http.server.BaseHTTPRequestHandler):
    """An RFC 3161 timestamp authority, which uses the files in the directory server.folder."""

    def do_POST(self):
        query = self.rfile.read(int(self.headers["Content-Length"]))
        reply = subprocess.run(["openssl", "ts", "-reply", "-config", "time.cnf", "-section", "time", "-queryfile", "/dev/stdin"],
                               input=query, cwd=self.server.folder, capture_output=True, check=True).stdout
        self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Type: application/timestamp-reply\r\n"
                         b"Content-Length: %d\r\n\r\n%s" % (len(reply), reply))


class Windows(ReleaseTest):
    def setUp(self):
        super().setUp()
        for name in ("files/viv.exe", "build/bin/viv.exe"):
            self.write(name, pathlib.Path(WINDOWS_PROGRAM).read_bytes())
        self.configure(f'include("{ROOT}/installers/windows/installer.cmake")')

    def secrets(self):
        """Creates a certificate and starts a timestamp authority."""
        for name, usage in (("code", "codeSigning"), ("time", "critical,timeStamping")):
            run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}",
                "-addext", f"extendedKeyUsage={usage}", "-keyout", f"{name}.key", "-out", f"{name}.pem", cwd=self.folder)
        run("openssl", "pkcs12", "-export", "-in", "code.pem", "-inkey", "code.key", "-passout", "pass:open sesame",
            "-out", "code.p12", cwd=self.folder)
        self.write("time.cnf", b"[time]\nserial=serial\nsigner_cert=time.pem\nsigner_key=time.key\nsigner_digest=sha256\n"
                               b"default_policy=1.2.3\ndigests=sha256\n")
        server = http.server.HTTPServer(("127.0.0.1", 0), TimestampHandler)
        server.folder = self.folder
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return {"WINDOWS_CERTIFICATE": base64.b64encode((self.folder / "code.p12").read_bytes()),
                "WINDOWS_CERTIFICATE_PASSWORD": "open sesame", "WINDOWS_TIMESTAMP_URL": f"http://127.0.0.1:{server.server_port}"}

    def test_without_secrets_the_files_are_unsigned(self):
        self.assertIn("not signed", self.release("windows", "build", "dist"))
        self.assertEqual(["vivarium-1.2.3-win64-debug.tar.gz", "vivarium-1.2.3-win64.exe", "vivarium-1.2.3-win64.zip"], self.delivered())

    def test_the_installer_and_the_programs_are_signed_and_timestamped(self):
        self.release("windows", "build", "dist", **self.secrets())
        with zipfile.ZipFile(self.dist / "vivarium-1.2.3-win64.zip") as archive:
            program = archive.extract("vivarium-1.2.3-win64/viv.exe", self.folder)
        for file in (program, self.dist / "vivarium-1.2.3-win64.exe"):
            report = run("osslsigncode", "verify", "-CAfile", "code.pem", "-TSA-CAfile", "time.pem", "-in", file, cwd=self.folder)
            self.assertIn("Timestamp Server Signature verification: ok", report)

    def test_nothing_is_delivered_if_signing_is_impossible(self):
        secrets = self.secrets()
        self.assert_each_secret_is_required("windows", secrets)
        self.assert_refused("windows", reason="certificate.p12", **{**secrets, "WINDOWS_CERTIFICATE_PASSWORD": "wrong"})


@unittest.skipUnless("\nID=debian\n" in pathlib.Path("/etc/os-release").read_text(), "the script runs only on Debian")
class WindowsLibraries(ReleaseTest):
    """Runs installers/windows/libraries with stand-ins for apt and for the build tools."""

    def rebuilt(self, fixed):
        """Returns the libraries that are built if the security suite has version 2 of the library `fixed`."""
        self.replace_command("apt-get", f"""for name; do :; done; version=1
            [ "$name" != {fixed} ] || ! grep -q -- '-security main' "{self.folder}/cache/apt/sources.list" || version=2
            case "$*" in *--print-uris*) echo "URI ${{name}}_$version.dsc" ;; *--download-only*) touch "${{name}}_$version.dsc" ;; esac""")
        return re.findall(r"== Building (\S+)", self.release("../windows/libraries", self.folder / "cache", "--without-qt"))

    def test_a_security_update_rebuilds_that_library(self):
        self.replace_command("dpkg-source", "mkdir -p source/debian; cd source; touch debian/copyright CMakeLists.txt;"
                                            "mkdir expat; touch expat/expat_config.h.cmake;"
                                            "ln -s /bin/true Configure; ln -s /bin/true configure")
        for name in ("cmake", "make"):
            self.replace_command(name)
        self.assertIn("openssl", self.rebuilt(fixed="none"))
        self.assertEqual(["openssl"], self.rebuilt(fixed="openssl"))
        self.assertEqual([], self.rebuilt(fixed="openssl"))


class MacOS(ReleaseTest):
    SECRETS = {"MACOS_CERTIFICATE": "a2V5", "MACOS_CERTIFICATE_PASSWORD": "sesame", "MACOS_NOTARY_KEY": "key",
               "MACOS_NOTARY_KEY_ID": "id", "MACOS_NOTARY_ISSUER": "issuer"}
    IMAGE, SYMBOLS = "vivarium-1.2.3-Darwin.dmg", "vivarium-1.2.3-Darwin-debug.tar.gz"

    def setUp(self):
        super().setUp()
        for name in ("MacOS/Vivarium", "MacOS/viv", "Frameworks/QtCore.framework/QtCore", "PlugIns/libqcocoa.dylib"):
            self.write(f"files/Vivarium.app/Contents/{name}")
        # CPack cannot create a disk image on Linux. Like its DragNDrop generator, its External generator stages the files.
        script = self.write("image.cmake", f'file(TOUCH "${{CPACK_PACKAGE_DIRECTORY}}/{self.IMAGE}")'.encode())
        self.configure(f'set(CPACK_GENERATOR External)\nset(CPACK_EXTERNAL_ENABLE_STAGING ON)\n'
                       f'set(CPACK_EXTERNAL_PACKAGE_SCRIPT "{script}")')
        self.write("commands/uname", b"#!/bin/sh\necho Darwin\n")
        self.write("commands/dsymutil", b'#!/bin/sh\nmkdir "$3"\n')
        self.replace_command("codesign")
        self.replace_command("security", """[ "$*" != "list-keychains -d user" ] || echo '    "/Users/a b/login.keychain-db"'""")
        self.replace_command("xcrun", """echo '{"id": "17", "status": "Accepted"}'""")

    def test_without_secrets_the_image_is_unsigned(self):
        self.assertIn("neither signed nor notarised", self.release("macos", "build", "dist"))
        self.assertEqual([self.SYMBOLS, self.IMAGE], self.delivered())
        self.assertFalse((self.folder / "calls").exists())
        self.assertEqual(["Vivarium.dSYM", "viv.dSYM"], sorted(re.findall(r"\w+\.dSYM", run("tar", "-tf", self.dist / self.SYMBOLS))))

    def test_a_bundle_is_rejected_unless_it_starts_with_its_own_libraries(self):
        def deploy(console, succeeds):
            loads = '[ "$DYLD_PRINT_LIBRARIES" ] && printf "dyld[7]: <0A-1B> %s\\n" "$0" /usr/lib/libc++.1.dylib'
            self.write("files/Vivarium.app/Contents/MacOS/viv", f"#!/bin/sh\n{loads}\n".encode())
            self.write("files/Vivarium.app/Contents/MacOS/Vivarium", f"#!/bin/sh\n{loads} {console}\n".encode())
            return self.release("../macos/deploy", "true", "files/Vivarium.app", succeeds=succeeds)

        deploy("/System/Library/Frameworks/AppKit", succeeds=True)
        self.assertIn("another Mac: /opt/homebrew/lib/QtSvg", deploy("/opt/homebrew/lib/QtSvg", succeeds=False))
        self.assertIn("from the bundle: Library not loaded", deploy("; echo Library not loaded; exit 134", succeeds=False))

    def test_the_bundle_is_signed_from_the_inside_and_the_image_is_notarised(self):
        self.release("macos", "build", "dist", **self.SECRETS)
        self.assertEqual([self.SYMBOLS, self.IMAGE], self.delivered())
        signed = [call for call in self.calls() if call.startswith("codesign --force")]
        self.assertIn("/QtCore.framework", signed[0])
        self.assertIn("/libqcocoa.dylib", signed[0])
        self.assertEqual(["viv", "Vivarium.app", self.IMAGE], [call.rpartition("/")[2] for call in signed[1:]])
        self.assertEqual([True, True, True, False], ["--options runtime" in call for call in signed])
        self.assertRegex("\n".join(self.calls()), r"list-keychains -d user -s .*signing.keychain-db /Users/a b/login.keychain-db\n")
        self.assertEqual([["xcrun", "notarytool"], ["xcrun", "stapler"], ["security", "delete-keychain"]],
                         [call.split()[:2] for call in self.calls()[-3:]])

    def test_nothing_is_delivered_if_signing_or_notarisation_fails(self):
        self.assert_each_secret_is_required("macos", self.SECRETS)
        self.replace_command("xcrun", """echo '{"id": "17", "status": "Invalid"}'""")
        self.assert_refused("macos", reason="Apple did not notarise", **self.SECRETS)
        self.assertIn("delete-keychain", self.calls()[-1])
        self.replace_command("codesign", 'case "$*" in *.dylib*) exit 1 ;; esac')
        self.assert_refused("macos", reason="sign.cmake", **self.SECRETS)


if __name__ == "__main__":
    unittest.main()
