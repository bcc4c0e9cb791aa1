"""The pages Compliance and Node agree with the commands, and the log of reads names people and programs."""
import contextlib
import csv
import io
import re
import sqlite3

from agencies import Agencies, after, same
from consortium import MEMBERS, wait_until
from paging import sign_in
from serving import Server, today
from test_agency_day import debt
from test_history import AS_0_2_0

AGENCY = "agency-a"
SCRIPT = "<script>"


def table(visitor, path):
    return list(csv.DictReader(io.StringIO(visitor.get(path).raw.decode("utf-8-sig"))))


def ledger_of(build, seats=3):
    ledger = Agencies(build, today(-20), MEMBERS[:2], seats)
    ledger.environment["TZ"] = "UTC"
    return ledger


def place(ledger):
    ledger.begin("US-TX")
    ledger.load([debt(number, name, "TX", after(ledger.today, -200)) for number, name in (("A1", SCRIPT), ("B1", "Bob"), ("C1", "Cyd"))])
    for number in ("A1", "B1", "C1"):
        ledger.enter("creditor", "placement", "offer", number, AGENCY)
    ledger.level("creditor", AGENCY)
    ledger.enter(AGENCY, "placement", "accept", "--all")
    wait_until(lambda: ledger.run(AGENCY, "vault", "get", "C1", "--purpose", "test", code=None).returncode == 0, 60, "the consumers' data")


def break_rules(ledger):
    """A call at night, and then no validation notice."""
    ledger.run(AGENCY, "submit", "CONTACT_ATTEMPT", "--case", "A1", "--at", f"{ledger.today}T03:00-06:00",
               *(word for field in ("channel=call", "outcome=conversation", "marks=disclosed") for word in ("--set", field)), code=8)
    ledger.enter(AGENCY, "dispute", "B1", "--regime", "fcra_direct", "--ref", "b-1")
    ledger.enter(AGENCY, "complaint", "B1", "--from", "cfpb")
    ledger.enter(AGENCY, "complaint", "C1", "--from", "state", "--answer-by", today(20))
    ledger.level(AGENCY, "creditor")
    ledger.morning(today(-1))


def duties(ledger, viewer):
    counted = {row["rule"]: row["violations"] for row in ledger.ask(AGENCY, "report", "violations")}
    rows = table(viewer, "/compliance/violations?format=csv")
    same({rule: sum(row["rule"] == rule for row in rows) for rule in counted}, counted, "violations by rule")
    page = viewer.get("/compliance").has("12 CFR 1006.6(b)(1)", "12 CFR 1006.34", f"{len(rows)} in 12 months", "1 late").lacks("Who read")
    same([page.figure(name) for name in ("Overdue", "Due within 7 days", "Open complaints")], ["1", "0", "2"], "the counts")
    same([row[0] for row in page.rows("Open complaints")], ["B1", "C1"], "complaints, nearest first")
    work = ledger.ask(AGENCY, "work", "--kind", "dispute_answer", "--kind", "complaint")
    listed = table(viewer, "/compliance/deadlines?format=csv") + table(viewer, "/compliance/complaints?format=csv")
    same(sorted((row["number"], row["deadline_on"]) for row in listed if row.get("kind") != "notice"),
         sorted((row["number"], row["deadline_on"]) for row in work), "deadlines")
    last = rows[0]
    for query, wanted in ((f"rule={last['rule']}", [row for row in rows if row["rule"] == last["rule"]]),
                          (f"until={after(last['date'], -1)}", [row for row in rows if row["date"] < last["date"]]),
                          (f"since={last['date']}", [row for row in rows if row["date"] >= last["date"]])):
        same(table(viewer, f"/compliance/violations?format=csv&{query}"), wanted, query)
    same(len(list(viewer.get(f"/compliance/violations?from={last['leaf']}").main.all("tr"))), len(rows), "the heading and the older rows")
    viewer.get("/compliance/violations?since=yesterday", 422).has("year, month and day")
    viewer.get("/compliance/deadlines").has("Answer the dispute")
    viewer.get("/compliance/complaints").has("CFPB", "days late")


def breaches_and_misfits(ledger, viewer):
    """The contract gives both the rule engine.entry."""
    def about(query=""):
        return [row["about"] for row in table(viewer, f"/compliance/violations?format=csv{query}") if row["rule"] == "engine.entry"]

    def this_month():
        found = re.search(r"(\d+) violations? this month", viewer.get("/").text)
        return int(found[1]) if found else 0

    before = this_month()
    for words in (("FURNISHED", "--set", "account_status=93"), ("PAYMENT_REVERSAL", "--set", "payment=none")):
        ledger.run(AGENCY, "submit", *words, "--case", "C1", "--date", today(), code=8)
    same((about(), about("&rule=engine.entry")), (["furnished"], ["payment_reversal"]), "breaches, and misfits")
    viewer.get("/compliance").has("In the last 12 months: 1.").follow("before it was eligible").has("C1").lacks("did not fit", "A1")
    new = [row for row in table(viewer, "/compliance/violations?format=csv") if row["about"] == "furnished"]
    viewer.get("/").has("1 record did not fit")
    same(this_month(), before + len(new), "this month's count")


