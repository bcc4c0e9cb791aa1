"""A book, a feed and exported letters know which history they follow.

After a restore of an older backup the book is rebuilt and says so, whether the new history is shorter, as long or
longer, and whether this release or 0.2.0 made it; the feed refuses. A node that is only behind causes no rebuild.
"""
import contextlib
import csv
import json
import os
import shutil
import sqlite3
import subprocess

import small
import work
from begin import Ledger
from consortium import Consortium, expect, wait_until

REBUILT = "the reporting database was rebuilt"
LATER_VIEWS = ("collected", "cases", "productivity_by_strategy", "productivity_by_segment", "productivity_by_agency",
               "productivity", "done", "collection_time", "payment_time", "work_today", "recoveries", "timers", "trial_balance",
               "vintage", "placement_recovery")
LATER_COLUMNS = (("case_now", "due_day"), ("case_now", "credit_minor"), ("case_now", "unexplained_minor"),
                 ("case_now", "undone"), ("case_now", "unplaced"),
                 ("payment", "received_by"), ("payment", "earlier_minor"), ("payment", "receipt"), ("violation", "kind"),
                 ("dispute", "answer_ref"))
AS_0_2_0 = ("".join(f"DROP VIEW {view}; " for view in LATER_VIEWS) + "DROP TABLE posting; DROP TABLE next_step; "
            "DROP TABLE campaign; DROP TABLE deadline; DROP TABLE due_date; DROP TABLE money_waits; DROP TABLE signer; DROP TABLE case_pending; "
            "DROP TABLE agreement_share; DROP TABLE upgrade_finding; "
            "DROP TABLE stored_figure; DROP TABLE tie; DROP INDEX ended_by_owed; DROP INDEX ended_by_days; "
            "DROP VIEW disputes; DROP TABLE bureau_dispute; CREATE VIEW disputes AS SELECT regime, reason FROM dispute; "
            + "".join(f"DROP INDEX {index}; " for index in ("case_in_credit", "case_by_owed", "case_by_days", "case_by_stage", "placement_by_day",
                                                           "case_unplaced"))
            + "".join(f"ALTER TABLE {table} DROP COLUMN {column}; " for table, column in LATER_COLUMNS) +
            "CREATE VIEW cases AS SELECT case_id AS number FROM case_now; "
            "CREATE VIEW work_today AS SELECT a.kind, a.date AS due_on, a.case_id, n.number, n.customer, c.holder, c.stage,"
            " c.currency, c.owed_minor, c.days_past_due, a.rule, a.leaf FROM action a JOIN case_now c USING (case_id)"
            " LEFT JOIN name n USING (case_id); "
            "ALTER TABLE progress DROP COLUMN block_height; ALTER TABLE progress DROP COLUMN block_hash;"
            " UPDATE progress SET format = 12")


def debt(number, amount="100.00"):
    return (f"RE-{number}", f"K-{number}", f"Shop {number}", f"{number} Mill Road", "Albany", "NY", "12207", "", "",
            "2025-04-01", "2025-05-13", amount)


