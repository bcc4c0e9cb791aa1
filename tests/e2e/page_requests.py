"""Finds a request for every page and form of the three sites: it follows each link, and fills in each form."""
import collections
import contextlib
import dataclasses
import http.client
import re
import secrets
import time
import urllib.parse

import paging
from consortium import expect, wait_until
from page_ledger import name_of
from page_routes import route_of, routes
from portaling import Portal
from serving import Server, today

WAIT_S = 7200
VISIT_EVERY_S = 60
# Routes that no request takes, with the reason.  Every other one must be reached.
LEFT_OUT = {
    r"POST /settings/(connections|test|sending/(mail|login|sign-in|test))|POST /(pay/confirm|events/stripe|debts/.*/autopay$)":
        "it waits for another system",
    r"POST /settings/(save|sending/mode|backups|members|joining|rules|state|templates|brand|days-off)"
    r"|POST /(setup/live|outbox/(approval|thanks)|money/debit-files/sent)":
        "it stores a setting, and waits for the routine to take it",
    r"POST /settings/experiments/(stop|adopt)|GET /settings/experiments/arms": "it needs an experiment, which would change the other pages",
    r"POST /money/advice/remove": "it needs advice without a receipt, which would change the inbox",
    r"POST (/guest)?/(sign-|account/|welcome/|settings/staff/)|POST /settings/guests/.*/end|POST /l/": "it changes one account or its session",
}
# Downloads that have a row for each debt, payment or read, and the frame that draws a planned message once more.
WHOLE = r"GET .*(\.csv|/remittances\.pdf|/guest/export|/guest/settings/file|\{guest\}/file|\{month\}/(payments|evidence)|/look)$"
STARTS = {
    "staff": ["/", "/help/guides", "/help/staff/today", "/help/search?words=bounced+check", "/settings/states/US-CA",
              *(f"/search?q={text}" for text in ("INV-301", name_of(100).split()[0], "bakery", "200-555-0100", "ap100@example.com"))],
    "guest": ["/guest/", "/guest/accounts/A-7", "/guest/accounts?search=A-17", f"/guest/statements/{today()[:7]}"],
    "portal": ["/account"]}
TYPED = ((r"amount|^fee$", "1.00"), (r"^(to1|case|number)$", "INV-7"), (r"^customer$", "C2"), (r"^(q|find|search)$", "bakery"),
         (r"^as$", "other"), (r"email", "new@example.com"), (r"phone", "512-555-0142"), (r"commission|percent|count|days|parts", "3"))
FILES = {"statement": "Date,Description,Amount\n{day},DEPOSIT {mark},1.23\n",
         "list": "Invoice,Customer No,Customer,Invoice Date,Due Date,Balance\nN-{mark},C1,Kerbabababa Dental,{day},{day},1.00\n"}
# `seconds` is until the first answer, and `done` until the last, if that was a progress page.
Answer = collections.namedtuple("Answer", "seconds done status waited")


@dataclasses.dataclass
class Request:
    visitor: paging.Visitor
    route: str
    target: str
    pairs: list | None = None  # of a POST
    in_parts: bool = False

    def send(self):
        headers, body = {"Cookie": self.visitor.cookie, "Origin": self.visitor.server.url}, None
        if self.pairs is not None:
            pairs = [pair for pair in self.pairs if pair[0] != "once"] + [("once", secrets.token_hex(8))]
            headers["Content-Type"], body = paging.multipart(pairs) if self.in_parts else \
                ("application/x-www-form-urlencoded", urllib.parse.urlencode(pairs).encode())
        began = time.monotonic()
        status, after = self.exchange("GET" if body is None else "POST", self.target, body, headers)
        seconds, waited = time.monotonic() - began, bool(after)
        while after:
            status, after = self.exchange("GET", after, None, headers)
        expect(status < 500, f"{self.route} gets status {status} for {self.target}")
        return Answer(seconds, time.monotonic() - began, status, waited)

    def exchange(self, method, target, body, headers):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.visitor.server.port, timeout=WAIT_S)) as line:
            line.request(method, target, body, headers)
            answer = line.getresponse()
            answer.read()
            return answer.status, paging.awaited(answer.headers)


