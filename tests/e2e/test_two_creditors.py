"""An agency keeps apart two creditors' customers and invoices that have the same numbers, also after a recall."""
from agencies import Agencies, same
from banks import bank, states
from consortium import wait_until
from one_member import ends, written
from paging import sign_in
from serving import Server
from test_everyday import MAPPING, POLICY, TERMS, day

MEMBERS = (("acme", "creditor,admin"), ("bolt", "creditor"), ("agency", "agency"))
DEBTS = {"acme": [("INV-1", "C1", "Ann Alder", 100), ("A-2", "C1", "Ann Alder", 200), ("INV-7", "C2", "Cy Cedar", 90),
                  ("A-4", "C3", "Di Dunn", 50), ("A-5", "C3", "Di Dunn", 60), ("A-6", "C3", "Di Dunn", 70),
                  ("V1", "C9", "Vi Vale", 100)],
         "bolt": [("INV-1", "C1", "Bob Birch", 400), ("B-2", "C1", "Bob Birch", 800), ("INV-7", "C2", "Ed Elm", 77)]}


def load(k, member):
    node = k[member]
    rows = "".join(f"{number},{customer},{name},,{day(-60)},{day(-30)},{amount}00,840\n" for number, customer, name, amount in DEBTS[member])
    node.run("policy", "publish", written(node, "p.yaml", (POLICY.format(1, "") + TERMS).replace("plain", member)))
    node.run("import", written(node, "a.csv", "invoice,customer,name,tax,date,due,amount,currency\n" + rows),
             map=written(node, "a.yaml", MAPPING.replace("plain", member)))


def place(k, member, step, *names):
    for name in names:
        k[member].run("placement", step, name, *["agency"] * (step == "offer"))
    k.level(member, "agency")


def accept(agency):
    agency.run("placement", "accept", "--all")
    wait_until(lambda: all(row["customer"].startswith("C") for row in agency.ask("customer", "list")), 20, "the customer numbers")


def held(agency, customer):
    return sorted(row["number"] for row in agency.ask("customer", "show", customer)["arrangements"])


def customers(agency):
    same([(row["creditor"], row["net_minor"]) for row in agency.ask("customer", "list") if row["customer"] == "C1"],
         [("acme", 30000), ("bolt", 120000)], "the list")
    ends(agency.run("customer", "show", "INV-1", check=False), 2, "acme:C1", "bolt:C1")
    for name, wanted in (("A-2", ("Ann Alder", 30000)), ("bolt:C1", ("Bob Birch", 120000))):
        statement = agency.ask("customer", "statement", name)
        same((statement["name"], statement["lines"][-1]["balance_minor"]), wanted, "a statement")
    with Server(agency) as server:
        sign_in(server, "manager").get("/search?q=C1").has("Ann Alder", "Bob Birch", "300.00", "1,200.00")


def payments(agency):
    same([agency.ask("pay", name, "10", ref="55")["customer"][0]["balance_minor"] for name in ("B-2", "acme:C1")],
         [119000, 29000], "the customers' balances")
    same("still stands" in agency.run("pay", "reverse", "B-2", ref="55", reason="error").stderr, False, "a warning of another's payment")


def holds(agency):
    same([held(agency, name) for name in ("A-2", "B-2")], [["A-2", "INV-1"], []], "the holds")
    agency.run("hold", "release", "acme:C1")
    same(held(agency, "A-2"), [], "the holds after the release")


def recalled(k, agency):
    place(k, "acme", "recall", "C2", "A-5")
    ends(agency.run("pay", "C2", "5", check=False), 2, "bolt:C2")
    ends(agency.run("pay", "reverse", "C2", reason="error", check=False), 2, "several creditors")
    lines = [(0, "CY CEDAR INV-7", 77), (0, "ACH INV-1", 400), (0, "BOB BIRCH INV-1", 25)]
    found = states(bank(agency, lines))
    same([found[text][0] for _, text, _ in lines], ["waiting", "waiting", "posted"], "the receipts")
    agency.run("pay", "bolt:C2", "30")
    same(states(bank(agency, [(0, "MR CEDAR INV-7", 30)]))["MR CEDAR INV-7"][0], "waiting", "a receipt like another's payment")


def placed_again(k, agency):
    place(k, "acme", "offer", "A-5")
    same(agency.ask("customer", "statement", "C3")["lines"][-1]["balance_minor"], 5000, "a statement without the offered debt")
    agency.run("hold", "C3")
    accept(agency)
    same(held(agency, "C3"), ["A-4", "A-5"], "the holds after the second placement")
    place(k, "acme", "offer", "A-6")
    accept(agency)
    agency.run("person", "match")
    same(held(agency, "C3"), ["A-4", "A-5", "A-6"], "the holds after a later placement")


def repeats(acme):
    def outcome(line):
        return acme.ask(*line.split())["entries"][0]["outcome"]

    same([outcome(f"placement recall A-4 --announce --date {day(n)}") for n in (-5, 0)], ["recorded", "unchanged"], "two notices")
    promise = f"promise V1 20 {day(5)}"
    same([outcome(line) for line in (promise, "pay V1 20", promise, promise)], ["recorded"] * 3 + ["unchanged"], "promises")
    acme.run("dispute", "V1")
    acme.run("dispute", "resolve", "V1", "upheld")
    ends(acme.run("void", "V1", check=False), 6, "20.00 USD")


def two_creditors(build, _):
    with Agencies(build, day(-100), MEMBERS, seats=1) as k:
        k.start()
        agency = k["agency"]
        load(k, "acme")
        place(k, "acme", "offer", "C1", "C2", "A-4", "A-5")
        accept(agency)
        agency.run("hold", "C1")
        load(k, "bolt")
        place(k, "bolt", "offer", "C1", "C2")
        accept(agency)
        customers(agency)
        payments(agency)
        holds(agency)
        recalled(k, agency)
        placed_again(k, agency)
        k.level("agency", "acme")
        repeats(k["acme"])
