"""Stages incidents on three real servers, and returns their logs.

Each incident runs in its own network and mount namespaces, with its own firewall, hosts files and disks. It requires nft.
The release "classpath" is the one of INTEROP_CLASSPATH, which must include Log4j 1 or Logback.
To record the logs in tests/vectors/logs again, run this file with that directory and, optionally, the names of releases.
"""
import gzip
import pathlib
import re
import subprocess
import sys
from collections.abc import Callable

from kazoo.client import KazooClient

import peers
import releases_test

RELEASES = ("3.4.13", "3.8.0", "3.9.3", "vivarium")
NAMESPACES = ["unshare", "--map-root-user", "--mount", "--net"]
ROOT = pathlib.Path("/srv")
HOSTS = "127.0.0.1 localhost\n10.0.0.1 zk1\n10.0.0.2 zk2\n10.0.0.3 zk3\n10.0.0.4 zk4\n"
LAYOUT = "%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n"
LOGBACK = f"""<configuration>
<appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>{LAYOUT}</pattern></encoder></appender>
<root level="INFO"><appender-ref ref="CONSOLE"/></root>
</configuration>
"""
LOG4J = f"""log4j.rootLogger=INFO, CONSOLE
log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
log4j.appender.CONSOLE.layout.ConversionPattern={LAYOUT}
"""
LONG_ELECTION = r"Notification time out: 25600|\A(?>[\s\S]*?vote sent to server 3){8}"


def run(command: str) -> None:
    subprocess.run(command, shell=True, check=True)


class Member(peers.Server):
    """A server that has its own hosts file and a small disk."""

    def __init__(self, release: str, sid: int) -> None:
        folder = ROOT / f"zk{sid}"
        run(f"mkdir {folder} && mount -t tmpfs -o size=4m tmpfs {folder}")
        members = "".join(f"server.{each}=zk{each}:2888:3888\n" for each in (1, 2, 3))
        config = (f"tickTime=1000\ninitLimit=10\nsyncLimit=5\ndataDir={folder}/data\nclientPort={2180 + sid}\n"
                  f"preAllocSize=64\nadmin.enableServer=false\n{members}")
        super().__init__("vivarium" if release == "vivarium" else "apache", folder, sid, 2180 + sid, config)

        self.log = ROOT / f"zk{sid}.log"
        self.hosts = ROOT / f"zk{sid}.hosts"
        self.hosts.write_text(HOSTS)
        self.environment = {"HOME": str(ROOT)}
        if release == "classpath":
            self.classpath = f"{ROOT}:{peers.JAVA_CLASSPATH}"
        elif self.kind == "apache":
            jars = releases_test.classpath(release).replace("slf4j-simple", "slf4j-log4j12")
            self.classpath = f"{ROOT}:{releases_test.RELEASES}/3.4.13/usr/share/java/log4j-1.2.jar:{jars}"

    def command(self) -> list[str]:
        return ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', str(self.hosts), *super().command()]

    def await_log(self, pattern: str, count: int = 1, offset: int = 0) -> None:
        peers.wait_for(f"{self} to log {pattern}", lambda: len(re.findall(pattern, self.log_since(offset))) >= count)


def start(*members: Member) -> None:
    for member in members:
        member.start()


def settle(action: Callable[[], object], *members: Member) -> None:
    """Runs the action, and waits until the members have joined a quorum after it."""
    offsets = [member.log_size() for member in members]
    action()
    for member, offset in zip(members, offsets):
        member.await_log(r"Have quorum of|Getting a (diff|snapshot)|serving clients in", offset=offset)
        peers.wait_for(f"{member} to serve", member.mode)


def start_healthy(one: Member, two: Member, three: Member) -> None:
    """Starts the ensemble so that server 3 leads."""
    settle(lambda: start(two, three), two, three)
    settle(one.start, one)


def add_firewall_rule(rule: str) -> None:
    run(f"nft 'add table inet t; add chain inet t c {{ type filter hook input priority 0; }}; add rule inet t c {rule}'")


def rolling_restart(one: Member, two: Member, three: Member) -> None:
    start_healthy(one, two, three)
    for member in (one, two):
        member.stop()
        settle(member.start, member)
    settle(three.stop, one, two)
    settle(three.start, three)


def leader_killed(one: Member, two: Member, three: Member) -> None:
    start_healthy(one, two, three)
    settle(three.kill, one, two)


def leader_paused(one: Member, two: Member, three: Member) -> None:
    start_healthy(one, two, three)
    settle(three.freeze, one, two)
    settle(three.thaw, three)


def election_ports_blocked(*members: Member) -> None:
    add_firewall_rule("tcp dport 3888 drop")
    start(*members)
    for member in members:
        member.await_log(r"Cannot open channel|cannot reach the election", 2)


