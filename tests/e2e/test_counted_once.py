"""Money that was entered by hand counts once, wherever and whenever a list shows it; a filtered list is stopped."""
from consortium import expect
from one_member import written
from receivables import ago, case, creditor, invoices, net, reconcile, same


class Books:
    """The accounting system of one customer, who has a source of its own."""

    def __init__(self, node, name, **rows):
        self.node, self.name, self.rows = node, name, rows
        self.lists(30)

    def lists(self, day, *words, code=0, **rows):
        self.rows = {number: amount for number, amount in {**self.rows, **rows}.items() if amount}
        result = reconcile(self.node, invoices(self.rows, self.name), day, "--yes", *words, source=self.name, code=code)
        self.said = result["said"]
        return {row["number"]: row["note"] for row in result["changes"] if row["note"]}

    def enter(self, line, day, code=0):
        done = self.node.run(*line.split(), date=ago(day), check=False)
        expect(done.returncode == code, f"{line} ended with {done.returncode}: {done.stderr}")
        return done.stderr

    def ties(self, less=0):
        found = sum(row["net_minor"] for row in self.node.ask("customer", "list") if row["customer"] == self.name)
        same(found, (sum(self.rows.values()) - less) * 100, f"the net balance of {self.name}")


def memos(node):
    b = Books(node, "Quill", Q1=1000)
    b.enter("credit Quill 75 --ref CM4", 29)
    b.enter("credit Quill 20 --ref CM5", 27)
    for day in (28, 27, 19):
        b.lists(day, CM4=-75, CM5=-20)
        b.ties()
    same(net(node, "CM4"), -7500, "the memo that was entered")
    b.lists(18, CM6=-30, PMT1=-200)
    for line in ("credit Quill 30 --ref CM6", "pay Quill 200"):
        expect("--in-list" in b.enter(line, 17, 6), "no question")
        b.enter(f"{line} --in-list", 17)
        b.ties()
    b.enter("credit Quill 11", 16)
    b.lists(15)
    b.ties(11)
    b.lists(8)
    b.ties()
    expect("still lack" in b.said, b.said)
    b = Books(node, "Stray", S1=1000)
    b.enter("credit Stray 5", 29)
    b.lists(20)
    expect("on no list" in b.said, b.said)


def refunds(node):
    """A list shows an overpayment as a row of its own, and lags behind its refund."""
    b = Books(node, "Rex", R1=300, R2=50, R3=20, R4=900)
    for line in ("pay R1 400", "pay R2 60", "pay R3 25"):
        b.enter(line, 29)
    b.enter("customer refund Rex 115", 27)
    b.lists(26, R1=0, R2=0, R3=0, PMT3=-100, PMT4=-15)
    same([net(node, number) for number in ("R1", "R2", "R3")], [0, 0, 0], "what was paid back")
    b.ties(-115)
    b.lists(25, PMT4=0)
    b.ties(-100)
    same(b.lists(19), {"R1": "refund or reversal on no list"}, "after the lag")
    expect("do not refund it twice" in b.said, b.said)
    b.ties()
    b.lists(18, PMT3=0)
    b.ties()


def elsewhere(node):
    b = Books(node, "Elm", E1=300, E2=1000, E3=2000)
    b.enter("pay E2 900", 29)
    same(b.lists(28, E3=1100), {"E2": "booked on E3"}, "another invoice")
    b.ties()
    same(case(node, "E2")["paid_minor"] + case(node, "E3")["paid_minor"], 90000, "collected")
    b.enter("pay E2 900 --not-in-list", 27)
    same(b.lists(26, E2=100), {}, "a payment in its place")
    b.enter("pay Elm 500 --not-in-list", 25)
    b.enter("credit E3 40 --not-in-list", 23)
    b.enter("pay E3 7 --not-in-list", 22)
    same(set(b.lists(22, PMT2=-500, CM7=-40)), {"E1", "E2", "E3"}, "shares and a credit note")
    b.ties(7)
    same(b.lists(22), {}, "the same list again")
    expect("counts twice" not in b.said, b.said)
    b.lists(21, E1=290)
    expect("counts twice" in b.said, b.said)
    expect("'E1'" in b.enter("pay E2 10", 20, 6), "no question about the other invoice")
    b.enter("pay E2 10 --in-list", 20)
    b.ties(7)


def dates(node):
    b = Books(node, "Fir", F1=1000, F2=1000)
    b.lists(20, F1=900, F2=600)
    b.enter("pay F1 100", 19, 6)
    expect(ago(20) in b.enter("pay F1 100 --in-list", 19), "the date that counts")
    b.enter("pay F2 250", 22, 6)
    expect("later date" in b.enter("pay F2 250 --not-in-list", 22, 6), "new money before the list")
    b.enter("pay F2 250 --not-in-list", 19)
    b.ties(250)
    b.enter("void F1 --keep-payments", 18)
    same(b.lists(17, F1=800, code=8)["F1"], "voided here; the list still has it", "a void")


def filtered(node):
    late = invoices({f"L{i}": 10 for i in range(12)}, "Oak")
    undue = invoices({f"U{i}": 10 for i in range(3)}, "Oak", due=ago(0))
    credits = invoices({f"K{i}": -5 for i in range(3)}, "Oak")
    reconcile(node, late + undue + credits, 9, "--yes", source="oak")
    for rows, word in ((late + credits, "not yet due"), (late + undue, "no credit rows")):
        expect(word in reconcile(node, rows, 8, "--yes", source="oak", code=6)["said"], word)
    applied = late.replace("10.00", "5.00", 3) + undue
    same(reconcile(node, applied, 8, "--dry-run", source="oak")["stops"], [], "credits that were applied")
    addresses = written(node, "customers.csv", "Customer,Street,City,State,ZIP\nOak,1 Elm St,Boston,MA,2108\n")
    result = reconcile(node, late, 8, "--yes", "--allow-closing", source="oak", customers=addresses)
    expect("ZIP codes" in result["said"], result["said"])
    shown = node.run("import", "undo", str(result["run"]), "--dry-run").stdout
    expect("reopens what the list closed" in shown, shown)


def counted_once(build, rng):
    with creditor(build) as node:
        memos(node)
        refunds(node)
        elsewhere(node)
        dates(node)
        filtered(node)
