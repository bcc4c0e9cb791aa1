"""The book: a member's own cases in a local database, and what it says against what the ledger says.

book  figures of an auditor's book and of every member's; an agency's cases with their past; `kill -9` in between.
"""
import contextlib
import datetime
import json
import os
import re
import sqlite3
import subprocess

import bureau
import feed
import privacy
import questions
import walk
from consortium import MEMBERS, Consortium, expect, sized

FIRST, LAST = "2024-02-05", "2024-11-05"


def path_of(node, key):
    return os.path.join(node.consortium.base, f"{node.member}-{os.path.basename(key)}.db")


def read(path, question, values=()):
    base = sqlite3.connect(path)  # which undoes what a killed program had begun
    try:
        return base.execute(question, values).fetchall()
    finally:
        base.close()


def killed(node, key, times, rng):
    """A follower that dies at any moment leaves each leaf in the book once, and the next goes on."""
    path, steps, kills = path_of(node, key), [], 0
    for number in range(times):
        run = subprocess.Popen(node.command("book", book=path, key=key), stdout=subprocess.DEVNULL,
                               stderr=subprocess.DEVNULL)
        with contextlib.suppress(subprocess.TimeoutExpired):
            run.wait(rng.uniform(0.005, 0.01) * 2 ** number)  # early and late, on any machine
        run.kill()
        kills += run.wait() < 0
        if os.path.exists(path) and read(path, "SELECT 1 FROM sqlite_master"):
            steps += read(path, "SELECT next FROM progress")
    expect(kills and steps == sorted(steps), f"a book that was cut off {kills} times does not go on: {steps}")


def together(node):
    """Several programs make and follow one book at the same time."""
    path = path_of(node, "several")
    runs = [subprocess.Popen(node.command("book", "ageing", book=path, json=True), stdout=subprocess.PIPE) for _ in range(3)]
    said = {run.communicate()[0] for run in runs}
    expect(all(run.returncode == 0 for run in runs) and len(said) == 1, f"three at one book: {said}")
    checked = node.ask("book", "check", book=path)
    expect(checked["differ"] == 0 and checked["payments_differ"] == 0, f"three made a book that differs: {checked}")


def is_right(node, key):
    """Every leaf once and in full, cases as the node has them, payments to their sums."""
    path = path_of(node, key)
    checked = node.ask("book", "check", book=path, key=key)
    expect(checked["differ"] == 0 and checked["payments_differ"] == 0, f"{node.member}: the book differs: {checked}")
    leaves, _ = feed.follow(node, key)
    have = {row[0] for row in read(path, "SELECT leaf FROM leaf")}
    expect({leaf["leaf"] for leaf in leaves} <= have, f"{node.member}: leaves of the feed are not in the book")
    for case in read(path, "SELECT case_id FROM case_now WHERE party ORDER BY case_id LIMIT ?", (sized(2, 5),)):
        history = {row["leaf"] for row in node.ask("case", "history", case[0], key=key)}
        mine = {row[0] for row in read(path, f"SELECT leaf FROM leaf WHERE case_id = '{case[0]}'")}
        expect(history == mine, f"{node.member}: the book has not the whole past of {case[0]}")
    return checked


def same_figures(creditor):
    """The view is the report, to the cent."""
    path = path_of(creditor, creditor.key)
    rows = creditor.ask("book", "ageing", book=path)
    report = creditor.ask("report", "delinquency")
    expect(rows == report, f"ageing: the book says {rows}, the report {report}")
    money = read(path, "SELECT sum(amount_minor) FROM recoveries")[0][0]
    paid = sum(case["paid_minor"] for case in creditor.ask("query"))
    expect(money == paid, f"recoveries come to {money}, payments on the ledger to {paid}")
    unnamed = read(path, "SELECT case_id, date, amount_minor FROM posting WHERE kind = 'other'")
    expect(not unnamed, f"no record accounts for these changes: {unnamed}")
    agencies = {row[0] for row in read(path, "SELECT DISTINCT collected_by FROM recoveries")}
    expect({"creditor", "agency-a", "agency-b"} <= agencies, f"only {agencies} ever collected")


BAND = """CASE WHEN {0}.stage IN ('paid', 'settled') THEN {0}.stage
  WHEN {0}.stage IN ('sold', 'discharged', 'cancelled', 'uncollectible') THEN 'ended'
  WHEN {0}.charged_off <> 0 THEN 'charged off'
  WHEN {0}.owed_minor <= 0 OR {0}.due_day IS NULL OR {1} - {0}.due_day < 1 THEN 'current'
  WHEN {1} - {0}.due_day >= 180 THEN '180+' WHEN {1} - {0}.due_day < 30 THEN '1-29'
  ELSE (({1} - {0}.due_day) / 30 * 30) || '-' || (({1} - {0}.due_day) / 30 * 30 + 29) END"""
