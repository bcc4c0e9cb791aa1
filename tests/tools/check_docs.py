#!/usr/bin/env python3
"""README.md and the pages under docs/ fit each other and the source tree.

Usage: check_docs.py [ROOT]

- Every link leads to a file that is there, and to a heading it has.
- README.md lists every page, docs/internals/adr/README.md every decision, each with a number of its own.
- docs/internals/architecture.md says what every folder with C files is for.
- `tests/e2e/run.py --list` says what every end-to-end test proves.
"""
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else pathlib.Path(__file__).parents[2]).resolve()
LINK = re.compile(r"\]\((?!https?:|mailto:)([^)#\s]*)(?:#([^)\s]*))?\)")


def text(name):
    return (ROOT / name).read_text(encoding="utf-8")


def links(page):
    """(file, heading) of each link; brackets in code are none."""
    return LINK.findall(re.sub(r"^```.*?^```$|`[^`\n]*`", "", text(page), flags=re.M | re.S))


def anchors(page):
    """What headings are called in links."""
    headings = re.findall(r"^#+ (.*)$", text(page), re.M)
    return {re.sub(r"[^\w\- ]", "", h.lower()).strip().replace(" ", "-") for h in headings}


def broken_links():
    for page in [ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md"))]:
        for name, anchor in links(page):
            target = (page.parent / name).resolve() if name else page
            if not target.exists():
                yield f"{page.relative_to(ROOT)}: no file '{name}'"
            elif anchor and anchor not in anchors(target):
                yield f"{page.relative_to(ROOT)}: '{name or page.name}' has no heading '#{anchor}'"


def unlisted_pages():
    for index, folder in (("README.md", "docs"), ("README.md", "docs/reference"),
                          ("docs/operate/README.md", "docs/operating"), ("docs/internals/adr/README.md", "docs/internals/adr")):
        listed = {(ROOT / index).parent.joinpath(name).resolve() for name, _ in links(index)}
        for page in sorted((ROOT / folder).glob("*.md")):
            if page not in listed and page != ROOT / index:
                yield f"{index} does not list {page.relative_to(ROOT)}"


def shared_numbers():
    numbers = [page.name[:4] for page in (ROOT / "docs/internals/adr").glob("0*.md")]
    for number in sorted(set(numbers)):
        if numbers.count(number) > 1:
            yield f"docs/internals/adr: two decisions have the number {number}"


def unnamed_folders():
    rows = set(re.findall(r"^\| `([\w/]+)/` \| ", text("docs/internals/architecture.md"), re.M))
    for top in ("ledger", "contracts", "node", "cli"):
        for folder in sorted({path.parent.relative_to(ROOT).as_posix() for path in (ROOT / top).rglob("*.c")} - rows):
            yield f"docs/internals/architecture.md does not say what {folder}/ is for"


def unnamed_tests():
    listed = subprocess.run([sys.executable, "-B", ROOT / "tests/e2e/run.py", "--list"], stdout=subprocess.PIPE, text=True, check=True)
    for name in re.findall(r"^(\w+) *$", listed.stdout, re.M):
        yield f"the end-to-end test {name} has no docstring that says what it proves"


found = [fault for check in (broken_links, unlisted_pages, shared_numbers, unnamed_folders, unnamed_tests)
         for fault in check()]
print("\n".join(found) or "the documents fit each other and the source tree")
sys.exit(1 if found else 0)
