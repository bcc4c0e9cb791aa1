"""The creditor's past invoices, and the cash forecast that it learns from them."""
import datetime
import random
from collections.abc import Sequence

from creditor import Creditor
from customers import DAY, TERMS, Customer, Habit, decimal, table
from outcome import dollars

PAST_DAYS = 420
SHOWN_WEEKS = 4
USUAL_DAYS_LATE = {Habit.FIRST: 0, Habit.SECOND: 6, Habit.THIRD: 14, Habit.SHORT: 6, Habit.ASKS: 0, Habit.SILENT: 60}
OTHER_DAYS_LATE = 30


def past_invoices(customers: list[Customer], start: datetime.date) -> str:
    """About one a month for each customer, paid much as it pays now."""
    rng = random.Random(3)
    rows: list[Sequence[object]] = [("customer", "issued", "due", "paid", "amount")]
    for customer in customers:
        usual = USUAL_DAYS_LATE.get(customer.habit, OTHER_DAYS_LATE)
        issued = start - (PAST_DAYS + rng.randrange(30)) * DAY
        while (issued := issued + rng.randrange(18, 40) * DAY) < start:
            paid = issued + TERMS + round(rng.gauss(usual, 2 + usual / 5)) * DAY
            paid += (7 - paid.weekday()) % 7 * DAY if paid.weekday() > 4 else 0 * DAY
            if paid < start:  # what is still open is in the first list
                rows.append((f"C{customer.number}", issued, issued + TERMS, paid, decimal(rng.randrange(12000, 480000, 25))))
    return table(rows)


def load_history(creditor: Creditor, customers: list[Customer], start: datetime.date) -> None:
    path = creditor.home / "past-invoices.csv"
    path.write_text(past_invoices(customers, start), encoding="utf-8")
    creditor.tally("learn", "--history", str(path), "--later")


def show_forecast(creditor: Creditor) -> None:
    print(f"\n== The cash forecast's first {SHOWN_WEEKS} weeks\n")
    ranged = any(total["range_is_tested"] for total in creditor.ask("learn", "show")["forecasts"])
    print(f"  {'week of':<10}{'expected':>12}" + f"{'80% range':>28}" * ranged)
    for week in creditor.ask("report", "forecast")[:SHOWN_WEEKS]:
        day = datetime.date.fromisoformat(week["from_on"])
        between = f"{dollars(week['low_minor'])} to {dollars(week['high_minor'])}"
        print(f"  {f'{day:%b} {day.day}':<10}{dollars(week['expected_minor']):>12}" + f"{between:>28}" * ranged)
