"""Every option of every report has an effect or is refused; delinquency as of a past day; currencies stay apart."""
import json
import os

import privacy
from consortium import Consortium, expect
from one_member import ends, fields, written

POLICY = """policy: plain
version: 1
title: plain
agencies: {agency: 1}
law:
  - {rules: [JU-01], area: IT, from: 1993-01-01, reviewed: "Policy of the test"}
rules:
  - id: plain.place
    citation: Policy of the test
    stages: open
    when: {since: due_on, days: 40}
    if: ["principal_charged = 99999"]
    do: offer_placement
"""
DOLLARS, YEN, PLACED, BLOCKED, INTEREST = (f"{n:032x}" for n in range(0xA1, 0xA6))


def submit(node, kind, case, date, **values):
    node.run("submit", kind, *fields(**values), case=case, date=date)


def open_debt(node, case, date, **terms):
    submit(node, "AGREEMENT", case, date, **{"policy": "plain", "debt_class": "public", "jurisdiction": "IT",
           "currency": "USD", "principal_minor": 100000, "due_on": "2000-02-01", **terms})


def fill(consortium, export):
    """Something for every report, all after the first blocks.  Exports the ledger early, and returns that height."""
    node = consortium["creditor"]
    node.run("policy", "publish", written(node, "plain.yaml", POLICY))
    open_debt(node, DOLLARS, "2000-01-01")
    node.run("day", "close", until="2000-01-05")
    node.run("export", export)
    early = node.height()
    open_debt(node, YEN, "2000-01-06", currency="JPY", principal_minor=150000)
    open_debt(node, PLACED, "2000-01-06")
    open_debt(node, BLOCKED, "2000-01-06", debt_class="consumer", jurisdiction="US-XX", principal_minor=99999)
    node.run("day", "close", until="2000-02-09")
    privacy.place(consortium, PLACED, "agency", "2000-02-10")
    node.run("day", "close", until="2000-04-09")
    submit(node, "PAYMENT", DOLLARS, "2000-04-10", payment="p1", amount_minor=60000)
    submit(consortium["agency"], "PAYMENT", PLACED, "2000-04-10", payment="p2", amount_minor=100)
    for case in (DOLLARS, YEN):
        submit(node, "PROMISE_TO_PAY", case, "2000-04-10", amount_minor=500, pay_by_on="2000-05-01")
    submit(node, "DISPUTE_OPENED", BLOCKED, "2000-04-10", dispute="d1", reason="other")
    submit(node, "HOLD_SET", DOLLARS, "2000-04-10", hold="cease")
    submit(node, "CONTACT_ATTEMPT", DOLLARS, "2000-04-10", channel="letter", person="debtor", purpose="collect",
           outcome="no_answer")
    submit(node, "PLACEMENT_RECALL", PLACED, "2000-04-10", reason="test")
    node.run("day", "close", until="2000-04-20")
    consortium.agree()
    return early


def matrix(node, early, export):
    """The names come from the library's table of reports."""
    names = node.run("report", "none", check=False).stderr.split(": use ")[1].strip().split(", ")
    expect(len(names) >= 13, f"the reports are {names}")
    manual = node.consortium.tool("report", "--help").stdout
    options = {"by": ["agency"], "since": ["2000-04-15", "2000-06-01"], "until": ["2000-01-03"], "within": [1],
               "height": [early], "ledger": [export]}
    for name in names:
        expect(f"  {name} " in manual, f"the help lacks {name}")
        if name == "forgiven":  # member/test_forgiven.c gives it rows
            continue
        plain = node.ask("report", name)
        expect(plain, f"{name} has no rows, so the test cannot see an effect")
        for option, values in options.items():
            runs = [node.run("report", name, json=True, check=False, **{option: value}) for value in values]
            expect(runs[0].returncode == 2 or any(run.returncode == 0 and json.loads(run.stdout) != plain for run in runs),
                   f"{name} --{option} is not refused and has no effect: {runs[0].stdout}")
        book = os.path.join(node.consortium.base, name + ".db")
        done = node.run("report", name, book=book, check=False)
        expect(done.returncode == (0 if os.path.exists(book) else 2), f"{name} --book: {done.returncode}")
        ends(node.run("report", name, book=book, height=early, check=False), 2)
        # A report that keeps to --book's database cannot use --memory.
        ends(node.run("report", name, book=book, memory=64, check=False), 2)


