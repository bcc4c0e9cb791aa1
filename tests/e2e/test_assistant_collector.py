"""A collector's answers by email and text have its disclosure, and the ledger finds no violation in them."""
import re

import paging
import portaling
from agencies import after, same
from consortium import expect, wait_until
from consumers import AGENCY, CREDITOR, START, routines
from routine import has
from test_phone_line import URL, Line

TEXTS = ("how much do I owe", "¿cuánto debo?", "I have a lawyer now", "stop texting me, zebulon", "I want to kill myself",
         "this is not my debt, I dispute it", "wrong number", "who is the original creditor?")
EMAIL = len(TEXTS)  # this person gets email, and the others texts


def phone(index):
    return f"+1512555{index + 1000}"
SURNAMES = ("Able", "Brook", "Cruz", "Diaz", "Egan", "Frost", "Gupta", "Hale", "Ito")


def place(ledger):
    people = range(EMAIL + 1)
    ledger.load({"number": f"D{n}", "customer_number": f"C{n}", "first_name": "Ann", "surname": SURNAMES[n], "city": "Austin",
                 "street": f"{n + 1} Elm Street", "state": "TX", "zip": "78701", "phone": phone(n)[2:], "place": "US-TX",
                 "email": f"p{n}@example.com", "ssn": f"666-22-{n + 1000}", "born": "1970-01-01", "stage": "internal",
                 "creditor_name": "First Example Bank", "due": after(str(START), -200), "amount": "321.00"} for n in people)
    for n in people:
        ledger.enter(CREDITOR, "placement", "offer", f"C{n}", AGENCY)
    ledger.level(CREDITOR, AGENCY)
    wait_until(lambda: sum("number" in row for row in ledger.ask(AGENCY, "query")) == len(people), 120, "the agency's data")
    ledger.consent(AGENCY, [(f"D{n}", "email" if n == EMAIL else "sms") for n in people])


def first_messages(ledger, office):
    """The validation notices go first, and reminders some days later."""
    for day in (1, 3, 11, 15, 22, 28, 38, 46):
        ledger.go(day, 12)
        ledger.run(CREDITOR, "day", "close", "--catch-up")
        ledger.level(CREDITOR, AGENCY)
        same(ledger.round(AGENCY), [], "the agency's problems")
        for row in ledger.ask(AGENCY, "send", "status"):
            if row["topic"] == "letters":
                ledger.run(AGENCY, "send", "mailed", row["batch"])
        if sent := {one.to: one for one in office.news() if one.channel != "voice"}:
            return sent
    return {}


def a_yes_leads_to_the_review(ledger, office):
    """The text has only the writer's own figures, and the portal takes the agreement."""
    for text, words in (("can I pay 10 a month from tomorrow", "$10.00 every month"), ("yes", "sign in to review and confirm")):
        ledger.wait(5)
        office.provider.text_from(phone(0), text)
        ledger.wait(5)
        same(ledger.round(AGENCY), [], "the agency's problems")
        sent = next(one.text for one in office.news() if one.to == phone(0))
        has(sent, words, "is a debt collector")
        same(set(re.findall(r"\$[\d.]*\d", sent)), {"$10.00"}, "the amounts in a collector's text")
    same(ledger.entries("PLAN_CHOSEN"), [], "plans before the sign-in")
    with portaling.Portal(ledger[AGENCY]) as portal:
        page = paging.Visitor(portal).get(re.search(r"/l/\w+", sent)[0])
        page = paging.Form(page, next(next(page.main.all("form")).all("button")), {"month": "1", "day": "1", "year": "1970"}).send()
        page.has("Review your plan", "You asked for $10.00", "$25.00").submit("Agree to this plan").has("Your plan is set up")


def the_creditors_line_denies_no_balance(ledger, office):
    with portaling.Portal(ledger[CREDITOR], f"url: {URL}\ncalls: {{secret_file: {office.provider.secret_file}}}") as portal:
        heard = Line(None, portal).call(phone(1)).press("1", "01011970").heard
    expect("only a person" in heard and "no open balance" not in heard, heard)


def assistant_collector(build, rng):
    with routines(build, ("US-TX",)) as ledger:
        office = ledger.offices[AGENCY]
        settings = office.dir / "send.yaml"
        with_pay = settings.read_text().replace("contact: Pat Lane", "contact: Pat Lane, pay: Mail a check.")
        settings.write_text(with_pay + "portal: https://pay.example.com\n")
        place(ledger)
        first = first_messages(ledger, office)
        same(len(first), EMAIL + 1, "the first messages")
        ledger.wait(5)
        office.reply(first[f"p{EMAIL}@example.com"].raw, "How do I pay?")
        for index, text in enumerate(TEXTS):
            office.provider.text_from(phone(index), text)
        ledger.wait(5)
        same(ledger.round(AGENCY), [], "the agency's problems")
        sent = {one.to: one.text for one in office.news()}
        has(sent[f"p{EMAIL}@example.com"], "automated answer", "Mail a check.", "is a debt collector", "/l/", "/stop/")
        has(sent[phone(0)], "North Star Partners", "automated answer", "is a debt collector", "/l/", "Reply STOP")
        has(sent[phone(1)], "respuesta automática", "es un cobrador de deudas", "Responda STOP")
        has(sent[phone(2)], "paused collection", "is a debt collector")
        has(sent[phone(3)], "no more texts")
        has(sent[phone(4)], "988", "911")
        expect(not any("321" in text.replace(text.partition("/l/")[2], "") for text in sent.values()), "an answer has a figure")
        expect(not any(word in sent[phone(n)] for n in (3, 4) for word in ("debt", "STOP")), "a bare answer says more")
        has(sent[phone(5)], "as a written dispute")
        expect(phone(6) not in sent, "the wrong person gets an answer")
        queue = {row["number"]: row for row in ledger.ask(AGENCY, "send", "replies")}
        same({number: row.get("assistant") for number, row in queue.items()},
             {"D2": "hold", "D3": "opt-out", "D4": "hold", "D5": "dispute", "D6": "address stopped", "D7": "creditor request"},
             "what waits for a person")
        for row in queue.values():
            ledger.run(AGENCY, "send", "undo", row["id"])
        same([ledger.ask(AGENCY, "case", "show", number)["holds"] for number in queue], [0] * len(queue), "holds after undoing")
        a_yes_leads_to_the_review(ledger, office)
        the_creditors_line_denies_no_balance(ledger, office)
        same(ledger.ask(AGENCY, "report", "violations"), [], "violations")
