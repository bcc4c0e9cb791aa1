"""Month end ties out: aging by customer on any day, money collected, DSO, whom to call, and statements.

The test keeps its own accounts of what it sends (backdated payments, returns, mistakes, credit, lists, undone
invoices), and compares each figure with them, in SQLite, after an upgrade, and in PostgreSQL.
"""
import collections
import contextlib
import csv
import datetime
import io
import os
import pathlib
import sqlite3

import questions
from consortium import Consortium, Skip, expect
from one_member import ends, fields, written
from postgres import PASSWORD, Server
from test_history import AS_0_2_0

POLICY = """policy: plain
version: 1
title: plain
agencies: {agency: 1}
law:
  - {rules: [JU-01], area: IT, from: 1993-01-01, reviewed: "Policy of the test"}
rules: []
"""
MAPPING = """format: 1
name: invoices
case: {column: invoice, salt: month-end}
date: {column: date, format: "%Y-%m-%d"}
ref: {column: invoice}
event: open
money: minor
calendar: none
vault: {name: {column: name}, customer_number: {column: customer}, street: {column: street}, city: {column: city}}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: public, jurisdiction: IT, currency: {column: currency}, policy: plain, opened_on: {column: date},
             due_on: {column: due}, principal_minor: {column: amount}, subject: {column: customer}}
"""
NAMES = {"C1": "Alder <script>&Co", "C2": "Birch Tools", "C3": "Cedar Cafe", "C4": "Cedar Mill", "C5": "Elm", "C6": "Fir"}
TODAY = 121


def day(n):
    """Day 1 is January 1, 2000."""
    return (datetime.date(1999, 12, 31) + datetime.timedelta(days=n)).isoformat()


class Accounts:
    """What the figures must be."""

    def __init__(self, consortium):
        self.node, self.agency = consortium["creditor"], consortium["agency"]
        self.invoices, self.changes, self.money = {}, [], []

    def load(self, invoices):
        lines = ["invoice,customer,name,street,city,date,due,amount,currency"]
        for number, (customer, opened, amount, currency) in invoices.items():
            self.invoices[number] = {"customer": customer, "currency": currency, "due": [(0, opened + 15)]}
            self.changes.append((number, opened, amount, "sale"))
            lines.append(f"{number},{customer},{NAMES[customer]},1 Mill Road,Albany,{day(opened)},{day(opened + 15)},"
                         f"{amount},{currency}")
        self.node.run("import", written(self.node, "a.csv", "\n".join(lines) + "\n"), map=written(self.node, "a.yaml", MAPPING))
        self.ids = {row["number"]: row["case_id"] for row in self.node.ask("book", "cases")}

    def send(self, kind, number, on, change=0, counts=None, by=None, ref=None, sale=False, **values):
        done = (by or self.node).run("submit", kind, *fields(**values), case=self.ids[number], date=day(on),
                                     **({"ref": ref} if ref else {}))
        expect("DENIED" not in done.stdout, f"{kind}: {done.stdout}")
        self.changes.append((number, counts or on, change, "sale" if sale else ""))

    def pay(self, number, on, amount, name, by=None):
        self.send("PAYMENT", number, on, -amount, by=by, ref=name, payment=name, amount_minor=amount)
        self.collect(on, amount, by)

    def collect(self, on, amount, by=None):
        self.money.append((day(on)[:7], "agency" if by else "creditor", amount))

    def net(self, number, on):
        return sum(amount for one, when, amount, _ in self.changes if one == number and when <= on)

    def aging(self, on, bands, key, late_on=None):
        rows = collections.defaultdict(lambda: [0] * (len(bands) + 4))
        for number, invoice in self.invoices.items():
            net, late = self.net(number, on), (late_on or on) - [due for since, due in invoice["due"] if since <= on][-1]
            column = -2 if net < 0 else 0 if late <= 0 else 1 + sum(late > last for last in bands)
            for name in (number if key == "number" else invoice["customer"], "Total") if net else ():
                rows[name, invoice["currency"]][column] += net
                rows[name, invoice["currency"]][-1] += net
        return dict(rows)


