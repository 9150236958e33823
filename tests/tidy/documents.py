#!/usr/bin/env python3
"""Finds broken links in the documentation, code that cites missing pages or sections, and translated manual pages whose
structure differs from the English page.

    documents.py ROOT

Prints one line per problem, "file:line: message", and exits with 1 if there are any. Manual pages may link only to other manual
pages and to screenshots, because they are also read in the console and in packages. A translation does not have to include
every page.
"""
import pathlib
import re
import sys

LINK = re.compile(r"\]\(([^)\s]+)\)")
HEADING = re.compile(r"^#+ (.+)$", re.M)
CITED = re.compile(r'protocol\.md,((?:(?: and)? "[^"]+")+)')
FIGURE = re.compile(r"\d+(?:[.,]\d+)+|\d+(?= (?:ms|MB|s|%))")  # 1,655; 75 ms
PAGES = ("*.md", "resources/help/**/*.md", "core/**/*.md", "tests/bench/*.md")
PROTOCOL = "core/protocol/protocol.md"


def without_code(text):
    """Returns the text with the lines of code blocks emptied."""
    return re.sub(r"^ *```.*?^ *```", lambda match: re.sub(r"[^\n]", "", match.group(0)), text, flags=re.M | re.S)


def anchors(text):
    """Returns the anchors that GitHub generates for the headings."""
    headings = HEADING.findall(without_code(text))
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def is_screenshot(root, file):
    return file.suffix == ".png" and (root / "resources/screenshots").resolve() in file.resolve().parents


def broken_links(root, page):
    manual = root / "resources/help"
    for number, line in enumerate(without_code(page.read_text(encoding="utf-8")).splitlines(), 1):
        for link in LINK.findall(line):
            if re.match(r"[a-z]+:", link):
                continue
            name, _, anchor = link.partition("#")
            target = page.parent / name if name else page
            if page.parent.parent == manual and not target.exists():
                target = manual / name  # not translated: the program shows the English one
            where = f"{page.relative_to(root).as_posix()}:{number}"
            if not target.exists():
                yield f"{where}: {link} does not exist"
            elif anchor and anchor not in anchors(target.read_text(encoding="utf-8")):
                yield f"{where}: {name or 'this page'} has no heading #{anchor}"
            elif manual in page.parents and target.parent not in (page.parent, manual) and not is_screenshot(root, target):
                yield f"{where}: {link} is not a manual page, so the link would be broken in the console and in packages"


def frame(text):
    """Returns what must be the same in every language: the heading levels, and the code in the first column of tables."""
    text = without_code(text)
    first = re.findall(r"^\|((?:`[^`]+`|[^|`])*)\|", text, re.M)
    return re.findall(r"^#+(?= )", text, re.M), re.findall(r"`[^`]+`", "|".join(first))


def unlike_its_original(root, page, english):
    where = f"{page.relative_to(root).as_posix()}:1"
    if not english.exists():
        yield f"{where}: there is no such page in English"
        return
    text, original = (each.read_text(encoding="utf-8") for each in (page, english))
    (levels, codes), (wanted_levels, wanted) = frame(text), frame(original)
    if levels != wanted_levels:
        yield f"{where}: the heading levels differ from the English page"
    yield from (f"{where}: the row {code} is missing" for code in wanted if code not in codes)
    yield from (f"{where}: the row {code} is not in the English page" for code in codes if code not in wanted)
    figures = FIGURE.findall("".join(re.findall(r"^\|.*", original, re.M)))
    yield from (f"{where}: the number {figure} from the English page is missing" for figure in figures if figure not in text)


def broken_citations(root):
    headings = set(HEADING.findall((root / PROTOCOL).read_text(encoding="utf-8")))
    for file in sorted(file for end in ("h", "cpp") for file in (root / "core").rglob(f"*.{end}")):
        text = re.sub(r"\n\s*// ?", " ", file.read_text(encoding="utf-8"))
        for cited in CITED.findall(text):
            for section in re.findall(r'"([^"]+)"', cited):
                if section not in headings:
                    yield f'{file.relative_to(root).as_posix()}:1: {PROTOCOL} has no section "{section}"'


def missing_pages(root):
    """Reports the manual pages that the code or the installers name, but that do not exist."""
    beside_code = {page.name for page in (root / "core").rglob("*.md")}
    for file in sorted(file for folder in ("app", "core", "ui", "installers") for file in (root / folder).rglob("*") if file.is_file()):
        for name in re.findall(rb"\b[a-z][a-z-]*\.md\b", file.read_bytes()):
            if name.decode() not in beside_code and not (root / "resources/help" / name.decode()).exists():
                yield f"{file.relative_to(root).as_posix()}:1: the manual has no page {name.decode()}"


def check(root):
    pages = [page for pattern in PAGES for page in sorted(root.glob(pattern))]
    found = [fault for page in pages for fault in broken_links(root, page)]
    for page in sorted((root / "resources/help").glob("*/*.md")):
        found += unlike_its_original(root, page, root / "resources/help" / page.name)
    for page in sorted((root / PROTOCOL).parent.glob("protocol.*.md")):
        found += unlike_its_original(root, page, root / PROTOCOL)
    return found + [*broken_citations(root), *missing_pages(root)]


def main():
    root = pathlib.Path(sys.argv[1]).resolve()
    found = check(root)
    print("\n".join(found) if found else "No problems found in the documentation.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
