"""A restore brings back every setting or names it, and messages sent since the backup can still be answered and stopped."""
import email.message
import json
import pathlib
import re
import shutil

import paging
from alone import back_up, make_key
from consortium import expect
from portaling import Portal
from receivables import same
from sending import invoice, logo_png, recipients, sender, text_of

SOURCE = pathlib.Path(__file__).parents[2]
KEPT = {"portal.yaml": "url: https://pay.example.com\ncards: {key_file: portal/card.key, ca_file: ../elsewhere.pem}\n",
        "portal/card.key": "secret", "later.yaml": "feature: {list: [{token_file: deep/token}]}\n", "deep/token": "token"}
# These speak of files, but name none that holds a setting.
NO_SETTINGS = {"in", "out", "settle_seconds", "keep_days", "debits", "vault", "mailbox", "login", "list", "bank", "max_age", "metro2",
               "folder", "user", "mailbox_user", "token_url", "sftp", "url"}


def every_key_is_known():
    rules = (SOURCE / "cli/apps/cmd/archive/member_settings.c").read_text()
    settings = re.findall(r"^\| `[\w.]*?(\w+)` \|(.*)", (SOURCE / "docs/reference/settings.md").read_text(), re.MULTILINE)
    expect(len(settings) > 100, "the reference has no settings")
    for key, words in settings:
        if re.search(r"\b(file|folder)s?\b", words) and not key.endswith("_file") and key not in NO_SETTINGS:
            expect(re.search(rf'[".]{key}[".]', rules), f"backups do not know the setting {key}")


def restore(acme, backup, key):
    acme.node.kill()
    shutil.move(acme.dir / "replies", acme.home)
    shutil.rmtree(acme.dir)
    done = acme.tool("restore", backup, acme.node.dir, "--secret", key, "--alone", "--json")
    shutil.move(acme.home / "replies", acme.dir)
    same({name: (acme.dir / name).read_text() for name in KEPT}, KEPT, "the settings")
    missing = json.loads(done.stdout)["not_restored"]
    expect(len(missing) == 1 and "elsewhere.pem' (cards.ca_file in portal.yaml)" in missing[0] and missing[0] in done.stderr, missing)
    with Portal(acme.node) as early:  # before the node has said where the records are
        paging.Visitor(early).get("/stop/BCDFGHJKMNPQRSTV", status=503)
    acme.start()


def mailto(acme, sent):
    request = email.message.EmailMessage()
    request["From"] = "forwarded@example.org"
    request["Subject"] = "unsubscribe " + re.search(r"unsubscribe%20(\w+)", sent.parsed["List-Unsubscribe"])[1]
    acme.replies.add(request)


def restored_links(build, _rng):
    every_key_is_known()
    with sender(build) as acme:
        acme.set("portal: https://pay.example.com")
        for name, text in KEPT.items():
            (acme.dir / name).parent.mkdir(exist_ok=True)
            (acme.dir / name).write_text(text)
        debts = [invoice(n, n) for n in range(1, 8)]
        acme.load(debts[1:])
        logo = acme.home / "logo.png"
        logo.write_bytes(logo_png())
        brand = acme.ask("brand", "set", "--logo", str(logo), "--color", "1a6b54")
        key, backup = make_key(acme), str(acme.home / "night.backup")
        expect("elsewhere.pem" in back_up(acme, acme.node, backup, key).stderr, "the backup hides what it lacks")
        acme.load(debts)
        sent = {int(one.recipients[0][2]): one for one in acme.send()}
        secret = {n: re.search(r"/l/(\w{16})\b", text_of(one))[1] for n, one in sent.items()}
        mailto(acme, sent[3])
        acme.reply(sent[4], "STOP")
        acme.reply(sent[5], "We dispute this invoice.")
        acme.morning(1)
        restore(acme, backup, key)
        same(acme.ask("brand"), brand, "the logo and the color after the restore")
        with Portal(acme.node) as portal:
            visitor = paging.Visitor(portal)
            visitor.get(f"/l/{secret[1]}").form("Stop emails").send().has("no more emails")
            for n in (2, 6):
                kind, body = paging.multipart([("List-Unsubscribe", "One-Click")])
                visitor.send("POST", f"/stop/{secret[n]}", body, headers={"Content-Type": kind}).has("no more emails")
            visitor.get(f"/stop/{secret[7][::-1]}", status=404)
        acme.tally("send", "opt-out", "ap6@example.com", "--undo")
        acme.morning(1)
        acme.load(debts)
        acme.tally("send", "start")
        same(recipients(acme.send()), ["ap6", "ap7"], "the recipients after the restore")
        expect(any("We dispute" in json.dumps(row) for row in acme.ask("send", "replies")), "the reply is lost")
