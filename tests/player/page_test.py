#!/usr/bin/env python3
"""Exports the course, a teacher's lesson and a recording, and plays the pages in headless Chromium.

VIVARIUM names the program, and CLASSROOM_TEST the test program that exports a replay as the menu does.
If VIV_PICTURES names a directory, screenshots are saved there for review.
"""
import base64
import itertools
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

from browser import CHROMIUM, Browser

HERE = pathlib.Path(__file__).resolve().parent
PICTURES = os.environ.get("VIV_PICTURES")
SCREENS = {"projector": (1280, 720, False), "phone": (360, 740, True), "sideways": (780, 360, True)}
LANGUAGES = ("en", "zh_CN")
TEXT_SHAPE = 5
MARKUP = '</script><img src="missing.png"> & {{script}}'
LESSON = f"""
title: {{en: '{MARKUP}', zh: 我的课}}
steps:
  - title: Start
    text: {{en: '{MARKUP}', zh: 三台服务器启动。}}
    do: start all
    until: [3 is LEADING, all serve]
    question:
      ask: {{en: "Who leads after server 3 crashes?", zh: 服务器 3 崩溃后谁当选？}}
      answers: ["2", "1", "3"]
      right: A
      why: {{en: The larger ID wins., zh: ID 较大者当选。}}
  - title: Secret title
    text: {"A long caption is never lost. " * 30}
    do: crash 3
    until: [2 is LEADING]
    slower: 300
"""
OWN_LESSON = """
title: Five servers
about: A lesson that a lecturer has written.
servers: 5
steps:
  - title: {en: The client stores a setting., zh: 客户端保存一项设置。}
    show: overview
    draw: [clients, values, states, zxids, epochs]
    do: [start all, "A@1: create /db sqlite"]
    until: all have committed /db
"""
HOMEWORK = """
title: Homework
steps:
  - title: Three servers start.
    do: start all
    until: [3 is LEADING, all serve]
  - title: Replace the leader
    goals: [{text: Elect server 2., when: 2 is LEADING}]
"""
# Returns what a reader sees.
SEEN = """(() => {
  const text = (id) => document.getElementById(id).textContent, all = (selector) => [...document.querySelectorAll(selector)];
  const root = document.documentElement, svg = document.getElementById('diagram');
  const isOutside = (element) => {
    const {left, right, width} = element.getBoundingClientRect();
    return width > 0 && (left < -1 || right > root.clientWidth + 1);
  };
  return {
    caption: text('caption'), ask: text('ask'), why: text('why'), clock: text('clock'), subtitle: text('subtitle'),
    answers: all('#answers span').map((each) => each.textContent), marks: all('#answers button').map((each) => each.className),
    goals: all('#goals li').map((each) => each.textContent), forward: text('forward'),
    drawn: all('#diagram text').map((each) => each.textContent), description: svg.getAttribute('aria-label'),
    plays: document.getElementById('play').getAttribute('aria-pressed') === 'true',
    misfits: all('#diagram text').filter((each) => each.getBBox().width > each.textLength.baseVal.value + 6)
      .map((each) => each.textContent),
    outside: all('header > *, #band p, #answers button, footer > *').filter(isOutside).map((each) => each.id),
    overflow: root.scrollWidth - root.clientWidth,
  };
})()"""

