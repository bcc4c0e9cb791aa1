"""What became of the debts, by the ledger and the message journal alone."""
import dataclasses

from agencies import OLD
from creditor import Creditor

RESOLVED = "paid, without a person"
REPLIED = "paid, but a reply needs a person"
OPEN = "still open"
DEFINITION = ("A debt counts if the ledger shows it paid in full and the message journal has no reply from its customer "
              "that a person must read.")
CAUTION = ("The customers are scripted, so this figure shows that the loop works. It does not predict how your customers "
           "will pay.")


@dataclasses.dataclass
class Debt:
    number: str
    customer: str
    result: str
    paid_cents: int
    owed_cents: int


def debts_of(creditor: Creditor) -> list[Debt]:
    # Nobody works the list in the demo, so every reply that needed a person is still on it.
    replied = {row["customer"] for row in creditor.ask("work", "--kind", "reply")}
    debts = []
    for case in creditor.ask("query"):
        if case["number"].startswith(OLD):  # the agencies' people work these
            continue
        paid = case["owed_minor"] == 0 and case["paid_minor"] >= case["principal_charged_minor"]
        result = OPEN if not paid else REPLIED if case["customer"] in replied else RESOLVED
        debts.append(Debt(case["number"], case["customer"], result, case["paid_minor"], case["owed_minor"]))
    return sorted(debts, key=lambda debt: debt.number)


def headline(debts: list[Debt]) -> str:
    resolved = sum(debt.result == RESOLVED for debt in debts)
    return f"{resolved} of {len(debts)} debts ({resolved / len(debts):.0%}) were resolved without a person."


def dollars(cents: int) -> str:
    return f"${cents // 100:,}.{cents % 100:02}"
