#!/usr/bin/env python3
"""Writes docs/reference/lifecycle.md: each transition, timer and hold of the domain reference, where it is done and what tests it.

Usage: make_lifecycle.py ROOT            writes it
       make_lifecycle.py --check ROOT    exits 1 unless it says just that, every function and test it names exists,
                                         every rule it names is in a shipped policy or in the table of law, and, where
                                         the reference is at hand (TALLY_SHARED), no row of it is left out
"""
import os
import pathlib
import re
import sys

WALK = "test_transitions.c:"
# From, event, to | where | rule of policy or law | tests.  In the order of the reference, 2.2.
TRANSITIONS = (
    ("00, a day past due", "10", "engine/timers.c:act_stage", "consumer.overdue", [WALK + "current_to_overdue"]),
    ("00, seven days before", "05", "engine/timers.c:act_stage", "consumer.predue-stage", [WALK + "current_to_predue"]),
    ("05, payment covers", "T1: nothing is left to pay", "lifecycle/endings.c:tl_case_settle", "engine", [WALK + "predue_to_paid"]),
    ("10, reminder k", "20", "engine/timers.c:act_stage", "consumer.remind", [WALK + "overdue_to_reminding"]),
    ("20, all reminders sent", "30", "engine/timers.c:act_stage", "consumer.contact", [WALK + "reminding_to_contact"]),
    ("30, formal demand", "40", "engine/timers.c:act_stage", "consumer.demand", [WALK + "contact_to_demand"]),
    ("20 to 80, DISPUTE_OPENED", "50", "entries/disputes.c:tl_dispute_open", "engine", [WALK + "disputed_to_resolution"]),
    ("50, upheld in full", "T5", "entries/disputes.c:tl_dispute_conclude", "engine", [WALK + "resolution_upheld_full"]),
    ("50, upheld in part", "as before", "entries/disputes.c:tl_dispute_conclude", "engine", [WALK + "resolution_upheld_part"]),
    ("50, rejected, verified", "as before", "lifecycle/stages.c:tl_stage_resume", "engine", [WALK + "resolution_rejected"]),
    ("any, offer accepted", "50", "lifecycle/deals.c:accept", "engine", [WALK + "offer_accepted"]),
    ("50, INSTALMENT_MISSED", "as before, then continues", "lifecycle/deals.c:part_judge", "engine", [WALK + "instalment_missed"]),
    ("50, settlement paid by its day", "T2", "lifecycle/endings.c:settlement_complete", "engine", [WALK + "settlement_paid"]),
    ("40, deadline", "60", "engine/timers.c:act_stage", "consumer.deadline", [WALK + "demand_to_internal"]),
    ("60, placement", "70 pending", "lifecycle/placement.c:tl_placement_offer", "consumer.place", [WALK + "internal_to_placed"]),
    ("70, PLACEMENT_ACCEPTED", "70", "lifecycle/placement.c:placement_begin", "engine", [WALK + "internal_to_placed"]),
    ("70, recall_after", "pending recall", "lifecycle/placement.c:tl_recall_announce", "consumer.recall-stale",
     [WALK + "placed_stale", WALK + "placed_stale_objected"]),
    ("70, recall final, return", "60", "lifecycle/stages.c:tl_placement_end", "consumer.recall-announced",
     [WALK + "placed_to_internal", WALK + "placed_objected", WALK + "placed_returned"]),
    ("60, 70, LEGAL_RELEASE", "80", "entries/legal.c:release", "consumer.release-suit",
     [WALK + "released_to_legal", "test_legal.c:the_gate_has_edges"]),
    ("80, JUDGMENT", "80 (J)", "entries/legal.c:judgment", "engine", [WALK + "judged"]),
    ("any, charge-off clock", "90", "lifecycle/endings.c:tl_case_charge_off", "consumer.charge-off", [WALK + "any_to_charged_off"]),
    ("90, campaign", "95", "engine/timers.c:act_stage", "consumer.reactivate", [WALK + "charged_off_to_reactivated"]),
    ("90, 95, PLACEMENT", "70", "lifecycle/placement.c:placement_begin", "engine", [WALK + "charged_off_is_placed"]),
    ("any, DEBT_SALE", "T3", "entries/sale.c:sale_accept", "engine", [WALK + "sold", "test_sale.c:what_may_not_be_sold"]),
    ("any, balance 0", "T1", "lifecycle/endings.c:tl_case_settle", "engine", [WALK + "paid_and_reversed"]),
    ("any, PAYMENT_REVERSAL", "as before", "lifecycle/stages.c:tl_case_reopen", "engine", [WALK + "paid_and_reversed"]),
    ("any, BANKRUPTCY_FILED", "hold", "entries/person.c:tl_apply_person", "engine", [WALK + "bankrupt"]),
    ("any, BANKRUPTCY_DISCHARGED", "T4", "entries/person.c:tl_apply_person", "engine", [WALK + "bankrupt"]),
    ("any, DECEASED", "hold", "entries/person.c:tl_apply_person", "engine", [WALK + "deceased"]),
)
LAW = "law_cases.txt"
# Parameter | rule | tests or what is missing.  In the order of the reference, 2.3.
TIMERS = (
    ("predue_days", "consumer.predue", [WALK + "current_to_predue"]),
    ("grace_days", "engine.plan", [WALK + "instalment_missed"]),
    ("reminder_dpd[]", "consumer.reminder-3", [WALK + "overdue_to_reminding"]),
    ("demand_dpd / deadline", "consumer.demand", [WALK + "contact_to_demand", WALK + "demand_to_internal"]),
    ("place_dpd consumer / commercial", "consumer.place", [WALK + "internal_to_placed", WALK + "commercial_places_at_60"]),
    ("recall_after / objection window", "consumer.recall-stale", [WALK + "placed_stale", WALK + "placed_to_internal"]),
    ("validation notice", "RF-24", [LAW]),
    ("validation period end", "RF-26", [LAW, "test_law_calendar.c:validation_rows"]),
    ("furnish wait after letter/e-message", "RF-20", [LAW, "test_law_calendar.c:furnish_rows"]),
    ("call window", "RF-06", [LAW, "test_law_calendar.c:hours_rows"]),
    ("call cap", "RF-01", [LAW, "test_law_calls.c:examples"]),
    ("SMS number freshness", "RF-12", [LAW]),
    ("creditor e-mail hand-over opt-out", "RF-12", [LAW]),
    ("postdated instrument notice", "RF-17", [LAW]),
    ("FCRA dispute", "FC-08", [LAW]),
    ("frivolous-dispute notice", "FC-08", [LAW]),
    ("CRA → furnisher notice", "FC-16", [LAW]),
    ("FCBA", "US-17", [LAW], "the 90 days to resolve are US-03"),
    ("DOFD to bureau", "FC-05", [LAW]),
    ("obsolescence", "FC-10", [LAW, "test_law_calendar.c:obsolescence_rows"]),
    ("charge-off", "US-01", [LAW, WALK + "any_to_charged_off", WALK + "charged_off_after_bankruptcy",
                             WALK + "charged_off_after_fraud"], "120 days, for installment credit, are US-14; bankruptcy and fraud are US-18"),
    ("re-age open-end", "US-01", [LAW]),
    ("partial payment counts as full", "US-15", [LAW]),
    ("identity-theft block (CRA)", "FC-12", [LAW]),
    ("trafficking block (CRA)", "FC-14", [LAW]),
    ("retention", "RF-30", [LAW]),
    ("ACH return", "US-13", [LAW]),
)
# Entry of the reference, 2.5 -> what stands for it, where the name differs or several words share a line.
ENTRIES = {
    "PARTY_REGISTER": "CHANGE_PROPOSE", "PARTY_KEY_ROTATE": "CHANGE_PROPOSE", "SUSPEND": "CHANGE_PROPOSE",
    "LICENCE_UPDATE": "LICENCE", "INTEREST_ACCRUE": "INTEREST_ACCRUED", "INVOICE": "CHARGE",
    "CREDIT": "ADJUSTMENT", "REMINDER_SENT": "NOTICE",
    "CONTACT_PERMIT": "PERMIT_REQUEST", "ORIGINAL_CREDITOR_REQUEST": "CREDITOR_REQUEST", "RESPONSE": "CREDITOR_RESPONSE",
    "FORBEARANCE": "FORBEARANCE_ENDED", "INTEREST_WAIVED_POST_CO": "INTEREST_WAIVED", "ASSIGNMENT": "DEBT_SALE",
    "BUYBACK": "DEBT_BUYBACK", "PUTBACK": "DEBT_BUYBACK", "ERASURE_RECEIPT": "ERASURE_ATTESTED",
    "OBJECTION": "RECALL_OBJECTION", "FINAL": "PLACEMENT_RECALL", "PLACEMENT_RECALL_NOTICE": "RECALL_NOTICE",
}


