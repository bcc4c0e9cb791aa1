"""Bank entries that only look like the member's own debits, and debits that must not go out."""
from consortium import expect
from debiting import ACH, MAPPING, ROUTING, office, returns, statement
from one_member import written
from receivables import same


def debts(o, rows):
    """Each is (number, name, installment).  A debt with an installment has four of them, debited weekly from June 10."""
    text = "".join(f"{number},{name.replace(' ', '')},{name},1 Elm St,Waco,2070-05-01,consumer,US-XX,USD,{abs(minor) * (4 if minor > 0 else 1)}\n"
                   for number, name, minor in rows)
    o.tally("debit", "setup", "ach", *ACH)
    o.tally("import", written(o.node, "debts.csv", "number,customer,name,street,city,date,class,place,currency,amount\n" + text),
            "--map", written(o.node, "debts.yaml", MAPPING))
    installments = {number: minor for number, _, minor in rows if minor > 0}
    for number in installments:
        o.plan(number, 4, "06-10", "--every", "week")
        o.authorize(number)
    return installments


def entry(o, minor):
    row, = (row for row in o.tally("bank", "list") if row["amount_minor"] == minor)
    return row


def owed(o, **expected):
    o.owed(**{f"INV-{name[1:]}": minor for name, minor in expected.items()})


def credits(o, sent):
    """Neither a customer's own transfer nor another customer's credit is swallowed, and an early credit posts once."""
    total = sum(debit.minor for debit in sent.values())
    o.bank(statement(o.today, ("DIRECT DEBIT MOSS IDA INV-1007", 15000), ("SERVICE FEE", -500)))
    o.go("06-10")
    o.bank(statement(o.today, ("ACH BATCH 7 JOANN LEEDS INV-1004", total)))
    same(entry(o, total)["state"], "waiting", "another customer's credit of the batch's sum")
    o.tally("bank", "aside", entry(o, total)["entry"])
    o.bank(statement(o.today, (f"ACME LTD {sent['INV-1002'].id}", 11000)))
    same(entry(o, 11000)["state"], "recorded", "a debit's id after LTD")
    o.go("06-11")
    o.bank(statement("2070-06-10", (f"ACME LTD {sent['INV-1002'].id}", 11000), ("ZELLE FROM BORIS QUILL INV-1002", 11000),
                     ("ACH CREDIT JOANN LEEDS INV-1004", 12000)))
    waiting, = o.tally("bank", "inbox")
    same(waiting["amount_minor"], 11000, "the transfer beside the debit")
    o.tally("bank", "aside", waiting["entry"])
    owed(o, N1002=33000, N1004=0, N1007=45000)


def money_out(o):
    o.go("06-12")
    o.bank(statement(o.today, ("ACH PAYMENT TO COURTNEY HALE", -10000), ("RETURNED ITEM JOANN LEEDS INV-1004", -12000),
                     ("RETURNED ITEM BORIS QUILL", -11000)))
    owed(o, N1001=30000, N1002=44000, N1003=36000, N1004=12000)
    o.tally("bank", "undo", entry(o, -11000)["entry"])
    o.tally("bank")
    owed(o, N1002=33000)
    same([row["state"] for row in o.tally("debit", "list", "INV-1002")["debits"]], ["confirmed"], "the debit after the undo")
    for minor in (-10000, -11000):
        o.tally("bank", "aside", entry(o, minor)["entry"])


def one_return(o, sent):
    """It comes twice in other words, or long after a person has reversed the debit."""
    o.go("06-20")
    for words in ("UNPAID", "RETURNED"):
        o.bank(statement(o.today, (f"{words} DIRECT DEBIT DORA FINCH", -13000)))
    o.tally("pay", "reverse", "INV-1006", "--ref", sent["INV-1006"].id, "--reason", "bounced")
    o.go("06-30", close=True)
    o.bank(statement("2070-06-20", ("UNPAID DIRECT DEBIT EVAN STONE", -14000)))
    owed(o, N1005=39000, N1006=42000)


def entries(build):
    with office(build) as o:
        due = debts(o, [("INV-1001", "Courtney Hale", 10000), ("INV-1002", "Boris Quill", 11000), ("INV-1003", "Ann Lee", 12000),
                        ("INV-1004", "Joann Leeds", -12000), ("INV-1005", "Dora Finch", 13000), ("INV-1006", "Evan Stone", 14000),
                        ("INV-1007", "Ida Moss", 15000)])
        credits(o, o.collect("06-09", due))
        money_out(o)
        one_return(o, o.collect("06-16", due))


def two_checks(o):
    head = "Date,Description,Amount,Check Number,Currency\n"
    for checks in ((881,), (882,), (882,), (882, 881)):
        o.bank(head + "".join(f"{o.today},DEPOSIT HAL IVES INV-2005,100.00,{check},USD\n" for check in checks))
    same(sorted(row["state"] for row in o.tally("bank", "list")), ["posted", "waiting"], "two checks of one day and amount")


def authorizations(build):
    with office(build) as o:
        debts(o, [("INV-2001", "Al Brook", 10000), ("INV-2002", "Bea Crane", 11000), ("INV-2003", "Di Eaton", 12000),
                  ("INV-2004", "Flo Grant", 13000), ("INV-2005", "Hal Ives", -90000)])
        o.go("06-05", close=True)
        two_checks(o)
        o.tally("debit", "revoke", "INV-2001")
        o.tally("debit", "authorize", "INV-2001", "--keep-account", "--date", "2070-06-03", code=6, says=("revoked",))
        o.authorize("INV-2003", "--holder", "Mary Other")
        o.authorize("INV-2003", stdin=f"{ROUTING} 999888777\n")
        o.bank(statement(o.today, ("WIRE FLO GRANT PAYOFF", 52500)))
        sent = o.collect("06-09", {"INV-2002": 11000, "INV-2003": 12000}, {"INV-2004": "may pay this debt off"})
        expect(sent["INV-2003"].name == "Di Eaton", f"the holder of her own new account: {sent['INV-2003']}")
        o.go("06-12")
        o.bank(statement("2070-06-11", ("ACH RETURN", -11000)))
        o.bank(returns(o.today, (sent["INV-2002"], "R01")))
        same([row["date"] for row in o.tally("customer", "statement", "INV-2002")["lines"] if row["kind"] == "returned_payment"],
             ["2070-06-11"], "the day of a return that a later file explains")
        o.tally("plan", "end", "INV-2002")
        o.collect("06-16", {"INV-2003": 12000}, {"INV-2002": "plan was ended"})


def debit_lookalikes(build, _rng):
    entries(build)
    authorizations(build)
