"""What the book's tables say of each case, against what its leaves say one after the other.

booktables  contacts, disputes, promises, placements, payments and violations of an auditor's book, and of an agency's
            that was away while cases came, went and came again; an entry that was repeated or denied is none of them.
"""
import collections
import datetime
import os
import sqlite3

import bureau
import feed
import privacy
from consortium import TRIO, Consortium, expect

MIDDLE, LAST = "2023-11-15", "2024-03-31"
SENT = {"CONTACT_ATTEMPT": "attempt", "CONTACT_INBOUND": "inbound", "NOTICE": "notice", "DEMAND_LETTER": "demand letter",
        "VALIDATION_NOTICE": "validation notice", "LEGAL_NOTICE": "legal notice"}
ENDED = {"paid", "settled", "sold", "discharged", "cancelled", "uncollectible"}


class Told:
    """A case's rows as its leaves tell them, each by the leaf it began with."""

    def __init__(self):
        self.rows = collections.defaultdict(dict)
        self.agency = None  # of the placement that runs
        self.promise = None
        self.paid = {}  # by payment: whose agency it counted for, and how much

    def see(self, leaf, void):
        kind, body = leaf["type"], leaf.get("body") or {}
        if kind in SENT and not void:
            self.rows["contact"][leaf["leaf"]] = (leaf["date"], SENT[kind], body.get("channel"))
        if kind == "VIOLATION":
            self.rows["violation"][leaf["leaf"]] = (leaf["date"], leaf["rule"], body["why"])
        if kind.startswith("DISPUTE_") and not void:
            self.dispute(leaf, body)
        if kind.startswith("PLACEMENT_"):
            self.placement(leaf, body)
        if kind in ("PROMISE_TO_PAY", "PROMISE_KEPT", "PROMISE_BROKEN", "ALLOCATION", "STAGE_CHANGED") and not void:
            self.money(leaf, body)

    def dispute(self, leaf, body):
        rows, name = self.rows["dispute"], body.get("dispute") or ""
        if leaf["type"] == "DISPUTE_OPENED":
            rows[leaf["leaf"]] = (name, body["reason"], leaf["date"], None, None)
        elif leaf["type"] == "DISPUTE_RESOLVED":
            still = [at for at, row in rows.items() if row[3] is None]
            at = next((at for at in still if rows[at][0] == name), still[0] if still and not name else None)
            if at is not None:
                rows[at] = (*rows[at][:3], leaf["date"], body["outcome"])

    def placement(self, leaf, body):
        rows = self.rows["placement"]
        if leaf["type"] == "PLACEMENT_ACCEPTED":
            self.agency = leaf["leaf"]
            rows[leaf["leaf"]] = (body["agency"], leaf["date"], body["balance_minor"], None)
        elif leaf["type"] == "PLACEMENT_RECALLED" and self.agency:
            rows[self.agency] = (*rows[self.agency][:3], leaf["date"])
            self.agency = None

    def money(self, leaf, body):
        rows = self.rows["promise"]
        if leaf["type"] == "PROMISE_TO_PAY":
            self.promise = leaf["leaf"]
            rows[self.promise] = [body["amount_minor"], leaf["date"], None]
        elif leaf["type"].startswith("PROMISE_"):
            rows[self.promise][2] = leaf["type"][8:].lower()
        elif leaf["type"] == "STAGE_CHANGED":
            left = rows[self.promise][0] - self.paid.get(self.promise, 0) if self.promise else 1
            if body["to"] in ENDED and left <= 0 and rows[self.promise][2] is None:
                rows[self.promise][2] = "kept"
        elif leaf["rule"] != "engine.credit":
            self.payment(leaf, body)

    def payment(self, leaf, body):
        cents = sum(value for key, value in body.items() if key.endswith("_minor"))
        agency = self.rows["placement"][self.agency][0] if self.agency else None
        if body.get("reversed"):
            cents, agency = -cents, self.paid[leaf["inputs"][1]]  # where its payment counted
        else:
            self.paid[leaf["inputs"][0]] = agency
        self.rows["payment"][leaf["leaf"]] = (cents, agency)
        if self.promise:
            self.paid[self.promise] = self.paid.get(self.promise, 0) + cents


QUESTIONS = {
    "contact": "SELECT leaf, case_id, date, kind, channel FROM contact",
    "violation": "SELECT leaf, case_id, date, rule, why FROM violation WHERE case_id IS NOT NULL",
    "dispute": "SELECT leaf, case_id, name, reason, opened_on, answered_on, outcome FROM dispute WHERE bureau = 0",
    "placement": "SELECT leaf, case_id, agency, placed_on, placed_minor, ended_on FROM placement",
    "promise": "SELECT leaf, case_id, amount_minor, made_on, outcome FROM promise WHERE kind = 'promise'",
    "payment": "SELECT leaf, case_id, amount_minor, agency FROM payment WHERE amount_minor <> 0",
}


