"""A member that collects by debits, on a calendar that the test moves.  It also reads and writes the bank's files."""
import collections
import contextlib
import csv
import datetime
import decimal
import io
import json
import pathlib
import struct
import subprocess
from xml.etree import ElementTree

from consortium import COMMAND_SECONDS, Consortium, expect
from machine import HEAD, PEER_GONE
from one_member import ends, written
from receivables import net_of

SHIPPED = (pathlib.Path(__file__).parents[2] / "docs/examples/policies/us-consumer.yaml").read_text()
POLICY = """policy: plain
version: 1
title: plain
rules:
  - {id: erase, citation: test, stages: [cancelled, paid], when: asked, do: permit_erasure}
law:
  - {rules: [JU-01], area: DE, from: 1993-01-01, reviewed: test}
""" + SHIPPED.split("\nlaw:\n")[1]
MAPPING = """format: 1
name: debts
case: {column: number}
date: {column: date, format: "%Y-%m-%d"}
ref: {column: number}
event: open
money: minor
calendar: none
vault: {name: {column: name}, customer_number: {column: customer}, street: {column: street}, city: {column: city}}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: {column: class}, jurisdiction: {column: place}, currency: {column: currency}, policy: plain,
             opened_on: {column: date}, due_on: {column: date}, principal_minor: {column: amount}}
"""
# A Monday.  In the past, the programs' timed waits would end at once and spin.
START = datetime.date(2070, 6, 2)
ROUTING = "123456780"
ACH = ("--name", "Acme Supply", "--company-id", "1234567890", "--routing", ROUTING, "--bank", "First Bank")
SEPA = ("--name", "Acme & Söhne", "--creditor-id", "DE98ZZZ09999999999", "--iban", "DE89 3704 0044 0532 0130 00")
IBAN = "NL91ABNA0417164300"
STEPS_LEFT = PEER_GONE + 8
Entry = collections.namedtuple("Entry", "code routing account minor id name trace kind description day")


def date(text):
    return datetime.date.fromisoformat(f"2070-{text}")


def account_of(number):
    return "7700" + "".join(f"{ord(c):03d}" for c in number[:4])


