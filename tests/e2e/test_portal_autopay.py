"""A saved card pays each installment once, and never under a hold or after a stop."""
import portaling
from carding import hosted, shop
from consortium import expect

NUMBERS = ("A-1", "B-1", "C-1", "D-1")
DEBTS = [(number, f"K{number[0]}", f"Pat {name}", 45, "400.00") for number, name in zip(NUMBERS, ("Able", "Baker", "Cole", "Dunn"), strict=True)]


def authorize(s, number):
    visitor = s.portal.sign_in(number)
    form = visitor.get(visitor.debt + "/autopay").has("I authorize Hollis Furniture", "never more than $100.00")
    form.submit("Continue", 422).has("check the box")
    form.submit("Continue", 422, agree="yes", terms="other").has("has changed")
    url = hosted(form, "Continue", agree="yes")
    back = s.processor.session(url)["success_url"].removeprefix(s.portal.url)
    visitor.get(back).has("waiting for confirmation")
    card = s.processor.pay(url)
    return visitor.get(back).has("your copy", "I authorize Hollis Furniture"), card


def owe(s, *dollars):
    found = [s.net(number) // 100 for number in NUMBERS]
    expect(found == list(dollars), f"on day {s.day} the balances are {found}, not {dollars}: {s.portal.log.read_text()}")


def portal_autopay(build, rng):
    with shop(build, [*DEBTS, ("E-1", "KE", "Pat East", 45, "400.00"), ("F-1", "KF", "Pat Ford", 45, "400.00")]) as s:
        p = s.processor
        maya = s.portal.sign_in("A-1")
        maya.get(maya.debt + "/autopay").has("for a payment plan")
        for number in NUMBERS:
            s.node.run("plan", number, installments=4, first=str(s.date(1)), every="week", grace=30)
        s.node.run("debit", "setup", "ach", name="Hollis", company_id="1234567890", routing="123456780", bank="First")
        receipts, cards = zip(*(authorize(s, number) for number in NUMBERS), strict=True)
        said, = portaling.verified(receipts[0], build, s.lender.home)
        expect(f"{s.entries('A-1', 'AUTOPAY_AUTHORISE')[0]['leaf']}" in said, f"the proof is of something else: {said}")
        expect("A-1" not in s.node.run("bank", "debit", "--dry-run", json=True).stdout, "a bank account would be debited too")

        s.node.run("plan", "choose", "E-1", "100", first=str(s.date(1)))
        authorize(s, "E-1")
        s.node.run("plan", "choose", "F-1", "100", first=str(s.date(1)))
        flo = s.portal.sign_in("F-1")
        authorize(s, "F-1")
        flo.get("/pause").submit("Review", length="short").has("Automatic payments stop during the pause").submit("Send")
        flo.get(flo.debt + "/autopay").has("we take no automatic payments")
        s.node.run("plan", "move", "E-1", str(s.date(2)))

        s.go(1, 3)  # still the day before in America
        s.chores("A-1", resend=True)
        owe(s, 400, 400, 400, 400)
        s.node.run("hold", "B-1")
        s.node.run("pay", "C-1", "30")
        s.go(1)
        p.faults += ["down", "lost"]
        s.chores("A-1", resend=True)
        s.chores("A-1", resend=True)
        owe(s, 300, 400, 300, 300)
        s.owes("E-1", 40000)
        s.go(2)
        maya = s.chores("A-1", resend=True)
        owe(s, 300, 400, 300, 300)
        s.owes("E-1", 30000)

        review = maya.get(maya.debt + "/autopay").has("They are on").follow("Stop automatic")
        confirm = review.form("Stop automatic")
        receipt = confirm.send().has("You stopped")
        expect(confirm.send().path == receipt.path and len(s.entries("A-1", "AUTOPAY_REVOKE")) == 1, "it is stopped twice")
        portaling.verified(receipt, build, s.lender.home)
        ann = s.portal.sign_in("C-1")
        ann.post(maya.debt + "/autopay/stop", 404)
        s.node.stop()
        ann.get(ann.debt + "/autopay/stop").submit("Stop automatic").has("no more charges")
        s.lender.start()

        s.go(7)
        s.node.run("hold", "release", "B-1")
        s.chores("A-1", resend=True)
        expect([row["date"] for row in s.entries("C-1", "AUTOPAY_REVOKE")] == [str(s.date(2))], "the stop is not on the ledger")
        s.node.run("debit", "revoke", "D-1")
        s.go(8)
        s.chores("A-1", resend=True)
        owe(s, 300, 300, 300, 300)
        expect([card["customer"] is None for card in cards] == [True, False, True, True], f"stopped cards stay saved: {cards}")

        p.declines = lambda payment: True
        s.node.run("day", "close", until=str(s.date(7)))
        for day in (15, 16):
            s.go(day)
            s.chores("A-1", resend=True)
        owe(s, 300, 300, 300, 300)
        expect([row["state"] for row in s.cards()["payments"]] == ["paid"] * 5 + ["failed"], s.cards())
        expect(len(p.all("payment_intent")) == 6, "a declined card is charged again")
        s.owes("F-1", 40000)
        flo = s.portal.sign_in("F-1")
        flo.get(flo.debt + "/plan").has("we take no automatic payments", "Paused").lacks("Missed", "Late", "Due since")
