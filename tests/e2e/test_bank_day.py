"""Receipts post once, the rest waits for a person, and nothing of the bank's text reaches the ledger."""
import pathlib

from banks import (
    balances,
    bank,
    banker,
    collected,
    inbox,
    listed,
    proven,
    statement,
    states,
)
from consortium import expect
from one_member import ends, written
from receivables import ago, leaves, same, tally

INVOICES = {"INV-1001": ("C1", 1200), "INV-1002": ("C1", 900), "INV-1003": ("C1", 300), "INV-1004": ("C2", 250),
            "INV-1005": ("C2", 250), "INV-1006": ("C3", 410.5), "INV-1007": ("C3", 99.9), "INV-1008": ("C4", 640),
            "INV-1009": ("C4", 75.25), "INV-1010": ("C3", 1000), "INV-1011": ("C1", 55.55)}
FIRST = [(50, "ALDER CAFE LLC INV-1001, 1002, 1003", 2400), (50, "BIRCH TOOLS PAYABLES", 250), (49, "PAYROLL ZEBRA", -8000),
         (49, "MUELLER UND SOEHNE", 640), (48, "ZELLE FROM DORA QUILL", 410.5), (48, "INTEREST PAID", 1.07)]


def ofx(lines):
    return ("OFXHEADER:100\nDATA:OFXSGML\nVERSION:102\n\n<OFX><BANKMSGSRSV1><STMTTRNRS><STMTRS><CURDEF>USD<BANKACCTFROM>"
            "<BANKID>1<ACCTID>12345678</BANKACCTFROM><BANKTRANLIST>"
            + "".join(f"<STMTTRN><TRNTYPE>OTHER<DTPOSTED>{ago(day).replace('-', '')}<TRNAMT>{amount:.2f}<FITID>F{number}"
                      f"<MEMO>{text}</STMTTRN>" for number, (day, text, amount) in enumerate(lines))
            + "</BANKTRANLIST></STMTRS></STMTTRNRS></BANKMSGSRSV1></OFX>\n")


def first_day(node):
    before = leaves(node)
    same(states(bank(node, FIRST, "--dry-run"))[FIRST[0][1]], ("posted", "INV-1001, INV-1002, INV-1003"), "a dry run")
    expect(leaves(node) == before and not inbox(node), "a dry run recorded something")
    result = bank(node, FIRST)
    same({key: result["totals"][0][key] for key in ("booked", "posted_minor", "waiting_minor", "debits_minor")},
         {"booked": 6, "posted_minor": 304000, "waiting_minor": 66157, "debits_minor": 800000}, "totals")
    same([[share["number"] for share in one["shares"]] for one in inbox(node)["BIRCH TOOLS PAYABLES"]["candidates"]],
         [["INV-1004"], ["INV-1005"]], "candidates")
    before = leaves(node)
    same(bank(node, FIRST[::-1])["totals"][0]["known_minor"], 370157, "the same entries again")
    same(proven(tally(node, "bank", written(node, "b.qfx", ofx(FIRST))))["totals"][0]["known_minor"], 370157, "a second format")
    same(leaves(node), before, "records")
    twice = bank(node, [*FIRST, (48, "INTEREST PAID", 1.07)])["totals"][0]
    same((twice["known_minor"], twice["waiting_minor"]), (370157, 107), "two alike entries")


