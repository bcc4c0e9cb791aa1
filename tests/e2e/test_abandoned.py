"""A backup of a history that an earlier restore abandoned does no harm, and the node says what is wrong."""
import os
import shutil

from consortium import Consortium, expect, tail, wait_until
from privacy import CASE, agreement, prepare
from test_growth import Ledger


def restore(ledger, backup, *options):
    ledger.creditor.kill()
    shutil.rmtree(ledger.creditor.dir)
    ledger.consortium.tool("restore", backup, ledger.creditor.dir, "--secret", ledger.key, *options)


def abandoned(build, _rng):
    """A member restored from an abandoned history does not vote or feed reports; status says why."""
    with Consortium(build, members=(("creditor", "creditor,servicer"),)) as consortium:
        creditor = consortium.start()["creditor"]
        ledger = Ledger(consortium)
        prepare(consortium)
        agreement(consortium, CASE)
        older = ledger.back_up(creditor)
        for _ in range(6):  # longer than the history that replaces it
            ledger.pay()
        newer = ledger.back_up(creditor)
        restore(ledger, older, "--alone")
        consortium.start()
        ledger.payments = 0
        ledger.add("agency-a")
        book = os.path.join(consortium.base, "elsewhere.db")  # the default one is lost with the machine
        before, figures = consortium.agree(), creditor.ask("report", "delinquency", book=book)

        restore(ledger, newer)
        ledger.use_plan(creditor)
        consortium.start("creditor")
        wait_until(lambda: "abandoned" in creditor.status()["waiting_for"], 30, "status to name the cause")
        done = creditor.run("report", "delinquency", book=book, check=False)
        expect(done.returncode == 12, f"a report from the abandoned history ended with {done.returncode}")
        expect("not confirmed" in creditor.run("report", "delinquency").stderr, "a new database gives such figures without a warning")

        creditor.stop()
        shutil.rmtree(os.path.join(creditor.dir, "data"))
        consortium.start("creditor")
        wait_until(lambda: " rejoined " in tail(creditor.log, 1000), 60, "the member to rejoin")
        wait_until(creditor.status, 30, "the member to answer after its rejoin")
        expect(creditor.ask("report", "delinquency", book=book) == figures, "the figures have changed")
        ledger.pay()
        wait_until(lambda: creditor.ask("report", "delinquency") == creditor.ask("report", "delinquency", book=book), 30,
                   "the database of the abandoned history to be rebuilt")
        ledger.same_history(before)
