"""On a slow disk, what replays the ledger right after a payment has that payment."""
import os

from consortium import Consortium, expect
from machine import Machine
from privacy import submit
from test_library import TODAY, fill

SYNC_MS = 400


def cash(rows):
    return sum(row["debit_minor"] for row in rows if row["account"] == "cash")


def slow_disk(build, rng):
    """A node says that a block is final before its own disk has it."""
    consortium = Consortium(build, members=(("creditor", "creditor,bureau,admin"),))
    with consortium:
        machine = Machine(consortium["creditor"])
        node = consortium.start()["creditor"]
        fill(node)
        machine.slow_syncs(SYNC_MS)
        export = os.path.join(consortium.base, "ledger.export")

        def exported():
            node.run("export", export)
            return node.ask("report", "trial-balance", "--ledger", export)

        paid = 0
        for n, replay in enumerate((lambda: node.ask("report", "trial-balance", memory=64), exported)):
            amount = rng.randint(1, 99)
            submit(node, "PAYMENT", "INV-0", str(TODAY), f"amount_minor={amount}", "method=check", ref=f"p{n}")
            paid += amount
            found = cash(replay())
            expect(found == paid, f"replay {n} has {found} of the {paid} that were paid")