def decisions(node):
    waiting = inbox(node)
    expect("Nothing" not in node.run("bank", "inbox").stdout, "an inbox with entries is called empty")
    node.run("bank", "ignore", "interest paid")
    same(node.ask("bank", "ignore", "Interest Paid", "--remove"), [], "rules")
    node.run("bank", "assign", waiting["BIRCH TOOLS PAYABLES"]["entry"], candidate=2)
    zelle = waiting["ZELLE FROM DORA QUILL"]["entry"]
    ends(node.run("bank", "assign", zelle, "INV-1006=400", check=False), 2, "10.50 USD", "--rest-aside")
    ends(node.run("bank", "assign", zelle, "INV-1006=500", check=False), 2, "89.50 USD more")
    same(node.ask("bank", "assign", zelle, "INV-1010=10", "--rest-aside", "--once")[0]["shares"][0]["amount_minor"], 1000, "a part")
    ends(node.run("bank", "assign", zelle, "INV-1006", check=False), 6, "bank undo")
    node.run("bank", "undo", zelle)
    node.run("bank")
    same(list(inbox(node)), ["ZELLE FROM DORA QUILL"], "after an undo")
    node.run("bank", "assign", zelle, "C3", payer="dora quill")
    same(states(bank(node, [(45, "ZELLE FROM DORA QUILL 2", 99.9)])), {"ZELLE FROM DORA QUILL 2": ("posted", "INV-1007")},
         "a confirmed payer")
    same(balances(node), {"INV-1004": 250, "INV-1009": 75.25, "INV-1010": 1000, "INV-1011": 55.55}, "balances")


def returns(node):
    back = (44, "DEPOSITED ITEM RETURNED ALDER CAFE INV-1001", -2400)
    result = bank(node, [back, (43, "ALDER CAFE INV-1002", 900), (43, "REFUND MUELLER SOEHNE", -640)])
    same(result["totals"][0]["returned_minor"], 240000, "returned")
    same({number: owed for number, owed in balances(node).items() if number < "INV-1004"}, {"INV-1001": 1200, "INV-1003": 300},
         "after a return")
    node.run("bank", "aside", inbox(node)["REFUND MUELLER SOEHNE"]["entry"], "--as", "refunded")
    same([(entry["amount_minor"], entry["reason"]) for entry in node.ask("bank", "list", since=ago(43), until=ago(43))],
         [(90000, "invoice number and amount"), (-64000, "refunded")], "the register of one day")
    entry = result["entries"][0]["entry"]
    node.run("bank", "undo", entry)
    expect("INV-1001" not in balances(node), "the undo of a return left the invoice open")
    node.run("bank", "assign", entry, candidate=1)
    same(balances(node)["INV-1001"], 1200, "the return again")


def typed_by_hand(node):
    node.run("pay", "INV-1010", "100", date=ago(40))
    node.run("pay", "INV-1010", "200", date=ago(39))
    result = bank(node, [(40, "CEDAR DENTAL INV-1010", 100), (37, "CEDAR DENTAL INV-1010 REST", 200)])
    same([entry["state"] for entry in result["entries"]], ["recorded", "waiting"], "payments that were typed")
    node.run("bank", "assign", result["entries"][1]["entry"], candidate=1)
    same(balances(node)["INV-1010"], 700, "each counts once")
    node.run("pay", "INV-1004", "50", method="cash", date=ago(35))
    deposit, = bank(node, [(35, "BIRCH TOOLS INV-1004", 50)])["entries"]
    same(deposit["state"], "waiting", "a credit like a payment in cash")
    node.run("bank", "assign", deposit["entry"], candidate=1)
    same(balances(node)["INV-1004"], 200, "the cash counts once")


def later_list(node):
    reference = node.ask("customer", "statement", "C4")["payment_reference"]
    expect(int(reference[4:].replace(" ", "") + "2715" + reference[2:4]) % 97 == 1, f"the check digits of {reference}")
    same(states(bank(node, [(30, f"{reference} thanks", 20), (30, "BIRCH TOOLS INV-1012", 77)])),
         {f"{reference} thanks": ("posted", "INV-1009"), "BIRCH TOOLS INV-1012": ("waiting", "")}, "a reference, and a new invoice")
    now = {number: (INVOICES[number][0], owed) for number, owed in balances(node).items()}
    listed(node, {**now, "INV-1012": ("C2", 77)}, 28)
    expect(not inbox(node) and "INV-1012" not in balances(node), "the list did not settle the inbox")
    paid = [(27, "CEDAR DENTAL INV-1010", 700), (26, "RETURNED ITEM INV-1010", -700)]
    listed(node, {number: now[number] for number in now if number != "INV-1010"}, 10)
    bank(node, paid)
    bank(node, [*paid, (25, "CEDAR DENTAL INV-1010", 700)])
    expect(not inbox(node) and "INV-1010" not in balances(node), "paid, returned and paid again before a list")


