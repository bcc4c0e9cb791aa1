"""Reports against figures counted here: from the CSV, from cases as nodes showed them on the day, and from
what the test itself wrote.  Nothing of the product's counting is used."""
import collections
import datetime
import os

import bureau
import privacy
import small
from consortium import TRIO, Consortium, expect

FIRST, LAST = "2025-02-28", "2025-03-31"
ENDED = {"paid", "settled", "sold", "discharged", "cancelled", "uncollectible"}
BANDS = ((1, "current"), (30, "1-29"), (60, "30-59"), (90, "60-89"), (120, "90-119"), (150, "120-149"),
         (180, "150-179"), (10 ** 9, "180+"))
LETTERS = {"reminder", "demand", "demand_letter", "called"}
ORDER = [name for _, name in BANDS] + ["charged off"]


def day(text):
    return datetime.date.fromisoformat(text)


def bp(part, whole):
    return abs(part) * 10000 // whole * (1 if part >= 0 else -1) if whole else 0


def late(case):
    return next(name for limit, name in BANDS if case.get("days_past_due", 0) < limit)


def band(case):
    if case["stage"] in ("paid", "settled"):
        return case["stage"]
    if case["stage"] in ENDED:
        return "ended"
    return "charged off" if case["charged_off"] else late(case)


def same(said, wanted, what):
    expect(said == wanted, f"{what}: the report says {said}, counted here {wanted}")


def ageing(cases):
    rows = collections.defaultdict(lambda: [0, 0, 0])
    for case in cases:
        if case["stage"] not in ENDED and case["owed_minor"] > 0:
            row = rows[late(case)]
            row[0] += 1
            row[1] += case["owed_minor"]
            row[2] += case["charged_off"]
    return {name: tuple(row) for name, row in rows.items()}


def check_books(node, **options):
    """Debits equal credits: of each currency, and in each member's own books."""
    rows = node.ask("report", "trial-balance", **options)
    accounts = [r for r in rows if r["member"]]
    sums = {r["currency"]: (r["debit_minor"], r["credit_minor"]) for r in rows if not r["member"]}
    same({r["account"] for r in rows if not r["member"]}, {"sum, in balance"}, "the books' sums")
    for currency, said in sums.items():
        mine = [r for r in accounts if r["currency"] == currency]
        same(said, tuple(sum(r[k] for r in mine) for k in ("debit_minor", "credit_minor")), f"sums of {currency}")
        for member in {r["member"] for r in mine}:
            net = sum(r["debit_minor"] - r["credit_minor"] for r in mine if r["member"] == member)
            same(net, 0, f"the books of {member} in {currency}")
    return len(accounts)


def check_ageing(node, cases, **options):
    said = {r["band"]: (r["cases"], r["owed_minor"], r["charged_off"]) for r in node.ask("report", "delinquency", **options)}
    same(said, ageing(cases), f"ageing {options}")


def check_asked_twice(node, export, rng):
    """A member's own book says what the audited ledger says; days in the middle are counted alike.  Each
    question to the ledger is an audit: three are drawn, and tests/tools/replay_exports.sh asks all."""
    some = {"since": "2024-12-01", "until": "2025-03-10"}
    expect(node.ask("book", "check")["differ"] == 0, "the book has cases that the node has not so")
    asked = [(name, {}) for name in ("vintage", "timers", "held")]
    asked += [(name, some) for name in ("promises", "collection-time")]
    asked += [(name, some if node.ask("report", name, **some) else {}) for name in ("disputes", "violations")]
    asked += [("productivity", {"by": by, **some}) for by in ("actor", "agency", "strategy", "segment")]
    for name, options in rng.sample(asked, 3):
        mine, theirs = (node.ask("report", name, **options, **source) for source in ({}, {"ledger": export}))
        mine = [{key: row[key] for key in row if key not in ("number", "customer")} for row in mine]  # not on the ledger
        expect((mine or name == "violations") and mine == theirs, f"{name} {options}: the book says {mine[:3]}, the ledger {theirs[:3]}")


