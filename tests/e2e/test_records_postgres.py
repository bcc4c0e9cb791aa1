"""The records move to PostgreSQL by one setting, and a backup brings them back into an empty database."""
import os
import pathlib
import pwd
import shutil

from consortium import expect
from office import Clerk, Office, day, numbers_in
from postgres import PASSWORD, Server


def records_postgres(build, rng):
    with Server() as server, Office(build) as office:
        office.environment["PGPASSWORD"] = PASSWORD
        member, backup, key = (os.path.join(office.base, name) for name in ("acme", "backup", "b.key"))
        office.start()
        ann, bob = Clerk(office, "ann"), Clerk(office, "bob")
        ann.more = bob.more = {"PGPASSWORD": PASSWORD}
        ann.load((1, 2))
        office.stop()
        with open(os.path.join(member, "tallyd.conf"), "a", encoding="utf-8") as file:
            file.write(f"records: postgresql://tally@/ledger?host={server.base}\n")
        office.start()
        expect(bob.load((2, 3))["sent"] == 1, "the numbers did not move")
        expect(not pathlib.Path(member, "records", "records.db").exists(), "the file stays")
        expect(server.psql("SELECT count(*) FROM tallystick_records.label") == [["3"]], "the server lacks them")
        ann.run("day", "close", "--until", day(-10))
        letters = ann.run("work", "--for", "letters", "--csv")
        expect(len(numbers_in(letters)) == 3, f"letters: {letters}")
        office.tool("backup", "keygen", key)
        office.tool("backup", "make", member, backup, "--for", key + ".pub")
        office.stop()
        shutil.rmtree(member)
        server.psql("DROP SCHEMA tallystick_records CASCADE")
        office.tool("restore", backup, member, "--secret", key, "--alone")
        office.start()
        (bob.home / "letters.csv").write_text(letters)
        bob.run("work", "done", "letters.csv")
        expect(bob.ask("case", "show", "INV-3")["customer"] == "CUSTOMER3X", "the numbers did not come back")
        lost_on_the_server(server, backup, key, bob, far_clerk(office, member) or bob)


def far_clerk(office, member):
    """A user who cannot reach the records' folder must ask the node for the witness, as on another machine."""
    if os.getuid() != 0:
        return None
    for path, mode in ((office.base, 0o711), (member, 0o711), (os.path.realpath(os.path.join(member, "api.sock")), 0o666)):
        os.chmod(path, mode)
    clerk = Clerk(office, "far", uid=pwd.getpwnam("nobody").pw_uid)
    clerk.more = {"PGPASSWORD": PASSWORD}
    witness = pathlib.Path(member, "records-witness")
    before = witness.read_text()
    clerk.load((4,))
    expect(witness.read_text() > before, "the node did not hear of the clerk's changes")
    return clerk


def lost_on_the_server(server, backup, key, bob, far):
    for loss, cause in (("UPDATE tallystick_records.lineage SET writes = writes - 1", "are older"),
                        ("DROP SCHEMA tallystick_records CASCADE", "are missing")):
        server.psql(loss)
        for clerk in (far, bob):
            clerk.run("work", "--for", "letters", "--csv", code=11)
            expect(cause in clerk.said, clerk.said)
    bob.run("records", "recover", "--from", backup, "--secret", key, "--yes")
    expect(bob.ask("case", "show", "INV-3")["customer"] == "CUSTOMER3X", "the numbers did not come back")
