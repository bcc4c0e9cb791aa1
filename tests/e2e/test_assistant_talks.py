"""Consumers negotiate by text, by email and on the portal, and each agreement is on the ledger once."""
import re
import time

import paging
import portaling
from consortium import expect
from mailserver import MailServer
from provider import Provider
from receivables import same
from routine import has
from sending import invoice, text_of
from test_assistant_answers import LINK, PORTAL, Desk

TEXTING = (1, 2, 3)


class Talks(Desk):
    def go(self, *moment):
        super().go(*moment)
        self.set_at = time.monotonic()

    def later(self):
        """To the next full minute of the member's clock, which has run on since it was set."""
        self.minute += 1 + int(time.monotonic() - self.set_at) // 60
        self.go(0, *divmod(10 * 60 + self.minute, 60))

    def texts(self, said):
        """Each customer texts one or several messages; gives the texts that one pass then sends."""
        self.later()
        for number, bodies in said.items():
            for body in [bodies] if isinstance(bodies, str) else bodies:
                self.provider.text_from(f"+1512555{1000 + number}", body)
        self.later()
        before = len(self.provider.texts)
        self.send()
        return {number: "\n".join(one.body for one in self.provider.texts[before:] if one.to.endswith(str(1000 + number)))
                for number in said}

    def emails(self, to, text):
        self.reply(to, text)
        return next(one for one in self.send() if one.recipients == to.recipients and one.parsed["Auto-Submitted"] == "auto-replied")


def by_text(m):
    sent = m.texts({1: "can i do 75 a month", 2: "puedo pagar 100 al mes desde el 20", 3: "100 a month from the 15th"})
    has(sent[1], "On which date")
    has(sent[2], "$100.00 cada mes, desde el 20 de junio de 2070", "Responda SÍ")
    m.tally("pay", "INV-2", "50.00")
    sent = m.texts({1: "the 15th", 2: "sí", 3: ["yes", "no wait, make it 90"]})
    has(sent[1], "$75.00 every month, starting June 15, 2070", "12 payments", "Reply YES")
    has(sent[2], "no registramos nada", "$850.00")
    has(sent[3], "$90.00 every month")
    same([m.entries(number, "PLAN_CHOSEN") for number in TEXTING], [[]] * 3, "plans without a yes to the terms")
    m.tally("hold", "INV-3")
    sent = m.texts({1: ["Yes", "yes"], 2: "sí", 3: "yes"})
    has(sent[1], "agreed and recorded", "$75.00 every month", "Mail a check.", "/l/")
    same([len(m.entries(number, "PLAN_CHOSEN")) for number in TEXTING], [1, 1, 0], "the plans")
    same(sorted(m.queue()), [3], "who needs a person")
    has(m.texts({2: "espere, cancélelo por favor"})[2], "cancelamos")
    same(len(m.entries(2, "PLAN_END")), 1, "plans that were taken back")


def by_email(m):
    older = m.emails(m.first[4], "I will pay 200 on Friday")
    has(text_of(older), "one payment of $200.00 by June 6, 2070")
    expect(4 in m.queue(), "staff do not see a promise without a yes")
    newer = m.emails(older, "sorry, make that 250")
    again = m.emails(older, "yes")
    same(m.entries(4, "PROMISE_TO_PAY"), [], "promises after a yes to older terms")
    has(text_of(newer) + text_of(again), "$250.00")
    has(text_of(m.emails(again, "Yes, thanks")), "agreed and recorded")
    same((len(m.entries(4, "PROMISE_TO_PAY")), 4 in m.queue()), (1, False), "the promise, and whether staff still see it")

    offer = m.emails(m.first[5], "20 a month starting June 20")
    has(text_of(offer), "nearest", "$37.50")
    passed = m.emails(offer, "no, that is too much")
    has(text_of(passed), "passed your proposal", "$20.00")
    m.reply(passed, "ok thanks")
    same(m.send(), [], "answers to thanks")
    reply = m.queue()[5]
    has(m.tally("send", "show", reply["id"]), "Accept 45 payments of up to $20.00 a month from 2070-06-20")
    for _ in range(2):
        m.tally("send", "accept", reply["id"])
    same((len(m.entries(5, "PLAN_ACCEPT")), 5 in m.queue()), (1, False), "the proposal that staff accepted")


