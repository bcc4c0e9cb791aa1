"""In Chromium without scripts, four people work a day on the demo's pages, at 360 and 1,280 pixels; axe finds nothing."""
import contextlib
import datetime
import pathlib
import re
import subprocess
import sys
import tempfile
import types
import urllib.parse

import paging
import quickbooks
from browsing import NARROW, SMALLEST, WIDE, Chromium
from consortium import COMMAND_SECONDS, expect, wait_until
from test_demo_loop import SCRIPT

TODAY = datetime.date(2026, 4, 20)  # after seven weeks of the demo


@contextlib.contextmanager
def demo(build):
    """Gives the creditor's first sign-in link, and the agency's."""
    with tempfile.TemporaryDirectory(prefix="tally-") as home:
        command = [sys.executable, "-B", SCRIPT, "--build", build, "--dir", home]
        try:
            done = subprocess.run([*command, "--serve", "--customers", "9", "--weeks", "7"], stdin=subprocess.DEVNULL,
                                  capture_output=True, text=True, timeout=3 * COMMAND_SECONDS, check=False)
            expect(done.returncode == 0, f"the demo failed: {done.stderr}")
            yield re.findall(r"http://[^/\s]+/welcome/\w+", done.stdout)
        finally:
            subprocess.run([*command, "--stop"], check=True)


class Person:
    """Acts by what is written on the page.  axe checks each kind of page once for each width."""

    def __init__(self, chromium, seen, link, width, name):
        self.chromium, self.seen, self.width = chromium, seen, width
        self.tab = chromium.tab(link.split("/welcome/")[0], width, dark=width != WIDE)
        self.go(link)
        for label, text in (("Your name", name), ("Email or login", "owner")):
            if self.tab.get_by_label(label).count() and self.tab.get_by_label(label).is_editable():
                self.type(label, text)
        self.type("Password", paging.PASSWORD).type("Password again", paging.PASSWORD).press("Save and sign in")

    @property
    def text(self):
        return " ".join(self.tab.locator("main").inner_text().split())

    def looked(self):
        self.tab.wait_for_load_state()
        kind = (self.width, paging.kind_of(self.tab.url.split("/", 3)[3]), self.tab.title())
        if kind not in self.seen:
            self.seen.add(kind)
            self.chromium.check(self.tab, re.sub(r"\W+", "-", f"{len(self.seen):03} {kind[1]}").rstrip("-"))
        return self

    def go(self, path):
        self.tab.goto(path)
        return self.looked()

    def unfold(self, target, within="main"):
        """Opens More, or a phone's filters, if the target does not show."""
        opener = self.tab.locator(within).locator(".unfold:visible, details.menu:not([open]) > summary")
        if not target.first.is_visible() and opener.count():
            opener.first.click()
        return target

    def use(self, role, name, place=0, within="main"):
        target = self.unfold(self.tab.locator(within).get_by_role(role, name=name).nth(place), within)
        with self.tab.expect_navigation():
            target.click()
        return self.looked()

    def menu(self, name):
        return self.use("link", name, within="nav[aria-label=Main]")

    def open(self, name, place=0):
        return self.use("link", name, place)

    def press(self, name):
        return self.use("button", re.compile("^Filter$") if name == "Filter" else name)

    def type(self, label, text):
        self.unfold(self.tab.get_by_label(label, exact=True)).fill(text)
        return self

    def choose(self, label):
        self.tab.get_by_label(label).first.check()
        return self

    def attach(self, label, file):
        self.tab.get_by_label(label).set_input_files({"name": file[0], "mimeType": "text/csv", "buffer": file[1]})
        return self

    def search(self, text):
        """By keyboard alone: the first stop skips the menu, and the second is the search."""
        self.go("/")
        self.tab.keyboard.press("Tab")
        expect(self.tab.locator(":focus").inner_text() == "Skip to content", "the first stop of the keyboard")
        self.tab.keyboard.press("Tab")
        self.tab.keyboard.type(text)
        with self.tab.expect_navigation():
            self.tab.keyboard.press("Enter")
        return self.looked()

    def download(self, name):
        with self.tab.expect_download() as file:
            self.unfold(self.tab.locator("main").get_by_role("link", name=name).first).click()
        return pathlib.Path(file.value.path()).read_bytes()

    def patiently(self):
        while "Check again" in self.text:
            self.open("Check again")
        return self

    def sees(self, *texts):
        for text in texts:
            expect(text in self.text, f"{self.tab.url} at {self.width} pixels lacks {text!r}: {self.text[:2500]}")
        return self


def invite(owner, role, name):
    owner.menu("Settings").open("Staff").type("Name", name).type("Email or login", name.replace(" ", ".").lower())
    return re.search(r"http://[^/\s]+/welcome/\w+", owner.choose(role).press("Add and show the link").tab.content())[0]


def clerk(person, n):
    """Loads a list and a bank file, places a stray receipt, records a check, and deals with a reply."""
    number, customer = f"70{n}1", f"Zinnia Works {'AB'[n]}"
    person.menu("Money").attach("List of open invoices", quickbooks.open_invoices(TODAY, {customer: [(number, 8, 125000)]}))
    person.tab.get_by_text("I have several accounting systems").click()
    person.type("Name of this one", f"shop{n}").press("Check the list").patiently().sees("$1,250.00")
    person.press("Record this list").patiently().sees("is recorded")
    person.menu("Money").attach("Bank file", ("bank.csv", f"Date,Description,Amount\n{TODAY},DEPOSIT {n},20{n}.07\n".encode()))
    person.press("Check the bank file").patiently().sees(f"$20{n}.07").press("Record this file").patiently()
    person.menu("Money").open("Inbox").sees(f"$20{n}.07").open("Assign by hand")
    person.type("Invoice or customer 1", number).press("Post the receipt").search(number).sees(customer, f"$1,0{49 - n}.93")
    person.open("Record a payment").type("Amount", "lots").press("Save payment").sees("lots")
    person.type("Amount", f"{49 - n}.93").press("Save payment").sees("is already recorded")
    person.choose("I have checked it").press("Save payment").sees("The payment is recorded", "$1,000.00", f"By Clerk {n}")
    statement = person.tab.request.get(person.tab.get_by_role("link", name="Statement").first.get_attribute("href")).text()
    expect("Acme Supply" in statement and "1,000.00" in statement, f"the statement: {statement[-1500:]}")
    person.menu("Messages").open(("We dispute this invoice", "send us your W-9")[n]).press("Mark as done")


