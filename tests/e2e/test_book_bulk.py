"""A large update of the reporting database gives what small ones give, and does not wait for a ledger that grows."""
import collections
import contextlib
import json
import os
import sqlite3
import subprocess
import time

import work
from begin import Ledger
from consortium import expect
from test_history import add, debt, rows, sql

INDEXES = "SELECT name FROM sqlite_master WHERE type = 'index' ORDER BY name"
# They say when the database was read: an idle ledger adds an empty block every minute.
MOMENT = {("case_now", "height"), *(("progress", name) for name in ("height", "accounts_height", "block_height", "block_hash"))}


def debts(ledger, first, count):
    add(ledger, *(debt(number) for number in range(10000 + first, 10000 + first + count)))


def pay(ledger, number, ref):
    ledger.tally("submit", "PAYMENT", "--case", f"RE-{10000 + number}", "--date", "2025-05-20", "--ref", ref,
                 "--set", "amount_minor=1000", "--set", "method=check")


def contents(ledger, name):
    """Every table and view, without the block at which it was read."""
    with contextlib.closing(sqlite3.connect(os.path.join(ledger.base, name))) as base:
        base.execute("PRAGMA cache_size = -65536")
        found = {"indexes": base.execute(INDEXES).fetchall()}
        for table, in base.execute("SELECT name FROM sqlite_master WHERE type IN ('table', 'view')").fetchall():
            columns = [row[1] for row in base.execute(f"PRAGMA table_info({table})") if (table, row[1]) not in MOMENT]
            found[table] = dict(collections.Counter(base.execute(f"SELECT {', '.join(columns)} FROM {table}")))
    return found


def same(ledger, *names, first=None):
    """Gives the contents, which may come back as `first` while the ledger has not changed."""
    for name in names[first is not None:]:
        ledger.tally("book", "--book", name)
    first = first or contents(ledger, names[0])
    for name in names[1:]:
        differ = [table for table, found in contents(ledger, name).items() if found != first[table]]
        expect(not differ, f"{name} and {names[0]} differ in {differ}")
    return first


def in_bulk(ledger):
    """Over 8,192 records at once; a build that was cut off before its indexes and its count is finished."""
    for part in range(2):
        debts(ledger, part * 800, 800)
        ledger.tally("book", "--book", "steps.db")
    ledger.tally("day", "close", "--until", "2025-05-19")
    pay(ledger, 1, "first")
    whole = same(ledger, "steps.db", "bulk.db", "cut.db")
    expect(rows(ledger, "bulk.db", "SELECT count(*) FROM leaf")[0][0] > 8192, "the ledger is too small for a bulk build")
    stored = rows(ledger, "bulk.db", "SELECT case_id FROM case_now ORDER BY rowid")
    expect(stored == sorted(stored), "a first build should store the cases in the order of their ids")
    sql(ledger, "cut.db", "DROP INDEX leaf_of_case; DROP INDEX case_by_days; DELETE FROM timer; DELETE FROM next_step;"
                          " DELETE FROM payment; UPDATE progress SET closed_on = NULL;"
                          " INSERT INTO case_pending SELECT 1, case_id FROM case_now")
    same(ledger, "steps.db", "cut.db", first=whole)


def held_up(ledger, name, pause, meanwhile):
    """An update that has its first page, and then waits for the file while the ledger grows."""
    command = [ledger.tally_path, "book", "--book", name, "--json"]
    with contextlib.closing(sqlite3.connect(os.path.join(ledger.base, name), isolation_level=None)) as base:
        base.execute("BEGIN IMMEDIATE")
        with subprocess.Popen(command, cwd=ledger.base, env=ledger.environment, stdout=subprocess.PIPE) as run:
            try:
                time.sleep(pause)
                meanwhile()
            finally:
                base.execute("ROLLBACK")
            return json.loads(run.communicate(timeout=120)[0])


def as_of_one_block(ledger, name):
    odd = rows(ledger, name, "SELECT case_id FROM case_now c WHERE leaves <> (SELECT count(*) FROM leaf l WHERE l.case_id ="
                             " c.case_id) OR paid_minor <> (SELECT total(amount_minor) FROM payment p WHERE p.case_id = c.case_id)")
    expect(not odd and not rows(ledger, name, "SELECT * FROM case_pending"), f"cases are ahead of their records: {odd}")


def stops_early(ledger, first, pause):
    """False: the update began too late to show anything."""
    def meanwhile():
        debts(ledger, first + 600, 5)
        pay(ledger, first + 599, f"ahead-{first}")
        pay(ledger, first + 300, f"further-{first}")
        debts(ledger, first + 605, 700)

    debts(ledger, first, 600)
    began = ledger["acme"].status()["height"]
    said = held_up(ledger, "bulk.db", pause, meanwhile)
    later = ledger.tally("feed", "--from", str(said["next"]), "--json")["leaves"]
    if not later:
        return False
    (last,), = rows(ledger, "bulk.db", "SELECT max(height) FROM leaf")
    expect(max(began, last) <= said["height"] < later[0]["height"], f"{said} is not the end of a block from {began} on")
    as_of_one_block(ledger, "bulk.db")
    return True


def cases_ahead_of_the_first_page(ledger):
    """A first build reads all cases after its first page, and so must go on to their last records."""
    def meanwhile():
        debts(ledger, 9000, 600)
        pay(ledger, 2, "meanwhile")

    tables = [name for name, in rows(ledger, "cut.db", "SELECT name FROM sqlite_master WHERE type = 'table' AND name <> 'progress'")]
    sql(ledger, "cut.db", "".join(f"DELETE FROM {table}; " for table in tables) + "UPDATE progress SET next = 0, accounts_next = NULL")
    held_up(ledger, "cut.db", 0.5, meanwhile)
    as_of_one_block(ledger, "cut.db")


def report_names_what_others_stored(ledger):
    """The trigger stands for a program that stores later blocks between a report's update and its query."""
    warning = "another program updated the reporting database"
    expect(warning not in ledger.tally("report", "delinquency", "--book", "steps.db"), "a report warns without cause")
    pay(ledger, 3, "before-the-report")
    sql(ledger, "steps.db", "CREATE TRIGGER other AFTER UPDATE OF next ON progress BEGIN UPDATE progress SET height = 70000; END")
    said = " ".join(ledger.tally("report", "delinquency", "--book", "steps.db").split())
    expect(warning in said and "blocks up to 70000" in said, f"a report names only its own block: {said}")


def replay_names_its_memory(ledger):
    ledger.tally("export", "all.export")
    said = ledger.tally("audit", "all.export", "--memory", "1", code=10)
    expect("--memory MIB" in said, f"an audit that runs out of memory names no remedy: {said}")


def book_bulk(build, rng):
    """A reporting database built in bulk equals one built in steps, and an update stops at a block while the ledger grows."""
    del rng
    with Ledger(build) as ledger:
        work.begin(ledger)
        in_bulk(ledger)
        cases_ahead_of_the_first_page(ledger)
        expect(any(stops_early(ledger, 2000 * (attempt + 1), 0.3 * 5 ** attempt) for attempt in range(3)),
               "an update follows an import to its end")
        same(ledger, "steps.db", "bulk.db")
        report_names_what_others_stored(ledger)
        replay_names_its_memory(ledger)