def is_left_out(route):
    return any(re.match(pattern, route) for pattern in LEFT_OUT)


def is_whole(route):
    return bool(re.match(WHOLE, route))


def paired(small, large):
    """The requests that both ledgers have.  Only links can differ between them, and no route."""
    pairs = {name: (request, large[name]) for name, request in small.items() if name in large}
    lost = {request.route for request in small.values()} - {request.route for request, _ in pairs.values()}
    expect(not lost, f"the ledgers have no request in common for {lost}")
    return pairs


def typed_into(form):
    """A plausible value for each field that is empty and needed, or that filters a list."""
    values = {}
    for field in form.all("input", "textarea"):
        name, kind = field.get("name"), field.get("type")
        known = next((text for pattern, text in TYPED if re.search(pattern, name or "")), None)
        if kind == "file":
            values[name] = ("file.csv", FILES.get(name, FILES["list"]).format(day=today(), mark=secrets.randbelow(10 ** 9)).encode())
        elif kind in ("radio", "checkbox"):
            if "required" in field.attributes and not any("checked" in one.attributes for one in form.all("input") if one.get("name") == name):
                values.setdefault(name, known or field.get("value", "on"))
        elif name and kind != "hidden" and not field.get("value") and not field.text and ("required" in field.attributes or name in ("to1", "amount")):
            values[name] = today(7 if re.search("due|first|pay|until", name) else 0) if kind == "date" else known or "Checked"
    for field in form.all("select"):
        options = [option.get("value", option.text) for option in field.all("option")]
        if "required" in field.attributes and options and not options[0]:
            values[field.get("name")] = options[-1]
    return values


def filters_of(form):
    """Each choice of a GET form by itself."""
    yield {}
    for field in form.all("select"):
        yield from ({field.get("name"): option.get("value", option.text)} for option in list(field.all("option"))[1:8])
    yield from ({field.get("name"): "bakery"} for field in form.all("input") if field.get("type") in ("search", "text") and field.get("name"))


class Walk:
    """`requests` are by names that do not depend on the ledger."""

    def __init__(self, site, visitor, starts, meanwhile):
        self.meanwhile = meanwhile
        self.site, self.visitor, self.requests, self.waiting = site, visitor, {}, list(starts)
        self.follow()
        self.waiting = [self.filled(path) for method, path in self.unreached() if method == "GET"]
        self.follow()
        for method, path in self.unreached():
            self.requests[f"{site} {method} {path}"] = Request(visitor, f"{method} {path}", self.filled(path), [])

    def unreached(self):
        reached = {request.route for request in self.requests.values()}
        return [(method, path) for method, path in routes(self.site) if f"{method} {path}" not in reached and not is_left_out(f"{method} {path}")]

    def filled(self, path):
        """With the values of a page that was found, or else with ones that name nothing."""
        parts = path.split("/")
        for request in self.requests.values():
            known = request.route.split()[1].split("/")
            if known == parts[:len(known)] and "{" in known[-1]:
                parts[:len(known)] = urllib.parse.urlsplit(request.target).path.split("/")
        return re.sub(r"\{\w+\}", "0" * 32, "/".join(parts))

    def name(self, method, target):
        route, parts = route_of(self.site, method, target), urllib.parse.urlsplit(target)
        if route is None:
            return None, None
        path = "/".join(value if word in ("{form}", "{what}") else word for word, value in zip(route.split("/"), parts.path.split("/"), strict=True))
        query = "&".join(f"{key}={value}" if key in ("q", "search", "find", "sort", "status", "state", "days", "period", "kind", "stage") else key
                         for key, value in sorted(urllib.parse.parse_qsl(parts.query)) if key not in ("lang", "working"))
        return f"{method} {route}", f"{self.site} {method} {path}{'?' * bool(query)}{query}"

    def follow(self):
        while self.waiting:
            target = self.waiting.pop(0)
            route, name = self.name("GET", target)
            if route is None or name in self.requests:
                continue
            self.requests[name] = Request(self.visitor, route, target)
            if is_whole(route):
                continue
            self.meanwhile()
            page = wait_until(lambda target=target: counted(self.visitor.get(target, None)), WAIT_S, target)
            page.path = re.sub(r"[?&]working=.*", "", page.path)
            self.waiting.append(page.path)
            self.waiting += [link for link in page.links if not link.startswith("/help") and "format=" not in link]
            self.waiting += [frame.get("src") for frame in page.root.all("iframe") if frame.get("src")]
            for form in page.main.all("form"):
                self.take(page, form)

    def take(self, page, form):
        for button in form.all("button"):
            if form.get("method", "get").upper() == "GET":
                choices = [paging.Form(page, button, values) for values in filters_of(form)] if "?" not in page.path else []
                self.waiting += [f"{one.action.split('?')[0]}?{urllib.parse.urlencode(one.pairs)}" for one in choices]
                continue
            filled = paging.Form(page, button, typed_into(form))
            route, name = self.name("POST", filled.action.split("?")[0])
            if route is not None and not is_left_out(route):
                pressed = f" {button.get('name')}={re.sub(r'[0-9a-f]{8,}|[0-9]+', '*', button.get('value', ''))}" if button.get("name") else ""
                self.requests.setdefault(name + pressed, Request(self.visitor, route, filled.action, filled.pairs, filled.in_parts))