def fill(consortium, rng):
    a = Accounts(consortium)
    node = a.node
    node.run("policy", "publish", written(node, "plain.yaml", POLICY))
    node.run("day", "close", until=day(60))
    named = {"bounce": "C1", "mistake": "C1", "restored": "C2", "over": "C2", "takes": "C2", "listed": "C3", "void": "C3",
             "moved": "C3", "undone": "C4", "again": "C4", "placed": "C4", "past": "C1", "disputed": "C5", "settled": "C5",
             "held": "C6", "note": "C1"}
    a.load({**{name: (customer, rng.randint(1, 30), rng.randint(500, 900) * 100, "840") for name, customer in named.items()},
            "yen": ("C1", 50, 150000, "392"), "memo": ("C3", 55, 0, "840")})
    a.send("TAKEN_OVER", "past", 61, -30000, counts=40, paid_minor=30000, owed_minor=a.net("past", 61) - 30000,
           paid_on=day(40))
    a.send("PLACEMENT_OFFER", "placed", 61, agency="agency")
    a.send("PLACEMENT_ACCEPT", "placed", 61, by=a.agency)
    a.send("PROMISE_TO_PAY", "moved", 61, amount_minor=100, pay_by_on=day(70))
    node.run("day", "close", until=day(80))
    a.pay("placed", 81, 4000, "p1", a.agency)
    a.pay("placed", 81, 700, "p2", a.agency)
    for name in ("bounce", "mistake", "restored"):
        a.pay(name, rng.randint(35, 80), 10000, name)
    paid_on = {number: on for number, on, amount, _ in a.changes if amount == -10000}
    a.pay("over", 81, a.net("over", 81) + 9000, "over")
    a.send("LISTED", "listed", 75, -20000, open_minor=a.net("listed", 75) - 20000)
    a.send("LISTED", "memo", 75, -5000, open_minor=-5000)
    a.send("ADJUSTMENT", "note", 70, -a.net("note", 70) - 100, sale=True, reason="goodwill", bucket="principal",
           amount_minor=-a.net("note", 70) - 100)
    a.send("DISPUTE_OPENED", "disputed", 81, dispute="d0", reason="amount")
    a.send("DISPUTE_RESOLVED", "disputed", 81, -1500, dispute="d0", outcome="upheld_part", corrected_minor=1500)
    node.run("day", "close", until=day(100))
    node.run("book")  # what follows comes in other pages
    a.send("PLACEMENT_RECALL", "placed", 101, reason="test")
    a.send("PAYMENT_REVERSAL", "placed", 101, 4000, payment="p1", reason="bounced")
    a.collect(81, -4000, a.agency)
    a.send("PAYMENT_REVERSAL", "bounce", 101, 10000, payment="bounce", reason="bounced")
    a.send("UNDO", "mistake", 101, 10000, counts=paid_on["mistake"], about=3010, entry_ref="mistake",
           entry_on=day(paid_on["mistake"]), payment="mistake")
    a.collect(paid_on["bounce"], -10000)
    a.collect(paid_on["mistake"], -10000)
    a.send("PAYMENT_REVERSAL", "restored", 101, ref="r", payment="restored", reason="bounced")
    a.send("UNDO", "restored", 101, about=3030, entry_ref="r", entry_on=day(101), payment="restored")
    for number, change in (("over", 6000), ("takes", -6000)):
        a.send("CREDIT_MOVED", number, 101, change, from_case=a.ids["over"], to_case=a.ids["takes"], amount_minor=6000)
    a.send("REFUND_PAID", "over", 101, 1000, amount_minor=1000)
    a.pay("listed", 72, 12000, "explains")
    a.changes.append(("listed", 75, 12000, ""))
    a.send("CANCEL_DEBT", "void", 101, -a.net("void", 101), sale=True, reason="error")
    a.send("SETTLEMENT_OFFER", "settled", 101, amount_minor=30000, pay_by_on=day(110), expires_on=day(105))
    a.send("SETTLEMENT_ACCEPT", "settled", 101)
    a.pay("settled", 101, 30000, "settles")
    a.changes.append(("settled", 101, -a.net("settled", 101), ""))
    a.send("DUE_DATE", "moved", 101, due_on=day(110))
    a.invoices["moved"]["due"].append((101, 110))
    for number in ("undone", "again"):
        a.send("UNDO", number, 101, about=2010, entry_on=day(1))
        a.changes = [change for change in a.changes if change[0] != number]
    a.send("AGREEMENT", "again", 101, 7700, counts=95, sale=True, policy="plain", debt_class="public", jurisdiction="IT",
           currency="USD", principal_minor=7700, opened_on=day(95), due_on=day(105))
    a.invoices["again"]["due"] = [(0, 105)]
    a.send("DISPUTE_OPENED", "disputed", 101, dispute="d1", reason="amount")
    a.send("HOLD_SET", "held", 101, hold="cease")
    node.run("day", "close", until=day(TODAY - 1))
    for number in ("restored", "takes"):
        a.send("CONTACT_ATTEMPT", number, TODAY, channel="letter", person="debtor", purpose="collect", outcome="delivered")
    a.send("CONTACT_ATTEMPT", "bounce", TODAY, channel="email", person="debtor", purpose="collect", outcome="bounced")
    a.send("CONTACT_INBOUND", "again", TODAY, channel="letter")
    return a


