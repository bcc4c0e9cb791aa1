"""The portal offers a consumer and a business only what works, in their own words (walking.py)."""
import datetime

import carding
import paging
import portaling
from serving import Creditor, today
from walking import Walk, buttons, created, kind_of

TYPED = {"words": "Please look into this.", "message": "What do I owe?", "email": "new@example.com", "phone": "512-555-0177", "street": "9 Oak Street",
         "city": "Austin", "state": "TX", "postcode": "78701", "amount": "50.00", "lawyer": "Lee Law", "reach": "lee@example.com"}
TYPED_FOR = {"/contact/channels": {"stop_call": "yes"}, "/budget": {"income": "3000", "home": "1200", "food": "500"}, "/promise": {"date": today(7)},
             "/plan/": {"date": today(8), "first": today(8)}, "/evidence": {"words": "Here is more."}}
STATES = {"open": (), "on a plan": ("plan", "{}", "--installments", "3", "--first", today(5)), "disputed": ("dispute", "{}", "--reason", "amount"),
          "paid": ("pay", "{}", "900.00")}
PEOPLE = 24  # of each kind, because many forms change what a debtor is offered


def survey(walk, visitor, who):
    """Reads all pages.  Gives each form with the kinds of links that lead to it."""
    ways, found = {"/account": []}, {}
    for page in paging.crawl(visitor, first="/account", each=1, without=r".*lang=", kind=kind_of):
        way = ways.get(page.path, [])
        walk.opened(page, who)
        ways |= {link: [*way, kind_of(link)] for link in page.links if link not in ways}
        found |= {name: way for name in buttons(page) if name not in found}
    return found


def reach(visitor, way):
    page = visitor.get("/account", None)
    for kind in way:
        link = next((link for link in page.links if kind_of(link) == kind), None)
        page = visitor.get(link, None) if link else page
    return page


def walk_as(walk, who, people, sent):
    """Sends each form that is not in `sent` yet.  The next person takes over when the last one is no longer offered it."""
    visitor = next(people)
    for name, way in survey(walk, visitor, who).items():
        if name in sent and "/debts/" not in name:
            continue
        sent.add(name)
        page = reach(visitor, way)
        if name not in buttons(page):
            visitor = next(people)
            page = reach(visitor, way)
        walk.send(page, name, who)
    survey(walk, visitor, f"{who}, afterward")


def walk_all(walk, portal, who):
    numbers, sent = iter(range(PEOPLE)), set()

    def people(words):
        for n in numbers:
            if words:
                portal.node.run(*(word.format(f"A-{n}") for word in words))
            yield portal.sign_in(f"A-{n}")

    for state, words in STATES.items():
        walk_as(walk, f"{who} whose debt is {state}", people(words), sent)


def walk_portal(build, _rng):
    walk = Walk(datetime.date.fromisoformat(today()), TYPED, TYPED_FOR)
    debts = [(f"{kind}-{n}", f"C{n}", f"Maya Able{chr(97 + n % 26)}{chr(97 + n // 26)}", late, amount)
             for n in range(PEOPLE) for kind, late, amount in (("A", 70, "900.00"), ("B", 40, "300.10"))]
    with carding.shop(build, debts, created) as shop:
        walk_all(walk, shop.portal, "a consumer")
    business = Creditor(build)
    carding.Shop(business)  # for its clock
    with created(business):
        business.load([(f"{kind}-{n}", f"K{n}", late, amount) for n in range(PEOPLE) for kind, late, amount in (("A", 40, "900.00"), ("B", -10, "300.10"))])
        with portaling.Portal(business.node) as portal:
            walk_all(walk, portal, "a business")
    walk.end(100, 25)