# Visits every stop of a lesson in both languages, and lists the texts that are covered, off the screen, too small or too faint.
UNREADABLE = """((leastSize) => {
  const faults = [], all = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.getClientRects().length);
  const luminance = (colour) => colour.match(/[0-9.]+/g).slice(0, 3).map((part) => ((part / 255 + 0.055) / 1.055) ** 2.4)
    .reduce((sum, part, index) => sum + part * [0.2126, 0.7152, 0.0722][index], 0.05);
  const ground = (element, colour = getComputedStyle(element).backgroundColor) =>
    colour.startsWith('rgba') ? ground(element.parentElement) : colour;
  // The state in a server's disc may be smaller, because the disc's colour repeats it.
  const least = ({textContent}) => /^((LOOK|LEAD|FOLLOW|OBSERV)ING|STOPPED|CRASHED|PAUSED)$/.test(textContent) ? leastSize / 2 : leastSize;
  const check = () => {
    const fail = (what) => faults.push(`${stepLabel(state.step)}: ${what}`), scale = byId('diagram').getScreenCTM().a;
    if (document.documentElement.scrollHeight > innerHeight) fail('the page scrolls');
    if (byId('band').getBoundingClientRect().bottom > all('footer')[0].getBoundingClientRect().top + 0.5) fail('the footer covers it');
    if (all('#diagram text').some((each) => parseFloat(getComputedStyle(each).fontSize) * scale < least(each))) fail(`scale ${scale}`);
    for (const each of all('#heading *, #band p, #answers button *, #status, #clock, #forward')) {
      const style = getComputedStyle(each), ratio = luminance(style.color) / luminance(ground(each));
      if (parseFloat(style.fontSize) < leastSize || Math.max(ratio, 1 / ratio) < 4.5) fail(each.textContent);
    }
  };
  for (const _ of pageData.languages) {
    state.chosen.clear();
    for (startStep(0); ; goForward()) {
      if (isOver()) check();
      if (isFinished()) break;
    }
    byId('language').click();
    byId('theme').click();
  }
  return faults;
})"""

# Visits the end of every step, and returns the distinct values that a function lists for them.
COLLECT = """((list) => {
  const all = (selector) => [...document.querySelectorAll(selector)];
  return [...new Set(show.steps.flatMap((_, step) => {
    startStep(step);
    pauseAt(duration());
    return list(all);
  }))];
})"""

scratch = tempfile.TemporaryDirectory()
FOLDER = pathlib.Path(scratch.name)
HOME = FOLDER / "home"


def tearDownModule():
    if BrowserTest.browser:
        BrowserTest.browser.close()
    scratch.cleanup()


def vivarium(*arguments, **environment):
    """Runs the console without a display, and with an empty home directory."""
    HOME.mkdir(exist_ok=True)
    kept = {name: value for name, value in os.environ.items() if not re.match("DISPLAY|WAYLAND|QT_QPA|XDG_", name)}
    return subprocess.run([os.environ["VIVARIUM"], *arguments], capture_output=True, text=True, timeout=240,
                          env={**kept, "HOME": str(HOME), "LC_ALL": "C.UTF-8", **environment})


def export(*arguments, **environment):
    done = vivarium(*arguments, **environment)
    if done.returncode != 0:
        raise AssertionError(done.stderr)


def data_of(page):
    return json.loads(re.search(r'type="application/json">(.*?)</script>', page.read_text(encoding="utf-8"))[1])


def texts_of(pool, frame):
    """Returns the texts of an encoded frame, in painting order."""
    items = []
    for number in frame[2:]:
        items += [number] if number >= 0 else range(items[-1] + 1, items[-1] + 1 - number)
    shapes = [pool["shapes"][shape] for item in items for shape in pool["figures"][pool["items"][item][2]]]
    return [pool["texts"][shape[2]] for shape in shapes if shape[0] == TEXT_SHAPE]


class BrowserTest(unittest.TestCase):
    browser = None

    @classmethod
    def setUpClass(cls):
        if BrowserTest.browser is None:
            BrowserTest.browser = Browser(FOLDER / "profile")

    def tearDown(self):
        errors, requests = self.browser.errors, self.browser.requests
        self.browser.errors, self.browser.requests = [], []
        self.assertEqual(errors, [])
        self.assertEqual([url for url in requests if not re.fullmatch(r"file:.*\.html", url)], [])

    def open(self, page, fragment="", screen="projector", **preferences):
        self.screen = screen
        self.browser.set_screen(*SCREENS[screen])
        self.browser.set_preferences(**preferences)
        self.browser.open(page, fragment)

    def seen(self, *keys):
        """Presses the keys, checks that the page fits the screen, and returns what it shows."""
        for key in keys:
            self.browser.press(key)
        seen = self.browser.evaluate(SEEN)
        self.assertEqual((seen["overflow"], seen["outside"], seen["misfits"]), (0, [], []))
        return seen

    def collect(self, expression):
        """Evaluates a list at the end of every step. `all(selector)` returns the matching elements."""
        return self.browser.evaluate(f"{COLLECT}((all) => {expression})")

    def picture(self, name):
        if PICTURES:
            self.browser.screenshot(f"{PICTURES}/page-{name}.png")


