"""A pruned member cannot rebuild its reporting database, so its backups have it, without account numbers."""
import contextlib
import glob
import json
import sqlite3

from alone import back_up, lose, make_key
from consortium import expect
from one_member import written
from receivables import ago, creditor, net_of, same, tally

HEAD = "Number,Customer,Street,Date,Due Date,Amount,Open Balance\n"


def import_list(node, week):
    row = f"INV-7,Acme,1 Elm St,2020-01-15,2020-02-15,1000.00,{900 - week}.00\n"
    tally(node, "reconcile", written(node, "list.csv", HEAD + row), "--yes", "--as-of", ago(30 - week))


def check(node, week):
    same({case["number"]: net_of(case) for case in node.ask("query")}, {"INV-7": 100 * (900 - week)}, "balances")


def restored(node, key, running):
    """Gives the count of account numbers in each reporting database that the restore brought."""
    consortium, backup = node.consortium, f"{node.consortium.base}/backup"
    if not running:
        node.stop()
    made = json.loads(back_up(consortium, node, backup, key, "--json").stdout)
    read = json.loads(consortium.tool("backup", "verify", backup, "--secret", key, "--json").stdout)
    same(made["files"], read["files"], "files")
    if running:
        node.stop()
    lose(node)
    consortium.tool("restore", backup, node.dir, "--secret", key, "--alone")
    numbers = []
    for path in glob.glob(f"{node.dir}/records/book-*.db"):
        with contextlib.closing(sqlite3.connect(path)) as book:
            numbers.append(book.execute("SELECT count(*) FROM name").fetchone()[0])
    consortium.start()
    return numbers


def pruned_backup(build, _rng):
    with creditor(build) as node:
        key = make_key(node.consortium)
        for week in range(6):
            import_list(node, week)
        expect(restored(node, key, running=True) == [], "a whole ledger's backup has a reporting database")
        check(node, 5)
        node.stop()
        node.consortium.tool("prune", node.dir, "--without-archive", "--where", "nobody", "--keep", "2")
        node.consortium.start()
        expect(node.status()["leaves_from"] > 0, "nothing was pruned")
        for week, running in ((6, True), (7, False)):
            import_list(node, week)
            expect(restored(node, key, running) == [0], "the backup should have one database, without account numbers")
            check(node, week)
