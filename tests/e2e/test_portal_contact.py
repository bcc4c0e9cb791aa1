"""The sender obeys the hours, channels, language, addresses and pauses that debtors set, whatever later lists say."""
import csv
import io

from consortium import expect
from mailserver import MailServer
from paging import sign_in
from portaling import Portal
from sending import Sender, invoice, recipients, text_of
from serving import Server
from test_portal_rights import entries, same, send

CONTROL, HOURS, DAYS, NO_EMAIL, SPANISH, NEW_EMAIL, MOVED, PAUSED, CEASED, DISPUTED, BACK = range(1, 12)


def letters(acme):
    return {row["name"].split()[-1]: row for path in sorted((acme.dir / "letters").glob("*.csv"))
            for row in csv.DictReader(io.StringIO(path.read_text(encoding="utf-8-sig")))}


def vault(acme, number):
    return {row["name"]: row["value"] for row in acme.ask("vault", "get", number, "--purpose", "test")}


def ask(acme, portal):
    debtor = {n: portal.sign_in(f"INV-{n}") for n in range(CONTROL, BACK + 1)}
    debtor[HOURS].get("/contact/hours").submit("Review", 422, **{"from": "15:00", "to": "10:00"}).has("at least one hour")
    send(debtor[HOURS], "/contact/hours", **{"from": "14:00"}).has("2:00 pm to 9:00 pm")
    debtor[HOURS].get("/contact").has("Only 2:00 pm to 9:00 pm")
    send(debtor[DAYS], "/contact/hours", mon="yes")
    for n in (NO_EMAIL, MOVED, BACK):
        send(debtor[n], "/contact/channels", stop_email="yes")
    acme.tally("send", "opt-out", f"ap{BACK}@example.com")
    send(debtor[BACK], "/contact/channels", allow_email="yes").lacks("could not apply")
    send(debtor[SPANISH], "/contact/language", language="es")
    debtor[NEW_EMAIL].get("/contact/email").submit("Review", 422, email="a@b, c@d", consent="give").has("one email address")
    send(debtor[NEW_EMAIL], "/contact/email", email="new@example.com", consent="give").has("Anyone who can read your email")
    address = {"street": "9 Oak Lane", "city": "Waco", "state": "Texas", "postcode": "76701"}
    debtor[MOVED].get("/contact/address").submit("Review", 422, **address | {"postcode": "767"}).has("ZIP code of 5 digits")
    acme.tally("vault", "put", f"INV-{MOVED}", "--add", "--field", "address2=Apt 4B")
    send(debtor[MOVED], "/contact/address", **address)
    send(debtor[PAUSED], "/pause", length="short")
    send(debtor[CEASED], "/contact/stop", sure="yes")
    send(debtor[DISPUTED], debtor[DISPUTED].debt + "/dispute", reason="not_mine")
    waiting, = acme.ask("send", "replies")
    acme.tally("send", "done", waiting["id"])
    return debtor[CONTROL]


def consents(acme, debtor):
    for path, scope, words in (("/contact/texts", "sms", "replying STOP"), ("/contact/notices", "esign", "get them on paper")):
        send(debtor, path, consent="give").has(words)
        given, = (row for row in entries(acme.node, "INV-1", "CONSENT") if row["body"]["scope"] == scope)
        document = acme.ask("vault", "list", "INV-1")[-1]
        salt = acme.ask("vault", "get", "INV-1", "--document", document["document"], "--purpose", "test", "--out", scope)["salt"]
        acme.tally("receipt", "get", given["leaf"], "--out", f"{scope}.receipt")
        acme.tally("vault", "verify", scope, "--salt", salt, "--receipt", f"{scope}.receipt")
        expect(words in (acme.home / scope).read_text(), f"the wording of {scope} is not kept")
        send(debtor, path, consent="withdraw").lacks(words)
    send(debtor, "/contact/texts", consent="give")
    debtor.get("/contact").has("Texts You have agreed", "Electronic notices You have not agreed")
    send(debtor, "/contact/phone", phone="(512) 555-0188")
    debtor.get("/contact").has("Texts You have not agreed")
    same(vault(acme, "INV-1")["phone"], "+15125550188", "the phone number")


def calls_again(acme, portal):
    """A debtor with two debts allows calls again.  A STOP by text still covers recorded calls."""
    day = acme.ask("case", "history", "INV-20")[-1]["date"]
    for channel in ("sms", "voice", "call"):
        acme.tally("submit", "OPT_OUT", "--set", f"channel={channel}", "--case", "INV-20", "--date", day)
    send(portal.sign_in("INV-20"), "/contact/channels", allow_call="yes").lacks("could not apply")
    for number in ("INV-20", f"INV-{NEW_EMAIL}"):
        last = [row for row in acme.ask("case", "history", number) if row["type"] in ("OPT_OUT", "PROTECTION_ENDED")][-1]
        same((last["type"], last["body"]["channel"]), ("OPT_OUT", "voice"), f"the last word on {number}")


def move_on_page(acme):
    """The hours after a move suit the new address and the new phone number."""
    with Server(acme.node) as server:
        form = sign_in(server, "clerk").get(f"/cases/{acme.ask('case', 'show', 'INV-2')['case']}/address")
        form.submit("Save details", 422, state="Nowhere", moved="true").has("needs a US state")
        form.submit("Save details", state="NY", city="Albany", zip="12207", phone="415-555-0100", moved="true").lacks("under the law of")
    moved, = entries(acme.node, "INV-2", "MOVED")
    same(moved["body"]["zones"], "America/New_York,America/Los_Angeles", "the time zones")


def portal_contact(build, rng):
    with MailServer(None) as server, Sender(build, server, ("--policy", "us-consumer")) as acme:
        acme.morning(0)
        acme.set("reminders: [email, letter]", "letters: {folder: letters, format: csv}")
        debts = [invoice(n, n) for n in range(CONTROL, BACK + 1)]
        acme.load(debts)
        with Portal(acme.node) as portal:
            consents(acme, ask(acme, portal))
        # The list changes each customer's phone, which makes it store the whole address again.
        debts = [row | {"Phone": "512-555-0111"} for row in (*debts, invoice(20, NEW_EMAIL), invoice(21, MOVED))]
        acme.load(debts)
        expect("that the debtor gave on the portal" in acme.said, f"the list's import said: {acme.said}")
        same([vault(acme, f"INV-{n}")["phone"] for n in (CONTROL, HOURS)], ["+15125550188", "512-555-0111"], "phone numbers")
        same([vault(acme, "INV-20")["email"], vault(acme, "INV-21")["street"]], ["new@example.com", "9 Oak Lane"], "new invoices")

        emails = acme.send()
        same(recipients(emails), sorted(["new", *(f"ap{n}" for n in (CONTROL, SPANISH, BACK))]), "emails on Monday morning")
        same(recipients(email for email in emails if "Hola" in text_of(email) or " su " in text_of(email)), [f"ap{SPANISH}"], "Spanish")
        same({int(n): row["street"] + row["street2"] for n, row in letters(acme).items()}.get(MOVED), "9 Oak Lane", "the letter's address")
        same({int(n) for n in letters(acme)}, {DAYS, NO_EMAIL, MOVED}, "letters")
        acme.go(0, 15)
        same(recipients(acme.send()), [f"ap{HOURS}"], "emails on Monday afternoon")
        acme.morning(1)
        same(recipients(acme.send()), [], "emails on Tuesday")
        same(acme.ask("report", "violations"), [], "violations")
        with Portal(acme.node) as portal:
            calls_again(acme, portal)
        move_on_page(acme)
