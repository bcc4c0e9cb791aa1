"""A recalled agency's late payments post in every way, and the owner accepts or undoes them, and a false discharge."""
import os

from agencies import Agencies, after, same
from consortium import MEMBERS, expect, wait_until
from governance import second_opinion
from paging import sign_in
from serving import Server, today
from test_agency_day import debt

AGENCY, OWNER = "agency-a", "creditor"


def owed(ledger, number):
    ledger.level(AGENCY, OWNER)
    return ledger.ask(OWNER, "case", "show", number)["owed_minor"]


def waiting(ledger):
    ledger.level(AGENCY, OWNER)
    return ledger.ask(OWNER, "review")


def late_payments(ledger, server):
    paid, = ledger.ask(AGENCY, "pay", "R-1001", "10.00", "--ref", "CHK-1")["entries"]
    expect(paid["outcome"] == "recorded" and "balance_minor" not in paid, f"the late payment: {paid}")
    same(ledger.ask(AGENCY, "pay", "R-1001", "10.00", "--ref", "CHK-1")["entries"][0]["outcome"], "unchanged", "its repeat")
    ledger.run(AGENCY, "pay", "R-1001", "1.00")
    ledger.run(AGENCY, "pay", "R-1001", "1.00", "--again")
    server.client().post("/v1/payments", case="R-1001", amount_minor=2000, ref="CHK-2")
    page = sign_in(server, "manager").get("/money").follow("Record a payment")
    page = page.submit("Save payment", 422, case="R-1001", amount_minor="30.00", ref="CHK-3").has("has left you")
    page.submit("Save payment", sure="true").has("The payment is recorded")
    ledger.run(AGENCY, "bank", ledger.write("bank.csv", f"Date,Description,Amount\n{today()},DEPOSIT R-1001,75.00\n"), code=None)
    for row in ledger.ask(AGENCY, "bank", "inbox"):
        ledger.run(AGENCY, "bank", "assign", row["entry"], "R-1001")
    same(owed(ledger, "R-1001"), 70000 - 13700, "the balance after six late payments")
    expect(ledger.run(AGENCY, "case", "show", "R-1001", code=None).returncode != 0, "the agency can read the debt")


def answers(ledger, server):
    rows = waiting(ledger)
    same([(row["member"], row["type"], row["number"]) for row in rows], [(AGENCY, "PAYMENT", "R-1001")] * 6, "the list")
    first, second, third, *_ = (str(row["record"]) for row in rows)
    ledger.run(OWNER, "review", "undo", first, "--reason", "ask ann@example.com", "--names-nobody", code=6)
    ledger.run(AGENCY, "review", "undo", first, "--reason", "mine", code=3)
    ledger.run(OWNER, "review", "undo", first, "--reason", "it is for another debt", code=2)
    for _ in range(2):
        ledger.run(OWNER, "review", "undo", first, "--reason", "it is for another debt", "--names-nobody")
    ledger.run(OWNER, "review", "accept", second)
    client, staff = server.client(), sign_in(server, "manager")
    same(client.rows("/v1/reviews"), waiting(ledger), "the API's list")
    client.post("/v1/reviews/undo", record=int(third), reason="duplicate")
    page = staff.get("/").follow("3 entries by other parties wait").has("Payment of $20.00")
    page.submit("Undo", reason="not-received").has("The entry is undone").submit("Accept").has("The entry is accepted")
    ledger.run(OWNER, "review", "accept", "--payments-of", AGENCY)
    same((waiting(ledger), owed(ledger, "R-1001")), ([], 70000 - 10600), "the list and the balance after the answers")
    staff.get(f"/cases/{rows[0]['case']}").has("The owner undid a payment of $10.00", "it is for another debt")


def agency_is_told(ledger, server):
    ledger.level(OWNER, AGENCY)
    same([row["reason"] for row in ledger.ask(AGENCY, "review", "--undone")], ["it is for another debt", "duplicate", "not-received"],
         "what the agency is told")
    sign_in(server, "manager", "second").get("/").follow("undone by the debt").has("not-received")
    for member in (OWNER, AGENCY):
        same(sum(row["collected_minor"] for row in ledger.ask(member, "report", "collected")), 10600, f"money collected, says {member}")
    expect("was reversed; to record the payment again" in ledger.run(AGENCY, "pay", "R-1001", "10.00", "--ref", "CHK-1", code=None).stderr, "an undone payment again")


