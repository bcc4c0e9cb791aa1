"""A member that starts from a schedule: the demand waits for its letter, the debt comes back, and it moves to a new version."""
import os

import work
from begin import Ledger
from consortium import expect
from small import EXAMPLES

LATE = (("RE-1001", *work.ANN, "2024-12-07", "2025-01-06", "1500.00"),)  # 85 days on the first day


def schedule(ledger, file, *changes):
    with open(os.path.join(EXAMPLES, "schedules", "invoices.yaml"), encoding="utf-8") as example:
        text = example.read()
    for old, new in (("schedule: invoices", "schedule: us-consumer"), ("debts: commercial", "debts: consumer"), *changes):
        expect(old in text, f"the example has no '{old}'")
        text = text.replace(old, new)
    with open(os.path.join(ledger.base, file), "w", encoding="utf-8") as out:
        out.write(text)
    return file


def waiting(build, _rng):
    """One late debt, from its demand to a follow-up by the second version of a schedule."""
    with Ledger(build) as ledger:
        work.begin(ledger, LATE, schedule(ledger, "first.yaml"))
        ledger.tally("day", "close", "--until", "2025-04-30")
        work.says(ledger, [("demand", "RE-1001", "K-17")])
        letter = work.given(ledger, "letters")[0]["RE-1001"]
        expect(letter["pay_by"] == "2025-05-15", f"the demand: {letter}")
        work.take(ledger, f"reference,result\n{letter['reference']},sent\n")
        ledger.tally("day", "close", "--until", "2025-05-15")
        work.says(ledger, [])
        ledger.tally("day", "close", "--until", "2025-05-16")
        work.says(ledger, [("call", "RE-1001", "K-17")])
        work.submit(ledger, "CONTACT_ATTEMPT", "RE-1001", "2025-05-17", "channel=call", "outcome=voicemail")

        second = schedule(ledger, "second.yaml", ("version: 1", "version: 2"), ("follow_up_every: 14", "follow_up_every: 3"))
        ledger.tally("policy", "diff", "first.yaml", second)
        ledger.tally("policy", "publish", second)
        work.submit(ledger, "POLICY_MOVE", "RE-1001", "2025-05-17", "policy=" + ledger.tally("policy", "check", second, "--json")["hash"])
        ledger.tally("day", "close", "--until", "2025-05-19")
        work.says(ledger, [])
        ledger.tally("day", "close", "--until", "2025-05-20")
        work.says(ledger, [("call", "RE-1001", "K-17")])
        expect("POLICY_MOVE" in ledger.tally("case", "history", "RE-1001"), "the history does not show the move")
        ledger.tally("case", "why", "RE-1001")