def held(node):
    path = written(node, "held.csv", f"Date,Description,Amount,Balance\n{ago(9)},FEE,-5.00,487654.32\n"
                                     f"{ago(8)},ALDER CAFE INV-1011,55.55,499999.99\n")
    same(proven(tally(node, "bank", path, code=8))["totals"][0]["held_minor"], 5555, "a balance that does not add up")
    cut = written(node, "cut.qfx", ofx([(8, "ALDER CAFE INV-1011", 55.55)])[:-70])
    ends(node.run("bank", statement(node, [(8, "ALDER CAFE INV-1003", 300)]), cut, check=False), 4, "cut.qfx")
    expect({"INV-1003", "INV-1011"} <= set(balances(node)), "a held or refused file was posted")
    same(tally(node, "bank", path, "--accept")["totals"][0]["posted_minor"], 5555, "accepted")
    lacking = bank(node, [(51, "FEE", -1), FIRST[0], FIRST[1], (46, "FEE", -1)], code=8)
    expect("lacks entry" in lacking["files"][0]["reason"], f"a known day without its entry: {lacking['files']}")


def privacy(node):
    export = pathlib.Path(node.consortium.base, "all.export")
    node.run("export", str(export))
    stored = b"".join(path.read_bytes() for path in [export, pathlib.Path(node.log), *pathlib.Path(node.dir, "records").iterdir()])
    for text in (b"QUILL", b"PAYABLES", b"ZEBRA", b"48765432", b"487654.32"):
        expect(text not in stored, f"{text} is stored in clear")


def bai2(modifier, reference):
    day = ago(50).replace("-", "")[2:]
    return (f"01,BANK,ACME,{day},0600,1,,,2/\n02,ACME,BANK,1,{day},,USD,{modifier}/\n03,12345678,USD/\n"
            f"16,165,10000,Z,{reference},,CEDAR DENTAL INV-1010\n49,10000,3/\n98,10000,1,5/\n99,10000,1,7/\n")


def intraday(node):
    for modifier, reference in ((3, "I001"), (2, "P9981"), (2, "P9981")):
        proven(tally(node, "bank", written(node, "day.bai", bai2(modifier, reference))))
    same(collected(node), 10000, "an intraday entry and its final one")
    same(len(node.ask("bank", "inbox")), 1, "entries that wait")


# Each customer has one story, so that one list and one bank file tell them all.
OWED = {"INV-2001": ("C11", 1000), "INV-2002": ("C12", 1000), "INV-2003": ("C13", 1000), "INV-2004": ("C14", 444),
        "INV-2005": ("C15", 1000), "INV-2006": ("C16", 1000), "INV-2007": ("C17", 1000), "INV-2008": ("C18", 1000),
        "INV-2009": ("C19", 1000), "INV-2010": ("C20", 1000)}
SHOWN = {"INV-2001": ("C11", 700), "INV-2002": ("C12", 900), "INV-2003": ("C13", 1000), "PMT-7": ("C13", -250),
         "INV-2005": ("C15", 850), "INV-2006": ("C16", 840), "INV-2007": ("C17", 830), "INV-2008": ("C18", 1000),
         "INV-2009": ("C19", 810), "INV-2010": ("C20", 800)}
OWN = {number: amount for number, (_, amount) in SHOWN.items()}


def stories(node):
    return {"PMT-7" if "PMT-7" in number else number: owed for number, owed in balances(node).items() if number not in INVOICES}


