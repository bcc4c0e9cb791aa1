#!/usr/bin/env python3
"""Calls run one way: from a folder to those below it, and in no circle.

Usage: check_layers.py BUILD_DIR     (built; what the linker sees is what is checked)

Told by file and line:
  - a call that runs back up, or from one subject to another beside it (LAYERS below);
  - a circle of calls between files (KNOWN has the few that stay, with their reason);
  - a name that leaves its file without the prefix tl_;
  - what no program uses, only tests.
Exits 1 when there is any.
"""
import collections
import os
import re
import subprocess
import sys

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "../.."))

# The rooms, and each room's folders, low to high; what stands together in one row are subjects side by side.  "" is the room itself.
LAYERS = {
    "ledger": ("bytes", "state", "block", "log", "chain", "evidence"),
    "contracts": ("money", "case", "policy", "law", "run", "person", "balance", "lifecycle", "entries", "members", "engine",
                  "proof", "metro2"),
    "node": ("host", "consensus", "signer", "work", "net", "state", "agree", "sync", "vault", "api", ""),
    "cli/common": ("base", "confine", "result", "db", "intake", "fields", "http", "oauth", "template"),
    "cli/formats": ("mapping", "lists", "bank_files", "policy", "connectors"),
    "cli/member": ("drop_folder", "client", "replay", "tables", "records", "facts", "show", "reporting", "workspace", "import", "post", "gate",
                   "receipt", "vault", "tokens", "staff"),
    "cli/reports": ("learn", "forecast", "daybook", "report", "remittance", "metro2", "compliance"),
    "cli/accounts": ("cases", "people", "sales", "facts", "autopay", "search", "customer", "actions", "offers"),
    "cli/outreach": ("intents", "brand", "wording", "editor", "office_settings", "pipeline", "debtor", "messages", "requests", "dry_run", "outbox", "experiments", "states"),
    "cli/payments": ("debits", "cards", "bank", "reconcile", "uploads", "feeds", "connections"),
    "cli/desk": ("assistant", "phone", "today", "timeline", "scrub", "collectors", "operations", "ledger", "rehearsal", "guests", "hosting", "events",
                 "health", "roll", "tasks", "obstacles"),
    "cli/delivery": ("paper", "mail", "provider"),
    "cli/apps/cmd": ("call", "reporting", "import", "receipt", "members", "archive", "audit", "cases", "report", "metro2",
                "policy", "vault", "work", "send", "setup", "doctor", "serve", "join", "adopt", "actions", "bank", "demo", ""),
    "cli/apps/send": ("settings", "deliver", "referral", "run", ""),
    "cli/apps/serve": ("threads", "charts", "http", "settings", "keys", "request", "events", "health", "api", "manual",
                       "web", "pages", "guest", ""),
    "cli/apps/parse": ("",),
    "cli/apps/portal": ("settings", "site", "pages", ""),
}
ROOMS = tuple(LAYERS)

# Circles that stay: the files, and why.
KNOWN_CIRCLES = {
    frozenset(f"contracts/engine/{name}.c" for name in (
        "apply", "late_review", "recalculation", "relay", "rerun", "timers", "unconfirmed")):
        "a late entry reruns its case, and a report reaches other debts, by the code that executes entries; once each",
}
# What only tests call and stays all the same: the name, and why.
KNOWN_DOORS = {
    "tl_chores_step": "the simulated world steps the chores in place of their timer",
    "tl_section_lacks": "public: a sink can check rows against their shape",
    "tl_type_at": "what goes through all types of entries: the tables of docs/internals/format.md, tests, fuzzers",
    "tl_policy_yaml_load": "tests take the shipped policies from their files; programs read what people saved (cli/common/intake)",
}
# Defaults of the library that a program replaces with its own.
REPLACED = {"tl_mem_out"}
# The pure rooms call it, and each program defines it.
PANIC = "tl_panic"
# Defines libpq's own names, as calls into the library that it loads.
FORWARDER = "/db/libpq.c"
# Linked into no program: `make demo` preloads it, and it defines the C library's own names.
PRELOADED = "cli/demo/clock/shift.c"

TOKEN = re.compile(r'/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\\n])*"', re.S)


def source_of(build, path):
    """The C file an object was made of; None: not of a program, or its source is gone."""
    path = re.sub(r"CMakeFiles/[^/]+\.dir/", "", os.path.relpath(path, build)).removesuffix(".o")
    return path if path.startswith(ROOMS) and os.path.exists(os.path.join(ROOT, path)) else None


def objects(build):
    for room in ROOMS:
        for folder, _, files in os.walk(os.path.join(build, room)):
            for name in files:
                if name.endswith(".c.o"):
                    path = os.path.join(folder, name)
                    source = source_of(build, path)
                    if source not in (None, PRELOADED):
                        yield path, source