def quorum_ports_blocked(one: Member, two: Member, three: Member) -> None:
    add_firewall_rule("tcp dport 2888 drop")
    start(two, three)
    three.await_log("LEADING")
    one.start()
    three.await_log(r"Timeout while waiting for epoch|still cannot join")
    for member in (one, two):
        member.await_log(r"Exception when following|lost the connection to the leader|timed out waiting for a packet")


def peer_name_unresolved(one: Member, two: Member, three: Member) -> None:
    one.hosts.write_text(HOSTS.replace("zk3", "other"))
    settle(lambda: start(two, three), two, three)
    one.start()
    one.await_log(LONG_ELECTION)


def own_name_loopback(one: Member, two: Member, three: Member) -> None:
    add_firewall_rule("ip daddr 127.0.1.1 tcp dport 3888 reject with tcp reset")  # As from another machine.
    one.hosts.write_text(HOSTS.replace("10.0.0.1", "127.0.1.1"))
    settle(lambda: start(two, three), two, three)
    one.start()
    one.await_log(LONG_ELECTION)


def duplicate_myid(one: Member, two: Member, three: Member) -> None:
    """The first machine also has the ID 2. As in a container, the line of its ID has its own address."""
    (one.data / "myid").write_text("2\n")
    one.config.write_text(one.config.read_text().replace("1=zk1", "1=zk2").replace("2=zk2", "2=zk1"))
    start(one, two)
    for member in (one, two):
        member.await_log(LONG_ELECTION)


def server_lists_differ(one: Member, two: Member, three: Member) -> None:
    """Server 1 also lists a retired server, so it needs three votes, and two survivors elect no leader."""
    one.config.write_text(one.config.read_text() + "server.4=zk4:2888:3888\n")
    start(two, three)
    three.await_log(r"Have quorum of|serving clients in")
    one.start()
    one.await_log(LONG_ELECTION + r"|Getting a|serving clients in")
    offset = two.log_size()
    three.stop()
    two.await_log(LONG_ELECTION + r"|Timeout while waiting for epoch|timed out waiting for a quorum", offset=offset)


def disk_full(one: Member, two: Member, three: Member) -> None:
    start_healthy(one, two, three)
    run(f"! cat /dev/zero >{one.folder}/filler 2>/dev/null")
    client = KazooClient(three.address)
    client.start(60)
    for number in range(5):
        client.create(f"/order{number}", b"x" * 100000)
    client.stop()
    one.await_log("No space left on device")


INCIDENTS = {each.__name__.replace("_", "-"): each for each in (
    rolling_restart, leader_killed, leader_paused, election_ports_blocked, quorum_ports_blocked, peer_name_unresolved,
    own_name_loopback, duplicate_myid, server_lists_differ, disk_full)}


def print_logs(release: str, incident: str) -> None:
    """Stages the incident in the current namespaces. Omits the lines that describe the machine."""
    run(f"ip link set lo up && mount -t tmpfs tmpfs {ROOT} && for n in 1 2 3 4; do ip address add 10.0.0.$n dev lo; done")
    run(f"echo 'hosts: files' >{ROOT}/nsswitch.conf && mount --bind {ROOT}/nsswitch.conf /etc/nsswitch.conf")
    (ROOT / "log4j.properties").write_text(LOG4J)
    (ROOT / "logback.xml").write_text(LOGBACK)

    members = [Member(release, sid) for sid in (1, 2, 3)]
    try:
        INCIDENTS[incident](*members)
    finally:
        logs = {member.sid: member.log_text() for member in members if member.log.exists()}
        for member in members:
            member.kill()
        for sid, log in logs.items():
            for line in log.splitlines():
                if not re.search(r"environment:(?!zookeeper\.version)|^SLF4J", line):
                    print(f"zk{sid} | {line}")


def stage(release: str, incident: str) -> str:
    """Returns the logs of all servers, with Docker Compose's prefixes."""
    code = f"import staged_incidents; staged_incidents.print_logs({release!r}, {incident!r})"
    ran = subprocess.run([*NAMESPACES, "env", f"VIV={peers.VIV}", sys.executable, "-c", code], cwd=pathlib.Path(__file__).parent,
                         capture_output=True, text=True)
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout


def record(directory: pathlib.Path, release: str, incident: str) -> None:
    (directory / release).mkdir(parents=True, exist_ok=True)
    (directory / release / f"{incident}.log.gz").write_bytes(gzip.compress(stage(release, incident).encode(), mtime=0))


if __name__ == "__main__":
    for name in sys.argv[2:] or RELEASES:
        for each in INCIDENTS:
            record(pathlib.Path(sys.argv[1]), name, each)
