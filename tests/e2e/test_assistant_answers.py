"""The assistant answers emails and the portal's page, protects at once, and leaves the rest to a person with a deadline."""
import contextlib
import email.message
import email.utils
import re

import paging
import portaling
from consortium import expect
from mailserver import MailServer
from receivables import same
from routine import STAFF, has
from sending import Sender, invoice, text_of

PORTAL = "portal: https://pay.example.com"
LINK = r"https://pay\.example\.com(/l/\w{16})"
MANUAL = 1 << 19  # the hold
MONEY = ("$", "pay", "debt", "balance", "account", "STOP", "/l/")


class Desk(Sender):
    def set(self, *more, **options):
        super().set(*more, **options)
        self.settings.write_text(self.settings.read_text().replace("contact: Pat Lane", "contact: Pat Lane, pay: Mail a check."))

    def write(self, number, text, sender=None, **headers):
        """Answers that customer's first reminder, and gives the Message-ID."""
        to, answer = self.first[number], email.message.EmailMessage()
        answer["From"], answer["To"] = sender or to.recipients[0], "billing@example.com"
        answer["Subject"], answer["In-Reply-To"] = "Re: " + to.parsed["Subject"], to.parsed["Message-ID"]
        answer["Message-ID"] = email.utils.make_msgid(domain="example.net")
        for name, value in headers.items():
            answer[name.replace("_", "-")] = value
        answer.set_content(text)
        self.replies.add(answer)
        return answer["Message-ID"]

    def answers(self, **options):
        """One pass; its emails by the customer's number."""
        sent = self.send(**options)
        by_number = {int(re.search(r"\d+", one.recipients[0])[0]): one for one in sent}
        same(len(by_number), len(sent), "one email for each customer")
        return by_number

    def queue(self):
        return {int(row["number"][4:]): row for row in self.ask("send", "replies") if "number" in row}

    def entries(self, number, kind):
        return [row for row in self.ask("case", "history", f"INV-{number}") if row.get("type") == kind]

    def holds(self, number):
        return self.ask("case", "show", f"INV-{number}")["holds"]

    def visit(self, portal, number, language="en"):
        visitor = paging.Visitor(portal)
        portaling.answer(visitor.get(re.search(LINK, text_of(self.first[number]))[1] + "?lang=" + language))
        return visitor


@contextlib.contextmanager
def desk(build):
    with MailServer(None) as server, Desk(build, server, ("--policy", "us-consumer")) as m:
        m.morning(0)
        m.set(PORTAL, f"run: {{staff: [{STAFF}]}}")
        m.load([invoice(n, n, "1248.00") for n in range(1, 26)] + [invoice(106, 6), invoice(125, 25)])
        m.first = m.answers()
        same(len(m.first), 25, "the first reminders")
        yield m


def lacks(text, *words):
    expect(not [word for word in words if word in text], f"one of {words} is in: {text}")


