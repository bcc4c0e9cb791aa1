"""A clerk's everyday commands record what was typed, once, and the balances tie out.

The test keeps its own balance of each invoice, and compares the ledger with it after every step: payments, reversals,
credit, voids, disputes, plans, holds, notes, links, lists that showed a payment first, and a move to a new policy.
"""
import collections
import datetime
import json

from consortium import Consortium, expect, wait_until
from one_member import ends, written

POLICY = """policy: plain
version: {}
title: plain
law: [{{rules: [JU-01], area: IT, from: 1993-01-01, reviewed: test}}]
rules:
  - {{id: erase, citation: test, stages: [cancelled], when: asked, do: permit_erasure}}{}
"""
TERMS = """commissions: [{name: flat, remit: net, brackets: {rest: 2000}}]
agencies: {agency: {weight: 1, commission: flat}}
"""
REMINDER = "\n  - {id: first, citation: test, when: {since: due_on, days: 5}, do: {action_due: reminder}}"
MAPPING = """format: 1
name: invoices
case: {column: invoice}
date: {column: date, format: "%Y-%m-%d"}
ref: {column: invoice}
event: open
money: minor
calendar: none
vault: {name: {column: name}, customer_number: {column: customer}, tax_id: {column: tax}}
events:
  open:
    - entry: AGREEMENT
      body: {debt_class: public, jurisdiction: IT, currency: {column: currency}, policy: plain,
             opened_on: {column: date}, due_on: {column: due}, principal_minor: {column: amount}}
"""
PEOPLE = {"C1": ("Alder Cafe LLC", "12-3450789"), "C2": ("ALDER CAFE", ""), "C3": ("Birch Tools", "98-7650321")}


def day(n):
    return (datetime.date.today() + datetime.timedelta(days=n)).isoformat()


class Clerk:
    def __init__(self, node):
        self.node, self.owed, self.age = node, {}, 60

    def load(self, *invoices):
        lines = ["invoice,customer,name,tax,date,due,amount,currency"]
        for number, customer, amount, *currency in invoices:
            self.age -= 1
            self.owed[number] = amount
            name, tax = PEOPLE.get(customer, (f"Shop {customer}", ""))
            lines.append(f"{number},{customer},{name},{tax},{day(-self.age - 30)},{day(-self.age)},{amount},"
                         f"{currency[0] if currency else 840}")
        self.node.run("import", written(self.node, "a.csv", "\n".join(lines) + "\n"),
                      map=written(self.node, "a.yaml", MAPPING))

    def does(self, line, code=0, *texts, **changes):
        """Runs a command.  `changes` is by how much each invoice must move; no other may."""
        done = self.node.run(*line.split(), "--json", check=False)
        ends(done, code, *texts)
        result = json.loads(done.stdout)
        for number, change in changes.items():
            self.owed[number] = self.owed.get(number, 0) + change
        if changes or code != 0:
            self.ties(line)
        for row in result.get("entries", ()) if isinstance(result, dict) else ():
            number = "loose" if row["number"].startswith("credit-") else row["number"]
            expect(row["balance_minor"] == self.owed[number], f"{line} prints {row}, not {self.owed[number]}")
        return result

    def ties(self, after):
        found = collections.Counter()
        for row in self.node.ask("report", "aging", by="invoice"):
            if row.get("case"):
                found["loose" if row["number"].startswith("credit-") else row["number"]] += row["net_minor"]
        wanted = {number: amount for number, amount in self.owed.items() if amount}
        expect({n: a for n, a in found.items() if a} == wanted, f"after {after}: {dict(found)}, not {wanted}")

    def case(self, number):
        return self.node.ask("case", "show", number)

    def held(self, customer):
        shown = self.node.ask("customer", "show", customer)
        return sorted(row["number"] for row in shown["arrangements"] if row["kind"] == "hold")