def check_moves(node, then, now):
    """Roll rates and cure: the cases as a node showed them on two days."""
    now = {c["case"]: c for c in now}
    moves = collections.Counter((band(c), band(now[c["case"]])) for c in then)
    owed = collections.Counter()
    for case in then:
        owed[band(case), band(now[case["case"]])] += case["owed_minor"]
    whole = collections.Counter(band(c) for c in then)
    rows = node.ask("report", "roll-rates", since=FIRST, until=LAST)
    same({(r["from"], r["to"]): (r["cases"], r["owed_minor"], r["cases_bp"]) for r in rows},
         {k: (n, owed[k], bp(n, whole[k[0]])) for k, n in moves.items()}, "roll rates")
    cured = {}
    for start in ORDER[1:]:
        out = {end: n for (begin, end), n in moves.items() if begin == start}
        if out:
            good = out.get("current", 0) + out.get("paid", 0) + out.get("settled", 0)
            cured[start] = (sum(out.values()), bp(good, sum(out.values())))
    same({r["from"]: (r["cases"], r["cure_bp"]) for r in node.ask("report", "cure", since=FIRST, until=LAST)}, cured,
         "cure")
    return len(moves)


def money(rows):
    """(case, day, cents, name, the day it was paid): a bounced payment goes back under its name."""
    paid = {}
    for row in rows:
        key = (row["case_id"], row["name"])
        if row["event"] == "payment":
            paid[key] = (int(row["amount_cents"]), row["date"])
            yield bureau.case_id(row["case_id"]), row["date"], paid[key][0], row["name"], row["date"]
        elif row["event"] == "bounced":
            yield bureau.case_id(row["case_id"]), row["date"], -paid[key][0], row["name"], paid[key][1]


def check_vintage(node, rows):
    placed = collections.defaultdict(list)
    for decision in node.ask("decisions", type="PLACEMENT_ACCEPTED"):
        placed[decision["case"]].append([decision["date"], "9999", decision["body"]["agency"],
                                         decision["body"]["balance_minor"]])
    for decision in node.ask("decisions", type="PLACEMENT_RECALLED"):
        span = next(s for s in placed[decision["case"]] if s[1] == "9999")
        span[1] = decision["date"]
    wanted = collections.defaultdict(lambda: [0, 0, 0, 0])
    for spans in placed.values():
        for start, _, agency, balance in spans:
            wanted[start[:7], agency][0] += 1
            wanted[start[:7], agency][1] += balance
    for case, on, cents, _, paid_on in money(rows):
        # A case goes out at the end of its day, after that day's payments; it comes back after them too.
        span = next((s for s in placed.get(case, []) if s[0] < paid_on <= s[1]), None)
        if span:
            row = wanted[span[0][:7], span[2]]
            row[2] += cents
            row[3] += cents if (day(on) - day(span[0])).days <= 90 else 0
    said = {(r["month"], r["agency"]): (r["cases"], r["placed_minor"], r["collected_minor"], r["within_90_minor"],
                                        r["recovery_bp"]) for r in node.ask("report", "vintage")}
    same(said, {k: (*v, bp(v[2], v[1])) for k, v in wanted.items()}, "vintage")
    agencies = collections.Counter()
    for (_, agency), row in wanted.items():
        agencies[agency] += row[2]
    return agencies


