"""A customer's later debts get the protections of the earlier ones, and lose them again."""
import os
import shutil

import portaling
from consortium import expect
from mailserver import MailServer
from sending import Sender, invoice, recipients, text_of
from test_portal_rights import entries, holds, same, send

FREE, LAWYER, CEASED, BANKRUPT, DEAD, SERVING, PAUSED, HOURS, WROTE, BY_STAFF, ONE_CEASED, ONE_HELD = EVERYBODY = range(1, 13)
HOLD_OF = {LAWYER: "attorney", CEASED: "cease", BANKRUPT: "bankruptcy_stay", DEAD: "deceased", SERVING: "scra", BY_STAFF: "attorney"}


def protect(acme):
    first = {message.recipients[0]: message for message in acme.send()}
    with portaling.Portal(acme.node) as portal:
        for n, path, values in ((LAWYER, "/tell/lawyer", {"lawyer": "Quimby & Co", "reach": "512-555-0199"}),
                                (CEASED, "/contact/stop", {"sure": "yes"}), (BANKRUPT, "/tell/bankruptcy", {"chapter": "7"}),
                                (DEAD, "/tell/death", {"reporter": "Sam, son", "died": "2070-05-30"}),
                                (SERVING, "/tell/military", {"since": "2070-05-01"}), (PAUSED, "/pause", {"length": "short"}),
                                (HOURS, "/contact/hours", {"from": "17:00", "fri": "yes"})):
            send(portal.sign_in(f"INV-{n}"), path, **values)
    acme.reply(first[f"ap{WROTE}@example.com"], "My attorney is handling this.")
    acme.send()
    replies = acme.ask("send", "replies")
    for row in replies:
        acme.tally("send", "done", row["id"])
    acme.tally("person", "report", f"K{BY_STAFF}", "attorney")
    acme.tally("person", "report", f"INV-{ONE_CEASED}", "cease")
    acme.tally("hold", f"INV-{ONE_HELD}")
    return next(row["id"] for row in replies if row["number"] == f"INV-{WROTE}")


def later_ones(first):
    return [invoice(first + n, n, **{"Due Date": "2070-06-01"}) for n in EVERYBODY]


def unchanged_list(acme):
    def day_of(name):
        saved = acme.now.timestamp()
        os.utime(acme.home / name, (saved, saved))
        return acme.ask("reconcile", name, "--yes")["as_of"]

    before = str(acme.now.date())
    acme.morning(21)
    same(day_of("list.csv"), before, "the day of the same file")
    expect("reconciled before" in acme.said, f"the command said: {acme.said}")
    shutil.copy(acme.home / "list.csv", acme.home / "next.csv")
    same(day_of("next.csv"), str(acme.now.date()), "the day of an unchanged list")


def later_debts(build, rng):
    with MailServer(None) as server, Sender(build, server, ("--policy", "us-consumer")) as acme:
        acme.morning(0)
        acme.set("portal: https://pay.example.com")
        debts = [invoice(n, n) for n in EVERYBODY]
        acme.load(debts)
        reply = protect(acme)

        acme.morning(7)
        debts += later_ones(100)
        acme.load(debts)
        acme.tally("invoice", "INV-200", "50.00", "--date", "2070-05-01", "--customer", f"K{CEASED}", "--due", "2070-06-01")
        same(holds(acme.node, "INV-200"), {"cease"}, "the holds of a single invoice")
        for n in EVERYBODY:
            same(holds(acme.node, f"INV-{100 + n}"), {HOLD_OF[n]} if n in HOLD_OF else set(), f"the holds of customer {n}")
        for n, kind, field in ((PAUSED, "HARDSHIP", "until_on"), (HOURS, "PREFERENCES", "quiet_to_min"), (HOURS, "QUIET_DAYS", "friday")):
            same(*([row["body"][field] for row in entries(acme.node, f"INV-{m}", kind)] for m in (100 + n, n)), kind)
        emails = acme.send()
        same(recipients(emails), sorted(f"ap{n}" for n in (FREE, SERVING, ONE_CEASED, ONE_HELD)), "who gets a reminder")
        for n in (ONE_CEASED, ONE_HELD):
            text, = (text_of(email) for email in emails if email.recipients[0].startswith(f"ap{n}@"))
            same(text.count("INV-"), text.count(f"INV-{100 + n}"), f"debts that are named in {text}")
        same({row["customer"] for row in acme.ask("work")} & {f"K{n}" for n in (LAWYER, CEASED, BANKRUPT, DEAD, PAUSED, WROTE, BY_STAFF)},
             set(), "protected customers on the work list")

        acme.tally("person", "undo", f"K{LAWYER}", "attorney", "ended")
        acme.tally("person", "undo", f"INV-{100 + CEASED}", "cease", "ended")
        acme.tally("hold", "release", f"INV-{BANKRUPT}", "--kind", "bankruptcy_stay")
        acme.tally("send", "undo", reply)
        acme.morning(14)
        acme.load([*debts, *later_ones(300)])
        for number in (100 + LAWYER, 300 + LAWYER, 100 + CEASED, 100 + BANKRUPT, 300 + BANKRUPT):
            same(holds(acme.node, f"INV-{number}"), set(), f"the holds of INV-{number} after the end")
        same(holds(acme.node, f"INV-{300 + CEASED}"), {"cease"}, "a cease that stands")
        same([len(entries(acme.node, f"INV-{100 + WROTE}", kind)) for kind in ("HOLD_SET", "HOLD_RELEASE")], [1, 1], "the assistant's hold")
        reminded = set(recipients(acme.send()))
        expect({f"ap{n}" for n in (LAWYER, BANKRUPT, WROTE)} <= reminded, f"only {reminded} get a reminder after the end")
        unchanged_list(acme)
        same(acme.ask("report", "violations"), [], "violations")
