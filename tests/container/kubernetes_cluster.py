"""A Kubernetes control plane for tests: a real etcd and a real API server on the loopback interface.

There is no scheduler, controller or kubelet, so objects are validated and stored, but no pod runs.
etcd, kube-apiserver, kubectl and openssl must be on PATH.
"""

import contextlib
import json
import secrets
import socket
import subprocess
import tempfile
import time
from pathlib import Path

START_TIMEOUT_SECONDS = 180


def free_ports(count):
    """Returns different loopback ports that are free now."""
    with contextlib.ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


class Cluster:
    """A context manager that runs the control plane.

    `kubeconfig` is the path of a file with three contexts. "admin", the current one, may do everything.
    "viewer" may do only what a test grants to that user, and the server rejects the token of "expired".
    """

    def __enter__(self):
        with contextlib.ExitStack() as self._stack:
            self.directory = Path(self._stack.enter_context(tempfile.TemporaryDirectory(prefix="viv-cluster-")))
            self.kubeconfig = str(self.directory / "kubeconfig")
            self.certificate, self.key = self.directory / "server.crt", self.directory / "server.key"
            self._start()
            self._stack = self._stack.pop_all()
        return self

    def __exit__(self, *_):
        self._stack.close()

    def kubectl(self, *args, stdin=None, check=True):
        """Runs kubectl with the text `stdin`, and returns its CompletedProcess. If `check` is set, it must succeed."""
        command = ["kubectl", f"--kubeconfig={self.kubeconfig}", f"--cache-dir={self.directory}/cache", *args]
        done = subprocess.run(command, input=stdin or "", capture_output=True, text=True, timeout=120, check=False)
        if check and done.returncode != 0:
            raise AssertionError(f"kubectl {args} failed: {done.stderr}")
        return done

    def _spawn(self, program, options):
        with open(self.directory / "log", "ab") as log:
            arguments = [f"--{name}={value}" for name, value in options.items()]
            process = subprocess.Popen([program, *arguments], stdout=log, stderr=log)
        self._stack.callback(process.wait)
        self._stack.callback(process.kill)
        return process

    def _write_credentials(self, port):
        request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1"
        files = ["-keyout", self.key, "-out", self.certificate]
        subprocess.run(request.split() + files, capture_output=True, check=True)
        tokens = {name: secrets.token_hex() for name in ("admin", "viewer", "expired")}
        accounts = f"{tokens['admin']},admin,1,system:masters\n{tokens['viewer']},viewer,2\n"
        (self.directory / "tokens").write_text(accounts)
        server = {"server": f"https://127.0.0.1:{port}", "certificate-authority": str(self.certificate)}
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "admin",
            "clusters": [{"name": "test", "cluster": server}],
            "users": [{"name": name, "user": {"token": token}} for name, token in tokens.items()],
            "contexts": [{"name": name, "context": {"cluster": "test", "user": name}} for name in tokens],
        }
        Path(self.kubeconfig).write_text(json.dumps(config))

    def _start(self):
        client_port, peer_port, port = free_ports(3)
        client, peer = f"http://127.0.0.1:{client_port}", f"http://127.0.0.1:{peer_port}"
        self._write_credentials(port)
        etcd = {
            "data-dir": self.directory / "etcd",
            "listen-client-urls": client,
            "advertise-client-urls": client,
            "listen-peer-urls": peer,
            "initial-advertise-peer-urls": peer,
            "initial-cluster": f"default={peer}",
            "unsafe-no-fsync": "true",
        }
        api_server = {
            "etcd-servers": client,
            "bind-address": "127.0.0.1",
            "advertise-address": "127.0.0.1",
            "endpoint-reconciler-type": "none",
            "secure-port": port,
            "tls-cert-file": self.certificate,
            "tls-private-key-file": self.key,
            "token-auth-file": self.directory / "tokens",
            "authorization-mode": "RBAC",
            "service-account-issuer": f"https://127.0.0.1:{port}",
            "service-account-key-file": self.key,
            "service-account-signing-key-file": self.key,
            "service-cluster-ip-range": "10.96.0.0/24",
            # No controller creates the default service accounts that this plug-in requires.
            "disable-admission-plugins": "ServiceAccount",
        }
        processes = [self._spawn("etcd", etcd), self._spawn("kube-apiserver", api_server)]
        deadline = time.monotonic() + START_TIMEOUT_SECONDS
        for path in ("/readyz", "/api/v1/namespaces/default"):
            while self.kubectl("get", "--raw", path, check=False).returncode != 0:
                if time.monotonic() > deadline or any(process.poll() is not None for process in processes):
                    raise AssertionError("The cluster did not start:\n" + (self.directory / "log").read_text()[-4000:])
                time.sleep(0.5)
