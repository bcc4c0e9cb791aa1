"""Each kind of debt in every state, under the shipped tables of law: the steps that it takes where nothing is missing
are taken, or the case names the row that is missing or forbids them.

The same debts stand in the made-up state of the shipped policies, too, whose rows are all there.
"""
import collections
import csv
import glob
import os
import re

import bureau
import small
import walk
from consortium import TRIO, Consortium, expect, sized

MADE_UP = "US-XX"
STATES = ("AL AK AZ AR CA CO CT DE DC FL GA HI ID IL IN IA KS KY LA ME MD MA MI MN MS MO MT NE NV NH NJ NM NY NC ND OH OK OR "
          "PA RI SC SD TN TX UT VT VA WA WV WI WY").split()
PLACES = (*(f"US-{state}" for state in STATES), MADE_UP)
DEBTS = bureau.EVERY_KIND
# One that is due to go to an agency, and not charged off yet, on that day.
WAITING, WAITING_ON = "D00079", "2024-08-31"
# The rule of law whose row the state itself must have, by the rule that decides.  Debts of firms need no licence.
NEEDS = {("consumer", "consumer.place"): "US-11", ("consumer", "engine.standing"): "US-11",
         ("consumer", "consumer.release-suit"): "RF-19", ("commercial", "commercial.release-suit"): "RF-19"}
NO_ROW = re.compile(r"(?:held back: )?there is no row of (\S+) for (\S+)$")
UNREVIEWED = re.compile(r"by rows nobody reviewed: ([^;]+)")


class Tables:
    """The rows that the members adopted."""

    def __init__(self, node, rng):
        shown = node.ask("law", "show")
        expect(all(table["state"] == "in force, unreviewed rows count" for table in shown), f"not in force: {shown}")
        self.rows = {table["place"]: table["row_list"] for table in shown}
        self.places = sized(self.some(rng), PLACES)

    def some(self, rng):
        """States of each kind: with and without a row for licenses and for suits, with a row that nobody reviewed."""
        states, chosen = PLACES[:-1], set()
        for rule in ("US-11", "RF-19"):
            chosen.add(rng.choice([place for place in states if not self.of(place, rule, "")]))
            chosen.add(next(place for place in states if any(not row["reviewed"] for row in self.of(place, rule, ""))))
        return (*sorted(chosen), MADE_UP)

    def of(self, place, rule, product):
        """A row for the product stands instead of rows for all."""
        rows = [row for row in self.rows.get(place, ()) if row["rule"] == rule]
        return [row for row in rows if row["product"] == product] or [row for row in rows if not row["product"]]

    def licensed(self):
        return [place for place in self.places if any(row.get("needed") for row in self.of(place, "US-11", ""))]


def adopt(consortium, rng):
    """Two states stay without a table."""
    files = sorted(path for path in glob.glob(os.path.join(small.EXAMPLES, "law", "*.yaml")) if not path.endswith(("-sd.yaml", "-wy.yaml")))
    change = consortium["creditor"].ask("law", "propose", *files, accept_unreviewed=True)["change"]
    for member in ("agency-a", "agency-b"):
        consortium[member].run("law", "approve", change)
    tables = Tables(consortium["creditor"], rng)
    expect(len(tables.rows) == len(files), f"{len(files)} tables shipped, adopted {sorted(tables.rows)}")
    for agency in ("agency-a", "agency-b"):
        for place in tables.licensed():
            consortium[agency].run("submit", "LICENCE", "--set", f"member={agency}", "--set", f"area={place}",
                                   "--set", "from_on=2000-01-01", date="2000-01-02")
    return tables


def spread(consortium, places, rows, name):
    """Each debt once in every place; its number there ends with the place."""
    path = os.path.join(consortium.base, name)
    with open(path, "w", newline="") as out:
        writer = csv.DictWriter(out, (*rows[0], "place"), lineterminator="\n")
        writer.writeheader()
        writer.writerows({**row, "case_id": row["case_id"] + place, "place": place} for row in rows for place in places)
    return path


def live(consortium, places, rows, day):
    """All that happens to the debts up to a day."""
    mapping = os.path.join(consortium.base, "states.yaml")
    with open(bureau.MAP) as source, open(mapping, "w") as out:
        out.write(source.read().replace(f"jurisdiction: {MADE_UP}", "jurisdiction: {column: place}"))
    path = spread(consortium, places, [row for row in rows if row["date"] <= day], f"until-{day}.csv")
    # Suits are on record where no row of the state permits them: that is a finding, and no refusal to read.
    done = consortium["creditor"].run("import", path, map=mapping, until=day, quarantine=path + ".quarantine", check=False)
    expect(small.all_read(done), f"import until {day}: {done.stderr}")


def sell(consortium, places):
    with open(walk.SALES, newline="") as source:
        sales = [row for row in csv.DictReader(source) if row["case_id"] in DEBTS]
    for member, event in (("creditor", "offered"), ("buyer", "bought")):
        path = spread(consortium, places, [row for row in sales if row["event"] == event], event + ".csv")
        consortium[member].run("import", path, map=walk.SALES_MAP, quarantine=path + ".quarantine")
    consortium.agree()


