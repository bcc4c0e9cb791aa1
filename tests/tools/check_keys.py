#!/usr/bin/env python3
"""Every JSON key that cli/ reads is written by code that the reader can see.

Usage: check_keys.py [ROOT]

A getter gives 0 or "" for a key that is not there, so a misspelled key, or one whose writer was
renamed, would be a wrong result that nobody sees.  This prints each such read as FILE:LINE: text,
and exits 1 if there is any.  ADR 177 says what counts as a read and as a write.
"""

import itertools
import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

type Place = tuple[str, int]  # a function or macro, and which of its arguments is the key

# A function that passes its own parameter on to one of these is found without being listed.
READERS = {("tl_json_get", 1), ("tl_json_share", 2), ("TL_SHARED", 0), ("TL_COLUMN", 0)}
WRITERS = {("tl_json_set", 1), ("TL_PARAM", 0)} | {
    (f"TL_{kind}", 0) for kind in ("TREE", "STR", "BYTES", "INT", "BOOL", "FILLED", "FLAG", "DAY")
}

# A module sees what it writes, and what those before it write.
MODULES = ("include", "common", "formats", "member", "reports", "accounts", "outreach", "payments",
           "desk", "delivery", "apps")  # fmt: skip

# Paths that begin so read what other firms' servers send, and are not checked.
FOREIGN = (
    "cli/apps/portal/pages/calls/twilio.c",
    "cli/apps/serve/pages/staff/provider_sign_in.c",
    "cli/common/oauth/",
    "cli/delivery/mail/ses_reports.c",
    "cli/delivery/provider/exchange.c",
    *(f"cli/formats/connectors/{vendor}" for vendor in ("quickbooks", "stripe", "tryton", "xero")),
    "cli/payments/cards/stripe",
    "cli/payments/feeds/simplefin",
)

# Paths that begin with the first text also read what the files of the pattern write.
OTHER_WRITERS = (
    ("cli/apps/serve/pages/settings/state_rules.c", "cli/member/law/us-al.yaml"),
    ("cli/outreach/wording/state_choice.c", "cli/member/law/wording/states.yaml"),
    ("cli/apps/serve/templates/staff/node.html", "cli/apps/serve/templates/staff/node.json"),
    # A later module stores these in the member's records.
    ("cli/member/records/", "cli/payments/connections/*.c"),
    ("cli/member/records/books_reading.c", "cli/payments/feeds/feed.c"),
    ("cli/member/records/customers.c", "cli/accounts/customer/*.c"),
    ("cli/accounts/people/recipient.c", "cli/payments/reconcile/records.c"),
    ("cli/outreach/", "cli/apps/send/run/changes.c"),
    ("cli/outreach/office_settings/", "cli/apps/send/run/form_copy.c"),
    ("cli/outreach/", "cli/desk/assistant/*.c"),
)

STRING = r'"(?:\\.|[^"\\\n])*"'
TOKEN = re.compile(
    rf"/\*.*?\*/|'(?:\\.|[^'\\\n])*'|(?:{STRING}\s*)+|#define \w+\(|\b\w++ ?\(|[(){{}},]", re.DOTALL
)
CONSTANT = re.compile(rf"^#define (\w+) +((?:{STRING}|\w| )+?) *(?:/\*.*)?$", re.MULTILINE)
PIECES = re.compile(rf"(?:{STRING}|[A-Z_0-9\s])+")
CHOICE = re.compile(rf"[?:]\s*({STRING}|[A-Z_0-9]+)(?=\s*(?::|$))")
FIELD = re.compile(r"\bFIELD\(T, \w+, (\w+),")
SQL = re.compile(r"\b(?:SELECT|AS|TEXT|BIGINT|INTEGER)\b")
COMPOSED = re.compile(r'"((?=[a-z%]*_)[a-z_]*(?:%[sud][a-z_]*)+)"')
QUERY = re.compile(r"[?&]([a-z_-]+)=")
INPUT = re.compile(r'\bname="([\w-]+)"(?: value="(\w+)")?')
TAG = re.compile(r"\{\{[#^]?([a-z_][\w.]*)\}\}")
WORD = re.compile(r"[\w-]+")

