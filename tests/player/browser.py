"""Drives headless Chromium through its DevTools pipe, with real keyboard and pointer events."""
import base64
import fcntl
import json
import os
import pathlib
import select
import shutil
import subprocess

CHROMIUM = shutil.which("chromium")
FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-sync",
         "--disable-component-update", "--host-resolver-rules=MAP * ~NOTFOUND", "--remote-debugging-pipe"]
TIMEOUT_SECONDS = 60
KEY_CODES = {"Enter": 13, " ": 32, "PageUp": 33, "PageDown": 34, "End": 35, "Home": 36, "ArrowLeft": 37, "ArrowRight": 39, "ArrowDown": 40}


class Browser:
    """One tab. `errors` collects exceptions and console messages, and `requests` every URL that a page asked for."""

    def __init__(self, profile):
        commands, self.to_browser = os.pipe()
        self.from_browser, responses = os.pipe()

        def connect():  # Chromium reads from descriptor 3 and writes to descriptor 4.
            copies = [fcntl.fcntl(each, fcntl.F_DUPFD_CLOEXEC, 5) for each in (commands, responses)]
            os.dup2(copies[0], 3)
            os.dup2(copies[1], 4)

        sandbox = ["--no-sandbox"] if os.geteuid() == 0 else []
        self.process = subprocess.Popen([CHROMIUM, *FLAGS, *sandbox, f"--user-data-dir={profile}", "about:blank"], preexec_fn=connect,
                                        close_fds=False, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        os.close(commands)
        os.close(responses)
        self.unread, self.number, self.session, self.loads = b"", 0, {}, 0
        self.errors, self.requests = [], []
        target = self.call("Target.createTarget", url="about:blank")["targetId"]
        self.session = {"sessionId": self.call("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]}
        for domain in ("Page", "Runtime", "Log", "Network"):
            self.call(f"{domain}.enable")

    def close(self):
        """Chromium exits when its pipe is closed."""
        os.close(self.to_browser)
        try:
            self.process.wait(TIMEOUT_SECONDS)
        finally:
            self.process.kill()
            os.close(self.from_browser)

    def receive(self):
        while b"\0" not in self.unread:
            more = select.select([self.from_browser], [], [], TIMEOUT_SECONDS)[0] and os.read(self.from_browser, 1 << 20)
            if not more:
                raise AssertionError("Chromium has exited or does not respond.")
            self.unread += more
        text, _, self.unread = self.unread.partition(b"\0")
        message = json.loads(text)
        method = message.get("method")
        if method in ("Runtime.exceptionThrown", "Runtime.consoleAPICalled", "Log.entryAdded"):
            self.errors.append(message["params"])
        elif method == "Network.requestWillBeSent":
            self.requests.append(message["params"]["request"]["url"])
        elif method == "Page.loadEventFired":
            self.loads += 1
        return message

    def call(self, method, **params):
        self.number += 1
        os.write(self.to_browser, json.dumps({"id": self.number, "method": method, "params": params, **self.session}).encode() + b"\0")
        while (message := self.receive()).get("id") != self.number:
            pass
        if "error" in message:
            raise AssertionError(f"{method}: {message['error']}")
        return message["result"]

    def evaluate(self, expression):
        result = self.call("Runtime.evaluate", expression=expression, returnByValue=True, awaitPromise=True)
        if "exceptionDetails" in result:
            raise AssertionError(result["exceptionDetails"])
        return result["result"].get("value")

    def wait_for(self, condition):
        self.evaluate(f"new Promise((done) => {{ const check = () => ({condition}) ? done() : requestAnimationFrame(check); check(); }})")

    def load(self, action):
        """Performs an action that opens another page, and waits for that page."""
        before = self.loads
        action()
        while self.loads == before:
            self.receive()

    def open(self, file, fragment=""):
        url = f"{pathlib.Path(file).as_uri()}#{fragment}"
        is_same_file = self.evaluate("location.href").partition("#")[0] == url.partition("#")[0]
        if is_same_file:  # A change of the fragment alone would not load the page again.
            self.load(lambda: self.call("Page.navigate", url="about:blank"))
        self.load(lambda: self.call("Page.navigate", url=url))

    def set_screen(self, width, height, touch):
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=1, mobile=touch)
        self.call("Emulation.setTouchEmulationEnabled", enabled=touch)

    def set_preferences(self, colours="light", motion="no-preference"):
        self.call("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": colours},
                                                          {"name": "prefers-reduced-motion", "value": motion}])

    def press(self, key):
        code = KEY_CODES.get(key) or ord(key.upper())
        text = {"text": "\r"} if key == "Enter" else {"text": key} if len(key) == 1 else {}
        self.call("Input.dispatchKeyEvent", type="keyDown", key=key, windowsVirtualKeyCode=code, **text)
        if key == " ":  # A button reacts to the release of this key.
            self.call("Input.dispatchKeyEvent", type="keyUp", key=key, windowsVirtualKeyCode=code)

    def centre(self, selector):
        return self.evaluate(f"""(() => {{
            const box = document.querySelector({json.dumps(selector)}).getBoundingClientRect();
            return {{x: box.x + box.width / 2, y: box.y + box.height / 2}};
        }})()""")

    def click(self, selector):
        point = self.centre(selector)
        for kind in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=kind, button="left", clickCount=1, **point)

    def tap(self, selector):
        self.call("Input.dispatchTouchEvent", type="touchStart", touchPoints=[self.centre(selector)])
        self.call("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])

    def screenshot(self, file):
        pathlib.Path(file).write_bytes(base64.b64decode(self.call("Page.captureScreenshot")["data"]))
