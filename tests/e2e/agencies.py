"""A creditor, its agencies and a bureau, each with the key that `tally keygen` makes by default for its roles."""
import csv
import datetime
import io
import json
import pathlib
import re
import shutil
import subprocess

from consortium import COMMAND_SECONDS, MEMBERS, Consortium, expect, wait_until
from small import EXAMPLES

PERSON = ("customer_number", "first_name", "surname", "street", "street2", "city", "state", "zip", "phone", "email", "ssn",
          "born", "creditor_name", "joint_first_name", "joint_surname", "joint_street", "joint_city", "joint_state",
          "joint_zip", "joint_born", "joint_phone")
DEBT = ("number", "event", "day", "opened", "due", "amount", "product", "place", "joint")
MAP = """format: 1
name: debts
case: {column: number, salt: s1}
date: {column: day, format: "%Y-%m-%d"}
ref: "{number}-{event}"
event: {column: event}
money: major
calendar: none
vault: {VAULT}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: consumer, product: {column: product}, jurisdiction: {column: place}, currency: 840,
        policy: us-consumer, opened_on: {column: opened}, due_on: {column: due}, principal_minor: {column: amount},
        subject: {column: ssn}}
    - entry: TAKEN_OVER
      body: {owed_minor: {column: amount}, commenced_on: {column: due}, stage: internal}
  joint:
    - entry: JOINT_DEBTOR
      body: {subject: {column: joint}, ecoa: 2}
""".replace("VAULT", ", ".join(f"{name}: {{column: {name}}}" for name in PERSON))


def same(found, wanted, what):
    expect(found == wanted, f"{what}: {found}, not {wanted}")


def after(day, days):
    return str(datetime.date.fromisoformat(day) + datetime.timedelta(days))


class Agencies(Consortium):
    """`today` is the first business day that is not closed."""

    def __init__(self, build, today, members=MEMBERS, seats=0):
        super().__init__(build, members, seats=seats)
        self.today = today
        self.height = 0

    def create(self):
        for node in self.nodes:
            self.tool("keygen", node.dir, "--member", node.member, "--address", f"127.0.0.1:{node.port}", "--roles", node.roles,
                      *self.seat_options)
        self.tool("genesis", "create", "--out", self.genesis, "--name", "test.example/ledger", "--first-date",
                  after(self.today, -1), *(("--accept-weak-quorum",) if len(self.nodes) < 4 else ()),
                  *(node.dir for node in self.nodes))
        for node in self.nodes:
            shutil.copy(self.genesis, node.dir)

    def write(self, name, text):
        path = pathlib.Path(self.base, name)
        path.write_text(text, encoding="utf-8")
        return str(path)

    def table(self, name, head, rows):
        text = io.StringIO()
        csv.writer(text).writerows((head, *rows))
        return self.write(name, text.getvalue())

    def run(self, member, *words, code=0):
        done = subprocess.run(self[member].command(*words), stdin=subprocess.DEVNULL, env=self.environment, cwd=self.base,
                              capture_output=True, text=True, timeout=COMMAND_SECONDS, check=False)
        expect(code is None or done.returncode == code,
               f"{self.today}: tally {' '.join(words)} at {member} ended with {done.returncode}, not {code}: "
               f"{done.stderr.strip()[-1500:]} {done.stdout.strip()[-1500:]}")
        return done

    def ask(self, member, *words, code=0):
        return json.loads(self.run(member, *words, "--json", code=code).stdout)

    def enter(self, member, *words, code=0):
        return self.run(member, *words, "--date", self.today, code=code)

    def submit(self, member, entry, number, /, **fields):
        self.enter(member, "submit", entry, *(("--case", number) if number else ()),
                   *(word for name, value in fields.items() for word in ("--set", f"{name}={value}")))

    def level(self, writer, *readers):
        """Waits until the readers' nodes have what the writer's has."""
        height = self[writer].height()
        for member in readers:
            wait_until(lambda m=member: self[m].height() >= height, 60, f"{member} to catch up")

    def begin(self, *states, own=None):
        """Starts the nodes, and puts the shipped policy and the tables of these states in force.  `own` has texts in place of some."""
        self.start()
        policy = pathlib.Path(EXAMPLES, "policies", "us-consumer.yaml").read_text(encoding="utf-8")
        if len(self.nodes) == 2:
            policy = re.sub(r"\n  agency-b:.*", "", policy)
        self.run("creditor", "policy", "publish", self.write("policy.yaml", policy))
        tables = [self.write(f"{state}.yaml", own[state]) if state in (own or ()) else str(pathlib.Path(EXAMPLES, "law", f"{state.lower()}.yaml"))
                  for state in states]
        self.run("creditor", "law", "propose", *tables, "--accept-unreviewed")
        for node in self.nodes[1:]:
            self.level("creditor", node.member)
            for row in self.ask(node.member, "work", "approvals"):
                self.run(node.member, *row["answer"].split()[1:])
            self.level(node.member, "creditor")
        for node in self.nodes:
            for state in states if node.roles == "agency" else ():
                self.submit(node.member, "LICENCE", None, member=node.member, area=state, from_on="2020-01-01")
                if state in ("US-CA", "US-CO", "US-NC", "US-NY-NY"):  # their wording has these
                    self.run(node.member, "license", "set", state, "--number", "L-1", "--office", "9 Pine Street", "--phone", "918-555-0100",
                             "--contact", "Pat Lane")
        self.morning(after(self.today, 1))

    def morning(self, day):
        self.run("creditor", "day", "close", "--until", after(day, -1))
        self.today = day
        self.level("creditor", *(node.member for node in self.nodes if node.roles == "agency"))

    def load(self, debts):
        """Each debt is a dict with the keys of DEBT and PERSON that it needs."""
        rows = []
        for debt in debts:
            row = {"event": "open", "day": self.today, "opened": after(debt["due"], -30), "product": "telecom", **debt}
            rows += [row, {**row, "event": "joint"}] if row.get("joint") else [row]
        path = self.table("debts.csv", DEBT + PERSON, [[row.get(key, "") for key in DEBT + PERSON] for row in rows])
        self.run("creditor", "import", path, "--map", self.write("debts.yaml", MAP), "--take-over", self.today)

    def export(self, member, way, *more):
        found = self.ask(member, "work", "--for", way, *more)
        return (found[way],
                {number: row["reason"] for row in found["left_out"] for number in row["numbers"]})

    def done(self, member, results, code=0):
        """Results are (reference, result) or (reference, result, local time), all of today."""
        rows = [(result[0], result[1], self.today, (*result, "")[2]) for result in results]
        return self.run(member, "work", "done", self.table("results.csv", ("reference", "result", "date", "time"), rows),
                        code=code)

    def violations(self):
        return self.ask("creditor", "report", "violations")
