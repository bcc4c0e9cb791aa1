"""Months between agencies and a creditor: what the ledger says is due is remitted, invoiced and paid, to the cent."""
import json
import os

import bureau
import privacy
import small
from consortium import Consortium, expect, sized

LAST, PAID, DAY = "2025-03-31", "2025-04-01", "2025-04-30"
BETWEEN = ("trust", "due_from", "payable", "agency_due")


def publish(consortium, mode):
    """The shipped consumer policy with another way to remit."""
    with open(os.path.join(small.EXAMPLES, "portfolio", "policies", "us-consumer.yaml")) as source:
        text = source.read()
    expect("remit: net" in text, "the shipped policy does not say how months are remitted")
    path = os.path.join(consortium.base, "us-consumer.yaml")
    with open(path, "w") as out:
        out.write(text.replace("remit: net", f"remit: {mode}"))
    consortium["creditor"].run("policy", "publish", path)
    consortium["creditor"].run("policy", "publish", os.path.join(small.EXAMPLES, "portfolio", "policies", "us-commercial.yaml"))
    for agency in ("agency-a", "agency-b"):
        standing = ["--set", "accepts=true", "--set", "from_on=2000-01-01", "--set", "terms=test"]
        consortium[agency].run("submit", "PLACEMENT_STANDING", *standing, date="2000-01-01")


def import_debts(consortium):
    """At the small size, debts that were placed only lately: each month with a collection has to be settled."""
    if sized(False, True):
        bureau.few(consortium, LAST, 80)
        return
    late = [row["case_id"] for row in bureau.portfolio() if row["event"] == "open" and "2024-09" <= row["date"] < "2024-11"]
    bureau.import_until(consortium, LAST, [row for row in bureau.portfolio() if row["case_id"] in late[:24]])


def months(consortium):
    replayed = consortium["creditor"].ask("report", "remittances", memory=64)
    expect(consortium["creditor"].ask("report", "remittances") == replayed, "the node's statements differ from a replay's")
    return replayed


def between(consortium):
    """What members owe each other by the books, per account."""
    sums = dict.fromkeys(BETWEEN, 0)
    for row in consortium["creditor"].ask("report", "trial-balance", memory=64):
        if row["account"] in sums:
            sums[row["account"]] += row["debit_minor"] - row["credit_minor"]
    return sums


def state(consortium, row, **sums):
    """An agency states a row's sums, or others; the exit code."""
    said = {"creditor": row["creditor"], "currency": row["currency"], "period": row["month"], "mode": row["mode"]}
    said.update(sums)
    words = [word for name, value in said.items() for word in ("--set", f"{name}={value}")]
    kind = "INVOICE_PAID" if "open_minor" in sums else "REMITTANCE"
    return consortium[row["agency"]].run("submit", kind, *words, check=False, date=DAY).returncode


def remit(consortium, row, off=0):
    return state(consortium, row, remitted_minor=row["remitted_minor"] + off,
                 **{name: row[name] for name in ("collected_minor", "commission_minor", "costs_minor")})


def collect(consortium):
    """Each agency is paid by two debtors; the month ends, and a day of the next begins."""
    for agency in ("agency-a", "agency-b"):
        held = [c for c in consortium["creditor"].ask("query", holder=agency) if c["owed_minor"] > 20000]
        expect(len(held) > 1, f"{agency} holds {len(held)} cases")
        for case in held[:2]:
            consortium[agency].run("submit", "PAYMENT", "--set", "amount_minor=10001", "--set", "method=transfer",
                                   case=case["case"], date=PAID, ref="collected")
    consortium["creditor"].run("day", "close", until=DAY)
    consortium["creditor"].run("submit", "PAYMENT", "--set", "amount_minor=5000", "--set", "method=transfer",
                               case=held[0]["case"], date="2025-05-01", ref="direct")
    consortium.agree()


def read_leaf(node, leaf, key=None):
    """The exit code of asking one's own node for a leaf, with a clerk's key unless another is given."""
    out = os.path.join(node.consortium.base, "some.receipt")
    return node.run("receipt", "get", str(leaf), check=False, key=key or privacy.clerk(node), out=out).returncode