def add(ledger, *debts):
    with open(os.path.join(ledger.base, "more.csv"), "w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows((work.COLUMNS, *debts))
    ledger.tally("import", "more.csv", "--map", "invoices.yaml")


def begin(ledger):
    """A member with five debts, and a backup of that."""
    work.begin_writing(ledger)
    ledger.tally("backup", "keygen", "backup.key")
    ledger.tally("backup", "make", "acme", "old.backup", "--for", "backup.key.pub")


def restore(ledger):
    node = ledger["acme"]
    node.stop()
    shutil.rmtree(node.dir)
    ledger.tally("restore", "old.backup", "acme", "--secret", "backup.key", "--alone")
    node.start()
    wait_until(node.status, 30, "the restored node to answer")


def sql(ledger, name, script):
    with contextlib.closing(sqlite3.connect(os.path.join(ledger.base, name))) as base:
        base.executescript(script)


def rows(ledger, name, question):
    with contextlib.closing(sqlite3.connect(os.path.join(ledger.base, name))) as base:
        return base.execute(question).fetchall()


def updates(ledger, name, rebuilt, owed):
    """Once, the book says whether it was rebuilt; it has the debts of the ledger."""
    said = ledger.tally("book", "--book", name)
    expect((REBUILT in said) == rebuilt, f"{name}: rebuilt should be {rebuilt}: {said}")
    expect(REBUILT not in ledger.tally("book", "check", "--book", name), f"{name} is rebuilt twice")
    found = sorted(row["owed_minor"] for row in ledger.tally("book", "cases", "--book", name, "--json"))
    expect(found == sorted([150000, 8050, 22000, 31025, 9900, *owed]), f"{name} has the debts {found}")


def restored(ledger):
    """Two imports are lost, and none to three others take their place. Each length meets copies of the same books."""
    for number in (1, 2):
        add(ledger, debt(number))
    for name in ("new.db", "old.db"):
        ledger.tally("book", "--book", name)
    sql(ledger, "old.db", AS_0_2_0)
    page = ledger.tally("feed", "--json")
    cursor = ("--from", str(page["next"]), "--block", page["block"])
    expect(ledger.tally("feed", *cursor, "--json")["leaves"] == [], "the feed does not go on in the same history")
    restore(ledger)
    for imports, code in enumerate((20, 20, 21, 21)):
        if imports:
            add(ledger, debt(imports, "70.00"))
        for name in ("new.db", "old.db"):
            shutil.copy(os.path.join(ledger.base, name), os.path.join(ledger.base, f"{imports}-{name}"))
            updates(ledger, f"{imports}-{name}", True, [7000] * imports)
        expect("older backup" in ledger.tally("feed", *cursor, code=code), "the feed does not name the cause")
    restore(ledger)


def users_objects_and_upgrade(ledger):
    """A book of 0.2.0 that is right is kept; a user's tables and views outlive checks and rebuilds."""
    ledger.tally("book", "--book", "mine.db")
    sql(ledger, "mine.db", AS_0_2_0 + "; CREATE TABLE seen (note); INSERT INTO seen VALUES ('mine');"
                           " CREATE VIEW open_cases AS SELECT count(*) FROM cases")
    add(ledger, debt(1))
    updates(ledger, "mine.db", False, [10000])
    expect(len(ledger.tally("work", "next", "--book", "mine.db", "--json")) == 6, "an upgraded book lacks next steps")
    restore(ledger)
    updates(ledger, "mine.db", True, [])
    expect(rows(ledger, "mine.db", "SELECT * FROM seen, open_cases") == [("mine", 5)], "a user's table or view changed")


def damaged_record(ledger):
    sql(ledger, "mine.db", "UPDATE case_now SET record = x'00' WHERE case_id = (SELECT min(case_id) FROM case_now)")
    expect("does not decode" in ledger.tally("query", "--book", "mine.db", code=11), "a damaged case is left out")
    sql(ledger, "mine.db", "UPDATE case_now SET record = x'00', stage = 'sold'")
    said = ledger.tally("work", "approvals", "--book", "mine.db", code=11)
    expect("does not decode" in said, f"a damaged case is left out of the approvals: {said}")


def damaged_letter(ledger):
    ledger.tally("day", "close", "--until", "2025-05-28")
    ledger.tally("book", "--book", "due.db")
    sql(ledger, "due.db", "UPDATE case_now SET record = x'00'")
    said = ledger.tally("work", "--for", "letters", "--book", "due.db", code=11)
    expect("does not decode" in said, f"a damaged case is left out of the letters: {said}")


def follower(ledger):
    add(ledger, debt(1))
    command = [ledger.tally_path, "feed", "--follow", "--json", "--timeout", "20"]
    with subprocess.Popen(command, env=ledger.environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as run:
        try:
            expect(json.loads(run.stdout.readline())["leaves"], "the follower gets no leaves")
            restore(ledger)
            add(ledger, debt(2), debt(3))
            said = "".join(run.communicate(timeout=120))
        finally:
            run.kill()
    expect(run.returncode in (20, 21) and '"leaves"' not in said, f"the follower went on: {run.returncode} {said}")
    restore(ledger)


def letters(ledger):
    """A letter of the lost history does not hold back another debtor's, whose step has the same leaf."""
    leaves = []
    for number, day in ((1, "2025-05-28"), (2, "2025-05-29")):
        ledger.tally("send", "start")
        add(ledger, debt(number))
        ledger.tally("day", "close", "--until", day)
        listed = ledger.tally("work", "--for", "letters", "--json")
        leaves += [row["reference"].split("-")[0] for row in listed["letters"] if row["number"] == f"RE-{number}"]
        restore(ledger)
    expect(len(leaves) == 2 and leaves[0] == leaves[1], f"letters went out for the leaves {leaves}: {listed}")


def behind(build, rng):
    with Consortium(build, genesis_options=small.LAST_YEAR) as consortium:
        consortium.start()
        creditor, late = consortium["creditor"], consortium["bureau"]
        path = os.path.join(consortium.base, "book.db")
        small.fill(consortium, 3, rng)
        consortium.agree()
        late.stop()
        small.import_log(consortium, small.log(consortium, "more.csv", 3, rng))
        before, page = creditor.ask("book", book=path), creditor.ask("feed")
        consortium.kill_all()
        consortium.start("bureau")
        asking = {"key": creditor.key, "to": "bureau"}
        done = late.run("book", book=path, **asking)
        expect("is behind" in done.stderr and REBUILT not in done.stderr, f"at a node that is behind: {done.stderr}")
        expect(late.ask("book", book=path, **asking) == before, "a node that is behind changed the book")
        done = late.run("feed", block=page["block"], check=False, **asking)
        expect(done.returncode == 12, f"the feed at a node that is behind: {done.returncode} {done.stderr}")


def history(build, rng):
    with Ledger(build) as ledger:
        begin(ledger)
        restored(ledger)
        users_objects_and_upgrade(ledger)
        damaged_record(ledger)
        follower(ledger)
        letters(ledger)
        damaged_letter(ledger)
    behind(build, rng)