def payments(c):
    c.load(("A1", "C1", 100000), ("A2", "C1", 200000), ("A3", "C1", 50000), ("Y1", "C7", 9000, 392), ("C7", "C8", 700))
    for typed in ("500.001", "500.000", "1,5", "5O0", "0", "(5)", "€5", "5EUR", "1e3", "5..0", "."):
        ends(c.node.run("pay", "A1", typed, check=False), 2)
    c.does("pay Y1 $5", 2, "JPY")
    c.does("pay Y1 1,000", Y1=-1000)
    c.does("pay C7 1", 2, "--customer")
    c.does("pay C7 1 --invoice", C7=-100)
    c.does("pay C7 1 --customer", Y1=-1)
    c.does("pay nobody 1", 3)
    c.does(f"pay A1 1 --date {day(3)}", 2, "future")
    c.does("pay A1 $100", A1=-10000)
    c.does("pay A1 100.00", 6, "--again")
    c.does("pay A1 100.00 --again", A1=-10000)
    c.does("pay reverse A1 --reason error", 2, "several")
    c.does("dispute A2 300 --reason goods")
    c.does("pay C1 1,500 --ref CHK-1", A1=-80000, A3=-70000)
    c.does("pay C1 1,500 --ref CHK-1", 0, "unchanged", A1=0)
    c.does("pay C1 1,400 --ref CHK-1", 6, "1,500.00 USD")
    c.does("pay C1 1,500", 6, "--again")
    c.does("pay reverse C1 --reason bounced", 2, "CHK-1 (1,500.00 USD on")
    c.does("pay reverse A3 --ref CHK-1 --reason error", A1=80000, A3=70000)
    c.does("pay reverse C1 --reason bounced", 2, ", reversed")
    c.does("pay reverse C1 --ref CHK-1 --reason bounced", 0, "unchanged", A1=0)
    c.does("dispute resolve A2 upheld", A2=-30000)
    c.does("dispute resolve A2 rejected", 3)


def credit(c):
    c.does("credit A1 50 --ref CN-1", A1=-5000)
    c.does("credit A1 50 --ref CN-1", A1=0)
    c.does("credit C1 51 --reason error", 2, "on one invoice")
    c.does("credit A1 5000 --reason error", 2, "at most its principal")
    c.does("credit C1 900 --ref CM1", CM1=-90000)
    c.does("credit C1 900 --ref CM1", CM1=0)
    c.does("customer apply C1 A3 --amount 10 --ref AP-1", CM1=1000, A3=-1000)
    c.does("customer apply C1 A3 --amount 10 --ref AP-1", A3=0)
    c.does("customer apply C1 Y1", 2, "not an open invoice")
    c.does("customer refund C1 891", 6, "890.00 USD")
    c.does("customer refund C1 40", CM1=4000)
    c.does("customer refund C1 40", 6, "--again")
    c.does("customer apply C1", CM1=85000, A1=-75000, A2=-10000)
    c.load(("V1", "C4", 40000))
    c.does("pay V1 150", V1=-15000)
    c.does("void V1", V1=-40000)
    c.does("void V1", 0, "unchanged", V1=0)
    c.does(f"due V1 {day(9)}", 6, "denied")
    c.does("pay C4 20", loose=-2000)
    c.does("customer refund C4", V1=15000, loose=2000)
    c.load(("V2", "C4", 10000))
    c.does("credit C4 30 --ref CM2", CM2=-3000)
    c.does("customer apply C4", CM2=3000, V2=-3000)
    c.does("void V2", V2=-10000)  # the credit that was applied comes back
    c.load(("V3", "C0", 10000))
    c.does("pay V3 40", V3=-4000)
    c.does("credit V3 100", V3=-10000)
    c.does("customer refund V3", V3=4000)
    c.does("void V3", V3=0)  # what was refunded does not