@dataclass
class Argument:
    text: str
    offset: int
    caller: Place | None  # set if the argument is a parameter of the calling function
    first: str  # the call's first argument, which is the object for a getter or a setter

@dataclass
class Source:
    path: str
    text: str
    arguments: dict[Place, list[Argument]] = field(default_factory=lambda: defaultdict(list))
    listed: set[str] = field(default_factory=set)  # texts in tables or variables, and words of SQL
    words: set[str] = field(default_factory=set)  # all texts of one word

@dataclass
class Bracket:
    callee: str
    start: int
    place: int = 0
    first: str = ""

def scan(path: str, text: str) -> Source:
    """Finds the calls and texts of one C file, which clang-format has laid out."""
    source = Source(path, text)
    opened: list[Bracket] = []
    parameters: dict[str, Place] = {}
    for found in TOKEN.finditer(text):
        token = found[0]
        if token in ",)}":
            if opened and (last := opened[-1]).callee:
                argument = text[last.start : found.start()].strip()
                last.first = last.first or argument
                source.arguments[last.callee, last.place].append(
                    Argument(argument, found.start(), parameters.get(argument), last.first)
                )
                last.start, last.place = found.end(), last.place + 1
            if opened and token != ",":
                opened.pop()
        elif token[0] == '"':
            words = WORD.findall(token)
            if len(words) == 1:
                source.words.update(words)
            in_call = opened and opened[-1].callee
            is_constant = not opened and text.startswith("#", text.rfind("\n", 0, found.start()) + 1)
            if SQL.search(token) or (len(words) == 1 and not in_call and not is_constant):
                source.listed.update(words)
        elif token[-1] in "({":
            name = token[:-1].removeprefix("#define ").strip()
            begins = "" if opened else text[text.rfind("\n", 0, found.start()) + 1]
            if name and (begins.isalpha() or token[0] == "#"):
                declared = text[found.end() : text.find(")", found.end())].split(",")
                parameters = {
                    word: (name, place)
                    for place, one in enumerate(declared)
                    for word in WORD.findall(one)[-1:]
                }
            opened.append(Bracket("" if name in ("if", "for", "return") else name, found.end()))
    return source

def with_wrappers(sources: list[Source], known: dict[str, set[Place]]) -> dict[str, set[Place]]:
    """Adds each function that passes a parameter on to a known one, under its file or "" for all."""
    links = [
        (source.path, callee, argument.caller)
        for source in sources
        for callee, arguments in source.arguments.items()
        for argument in arguments
        if argument.caller is not None
    ]
    found = defaultdict(set, {path: set(places) for path, places in known.items()})
    count = -1
    while count != (count := sum(map(len, found.values()))):
        for path, callee, caller in links:
            if callee in found[""] or callee in found[path]:
                found[scope_of(path, caller)].add(caller)
    return found

def scope_of(path: str, function: Place) -> str:
    return "" if function[0].startswith("tl_") or path.endswith(".h") else path

def given_to(source: Source, functions: dict[str, set[Place]]) -> Iterator[tuple[Place, Argument]]:
    for callee in (functions[""] | functions[source.path]) & source.arguments.keys():
        yield from ((callee, argument) for argument in source.arguments[callee])

def text_of(expression: str, constants: dict[str, str]) -> str | None:
    """The text that literals and macros make up, or None for any other expression."""
    if not PIECES.fullmatch(expression):
        return None
    parts = [
        piece[1:-1] if piece[0] == '"' else text_of(constants.get(piece, "?"), constants)
        for piece in re.findall(rf"{STRING}|\w+", expression)
    ]
    return None if None in parts else "".join(filter(None, parts))

def keys_of(argument: Argument, constants: dict[str, str]) -> list[str]:
    choices = [argument.text, *CHOICE.findall(argument.text)]
    return [key for choice in choices for key in (text_of(choice, constants) or "").split()]

def composed_in(source: Source) -> Iterator[str]:
    """The keys that a format such as "%s_minor" can make from the file's own words."""
    for pattern in COMPOSED.findall(source.text):
        fillings = [source.words if kind == "s" else {"0"} for kind in re.findall("%(.)", pattern)]
        yield from (re.sub("%.", "%s", pattern) % words for words in itertools.product(*fillings))