class Program:
    """Who defines which name, and who uses it."""

    def __init__(self, build):
        self.home = {}
        self.needs = collections.defaultdict(set)
        self.text = {}
        found = dict(objects(build))
        said = subprocess.run(["nm", "-A", "-g", *found], capture_output=True, text=True, check=True).stdout
        for line in said.splitlines():
            path, rest = line.split(":", 1)
            kind, name = rest.split()[-2:]
            if kind == "U":
                self.needs[found[path]].add(name)
            elif name not in REPLACED or found[path].startswith("cli/common/"):
                self.home[name] = found[path]

    def code(self, path):
        if path not in self.text:
            with open(os.path.join(ROOT, path), encoding="utf-8") as f:
                self.text[path] = TOKEN.sub(lambda m: re.sub(r"[^\n]", " ", m[0]), f.read())
        return self.text[path]

    def line(self, path, name):
        found = re.search(rf"\b{re.escape(name)}\b", self.code(path))
        return self.code(path).count("\n", 0, found.start()) + 1 if found else 1

    def calls(self):
        """(caller's file, callee's file, name), sorted."""
        for path in sorted(self.needs):
            for name in sorted(self.needs[path]):
                home = self.home.get(name)
                if home is not None and home != path:
                    yield path, home, name


def place(path):
    """Room, and how high the file's folder stands in it; a folder that is not listed stands highest."""
    room = next(room for room in ROOMS if path.startswith(room + "/"))
    folder = os.path.dirname(path[len(room) + 1:])
    layers = LAYERS[room]
    while folder and folder not in layers:
        folder = os.path.dirname(folder)
    return room, layers.index(folder) if folder in layers else len(layers)


def upward(program):
    for caller, home, name in program.calls():
        (room, at), (other, to) = place(caller), place(home)
        if (ROOMS.index(other), to) > (ROOMS.index(room), at) and name != PANIC:
            yield f"{caller}:{program.line(caller, name)}: {name} is in {home}, above it"


def circles(program):
    """Strongly connected files, after Tarjan."""
    edges = collections.defaultdict(set)
    for caller, home, _ in program.calls():
        edges[caller].add(home)
    order, low, stack, found = {}, {}, [], []

    def visit(at):
        order[at] = low[at] = len(order)
        stack.append(at)
        for to in edges[at]:
            if to not in order:
                visit(to)
                low[at] = min(low[at], low[to])
            elif to in stack:
                low[at] = min(low[at], order[to])
        if low[at] == order[at]:
            circle = set(stack[stack.index(at):])
            del stack[stack.index(at):]
            if len(circle) > 1:
                found.append(frozenset(circle))
    sys.setrecursionlimit(10000)
    for path in list(edges):
        if path not in order:
            visit(path)
    return found


def circular(program):
    for circle in circles(program):
        if circle in KNOWN_CIRCLES:
            continue
        for caller, home, name in program.calls():
            if caller in circle and home in circle:
                yield f"{caller}:{program.line(caller, name)}: {name} closes a circle of {len(circle)} files with {home}"


def nameless(program):
    for name, home in sorted(program.home.items()):
        if not name.startswith("tl_") and name != "main" and not home.endswith(FORWARDER):
            yield f"{home}:{program.line(home, name)}: {name} leaves its file without the prefix tl_"


def idle(program):
    """A name that no program's code has but where it is defined and declared."""
    words = collections.Counter()
    for folder in ROOMS:
        for at, _, files in os.walk(os.path.join(ROOT, folder)):
            for name in files:
                path = os.path.relpath(os.path.join(at, name), ROOT)
                if name.endswith((".c", ".h", ".def")):
                    text = re.sub(r"^(?:[\w*]+ )+\**(\w+)\([^;{]*\);", "", program.code(path), flags=re.M)
                    words.update(re.findall(r"\b[a-z]\w+\b", text))
    for name, home in sorted(program.home.items()):
        record = name.removesuffix("_record")
        if name in KNOWN_DOORS or name == "main" or any(name in needs for needs in program.needs.values()):
            continue
        if words[name] <= 1 and (record == name or words[record] <= 2):
            yield f"{home}:{program.line(home, record)}: {name} is used by tests alone, or by nobody"


def main():
    if len(sys.argv) != 2 or not os.path.isdir(sys.argv[1]):
        sys.exit(__doc__)
    program = Program(os.path.abspath(sys.argv[1]))
    told = [line for check in (upward, circular, nameless, idle) for line in check(program)]
    print("\n".join(told + [f"check_layers: {len(program.home)} names, {len(told)} breaches"]))
    return 1 if told else 0


if __name__ == "__main__":
    sys.exit(main())