def collector(person, n):
    """At an agency: takes the next account, and gets a promise."""
    person.menu("Today").press("Next account").sees("May I contact them now?")
    person.type("Add a note", "Ask for the owner after noon.").press("Save note").sees("Ask for the owner after noon.")
    person.open("Record a call").choose("Spoke: promised to pay").type("Amount promised", "100")
    person.type("Promised by", str(TODAY + datetime.timedelta(7))).press("Save call").sees("The call is recorded", "$100.00", f"By Collector {n}")
    expect("Money" not in person.tab.locator("nav[aria-label=Main]").inner_text(), "a collector's menu has Money")


def manager(person, _):
    """Compares the agencies, finds why one has a case, tries another schedule, and pauses sending."""
    person.menu("Reports").sees("Which agency recovers more", "North Recovery", "River Collections")
    expect(b"Currency" in person.download("CSV"), "the figures as CSV")
    # Which debts are paid by now depends on the agency that their random ids gave them.
    placed = re.search(r"OLD-\d+", person.go("/cases?stage=placed").text)[0]
    person.search(placed).sees("Why is this account with ", "60 days", "Nobody picked the agency")
    person.menu("Settings").open("Schedule").type("Reminders", "3, 10").press("Preview the effect").sees("Save this schedule")
    person.menu("Settings").open("Templates").open("First reminder in English").press("Preview")
    person.menu("Today").press("Pause sending").sees("paused").press("Resume sending").sees("Pause sending")


def compliance(person, n):
    """Records a complaint and a hold, answers the complaint, takes the dossier, and sees who read the case."""
    person.search("INV-1001").open("Record a complaint").press("Save complaint")
    if n > 0:  # the first person recorded the same today
        person.sees("is already recorded").choose("I have checked it").press("Save complaint")
    person.sees("The complaint is recorded")
    person.open("Set a hold").press("Set hold").open("Release a hold")
    person.tab.locator("main input[type=radio]").first.check()
    person.press("Release hold")
    expect(b"<html" in person.download("Evidence file"), "the dossier")
    person.menu("Compliance").sees("INV-1001").open("All open complaints").press("Mark as answered")
    person.menu("Compliance").open("Who read whose data").sees(f"Clerk {n}", f"Manager {n}").go("/node").sees("3 of 3")
    person.use("button", "Sign out", within="header").sees("Sign in")
    person.type("Email or login", f"compliance.{n}").type("Password", "wrong").press("Sign in")
    person.type("Password", paging.PASSWORD).press("Sign in").sees("Today")


def manual(person):
    """Asks for help on a page, searches, and reads the pages that have pictures, wide tables and long commands."""
    person.go("/node").menu("Help")
    expect(person.tab.locator(":target").inner_text() == "Check the node", f"Help leads to {person.tab.url}")
    person.type("Search the manual", "zzyzx").press("Search").sees("No section has")
    person.type("Search the manual", "bounced check").press("Search")
    person.chromium.check(person.tab, "help-results")
    person.open("Record a bounced check").sees("It bounced").open("Glossary")
    for path in ("", "/guides", "/guides/printing", "/guides/bank-files", "/staff/replies", "/start/tour"):
        person.go("/help" + path)


def other_pages(person):
    """Whatever links lead to that nobody's day has shown."""
    address = urllib.parse.urlsplit(person.tab.url)
    visitor = paging.Visitor(types.SimpleNamespace(port=address.port))
    visitor.cookie = "; ".join(f"{cookie['name']}={cookie['value']}" for cookie in person.tab.context.cookies())
    shown = {"/" + kind.split("?")[0] for width, kind, _ in person.seen if width == person.width}
    for page in paging.crawl(visitor, each=1):
        kind = re.sub(r"(/templates)/.*", r"\1", paging.kind_of(page.path).split("?")[0])
        expect(page.status < 500, f"{page.path} gets {page.status}: {page.text}")
        if page.main.tag == "main" and kind not in shown:
            shown.add(kind)
            person.go(page.path)


def browser(build, _):
    with Chromium() as chromium, demo(build) as (first_link, agency_link):
        seen = set()
        owner = Person(chromium, seen, first_link, WIDE, "Dana Owner")
        agent = Person(chromium, seen, agency_link, WIDE, "Ash Agent")
        wait_until(lambda: "incomplete" not in owner.search("bakery").text, COMMAND_SECONDS, "the search index")
        for n, width in enumerate((WIDE, NARROW)):
            for day in (clerk, collector, manager, compliance):
                role = day.__name__.title()
                day(Person(chromium, seen, invite(agent if day is collector else owner, role, f"{role} {n}"), width, None), n)
        other_pages(owner)
        other_pages(Person(chromium, seen, invite(owner, "Admin", "Second Admin"), NARROW, None))
        manual(owner)
        manual(Person(chromium, seen, invite(owner, "Viewer", "Phone Reader"), SMALLEST, None))
        agent.menu("Accounts").sees("OLD-").menu("Reports").sees("By creditor")
        print(f"axe checked {chromium.checked} pages")
