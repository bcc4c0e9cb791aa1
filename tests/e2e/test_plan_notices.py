"""A debtor on a plan hears once of a payment that is coming, of one that was missed or declined, and of the plan's end."""
import portaling
from carding import Processor, hosted
from mailserver import MailServer
from receivables import same
from routine import has
from sending import Sender, invoice, text_of

SETTINGS = "portal: https://pay.example.com"


def told(m, day):
    """The day's emails by customer.  A second pass has none."""
    m.morning(day)
    m.load(m.invoices)
    sent = m.send()
    same([text_of(one) for one in m.send()], [], f"the second pass on day {day}")
    by_customer = {int(one.recipients[0][2]): " ".join(text_of(one).split()) for one in sent}
    same(len(by_customer), len(sent), f"one email for each customer on day {day}")
    return by_customer


def told_while_replies_wait(m, day):
    """The day's emails while each of three customers has a reply that waits.  Staff then mark those done."""
    sent = told(m, day)
    replies = m.ask("send", "replies")
    same(sorted(reply["number"] for reply in replies), ["INV-1", "INV-2", "INV-3"], "replies that wait")
    for reply in replies:
        m.tally("send", "done", reply["id"])
    return sent


def told_after_replies(m, day):
    """A reply pauses its customer, but not the notice of an automatic payment.  A lawyer's letter holds the payment itself for
    each customer that it names, and so the notice too."""
    m.replies.add("From: law@example.org\nSubject: INV-1\n\nAs their attorney, I write about INV-1, INV-2 and INV-3, above all INV-2.\n")
    same(sorted(told_while_replies_wait(m, day)), [], "emails while a lawyer's letter waits")
    for n in (1, 2, 3):
        m.replies.add(f"From: ap{n}@example.com\nSubject: INV-{n}\n\nWhat is my balance?\n")
    sent = told_while_replies_wait(m, day)
    same(sorted(sent), [3], "emails while questions wait")
    return sent | told(m, day)


def authorize(portal, processor, number):
    visitor = portal.sign_in(number)
    processor.pay(hosted(visitor.get(visitor.debt + "/autopay"), "Continue", agree="yes"))


def plan_notices(build, rng):
    """Day 0 is Monday, June 2.  1 misses all, 2 reads Spanish and pays, 3 has a card that is declined, and 4 is on hold."""
    with MailServer(None) as server, Sender(build, server, ("--policy", "us-consumer")) as m, Processor(m.home) as processor:
        m.morning(0)
        m.set(SETTINGS, "max_age: {list: 0}")  # or a miss would wait for the books
        m.invoices = [invoice(n, n, "400.00", Language="Spanish" if n == 2 else "") for n in range(1, 5)]
        m.load(m.invoices)
        for n in range(1, 5):
            m.tally("plan", "choose", f"INV-{n}", "100", "--every", "week", "--first", "2070-06-10")
        m.tally("hold", "INV-4")
        processor.now = lambda: m.now.timestamp()
        with portaling.Portal(m.node, processor.settings()) as portal:
            processor.endpoint = portal.url + "/events/stripe"
            authorize(portal, processor, "INV-3")
        same(told(m, 2), {}, "six days before")
        sent = told(m, 3)
        same(sorted(sent), [1, 2, 3], "five days before")
        has(sent[1], "is $100.00, due on June 10, 2070", "How to pay")
        has(sent[2], "es de $100.00 y vence el 10 de junio de 2070")
        has(sent[3], "We will take $100.00 automatically", "You do not need to send")
        same(told(m, 4), {}, "the day after the notice")

        m.morning(8, 14)
        m.tally("pay", "INV-2", "100")
        m.invoices[1]["Balance"] = "300.00"
        processor.declines = lambda payment: True
        with portaling.Portal(m.node, processor.settings()) as portal:
            portal.sign_in("INV-3")  # a page waits for the chores to start, and the portal's stop for their end
        sent = told(m, 9)
        same(sorted(sent), [1, 3], "the day after the payment")
        has(sent[1], "not received your agreed payment of $100.00", "June 10, 2070")
        has(sent[3], "automatic payment of $100.00", "was declined")
        sent = told_after_replies(m, 10)
        same(sorted(sent), [1, 2, 3], "before the second payment")
        has(sent[1], "is $100.00, due on June 17, 2070")

        has(told(m, 16)[1], "not received your agreed payment of $100.00", "June 17, 2070")
        has(told(m, 23)[1], "agreement for account INV-1 ended on June 23, 2070", "The balance is $400.00")
        same(len([row for row in m.ask("case", "history", "INV-1") if row["type"] == "CONTACT_ATTEMPT"]), 5, "contacts on the ledger")
        same([row for row in m.ask("case", "history", "INV-1") if row["type"] == "VIOLATION"], [], "violations")
        with portaling.Portal(m.node) as portal:
            for number, ended in (("INV-1", True), ("INV-2", False)):
                visitor = portal.sign_in(number)
                same("Your last plan ended" in visitor.get(visitor.debt + "/plan").text, ended, f"the plan page of {number}")
        has(m.tally("send", "preview", "INV-2", "--step", "plan_notice"), "pago acordado")
