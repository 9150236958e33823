"""A proxy before a server's port: it hears what both sides say, may change what the server says, and can cut them off."""
import re
import socket
import threading

import peers


class Proxy:
    """`change` gets what the server says in pieces, and gives what the other side is to hear; `asked` likewise for what the
    dialler says. `patience`: seconds that a dialler is kept waiting for a server that does not listen yet."""

    def __init__(self, target, change=iter, asked=iter, patience=0):
        self.port = peers.free_ports(1)[0]
        self.connections = []  # of each: what the dialler said, what the server said
        self.sockets = []
        self.listener = listener = socket.create_server(("127.0.0.1", self.port))
        threading.Thread(target=self.serve, args=(listener, target, change, asked, patience), daemon=True).start()

    def serve(self, listener, target, change, change_asked, patience):
        while True:
            try:
                dialler, _ = listener.accept()
            except OSError:  # The proxy was closed.
                return
            try:
                server = peers.wait_for("the server to listen", lambda: socket.create_connection(("127.0.0.1", target)), patience)
            except AssertionError:  # the dialler tries again
                dialler.close()
                continue
            for one in dialler, server:
                one.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.sockets += (dialler, server)
            asked, answered = bytearray(), bytearray()
            self.connections.append((asked, answered))
            threading.Thread(target=self.carry, args=(dialler, server, change_asked, asked), daemon=True).start()
            threading.Thread(target=self.carry, args=(server, dialler, change, answered), daemon=True).start()

    def carry(self, source, sink, change, said):
        try:
            for piece in change(iter(lambda: source.recv(65536), b"")):
                said += piece
                sink.sendall(piece)
        except OSError:  # one of them has gone
            pass
        hang_up(source, sink)

    def close(self):
        """Ends every connection and releases the port."""
        hang_up(self.listener, *self.sockets)
        self.listener.close()

    def cut(self):
        """Ends every connection that there is now."""
        hang_up(*self.sockets)


def hang_up(*sockets):
    for one in sockets:
        try:
            one.shutdown(socket.SHUT_RDWR)
        except OSError:  # it is over already
            pass


def between(server, peer, port, change=iter, **more):
    """A proxy on the server's way to the peer's "quorum" or "election" port, as its configuration will name it."""
    text = server.config.read_text()
    line = re.search(rf"server\.{peer.sid}=127\.0\.0\.1:(\d+):(\d+)", text)
    group = ("quorum", "election").index(port) + 1
    proxy = Proxy(int(line.group(group)), change, **more)
    server.config.write_text(text[:line.start(group)] + str(proxy.port) + text[line.end(group):])
    return proxy
