"""On a business's pages, every role is offered only what works, and reads only its own words (walking.py)."""
import itertools

import paging
from mailserver import MailServer
from receivables import same
from sending import Sender, invoice, logo_png
from test_pages_today import served
from walking import PLAIN_FORMS, ROLES, Walk, created

# A business alone on its ledger also reads nothing of members, nodes or consumer law, except where it takes on a partner.
ALONE = (r"(?i:\b(?<!staff )(?<!general )(nodes?|members?|ledgers?|consortium)\b)|\bCFR\b|U\.S\.C|FDCPA|Regulation F|~",
         r"/settings/(joining|guests|mandates)|/forms/mandate")
# The forms that bring an invoice into each state, and the buttons that it then has.
STATES = {
    "open": ({}, "payment email call promise plan dispute hold"),
    "disputed": ({"dispute": {"reason": "amount"}}, "dispute-end payment credit email call"),
    "paused": ({"hold": {"kind": "manual"}}, "release payment"),
    "on a plan": ({"plan": {"installments": "3", "first_on": "2070-06-20"}}, "payment plan-move plan-change plan-end"),
    "opted out": ({"report": {"fact": "stop-calling"}}, "payment email call promise plan dispute hold"),
    "paid": ({"payment": {"amount_minor": "900.00", "scope": "case", "sure": "true", "again": "true"}}, "reversal"),
    "overpaid": ({"payment": {"amount_minor": "950.00", "sure": "true"}}, "reversal refund"),
    "written off": ({"write-off": {}}, "write-off-undo payment"),
    "void": ({"void": {}}, "")}
PDF = b"%PDF-1.4\n%%EOF\n"
HISTORY = b"Invoice,Customer,Invoice Date,Due Date,Amount,Paid Date\nOLD-1,Zebulon Works 7,2069-01-05,2069-02-04,100.00,2069-02-20\n"
BANK = b"Date,Description,Amount\n2070-06-02,DEPOSIT ZEBULON WORKS 7,61.00\n2070-06-02,WIRE FROM SOMEBODY,777.00\n"


def scene(m):
    """Customers who got a reminder, answered, bounced, paid, disputed, or cannot be reached, and a deposit that nobody claims."""
    m.set("max_age: {list: 0, bank: 0}", "letters: {folder: letters}", "run: {settle_seconds: 0}")
    m.load([invoice(1, 1, "600.00"), invoice(2, 1), invoice(3, 3, "1234567.89"), invoice(4, 4), invoice(5, 5, Email="", Street="", Phone=""),
            invoice(6, 6), invoice(7, 7), invoice(8, 8, Email=""), invoice(9, 9, **{"Due Date": "2070-07-20"}), invoice(10, 10), invoice(11, 10)])
    sent = m.send(code=None)
    m.reply(sent[0], "Which invoice is this?")
    m.bounce(sent[-1])
    m.round()
    for words in (("write-off", "INV-2"), ("pay", "INV-4", "150.00"), ("hold", "INV-3"), ("dispute", "INV-6", "--reason", "goods"),
                  ("complaint", "INV-6"), ("customer", "limit", "K1", "--limit", "50.00")):
        m.tally(*words)


def buttons_on(page):
    row = page.find("summary", "More").parent.parent
    links = [link.get("href") for link in row.all("a") if link.parent is row]
    return ["email" if link.startswith("/outbox/write") else link.rsplit("/", 1)[1] for link in links]


def walk_business(build, _rng):
    numbers = itertools.count(100)
    with MailServer(None) as mail, created(Sender(build, mail, ("--policy", "us-commercial"))) as m:
        m.morning(0)
        walk = Walk(m.now.date(), {
            "amount_minor": "10.00", "installments": "3", "time": "15:00", "address": "other@example.com", "to": "me@example.com",
            "pdfs": ("INV-7.pdf", PDF), "list": lambda: ("list.csv", (m.home / "list.csv").read_bytes()),
            "history": ("paid.csv", HISTORY), "commission": "20", "number": lambda: f"INV-{next(numbers)}", "login": lambda: f"lee{next(numbers)}",
            "logo": ("logo.png", logo_png()), "statement": ("bank.csv", BANK), "case": "INV-7", "customer": "Zebulon Works 7",
        }, {
            "/settlement": {"amount_minor": "850.00", "pay_by": "2070-06-20"}, "/plan-change": {"amount_minor": "300.00", "first_on": "2070-06-10"},
            "/plan-move": {"due_on": "2070-06-25"}, "/address": {"phone": "512-555-0199"}, "/invoice$": {"description": "Oak boards"},
            "/forms/invoice": {"customer": "Zebulon Works 7"}, "/forms/link": {"customer": "Zebulon Works 9", "other": "Zebulon Works 8"},
            "/settings/tokens$": {"name": "billing"}, "/collector-rule": {"team": "lee.collector"}, "/campaigns": {"percent": "60"},
            "/experiments/new": {"value": "15"}, "/forms/payment": {"case": "INV-7"}, "/customers/.*/credit": {"limit_minor": "9000"},
            "/contact$": {"email": lambda: f"lee{next(numbers)}@example.com"}, "/customers/new": {"name": lambda: f"Kestrel Farm {next(numbers)}"},
        }, ALONE)
        with served(m) as server:
            people = {role: paging.sign_in(server, role, f"Lee {role.title()}") for role in ROLES}
            admin = people["admin"]
            walk.site(admin, "a new owner", apart="")
            scene(m)

            def fresh(state, n=None):
                """A new invoice in that state, of a new customer or of customer `n`."""
                n = n or next(numbers)
                path = admin.post("/forms/invoice", number=f"INV-{next(numbers)}", amount_minor="900.00", date="2070-04-20", due_on="2070-05-25",
                                  customer=f"K{n}", name=f"Zebulon Works {n}", email=f"ap{n}@example.com", phone="512-555-0150",
                                  street=f"{n} Elm Street", city="Austin", state="TX", zip="78701").path
                for form, values in STATES[state][0].items():
                    admin.post(f"{path}/{form}", **values)
                return path

            for role, person in people.items():
                walk.site(person, role, apart=r"/cases/\w+/")
            for role, person in list(people.items())[1:]:
                walk.debt(person, role, lambda: fresh("open"), once=True)
            for state, (_, shown) in STATES.items():
                path = fresh(state)
                same(buttons_on(admin.get(path)), shown.split(), f"the buttons of an invoice that is {state}")
                paths = itertools.chain([path], iter(lambda state=state: fresh(state), None))
                wanted = {"open": lambda _: False, "opted out": lambda name: name == "report-end"}.get(
                    state, lambda name, shown=shown: name not in PLAIN_FORMS or "payment" not in shown)
                walk.debt(admin, f"an invoice that is {state}", paths.__next__, wanted)

            def customer(state):
                n = next(numbers)
                fresh("paid", n)
                return fresh(state, n).replace("/cases/", "/customers/")

            admin.get(customer("open")).has("Record a promise", "Write an email", "Agree on a payment plan", "Record a dispute")
            for state in ("open", "paid"):
                walk.debt(admin, f"a customer whose last invoice is {state}", lambda state=state: customer(state), lambda name: name not in PLAIN_FORMS)
    walk.end(500, 150)