ROLLS = f"""SELECT {BAND.format('a', ':since')} AS was, {BAND.format('b', ':until')} AS now, count(*), sum(a.owed_minor)
  FROM day a JOIN day b ON b.case_id = a.case_id
  WHERE a.day = (SELECT max(day) FROM day WHERE case_id = a.case_id AND day <= :since)
    AND b.day = (SELECT max(day) FROM day WHERE case_id = a.case_id AND day <= :until)
  GROUP BY was, now"""


def days(creditor, since="2024-08-31", until="2024-09-30"):
    """How cases stood at the end of a day: the newest as they are, two of them as the report has it."""
    path = path_of(creditor, creditor.key)
    fields = "stage, placement, holder, charged_off, due_on, principal_minor"
    cases = dict(read(path, "SELECT case_id, count(*) FROM day GROUP BY case_id"))
    odd = read(path, f"SELECT case_id, {fields} FROM case_now EXCEPT SELECT case_id, {fields} FROM day a"
                     " WHERE day = (SELECT max(day) FROM day WHERE case_id = a.case_id)")
    expect(not odd and max(cases.values()) > 5, f"{len(odd)} of {len(cases)} cases stood otherwise at the end: {odd[:1]}")
    number = {name: (datetime.date.fromisoformat(day) - datetime.date(1970, 1, 1)).days
              for name, day in (("since", since), ("until", until))}
    found = {(was, now): (count, owed) for was, now, count, owed in read(path, ROLLS, number)}
    report = {(row["from"], row["to"]): (row["cases"], row["owed_minor"])
              for row in creditor.ask("report", "roll-rates", since=since, until=until)}
    expect(found == report, f"between two days the book has {found}, the report {report}")


def accounts(creditor, agency):
    """A clerk without the right to audit has in the book what the audited ledger says of his member's accounts."""
    key = privacy.clerk(agency)
    audited = creditor.ask("report", "trial-balance", memory=64)
    expect(creditor.ask("report", "trial-balance") == audited, "the node's totals differ from a replay's")
    own = [row for row in audited if row["member"] == agency.member]
    expect(own and len({row["member"] for row in audited}) > 2, f"the accounts are one member's: {audited}")
    said = agency.ask("report", "trial-balance", book=path_of(agency, key), key=key)
    expect([row for row in said if row["member"]] == own, f"{agency.member}'s accounts are {own}, its book says {said}")
    sums = {row["currency"]: (row["account"], row["debit_minor"], row["credit_minor"]) for row in said if not row["member"]}
    wanted = {money: ("sum, in balance", *(sum(row[side] for row in own if row["currency"] == money)
                                           for side in ("debit_minor", "credit_minor")))
              for money in {row["currency"] for row in own}}
    expect(sums == wanted, f"the sums are {wanted}, the book says {sums}")
    whole = creditor.ask("book", "trial_balance", book=path_of(creditor, creditor.key))
    expect(whole == audited, f"an auditor's book says {whole}, the ledger {audited}")


def over(creditor):
    """Money that is over is counted once, also when it pays a later charge, and some of it is paid back."""
    path, on, case = path_of(creditor, creditor.key), "2024-11-06", privacy.CASE
    privacy.prepare(creditor.consortium)
    privacy.agreement(creditor.consortium, case, date=on)
    privacy.submit(creditor, "PAYMENT", case, on, "amount_minor=30000", "method=transfer", ref="too-much")
    privacy.submit(creditor, "CHARGE", case, on, "bucket=fee", "amount_minor=2000", "authority=contract", "clause=art. 7")
    checked = creditor.ask("book", "check", book=path)
    expect((checked["payments_differ"], checked["refunded"]) == (0, 0), f"money that was over: {checked}")
    paid = read(path, f"SELECT amount_minor, fee_minor FROM payment WHERE case_id = '{case}' ORDER BY leaf")
    expect(paid == [(30000, 0), (0, 2000)], f"a payment and its credit are {paid}")
    privacy.submit(creditor, "REFUND_PAID", case, on, "amount_minor=1000", ref="back")
    checked = creditor.ask("book", "check", book=path)
    expect((checked["payments_differ"], checked["refunded"]) == (0, 1), f"after a refund: {checked}")


def work(creditor):
    """What is due leaves the list once it was done."""
    path = path_of(creditor, creditor.key)
    due = [row for row in creditor.ask("book", "work_today", book=path) if row["kind"] == "reminder"]
    expect(due, "no reminder is due")
    privacy.submit(creditor, "NOTICE", due[0]["case_id"], LAST, "kind=reminder", "channel=letter", ref="done")
    left = [row["leaf"] for row in creditor.ask("book", "work_today", book=path)]
    expect(due[0]["leaf"] not in left and due[-1]["leaf"] in left, "a reminder that was sent is still due")


