"""A clerk's day: what is due, for whom, and what becomes of it.

work     one creditor's morning with debts of several customers, typed as a person types it.
approvals  what waits for a member's word: a proposal, a debtor's offer, a debt that it is offered.
collector  an agency's notice and call: nothing that it records breaks a rule.
letters  what goes to a letter house and a dialer: one letter for each person; what comes back, once.
"""
import contextlib
import csv
import datetime
import json
import os
import shutil
import sqlite3
import subprocess

import privacy
from begin import Ledger
from consortium import Consortium, expect, wait_until
from small import EXAMPLES

COLUMNS = ("Invoice", "Customer No", "Customer", "Street", "City", "State", "ZIP", "Phone", "Email", "Invoice date",
           "Due date", "Amount")
# What each customer owes; the clerk's own numbers, and nothing of it on the ledger.
ANN = ("K-17", "Ann Able", "12 Elm Street", "Austin", "TX", "78701", "512-555-0101", "ann@example.org")
BO = ("K-18", "Bo Burns", "3 Oak Road, Apt. 4", "Buffalo", "NY", "14201", "716-555-0102", "")
CY = ("K-19", "=Cy Cole", "9 Pine Lane", "Reno", "NV", "89501", "775-555-0103", "cy@example.org")
DEBTS = (("RE-1001", *ANN, "2025-04-01", "2025-05-01", "1500.00"), ("RE-1002", *ANN, "2025-04-01", "2025-05-01", "80.50"),
         ("RE-1003", *BO, "2025-04-01", "2025-05-11", "220.00"), ("RE-1004", *CY, "2025-04-01", "2025-05-21", "310.25"),
         ("RE-1005", *CY, "2025-04-01", "2025-06-20", "99.00"))


def policy_alone(ledger, change=str):
    """The consumer policy whose steps do not wait (test_waiting.py has those that do), without agencies."""
    path = os.path.join(ledger.base, "us-consumer.yaml")
    with open(os.path.join(EXAMPLES, "portfolio", "policies", "us-consumer.yaml"), encoding="utf-8") as file:
        parts = change(file.read()).split("\n\n")
    alone = [part for part in parts if "do: offer_placement" not in part]
    with open(path, "w", encoding="utf-8") as file:
        file.write("\n".join(line for line in "\n\n".join(alone).split("\n") if not line.startswith(("agencies:", "  agency-"))))
    return path


