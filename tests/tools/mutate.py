#!/usr/bin/env python3
"""Breaks the contract's guards one at a time and counts how many breaks the tests notice.

Usage: mutate.py [--build DIR] [--jobs N] [--sample N] [--seed N] [--work DIR] [FILE...]

A mutant is one change in one place of the compliance and money code: a comparison negated, a bound moved by
one, an "and" made an "or" or the other way round.  All of them are compiled at once, each behind a number, and
the environment of a run says which one is in force (so a mutant costs no compiler and no linker).  A first run
of every test notes for which mutants a guard would have decided otherwise; the others cannot tell, and are
not asked.  The tests are the unit tests of contracts/ and those of policy documents, linked from DIR.

Left alone are assertions (they state what cannot be otherwise) and the bounds of `for` loops, where moving by
one reads past an array, which the sanitizers' builds catch and this one would not.  Exits 1 if fewer than 95 %
are caught.  Mutants named in mutate.known are equivalent to the original, each with its reason.
"""
import argparse
import concurrent.futures
import itertools
import glob
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import time

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
CONTRACTS = os.path.join(ROOT, "contracts")
# Neither compliance nor money: file layouts, encodings, words, scores, keys, receipts, vaults.
LEFT_OUT = ("metro2/", "proof/case_receipt.c", "proof/inclusion.c", "case/words.c", "case/keys.c", "case/index.c",
            "policy/policy_wire.c", "policy/explain.c", "policy/scorecard.c", "run/work.c", "run/decide.c",
            "members/governance.c", "members/motions.c", "members/authors.c", "lifecycle/personal_data.c")
# The test programs, and the suites in each that test the contract or the documents that are its policies.
PROGRAMS = {"tests/contracts/contracts_tests": "tests/contracts/test_*.c", "tests/cli/cli_tests": "tests/cli/test_policy_yaml.c"}
ARGS = {"test_properties": ["400", "7"], "test_oracle": ["60", "3"]}
OPPOSITE = {"==": "!=", "!=": "==", "<": ">=", ">=": "<", ">": "<=", "<=": ">"}
NEXT = {"<": "<=", "<=": "<", ">": ">=", ">=": ">"}
OPERATOR = re.compile(r"(?<= )(==|!=|<=|>=|<|>|&&|\|\|)(?= |$)", re.M)
SKIP = re.compile(r"^\s*(#|\*|/\*|//)|TL_CHECK|TL_INVARIANT|TL_UNREACHABLE|static_assert")

# What stands around a guard in the copy that is compiled.
GUARDS = r"""
#ifndef MUTANTS_H
#define MUTANTS_H
extern int mutant_on;                   /* which is in force; -1: none; -2: note what would differ */
extern unsigned char mutant_differs[];
static inline _Bool mutant_opposite(int id, _Bool was)
{
    if (mutant_on == -2)
        mutant_differs[id] = 1;
    return was != (mutant_on == id);
}
static inline _Bool mutant_next(int id, _Bool was, _Bool next)
{
    if (mutant_on == -2 && next != was)
        mutant_differs[id] = 1;
    return mutant_on == id ? next : was;
}
/* The left side decides alone; what the right side would have said is not known then. */
static inline _Bool mutant_alone(int id, _Bool left, _Bool decides)
{
    _Bool alone = left == (decides != (mutant_on == id));
    if (alone && mutant_on == -2)
        mutant_differs[id] = 1;
    return alone;
}
static inline _Bool mutant_right(int id, _Bool right, _Bool decides)
{
    if (right == decides && mutant_on == -2)
        mutant_differs[id] = 1;
    return right;
}
#endif
"""
SWITCH = r"""
#include <stdio.h>
#include <stdlib.h>
int mutant_on = -1;
unsigned char mutant_differs[%d];
static void mutant_note(void)
{
    FILE *f = fopen(getenv("MUTANT_NOTES"), "wb");
    if (f == NULL || fwrite(mutant_differs, sizeof mutant_differs, 1, f) != 1 || fclose(f) != 0)
        abort();
}
__attribute__((constructor)) static void mutant_choose(void)
{
    const char *on = getenv("MUTANT_ON");
    mutant_on = on == NULL ? -1 : atoi(on);
    if (mutant_on == -2)
        (void)atexit(mutant_note);
}
"""