def list_before_the_booking_day(node):
    bank(node, [(37, "SHOP C15 INV-2005", 150)])
    said = listed(node, {**{number: (INVOICES[number][0], owed) for number, owed in balances(node).items() if number in INVOICES},
                         **SHOWN}, 40)["said"]
    bank(node, [(38, "SHOP C11 INV-2001", 300), (38, "SHOP C12 INV-2002", 100), (41, "SHOP C13 INV-2003", 250),
                (38, "SHOP C14 INV-2004", 444), (38, "DEPOSIT 16", 160), (41, "ZELLE FROM JOE BLOW", 170),
                (38, "SHOP C17 INV-2007", 170), (38, "SHOP C18 VENDOR REFUND", 1000), (38, "DEPOSIT 19", 190),
                (38, "SHOP C20 INV-2010", 200)])
    same(stories(node), OWN, "balances that the list has lowered")
    expect("back in the inbox" in said, f"the list does not say that it took a receipt back: {said}")
    waiting = inbox(node)
    for text in ("SHOP C11 INV-2001", "SHOP C13 INV-2003", "SHOP C15 INV-2005"):
        expect("list may already show" in waiting[text]["reason"], f"the reason of {waiting[text]}")
        node.run("bank", "assign", waiting[text]["entry"], candidate=1)
    node.run("bank", "assign", waiting["SHOP C12 INV-2002"]["entry"], candidate=2)
    ends(node.run("bank", "assign", waiting["DEPOSIT 16"]["entry"], "C16", check=False), 6, ago(40), "--not-in-list")
    node.run("bank", "assign", waiting["DEPOSIT 16"]["entry"], "C16", "--in-list")
    node.run("bank", "assign", waiting["DEPOSIT 19"]["entry"], "INV-2009", "--not-in-list")
    same(stories(node), {**OWN, "INV-2002": 800, "INV-2009": 620}, "after the answers")


def after_the_answers(node):
    bank(node, [(31, "SHOP C11 INV-2001 B", 300), (31, "SHOP C12 INV-2002 B", 100), (31, "RETURNED ITEM SHOP C15", -150),
                (31, "RETURNED ITEM SHOP C20", -200)])
    node.run("bank", "assign", inbox(node)["SHOP C12 INV-2002 B"]["entry"], candidate=2)  # its decrease is still unexplained
    now = {**OWN, "INV-2001": 400, "INV-2002": 700, "INV-2005": 1000, "INV-2009": 620}
    same(stories(node), now, "the next installments, and a return")
    now = {**now, "INV-2003": 750, "INV-2010": 1000}
    del now["PMT-7"]
    listed(node, {number: ({**INVOICES, **OWED}[number][0], owed) for number, owed in {**balances(node), **now}.items()
                  if "PMT-7" not in number}, 24)
    bank(node, [(23, "SHOP C13 INV-2003 B", 250)])
    same(stories(node), {**now, "INV-2003": 500}, "after a list that applies the credit")
    same([text for text in sorted(inbox(node)) if "CEDAR" not in text], ["SHOP C18 VENDOR REFUND", "ZELLE FROM JOE BLOW"],
         "what a complete list leaves waiting")
    same(collected(node) + sum(case["unapplied_minor"] for case in node.ask("query")),
         100 * (100 + 600 + 200 + 500 + 444 + 160 + 170 + 190), "money collected")


# Stories of equal amounts: each invoice's customer, and its balance in the lists of 60, 44, 40, 36 and 26 days ago.
EQUAL = {"INV-3001": ("C31", 1500, 1250, 1000, 750, 750),  # checks that are listed before they are booked
         "INV-3002": ("C32", 600, 300, 0, 0, 0),  # two that pay it off
         "INV-3003": ("C33", 1200, 900, 600, 600, 600),  # a transfer overtakes a listed check
         "INV-3004": ("C34", 870, 870, 870, 0, 0), "INV-3005": ("C34", 870, 870, 0, 0, 0),  # the second is entered first
         "INV-3006": ("C35", 950, 950, 875, 800, 800), "CM-35": ("C35", 0, -75, 0, 0, 0),  # a memo, then a transfer
         "INV-3007": ("C36", 950, 950, 875, 800, 800), "CM-36": ("C36", -75, -75, 0, 0, 0),  # the transfer first
         "INV-3008": ("C37", 800, 0, 0, 800, 800), "INV-3009": ("C38", 810, 0, 0, 810, 810),  # listed checks bounce
         "INV-3010": ("C39", 115, 115, 0, 0, 0), "INV-3011": ("C39", 115, 115, 0, 0, 0),  # a name fits both
         "INV-3012": ("C40", 500, 0, 0, 0, 0),  # a check that lay in a drawer
         "INV-3015": ("C43", 430, 0, 430, 430, 430),  # lists show a check and its return before the bank's file comes
         "INV-3013": ("C41", 700, 700, 700, 490, 490),  # a list that is reconciled late
         "INV-3014": ("C42", 900, 900, 640, 640, 640), "PMT-42": ("C42", 0, -260, 0, 0, 0)}  # applied, then booked