def counted(page):
    return None if "still being counted" in page.root.text else page


class Sites(contextlib.ExitStack):
    """A ledger's servers, and the requests for all of their routes."""

    def __init__(self, ledger, settings=None, environment=None):
        super().__init__()
        self.ledger, self.server, self.portal = ledger, Server(ledger.node, settings), Portal(ledger.node)
        self.homes, self.visited = [], time.monotonic()
        for server in (self.server, self.portal):
            server.environment = server.environment | (environment or {})

    def __enter__(self):
        super().__enter__()
        self.enter_context(self.server)
        self.enter_context(self.portal)
        return self

    def stay_signed_in(self):
        """An idle session ends, and then every request would only get the way to the sign-in."""
        if time.monotonic() < self.visited + VISIT_EVERY_S:
            return
        self.visited = time.monotonic()
        for visitor, path in self.homes:
            expect(Request(visitor, path, path).send().status == 200, f"the session for {path} has ended")

    def requests(self, sites=("staff", "guest", "portal")):
        """Pages come before forms, which change what the pages show."""
        admin, guest = paging.sign_in(self.server), paging.Visitor(self.server)
        wait_until(lambda: admin.get("/cases", None).status == 200, WAIT_S, "the server")
        wait_until(lambda: "incomplete" not in admin.get("/search?q=zzzz").text, WAIT_S, "the search index")
        guest.get("/guest/sign-in").submit("Sign in", organization=self.ledger.guest_code, login="pat", password=paging.PASSWORD)
        visitors = {"staff": admin, "guest": guest, "portal": self.portal.sign_in("INV-331")}
        starts = STARTS | {"staff": [admin.get("/search?q=INV-301").path, *STARTS["staff"]],
                           "portal": [*STARTS["portal"], self.portal.link("INV-331")]}
        self.homes = [(admin, "/account"), (guest, "/guest/account"), (visitors["portal"], "/account")]
        found = {name: request for site in sites for name, request in
                 Walk(site, visitors[site], starts[site], self.stay_signed_in).requests.items()}
        return dict(sorted(found.items(), key=lambda pair: (pair[1].pairs is not None, ends_a_debt(pair[0]), pair[0])))


def ends_a_debt(name):
    return bool(re.search(r"/(void|write-off|erase|remove|return|recall|place|hold|report|dispute|stop|pause|aside)\b", name))