def held_is_listed(node, tables, state):
    """The debt that an agency should have has a line in each state without a row for licences; the cases."""
    wanted = {(bureau.case_id(WAITING + place), f"there is no row of US-11 for {place}", state)
              for place in tables.places if place != MADE_UP and not tables.of(place, "US-11", "")}
    listed = {(row["case"], row["why"], row["state"]) for row in node.ask("report", "held")}
    expect(wanted and wanted <= listed, f"not in the list of what is held: {sorted(wanted - listed)[:3]}")
    return sorted(wanted)


def waits(node, tables, rng):
    for case, why, _ in rng.sample(held_is_listed(node, tables, "waits"), sized(1, 2)):
        expect(why in node.run("case", "why", case).stdout, f"case {case} does not explain that {why}")


class Case:
    """One debt in one place, and what was decided about it."""

    def __init__(self, debt, place, decisions):
        self.debt, self.place, self.decisions = debt, place, decisions
        self.name = f"{debt['case_id']} in {place}"
        self.steps = {(d["body"]["to"], d["rule"]) for d in decisions if d["type"] == "STAGE_CHANGED"}
        self.findings = {d["body"]["why"] for d in decisions if d["type"] in ("ALERT", "DENIED", "VIOLATION")}

    def missing(self):
        """Rules of law that the case says have no row."""
        found = [NO_ROW.match(text) for text in self.findings]
        expect(all(match[2] == self.place for match in found if match), f"{self.name} names another place: {self.findings}")
        return {match[1] for match in found if match}

    def need(self, rule):
        return NEEDS.get((self.debt["debt_class"], rule))


def cases_of(node, places, debts):
    decisions = collections.defaultdict(list)
    for decision in node.ask("decisions"):
        decisions[decision.get("case")].append(decision)
    return {(name, place): Case(debt, place, decisions[bureau.case_id(name + place)])
            for name, debt in debts.items() for place in places}


def goes_as_far(case, twin, tables):
    """Every step of the debt's twin, or the row is named; and only rows that are not there are."""
    lost = twin.steps - case.steps
    needed = {case.need(rule) for _, rule in lost} - {None}
    named = case.missing()
    expect(needed <= named and (named or not lost), f"{case.name} does not say why it lacks {sorted(lost)}: {case.findings}")
    there = {rule for rule in named if tables.of(case.place, rule, case.debt["product"])}
    expect(not there, f"{case.name} misses rows of {there}, which the table has")
    return bool(lost)


def says_what_it_rests_on(case, tables):
    """Decisions that rest on a row nobody reviewed name its rule, and no others do."""
    count = 0
    for decision in case.decisions:
        rule = case.need(decision["rule"])
        rows = tables.of(case.place, rule, case.debt["product"]) if decision["type"] != "ALERT" else []
        rests = {rule} if any(row["from"] <= decision["date"] and not row["reviewed"] for row in rows) else set()
        if decision["rule"] == "consumer.furnish" and any(
                row["from"] <= decision["date"] for row in tables.of(case.place, "FC-17", case.debt["product"])):
            expect(decision["type"] == "ALERT", f"{case.name} becomes eligible although its state bans that")
            rests = {"FC-17"}
        said = UNREVIEWED.match(decision["citation"])
        found = set(said[1].split(", ")) if said else set()
        expect(found == rests, f"{case.name} rests on unreviewed rows of {rests or 'no rule'}, and says: {decision}")
        count += bool(rests)
    return count


def leave_says_it_too(node, tables):
    """Whoever asks for leave first hears of such rows, too."""
    place = next(place for place in tables.places if any(not row["reviewed"] for row in tables.of(place, "US-11", "")))
    answer = node.ask("permit", bureau.case_id(WAITING + place), "--act", "placement")
    expect(answer["answer"] == "ALLOW" and answer["rules"] == "" and "US-11" in answer["unreviewed"].split(),
           f"leave to place a debt in {place} does not name the row: {answer}")


def states(build, rng):
    """Under each state's table a debt proceeds or names the gap."""
    with Consortium(build, members=(*TRIO, walk.BUYER), genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        bureau.prepare(consortium)
        tables = adopt(consortium, rng)
        rows = bureau.portfolio()
        ours = [row for row in rows if row["case_id"] in DEBTS]
        expect({row["event"] for row in ours} == {row["event"] for row in rows}, "the debts have not all events")
        node = consortium["creditor"]
        live(consortium, tables.places, ours, WAITING_ON)
        waits(node, tables, rng)
        leave_says_it_too(node, tables)
        live(consortium, tables.places, ours, bureau.CYCLES[-1])
        sell(consortium, tables.places)
        held_is_listed(node, tables, "not due while charged_off")
        debts = {row["case_id"]: row for row in ours if row["event"] == "open"}
        cases = cases_of(node, tables.places, debts)
        twins = {name: cases[name, MADE_UP] for name in debts}
        found = {d["body"][end] for twin in twins.values() for d in twin.decisions if d["type"] == "STAGE_CHANGED"
                 for end in ("from", "to")}
        expect(found == walk.STAGES, f"stages no debt walked: {sorted(walk.STAGES - found)}")
        short = [case for (name, _), case in cases.items() if goes_as_far(case, twins[name], tables)]
        rest = sum(says_what_it_rests_on(case, tables) for case in cases.values())
        expect(short and rest, "no state lacks a row, or no decision rests on one")
        print(f"{len(cases)} cases in {len(tables.places)} places; {len(short)} name the row they lack, in "
              f"{len({case.place for case in short})} places; {rest} decisions rest on rows nobody reviewed")


__all__ = ["states"]