def begin(ledger, debts=DEBTS, policy=None):
    """The member, its node and its open invoices."""
    policy = policy or policy_alone(ledger)
    acme = ledger["acme"]
    ledger.tally("init", "acme", "--policy", policy, "--address", f"127.0.0.1:{acme.port}", "--first-day",
                 "2025-04-01", "--dir", "acme")
    acme.start()
    wait_until(lambda: acme.status() or not acme.running(), 30, "the node to answer")
    with open(os.path.join(ledger.base, "invoices.csv"), "w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows((COLUMNS, *debts))
    ledger.tally("import", "invoices.csv", "--suggest-map", "--policy", "us-consumer", "--currency", "USD", "--out",
                 "invoices.yaml")
    ledger.tally("import", "invoices.csv", "--map", "invoices.yaml")


def begin_writing(ledger, debts=DEBTS, policy=None):
    """A letter to a consumer in New York needs a phone number."""
    begin(ledger, debts, policy)
    ledger.tally("license", "set", "NY", "--phone", "518-555-0100")


def due(ledger, *more):
    """The list as (kind, own number, customer)."""
    return [(row["kind"], row.get("number"), row.get("customer")) for row in ledger.tally("work", "--json", *more)]


def says(ledger, wanted, *more):
    found = due(ledger, *more)
    expect(found == wanted, f"to do: {found}, not {wanted}")


def morning(ledger):
    """By kind, oldest and largest first, with the clerk's own numbers; on a terminal in 80 columns."""
    says(ledger, [])
    expect("The next steps are on 2025-04-24, for 2 of your cases." in ledger.tally("work"), "nothing says what comes next")
    expect("work_today has no row" in ledger.tally("book", "work_today"), "an empty view says nothing")
    ledger.tally("day", "close", "--until", "2025-05-31")
    calls = [("call", "RE-1001", "K-17"), ("call", "RE-1002", "K-17")]
    reminders = [("reminder", "RE-1004", "K-19"), ("reminder", "RE-1003", "K-18")]
    says(ledger, calls + reminders)
    says(ledger, reminders, "--kind", "reminder")
    says(ledger, calls[:1], "--limit", "1")
    shown = ledger.tally("work")
    expect("4 to do, all new on 2025-05-31" in shown and "2 calls, 2 reminders" in shown, f"the list begins with {shown}")
    expect("1,500.00 USD" in shown and max(map(len, shown.splitlines())) <= 80, f"no list for a terminal: {shown}")
    table = list(csv.DictReader(ledger.tally("work", "--csv").splitlines()))
    expect(table[0]["owed_minor"] == "150000" and len(table[0]["case"]) == 32, f"for programs: {table[0]}")


def submit(ledger, kind, number, day, *fields):
    sets = [word for field in fields for word in ("--set", field)]
    return ledger.tally("submit", kind, "--case", number, "--map", "invoices.yaml", "--date", day, *sets)


def answers(ledger):
    """What was done leaves the list, what was tried in vain comes back, what a step made idle does not."""
    submit(ledger, "NOTICE", "RE-1003", "2025-06-01", "kind=undeliverable", "channel=letter")
    submit(ledger, "NOTICE", "RE-1004", "2025-06-01", "kind=reminder", "channel=letter")
    submit(ledger, "CONTACT_ATTEMPT", "RE-1001", "2025-06-01", "channel=call", "outcome=no_answer")
    submit(ledger, "CONTACT_ATTEMPT", "RE-1002", "2025-06-01", "channel=call", "outcome=conversation")
    says(ledger, [("reminder", "RE-1003", "K-18")])
    ledger.tally("day", "close", "--until", "2025-06-01")
    says(ledger, [("call", "RE-1001", "K-17"), ("reminder", "RE-1003", "K-18")])
    submit(ledger, "DISPUTE_OPENED", "RE-1003", "2025-06-02", "dispute=d1", "regime=contract", "reason=amount")
    says(ledger, [("call", "RE-1001", "K-17"), ("dispute_answer", "RE-1003", "K-18")])
    submit(ledger, "DISPUTE_RESOLVED", "RE-1003", "2025-06-02", "dispute=d1", "outcome=rejected")
    says(ledger, [("call", "RE-1001", "K-17"), ("reminder", "RE-1003", "K-18")])
    submit(ledger, "PAYMENT", "RE-1003", "2025-06-02", "amount_minor=22000", "method=check")
    says(ledger, [("call", "RE-1001", "K-17")])


BANK = """Account 4711;;;
Booking date;Name;Purpose;Amount
06/02/2025;ANN ABLE;Invoice re 1001, first part;500.00
06/13/2025;BO BURNS;thanks;75.00
06/13/2025;CITY UTILITIES;power;-212.40
"""


def paid(ledger):
    """A bank's list needs no editing beside the invoices' mapping; a payment that names no invoice is left to the clerk."""
    with open(os.path.join(ledger.base, "bank.csv"), "w", encoding="utf-8") as file:
        file.write(BANK)
    ledger.tally("import", "bank.csv", "--suggest-map", "--map", "invoices.yaml", "--out", "bank.yaml")
    counts = ledger.tally("import", "bank.csv", "--map", "bank.yaml", code=8)
    with open(os.path.join(ledger.base, "bank.quarantine.csv"), encoding="utf-8") as file:
        kept = list(csv.reader(file))
    expect(len(kept) == 2 and kept[1][2] == 'there is no case in: "thanks"', f"kept back: {kept}, {counts}")
    shown = ledger.tally("case", "show", "RE-1001", "--json")
    expect(shown["paid_minor"] == 50000 and shown["owed_minor"] == 100000, f"after a payment: {shown}")


def named(ledger):
    """Commands take the clerk's own number for a case, and say it; one that means none is an error."""
    shown = ledger.tally("case", "show", "RE-1001", "--json")
    expect((shown["number"], shown["customer"]) == ("RE-1001", "K-17"), f"the case of RE-1001: {shown}")
    expect(ledger.tally("case", "show", shown["id"], "--json") == shown, "the case by its id is another one")
    ledger.tally("submit", "PREFERENCES", "--case", "RE-1001", "--date", "2025-06-02", "--set", "zones=America/Chicago")
    expect('"RE-9" is neither 32 hex digits' in ledger.tally("case", "show", "RE-9", code=2), "RE-9 names a case")
    ledger.environment["COLUMNS"] = "80"
    for words in (("query",), ("report", "timers"), ("decisions",), ("case", "history", "RE-1001")):
        seen = ledger.tally(*words)
        expect(max(map(len, seen.splitlines())) <= 80, f"{words} is too wide: {seen}")
    del ledger.environment["COLUMNS"]
    with open(os.path.join(ledger.base, "invoices.yaml"), encoding="utf-8") as file:
        text = file.read()
    with open(os.path.join(ledger.base, "other.yaml"), "w", encoding="utf-8") as file:
        file.write(text.replace("\ncase:\n", "\ncase:\n  salt: another\n"))
    ledger.tally("book", "names", "invoices.csv", "--map", "other.yaml")
    expect(ledger.tally("case", "show", "RE-1001", "--json")["id"] == shown["id"], "another salt hides RE-1001")


def damage(path):
    """The pages of one table: what else is asked for is there."""
    with contextlib.closing(sqlite3.connect(path)) as base:
        base.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        page, = base.execute("SELECT rootpage FROM sqlite_master WHERE name = 'payment'").fetchone()
        size, = base.execute("PRAGMA page_size").fetchone()
    with open(path, "r+b") as file:
        file.seek((page - 1) * size)
        file.write(b"\xff" * size)


def taught(ledger):
    """A book that is made anew has all names; lost ones come back from the vault."""
    folder = os.path.join(ledger["acme"].dir, "records")
    books = {name for name in os.listdir(folder) if name.startswith("book-")}
    expect(len(books) == 1, f"the folder of books has {os.listdir(folder)}")
    for name in books:
        damage(os.path.join(folder, name))
    expect("rebuild" in ledger.tally("book", "recoveries", code=11), "a damaged book says nothing of how to go on")
    says(ledger, [("call", "RE-1001", "K-17")])
    for name in set(os.listdir(folder)) - {"place"}:
        os.unlink(os.path.join(folder, name))
    ledger.tally("records", "recover", "--yes")
    learnt = [ledger.tally("book", "names", "invoices.csv", "--map", "invoices.yaml", "--json")["learnt"] for _ in range(2)]
    expect(learnt == [0, 0], f"learnt: {learnt}")
    says(ledger, [("call", "RE-1001", "K-17")])
    restored(ledger, folder)


def learn(ledger, debt, customer):
    with open(os.path.join(ledger.base, "one.csv"), "w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows((COLUMNS, (debt[0], customer, *debt[2:])))
    ledger.tally("book", "names", "one.csv", "--map", "invoices.yaml")


def restored(ledger, folder):
    """After the file of numbers came back from a backup the book has what it had, and what is learnt since."""
    path = os.path.join(folder, "records.db")
    shutil.copy(path, path + ".backup")
    for debt, customer in zip(DEBTS[:2], ("K-8001", "K-8002"), strict=True):
        learn(ledger, debt, customer)
    due(ledger)
    os.replace(path + ".backup", path)
    ledger.tally("records", "recover", "--yes")
    for debt, customer in zip(DEBTS[2:4], ("K-9001", "K-9002"), strict=True):
        learn(ledger, debt, customer)
        due(ledger)
    book = next(os.path.join(folder, name) for name in os.listdir(folder) if name.startswith("book-") and name.endswith(".db"))
    with contextlib.closing(sqlite3.connect(book)) as base:
        found = {customer for customer, in base.execute("SELECT customer FROM name")}
    expect({"K-8002", "K-9001", "K-9002"} <= found, f"after a backup the book has {sorted(found)}")
    for debt in DEBTS[:4]:
        learn(ledger, debt, "K-0")
        learn(ledger, debt, debt[1])


def work(build, rng):
    """The work list shows what is due until it is done."""
    with Ledger(build) as ledger:
        begin(ledger)
        morning(ledger)
        answers(ledger)
        taught(ledger)
        paid(ledger)
        named(ledger)


# ---- letters and calls ----

# The same person under another number; somebody who moved away; one who refuses noon and the evening.
TWIN = ("K-77", "BO BURNS", "3 Oak Road Apt 4", "Buffalo", "NY", "14201", "", "")
GONE = ("K-20", "Di Dee", "", "Reno", "NV", "89501", "", "di@example.org")
MORE = (("RE-2001", *TWIN, "2025-04-01", "2025-05-11", "900.00"), ("RE-2002", *GONE, "2025-04-01", "2025-05-21", "70.00"),
        ("RE-2003", *ANN, "2025-03-20", "2025-04-16", "45.00"))


def given(ledger, way, *more):
    """The file for others, by own number, and how many were left out for which reason."""
    found = ledger.tally("work", "--for", way, "--json", *more)
    return {row["number"]: row for row in found[way]}, {row["reason"].split(":")[0]: row["numbers"] for row in found["left_out"]}


def reads(ledger):
    return [row["case"] for row in ledger.tally("vault", "log", "--json") if row["purpose"] == "letter"]


def born_alike(ledger, *numbers):
    """A name and an address alone could be a namesake's."""
    for number in numbers:
        ledger.tally("vault", "put", number, "--add", "--field", "born=1975-03-04")


def one_letter_each(ledger):
    born_alike(ledger, "RE-1003", "RE-2001")
    first = ledger.tally("work", "--for", "letters", "--limit", "1", "--json")
    expect([row["number"] for row in first["letters"]] == ["RE-2003"] and len(reads(ledger)) == 3,
           f"one letter about three debts reads the data of {reads(ledger)}: {first}")
    submit(ledger, "HOLD_SET", "RE-1004", "2025-06-01", "hold=manual", "reason=x")
    seen = ledger.tally("work", "--for", "letters")  # a look, which gives nothing away
    expect("nothing is exported yet" in seen and max(map(len, seen.splitlines())) <= 80, f"a look at letters: {seen}")
    expect("no day after 2025-05-31 is closed yet" in seen, f"nobody is told that the letters are of an old day: {seen}")
    letters, left = given(ledger, "letters")
    expect(set(letters) == {"RE-2001", "RE-2003"}, f"letters for {sorted(letters)}")
    expect(left == {"HO-01": ["RE-1004"], "no address in the vault": ["RE-2002"]}, f"left out: {left}")
    twice, demand = letters["RE-2001"], letters["RE-2003"]
    expect((twice["others"], twice["together"]) == ("RE-1003 220.00 USD", "1120.00"), f"two debts of one person: {twice}")
    expect((demand["kind"], demand["owed"], demand["pay_by"]) == ("demand", "45.00", "2025-06-15"), f"a demand: {demand}")
    expect(demand["others"] == "RE-1001 1500.00 USD; RE-1002 80.50 USD", f"beside a demand stand {demand['others']}")
    expect((demand["itemised"], demand["itemised_on"]) == ("45.00", ""), f"a lone Amount is dated back: {demand}")
    table, said = ledger.tally("work", "--for", "letters", "--csv").split("letters: ")
    expect("3 Oak Road" in table and "do not send both" in said and "left out: 1, HO-01" in said, f"the same list a second time: {table}{said}")
    with open(os.path.join(ledger.base, "letters.csv"), "w", encoding="utf-8") as file:
        file.write(table)
    _, left = given(ledger, "email")
    expect("already exported for letters, no result yet" in left, f"a mail beside a letter: {left}")


def come_back(ledger):
    """The list itself says that its letters were sent; one comes back, and waits for a new address."""
    done = ledger.tally("work", "done", "letters.csv", "--json")
    expect((done["rows"], done["sent"], done["rejected"]) == (2, 3, 0), f"letters sent: {done}")
    again = ledger.tally("work", "done", "letters.csv", "--json")
    expect((again["sent"], again["known"]) == (0, 3), f"the same file twice: {again}")
    kinds = [row["type"] for row in ledger.tally("case", "history", "RE-2003", "--map", "invoices.yaml", "--json")]
    expect("DEMAND_LETTER" in kinds, f"a demand is recorded as {kinds}")
    says(ledger, [("reminder", "RE-1004", "K-19"), ("reminder", "RE-2002", "K-20")], "--kind", "reminder")
    with open(os.path.join(ledger.base, "letters.csv"), encoding="utf-8") as file:
        reference = next(row["reference"] for row in csv.DictReader(file) if row["number"] == "RE-2001")
    with open(os.path.join(ledger.base, "back.csv"), "w", encoding="utf-8") as file:
        file.write(f"Reference;Status;Date\n{reference};undeliverable;2025-06-04\nnone;sent;2025-06-04\n")
    ledger.tally("work", "done", "back.csv", code=8)
    with open(os.path.join(ledger.base, "empty.csv"), "w", encoding="utf-8"):
        expect("the file is empty" in ledger.tally("work", "done", "empty.csv", code=4), "an empty file is taken")
    expect(("reminder", "RE-2001", "K-77") in due(ledger), "a reminder that came back is taken for sent")
    _, left = given(ledger, "letters")
    expect("the last one was returned" in left, f"a letter goes to the wrong address again: {left}")
    ledger.tally("work", "done", "letters.csv")
    ledger.tally("vault", "put", "RE-2001", "--add", "--field", "phone=716-555-0199")
    expect("RE-2001" in given(ledger, "letters")[1]["the last one was returned"], "a telephone corrects an address")
    ledger.tally("vault", "put", "RE-2001", "--map", "invoices.yaml", "--add", "--field", "street=8 New Street")
    letters, _ = given(ledger, "letters")
    expect(letters["RE-2001"]["street"] == "8 New Street", f"after the address was corrected: {letters}")
    with open(os.path.join(ledger.base, "second.csv"), "w", encoding="utf-8") as file:
        file.write(f"reference\n{letters['RE-2001']['reference']}\n")
    second = ledger.tally("work", "done", "second.csv", "--result", "sent", "--json")
    expect((second["sent"], second["known"]) == (1, 0), f"a second letter on the day of the first: {second}")
    expect(("reminder", "RE-2001", "K-77") not in due(ledger), "the second letter is asked for again")


def calls(ledger):
    """One call for all debts of a person, in hours that suit; who did not answer is called the next day."""
    submit(ledger, "PREFERENCES", "RE-1002", "2025-06-01", "zones=America/Chicago", "quiet_from_min=600",
           "quiet_to_min=700")
    found, _ = given(ledger, "calls")
    expect(set(found) == {"RE-1001"}, f"calls for {sorted(found)}")
    call = found["RE-1001"]
    expect((call["phone"], call["time_zone"], call["call_from"], call["call_to"]) ==
           ("512-555-0101", "America/Chicago", "12:00", "21:00"), f"a call: {call}")
    with open(os.path.join(ledger.base, "calls.csv"), "w", encoding="utf-8") as file:
        file.write(f"reference,result,time\n{call['reference']},no answer,12:30\n")
    done = ledger.tally("work", "done", "calls.csv", "--json")
    expect((done["sent"], ledger.tally("work", "done", "calls.csv", "--json")["sent"]) == (2, 0), f"a call: {done}")
    says(ledger, [], "--kind", "call")
    ledger.tally("day", "close", "--until", "2025-06-01")
    says(ledger, [("call", "RE-1001", "K-17"), ("call", "RE-1002", "K-17")], "--kind", "call")


# One number for whoever buys once; Gus is late, but nothing is due of him.
ONCE = (("RE-3001", "99999", "Eve Eaton", "5 High Street", "Albany", "NY", "12201", "", "", "2025-04-01", "2025-05-11", "10.00"),
        ("RE-3002", "99999", "Flo Finch", "6 High Street", "Albany", "NY", "12201", "", "", "2025-04-01", "2025-05-11", "20.00"),
        ("RE-3003", "99999", "Gus Green", "7 High Street", "Albany", "NY", "12201", "", "", "2025-04-01", "2025-05-30", "40.00"),
        ("RE-3004", "99999", "Eaton, Eve", "5 High Street", "Albany", "NY", "12201", "", "", "2025-04-01", "2025-05-30", "80.00"),
        ("RE-3005", *TWIN, "2025-04-01", "2025-05-11", "101.00"), ("RE-3006", *TWIN, "2025-04-01", "2025-05-30", "102.00"))


def one_number(ledger):
    """Nobody reads of another one's debts because both have the same customer's number."""
    born_alike(ledger, "RE-1003", "RE-3005", "RE-3006")
    letters, _ = given(ledger, "letters")
    others = {number: row["others"] for number, row in letters.items() if row["customer"] == "99999"}
    expect(others == {"RE-3001": "RE-3004 80.00 USD", "RE-3002": ""},
           f"letters to who bought once: {letters}")
    expect(letters["RE-1003"]["others"] == "RE-3005 101.00 USD; RE-3006 102.00 USD", f"under two numbers: {letters['RE-1003']}")


# A demand while reminders go on.
EARLY = """  - id: consumer.demand-early
    citation: Policy of the consortium, demand at 10 days past due
    stages: [overdue, reminding]
    when: {since: due_on, days: 10}
    times: 5
    do: {action_due: demand}

"""


def two_steps(ledger):
    """A debt for which two things are due is one debt, and owed once."""
    before = "  - id: consumer.reminder-3\n"
    begin_writing(ledger, policy=policy_alone(ledger, lambda text: text.replace(before, EARLY + before)))
    ledger.tally("day", "close", "--until", "2025-05-31")
    expect({("demand", "RE-1003", "K-18"), ("reminder", "RE-1003", "K-18")} <= set(due(ledger)), "there are no two steps")
    found, _ = given(ledger, "letters")
    letter = found["RE-1003"]
    expect((letter["kind"], letter["others"], letter["together"]) == ("demand", "", "220.00"), f"two steps: {letter}")


def take(ledger, text, *more, code=0):
    """Counts of a file of results, or what is said against it."""
    with open(os.path.join(ledger.base, "taken.csv"), "w", encoding="utf-8") as file:
        file.write(text + "\n")
    return ledger.tally("work", "done", "taken.csv", "--json", *more, code=code)


def recorded(ledger, number, kind):
    return [row for row in ledger.tally("case", "history", number, "--json") if row["type"] == kind]


def not_written(ledger):
    with open("/dev/full", "w", encoding="utf-8") as full:
        done = subprocess.run([ledger.tally_path, "work", "--for", "letters", "--csv"], cwd=ledger.base, timeout=60,
                              env=ledger.environment, stdout=full, stderr=subprocess.DEVNULL, check=False)
    expect(done.returncode == 13 and "no result yet" not in ledger.tally("work", "--for", "email"),
           "letters that were never written count as given out")
    expect("--for calls --csv" in ledger.tally("work", "--help"), "the example makes a file without references")


def two_lists(ledger):
    """A reference stands for what its letter said."""
    def demand(*more):
        return given(ledger, "letters", *more)[0]["RE-2003"]["reference"]
    first, longer = demand(), demand("--deadline", "30")
    expect(demand() == first, "the same letter has a new reference")
    submit(ledger, "PAYMENT", "RE-2003", "2025-06-01", "amount_minor=500", "method=check")
    expect(len({first, longer, demand()}) == 3, "letters that differ have one reference")
    expect("more than is owed" in take(ledger, f"reference,result,date\n{first},sent,2025-06-02", code=8), "a stale demand")
    letter = json.dumps(recorded(ledger, "RE-2003", "DEMAND_LETTER"))
    expect("4500" in letter and "2025-06-15" in letter, f"the first letter is recorded as {letter}")
    expect("before 2025-06-02" in take(ledger, f"reference,result,date\n{first},returned,2025-06-01", code=8), "back early")
    take(ledger, f"reference,Result Code\n{first},undeliverable")
    expect([row["date"] for row in recorded(ledger, "RE-2003", "NOTICE")] == ["2025-06-02"], "back before it was sent")


def headings(ledger):
    """What is in doubt is refused, with the option that settles it."""
    found, _ = given(ledger, "letters")
    one, other = found["RE-2001"]["reference"], found["RE-1004"]["reference"]
    for columns, cells, code, hint in (("Print status,Delivery status", "printed,returned", 4, "--result-column"),
                                       ("Date Sent,Returned", "2025-06-03,yes", 4, "--result-column"),
                                       ("Remark", "came back", 4, "--result sent"), ("result", "", 8, '"field": "result"'),
                                       ("result,Export date", "sent,2025-06-03", 4, "--date-column"),
                                       ("result,date", "sent,06/07/2025", 8, '"field": "date_order"')):
        expect(hint in take(ledger, f"reference,{columns}\n{one},{cells}", code=code), f"no {hint} for {columns}")
    swapped = f"reference,result,date\n{one},sent,06/03/2025\n{other},sent,25/06/2025"
    expect("line 3 has the day first" in take(ledger, swapped, "--date-order", "mdy", code=4), "the order is contradicted")
    expect("in the future" in take(ledger, f"reference,result\n{one},sent", "--date", "2162-12-21", code=2), "a far day")
    take(ledger, f"reference,Date Sent,Returned\n{one},06/03/2025,yes", "--result-column", "Returned", "--date-order", "mdy")
    take(ledger, f"reference,result,date\n{other},returned,\n{other},sent,2025-06-03")
    for number in ("RE-2001", "RE-1004"):
        notices = recorded(ledger, number, "NOTICE")
        expect([row["date"] for row in notices] == ["2025-06-03"] * 2, f"sent and returned: {notices}")


def attempts(ledger):
    """Each attempt counts once for both debts, however its moment is written."""
    call = given(ledger, "calls")[0]["RE-1001"]["reference"]
    def rows(columns, *cells):
        return take(ledger, "\n".join([f"reference,result,{columns}"] + [f"{call},{cell}" for cell in cells]))["sent"]
    sent = [rows("time", *["no answer,"] * 3, "busy,14:30", "conversation,14:30", "busy,14:30:05") for _ in range(2)]
    expect(sent == [12, 0], f"six attempts, twice: {sent}")
    forms = ("2025-06-22 14:30,", ",2025-06-22T14:30", "6/22/2025,2:30 PM", "22.06.2025,14:30:00", "2025/06/22,14:30",
             "22 Jun 2025,14:30")
    expect(rows("date,time", *[f"Left message,{form}" for form in forms]) == 2, "one moment is read as several")
    expect(rows("Promise date,Call date,Talk time,Start time", "voicemail,2025-06-30,2025-06-22,03:12,14:30") == 0,
           "a promise or a duration is taken for the moment of the call")
    expect("date = Call date, time = Start time" in ledger.tally("work", "done", "taken.csv"), "the columns are not named")


def closed_early(ledger):
    """Today is closed, so the list is tomorrow's: what is done today is today's all the same."""
    now = datetime.datetime.now(datetime.UTC)
    ledger.environment["TZ"] = f"NOON{now.hour - 12:+}"  # far from midnight
    today, yesterday, late = (str(now.date() - datetime.timedelta(days=days)) for days in (0, 1, 20))
    begin_writing(ledger, (("RE-1", *BO, "2025-04-01", late, "220.00"),))
    expect("before it is over" not in ledger.tally("day", "close", "--until", yesterday), "yesterday is not over")
    expect("before it is over" in ledger.tally("day", "close"), "today is closed without a word")
    expect("closed already" in ledger.tally("work"), "nothing says that the list is tomorrow's")
    text = f"reference,result\n{given(ledger, 'letters')[0]['RE-1']['reference']},sent"
    expect("in the future" in take(ledger, text, code=8), "a letter was sent tomorrow")
    expect(f"{yesterday} is before {today}" in take(ledger, text, "--date", yesterday, code=8), "the days are not named")
    expect(take(ledger, text, "--date", today)["sent"] == 1 and due(ledger) == [], "today's letter is refused")


def letters(build, rng):
    """Vendor exports have one letter or call for each person."""
    with Ledger(build) as ledger:
        begin_writing(ledger, DEBTS + MORE)
        ledger.tally("day", "close", "--until", "2025-05-31")
        one_letter_each(ledger)
        come_back(ledger)
        calls(ledger)
    with Ledger(build) as ledger:
        begin_writing(ledger, DEBTS + ONCE)
        ledger.tally("day", "close", "--until", "2025-05-31")
        one_number(ledger)
    with Ledger(build) as ledger:
        two_steps(ledger)
    with Ledger(build) as ledger:
        begin_writing(ledger, DEBTS + MORE)
        ledger.tally("day", "close", "--until", "2025-05-31")
        not_written(ledger)
        two_lists(ledger)
        headings(ledger)
        attempts(ledger)
    with Ledger(build) as ledger:
        closed_early(ledger)


# ---- approvals ----

def waits(node, *wanted):
    found = [(row["what"], row["answer"].split()[:3]) for row in node.ask("work", "approvals")]
    expect(found == [(what, answer.split()) for what, answer in wanted], f"for {node.member} waits {found}")


def approvals(build, rng):
    """Proposals and offers wait for the member that must answer."""
    members = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("agency-b", "agency"))
    with Consortium(build, members=members) as consortium:
        creditor, agency = consortium.start()["creditor"], consortium["agency-a"]
        privacy.prepare(consortium)
        privacy.agreement(consortium, privacy.CASE)
        waits(creditor)
        policy = os.path.join(consortium.base, "next.yaml")
        with open(policy, "w", encoding="utf-8") as file:
            file.write(privacy.POLICY.replace("version: 1", "version: 2"))
        change = agency.ask("policy", "propose", policy)["change"]
        consortium.agree()
        waits(creditor, ("policy", "tally policy approve"))
        waits(agency)  # which has approved by proposing
        creditor.run("policy", "approve", change)
        waits(creditor)
        privacy.submit(creditor, "SETTLEMENT_COUNTER", privacy.CASE, "2000-01-02", "amount_minor=9000", ref="less")
        waits(creditor, ("offer of a debtor", "tally submit SETTLEMENT_OFFER"))
        expect(creditor.ask("work", "approvals")[0]["owed_minor"] == 9000, "nobody sees what the debtor offers")
        privacy.submit(creditor, "SETTLEMENT_OFFER", privacy.CASE, "2000-01-02", "amount_minor=9000",
                       "pay_by_on=2000-02-01", "expires_on=2000-02-01")
        waits(creditor)
        privacy.submit(creditor, "SETTLEMENT_WITHDRAW", privacy.CASE, "2000-01-02")
        privacy.submit(creditor, "PLACEMENT_OFFER", privacy.CASE, "2000-01-02", "agency=agency-a")
        consortium.agree()
        waits(creditor)
        waits(agency, ("offered to you", "tally submit PLACEMENT_ACCEPT"))
        privacy.submit(agency, "PLACEMENT_ACCEPT", privacy.CASE, "2000-01-02")
        waits(agency)


# ---- a collector ----

JANE = {"name": "Jane Doe", "street": "12 Example Street", "city": "Austin", "state": "TX", "zip": "78701",
        "phone": "512-555-0101", "born": "1980-05-06"}


def results(node, rows):
    """What a dialer sends back; nothing of it may be found at fault."""
    path = os.path.join(node.consortium.base, "results.csv")
    with open(path, "w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)
    done = node.run("work", "done", path, json=True, check=False)
    expect(done.returncode == 0, f"results end with {done.returncode}: {done.stdout}{done.stderr}")
    return json.loads(done.stdout)["sent"]


def place(consortium):
    """One agency takes whatever is late for a month."""
    with open(os.path.join(EXAMPLES, "policies", "us-consumer-third-party.yaml"), encoding="utf-8") as file:
        text = file.read()
    path = os.path.join(consortium.base, "third.yaml")
    with open(path, "w", encoding="utf-8") as file:
        file.write(text.replace("{agency-a: 1, agency-b: 1}", "{agency-a: 1}"))
    consortium["creditor"].run("policy", "publish", path)
    consortium["agency-a"].run("submit", "PLACEMENT_STANDING", "--set", "accepts=true", "--set", "from_on=2025-04-01",
                               date="2025-04-01")


def collector(build, rng):
    """An agency that follows its work list breaks no rule."""
    members = (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("agency-b", "agency"))
    with Consortium(build, members=members, genesis_options=("--first-date", "2025-03-31")) as consortium:
        creditor, agency = consortium.start()["creditor"], consortium["agency-a"]
        place(consortium)
        for case in (privacy.CASE, privacy.OTHER):
            privacy.submit(creditor, "AGREEMENT", case, "2025-04-01", "policy=us-consumer-third-party", "currency=USD",
                           "jurisdiction=US-XX", "product=chair", "principal_minor=150000", "due_on=2025-04-01")
            privacy.put(creditor, case, JANE)
        creditor.run("day", "close", until="2025-04-11")
        for case in (privacy.CASE, privacy.OTHER):
            privacy.submit(creditor, "NOTICE", case, "2025-04-12", "kind=reminder", "channel=letter")
        creditor.run("day", "close", until="2025-05-04")
        consortium.agree()
        for case in (privacy.CASE, privacy.OTHER):
            privacy.gets(agency, case, JANE)
        letters = agency.ask("work", **{"for": "letters"})["letters"]
        expect([row["kind"] for row in letters] == ["notice", "notice"], f"two debts need two notices: {letters}")
        expect(results(agency, [("reference", "result", "date")] + [(row["reference"], "sent", "2025-05-05") for row in letters]) == 2,
               "notices were not recorded")
        kinds = [row["type"] for row in agency.ask("case", "history", privacy.CASE)]
        expect("VALIDATION_NOTICE" in kinds and "VIOLATION" not in kinds, f"after the notice: {kinds}")
        creditor.run("day", "close", until="2025-05-20")
        consortium.agree()
        calls = agency.ask("work", **{"for": "calls"})["calls"]
        expect([(row["call_from"], row["call_to"], row["together"]) for row in calls] == [("09:00", "21:00", "3000.00")],
               f"Texas has two clocks, and Jane one telephone: {calls}")
        call = calls[0]["reference"]
        expect(results(agency, [("reference", "result", "date", "time"), (call, "voicemail", "2025-05-21", "09:00"),
                                (call, "conversation", "2025-05-21", "17:30")]) == 4, "calls were not recorded")
        expect(agency.ask("work") == [], "who was talked to is still to be called")
