"""Whatever way the records are lost, nothing goes out, every program says so, and no opt-out is lost on the way back."""
import contextlib
import random
import re
import shutil
import sqlite3

import paging
from alone import back_up, make_key
from consortium import expect
from portaling import Portal
from receivables import same
from sending import invoice, recipients, sender, text_of

STOPS = "so nothing goes out"


def link_of(email):
    return "/stop/" + re.search(r"/l/(\w{16})", text_of(email))[1]


def copy_of(file, to):
    with contextlib.closing(sqlite3.connect(file)) as source, contextlib.closing(sqlite3.connect(to)) as target:
        source.backup(target)
    return to


def remove(folder):
    for path in folder.glob("records.db*"):
        path.unlink()


def is_stopped(acme, cause, *more):
    """`more` are further commands that must refuse."""
    before = len(acme.server.messages)
    for words in (("send",), *more):
        acme.tally(*words, code=None)
        expect(cause in acme.said and STOPS in acme.said and "tally records recover" in acme.said, f"{words}: {acme.said}")
    expect(cause in acme.ask("status")["records_problems"][0]["text"], "the status hides the loss")
    acme.tally("status", "--check", code=11)
    same(len(acme.server.messages), before, "the emails")


def each_loss_stops(acme, old):
    folder = acme.dir / "records"
    file = folder / "records.db"
    good = copy_of(file, acme.home / "good.db").read_bytes()
    with contextlib.closing(sqlite3.connect(copy_of(file, acme.home / "other.db"))) as other, other:
        other.execute("UPDATE about SET member = 'rival'")
    with contextlib.closing(sqlite3.connect(file)) as records:
        page, = records.execute("SELECT rootpage FROM sqlite_master WHERE name = 'search_term' OR name = 'given' LIMIT 1").fetchone()
    torn = good[:(page - 1) * 4096] + random.Random(1).randbytes(4096) + good[page * 4096:]
    everything = (("work", "--for", "letters", "--csv"), ("run", "--once"), ("bank", "debit"), ("webhook", "list"),
                  ("metro2", "export", "out.txt", "--profile", "none.yaml", "--vault"))
    for content, cause, more in ((None, "are missing", everything), (b"", "are missing", ()), (good[:len(good) // 2], "are damaged", ()),
                                 (torn, "are damaged", ()), (old.read_bytes(), "are older", ()),
                                 ((acme.home / "other.db").read_bytes(), "another ledger or member", ())):
        remove(folder)
        if content is not None:
            file.write_bytes(content)
        is_stopped(acme, cause, *more)
        expect(content is not None or not file.exists(), "new records were begun")
    shutil.rmtree(folder)
    is_stopped(acme, "are missing")
    file.write_bytes(good)
    expect("records_problems" not in acme.ask("status"), "the latest records are not taken back")
    acme.tally("records", "recover", "--yes", code=6)


def under_a_running_portal(acme, portal, old, emails):
    """The portal keeps the write-ahead log alive, so an older file under it seems to have the latest count."""
    file = acme.dir / "records/records.db"
    acme.send()
    paging.Visitor(portal).get(link_of(emails["ap2"])).form("Stop emails").send().has("no more emails")
    shutil.copyfile(old, file)
    is_stopped(acme, "the member's records are")
    remove(file.parent)
    visitor = paging.Visitor(portal)
    visitor.get("/", status=503).has("cannot reach our records")
    visitor.get(link_of(emails["ap3"])).form("Stop emails").send().has("no more emails")
    acme.tally("send", "opt-out", "ap4@example.com")
    acme.reply(emails["ap5"], "STOP")
    expect(not file.exists(), "new records were begun")


def goes_to(acme, day, debts, customers):
    """Who gets an email about a new debt of another customer at each one's address."""
    acme.morning(day)
    debts += [invoice(100 * day + n, 100 * day + n, Email=f"ap{n}@example.com") for n in customers]
    acme.load(debts)
    return set(recipients(acme.send(code=None)))


def from_a_backup(acme, backup, key, debts):
    words = ("records", "recover", "--from", backup, "--secret", key)
    expect(not acme.ask(*words)["done"] and "would be lost" in acme.said, acme.said)
    is_stopped(acme, "are missing")
    done = acme.ask(*words, "--yes")
    expect(done["records"] == "backup" and done["changes_lost"] > 0 and done["stops_rebuilt"] == 1, done)
    same(acme.send(code=8), [], "the emails before a person starts sending")
    acme.tally("send", "start")
    same(goes_to(acme, 7, debts, (1, 3, 4, 5, 6)) - {"ap2"}, {"ap6"}, "the recipients after the recovery")


def without_a_witness(acme, debts):
    """An upgrade is no loss, unless the ledger shows messages that the records lack."""
    for lost in (False, True):
        acme.node.stop()
        for name in ("records-witness", "records/witness", "backup-records"):
            (acme.dir / name).unlink(missing_ok=True)
        if lost:
            remove(acme.dir / "records")
        acme.start()
        if not lost:
            acme.send()
    is_stopped(acme, "not the ones that it last used")
    acme.tally("records", "recover", "--yes")
    acme.tally("send", "start")
    same(goes_to(acme, 14, debts, (1, 3, 7)) & {"ap1", "ap3", "ap7"}, {"ap7"}, "the recipients with empty records")


def lost_records(build, _rng):
    with sender(build) as acme:
        acme.set("portal: https://pay.example.com")
        debts = [invoice(n, n) for n in range(1, 7)]
        acme.load(debts)
        emails = {email.recipients[0][:3]: email for email in acme.send()}
        key, backup = make_key(acme), str(acme.home / "night.backup")
        back_up(acme, acme.node, backup, key)
        old = copy_of(acme.dir / "records/records.db", acme.home / "old.db")
        acme.tally("send", "opt-out", "ap1@example.com")
        acme.send()
        each_loss_stops(acme, old)
        with Portal(acme.node) as portal:
            under_a_running_portal(acme, portal, old, emails)
            from_a_backup(acme, backup, key, debts)
            paging.Visitor(portal).get(link_of(emails["ap3"])).has("no more emails")
        without_a_witness(acme, debts)