class Office:
    def __init__(self, node):
        self.node, self.base, self.today = node, pathlib.Path(node.consortium.base), START
        self.outbox, self.said, self.count, self.open_day = self.base / "outbox", "", 0, START

    def tally(self, *words, code=0, says=(), stdin="", kill_at=0):
        """The command's JSON; None if it was killed."""
        page = self.base / "killer"
        environment = self.node.consortium.environment
        if kill_at:
            page.write_bytes((self.base / "clock").read_bytes()[:STEPS_LEFT] + struct.pack("=q", kill_at))
            environment = {**environment, "TALLY_FAULTS": str(page)}
        done = subprocess.run(self.node.command(*map(str, words), json=True), input=stdin, env=environment, text=True,
                              capture_output=True, check=False, timeout=COMMAND_SECONDS, cwd=self.base)
        if kill_at and done.returncode == -9:
            return None
        ends(done, code, *says)
        self.said = done.stderr
        return json.loads(done.stdout)

    def go(self, day, close=False):
        """A node doubts a clock that jumps by two weeks, so the days are closed on the way."""
        day = date(day) if isinstance(day, str) else day
        while day > self.open_day + datetime.timedelta(13):
            self.go(self.open_day + datetime.timedelta(13), close=True)
        self.today = day
        noon = datetime.datetime.combine(self.today, datetime.time(12))
        with (self.base / "clock").open("r+b") as page:
            page.write(HEAD.pack(int((noon - datetime.datetime.now()).total_seconds() * 1000), 0))
        if close and day > self.open_day:
            self.open_day = day
            self.tally("day", "close", "--until", self.today - datetime.timedelta(1))

    def debts(self, amounts, kind="consumer", currency="USD", customer=None):
        rows = "".join(f"{number},{customer or 'C' + number},Payer {number} Müller,1 Elm St,Waco,2070-05-01,{kind},"
                       f"{'US-XX' if currency == 'USD' else 'DE'},{currency},{minor}\n" for number, minor in amounts.items())
        self.tally("import", written(self.node, "debts.csv", "number,customer,name,street,city,date,class,place,currency,"
                                     "amount\n" + rows), "--map", written(self.node, "debts.yaml", MAPPING))

    def plan(self, number, count, first, *more):
        self.tally("plan", number, "--installments", count, "--first", date(first), "--grace", 200, *more)

    def authorize(self, number, *more, **options):
        return self.tally("debit", "authorize", number, *more, **{"stdin": f"{ROUTING} {account_of(number)}\n", **options})

    def debit(self, *more, **options):
        return self.tally("bank", "debit", "--out", self.outbox, *more, **options)

    def collect(self, day, expected, waiting=None):
        """Moves to the day, and checks what its new files hold: {number: amount of its debit}.  Returns the debits by number."""
        self.go(day)
        before = set(self.outbox.glob("debits-*"))
        result = self.debit()
        in_files = {entry.id: entry for path in set(self.outbox.glob("debits-*")) - before for entry in read_order(path)}
        new = {row["number"]: in_files[row["id"]] for row in result["debits"] if row["id"] in in_files}
        expect({number: entry.minor for number, entry in new.items()} == expected and {entry.id for entry in new.values()} == set(in_files),
               f"on {self.today} the files should have {expected}: {result}")
        for number, reason in (waiting or {}).items():
            expect(any(row["number"] == number and reason in row["reason"] for row in result["waiting"]),
                   f"{number} should wait because {reason}: {result['waiting']}")
        return new

    def notices(self, day):
        """Sends the day's letters; gives each notice's amount and day by number."""
        self.go(day, close=True)
        text = self.node.run("work", "--for", "letters", "--csv").stdout
        rows = list(csv.DictReader(io.StringIO(text)))
        if rows:
            self.tally("work", "done", written(self.node, "letters.csv", text))
        return {row["number"]: (row["asked"], row["pay_by"][5:]) for row in rows if row["kind"] == "debit_notice"}

    def owed(self, **expected):
        found = {case["number"]: net_of(case) for case in self.tally("query")}
        expect(all(found[number] == minor for number, minor in expected.items()), f"owed is {found}, not {expected}")

    def bank(self, text, **options):
        self.count += 1
        return self.tally("bank", written(self.node, f"bank-{self.count}.txt", text), **options)


@contextlib.contextmanager
def office(build, roles="creditor,admin", **environment):
    with Consortium(build, members=(("creditor", roles),)) as consortium:
        clock = pathlib.Path(consortium.base, "clock")
        clock.write_bytes(bytes(STEPS_LEFT + 8))
        faults = {"LD_PRELOAD": f"{consortium.build}/tests/e2e/libtally_faults.so", "TALLY_FAULTS": str(clock)}
        consortium.environment.update(faults, **environment)
        o = Office(consortium["creditor"])
        o.node.environment = faults
        o.go(START)
        consortium.start()
        o.tally("policy", "publish", written(o.node, "policy.yaml", POLICY))
        yield o


# ---- files for the bank, read again with their control sums ----

def sums(entries):
    return (len(entries), sum(int(entry.routing[:8]) for entry in entries) % 10**10,
            sum(entry.minor for entry in entries if entry.code[1] == "7"),
            sum(entry.minor for entry in entries if entry.code[1] == "2"))


