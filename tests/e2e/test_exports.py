"""Every command that reads answers from an export as it does from a node, and only from a verified one."""
import concurrent.futures
import contextlib
import csv
import gzip
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import tarfile
import tempfile

import bureau
import small
import tour
from consortium import Skip, expect, shared, sized, wait_until

REPORTS = ("delinquency", "collected", "roll-rates", "cure", "vintage", "agencies", "forgiven", "promises", "disputes", "violations",
           "timers", "productivity", "collection-time", "trial-balance", "remittances", "held")
OWN_REPORTS = ("aging", "payments", "roll-forward", "forecast", "dso", "portfolio", "call-first")
# These ledgers have neither evidence nor an erasure, so both sources must say so alike.
ABSENT = ("evidence show {decision}", "erasure receipt {case}")
# Every command that takes --ledger has a line here.
LINES = (
    "query", "query --stage paid --limit 3", "decisions", "decisions --count", "feed", "totals", "book ageing",
    "record list", "record show {decision}", "block list", "block show {height}",
    "book check", "members history", "members changes", "policy show", "policy show us-consumer", "policy changes", "law show", "evidence list",
    "placement scores",
    "erasure list", "metro2 acdv list", "case show {case}", "case show {short}", "case history {case}", "case why {case}",
    "case why {case} {decision}", "case statement {case}", "case statement {case} --height {height}",
    "case dossier {case} --out dossier.html", "receipt get {decision} --out record.receipt",
    "receipt get --case {case} --out case.receipt", "receipt get --case {case} --custody --height {height} --out old.receipt",
    "policy diff us-consumer us-consumer", "report delinquency --height {height}", *(f"report {name}" for name in REPORTS),
    *ABSENT, "metro2 export bureau.txt --profile {profile} --side side.csv --created 2025-01-01")
# This works only on an export, and has its own test.
APART = {"audit sample"}
# Operations that only read, but are about the user's own member.  A new one belongs here, or declares `.reads`.
OF_A_MEMBER = """law states, license list, wording list, facts, bank inbox, bank list, advice list, deduction list, note list, plan show,
    person export, person waiting, person addresses, scrub list, person questions, review, placement requests, mandate,
    engagements, suit, campaign list, debit script, card list, overpaid, work next, work tasks, work blocked, work queue,
    collectors, work approvals, brand, send waiting, automation, questions, outbox, outbox show, send replies, guest list, customer list,
    customer record, connect list, connect show, schedule list, days-off, learn show, learn scores, learn habits, learn models,
    experiment list, experiment plan, experiment arms, month, trust, file list, file show, file export,
    metro2 files, metro2 tradelines, metro2 rejections, metro2 search, metro2 tradeline, metro2 furnishers, metro2 proof,
    metro2 barred, metro2 document, sale list, sale show, vault list, send log"""
# What only a member knows: its names for a debt, and the policy that its new debts get.
OWN = {"number", "customer", "new_debts"}


class Reader:
    """Runs tally in a folder of its own, with a home of its own."""

    def __init__(self, build, folder, *options):
        self.tally, self.folder, self.options = os.path.abspath(f"{build}/cli/tally"), folder, options
        self.cache = folder / "home/.cache/tallystick/ledgers"
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(("XDG_", "TALLY_"))}
        self.environment |= {"HOME": str(folder / "home"), "TALLY_CONTEXT": ""}
        folder.mkdir()

    def run(self, line, *more):
        return subprocess.run([self.tally, *line.split(), *self.options, *map(str, more)], cwd=self.folder, env=self.environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=400, check=False)

    def ask(self, line, *more):
        done = self.run(line, "--json", *more)
        expect(done.returncode == 0, f"tally {line} ended with {done.returncode}: {done.stdout}{done.stderr}")
        return json.loads(done.stdout)

    def refuses(self, line, words, *more):
        done = self.run(line, *more)
        expect(done.returncode != 0 and words in done.stderr, f"tally {line} {more}: {done}")

    def marks(self):
        return {path: path.stat().st_mtime_ns for path in self.cache.glob("*/verified")}


def without_own(value):
    if isinstance(value, dict):
        return {key: without_own(item) for key, item in value.items() if key not in OWN}
    return [without_own(item) for item in value] if isinstance(value, list) else value


def answer(reader, line):
    """The exit code, the output and the files that the line names."""
    done = reader.run(line, "--json")
    decoder, text, values = json.JSONDecoder(), done.stdout.strip(), []
    while text:
        value, end = decoder.raw_decode(text)
        values.append(without_own(value))
        text = text[end:].lstrip()
    return done.returncode, values, [(reader.folder / word).read_bytes() for word in line.split() if (reader.folder / word).is_file()]


