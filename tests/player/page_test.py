#!/usr/bin/env python3
"""Tests the HTML export of a recording in headless Chromium, without a network.

If VIV_PICTURES names a directory, screenshots are saved there for review.
"""
import html
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
CHROMIUM = shutil.which("chromium")
FLAGS = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync", "--hide-scrollbars", "--enable-logging=stderr"]
PICTURES = os.environ.get("VIV_PICTURES")

# Simulates user input, and collects what the page shows after each action.
ACTS = """
<script>
// Timers follow the browser's virtual time but animation frames follow real time, so frames are replaced by timers.
window.requestAnimationFrame = (frame) => setTimeout(() => frame(performance.now()), 16);
window.cancelAnimationFrame = (frame) => clearTimeout(frame);
const told = [];
const tell = (...what) => told.push(what);
const seen = () => [find('clock').textContent, find('leader').textContent, find('note').textContent];
const press = (key, on = document.body) => on.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
tell('first', ...seen());
find('forward').click();
tell('step', ...seen());
press('PageDown');
tell('key', ...seen());
press('PageUp');
tell('back', ...seen());
find('forward').focus(); // as after a click
press('PageDown', find('forward'));
tell('key on a button', ...seen());
press('ArrowLeft', find('time'));
tell('arrow', ...seen());
press('End');
tell('end', ...seen());
find('language').click();
tell('other language', ...seen());
find('theme').click();
tell('theme', document.documentElement.dataset.theme);
press('Home');
find('speed').value = 10;
find('speed').onchange();
find('play').click();
setTimeout(() => {
  find('play').click();
  tell('played', ...seen(), find('play').textContent);
  document.body.append(Object.assign(document.createElement('pre'), {id: 'told', textContent: JSON.stringify(told)}));
}, 600);
</script>
"""


def browse(address, *flags):
    """Returns Chromium's output. Any script error in the page fails the test."""
    with tempfile.TemporaryDirectory() as profile:
        command = [CHROMIUM, *FLAGS, f"--user-data-dir={profile}", *flags, address]
        if os.geteuid() == 0:
            command.insert(1, "--no-sandbox")
        done = subprocess.run(command, capture_output=True, text=True, timeout=120)
    errors = [line for line in done.stderr.splitlines() if "CONSOLE" in line]
    if done.returncode != 0 or errors:
        raise AssertionError("\n".join(errors) or done.stderr[-2000:])
    return done.stdout


class Page(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.page = pathlib.Path(cls.folder.name, "election.html")
        recording = ROOT / "resources/screenshots/election.jsonl"
        subprocess.run([os.environ["VIVARIUM"], "--settings", cls.folder.name + "/settings", recording, "--screenshot", cls.page],
                       check=True, timeout=60, env={**os.environ, "QT_QPA_PLATFORM": "offscreen", "LC_ALL": "C.UTF-8"})

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    def dom(self, where):
        return html.unescape(re.sub(r"<script.*?</script>", "", browse(f"file://{self.page}#{where}", "--dump-dom"), flags=re.S))

    def test_it_shows_any_moment_in_both_languages(self):
        english = self.dom("at=400&language=en")
        for text in ("LEADING", 'data-says="for">for<', "Leader: server 3", "Timeline", "Servers 4 and 5 have higher IDs"):
            self.assertIn(text, english)
        chinese = self.dom("at=130&language=zh_CN&theme=dark")
        for text in ("LOOKING", "服务器 3 将当选", "时间线", 'data-theme="dark"'):
            self.assertIn(text, chinese)

    def test_it_plays_and_steps(self):
        acted = self.page.with_name("acted.html")
        acted.write_text(self.page.read_text(encoding="utf-8").replace("</body>", ACTS + "</body>"), encoding="utf-8")
        dom = browse(f"file://{acted}#language=en&theme=light", "--dump-dom", "--virtual-time-budget=3000")
        said = {name: rest for name, *rest in json.loads(html.unescape(re.search(r'<pre id="told">(.*?)</pre>', dom, re.S).group(1)))}
        self.assertEqual(said["first"][:2], ["0.0 ms", "No leader possible"])
        self.assertIn("Five new servers", said["first"][2])
        self.assertLess(self.ms(said["first"]), self.ms(said["step"]))
        self.assertLess(self.ms(said["step"]), self.ms(said["key"]))
        self.assertEqual(said["back"], said["step"])
        self.assertEqual(said["key on a button"], said["key"])
        self.assertEqual(said["arrow"], said["step"])
        self.assertEqual(said["end"][:2], ["420.0 ms", "Leader: server 3"])
        self.assertEqual(said["other language"][0], said["end"][0])
        self.assertNotEqual(said["other language"][1], said["end"][1])
        self.assertEqual(said["theme"], ["dark"])
        self.assertGreater(self.ms(said["played"]), 0)
        self.assertEqual(said["played"][-1], "▶", "it rests again")

    @staticmethod
    def ms(said):
        return float(said[0].removesuffix(" ms"))

    # Chromium's windows cannot be as narrow as a phone, so the page is loaded in an iframe.
    def test_it_fits_a_phone(self):
        measured = self.page.with_name("measured.html")
        measure = "<script>parent.postMessage(document.documentElement.scrollWidth - innerWidth, '*');</script>"
        measured.write_text(self.page.read_text(encoding="utf-8").replace("</body>", measure + "</body>"), encoding="utf-8")
        phone = self.page.with_name("phone.html")
        phone.write_text('<body style="margin:0"><script>onmessage = (event) => { document.body.dataset.over = event.data; };</script>'
                         '<iframe src="measured.html#at=120.6&language=en&theme=light" style="border:0;width:360px;height:1300px">'
                         '</iframe>', encoding="utf-8")
        self.assertIn('data-over="0"', browse(f"file://{phone}", "--dump-dom", "--virtual-time-budget=1000"))
        if PICTURES:
            browse(f"file://{phone}", f"--screenshot={PICTURES}/page-phone.png", "--window-size=500,1300")
            for name, where in (("light", "at=120.6&language=en&theme=light"), ("dark", "at=200&language=zh_CN&theme=dark")):
                browse(f"file://{self.page}#{where}", f"--screenshot={PICTURES}/page-{name}.png", "--window-size=1280,900")


if __name__ == "__main__":
    if not CHROMIUM or CHROMIUM.startswith("/snap"):
        print("skipped: there is no chromium here that may open files")
        sys.exit(77)
    unittest.main()