def read_nacha(data):
    *lines, end = data.decode("ascii").split("\r\n")
    expect(end == "" and all(len(line) == 94 for line in lines) and len(lines) % 10 == 0, "not blocks of 10 x 94")
    entries, batches, head, first = [], 0, "", 0
    for line in lines[1:]:
        if line[0] == "5":
            head, first, batches = line, len(entries), batches + 1
        elif line[0] == "6":
            entries.append(Entry(line[1:3], line[3:12], line[12:29].strip(), int(line[29:39]), line[39:54].strip(),
                                 line[54:76].strip(), line[79:], head[50:53], head[53:63].strip(),
                                 f"{head[71:73]}-{head[73:75]}"))
        elif line[0] == "8":
            stated = (int(line[4:10]), int(line[10:20]), int(line[20:32]), int(line[32:44]))
            expect(stated == sums(entries[first:]) and (line[1:4], line[44:54], line[79:]) ==
                   (head[1:4], head[40:50], head[79:]), f"a wrong batch control: {line}")
            expect(head[50:53] != "TEL" or stated[3] == 0, "a TEL batch has a credit")
    control = next(line for line in lines if line[0] == "9")
    stated = [int(control[a:b]) for a, b in ((1, 7), (7, 13), (13, 21), (21, 31), (31, 43), (43, 55))]
    expect(stated == [batches, len(lines) // 10, *sums(entries)], f"a wrong file control: {control}")
    padding = lines[lines.index(control) + 1:]
    expect(len(padding) < 10 and set("".join(padding)) <= {"9"}, "wrong padding")
    expect([e.trace for e in entries] == sorted({e.trace for e in entries}), "the trace numbers do not rise")
    return [entry for entry in entries if entry.code[1] in "78"]


def read_pain(data):
    def text(element, path):
        return element.findtext("/".join("{*}" + name for name in path.split("/")))

    def check(element, entries):
        stated = (int(text(element, "NbOfTxs")), decimal.Decimal(text(element, "CtrlSum")) * 100)
        expect(stated == (len(entries), sum(entry.minor for entry in entries)), f"a wrong control sum: {stated}")

    root, entries = ElementTree.fromstring(data)[0], []
    for batch in root.findall("{*}PmtInf"):
        own = [Entry("", text(batch, "PmtInfId"), text(one, "DbtrAcct/Id/IBAN"),
                     int(decimal.Decimal(text(one, "InstdAmt")) * 100), text(one, "PmtId/EndToEndId"), text(one, "Dbtr/Nm"),
                     text(one, "DrctDbtTx/MndtRltdInf/MndtId"), text(batch, "PmtTpInf/LclInstrm/Cd"),
                     text(one, "RmtInf/Ustrd"), text(batch, "ReqdColltnDt")[5:]) for one in batch.findall("{*}DrctDbtTxInf")]
        check(batch, own)
        entries += own
    check(root[0], entries)
    return entries


def read_order(path):
    return (read_nacha if path.suffix == ".ach" else read_pain)(path.read_bytes())


# ---- the bank's answers ----

def returns(day, *answers):
    """A NACHA file.  An answer is (entry, code)."""
    lines, total = [], 0
    for at, (entry, code) in enumerate(answers):
        minor, trace = entry.minor, f"09100001{day:%j}{at:04d}"
        total += minor
        lines.append(f"626{ROUTING}{entry.account:17}{minor:010d}{entry.id:15}{entry.name:22}  1{trace}")
        lines.append(f"799{code}{entry.trace:15}{'':6}{entry.routing[:8]}{'':44}{trace}")
    controls = f"{int(ROUTING[:8]) * len(answers):010d}{total:012d}{0:012d}"
    lines = [f"101 {ROUTING} 091000019{day:%y%m%d}0600A094101",
             f"5200{'Acme Supply':36}1234567890PPD{'PAYMENT':16}{day:%y%m%d}   1091000010000001", *lines,
             f"8200{len(lines):06d}{controls}1234567890{'':25}091000010000001",
             f"9000001{(len(lines) + 13) // 10:06d}{len(lines):08d}{controls}"]
    return "".join(f"{line:94}\n" for line in lines + ["9" * 94] * (-len(lines) % 10))
