#!/usr/bin/env python3
"""Docs and messages use no retired phrase and no British spelling.

Reads the prose of documents and the string literals of C files.  It skips comments, code blocks, `code spans`,
one-word literals, CAPITALS and names_with_underscores: released names keep their spelling.  Text that cannot
change is listed in frozen_words.txt.  Prints FILE:LINE for each finding and exits with status 1 if there is one.
"""
import argparse
import pathlib
import re
import sys
from collections.abc import Iterator

FOLDERS = ["README.md", "docs", "ledger", "contracts", "node", "cli"]
# A decision record is not edited once it is written.  Later ones are checked.
OLD_DECISIONS = re.compile(r"docs/internals/adr/00([0-3]\d|4[01])-")

# Only phrases with no innocent use: "book", "leave" and "deal" alone need a reader.
RETIRED = {
    r"letter houses?": "letter vendor",
    r"own numbers?": "client account number",
    r"(?:people|person)'s data": "personal data",
    r"anew": "again, rebuilt",
    r"makes? no sense": "what is wrong with it",
    r"(?:is|are) told": "gets a warning, gets an error",
    r"given out": "exported, sent to the vendor",
    r"taken back": "reversed",
    r"held back": "blocked, suppressed",
    r"found at fault": "flagged as a violation",
    r"rules? of law": "compliance rule",
    r"(?:tables?|rows?) of law": "state rule table",
    r"days? (?:is|are) over": "the business day is closed",
    r"debtor's clock": "the consumer's time zone",
    r"(?:asks?|asked|asking)(?: for)? leave|leave (?:is|was) (?:asked|given)": "permission",
    r"promises? of inclusion|inclusion promises?": "inclusion commitment",
    r"withstands?": "tolerates",
    r"second opinion": "independent verifier",
    r"ends? with (?:exit code|status) \d+": "exits with status N",
    r"(?:is|are) held to": "is checked against",
    r"for ever": "permanently",
}
# Not "cancelled": it is the name of a stage.
BRITISH = {
    r"licences?": "license",
    r"instalments?": "installment",
    r"ageing": "aging",
    r"cheques?": "check",
    r"programmes?": "program",
    r"(?:off|def)ences?": "-ense",
    r"judgements?": "judgment",
    r"centres?": "center",
    r"(?:behavi|col|fav|hon|neighb)our(?:s|ed|ing)?": "-or",
    r"(?:un)?(?:author|item|recogn|organ|normal|initial|serial|synchron|capital|final|anonym)"
    r"is(?:e[sd]?|ing|ations?)": "-ize",
    r"(?:auto)?dialled|labelled|travelled": "one l",
}
PHRASES = [(re.compile(r"(?<![\w/])(?<!--)(?:" + pattern.replace(" ", r"\s+") + r")(?![\w/])", re.IGNORECASE), better)
           for pattern, better in (RETIRED | BRITISH).items()]

STRING = r'"(?:\\.|[^"\\\n])*"'
NOT_TEXT = r"/\*.*?\*/|//[^\n]*|'(?:\\.|[^'\\])*'|static_assert\(.*?\);"
C_TOKEN = re.compile(rf"{NOT_TEXT}|(?P<text>{STRING}(?:(?:\s|\\\n)*{STRING})*)", re.DOTALL)
# Words that a reader looks for in other people's files, parted by bars.
VOCABULARY = re.compile(r'[a-z ]+(\|~?[a-z0-9 ]*)+')
NOT_PROSE = re.compile(r"""
    ^\ *```.*?^\ *```$ | `[^`]*` | \]\([^)]*\)    # code and link targets
    | ^<!--\ tables:\ begin.*                     # RECORDS: released field names
    | ^-\ tests:[^\n]*                            # RULES: the names of tests
    | ^\#\#\ Words\ in\ commands\ and\ output$.*  # GLOSSARY: translates the retired words
    """, re.MULTILINE | re.DOTALL | re.VERBOSE)


def passages(path: pathlib.Path) -> Iterator[tuple[int, str]]:
    """(first line, text) of everything in the file that a user reads."""
    if path.suffix in (".md", ".scd"):
        yield 1, NOT_PROSE.sub(lambda code: "_" + "\n" * code[0].count("\n"), path.read_text(encoding="utf-8"))
    elif path.suffix in (".c", ".h", ".def"):
        source = path.read_text(encoding="utf-8")
        for token in C_TOKEN.finditer(source):
            text = "".join(part[1:-1] for part in re.findall(STRING, token["text"] or ""))
            if " " in text:
                yield source.count("\n", 0, token.start()) + 1, text.replace("\\n", " ")


def findings(path: pathlib.Path, frozen: re.Pattern[str]) -> Iterator[tuple[int, str, str]]:
    """(line, phrase, what to write instead)."""
    for line, passage in passages(path):
        if VOCABULARY.fullmatch(passage):
            continue
        text = frozen.sub(lambda kept: "_" + "\n" * kept[0].count("\n"), passage)
        for phrase, better in PHRASES:
            for found in phrase.finditer(text):
                if not found[0].isupper():
                    yield line + text.count("\n", 0, found.start()), " ".join(found[0].split()), better


def frozen_text() -> re.Pattern[str]:
    lines = pathlib.Path(__file__).with_name("frozen_words.txt").read_text(encoding="utf-8").splitlines()
    return re.compile("|".join(r"\s+".join(map(re.escape, line.split())) for line in lines if line and line[0] != "#"))


def files(root: pathlib.Path, names: list[str]) -> set[pathlib.Path]:
    return {path for name in names for path in (root / name, *(root / name).rglob("*")) if path.is_file()}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("root", nargs="?", type=pathlib.Path, default=pathlib.Path(__file__).resolve().parents[2])
    args = parser.parse_args()
    paths = files(args.root, FOLDERS)
    if not paths:
        parser.error(f"'{args.root}' is not the root of the source tree")
    frozen = frozen_text()
    found = [f"{name}:{line}: '{phrase}': write {better}"
             for path in sorted(paths) if not OLD_DECISIONS.match(name := path.relative_to(args.root).as_posix())
             for line, phrase, better in sorted(findings(path, frozen))]
    print("\n".join(found) or "check_words: no retired phrases")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
