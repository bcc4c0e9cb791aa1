"""Sent letters reach the ledger case by case.  Calls keep the file's order, because they count for a person's other debts."""
import work
from consortium import Consortium
from receivables import same
from test_one_person import DAY, DEBTS, MEMBERS, begin, calls


def in_ledger_order(agency, kind):
    """The number and id of each case, by its entry of this type."""
    found = []
    for number in (debt[0] for debts in DEBTS.values() for debt in debts):
        entry, = (row for row in agency.ask("case", "history", number) if row["type"] == kind)
        found.append((entry["leaf"], number, agency.ask("case", "show", number)["id"]))
    return [row[1:] for row in sorted(found)]


def result_order(build, _rng):
    with Consortium(build, members=MEMBERS, genesis_options=("--first-date", "2025-03-31")) as consortium:
        consortium.start()
        begin(consortium)
        agency = consortium["agency-a"]
        ids = [case for _, case in in_ledger_order(agency, "VALIDATION_NOTICE")]
        same(ids, sorted(ids), "the order of the notices")
        rows = [(reference, "no_answer", DAY, "10:00") for _, reference in sorted(calls(agency).items())]
        work.results(agency, [("reference", "result", "date", "time"), *rows])
        same("".join(number[0] for number, _ in in_ledger_order(agency, "CONTACT_ATTEMPT")), "AAABBFFS", "the order of the calls")
