"""Today and its pages: figures, the queue of calls, replies, approvals, letters and the switch, for each role."""
import concurrent.futures
import contextlib
import csv
import io
import re

import paging
import serving
from consortium import expect
from receivables import same
from routine import ZONE
from sending import invoice, sender

SCRIPT = "<script>alert(1)</script>"
LETTERS = "letters: {folder: letters}"
# Numbers of invoices; each is also that of its customer, except SECOND.
WRITES, AFRAID, PAYS, DROPPED, LETTER, OUTDATED, NOWHERE, LATER = range(1, 9)
FIRST, SECOND, OTHER, THIRD, HAWAII, NO_PHONE = range(11, 17)
DISPUTES, COMPLAINS, OFFERS, LOWBALLS, PLANS = range(21, 26)
NOT_DUE = {"Due Date": "2070-07-30"}
HONOLULU = {"City": "Honolulu", "State": "HI", "ZIP": "96813", "Phone": "808-555-0100"}


def invoices():
    return [invoice(WRITES, WRITES, Customer=SCRIPT), *(invoice(n, n) for n in (AFRAID, PAYS, DROPPED)),
            *(invoice(n, n, Email="") for n in (LETTER, OUTDATED)), invoice(NOWHERE, NOWHERE, Email="", Street=""),
            invoice(LATER, LATER, **HONOLULU),
            invoice(FIRST, FIRST, "900.00", **NOT_DUE), invoice(SECOND, FIRST, "800.00", **NOT_DUE),
            invoice(OTHER, OTHER, "700.00", **NOT_DUE), invoice(THIRD, THIRD, "600.00", **NOT_DUE),
            invoice(HAWAII, HAWAII, "950.00", **NOT_DUE, Phone=HONOLULU["Phone"]),
            invoice(NO_PHONE, NO_PHONE, "990.00", Phone="", **NOT_DUE),
            *(invoice(n, n, "2000.00", **NOT_DUE) for n in (DISPUTES, COMPLAINS, OFFERS, LOWBALLS, PLANS))]


def offer(m, number, cents):
    m.tally("submit", "SETTLEMENT_COUNTER", "--case", f"INV-{number}", "--date", m.now.date(), "--set", f"amount_minor={cents}",
            "--set", "pay_by_on=2070-07-01", "--set", "expires_on=2070-07-01")


def fill(m):
    """Two weeks later it is 10:05 am, and 5:05 am in Hawaii.  Six promises are broken, and the day's messages have gone out."""
    m.set(LETTERS, "max_age: {list: 0}")
    m.load(invoices())
    for number in range(FIRST, NO_PHONE + 1):
        m.tally("promise", f"INV-{number}", "50.00", "2070-06-03")
    m.morning(14)
    m.server.fault = lambda stage, to: "drop" if stage == "stored" and to == f"ap{DROPPED}@example.com" else None
    mails = {mail.recipients[0]: mail for mail in m.send(code=8)}
    m.reply(mails[f"ap{WRITES}@example.com"], f"Which invoice is this? {SCRIPT}")
    m.send("--unattended", code=None)
    m.reply(mails[f"ap{AFRAID}@example.com"], "I cannot go on. I am going to kill myself.")
    m.send("--unattended", code=None)
    m.tally("pay", f"INV-{PAYS}", "40.25")
    m.tally("pay", f"INV-{COMPLAINS}", "1000.00")
    m.tally("plan", f"INV-{PLANS}", "--installments", "4", "--first", "2070-07-01")
    m.tally("dispute", f"INV-{DISPUTES}", "--reason", "goods")
    m.tally("complaint", f"INV-{COMPLAINS}", "--answer-by", "2070-06-18")
    offer(m, OFFERS, 180000)
    offer(m, LOWBALLS, 10000)


@contextlib.contextmanager
def served(m):
    server = serving.Server(m.node)
    server.environment = m.environment | {"TZ": ZONE}
    with server:
        yield server


def number_of(m, path):
    return int(m.ask("case", "show", path.removeprefix("/cases/").removesuffix("?from=next"))["number"][4:])


def take(m, visitor, once=None):
    """The invoice that is served, or the page that says why none is."""
    visitor.get = lambda path, _status: path  # the case's page is another test's
    try:
        found = visitor.post("/next", **({"once": once} if once else {}))
    finally:
        del visitor.get
    expect(not isinstance(found, str) or found.endswith("?from=next"), f"the next account is at {found}")
    return number_of(m, found) if isinstance(found, str) else found


def table_of(page):
    return list(csv.DictReader(io.StringIO(page.raw.decode("utf-8-sig"))))


