"""No installment is debited after the debtor has paid it or revoked the debits, and no return counts twice."""
from debiting import IBAN, SEPA, office, rejection, returns, statement
from receivables import same
from test_debit_lookalikes import debts, entry, owed

FEE = ("SERVICE FEE", -500)
DEBTS = [("INV-1", "Ann Lee", 10000), ("INV-2", "Bo Crane", 11000), ("INV-3", "Di Eaton", 12000), ("INV-4", "Flo Grant", 13000)]


def first_week(o):
    """INV-2 makes up for its return by a transfer, INV-3 by a check, and INV-4 revokes at its bank."""
    sent = o.collect("06-09", debts(o, DEBTS))
    o.go("06-11")
    o.bank(returns(o.today, (sent["INV-2"], "R01"), (sent["INV-3"], "R01"), (sent["INV-4"], "R07")))
    o.go("06-12")
    o.bank(statement(o.today, ("BO CRANE INV-2 INSTEAD OF DIRECT DEBIT", 11000), FEE))
    same(entry(o, 11000)["state"], "waiting", "a transfer that quotes the returned debit")
    o.tally("pay", "INV-3", "20")
    o.collect("06-12", {}, {"INV-3": "paid in part"})
    o.tally("pay", "INV-3", "100")
    o.authorize("INV-4", "--keep-account", "--date", "2070-06-02", code=6, says=("revoked",))
    o.collect("06-13", {}, {"INV-2": "may replace the returned debit"})
    o.tally("bank", "assign", entry(o, 11000)["entry"], "INV-2")
    return sent


def second_week(o, first):
    """The statement's returns have no codes.  INV-1's is that of the first debit."""
    o.collect("06-16", {"INV-1": 10000, "INV-2": 11000, "INV-3": 12000})
    o.go("06-20")
    o.bank(statement(o.today, ("ACH RETURN ANN LEE", -10000), ("ACH RETURN DI EATON", -12000)))
    taken = entry(o, -10000)["entry"]
    o.collect("06-20", {}, {"INV-3": "no return code"})
    o.bank(returns(o.today, (first["INV-1"], "R10")))
    owed(o, N1=30000, N2=22000, N3=36000)
    same([row["reason"] for row in o.tally("bank", "inbox")], ["it may be the statement's return that reversed a later debit"], "the inbox")
    o.tally("bank", "undo", taken)
    o.tally("bank")
    o.tally("bank", "aside", taken, "--as", "recorded")
    same(o.tally("bank", "inbox"), [], "the inbox at the end")
    same([(row["state"], row.get("code")) for row in o.tally("debit", "list", "INV-1")["debits"]], [("returned", "R10"), ("posted", None)],
         "the debits after the undo")
    owed(o, N1=30000)


def settlement(o):
    debts(o, [("INV-5", "Hal Ives", -100000)])
    o.tally("settle", "INV-5", "600", "2070-06-10")
    o.authorize("INV-5")
    o.bank(statement(o.today, ("WIRE HAL IVES", 35000), FEE))
    o.collect("06-09", {}, {"INV-5": "may pay this debt off"})


def rejected_batch(o):
    def report(code, inside):
        batch = sent["E1"].routing
        o.bank(rejection(o.today, batch[:13], code).replace(
            "</CstmrP", f"<OrgnlPmtInfAndSts><OrgnlPmtInfId>{batch}</OrgnlPmtInfId><PmtInfSts>RJCT</PmtInfSts>{inside}</OrgnlPmtInfAndSts></CstmrP"))
        return {row["number"]: row["state"] for row in o.tally("debit", "list", "EURO")["debits"]}

    def waiting():
        return [row["entry"] for row in o.tally("bank", "inbox") if "rejects" in row["reason"]]

    o.tally("debit", "setup", "sepa", *SEPA, "--notice-days", 2)
    o.debts({"E1": 10000, "E2": 20000}, currency="EUR", customer="EURO")
    o.plan("EURO", 1, "06-13")
    o.authorize("EURO", "--mandate", "M-1", stdin=IBAN)
    o.notices("06-10")
    sent = o.collect("06-12", {"E1": 10000, "E2": 20000})
    same(report("DU01", ""), {"E1": "sent", "E2": "sent"}, "a second copy of the file was rejected")
    for one in waiting():
        o.tally("bank", "aside", one)
    o.go("06-13")
    named = f"<TxInfAndSts><OrgnlEndToEndId>{sent['E1'].id}</OrgnlEndToEndId><StsRsnInf><Rsn><Cd>AC01</Cd></Rsn></StsRsnInf></TxInfAndSts>"
    same((report("FF01", named)["E1"], len(waiting())), ("returned", 2), "a rejected file and batch that name one debit")
    o.tally("debit", "cancel", sent["E2"].id)
    o.owed(E1=10000, E2=20000)


def debit_twice(build, _rng):
    with office(build) as o:
        second_week(o, first_week(o))
    with office(build) as o:
        settlement(o)
        rejected_batch(o)
