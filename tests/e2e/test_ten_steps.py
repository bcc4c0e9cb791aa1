"""A consumer's debt and a business's go from the first reminder to a campaign, by the shipped policies, the routine and the pages."""
import contextlib
import pathlib
import re
import sys
import tempfile
import types
import urllib.parse

import paging
from consortium import expect
from guesting import Guest, secret_on
from receivables import same
from test_pages_every_setting import save
from test_pages_settings import settled

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "cli/demo"))
import old_debt
from member import stop
from old_debt import BUSINESS, CONSUMER, EVENTS

FIELDS = {"amount": "amount_minor", "costs": "costs_minor"}
FORMS = {"military": "Check military status", "residence": "Confirm the residence", "filed": "Suit filed", "served": "Suit served",
         "judgment": "Judgment", "garnishment": "Garnished money"}


class Office:
    """A member's pages, and its admin."""

    def __init__(self, member):
        self.member, self.url = member, member.serve(0)
        self.port = urllib.parse.urlsplit(self.url).port
        self.node = types.SimpleNamespace(ask=lambda *words, **more: member.ask(*words, *(f"--{k}={v}" for k, v in more.items())))
        paging.sign_in(self, name="Pat")

    def admin(self):
        """A session does not last for weeks."""
        visitor = paging.Visitor(self)
        visitor.get("/sign-in").submit("Sign in", login="pat", password=paging.PASSWORD)
        return visitor

    @contextlib.contextmanager
    def settings(self):
        """The routine carries them out."""
        self.member.start("routine", "has started", "cli/tally", "run")
        routine, admin = self.member.processes[-1], self.admin()
        settled(admin, "/settings")
        yield admin
        routine.terminate()
        routine.wait()


class OnPages(old_debt.Story):
    def pay_offer(self, number):
        self.offers[number] = self.last_letter(number)
        super().pay_offer(number)

    def choose_settings(self):
        self.offers = {}
        self.ours, theirs = Office(self.creditor), Office(self.agency)
        for office, button in ((self.ours, "Adopt all"), (theirs, "Approve")):
            self.level()
            with office.settings() as admin:
                save(admin, "/settings/channels", "Save letter", letters="true", mailed="at-once")
                save(admin, "/settings/limits", "Save days", list="0", bank="0")
                save(admin, "/settings/state-rules", button, accept="yes")
        theirs.admin().get("/approvals").follow("Accept future placements").submit("Save")
        with self.ours.settings() as admin:
            save(admin, "/settings/bureaus", "Save credit", metro2="true", kind="open", identification="ACME1", name="Acme Supply",
                 address="12 Mill Road Albany NY 12207", experian="EXP01")
        form = self.ours.admin().get("/settings/guests").follow("Invite a collector")
        self.attorney = Guest(self.ours, secret_on(form.submit("Invite and show the link", kind="law_firm", name="Lane Law", commission="30"))).accept()

    def page_of(self, number):
        return self.ours.admin().get(f"/cases/{self.creditor.ask('case', 'show', number)['case']}")

    def approve_suit(self, number):
        if number == CONSUMER:
            self.record(number, "military", result="not_on_duty")
            self.record(number, "residence", state="OH")
        proposal = self.ours.admin().get("/approvals").follow("Review").has(number, "Balance", "Last day to sue", "US-OH")
        proposal.submit("Approve")

    def record(self, number, step, amount="", **more):
        if step == "filed":
            self.read_packet(number)
        values = {FIELDS.get(key, key): value for key, value in {"amount": amount, **more}.items() if value}
        self.page_of(number).follow(FORMS[step]).submit("Save", **values).has("It is recorded")

    def read_packet(self, number):
        self.attorney.sign_in(code=self.attorney.code)
        packet = self.attorney.account(number).follow("referral-packet").raw
        expect(packet.startswith(b"%PDF"), "the attorney has no packet")


def check_debt(story, number, missing):
    told = " ".join(sentence for _, sentence in story.events(number))
    same([kind for kind, *_, sentence in EVENTS if sentence.split("{")[0][:20] not in told], missing, f"what {number} lacks")
    case = story.creditor.ask("case", "show", number)
    same((case["stage"], case["violations"]), ("settled", 0), f"the end of {number}")
    offer = story.offers[number]
    expect("A court entered a judgment" in offer and story.portal.removeprefix("http://") in offer, offer)


def check_results(story):
    reports = "".join(path.read_text() for path in story.creditor.dir.glob("out/metro2/*.txt"))
    expect("VELLAN" in reports and "ALDER" not in reports, "the files for the bureau")
    # Each owes its balance and $185 of costs, less $300 that was garnished.  The policies offer 75% and 90%.
    recovered = 228500 * 75 // 100 + 508500 * 90 // 100
    same(sum(row["recovered_minor"] for row in story.creditor.ask("campaign", "list")), recovered, "what the offers brought")
    shown = [row[-1] for row in story.ours.admin().get("/portfolio").rows("Reactivation")]
    same(sum(int(re.sub(r"\D", "", amount)) for amount in shown), recovered, "the Portfolio's recoveries")


def ten_steps(build, _rng):
    with tempfile.TemporaryDirectory(prefix="tally-") as where:
        story = OnPages(pathlib.Path(build).resolve(), pathlib.Path(where).resolve() / "story")
        try:
            story.play()
            check_debt(story, CONSUMER, [])
            check_debt(story, BUSINESS, ["FURNISHED", "VALIDATION_NOTICE"])  # both are only for consumers
            check_results(story)
            dossier = story.write_dossier(CONSUMER)
        finally:
            stop(story.home)
        story.verify(dossier)
