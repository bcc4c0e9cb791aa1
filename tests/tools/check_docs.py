#!/usr/bin/env python3
"""README.md and the pages under docs/ fit each other and the source tree.

Usage: check_docs.py [ROOT]

- Every link leads to a file that exists, and to a heading that it has.
- Every folder of pages has a README.md that lists them, and every page is within three clicks of README.md.
- Every page that another file names exists, and has the heading that the file quotes.
- The architecture names every module, and every decision record has a number of its own.
- `tests/e2e/run.py --list` says what every end-to-end test proves.
"""
import collections
import functools
import os
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

CLICKS_MAX = 3

ROOT = pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else pathlib.Path(__file__).parents[2]).resolve()
README = ROOT / "README.md"
DOCS = ROOT / "docs"
DECISIONS = DOCS / "internals/adr"
PAGES = [README, *sorted(DOCS.rglob("*.md"))]
SOURCES = (".ci", ".cmake", "cli", "contracts", "docs", "ledger", "node", "tests")
# Recorded data keeps the names of its day.
RECORDED = ("tests/fuzz/corpus", "tests/released")

FENCE = re.compile(r"^ *```.*?^ *```$", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"\]\((?!https?:|mailto:)([^)#\s]*)(?:#([^)\s]*))?\)")
MENTION = re.compile(r"(docs/[\w/.-]+\.md)\b(?:#([\w-]+))?")
QUOTED_HEADING = re.compile(r'\\?"([^"\\\n]+)\\?" in $')
# Where a C string or comment goes on in the next line.
LINE_JOINT = re.compile(r'" *\\?\n *"|(?<=\S)\n \*(?= )')


@functools.cache
def text(page: pathlib.Path) -> str:
    return page.read_text(encoding="utf-8")


def name(path: pathlib.Path) -> str:
    return os.path.relpath(path, ROOT)


@functools.cache
def links(page: pathlib.Path) -> list[tuple[pathlib.Path, str]]:
    """The file and anchor of each link outside code."""
    prose = re.sub(r"`[^`\n]*`", "", FENCE.sub("", text(page)))
    return [(pathlib.Path(os.path.normpath(page.parent / file)) if file else page, anchor) for file, anchor in LINK.findall(prose)]


def anchor_of(heading: str) -> str:
    return re.sub(r"[^\w\- ]", "", heading.lower()).strip().replace(" ", "-")


@functools.cache
def anchors(page: pathlib.Path) -> set[str]:
    """A repeated heading gets -1, -2 and so on."""
    headings = collections.Counter(map(anchor_of, re.findall(r"^#+ (.*)$", FENCE.sub("", text(page)), re.MULTILINE)))
    return {f"{anchor}-{n}" if n else anchor for anchor, count in headings.items() for n in range(count)}


def check_target(source: pathlib.Path, target: pathlib.Path, anchor: str) -> Iterator[str]:
    if not target.exists():
        yield f"{name(source)}: there is no file {name(target)}"
    elif anchor and (target.suffix != ".md" or anchor not in anchors(target)):
        yield f"{name(source)}: {name(target)} has no heading #{anchor}"


def broken_links() -> Iterator[str]:
    for page in PAGES:
        for target, anchor in links(page):
            yield from check_target(page, target, anchor)


def unlisted_pages() -> Iterator[str]:
    """A folder's index is in turn listed by the index above it."""
    for page in PAGES[1:]:
        index = (page.parent.parent if page.name == README.name else page.parent) / README.name
        if not index.exists():
            yield f"{name(index.parent)} has no index README.md"
        elif all(target != page for target, _ in links(index)):
            yield f"{name(index)} does not list {name(page)}"


def distant_pages() -> Iterator[str]:
    near = {README}
    for _ in range(CLICKS_MAX):
        near |= {target for page in near for target, _ in links(page)} & set(PAGES)
    for page in PAGES:
        if page not in near:
            yield f"{name(page)} is more than {CLICKS_MAX} clicks from README.md"


def source_files() -> Iterator[pathlib.Path]:
    yield from (ROOT / "Makefile", ROOT / "CMakeLists.txt")
    for top in SOURCES:
        for folder, below, files in os.walk(ROOT / top):
            below[:] = [each for each in below if each != "__pycache__" and name(pathlib.Path(folder, each)) not in RECORDED]
            yield from (pathlib.Path(folder, file) for file in files)


def stale_mentions() -> Iterator[str]:
    for path in sorted(source_files()):
        content = path.read_bytes()
        if b"docs/" not in content or b"\0" in content:
            continue
        # An address on the web may have a docs/ folder too.
        joined = re.sub(r"https?://\S+", "", LINE_JOINT.sub("", content.decode(errors="replace")))
        for mention in MENTION.finditer(joined):
            quoted = QUOTED_HEADING.search(joined, max(0, mention.start() - 100), mention.start())
            yield from check_target(path, ROOT / mention[1], anchor_of(quoted[1]) if quoted else mention[2])


def unnamed_modules() -> Iterator[str]:
    modules = [ROOT / "ledger", ROOT / "contracts", ROOT / "node", *(path.parent for path in ROOT.glob("cli/*/CMakeLists.txt"))]
    for module in sorted(modules):
        if f"`{name(module)}/" not in text(DOCS / "internals/architecture.md"):
            yield f"docs/internals/architecture.md does not say what {name(module)}/ is for"


def shared_numbers() -> Iterator[str]:
    for number, count in collections.Counter(page.name[:4] for page in DECISIONS.glob("0*.md")).items():
        if count > 1:
            yield f"{name(DECISIONS)}: {count} decisions have the number {number}"


def unnamed_tests() -> Iterator[str]:
    listed = subprocess.run([sys.executable, "-B", ROOT / "tests/e2e/run.py", "--list"], stdout=subprocess.PIPE, text=True, check=True)
    for test in re.findall(r"^(\w+) *$", listed.stdout, re.MULTILINE):
        yield f"the end-to-end test {test} has no docstring that says what it proves"


def main() -> int:
    checks = (broken_links, unlisted_pages, distant_pages, stale_mentions, unnamed_modules, shared_numbers, unnamed_tests)
    faults = dict.fromkeys(fault for check in checks for fault in check())
    print("\n".join(faults) or "the documents fit each other and the source tree")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
