"""After an erasure, no file of the member or its users has anything of the person."""
import contextlib
import sqlite3

from consortium import expect, wait_until
from office import (
    ERASABLE,
    Clerk,
    Office,
    day,
    holding,
    ledger_of,
    legacy,
)


def records_erasure(build, rng):
    with Office(build, ERASABLE) as office:
        office.start()
        ann, bob = Clerk(office, "ann"), Clerk(office, "bob")
        ann.load(range(100, 160))
        case = ann.ask("case", "show", "INV-123")["id"]
        ann.run("book")
        bob.run("book", "--book", "named.db")
        legacy(ann, ledger_of(office), [(case, "INV-123", "CUSTOMER123X")])
        (ann.home / "a.csv").unlink()
        person = (b"CUSTOMER123X", b"INV-123", b"Example Works 123", b"123 Mill Road")
        expect(len(holding(office.base, person)) == 3, f"the search misses files: {holding(office.base, person)}")
        # A connection that stays open keeps the log file.
        with contextlib.closing(sqlite3.connect(bob.home / "named.db")) as reader:
            reader.execute("SELECT count(*) FROM name").fetchall()
            ann.run("submit", "PAYMENT", "--case", case, "--date", day(-30), "--set", "payment=P1", "--set",
                    "amount_minor=10000", "--set", "method=check")
            ann.run("erasure", "request", case, "--ground", "consent")
            wait_until(lambda: "copies" in ann.run("erasure", "attest", "--all", "--json", code=None), 30, "the attestation")
            expect(not holding(office.base, person), f"the person is still in {holding(office.base, person)}")
        expect(holding(office.base, (b"CUSTOMER124X",)), "another person went too")
        expect(ann.load((123,), case=", salt: other", code=8)["rejected"] == 1, "the erased debt is opened again")
        ann.load((123,))
        expect("customer" not in ann.ask("case", "show", "INV-123"), "an import brings the person back")
