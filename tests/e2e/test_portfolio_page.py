"""The Portfolio page and its report, against a count made here; every figure's cases add up to it."""
import collections
import csv
import dataclasses
import datetime
import io
import pathlib
import re
import urllib.parse

import paging
import serving
from agencies import same
from bureau import case_id
from consortium import Consortium, expect
from figures import BANDS, bp

MEMBERS = (("creditor", "creditor,bureau,admin"), ("north", "agency"), ("south", "agency"))
AGENCIES = ("north", "south")
PEOPLE = ("Ann Lee", "Bo <script>")
FIRST = datetime.date(2000, 1, 3)
POLICY = """policy: {}
version: 1
title: no rules
law:
  - {{rules: [JU-01], area: IT, from: 1993-01-01, reviewed: "Policy of the test"}}
rules: []
"""
COLUMNS = ("number", "event", "day", "ref", "amount", "word", "due", "currency", "name")
MAP = """format: 1
name: events
case: {column: number, salt: s1}
date: {column: day, format: "%Y-%m-%d"}
ref: "{ref}"
event: {column: event}
money: minor
calendar: none
vault: {surname: {column: name}}
events:
  open: [{entry: AGREEMENT, body: {debt_class: public, jurisdiction: IT, currency: {column: currency}, policy: {column: word},
          due_on: {column: due}, principal_minor: {column: amount}}}]
  pay: [{entry: PAYMENT, body: {payment: {column: ref}, amount_minor: {column: amount}}}]
  bounce: [{entry: PAYMENT_REVERSAL, body: {payment: {column: word}, reason: bounced}}]
  letter: [{entry: CONTACT_ATTEMPT, body: {channel: letter, person: debtor, purpose: collect, outcome: no_answer}}]
  call: [{entry: CONTACT_ATTEMPT, body: {channel: call, person: debtor, purpose: collect, outcome: {column: word}}}]
  promise: [{entry: PROMISE_TO_PAY, body: {amount_minor: {column: amount}, pay_by_on: {column: due}}}]
  offer: [{entry: PLACEMENT_OFFER, body: {agency: {column: word}}}]
  accept: [{entry: PLACEMENT_ACCEPT}]
  recall: [{entry: PLACEMENT_RECALL, body: {reason: test}}]
"""


def days(count):
    return datetime.timedelta(count)


@dataclasses.dataclass(eq=False)
class Placement:
    agency: str
    on: datetime.date
    balance: int
    ended: datetime.date = datetime.date.max


@dataclasses.dataclass(eq=False)
class Payment:
    ref: str
    on: datetime.date
    amount: int
    placement: Placement
    with_staff: bool
    collector: str


class Debt:
    def __init__(self, number, currency, policy, due, owed):
        self.number, self.currency, self.policy, self.due, self.owed = number, currency, policy, due, owed
        self.placements, self.payments, self.balances = [], [], []
        self.worked_by, self.spoke = set(), (None, datetime.date.min)

    def placement(self, on=datetime.date(2100, 1, 1)):
        return next((one for one in self.placements if one.on <= on < one.ended), None)

    def owed_on(self, day):
        return next((owed for on, owed in reversed(self.balances) if on <= day), 0)

    def band(self, day):
        return next(place for place, (limit, _) in enumerate(BANDS) if (day - self.due).days < limit)


