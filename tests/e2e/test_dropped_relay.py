"""Staff resolve dropped files on a server that cannot open the routine's folder, as in the packages."""
import contextlib
import shutil
import sqlite3

import routine
from consortium import COMMAND_SECONDS, wait_until
from paging import sign_in
from receivables import same
from serving import Server
from test_pages_money import ended

PAGE = "/money/dropped"


@contextlib.contextmanager
def blind_server(m):
    """It finds no settings beside its genesis file."""
    genesis, apart = m.genesis, m.home / "apart"
    apart.mkdir()
    m.genesis = shutil.copy(genesis, apart)
    with Server(m.node) as server:
        m.genesis = genesis
        yield server


def items(m):
    with contextlib.closing(sqlite3.connect(m.dir / "records/records.db", timeout=COMMAND_SECONDS)) as db:
        return db.execute("SELECT count(*) FROM item").fetchone()[0]


def between_rounds(m, admin):
    m.drop("lists/open.csv", routine.open_items({1: "seven"}))
    m.round()
    page = admin.get(PAGE).has("open.csv", "Messages wait").lacks("cannot open")
    page.follow("Download", 422).has("try again")
    m.round()
    same(page.follow("Download").raw.decode(), routine.open_items({1: "seven"}), "the download")
    same(items(m), 1, "what the records keep after the download")
    page.submit("Replace", corrected=("any.csv", routine.open_items(dict.fromkeys(range(1, 31), 70)).encode())).has("next round")
    m.round()
    same((m.owed()[1], m.files("failed"), items(m)), (70, [], 0), "the corrected list")
    admin.get(PAGE).has("No file needs you")


def checked_as_an_upload(m, admin):
    m.node.run("dispute", "INV-1")
    m.drop("lists/next.csv", routine.open_items(dict.fromkeys(range(1, 31), 70) | {1: 50}))
    m.round()
    admin.get(PAGE).has("Some rows are left", "INV-1").submit("Check the file", 422)
    m.round()
    ended(ended(ended(admin.get(PAGE).submit("Check the file")).submit("Change them too")).submit("Record this list"))
    m.round()
    same(m.owed()[1], 50, "the row that was blocked")
    admin.get(PAGE).has("No file needs you")


def while_it_runs(m, admin):
    m.drop("bank/june.csv", "not a statement\n")
    process = m.begin()
    try:
        wait_until(lambda: "Set aside" in admin.get(PAGE).text, COMMAND_SECONDS, "the failed file")
        admin.get("/").has("june.csv").follow("Resolve").submit("Set aside")
        wait_until(lambda: "No file needs you" in admin.get(PAGE).text, COMMAND_SECONDS, "the end of the hold")
    finally:
        process.terminate()
        process.communicate(timeout=COMMAND_SECONDS)
    routine.has(next((m.inbox / "done").rglob("june.csv.why.txt")).read_text(), "set it aside on the pages")


def dropped_relay(build, _):
    with routine.member(build) as m, blind_server(m) as server:
        admin = sign_in(server)
        between_rounds(m, admin)
        checked_as_an_upload(m, admin)
        while_it_runs(m, admin)