def problems(root, policies, laws):
    """Names that are nowhere."""
    rooms = root / "contracts"
    code = {str(p.relative_to(rooms)): p.read_text() for p in rooms.rglob("*.c")}
    tests = {p.name: p.read_text() for p in (root / "tests/contracts").glob("*.c")}
    cases = (root / "tests/contracts" / LAW).read_text()
    for row in TRANSITIONS:
        file, function = row[2].split(":")
        if not re.search(r"^[^\s#/].*\b%s\([^;{]*\)\n\{" % function, code.get(file, ""), re.M):
            yield f"{row[0]}: no {row[2]}"
    for row in (*TRANSITIONS, *TIMERS):
        rule = row[3] if len(row) == 5 else row[1]
        if rule and not rule.startswith("engine") and rule not in policies and rule not in laws:
            yield f"{row[0]}: no rule {rule}"
        for test in next((part for part in row if isinstance(part, list)), []):
            if test == LAW:
                if f"rule {rule}:" not in cases:
                    yield f"{row[0]}: no case of {rule}"
            elif not re.search(r"\b%s\(" % test.split(":")[1], tests.get(test.split(":")[0], "")):
                yield f"{row[0]}: no test {test}"


def reference():
    path = pathlib.Path(os.environ.get("TALLY_SHARED", "")) / "design/domain.md"
    return path.read_text() if path.is_file() else None


