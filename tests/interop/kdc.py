"""A real MIT Kerberos KDC for tests (Debian's krb5-kdc, krb5-admin-server and krb5-user).

It listens on a free loopback port, keeps everything in a temporary directory, and uses neither DNS nor the system's
Kerberos files. It starts in a fraction of a second.

    with Kdc() as kdc:
        server_keytab = kdc.keytab("zookeeper/localhost")       # Creates the principal too.
        cache = kdc.cache("alice")                              # A ticket cache, as after kinit.
        jaas = kdc.jaas("Server", "zookeeper/localhost") + kdc.jaas("Client", "alice", cache=cache)
        subprocess.run(["java", *kdc.java_options, ...], env={**os.environ, **kdc.environment(cache)})

Run as a program, it serves the C++ tests; see main().
"""
import json
import os
import pathlib
import re
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import time

REALM = "EXAMPLE.TEST"

CLIENT_CONFIG = """\
[libdefaults]
    default_realm = {realm}
    dns_lookup_kdc = false
    dns_lookup_realm = false
    dns_uri_lookup = false
    dns_canonicalize_hostname = false
    rdns = false
    qualify_shortname = ""
    udp_preference_limit = 1
[realms]
    {realm} = {{
        kdc = 127.0.0.1:{port}
    }}
[domain_realm]
    localhost = {realm}
"""

KDC_CONFIG = """\
[kdcdefaults]
    kdc_listen = 127.0.0.1:{port}
    kdc_tcp_listen = 127.0.0.1:{port}
[realms]
    {realm} = {{
        database_name = {folder}/principals
        key_stash_file = {folder}/stash
        acl_file = {folder}/kadm5.acl
        max_life = 10h
        max_renewable_life = 7d
        supported_enctypes = aes256-cts-hmac-sha1-96:normal
    }}
[dbmodules]
    {realm} = {{
        db_library = db2
        disable_last_success = true
        disable_lockout = true
    }}
[logging]
    default = FILE:{folder}/kdc.log
"""


def _program(name):
    found = shutil.which(name, path=os.pathsep.join([os.environ.get("PATH", ""), "/usr/sbin", "/usr/bin"]))
    if not found:
        raise RuntimeError(f"{name} is not installed. Run installers/setup --tests.")
    return found


def _free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def _ticket_times(data):
    """Returns the offset of the ticket-granting ticket's four times in a cache file of version 4."""
    at = 4 + int.from_bytes(data[2:4], "big")

    def number(size=4):
        nonlocal at
        at += size
        return int.from_bytes(data[at - size:at], "big")

    def string():
        size = number()
        number(size)
        return data[at - size:at]

    def principal():
        number()  # The name type.
        return [string() for _ in range(number() + 1)]  # The realm comes first.

    principal()
    while at < len(data):
        principal()  # The client.
        server = principal()
        number(2), string()  # The session key.
        if server[1] == b"krbtgt":
            return at
        number(16 + 1 + 4)  # The times and the flags.
        for _list in ("addresses", "authorisation data"):
            for _ in range(number()):
                number(2), string()
        string(), string()  # The tickets.
    raise AssertionError("The cache has no ticket-granting ticket.")


