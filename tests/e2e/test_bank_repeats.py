"""A receipt that the bank reports again in another shape posts once, and a batch does not hide what it holds."""
from banks import balances, banker, proven
from one_member import written
from receivables import ago, same, tally
from test_bank_day import bai2, ofx

ELEMENTS = {52: ("BkToCstmrAcctRpt", "Rpt"), 53: ("BkToCstmrStmt", "Stmt"), 54: ("BkToCstmrDbtCdtNtfctn", "Ntfctn")}


def detail(number, amount=None):
    """A payment of 100 + `number` dollars on that invoice."""
    amount = f'<Amt Ccy="USD">{100 + number}</Amt>' if amount is None else amount
    return (f"<TxDtls><Refs><EndToEndId>END{number}</EndToEndId></Refs>{amount}<RltdPties><Dbtr><Nm>Alder Cafe LLC</Nm></Dbtr>"
            f"</RltdPties><RmtInf><Ustrd>INV-{1000 + number}</Ustrd></RmtInf></TxDtls>")


def entry(amount, reference, details, day=20, text=""):
    return (f'<Ntry><Amt Ccy="USD">{abs(amount)}</Amt><CdtDbtInd>{"CRDT" if amount > 0 else "DBIT"}</CdtDbtInd><Sts>BOOK</Sts>'
            f"<BookgDt><Dt>{ago(day)}</Dt></BookgDt><AcctSvcrRef>{reference}</AcctSvcrRef><NtryDtls>{details}</NtryDtls>"
            f"<AddtlNtryInf>{text}</AddtlNtryInf></Ntry>")


def camt(kind, *statements):
    outer, inner = ELEMENTS[kind]
    body = "".join(f"<{inner}><Acct><Id><Othr><Id>12345678</Id></Othr></Id><Ccy>USD</Ccy></Acct>{one}</{inner}>" for one in statements)
    return f'<?xml version="1.0"?><Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.0{kind}.001.04"><{outer}>{body}</{outer}></Document>'


def stories():
    """Each is a name, its files, what they pay by invoice, and how many entries then wait."""
    return (("a deposit's reversal", [bai2(2, "R1").replace("16,165", "16,694").replace("CEDAR DENTAL INV-1010", "/")], {}, 1),
            ("singly, then in a batch", [camt(54, entry(101, "A1", detail(1)) + entry(102, "A2", detail(2))),
                                         camt(53, entry(203, "A3", detail(1) + detail(2)))], {1: 101, 2: 102}, 2),
            ("under another reference", [camt(54, entry(103, "B1", detail(3))), camt(52, entry(103, "B2", detail(3)))], {3: 103}, 1),
            ("a day later", [camt(54, entry(104, "C1", detail(4), 21)), camt(53, entry(104, "C1", detail(4)))], {4: 104}, 1),
            ("a day later, in OFX", [ofx([(day, "ALDER CAFE INV-1005", 105)]) for day in (21, 20)], {5: 105}, 1),
            ("in two reports of a file", [camt(52, *[entry(106, "D1", detail(6))] * 2)], {6: 106}, 1),
            ("a weekly standing order", [camt(53, entry(107, f"E{day}", detail(7), day)) for day in (27, 20)], {7: 214}, 0),
            ("a daily payer's one reference", [camt(53, entry(110, f"J{day}", detail(10), day)) for day in (21, 20)], {10: 220}, 0),
            ("paid twice", [camt(53, entry(108, "F1", detail(8)) + entry(108, "F2", detail(8)))], {8: 216}, 0),
            ("a batch with one detail", [camt(53, entry(611, "G1", "<Btch><NbOfTxs>3</NbOfTxs></Btch>" + detail(9, "")))], {}, 1),
            ("a batch of returns", [camt(53, entry(223, "H1", detail(11) + detail(12))),
                                    camt(53, entry(-223, "H2", "".join(f'<TxDtls><Amt Ccy="USD">{n}</Amt></TxDtls>' for n in (111, 112)),
                                                   19, "RETURNED ITEMS"))], {}, 0))


def bank_repeats(build, _):
    owed, waiting = {f"INV-{1000 + number}": 1000 for number in range(1, 13)}, 0
    with banker(build, {number: ("C1", amount) for number, amount in owed.items()}) as node:
        for name, files, paid, waits in stories():
            for text in files * 2:
                proven(tally(node, "bank", written(node, "bank.txt", text)))
            owed |= {f"INV-{1000 + number}": 1000 - amount for number, amount in paid.items()}
            waiting += waits
            same((balances(node), len(node.ask("bank", "inbox"))), (owed, waiting), name)
