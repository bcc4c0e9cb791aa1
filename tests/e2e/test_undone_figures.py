"""Reports leave out what was undone or reversed: days sales outstanding, refunds, resolved cases and statements."""
import histories
from one_member import fields, written
from receivables import ago, creditor, invoices, reconcile, same

TYPES = {"CHARGE": 2030, "ADJUSTMENT": 2070, "PAYMENT_REVERSAL": 3030, "REFUND_PAID": 3041}


def submit(node, kind, number, ref, day=5, **body):
    node.run("submit", kind, *fields(**body), case=number, date=ago(day), ref=ref)


def undo(node, number, about, ref, **body):
    submit(node, "UNDO", number, f"undo-{ref}", 3, about=TYPES[about], entry_ref=ref, entry_on=ago(5), **body)


def sales(node):
    row, = node.ask("report", "dso", since="2020-01-01")
    return row["sales_minor"], row["receivables_minor"]


def refunded(node):
    return sum(row["refunded_minor"] for row in node.ask("report", "collected"))


def mistakes(node):
    """Only an invoice and a credit note change sales, and each undo restores both figures."""
    before = sales(node)
    same(before, (60000, 60000), "sales and receivables")
    for ref, kind, bucket, amount, more, sold in (
            ("fee", "CHARGE", "fee", 900, {"clause": "7"}, 0), ("more", "CHARGE", "principal", 700, {}, 700),
            ("note", "ADJUSTMENT", "principal", -500, {"reason": "goodwill"}, -500),
            ("waived", "ADJUSTMENT", "principal", -500, {"reason": "waiver"}, 0)):
        submit(node, kind, "F1", ref, bucket=bucket, amount_minor=amount, **more)
        same(sales(node), (before[0] + sold, before[1] + amount), f"after '{ref}'")
        undo(node, "F1", kind, ref, bucket=bucket, amount_minor=amount)
        same(sales(node), before, f"after the undo of '{ref}'")
    submit(node, "PAYMENT", "F1", "over", amount_minor=12000)
    submit(node, "REFUND_PAID", "F1", "back", amount_minor=2000)
    same(refunded(node), 2000, "refunds")
    undo(node, "F1", "REFUND_PAID", "back", amount_minor=2000)
    same((refunded(node), sales(node)[0]), (0, before[0]), "refunds and sales after the undo of a refund")


def paid_twice(node):
    """Whichever of two payments comes back, the case is resolved once."""
    for number, amount, returned in (("F2", 20000, "first"), ("F3", 30000, "second")):
        for ref in ("first", "second"):
            submit(node, "PAYMENT", number, ref, amount_minor=amount)
        submit(node, "PAYMENT_REVERSAL", number, "returned", 4, payment=returned, reason="bounced")
    total, = (row for row in node.ask("report", "portfolio") if row["total"])
    same((total["resolved"], total["collected_minor"]), (3, 62000), "resolved cases and money")


def statements(node):
    """A fee that is undone leaves the statement of its own day, even if it was paid."""
    node.run("policy", "publish", written(node, "fines.yaml", histories.POLICY))
    cases = charged, returned, waived, voided = [f"c0ffee{n:026x}" for n in range(4)]
    for case in cases:
        submit(node, "AGREEMENT", case, "open", 9, debt_class="public", product="fine", jurisdiction="IT", currency=978,
               policy="random", opened_on=ago(9), due_on=ago(9), principal_minor=10000)
        submit(node, "PAYMENT", case, "check", amount_minor=900)
    submit(node, "CHARGE", charged, "fee", bucket="fee", amount_minor=500, clause="7")
    for case in (returned, waived, voided):
        submit(node, "PAYMENT_REVERSAL", case, "back", payment="check", reason="bounced", fee_minor=500)
    submit(node, "ADJUSTMENT", waived, "waiver", bucket="fee", amount_minor=-500, reason="waiver")
    for case in cases:
        submit(node, "PAYMENT", case, "part", amount_minor=2000)
    submit(node, "CANCEL_DEBT", voided, "void", 3, reason="error")
    undo(node, charged, "CHARGE", "fee", bucket="fee", amount_minor=500)
    for case in (returned, waived, voided):
        undo(node, case, "PAYMENT_REVERSAL", "back", payment="check", amount_minor=500)
    same([node.ask("customer", "statement", case, until=ago(4))["lines"][-1]["balance_minor"] for case in cases], [7100] * 4,
         "closing balances on the day before the undo")


def undone_figures(build, _rng):
    with creditor(build) as node:
        reconcile(node, invoices({"F1": 100, "F2": 200, "F3": 300}), 30, "--yes")
        node.run("day", "close", until=ago(1))
        mistakes(node)
        paid_twice(node)
        statements(node)
