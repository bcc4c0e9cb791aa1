#!/usr/bin/env python3
"""Renders the pages of the manual that tally-serve shows at /help, as the C data that manual.h declares.

Usage: render.py CMARK_GFM DOCS OUT PAGE...        each PAGE is a Markdown file below DOCS

Among results that match equally well, the search keeps the order of the pages.
"""
import base64
import collections
import dataclasses
import html
import os
import pathlib
import re
import subprocess
import sys

HEADING = re.compile(r"<h([1-6])>(.*?)</h\1>\n", re.DOTALL)
LINK = re.compile(r'<a href="([^"#]*)(#[^"]*)?"[^>]*>(.*?)</a>', re.DOTALL)
PICTURE = re.compile(r'<img src="([^"]*)"')
# The keyboard must reach what scrolls.
SCROLLING = {"<table>": '<div class="scrolls" tabindex="0" role="group" aria-label="Table"><table>',
             "</table>": "</table></div>", "<pre>": '<pre class="scrolls" tabindex="0">'}
C_BYTES = [chr(byte) if 32 <= byte < 127 and chr(byte) not in '"\\?' else f"\\{byte:03o}" for byte in range(256)]


@dataclasses.dataclass
class Section:
    level: int
    anchor: str
    heading: str  # this and the body are HTML
    body: str


def route(name: str) -> str:
    return "/help" if name == "staff/README.md" else "/help/" + name.removesuffix(".md").removesuffix("/README")


def plain(markup: str) -> str:
    """The words on one line.  Dots keep apart the cells and list items that no punctuation ends."""
    markup = re.sub(r"(?<!<td>)(?<![.;:\n])</(?:td|th|li)>", " · ", markup)
    return " ".join(html.unescape(re.sub(r"<[^>]*>", "", markup)).split()).removesuffix(" ·")


def sections_of(markup: str) -> list[Section]:
    """The anchors are GitHub's, so that a link works here and in the Markdown."""
    parts = HEADING.split(markup)
    seen: collections.Counter[str] = collections.Counter()
    sections = []
    for level, heading, body in zip(parts[1::3], parts[2::3], parts[3::3], strict=True):
        anchor = re.sub(r"[^\w\- ]", "", plain(heading).lower()).replace(" ", "-")
        sections.append(Section(int(level), f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor, heading, body))
        seen[anchor] += 1
    return sections


class Page:
    def __init__(self, cmark: str, docs: pathlib.Path, name: str, served: list[str]) -> None:
        self.docs, self.name, self.served = docs, name, served
        self.names_files = False
        markup = subprocess.run([cmark, "--extension", "table", docs / name], stdout=subprocess.PIPE, encoding="utf-8",
                                check=True).stdout
        if not markup.startswith("<h1>"):
            sys.exit(f"{docs / name}: the page must begin with its title, such as '# Work the day'")
        self.sections = sections_of(markup)

    def beside(self, path: str) -> str:
        return os.path.normpath(os.path.join(os.path.dirname(self.name), html.unescape(path)))

    def link(self, found: re.Match[str]) -> str:
        path, anchor, words = found.groups("")
        if not path or re.match(r"[a-z]+:", path):
            return found[0]
        target = self.beside(path)
        if target in self.served:
            return f'<a href="{route(target)}{anchor}">{words}</a>'
        self.names_files = True
        installed = os.path.normpath(f"docs/{target}")
        return f'{words} <span class="file">(see <code>{html.escape(installed)}</code>)</span>'

    def picture(self, found: re.Match[str]) -> str:
        """The pages' content security policy allows only pictures that are part of the page."""
        path = self.docs / self.beside(found[1])
        if path.suffix != ".png" or not path.is_file():
            sys.exit(f"{self.docs / self.name}: the picture '{found[1]}' must be a PNG file of the manual")
        return f'<img src="data:image/png;base64,{base64.b64encode(path.read_bytes()).decode()}"'

    def markup(self) -> str:
        """Without the title, which the template shows."""
        text = self.sections[0].body + "".join(
            f'<h{one.level} id="{one.anchor}">{one.heading}</h{one.level}>\n{one.body}' for one in self.sections[1:])
        for tag, replacement in SCROLLING.items():
            text = text.replace(tag, replacement)
        return PICTURE.sub(self.picture, LINK.sub(self.link, text))


def c_text(text: str) -> str:
    return '"' + "".join(C_BYTES[byte] for byte in text.encode()) + '"'


def c_page(page: Page) -> str:
    markup = page.markup()
    sections = "".join(f"      {{{one.level}, {c_text(one.anchor)}, {c_text(plain(one.heading))}, {c_text(plain(one.body))}}},\n"
                       for one in page.sections)
    return (f"    {{{c_text(route(page.name))},\n     {c_text(markup)},\n     {str(page.names_files).lower()},\n"
            f"     (const struct tl_manual_section[]){{\n{sections}      {{0}}}}}},\n")


def main() -> None:
    if len(sys.argv) < 5:
        sys.exit(__doc__)
    cmark, docs, out, *names = sys.argv[1:]
    pages = "".join(c_page(Page(cmark, pathlib.Path(docs), name, names)) for name in names)
    pathlib.Path(out).write_text('#include "manual/manual.h"\n\n#pragma GCC diagnostic ignored "-Woverlength-strings"\n\n'
                                 f"const struct tl_manual_page tl_manual_pages[] = {{\n{pages}    {{0}}}};\n")


if __name__ == "__main__":
    main()