class Course(BrowserTest):
    @classmethod
    def setUpClass(cls):
        cls.course = FOLDER / "course"
        cls.course.mkdir()
        (cls.course / "index.html").write_text('<meta name="generator" content="Vivarium page 1">An earlier export')
        (cls.course / "notes.txt").write_text("mine")
        (FOLDER / "my #1.yaml").write_text(OWN_LESSON)
        export("--export-course", cls.course, FOLDER / "my #1.yaml")
        cls.settings = [path for path in HOME.rglob("*") if "vivarium" in path.name.lower()]
        cls.index = data_of(cls.course / "index.html")["languages"]
        cls.files = [lesson["file"] for group in cls.index[0]["groups"] for lesson in group["lessons"]]
        super().setUpClass()

    def play(self, file, language, screen):
        """Presses Page Down through a whole lesson, and compares every stop with the page's data."""
        data, spoken = data_of(self.course / file), LANGUAGES.index(language)
        self.open(self.course / file, f"language={language}", screen)

        def check(sample, caption="", ask="", why=""):
            seen = self.seen("PageDown")
            self.assertEqual((seen["caption"], seen["ask"], seen["why"], seen["plays"]), (caption, ask, why, False))
            self.assertEqual(seen["drawn"], texts_of(data["pool"], sample["frames"][2 * spoken + (screen == "phone")]))
            self.assertTrue(seen["drawn"] and seen["description"])
            return seen

        for number, step in enumerate(data["steps"]):
            texts, last = step["texts"][spoken], step["samples"][-1]
            self.assertEqual(bool(re.search("[一-鿿]", texts["title"] + texts["caption"])), language == "zh_CN")
            self.seen(*(["PageDown"] if number > 0 else []), "Home")  # Home pauses, so the next key cannot race with playback.
            if last["ms"] > 0:
                check(last, caption=texts["caption"])
            self.picture(f"{file[:-5]}-{number + 1}-{language}-{screen}")
            if question := texts.get("question"):
                seen = check(last, ask=question["ask"])
                self.assertEqual((seen["answers"], set(seen["marks"])), (question["answers"], {""}))
                self.assertEqual("".join(question["keys"]), "12345"[:len(question["answers"])])
                seen = check(last, ask=question["ask"], why=question["why"])
                self.assertEqual(seen["marks"].index("right"), question["right"])
                self.picture(f"{file[:-5]}-{number + 1}-{language}-{screen}-answer")

    def test_the_export_has_every_lesson_and_leaves_other_files_and_the_settings_alone(self):
        lessons = list((HERE.parents[1] / "resources/lessons").glob("*.yaml"))
        self.assertEqual(self.files[len(lessons):], ["my #1.html"])
        self.assertEqual(sorted(path.name for path in self.course.iterdir()), sorted(["index.html", "notes.txt", *self.files]))
        self.assertEqual((self.course / "notes.txt").read_text(), "mine")
        self.assertEqual(self.settings, [])
        self.assertLess(sum(path.stat().st_size for path in self.course.iterdir()), 15e6)

    def test_every_lesson_plays_to_its_end_and_leads_to_the_next(self):
        setups = list(itertools.product(("projector", "phone"), LANGUAGES))
        for number, file in enumerate(self.files):
            for screen, language in setups if number == 0 else [setups[number % len(setups)]]:
                with self.subTest(file=file, language=language, screen=screen):
                    self.play(file, language, screen)
            for size, least_text in ((SCREENS["projector"], 22), ((390, 844, True), 10)):
                with self.subTest(file=file, size=size):
                    self.browser.set_screen(*size)
                    self.assertEqual(self.browser.evaluate(f"{UNREADABLE}({least_text})"), [])
            self.assertEqual(data_of(self.course / file)["next"], [*self.files, ""][number + 1])

    def test_a_lecturers_lesson_is_listed_last(self):
        self.open(self.course / "index.html", "language=en")
        self.browser.load(lambda: self.browser.evaluate("[...document.querySelectorAll('#groups a')].pop().click()"))
        self.assertEqual(self.seen()["drawn"].count("db = sqlite"), 5)
        self.picture("own-lesson")

    def test_back_to_the_index_keeps_the_language_of_the_lesson(self):
        browser = self.browser
        self.open(self.course / "index.html", "language=en")
        browser.load(lambda: browser.click("#groups a"))
        browser.click("#language")
        history = browser.call("Page.getNavigationHistory")
        browser.load(lambda: browser.call("Page.navigateToHistoryEntry", entryId=history["entries"][history["currentIndex"] - 1]["id"]))
        self.assertEqual(browser.evaluate("[location.pathname.split('/').pop(), document.documentElement.lang]"), ["index.html", "zh-CN"])

    def test_a_small_phone_scrolls_instead_of_shrinking_the_diagram(self):
        self.open(self.course / "five-one-after-another.html", "language=en", "phone", motion="reduce")
        self.browser.set_screen(360, 640, True)
        self.assertEqual([fault for fault in self.browser.evaluate(f"{UNREADABLE}(9)") if "the page scrolls" not in fault], [])

    def test_no_message_covers_a_value_on_a_phone(self):
        self.open(self.course / "expired-lock.html", "language=en", "phone")
        covered = self.collect("""all('#diagram text').filter((each) => each.textContent === 'Heartbeat').flatMap((label) => {
            const pill = label.parentElement.getBoundingClientRect();
            const isCovered = (box) => box.left < pill.right && box.right > pill.left && box.top < pill.bottom && box.bottom > pill.top;
            return all('#diagram text').filter((each) => each.textContent.includes(' = '))
              .map((each) => isCovered(each.getBoundingClientRect()));
        })""")
        self.assertEqual(covered, [False])

    def test_the_status_is_complete_in_a_narrow_window(self):
        for file, language in itertools.product(("logical-clock.html", "stop-writes.html"), LANGUAGES):
            self.open(self.course / file, f"language={language}")
            self.browser.set_screen(900, 720, False)
            self.assertEqual(self.collect("all('#status').map((each) => each.scrollWidth > each.clientWidth)"), [False], file)

    def test_the_votes_have_no_heading_above_an_empty_column(self):
        self.open(self.course / "logical-clock.html", "language=en")
        filled = self.collect("""all('#diagram text').filter((each) => each.textContent.startsWith('Reason')).map((heading) => {
            const {left, bottom} = heading.getBoundingClientRect();
            return all('#diagram text').map((each) => each.getBoundingClientRect())
              .some((box) => Math.abs(box.left - left) < 2 && box.top > bottom);
        })""")
        self.assertEqual(filled, [True])

    def test_each_server_client_and_message_of_the_first_lessons_is_explained_in_words(self):
        for file in self.files[:5]:
            self.open(self.course / file, "language=en")
            self.assertEqual(self.collect("""all('#diagram text').filter((each) => /^(Client|Server|Heartbeat|OK)/.test(each.textContent))
                                             .map((each) => Boolean(each.closest('[data-explanation]')))"""), [True], file)
            for explanation in self.collect("all('#diagram [data-explanation]').map((each) => each.dataset.explanation)"):
                self.assertRegex(explanation, r"[a-z]+ [a-z]+|^Command: |^Server \d: (epoch|zxid) ", file)
                self.assertNotIn("cZxid", explanation, file)

    def test_captions_that_are_easy_to_misread_agree_with_their_diagrams(self):
        self.open(self.course / "leader-crashes.html", "step=5&language=en", motion="reduce")
        seen = self.seen("PageDown", "PageDown")
        self.assertEqual(("server 2 lacks x = 8" in seen["why"], seen["drawn"].count("x = 8")), (True, 2))
        self.open(self.course / "first-election.html", "step=9&language=en", motion="reduce")
        self.assertIn("zxid 1·2", self.seen()["drawn"])
        self.assertIn("Connecting the client was the first change", self.seen("PageDown")["caption"])
        self.open(self.course / "expired-lock.html", "step=10&language=en", motion="reduce")
        seen = self.seen()
        self.assertEqual(("wrongly believes" in seen["caption"], seen["drawn"].count("lock = B")), (True, 3))

    def test_chinese_pages_have_no_english_output_of_the_shell(self):
        texts = []
        for file in self.files:
            self.open(self.course / file, "language=zh_CN")
            texts += self.collect("""[...all('#diagram text, #band').map((each) => each.textContent), diagram.svg.ariaLabel,
                                      ...all('#diagram [data-explanation]').map((each) => each.dataset.explanation)]""")
        english = r"\bCreated\b|Node (does|already)|not valid|Ephemerals|KeeperErrorCode|ctime|WATCHER"
        self.assertEqual([text for text in texts if re.search(english, text)], [])
        self.assertIn("节点已存在：/lock", texts)

    def test_an_exercise_appears_as_its_task_and_then_its_solution(self):
        self.open(self.course / "first-write.html", "step=16&language=en", motion="reduce")
        goals = ["Crash server 1.", "Commit x = 8 on the other two servers."]
        task = self.seen()
        self.assertEqual((task["subtitle"], task["caption"]), ("Step 16 of 18 · Exercise", "Write while a server is down"))
        self.assertEqual((task["goals"], task["forward"], task["drawn"].count("x = 5")), (goals, "Show the solution", 3))
        self.browser.call("Input.dispatchKeyEvent", type="keyDown", key="ArrowRight", autoRepeat=True)
        self.browser.evaluate("document.getElementById('forward').dispatchEvent(new MouseEvent('click', {detail: 2}))")
        self.assertEqual(self.seen(), task, "A held key and a double click stop at the task.")

        first = self.seen("PageDown")
        self.assertEqual((first["subtitle"], first["caption"]), ("Step 17 of 18 · Solution", "Crash server 1"))
        self.assertEqual((first["goals"], "CRASHED" in first["drawn"]), (["✓" + goals[0], goals[1]], True))
        last = self.seen("PageDown")
        self.assertRegex(last["caption"], "^Client A: set /x 8\nSolved. Two of three servers are a quorum")
        self.assertEqual((last["goals"], last["drawn"].count("x = 8")), (["✓" + goal for goal in goals], 2))
        self.assertEqual(self.seen("Home")["goals"], first["goals"], "The check mark appears at the end of its step.")

        self.browser.call("Page.printToPDF")
        printed = self.browser.evaluate("[...document.getElementById('handout').children].map((each) => each.textContent)")
        self.assertEqual(len(printed), 17)
        self.assertIn(goals[1], printed[-2])
        self.assertRegex(printed[-1], "(?s)^Answers.*No, two servers are enough.*Crash server 1.*Solved")

    def test_the_index_lists_the_reference_after_the_short_lessons_and_the_exercises(self):
        self.open(self.course / "index.html", "language=en")
        self.assertEqual(self.browser.evaluate("[...document.querySelectorAll('#groups h2')].map((each) => each.textContent)"),
                         ["Start here", "More about the servers", "Building applications", "Exercises", "Reference", "More lessons"])

    def test_links_keep_the_language_and_the_theme(self):
        browser, place = self.browser, "[location.pathname.split('/').pop(), document.documentElement.lang, document.title]"
        for screen in ("phone", "projector"):
            self.open(self.course / "index.html", screen=screen)
            self.assertLessEqual(browser.evaluate("document.documentElement.scrollWidth"), SCREENS[screen][0])
            self.picture(f"index-{screen}")
        shown = browser.evaluate("document.getElementById('groups').textContent")
        self.assertGreater(len(self.index[0]["groups"]), 1)
        for group in self.index[0]["groups"]:
            for text in (group["title"], *(lesson["about"] for lesson in group["lessons"])):
                self.assertTrue(text and text in shown, text)
        browser.click("#language")
        browser.click("#theme")
        first, second = self.index[1]["groups"][0]["lessons"][:2]
        browser.load(lambda: browser.click("#groups a"))
        self.assertEqual(browser.evaluate(place), [first["file"], "zh-CN", first["title"]])
        self.assertEqual(browser.evaluate("document.documentElement.dataset.theme"), "dark")
        while not browser.evaluate("isFinished()"):
            browser.press("PageDown")
        self.picture("dark")
        browser.load(lambda: browser.press("PageDown"))
        self.assertEqual(browser.evaluate(place), [second["file"], "zh-CN", second["title"]])
        browser.load(lambda: browser.click("#index"))
        self.assertEqual(browser.evaluate(place)[:2], ["index.html", "zh-CN"])


