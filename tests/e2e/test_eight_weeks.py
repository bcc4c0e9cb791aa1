"""In Chromium, an owner follows one business for eight weeks.  Every total agrees to the cent, and every email was in the Outbox.

The business has credit, a dispute, a plan for two invoices and a parent with jobs.  The test counts what is owed by itself, in Books.
The owner fills in the forms in Chromium.  The daily pages are only fetched and read, because drawing them all would take minutes.
With TALLY_SHOTS=FOLDER, the pages that axe checks leave screenshots there."""
import collections
import contextlib
import copy
import csv
import dataclasses
import datetime
import io
import re
import types

import paging
import serving
from browsing import NARROW, Chromium
from consortium import Failure, expect
from mailserver import MailServer
from receivables import same
from routine import START, ZONE
from sending import Sender, invoice, text_of
from test_office_browser import Worker

DAYS = 56
OUTBOX_DAYS = 7
JUNE_30 = 28  # the days count from Monday, June 2
CUSTOMERS = {1: "Alder Tools", 2: "Birch Cafe", 3: "Cedar Labs", 4: "County Schools", 5: "County Schools:East High",
             6: "County Schools:West High", 7: "Dune Farm"}
PARENTS = {5: 4, 6: 4}
# Each is (number, customer, due day, cents), and a credit memo is below zero.  The plan's invoices have one due day, so the count does
# not depend on how an installment is divided.
OPEN_ITEMS = [(101, 1, -8, 120_055), (102, 1, 20, 40_010), (103, 1, -3, -15_025),
              (201, 2, -6, 80_000), (202, 2, -6, 40_001),
              (301, 3, -50, 90_033), (302, 3, 9, 30_000),
              (401, 4, -10, 25_000), (501, 5, -4, 61_540), (601, 6, 12, 33_333), (602, 6, -2, -7_000),
              (701, 7, 5, 10_000), (702, 7, -1, -26_099)]
BANDS = {"Not yet due": 0, "1 to 30 days": 30, "31 to 60 days": 60, "61 to 90 days": 90, "Over 90 days": 10_000}
CUSTOMER_FIGURES = {"net": "Balance", "past_due": "Past due", "disputed": "Disputed", "credit_left": "Credit left"}
BAND_COLUMNS = ("current", "days_1_30", "days_31_60", "days_61_90", "over_90")


def date_of(day):
    return str(START + datetime.timedelta(day))


def payer_of(customer):
    return PARENTS.get(customer, customer)


def address_of(customer):
    return f"ap{payer_of(customer)}@example.com"


def cents_in(text):
    """Every amount in the text, such as $1,200.55 or 1200.55."""
    return [int(whole.replace(",", "") + part) * (-1 if sign else 1) for sign, whole, part in re.findall(r"([-−]?)\$?([\d,]+)\.(\d\d)\b", text)]


def cents(text):
    return (cents_in(text) or [0])[0]


# ---- the test's own count ----

@dataclasses.dataclass
class Item:
    customer: int
    due: int
    cents: int
    disputed: bool = False


class Books:
    def __init__(self):
        self.day, self.items, self.receipts = 0, {number: Item(*rest) for number, *rest in OPEN_ITEMS}, []

    def pay(self, amount, numbers):
        self.receipts.append((self.day, amount))
        for number in numbers:
            part = min(amount, self.items[number].cents)
            self.items[number].cents -= part
            amount -= part

    def figures(self, *payers):
        """Credit covers what is past due, then what is not due yet, and then what is disputed."""
        sums = collections.Counter()
        for payer in payers or set(map(payer_of, CUSTOMERS)):
            items = [item for item in self.items.values() if payer_of(item.customer) == payer]
            credit = -sum(item.cents for item in items if item.cents < 0)
            for part in ("past_due", "not_due", "disputed"):
                gross = sum(item.cents for item in items if item.cents > 0 and self.part_of(item) == part)
                sums[part] += max(gross - credit, 0)
                sums["net_owed"] += max(gross - credit, 0)
                credit = max(credit - gross, 0)
            sums["credit_left"] += credit
            sums["net"] += sum(item.cents for item in items)
        return sums

    def part_of(self, item):
        return "disputed" if item.disputed else "past_due" if item.due < self.day else "not_due"

    def aging(self):
        """The bands before credit, the credit and the balance."""
        lines = dict.fromkeys([*BANDS, "Credits"], 0)
        for item in self.items.values():
            lines["Credits" if item.cents < 0 else next(band for band, last in BANDS.items() if self.day - item.due <= last)] += item.cents
        return lines | {"Balance": sum(lines.values())}

    def balances(self):
        return {name: sum(item.cents for item in self.items.values() if item.customer == customer) for customer, name in CUSTOMERS.items()}