def changes_of_mind(m):
    agreed = m.emails(m.emails(m.first[10], "I will pay 200 on Friday"), "yes")
    ended = m.emails(agreed, "wait, cancel that")
    has(text_of(ended), "we have canceled this")
    agreed = m.emails(m.emails(ended, "I will pay 100 on June 19"), "yes")
    has(text_of(m.emails(m.emails(agreed, "actually make it 75 a month from June 20"), "yes")), "agreed and recorded")
    same([len(m.entries(10, kind)) for kind in ("PROMISE_TO_PAY", "PLAN_END", "PLAN_CHOSEN")], [2, 2, 1], "two promises, and a plan in their place")


def what_is_no_offer(m):
    terms = m.emails(m.first[15], "100 a month starting June 20")
    terms = m.emails(terms, "no, I'm not paying 100, I said 80")
    has(text_of(terms), "$80.00 every month")
    same((m.holds(15), m.entries(15, "DISPUTE_OPENED")), (0, []), "acts on a correction")
    m.reply(m.first[16], "This is his mother. How much does he owe? I can do 100 a month from June 20")
    expect(all("$" not in text_of(one) for one in m.send()), "a relative hears a figure")
    expect(16 in m.queue(), "staff do not see the relative")
    return terms


def a_down_payment_and_twice_a_month(m, portal):
    terms = m.emails(m.first[17], "I can put 200 down on Friday and then 50 twice a month, on the 1st and 15th")
    has(text_of(terms), "$200.00 down on June 6, 2070, then $50.00 twice a month, on days 1 and 15, starting June 15, 2070", "15 payments")
    has(text_of(m.emails(terms, "yes")), "agreed and recorded")
    page = m.visit(portal, 17).get("/receipts").follow("Payment plan")
    page.has("twice a month from June 15, 2070, after a down payment of $200.00", "July 1, 2070")
    m.tally("pay", "INV-17", "200.00")
    has(m.tally("plan", "show", "INV-17"), "2070-06-15", "2070-07-01")

    own = m.visit(portal, 18).get("/account").follow("Choose a plan").submit("Review this plan", plan="own", date="2070-06-15")
    typed = {"every": "half_month", "amount": "60", "date": "2070-06-15"}
    own.submit("Review this plan", 422, down="10", **typed).has("at least one installment")
    own.submit("Review this plan", down="300", **typed).has("11 payments", "June 30, 2070").submit("Agree to this plan").has("Your plan is set up")
    same([len(m.entries(number, "PLAN_CUSTOM")) for number in (17, 18)], [1, 1], "the plans")


def an_unknown_number(m):
    sent = m.texts({777: "hi this is my new number, how much do I owe on INV-1?"})[777]
    has(sent, "a person will read it")
    expect(not re.search(r"\$|INV|debt|account|http", sent), f"an unknown number is told: {sent}")
    same(m.texts({777: "hello?", 778: "STOP"}), {777: "", 778: ""}, "a second answer, and one to STOP")
    waiting = [m.tally("send", "show", row["id"]) for row in m.ask("send", "replies")]
    expect(any("my new number" in words for words in waiting), "staff do not see the text")


def a_late_yes(m, terms):
    m.morning(9)
    again = m.emails(terms, "yes")
    has(text_of(again), "$80.00 every month")
    same(m.entries(15, "PLAN_CHOSEN"), [], "plans after a late yes")
    has(text_of(m.emails(again, "yes")), "agreed and recorded")