def blank(text):
    """Comments made of blanks, strings and characters of digits: places stay where they are."""
    return re.sub(r'/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'',
                  lambda m: re.sub(r"[^\n]", " " if m[0][0] == "/" else "0", m[0]), text, flags=re.S)


def assertions(text):
    """Spans of assertion statements, however many lines they take."""
    return [m.span() for m in re.finditer(r"(TL_CHECK|TL_INVARIANT|static_assert)\s*\(.*?\);", text, re.S)]


def loop_bounds(text):
    return [m.span() for m in re.finditer(r"\bfor \([^;{]*;[^;{]*;", text)]


def inside(spans, at):
    return any(a <= at < b for a, b in spans)


# ---- how far an operator's sides reach ----------------------------------------

TOKEN = re.compile(r"[A-Za-z_]\w*|\d[\w.]*|->|\+\+|--|<<=?|>>=?|[=!<>]=|&&|\|\||[-+*/%&|^]=|\\\n|\S")
OPEN, CLOSE = {"(": ")", "[": "]", "{": "}"}, {")": "(", "]": "[", "}": "{"}
ENDS = {",", ";", "?", ":", "=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>=", "return", "||"}
# What ends a side beside brackets, per operator: those that bind less, and those alike.
AND_ENDS = ENDS | {"&&"}
EQUAL_ENDS = AND_ENDS | {"==", "!="}
BINARY_ENDS = {"&", "|", "^"}


def is_binary(tokens, i):
    """`&` after a value joins two; after anything else it takes an address."""
    before = tokens[i - 1][0] if i else ""
    return before in (")", "]") or re.match(r"\w", before) is not None and before != "return"


def ends_side(tokens, i, operator, leftwards):
    text = tokens[i][0]
    if operator == "||":
        return text in ENDS and not (leftwards and text == "||")
    if operator == "&&":
        return text in ENDS or text == "&&" and not leftwards
    if text in EQUAL_ENDS:
        return True
    return text in BINARY_ENDS and is_binary(tokens, i)


def reach(tokens, at, operator, step):
    """The index of the last token of the side that begins beside `at`."""
    i, depth = at + step, 0
    opens, closes = (OPEN, CLOSE) if step > 0 else (CLOSE, OPEN)
    while 0 <= i < len(tokens):
        text = tokens[i][0]
        if text in opens:
            depth += 1
        elif text in closes:
            if depth == 0:
                break
            depth -= 1
        elif depth == 0 and ends_side(tokens, i, operator, step < 0):
            break
        i += step
    return i - step


def mutants_of(path):
    """Each with its operator's place and the places of its two sides."""
    with open(os.path.join(CONTRACTS, path)) as f:
        source = f.read()
    text = blank(source)
    asserted, loops = assertions(text), loop_bounds(text)
    tokens = [(m[0], m.start(), m.end()) for m in TOKEN.finditer(text) if m[0] != "\\\n"]
    index = {start: i for i, (_, start, _) in enumerate(tokens)}
    for m in OPERATOR.finditer(text):
        line = text.count("\n", 0, m.start()) + 1
        whole = source.split("\n")[line - 1]
        if SKIP.search(whole) or inside(asserted, m.start()):
            continue
        was, at = m[1], index[m.start()]
        sides = (tokens[reach(tokens, at, was, -1)][1], m.start(), m.end(), tokens[reach(tokens, at, was, 1)][2])
        for now in ([{"&&": "||", "||": "&&"}[was]] if was in ("&&", "||") else
                    [OPPOSITE[was]] + ([NEXT[was]] if was in NEXT else [])):
            if inside(loops, m.start()) and now == NEXT.get(was):
                continue
            yield {"path": path, "line": line, "was": was, "now": now, "text": whole.strip(), "sides": sides}


def name_of(mutant):
    return f"{mutant['path']}:{mutant['line']}: {mutant['was']} -> {mutant['now']}: {mutant['text']}"


