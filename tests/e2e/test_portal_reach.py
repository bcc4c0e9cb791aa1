"""A link from a message about several debts: a request covers all that the debtor sees, and an erasure all that they wrote."""
import pathlib
import re
import tempfile

from consortium import wait_until
from mailserver import MailServer
from office import ERASABLE
from paging import Visitor
from portaling import ZIP, Portal, answer
from sending import Sender, invoice, text_of
from test_portal_rights import entries, same, send
from test_send_guards import REMINDER

OLDER = {"Due Date": "2070-05-24"}
ONE_PERSON = {key: value for key, value in invoice(1, 1).items() if key in ("Customer", "Email", "Phone", "Street")}


def sent_link(acme):
    email, = acme.send()
    return re.search(r"/l/\w+", text_of(email))[0]


def erase(acme, number):
    acme.tally("pay", number, "100.00")
    acme.tally("erasure", "request", number, "--ground", "not_needed")
    wait_until(lambda: "copies" in acme.tally("erasure", "attest", "--all", "--json", code=None), 30, "the attestation")
    acme.tally("book")  # following the attestation erases the debt once more


def two_customer_numbers(acme, portal):
    acme.load([invoice(1, 1, **OLDER), invoice(2, 2, "22.00", **ONE_PERSON), invoice(3, 1, "33.00", **{"Due Date": "2070-07-20"})])
    for number in ("INV-1", "INV-2", "INV-3"):
        acme.tally("vault", "put", number, "--add", "--field", "birth_date=1985-03-27")
    link = sent_link(acme)
    acme.tally("pay", "INV-1", "100.00")
    debtor = Visitor(portal)
    answer(debtor.get(link)).has("$22.00", "$33.00")
    send(debtor, "/contact/stop", sure="yes")
    same([len(entries(acme.node, number, "CEASE_COMMUNICATION")) for number in ("INV-2", "INV-3")], [1, 1], "the debts that the debtor saw")


def one_erasure_after_another(acme, portal):
    acme.load([invoice(4, 4, **OLDER), invoice(5, 4)])
    acme.morning(1)
    link = sent_link(acme)
    first = acme.ask("send", "log")[0]["number"]
    erase(acme, first)
    debtor = Visitor(portal)
    answer(debtor.get(link))
    debtor.get("/ask").submit("Send", message="My sister Wilma has the papers.")
    reply, = acme.ask("send", "replies")
    erase(acme, "INV-5" if first == "INV-4" else "INV-4")
    acme.tally("send", "show", reply["id"], code=3)
    Visitor(portal).post(link, fact=ZIP).has("no longer show anything")


def portal_reach(build, _):
    with tempfile.TemporaryDirectory() as folder:
        erasable = pathlib.Path(folder, "erasable.yaml")
        erasable.write_text(ERASABLE + REMINDER)
        for story, policy in ((one_erasure_after_another, str(erasable)), (two_customer_numbers, "us-consumer")):
            with MailServer(None) as server, Sender(build, server, ("--policy", policy)) as acme:
                acme.morning(0)
                acme.set("portal: https://pay.example.com")
                with Portal(acme.node) as portal:
                    story(acme, portal)
