"""Tests the console on Windows, on a virtual display: startup, editing a value with the keyboard, dark mode and scaling.
The screenshots are kept in the build directory."""
import subprocess
import threading
import unittest

from PIL import Image, ImageStat

import peers
import windows
from windows import VIVARIUM, name_of, xdotool


def lightness(picture):
    return ImageStat.Stat(picture.convert("L")).median[0]


class Window(windows.Test):
    def picture(self, name):
        """Returns a screenshot, taken once the console shows the tree and three servers with a leader."""
        file = windows.BUILD / f"{name}.png"
        file.unlink(missing_ok=True)
        self.says(VIVARIUM, "--settings", name_of(self.folder / name), "--ensemble", "3", "--screenshot", name_of(file))
        return Image.open(file)

    def test_it_has_no_console_behind_it(self):
        self.assertIn("(Windows GUI)", windows.headers_of(VIVARIUM))
        self.assertIn("(Windows CUI)", windows.headers_of(windows.VIV))

    def test_a_wrong_command_line_is_told_where_nothing_can_be_printed(self):
        script = self.folder / "shortcut.vbs"  # Starts the program without a terminal, as a desktop shortcut does.
        script.write_text(f'WScript.Quit CreateObject("WScript.Shell").Run("""{name_of(VIVARIUM)}"" --theme pink", 1, True)')
        started = subprocess.Popen([windows.WINE, "wscript", name_of(script)])
        self.addCleanup(started.kill)
        xdotool("search", "--sync", "--onlyvisible", "--name", "^Vivarium$", "windowfocus", "--sync")
        xdotool("key", "Return")
        self.assertEqual(2, started.wait(120))

    def test_its_picture_follows_dark_mode_and_scaling(self):
        usual = self.picture("window")
        self.assertGreater(lightness(usual), 200)
        self.register(windows.OF_USER + r"\Themes\Personalize", "AppsUseLightTheme", 0)
        self.register(r"HKCU\Control Panel\Desktop", "LogPixels", 144)
        other = self.picture("window-dark-150")
        self.assertLess(lightness(other), 60)
        self.assertEqual(other.width, usual.width * 1.5)

    def opened_lab(self):
        """Starts the console with a lab. Returns its process, its window and a client of the lab."""
        console = subprocess.Popen([windows.WINE, VIVARIUM, "--settings", name_of(self.folder), "--ensemble", "3"])
        self.addCleanup(console.kill)
        window = xdotool("search", "--sync", "--onlyvisible", "--name", "^lab .* Vivarium").split()[0]
        return console, window, self.client(2181)

    def close(self, console, window, answer):
        xdotool("windowfocus", "--sync", window, "key", "alt+F4")
        xdotool("search", "--sync", "--onlyvisible", "--name", "Labs are running", "windowfocus", "--sync")
        xdotool("key", answer)
        self.assertEqual(0, console.wait(120))

    def test_a_value_is_edited_and_closing_stops_the_lab_cleanly(self):
        console, window, zk = self.opened_lab()
        zk.create("/greeting", b"hello")
        saved = threading.Event()
        zk.get("/greeting", watch=lambda _: saved.set())

        def edited():  # Keystrokes are ignored until the value has loaded.
            xdotool("windowfocus", "--sync", window, "key", "ctrl+l")
            xdotool("type", "/greeting")
            xdotool("key", "Return")
            xdotool("mousemove", "--window", window, "950", "350", "click", "1", "key", "ctrl+End", "1", "ctrl+s")
            return saved.wait(3)
        peers.wait_for("the value to be saved", edited, 60)
        self.assertRegex(zk.get("/greeting")[0], rb"^hello1+$")
        hosted = self.folder / "lab/ensemble.json"
        self.assertTrue(hosted.exists())
        self.close(console, window, "alt+s")
        self.assertFalse(hosted.exists())

    def test_a_lab_goes_on_without_the_window(self):
        console, window, zk = self.opened_lab()
        zk.create("/kept")
        self.addCleanup(windows.run, windows.VIV, "ensemble", "down", "--dir", name_of(self.folder / "lab"))
        self.close(console, window, "alt+l")
        self.assertTrue(self.client(2181).exists("/kept"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