# ---- the pages and downloads with totals ----

def figure(page, label):
    """The value and the note under a heading of the page's figures."""
    return " ".join(part.text for part in page.find("dt", label).parent.all("dd"))


def download(owner, path):
    return list(csv.DictReader(io.StringIO(owner.get(path).raw.decode("utf-8-sig"))))


def column(rows, name):
    """The sum of the rows, which a last row with the total must have too."""
    totals = [int(row[f"{name}_minor"] or 0) for row in rows if "Total" in row.values()]
    found = sum(int(row[f"{name}_minor"] or 0) for row in rows) - sum(totals)
    expect(totals in ([], [found]), f"the rows have {found} for {name}, and their total {totals}")
    return found


def aging_card(page):
    bars = next(one for one in page.main.all("ul") if "Not yet due" in one.text)
    return {next(line.all("span")).text: cents(next(line.all("b")).text) for line in bars.all("li")}


def check_today(owner, books):
    page = owner.get("/")
    same(cents(figure(page, "Overdue")), books.figures()["past_due"], "Today's overdue")
    week = [amount for day, amount in books.receipts if day >= books.day - books.day % 7]
    collected = figure(page, "Collected this week")
    same(cents(collected), sum(week), "Today's money of the week")
    same(int((re.findall(r"(\d+) payments?", collected) or [0])[0]), len(week), "Today's count of payments")


def check_customers(owner, books, pages):
    wanted = books.figures()
    same(cents_in(owner.get("/customers").find("p", "overdue, of").text),
         [wanted[name] for name in ("past_due", "net_owed", "credit_left", "net")], "the sums above Customers")
    rows = download(owner, "/customers.csv")
    same({name: column(rows, name) for name in wanted}, dict(wanted), "the download of Customers")
    shown = collections.defaultdict(collections.Counter)
    for customer, path in pages.items():
        page = owner.get(path)
        shown[payer_of(customer)].update({name: cents(page.figure(label)) for name, label in CUSTOMER_FIGURES.items()})
    for payer, figures in shown.items():
        same(dict(figures), {name: books.figures(payer)[name] for name in CUSTOMER_FIGURES}, f"the pages of {CUSTOMERS[payer]}")


def check_aging(owner, books, until=""):
    wanted = books.aging()
    table = next(owner.get(f"/portfolio/aging?by=customer{until}").main.all("table"))
    same(cents_in(next(table.all("tfoot")).text)[-1], wanted["Balance"], f"the aging's total{until}")
    names = sorted(CUSTOMERS.values(), key=len, reverse=True)
    shown = {next(name for name in names if name in row.text): cents_in(row.text)[-1] for row in next(table.all("tbody")).all("tr")}
    same(shown, {name: balance for name, balance in books.balances().items() if balance}, f"the aging's customers{until}")
    for by in ("customer", "invoice"):
        rows = download(owner, f"/portfolio/aging.csv?by={by}{until}")
        same([column(rows, name) for name in (*BAND_COLUMNS, "credit", "net")], list(wanted.values()), f"the aging's download by {by}{until}")


def check_reports(owner, books):
    wanted, page = books.figures(), owner.get("/portfolio")
    same(cents_in(figure(page, "Owed")), [wanted["net_owed"], wanted["past_due"]], "what Reports calls owed")
    same(aging_card(page), books.aging(), "the aging of Reports")
    check_aging(owner, books)
    page = owner.get("/portfolio/forecast")
    expected, rest, owed = (cents(page.figure(label)) for label in ("Next 13 weeks", "Later or never", "Owed"))
    same((expected + rest, owed), (wanted["net_owed"],) * 2, "what the forecast divides, and calls owed")
    expect(0 <= expected <= owed, f"the forecast expects {expected} cents of {owed}")


def check_month_end(owner, books):
    """`books` are those of the period's last day."""
    until, wanted = date_of(books.day), books.aging()
    period = f"since={until[:8]}01&until={until}"
    page = owner.get(f"/money/month-end?{period}")
    same(aging_card(page), wanted, f"the aging of Month end through {until}")
    same(cents(page.rows("Receivables")[-1][-1]), wanted["Balance"], f"the closing balance on {until}")
    same(cents(download(owner, f"/money/month-end/file.csv?{period}&for=roll-forward")[-1]["closing"]), wanted["Balance"],
         f"the download of the roll-forward through {until}")
    same(sum(cents(row["gross"]) for row in download(owner, f"/money/month-end/file.csv?{period}") if row["kind"] == "payment"),
         sum(amount for day, amount in books.receipts if date_of(day)[:7] == until[:7]), f"the download of payments through {until}")
    check_aging(owner, books, f"&until={until}")