def between_two(consortium, leaf, leaves, what):
    """An entry and what became of it are seen by its author and whom it names; by others with the right to audit."""
    for at in range(leaf, leaf + leaves):
        for member, code in (("agency-a", 0), ("creditor", 0), ("agency-b", 5), ("bureau", 5)):
            found = read_leaf(consortium[member], at)
            expect(found == code, f"{what}: leaf {at} asked for by a clerk of {member} ended with {found}, not {code}")
        expect(read_leaf(consortium["agency-b"], at, key=consortium["agency-b"].key) == 0, f"{what}: an auditor is refused")


def who_sees_a_month(consortium, row):
    """A month of agency-a, refused and settled; each key asks its member's own node."""
    size = consortium["creditor"].status()["log_size"]
    expect(remit(consortium, row, off=1) == 6, "a remittance of other sums is not refused")
    between_two(consortium, size, 2, "a refused remittance")
    size = consortium["creditor"].status()["log_size"]
    expect(remit(consortium, row) == 0, f"a remittance as the month stands is refused: {row}")
    between_two(consortium, size, 2, "a remittance")
    expect(read_leaf(consortium["agency-b"], 0) == 0, "a policy is not open to everybody")
    asked = [r for r in consortium["agency-b"].ask("vault", "log") if r["refused"]]
    expect(len(asked) >= 4, f"refused questions for leaves are not logged: {json.dumps(asked)[:300]}")


def rivals(build, rng):
    """Only the two parties and auditors can read a remittance."""
    del rng
    with Consortium(build, after_keys=privacy.with_clerks, genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        publish(consortium, "net")
        import_debts(consortium)
        collect(consortium)
        who_sees_a_month(consortium, [r for r in months(consortium)
                                      if r["state"] == "due" and r["agency"] == "agency-a"][0])
        consortium.stop()


def one_way(build, mode):
    with Consortium(build, genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        publish(consortium, mode)
        import_debts(consortium)
        collect(consortium)
        rows = [r for r in months(consortium) if r["state"] == "due"]
        expect(mode in {r["mode"] for r in rows}, f"{mode}: {rows}")
        expect(any(r["remitted_minor"] > 0 for r in rows), "nobody has anything to hand over")
        expect(sum(r["commission_minor"] for r in rows) > 0, "nobody earned anything")
        for row in rows:
            expect(remit(consortium, row, off=1) == 6, "a remittance of other sums is not refused")
            expect(remit(consortium, row) == 0, f"a remittance as the month stands is refused: {row}")
            expect(remit(consortium, row) == 6, "a month is settled twice")
        consortium.agree()
        rows = [r for r in months(consortium) if r["state"] != "running"]
        owed = sum(r["invoice_minor"] for r in rows)
        expect({r["state"] for r in rows} <= {"settled", "invoice open"}, f"{mode}: {rows}")
        expect((owed > 0) == any(r["state"] == "invoice open" for r in rows), f"{mode}: {rows}")
        invoiced = [r for r in rows if r["invoice_minor"] > 0]
        expect(invoiced or mode == "net", f"{mode} leaves no invoice: {rows}")
        paid = 0
        for row in invoiced:
            total = row["invoice_minor"]
            part = total // 2 or total
            expect(state(consortium, row, amount_minor=total + 1, open_minor=-1) == 6, "more is paid than is invoiced")
            for amount, left in ((part, total - part), (total - part, 0)):
                if amount > 0:
                    expect(state(consortium, row, amount_minor=amount, open_minor=left) == 0, f"a payment is refused: {row}")
                    paid += amount
            expect(state(consortium, row, amount_minor=part, open_minor=total - part) == 6, "a payment counts twice")
        consortium.agree()
        running = [r for r in months(consortium) if r["state"] == "running"]
        expect(all(r["open_minor"] == 0 for r in months(consortium) if r not in running), "an invoice is still open")
        left = between(consortium)
        kept = {"trust": -sum(r["collected_minor"] for r in running), "due_from": sum(r["collected_minor"] for r in running)}
        earned = sum(r["commission_minor"] + r["costs_minor"] for r in running)
        expect(left == {**kept, "payable": -earned, "agency_due": earned}, f"{mode} leaves {left}, {running}")
        consortium["creditor"].run("export", os.path.join(consortium.base, "ledger.export"))
        consortium.tool("audit", os.path.join(consortium.base, "ledger.export"))
    return f"{mode}: {len(rows)} months settled, {len(invoiced)} invoices of {paid} paid"


def remittances(build, rng):
    """Net, gross and combined remittances settle to the cent."""
    del rng
    print("; ".join(one_way(build, mode) for mode in ("net", "gross", "combined")))
