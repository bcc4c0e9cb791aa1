"""Today names customers, forms take names, statements go out once a month, and a quiet week gives one summary."""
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
from test_staff import code_of

# Links to these appear with a task, a partner, a consumer or a forecast, or a form leads to them.
ON_OCCASION = """
/bureau/disputes /bureau/files /bureau/furnishers /bureau/search /compliance/bureaus/download
/compliance/bureaus/file /compliance/complaints /compliance/deadlines /compliance/violations /files /help
/help/search /ledger/blocks.csv /ledger/cases.csv /ledger/epochs.csv /ledger/members.csv /ledger/policies.csv
/ledger/records.csv /ledger/search /money/dropped /money/entries.csv
/money/remittances /money/remittances.csv /money/remittances.pdf
/money/trust /next /people-questions /portfolio/forecast/models.json /portfolio/forecast/scores.csv
/portfolio/forecast/weeks.csv /portfolio/funnel.csv /requests /reviews /reviews/undone /scrub /search /settings/brand/sample
/settings/connections/accounts /settings/connections/finish /settings/connections/return /settings/connections/show
/settings/experiments/arms.csv /settings/guests/new-client /settings/members /settings/state-rules /settings/states
/sales/debts.csv /setup/messages /sign-in /sign-in/provider /sign-in/provider/return"""


@contextlib.contextmanager
def pages(member):
    server = serving.Server(member.node)
    server.environment = member.environment | {"TZ": ZONE}
    with server:
        yield paging.sign_in(server)


def rows_on(today):
    return [row.text for row in today.main.all("li")]


def rows_name_customers(member, owner):
    """Each row's button leads to where it ends."""
    member.set("max_age: {list: 0}", "letters: {folder: letters}", "run: {settle_seconds: 0}")
    member.load([invoice(1, 1, "600.00", Email="", Street=""), invoice(2, 1, "50.00", Email="", Street=""), invoice(3, 2, "310.00", Email=""),
                 invoice(5, 4), invoice(6, 4, "-150.00")])
    member.tally("invoice", "INV-4", "100.00", "--due", "2070-07-01", "--customer", "K3", "--name", "Zebulon Works 3", "--state", "TX")
    member.tally("pay", "INV-4", "130.00")
    member.round()
    today = owner.get("/").lacks("step", "batch", "USD")
    for name, text in ((1, "owes $650.00, and did not get a message: no email address on file, and no mailing address on file"),
                       (2, "owes $310.00, and has a letter to print and mail"), (3, "paid twice or too much, and has $30.00 to get back")):
        same([text in row for row in rows_on(today) if row.startswith(f"Zebulon Works {name}")], [True], f"the rows of customer {name} in {today.text}")
    expect("Zebulon Works 4" not in today.find("h2", "Needs a person").parent.parent.text, f"credit needs a person: {today.text}")
    today.follow("Enter address").submit("Save details", email="ap1@example.com")
    today.follow("Print").submit("Mark as mailed")
    today.follow("Review").submit("refund")
    member.morning(0, 11)
    member.round()
    owner.get("/").lacks("Zebulon Works 1", "Zebulon Works 2", "Zebulon Works 3")