class Story:
    """Random events on a few days, each recorded with the key of who did it."""

    def __init__(self, consortium, rng, debts, steps):
        self.consortium, self.rng, self.node = consortium, rng, consortium["creditor"]
        self.debts, self.work, self.refs = [], collections.defaultdict(collections.Counter), 0
        self.keys = {name: f"{self.node.dir}/keys/seats/{self.node.ask('staff', 'add', name[:2].lower(), name=name, role='collector')['seat']}.key"
                     for name in PEOPLE}
        for policy in ("gentle", "firm"):
            self.node.run("policy", "publish", self.write("policy.yaml", POLICY.format(policy)))
        for step in range(steps):
            self.day, self.rows = FIRST + days(step * 190 // steps), collections.defaultdict(list)
            self.close(self.day - days(1))
            for debt in self.debts:
                self.act(debt, step)
            for _ in range(debts // 2 if step == 0 else debts // 2 // steps):
                self.open()
            for debt in self.debts:
                debt.balances.append((self.day, debt.owed))
            self.record()
        self.closed = self.day + days(8)
        self.close(self.closed)

    def write(self, name, text):
        pathlib.Path(self.consortium.base, name).write_text(text, encoding="utf-8")
        return f"{self.consortium.base}/{name}"

    def close(self, day):
        self.node.run("day", "close", until=str(day))
        self.consortium.agree()

    def record(self):
        for author in ("creditor", *PEOPLE, *AGENCIES):
            if self.rows[author]:
                text = io.StringIO()
                csv.writer(text).writerows([COLUMNS, *([row.get(key, "") for key in COLUMNS] for row in self.rows[author])])
                self.consortium[author if author in AGENCIES else "creditor"].run(
                    "import", self.write("events.csv", text.getvalue()), map=self.write("map.yaml", MAP),
                    **({"key": self.keys[author]} if author in PEOPLE else {}))

    def add(self, author, debt, event, **values):
        self.refs += 1
        self.rows[author].append({"number": debt.number, "event": event, "day": self.day, "ref": f"r{self.refs}", **values})

    def open(self):
        count = len(self.debts)
        debt = Debt(f"D-{count}", "JPY" if count % 9 == 8 else "USD", ("gentle", "firm")[count % 2],
                    self.day + days(self.rng.randrange(45)), self.rng.randrange(20_000, 900_000) if count else 2_000_000)
        self.debts.append(debt)
        self.add("creditor", debt, "open", amount=debt.owed, word=debt.policy, due=debt.due, currency=debt.currency,
                 name="<script>" if count == 0 else f"Example {count}")

    def pay(self, author, debt, amount, promised=False):
        held = debt.placement()
        self.add(author, debt, "pay", amount=amount)
        with_staff = (held.agency if held else "creditor") in debt.worked_by or (not held and bool(debt.placements))
        collector = author if promised else debt.spoke[0] if not held and self.day - debt.spoke[1] <= days(30) else None
        debt.payments.append(Payment(f"r{self.refs}", self.day, amount, held, with_staff, collector))
        debt.owed -= amount
        if held and debt.owed == 0:
            held.ended = self.day

    def place(self, debt, agency):
        self.add("creditor", debt, "offer", word=agency)
        self.add(agency, debt, "accept")
        debt.placements.append(Placement(agency, self.day, debt.owed))

    def call(self, debt, author, outcome):
        self.add(author, debt, "call", word=outcome)
        debt.worked_by.add(author if author in AGENCIES else "creditor")
        self.work[debt.currency, author].update(contacts=1, conversations=outcome == "conversation")
        if outcome == "conversation" and author in PEOPLE:
            debt.spoke = (author, self.day)

    def promise(self, debt, author, kept):
        self.add(author, debt, "promise", amount=debt.owed // 4, due=self.day + days(2))
        debt.worked_by.add("creditor")
        self.work[debt.currency, author].update({"promises": 1, "kept" if kept else "broken": 1})
        if kept:
            self.pay(author, debt, debt.owed // 4, promised=True)

    def act(self, debt, step):
        """Whatever the seed, the first two debts pass from one agency to the other, and both call about the second."""
        held, draw = debt.placement(), self.rng.choice
        holder = held.agency if held else "creditor"
        what = draw(("part", "part", "all", "bounce", "call", "call", "letter", "recall" if held else "place", "promise",
                     *["wait"] * (7 if held else 3)))
        if debt is self.debts[0]:
            what = {1: "place", 2: "part", 3: "recall", 4: "place", 5: "part"}.get(step)
        if debt is self.debts[1]:
            what = {1: "place", 2: "call", 3: "recall", 4: "place", 5: "call", 6: "recall"}.get(step)
        if debt.owed < 1000:
            return
        if what in ("part", "all"):
            self.pay(draw((holder, "creditor")), debt, debt.owed // draw((3, 5, 8)) if what == "part" else debt.owed)
        elif what == "bounce" and debt.payments and not debt.placements and not debt.payments[-1].collector:
            self.add("creditor", debt, "bounce", word=debt.payments[-1].ref)
            debt.owed += debt.payments.pop().amount
        elif what == "call":
            self.call(debt, holder if held else draw(PEOPLE), draw(("conversation", "no_answer")))
        elif what == "letter":
            self.add(holder, debt, "letter")
        elif what == "promise" and not held:
            self.promise(debt, draw(PEOPLE), draw((True, True, False)))
        elif what == "recall":
            self.add("creditor", debt, "recall")
            held.ended = self.day
        elif what == "place" and debt.due < self.day + days(45) and len(debt.placements) < 2:
            self.place(debt, draw([one for one in AGENCIES if one not in [past.agency for past in debt.placements]]))


# ---- the count: {(currency, row): {column: number}}, without zeros ----

def count_money(table, debt, member, since):
    for payment in debt.payments:
        agency = payment.placement.agency if payment.placement else None
        if member in ("creditor", agency):
            way = "by_agencies" if agency not in (None, member) else "with_staff" if payment.with_staff else "without_staff"
            resolved = debt.owed == 0 and payment is debt.payments[-1]
            sums = {"collected_minor": payment.amount, "resolved": resolved,
                    "resolved_without_staff": resolved and way == "without_staff"}
            if payment.on >= since:
                week = since + days((payment.on - since).days // 7 * 7)
                table["week"][debt.currency, str(week)].update(sums | {f"{way}_minor": payment.amount})
                table["strategy"][debt.currency, f"{debt.policy}@1"].update(sums)
            table["month"][debt.currency, str(payment.on)[:7]].update(sums | {f"{way}_minor": payment.amount})


def count_placement(table, debt, one, member, since, today):
    paid = [payment for payment in debt.payments if payment.placement is one]
    month = table["placement"][debt.currency, str(one.on)[:7]]
    partner = table["agency"][debt.currency, one.agency] if member == "creditor" else table["creditor"][debt.currency, "creditor"]
    month.update(placements=1, placed_minor=one.balance, recovered_minor=sum(payment.amount for payment in paid))
    partner.update(recovered_minor=sum(payment.amount for payment in paid if payment.on >= since))
    for age in range(30, min(180, (today - one.on).days) + 1, 30):
        early = {f"base_{age}_minor": one.balance,
                 f"within_{age}_minor": sum(payment.amount for payment in paid if payment.on <= one.on + days(age))}
        month.update(early)
        partner.update(early if age == 90 else {})
    if one.ended >= since:
        partner.update(worked=1, worked_minor=one.balance)
    if one is debt.placement():
        partner.update(cases=1, owed_minor=debt.owed)


def count_ages(table, debt, member, closed):
    def held(day):
        return member == "creditor" or (debt.placement(day) and debt.placement(day).agency == member)

    start = closed - days(30)
    if debt.owed and held(closed):
        table["age"][debt.currency, BANDS[debt.band(closed)][1]].update(
            cases=1, owed_minor=debt.owed, past_due_minor=debt.owed * (debt.due < closed))
        table["strategy"][debt.currency, f"{debt.policy}@1"].update(cases=1, owed_minor=debt.owed)
    if debt.owed_on(start) and held(start):
        went = "paid" if debt.owed == 0 and (member == "creditor" or held(debt.payments[-1].on - days(1))) else \
            "ended" if not held(closed) else "worse" if debt.band(closed) > debt.band(start) else "same"
        table["move"][debt.currency, BANDS[debt.band(start)][1]].update({"cases": 1, "owed_minor": debt.owed_on(start), went: 1})


def count(story, member):
    table = collections.defaultdict(lambda: collections.defaultdict(collections.Counter))
    today = story.closed + days(1)
    for debt in story.debts:
        count_money(table, debt, member, today - days(83))
        count_ages(table, debt, member, story.closed)
        for one in debt.placements:
            if member in ("creditor", one.agency):
                count_placement(table, debt, one, member, today - days(83), today)
    return {by: {key: dict(+row) for key, row in rows.items() if +row} for by, rows in table.items()}


def numbers(row):
    return {key: value for key, value in row.items() if type(value) is int and value != 0 and not key.endswith("_bp")}


def report(node, by, **options):
    """With the server's key, which may not audit."""
    return node.ask("report", "portfolio", by=by, key=f"{node.dir}/keys/author-serve.key", **options)


def check_report(story, member):
    wanted = count(story, member)
    # The agency's database begins now, so it has no strategy for the cases that have left.
    for by in ("age", "move", "week", "month", "placement", "agency", "creditor", *["strategy"] * (member == "creditor")):
        rows = report(story.consortium[member], by)
        name = {"age": "band", "move": "band", "week": "period", "month": "period", "placement": "month"}.get(by, by)
        same({(row["currency"], row[name]): numbers(row) for row in rows if numbers(row) and not row["total"]},
             wanted.get(by, {}), f"{member}'s portfolio by {by}")
        for total in (row for row in rows if row["total"]):
            parts = [collections.Counter(numbers(row)) for row in rows if row["currency"] == total["currency"] and not row["total"]]
            same(numbers(total), sum(parts, collections.Counter()), f"the total by {by}")


def check_collectors(story):
    wanted = {key: collections.Counter(row) for key, row in story.work.items() if key[1] in PEOPLE}
    for debt in story.debts:
        for payment in (one for one in debt.payments if one.collector):
            wanted[debt.currency, payment.collector].update(collected_minor=payment.amount)
    rows = [row for row in report(story.node, "collector", since=str(FIRST)) if not row["total"]]
    same({(row["currency"], row["collector"]): numbers(row) for row in rows}, {key: +row for key, row in wanted.items()}, "collectors")
    expect(all(row.get("kept_bp", 0) == bp(row["kept"], row["kept"] + row["broken"]) for row in rows), f"kept rates: {rows}")


def check_audited(story):
    """Where a report of the audited ledger has the same figure, it agrees."""
    node, audited = story.node, {"height": story.node.height()}
    rolled = collections.defaultdict(collections.Counter)
    for row in node.ask("report", "roll-rates", since=str(story.closed - days(30)), **audited):
        went = "paid" if row["to"] == "paid" else "same" if row["to"] == row["from"] else "worse"
        if row["from"] != "paid":
            rolled[row["currency"], row["from"]].update({"cases": row["cases"], "owed_minor": row["owed_minor"], went: row["cases"]})
    same({(row["currency"], row["band"]): numbers(row) for row in report(node, "move") if not row["total"]}, rolled, "roll rates")
    ours = [row for row in report(node, "agency") if not row["total"]]
    theirs = node.ask("report", "agencies", since=ours[0]["since"], until=ours[0]["until"], **audited)
    keys = ("currency", "agency", "worked_minor", "recovered_minor", "recovery_bp")
    same(*([[row.get(key) for key in keys] for row in rows if row["worked_minor"]] for rows in (ours, theirs)), "agencies")


# ---- the page ----

def amount(text):
    return int(re.sub(r"[^\d-]", "", text.replace("−", "-")))


def check_lists(visitor, page, rng, at_most):
    """One link of each figure and column, or as many as allowed; rates are no sums."""
    links = {}
    for link in (link for cell in page.main.all("td") for link in cell.all("a") if "%" not in link.text):
        asked = urllib.parse.parse_qs(link.get("href").split("?")[1])
        links.setdefault((asked["figure"][0], asked["column"][0]), []).append(link)
    for link in [rng.choice(links[key]) for key in rng.sample(sorted(links), min(at_most, len(links)))]:
        listed = visitor.get(link.get("href"))
        parts = listed.rows("Accounts behind this figure")
        while any(one.text == "Next" for one in listed.main.all("a")):
            listed = listed.follow("Next")
            parts += listed.rows("Accounts behind this figure")
        same(sum(amount(row[-1]) for row in parts), amount(link.text), link.get("href"))
        same(list(next(listed.main.all("tfoot")).all("td"))[-1].text, link.text, "the list's total")
    return len(links)


def table(visitor, path):
    return list(csv.DictReader(io.StringIO(visitor.get(path).raw.decode("utf-8-sig"))))


def check_creditor(story, server):
    manager, viewer = paging.sign_in(server, "manager"), paging.sign_in(server, "viewer")
    page = manager.get("/portfolio").has("in USD", "Which agency recovers more?", "gentle, version 1", PEOPLE[1])
    dollars = [debt for debt in story.debts if debt.currency == "USD" and debt.owed]
    page.has(f"{len(dollars)} open accounts").lacks("left you may be missing")
    rows = [row for row in report(story.node, "agency") if row["currency"] == "USD" and not row["total"]]
    best, second = sorted(rows, key=lambda row: -row["recovery_bp"])
    page.has(f"this period, {best['agency']} recovered the largest share" if best["recovery_bp"] // 10 > second["recovery_bp"] // 10 else "No agency is ahead",
             f"${best['recovered_minor'] / 100:,.2f} of ${best['worked_minor'] / 100:,.2f}")
    expect(check_lists(manager, page, story.rng, 24) >= 20, "few figures lead to their cases")
    check_lists(manager, page.follow("JPY").has("in JPY").lacks("$").follow("Year").has("each month", "in JPY"), story.rng, 3)
    same([int(row["recovered"].replace(".", "")) for row in table(viewer, page.find("a", "CSV of “Agencies”").get("href").replace("plain", "decimal"))],
         [row["recovered_minor"] for row in report(story.node, "agency")], "the figure's CSV")

    aged = manager.get(next(page.find("dt", "Owed").parent.all("a")).get("href")).has("<script>")
    same(amount(list(next(aged.main.all("tfoot")).all("td"))[-1].text), sum(debt.owed for debt in dollars), "the aging behind what is owed")
    owed = next(link.get("href") for link in page.main.all("a")
                if "figure=strategy&column=owed_minor" in link.get("href") and "row=" not in link.get("href"))
    same({row["case"]: int(row["amount_minor"]) for row in table(manager, owed.replace("/cases?", "/cases.csv?"))},
         {case_id(debt.number, b"s1"): debt.owed for debt in dollars}, "the cases' CSV")
    manager.get(owed).has("<script>")
    viewer.get(owed).has("D-0").lacks("<script>", "Example", "CSV")
    viewer.get(owed.replace("/cases?", "/cases.csv?"), 403)
    for path in ("/portfolio?period=ever", "/portfolio/figures.csv?figure=month", "/portfolio/cases", owed.replace("owed_minor", "1;--"),
                 owed.replace("since=", "since=soon")):
        manager.get(path, 404)
    manager.get(owed + "&row=%27%3Cb%3E").has("No account adds to this figure")


def check_agency(story, server):
    """It has the whole past of the first debt, with its rival's placement."""
    rival = story.debts[0].placements[0].agency
    manager = paging.sign_in(server, "manager")
    page = manager.get("/portfolio?period=year").has("By creditor", "Author not known", "left you may be missing").lacks(rival, "Which agency")
    same(sum(amount(row[1]) for row in page.rows("Collectors")), story.work["USD", server.node.member]["contacts"], "the agency's calls")
    check_lists(manager, page, story.rng, 6)
    manager.get(f"/portfolio/cases?figure=agency&column=worked_minor&row={rival}&currency=840&since={FIRST}").has("No account adds")


def portfolio_page(build, rng):
    """Each figure equals a count made here, leads to cases that add up to it, and shows an agency nothing of its rival."""
    with Consortium(build, members=MEMBERS, after_keys=serving.add_api_keys, seats=5) as consortium:
        consortium.start()
        with serving.Server(consortium["creditor"]) as server:
            paging.sign_in(server, "viewer").get("/portfolio").has("Nothing to count yet")
            story = Story(consortium, rng, 150, 7)
            second = story.debts[0].placements[1].agency
            for member in ("creditor", second):
                check_report(story, member)
            check_collectors(story)
            check_audited(story)
            check_creditor(story, server)
        with serving.Server(consortium[second]) as server:
            check_agency(story, server)
