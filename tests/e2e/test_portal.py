"""Who gets into the portal, and what they see there."""
import concurrent.futures
import re

import paging
import portaling
from agencies import after, same
from consortium import expect, wait_until
from consumers import AGENCY, CREDITOR, NAMES, START, routines
from routine import has

SCRIPT = "<script>alert(1)</script>"
HOME = {"street": "1 Elm Street", "city": "Austin", "state": "TX", "zip": "78701", "place": "US-TX", "surname": "Able",
        "creditor_name": NAMES[CREDITOR], "due": after(str(START), -200), "stage": "internal", "born": "1985-03-27"}
# A son has his father's name, address and customer number.
DEBTS = [HOME | debt for debt in (
    {"number": "F-1111", "customer_number": "C1", "first_name": "Bob", "ssn": "666-22-1001", "amount": "100.01",
     "joint": "J1", "joint_first_name": "Kim", "joint_surname": "Lake", "joint_born": "1971-02-02"},
    {"number": "F-2222", "customer_number": "C1", "first_name": "Bob", "ssn": "666-22-1001", "amount": "200.02"},
    {"number": "S-3333", "customer_number": "C1", "first_name": "Bob", "ssn": "666-22-1002", "amount": "300.03", "born": "2004-09-09"},
    {"number": "X-4444", "customer_number": "C2", "first_name": SCRIPT, "ssn": "666-22-1003", "amount": "400.04"},
    {"number": "Z-5555", "customer_number": "C3", "first_name": "Zoe", "ssn": "666-22-1004", "amount": "500.05", "born": "",
     "zip": "02134-1234"})]
WRONG = portaling.BIRTH | {"day": "28"}


def place(ledger):
    ledger.load(DEBTS)
    for debt in DEBTS:
        ledger.enter(CREDITOR, "placement", "offer", debt["number"], AGENCY)
    ledger.level(CREDITOR, AGENCY)
    wait_until(lambda: sum("number" in row for row in ledger.ask(AGENCY, "query")) == len(DEBTS), 120, "the agency's data")


def notify(ledger):
    ledger.go(3, 12)
    for member in NAMES:
        ledger.round(member)
        ledger.level(member, *NAMES)
    for row in ledger.ask(AGENCY, "send", "status"):
        if row["topic"] == "letters":
            ledger.run(AGENCY, "send", "mailed", row["batch"])


def before_the_second_fact(portal):
    link = portal.link("F-1111")
    page = paging.Visitor(portal).get(link)
    for word in ("Bob", "Able", "1111", "100.01", NAMES[CREDITOR], "debt c", "collector"):
        expect(word not in page.root.text, f"a stranger learns of {word!r}: {page.root.text}")
    same((page.headers["Cache-Control"], page.headers["Referrer-Policy"], page.headers["Set-Cookie"]),
         ("no-store", "same-origin", None), "the headers")
    code = " ".join(re.findall("....", link[3:])).lower()
    same(paging.Visitor(portal).get("/").submit("Continue", code=code).path, link, "where a typed code leads")
    paging.Visitor(portal).get("/l/" + "B" * 16, 422).has("We do not know this link")
    page.form("Continue", **portaling.BIRTH).send(403, {"Origin": "https://elsewhere.example"})
    zoe = paging.Visitor(portal).get(portal.link("Z-5555"))
    zoe.submit("Continue", 422, fact="02135")
    zoe.submit("Continue", fact=" 02134 ").has("$500.05")


def each_sees_their_own(portal, ids):
    father, stranger = portal.sign_in("F-1111"), portal.sign_in("X-4444", "es")
    father.get("/account").has("Bob Able", "$300.03", "ending in 1111", "ending in 2222").lacks("3333", "4444")
    expect("is a debt collector" in father.get("/account").root.text, "the disclosure is missing")
    father.get(father.debt).has("$100.01", NAMES[CREDITOR], "we must stop collecting")
    stranger.get("/account").has(SCRIPT, "$400.04", "Disputar esta deuda")
    kim = paging.Visitor(portal).get(portal.link("F-1111", debtor=1))
    kim.submit("Continue", 422, **portaling.BIRTH)
    kim.submit("Continue", month="2", day="2", year="1971").has("Kim Lake", "$100.01").lacks("Bob", "2222")
    theirs = [page for page in paging.crawl(father, "/account") if ids["F-1111"] in page.path]
    expect(len(theirs) > 2, f"too few pages to try: {[page.path for page in theirs]}")
    for page in theirs:
        same(page.status, 200, page.path)
        stranger.get(page.path, 404).lacks("100.01")
        father.get(page.path.replace(ids["F-1111"], ids["S-3333"]), 404)
        same(paging.Visitor(portal).get(page.path).path, "/?signed-out=1", "where a visitor without a cookie ends")
        for form in page.main.all("form"):
            if form.get("method") == "post" and ids["F-1111"] in form.get("action", page.path):
                stranger.post(form.get("action", page.path), 404)
    copy = paging.Visitor(portal)
    copy.cookie = father.cookie
    father.get("/account").submit("Sign out").has("You are signed out")
    copy.get("/account").has("You are signed out")