def names_and_words(member, owner):
    member.load([invoice(1, 1, "600.00"), invoice(2, 1, "300.00"), invoice(3, 2, Customer="Birch Cafe"), invoice(4, 3, Customer="Birch Cafe"),
                 invoice(5, 4), invoice(6, 5, "-20.00", Invoice="CM-1")])
    form = owner.get("/forms/invoice")
    same(sorted(option.get("value") for option in next(form.main.all("datalist")).all("option"))[:3],
         ["Birch Cafe (K2)", "Birch Cafe (K3)", "Zebulon Works 1"], "the picker's names")
    typed = {"amount_minor": "40.00", "due_on": "2070-07-01"}
    form.submit("Save invoice", 422, number="N-1", customer="birch cafe", **typed).has("fits 2 customers", "Birch Cafe (K2)", "Birch Cafe (K3)")
    for number, name, customer in (("N-1", "Birch Cafe (K3)", "K3"), ("N-2", "zebulon works 1", "K1"), ("N-3", "K2", "K2")):
        owner.get("/forms/invoice").submit("Save invoice", number=number, customer=name, **typed)
        same({row["number"]: row["customer"] for row in member.ask("query")}[number], customer, f"the customer that {name} means")

    first = owner.get("/search?q=INV-1")
    first.follow("Record a payment").submit("Save payment", amount_minor="100", scope="customer").has("The amount is $100.00. It went to INV-1.")
    first.follow("Agree on a payment plan").submit("Save plan", installments="2", first_on="2070-06-20", scope="customer") \
        .has("Installments: 2, for $840.00 in all. The first is due on Jun 20.")
    owner.get("/customers").has("On a plan")
    owner.get("/cases").has("On a plan").lacks("Resolution")
    member.tally("pay", "INV-5", "100.00")
    owner.get("/customers/" + member.ask("case", "show", "INV-5")["case"]).lacks("payment plan", "Withdraw an opt-out", "Remove a document", "pay link")
    heading, *lines = owner.get("/cases?stage=all").follow("Download CSV").raw.decode("utf-8-sig").splitlines()
    expect(heading.startswith("Account,Stage,") and "_" not in heading and any(line.startswith("CM-1,") for line in lines), f"{heading} {lines}")

    schedule = owner.get("/settings/schedule")
    schedule.submit("Preview the effect", 422, fee="25.00").has("“None” is chosen")
    schedule.submit("Preview the effect", fee_kind="flat", fee="25.00", fee_grace="10").submit("Save this schedule")
    owner.get("/settings/schedule").submit("Preview the effect", fee_kind="")


