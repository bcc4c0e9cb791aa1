"""Two agencies that join the demo's ledger, and collect the old debts that the policy places with them."""
import csv
import datetime
import io
import pathlib
import random
import re
import shutil

from creditor import NAME, Creditor
from customers import DAY, HEADING, TERMS, decimal, table
from member import Member, free_port, wait_for

PLACES = ("Harbor", "Meadow", "Quarry", "Summit", "Valley", "Canal")
TRADES = ("Freight", "Nursery", "Plumbing", "Signs")
OLD = "OLD-"
POLICY = pathlib.Path(__file__).resolve().parents[2] / "docs/examples/policies/us-commercial.yaml"


def old_debts(day: datetime.date) -> str:
    """The policy places each after its demand and a call have led nowhere, from the seventh week on."""
    rng = random.Random(3)
    rows = []
    for n, name in enumerate(f"{place} {trade}" for trade in TRADES for place in PLACES):
        due = day - (58 - n * 3 // 2) * DAY
        rows.append((f"{OLD}{501 + n}", f"C{n + 1}", name, "", f"518-555-01{70 + n}", f"{n + 1} Sample Street", "Albany", "NY",
                     "12207", due - TERMS, due, decimal(rng.randrange(60000, 520000, 25))))
    return table([(f"Open invoices as of {day}",), HEADING, *rows])


def write_client_file(home: pathlib.Path) -> pathlib.Path:
    """Overdue accounts for the agency's guest to place."""
    path = home / "client-accounts.csv"
    rows = [(f"LS-{n + 1}", f"{place} Bakery", f"{n + 1} Sample Avenue", "Albany", "NY", "12207", f"518-555-01{40 + n}",
             "2026-01-15", decimal(45000 + 12525 * n)) for n, place in enumerate(PLACES)]
    path.write_text(table([("Account Number", "Debtor Name", "Address", "City", "State", "ZIP", "Phone", "Due Date", "Balance"),
                           *rows]), encoding="utf-8")
    return path


class Agency(Member):
    """`reach` is the share of its calls that lead to a payment."""

    def __init__(self, creditor: Creditor, name: str, title: str, reach: float) -> None:
        super().__init__(creditor.build, creditor.home, name)
        self.creditor, self.title, self.reach, self.rng = creditor, title, reach, random.Random(name)

    def join(self, others: list["Agency"]) -> None:
        """By the steps of docs/operate/membership.md."""
        plan = str(self.dir / "plan.tally")
        self.tally("keygen", str(self.dir), "--member", self.name, "--roles", "agency", "--address", f"127.0.0.1:{free_port()}")
        change = self.creditor.ask("members", "propose", "--add", str(self.dir / "member.txt"), "--out", plan)["plan"]
        for other in others:
            other.catch_up(self.creditor)
            other.tally("members", "approve", change)
        wait_for(f"{self.name} to be a member", lambda: any(m["id"] == self.name for m in self.creditor.ask("status")["members"]))
        shutil.copy(self.creditor.dir / "genesis.tally", self.dir)
        with (self.dir / "tallyd.conf").open("a", encoding="utf-8") as settings:
            settings.write("peers: plan.tally\n")
        self.start_node()
        self.tally("context", "add", self.name, "--dir", str(self.dir))
        self.catch_up(self.creditor)
        self.tally("letterhead", "--name", self.title, "--address", "PO Box 12, Albany, NY 12201")
        self.tally("members", "name", "--member", self.creditor.name, "--name", NAME)
        self.creditor.tally("members", "name", "--member", self.name, "--name", self.title)
        self.tally("placement", "standing")

    def work(self, day: datetime.date) -> None:
        """Mails the letters on its list, and makes the calls."""
        self.catch_up(self.creditor)
        letters = self.dir / "letters.csv"
        letters.write_text(self.tally("work", "--for", "letters", "--csv"), encoding="utf-8")
        if len(letters.read_text(encoding="utf-8").splitlines()) > 1:
            self.tally("work", "done", str(letters))
        calls = list(csv.DictReader(io.StringIO(self.tally("work", "--for", "calls", "--csv"))))
        owed = {case["number"]: case["owed_minor"] for case in self.ask("query")} if calls else {}
        paying = [call for call in calls if call["number"].startswith(OLD) and self.rng.random() < self.reach]
        if calls:
            results = self.dir / "results.csv"
            results.write_text(table([("reference", "result", "date", "time"), *(
                (call["reference"], "conversation" if call in paying else "no_answer", day, "09:30") for call in calls)]))
            self.tally("work", "done", str(results))
        for call in paying:
            cents = owed[call["number"]] // self.rng.choice((1, 1, 2))
            self.tally("pay", call["number"], decimal(cents), "--ref", f"check-{self.rng.randrange(1000, 9999)}")


def publish_policy(creditor: Creditor) -> None:
    """For a member alone, `tally init` left the agencies out of it."""
    text = re.sub(r"(?m)^version: (\d+)", lambda found: f"version: {int(found[1]) + 1}", POLICY.read_text(encoding="utf-8"))
    path = creditor.dir / "policies" / POLICY.name
    path.write_text(text, encoding="utf-8")
    creditor.tally("policy", "publish", str(path))


def add_agencies(creditor: Creditor) -> list[Agency]:
    agencies = [Agency(creditor, "agency-a", "North Recovery", 0.2), Agency(creditor, "agency-b", "River Collections", 0.45)]
    for place, agency in enumerate(agencies):
        agency.join(agencies[:place])
    publish_policy(creditor)
    path = creditor.home / "old-invoices.csv"
    path.write_text(old_debts(creditor.now.date()), encoding="utf-8")
    creditor.tally("reconcile", str(path), "--source", "old", "--yes")
    with (creditor.dir / "send.yaml").open("a", encoding="utf-8") as settings:
        settings.write("max_age: {list: 0}\n")  # the old debts' list never comes again
    return agencies
