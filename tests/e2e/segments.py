"""A shipped policy by score and response, walked by the shipped portfolio; and a skeleton nobody reviewed, which denies.

Scores, arms and agencies are worked out again here, from case ids and the decisions' own words alone.
"""
import collections
import datetime
import hashlib
import json
import os

import bureau
import feed
import small
from consortium import TRIO, Consortium, expect, sized

POLICY = "us-consumer-segments"
CARD = os.path.join(small.EXAMPLES, "scorecards", "us-consumer-segments.yaml")
LAST = "2025-03-31"
WEIGHTS = (("agency-a", 3), ("agency-b", 1))


def domain(name, *parts):
    return int.from_bytes(hashlib.sha256(name.encode() + b"\0" + b"".join(parts)).digest()[:8], "big")


def arm(case):
    return domain("tallystick/arm/v1", bytes.fromhex(case)) % 100


def agency(case, tier):
    at = domain("tallystick/assign/v1", bytes.fromhex(case), tier.to_bytes(8, "big")) % sum(w for _, w in WEIGHTS)
    for name, weight in WEIGHTS:
        if at < weight:
            return name
        at -= weight
    raise AssertionError


def publish(consortium):
    creditor = consortium["creditor"]
    for policy in (POLICY, "us-commercial"):
        creditor.run("policy", "publish", small.without_waiting(policy, consortium.base))
    creditor.run("scorecard", "publish", CARD, policy=POLICY)
    for name, _ in WEIGHTS:
        standing = ["--set", "accepts=true", "--set", "from_on=2000-01-01", "--set", "terms=test"]
        consortium[name].run("submit", "PLACEMENT_STANDING", *standing, date="2000-01-01")


def in_parts(rows):
    """The same, and every tenth case pays a little before anybody calls: else none has at that point."""
    more = []
    for row in rows:
        if row["event"] == "open" and int(row["case_id"][1:]) % 10 == 0:
            on = datetime.date.fromisoformat(row["due_date"]) + datetime.timedelta(20)
            more.append(dict(row, seq="900", event="payment", date=on.isoformat(), amount_cents="1000", name="PART",
                             detail="card", due_date="", product=""))
    return sorted(rows + [r for r in more if r["date"] <= LAST], key=lambda r: (r["case_id"], r["date"], int(r["seq"])))


def walk_portfolio(consortium, cases):
    """The shipped portfolio under the segments' policy instead of us-consumer."""
    mapping = os.path.join(consortium.base, "map.yaml")
    with open(bureau.MAP) as source, open(mapping, "w") as out:
        text = source.read()
        expect("consumer: us-consumer," in text, "the portfolio's mapping names another policy")
        out.write(text.replace("consumer: us-consumer,", f"consumer: {POLICY},"))
    path = os.path.join(consortium.base, "portfolio.csv")
    rows = in_parts([r for r in bureau.portfolio() if int(r["case_id"][1:]) <= cases and r["date"] <= LAST])
    with open(path, "w", newline="") as out:
        writer = bureau.csv.DictWriter(out, rows[0].keys(), lineterminator="\n")
        writer.writeheader()
        writer.writerows(rows)
    done = consortium["creditor"].run("import", path, map=mapping, until=LAST, quarantine=path + ".quarantine",
                                      check=False, json=True)
    expect(small.all_read(done), f"the import says {done}")
    consortium.agree()


def shown(consortium):
    """What a person sees of the policy names its segments."""
    policies = {p["name"]: p for p in consortium["creditor"].ask("policy", "show")}
    rules = {r["id"]: r for r in policies[POLICY]["rule_list"]}
    expect(rules["segments.score"]["action"] == "score", f"{rules['segments.score']}")
    expect(rules["segments.predue-weak"]["if"] == "balance >= 500, band = 0" and rules["segments.predue-weak"]["days"] == -10,
           f"{rules['segments.predue-weak']}")
    expect(rules["segments.challenger-call"]["if"] == "balance >= 500, arm < 10, response = 0", f"{rules['segments.challenger-call']}")
    expect(policies[POLICY]["unreviewed"] == 0, "a row of the segments' policy has no reviewer")


def stories(consortium):
    """Histories of the cases under the policy, oldest first."""
    creditor = consortium["creditor"]
    for case, steps in feed.by_case(feed.follow(creditor, creditor.key)[0]).items():
        if any(s.get("rule", "").startswith("segments.") for s in steps):
            yield case, steps


def follows_its_segment(case, steps, seen):
    """Each rule that compares a segment fired for that segment only."""
    band, scored, placements = None, 0, 0
    for step in steps:
        rule = step.get("rule", "")
        if step["type"] == "SCORED":
            band, scored = step["body"]["band"], scored + 1
        elif rule in ("segments.predue-weak", "segments.predue-middling", "segments.place-weak"):
            expect(band == {"segments.predue-middling": 1}.get(rule, 0), f"{rule} fired on {case} of band {band}")
        elif rule == "segments.challenger-call":
            expect(arm(case) < 10, f"{case} of arm {arm(case)} is the challenger's")
        elif rule.startswith("segments.champion-"):
            expect(arm(case) >= 10, f"{case} of arm {arm(case)} is the champion's")
        if step["type"] == "PLACEMENT_OFFERED":
            expect(step["body"]["agency"] == agency(case, placements), f"{case} went to {step['body']['agency']}")
            seen["to " + step["body"]["agency"]] += 1
        placements += step["type"] in ("PLACEMENT_RECALLED", "PLACEMENT_RECALL")
        seen[rule] += 1
    expect(scored > 0, f"{case} was never scored")
    seen[f"band {band}"] += 1


