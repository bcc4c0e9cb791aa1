"""A creditor with a bank account, for the tests of tally bank."""
import contextlib

from one_member import written
from receivables import POLICY, ago, creditor, net_of, reconcile, tally

HEAD = "Number,Customer No,Customer,Street,City,State,ZIP,Date,Due Date,Open Balance\n"
NAMES = {"C1": "Alder Cafe LLC", "C2": "Birch Tools Inc", "C3": "Cedar Dental", "C4": "Müller & Söhne GmbH"}


def listed(node, invoices, day, *words, yes=True):
    """Reconciles {number: (customer, amount)} as of some days ago."""
    rows = "".join(f"{number},{customer},{NAMES.get(customer, f'Shop {customer}')},{customer[1:]} Elm St,Austin,TX,78701,"
                   f"{ago(120)},{ago(90)},{amount:.2f}\n" for number, (customer, amount) in invoices.items())
    return reconcile(node, rows, day, *["--yes"] * yes, *words, head=HEAD)


@contextlib.contextmanager
def banker(build, invoices, policy=POLICY):
    with creditor(build, policy) as node:
        listed(node, invoices, 60)
        yield node


def statement(node, lines, name="bank.csv"):
    """A download of (days ago, text, amount)."""
    return written(node, name, "Date,Description,Amount\n" + "".join(f'{ago(day)},"{text}",{amount:.2f}\n'
                                                                     for day, text, amount in lines))


def bank(node, lines, *words, code=0, **options):
    return proven(tally(node, "bank", statement(node, lines), *words, code=code, **options))


def proven(result):
    for total in result["totals"]:
        parts = sum(total[f"{part}_minor"] for part in ("posted", "waiting", "set_aside", "known", "held"))
        assert parts == total["credits_minor"], f"the credits are not accounted for: {total}"
    return result


def balances(node):
    return {case["number"]: net_of(case) / 100 for case in node.ask("query") if net_of(case)}


def collected(node):
    return sum(case["paid_minor"] for case in node.ask("query"))


def inbox(node):
    """The waiting entries by their text."""
    return {entry["text"]: entry for entry in node.ask("bank", "inbox")}


def states(result):
    return {entry["text"]: (entry["state"], entry["invoices"]) for entry in result["entries"]}
