"""On an agency's pages and its clients', every role is offered only what works, and reads only its own words (walking.py)."""
import itertools

import paging
from guesting import invited, path_of, secret_on
from mailserver import MailServer
from sending import Sender, logo_png
from small import EXAMPLES
from test_pages_today import served
from test_walk_business import HISTORY
from walking import PLAIN_FORMS, ROLES, Walk, created, same_ids

HEAD = "Account Number,Customer Number,First Name,Last Name,Address,City,State,ZIP,Phone,Email,Date of Birth,Due Date,Balance Due,Last Statement Date,Last Statement Balance\n"
TOWNS = {"TX": "Austin,TX,78701,512", "OH": "Dayton,OH,45402,937"}
POOL = 60  # accounts that are past their validation period, for forms that change an account's state
# The forms that bring an account into each state.
STATES = {"open": {},
          "disputed": {"dispute": {"reason": "amount", "written": "true"}},
          "on a plan": {"plan": {"installments": "3", "first_on": "2070-07-20"}},
          "bankrupt": {"report": {"fact": "bankrupt"}},
          "paid": {"payment": {"amount_minor": "900.00", "method": "check"}}}


def accounts(numbers, state="TX"):
    rows = (f"A-{n},C{n},Ann,Quill{chr(97 + n % 26)}{chr(97 + n // 26)},{n} Elm Street,{TOWNS[state]}-555-{1000 + n},ann{n}@example.com,1985-03-27,"
            "2070-03-15,900.00,2070-03-15,900.00\n" for n in numbers)
    return "accounts.csv", (HEAD + "".join(rows)).encode()


def client(m, server, nth, name):
    with same_ids(m, nth):
        guest = invited(server, name, "creditor", "25", "--settle-percent", "80")
    return guest.accept()


def scene(m, server):
    """Two clients.  Their accounts are new or have had their notice; one is in a state without a license, and a month has closed."""
    m.tally("law", "propose", f"{EXAMPLES}/law/us-tx.yaml", "--accept-unreviewed")
    m.tally("submit", "LICENCE", "--date", m.now.date(), "--set", "member=acme", "--set", "area=US-TX", "--set", "from_on=2020-01-01")
    alder, birch = client(m, server, 1, "Alder Dental"), client(m, server, 2, "Birch Gym")
    alder.get("/guest/upload").submit("Place the accounts", file=accounts(range(1, POOL)))
    birch.get("/guest/upload").submit("Place the accounts", None, file=accounts([200], "OH"))
    birch.get("/guest/upload").submit("Place the accounts", file=accounts([201]))
    m.morning(1)
    m.send(code=None)
    m.tally("pay", "A-1", "100.00", "--ref", "CHK-1")
    for day in range(7, 43, 7):  # a node refuses a longer jump of its clock
        m.morning(day)
    m.round()
    m.tally("pay", "A-2", "50.00", "--ref", "CHK-2")
    m.tally("placement", "ask", "A-3", "settlement", "--amount", "400", "--until", "2070-08-30")
    m.tally("dispute", "A-4", "--reason", "amount")
    m.tally("complaint", "A-4")
    alder.sign_in()
    alder.get("/guest/upload").submit("Place the accounts", file=accounts(range(100, 108)))
    return alder


def walk_agency(build, _rng):
    numbers, old, new = itertools.count(300), iter(range(5, POOL)), iter(range(100, 108))
    with MailServer(None) as mail, created(Sender(build, mail, ("--policy", "us-consumer-third-party", "--roles", "agency"))) as m:
        m.morning(0)
        m.set("max_age: {list: 0, bank: 0}", "surge: 0", "letters: {folder: letters, mailed: at-once}", "run: {settle_seconds: 0}")
        with served(m) as server:
            alder = scene(m, server)
            ids = {row["number"]: row["case"] for row in m.ask("query")}
            walk = Walk(m.now.date(), {
                "amount_minor": "10.00", "installments": "3", "time": "15:00", "address": "other@example.com", "to": "me@example.com",
                "file": ("contract.txt", b"We agree."), "login": lambda: f"lee{next(numbers)}", "logo": ("logo.png", logo_png()),
                "history": ("paid.csv", HISTORY), "case": "A-2", "party": "Birch Gym", "commission": "20", "hours": "06:00-07:30",
            }, {
                "/settlement": {"amount_minor": "850.00", "pay_by": "2070-08-30"}, "/plan-change": {"amount_minor": "300.00", "first_on": "2070-07-25"},
                "/itemization": {"type": "statement", "balance_minor": "900.00", "itemized_on": "2070-03-15"}, "/suit-residence": {"state": "TX"},
                "/states/.*/row$": {"id": lambda: f"tx-{next(numbers)}", "text": "You may call our office.", "source": "Tex. Fin. Code 392"},
                "/dispute-end": {"outcome": "upheld"}, "/plan-move": {"due_on": "2070-07-25"}, "/address": {"phone": "512-555-0199"},
                "/ask-client$": {"kind": "verification"}, "/ask-client": {"kind": "settlement", "amount_minor": "400.00", "until": "2070-08-30"},
                "/settings/tokens$": {"name": "billing"}, "/collector-rule": {"team": "lee.collector"}, "/campaigns": {"percent": "60"},
                "/experiments/new": {"value": "15"}, "/forms/payment": {"case": "A-2"}, "/customers/.*/credit": {"limit_minor": "9000"},
                "/contact$": {"email": lambda: f"lee{next(numbers)}@example.com"}, "/customers/new": {"name": lambda: f"Kestrel Farm {next(numbers)}"},
                "/guest/upload": {"file": lambda: accounts([next(numbers)])},
            })
            people = {role: paging.sign_in(server, role, f"Lee {role.title()}") for role in ROLES}
            admin = people["admin"]

            def fresh(state, pool=old):
                path = f"/cases/{ids[f'A-{next(pool)}']}"
                for form, values in STATES[state].items():
                    admin.post(f"{path}/{form}", **values)
                return path

            for role in ("viewer", "clerk"):
                link = secret_on(alder.get("/guest/settings/staff").submit("Add and show the link", name=f"Vi {role}", login=role, role=role))
                visitor = paging.Visitor(server)
                visitor.get(path_of(link)).submit("Save and sign in", password=paging.PASSWORD, password_again=paging.PASSWORD)
                walk.site(visitor, f"a client's {role}", first="/guest/", apart=r"/guest/accounts/[^/]+/")
            walk.site(alder, "a client's admin", first="/guest/", apart=r"/guest/accounts/[^/]+/")
            for state in ("open", "paid"):
                walk.debt(alder, f"a client's account that is {state}", lambda state=state: fresh(state).replace("/cases/", "/guest/accounts/"))
            for role, person in list(people.items())[1:]:
                walk.debt(person, role, lambda: fresh("open"), once=True)
            walk.debt(admin, "a new account", lambda: fresh("open", new), lambda name: name not in PLAIN_FORMS)
            for state in list(STATES)[1:]:
                walk.debt(admin, f"an account that is {state}", lambda state=state: fresh(state), lambda name: name not in PLAIN_FORMS)
            for role, person in people.items():
                walk.site(person, role, apart=r"/cases/\w+/")
    walk.end(500, 150)