def equal_rows(place):
    return {number: (row[0], row[place]) for number, row in EQUAL.items() if row[place]}


def equal_balances(place):
    return {number: owed for number, (_, owed) in equal_rows(place).items()}


def equal_amounts(node):
    listed(node, equal_rows(2), 44, "--allow-closing")
    bank(node, [(43, "SHOP C31 INV-3001 A", 250), (43, "SHOP C33 INV-3003 A", 300), (42, "SHOP C34 INV-3004", 870),
                (41, "SHOP C36 INV-3007", 75), (43, "SHOP C37 INV-3008", 800), (43, "SHOP C38 INV-3009", 810),
                (41, "RETURNED ITEM SHOP C37", -800), (41, "RETURNED ITEM SHOP C38", -810), (42, "SHOP C39", 115),
                (42, "DEPOSIT 43", 430)])
    waiting = inbox(node)
    expect("leave it" in waiting["SHOP C31 INV-3001 A"]["reason"], "a receipt does not say that it will settle by itself")
    node.run("bank", "assign", waiting["SHOP C33 INV-3003 A"]["entry"], candidate=2)
    node.run("bank", "assign", waiting["RETURNED ITEM SHOP C37"]["entry"], candidate=1)
    back = ("bank", "assign", waiting["RETURNED ITEM SHOP C38"]["entry"], waiting["SHOP C38 INV-3009"]["entry"])
    ends(node.run(*back, check=False), 6, "--in-list")
    node.run(*back, "--in-list")
    said = listed(node, equal_rows(3), 40, "--allow-closing")["said"]
    expect("lowers 'INV-3007'" in said, f"no warning that applied credit may hide a payment: {said}")
    node.run("bank", "assign", waiting["SHOP C39"]["entry"], "INV-3010", "--in-list")
    node.run("bank", "assign", waiting["DEPOSIT 43"]["entry"], "INV-3015", "--in-list")
    same(balances(node)["INV-3015"], 430, "a payment whose return a list has shown")
    bank(node, [(39, "SHOP C31 INV-3001 B", 250), (40, "SHOP C32 INV-3002 A", 300), (37, "SHOP C33 INV-3003 B", 300),
                (40, "SHOP C34 INV-3005", 870), (40, "SHOP C35 INV-3006", 75), (35, "SHOP C41 INV-3013", 210),
                (38, "SHOP C42 INV-3014", 260), (40, "RETURNED ITEM SHOP C43", -430)])
    same(balances(node), {**equal_balances(3), "INV-3008": 800, "INV-3009": 810, "INV-3013": 490}, "between the lists")
    same([text[5:8] for text in sorted(inbox(node))], ["C31", "C33", "C34", "C35", "C42"], "what waits for a list")
    said = listed(node, equal_rows(4), 36, "--allow-closing", "--dry-run", yes=False)["said"]
    expect("may undo" in said and "INV-3013" in said, f"a dry run does not warn of the undo: {said}")
    listed(node, equal_rows(4), 36, "--allow-closing")
    bank(node, [(33, "SHOP C31 INV-3001 C", 250), (33, "SHOP C32 INV-3002 B", 300), (27, "SHOP C40 INV-3012", 500)])
    waiting = inbox(node)
    for text, number in (("SHOP C32 INV-3002 B", "INV-3002"), ("SHOP C40 INV-3012", "INV-3012"), ("SHOP C41 INV-3013", "INV-3013")):
        node.run("bank", "assign", waiting[text]["entry"], number, "--in-list")
    same(balances(node), equal_balances(4), "after the checks")
    listed(node, equal_rows(5), 26)
    same((balances(node), inbox(node)), (equal_balances(5), {}), "after a complete list")
    same({case["number"]: case["paid_minor"] / 100 for case in node.ask("query") if case["paid_minor"]},
         {"INV-3001": 750, "INV-3002": 600, "INV-3003": 600, "INV-3004": 870, "INV-3005": 870, "INV-3006": 75, "INV-3007": 75,
          "INV-3010": 115, "INV-3012": 500, "INV-3013": 210, "INV-3014": 260}, "money collected")