def check_aging(a, **book):
    for on, bands, key in ((20, (30, 60, 90), "customer"), (60, (10, 45), "number"), (73, (30, 60, 90), "number"),
                           (90, (30, 60, 90), "customer"), (104, (1,), "number"), (None, (30, 60, 90), "customer")):
        rows = a.node.ask("report", "aging", by="invoice" if key == "number" else key, bands=",".join(map(str, bands)),
                          **({"as_of": day(on)} if on else {}), **book)
        said = {("Total" if row["total"] else row[key], row["currency"]): [v for k, v in row.items() if k.endswith("_minor")]
                for row in rows}
        wanted = a.aging(on or TODAY, bands, key, None if on else TODAY - 1)
        expect(said == wanted, f"the aging on day {on} is {said}, not {wanted}")


def check_money(a, **book):
    wanted = collections.Counter()
    for month, member, amount in a.money:
        wanted[month, member] += amount
    rows = a.node.ask("report", "collected", **book)
    expect(+collections.Counter({(r["month"], r["received_by"]): r["collected_minor"] for r in rows}) == +wanted, f"{rows}")
    beside = [sum(row[key + "_minor"] for row in rows) for key in ("unexplained_decrease", "refunded", "reversed")]
    expect(beside == [8000, 1000, 14000], f"beside the money: {beside}")
    rows = a.node.ask("book", "recoveries", **book)
    expect(+collections.Counter({(r["month"], r["collected_by"]): r["amount_minor"] for r in rows}) == +wanted, f"{rows}")
    rows = a.node.ask("report", "productivity", since=day(92), **book)
    expect(sum(row["received_minor"] for row in rows) == 30000, f"reversals of older payments count in April: {rows}")
    expect([row["received_minor"] for row in a.node.ask("report", "productivity", by="agency", **book)] == [700], "agency")
    row, = a.node.ask("report", "vintage", **book)
    expect(row["within_30_minor"] == row["collected_minor"] == 700, f"a returned payment stays in the vintage: {row}")
    row = a.node.ask("report", "productivity", by="strategy", **book)[-1]
    expect((row["cases"], row["paid_cases"], row["paid_minor"]) == (15, 2, sum(wanted.values()) - 1000), f"strategy: {row}")
    expect(a.node.ask("book", "check", **book)["payments_differ"] == 0, "the book does not agree with the node")


def check_statements(a, **book):
    for customer in NAMES:
        said = a.node.ask("customer", "statement", customer, since=day(61), until=day(102), **book)
        numbers = [n for n, i in a.invoices.items() if (i["customer"], i["currency"]) == (customer, "840")]
        lines = [line for line in said["lines"] if line["currency"] == "840"]
        wanted = collections.Counter()
        for number, on, amount, _ in a.changes:
            wanted[number, day(on)] += amount if number in numbers and 61 <= on <= 102 else 0
        for line in lines[1:-1]:
            wanted[line["number"], line["date"]] -= line["amount_minor"]
        balances = [sum(a.net(number, on) for number in numbers) for on in (60, 102, 102)]
        expect([lines[0]["balance_minor"], lines[-1]["balance_minor"], said["aging"][-1]["net_minor"]] == balances
               and not any(wanted.values()) and all(line["kind"] != "other" for line in lines), f"{balances}: {lines}")


def check_figures(a, **book):
    check_aging(a, **book)
    check_money(a, **book)
    check_statements(a, **book)
    shown = a.node.ask("customer", "show", "C2", **book)
    expect([c["invoices"] for c in shown["contacts"]] == [2] and [c["net_minor"] for c in shown["credits"]] == [-2000]
           and shown["name"] == NAMES["C2"] and len(shown["invoices"]) == 3, f"C2: {shown}")
    dollars = [n for n, i in a.invoices.items() if i["currency"] == "840"]
    sales = sum(amount for number, on, amount, kind in a.changes if kind and number in dollars and on <= 110)
    owed = sum(a.net(number, 110) for number in dollars)
    row = a.node.ask("report", "dso", since=day(1), until=day(110), **book)[-1]
    expect((row["sales_minor"], row["receivables_minor"], row["dso_days"]) == (sales, owed, round(owed * 110 / sales)), f"{row}")
    calls = {row["customer"]: row for row in a.node.ask("report", "call-first", **book) if row["currency"] == "840"}
    due = {c: sum(a.net(n, TODAY) for n in dollars if a.invoices[n]["customer"] == c and n != "disputed") for c in NAMES}
    expect({c: row["past_due_minor"] for c, row in calls.items()} == {c: due[c] for c in NAMES if c not in ("C5", "C6")}, f"{calls}")
    expect("1 broken promise" in calls["C3"]["reason"] and day(TODAY) in calls["C2"]["reason"]
           and "no contact" in calls["C1"]["reason"], f"{calls}")
    expect({r["customer"]: r["past_due_minor"] for r in a.node.ask("customer", "list", **book) if r["currency"] == "840"} == due,
           "the list differs")


