"""Fetching every link of every message changes nothing; a link opts out, or reports a wrong person, without a second fact."""
import concurrent.futures
import contextlib
import csv
import io
import re
import sqlite3
import urllib.parse

import paging
from consortium import READY_SECONDS, expect, wait_until
from portaling import Portal, answer
from sending import invoice, recipients, sender, text_of
from serving import Server

URL = "https://pay.example.com"
SETTINGS = (f"portal: {URL}", "letters: {folder: letters, format: csv}")
PRIVATE = ("INV-", "Zebulon", "100.00", "example.com", "Elm Street")


def secret_of(email):
    return re.search(r"/l/(\w{16})", text_of(email))[1]


def letters_of(acme):
    return [row for path in sorted((acme.dir / "letters").glob("*.csv"))
            for row in csv.DictReader(io.StringIO(path.read_text(encoding="utf-8-sig")))]


def entries(acme, number, kind):
    return [row for row in acme.ask("case", "history", f"INV-{number}") if row["type"] == kind]


def everything(acme):
    with contextlib.closing(sqlite3.connect(f"file:{acme.dir}/records/records.db?mode=ro", uri=True)) as records:
        # The portal's background work creates empty tables when it first runs ('step' lists them), and notes in
        # 'followed' how far it has read the ledger.
        stored = {line for line in records.iterdump()
                  if not line.startswith(("CREATE ", 'INSERT INTO "step"', 'INSERT INTO "followed"', 'INSERT INTO "lineage'))}
    reads = [str(read) for read in acme.ask("vault", "log") if read["method"] != "FEED"]  # the same background work
    return stored | {f"ledger of {acme.ask('status')['log_size']}", *reads}


def scanners_change_nothing(acme, portal, emails):
    texts = [letter["link"] for letter in letters_of(acme)]
    for email in emails:
        texts += [text_of(email), email.parsed.get_body(("html",)).get_content(), str(email.parsed["List-Unsubscribe"])]
    waiting = {path for text in texts for path in re.findall(re.escape(URL) + r'([^\s"<>]+)', text)}
    before, seen, scanner = everything(acme), set(), paging.Visitor(portal)
    while waiting:
        path = waiting.pop()
        seen.add(path)
        for _ in range(2):
            scanner.send("HEAD", path)
            page = scanner.get(path)
        expect(not any(word in page.raw.decode() for word in PRIVATE), f"{path} tells of a debt: {page.text}")
        waiting |= {urllib.parse.urljoin(path, link.get("href")) for link in page.root.all("a")
                    if link.get("href")[0] in "/?"} - seen
        scanner.cookie = ""
    expect(len(seen) >= 9 * len(emails), f"the scanner found only {seen}")
    changed = everything(acme) ^ before
    expect(not changed, f"fetching links changed the ledger, the records or the log of reads: {changed}")
    return len(seen)


def opt_out(acme, portal, secret):
    """K1 by the page, twice at once; K2 by one click while the node is down."""
    page = paging.Visitor(portal).get(f"/l/{secret[1]}").follow("Stop messages")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        for done in pool.map(lambda form: form.send(), [page.form("Stop emails")] * 2):
            done.has("We will send no more emails to this address")
    acme.node.stop()
    kind, body = paging.multipart([("List-Unsubscribe", "One-Click")])
    done = paging.Visitor(portal).send("POST", f"/stop/{secret[2]}", body, headers={"Content-Type": kind, "Sec-Fetch-Site": "cross-site"})
    expect(done.path == f"/stop/{secret[2]}" and "no more emails" in done.text, done.text)
    acme.node.start()
    wait_until(acme.node.status, READY_SECONDS, "the node to answer")
    paging.Visitor(portal).post("/stop/" + "X" * 16, 404)


def wrong_person(portal, secret, words):
    stranger = paging.Visitor(portal)
    form = stranger.get(f"/stop/{secret}").follow("wrong person").form("Yes, you have the wrong person")
    form.send(403, {"Origin": "https://elsewhere.example"})
    form.send().has(words)
    form.send().has(words)
    stranger.get(f"/l/{secret}").has("does not work now")


def documents(acme, portal, secret, other):
    for kind in ("contract", "bill_of_sale", "other"):
        (acme.home / f"{kind}-for-staff.pdf").write_text(f"the {kind}")
        acme.tally("vault", "attach", "INV-5", f"{kind}-for-staff.pdf", "--kind", kind)
    debtor = paging.Visitor(portal)
    answer(debtor.get(f"/l/{secret}"))
    page = debtor.get("/documents").has("Contract").lacks("sale", "staff")
    contract, = (link for link in page.links if link.startswith("/debts/"))
    expect(debtor.get(contract).raw == b"the contract", "the contract is not the file")
    for number in "234":
        debtor.get(contract[:-1] + number, 404)
    copy = page.follow("Reminder").has("Zebulon Works 5", "$100.00", "/l/" + "X" * 16).follow("Download a copy")
    expect(b"INV-5" in copy.raw and "attachment" in copy.headers["Content-Disposition"], copy.raw)
    debtor.get(f"/documents/{other}", 404)
    debtor.get(f"/documents/{other}/file", 404)
    debtor.get("/stop").submit("Stop emails").has("no more emails")


