"""A stand-in for ClickHouse Keeper, which has no Debian package. It follows Keeper's source (KeeperTCPHandler.cpp,
FourLetterCommand.cpp and KeeperStorage.cpp), and uses a ZooKeeper server behind it to store the tree.

It differs from ZooKeeper as Keeper does:
- An unknown operation closes the connection without a reply, and ends the session.
- Every connection gets a new session, which ends with the connection. The handshake has no password and no read-only flag.
- Without a leader, the handshake has protocol version 42.
- The open ACL is returned as an empty list.
- Four-letter words have their own formats, and a word that is not allowed gets no response.
"""
import socket
import struct
import threading
import time

import peers
from proxy import hang_up

CREATE, DELETE, SET_DATA, GET_ACL, CHECK, MULTI, CLOSE = 1, 2, 5, 6, 13, 14, -11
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


def operations_of(request):
    """Yields the operation of a request, and the operations of a multi up to the first unknown one."""
    def skip(at):
        return at + 4 + max(0, struct.unpack_from(">i", request, at)[0])

    operation = struct.unpack_from(">i", request, 4)[0]
    yield operation
    at = 8
    while operation == MULTI:
        inner, done = struct.unpack_from(">i?", request, at)
        if done:
            return
        yield inner
        if inner not in (CREATE, DELETE, SET_DATA, CHECK):
            return
        at = skip(at + 9)  # The header and the path.
        if inner in (CREATE, SET_DATA):
            at = skip(at)
        if inner == CREATE:
            count = struct.unpack_from(">i", request, at)[0]
            at += 4
            for _ in range(count):
                at = skip(skip(at + 4))
        at += 4  # The flags or the version.


class Keeper:
    """One member. `role` is "leader", "follower" or "standalone", or None while there is no leader."""

    def __init__(self, backend, role="standalone", decimal_zxid=False):
        self.backend, self.role, self.decimal_zxid = backend, role, decimal_zxid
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
        acl_requests = set()
        replies = threading.Thread(target=self.return_replies, args=(server, client, acl_requests), daemon=True)
        replies.start()
        try:
            while True:
                request = read_frame(client)
                record[2] += 1
                operations = list(operations_of(request))
                self.unknown += [each for each in operations if each not in OPERATIONS]
                if operations == [CLOSE] or not OPERATIONS.issuperset(operations):
                    return
                if operations == [GET_ACL]:
                    acl_requests.add(request[:4])
                server.sendall(framed(request))
        finally:
            server.sendall(framed(struct.pack(">ii", 0, CLOSE)))
            replies.join()

    @staticmethod
    def return_replies(server, client, acl_requests):
        try:
            while (reply := read_frame(server))[:4] != bytes(4):  # Keeper does not reply to a close.
                if reply[:4] in acl_requests and reply[16:].startswith(OPEN_ACL):
                    reply = reply[:16] + bytes(4) + reply[16 + len(OPEN_ACL):]
                client.sendall(framed(reply))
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