def one_of_two_debts(m):
    asked = m.emails(m.first[11], "for the other one, I will pay it all on June 20")
    has(text_of(asked), "Which one is this for")
    terms = m.emails(asked, "the 240 one")
    has(text_of(terms), "one payment of $240.00 by June 20")
    terms = m.emails(m.emails(terms, "yes"), "and 100 a month from June 15 on the big one")
    has(text_of(terms), "$100.00 every month", "$900.00 in all")
    same([len(m.entries(number, "PROMISE_TO_PAY")) for number in (11, 1011)], [0, 1], "the promises")


def a_promise_for_two_debts(m):
    asked = m.emails(m.first[20], "We will pay both invoices on June 20")
    has(text_of(asked), "you will pay us $1,000.00 by June 20", "reply YES")
    same(m.entries(20, "PROMISE_TO_PAY"), [], "promises before the yes")
    has(text_of(m.emails(asked, "yes")), "We noted that you will pay by June 20")
    same(([len(m.entries(number, "PROMISE_TO_PAY")) for number in (20, 1020)], {20, 1020} & set(m.queue())), ([1, 1], set()), "after the yes")


def settlements(m, portal):
    page = portal.sign_in("INV-12").get("/ask").submit("Send", message="would you take 300 to settle?").has("nearest")
    page.submit("No").has("passed your proposal", "$300.00").submit("Send", message="ok thanks").has("passed your proposal")
    same({row["suggested"] for row in m.ask("send", "replies") if row.get("number") == "INV-12"}, {"settle"}, "the suggestions")
    page = portal.sign_in("INV-13").get("/ask").submit("Send", message="I can settle for 700 by June 20").submit("Yes").has("agreed and recorded")
    page.submit("Send", message="actually I changed my mind").has("not canceled yet")
    m.later()
    m.later()
    same([one.parsed["Subject"] for one in m.send() if one.recipients == ["ap13@example.com"]], [], "confirmations of a withdrawn settlement")
    same([(row["made"], row["open"], row["broken"]) for row in m.ask("report", "promises") if row["kind"] == "settlement"], [(1, 0, 0)], "settlements")


def automatic_payments(m, portal):
    done = m.emails(m.emails(m.first[6], "100 a month from the 15th, on autopay"), "yes")
    has(text_of(done), "signed authorization")
    page = paging.Visitor(portal).get(re.search(LINK, text_of(done))[1])
    page = paging.Form(page, next(next(page.main.all("form")).all("button")), {"fact": portaling.ZIP}).send()
    expect(page.path.endswith("/autopay"), f"the link leads to {page.path}")