def terms(c, rng):
    amounts = [rng.randint(10000, 90000) * 3 + 1 for _ in range(2)] + [2]
    c.load(*((f"P{i}", "C5", amount) for i, amount in enumerate(amounts)))
    c.does(f"due A3 {day(20)}")
    expect(day(20) in json.dumps(c.case("A3")), "the due date did not move")
    c.does(f"promise A3 9999 {day(5)}", 6, "owes only")
    expect(len(c.does(f"promise C1 1,700 {day(5)}")["entries"]) == 2, "the promise covers two invoices")
    line = f"plan C5 --installments 3 --first {day(1)}"
    parts = [row["amount_minor"] for row in c.does(line + " --ref PL-1")["installments"]]
    expect(len(parts) == 3 and sum(parts) == sum(amounts), f"{parts} do not add up to {amounts}")
    c.does(line, 6, "already has a plan")
    for part in parts:
        shares = {f"P{i}": -min(-(-amount // 3), c.owed[f"P{i}"]) for i, amount in enumerate(amounts)}
        c.does(f"pay C5 {part // 100}.{part % 100:02} --again", **shares)
        if part == parts[0]:
            c.does(line + " --ref PL-1", 0, "unchanged")
    expect(not any(c.owed[f"P{i}"] for i in range(3)), "the installments pay the invoices")


def customers(c):
    c.load(("B1", "C2", 1000), ("D1", "C3", 2000))
    c.does("hold C2")
    c.load(("B2", "C2", 3000))
    expect(c.held("C2") == ["B1", "B2"], "a later invoice gets the customer's hold")
    c.does("hold release B2", 6, "release the customer")
    c.does("hold release C2")
    c.load(("B3", "C2", 4000))
    expect(c.held("C2") == [], "the hold is released")

    similar = c.does("customer similar")
    expect([(row["customer"], row["other"]) for row in similar] == [("C1", "C2")], f"suggested: {similar}")
    c.does("customer link C1 C3", 6, "tax numbers")
    c.does("customer link C1 C2")
    c.load(("B4", "C2", 5000))
    both = c.does("pay B4 1", B4=-100)["customer"][0]
    total = sum(amount for number, amount in c.owed.items() if number[0] in "AB")
    expect((both["customer"], both["balance_minor"]) == ("C1", total), f"linked: {both}, not {total}")
    c.does("customer unlink C2")
    alone = c.does("pay B4 2", B4=-200)["customer"][0]
    expect((alone["customer"], alone["balance_minor"]) == ("C2", 12700), f"unlinked: {alone}")

    notes = [f'{n} "Zoë" says: ' + "x" * 1400 for n in range(4)]
    for text in notes + notes[:1]:
        c.node.run("note", "C2", text)
    expect([row["text"] for row in c.node.ask("note", "list", "C2")] == notes, "notes come back, each once")
    expect("ALDER" in c.node.run("customer", "show", "C2").stdout, "a note keeps the other personal data")
    expect("says" not in c.node.run("case", "history", "B4", json=True).stdout, "a note is on the ledger")
    c.node.run("note", "V3", "private")
    case = c.node.ask("note", "list", "V3")[0]["case"]
    c.node.run("erasure", "request", case, ground="not_needed")
    wait_until(lambda: "private" not in c.node.run("note", "list", case, check=False).stdout, 30, "the note's erasure")


def lists(c):
    c.load(("L1", "C6", 100000), ("L2", "C6", 60000), ("L3", "C6", 30000), ("L4", "C9", 9000))
    for number, left in (("L1", 70000), ("L2", 0), ("L4", 8000)):
        c.node.run("submit", "LISTED", "--set", f"open_minor={left}", case=number, date=day(-2), ref="list")
        c.owed[number] = left
    c.does("pay L1 300", 6, "--in-list")
    c.does("pay C6 600", 6, "--in-list")
    c.does("pay L1 400 --in-list", 6, "300.00 USD")
    c.does("pay L3 10 --in-list", 6)
    c.does("pay L1 50 --not-in-list", L1=-5000)
    c.does("pay C6 600 --in-list", L2=0)
    c.does("pay L1 300 --in-list", L1=0)
    c.does("credit L4 10", 6, "--in-list")
    c.does("credit L4 10 --in-list", L4=0)
    c.does("pay C6 5", L1=-500)


def move(c):
    expect(c.does("policy move --yes")["versions"] == [], "nothing has to move yet")
    c.node.run("submit", "PLACEMENT_OFFER", "--set", "agency=agency", case="L3", date=day(0))
    c.node.run("policy", "publish", written(c.node, "plain.yaml", POLICY.format(2, REMINDER)))
    count = sum(amount > 0 for amount in c.owed.values())
    for line, code, moved in (("policy move", 6, 0), ("policy move --dry-run", 0, 0), ("policy move --yes", 8, count - 1)):
        result = c.does(line, code)
        row, = result["versions"]
        expect((row["cases"], row["moved"]) == (count, moved) and "adds first" in row["changes"], f"{line}: {row}")
    denial, = result["denials"]
    expect((denial["cases"], denial["example"]) == (1, "L3") and "commission" in denial["reason"], f"denied: {denial}")
    expect(c.does("policy move --yes", 6)["versions"][0]["cases"] == 1, "only the denied case is left")


def unearned(c):
    c.node.run("policy", "publish", written(c.node, "plain.yaml", POLICY.format(3, "")))
    c.load(("U1", "C9", 5000))
    c.does("placement offer U1 agency", 0, "gives agency no commission")
    c.does("dispute creditor U1", 0, "has not begun")


def accrued(c):
    """At 36.5% a year, 1,000.00 earns 1.00 a day.  The printed balance has it through the last closed day."""
    c.load(("R1", "C80", 100000))
    c.node.run("submit", "AGREEMENT_AMEND", "--set", "rate_bp=3650", "--set", "daycount=ACT/365F", "--set", f"from_on={day(-20)}",
               case=c.case("R1")["case"], date=day(-20))
    printed = c.node.ask("pay", "R1", "510.00", date=day(-10))
    shown = c.case("R1")["owed_minor"]
    expect(printed["entries"][0]["balance_minor"] == printed["customer"][0]["balance_minor"] == shown == 50500, f"{printed}, not {shown}")
    ends(c.node.run("dispute", "R1", "1015.01", check=False), 2, "more than the invoice")
    c.node.run("dispute", "R1", "1015.00")
    ends(c.node.run("dispute", "resolve", "R1", "rejected", date=day(-1), check=False), 2, "before the day it began")
    c.node.run("dispute", "R1", "--reason", "goods")
    history = " ".join(c.node.run("case", "history", "R1").stdout.split())
    expect("disputed 1,015.00 " in history and "disputed in full" in history, history)


def repeats(c):
    """A repeat does not go to the debts that fit by now."""
    c.load(("E1", "C81", 1000), *((f"F{n}", "C82", 10000) for n in (1, 2, 3)))
    c.does("pay C81 10 --ref CHK-2", E1=-1000)
    c.load(("E2", "C81", 2000, 978))
    c.does("pay C81 10 --ref CHK-2", 2, "several currencies")
    for number in ("F2", "F3"):
        c.node.run("submit", "LISTED", "--set", "open_minor=7000", case=number, date=day(-2), ref="list")
        c.owed[number] = 7000
    c.does("pay F1 30 --in-list --ref CHK-3")
    c.does("pay F1 30 --in-list --ref CHK-3", 6, "on 'F2'")
    for before, line, change in ((f"due F1 {day(-50)}", f"promise C82 10 {day(5)}", f"due F2 {day(-51)}"),
                                 ("hold F1", "hold release C82", "hold F2"),
                                 ("dispute F1", "dispute resolve C82 rejected", "dispute F2")):
        for step in (before, f"{line} --ref R-1", change):
            c.does(step)
        c.does(f"{line} --ref R-1", 6, "already used on 'F1'")


def placed(c, agency):
    """A paid debt leaves the agency, which must still know its payment."""
    c.load(("G1", "C83", 10000), ("G2", "C83", 10000))
    c.does("placement offer C83 agency")
    for number in ("G1", "G2"):
        case = c.case(number)["case"]
        wait_until(lambda case=case: agency.run("placement", "accept", case, check=False).returncode == 0, 30, "the offer")
        wait_until(lambda number=number: agency.run("case", "show", number, check=False).returncode == 0, 30, "the number")
    for name, outcome in (("C83", "recorded"), ("C83", "unchanged"), ("G1", "unchanged")):
        row, = agency.ask("pay", name, "100", ref="CHK-4")["entries"]
        expect((row["number"], row["outcome"]) == ("G1", outcome), f"the payment of {name}: {row}")
    ends(agency.run("pay", "C83", "100", check=False), 6, "--again")
    ends(agency.run("hold", "G1", check=False), 3, "holds no debt")
    row, = agency.ask("pay", "C83", "5")["entries"]
    expect((row["number"], row["balance_minor"]) == ("G2", 9500), f"the next payment: {row}")
    ends(agency.run("pay", "G1", "7", check=False), 0, "G1 has left you", "already recorded")


def everyday(build, rng):
    with Consortium(build, members=(("creditor", "creditor,bureau,admin"), ("agency", "agency"))) as consortium:
        consortium.start()
        c = Clerk(consortium["creditor"])
        c.node.run("policy", "publish", written(c.node, "plain.yaml", POLICY.format(1, "") + TERMS))
        payments(c)
        credit(c)
        c.node.run("day", "close", until=day(-1))
        terms(c, rng)
        customers(c)
        lists(c)
        move(c)
        unearned(c)
        repeats(c)
        accrued(c)
        placed(c, consortium["agency"])