def check_commands(a):
    node = a.node
    for name, customer in (("c2", "C2"), ("takes", "C2"), (a.ids["yen"], "C1")):
        expect(node.ask("customer", "show", name)["customer"] == customer, f"{name} is not found")
    expect(node.ask("customer", "show", "birch", name=True)["customer"] == "C2", "the name is not found")
    ends(node.run("customer", "show", "Cedar", name=True, check=False), 2, "C3", "C4")
    ends(node.run("customer", "show", "Birch", check=False), 3, "--name")
    expect(any(row["purpose"] == "customer-show" for row in node.ask("vault", "log")), "the read is not logged")
    bare = node.ask("customer", "show", "C1", key=os.path.join(node.dir, "keys", "author-reader.key"))
    expect("name" not in bare and bare["invoices"], f"a key without the right: {bare}")
    page = pathlib.Path(os.environ.get("TALLY_PAGE", os.path.join(node.consortium.base, "c1.html")))
    node.run("customer", "statement", "C1", "--from", "Acme Supply", "--from", "9 Dock St", out=str(page))
    expect("<script" not in page.read_text() and "Alder &#60;script" in page.read_text(), "the name is not escaped")
    rows = list(csv.DictReader(io.StringIO(node.run("customer", "statement", "C3", csv=True).stdout)))
    expect(rows[0]["balance_minor"] == "0" and rows[-1]["kind"] == "closing", f"the CSV: {rows}")
    for options in ({"bands": "60,30"}, {"bands": "30,"}, {"bands": "0"}, {"by": "agency"}, {"by": "customer", "height": 3},
                    {"until": day(5), "as_of": day(6)}):
        ends(node.run("report", "aging", check=False, **options), 2)
    ends(node.run("report", "aging", until=day(73)), 0, "recorded after that day")
    moves = node.ask("report", "roll-rates", since=day(90), until=day(110))
    expect(sum(row["cases"] for row in moves) == len(a.invoices) - 3, f"credit or undone cases roll: {moves}")
    postings = node.ask("case", "statement", a.ids["listed"])["postings"]
    expect([p["principal_minor"] for p in postings if p["type"] == "BALANCE_ADJUSTED"] == [-20000, 12000], f"{postings}")
    expect(node.ask("case", "show", a.ids["memo"])["credit_minor"] == 5000, "the case shows no credit")
    a.send("PROMISE_TO_PAY", "bounce", TODAY, amount_minor=100, pay_by_on=day(130))
    expect("C1" not in {row["customer"] for row in node.ask("report", "call-first")}, "a promise does not pause calls")


def check_question(a, path):
    asked = next(found for found in questions.ASKED.finditer(questions.page()) if "not heard from us" in found["title"])
    silent = {row[0] for row in questions.asked(path, asked["statement"].replace("limit 5", ""))[1]}
    expect({"bounce", "again"} <= silent and "takes" not in silent, f"who has not heard from us: {silent}")


def check_interest(a):
    """The balance on a past day has that day's interest, whenever it was posted."""
    a.send("AGREEMENT_AMEND", "held", TODAY, rate_bp=1200, from_on=day(TODAY), consent="ab" * 32)
    a.node.run("day", "close", until=day(150))
    then = a.node.ask("case", "show", a.ids["held"])["owed_minor"]
    a.node.run("day", "close", until=day(170))
    a.pay("held", 171, 100, "later")
    said = a.node.ask("customer", "statement", "C6", until=day(150))["lines"][-1]["balance_minor"]
    expect(said == then > a.net("held", 150), f"the statement has {said}, and {then} was owed")


def with_reader(consortium):
    consortium.tool("keygen", consortium["creditor"].dir, "--add-author", "--author", "reader", "--rights", "read")


def check_server(a):
    with contextlib.suppress(Skip), Server() as server:
        a.node.consortium.environment["PGPASSWORD"] = PASSWORD
        book = f"postgresql://tally@/ledger?host={server.base}"
        a.node.run("book", book=book)
        check_figures(a, book=book)
        server.psql("SET search_path TO tallystick; " + AS_0_2_0)
        check_figures(a, book=book)


def month_end(build, rng):
    """Month-end figures and statements equal an independent count."""
    members = (("creditor", "creditor,bureau,admin"), ("agency", "agency"))
    with Consortium(build, members=members, after_keys=with_reader) as consortium:
        consortium.start()
        a = fill(consortium, rng)
        check_figures(a)
        path = os.path.join(consortium.base, "old.db")
        a.node.run("book", book=path)
        with contextlib.closing(sqlite3.connect(path)) as base:
            base.executescript(AS_0_2_0)
        check_money(a, book=path)
        check_aging(a, book=path)
        check_question(a, path)
        check_server(a)
        check_commands(a)
        check_interest(a)
