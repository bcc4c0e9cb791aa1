"""The bank's line for a payout matches the card payments in it, and the difference is the processor's fee."""
from carding import page_for, shop
from receivables import same

DEBTS = [(n, f"K{n[0]}", f"Pat {n[0] * 4}", 120, "400.00") for n in ("A1", "B1")]


def card_payouts(build, _):
    with shop(build, DEBTS) as s:
        for number, amount in (("A1", "100"), ("B1", "200")):
            s.processor.pay(page_for(s, **{number: amount}), faster=True)
        s.owes("B1", 20000)
        s.go(2)
        s.processor.pay_out(29070)
        statement = s.lender.home / "bank.csv"
        statement.write_text(f"Date,Amount,Description\n{s.date(2)},290.70,STRIPE TRANSFER ST-1\n")
        for _ in range(2):
            s.node.run("bank", str(statement))
        rows = s.node.ask("report", "payments", since=str(s.date(0)), until=str(s.date(2)))
        same(sorted((row["fee_minor"], row["routes"]) for row in rows), [(310, "bank card"), (620, "bank card")], "the fees")
        same(s.node.ask("bank", "inbox"), [], "the inbox")
        s.owes("A1", 30000)
