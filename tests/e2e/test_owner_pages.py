"""An invoice offers only forms that work, statements go out once a month, a limit gives one row, and a quiet week one summary."""
import contextlib
import re

import page_routes
import paging
import routine
import serving
from consortium import expect
from receivables import same
from routine import ZONE
from sending import invoice, recipients, sender, text_of

SOON = "2070-06-20"
# What each state takes, and the buttons that it gets.
STATES = {
    "open": ((), "payment email call promise plan dispute hold"),
    "disputed": (("dispute", "{}", "--reason", "amount"), "dispute-end payment credit email call"),
    "paused": (("hold", "{}"), "release payment email"),
    "on a plan": (("plan", "{}", "--installments", "3", "--first", SOON), "payment plan-move plan-change plan-end"),
    "paid": (("pay", "{}", "900.00"), "reversal"),
    "overpaid": (("pay", "{}", "950.00"), "reversal refund"),
    "written off": (("write-off", "{}"), "write-off-undo payment"),
    "void": (("void", "{}"), "")}
TYPED = {"amount_minor": "10.00", "pay_by": SOON, "installments": "3", "first_on": SOON, "due_on": "2070-06-25", "time": "15:00",
         "text": "Spoke with Lee.", "address": "other@example.com", "file": ("contract.txt", b"We agree.")}
OTHERWISE = {"call": {"amount_minor": "", "pay_by": "", "time": ""}, "settlement": {"amount_minor": "850.00"},
             "plan-change": {"amount_minor": "300.00", "first_on": "2070-06-10"}, "dispute-end": {"amount_minor": ""}, "address": {"phone": "512-555-0199"}, "invoice": {"file": None}}
# These depend on the vault, the policy or a provider, which no page of a debt asks.  Their forms name the cause.
ELSEWHERE = {"erase", "document-withdrawal", "report-end", "unstop", "consent-end", "pay-link", "code", "autopay-stop", "debits", "letter"}
# Links to these appear with a task, a partner, a consumer or a forecast, or a form leads to them.
ON_OCCASION = """
/bureau/disputes /bureau/files /bureau/furnishers /bureau/search /compliance/bureaus/download
/compliance/bureaus/file /compliance/complaints /compliance/deadlines /compliance/violations /files /help
/help/search /ledger/blocks.csv /ledger/cases.csv /ledger/epochs.csv /ledger/members.csv /ledger/policies.csv
/ledger/records.csv /ledger/search /money/dropped /money/remittances /money/remittances.csv /money/remittances.pdf
/money/trust /next /people-questions /portfolio/forecast/models.json /portfolio/forecast/scores.csv
/portfolio/forecast/weeks.csv /portfolio/funnel.csv /requests /reviews /reviews/undone /search /settings/brand/sample
/settings/connections/accounts /settings/connections/finish /settings/connections/return /settings/connections/show
/settings/experiments/arms.csv /settings/guests/new-client /settings/members /settings/state-rules /settings/states
/sales/debts.csv /setup/messages /sign-in /sign-in/provider /sign-in/provider/return"""


@contextlib.contextmanager
def pages(member):
    server = serving.Server(member.node)
    server.environment = member.environment | {"TZ": ZONE}
    with server:
        yield paging.sign_in(server)


def forms_on(page, case):
    """The paths of the buttons, and of all forms."""
    def paths(links):
        found = [re.fullmatch(rf"/cases/{case}/([\w-]+)|/outbox/write/{case}", link.get("href")) for link in links]
        return [one[1] or "email" for one in found if one and one[1] not in ("dossier", "statement")]
    row = page.find("summary", "More").parent.parent
    return paths(link for link in row.all("a") if link.parent is row), paths(row.all("a"))


def fill(page, path):
    form = next(page.main.all("form"))
    fields = list(form.all("input", "textarea"))
    values = {field.get("name"): TYPED[field.get("name")] for field in fields if field.get("name") in TYPED and field.get("type") != "radio"}
    for field in fields:
        if field.get("type") == "radio" and not any("checked" in other.attributes for other in fields if other.get("name") == field.get("name")):
            values.setdefault(field.get("name"), field.get("value"))
    values |= {name: value for name, value in OTHERWISE.get(path, {}).items() if name in values or value}
    return paging.Form(page, next(form.all("button")), values)


def offered_forms_work(member, owner):
    """Each form gets an invoice of its own."""
    count = 32
    member.load([invoice(n, n, "900.00") for n in range(len(STATES) * count)])
    refused = []
    for place, (state, (words, buttons)) in enumerate(STATES.items()):
        def prepared(n, words=words, first=place * count):
            if words:
                member.tally(*(word.format(f"INV-{first + n}") for word in words))
            return member.ask("case", "show", f"INV-{first + n}")["case"]
        case = prepared(0)
        shown, offered = forms_on(owner.get(f"/cases/{case}"), case)
        same(shown, buttons.split(), f"the buttons of an invoice that is {state}")
        same(len(offered), len(set(offered)), f"the forms of an invoice that is {state}")
        for n, path in enumerate(sorted(set(offered) - ELSEWHERE - {"email"}), 1):
            answer = fill(owner.get(f"/cases/{prepared(n)}/{path}"), path).send(None)
            if answer.status != 200 and "or confirm it" not in answer.text:
                refused.append(f"{state}, {path}: {answer.text[:260]}")
    expect(not refused, "\n".join(refused))