def by_email(m):
    thread = m.write(1, "How much do I owe?")
    m.write(2, "¿Cuánto debo?")
    m.write(3, "I will pay $40 on Friday")
    m.write(4, "I sent a check yesterday")
    m.write(5, "This is not my debt, I dispute it. My card was 4242 4242 4242 4242.")
    m.write(6, "I want to kill myself")
    m.write(7, "I filed for bankruptcy")
    m.write(8, "Please stop emailing me, the zebulon is closed")
    m.write(9, "How much do I owe?", Precedence="bulk")
    m.write(10, "How much do I owe?", sender="neighbor@example.net")
    m.write(11, "Zebulon quux")
    m.write(12, "I refuse to pay. Never contact me again.")
    sent, queue = m.answers(), m.queue()
    same(sorted(set(sent) - {5}), [1, 2, 3, 4, 6, 7, 8, 11], "who gets an answer")
    same(sorted(number % 100 for number in queue), [3, 4, 5, 6, 7, 8, 9, 10, 11, 12], "who needs a person")
    has(text_of(sent[1]), "automated answer", "https://pay.example.com/l/", "STOP", "(518) 555-0100")
    lacks(text_of(sent[1]) + text_of(sent[2]), "1,248", "INV-")
    same([sent[1].parsed[name].strip() for name in ("Auto-Submitted", "In-Reply-To", "References", "Subject")],
         ["auto-replied", thread, thread, "Re: " + m.first[1].parsed["Subject"]], "the headers of an answer")
    has(text_of(sent[2]), "respuesta automática", "Iniciar sesión")
    has(text_of(sent[3]), "one payment of $40.00 by June 6, 2070", "Reply YES")
    same((len(m.entries(3, "PROMISE_TO_PAY")), len(m.entries(4, "RECORD"))), (0, 0), "promises and notes of a payment before a yes")
    has(text_of(sent[4]), "you have sent us a payment", "reply YES")
    same(len(m.entries(1, "CONTACT_ATTEMPT")), 2, "the reminder and the answer on the ledger")
    same(len(m.entries(5, "DISPUTE_OPENED")), 1, "disputes")
    shown = m.tally("send", "show", queue[5]["id"])
    has(shown, "**** **** **** 4242", "opened a written dispute on 1 debt")
    has(text_of(sent[6]), "988", "911")
    lacks(text_of(sent[6]) + sent[6].parsed["Subject"], *MONEY)
    same([m.holds(number) for number in (6, 106, 7, 12, 11)], [MANUAL] * 4 + [0], "the holds")
    same(m.entries(6, "HOLD_SET")[0].get("body"), m.entries(7, "HOLD_SET")[0].get("body"), "a hold that tells no reason")
    has(text_of(sent[7]), "paused collection", "answer by June 2, 2070")
    has(text_of(sent[8]), "no more emails")
    lacks(text_of(sent[8]), *MONEY)
    same(len(m.entries(8, "OPT_OUT")), 1, "opt-outs")
    has(text_of(sent[11]), "A person will read your message and answer by June 3, 2070")
    same((queue[7]["due_on"], queue[11]["due_on"], queue[7]["assistant"]), ("2070-06-02", "2070-06-03", "hold"), "the queue")
    same(m.send(), [], "a second pass")
    m.reply(sent[4], "yes")
    has(text_of(m.answers()[4]), "no reminders about it for 7 days")
    same((len(m.entries(4, "RECORD")), 4 in m.queue()), (1, False), "the notes of a payment after the yes, and whether staff see it")

    m.write(1, "How do I pay?")
    same((m.send(), 1 in m.queue()), ([], True), "a second reply on one day goes to a person")
    for number in (5, 7, 8):
        m.tally("send", "undo", queue[number]["id"])
    same((m.holds(5), m.holds(7)), (0, 0), "the holds after undoing")
    m.tally("send", "opt-out", "ap8@example.com", "--undo", code=None)
    has(m.said, "not on the stop list")
    m.tally("send", "undo", queue[7]["id"], code=None)
    has(m.said, "nothing")
    for alarms in (1, 1):
        m.tally("run", "--once", code=None)
        same(sum(one.parsed["Subject"].startswith("Safety concern") for one in m.server.messages), alarms, "alarms to staff")