def table(text, section, following):
    part = text.split(f"### {section} ")[1].split(f"### {following} ")[0]
    rows = [line for line in part.splitlines() if line.startswith("|")][2:]
    return [[cell.strip() for cell in row.strip("|").split("|")] for row in rows]


def words_of(cell):
    """The entry types one line of 2.5 names; a bare word goes with the one before it."""
    cell = re.sub(r"\(.*?\)", "", cell)
    return [word for word in re.findall(r"[A-Z][A-Z_0-9]+", cell) if len(word) > 2]


def stands_for(word, first, types):
    for candidate in (word, f"{first.rsplit('_', 1)[0]}_{word}", f"{first}_{word}", f"{first.split('_')[0]}_{word}",
                      ENTRIES.get(word, ""), word + "ED"):
        if candidate in types:
            return candidate
    return None


def left_out(text, types):
    """Rows of the reference that the tables here do not have."""
    found = len(table(text, "2.2", "2.3"))
    if found != len(TRANSITIONS):
        yield f"2.2 has {found} transitions, {len(TRANSITIONS)} are here"
    for row in table(text, "2.3", "2.4"):
        if row[0] not in [timer[0] for timer in TIMERS]:
            yield f"2.3: no timer {row[0]}"
    for row in entry_rows(text):
        words = words_of(row[1])
        for word in words:
            if word not in MISSING and stands_for(word, words[0], types) is None:
                yield f"2.5: {row[0]} {word} is no type"


def entry_rows(text):
    part = text.split("### 2.5 ")[1].split("\n---")[0].split("\n## ")[0]
    rows = [line for line in part.splitlines() if re.match(r"\| \d{4} \|", line)]
    return [[cell.strip() for cell in row.strip("|").split("|")] for row in rows]


MISSING = {}


STAGES = {"00": "current", "05": "predue", "10": "overdue", "20": "reminding", "30": "contact", "40": "demand",
          "50": "resolution", "60": "internal", "70": "placed", "80": "legal", "90": "charged_off", "95": "reactivated",
          "T1": "paid", "T2": "settled", "T3": "sold", "T4": "discharged", "T5": "cancelled"}


def named(text):
    """The numbers of the reference as the stages they are."""
    return re.sub(r"\b(%s)\b" % "|".join(STAGES), lambda found: STAGES[found[1]], text)


def page():
    yield "# Life cycle\n"
    yield ("How a case moves from stage to stage, and the deadlines that apply. Each row has the function, the rule in\n"
           "`us-consumer.yaml` or [rules](rules.md) that sets the timing, and the tests. *engine* means that no rule is needed.\n"
           "[The ledger](../concepts/ledger.md) explains stages and holds.\n\n"
           "`tests/tools/make_lifecycle.py` generates this page; a test compares it with the program, policies and tests.\n")
    yield "## Transitions\n\n| from, event | to | done by | rule | tests |\n|---|---|---|---|---|"
    for event, to, where, rule, tests in TRANSITIONS:
        yield f"| {named(event)} | {named(to)} | `{where}` | {rule} | {', '.join(f'`{t}`' for t in tests)} |"
    yield "\n## Terms\n\n| term | rule | tests |\n|---|---|---|"
    for row in TIMERS:
        tests = next((part for part in row if isinstance(part, list)), [])
        note = row[-1] if isinstance(row[-1], str) else ""
        cell = "; ".join(part for part in (", ".join(f"`{t}`" for t in tests), note) if part)
        yield f"| {row[0]} | {row[1]} | {cell} |"
    yield "\n## Holds\n"
    yield ("The policy says which hold blocks what (`hold_masks`; `tl_policy_init` has the defaults), and `tl_policy_blocked`\n"
           "checks each action. Tests: `test_transitions.c:holds_have_masks`, and `test_properties.c`, which has its own\n"
           "table of what a decision must never do.")


def main():
    root = pathlib.Path(sys.argv[-1])
    policies = set(re.findall(r"- id: ([\w.-]+)", "".join(
        p.read_text() for p in (root / "docs/examples/policies").glob("*.yaml"))))
    laws = set(re.findall(r'^X\(\w+, "([A-Z]+-\d+)"', (root / "contracts/include/tl/law_rules.def").read_text(), re.M))
    types = re.findall(r'(?:FACT|ACT|LEDGER|MADE)\(\w+, "(\w+)"', (root / "ledger/block/entry_types.c").read_text())
    bad = list(problems(root, policies, laws))
    text = reference()
    if text is not None:
        bad += left_out(text, types)
    wanted = "\n".join(page()) + "\n"
    out = root / "docs/reference/lifecycle.md"
    if sys.argv[1] != "--check":
        out.write_text(wanted)
    elif not out.is_file() or out.read_text() != wanted:
        bad.append("docs/reference/lifecycle.md says something else; make it again")
    for line in bad:
        print(line)
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