def owed(node, day, **options):
    return {(row["currency"], row["band"]): row["owed_minor"] for row in node.ask("report", "delinquency", until=day, **options)}


def past_days(consortium):
    node, agency = consortium["creditor"], consortium["agency"]
    wanted = {"2000-01-03": {("USD", "current"): 100000},
              "2000-03-31": {("JPY", "30-59"): 150000, ("USD", "30-59"): 299999},
              "2000-04-10": {("JPY", "60-89"): 150000, ("USD", "60-89"): 239899}}
    for day, figures in wanted.items():
        for source in ({}, {"height": node.height()}):
            expect(owed(node, day, **source) == figures, f"{day} {source}: {owed(node, day, **source)}")
    expect(node.ask("report", "delinquency") == node.ask("report", "delinquency", until="2000-04-20"), "the last day differs")
    early = node.run("report", "roll-rates", since="1999-12-31", until="2000-01-05", json=True)
    expect(json.loads(early.stdout) == [] and "had no cases" in early.stderr, f"before the first day: {early}")
    ends(node.run("report", "delinquency", until="2000-04-21", check=False), 3, "not closed yet")
    found = [owed(agency, day, key=privacy.clerk(agency)) for day in wanted]
    expect(found == [{}, {("USD", "30-59"): 100000}, {}], f"an agency has a case only while it is placed: {found}")


def currencies(node):
    promised = {row["currency"]: row["amount_minor"] for row in node.ask("report", "promises")}
    expect(promised == {"JPY": 500, "USD": 500}, f"promises mix currencies: {promised}")
    for words in (("query",), ("totals",), ("report", "delinquency"), ("report", "trial-balance"), ("book", "ageing")):
        table = node.run(*words).stdout
        expect("150,000" in table and "JPY" in table and "1,500.00" not in table, f"{words}: {table}")
    submit(node, "PAYMENT", YEN, "2000-04-21", payment="p3", amount_minor=7)
    checked = node.ask("book", "check")
    paid = {row["currency"]: row["payments_minor"] for row in checked["payments"]}
    expect(paid == {"JPY": 7, "USD": 60100} and "payments_minor" not in checked, f"the check mixes currencies: {checked}")


def interest(node):
    """Interest accrues without a record, so only a replay has it."""
    open_debt(node, INTEREST, "2000-04-21", currency="EUR", due_on="2000-04-21")
    submit(node, "AGREEMENT_AMEND", INTEREST, "2000-04-21", rate_bp=1000, from_on="2000-04-21", consent="ab" * 32)
    node.run("day", "close", until="2000-04-28")
    then = node.ask("report", "delinquency")
    expect(any(row["owed_minor"] > row["principal_minor"] for row in then), f"no interest accrues: {then}")
    node.run("day", "close", until="2000-05-10")
    expect(node.ask("report", "delinquency", until="2000-04-28") == then, "the past day lacks its interest")
    book = os.path.join(node.consortium.base, "interest.db")
    ends(node.run("report", "delinquency", until="2000-04-28", book=book, json=True), 0, "1 balance includes interest only")


def without_database(node):
    """Where no reporting database can be created, the node's cases give the same list."""
    asked = [{}, {"sort": "owed", "reverse": True, "offset": 1, "limit": 2},
             {"holder": "creditor", "owed_min": 50000, "past_due_min": 30, "opened_from": "2000-01-06", "sort": "days"}]
    wanted = [node.ask("query", **options) for options in asked]
    node.consortium.environment["XDG_DATA_HOME"] = written(node, "not-a-folder", "")
    expect(all(wanted) and [node.ask("query", **options) for options in asked] == wanted, "the node's list differs")


def report_options(build, rng):
    """Each option of each report has an effect or is refused."""
    members = (("creditor", "creditor,bureau,admin"), ("agency", "agency"))
    with Consortium(build, members=members, after_keys=privacy.with_clerks) as consortium:
        consortium.start()
        node = consortium["creditor"]
        export = os.path.join(consortium.base, "early.export")
        early = fill(consortium, export)
        matrix(node, early, export)
        past_days(consortium)
        currencies(node)
        interest(node)
        without_database(node)