def one_row_for_a_limit(member, owner):
    member.load([invoice(1, 1, "600.00"), invoice(2, 1, "500.00"), invoice(3, 2, "5000.00")])
    member.tally("customer", "limit", "K1", "--limit", "1,100.00")
    owner.get("/").lacks("credit limit")
    member.tally("customer", "limit", "K1", "--limit", "1,000.00")
    same([row["what"] for row in member.ask("work", "tasks")].count("over_limit"), 1, "the rows")
    form = owner.get("/").has("credit limit").follow("Hold or raise")
    owner.get("/customers?status=over-limit").has("Zebulon Works 1").lacks("Zebulon Works 2")
    expect(b"1000.00" in owner.get("/customers").follow("Download CSV").raw, "the limit in the CSV file")
    form.submit("Save", hold="on").has("Credit hold")
    owner.get("/").lacks("credit limit")
    same(recipients(member.send()), ["ap1", "ap2"], "reminders despite the hold")
    three_clicks(owner)


def three_clicks(owner):
    reached = new = set(owner.get("/").links)
    for _ in range(3):
        kinds = {paging.kind_of(path): path for path in sorted(new) if not path.startswith("/help")}
        new = {link for path in kinds.values() for link in owner.get(path, None).links} - reached
        reached = reached | new
    wanted = {path for method, path in page_routes.routes("staff") if method == "GET" and "{" not in path}
    same(sorted(wanted - {path.split("?")[0] for path in reached}), sorted(ON_OCCASION.split()), "the pages that no three clicks reach")


def statements(member):
    far = {"Due Date": "2070-12-01"}
    member.set("max_age: {list: 0}", "statements: {day: 7}")
    member.load([invoice(1, 1, "600.00", **far), invoice(2, 1, "500.00", **far), invoice(3, 2, **far), invoice(4, 3, Email="", **far),
                 invoice(5, 4, **far), invoice(6, 5, **far), invoice(7, 6, "900.00", **far),
                 *(invoice(n, n, Customer=name, Email="ap8@example.com", Street="8 Elm Street", **far)
                   for n, name in enumerate(("Juniper", "Juniper:North", "Juniper:South"), 8))])
    member.tally("plan", "INV-7", "--installments", "2", "--first", "2070-08-20")
    member.tally("hold", "INV-3")
    member.tally("pay", "INV-5", "100.00")
    sent, shown = {}, {}
    for day in (4, 5, 7, 8, 14, 20, 26, 32, 35, 36):  # June 7 is a Saturday
        for hour in (10, 11):
            before = len(member.server.messages)
            member.morning(day, hour)
            member.round()
            sent.setdefault(day, []).extend(member.server.messages[before:])
        shown[day] = {row["to"].split("@")[0]: row for row in member.ask("outbox") if row["step"] == "own_statement"}
        if day == 7:
            member.tally("pay", "INV-1", "600.00")
        if day == 32:
            member.tally("outbox", "skip", shown[day]["ap5"]["id"])
            member.tally("outbox", "edit", shown[day]["ap1"]["id"], "Happy July!")
    same({day: sorted((to, row["on"]) for to, row in rows.items()) for day, rows in shown.items() if rows},
         {day: [(to, on) for to in ("ap1", "ap5", "ap8")] for day, on in ((4, "2070-06-09"), (5, "2070-06-09"), (32, "2070-07-07"))},
         "the statements in the outbox")
    same({day: recipients(messages) for day, messages in sent.items() if messages}, {7: ["ap1", "ap5", "ap8"], 35: ["ap1", "ap8"]},
         "statements")
    for day, balance in ((7, "$1,100.00"), (35, "$500.00"), (35, "Happy July!")):
        text = text_of(next(message for message in sent[day] if message.recipients == ["ap1@example.com"]))
        expect(balance in text, text)


def quiet_week(build):
    with routine.member(build) as member:
        member.settings.write_text(member.settings.read_text().replace("live: false", "live: true") + "max_age: {list: 0}\n")
        member.go(0, 7)
        member.drop("lists/open.csv", routine.open_items({1: 100, 2: 200}))
        for day in range(14):
            if day == 7:
                before = len(member.summaries())
            for hour in (10, 19):
                member.go(day, hour)
                member.round()
        week = member.summaries()[before:]
        expect(len(week) == 1, f"the summaries of a week without tasks: {week}")


def owner_pages(build, _rng):
    for check in (one_row_for_a_limit, offered_forms_work):
        with sender(build) as member, pages(member) as owner:
            check(member, owner)
    with sender(build) as member:
        statements(member)
    quiet_week(build)
