"""A client in raw bytes: a session that can vanish without a word, and bytes that no client sends."""
import select
import socket
import struct


class Stream:
    """Frames on a connection to a client port; nothing is said unasked, not even the handshake."""

    def __init__(self, port, patience=10, source=None):
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=patience, source_address=source and (source, 0))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.unread = b""

    def send(self, payload):
        self.socket.sendall(struct.pack(">i", len(payload)) + payload)

    def receive(self):
        size = struct.unpack(">i", self.exactly(4))[0]
        return self.exactly(size)

    def exactly(self, size):
        while len(self.unread) < size:
            piece = self.socket.recv(65536)
            if not piece:
                raise ConnectionError("the server closed the connection")
            self.unread += piece
        data, self.unread = self.unread[:size], self.unread[size:]
        return data


class RawClient(Stream):
    def __init__(self, port, timeout_ms=4000, session=0, password=bytes(16), last_zxid=0, patience=10, source=None):
        super().__init__(port, patience, source)
        self.send(struct.pack(">iqiqi", 0, last_zxid, timeout_ms, session, 16) + password + b"\0")
        answer = self.receive()
        self.timeout_ms, self.session = struct.unpack(">iq", answer[4:16])
        self.password = answer[20:36]
        self.xid = 0

    def ask(self, op, body):
        """Without waiting for the answer."""
        self.xid += 1
        self.send(struct.pack(">ii", self.xid, op) + body)

    def request(self, op, body=b""):
        """(error, zxid, body) of the answer; watch events on the way are passed over."""
        self.ask(op, body)
        while True:
            answer = self.receive()
            xid, zxid, error = struct.unpack(">iqi", answer[:16])
            if xid == self.xid:
                return error, zxid, answer[16:]

    def requests(self, asked):
        """(error, body) for each (op, body), which are sent all at once."""
        frames = []
        for op, body in asked:
            self.xid += 1
            frames.append(struct.pack(">iii", len(body) + 8, self.xid, op) + body)
        self.socket.sendall(b"".join(frames))
        answers = [self.receive() for _ in asked]
        return [(struct.unpack(">i", answer[12:16])[0], answer[16:]) for answer in answers]

    def create(self, path, data=b"", flags=0):
        acl = struct.pack(">ii", 1, 31) + text("world") + text("anyone")
        return self.request(1, text(path) + struct.pack(">i", len(data)) + data + acl + struct.pack(">i", flags))

    def get(self, path):
        error, _, body = self.request(4, text(path) + b"\0")
        return error, body[4:4 + struct.unpack(">i", body[:4])[0]] if error == 0 else None

    def set(self, path, data):
        return self.request(5, text(path) + struct.pack(">i", len(data)) + data + struct.pack(">i", -1))[0]

    def delete(self, path):
        return self.request(2, text(path) + struct.pack(">i", -1))[0]

    def close(self):
        """Ends the session in good order."""
        self.request(-11)
        self.vanish()

    def vanish(self):
        self.socket.close()


class PingingClient(RawClient):
    """Pings each second while it waits for an answer. A member of an ensemble of Apache 3.8.0 may overlook a request until
    the next one comes (ZOOKEEPER-4537)."""
    PING = struct.pack(">ii", -2, 11)
    session = 0  # until the handshake is over

    def receive(self):
        if not self.session:
            return super().receive()
        for _ in range(60):
            if self.unread or select.select([self.socket], [], [], 1)[0]:
                answer = super().receive()
                if answer[:4] != self.PING[:4]:
                    return answer
            else:
                self.send(self.PING)
        raise TimeoutError("no answer")


def session_at(server, timeout_ms):
    """For a server of either kind. Ours must answer the first handshake, and without being pinged."""
    if server.kind != "apache":
        return RawClient(server.client_port, timeout_ms)
    try:
        return PingingClient(server.client_port, timeout_ms)
    except TimeoutError:  # it was the handshake that has been overlooked
        return PingingClient(server.client_port, timeout_ms)


def text(value):
    raw = value.encode(errors="surrogatepass")
    return struct.pack(">i", len(raw)) + raw