def none_is_forgotten(reader):
    commands = {command["name"]: command for subject in reader.ask("help")["subjects"] for command in subject["commands"]}
    compared = {max((name for name in commands if f"{line} ".startswith(f"{name} ")), key=len) for line in LINES}
    reading = {name for name, command in commands.items() if command.get("reads")}
    expect(reading - APART == compared, f"LINES and the commands that take --ledger differ in {(reading - APART) ^ compared}")
    others = {name for name, command in commands.items() if "operation" in command and not command.get("writes")} - reading
    listed = {name.strip() for name in OF_A_MEMBER.split(",")}
    expect(others == listed, f"OF_A_MEMBER and the operations that refuse --ledger differ in {others ^ listed}")
    reports = set(re.search("use (.*)", reader.run("report none").stderr)[1].split(", "))
    expect(reports == {*REPORTS, *OWN_REPORTS}, f"the reports are {reports}")


@contextlib.contextmanager
def lone_node(build, members):
    """Runs the creditor's node alone, so that its ledger stands still.  The other members' ports stay closed."""
    folder = members / "creditor"
    with contextlib.ExitStack() as stack:
        for path in members.glob("*/member.txt"):
            if path.parent != folder:
                closed = stack.enter_context(socket.socket())
                closed.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                closed.bind(("127.0.0.1", int(re.search(r"^address .*:(\d+)$", path.read_text(), re.MULTILINE)[1])))
        process = subprocess.Popen([f"{build}/node/tallyd", folder], stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        stack.callback(process.wait)
        stack.callback(process.terminate)
        node = Reader(build, members / "staff", "--node", f"ipc://{folder}/api.sock", "--key", folder / "keys/author-main.key",
                      "--genesis", folder / "genesis.tally")
        wait_until(lambda: node.run("totals").returncode == 0 or process.poll() is not None, 120, "the node")
        yield node


def compare(build, node, export, genesis):
    """Gives the auditor, whose cache now has the export."""
    auditor = Reader(build, node.folder.parent / "auditor", "--ledger", export, "--genesis", genesis)
    cases = node.ask("query")
    case = node.ask("decisions --type PLACEMENT_OFFERED")[-1]["case"]
    placed = next(row for row in node.ask("case history", case) if row["type"] == "PLACEMENT_OFFERED")
    values = {"case": case, "short": case[:12], "decision": placed["leaf"],
              "height": node.ask("status")["height"] - 1, "profile": f"{bureau.PROFILES}/creditor.yaml"}
    for reader in node, auditor:
        with open(reader.folder / "side.csv", "w", newline="") as side:
            csv.writer(side).writerows([("case", "segment", "ConsumerAccountNumber", "Surname", "FirstName", "ECOACode"),
                                        *((row["case"], "base", number, "DOE", "JO", "1") for number, row in enumerate(cases, 1))])
    # The cases with the most records have lived through corrections, which only a replay explains.
    busiest = [row["case"] for row in sorted(cases, key=lambda row: -row["leaves"])[:sized(2, 10)]]
    lines = [*LINES, *(f"case statement {busy}" for busy in busiest)]
    decisions = [row for row in node.ask("case history", busiest[0]) if row["kind"] == "decision"]
    lines += [f"case why {busiest[0]} {row['leaf']}" for row in decisions[::sized(len(decisions) // 3, 4)]]
    faults = []
    for line in lines:
        words = line.format(**values)
        given = answer(auditor, words)
        wanted = answer(node, words)
        if given != wanted or (given[0] not in (0, 8) and line not in ABSENT):
            at = next((n for n, (a, b) in enumerate(zip(str(given), str(wanted), strict=False)) if a != b), 0)
            faults.append(f"{words}\n  export: {str(given)[max(at - 80, 0):at + 200]}\n  node:   {str(wanted)[max(at - 80, 0):at + 200]}")
    expect(not faults, "\n".join(["the export and the node differ, or both fail:", *faults]))
    return auditor


def only_what_was_verified(build, work, export, node):
    auditor, genesis = Reader(build, work / "careful"), work / "creditor/genesis.tally"
    file = auditor.folder / "ledger.export"
    good = export.read_bytes()
    file.write_bytes(good)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        totals, other = pool.map(lambda _: auditor.ask("report delinquency", "--ledger", file), range(2))
    marks = auditor.marks()
    expect(totals == other and len(marks) == 1, f"two first commands at once left {marks}")
    expect(auditor.ask("report delinquency", "--ledger", file, "--genesis", genesis) == totals and auditor.marks() == marks, "it was not reused")

    # The same size and times, and another byte.  The sentence is that of the audit.
    times = file.stat()
    for bad in good[:len(good) // 2] + bytes([good[len(good) // 2] ^ 1]) + good[len(good) // 2 + 1:], good + b"\0":
        file.write_bytes(bad)
        os.utime(file, ns=(times.st_atime_ns, times.st_mtime_ns))
        finding = re.search(r"block \d+.*", auditor.run("audit", file).stderr)[0]
        auditor.refuses("query", finding, "--ledger", file)
    file.write_bytes(b"x" + good[1:])
    auditor.refuses("query", "fails its audit: this is not an export", "--ledger", file)
    expect(auditor.marks() == marks, "a bad file was marked as verified")
    file.write_bytes(good)
    stranger = Reader(build, work / "stranger")
    stranger.run("keygen m --member other --address 127.0.0.1:1 --roles creditor --seats 0")
    stranger.run("genesis create --out genesis.tally m")
    auditor.refuses("query", "does not match the trusted genesis file", "--ledger", file, "--genesis", stranger.folder / "genesis.tally")

    # A crash leaves a copy without its mark, and a disk may damage one.
    (mark,) = marks
    mark.unlink()
    (mark.parent / "book.db").write_text("half")
    expect(auditor.ask("report delinquency", "--ledger", file) == totals and mark.exists(), "an unfinished copy was not made again")
    next(mark.parent.glob("data/*.sst")).unlink()
    unused = auditor.cache / ("0" * 32)
    unused.mkdir()
    os.utime(unused, (0, 0))
    expect(auditor.ask("report delinquency", "--ledger", file) == totals, "a damaged copy was not made again")
    expect(not unused.exists(), "a copy that nobody uses stays")

    # A member's own data neither shows nor changes, and nothing is written.
    own = {path: path.stat().st_mtime_ns for path in (work / "creditor/records").iterdir()}
    node.environment |= {"XDG_CACHE_HOME": str(auditor.cache.parent.parent), "TALLY_BOOK": str(next(work.glob("creditor/records/book-*.db")))}
    expect(node.ask("query", "--ledger", file) == auditor.ask("query", "--ledger", file), "a member's numbers are mixed in")
    node.refuses("case show D00001", "an export has no account numbers", "--ledger", file)
    node.refuses(f"metro2 export b.txt --profile {bureau.PROFILES}/creditor.yaml --vault", "needs a member's own records", "--ledger", file)
    node.refuses("receipt get 1 --tlog-proof p", "no cosigned checkpoint", "--ledger", file)
    for name in OWN_REPORTS:
        node.refuses(f"report {name}", "reads your own cases", "--ledger", file)
    for line in "day close", "pay D00001 1.00", "vault get D00001", "bank inbox", "keygen new":
        node.refuses(line, "cannot work on an export", "--ledger", file)
    expect(own == {path: path.stat().st_mtime_ns for path in (work / "creditor/records").iterdir()}, "the member's records changed")
    node.refuses("query", "use a different database", "--ledger", file, "--book", node.environment["TALLY_BOOK"])
    return auditor, totals


def of_demo(build, work):
    examples = shutil.copytree(small.EXAMPLES, work / "examples")
    tour.shrink(examples)
    founder = Reader(build, work / "demo")
    none_is_forgotten(founder)
    founder.ask("demo", "--examples", examples, "--dir", work / "members")
    work = next((work / "members").glob("**/creditor/member.txt")).parent.parent
    export = work / "whole.export"
    with lone_node(build, work) as node:
        node.ask("export", export)
        compare(build, node, export, work / "creditor/genesis.tally")
    auditor, totals = only_what_was_verified(build, work, export, node)
    expect(auditor.ask("report delinquency", "--ledger", work / "creditor") == totals, "a stopped node's directory answers differently")
    # The last block is the same, but the stored records, whose keys begin with this byte, are not.
    subprocess.run([f"{build}/tests/node/store_flip", work / "creditor/data", b"\xc2"], check=True, stdout=subprocess.DEVNULL)
    auditor.refuses("report delinquency", "fails its audit", "--ledger", work / "creditor")
    (work / "stick").mkdir()
    export.rename(work / "stick/ledger.export")
    expect(auditor.ask("report delinquency", "--ledger", work / "stick") == totals, "a folder with the export answers differently")


def of_release(build, work, stored):
    for pack in "members.tar.xz", "archive.tar.xz":
        with tarfile.open(stored / pack) as tar:
            tar.extractall(work, filter="tar")
    export = work / "ledger.export"
    export.write_bytes(gzip.decompress((stored / "ledger.export.gz").read_bytes()))
    with lone_node(build, work) as node:
        auditor = compare(build, node, export, stored / "genesis.tally")
    expect(auditor.ask("query") == auditor.ask("query", "--ledger", work / "archive"), "the archive answers differently")


def exports(build, _rng):
    """Every command that reads answers from an export as from a node.  Large: also for each release's ledger."""
    with tempfile.TemporaryDirectory(prefix="tally-") as work:
        of_demo(build, pathlib.Path(work))
    try:
        releases = sized([], [path.parent for path in sorted(pathlib.Path(shared("released")).glob("*/version"))])
    except Skip as reason:
        print(f"exports: without the releases' ledgers: {reason}")
        return
    for stored in releases:
        with tempfile.TemporaryDirectory(prefix="tally-") as work:
            of_release(build, pathlib.Path(work), stored)
        print(f"exports: {stored.name} answers alike")