class TeachersLesson(BrowserTest):
    @classmethod
    def setUpClass(cls):
        cls.page = FOLDER / "mine.html"
        (FOLDER / "mine.yaml").write_text(LESSON, encoding="utf-8")
        export("--export-lesson", FOLDER / "mine.yaml", "--output", cls.page)
        super().setUpClass()

    def test_back_visits_the_same_stops_and_no_answer_appears_early(self):
        self.open(self.page, motion="reduce")
        caption = self.seen()
        self.assertEqual((caption["caption"], caption["plays"], self.browser.evaluate("document.title")), (MARKUP, False, MARKUP))
        self.assertIn("LEADING", caption["drawn"])
        self.assertEqual(self.seen("1"), caption, "An answer key does nothing before the question.")
        question = self.seen("ArrowRight")
        visible = self.browser.evaluate("[...document.querySelectorAll('header, main, footer')].map((each) => each.outerHTML).join()")
        self.assertNotRegex(visible, 'Secret title|The larger ID wins|class="right"')
        wrong = self.seen("1")
        self.assertEqual((wrong["marks"], wrong["why"]), (["", "wrong", ""], "That is not correct. Try again."))
        self.assertEqual(self.seen("2")["marks"], ["right", "wrong", ""])
        self.seen("PageUp")
        right = self.seen("2")
        self.assertEqual((right["marks"], right["why"]), (["right", "", ""], "Correct. The larger ID wins."))
        second = self.seen("PageDown")
        self.assertEqual((second["subtitle"], second["caption"].count("never lost")), ("Step 2 of 2 · Secret title", 30))
        self.assertEqual([self.seen(key) for key in ("PageUp", "ArrowLeft", "PageUp", "PageUp")], [right, question, caption, caption])
        self.assertTrue(self.browser.evaluate("document.getElementById('back').disabled"))

    def test_a_held_key_and_a_double_click_stop_at_a_question(self):
        self.open(self.page, motion="reduce")
        for _ in range(5):
            self.browser.call("Input.dispatchKeyEvent", type="keyDown", key="ArrowRight", autoRepeat=True)
        self.browser.evaluate("document.getElementById('forward').dispatchEvent(new MouseEvent('click', {detail: 2}))")
        seen = self.seen()
        self.assertEqual((bool(seen["ask"]), seen["why"]), (True, ""))

    def test_the_address_follows_the_step_and_the_page_follows_the_address(self):
        browser = self.browser
        self.open(self.page, "language=en", motion="reduce")
        self.seen("PageDown", "PageDown", "PageDown")
        browser.click("#theme")
        self.assertEqual(browser.evaluate("location.hash"), "#step=2&language=en&theme=dark")
        browser.load(lambda: browser.call("Page.reload"))
        self.assertIn("Step 2 of 2", self.seen()["subtitle"])

        browser.evaluate("location.hash = 'step=1&language=zh_CN&theme=light'")
        browser.wait_for("document.documentElement.lang === 'zh-CN' && document.documentElement.dataset.theme === 'light'")
        self.assertEqual(self.seen()["caption"], "三台服务器启动。")
        browser.evaluate("history.back()")
        browser.wait_for("document.documentElement.lang === 'en'")
        self.assertIn("Step 2 of 2", self.seen()["subtitle"])

    def test_printing_gives_every_step_and_then_the_answers(self):
        self.open(self.page, "language=en&theme=dark", motion="reduce")
        pdf = base64.b64decode(self.browser.call("Page.printToPDF")["data"])
        self.assertGreaterEqual(len(re.findall(rb"/Type /Page\b", pdf)), 2)
        if PICTURES:
            pathlib.Path(PICTURES, "handout.pdf").write_bytes(pdf)
        first, second, answers = self.browser.evaluate("[...document.getElementById('handout').children].map((each) => each.textContent)")
        for part, texts in ((first, ("LEADING", MARKUP, "Who leads")), (second, ("CRASHED", "never lost")), (answers, ("larger ID wins",))):
            for text in texts:
                self.assertIn(text, part)
        self.assertNotIn("larger ID wins", first + second)
        self.assertEqual(self.browser.evaluate("document.documentElement.dataset.theme"), "dark")

    def test_an_exercise_without_a_solution_ends_with_its_task(self):
        (FOLDER / "homework.yaml").write_text(HOMEWORK)
        export("--export-lesson", FOLDER / "homework.yaml", "--output", FOLDER / "homework.html")
        self.open(FOLDER / "homework.html", "language=en", motion="reduce")
        task = self.seen("PageDown")
        self.assertEqual((task["subtitle"], task["forward"]), ("Step 2 of 2 · Exercise", "Start again"))
        self.assertEqual((task["goals"], "LEADING" in task["drawn"]), (["Elect server 2."], True))

    def test_the_clicker_works_whichever_control_has_the_focus(self):
        self.open(self.page, motion="reduce")
        for control in ("#time", "#speed", "#language", "#diagram"):
            self.browser.evaluate(f"document.querySelector('{control}').focus()")
            self.assertTrue(self.seen("PageDown")["ask"], control)
            self.assertTrue(self.seen("PageUp")["caption"], control)
        self.seen("PageDown")
        self.browser.evaluate("document.querySelector('#answers button').focus()")
        self.assertEqual(self.seen("Enter")["marks"], ["right", "", ""])
        self.assertIn("Secret title", self.seen("Enter")["subtitle"], "The focus moves on to the main button.")

    def test_a_step_plays_smoothly_and_stops_at_its_end(self):
        self.open(self.page)
        self.assertEqual((self.seen()["caption"], self.seen()["plays"]), (MARKUP, False), "A lesson opens on its finished set-up.")
        self.open(self.page, "step=2")
        self.assertEqual(self.seen("Home")["caption"], "Secret title", "The text appears only at the end of its step.")
        self.browser.evaluate("""void new MutationObserver(() => { window.hasMoved = true; })
                                 .observe(document.getElementById('diagram'), {subtree: true, attributeFilter: ['transform']})""")
        self.browser.evaluate("document.getElementById('speed').value = '4'")
        self.browser.press(" ")
        self.browser.wait_for("document.getElementById('play').getAttribute('aria-pressed') === 'false'")
        seen = self.seen()
        self.assertIn("never lost", seen["caption"])
        self.assertEqual(("LEADING" in seen["drawn"], self.browser.evaluate("window.hasMoved")), (True, True))

    def test_a_phone_works_by_touch_in_both_orientations(self):
        browser, tooltip = self.browser, "document.getElementById('tooltip').textContent"
        for screen in ("phone", "sideways"):
            self.open(self.page, "language=zh_CN", screen, motion="reduce", colours="dark")
            self.assertEqual(browser.evaluate("document.documentElement.dataset.theme"), "dark")
            self.assertEqual(self.seen()["caption"], "三台服务器启动。")
            self.assertTrue(browser.evaluate("document.elementFromPoint({x}, {y}).id === 'caption'".format(**browser.centre("#caption"))))
            browser.tap("#diagram [data-explanation] ellipse")
            browser.wait_for(tooltip)
            self.picture(f"tooltip-{screen}")
            browser.tap("#forward")
            browser.wait_for("document.querySelector('#answers button')")
            browser.tap("#answers button")
            browser.wait_for("document.querySelector('#answers .right')")
            self.assertEqual((self.seen()["why"], browser.evaluate(tooltip)), ("回答正确。 ID 较大者当选。", ""))
            self.picture(f"answer-{screen}")

    def test_the_keyboard_reaches_the_explanations(self):
        self.open(self.page, motion="reduce")
        self.browser.evaluate("document.getElementById('diagram').focus()")
        self.browser.press("ArrowDown")
        self.assertTrue(self.browser.evaluate("document.getElementById('tooltip').textContent"))

    def test_the_policy_blocks_a_request(self):
        self.open(self.page, motion="reduce")
        blocked = self.browser.evaluate("""new Promise((done) => {
            addEventListener('securitypolicyviolation', (event) => done(event.effectiveDirective));
            new Image().src = 'missing.png';
        })""")
        self.assertEqual(blocked, "img-src")
        self.browser.open(self.page)
        self.browser.errors, self.browser.requests = [], []