def overview(m, clerk, viewer):
    today = clerk.get("/")
    sent = [row for row in m.ask("send", "log") if row["state"] not in ("unsent", "unclear", "printed")]
    same([today.figure(label) for label in ("Collected this week", "Going out today")], ["$1,040.25", f"{len(sent)} sent"], "the day's figures")
    portfolio = clerk.get("/portfolio").has("$14,699.75")
    same(portfolio.figure("Owed"), "$14,700", "the rounded headline")
    clerk.get(f"/search?q=INV-{DISPUTES}").has("Next: answer the dispute").lacks("Due since", "charge off", "happens by itself")
    today.has("2 payments", "1 message may or may not have left", "2 letters to print and mail", "more planned for 1 debt")
    needs = [re.search(r"INV-\d+", row.text) for row in today.find("h2", "Needs a person").parent.parent.all("li")]
    same([found[0] for found in needs if found][:3], [f"INV-{n}" for n in (AFRAID, COMPLAINS, WRITES)], "the most urgent")
    today.has("Safety concern").lacks("kill myself")
    today.follow(f"Read Zebulon Works {AFRAID}").has("kill myself", "988")
    today.has(f"{SCRIPT} Reply")
    clerk.get("/sending").follow("No mailing address on file").has(f"INV-{NOWHERE}", "1 debt")

    listed = [row for row in m.ask("work") if row["kind"] != "reply"]
    work = clerk.get("/work")
    same(sorted(row[0].split()[-1] for row in work.rows("Due")), sorted(row["number"] for row in listed), "the work list")
    same(len(work.follow("Broken promises").rows("Due")), 6, "broken promises")
    clerk.get("/work?page=9").has("Nothing is left")
    clerk.get("/work?kind=nonsense", 404)
    for path in ("/", "/work", "/replies", "/approvals", "/sending"):
        viewer.get(path).has("INV-").lacks("Zebulon", "script", "Which invoice", "Safety", "Next account", "Pause sending")


def roles(m, server, viewer, collector):
    reply, message = m.ask("send", "replies")[0]["id"], m.ask("send", "log")[0]["id"]
    case = m.ask("work", "approvals")[0]["case"]
    for path in (f"/replies/{reply}", f"/sending/messages/{message}", "/lists", "/next", "/sending/letters/any/pdf"):
        viewer.get(path, 403)
    for path in ("/next", "/next/release", "/lists/export", "/lists/results", f"/replies/{reply}/done", f"/replies/{reply}/stop",
                 "/sending/pause", f"/sending/messages/{message}", "/sending/letters/any", "/sending/letters/any/check"):
        viewer.post(path, 403)
    for path in ("/sending/resume", f"/approvals/{case}", "/approvals"):
        collector.post(path, 403)
    collector.get("/").submit("Pause sending").has("Sending is paused", "A manager").lacks("Resume sending")
    collector.get("/sending").has("Paused: nothing goes out").lacks("messages go to your customers")
    expect(any(row["topic"] == "stopped" for row in m.ask("send", "status", code=None)), "sending goes on")
    paging.sign_in(server, "compliance").get("/sending").submit("Resume sending").has("Live").lacks("Sending is paused")
    collector.get("/").submit("Stop everything").has("Everything automatic is stopped").lacks("Start again")
    same({row["cause"] for row in m.ask("automation")}, {"all_stopped"}, "the holds")
    collector.get("/automation").has("Staff have stopped everything automatic", "It holds everything automatic for")
    paging.sign_in(server, "compliance").get("/").submit("Start again").lacks("is stopped")


def own_queues(m, ann, bob):
    """A person in charge, or a callback, keeps colleagues away from a customer."""
    login = re.search(r"\b(?:clerk|collector|manager|admin)\.[0-9a-f]{4}\b", ann.get("/account").text)[0]
    m.tally("customer", "assign", f"K{THIRD}", f"K{FIRST}", "--staff", login)
    same(sorted(row["number"] for row in m.ask("work", "queue", login)), sorted(f"INV-{n}" for n in (FIRST, SECOND, THIRD)), "a queue")
    same(take(m, bob), OTHER, "the only account without a person in charge")
    bob.post("/next/release")
    m.tally("customer", "assign", f"K{FIRST}", "--staff", "")
    ann.get("/queue").has(f"INV-{THIRD}").lacks(f"INV-{FIRST}")
    same(take(m, ann), THIRD, "the collector's own customer")
    ann.post("/next/release")
    m.tally("customer", "assign", f"K{THIRD}", "--staff", "")
    m.tally("callback", f"INV-{SECOND}", "18:00", "--staff", login)
    same(take(m, bob), OTHER, "the account after one that waits for a callback")
    bob.post("/next/release")
    m.tally("callback", "cancel", f"INV-{SECOND}")