# ---- the Outbox ----

def words_of(subject, text):
    return " ".join(f"{subject}: {text}".split())


class Outbox:
    """What it has shown for each day and address.  That must stay true until the owner acts on the customer."""

    def __init__(self, owner, member):
        self.owner, self.member, self.shown, self.steps = owner, member, {}, collections.Counter()

    def forget(self, customer):
        self.shown = {key: words for key, words in self.shown.items() if key[1] != address_of(customer)}

    def read(self):
        links = [path for path in self.owner.get("/outbox").links if re.match(r"/outbox/m?[0-9a-f]{8}", path)]
        rows = self.member.ask("outbox")
        same(links, [f"/outbox/{row['id']}" for row in rows], "the Outbox's page and command")
        now, today = collections.defaultdict(list), str(self.member.now.date())
        for row in rows:
            if row["on"] > str(self.member.now.date() + datetime.timedelta(OUTBOX_DAYS)):
                continue  # a statement that it does not have yet can still delay this one
            key = (row["on"], row["to"])
            if key in self.shown and row["on"] > today:  # it is read again on its day
                now[key] = self.shown[key]
                continue
            card = self.owner.get(f"/outbox/{row['id']}").has(f"To {row['to']}").find("h2", "As it will look").parent.parent
            subject, text, *_ = card.all("p")
            now[key].append(words_of(subject.text, text.text))
            self.steps[row["step"]] += row["on"] == today
        changed = [f"the Outbox showed {messages} for {key}, and now it shows {now[key]}"
                   for key, messages in self.shown.items() if not set(messages) <= set(now[key])]
        self.shown = dict(now)
        expect(not changed, "; ".join(changed))

    def check(self, emails):
        today = str(self.member.now.date())
        shown = [(address, words) for day, address in list(self.shown) if day <= today for words in self.shown.pop((day, address))]
        same(sorted((email.recipients[0], words_of(email.parsed["Subject"], text_of(email))) for email in emails), sorted(shown),
             "the emails that left, and those that the Outbox showed")


# ---- what the owner does ----

class Business:
    def __init__(self, owner, member):
        self.owner, self.member, self.books, self.outbox = owner, member, Books(), Outbox(owner.visitor, member)
        self.cases = {number: member.ask("case", "show", f"INV-{number}")["case"] for number, item in self.books.items.items() if item.cents > 0}
        self.pages = {self.books.items[number].customer: f"/customers/{case}" for number, case in self.cases.items()}

    def form(self, title, customer=None, number=None):
        """Opens it from the customer's page, or from an invoice's."""
        self.outbox.forget(customer or self.books.items[number].customer)
        return self.owner.go(self.pages[customer] if customer else f"/cases/{self.cases[number]}").open(title)

    def send(self):
        with self.owner.tab.expect_navigation():
            self.owner.tab.locator("main form button").first.click()
        expect(not self.owner.tab.locator("[role=alert]").count(), f"the form is refused: {self.owner.text[:600]}")

    def pay(self, customer, amount, *numbers):
        self.form("Record a payment", customer).type("Amount", f"{amount // 100}.{amount % 100:02}")
        self.send()
        self.books.pay(amount, numbers)

    def dispute(self, number):
        self.form("Record a dispute", number=number).choose("The goods were faulty")
        self.send()
        self.books.items[number].disputed = True

    def reject_dispute(self, number):
        self.form("End a dispute", number=number).choose("Rejected")
        self.send()
        self.books.items[number].disputed = False

    def agree_plan(self, customer, installments, first):
        self.form("Agree on a payment plan", customer).type("Number of installments", str(installments))
        self.owner.type("First one is due on", date_of(first)).choose("Every week").sees("INV-201", "INV-202").check("weeks-plan")
        self.send()

    def change_plan(self, number, amount, first):
        self.form("Change the payment plan", number=number).type("Each installment", amount).type("First one is due on", date_of(first))
        self.owner.choose("Every two weeks").sees("INV-201", "INV-202").check("weeks-plan-change")
        self.send()

    def end_plan(self, number):
        self.form("End the payment plan", number=number).sees("INV-201", "INV-202").check("weeks-plan-end")
        self.send()

    def pause(self, customer):
        self.form("Pause", customer).check("weeks-pause")
        self.send()

    def resume(self, customer):
        self.form("Resume", customer)
        self.send()

    def bill(self, number, customer, due, amount):
        self.outbox.forget(customer)
        self.member.tally("invoice", f"INV-{number}", f"{amount // 100}.{amount % 100:02}", "--customer", f"K{customer}",
                          "--date", date_of(self.books.day), "--due", date_of(due))
        self.books.items[number] = Item(customer, due, amount)

    def close_june(self):
        self.owner.go("/money/month-end?since=2070-06-01&until=2070-06-30").press("Close Jun 2070")
        self.owner.sees("no longer changes").check("weeks-month-end")

    def look(self):
        self.owner.go("/outbox").check("weeks-outbox").go("/portfolio").check("weeks-reports")
        self.owner.go("/portfolio/aging?by=customer").check("weeks-aging").go("/portfolio/aging?by=invoice").check("weeks-aging-invoices")