def segments(build, rng):
    """Score bands, test arms and agencies match a recomputation."""
    del rng
    with Consortium(build, members=TRIO, genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        publish(consortium)
        shown(consortium)
        walk_portfolio(consortium, sized(200, 500))
        seen = collections.Counter()
        cases = 0
        for case, steps in stories(consortium):
            follows_its_segment(case, steps, seen)
            cases += 1
        for rule in ("predue-weak", "predue-middling", "champion-2", "challenger-call", "champion-3", "silent", "partial",
                     "place-weak", "place"):
            expect(seen["segments." + rule] > 0, f"no case came to segments.{rule}: {seen}")
        expect(seen["to agency-a"] > seen["to agency-b"] > 0, f"weights are 3 to 1: {seen}")
        rows = consortium["creditor"].ask("report", "productivity", by="segment")
        bands = {r["segment"]: r["cases"] for r in rows if r["strategy"].startswith(POLICY)}
        expect(bands == {k: v for k, v in seen.items() if k.startswith("band ")}, f"the report says {bands}, counted here {seen}")
    print(f"{cases} cases in {len(bands)} bands, {seen['segments.challenger-call']} by the challenger, "
          f"{seen['to agency-a']} and {seen['to agency-b']} to the agencies")


# ---- what nobody reviewed ----

CASE = "c0ffee00000000000000000000000{:03}"
ACTS = ("contact", "placement", "suit", "sale", "furnish", "charge", "debit", "notice", "reage", "erase")
PLACES = ("GB", "DE", "IE", "US")  # the last has no row at all


def open_cases(consortium, reviewed):
    """One overdue debt in each place, told of once; where rows have a reader, the rules act."""
    with open(os.path.join(small.EXAMPLES, "policies", "uk-eu-unreviewed.yaml")) as source:
        text = source.read()
    path = os.path.join(consortium.base, "uk-eu.yaml")
    with open(path, "w") as out:
        out.write(text.replace("from: 2020-01-01}", 'from: 2020-01-01, reviewed: "the test"}') if reviewed else text)
    creditor = consortium["creditor"]
    creditor.run("policy", "publish", path)
    for name, _ in WEIGHTS:
        standing = ["--set", "accepts=true", "--set", "from_on=2000-01-01", "--set", "terms=test"]
        consortium[name].run("submit", "PLACEMENT_STANDING", *standing, date="2000-01-01")
    creditor.run("day", "close", until="2020-12-31")
    for number, place in enumerate(PLACES):
        case = CASE.format(number)
        words = [w for f in ("debt_class=commercial", "product=invoice", f"jurisdiction={place}", "currency=826",
                             "policy=uk-eu-unreviewed", "opened_on=2021-01-01", "due_on=2021-01-31",
                             "principal_minor=50000") for w in ("--set", f)]
        creditor.run("submit", "AGREEMENT", *words, case=case, date="2021-01-01")
        creditor.run("submit", "NOTICE", "--set", "kind=reminder", "--set", "channel=post", "--set", "template=first",
                     case=case, date="2021-01-02", check=False)
    creditor.run("day", "close", until="2021-06-30")
    consortium.agree()


def types_of(node, case):
    return [(s["type"], s.get("rule", "")) for s in node.ask("case", "history", case)]


def skeleton(build, rng):
    """Unreviewed UK and EU rules deny every act.

    The skeleton for the UK and the EU: its rules are there, and all that needs leave is denied, place by place."""
    del rng
    denied = 0
    for reviewed in (False, True):
        with Consortium(build, members=TRIO, genesis_options=("--first-date", "2020-12-01")) as consortium:
            consortium.start()
            open_cases(consortium, reviewed)
            creditor = consortium["creditor"]
            policy = creditor.ask("policy", "show")[0]
            expect(policy["law_rows"] == 28 and policy["unreviewed"] == (0 if reviewed else 28), f"rows: {policy}")
            for number, place in enumerate(PLACES):
                case, bad = CASE.format(number), not reviewed or place == "US"
                done = types_of(creditor, case)
                expect(("ACTION_DUE", "ukeu.review") in done and ("ALERT", "ukeu.late-payment") in done,
                       f"the rules that need no leave did not run: {done}")
                acted = {rule for kind, rule in done if kind in ("PLACEMENT_OFFERED", "FURNISH_ELIGIBLE")}
                expect(acted == (set() if bad else {"ukeu.place", "ukeu.furnish"}), f"{place}, reviewed {reviewed}: {acted}")
                for act in ACTS:
                    said = creditor.run("permit", case, act=act, json=True, check=False)
                    row = json.loads(said.stdout)
                    rules = json.dumps(row)
                    expect("JU-01" in rules and "DENY" in rules.upper() if bad else "JU-01" not in rules,
                           f"{act} in {place}, reviewed {reviewed}: {rules}")
                    denied += bad
                if not bad:
                    continue
                release = ["--set", "approver=counsel", "--set", "venue=court", "--set", "sue_until_on=2026-01-01"]
                refused = creditor.run("submit", "LEGAL_RELEASE", *release, case=case, date="2021-07-01", check=False)
                expect(refused.returncode == 6, f"a suit in {place} is released: {refused.stdout}")
                offered = creditor.run("submit", "PLACEMENT_OFFER", "--set", "agency=agency-a", case=case, date="2021-07-01",
                                       check=False)
                expect(offered.returncode == 6, f"a placement in {place} is let through: {offered.stdout}")
    print(f"{denied} permits denied where nobody reviewed the law")


__all__ = ["segments", "skeleton"]