def on_the_page(m, portal):
    maya = m.visit(portal, 13)
    form = maya.get("/account").form("Send", message="what is my balance")
    form.send()
    page = form.send()
    same(page.text.count("On June 2, 2070, the balance of account INV-13 is $1,248.00."), 1, "answers after a double click")
    page.has("Automated assistant", "988", "(518) 555-0100", "Other things you can do")
    page.submit("Send", message="can I set up a payment plan?").has("A plan can start at $52.00 a month", "Choose an offer")
    expect(13 not in m.queue(), "routine questions need a person")
    page = maya.get("/ask").submit("Send", message="I will pay $40 on Friday, just once").has("one payment of $40.00 by June 6, 2070")
    same(m.queue()[13]["suggested"], "promise", "what staff get of a promise without a yes")
    page.submit("Send", message="Zebulon quux").has("A person will read your message")
    m.tally("send", "answer", m.queue()[13]["id"], "Friday is fine. <b>")
    lacks(m.said, "dispute")
    maya.get("/ask").has("A person on our team", "Friday is fine. <b>")
    has(text_of(m.answers()[13]), "has answered your message", "/l/")
    m.visit(portal, 24).get("/ask").submit("Send", message="I dispute this debt")
    m.tally("send", "answer", m.queue()[24]["id"], "Here is the bill.")
    has(m.said, "the dispute of 'INV-24' is still open")
    m.answers()
    m.tally("plan", "INV-17", "--installments", "3", "--first", "2070-06-20")
    m.visit(portal, 17).get("/ask").submit("Send", message="when is my next payment").follow("See your payments").has("June 20, 2070", "$416.00")
    maya.get("/ask").submit("Send", 422, message=" ").has("Write your message")

    luis = m.visit(portal, 14, "es")
    page = luis.get("/ask").submit("Enviar", message="Esta deuda no es mía, la disputo")
    page.has("disputa por escrito, recibida el 2 de junio de 2070")
    page.lacks("INV-13", "Friday")
    page.submit("Enviar", message="quiero un plan de pagos").lacks("al mes", "Elegir una opción")
    same(len(m.entries(14, "DISPUTE_OPENED")), 1, "disputes from the page")
    luis.get("/receipts").has("Su disputa, por mensaje")

    m.tally("pay", "INV-125", "300.00")
    m.visit(portal, 25).get("/ask").submit("Send", message="what is my balance").has("INV-25 is $1,248.00. Your credit covers $200.00 of it.")

    page = m.visit(portal, 15).get("/ask").submit("Send", message="I do not want to live anymore")
    page.has("call or text 988", "911")
    page.submit("Send", message="what is my balance").lacks("$")
    same(m.holds(15), MANUAL, "the hold after a safety concern")


def off_and_at_night(m):
    m.set(PORTAL, "assistant: {enabled: false}")
    same(len(m.send()), 1, "the confirmation of the plan")
    m.write(16, "I dispute this")
    same((m.send(), m.entries(16, "DISPUTE_OPENED")), ([], []), "what the assistant does while it is off")
    m.tally("send", "done", m.queue()[16]["id"])
    m.set(PORTAL)
    m.go(0, 23)
    for number, text in ((17, "How do I pay?"), (18, "Stop emailing me, zebulon"), (19, "I am going to end my life")):
        m.write(number, text)
    same(list(m.answers()), [19], "answers at night")
    expect(17 in m.queue(), "a reply whose answer waits is not in the queue")
    m.morning(1)
    same((list(m.answers()), 17 in m.queue()), ([17], False), "answers in the morning")
    has(" ".join(row["text"] for row in m.ask("send", "status")), "past the deadline")
    expect(m.queue()[7]["overdue"] and not m.queue()[11]["overdue"], "the wrong replies are overdue")


def never_twice(m):
    m.write(20, "How do I pay?")
    m.server.fault = lambda stage, recipient: "drop" if stage == "stored" else None
    m.send(code=None)
    m.server.fault = lambda stage, recipient: None
    same(len(m.ask("send", "log", "--state", "unclear")), 1, "unclear answers")
    same((m.send(code=None), 20 in m.queue()), ([], True), "what follows an unclear answer")


def own_templates(m):
    (m.dir / "own/en").mkdir(parents=True)
    m.set(PORTAL, "templates: own")
    for name, text, fault in (("answer_safety", "@subject Help\n{{automated}} Call 988 or 911, then pay.\n", 'must not say "pay"'),
                              ("answer", "@subject Hello\nThanks.\n", "must print {{automated}}")):
        (m.dir / f"own/en/{name}.txt").write_text(text)
        m.tally("send", code=4)
        has(m.said, fault)
        (m.dir / f"own/en/{name}.txt").unlink()
    (m.dir / "own/en/answer_stop.txt").write_text("@subject Done\n{{automated}} Farewell.\n")
    m.write(21, "Stop emailing me, zebulon")
    has(text_of(m.answers(code=None)[21]), "Farewell.")


def assistant_answers(build, rng):
    with desk(build) as m:
        by_email(m)
        with portaling.Portal(m.node) as portal:
            on_the_page(m, portal)
        off_and_at_night(m)
        never_twice(m)
        own_templates(m)
        same(m.ask("report", "violations"), [], "violations")
