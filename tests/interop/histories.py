"""Injects faults into real servers while clients write and read, then checks the history with order.py.

    histories.py [--servers vivarium,vivarium,apache] [--faults N] [--seed N]

The seed selects one fault at a time: kill -9, a pause, a one-way network cut, a full disk, or killing all servers at once.
A fault lasts for a number of client operations, not a fixed time. The seed determines the requests and faults, but not the
servers' timing.
"""
import argparse
import contextlib
import itertools
import random
import resource
import struct
import sys
import threading

import order
import peers
from proxy import between
from raw import RawClient, session_at, text

GET_DATA, SET_DATA = 4, 5
BAD_VERSION = -103
REGISTERS = ["/left", "/right"]
PATIENCE = 2.0  # Seconds that a client waits for a response before it tries another server.
SESSION_MS = 6000


class Client:
    """Writes and reads on its own thread until stopped. After a lost connection it moves to another server, keeping its
    session and last zxid."""

    def __init__(self, number, servers, count, seed):
        self.servers, self.count, self.chance = servers, count, random.Random(seed * 100 + number)
        self.number, self.sent, self.done = number, 0, 0
        self.writes = {register: [] for register in REGISTERS}
        self.view = []
        self.session, self.password, self.zxid = 0, bytes(16), 0
        self.stopping = threading.Event()
        self.thread = threading.Thread(target=self.live, daemon=True)

    def live(self):
        while not self.stopping.is_set():
            with contextlib.suppress(OSError, struct.error):
                raw = self.connect()
                try:
                    while not self.stopping.is_set():
                        self.ask(raw)
                        self.done += 1
                finally:
                    raw.vanish()
            self.stopping.wait(0.02)

    def connect(self):
        server = self.chance.choice(self.servers)
        raw = RawClient(server.client_port, SESSION_MS, self.session, self.password, self.zxid, patience=PATIENCE)
        self.session, self.password = raw.session, raw.password  # 0 means expired; the next attempt opens a new session.
        if raw.timeout_ms <= 0:
            self.session, self.password = 0, bytes(16)
            raw.vanish()
            raise ConnectionError("the session has expired")
        return raw

    def ask(self, raw):
        register = self.chance.choice(REGISTERS)
        if self.chance.random() < 0.5:
            error, zxid, body = raw.request(GET_DATA, text(register) + b"\0")
            assert error == 0, f"{register} cannot be read: {error}"
            size = struct.unpack(">i", body[:4])[0]
            self.learn(register, zxid, body[4:4 + size], body[4 + size:])
            return
        last = next((seen.version for seen in reversed(self.view) if seen.register == register), 0)
        expected = last if self.chance.random() < 0.3 else None
        self.sent += 1
        data = b"%d.%d" % (self.number, self.sent)
        begun, version = next(self.count), order.UNKNOWN
        try:
            error, zxid, stat = raw.request(SET_DATA, text(register) + struct.pack(">i", len(data)) + data +
                                            struct.pack(">i", -1 if expected is None else expected))
            assert error in (0, BAD_VERSION), f"{register} cannot be written: {error}"
            if error:
                version = order.REFUSED
            else:
                version = self.learn(register, zxid, data, stat)
        finally:
            self.writes[register].append(order.Write(begun, next(self.count), expected, version))

    def learn(self, register, zxid, data, stat):
        _, changed, _, _, version = struct.unpack_from(">qqqqi", stat)
        self.zxid = max(self.zxid, zxid)
        self.view.append(order.Seen(register, version, changed, data))
        return version


