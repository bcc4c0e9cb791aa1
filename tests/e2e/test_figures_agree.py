"""Today, Customers, Reports, Month end, their files and the commands show the same figures, which are worked out here."""
import paging
from receivables import same
from serving import Creditor, Server, today
from test_pages_today import table_of

# Invoice, customer, name, days late, amount.  Cedar's credit lies on its job, and Birch has more than it owes.
LIST = (("A1", "K1", "Alder", 30, "600.00"), ("M1", "K1", "Alder", 3, "-100.00"),
        ("B1", "K2", "Birch", 31, "40.00"), ("M2", "K2", "Birch", 3, "-90.00"),
        ("C1", "K3", "Cedar", 91, "300.00"), ("M3", "K4", "Cedar South", 3, "-120.00"),
        ("D1", "K5", "Dogwood", 61, "200.00"), ("D2", "K5", "Dogwood", 0, "70.00"),
        ("E1", "K6", "Elm", 9, "10.00"), ("E2", "K6", "Elm", 8, "20.00"), ("E3", "K6", "Elm", 1, "35.00"))
FIGURES = {"net_minor": 91500, "net_owed_minor": 96500, "credit_left_minor": 5000, "past_due_minor": 81500,
           "disputed_minor": 8000, "not_due_minor": 7000}
BANDS = [("Not yet due", "$70.00"), ("1 to 30 days", "$615.00"), ("31 to 60 days", "$40.00"), ("61 to 90 days", "$200.00"),
         ("Over 90 days", "$300.00"), ("Credits", "-$310.00"), ("Balance", "$915.00")]


def bands_of(page):
    bars = next(one for one in page.main.all("ul") if "Not yet due" in one.text)
    return [(next(item.all("span")).text, next(item.all("b")).text.replace("−", "-")) for item in bars.all("li")]


def cents(rows, key):
    return sum(int(row[key.removesuffix("_minor")].replace(".", "") or 0) for row in rows)


def fill(acme):
    path = acme.home / "list.csv"
    path.write_text("Invoice,Customer No,Customer,Invoice Date,Due Date,Balance\n" + "".join(
        f"{number},{customer},{name},{today(-late - 30)},{today(-late)},{amount}\n" for number, customer, name, late, amount in LIST))
    acme.node.run("reconcile", str(path), "--yes")
    acme.node.run("day", "close", until=today(-1))
    acme.node.run("customer", "change", "K4", "--parent", "K3")
    acme.node.run("dispute", "D1", "80.00", reason="amount")
    acme.node.run("pay", "K6", "50.00", "--not-in-list", method="check", ref="1001")


def commands(node, api):
    aging, = node.ask("report", "aging")
    same({key: aging[key] for key in FIGURES}, FIGURES, "the aging's figures")
    same(aging["owed_minor"], sum(row["owed_minor"] for row in node.ask("report", "delinquency")), "the open balances")
    same(api.rows("/v1/reports/aging"), [aging], "the API's aging")
    customers = node.ask("customer", "list")
    same({key: sum(row[key] for row in customers) for key in FIGURES}, FIGURES, "the list of customers")
    for row in customers:
        shown, = node.ask("customer", "show", row["customer"])["balances"]
        same({key: shown[key] for key in FIGURES}, {key: row[key] for key in FIGURES}, row["customer"])
    same(sum(row["past_due_minor"] for row in node.ask("report", "call-first")), FIGURES["past_due_minor"], "whom to call")
    same(node.ask("report", "roll-forward", until=today())[-1]["closing_minor"], FIGURES["net_minor"], "the closing balance")
    same([(row["payments"], row["collected_minor"]) for row in node.ask("report", "collected")], [(1, 5000)], "one check")


def by_key(page, link):
    """The link's file, with the keys of the API as its headings."""
    return page.visitor.get(page.find("a", link).get("href").replace("amounts=plain", "amounts=decimal"))


def pages(clerk, viewer):
    clerk.get("/").has("$815.00", "1 payment").lacks("3 payments")
    page = clerk.get("/customers").has("$815.00 overdue, of $965.00 owed; $50.00 of credit leaves a balance of $915.00")
    rows = table_of(by_key(page, "Download CSV"))
    same({key: cents(rows, key) for key in FIGURES}, FIGURES, "the customers' file")
    page = page.follow("Alder").has("the oldest by 30 days", "after $100.00 for open invoices")
    same([page.figure(label) for label in ("Past due", "Credit left")], ["$500.00", "$0.00"], "a customer's page")

    page = clerk.get("/portfolio").has("$815.00 past due")
    same((page.figure("Owed"), bands_of(page)), ("$965.00", BANDS), "Reports")
    page.follow("$615.00").has("A1", "E3", "Alder", "$615.00").lacks("B1", "E1")
    page = clerk.get(f"/money/month-end?until={today()}")
    same(bands_of(page), BANDS, "Month end")
    rows = table_of(by_key(page, "Aging"))
    same([(row["name"], row["net"]) for row in rows if row["customer"] in ("K1", "Total")], [("Alder", "500.00"), ("", "915.00")], "its file")
    page = page.follow("By customer").has("Dogwood", "$915.00")
    page.submit("Show", until=today(-1), by="invoice").has("E1", "Elm", "$1,275.00").lacks("M1")

    viewer.get("/portfolio/aging").has("A1", "$915.00").lacks("Alder", "K1", "CSV")
    viewer.get("/portfolio/aging.csv", 403)
    clerk.get("/portfolio/aging?until=soon", 422)
    clerk.get("/portfolio/aging?band=name", 404)
    clerk.get("/portfolio/aging?until=1999-01-01").has("Nothing is open")


def figures_agree(build, _):
    with Creditor(build, "--policy", "us-commercial", "--first-day", today(-1)) as acme, Server(acme.node) as server:
        fill(acme)
        commands(acme.node, server.client())
        pages(paging.sign_in(server, "clerk"), paging.sign_in(server, "viewer"))
