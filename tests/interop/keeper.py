"""A stand-in for ClickHouse Keeper, which has no Debian package. It follows Keeper's source (KeeperTCPHandler.cpp,
FourLetterCommand.cpp and KeeperStorage.cpp), and uses a ZooKeeper server behind it to store the tree.

It differs from ZooKeeper as Keeper does:
- An unknown operation closes the connection without a reply, and ends the session.
- Every connection gets a new session, which ends with the connection. The handshake has no password and no read-only flag.
- Without a leader, the handshake has protocol version 42.
- The open ACL is returned as an empty list. Other ACLs lose world:anyone:cdrwa, and the schemes ip, sasl and x509.
- A null value is stored as an empty one.
- Deleting a child leaves the parent's pzxid unchanged, and setting a child's value increments the parent's cversion.
- Four-letter words have their own formats, and a word that is not allowed gets no response.
"""
import collections
import posixpath
import socket
import struct
import threading
import time

import peers
from proxy import hang_up

CREATE, DELETE, SET_DATA, GET_ACL, SET_ACL, CHECK, MULTI, CLOSE = 1, 2, 5, 6, 7, 13, 14, -11
WITH_STAT = {3, 4, SET_DATA, GET_ACL, SET_ACL, 12}  # The replies to these operations end with a stat.
STAT = struct.Struct(">qqqqiiiqiiq")
OPERATIONS = {CLOSE, 1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 12, 13, 14, 100}
REFUSED = 42
VERSION = "v24.8.4.13-stable-53195bc189b2d9e19a4e8f4a7d6bcaa2b1e3c8f1"
NOT_SERVING = "This instance is not currently serving requests"
OPEN_ACL = struct.pack(">iii5si6s", 1, 31, 5, b"world", 6, b"anyone")


def read_exactly(source, size):
    data = source.recv(size, socket.MSG_WAITALL)
    if len(data) < size:
        raise ConnectionError("closed")
    return data


def read_frame(source):
    return read_exactly(source, struct.unpack(">i", read_exactly(source, 4))[0])


def framed(payload):
    return struct.pack(">i", len(payload)) + payload


class Request:
    """A client's request. `frame` is the request as Keeper would store it, and `steps` has each operation with its path."""

    def __init__(self, frame):
        self.rest, self.frame, self.steps = frame, b"", []
        self.xid, self.operation = self.copy(">ii")
        if self.operation != MULTI:
            self.read_step(self.operation)
        while self.operation == MULTI and not (header := self.copy(">i?i"))[1]:
            self.read_step(header[0])
            if header[0] not in (CREATE, DELETE, SET_DATA, CHECK):
                break
        self.frame += self.rest

    def take(self, layout):
        values, self.rest = struct.unpack_from(layout, self.rest), self.rest[struct.calcsize(layout):]
        return values

    def copy(self, layout):
        values = self.take(layout)
        self.frame += struct.pack(layout, *values)
        return values

    def take_bytes(self):
        return self.take(f"{max(0, self.take('>i')[0])}s")[0]

    def copy_bytes(self):
        """Copies a string or a value. A null value becomes an empty one."""
        self.frame += framed(data := self.take_bytes())
        return data

    def copy_acl(self):
        entries = [(self.take(">i")[0], self.take_bytes(), self.take_bytes()) for _ in range(self.take(">i")[0])]
        kept = [struct.pack(">i", permissions) + framed(scheme) + framed(name) for permissions, scheme, name in entries
                if scheme in (b"digest", b"auth") or (scheme == b"world" and permissions != 31)]
        self.frame += struct.pack(">i", len(kept)) + b"".join(kept) if kept or not entries else OPEN_ACL

    def read_step(self, operation):
        self.steps.append((operation, self.copy_bytes() if operation in WITH_STAT | {CREATE, DELETE, CHECK} else None))
        if operation in (CREATE, SET_DATA):
            self.copy_bytes()
        if operation in (CREATE, SET_ACL):
            self.copy_acl()
        if operation in (CREATE, DELETE, SET_DATA, CHECK):
            self.copy(">i")  # The flags or the version.


class Stats:
    """Converts the stats of one backend to Keeper's, by recording the writes that pass through any of its members."""

    def __init__(self):
        self.child_sets = collections.Counter()  # For each path: how often the value of a child was set.
        self.last_creation = {}  # For each path: the zxid at which its latest child was created.
        self.deletions = set()  # The zxids that have deleted a znode.

    def record(self, request, zxid):
        for operation, path in request.steps:
            if operation == CREATE:
                self.last_creation[posixpath.dirname(path)] = zxid
            elif operation == SET_DATA and path != b"/":
                self.child_sets[posixpath.dirname(path)] += 1
            elif operation == DELETE:
                self.deletions.add(zxid)
                self.child_sets.pop(path, None)
                self.last_creation.pop(path, None)

    def convert(self, path, stat):
        czxid, *fields, pzxid = STAT.unpack(stat)
        fields[4] += self.child_sets[path]  # The cversion.
        return STAT.pack(czxid, *fields, self.last_creation.get(path, czxid) if pzxid in self.deletions else pzxid)