PAUSED = range(15, 31)
# By day, a method of Business and its arguments.
STORY = {1: ("agree_plan", 2, 4, 7), 2: ("dispute", 301), 3: ("look",), 7: ("pay", 2, 30_001, 201, 202), 9: ("pay", 1, 50_000, 101),
         14: ("pay", 2, 30_001, 201, 202), PAUSED.start: ("pause", 4), 16: ("bill", 502, 5, 18, 12_345), 17: ("change_plan", 202, "250.00", 24),
         22: ("reject_dispute", 301), 24: ("pay", 2, 25_000, 201, 202), 29: ("pay", 3, 100_000, 301, 302), 30: ("close_june",),
         PAUSED.stop: ("resume", 4), 36: ("bill", 703, 7, 40, 9_000), 37: ("end_plan", 201), 44: ("pay", 5, 40_000, 501)}


def check_pause(emails, books):
    expect(books.day not in PAUSED or all(email.recipients != [address_of(4)] for email in emails), "a paused customer gets an email")


def load_open_items(member):
    member.load([invoice(number, customer, f"{amount / 100:.2f}", Customer=CUSTOMERS[customer], Email=address_of(customer),
                         Street=f"{payer_of(customer)} Elm Street", Phone="", **{"Invoice Date": date_of(due - 30), "Due Date": date_of(due)})
                 for number, customer, due, amount in OPEN_ITEMS])


def sign_in_again(owner):
    """The session ends overnight.  The tab stays, because a new one takes time."""
    owner.visitor.cookie = ""
    owner.visitor.get("/sign-in").submit("Sign in", login=owner.login, password=paging.PASSWORD)
    pairs = [cookie.split("=", 1) for cookie in owner.visitor.cookie.split("; ")]
    owner.tab.context.add_cookies([{"name": name, "value": value, "url": owner.office.server.url} for name, value in pairs])


@contextlib.contextmanager
def noting(faults, day):
    """A run is long, so it goes on after a check that failed, and fails at its end."""
    try:
        yield
    except Failure as failure:
        print(f"fault on day {day}: {failure}")
        faults.append(f"day {day}: {failure}")


def follow(business, mail):
    owner, member, books = business.owner, business.member, business.books
    past, faults = [], []
    for books.day in range(DAYS):
        print(f"day {books.day}, {date_of(books.day)}")
        member.morning(books.day, 11)
        sign_in_again(owner)
        if books.day in STORY:
            with noting(faults, books.day):
                getattr(business, STORY[books.day][0])(*STORY[books.day][1:])
        with noting(faults, books.day):
            business.outbox.read()
        before = len(mail.messages)
        member.go(books.day, 11, 20)
        member.round()
        emails = mail.messages[before:]
        checks = [(business.outbox.check, emails), (check_pause, emails, books), (check_today, owner.visitor, books),
                  (check_customers, owner.visitor, books, business.pages), (check_reports, owner.visitor, books)]
        checks += [(check_month_end, owner.visitor, past[day]) for day in {books.day - 1, JUNE_30} & set(range(books.day))]
        for check, *arguments in checks:
            with noting(faults, books.day):
                check(*arguments)
        past.append(copy.deepcopy(books))
    expect(not faults, "\n".join(faults))


def eight_weeks(build, _):
    with MailServer(None) as mail, Chromium() as chromium, Sender(build, mail, ("--policy", "us-commercial")) as member:
        member.set("max_age: {list: 0}", "statements: {day: 7}", "run: {settle_seconds: 0}")
        member.morning(0)
        member.round()  # the Outbox learns the settings from the routine
        load_open_items(member)
        server = serving.Server(member.node)
        server.environment = member.environment | {"TZ": ZONE}
        with server:
            business = Business(Worker(types.SimpleNamespace(chromium=chromium, server=server), "admin", "Dana Owner", NARROW), member)
            follow(business, mail)
        left = +business.outbox.steps
        print(f"{len(mail.messages)} emails, each as the Outbox showed it: {dict(left)}")
        expect({"predue_reminder", "reminder", "plan_notice", "own_statement"} <= set(left), f"the eight weeks lack a kind of email: {dict(left)}")
