"""The assistant and the plan pages when something came before: an earlier request, a running plan, an authorization, a reference."""
import portaling
from mailserver import MailServer
from receivables import same
from routine import has
from sending import invoice, text_of
from test_assistant_answers import MANUAL, PORTAL, Desk

PROMISES = {7: "I will pay $40 on Friday", 8: "I will pay $40 on December 20", 9: "I will pay 5000 tomorrow",
            10: "I will pay $40 on Friday"}


def reply_ids(m):
    return {number: row["id"] for number, row in m.queue().items()}


def undo_keeps_what_a_later_request_needs(m, portal):
    for number, text in ((1, "I dispute this"), (2, "I dispute this"), (3, "Stop emailing me, zebulon"), (4, "I filed for bankruptcy")):
        m.write(number, text)
    m.send()
    first = reply_ids(m)
    m.tally("hold", "release", "INV-4")
    for number, text in ((1, "This is not my debt, I dispute it"), (3, "wrong person"), (4, "I have a lawyer now")):
        m.write(number, text)
    m.send()
    visitor = m.visit(portal, 2)
    case = m.ask("case", "show", "INV-2")["case"]
    visitor.get(f"/debts/{case}/dispute").submit("Review", reason="other").submit("Send").has("We have your dispute")
    for number in (1, 2, 3, 4):
        m.tally("send", "undo", first[number], code=None)
        has(m.said, "stays")
    same([m.entries(number, "DISPUTE_RESOLVED") for number in (1, 2)], [[], []], "disputes that were withdrawn")
    same(m.holds(4), MANUAL, "the hold for the lawyer")
    m.tally("send", "opt-out", "ap3@example.com", "--undo")
    later = next(row["id"] for row in m.ask("send", "replies") if row.get("number") == "INV-1" and row["id"] != first[1])
    for reply in (later, first[1]):
        m.tally("send", "undo", reply)
    same(len(m.entries(1, "DISPUTE_RESOLVED")), 1, "disputes that were withdrawn after both were undone")


def each_dispute_has_a_receipt(m, portal):
    visitor = m.visit(portal, 5)
    visitor.get("/ask").submit("Send", message="I dispute this")
    same(visitor.get("/receipts").text.count("Your dispute, by message"), 2, "the receipts for two debts")
    visitor.get("/ask").submit("Send", message="I sent a check yesterday").lacks("sent us a payment")


def promises_that_the_portal_would_not_take(m, portal):
    m.tally("plan", "choose", "INV-7", "104", "--first", "2070-06-03")
    for number, text in PROMISES.items():
        m.write(number, text)
    sent = m.send()
    same([number for number in PROMISES if number in m.queue()], [7, 8, 9, 10], "the promises that staff see")
    same([number for number in PROMISES if m.entries(number, "PROMISE_TO_PAY")], [], "the promises on the ledger before a yes")
    m.reply(next(one for one in sent if one.recipients == ["ap10@example.com"]), "yes")
    m.send()
    same([number for number in PROMISES if m.entries(number, "PROMISE_TO_PAY")], [10], "the promises on the ledger")


def references(m, portal):
    for _ in range(2):
        m.tally("plan", "choose", "INV-11", "104", "--first", "2070-06-10", "--ref", "call")
    for words in (("208", "--first", "2070-06-10"), ("104", "--first", "2070-06-11"), ("104", "--first", "2070-06-10", "--every", "week")):
        m.tally("plan", "choose", "INV-11", *words, "--ref", "call", code=None)
        has(m.said, "other terms")
    for day, code in (("12", 0), ("12", 0), ("13", None)):
        m.tally("plan", "move", "INV-11", f"2070-06-{day}", "--ref", "move", code=code)
    has(m.said, "other terms")


def automatic_payments(m, portal):
    def review(number, path="/plan"):
        case = m.ask("case", "show", f"INV-{number}")["case"]
        return m.visit(portal, number).get(f"/debts/{case}{path}").submit("Review this plan", plan="6", date="2070-06-12")

    for number, ref in ((12, "signed"), (13, "card-abc")):
        m.tally("plan", "choose", f"INV-{number}", "104", "--first", "2070-06-10")
        m.tally("submit", "AUTOPAY_AUTHORISE", "--case", f"INV-{number}", "--ref", ref, "--set", "amount_minor=10400",
                "--set", "first_on=2070-06-10", "--date", "2070-06-02")
    review(12, "/plan/change").has("from your bank account will follow", "at most $104.00")
    review(13, "/plan/change").has("to your card will follow", "at most $104.00")
    m.tally("plan", "end", "INV-12")
    review(12).has("do not cover").lacks("will follow")
    m.tally("submit", "AUTOPAY_AUTHORISE", "--case", "INV-12", "--set", "amount_minor=10400", "--set", "first_on=2070-06-10",
            "--date", "2070-06-02")
    case = m.ask("case", "show", "INV-12")["case"]
    promise = m.visit(portal, 12).get(f"/debts/{case}/promise").submit("Review", amount="20", date="2070-06-12")
    form = promise.has("does not move or stop").lacks("Nothing is charged").form("Promise to pay")
    same(form.send().path, form.send().path, "the receipts after a double click")


def credit(m, portal):
    m.tally("pay", "INV-114", "400.00")
    case = m.ask("case", "show", "INV-14")["case"]
    menu = m.visit(portal, 14).get(f"/debts/{case}/plan").has("a credit of $300.00")
    menu.submit("Review this plan", plan="6", date="2070-06-12").has("a credit of $300.00")


def notices(m, portal):
    """Only an authorization that still takes the payment lets the debtor send nothing."""
    m.tally("plan", "end", "INV-13")
    for number in (12, 13):
        m.tally("plan", "choose", f"INV-{number}", "104", "--first", "2070-06-06")
    sent = m.send()  # a notice may wait a day for the plan's confirmation
    m.morning(1)
    texts = {one.recipients[0].split("@")[0]: text_of(one) for one in sent + m.send() if "next agreed payment" in " ".join(text_of(one).split())}
    same(["automatically" in texts[name] for name in ("ap12", "ap13")], [True, False], f"promises of a debit in {texts}")


def a_payment_that_never_came(m, portal):
    for day in (1, 10):
        m.morning(day, 11)
        m.write(6, "I sent a check yesterday")
        for answer in m.send():
            if "you have sent us a payment" in " ".join(text_of(answer).split()):
                m.reply(answer, "yes")
        m.send()
    same((len(m.entries(6, "RECORD")), 6 in m.queue()), (1, True), "the pauses, and whether a person is asked")


STEPS = (undo_keeps_what_a_later_request_needs, each_dispute_has_a_receipt, promises_that_the_portal_would_not_take, references,
         automatic_payments, credit, notices, a_payment_that_never_came)


def second_words(build, rng):
    with MailServer(None) as server, Desk(build, server, ("--policy", "us-consumer")) as m:
        m.morning(0)
        m.set(PORTAL)
        m.load([invoice(n, n, "1248.00") for n in range(1, 15)] + [invoice(105, 5), invoice(114, 14)])
        m.first = m.answers()
        with portaling.Portal(m.node) as portal:
            for step in STEPS:
                step(m, portal)
