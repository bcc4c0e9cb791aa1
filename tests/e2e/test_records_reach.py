"""A user who cannot reach the member's records reads the ledger, is refused the rest, and gets no records of their own."""
import contextlib
import os
import pathlib
import shutil
import sqlite3

from consortium import Skip, expect
from office import CLERKS, Clerk, Office, day, ledger_of, open_to_clerks

OUT_OF_REACH = "cannot reach the member's records"


def records_reach(build: str, _rng: object) -> None:
    if os.geteuid() != 0:
        raise Skip("it needs root")
    with Office(build) as office:
        os.chmod(office.base, 0o755)
        office.tally_path = shutil.copy(office.tally_path, office.base)  # the build may be closed to the clerk
        os.chmod(office.tally_path, 0o755)
        office.start()
        office.stop()
        open_to_clerks(office["acme"].dir)
        office.start()
        ann, bob = Clerk(office, "ann"), Clerk(office, "bob", uid=CLERKS + 1)
        ann.load((1,))
        case = ann.ask("case", "show", "INV-1")["id"]
        records = pathlib.Path(office["acme"].dir, "records")
        records.chmod(0o700)

        for words in ("status", "query", "totals", "decisions", "book", "report aging", "report dso", f"case show {case}",
                      f"case history {case}", f"case statement {case}", f"vault get {case} --purpose check"):
            bob.run(*words.split())
        bob.run("submit", "PAYMENT", "--case", case, "--date", day(-30), "--ref", "a", "--set", "payment=a",
                "--set", "amount_minor=500", "--set", "method=card")
        for command in (("pay", case, "1.00"), ("hold", case), bob.files((2,))):
            process = bob.start(*command)
            said = process.communicate()[1]
            expect(process.returncode != 0 and OUT_OF_REACH in said, f"tally {command[0]} says: {said}")
        folder = bob.home / ".local/share/tallystick"
        expect(not list(folder.glob("records-*")), "the user has separate records")

        # Separate records, as 0.5.0 left them, are merged once the user can reach the member's.
        separate = folder / f"records-{ledger_of(office)[:16]}-acme.db"
        bob.run("customer", "list", "--records", separate)
        expect("cannot take over" not in bob.said, "named records are merged into themselves")
        with contextlib.closing(sqlite3.connect(separate)) as db, db:
            db.executescript("DELETE FROM step WHERE part = 'migrations';"
                             "INSERT INTO books_difference VALUES ('old', '', 0, 0, 0, 'the books lack it')")
        records.chmod(0o2770)
        bob.run("book")
        with contextlib.closing(sqlite3.connect(records / "records.db")) as db:
            found = db.execute("SELECT reason FROM books_difference").fetchall()
        expect(found == [("[lack] it",)] and not separate.exists(), f"the separate records are not merged: {found}")
