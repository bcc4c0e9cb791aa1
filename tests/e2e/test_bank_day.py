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
    same([entry["state"] for entry in result["entries"]], ["recorded", "recorded"], "payments that were typed")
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


def bank_day(build, _):
    with banker(build, INVOICES) as node:
        for part in (first_day, decisions, returns, typed_by_hand, later_list, held, privacy):
            part(node)
        same(collected(node), 64000 + 25000 + 41050 + 9990 + 90000 + 30000 + 2000 + 7700 + 70000 + 5555 + 5000, "money collected")
