"""A creditor with any number of invoices, and with something on each of its pages."""
import json
import mailbox
import pathlib
import random
import subprocess
import time

from consortium import expect
from guesting import invited
from hosting_agency import MAP, account
from serving import Creditor, Server, today

SYLLABLES = ("ba", "ker", "lin", "nov", "ta", "vel", "son", "ri", "dun", "ash", "po", "wick", "el", "fen", "gar", "hu")
TRADES = ("Bakery", "Dental", "Freight", "Garage", "Hardware", "Print", "Roofing", "Supply")
# Letters go on any day and at any hour in the customer's time zone.  It is noon in this one.
SENDER = """live: true
time_zone: Etc/GMT{behind:+}
days: [mon, tue, wed, thu, fri, sat, sun, holidays]
reminders: [letter]
daily_cap: 20
surge: 0
max_age: {{list: 0, bank: 0}}
sender: {{name: Acme Supply, address: "12 Mill Road, Albany, NY 12207"}}
email: {{from: billing@example.com, smtp: "maildir:{home}/mail", mailbox: "maildir:{home}/replies"}}
letters: {{folder: letters}}
"""


def name_of(customer):
    return "".join(SYLLABLES[customer >> 4 * place & 15] for place in range(5)).title() + " " + TRADES[customer % len(TRADES)]


def invoices(count):
    """Three for each customer, from 30 days ahead to 150 past due."""
    rng = random.Random(1)
    yield "Invoice,Customer No,Customer,Email,Phone,Street,City,State,ZIP,Invoice Date,Due Date,Balance\n"
    for number in range(count):
        customer, due = number // 3, rng.randrange(-150, 30)
        yield (f"INV-{number},C{customer},{name_of(customer)},ap{customer}@example.com,{200 + customer // 10000}-555-{customer % 10000:04},"
               f"{customer % 900 + 1} Elm Street,Austin,TX,78701,{today(due - 30)},{today(due)},{100 + number % 4000}.50\n")


def receipts(count):
    """One invoice in 40 is paid, and there is a stray receipt for every 200."""
    yield "Date,Description,Amount\n"
    for number in range(40, count, 40):
        yield f"{today()},ACH CREDIT INV-{number},{100 + number % 4000}.50\n"
    for number in range(0, count, 200):
        yield f"{today()},DEPOSIT {number},{7 + number // 100}.13\n"


class Ledger(Creditor):
    """It stays in `folder`, and the next one there adds only what it lacks.  It needs at least 400 invoices."""

    def __init__(self, build, folder, cases, tell=lambda text: None):
        super().__init__(build, "--policy", "us-commercial", "--sender", "Acme Supply", "--sender-address",
                         "12 Mill Road, Albany, NY 12207", "--from", "billing@example.com", "--smtp", f"maildir:{folder}/mail",
                         "--mailbox", f"maildir:{folder}/replies", "--staff", "owner@example.com", base=str(folder))
        self.cases, self.tell = cases, tell

    def command(self, *words):
        began = time.monotonic()
        done = subprocess.run(self.node.command(*words), env=self.environment, capture_output=True, text=True, check=False)
        self.tell(f"{self.cases} cases: tally {words[0]}: {time.monotonic() - began:.0f} s")
        expect(done.returncode in (0, 8), f"tally {' '.join(words)} ended with {done.returncode}: {done.stderr[-800:]}")
        return done.stdout

    def create(self):
        if (self.home / "filled").exists():
            self.start()
            return
        super().create()
        for name, lines in (("list.csv", invoices(self.cases)), ("bank.csv", receipts(self.cases))):
            with (self.home / name).open("w") as file:
                file.writelines(lines)
        self.command("reconcile", str(self.home / "list.csv"), "--yes")
        self.command("bank", str(self.home / "bank.csv"))
        self.command("send", "--config", f"{self.node.dir}/send.yaml")
        (self.home / "filled").touch()

    def once(self, name, step):
        """The text that the step gave when it ran."""
        if not (self.home / name).exists():
            text = step()
            (self.home / name).write_text(text or "")
        return (self.home / name).read_text()

    def add_odd_cases(self):
        """A customer's offer, a document, a reply, and an opt-out by the customer whose letter would be first."""
        self.command("submit", "SETTLEMENT_COUNTER", "--case", "INV-391", "--date", today(), "--set", "amount_minor=40000",
                     "--set", f"pay_by_on={today(300)}", "--set", f"expires_on={today(300)}")
        (self.home / "contract.txt").write_text("The customer will pay within 30 days.\n")
        self.command("vault", "attach", "INV-301", str(self.home / "contract.txt"), "--kind", "contract")
        mailbox.Maildir(self.home / "replies").add(
            "From: ap130@example.com\nTo: billing@example.com\nSubject: Your invoice\nMessage-ID: <1@example.com>\n\nWho is in charge there?\n")
        for row in json.loads(self.command("work", "--kind", "demand", "--limit", "1", "--json")):
            self.command("person", "report", row["number"], "stop-letters")

    def add_guest(self):
        """An agency that collects a further debt for every ten invoices.  Gives its organization code."""
        with Server(self.node) as server:
            guest = invited(server, "North Recovery", "agency", "20").accept()
        (self.home / "placed.yaml").write_text(MAP.replace("agency: acme", f"agency: {guest.id}"))
        (self.home / "placed.csv").write_text("number,event,day,amount,customer,name,email\n" + "".join(
            line.replace(",C", ",G") for number in range(self.cases // 10) for line in account(1, number, ("open", "place"))))
        self.command("import", str(self.home / "placed.csv"), "--map", str(self.home / "placed.yaml"))
        return guest.code

    def send_some(self):
        """The routine closes the days that are over, prints 20 letters, and notes what is blocked today."""
        settings = pathlib.Path(self.node.dir, "bench.yaml")
        settings.write_text(SENDER.format(behind=time.gmtime().tm_hour - 12, home=self.home))
        self.command("run", "--once", "--config", str(settings))

    def complete(self):
        self.once("has-odd-cases", self.add_odd_cases)
        self.guest_code = self.once("guest-code", self.add_guest)
        self.once(f"sent-{today()}", self.send_some)