def staff_choices(member, owner):
    member.load([invoice(1, 1), invoice(2, 2)])
    clerk = paging.sign_in(owner.server, "clerk", "Chris Clerk")
    details = next(link for link in owner.get("/customers").follow("Zebulon Works 1").links if link.endswith("/details"))
    owner.get(details).submit("Save details", staff="chris.clerk")
    owner.get("/customers?status=no-staff").has("Zebulon Works 2").lacks("Zebulon Works 1")

    owner.post("/settings/staff/codes", 422, codes="required").has("your own authenticator app")
    page = owner.get("/settings/staff").lacks("Require it").follow("set up your own app")
    key = next(field.get("value") for field in page.main.all("input") if field.get("name") == "key")
    page.submit("Turn codes on", password=paging.PASSWORD, code=code_of(key, int(member.now.timestamp()) // 30 + 1))
    owner.get("/settings/staff").submit("Require it of all staff")
    same(clerk.get("/customers").path, "/account/codes", "where a password alone leads")
    owner.get("/compliance/security").has("Codes required")
    owner.get("/settings/staff").submit("Make it optional")
    same(clerk.get("/customers").path, "/customers", "the clerk's page afterward")

    owner.get("/settings/staff").follow("Chris Clerk").submit("Remove this account", sure="on")
    owner.get("/customers?status=no-staff").has("Zebulon Works 1", "Zebulon Works 2")


def what_messages_repeat(member, owner):
    """A statement adds up all that is open, and announces a late fee.  Only one reminder tells of a returned check."""
    owner.get("/settings/schedule").submit("Preview the effect", fee_kind="flat", fee="25.00", fee_grace="20").submit("Save this schedule")
    member.set("max_age: {list: 0}", "run: {settle_seconds: 0}")
    member.load([invoice(1, 1, "600.00"), invoice(2, 1, "500.00", **{"Due Date": "2070-12-01"}), invoice(3, 2)])
    member.tally("pay", "INV-3", "60.00", "--ref", "P3", "--method", "check", "--date", "2070-05-30")
    owner.get("/search?q=INV-3").follow("Reverse a payment").submit("Reverse payment", reason="bounced").has("The amount is $60.00")
    member.morning(0, 11)
    member.round()
    member.morning(4)
    member.tally("outbox", "write", "K1", "--standard", "statement")
    text = " ".join(text_of(member.send()[0]).split())
    expect(re.search(r"Total\W+1,100.00", text) and "not part of this total" not in text and "Late fee of $25.00" in text, text)
    for day in (7, 14, 21, 28):
        member.morning(day)
        member.send(code=None)
    texts = [" ".join(text_of(one).split()) for one in member.server.messages if one.recipients == ["ap2@example.com"]]
    same(["was returned by the bank, so $60.00 no longer counts" in text for text in texts][:2], [True, False], "the returned check in reminders")
    expect(not any("returned" in text for text in texts[1:]), texts)


def pages_keep_up(member, owner):
    """On the day of an upload, and after a month was closed, the pages say what is so now."""
    old = {"Invoice Date": "2070-02-01", "Due Date": "2070-03-01"}
    rows = [invoice(1, 1, "600.00", **old), invoice(2, 2, "200.00", **old), invoice(3, 2, "300.00", **old), invoice(4, 3, "400.00", **old)]

    def on_day(day):
        member.morning(day)
        return paging.sign_in(owner.server, name=f"Owner {day}")

    member.set("run: {settle_seconds: 0}")
    member.load(rows)
    owner = on_day(14)
    member.send(code=8)
    owner.get("/sending").has("Live, but held")
    member.tally("pay", "INV-4", "150.00", "--date", "2070-06-13")
    member.load([*rows[:3], invoice(4, 3, "250.00", **old), invoice(5, 4, **old)])
    owner.get("/sending").has("Live: messages go").lacks("Messages are held", "Live, but held")
    member.tally("outbox", "approval", "all")
    member.round()
    owner.get("/search?q=INV-5").has("No reminder yet", "Next: send a reminder", "once it is approved")
    member.tally("outbox", "approval", "none")
    member.send(code=None)
    page = owner.get("/search?q=INV-5").lacks("No reminder yet")
    page.has("Next: send a demand letter", "It waits, because the demand follows 10 days after the first reminder")
    owner.get("/search?q=INV-4").has("Next: send a reminder", "The email waits: the last list may lack a recent payment")
    same(member.ask("customer", "statement", "K1")["until"], str(member.now.date()), "the date of a statement without an entry today")

    member.tally("pay", "INV-2", "250.00", "--ref", "71")
    customer = owner.get("/customers").follow("Zebulon Works 2")
    customer.follow("Record a refund").has("$50.00 of credit").lacks("$300.00", "Paid")
    customer.follow("Reverse a payment").submit("Reverse payment", reason="error")
    member.tally("dispute", "INV-3", "100.00", "--reason", "goods")
    owner.get("/search?q=INV-3").follow("End a dispute").submit("End dispute", outcome="upheld").has("The balance is now $200.00")
    owner.get("/outbox").has("Answer to a dispute").lacks("$0.00")

    member.morning(28)  # Monday, June 30
    member.tally("pay", "INV-1", "600.00", "--ref", "72", "--date", "2070-06-27")
    owner = on_day(29)
    member.tally("month", "close", "2070-06")
    member.tally("pay", "reverse", "INV-1", "--reason", "bounced")
    member.tally("pay", "INV-5", "40.00")
    same(owner.get("/").has("1 payment since Monday").figure("Collected this week"), "$40.00", "the week in which a closed month's check bounced")


def a_rejected_dispute(member, _owner):
    """The answer goes first, and the reminder that was due keeps its distance."""
    member.set("max_age: {list: 0}")
    member.load([invoice(1, 1)])
    member.tally("dispute", "INV-1", "--reason", "goods")
    member.morning(1)
    member.tally("dispute", "resolve", "INV-1", "rejected")
    subjects = []
    for day, hour in ((1, 11), (1, 12), (2, 10), (7, 10), (14, 10)):
        member.morning(day, hour)
        subjects.append([message.parsed["Subject"] for message in member.send(code=None)])
    expect([len(found) for found in subjects[:3]] == [1, 0, 0] and "dispute" in subjects[0][0] and any(subjects[3:]), f"the subjects of each pass: {subjects}")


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
    member.tally("pay", "INV-3", "10.00")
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
    for check in (one_row_for_a_limit, rows_name_customers, names_and_words, staff_choices, what_messages_repeat, a_rejected_dispute,
                  pages_keep_up):
        with sender(build) as member, pages(member) as owner:
            check(member, owner)
    with sender(build) as member:
        statements(member)
    quiet_week(build)