def false_discharge(ledger):
    ledger.run(AGENCY, "submit", "BANKRUPTCY_DISCHARGED", "--case", "D-1002", "--date", today(), "--set", "in_scope=true")
    same(([row["type"] for row in waiting(ledger)], owed(ledger, "D-1002")), (["BANKRUPTCY_DISCHARGED"], 0), "the discharge")
    ledger.run(OWNER, "person", "undo", "D-1002", "bankrupt", "disproved")
    same((waiting(ledger), owed(ledger, "D-1002")), ([], 70000), "after the discharge is disproved")
    ledger.run(OWNER, "person", "report", "D-1002", "bankrupt")
    ledger.run(OWNER, "submit", "BANKRUPTCY_DISCHARGED", "--case", "D-1002", "--date", today(), "--set", "in_scope=true")
    ledger.run(OWNER, "person", "undo", "D-1002", "bankrupt", "error")
    case = ledger.ask(OWNER, "case", "show", "D-1002")
    expect(case["owed_minor"] == 70000 and not case["holds"], f"after the owner's own mistake: {case}")
    for number in ("D-1002", "R-1001"):
        page = os.path.join(ledger.base, f"{number}.html")
        ledger.run(OWNER, "case", "dossier", number, "--out", page)
        second_opinion(ledger, "dossier", page)
        with open(page, encoding="utf-8") as text:
            expect("The owner undoes an entry" in text.read(), f"the dossier of {number} lacks the undo")


def changed_data(ledger):
    def invoice(number, *details):
        said = ledger.run(OWNER, "invoice", number, "10", "--due", today(), "--customer", "C1", *details).stderr
        return said, {row["name"]: row["value"] for row in ledger.ask(OWNER, "vault", "get", number, "--purpose", "test")}

    def agency_stores(*fields):
        ledger.level(OWNER, AGENCY)
        wait_until(lambda: ledger.run(AGENCY, "vault", "get", case, "--purpose", "test", code=None).returncode == 0, 60, "the data")
        ledger.run(AGENCY, "vault", "put", case, "--add", *(word for field in fields for word in ("--field", field)))
        ledger.level(AGENCY, OWNER)
        wait_until(lambda: ledger.run(OWNER, "vault", "get", case, "--purpose", "test", code=None).returncode == 0, 60, "the change")

    invoice("V-1", "--name", "Alder", "--email", "own@example.com", "--state", "TX")
    case = ledger.ask(OWNER, "case", "show", "V-1")["id"]
    ledger.run(OWNER, "placement", "offer", "V-1", AGENCY)
    ledger.level(OWNER, AGENCY)
    ledger.run(AGENCY, "placement", "accept", "--all")
    agency_stores("employer=Mill")
    same(invoice("V-2")[1].get("email"), "own@example.com", "what the owner gave")
    ledger.run(OWNER, "submit", "ADJUSTMENT", "--case", "V-2", "--date", today(), "--set", "bucket=principal", "--set", "amount_minor=-1000")
    agency_stores("name=Nobody")
    row, = waiting(ledger)
    same((row["type"], row["undoable"]), ("VAULT_PUT", False), "the item")
    expect("changed by agency-a" in ledger.run(OWNER, "case", "timeline", "V-1").stdout, "the timeline hides the change")
    expect("enter the right data" in ledger.run(OWNER, "review", "undo", str(row["record"]), "--reason", "no", code=6).stderr, "no remedy")
    said, got = invoice("V-3")
    same(got.get("name"), "Alder", f"the name before the review: {said}")
    ledger.run(OWNER, "review", "accept", str(row["record"]))
    same(invoice("V-4")[1].get("name"), "Nobody", "after the review")


def reviews(build, _):
    with Agencies(build, today(-1), MEMBERS[:2], seats=2) as ledger:
        ledger.environment["TZ"] = "UTC"
        ledger.begin("US-TX")
        ledger.load([debt(number, name, "TX", after(ledger.today, -40)) for number, name in (("R-1001", "Ann"), ("D-1002", "Bob"))])
        for number in ("R-1001", "D-1002"):
            ledger.run(OWNER, "placement", "offer", number, AGENCY)
        ledger.level(OWNER, AGENCY)
        ledger.run(AGENCY, "placement", "accept", "--all")
        wait_until(lambda: {row.get("number") for row in ledger.ask(AGENCY, "query")} == {"R-1001", "D-1002"}, 60, "the numbers")
        ledger.level(AGENCY, OWNER)
        ledger.run(OWNER, "placement", "recall", "R-1001")
        ledger.level(OWNER, AGENCY)
        with Server(ledger[OWNER]) as ours, Server(ledger[AGENCY]) as theirs:
            late_payments(ledger, theirs)
            answers(ledger, ours)
            agency_is_told(ledger, theirs)
        false_discharge(ledger)
        changed_data(ledger)
