"""A running ledger of four goes from rules 15 to 18 while payments keep coming, and every balance is the test's own count."""
import concurrent.futures
import itertools
import operator
import os
import threading

import governance
from agencies import same
from consortium import Consortium, expect, sized, wait_until
from one_member import ends, fields, written
from test_everyday import MAPPING, POLICY, TERMS, day

MEMBERS = (("acme", "creditor"), ("bolt", "creditor"), ("agency", "agency"), ("cards", "processor"))
FEE = """
  - id: late-fee
    citation: test
    when: {since: due_on, days: 30}
    if: ["balance > 0"]
    do: {assess_fee: {bucket: fee, rate_bp: 1000, basis: past_due}}"""
ONE_ENTRY = """format: 1
name: history
case: {{column: number, salt: shared}}
date: {{column: day, format: "%Y-%m-%d"}}
ref: "{0}"
event: one
money: minor
calendar: none
events:
  one: [{{entry: {0}, body: {{{1}}}}}]
"""
SALTED = MAPPING.replace("case: {column: invoice}", "case: {column: invoice, salt: shared}")
AMOUNT = 100_000
OPENED, SET_UP, BEFORE_FEE, TODAY = day(-100), day(-80), day(-70), day(-49)
SEE = "can read the amounts, dates, rates and stages of all debts"


class Books:
    """What each debt owes by the test's own arithmetic."""

    def __init__(self, ledger):
        self.ledger, self.owed, self.owner, self.ids, self.refs = ledger, {}, {}, {}, itertools.count()
        self.lock = threading.Lock()

    def open(self, owner, policy, *numbers):
        node = self.ledger[owner]
        rows = "".join(f"{number},C{number},Shop {number},,{OPENED},{day(-90)},{AMOUNT},840\n" for number in numbers)
        node.run("import", written(node, "a.csv", "invoice,customer,name,tax,date,due,amount,currency\n" + rows),
                 map=written(node, "a.yaml", SALTED.replace("policy: plain", f"policy: {policy}")))
        for number in numbers:
            self.owed[number], self.owner[number] = AMOUNT, owner
            self.ids[number] = node.ask("case", "show", number)["case"]

    def enter(self, member, kind, number, date, **body):
        return self.ledger[member].run("submit", kind, *fields(**body), case=self.ids[number], date=date, ref=f"r{next(self.refs)}",
                                       check=False)

    def load(self, member, kind, number, body):
        """Imports one entry, as the history of an earlier release.  Under these rules, the office itself begins nothing."""
        node = self.ledger[member]
        node.run("import", written(node, "one.csv", f"number,day\n{number},{SET_UP}\n"),
                 map=written(node, "one.yaml", ONE_ENTRY.format(kind, body)))

    def pay(self, member, number, amount, date=TODAY):
        ends(self.enter(member, "PAYMENT", number, date, amount_minor=amount, payment=f"p{next(self.refs)}"), 0)
        with self.lock:
            self.owed[number] -= amount

    def shown(self, number):
        return self.ledger[self.owner[number]].ask("case", "show", self.ids[number])

    def tie(self, when):
        self.ledger.agree()
        found = {row["number"]: row["net_minor"] for owner in ("acme", "bolt")
                 for row in self.ledger[owner].ask("report", "aging", by="invoice") if self.owner.get(row.get("number")) == owner}
        same({n: a for n, a in found.items() if a}, {n: a for n, a in self.owed.items() if a}, f"the balances {when}")

    def states(self):
        return {number: operator.itemgetter("holder", "stage", "holds", "deal", "policy")(self.shown(number))
                for number in ("PLACED", "RECALLED", "DISPUTED", "BANKRUPT", "PLAN", "BORROWED")}