def key_of(mutant):
    """Without the line's number, which moves."""
    return f"{mutant['path']}: {mutant['was']} -> {mutant['now']}: {mutant['text']}"


def known():
    """key -> reason."""
    found, reason = {}, ""
    path = os.path.join(ROOT, "tests", "tools", "mutate.known")
    with open(path) as f:
        for line in f.read().splitlines():
            if line.startswith("#"):
                reason = line[1:].strip()
            elif line.strip():
                found[line.strip()] = reason
    return found


# ---- all of them in one program -------------------------------------------------


def around(mutants):
    """What goes before a guard, in its operator's place, and after it."""
    was, number = mutants[0]["was"], mutants[0]["number"]
    if was in ("&&", "||"):
        decides = int(was == "||")
        return (f"({{ _Bool l{number} = !!(", f"); mutant_alone({number}, l{number}, {decides}) ? l{number} : "
                f"mutant_right({number}, !!(", f"), {decides}); }})")
    choice = f"mutant_opposite({number}, l{number} {was} r{number})"
    if len(mutants) == 2:
        choice = f"mutant_next({mutants[1]['number']}, {choice}, l{number} {NEXT[was]} r{number})"
    return (f"({{ __auto_type l{number} = (", f"); __auto_type r{number} = (", f"); {choice}; }})")


def woven(path, mutants):
    """The source with a choice in place of each guard."""
    with open(os.path.join(CONTRACTS, path)) as f:
        source = f.read()
    changes = []  # place, order among those of one place, end of what is replaced, text
    for _, same in itertools.groupby(mutants, lambda m: m["sides"]):
        same = list(same)
        left, begin, end, right = same[0]["sides"]
        before, between, after = around(same)
        changes += [(left, left - right, left, before), (begin, 0, end, between), (right, right - left, right, after)]
    out, done = ['#include "mutants.h"\n#line 1\n'], 0
    for place, _, end, text in sorted(changes):
        out += [source[done:place], text]
        done = end
    return "".join(out) + source[done:]