@dataclass
class Keys:
    read: list[tuple[str, int, str]] = field(default_factory=list)  # path, line, key
    written: dict[str, set[str]] = field(default_factory=lambda: defaultdict(set))  # by path

def add_code(keys: Keys, sources: list[Source], constants: dict[str, str]) -> None:
    readers = with_wrappers(sources, {"": READERS})
    writers = with_wrappers(sources, {"": WRITERS})
    # A function that reads a key and writes it only passes it on, unless both are of one object.
    counters: dict[str, set[Place]] = defaultdict(set)
    for source in sources:
        got = {(one.caller, one.first) for _, one in given_to(source, readers)}
        for _, one in given_to(source, writers):
            if one.caller is not None and (one.caller, one.first) in got:
                counters[scope_of(source.path, one.caller)].add(one.caller)
    counters = with_wrappers(sources, counters)

    for source in sources:
        known = constants | dict(CONSTANT.findall(source.text))
        passes_on = (readers[""] | readers[source.path]) - counters[""] - counters[source.path]
        read = [(one, key) for _, one in given_to(source, readers) for key in keys_of(one, known)]
        keys.read += [(source.path, source.text.count("\n", 0, one.offset) + 1, key) for one, key in read]
        written = keys.written[source.path]
        written.update(
            source.listed, FIELD.findall(source.text), QUERY.findall(source.text), composed_in(source)
        )
        for callee, one in given_to(source, writers):
            if callee not in passes_on:
                written.update(keys_of(one, known))
            if re.search(r"\]\.key$", one.text):  # it fills a row by going through its columns
                written.update(source.words)

def add_template(keys: Keys, path: str, text: str) -> None:
    """A page reads its tags, and writes what its forms and links send."""
    for number, line in enumerate(text.split("\n"), 1):
        keys.read += [(path, number, key) for tag in TAG.findall(line) for key in tag.split(".")]
    keys.written[path].update(QUERY.findall(text))
    for name, value in INPUT.findall(text):
        keys.written[path].update((name, f"{name}_{value}"))

def faults_in(root: Path) -> list[str]:
    texts = {
        str(path.relative_to(root)): path.read_text()
        for module in MODULES
        for path in sorted((root / "cli" / module).rglob("*"))
        if path.suffix in (".c", ".h", ".def", ".sql", ".html")
    }
    core = "\n".join(
        path.read_text()
        for room in ("ledger", "contracts", "node/host")
        for path in (root / room).rglob("*.h")
    )
    headers = "\n".join(text for path, text in texts.items() if path.endswith(".h"))
    sources = [scan(path, text) for path, text in texts.items() if path.endswith((".c", ".h", ".def"))]
    keys = Keys()
    add_code(keys, sources, dict(CONSTANT.findall(core + headers)))
    for path, text in texts.items():
        if path.endswith(".sql"):
            keys.written[path].update(WORD.findall(text))
        elif path.endswith(".html") and path.startswith("cli/apps/"):
            add_template(keys, path, text)

    # The ledger's records become JSON field by field, and the node's counters name by name.
    seen = {*FIELD.findall(core), *(value.strip('"') for _, value in CONSTANT.findall(core))}
    visible = {}
    for module in MODULES:
        own = (written for path, written in keys.written.items() if path.startswith(f"cli/{module}/"))
        visible[module] = seen = seen.union(*own)
    others = [
        (start, keys.written.get(str(path.relative_to(root))) or set(WORD.findall(path.read_text())))
        for start, pattern in OTHER_WRITERS
        for path in root.glob(pattern)
    ]

    def is_written(path: str, key: str) -> bool:
        seen = visible[path.split("/")[1]]
        return (
            key in seen
            or path.startswith(FOREIGN)
            or "." in key  # the name of a file
            or re.sub(r"\d+", "0", key) in seen
            or (path.endswith(".html") and key.removeprefix("has_") in seen)  # tl_page_mark_lists
            or any(path.startswith(start) and key in words for start, words in others)
        )

    return [
        f"{path}:{line}: error: nothing that this file can see writes the key '{key}' (see check_keys.py)"
        for path, line, key in sorted(set(keys.read))
        if not is_written(path, key)
    ]

if __name__ == "__main__":
    faults = faults_in(Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).parents[2])
    sys.exit("\n".join(faults) or None)