def on_the_portal(m, portal):
    m.tally("pay", "INV-7", "60.00")
    maya = m.visit(portal, 7)
    page = maya.get("/ask").submit("Send", message="what is this bill for?").has("is with", "It was due on May 25, 2070")
    page = page.submit("Send", message="what have I paid so far?").has("June 2, 2070: $60.00")
    stale = page.submit("Send", message="70 every two weeks starting friday").has("$70.00 every two weeks, starting June 6, 2070")
    maya.get("/ask").submit("Send", message="actually make it 80")
    page = stale.submit("Yes").lacks("agreed and recorded")
    form = page.form("Yes")
    form.send()
    page = form.send().has("agreed and recorded", "$80.00 every two weeks", "Make a payment")
    page = page.submit("Send", message="can it start on June 13 instead?").has("replace your current plan").submit("Yes")
    same([len(m.entries(7, kind)) for kind in ("PLAN_CHOSEN", "PLAN_CHANGE")], [1, 1], "the plan and its change")
    maya.get("/receipts").follow("Payment plan").has("$80.00")
    expect(7 not in m.queue(), "the conversation needs a person")
    page.submit("Send", message="wait, cancel that").has("not canceled yet")
    m.later()
    m.later()
    m.send()
    same(len(m.entries(7, "PLAN_END")), 1, "plans that the sender ended")

    page = m.visit(portal, 8).get("/ask").submit("Send", message="can I have a payment plan?").follow("See what you can afford")
    page.submit("Suggest a plan", 422, income="lots").has("Enter an amount")
    page.submit("Suggest a plan", income="900", home="880").has("No plan here fits", "nonprofit credit counselor")
    page = page.submit("Suggest a plan", income="2,000", home="1200", food="500", other="0").has("$150.00")
    page.submit("Review this plan", date="2070-06-20").has("Review your plan", "$150.00")
    page.visitor.get("/pause").has("nonprofit credit counselor")

    page = m.visit(portal, 9).get("/ask").submit("Send", message="50 a week from June 9").has("Which one is this for")
    page = page.submit("Send", message="Both").has("One plan can cover several accounts", "Choose one plan for all")
    page = page.submit("Send", message="INV-1009").submit("Yes")
    page = m.visit(portal, 19).get("/ask").submit("Send", message="When is this bill due?").has("INV-19 was due on May 25, 2070")
    page = page.submit("Send", message="Send me a statement").has("See your statement").lacks("dispute this and ask")
    page = page.submit("Send", message="can I do 60 a month").submit("Send", message="what's the lowest you can take?")
    page = page.has("A plan can start at $37.50").submit("Send", message="June 20").has("$60.00 every month", "Reply YES")
    asked = page.text.count("On which date")
    page = page.submit("Send", message="yes but can I skip August?").has("A person will read")
    same((page.text.count("On which date"), m.entries(19, "PLAN_CHOSEN"), 19 in m.queue()), (asked, [], True), "what a condition causes")
    same([len(m.entries(number, "PLAN_CHOSEN")) for number in (9, 1009)], [0, 1], "the plans of a customer with two debts")


def while_held(m, portal):
    page = m.visit(portal, 14).get("/ask").submit("Send", message="100 a month from June 20")
    m.tally("automation", "stop")
    page.submit("Yes").has("Nothing is agreed yet", "passed your proposal")
    same(m.entries(14, "PLAN_CHOSEN"), [], "plans while everything is stopped")
    m.tally("send", "accept", m.queue()[14]["id"])
    same(len(m.entries(14, "PLAN_ACCEPT")), 1, "the proposal that staff accepted meanwhile")
    m.tally("automation", "start")


def assistant_talks(build, rng):
    with MailServer(None) as server, Talks(build, server, ("--policy", "us-consumer")) as m, Provider(m.dir) as provider:
        m.morning(0)
        m.minute, m.provider = 5, provider
        provider.now = lambda: m.now.timestamp()
        m.set(PORTAL, "reminders: [text, email]", provider.settings())
        m.load([invoice(n, n, "900.00") for n in (*range(1, 12), 14, 15, 16, 17, 18, 19, 20)] + [invoice(1009, 9, "900.00"), invoice(1011, 11, "240.00")]
               + [invoice(1020, 20, "100.00")]
               + [invoice(n, n, "900.00", **{"Invoice Date": "2070-01-02", "Due Date": "2070-02-01"}) for n in (12, 13)])
        for number in TEXTING:
            m.tally("submit", "CONSENT", "--case", f"INV-{number}", "--date", m.now.date(), "--set", "scope=sms")
        m.first = m.answers()
        same(len(provider.texts), len(TEXTING), "the first texts")
        by_text(m)
        by_email(m)
        changes_of_mind(m)
        one_of_two_debts(m)
        a_promise_for_two_debts(m)
        terms = what_is_no_offer(m)
        with portaling.Portal(m.node) as portal:
            automatic_payments(m, portal)
            on_the_portal(m, portal)
            settlements(m, portal)
            a_down_payment_and_twice_a_month(m, portal)
            while_held(m, portal)
        an_unknown_number(m)
        a_late_yes(m, terms)
        same(m.ask("report", "violations"), [], "violations")