class Faults:
    """The faults. Each method injects one, and undoes it before it returns."""

    def __init__(self, ensemble, links, go_on, seed):
        self.ensemble, self.links, self.go_on, self.chance = ensemble, links, go_on, random.Random(seed)

    def play(self):
        fault = self.chance.choice([self.kill, self.pause, self.cut, self.fill_disk, self.kill_all])
        server = self.ensemble.leader() if self.chance.random() < 0.5 else None
        server = server or self.chance.choice(self.ensemble.servers)
        print(f"{fault.__name__} {server.kind} {server.sid}", flush=True)
        fault(server)
        self.ensemble.wait_serving()
        self.go_on()

    def kill(self, server):
        server.kill()
        self.go_on()
        server.start()

    def kill_all(self, _):
        for server in self.ensemble.servers:
            server.kill()
        for server in self.ensemble.servers:
            server.start()

    def pause(self, server):
        server.freeze()
        self.go_on()
        server.thaw()

    def cut(self, server):
        """Cuts the link from another server in one direction."""
        peer = self.chance.choice([one for one in self.ensemble.servers if one is not server])
        self.links[server.sid, peer.sid].clear()
        self.go_on()
        self.links[server.sid, peer.sid].set()

    def fill_disk(self, server):
        """Prevents the server's files from growing. If the server exits, it is restarted."""
        resource.prlimit(server.process.pid, resource.RLIMIT_FSIZE, (0, resource.RLIM_INFINITY))
        self.go_on()
        server.kill()
        server.start()


def link(ensemble):
    """Routes all server traffic through gates. Returns {(receiver, sender): Event}; the Event is set while the gate is open."""
    pairs = list(itertools.permutations([server.sid for server in ensemble.servers], 2))
    gates = {pair: threading.Event() for pair in pairs}
    for gate in gates.values():
        gate.set()

    def through(gate):
        def hold(pieces):
            for piece in pieces:
                gate.wait()
                yield piece
        return hold
    for server, peer in pairs:
        for port, patience in (("quorum", 1), ("election", 0)):  # A leader listens only after its election.
            between(ensemble[server], ensemble[peer], port, through(gates[server, peer]), asked=through(gates[peer, server]),
                    patience=patience)
    return gates


def play(kinds, faults, seed, clients=4):
    """Injects the faults, then stops the clients and returns them."""
    with peers.Ensemble(kinds, tick_ms=200, init_limit=50, sync_limit=10) as ensemble:
        for server in ensemble.servers:  # A full disk must cause an error, not a signal.
            server.command = lambda plain=server.command: ["env", "--ignore-signal=XFSZ", *plain()]
        links = link(ensemble)
        ensemble.start()
        raw = session_at(ensemble.leader(), 30000)
        for register in REGISTERS:
            assert raw.create(register, b"0")[0] == 0
        raw.close()
        count = itertools.count()
        crowd = [Client(number, ensemble.servers, count, seed) for number in range(clients)]

        def go_on():
            enough = [client.done + 25 for client in crowd]
            peers.wait_for("every client to go on", lambda: all(one.done >= more for one, more in zip(crowd, enough)), 120)
        try:
            for client in crowd:
                client.thread.start()
            go_on()
            trouble = Faults(ensemble, links, go_on, seed)
            for _ in range(faults):
                trouble.play()
        finally:
            for client in crowd:
                client.stopping.set()
            for client in crowd:
                client.thread.join(60)
        return crowd


def judge(crowd):
    """Raises order.Disorder for an invalid history. Otherwise returns a summary of what was checked."""
    for register in REGISTERS:
        order.check_writes([write for client in crowd for write in client.writes[register]])
    order.check_views([client.view for client in crowd])
    writes = [write for client in crowd for register in REGISTERS for write in client.writes[register]]
    lost = sum(write.version is order.UNKNOWN for write in writes)
    return f"{len(writes)} writes, {lost} of them without an answer, and {sum(len(one.view) for one in crowd)} views in order"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--servers", default="vivarium,vivarium,vivarium", help="a kind for each, vivarium or apache")
    parser.add_argument("--faults", type=int, default=200)
    parser.add_argument("--seed", type=int, default=1)
    arguments = parser.parse_args()
    try:
        print(judge(play(arguments.servers.split(","), arguments.faults, arguments.seed)))
    except order.Disorder as disorder:
        sys.exit(f"seed {arguments.seed}: {disorder}")


if __name__ == "__main__":
    main()
