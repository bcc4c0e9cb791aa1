"""The portfolio shipped with the project walks all stages, every end, and each facet of a case."""
import os

import bureau
import small
from consortium import MEMBERS, Consortium, expect

SALES = os.path.join(small.EXAMPLES, "portfolio-sales.csv")
SALES_MAP = os.path.join(small.EXAMPLES, "maps", "portfolio-sales.yaml")
BUYER = ("buyer", "debt_buyer")
PLAN_KEPT = "D00050"  # pays all installments of a plan
# Some states last a few days only, so cases are looked at often.
DAYS = (*(f"{year}-{month:02}-{day}" for year, month in ((2023, 5), (2023, 8), (2023, 11), (2024, 2), (2024, 5), (2024, 8))
          for day in ("05", "19")), "2025-03-31")
ENDS = {"paid", "settled", "sold", "discharged", "cancelled", "uncollectible"}
# The ten steps, what lies before and behind them, and the ends (domain.md 2.1).
STAGES = {"current", "predue", "overdue", "reminding", "contact", "demand", "resolution", "internal", "placed", "legal",
          "charged_off", "reactivated", "paid", "settled", "sold", "discharged", "cancelled", "uncollectible"}
# Each sub-machine by what moves it: entries and decisions.
DECISIONS = {
    "placement": {"PLACEMENT_OFFERED", "PLACEMENT_ACCEPTED", "PLACEMENT_RECALLED"},
    "arrangement": {"SETTLEMENT_COMPLETED", "PLAN_COMPLETED", "PLAN_BROKEN", "INSTALMENT_KEPT", "INSTALMENT_MISSED",
                    "PROMISE_KEPT"},
    "reporting": {"FURNISH_ELIGIBLE"},
    "money": {"ALLOCATION", "CHARGED_OFF", "RECOVERY_POSTED"},
    "months": {"KPI_SNAPSHOT"},
}
# An offer is taken the day it is made (PLACEMENT_OFFERED above), so no evening sees one open.
FACETS = {"placement": {"none", "placed"}, "legal": {"none", "released", "filed", "judged", "satisfied", "dismissed"},
          "reporting": {"none", "eligible", "furnished"},
          "deal": {"none", "settlement_offered", "plan_offered", "settlement", "plan"}}
# In the order of the bits; those that facts of the portfolio set, seen at the end of one of its months.
HOLDS = ("cease", "dispute_validation", "dispute_fcra", "dispute_fcba", "bankruptcy_stay", "discharged", "deceased", "scra",
         "idtheft_block", "trafficking_block", "attorney", "hardship", "litigation", "timebarred", "obsolete",
         "fraud_investigation", "regulator", "disaster", "moratorium_uk", "manual", "dispute")
SET = {"cease", "bankruptcy_stay", "discharged", "deceased", "hardship", "fraud_investigation", "dispute"}


def rows_of(consortium, event, debts):
    path = os.path.join(consortium.base, event + ".csv")
    with open(SALES) as source, open(path, "w") as out:
        head, *lines = source
        out.writelines([head, *[line for line in lines if f",{event}," in line and line.split(",")[0] in debts]])
    return path


def sell(consortium, rows):
    for member, event in (("creditor", "offered"), ("buyer", "bought")):
        path = rows_of(consortium, event, {row["case_id"] for row in rows})
        done = consortium[member].run("import", path, map=SALES_MAP, quarantine=path + ".quarantine", check=False)
        expect(done.returncode == 0, f"{event}: {done.stderr}")


def inventory(consortium):
    """What is placed with an agency, as both have it."""
    said = {"currency": 840, "cases": 7, "total_minor": 12345, "root": "ab" * 32}
    for member, other in (("agency-a", "creditor"), ("creditor", "agency-a")):
        words = [word for name, value in {**said, "counterpart": other}.items() for word in ("--set", f"{name}={value}")]
        consortium[member].run("submit", "INVENTORY_RECON", *words, date="2025-04-03")
    found = consortium["creditor"].ask("decisions", type="INVENTORY_COMPARED")
    expect(len(found) == 2, f"not two comparisons: {found}")
    text = str(found)
    expect("silent" in text and "same" in text, f"not silent, then the same: {text}")


def walked(node):
    """Stages by the decisions that changed them; a case begins where the first one found it."""
    changes = [decision["body"] for decision in node.ask("decisions", type="STAGE_CHANGED")]
    return {change["from"] for change in changes} | {change["to"] for change in changes}


def held(cases):
    return {hold for bit, hold in enumerate(HOLDS) for case in cases if case["holds"] >> bit & 1}


def decided(node):
    counts = {row["type"] for row in node.ask("decisions", count=True)}
    for part, wanted in DECISIONS.items():
        expect(wanted <= counts, f"{part}: {sorted(wanted - counts)} was never decided")
    expect("FEE_ASSESSED" not in counts, "a late charge, which no agreement of the portfolio provides for")
    return counts


def facets(seen):
    """`seen`: all cases on several days."""
    for facet, wanted in FACETS.items():
        found = {case[facet] for case in seen}
        expect(wanted <= found, f"{facet}: {sorted(wanted - found)} in no case")
    expect(SET <= held(seen), f"holds: {sorted(SET - held(seen))} on no case")


def short_lived():
    """For each state that lasts only days, a debt that is in it on one of DAYS."""
    dates = {(row["case_id"], row["event"]): row["date"] for row in bureau.portfolio()}
    for begins, ends in (("release", "suit"), ("suit", "judgment"), ("settle_offer", "settle_accept"), ("plan_offer", "plan_accept"),
                         ("settle_accept", "payment"), ("hardship", "hardship_over"), ("cease", "payment")):
        yield next(debt for (debt, event), date in dates.items()
                   if event == begins and any(date <= day < dates.get((debt, ends), "") for day in DAYS))


def portfolio(build, _rng):
    """The portfolio reaches every stage, end and hold."""
    with Consortium(build, members=(*MEMBERS, BUYER), genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        bureau.prepare(consortium)
        node, seen, rows = consortium["creditor"], [], bureau.sample(0, [*short_lived(), PLAN_KEPT])
        for day in DAYS:
            bureau.import_until(consortium, day, rows)
            seen += node.ask("query")
        facets(seen)
        sell(consortium, rows)
        inventory(consortium)
        cases = node.ask("query")
        found = walked(node)
        expect(found == STAGES, f"stages no case walked: {sorted(STAGES - found)}")
        ends = ENDS - {case["stage"] for case in cases}
        expect(not ends, f"no case ends as {sorted(ends)}")
        counts = decided(node)
        expect(node.ask("decisions", type="DENIED") == [], "something was denied")
        consortium.agree()
        print(f"{len(cases)} cases, {len(STAGES)} stages, {len(counts)} kinds of decisions; "
              f"{sum(case['stage'] == 'sold' for case in cases)} sold, holds {', '.join(sorted(held(seen)))}")


__all__ = ["portfolio"]