class Recording(BrowserTest):
    def test_a_recording_of_the_first_version_plays_with_its_notes(self):
        page = FOLDER / "election.html"
        export("--settings", FOLDER / "settings", HERE / "election.jsonl", "--screenshot", page, QT_QPA_PLATFORM="offscreen")
        self.open(page, "at=400&language=en")
        votes = self.seen()
        self.assertIn("Servers 4 and 5 have higher IDs", votes["caption"])
        self.assertTrue("LEADING" in votes["drawn"] and not votes["plays"])
        self.picture("recording")
        self.assertEqual(self.seen("End")["clock"], "420.0 ms")
        self.assertIn("Server 3 becomes the leader", self.seen("PageUp")["caption"])
        self.browser.evaluate("document.getElementById('view').focus()")
        self.assertNotEqual(self.seen()["drawn"], self.seen("ArrowDown")["drawn"])
        self.open(page, "at=130&language=zh_CN&theme=dark", "phone")
        self.assertIn("LOOKING", self.seen()["drawn"])
        self.picture("recording-phone")

    def test_a_recording_without_notes_plays_continuously(self):
        recording, page = FOLDER / "steps.jsonl", FOLDER / "steps.html"
        lines = (HERE / "election.jsonl").read_bytes().splitlines(keepends=True)
        recording.write_bytes(b"".join(line for line in lines if b'"Noted"' not in line))
        export("--settings", FOLDER / "settings", recording, "--screenshot", page, QT_QPA_PLATFORM="offscreen")
        self.open(page, "language=en")
        self.assertTrue(self.seen()["plays"])
        self.assertNotIn("Step 1 of", str(self.seen()["drawn"]))

    def test_a_replay_has_its_captioned_steps(self):
        subprocess.run([os.environ["CLASSROOM_TEST"], "--gtest_filter=Exports.AReplayExportsAsExactlyItsSteps"], check=True,
                       env={**os.environ, "VIV_PICTURES": str(FOLDER), "QT_QPA_PLATFORM": "offscreen"})
        page = FOLDER / "election-steps.html"
        self.open(page, "language=en")
        self.assertIn("for a leader", str(self.seen()["drawn"]))
        self.assertIn("Step 2 of", str(self.seen("PageDown")["drawn"]))
        self.assertFalse(self.seen()["plays"])
        self.assertGreater(self.browser.evaluate("document.getElementById('diagram').clientHeight"), 580)
        self.picture("steps")
        self.assertIn("A quorum elects server 3", str([self.seen("PageDown")["drawn"] for _ in range(12)]))
        self.open(page, "step=2&language=zh_CN", "phone")
        self.assertIn("投票给自己", str(self.seen()["drawn"]))
        self.picture("steps-phone")


