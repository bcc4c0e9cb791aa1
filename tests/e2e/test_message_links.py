"""With a portal, every email and letter has its link, and the journal has no secret."""
import csv
import re
import shutil
import sqlite3
import subprocess

import paging
import portaling
from carding import Processor, hosted
from consortium import expect, wait_until
from sending import invoice, sender, text_of

PORTAL = "https://pay.example.com"
NONE = "X" * 16
LINK = re.escape(PORTAL) + r"/l/(\w{16})\b"


def links_stored(acme):
    with sqlite3.connect(f"file:{acme.dir}/records/records.db?mode=ro", uri=True) as records:
        has = records.execute("SELECT 1 FROM sqlite_master WHERE name = 'debtor_link'").fetchone()
        return records.execute("SELECT count(*) FROM debtor_link").fetchone()[0] if has else 0


def scanned(pdf):
    """What a real decoder reads from a print at 150 dots an inch."""
    subprocess.run(["pdftoppm", "-r", "150", "-gray", "-singlefile", pdf, pdf.with_suffix("")], check=True)
    return subprocess.run(["zbarimg", "--nodbus", "-q", "--raw", pdf.with_suffix(".pgm")], capture_output=True, text=True,
                          check=False).stdout.split()


def trials_open_nothing(acme):
    for url in ("http://pay.example.com", "https://pay.example.com/debts", "https://", "pay.example.com"):
        acme.set(f"portal: {url}")
        acme.tally("send", code=4)
        expect("'portal' must be" in acme.said, acme.said)
    acme.set()
    expect("/l/" not in acme.tally("send", "preview", "INV-1"), "a link without the setting")
    acme.set(f"portal: {PORTAL}/", "test_address: me@example.com")
    for language in ("en", "es"):
        for channel in ("email", "text"):
            text = acme.ask("send", "preview", "INV-1", "--by", channel, "--language", language)["text"]
            expect(re.findall(LINK, text) == [NONE], text)
    acme.send("--dry-run")
    tested = acme.send()
    expect(tested and all(re.findall(LINK, text_of(email)) == [NONE] for email in tested), "a test has a real link")
    expect(links_stored(acme) == 0, "a trial stored a link")


def emails_have_links(acme, emails):
    secrets = set()
    for email in emails:
        secret, = re.findall(LINK, text_of(email))
        secrets.add(secret)
        html, stop = email.parsed.get_body(("html",)).get_content(), f"{PORTAL}/stop/{secret}"
        expect(f'href="{PORTAL}/l/{secret}"' in html and f'href="{stop}"' in html and stop in text_of(email), html)
        expect(email.parsed["List-Unsubscribe"].startswith(f"<{stop}>,"), email.parsed["List-Unsubscribe"])
        expect(email.parsed["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click", "no header for one click")
    expect(len(secrets) == len(emails) and NONE not in secrets, "the links are not each message's own")
    return secrets


def letter_has_its_code(acme):
    pdf, = (acme.dir / "letters").glob("*.pdf")
    words = subprocess.check_output(["pdftotext", pdf, "-"], text=True)
    secret = re.search(r"\w{4}-\w{4}-\w{4}-\w{4}", words)[0].replace("-", "")
    expect("pay.example.com" in words and secret != NONE, words)
    if shutil.which("zbarimg"):
        expect(scanned(pdf) == [f"{PORTAL}/l/{secret}"], "the QR code is not the letter's link")
    else:
        print("the QR code is not decoded: zbarimg is not installed")
    return secret


def a_parent_pays_its_jobs(acme):
    jobs = [invoice(21 + n, 21 + n, amount, Customer=name, Email="ridge@example.com", ZIP="78701")
            for n, (name, amount) in enumerate((("Ridge", "5.00"), ("North Office", "10.00"), ("South Office", "20.00")))]
    acme.load(jobs)
    for job in ("K22", "K23"):
        acme.tally("customer", "change", job, "--parent", "K21")
    acme.set(f"portal: {PORTAL}")
    email, = acme.send()
    with Processor(acme.home) as processor, portaling.Portal(acme.node, processor.settings()) as portal:
        processor.now = lambda: acme.now.timestamp()
        processor.endpoint = portal.url + "/events/stripe"
        visitor = paging.Visitor(portal)
        portaling.answer(visitor.get("/l/" + re.search(LINK, text_of(email))[1])).has("Hello, Ridge.", "$35.00", "North Office")
        amounts = {"amount-" + portal.case(job["Invoice"]): job["Balance"] for job in jobs}
        processor.pay(hosted(visitor.get("/pay").submit("Review payment", **amounts), "Continue to pay"))
        wait_until(lambda: all(acme.ask("case", "show", job["Invoice"])["principal_minor"] == 0 for job in jobs), 30, "the jobs are paid")


def old_templates_get_the_link(acme):
    """These are a member's from before the portal, and its letters go to a print vendor."""
    (acme.dir / "own/en").mkdir(parents=True)
    (acme.dir / "own/en/how_to_pay.txt").write_text("Send a check.\n")
    (acme.dir / "own/en/text_ending.txt").write_text("{{> time_barred}}\n{{opt_out}}\n")
    acme.set(f"portal: {PORTAL}", "letters: {folder: vendor, format: csv}", "templates: own")
    acme.load([invoice(n, n, **({"Email": ""} if n % 3 == 0 else {})) for n in (1, 2, 3, 4, 6)])
    email, = acme.send()
    expect("Send a check." in text_of(email), text_of(email))
    emails_have_links(acme, [email])
    with next((acme.dir / "vendor").glob("*.csv")).open(encoding="utf-8-sig") as file:
        row, = csv.DictReader(file)
    expect(row["link"] == f"{PORTAL}/l/{row['code'].replace('-', '')}" and row["code"] in row["text"], row)
    expect(re.findall(LINK, acme.ask("send", "preview", "INV-1", "--by", "text")["text"]) == [NONE], "a text lacks the link")
    (acme.dir / "own/en/online.txt").write_text("See our website.\n")
    acme.tally("send", code=None)
    expect("online.txt\" leaves out the way to the portal" in acme.said, acme.said)


def message_links(build, rng):
    with sender(build) as acme:
        acme.load([invoice(1, 1), invoice(2, 2, Language="es"), invoice(3, 3, Email="")])
        trials_open_nothing(acme)
        acme.set(f"portal: {PORTAL}", "letters: {folder: letters}")
        emails = acme.send()
        secrets = emails_have_links(acme, emails) | {letter_has_its_code(acme)}
        expect(len(secrets) == links_stored(acme) == 3, "not one link for each message")

        acme.reply(emails[0], f"Is {re.search(LINK, text_of(emails[0]))[0]} really yours?")
        acme.send()
        for row in acme.ask("send", "log") + acme.ask("send", "replies"):
            shown = acme.tally("send", "show", row["id"], "--json").replace("-", "")
            expect(NONE in shown and not any(secret in shown for secret in secrets), shown)
        old_templates_get_the_link(acme)
    with sender(build) as acme:
        a_parent_pays_its_jobs(acme)