class Bench:
    """The tests, each linked with every mutant."""

    def __init__(self, work, build):
        self.work, self.tree = work, build
        self.flags = ["-std=gnu23", "-O1", "-w", "-DTL_VERIFY=1", "-D_POSIX_C_SOURCE=200809L", "-I", work,
                      "-I", CONTRACTS, "-I", os.path.join(CONTRACTS, "include"),
                      "-I", os.path.join(ROOT, "ledger", "include"), "-I", os.path.join(ROOT, "ledger")]
        self.took = {}      # test -> seconds
        self.differs = {}   # test -> for which mutants a guard would decide otherwise

    def run(self, *words, **more):
        done = subprocess.run(words, capture_output=True, text=True, check=False, **more)
        if done.returncode != 0:
            raise SystemExit(f"mutate: {' '.join(words[:3])} ... failed:\n{done.stderr[-2000:]}")
        return done.stdout

    def sources(self):
        with open(os.path.join(CONTRACTS, "CMakeLists.txt")) as f:
            return re.findall(r"[a-z0-9_/]+\.c\b", re.sub(r"#.*", "", f.read()))

    def compile(self, path, text):
        copy = os.path.join(self.work, path.replace("/", "_"))
        with open(copy, "w") as f:
            f.write(text)
        self.run("cc", *self.flags, "-I", os.path.dirname(os.path.join(CONTRACTS, path)), "-c", copy, "-o", copy + ".o")
        return copy + ".o"

    def build(self, jobs, mutants):
        with open(os.path.join(self.work, "mutants.h"), "w") as f:
            f.write(GUARDS)
        by_path = {path: [m for m in mutants if m["path"] == path] for path in self.sources()}
        parts = [(path, woven(path, of)) for path, of in by_path.items()] + [("mutants.c", SWITCH % (len(mutants) + 1))]
        with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
            objects = list(pool.map(lambda part: self.compile(*part), parts))
        archive = os.path.join(self.work, "libcontracts.a")
        self.run("ar", "rcs", archive, *objects)
        with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
            list(pool.map(lambda test: self.link(test, archive), PROGRAMS))
            list(pool.map(self.baseline, self.tests()))

    def tests(self):
        """Pairs of program and suite."""
        return [(os.path.basename(program), os.path.basename(path).removesuffix(".c"))
                for program, pattern in PROGRAMS.items() for path in sorted(glob.glob(os.path.join(ROOT, pattern)))]

    def link(self, test, archive):
        """As the build tree links it, but for the contract."""
        last = self.run("ninja", "-C", self.tree, "-t", "commands", test).strip().split("\n")[-1]
        words = [w for w in last.split() if w not in (":", "&&")]
        words[words.index("-o") + 1] = os.path.join(self.work, os.path.basename(test))
        words = [archive if w == "contracts/libtl_contracts.a" else w for w in words]
        self.run(*words, cwd=self.tree)

    def passes(self, test, number, seconds, **more):
        program, name = test
        env = dict(os.environ, TALLY_SOURCE=ROOT, TALLY_BUILD=self.tree, MUTANT_ON=str(number), CMOCKA_TEST_ABORT="1", **more)
        try:
            done = subprocess.run([os.path.join(self.work, program), name, *ARGS.get(name, [])], env=env, check=False,
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, timeout=seconds)
        except subprocess.TimeoutExpired:
            return False
        return done.returncode == 0

    def baseline(self, test):
        notes = os.path.join(self.work, test[1] + ".notes")
        began = time.monotonic()
        if not self.passes(test, -2, 300, MUTANT_NOTES=notes):
            raise SystemExit(f"mutate: {test[1]} fails without any change")
        took = time.monotonic() - began
        if os.path.exists(notes):  # else it links no contract
            with open(notes, "rb") as f:
                self.differs[test] = f.read()
            self.took[test] = took

    def judge(self, mutant):
        number = mutant["number"]
        able = [t for t in sorted(self.took, key=self.took.get) if self.differs[t][number]]
        return mutant, next((t for t in able if not self.passes(t, number, 5 + 20 * self.took[t])), None), len(able)


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("--build", default=os.path.join(ROOT, "build", "release"), help="a built tree")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--sample", type=int, default=0, help="so many, drawn by --seed (default: all)")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--work", help="where objects go (default: a directory that is removed)")
    parser.add_argument("files", nargs="*", help="under contracts/ (default: all that is compliance or money)")
    args = parser.parse_args()
    work = os.path.abspath(args.work or tempfile.mkdtemp(prefix="tally-mutants-"))
    os.makedirs(work, exist_ok=True)
    bench = Bench(work, os.path.abspath(args.build))
    files = args.files or [p for p in bench.sources() if not p.startswith(LEFT_OUT)]
    mutants = [m for path in files for m in mutants_of(path)]
    for number, mutant in enumerate(mutants):
        mutant["number"] = number
    bench.build(args.jobs, mutants)
    equivalent = known()
    mutants = [m for m in mutants if key_of(m) not in equivalent]
    if args.sample and args.sample < len(mutants):
        mutants = random.Random(args.seed).sample(mutants, args.sample)
        print(f"mutate: a sample of {args.sample}, seed {args.seed}")
    survived, by = [], {}
    with concurrent.futures.ThreadPoolExecutor(args.jobs) as pool:
        for done, (mutant, test, able) in enumerate(pool.map(bench.judge, mutants), 1):
            by.setdefault(mutant["path"], [0, 0])[test is not None] += 1
            if test is None:
                survived.append(mutant)
                print(f"survived  {name_of(mutant)}{'' if able else '   (no test comes to the edge)'}", flush=True)
            elif sys.stderr.isatty():
                print(f"\r{done} of {len(mutants)}", end="", file=sys.stderr)
    for path in sorted(by):
        print(f"{path:<28} {by[path][1]:>4} caught {by[path][0]:>4} survived")
    caught = len(mutants) - len(survived)
    print(f"{caught} of {len(mutants)} caught, {100 * caught / max(1, len(mutants)):.1f} %")
    if not args.work:
        shutil.rmtree(work, ignore_errors=True)
    return 0 if 100 * caught >= 95 * len(mutants) else 1


if __name__ == "__main__":
    sys.exit(main())
