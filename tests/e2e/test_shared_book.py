"""Keys that see the same share one reporting database.  Earlier ones are carried over."""
import contextlib
import pathlib
import sqlite3

from receivables import same
from test_joining import Ledger, load


def books(node):
    return sorted(path for path in pathlib.Path(node.dir, "records").glob("book-*.db") if not path.is_symlink())


def rows(path, sql):
    with contextlib.closing(sqlite3.connect(path, timeout=60)) as db, db:
        return db.execute(sql).fetchall()


def as_released(acme, keys):
    """One database for each key, under the key's own name."""
    acme.run("book")
    [shared] = books(acme)
    paths = []
    for key in keys:
        acme.run("book", book=shared.with_name("made.db"), key=key)
        [(ledger, public)] = rows(shared.with_name("made.db"), "SELECT ledger, key FROM progress")
        rows(shared.with_name("made.db"), "CREATE TABLE mine (note TEXT)")
        paths.append(shared.with_name("made.db").rename(shared.with_name(f"book-{ledger[:8].hex()}-{public[:8].hex()}.db")))
    shared.unlink()
    return paths


def shared_book(build, _rng):
    with Ledger(build) as ledger:
        acme = ledger.start()["acme"]
        owner, server = (pathlib.Path(acme.dir, "keys", f"author-{name}.key") for name in ("main", "serve"))
        load(acme)
        paths = as_released(acme, (owner, server))
        acme.run("book", "check", key=server)
        acme.run("book", "check", key=owner)
        [shared] = books(acme)
        same([path for path in paths if path.exists()], [], "databases of single keys")
        same(rows(shared, "SELECT count(*) FROM mine"), [(0,)], "the database that was carried over")
        acme.run("book", "check", book=shared)
