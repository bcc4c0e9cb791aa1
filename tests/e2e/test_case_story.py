"""What the pages and the timeline say of a case after a repeat or an undo, and at an agency with a rival or two creditors."""
from agencies import DEBT, MAP, PERSON, Agencies, after, same
from consortium import expect, wait_until
from paging import sign_in
from serving import Server, today
from test_agency_day import debt

# The third member is both the next agency and a second creditor, which saves a node.
FIRST, NEXT = "agency-a", "agency-b"
MEMBERS = (("creditor", "creditor,servicer"), (FIRST, "agency"), (NEXT, "agency,creditor"))


def post(ledger, member, entry, number, *when, code=0, **fields):
    ledger.run(member, "submit", entry, "--case", number, *(when or ("--date", ledger.today)),
               *(word for name, value in fields.items() for word in ("--set", f"{name}={value}")), code=code)


def day(text):
    return f"{'JanFebMarAprMayJunJulAugSepOctNovDec'[3 * int(text[5:7]) - 3:][:3]} {int(text[8:])}, {text[:4]}"


def load(ledger):
    ledger.begin("US-TX")
    old, young = after(ledger.today, -200), after(ledger.today, -5)
    ledger.load([debt("A1", "Ann", "TX", old, customer_number="100"), debt("R1", "Rob", "TX", old),
                 debt("U1", "Uma", "TX", old, amount="2000.00"),
                 debt("J1", "Jo", "TX", young, joint="J-1"), debt("P1", "Pat", "TX", young)])
    other = {"event": "open", "day": ledger.today, "opened": after(old, -30), "product": "telecom",
             **debt("Z1", "Zed", "TX", old, customer_number="100", amount="55.00")}
    ledger.level("creditor", NEXT)
    ledger.submit(NEXT, "LICENCE", None, member=NEXT, area="US-TX", from_on="2020-01-01")
    ledger.run(NEXT, "import", ledger.table("other.csv", DEBT + PERSON, [[other.get(key, "") for key in DEBT + PERSON]]),
               "--map", ledger.write("other.yaml", MAP), "--take-over", ledger.today)
    for owner, number in ((NEXT, "Z1"), ("creditor", "A1"), ("creditor", "R1")):
        ledger.enter(owner, "placement", "offer", number, FIRST)
    ledger.level("creditor", FIRST)
    ledger.enter(FIRST, "placement", "accept", "--all")
    for number in ("A1", "R1", "Z1"):
        wait_until(lambda n=number: ledger.run(FIRST, "vault", "get", n, "--purpose", "test", code=None).returncode == 0, 60, "the data")
    return {row["number"]: f"/cases/{row['case']}" for row in ledger.ask("creditor", "query")}


def two_creditors(ledger, paths):
    with Server(ledger[FIRST]) as server:
        clerk = sign_in(server, "clerk")
        for path in (paths["A1"].replace("cases", "customers"), paths["A1"] + "/statement"):
            page = clerk.get(path).has("Several creditors use this customer number").lacks("Z1", "2 accounts")
            same(page.figure("Owed"), "$700.00", "the debt of one creditor's customer 100")


def rival(ledger):
    post(ledger, FIRST, "CONTACT_ATTEMPT", "R1", "--at", f"{ledger.today}T03:00-06:00", code=8, channel="call", outcome="no_answer")
    ledger.level(FIRST, "creditor")
    post(ledger, "creditor", "PLACEMENT_RECALL", "R1")
    ledger.enter("creditor", "placement", "offer", "R1", NEXT)
    ledger.level("creditor", NEXT)
    with Server(ledger[NEXT]) as server:
        sign_in(server, "viewer").get("/compliance").has("No violation is on record").lacks(FIRST)


def mistakes(ledger):
    post(ledger, "creditor", "DECEASED", "J1", debtor=1, died_on=ledger.today)
    post(ledger, "creditor", "BANKRUPTCY_DISCHARGED", "J1", debtor=1, in_scope="false")
    post(ledger, "creditor", "FURNISHED", "U1", code=8, cycle=202612, account_status=97, balance_minor=200000)
    post(ledger, "creditor", "PAYMENT", "U1", payment="u", amount_minor=100)
    post(ledger, "creditor", "PREFERENCES", "U1", residence="US-TX")
    post(ledger, "creditor", "SCRA_CHECK", "U1", result="not_on_duty")
    post(ledger, "creditor", "LEGAL_RELEASE", "U1", approver="counsel", venue="US-TX", sue_until_on=today(9))
    ledger.morning(today(0))
    check = {"payment": "check-1", "amount_minor": 5000}
    post(ledger, "creditor", "PAYMENT", "P1", **check)
    post(ledger, "creditor", "PAYMENT", "P1", **check)
    post(ledger, "creditor", "UNDO", "P1", about=3010, entry_on=ledger.today, **check)
    post(ledger, "creditor", "PAYMENT", "P1", "--date", today(-9), **check)
    post(ledger, "creditor", "PAYMENT_REVERSAL", "P1", code=8, payment="check-2", reason="bounced")


def timelines(ledger):
    for number, wanted in (("P1", ("Had no effect: Payment of $50.00", "Had no effect: Payment reversed", "Payment of $50.00 undone")),
                           ("J1", ("Joint debtor 1 has died", "recorded (joint debtor 1)", "It does not cover this debt"))):
        text = ledger.run("creditor", "case", "timeline", number).stdout
        expect(all(text.count(words) == 1 for words in wanted), f"the timeline of {number}: {text}")


def pages(ledger, paths, reported_on):
    with Server(ledger["creditor"]) as server:
        viewer = sign_in(server, "viewer")
        viewer.get(paths["P1"]).has(f"Last payment $50.00 on {day(today(-9))[:-6]}")
        viewer.get(paths["U1"]).has(f"Tell of the negative report by {day(after(reported_on, 30))}",
                                    f"Update the credit bureaus by {day(after(reported_on, 31))}", f"Last day to sue: {day(today(9))}")
        page = viewer.get("/").has("Bureau update", "did not fit")
        same("1 violation this month" in page.text, reported_on[:7] == today(0)[:7],
             "the creditor's own violations: the early report of U1, if it was this month")
        viewer.get("/compliance/violations").has(FIRST)


def case_story(build, _):
    with Agencies(build, today(-29), MEMBERS, seats=1) as ledger:
        ledger.environment["TZ"] = "UTC"
        paths = load(ledger)
        first_day = ledger.today
        two_creditors(ledger, paths)
        rival(ledger)
        mistakes(ledger)
        timelines(ledger)
        pages(ledger, paths, first_day)