class CommandLine(unittest.TestCase):
    def assertFails(self, status, message, *arguments):
        done = vivarium(*arguments)
        self.assertEqual(done.returncode, status, done.stderr)
        self.assertIn(message, done.stderr)

    def test_the_course_replaces_no_other_file(self):
        site = FOLDER / "site"
        site.mkdir()
        for content, message in (("mine", "not a page of an exported course"),
                                 ('<meta name="generator" content="Vivarium page 2">', "newer version")):
            (site / "index.html").write_text(content)
            self.assertFails(1, message, "--export-course", site)
            self.assertEqual({path.name: path.read_text() for path in site.iterdir()}, {"index.html": content})
        self.assertFails(1, "Cannot create the directory", "--export-course", site / "index.html")

    def test_errors_name_the_option_or_the_line(self):
        (FOLDER / "broken.yaml").write_text("title: Broken\nsteps:\n  - title: One\n    untill: all serve\n")
        output = ("--output", FOLDER / "broken.html")
        self.assertFails(1, "broken.yaml:4:", "--export-lesson", FOLDER / "broken.yaml", *output)
        self.assertFails(1, "“nothing” is neither a file nor a built-in lesson", "--export-lesson", "nothing", *output)
        (FOLDER / "wrong.yaml").write_text(HOMEWORK + "    solution: [crash 1]\n")
        self.assertFails(1, "its solution does not meet all goals", "--export-lesson", FOLDER / "wrong.yaml", *output)
        (FOLDER / "index.yaml").write_text(OWN_LESSON)
        self.assertFails(1, "two pages named index.html", "--export-course", FOLDER / "unused", FOLDER / "index.yaml")
        self.assertFails(2, "requires --output", "--export-lesson", "first-election")
        self.assertFails(2, "is empty", "--export-course", "")
        self.assertFails(2, "--ensemble cannot be used", "--export-course", FOLDER / "unused", "--ensemble", "3")


if __name__ == "__main__":
    if not CHROMIUM or CHROMIUM.startswith("/snap"):
        print("Skipped: Chromium is not installed, or it is a snap, which cannot open the test's files.")
        sys.exit(77)
    unittest.main()
