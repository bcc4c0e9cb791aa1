"""One account number is one case, whichever mapping or person imports it."""
import hashlib
import pathlib

from consortium import COMMAND_SECONDS, expect
from office import Clerk, Office


def records_numbers(build, rng):
    with Office(build) as office:
        office.start()
        ann, bob = Clerk(office, "ann"), Clerk(office, "bob")
        ann.load((1, 2), case=", salt: first")
        wanted = hashlib.sha256(b"tallystick/import-case/v1\0" + (5).to_bytes(8, "big") + b"firstINV-1").hexdigest()[:32]
        expect(bob.ask("case", "show", "INV-1")["id"] == wanted, "a mapping's own salt gives another id than before")
        done = bob.load((1, 2, 3))
        expect((done["known"], done["sent"], done.get("people")) == (2, 1, 1), f"without a salt: {done}")
        done = ann.load((2, 3, 4), case=", salt: second", code=8)
        expect((done["rejected"], done["sent"]) == (2, 1), f"under a second salt: {done}")
        expect(ann.load((1,), case=", source: branch")["sent"] == 1, "another source's equal number is not opened")
        runs = [clerk.start(*clerk.files(range(10, 60), case=f", salt: {clerk.home.name}")) for clerk in (ann, bob)]
        said = [run.communicate(timeout=COMMAND_SECONDS) for run in runs]
        expect(sorted(run.returncode for run in runs) in ([0, 6], [0, 8]), f"two imports at once: {said}")
        expect(len(ann.ask("query")) == 55, "a number was opened twice")
        expect(not list(pathlib.Path(office.base).glob("*/.local")), "something is kept in a home folder")
