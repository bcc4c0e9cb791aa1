"""In Chromium at 320 pixels, by keyboard and without scripts, a debtor goes from an email to a payment, a plan, a dispute and an
opt-out, in English and in Spanish.  axe finds nothing, and the ledger has each once, although every last button is pressed twice."""
import collections
import contextlib
import datetime
import re

from agencies import after, same
from browsing import SMALLEST, Chromium
from consortium import expect
from consumers import CREDITOR, START
from self_service import NAMES, members

TABS_MAX = 60
DEBT = {"surname": "Able", "street": "1 Elm Street", "city": "Austin", "state": "TX", "zip": "78701", "place": "US-TX", "born": "1985-03-27",
        "creditor_name": NAMES[CREDITOR], "due": after(str(START), -1), "stage": "overdue", "amount": "1248.00"}
DEBTS = {"en": DEBT | {"number": "E-1", "customer_number": "C1", "first_name": "Maya", "email": "maya@example.com", "ssn": "666-22-1001"},
         "es": DEBT | {"number": "S-1", "customer_number": "C2", "first_name": "Luis", "email": "luis@example.com", "ssn": "666-22-1002",
                       "street": "2 Oak Street", "language": "Spanish"}}


class Keyboard:
    """Reaches everything with the Tab key.  Words are given as "English|Spanish"."""

    def __init__(self, chromium, url, language):
        self.chromium, self.url, self.language, self.views = chromium, url, language, 0
        self.tab = chromium.tab(url, SMALLEST, dark=language == "es")
        self.keys = self.tab.keyboard

    def say(self, words):
        return words.split("|")[-1 if self.language == "es" else 0]

    def reach(self, target):
        focused = target.and_(self.tab.locator(":focus"))
        for _ in range(TABS_MAX):
            if focused.count():
                return
            self.keys.press("Tab")
        expect(False, f"the Tab key does not reach {target} on {self.tab.url}: {self.tab.inner_text('body')}")

    def arrived(self):
        self.tab.wait_for_load_state()
        if self.tab.url.startswith(self.url):
            same(self.tab.locator("html").get_attribute("lang"), self.language, f"the language of {self.tab.url}")
            self.views += 1
            self.chromium.check(self.tab, f"portal-{self.language}-{self.views:02}")
        return self

    def enter(self, target):
        self.reach(target)
        with self.tab.expect_navigation():
            self.keys.press("Enter")
        return self.arrived()

    def open(self, words):
        return self.enter(self.tab.get_by_role("link", name=self.say(words)).first)

    def press(self, words):
        return self.enter(self.tab.get_by_role("button", name=self.say(words)).first)

    def press_twice(self, words):
        """The first answer is held back until the second press has left, as on a slow line."""
        button = self.tab.get_by_role("button", name=self.say(words)).first
        action, posts = self.url + (button.locator("xpath=ancestor::form").get_attribute("action") or self.tab.url.removeprefix(self.url)), []

        def swallow_first(route):
            posts.append(route.fetch(max_redirects=0).status if not posts else None)
            route.fulfill(status=204) if len(posts) == 1 else route.continue_()

        self.reach(button)
        self.tab.route(lambda url: url == action, swallow_first)
        with self.tab.expect_response(action):
            self.keys.press("Enter")
        self.enter(button)
        self.tab.unroute_all()
        expect(posts in ([303, None], [200, None]), f"the two requests to {action}: {posts}")
        return self

    def type(self, words, text):
        self.reach(self.tab.get_by_label(self.say(words)).first)
        self.keys.type(text)
        return self

    def choose(self, words):
        """Tab stops at the first button of a group, and the arrow keys go on from there."""
        wanted = self.tab.get_by_role("radio", name=self.say(words)).first
        self.reach(self.tab.locator(f"input[name={wanted.get_attribute('name')}]").first)
        self.keys.press("Space")
        for _ in range(TABS_MAX):
            if wanted.is_checked():
                return self
            self.keys.press("ArrowDown")
        expect(False, f"the arrow keys do not reach {words}")
        return self

    def has(self, *texts):
        shown = " ".join(self.tab.inner_text("main").split())
        expect(all(self.say(text) in shown for text in texts), f"{self.tab.url} lacks one of {texts}: {shown}")
        return self

    def read(self, email, path):
        """Opens the email as a mail program would, and follows its link."""
        self.tab.goto("about:blank")
        self.tab.set_content(email.raw.parsed.get_body(("html",)).get_content())
        return self.enter(self.tab.locator(f"a[href*='{path}']").first)


def journey(k, email, first_on):
    k.read(email, "/l/").type("Month|Mes", "3").type("Day|Día", "27").type("Year|Año", "1985").press("Continue|Continuar").has("$1,248.00")

    k.open("Make a payment|Hacer un pago").choose("Another amount|Otro monto")
    k.reach(k.tab.locator("input[name=amount]"))
    k.keys.type("48")
    k.press("Review payment|Revisar el pago").press_twice("Continue to pay|Continuar y pagar").press("Pay|Pagar").has("$48.00", "$1,200.00")
    with k.tab.expect_download() as proof:
        k.reach(k.tab.get_by_role("link", name=k.say("Save receipt|Guardar comprobante")).first)
        k.keys.press("Enter")
    expect(re.fullmatch(r"record-\d+\.receipt", proof.value.suggested_filename), f"the proof is named {proof.value.suggested_filename}")

    k.open("Your account|Su cuenta").open("Choose a plan|Elegir un plan").choose("$100.00")
    k.reach(k.tab.locator("input[type=date]"))
    k.keys.type(f"{first_on:%m%d%Y}")
    k.press("Review this plan|Revisar este plan").press_twice("Agree to this plan|Aceptar este plan").has("$100.00")

    k.open("Your account|Su cuenta").open("Dispute this debt|Disputar esta deuda").choose("The amount is wrong|La cantidad es incorrecta")
    k.press("Review|Revisar").press_twice("Send|Enviar").has("Your receipt|Su comprobante")
    k.open("Your account|Su cuenta").has("We are looking into your dispute|Estamos revisando su disputa")
    k.open("Your receipts|Sus comprobantes").press("Sign out|Salir")

    k.read(email, "/stop/").press_twice("Stop emails|No recibir correos")


def portal_browser(build, rng):
    with members(build, ["US-TX"], 2) as ledger, Chromium() as chromium, contextlib.ExitStack() as stack:
        office = ledger.offices[CREDITOR]
        ledger.load(DEBTS.values())
        for day in (7, 14):  # a debt that was taken over rests at first
            ledger.go(day, 12)
            same(ledger.round(CREDITOR), [], "the routine's problems")
        emails = {email.to: email for email in office.emails()}
        same(len(emails), len(DEBTS), "the emails")
        for language, debt in DEBTS.items():
            keyboard = Keyboard(chromium, office.portal.url, language)
            stack.callback(keyboard.tab.close)
            journey(keyboard, emails[debt["email"]], START + datetime.timedelta(20))
        ledger.round(CREDITOR)
        kinds = ("PAYMENT", "PLAN_CHOSEN", "DISPUTE_OPENED", "OPT_OUT")
        same(collections.Counter((number, kind) for number, _, _, kind, _ in ledger.entries(*kinds)),
             {(debt["number"], kind): 1 for debt in DEBTS.values() for kind in kinds}, "the entries")
        same((office.processor.held(), ledger.violations()), (2 * 4800, []), "the processor's money, and violations")
        print(f"axe checked {chromium.checked} views")
