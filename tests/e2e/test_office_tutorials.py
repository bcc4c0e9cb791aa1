"""The tutorials of a business, an agency and its client work as written, with their sample files, and give the figures that they show.

With TALLY_BLESS=1, Chromium also takes the pictures of docs/start/creditor.md.
"""
import datetime
import os
import pathlib
import re
import shlex
import urllib.parse

import serving
from browsing import WIDE, Chromium
from consortium import COMMAND_SECONDS, expect, wait_until
from guesting import Guest, secret_on
from mailserver import MailServer
from paging import sign_in
from receivables import same
from routine import START
from test_pages_money import ended
from test_pages_setup import NewCreditor, first_sign_in, until

DOCS = pathlib.Path(__file__).parents[2] / "docs"
MONDAY = (datetime.date(2026, 3, 2) - START).days  # the day for which the sample files are written


class Tutorial:
    def __init__(self, name):
        self.name, self.text = name, (DOCS / "start" / name).read_text(encoding="utf-8")

    def block(self, language):
        return re.search(rf"^```{language}\n(.*?)^```$", self.text, re.MULTILINE | re.DOTALL)[1]

    def says(self, phrase):
        """Gives the phrase back, so that a step uses only a name or figure that the page has."""
        expect(phrase in " ".join(self.text.split()), f"docs/start/{self.name} does not say {phrase!r}")
        return phrase

    def rows(self):
        return [line.strip("| ").split(" | ") for line in self.text.splitlines() if line.startswith("| ")][1:]


class NewOffice(NewCreditor):
    """`options` are the arguments of `tally init`."""

    def create(self):
        self.go(MONDAY, 12)
        said = self.tool("init", *self.options, "--dir", self.node.dir, "--address", f"127.0.0.1:{self.node.port}")
        self.link = urllib.parse.urlsplit(next(word for word in said.stdout.split() if "/welcome/" in word)).path
        self.start()


def take_picture(server, visitor, path, name, height):
    if os.environ.get("TALLY_BLESS"):
        with Chromium() as chromium:
            tab = chromium.tab(server.url, visitor=visitor)
            tab.set_viewport_size({"width": WIDE, "height": height})
            tab.goto(path)
            tab.screenshot(path=DOCS / "pictures" / name)


def say_who_you_are(owner, name):
    steps = until(owner, "/setup", "Messages go out Monday to Friday, from 9:00 am to 7:00 pm")
    return steps.follow("Enter your details").submit("Save details", name=name, address="12 Mill Road, Albany, NY 12207",
                                                     phone="(518) 555-0100")


def first_batch(owner):
    def batches():
        return [link.removesuffix("/pdf") for link in owner.get("/").links if "/letters/" in link]

    wait_until(batches, COMMAND_SECONDS, "a batch of letters on Today")
    return owner.get(batches()[0])


def business(build):
    page = Tutorial("creditor.md")
    with MailServer(None) as post, NewOffice(build, post, ("acme", "--policy", "us-commercial")) as acme, \
            serving.Server(acme.node) as server, acme.routine():
        owner = first_sign_in(acme, server)
        owner.get("/").follow(page.says("Get started"))
        until(owner, "/setup", "Messages go out")
        take_picture(server, owner, "/setup", "first-steps.png", 520)
        say_who_you_are(owner, "Acme Supply").submit("Save mail server", **{"from": "billing@example.com", "smtp": post.url})
        upload = until(owner, "/setup", "by email from").follow(page.says("Upload invoices"))
        question = ended(upload.submit(page.says("Check the list"), list=("invoices.csv", page.block("csv").encode())))
        preview = ended(question.submit(page.says("Continue"), answer="2026-03-02")).has(page.says("1,660.00"))
        ended(preview.submit(page.says("Record this list"))).follow(page.says("See what would go out"))
        messages = until(owner, "/setup/messages", "Does this look right")
        same(sorted([row[0].split(" Invoice")[0], *row[1:4]] for row in messages.rows("Messages")), page.rows(), "the messages")
        take_picture(server, owner, "/setup/messages", "first-messages.png", 910)
        messages.submit(page.says("Go live"))
        first_batch(owner).has("1 letter")
        same([message.recipients for message in post.messages], [["birch@example.com"]], "the emails")


def first_placement(north, server, page, clients_page):
    """Gives the client's browser."""
    owner = first_sign_in(north, server)
    say_who_you_are(owner, "North Recovery")
    owner.get("/settings").follow("States").follow(page.says("Where you may collect")).submit("Adopt all", accept="yes")
    states = until(owner, "/settings/state-rules", "license for Texas")
    states.follow("enter your license for Texas").submit("Save license", number="TX-77", until="2028-12-31")
    wait_until(lambda: "license for Texas" not in owner.get(states.path).text, COMMAND_SECONDS, "the license")

    invitation = owner.get("/setup").follow(page.says("Invite a client"))
    link = secret_on(invitation.submit("Invite and show the link", name=page.says("Lakeside Dental"), commission="25"))
    client = Guest(server, link).accept()
    client.get("/guest/upload").submit(clients_page.says("Place the accounts"), file=("accounts.csv", clients_page.block("csv").encode()),
                                       debts="consumer", kind="medical", due_is_first="yes", balance_date="service")
    client.get("/guest/").has(clients_page.says("$1,300"))
    until(owner, "/customers", "Omar Reyes").has("Nora Vellan", page.says("$400"), page.says("$900"))
    until(owner, "/setup/messages", "Does this look right").submit("Go live")
    until(owner, "/setup", "Sending is on")
    return client


def later(north, server, *days):
    """Runs the routine on these days after the placement, and signs in.  A node distrusts a clock that jumps over 14 days."""
    for day in days:
        north.go(MONDAY + day, 12)
        north.round()
    return sign_in(server)


def agency(build):
    page, clients_page = Tutorial("agency.md"), Tutorial("guest.md")
    options = shlex.split(page.block("sh").removeprefix("sudo tally init "))
    with NewOffice(build, None, options) as north, serving.Server(north.node) as server:
        with north.routine():
            client = first_placement(north, server, page, clients_page)
        owner = later(north, server, 2)
        first_batch(owner).has("2 letters").submit(page.says("Mark as mailed"))
        payment = owner.get("/cases").follow("Nora Vellan").follow(page.says("Record a payment"))
        payment.submit("Save payment", amount_minor="400").has("The payment is recorded")
        owner = later(north, server, 11, 21, 31)
        owner.get("/money/remittances").has("Lakeside Dental", page.says("$400"), page.says("$100"), page.says("$300"))
        client.sign_in()
        statement = client.get("/guest/").follow("Check the statement").has(clients_page.says("$300"))
        statement.follow(clients_page.says("We have received")).submit("We have received").has("month is settled")


def office_tutorials(build, _):
    business(build)
    agency(build)