def under_rules_15(ledger, books):
    acme = ledger["acme"]
    acme.run("policy", "publish", written(acme, "p.yaml", POLICY.format(1, "") + TERMS))
    acme.run("policy", "publish", written(acme, "p.yaml", POLICY.replace("plain", "fees").format(1, FEE)))
    acme.run("day", "close", "--until", day(-101))
    books.open("acme", "plain", "OPEN", "PLACED", "RECALLED", "DISPUTED", "BANKRUPT", "PLAN", "CARD")
    books.open("acme", "fees", "FEE-ALL", "FEE-PART", "FEE-STAYS")
    ledger.agree()
    books.open("bolt", "plain", "BORROWED")
    acme.run("day", "close", "--until", day(-81))
    for number in ("PLACED", "RECALLED"):
        books.load("acme", "PLACEMENT_OFFER", number, "agency: agency")
        ledger.agree()
        books.load("agency", "PLACEMENT_ACCEPT", number, "")
    books.pay("agency", "RECALLED", 7_000, SET_UP)
    books.pay("cards", "CARD", 5_000, SET_UP)
    ledger.agree()
    acme.run("placement", "recall", "RECALLED", date=SET_UP)
    acme.run("dispute", "DISPUTED", date=SET_UP)
    acme.run("person", "report", "BANKRUPT", "bankrupt", chapter=7, date=SET_UP)
    books.load("acme", "PLAN_OFFER", "PLAN", f"amount_minor: {AMOUNT // 4}, parts: 4, step: month, first_on: {day(-45)}, expires_on: {TODAY}")
    books.load("acme", "PLAN_ACCEPT", "PLAN", "")
    acme.run("day", "close", "--until", day(-50))
    for number in ("FEE-ALL", "FEE-PART", "FEE-STAYS"):
        books.owed[number] += AMOUNT // 10
    books.tie("under rules 15")


def what_is_said(ledger):
    ends(ledger["bolt"].run("status"), 0, "rules 15 are too old", "members propose --rules 18")
    ends(ledger["acme"].run("placement", "offer", "OPEN", "agency", check=False), 6, "members propose --rules 18")
    ends(ledger["acme"].run("rules", "adopt", "--yes", check=False), 6, "several members", "members propose")
    ends(ledger["acme"].run("members", "propose", rules=18, dry_run=True), 0, SEE, "cannot be lowered")
    same([row["service"] for row in ledger["acme"].ask("engagements") if row["needed"]], ["cards"], "who needs an engagement")


def change_under_load(ledger, books):
    ending, counts = threading.Event(), {}

    def keep_paying(member, *numbers):
        for count, number in enumerate(itertools.cycle(numbers), 1):
            books.pay(member, number, 10 + count)
            counts[member] = count
            if ending.wait(0.05):
                return

    def each_pays(more):
        wanted = {member: counts.get(member, 0) + more for member in ("acme", "bolt", "agency")}
        wait_until(lambda: any(job.done() for job in jobs) or all(counts.get(m, 0) >= n for m, n in wanted.items()), 120, "payments")

    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        jobs = [pool.submit(keep_paying, "acme", "OPEN", "PLAN", "DISPUTED", "RECALLED"), pool.submit(keep_paying, "bolt", "BORROWED"),
                pool.submit(keep_paying, "agency", "PLACED")]
        try:
            each_pays(sized(2, 20))
            governance.change(ledger, ledger["acme"], [ledger["bolt"], ledger["agency"]], rules=18)
            each_pays(sized(4, 40))
        finally:
            ending.set()
        for job in jobs:
            job.result()
    return sum(counts.values())


def under_rules_17(ledger, books):
    acme = ledger["acme"]
    status = acme.ask("status")
    expect(status["rules"] == 18 and "rules_advice" not in status, f"the status still warns: {status}")
    # Both came before the fee, which was decided under rules 15.
    books.pay("acme", "FEE-ALL", AMOUNT, BEFORE_FEE)
    books.pay("acme", "FEE-PART", 40_000, BEFORE_FEE)
    books.owed["FEE-ALL"] -= AMOUNT // 10
    books.owed["FEE-PART"] -= 40_000 // 10
    books.pay("agency", "RECALLED", 3_000, SET_UP)
    ends(books.enter("bolt", "PAYMENT", "OPEN", TODAY, amount_minor=500), 6)
    ends(books.enter("cards", "PAYMENT", "CARD", TODAY, amount_minor=500), 6)
    acme.run("engage", "cards")
    ledger.agree()
    books.pay("cards", "CARD", 500)
    books.open("bolt", "plain", "NEW")
    acme.run("day", "close", "--until", day(-2))
    books.tie("seven weeks after the change")


def rules_by_plan(build, _):
    with Consortium(build, MEMBERS, rules=15) as ledger:
        ledger.start()
        books = Books(ledger)
        under_rules_15(ledger, books)
        what_is_said(ledger)
        before = books.states()
        same(len(set(before.values())), len(before), f"how many of the states {before} differ")
        payments = change_under_load(ledger, books)
        books.tie("after the change")
        same(books.states(), before, "the debts' states after the change")
        under_rules_17(ledger, books)
        export = os.path.join(ledger.base, "ledger.export")
        ledger["cards"].run("export", export)
        ledger.tool("audit", export, "--genesis", ledger.genesis)
        print(f"{payments} payments during the change, {len(books.owed)} balances")