def check_time(node, rows):
    opened = {bureau.case_id(r["case_id"]): (r["debt_class"], r["product"], day(r["due_date"]))
              for r in rows if r["event"] == "open"}
    wanted = collections.defaultdict(lambda: [0, 0])
    for case, _, cents, _, paid_on in money(rows):
        debt_class, product, due = opened[case]
        row = wanted[debt_class, product]
        row[0] += cents
        row[1] += cents * (day(paid_on) - due).days
    said = {(r["debt_class"], r["product"]): (r["collected_minor"], r["average_days"])
            for r in node.ask("report", "collection-time")}
    same(said, {k: (v[0], v[1] // v[0]) for k, v in wanted.items()}, "collection time")


def check_disputes(node, rows):
    wanted = collections.defaultdict(lambda: [0] * 6)
    opened = {}
    outcomes = {"dispute_rejected": 2, "dispute_in_part": 3, "dispute_upheld": 4}
    for row in rows:
        regime = "commercial" if row["debt_class"] == "commercial" else "contract"
        key = (row["case_id"], row["name"])
        if row["event"] == "dispute":
            opened[key] = ((regime, row["detail"]), row["date"])
            wanted[regime, row["detail"]][0] += 1
        elif row["event"] in outcomes:
            kind, since = opened.pop(key)
            wanted[kind][1] += 1
            wanted[kind][outcomes[row["event"]]] += 1
            wanted[kind][5] += (day(row["date"]) - day(since)).days
    still = collections.Counter(kind for kind, _ in opened.values())
    said = {(r["regime"], r["reason"]): (r["opened"], r["answered"], r["rejected"], r["upheld_part"], r["upheld_full"],
                                         r["average_days"], r["open"]) for r in node.ask("report", "disputes")}
    same(said, {k: (*v[:5], v[5] // v[1], still[k]) for k, v in wanted.items()}, "disputes")


def check_timers(node, cases):
    """The first timer of each case is the one its record names, or that is the day on which a held step is tried again."""
    held = {row["case"] for row in node.ask("report", "held")}
    first = {}
    for row in node.ask("report", "timers", within=30):
        if row["what"] != "no longer reported":
            first.setdefault(row["case"], row["due_on"])
    last = (day(LAST) + datetime.timedelta(30)).isoformat()
    wanted = {c["case"]: c["next_due"] for c in cases if c.get("next_due", "9999") <= last}
    expect(all(wanted.get(case, "") <= due for case, due in first.items()), "a timer before the day its case names")
    for case in held & (first.keys() | wanted.keys()):
        first[case] = wanted.get(case)
        wanted[case] = first[case]
    same(dict(first.items() - wanted.items()), dict(wanted.items() - first.items()), "timers")
    return len(wanted)


def check_strategies(node, cases):
    wanted = collections.defaultdict(lambda: [0, 0, 0])
    for case in cases:
        row = wanted[case["policy_name"]]
        row[0] += 1
        row[1] += case["paid_minor"]
        row[2] += case["owed_minor"]
    said = {r["strategy"].split("@")[0]: [r["cases"], r["paid_minor"], r["owed_minor"]]
            for r in node.ask("report", "productivity", by="strategy")}
    same(said, dict(wanted), "productivity by strategy")


def write_conduct(consortium, rows, cases, rng):
    """Promises, talks and one contact after a cease order, on cases of the creditor's; what must be counted."""
    node = consortium["creditor"]
    paid = collections.Counter()
    for case, on, cents, _, _ in money(rows):
        if "2025-03-01" <= on <= "2025-03-10":
            paid[case] += cents
    own = [c["case"] for c in cases if c["holder"] == "creditor" and c["stage"] not in ENDED and c["owed_minor"] > 0]
    # What bounced meanwhile is no payment to judge a promise by.
    bounced = {case for case, on, cents, _, _ in money(rows) if cents < 0}
    # Nor is a promise judged of a debt that a dispute has ended by then.
    ended = {bureau.case_id(r["case_id"]) for r in rows if r["event"] == "dispute_upheld"}
    own = [c for c in own if c not in bounced | ended]
    chosen = rng.sample(sorted(set(own) & set(paid)), 4) + rng.sample(sorted(set(own) - set(paid)), 5)
    # The first will want no more letters: the portfolio has none for it.
    written = {bureau.case_id(r["case_id"]) for r in rows if r["event"] in LETTERS and r["date"] >= "2025-03-01"}
    chosen[0] = rng.choice(sorted((set(own) & set(paid)) - written - set(chosen)))
    for number, case in enumerate(chosen):
        node.run("submit", "PROMISE_TO_PAY", "--set", "amount_minor=1", "--set", "pay_by_on=2025-03-10", case=case,
                 date="2025-03-01", ref=f"promise-{number}")
    # The same promise again: recognised, and not counted twice.
    node.run("submit", "PROMISE_TO_PAY", "--set", "amount_minor=1", "--set", "pay_by_on=2025-03-10", case=chosen[0],
             date="2025-03-01", ref="promise-0")
    node.run("submit", "CEASE_COMMUNICATION", "--set", "written=true", "--set", "medium=letter", case=chosen[0],
             date="2025-03-01", ref="cease")
    # The law binds collectors to that, and the creditor what it sets itself.
    node.run("submit", "HOLD_SET", "--set", "hold=cease", case=chosen[0], date="2025-03-01", ref="hold")
    for number, outcome in enumerate(("no_answer", "conversation")):
        node.run("submit", "CONTACT_ATTEMPT", "--set", "channel=letter", "--set", "person=debtor", "--set",
                 "purpose=collect", "--set", f"outcome={outcome}", case=chosen[number], date="2025-03-01",
                 ref=f"talk-{number}", check=False)
    kept = [c for c in chosen if paid[c] > 0]
    own = sum(r["event"] == "promise" for r in rows)  # those of the portfolio are kept
    return {"made": len(chosen) + own, "kept": len(kept) + own, "broken": len(chosen) - len(kept)}, kept


def check_conduct(node, wanted, agencies, rows):
    called = sum(r["event"] == "called" for r in rows)
    promise = next(r for r in node.ask("report", "promises") if r["kind"] == "promise")
    same({k: promise[k] for k in wanted}, wanted, "promises")
    same(promise["kept_bp"], bp(wanted["kept"], wanted["made"]), "promises kept")
    found = node.ask("report", "violations")
    listed = collections.Counter((d["rule"], d["body"]["why"]) for d in node.ask("decisions", type="VIOLATION"))
    told = collections.Counter()
    for row in found:  # a row for each kind of entry
        told[row["rule"], row["why"]] += row["violations"]
    same(told, listed, "violations")
    expect(found and all(r["party"] == "creditor" and r["contacts"] == 2 + called for r in found), f"violations: {found}")
    actor = {r["actor"]: r for r in node.ask("report", "productivity")}
    same((actor["creditor"]["contacts"], actor["creditor"]["conversations"], actor["creditor"]["promises"]),
         (2 + called, 1 + called, wanted["made"]), "productivity of the creditor")
    same(actor["creditor"]["received_minor"], sum(cents for _, _, cents, _, _ in money(rows)), "what the creditor received")
    said = {r["agency"]: r["received_minor"] for r in node.ask("report", "productivity", by="agency")}
    # A payment that bounced after the case came back is taken off the vintage, but not off the time of custody.
    expect(all(said[a] >= cents for a, cents in agencies.items()), f"productivity by agency: {said} and {agencies}")


def check_bounced_promise(node, creditor, wanted, kept):
    """A payment that comes back takes the promise it kept from those kept to those broken."""
    came = {case: [s for s in node.ask("case", "history", case) if s["type"] == "PAYMENT" and s["date"] >= "2025-03-01"]
            for case in kept}
    case, (payment, *_) = next((case, steps) for case, steps in came.items() if len(steps) == 1)
    creditor.run("submit", "PAYMENT_REVERSAL", "--set", f"payment={payment['body']['payment']}", "--set", "reason=bounced",
                 case=case, date=LAST, ref="back")
    promise = next(r for r in node.ask("report", "promises") if r["kind"] == "promise")
    same({k: promise[k] for k in wanted}, {**wanted, "kept": wanted["kept"] - 1, "broken": wanted["broken"] + 1},
         "promises after a payment came back")


def came_and_went(consortium, agency):
    """A case that is gone before the agency has a book."""
    privacy.prepare(consortium)
    privacy.agreement(consortium, privacy.CASE)
    privacy.submit(consortium["creditor"], "PLACEMENT_OFFER", privacy.CASE, "2000-01-02", f"agency={agency}")
    privacy.submit(consortium["creditor"], "PLACEMENT_RECALL", privacy.CASE, "2000-01-02")


def ownreports(build, rng):
    """A clerk's reports cover only the member's own cases.

    A key without the right to the whole ledger has reports of its member's cases, and of nobody else's."""
    with Consortium(build, members=TRIO, genesis_options=small.FIRST_FINE, after_keys=privacy.with_clerks) as consortium:
        consortium.start()
        small.fill(consortium, 50, rng)
        consortium["creditor"].run("day", "close", until="2004-12-31")
        consortium.agree()
        came_and_went(consortium, "agency-a")
        seen = {}
        for member in ("creditor", "agency-a", "agency-b"):
            node, key = consortium[member], privacy.clerk(consortium[member])
            cases = node.ask("query", key=key)
            check_ageing(node, cases, key=key)
            placed = collections.Counter()
            for row in node.ask("report", "vintage", key=key):
                placed[row["agency"]] += row["cases"]
            expect(member == "creditor" or set(placed) == {member}, f"{member} sees what others recovered: {placed}")
            rows = node.ask("report", "vintage", key=key)
            expect(all("currency" in row for row in rows), f"{member} does not know the currency of a case that went on: {rows}")
            for words in (("cure",), ("delinquency", "--height", "3")):
                done = node.run("report", *words, key=key, check=False)
                expect(done.returncode == 5 and "audit" in done.stderr, f"{words} without the right: {done.returncode}")
                expect(len(words) > 1 or "for your own cases" in done.stderr, f"{words} names no other way: {done.stderr}")
            seen[member] = len(cases)
        expect(0 < seen["agency-a"] < seen["creditor"], f"cases seen: {seen}")
        print(seen)


def reports(build, rng):
    """Each report equals a count made from the CSV."""
    paying = [r["case_id"] for r in bureau.portfolio() if r["event"] == "payment" and "2025-03-01" <= r["date"] <= "2025-03-10"]
    rows = [r for r in bureau.sample(also=paying) if r["date"] <= LAST]  # promises need debts that are paid in those days
    with Consortium(build, members=TRIO, genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        bureau.prepare(consortium)
        height = bureau.import_until(consortium, FIRST, rows)
        node = consortium["agency-b"]
        then = node.ask("query")
        check_ageing(node, then)
        wanted, kept = write_conduct(consortium, rows, then, rng)
        bureau.import_until(consortium, LAST, rows)
        now = node.ask("query")

        check_ageing(node, now)
        check_books(node)
        check_ageing(node, then, height=height)
        check_books(node, height=height)
        export = os.path.join(consortium.base, "ledger.export")
        small.export(consortium, export)
        check_ageing(node, now, ledger=export)
        check_asked_twice(node, export, rng)
        moves = check_moves(node, then, now)
        agencies = check_vintage(node, rows)
        check_time(node, rows)
        check_disputes(node, rows)
        timers = check_timers(node, now)
        check_strategies(node, now)
        check_conduct(node, wanted, agencies, rows)
        table = node.run("report", "delinquency").stdout
        expect("180+" in table and "days past due" in table, f"no table is printed: {table}")
        check_bounced_promise(node, consortium["creditor"], wanted, kept)
        expect(node.run("report", "delinquency", csv=True).stdout.startswith("currency,band,cases"), "no CSV is printed")
    print(f"{len(now)} cases, {moves} moves, {timers} timers, {wanted['made']} promises: as counted here")