def ledger_has_each_once(acme):
    acme.send()
    acme.send()
    for number in (1, 2, 5):
        expect(len(entries(acme, number, "OPT_OUT")) == 1, f"INV-{number} has not one opt-out")
    for number, channel in ((3, "email"), (4, "letter")):
        marks = [(row["body"]["channel"], row["body"]["basis"]) for row in entries(acme, number, "ADDRESS")]
        expect(marks == [(channel, "wrong")] and not entries(acme, number, "CONTACT_INBOUND"), f"INV-{number}: {marks}")
    expect(acme.ask("send", "log", "INV-4")[0]["state"] == "bounced", "the letter does not count as returned")
    expect(not acme.ask("send", "replies") and not acme.ask("report", "violations"), "a reply or a violation")


def staff_see_the_path(acme, portal):
    figures = {"messages": 5, "customers": 5, "signed_in": 1, "agreed": 0, "paid": 0, "disputed": 0, "opted_out": 4}
    expect(acme.ask("send", "funnel") == [{"channel": "email", "step": "reminder"} | figures, {"channel": "all"} | figures],
           acme.tally("send", "funnel"))
    expect(acme.ask("send", "funnel", "--until", "2070-06-01") == [], "the period is not applied")
    with Server(acme.node) as server:
        staff = paging.sign_in(server, "admin", "Pat Lane")
        page = staff.get("/portfolio").has("Signed in1 20.0%", "80.0% opted out")
        expect(page.rows("From message to payment") == [["Reminder by email", *map(str, figures.values())]], page.text)
        expect(b"all,,5,5,1,0,0,0,4" in page.follow("From message to payment").raw, "the CSV file differs")
        case = staff.get("/cases/" + acme.ask("case", "show", "INV-5")["case"]).has("Signed in to the portal", "From the email of Jun 2")
        made = case.follow("Portal code").submit("Make a code", revoke="on")
        code = re.search(r"\w{4}-\w{4}-\w{4}-\w{4}", made.has("ZIP or postal code").text)[0]
        staff.get(case.path).lacks(code)
        answer(paging.Visitor(portal).get("/").submit("Continue", code=code))
        expect(any("code" in str(row) for row in acme.ask("staff", "log")),
               "the log does not show who made the code")


def paused_link_gets_a_new_one(acme, portal, secret, stopped):
    page = paging.Visitor(portal).get(f"/l/{secret}")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda form: form.send(None), [page.form("Continue", fact="99999")] * 5))
    form = page.visitor.get(page.path).form("Send me a new link")
    form.send().has("at most one a day")
    page.visitor.post(f"/l/{stopped}/new")
    email, = acme.send()
    expect(email.recipients == ["ap6@example.com"] and not re.search("INV-|100", re.sub(r"https:\S+", "", text_of(email))), text_of(email))
    form.send()
    expect(not acme.send() and not acme.ask("send", "replies"), "a second link in a day, or a request that waits for a person")
    page.visitor.get(page.path).has("It has expired")
    answer(page.visitor.get(f"/l/{secret_of(email)}"))


def named_as_in_messages(portal, secret):
    portal.stop()
    portal.settings.unlink()
    account = answer(paging.Visitor(portal.start()).get(f"/l/{secret}")).has("balance with Acme Supply")
    expect("(518) 555-0100" in account.root.text and "12 Mill Road" in account.root.text, account.root.text)


def portal_links(build, rng):
    with sender(build) as acme:
        acme.set(*SETTINGS)
        debts = [invoice(n, n, **({"Email": ""} if n == 4 else {})) for n in range(1, 7)]
        acme.load(debts)
        emails = acme.send()
        secret = {int(email.recipients[0][2]): secret_of(email) for email in emails}
        letter, = letters_of(acme)
        with Portal(acme.node) as portal:
            fetched = scanners_change_nothing(acme, portal, emails)
            opt_out(acme, portal, secret)
            wrong_person(portal, secret[3], "no more emails to this address")
            paging.Visitor(portal).get(f"/stop/{letter['link'][-16:]}").has("cannot stop letters")
            wrong_person(portal, letter["link"][-16:], "reached the wrong person")
            documents(acme, portal, secret[5], acme.ask("send", "log", "INV-6")[0]["id"])
            ledger_has_each_once(acme)
            staff_see_the_path(acme, portal)
            named_as_in_messages(portal, secret[6])
            paused_link_gets_a_new_one(acme, portal, secret[6], secret[3])

            acme.morning(7)
            acme.load([*debts, invoice(7, 7, Email="ap1@example.com"), invoice(8, 8, Email="ap3@example.com"), invoice(9, 9)])
            expect(set(recipients(acme.send())) - {"ap6"} == {"ap9"}, "a stopped address got an email about another debt")
        print(f"{fetched} links, each fetched twice with GET and HEAD")
