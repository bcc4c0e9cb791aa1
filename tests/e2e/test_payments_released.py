"""What release 0.3.0 recorded of payments and bank lines still counts once."""
import datetime
import os
import pathlib

import upgrade
from agencies import same
from consortium import shared
from test_rules_released import Stored, owed


def payments_released(build, _):
    old = upgrade.released(upgrade.RELEASES["0.3.0"].commit)
    today = datetime.date.today()
    with Stored(old, shared("released/v3-d071170/alone.tar.xz")) as ledger:
        node = ledger["acme"]
        cases = [row for row in node.ask("query", limit=1000) if row["owed_minor"] >= 5000 and row.get("number")][:3]
        linked, unlinked, posted = (row["number"] for row in cases)
        before = owed(node)

        def bank(*lines):
            path = pathlib.Path(ledger.base, "bank.csv")
            path.write_text("Date,Amount,Description\n" + "".join(f"{today},{amount},{text}\n" for amount, text in lines))
            node.run("bank", str(path), currency="USD")

        def paid():
            return [before[row["case"]] - owed(node)[row["case"]] for row in cases]

        first = (("11.00", f"ACH invoice {linked}"), ("13.00", f"ACH invoice {posted}"))
        node.run("pay", linked, "11.00", ref="A")
        node.run("pay", unlinked, "12.00", ref="B")
        bank(*first)
        for row in node.ask("bank", "inbox"):
            node.run("bank", "assign", row["entry"], candidate=1)
        same(paid(), [1100, 1200, 1300], "what 0.3.0 has paid")
        same(sorted(row["state"] for row in node.ask("bank", "list", since=str(today))), ["posted", "recorded"], "its entries")
        node.stop()
        node.program = os.path.join(os.path.abspath(build), "node", "tallyd")
        ledger.start()
        with upgrade.client(ledger, build):
            bank(*first, ("11.00", f"WIRE invoice {linked} second"), ("12.00", f"ACH invoice {unlinked}"))
            for row in node.ask("bank", "inbox"):  # its amount does not confirm the invoice
                same((row["amount_minor"], "on the ledger" in str(row["candidates"])), (1100, False), "what waits")
                node.run("bank", "assign", row["entry"], candidate=1)
            node.run("pay", posted, "13.00", ref="C")
            same((paid(), node.ask("bank", "inbox")), ([2200, 1200, 1300], []), "what is paid now")
