#!/usr/bin/env python3
"""catalogue.py SOURCE_DIR COLLECT...: checks that each catalogue in resources/translations translates every string of the console.

The strings are extracted from the sources again by running COLLECT with a copy of the catalogue as its last argument. A
translation must keep the placeholders (%1), the mnemonic (&), keyboard shortcuts, file patterns, and a final colon or ellipsis.
It must also keep leading and trailing spaces, except in core's messages, which are joined with full-width punctuation.
The English catalogue contains only the strings that have plural forms.
"""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml

# Without a modifier, "Space" is the name of a page.
KEYS = re.compile(r"(?!Space$)\t?((Ctrl|Alt|Shift|Meta)\+)*([A-Z]|F\d+|Del|Tab|Space|Left|Right|,)")
END = re.compile(r"(:|：|…)(?=(\(&\w\))?…?\s*$)|…$")


def kept(text):
    """Returns the properties that a translation must share with its source string."""
    signs = sorted(re.findall(r"%L?[1-9nd]|\*\.\w+|\(\*\)", text))
    key = [each.upper() for each in re.findall(r"&(\w|%1)", text)]
    ends = "".join("…" if "…" in end[0] else ":" for end in END.finditer(text))
    blanks = (text[: len(text) - len(text.lstrip())], text[len(text.rstrip()):])
    return {"placeholders or file patterns": signs, "mnemonic": key, "final punctuation": ends, "outer spaces": blanks}


def faults(message, is_core, is_english):
    text, translation = message.findtext("source"), message.find("translation")
    forms = [form.text for form in translation.iter("numerusform")] or [translation.text]
    if translation.get("type") == "unfinished" or not all(forms):
        yield "lacks its singular or plural form" if is_english else "is not translated"
        return
    if KEYS.fullmatch(text) and forms != [text]:
        yield f"is a keyboard shortcut and must not be translated, but is {forms[0]!r}"
        return
    for index, form in enumerate(forms):
        is_singular = is_english and index == 0  # It may omit the number: "Delete this znode".
        before, after = (kept(re.sub(r"%L?n", "1", each) if is_singular else each) for each in (text, form))
        for what, value in before.items():
            if value != after[what] and not (what == "final punctuation" and not value) and not (what == "outer spaces" and is_core):
                yield f"has a translation that changes its {what}: {form!r}"


def declared_contexts(root):
    """Returns the contexts that the program looks up. If lupdate cannot resolve a class name, it uses another one."""
    code = "".join(file.read_text(encoding="utf-8") for folder in ("ui", "app") for file in (root / folder).rglob("*")
                   if file.suffix in (".h", ".cpp"))
    named = re.findall(r'(?:Q_DECLARE_TR_FUNCTIONS|QT_TRANSLATE_NOOP|translate)\(\s*"?([\w:]+)', code)
    return {"QObject", *named, *(f"viv::{name}" for name in re.findall(r"class (\w+)[^{;]*\{\s*Q_OBJECT", code))}


def main():
    root, collect = pathlib.Path(sys.argv[1]).resolve(), sys.argv[2:]
    found, count = [], 0
    declared = declared_contexts(root)
    for catalogue in sorted((root / "resources/translations").glob("*.ts")):
        with tempfile.TemporaryDirectory() as place:
            copy = shutil.copy(catalogue, place)
            is_english = catalogue.stem.endswith("_en")
            subprocess.run([*collect, copy, *(["-pluralonly"] if is_english else [])], cwd=root, check=True, stderr=subprocess.DEVNULL)
            for context in xml.parse(copy).getroot().iter("context"):
                if context.findtext("name") not in declared:
                    found.append(f"{catalogue.name}: the context {context.findtext('name')} is never looked up. Qualify the class "
                                 f"with viv:: in the call of tr() for {context.findtext('message/source')!r}")
                for message in context.iter("message"):
                    count += 1
                    found += [f"{catalogue.name}, {context.findtext('name')}: {message.findtext('source')!r} {fault}"
                              for fault in faults(message, context.findtext("name") == "Core", is_english)]
    if count < 2000:
        found.append(f"only {count} strings were found, so the extraction probably failed")
    if found:
        found.append(f"Problems found: {len(found)}. To update the catalogues from the sources, run `cmake --build --preset release "
                     "--target translations`. See resources/translations/README.md for how to translate.")
    print("\n".join(found) or f"All {count} strings are translated.")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
