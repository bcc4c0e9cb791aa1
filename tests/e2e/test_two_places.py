"""A business whose address, area code or jurisdiction are in different places: hours for calls, and a list's new address."""
from consortium import expect
from one_member import written
from receivables import ago, creditor, same, tally

POLICY = """policy: us-commercial-calls
version: 1
title: calls
rules:
  - {id: call, citation: our own rule, stages: [current], when: {since: due_on, days: 5}, do: {action_due: call}}
law:
  - {rules: [JU-01, PM-03, US-06], area: US, from: 2000-01-01, reviewed: our own rule}
"""
ALBANY, BUFFALO, SAN_FRANCISCO = "NY,12207", "NY,14201", "CA,94103"
PHONES = {"Home": "518-555-0101", "Apart": "212-555-0102"}
AHEAD_OF_CALIFORNIA = {"America/New_York": 3, "America/Los_Angeles": 0}
MOVED = "debts whose new address is outside their jurisdiction"


def reconcile(node, day, **places):
    lines = ["Invoice No,Customer No,Customer,Due Date,Open Balance,Invoice Date,Street,City,State,Zip,Phone"]
    lines += [f"{name}-1,{name},{name} Inc,{ago(16)},900.00,{ago(70)},{day} Elm St,Town,{place},{PHONES[name]}"
              for name, place in places.items()]
    return tally(node, "reconcile", written(node, "items.csv", "\n".join(lines) + "\n"), "--yes", as_of=ago(day))["said"]


def hours_in_california(row):
    return tuple(int(row[key][:2]) - AHEAD_OF_CALIFORNIA[row["time_zone"]] for key in ("call_from", "call_to"))


def two_places(build, _rng):
    with creditor(build, POLICY) as node:
        said = reconcile(node, 3, Home=ALBANY, Apart=SAN_FRANCISCO)
        expect(MOVED not in said, f"new debts have not moved: {said}")
        node.run("day", "close", "--catch-up")
        calls = tally(node, "work", "--for", "calls")["calls"]
        same({row["customer"]: hours_in_california(row) for row in calls}, {"Home": (5, 18), "Apart": (8, 18)}, "the hours")

        said = reconcile(node, 2, Home=BUFFALO, Apart=SAN_FRANCISCO)
        expect(MOVED not in said, f"a move within the state: {said}")
        said = reconcile(node, 1, Home=SAN_FRANCISCO, Apart=SAN_FRANCISCO)
        expect(f"{MOVED}: 1, such as one of 'Home'" in said, f"a move to another state: {said}")
        node.run("person", "moved", "Home", "CA")
        said = reconcile(node, 0, Home=SAN_FRANCISCO, Apart=SAN_FRANCISCO)
        expect(MOVED not in said, f"the move is recorded: {said}")