def told(leaves):
    voids = {leaf["inputs"][0] for leaf in leaves if leaf["type"] in ("DENIED", "DUPLICATE", "DEFERRED")}
    cases = collections.defaultdict(Told)
    for leaf in leaves:
        if leaf.get("case"):
            cases[leaf["case"]].see(leaf, leaf["leaf"] in voids)
    return cases, len(voids)


def compare(path, cases, chosen):
    """Every row of the tables about the chosen cases, and no other."""
    counts = {}
    with sqlite3.connect(path) as base:
        for table, question in QUESTIONS.items():
            said = {row[0]: row[2:] for row in base.execute(question) if row[1] in chosen}
            wanted = {leaf: tuple(row) for case in chosen for leaf, row in cases[case].rows[table].items()}
            wrong = [(leaf, said.get(leaf), wanted.get(leaf)) for leaf in said.keys() | wanted.keys()
                     if said.get(leaf) != wanted.get(leaf)]
            expect(not wrong, f"{table}: {len(wrong)} rows differ, as (leaf, the book, its leaves): {wrong[:3]}")
            counts[table] = len(said)
        days = base.execute("SELECT opened_on, answered_on, days FROM dispute WHERE days IS NOT NULL").fetchall()
    for since, until, count in days:
        expect((datetime.date.fromisoformat(until) - datetime.date.fromisoformat(since)).days == count,
               f"a dispute from {since} to {until} took {count} days")
    return counts


def come_again(creditor, case):
    """Back to the owner, who writes, and out again: the agency sees nothing of the time between."""
    privacy.submit(creditor, "PLACEMENT_RECALL", case, LAST, "reason=test", ref="back")
    privacy.submit(creditor, "NOTICE", case, LAST, "kind=reminder", "channel=letter", ref="meanwhile")
    privacy.submit(creditor, "PLACEMENT_OFFER", case, LAST, "agency=agency-a", ref="again")


def denied_meanwhile(creditor, agency, case):
    """The agency's denied entries name the case, and must not pass for the leaves that it missed."""
    privacy.submit(creditor, "PLACEMENT_RECALL", case, LAST, "reason=test", ref="back once more")
    privacy.submit(creditor, "NOTICE", case, LAST, "kind=reminder", "channel=letter", ref="unseen")
    for number in range(3):
        done = privacy.submit(agency, "PLACEMENT_RETURN", case, LAST, "reason=uncollectible", ref=f"gone {number}", check=False)
        expect("not this member's" in done.stdout + done.stderr, f"a former agency's return: {done.stdout} {done.stderr}")
    privacy.submit(creditor, "PLACEMENT_OFFER", case, LAST, "agency=agency-a", ref="once more")
    creditor.consortium.agree()


def booktables(build, rng):
    """Each table of the reporting database matches the leaves."""
    with Consortium(build, members=TRIO, after_keys=privacy.with_clerks, genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        bureau.prepare(consortium)
        rows = bureau.sample()
        auditor, agency = consortium["agency-b"], consortium["agency-a"]
        book, key = os.path.join(consortium.base, "auditor.db"), privacy.clerk(agency)
        own = os.path.join(consortium.base, "agency.db")
        bureau.import_until(consortium, MIDDLE, rows)
        agency.run("book", book=own, key=key)
        bureau.import_until(consortium, LAST, rows)
        debtor = rng.choice([c["case"] for c in auditor.ask("query") if c["stage"] == "overdue"])
        for _ in range(2):  # the same promise again is none
            privacy.submit(consortium["creditor"], "PROMISE_TO_PAY", debtor, LAST, "amount_minor=100", "pay_by_on=2024-04-10",
                           ref="one-promise")
        privacy.submit(consortium["creditor"], "HOLD_SET", debtor, LAST, "hold=cease", ref="hold")
        privacy.submit(consortium["creditor"], "CONTACT_ATTEMPT", debtor, LAST, "channel=letter", "person=debtor",
                       "purpose=collect", "outcome=no_answer", ref="in-spite-of-it")
        placed = rng.choice([c["case"] for c in auditor.ask("query") if c["holder"] == "agency-a"])
        come_again(consortium["creditor"], placed)
        agency.run("book", book=own, key=key)
        denied_meanwhile(consortium["creditor"], agency, placed)
        auditor.run("book", book=book)
        agency.run("book", book=own, key=key)
        cases, voids = told(feed.follow(auditor, auditor.key)[0])
        counts = compare(book, cases, set(cases))
        expect(voids and all(counts.values()), f"the history has too little in it: {voids} without effect, {counts}")
        with sqlite3.connect(own) as base:
            mine = {row[0] for row in base.execute("SELECT case_id FROM case_now WHERE party <> 0")}
        again = [case for case in mine if len(cases[case].rows["placement"]) > 1]
        expect(placed in again, "no case came to the agency again")
        print(f"{counts}; of the agency's {len(mine)} cases, {len(again)} came again: {compare(own, cases, mine)}")