def guessing_is_slowed(ledger, portal):
    links = [portal.link("F-2222") for _ in range(2)]
    for pause_minutes in (60, 120):
        forms = [paging.Visitor(portal).get(links[n % 2]).form("Continue", **WRONG) for n in range(12)]
        with concurrent.futures.ThreadPoolExecutor(len(forms)) as pool:
            pages = list(pool.map(lambda form: form.send(None), forms))
        same(sum("does not match" in page.text for page in pages), 4, "wrong answers that were told, before the fifth")
        ledger.wait(pause_minutes - 5)
        paging.Visitor(portal).post(links[0], **portaling.BIRTH).has("too many wrong answers")
        ledger.wait(30)
    portaling.answer(paging.Visitor(portal).get(links[1]))


def revoking_covers_the_person(portal):
    """A link for one debt shows the others."""
    links = {number: portal.link(number) for number in ("F-1111", "X-4444")}
    father = portal.sign_in("F-1111")
    portal.link("F-2222", revoke=True)
    father.get("/account").has("You are signed out")
    father.get(links["F-1111"]).has("expired")
    paging.Visitor(portal).get(links["X-4444"]).has("Confirm it’s you")


def things_end(ledger, portal):
    link = portal.link("X-4444")
    idle = portaling.answer(paging.Visitor(portal).get(link)).visitor
    ledger.wait(31)
    idle.get("/account").has("You are signed out")
    revoked = portaling.answer(paging.Visitor(portal).get(link)).visitor
    newer = portal.link("X-4444", revoke=True)
    revoked.get("/account").has("You are signed out")
    revoked.get(link).has("expired")
    unused = portal.link("X-4444")
    ledger.wait(10 * 24 * 60)
    portaling.answer(paging.Visitor(portal).get(newer))
    ledger.wait(50 * 24 * 60)
    revoked.post(unused, **portaling.BIRTH).has("expired")
    revoked.get(newer).has("Confirm it’s you")


def requests_stay_private(portal):
    kim = paging.Visitor(portal)
    kim.get(portal.link("F-1111", debtor=1)).submit("Continue", month="2", day="2", year="1971")
    kim.get("/complain").submit("Review", words="You called me in the hospital.").submit("Send")
    portal.sign_in("F-1111").get("/ask").lacks("hospital")
    kim.get("/ask").has("hospital")


def after_custody(ledger, portal):
    """The agency loses the person's data with the debt.  A debtor who paid still gets in, and the payment can be proven."""
    paid, recalled = portal.link("F-1111"), portal.link("S-3333")
    ledger.enter(AGENCY, "pay", "F-1111", "100.01")
    ledger.enter(CREDITOR, "placement", "recall", "S-3333")
    for number in ("F-1111", "S-3333"):
        wait_until(lambda n=number: ledger.run(AGENCY, "vault", "get", n, "--purpose", "test", code=None).returncode != 0, 60,
                   "the end of custody")
    portaling.answer(paging.Visitor(portal).get(paid)).has("Paid in full")
    for entry in ledger.ask(CREDITOR, "case", "history", "F-1111"):
        if entry["type"] in ("AGREEMENT", "PAYMENT", "ALLOCATION"):
            got = ledger.run(AGENCY, "receipt", "get", str(entry["leaf"]), "--out", f"{entry['leaf']}.receipt", code=None)
            same(got.returncode == 0, entry["type"] == "PAYMENT", f"whether the former agency gets the receipt of {entry['type']}")
    portal.sign_in("F-2222").get("/account").has("Paid in full", "$200.02")
    paging.Visitor(portal).post(recalled, month="9", day="9", year="2004").has("no longer show anything").lacks("300.03")


def wrong_settings(ledger):
    has(ledger.run(AGENCY, "portal", "--listen", "nowhere", code=2).stderr, "nowhere")
    has(ledger.run(AGENCY, "portal", "--config", ledger.write("bad.yaml", "url: https://example.com/pay\n"), code=2).stderr,
        "bad.yaml:1", "without a path")


def portal(build, rng):
    """A link shows nothing before the second fact, and then only that person's debts.  Guessing is slowed."""
    with routines(build, ["US-TX"]) as ledger:
        place(ledger)
        wrong_settings(ledger)
        with portaling.Portal(ledger[AGENCY]) as running:
            # To name another debt before its notice would be a first communication about it.
            running.sign_in("F-1111").get("/account").lacks("2222")
            notify(ledger)
            before_the_second_fact(running)
            each_sees_their_own(running, {row["number"]: row["case"] for row in ledger.ask(AGENCY, "query")})
            requests_stay_private(running)
            guessing_is_slowed(ledger, running)
            revoking_covers_the_person(running)
            after_custody(ledger, running)
            things_end(ledger, running)
            log = running.log.read_text()
            expect(not re.search("Able|1985|/l/", log), f"the log has personal data or a link: {log}")