def interim_reports(node):
    day, earlier = (ago(days).replace("-", "")[2:] for days in (50, 52))

    def load(opening, closing, *rows):
        lines = "".join(f":61:{days}C{amount},00N{reference}\n:86:{text}\n" for days, amount, reference, text in rows)
        proven(tally(node, "bank", written(node, "day.sta", f":20:S1\n:25:55501234\n:28C:1\n{opening}\n{lines}{closing}\n")))

    alder, cedar, interim = "ALDER CAFE INV-1001", "CEDAR DENTAL INV-1010", f":34F:USD0,\n:13D:{day}1200+0000"
    load(interim, "-", (day, 100, "TRFNONREF//I1", alder), (earlier, 70, "TRFNONREF//B2", cedar), (earlier, 44, "TRFNONREF//B3", cedar))
    load(interim, "-", (day, 100, "TRFNONREF//I2", alder), (day, 9, "TRFNONREF//I3", "A STRANGER"))
    same(collected(node), 31400, "with two equal receipts in two reports")
    load(f":60F:C{earlier}USD0,00", f":62F:C{day}USD523,00", (earlier + earlier[2:], 44, "TRFNONREF//B3", cedar),
         (day, 100, "TRFNONREF//P1", alder), (day, 100, "TRFNONREF//P2", alder), (earlier + day[2:], 70, "TRFNONREF//B2", cedar),
         (day, 200, "CHK1002//B4", "ALDER CAFE"), (day, 9, "TRFNONREF//B5", cedar))
    same(collected(node), 31400, "the same receipts in the statement")
    same(sorted(entry["amount_minor"] for entry in node.ask("bank", "inbox")), [900, 900, 7000, 20000],
         "two payers' equal amounts, a receipt that the statement has on another day, and a check whose number is an invoice's")


def assigned_to_customers(node):
    def shares(text, *targets):
        row, = node.ask("bank", "assign", inbox(node)[text]["entry"], *targets, "--once")
        return {share["number"]: share["amount_minor"] for share in row["shares"]}

    node.run("dispute", "INV-1009")
    bank(node, [(45, "WIRE ONE", 400), (45, "WIRE TWO", 75.25)])
    ends(node.run("bank", "assign", inbox(node)["WIRE ONE"]["entry"], "INV-1004=250", "C2", check=False), 2, "'C2' includes 'INV-1004'")
    same(shares("WIRE ONE", "INV-1003=150", "C2=250"), {"INV-1003": 15000, "INV-1004": 25000}, "an invoice and another customer")
    same(shares("WIRE TWO", "C4"), {"INV-1008": 7525}, "the amount of a disputed invoice")


def bank_day(build, _):
    with banker(build, INVOICES) as node:
        interim_reports(node)
        assigned_to_customers(node)
    with banker(build, equal_rows(1)) as node:
        equal_amounts(node)
    with banker(build, {**INVOICES, **OWED}) as node:
        for part in (intraday, list_before_the_booking_day, after_the_answers):
            part(node)
    with banker(build, INVOICES) as node:
        for part in (first_day, decisions, returns, typed_by_hand, later_list, held, privacy):
            part(node)
        same(collected(node), 64000 + 25000 + 41050 + 9990 + 90000 + 30000 + 2000 + 7700 + 70000 + 5555 + 5000, "money collected")
