"""Nothing goes to a customer on hold about a debt that an unfinished import has reopened."""
import contextlib
import sqlite3

from mailserver import MailServer
from receivables import same
from sending import Sender, invoice, recipients

REASON = "an unfinished import may not have set the customer's holds"


def add_unfinished_import(acme):
    with contextlib.closing(sqlite3.connect(f"{acme.node.dir}/records/records.db", timeout=60)) as records, records:
        records.execute("INSERT INTO run VALUES (2, 'import', '', 'returns.csv', x'00', NULL, 0, 'unfinished')")


def unfinished_run(build, _rng):
    with MailServer(None) as server, Sender(build, server, ("--policy", "us-commercial")) as acme:
        acme.morning(0)
        acme.load([invoice(1, 1), invoice(2, 1), invoice(3, 2)])
        acme.tally("pay", "INV-1", "100.00", "--ref", "check-1")
        acme.tally("hold", "K1")
        # What an import leaves if it is killed after the row of a returned check.
        acme.tally("submit", "PAYMENT_REVERSAL", "--case", "INV-1", "--date", acme.now.date(), "--ref", "back-1",
                   "--set", "payment=check-1")
        add_unfinished_import(acme)
        acme.morning(1)
        same(recipients(acme.send()), ["ap2"], "who gets a reminder")
        same(acme.waiting().get("INV-1"), REASON, "why the reopened debt waits")
        export = acme.ask("work", "--for", "letters")
        same((export["letters"], export["left_out"]), ([], [{"reason": REASON, "numbers": ["INV-1"]}]), "the export")