class Kdc:
    """A running KDC. Names without a realm are in `realm`. Call close(), or use the object in a `with` statement."""

    def __init__(self, realm=REALM):
        self.realm = realm
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="vivarium-kdc-"))
        self.config = self.folder / "krb5.conf"
        self.java_options = [f"-Djava.security.krb5.conf={self.config}"]
        self.process = None
        self._files = 0
        self._keytabs = {}
        self._principals = set()
        try:
            self._configure()
            self._run("kdb5_util", "-r", realm, "create", "-s", input="master password\n" * 2)
            for _ in range(5):  # Another process may take the port before the KDC does.
                if self._listen():
                    return
                self._configure()
            raise AssertionError(f"The KDC did not start:\n{self.log_text()}")
        except BaseException:
            self.close()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *exception):
        self.close()

    def close(self):
        self.stop()
        shutil.rmtree(self.folder, ignore_errors=True)

    def stop(self):
        """Makes the KDC unreachable. Tickets that it has issued remain valid."""
        if self.process:
            self.process.kill()
            self.process.wait()
            self.process = None

    def start(self):
        """Starts the KDC again, on the same port."""
        if not self._listen():
            raise AssertionError(f"The KDC did not start again:\n{self.log_text()}")

    def environment(self, cache=None):
        """Returns the variables for a process that uses this KDC. Without `cache`, its default ticket cache is empty."""
        return {"KRB5_CONFIG": str(self.config), "KRB5_KDC_PROFILE": str(self.folder / "kdc.conf"),
                "KRB5CCNAME": f"FILE:{cache or self.folder / 'no-cache'}", "KRB5RCACHEDIR": str(self.folder),
                "KRB5_KTNAME": f"FILE:{self.folder / 'no-keytab'}", "KRB5_CLIENT_KTNAME": f"FILE:{self.folder / 'no-keytab'}"}

    def principal(self, name):
        """Returns the name with its realm."""
        return name if "@" in name else f"{name}@{self.realm}"

    def admin(self, *commands):
        """Runs commands of kadmin, such as "modprinc -maxlife 5m alice"."""
        for command in commands:
            self._run("kadmin.local", "-r", self.realm, "-p", "root/admin", *command.split())

    def add(self, *names):
        """Creates the principals that do not exist yet, with random keys."""
        for name in map(self.principal, names):
            if name not in self._principals:
                self.admin(f"addprinc -randkey {name}")
                self._principals.add(name)

    def keytab(self, *names):
        """Returns the path of a keytab with the keys of these principals, which are created if necessary."""
        names = tuple(map(self.principal, names))
        if names not in self._keytabs:
            self.add(*names)
            self._keytabs[names] = self._new_file("keytab")
            self.admin(f"ktadd -norandkey -k {self._keytabs[names]} {' '.join(names)}")
        return self._keytabs[names]

    def change_key(self, name):
        """Gives the principal a new key. Existing keytabs become outdated, and keytab() writes new ones."""
        self.admin(f"cpw -randkey {self.principal(name)}")
        self._keytabs.clear()

    def cache(self, name, lifetime="1h", renewable=None, path=None):
        """Runs kinit for the principal, and returns the path of the ticket cache. Durations look like "90s" or "2h"."""
        path = path or self._new_file("cache")
        self._run("kinit", "-k", "-t", str(self.keytab(name)), "-c", f"FILE:{path}", "-l", lifetime,
                  *(["-r", renewable] if renewable else []), self.principal(name))
        return path

    def age(self, cache, seconds):
        """Makes a client see the cache's ticket-granting ticket as that much older. The KDC still accepts the ticket."""
        data = bytearray(pathlib.Path(cache).read_bytes())
        at = _ticket_times(data)
        struct.pack_into(">3I", data, at, *(each and each - int(seconds) for each in struct.unpack_from(">3I", data, at)))
        pathlib.Path(cache).write_bytes(data)

    def seconds_left(self, cache):
        """Returns the time until the cache's ticket-granting ticket expires."""
        data = pathlib.Path(cache).read_bytes()
        return struct.unpack_from(">3I", data, _ticket_times(data))[2] - int(time.time())

    def skew(self, cache, seconds):
        """Makes the clock of a client that uses this cache wrong by that much. It works for MIT's library, not for Java."""
        data = pathlib.Path(cache).read_bytes()
        header = struct.pack(">HHHii", 12, 1, 8, int(seconds), 0)
        pathlib.Path(cache).write_bytes(data[:2] + header + data[4 + int.from_bytes(data[2:4], "big"):])

    def logins(self, name):
        """Returns how many ticket-granting tickets the KDC has issued to the principal, not counting renewals."""
        return len(re.findall(rf"AS_REQ .* ISSUE: .* {re.escape(self.principal(name))} for ", self.log_text()))

    def jaas(self, section, name, cache=None):
        """Returns a JAAS section that logs in as the principal, from the ticket cache if one is given, or else from a keytab."""
        source = f'useTicketCache=true ticketCache="{cache}"' if cache else f'useKeyTab=true storeKey=true keyTab="{self.keytab(name)}"'
        return (f"{section} {{\n    com.sun.security.auth.module.Krb5LoginModule required\n"
                f'    {source} doNotPrompt=true principal="{self.principal(name)}";\n}};\n')

    def log_text(self):
        """Returns the KDC's log, which has a line with AS_REQ or TGS_REQ for each request."""
        log = self.folder / "kdc.log"
        return log.read_text(errors="replace") if log.exists() else ""

    def _configure(self):
        self.port = _free_port()
        values = {"realm": self.realm, "port": self.port, "folder": self.folder}
        self.config.write_text(CLIENT_CONFIG.format(**values))
        (self.folder / "kdc.conf").write_text(KDC_CONFIG.format(**values))

    def _listen(self):
        """Starts the KDC and waits until it serves. Returns false if it exits instead."""
        started = self.log_text().count("commencing operation")
        self.process = subprocess.Popen([_program("krb5kdc"), "-n", "-r", self.realm], env={**os.environ, **self.environment()},
                                        stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        deadline = time.monotonic() + 60
        while self.process.poll() is None and time.monotonic() < deadline:
            if self.log_text().count("commencing operation") > started:
                return True
            time.sleep(0.005)  # The polling interval.
        self.stop()
        return False

    def _new_file(self, suffix):
        self._files += 1
        return self.folder / f"{self._files}.{suffix}"

    def _run(self, program, *arguments, input=""):
        done = subprocess.run([_program(program), *arguments], env={**os.environ, **self.environment()}, input=input, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=60)
        if done.returncode != 0:
            raise AssertionError(f"{program} {' '.join(arguments)} failed:\n{done.stdout}")


def main():
    """Runs a KDC until standard input ends.

    Each input line is a method of Kdc and its arguments, separated by tabs. The result is printed as one line: a path as
    it is, a dictionary as NAME=VALUE pairs separated by tabs, and anything else as JSON."""
    with Kdc() as kdc:
        for line in sys.stdin:
            method, *arguments = line.rstrip("\n").split("\t")
            result = getattr(kdc, method)(*arguments)
            if isinstance(result, dict):
                print("\t".join(f"{name}={value}" for name, value in result.items()), flush=True)
            else:
                print(result if isinstance(result, os.PathLike) else json.dumps(result), flush=True)


if __name__ == "__main__":
    main()