class Keeper:
    """One member. `role` is "leader", "follower" or "standalone", or None while there is no leader."""

    stats_by_port = collections.defaultdict(Stats)

    def __init__(self, backend, role="standalone", decimal_zxid=False):
        self.backend, self.role, self.decimal_zxid = backend, role, decimal_zxid
        self.stats = self.stats_by_port[backend.client_port]
        self.port = peers.free_ports(1)[0]
        self.address = f"127.0.0.1:{self.port}"
        self.clients = {}  # For each socket: the session, the client's port and the number of requests.
        self.sessions = 0
        self.unknown = []  # The operations that ended a session.
        listener = socket.create_server(("127.0.0.1", self.port))
        threading.Thread(target=self.listen, args=(listener,), daemon=True).start()

    def cut(self):
        """Closes all connections, which ends their sessions."""
        hang_up(*list(self.clients))

    def listen(self, listener):
        while True:
            threading.Thread(target=self.serve, args=(listener.accept()[0],), daemon=True).start()

    def serve(self, client):
        with client:
            try:
                header = read_exactly(client, 4)
                length = struct.unpack(">i", header)[0]
                if length not in (44, 45):
                    client.sendall(self.word(header.decode("latin-1")).encode())
                    return
                timeout = struct.unpack_from(">i", read_exactly(client, length), 12)[0]
                if self.role is None:
                    client.sendall(framed(struct.pack(">iiqi16x", REFUSED, timeout, -1, 16)))
                    return
                with socket.create_connection(("127.0.0.1", self.backend.client_port)) as server:
                    self.relay(client, server, timeout)
            except OSError:  # The client has closed the connection.
                pass
            finally:
                self.clients.pop(client, None)

    def relay(self, client, server, timeout):
        for side in (client, server):
            side.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        server.sendall(framed(struct.pack(">iqiqi16x", 0, 0, timeout, 0, 16)))
        timeout, session = struct.unpack_from(">iq", read_frame(server), 4)
        self.sessions += 1
        self.clients[client] = record = [session, client.getpeername()[1], 0]
        client.sendall(framed(struct.pack(">iiqi16x", 0, timeout, session, 16)))
        requests = {}  # The key is the xid.
        replies = threading.Thread(target=self.return_replies, args=(server, client, requests), daemon=True)
        replies.start()
        try:
            while True:
                request = Request(read_frame(client))
                record[2] += 1
                operations = [operation for operation, _ in request.steps]
                self.unknown += [each for each in operations if each not in OPERATIONS]
                if operations == [CLOSE] or not OPERATIONS.issuperset(operations):
                    return
                requests[request.xid] = request
                server.sendall(framed(request.frame))
        finally:
            server.sendall(framed(struct.pack(">ii", 0, CLOSE)))
            replies.join()

    def convert(self, request, reply):
        zxid, error = struct.unpack_from(">qi", reply, 4)
        is_failed_multi = request.operation == MULTI and reply[16:20] == struct.pack(">i", -1)
        if error != 0 or is_failed_multi:
            return reply

        self.stats.record(request, zxid)
        if request.operation in WITH_STAT:
            reply = reply[:-STAT.size] + self.stats.convert(request.steps[0][1], reply[-STAT.size:])
        if request.operation == GET_ACL and reply[16:].startswith(OPEN_ACL):
            reply = reply[:16] + bytes(4) + reply[16 + len(OPEN_ACL):]
        return reply

    def return_replies(self, server, client, requests):
        try:
            while (reply := read_frame(server))[:4] != bytes(4):  # Keeper does not reply to a close.
                request = requests.pop(struct.unpack_from(">i", reply)[0], None)
                client.sendall(framed(self.convert(request, reply) if request else reply))
        except OSError:
            pass
        hang_up(client)

    def word(self, word):
        if word == "ruok":
            return "imok"
        if word not in ("srvr", "mntr", "cons", "conf", "dirs"):
            return ""
        if self.role is None:
            return NOT_SERVING
        clients = list(self.clients.values())
        if word == "cons":
            now = int(time.time() * 1000)
            return "".join(f" 127.0.0.1:{port}(recved={count},sent={count},sid=0x{session:016x},lop=Heartbeat,est={now},"
                           f"to=30000,lzxid=0x0000000000000001,lresp={now},llat=0,minlat=0,avglat=0,maxlat=0)\n"
                           for session, port, count in clients) + "\n"
        if word == "conf":
            return f"server_id={self.port % 100}\ntcp_port={self.port}\nfour_letter_word_allow_list=conf,cons,dirs,mntr,ruok,srvr\n"
        if word == "dirs":
            return "snapshot_dir_size: 0\nlog_dir_size: 3875\n"
        status = dict(line.split(": ", 1) for line in peers.word(self.backend.client_port, "srvr").splitlines() if ": " in line)
        packets = sum(count for _, _, count in clients)
        if word == "srvr":
            zxid = int(status["Zxid"], 16)
            return (f"ClickHouse Keeper version: {VERSION}\nLatency min/avg/max: 0/0/2\nReceived: {packets}\nSent: {packets}\n"
                    f"Connections: {len(clients)}\nOutstanding: 0\nZxid: {zxid if self.decimal_zxid else hex(zxid)}\n"
                    f"Mode: {self.role}\nNode count: {status['Node count']}\n")
        metrics = {"version": VERSION, "avg_latency": 0, "max_latency": 2, "min_latency": 0, "packets_received": packets,
                   "packets_sent": packets, "num_alive_connections": len(clients), "outstanding_requests": 0,
                   "server_state": self.role, "znode_count": status["Node count"], "watch_count": 0, "ephemerals_count": 0,
                   "approximate_data_size": 723, "open_file_descriptor_count": 48, "max_file_descriptor_count": 500000}
        if self.role == "leader":
            metrics.update(followers=2, synced_followers=2)
        return "".join(f"zk_{name}\t{value}\n" for name, value in metrics.items())
