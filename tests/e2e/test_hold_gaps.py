"""Nothing goes out about a reopened debt until it has its customer's hold or protection."""
from consortium import expect
from mailserver import MailServer
from paging import sign_in
from receivables import same
from sending import Sender, invoice, recipients
from serving import Server

REASON = "it lacks its customer's protection; the next import sets that"


def reopen(acme, number):
    """What an import or a bank file leaves if it is killed after the entry of a returned check."""
    acme.tally("submit", "PAYMENT_REVERSAL", "--case", f"INV-{number}", "--date", acme.now.date(), "--ref", f"back-{number}",
               "--set", f"payment=check-{number}")


def permit(acme, number, code):
    return acme.tally("permit", number, "--act", "contact", "--set", "channel=letter", code=code)


def lookups(acme):
    """INV-6 was reopened too, but its customer's hold had ended."""
    for words in (("work",), ("work", "next")):
        acme.tally(*words)
        expect("do not contact the customer about 2 of these" in " ".join(acme.said.split()), f"{words}: {acme.said}")
    for number in ("INV-1", "INV-4"):
        same(permit(acme, number, 6), "", f"the answer about {number}")
        expect("lacks its customer's hold or protection" in " ".join(acme.said.split()), acme.said)
    expect("ALLOW" in permit(acme, "INV-6", 0), "a debt that lacks nothing is not allowed")
    paths = {row["number"]: f"/cases/{row['case']}" for row in acme.ask("query")}
    with Server(acme.node) as server:
        clerk = sign_in(server, "clerk")
        clerk.get(paths["INV-4"]).has("The customer has a hold or protection that this debt lacks")
        clerk.get(paths["INV-6"]).lacks("this debt lacks")


def hold_gaps(build, _rng):
    invoices = [invoice(1, 1), invoice(2, 1), invoice(3, 2), invoice(4, 3), invoice(5, 3), invoice(6, 4), invoice(7, 4)]
    with MailServer(None) as server, Sender(build, server, ("--policy", "us-commercial")) as acme:
        acme.morning(0)
        acme.load(invoices)
        for number in (1, 4, 6):
            acme.tally("pay", f"INV-{number}", "100.00", "--ref", f"check-{number}")
        acme.tally("hold", "K1")
        acme.tally("person", "report", "K3", "attorney")
        acme.tally("hold", "K4")
        acme.tally("hold", "release", "K4")
        for number in (1, 4, 6):
            reopen(acme, number)
        acme.morning(1)
        same(sorted(recipients(acme.send())), ["ap2", "ap4"], "who gets a reminder")
        same([acme.waiting().get(number) for number in ("INV-1", "INV-4")], [REASON] * 2, "why the reopened debts wait")
        lookups(acme)
        export = acme.ask("work", "--for", "letters")
        gaps = [sorted(row["numbers"]) for row in export["left_out"] if row["reason"] == REASON]
        same((export["letters"], gaps), ([], [["INV-1", "INV-4"]]), "the export")
        acme.load(invoices)
        export = acme.ask("work", "--for", "letters")
        same((export["letters"], [row for row in export["left_out"] if row["reason"] == REASON]), ([], []), "after an import")
        expect("HO-01" in permit(acme, "INV-1", 6), "the ledger does not know the hold after an import")
