"""A failed payment reaches the debtor once, by message and on the pages.  A fault of ours reaches staff, and costs the debtor no try."""
import copy
import datetime
import subprocess

import portaling
from carding import Processor, Rejected, hosted
from debiting import ROUTING, read_order, returns
from mailserver import MailServer
from paging import sign_in
from receivables import same
from routine import has
from sending import Sender, invoice, text_of
from serving import Server

EXPIRED, CONFIRM, BANK, DEBIT, OURS, FRAUD = range(1, 7)


def told(m):
    """The emails of a pass, by customer."""
    m.load(m.invoices)
    return {int(one.recipients[0][2]): " ".join(text_of(one).split()) for one in m.send()}


class Site:
    def __init__(self, m, processor):
        self.m, self.processor = m, processor
        self.portal = portaling.Portal(m.node, processor.settings())

    def visit(self, n, language="en"):
        return self.portal.sign_in(f"INV-{n}", language)

    def authorize(self, n):
        visitor = self.visit(n)
        self.processor.pay(hosted(visitor.get(visitor.debt + "/autopay?card=new"), "Continue", agree="yes"))

    def chores(self):
        """A page waits for the chores to start, and the portal's stop for their end."""
        seen = len(self.processor.events)
        for wait in (True, False):
            self.portal.stop()
            self.portal.start(self.portal.port)
            if wait:
                self.visit(1)
        for event in self.processor.events[seen:]:
            self.processor.send(event)

    def paid(self, amount):
        return [one for one in self.processor.all("payment_intent") if one["amount_received"] == amount]


def plan(s, n, first):
    """The installment tells the debts apart."""
    s.m.tally("plan", f"INV-{n}", "--installments", 4, "--every", "week", "--first", first, "--grace", 30)


def declines(s):
    s.m.morning(1, 14)
    s.processor.declines = lambda payment: {10100: "expired_card", 10200: "authentication_required"}.get(payment["amount"], False)
    s.chores()
    s.m.invoices[FRAUD - 1]["Balance"] = "318.00"
    sent = told(s.m)
    has(sent[EXPIRED], "was declined", "Your card has expired", "enter a new card")
    has(sent[CONFIRM], "Su banco pide que usted confirme")
    ann = s.visit(EXPIRED)
    for path in ("/account", ann.debt + "/plan", ann.debt + "/autopay"):
        ann.get(path).has("payment of $101.00 did not go through", "has expired")
    s.visit(CONFIRM, "es").get("/account").has("no se realizó").follow("Pagarlo ahora").has("$102.00")
    s.processor.declines = lambda payment: False
    s.m.go(1, 15)
    ann = s.visit(EXPIRED)
    s.processor.pay(hosted(ann.get("/account").follow("Enter a new card"), "Continue", agree="yes"))
    s.chores()
    same(len(s.paid(10100)), 1, "charges to the new card")
    ann.get("/account").lacks("did not go through")


def bank_payments(s):
    m = s.m
    pending = s.processor.pay(hosted(s.visit(BANK).get("/pay").submit("Review payment", amount="77"), "Continue to pay"), by_bank=True)
    m.morning(2, 14)
    s.processor.clear(pending, paid=False)
    debit, = read_order(next((m.home / "outbox").glob("debits-*")))
    (m.home / "returns.ach").write_text(returns(m.now.date(), (debit, "R01")))
    m.tally("bank", "returns.ach")
    m.invoices[EXPIRED - 1]["Balance"] = "303.00"
    sent = told(m)
    has(sent[BANK], "payment of $77.00", "did not go through", "did not send the money")
    has(sent[DEBIT], "payment of $104.00", "may try it again")
    s.visit(DEBIT).get("/account").has("returned the debit unpaid")
    s.visit(BANK).get("/account").has("$77.00 did not go through").lacks("Enter a new card")


def our_fault(s):
    m = s.m
    with Server(m.node) as server:
        for hour, s.processor.refusal in ((14, Rejected(400, "testmode_charges_only")), (16, Rejected(401, "api_key_expired"))):
            m.morning(3, hour)
            s.chores()
            today = sign_in(server).get("/")
            today.has(s.processor.refusal.args[0])
        same([text for text in told(m).values() if "decline" in text or "did not go through" in text], [], "messages about a failure")
        same([reply["number"] for reply in m.ask("send", "replies")], [f"INV-{OURS}"], "notes for staff")
        s.visit(OURS).get("/account").lacks("did not go through")
        refusal, s.processor.refusal = s.processor.refusal, None
        m.go(3, 18)
        s.chores()
        same(len(s.paid(10500)), 1, "charges once the account works")
        today = sign_in(server).get("/").has("Needs a person").lacks(refusal.args[0])

        moved = copy.deepcopy(next(event for event in s.processor.events if event["type"] == "payment_intent.succeeded"))
        moved["api_version"] = "2031-01-01.later"
        same(s.processor.send(moved), 200, "an event of another version")
        del moved["data"]["object"]["metadata"]
        same(s.processor.send(moved), 400, "one that lacks a field")
        today.visitor.get("/").has("card payment may be missing", "use API version 20")


def fraud(s):
    first, = s.paid(10600)
    s.processor.reinstate(s.processor.charge_back(first, reason="fraudulent"))
    s.m.morning(8, 14)
    s.chores()
    same(len(s.paid(10600)), 1, "charges after a chargeback for fraud")
    visitor = s.visit(FRAUD)
    visitor.get(visitor.debt + "/autopay").has("I give this authorization")
    s.authorize(FRAUD)
    s.m.morning(15, 14)
    s.chores()
    same(len(s.paid(10600)), 2, "charges after a new authorization")


def failed_payments(build, rng):
    """Day 0 is a Monday.  Customer n has installments of 100 + n dollars."""
    with MailServer(None) as server, Sender(build, server, ("--policy", "us-consumer")) as m, Processor(m.home) as processor:
        m.morning(0)
        m.set("portal: https://pay.example.com")
        m.invoices = [invoice(n, n, f"{400 + 4 * n}.00", Language="Spanish" if n == CONFIRM else "") for n in range(1, 7)]
        m.load(m.invoices)
        processor.now = lambda: m.now.timestamp()
        s = Site(m, processor)
        with s.portal:
            processor.endpoint = s.portal.url + "/events/stripe"
            for n, day in ((EXPIRED, 1), (CONFIRM, 1), (DEBIT, 1), (OURS, 3), (FRAUD, 1)):
                plan(s, n, m.now.date() + datetime.timedelta(day))
                if n != DEBIT:
                    s.authorize(n)
            m.tally("debit", "setup", "ach", "--name", "Acme Supply", "--company-id", "1234567890", "--routing", ROUTING, "--bank", "First")
            m.start_tally("debit", "authorize", f"INV-{DEBIT}", stdin=subprocess.PIPE).communicate(f"{ROUTING} 5550123\n")
            m.tally("bank", "debit", "--out", "outbox")
            declines(s)
            bank_payments(s)
            our_fault(s)
            fraud(s)
