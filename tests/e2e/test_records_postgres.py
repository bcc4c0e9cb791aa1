"""The records move to PostgreSQL by one setting, and a backup brings them back into an empty database.

Each of their migrations changes rows there, and a program that is killed among them leaves none done.
"""
import os
import pathlib
import pwd
import shutil

from consortium import COMMAND_SECONDS, expect, wait_until
from office import Clerk, Office, day, numbers_in
from postgres import PASSWORD, Server

SCHEMA = "SET search_path TO tallystick_records; "
# Rows as earlier releases stored them, in the order of the migrations.  Other columns are empty or zero.
OLD_ROWS = (("given_restore", {"time_s": 5}), ("sender", {"name": "restores_known", "number": 1}),
            ("message", {"id": "letter", "way": 0, "address": "where", "person": "who", "detail": "put off: 451 é"}),
            ("debtor_link", {"id": "link", "message": "letter", "way": 2}),
            ("setting_change", {"reference": "form", "sealed": "x"}),
            ("bank_entry", {"id": "entry", "reason": "no customer's money"}),
            ("bank_share", {"entry": "entry", "reason": "it was returned"}),
            ("books_difference", {"reason": "the books lack our fees"}),
            ("wording", {"name": "name", "words": "Acme"}), ("wording", {"name": "sender.name", "words": "Acme"}),
            ("message_wait", {"reason": "it went to the test address"}),
            ("draft", {"id": "draft", "waits": "it waits for approval in the outbox"}))
MIGRATED = {"step FROM restore_step ORDER BY 1": [["messages"], ["money"], ["reports"]],
            "way, address FROM debtor_link": [["0", "who"]],
            "state, subject, sealed FROM setting_change": [["2", "sender", None]],
            "reason FROM bank_entry": [["#no_customers"]],
            "reason FROM bank_share": [["#was_returned"]],
            "detail FROM message": [["[put-off]: 451 é"]],
            "reason FROM books_difference": [["[lack] our fees"]],
            "name FROM wording WHERE words = 'Acme'": [["name"]],
            "code, stamp FROM message_wait": [["to_tester", "-1"]],
            "code FROM draft": [["unapproved"]]}


def records_postgres(build, rng):
    moved_and_restored(build)
    migrated(build)


def insert(server, table, values):
    needed = server.psql("SELECT column_name, data_type FROM information_schema.columns WHERE table_schema = 'tallystick_records'"
                         f" AND table_name = '{table}' AND is_nullable = 'NO'")
    row = {name: "" if kind in ("text", "bytea") else 0 for name, kind in needed} | values
    quoted = ("'" + str(value).replace("'", "''") + "'" for value in row.values())
    server.psql(f"{SCHEMA}INSERT INTO {table} ({', '.join(row)}) VALUES ({', '.join(quoted)})")


def migrated(build):
    def state():
        return {query: server.psql(f"{SCHEMA}SELECT {query}") for query in MIGRATED}

    def session_that(condition):
        return wait_until(lambda: server.psql(f"SELECT pid FROM pg_stat_activity WHERE {condition}"), COMMAND_SECONDS, condition)

    with Server() as server, Office(build) as office:
        office.environment["PGPASSWORD"] = PASSWORD
        with open(os.path.join(office.base, "acme", "tallyd.conf"), "a", encoding="utf-8") as file:
            file.write(f"records: postgresql://tally@/ledger?host={server.base}\n")
        office.start()
        ann = Clerk(office, "ann")
        ann.more = {"PGPASSWORD": PASSWORD}
        ann.load((1,))
        for table, values in OLD_ROWS:
            insert(server, table, values)
        server.psql(f"{SCHEMA}DELETE FROM step WHERE part = 'migrations'")
        before = state()

        # The last migration waits for this lock, so the others have run when the program is killed.
        holder = server.session(f"{SCHEMA}BEGIN; LOCK TABLE draft; SELECT pg_sleep(600)")
        session_that("wait_event = 'PgSleep'")
        with ann.start("case", "show", "INV-1") as killed:
            try:
                session_that("wait_event_type = 'Lock' AND query LIKE '%UPDATE draft%'")
            finally:
                killed.kill()
        server.psql("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
        holder.communicate()
        expect(state() == before, f"a killed program left half of the migrations: {state()}")

        for process in [ann.start("case", "show", "INV-1") for _ in range(2)]:
            said = process.communicate(timeout=COMMAND_SECONDS)[1]
            expect(process.returncode == 0, f"one of two programs fails: {said}")
        expect(state() == MIGRATED, f"the rows are not migrated: {state()}")


def moved_and_restored(build):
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
