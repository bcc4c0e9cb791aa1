"""Settings on the pages: the routine writes what `run setup` would, keeps an operator's edits, and publishes a schedule."""
import contextlib
import pathlib
import re
import shutil
import sqlite3
import subprocess
import time

import paging
import serving
from consortium import COMMAND_SECONDS, expect
from imapserver import ImapServer
from mailserver import MailServer

NAME = 'Acme <script> & "Sons" #1'
ADDRESS = "12 Mill Road, Albany, NY 12207"
LOGIN = ("billing@example.com", " pass: w0rd #")
LATE = (-20, -3, 2, 4, 9, 12, 14, 22)
SENDING, SCHEDULE, REMINDER = "/settings/sending", "/settings/schedule", "/settings/templates/en/reminder_1"


@contextlib.contextmanager
def routine(acme):
    with (acme.home / "routine.log").open("ab") as log:
        process = subprocess.Popen(acme.node.command("run"), env=acme.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    try:
        yield
    finally:
        process.terminate()
        process.wait(COMMAND_SECONDS)


def settled(visitor, path):
    """The page, once the routine runs and has answered everything."""
    until = time.monotonic() + COMMAND_SECONDS
    while re.search("Waiting|routine is not running", visitor.get("/settings").text):
        expect(time.monotonic() < until, f"the routine does not answer: {visitor.get('/settings').text}")
        time.sleep(0.1)
    return visitor.get(path)


def outcome(page, button, **values):
    """The newest change, however long the routine takes."""
    page.submit(button, None, **values)
    return next(settled(page.visitor, "/settings").find("h2", "Recent changes").parent.parent.all("li")).text


def first_settings(acme, admin, smtp, imap):
    """Returns the file.  The changes are asked for before there is a routine or a file."""
    file, password = pathlib.Path(acme.node.dir, "send.yaml"), acme.home / "password"
    password.write_text(LOGIN[1])
    acme.node.run("run", "setup", "--sender", NAME, "--sender-address", ADDRESS, "--pay", "By check.\nThanks", "--from", LOGIN[0],
                  "--smtp", smtp.url, "--smtp-user", LOGIN[0], "--smtp-password-file", str(password), "--mailbox", imap.url)
    # A file that begins without a mail server has letters switched on.
    by_command = file.read_text().replace("#letters:\n#  folder", "letters:\n  folder")
    file.unlink()
    (file.parent / "smtp.password").unlink()
    shutil.rmtree(file.parent / "in")
    page = admin.get(SENDING).has("routine is not running")
    refused = page.submit("Set mode", 422, mode="live").has("name and postal address")
    expect([one.get("name") for one in refused.main.all() if one.get("aria-invalid")] == ["name"], "the missing name is not marked")
    form = page.form("Save details", name=f" {NAME} ", address=ADDRESS, pay="By check.\r\nThanks\r\n")
    form.send().has("not carried out yet", "Waiting")
    form.send()
    mail = {"from": LOGIN[0], "smtp": f"127.0.0.1:{smtp.port}", "user": LOGIN[0], "password": LOGIN[1], "mailbox": imap.url}
    for wrong, cause in (({"from": "Billing <b@example.com>"}, "one email address"), ({"smtp": "maildir:sent"}, "mail server like"),
                         ({"smtp": "127.0.0.1:465x"}, "mail server like"), ({"mailbox": "127.0.0.1:99300"}, "server like"),
                         ({"password": ""}, "Enter the password"), ({"user": ""}, "needs a user name")):
        refused = page.submit("Save mail server", 422, **(mail | wrong)).has(cause)
        expect(b"w0rd" not in refused.raw and (mail | wrong)["mailbox"].encode() in refused.raw, "the form shows the password, or lost the rest")
    page.submit("Save mail server", **mail)
    expect(admin.get("/settings").text.count("Waiting") == 2, "a double click made two changes")
    acme.node.run("run", "--once", check=False)
    expect(file.read_text() == by_command, f"the pages wrote\n{file.read_text()}\nand the command\n{by_command}")
    expect((file.parent / "in/lists").is_dir() and (file.parent / "smtp.password").stat().st_mode & 0o77 == 0, "folders, or mode")
    file.write_text(by_command.replace("\nemail:\n", f"\nemail:\n  ca_file: {smtp.ca_file}  # ours\n  mailbox_ca_file: {imap.ca_file}\n")
                    .replace("live: false", "weekly_cap: 2\ntime_zone: UTC\nlive: false # ask Pat"))
    return file


def sending(acme, admin, manager, file, smtp):
    page = settled(admin, SENDING)
    said = outcome(page, "Send a test email", to="me@example.com")
    expect("Done" in said and "incoming server works" in said, said)
    expect([message.recipients for message in smtp.messages] == [["me@example.com"]] and smtp.logins, "no test email came")
    before = file.read_text()
    page.submit("Save mail server", 422, smtp="127.0.0.1:1").has("Enter the password")
    page.submit("Save mail server", 422, mailbox="127.0.0.1:1").has("Enter the password")
    page.submit("Save mail server").has("Nothing was changed")
    said = outcome(manager.get(SENDING).lacks("Password"), "Save details", phone="(518) 555-0100")
    expect("changed “Phone”" in said and "Mia Manager" in said and "Done" in said, said)
    expect(file.read_text() == before.replace("#  phone: (518) 555-0100", '  phone: "(518) 555-0100"'), file.read_text())
    before = file.read_text()
    outcome(manager.get(SENDING), "Set mode", mode="test", test_address="me@example.com")
    expect(file.read_text() == before.replace("live: false", "live: true") + 'test_address: "me@example.com"\n', file.read_text())
    offer = manager.get(SENDING).submit("Set mode", mode="live")
    emails = acme.node.ask("send", "--dry-run")["emails"]
    expect(emails > 1 and "test_address" in file.read_text(), "nothing is due, or it went live unconfirmed")
    expect(f"today: {emails} emails" in offer.text or "could not be counted in time" in offer.text, offer.text)
    outcome(offer, "Go live")
    refused = manager.get(SENDING).submit("Save details", 422, address="").has("Enter your postal address")
    expect([one.get("name") for one in refused.main.all() if one.get("aria-invalid")] == ["address"], "the address is not marked")
    expect(file.read_text() == before.replace("live: false", "live: true"), file.read_text())
    outcome(manager.get(SENDING), "Set mode", mode="list")
    expect(file.read_text() == before, file.read_text())


def broken_by_hand(acme, admin, file, smtp):
    """The routine checks the file as it is, and the page says why a change failed."""
    before = file.read_text()
    admin.get(SENDING).submit("Save mail server", mailbox="")
    file.write_text(before.replace("  ca_file:", "  unknown: 1\n  ca_file:"))
    acme.node.run("run", "--once", check=False)
    admin.get(SENDING).has("Failed", "unknown", "until your operator fixes")
    expect(smtp.url in file.read_text() and "mailbox_user" in file.read_text(), "a refused change was written")
    file.write_text(before)


def unsigned(acme, admin, file):
    """The portal can write to the records, but has no key of the staff."""
    before = file.read_text()
    admin.get(SENDING).submit("Save mail server", mailbox="")
    with contextlib.closing(sqlite3.connect(f"{acme.node.dir}/records/records.db")) as records, records:
        records.execute("UPDATE setting_change SET signature = zeroblob(64)")
    acme.node.run("run", "--once", check=False)
    admin.get(SENDING).has("Failed", "key of the staff")
    expect(file.read_text() == before, "an unsigned change was written")


def ports(admin, file):
    """Only the two ports of RFC 8314 begin with TLS, whatever their digits begin with."""
    before = file.read_text()
    for smtp, imap, secure in (("127.0.0.1:46599", "127.0.0.1:9931/Bills", ""), ("[::1]:465", "127.0.0.1:993/Bills", "s")):
        admin.get(SENDING).submit("Save mail server", smtp=smtp, mailbox=imap, password=LOGIN[1])
        asked = dict(admin.get(SENDING).form("Save mail server").pairs)
        expect((asked["smtp"], asked["mailbox"]) == (smtp, imap), asked)
        admin.get(SENDING).submit("Save mail server", smtp=f"smtp{secure}://{smtp}", mailbox=f"imap{secure}://{imap}").has(
            "Nothing was changed")
    expect(file.read_text() == before, "no routine runs, so none of these servers is tried")


def templates(acme, manager, file):
    page = manager.get("/settings/templates").follow("Edit First reminder in English").has("Standard", "Birch Street Bakery", NAME)
    page = page.follow("Edit the markup")
    shipped = dict(page.form("Preview").pairs)["text"]
    own = shipped.replace("Our records show", "<script>Kindly</script> note: our records show").replace("\n", "\r\n")
    page.submit("Preview", text=own).has("Not saved yet", "<script>Kindly</script> note: our records show that")
    for wrong, cause in ((own.replace("{{> closing}}", ""), "opt_out"), (own + "{{totl}}", "totl"), ("", "reminder_1")):
        page.submit("Preview", 422, text=wrong).has(cause)
        page.submit("Save wording", 422, text=wrong).has(cause)
    expect("templates" not in file.read_text(), "a preview or a refusal was saved")
    expect("Done" in outcome(page, "Save wording", text=own), "the template was not saved")
    message = ("send", "preview", "I4", "--by", "email", "--step", "reminder", "--level", "1")
    expect("Kindly" in acme.node.run(*message).stdout, "the sender does not use the wording")
    outcome(manager.get(REMINDER).has("Yours", "Mia Manager"), "Use the standard wording")
    expect("Kindly" not in acme.node.run(*message).stdout, "the sender still uses the wording")
    manager.get("/settings/templates/fr/demand", 404)
    for path in {link for link in manager.get("/settings/templates").links if link.startswith("/settings/templates/es/")}:
        manager.get(path).lacks("no preview")


def schedule(acme, admin, manager):
    page = manager.get(SCHEDULE).has("15 days after the due date", "Version 6")
    page.submit("Preview the effect").has("nothing to save")
    for wrong, cause in (({"reminders": "15, 5"}, "rising order"), ({"demand": "20"}, "after the call on day 25"),
                         ({"call": "2.5"}, "whole number"), ({"minimum_balance": "five"}, "an amount")):
        page.submit("Preview the effect", 422, **wrong).has(cause)
    hurried = page.submit("Preview the effect", call="16", demand="17").rows("Debts that reach")
    expect([row[4] for row in hurried[3:5]] == ["7 1 of them at once", "7"], f"overdue steps come one by one: {hurried}")
    effect = page.submit("Preview the effect", reminders="3, 10, 20", call="", demand="30").has(f"Of {len(LATE)} open debts")
    rows = {row[0]: row[1:] for row in effect.rows("Debts that reach")}
    for step, was, now in (("First reminder", 5, 3), ("Second reminder", 15, 10), ("Demand letter", 35, 30)):
        soon, at_once = sum(now - 28 <= late < was for late in LATE), sum(now <= late < was for late in LATE)
        expect(rows[step] == [f"Day {was}", f"Day {now} {was - now} days earlier", str(sum(was - 28 <= late < was for late in LATE)),
                              f"{soon} {at_once} of them at once" if at_once else str(soon)], f"{step}: {rows[step]}")
    expect(rows["Third reminder"][2:] == ["0", "7"], f"it comes 10 days after a second reminder on day 15: {rows}")
    tried = [(row[0], row[2]) for row in effect.rows("Day by day") if row[0].startswith("Step due")]
    expect(tried[1:5] == [("Step due: reminder", day) for day in ("3", "10", "20")] + [("Step due: demand letter", "30")], tried)
    expect("Removed" in rows["Call"][1] and "Added" in rows["Third reminder"][1], rows)
    said = outcome(effect, "Save this schedule")
    expect(f"{len(LATE)} open debts now follow it" in said and "Done" in said, said)
    newest = max(acme.node.ask("policy", "show"), key=lambda policy: policy["version"])
    days = {rule["id"].split(".")[1]: rule["days"] for rule in newest["rule_list"]}
    expect((newest["version"], days["reminder-3"], days["demand"], "call" in days) == (7, 20, 30, False), days)
    expect(acme.node.ask("policy", "move", "--dry-run")["versions"] == [], "cases follow the old version")
    expect(dict(manager.get(SCHEDULE).form("Preview").pairs)["reminders"] == "3, 10, 20", "the form lacks the new days")
    page.submit("Preview the effect", 422, call="24").has("changed meanwhile")
    for like, more in (("gentle", ()), ("no-reminders", ("--name", "Never", "--policy", "us-commercial"))):
        expect(acme.node.ask("schedule", "add", like, *more)["state"] == "added", f"{like} was not added")
    expect(acme.node.ask("schedule", "add", "gentle")["state"] == "unchanged", "it was added twice")
    manager.get(f"{SCHEDULE}?policy=us-commercial:Never").has("No reminder goes out").submit("Preview the effect").has("nothing to save")
    by_hand = acme.home / "by-hand.yaml"
    by_hand.write_text(pathlib.Path(acme.node.dir, "policies/us-commercial.yaml").read_text().replace("version: 6", "version: 8")
                       .replace("offer_settlement: 90%", "offer_settlement: 95%"))
    acme.node.run("policy", "publish", str(by_hand))
    manager.get(SCHEDULE).has("written by hand", "Demand letter 35 days after the due date").lacks("Preview the effect", "day by day")
    admin.get(SCHEDULE).follow("See it day by day").has("Day by day, if a debt is never paid", "version 8")
    manager.post(SCHEDULE, 422, **(dict(page.form("Preview").pairs) | {"version": "8", "save": "yes", "once": "0f"})).has("by hand")


def roles(server, manager):
    clerk = paging.sign_in(server, "clerk")
    for path in ("/settings", SENDING, SCHEDULE, "/settings/templates", REMINDER):
        clerk.get(path, 403)
    for path in ("/settings/save/sender", f"{SENDING}/test", f"{SENDING}/mode", SCHEDULE, REMINDER):
        clerk.post(path, 403)
    for form in ("mail", "login", "sign-in"):
        manager.post(f"{SENDING}/{form}", 403)


def pages_settings(build, _):
    with serving.Creditor(build) as acme, serving.Server(acme.node) as server, \
            MailServer(acme.base, tls=True, login=LOGIN) as smtp, ImapServer(acme.base, LOGIN) as imap:
        acme.load([(f"I{n}", f"C{n}", late, "100.00") for n, late in enumerate(LATE)])
        admin, manager = paging.sign_in(server, "admin"), paging.sign_in(server, "manager", "Mia Manager")
        roles(server, manager)
        file = first_settings(acme, admin, smtp, imap)
        with routine(acme):
            sending(acme, admin, manager, file, smtp)
            templates(acme, manager, file)
            schedule(acme, admin, manager)
        unsigned(acme, admin, file)
        broken_by_hand(acme, admin, file, smtp)
        ports(admin, file)
        for path in (acme.home / "routine.log", server.log, *pathlib.Path(acme.node.dir, "records").glob("*.*")):
            expect(b"w0rd" not in path.read_bytes(), f"{path.name} has the password")