def refusals(node, key):
    path = path_of(node, node.key)
    done = node.run("book", "nothing", check=False, book=path)
    expect(done.returncode == 2 and "ageing" in done.stderr, f"a view that is not there: {done.returncode} {done.stderr}")
    other = node.run("book", check=False, book=path, key=key)
    expect(other.returncode != 0 and "another key" in other.stderr, f"a book takes two keys: {other.stderr}")
    expect(os.stat(path).st_mode & 0o077 == 0, "others can read the book")
    foreign = path + ".foreign"
    with sqlite3.connect(foreign) as base:
        base.execute("CREATE TABLE theirs (a)")
    base.close()
    with open(foreign, "rb") as file:
        before = file.read()
    done = node.run("book", check=False, book=foreign)
    with open(foreign, "rb") as file:
        expect(file.read() == before, "another program's database was changed")
    expect(done.returncode == 4 and "another program" in done.stderr, f"a foreign file is taken: {done.stderr}")


def narrow(creditor):
    """In 80 columns tables keep what they are asked for, talk fits, and a shortened id names its case."""
    case = creditor.ask("query", stage="placed", limit=1)[0]["case"]
    creditor.consortium.environment["COLUMNS"] = "80"
    for words, kept in (("book cases", "owed"), ("book work_today", "owed"), ("query --sort owed --limit 9", "owed"),
                        ("report vintage", "recovery"), ("report held", "reason"), ("vault log", "outcome"), ("feed", "details"),
                        (f"case statement {case}", "balance  details"), (f"case why {case}", "fired"), ("book nosuch", ""),
                        ("decisions --type PLACEMENT_ACCEPTED", "…"), (f"case show {case[:12]}…", case), (f"case show {case[:12]}", case)):
        done = creditor.run(*words.split(), check=bool(kept))
        widest = max((done.stdout + done.stderr).splitlines(), key=len)
        expect(kept in done.stdout and len(widest) <= 80, f"{words}: no '{kept}' in {done.stdout[:300]}, or too wide: {widest}")
    del creditor.consortium.environment["COLUMNS"]
    expect(creditor.run("book", "nosuch", check=False).stderr.count("\n") == 1, "an error is broken into a pipe")


def other_salt(creditor):
    """Numbers of ids that the ledger lacks are counted and not kept; two that it has are several."""
    file, other = (os.path.join(creditor.consortium.base, name) for name in (f"until-{FIRST}.csv", "other.yaml"))
    with open(bureau.MAP, encoding="utf-8") as given, open(other, "w", encoding="utf-8") as out:
        out.write(re.sub(r"salt: *\S+", "salt: " + "ab" * 16, given.read()))
    right, wrong = (creditor.ask("book", "names", file, map=one, quarantine=file + ".no") for one in (bureau.MAP, other))
    expect(right["without_case"] == wrong["learnt"] == 0 < wrong["without_case"], f"learnt: {right}, then {wrong}")
    number = next(row["case_id"] for row in bureau.portfolio() if row["date"] <= FIRST)
    expect(creditor.ask("case", "show", number)["id"] == bureau.case_id(number), f"{number} is another case")
    privacy.agreement(creditor.consortium, bureau.case_id(number, b"ab" * 16), date="2024-11-06")
    expect(creditor.ask("book", "names", file, map=other, quarantine=file + ".no")["learnt"] == 1, "the twin has no number")
    expect("number of several" in creditor.run("case", "show", number, check=False).stderr, f"{number} names one of two")


def before_it_came(agency):
    """Who offered a plan before the case came is not known, and the report says so."""
    key = privacy.clerk(agency)
    parties = {row.get("party") for row in agency.ask("report", "promises", book=path_of(agency, key), key=key)}
    expect("(before you)" in parties and None not in parties, f"promises were taken by {parties}")


def sample():
    """Also has the debts that QUESTIONS shows, and some that break a plan and then go to an agency."""
    broken = [row["case_id"] for row in bureau.portfolio() if row["event"] == "autopay_over" and row["date"] < "2024-08"]
    return bureau.sample(20, [*re.findall(r"\bD\d{5}\b", questions.page()), *broken[:6]])


def book(build, rng):
    """The reporting database agrees with the ledger to the cent."""
    with Consortium(build, members=(*MEMBERS, walk.BUYER), after_keys=privacy.with_clerks,
                    genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        bureau.prepare(consortium)
        rows = sample()
        bureau.import_until(consortium, FIRST, rows)
        creditor, agency = consortium["creditor"], consortium["agency-a"]
        together(creditor)
        killed(creditor, creditor.key, 9, rng)
        agency.run("book", book=path_of(agency, privacy.clerk(agency)), key=privacy.clerk(agency))
        bureau.import_until(consortium, LAST, rows)
        found = {"auditor": is_right(creditor, creditor.key)}
        for node in consortium.nodes:
            found[node.member] = is_right(node, privacy.clerk(node))
        same_figures(creditor)
        questions.hold(creditor, path_of(creditor, creditor.key), LAST, rows)
        days(creditor)
        accounts(creditor, agency)
        before_it_came(agency)
        narrow(creditor)
        work(creditor)
        over(creditor)
        accounts(creditor, agency)  # renewed
        other_salt(creditor)
        refusals(creditor, privacy.clerk(creditor))
        print(json.dumps({name: one["cases"] for name, one in found.items()}))
