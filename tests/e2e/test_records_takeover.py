"""What two users' home folders hold from 0.2.0 is merged, and no exported letter goes out again."""
import contextlib
import pathlib
import shutil
import sqlite3

from consortium import expect
from office import (
    Clerk,
    Office,
    day,
    ledger_of,
    legacy,
    numbers_in,
)


def records_takeover(build, rng):
    with Office(build) as office:
        office.start()
        ann, bob = Clerk(office, "ann"), Clerk(office, "bob")
        ann.load((1, 2), case=", salt: old")
        ann.run("day", "close", "--until", day(-10))
        (ann.home / "letters.csv").write_text(ann.run("work", "--for", "letters", "--csv"))
        names = [(ann.ask("case", "show", f"INV-{n}")["id"], f"OLD-{n}", None) for n in (1, 2)]
        ledger, records = ledger_of(office), pathlib.Path(office["acme"].dir, "records")
        with contextlib.closing(sqlite3.connect(records / "records.db")) as base:
            given = base.execute("SELECT * FROM given").fetchall()
        (records / "records.db").unlink()
        for witness in (records / "witness", records.with_name("records-witness")):
            witness.write_text("")
        homes = legacy(ann, ledger, names[:1], given), legacy(bob, ledger, names[1:], given)
        book = next(records.glob("book-*.db"))
        shutil.move(book, homes[0])
        for clerk in (ann, bob):
            clerk.run("book")
        expect(not any(any(home.iterdir()) for home in homes) and book.exists(), "files stay in the home folders")
        expect(len(bob.ask("book", "cases")) == 2, "the reporting database did not survive its move")
        ann.run("day", "close", "--until", day(-9))
        expect(not numbers_in(bob.run("work", "--for", "letters", "--csv")), "letters are exported again")
        bob.run("work", "done", ann.home / "letters.csv")
        (homes[1] / f"names-{ledger[:16]}.db").touch()  # what a full disk left of a first import
        expect(bob.ask("case", "show", "OLD-1")["number"] == "OLD-1", "an empty file of 0.2.0 is in the way")