def queue(m, ann, bob, eve):
    with concurrent.futures.ThreadPoolExecutor() as pool:
        served_now = list(pool.map(lambda visitor: take(m, visitor), (ann, bob, eve)))
    same(sorted(FIRST if number == SECOND else number for number in served_now), [FIRST, OTHER, THIRD], "accounts served at once")
    same(m.ask("work", "--for", "calls")["calls"][0]["number"], f"INV-{HAWAII}", "the only call for a dialer")
    for visitor in (ann, bob, eve):
        visitor.get("/").submit("Put it back").lacks("You have an account open")

    own_queues(m, ann, bob)
    same([take(m, ann, "a1"), take(m, ann, "a1"), take(m, bob)], [FIRST, FIRST, OTHER], "accounts after a double click")
    same(take(m, ann), THIRD, "the account after a skip")
    take(m, bob)
    calls = table_of(eve.get("/lists").submit("Download CSV", list="calls"))
    same([row["number"] for row in calls], [f"INV-{OTHER}"], "calls that no collector has")
    eve.get("/lists").has("No phone number on file").submit("Download CSV", list="calls").has("no calls to download", "A collector is working")
    take(m, eve).has("Nobody can be called", "1 call: outside", "Today, 1:00 pm", "3 calls: with a colleague", "1 call: on a dialer",
                     "No phone number on file")
    # A call about one debt is not followed by one about the customer's other debt.
    m.tally("submit", "CONTACT_ATTEMPT", "--case", f"INV-{FIRST}", "--at", m.now.isoformat(timespec="minutes"), "--set", "channel=call",
            "--set", "outcome=conversation", "--set", "person=debtor")
    bob.post("/next/release")
    take(m, eve).has("2 calls: on a dialer’s list, or called today")
    m.tally("pay", f"INV-{FIRST}", "900.00")
    found = take(m, eve)
    expect(found != SECOND, "a customer who paid one debt in a call is called about the other")

    results = f"reference,result,time\n{calls[0]['reference']},conversation,10:00\nnonsense,busy,10:00\n"
    page = eve.get("/lists").submit("Record results", file=("dialer.csv", results.encode())).has("Some rows need")
    same((page.figure("Results recorded now"), page.rows("What the file changed")[0][0]), ("1", "3"), "results and the bad line")
    eve.get("/work").lacks(f"INV-{OTHER}")
    eve.get("/lists").submit("Record results", 422, file=("a.csv", b"name\nPat\n")).lacks("/dev/")


def replies(m, clerk):
    page = clerk.get("/replies").follow("Which invoice is this?").has(SCRIPT, "Our message", f"ap{WRITES}@example.com")
    page = page.submit("Stop messages").has("gets no automatic messages").submit("Mark as done")
    page.lacks("Which invoice")
    clerk.get("/").lacks("Which invoice")
    same([row["number"] for row in m.ask("send", "replies")], [f"INV-{AFRAID}"], "replies that wait")
    clerk.get("/replies/" + "0" * 32, 404)


def approvals(m, manager):
    page = manager.get("/approvals").has("Customer offers $1,800.00 on $2,000.00").follow(f"Review Zebulon Works {OFFERS}")
    page.submit("Approve", 422, until="2070-01-01").has("today or later")
    offer(m, OFFERS, 170000)
    page = manager.get(page.path).submit("Approve", 422, until="2070-07-01", minor="180000").has("new offer", "$1,700.00")
    page.submit("Approve", until="2070-07-01").has("settlement is agreed")
    same(m.ask("case", "show", f"INV-{OFFERS}")["deal_minor"], 170000, "the settlement")
    page = manager.get("/approvals").follow("Review")
    page.submit("Refuse").has("offer is refused", "Nothing waits")
    same(m.ask("work", "approvals"), [], "approvals")


def messages(m, clerk):
    page = clerk.get("/").follow("may or may not have left").follow("Say if it left").has(f"ap{DROPPED}@example.com")
    page.submit("Yes, it left").has("counts as sent").lacks("may or may not")
    same(m.ask("send", "log", f"INV-{DROPPED}")[0]["state"], "sent", "the settled message")

    batch = clerk.get("/sending").follow("Open")
    file, = m.dir.glob("letters/*.pdf")
    same(batch.follow("Download PDF").raw, file.read_bytes(), "the PDF")
    m.tally("pay", f"INV-{OUTDATED}", "100.00")
    batch = batch.submit("Mark as mailed", 422).has("outdated").submit("Check for outdated")
    same([row[0] for row in batch.rows("Take these out")], [f"Zebulon Works {OUTDATED} INV-{OUTDATED}"], "letters to take out")
    batch.submit("Mark as mailed").has("1 letter is marked as mailed, not counting what you took out")
    clerk.get("/").has("no mailing address on file", "more planned for 1 debt")
    clerk.get(batch.path + "/pdf", 404)
    clerk.get("/work").lacks(f"INV-{LETTER} ")


def pages_today(build, _rng):
    with sender(build) as m:
        with served(m) as server:
            clerk = paging.sign_in(server, "clerk")
            expect("/setup" in clerk.get("/").has("no debts").links, "the empty page does not lead to the first steps")
            for path in ("/work", "/lists", "/replies", "/approvals", "/sending", "/next"):
                clerk.get(path)
            take(m, clerk).has("No call is due")
        fill(m)
        with served(m) as server:
            clerk, viewer, collector, manager = (paging.sign_in(server, role) for role in ("clerk", "viewer", "collector", "manager"))
            overview(m, clerk, viewer)
            roles(m, server, viewer, collector)
            queue(m, clerk, collector, manager)
            replies(m, clerk)
            approvals(m, manager)
            messages(m, clerk)