def verification(ledger):
    """Only a verification that arrives answers a written dispute."""
    def counts():
        return [(row["open"], row["answered"], row["rejected"]) for row in ledger.ask(AGENCY, "report", "disputes") if row["regime"] == "fdcpa"]

    ledger.enter(AGENCY, "dispute", "A1", "--written", "--ref", "a-1")
    ledger.submit(AGENCY, "DISPUTE_RESOLVED", "A1", dispute="a-1", outcome="rejected")
    same(counts(), [(1, 0, 0)], "disputes after a rejection without effect")
    ledger.enter(AGENCY, "dispute", "verify", "A1", "--ref", "v-1")
    same(counts(), [(0, 1, 1)], "disputes after the verification")
    ledger.submit(AGENCY, "DELIVERY_RESULT", "A1", item="v-1", delivered="false")
    same(counts(), [(1, 0, 0)], "disputes after it came back")
    ledger.enter(AGENCY, "dispute", "verify", "A1")
    same(counts(), [(0, 1, 1)], "disputes after the second verification")


def upgraded(ledger):
    """A database of format 22 gets the rows of a new one."""
    ledger.submit(AGENCY, "DISPUTE_FRIVOLOUS", "B1", dispute="b-1")
    path, found = f"{ledger[AGENCY].dir}/old.db", []
    for _ in range(2):
        ledger.run(AGENCY, "book", "--book", path)
        with contextlib.closing(sqlite3.connect(path)) as book:
            found.append([book.execute(f"SELECT * FROM {name} ORDER BY leaf").fetchall() for name in ("violation", "dispute", "leaf")])
            same(book.execute("SELECT outcome FROM dispute").fetchall(), [("rejected",)] * 2, "a frivolous and a verified dispute")
            book.executescript("UPDATE leaf SET void = 0; UPDATE dispute SET answered_on = NULL, outcome = NULL; " + AS_0_2_0)
    same(found[1], found[0], "after the upgrade")


def an_answer(ledger, viewer, officer):
    form = officer.get("/compliance/complaints").form("Mark as answered: B1")
    form.send(403, visitor=viewer)
    form.send().has("recorded as answered")
    same([row["number"] for row in ledger.ask(AGENCY, "work", "--kind", "complaint")], ["C1"], "complaints after an answer")


def reads(ledger, server, officer):
    collector = sign_in(server, "collector", SCRIPT)
    collector.get("/work")
    dialer = server.client("dialer")
    for _ in range(51):
        dialer.get("/v1/cases/B1/person?purpose=call")
    page = officer.get("/compliance").follow("Who read whose data")
    rows = table(officer, "/compliance/reads?format=csv")
    same({row["number"] for row in rows if (row["reader"], row["what"]) == (SCRIPT, "/work")}, {"A1", "B1", "C1"}, "the work list's cases")
    pages = [[row.text.split()[0] for row in one.main.all("tr")][1:] for one in (page, page.follow("Next page").lacks("Next page"))]
    same((pages[0], pages[1][:2]), (["dialer"] * 50, ["dialer", SCRIPT]), "two pages of reads")
    person = page.find("option", SCRIPT).get("value")
    for choice, wanted in (({"case": "A1"}, {"number": "A1"}), ({"reader": person}, {"reader": SCRIPT}),
                           ({"reader": "token:dialer"}, {"through": "api"}), ({"since": today(-2)}, {}),
                           ({"case": "B1", "reader": person}, {"number": "B1", "reader": SCRIPT}), ({"until": today(-2)}, {"time": ""})):
        found = table(officer, page.submit("Show", **choice).path + "&format=csv")
        same(sorted(map(str, found)), sorted(str(row) for row in rows if wanted.items() <= row.items()), f"reads with {choice}")
    page.submit("Show", 422, case="NO-SUCH").has("No single account")
    same([row["reader"] for row in ledger.ask(AGENCY, "staff", "log", "--case", "B1")],
         [row["reader"] for row in rows if row["number"] == "B1"], "the command's log")


def a_cards_number(ledger, viewer):
    """An account number may be that of a card, and these lists get printed."""
    number = "4111111111111111"
    ledger.load([debt(number, "Dee", "TX", after(ledger.today, -200))])
    ledger.enter("creditor", "placement", "offer", number, AGENCY)
    ledger.level("creditor", AGENCY)
    ledger.enter(AGENCY, "placement", "accept", "--all")
    wait_until(lambda: ledger.run(AGENCY, "vault", "get", number, "--purpose", "test", code=None).returncode == 0, 60, "the consumer's data")
    ledger.enter(AGENCY, "complaint", number, "--from", "cfpb")
    wait_until(lambda: "1111" in viewer.get("/compliance/complaints").text, 60, "the complaint")
    viewer.get("/compliance/complaints").lacks(number)


def node(ledger, viewer):
    before = ledger[AGENCY].height()
    page = viewer.get("/node").has("2 of 2 must agree", "waits until it is back", "Never")
    same(before <= int(page.figure("Height")) <= ledger[AGENCY].height(), True, "the height is the node's")
    ledger["creditor"].stop()
    wait_until(lambda: "Too few members are up" in viewer.get("/node").text, 60, "the page to miss a member")
    viewer.get("/node").has("Down")


def compliance_pages(build, _):
    with ledger_of(build) as ledger:
        place(ledger)
        with Server(ledger[AGENCY]) as server:
            viewer = sign_in(server, "viewer")
            viewer.get("/compliance").has("No violation is on record", "No complaint")
            break_rules(ledger)
            duties(ledger, viewer)
            officer = sign_in(server, "compliance")
            an_answer(ledger, viewer, officer)
            reads(ledger, server, officer)
            ledger.morning(today())
            breaches_and_misfits(ledger, viewer)
            verification(ledger)
            a_cards_number(ledger, viewer)
            upgraded(ledger)
            node(ledger, viewer)
