"""A stand-in for the port-forward endpoint of a kubelet, which the API server calls over SPDY/3.1.

For each connection, kubectl opens an error stream and a data stream with the same request ID. As with a
real container runtime, a refused or reset connection is reported on the error stream, which ends kubectl.
"""

import contextlib
import functools
import http.server
import shutil
import socket
import ssl
import struct
import threading
import zlib
from pathlib import Path
from select import select

SYN_STREAM, SYN_REPLY, RST_STREAM, PING = 1, 2, 3, 6
FIN = 1


@functools.cache
def header_dictionary():
    """Returns the zlib dictionary that SPDY/3 prescribes. kubectl contains a copy."""
    program = Path(str(shutil.which("kubectl"))).read_bytes()
    start = program.index(b"\0\0\0\7options\0\0\0\4head")
    return program[start:start + 1423]


def parse_headers(block):
    texts, offset = [], 4
    while offset < len(block):
        size = int.from_bytes(block[offset:offset + 4], "big")
        texts.append(block[offset + 4:offset + 4 + size].decode())
        offset += 4 + size
    return dict(zip(texts[::2], texts[1::2]))


class Forwarding:
    """The streams of one kubectl process. `ports` maps the pod's ports to loopback ports."""

    def __init__(self, connection, ports):
        self.connection, self.ports = connection, ports
        self.inflater, self.deflater = zlib.decompressobj(zdict=header_dictionary()), zlib.compressobj()
        self.requests = {}  # The error stream of each request ID.
        self.error_streams, self.sockets = {}, {}  # By data stream.

    def run(self):
        pending = b""
        while True:
            readable = select([self.connection, *self.sockets.values()], [], [])[0]
            for stream in [stream for stream, server in self.sockets.items() if server in readable]:
                self.relay(stream)
            if self.connection not in readable:
                continue
            if not (received := self.connection.recv(65536)):
                return
            pending += received
            while len(pending) >= (end := 8 + int.from_bytes(pending[5:8], "big")):
                self.handle(int.from_bytes(pending[:4], "big"), pending[4], pending[8:end])
                pending = pending[end:]

    def send(self, head, body, flags=0):
        self.connection.sendall(struct.pack(">II", head, flags << 24 | len(body)) + body)

    def handle(self, head, flags, body):
        control, stream = 0x80030000, int.from_bytes(body[:4], "big")
        if head == control | SYN_STREAM:
            self.send(control | SYN_REPLY, body[:4] + self.deflater.compress(bytes(4)) + self.deflater.flush(zlib.Z_SYNC_FLUSH))
            self.open(stream, parse_headers(self.inflater.decompress(body[10:])))
        elif head == control | PING:
            self.send(head, body)
        elif head == control | RST_STREAM and stream in self.sockets:
            self.finish(stream)
        elif head in self.sockets:
            with contextlib.suppress(OSError):  # relay() reports the failure.
                self.sockets[head].sendall(body)
                if flags & FIN:
                    self.sockets[head].shutdown(socket.SHUT_WR)

    def open(self, stream, headers):
        if headers["streamtype"] == "error":
            self.requests[headers["requestid"]] = stream
            return
        self.error_streams[stream] = self.requests.pop(headers["requestid"])
        self.sockets[stream] = socket.socket()
        try:
            self.sockets[stream].connect(("127.0.0.1", self.ports[int(headers["port"])]))
        except (KeyError, OSError):
            self.finish(stream, b"connect: connection refused")

    def relay(self, stream):
        try:
            data = self.sockets[stream].recv(65536)
        except OSError:
            return self.finish(stream, b"read: connection reset by peer")
        return self.send(stream, data) if data else self.finish(stream)

    def finish(self, stream, error=b""):
        self.sockets.pop(stream).close()
        self.send(self.error_streams.pop(stream), error, FIN)
        self.send(stream, b"", FIN)


@contextlib.contextmanager
def kubelet(cluster, pods):
    """Serves on loopback and yields the port. `pods` maps a pod's name to its ports, as for Forwarding."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.wfile.write(b"HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n"
                             b"X-Stream-Protocol-Version: portforward.k8s.io\r\n\r\n")
            self.connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            forwarding = Forwarding(self.connection, pods[self.path.split("?")[0].split("/")[3]])
            with contextlib.suppress(OSError):  # kubectl has been killed.
                forwarding.run()
            for each in forwarding.sockets.values():
                each.close()

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(cluster.certificate, cluster.key)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()
