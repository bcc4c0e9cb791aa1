"""Reads the staff's pages without a browser: it follows links and sends forms as a browser would."""
import collections
import contextlib
import functools
import html.parser
import http.client
import re
import secrets
import urllib.parse

from consortium import COMMAND_SECONDS, Failure, expect

PASSWORD = "a long walk by the river"
VOID = {"meta", "link", "input", "br", "hr", "img", "col", "wbr"}
INLINE = {"a", "b", "span", "strong", "em", "time", "code", "q", "abbr", "bdi"}


class Element:
    """`order` has all elements of the page as they begin; those from `first` up to `end` are inside this one."""

    def __init__(self, tag, attributes, parent):
        self.tag, self.attributes, self.parent, self.children = tag, attributes, parent, []
        self.order = parent.order if parent else []
        self.order.append(self)
        self.first = self.end = len(self.order)

    def all(self, *tags):
        return (one for one in self.order[self.first:self.end] if not tags or one.tag in tags)

    def words(self):
        inner = "".join(child if isinstance(child, str) else child.words() for child in self.children)
        return inner if self.tag in INLINE else f" {inner} "

    @functools.cached_property
    def text(self):
        return " ".join(self.words().split())

    def get(self, name, default=None):
        return self.attributes.get(name, default)


class Parser(html.parser.HTMLParser):
    """Stricter than a browser: every element must be closed, and nothing may run."""

    def __init__(self):
        super().__init__()
        self.root = self.open = Element("", {}, None)

    def handle_startendtag(self, tag, attrs):
        if tag in ("script", "style") or any(name == "style" or name.startswith("on") for name, _ in attrs):
            raise Failure(f"the page has a script or a style: <{tag} {attrs}>")
        self.open.children.append(Element(tag, {name: value or "" for name, value in attrs}, self.open))

    def handle_starttag(self, tag, attrs):
        self.handle_startendtag(tag, attrs)
        if tag not in VOID:
            self.open = self.open.children[-1]

    def handle_endtag(self, tag):
        if self.open.tag != tag:
            raise Failure(f"line {self.getpos()[0]}: </{tag}> stands where <{self.open.tag}> is open")
        self.open.end = len(self.open.order)
        self.open = self.open.parent

    def handle_data(self, data):
        self.open.children.append(data)


@functools.lru_cache(maxsize=64)
def parse(raw):
    """The root of a page.  Refusals come again and again with the same bytes, and nobody changes an Element."""
    parser = Parser()
    parser.feed(raw.decode())
    expect(parser.open is parser.root, f"<{parser.open.tag}> is never closed: {raw[:1500]}")
    parser.root.end = len(parser.root.order)
    return parser.root


def default_values(form):
    for field in form.all("input", "select", "textarea"):
        kind, name = field.get("type"), field.get("name")
        if name is None or kind in ("file", "submit") or "disabled" in field.attributes:
            continue
        if field.tag == "select":
            options = list(field.all("option"))
            chosen = next((option for option in options if "selected" in option.attributes), options[0])
            yield name, chosen.get("value", chosen.text)
        elif field.tag == "textarea":
            yield name, "".join(field.children).removeprefix("\n")
        elif kind not in ("radio", "checkbox"):
            yield name, field.get("value", "")
        elif "checked" in field.attributes:
            yield name, field.get("value", "on")


def multipart(pairs):
    boundary = "----" + secrets.token_hex(12)
    parts = []
    for name, value in pairs:
        file, content = (f'; filename="{value[0]}"', value[1]) if isinstance(value, tuple) else ("", value.encode())
        parts.append(f'--{boundary}\r\nContent-Disposition: form-data; name="{name}"{file}\r\n\r\n'.encode() + content + b"\r\n")
    return f"multipart/form-data; boundary={boundary}", b"".join(parts) + f"--{boundary}--\r\n".encode()


class Form:
    """A filled form.  Sending it twice is a double click."""

    def __init__(self, page, button, values):
        form = button.parent
        while form.tag != "form":
            form = form.parent
        names = {field.get("name") for field in form.all()}
        expect(names >= set(values), f"the form of {button.text!r} lacks {set(values) - names}; it has {names - {None}}")
        self.pairs = [pair for pair in default_values(form) if pair[0] not in values]
        self.pairs += [(name, one) for name, value in values.items() if value is not None
                       for one in (value if isinstance(value, list) else [value])]
        self.pairs += [(button.get("name"), button.get("value", ""))] if button.get("name") else []
        self.visitor, self.method = page.visitor, form.get("method", "get").upper()
        self.action = button.get("formaction") or form.get("action") or page.path
        self.in_parts = form.get("enctype") == "multipart/form-data"

    def send(self, status=200, headers=None, visitor=None):
        visitor = visitor or self.visitor
        if self.method == "GET":
            return visitor.get(f"{self.action.split('?')[0]}?{urllib.parse.urlencode(self.pairs)}", status)
        kind, body = multipart(self.pairs) if self.in_parts else \
            ("application/x-www-form-urlencoded", urllib.parse.urlencode(self.pairs).encode())
        return visitor.send("POST", self.action, body, status, {"Content-Type": kind, "Origin": visitor.server.url} | (headers or {}))


class Page:
    def __init__(self, visitor, path, answer):
        self.visitor, self.path = visitor, path
        self.status, self.headers, self.raw = answer.status, answer.headers, answer.read()
        self.root = parse(self.raw if "style-src 'self'" in self.headers.get("Content-Security-Policy", "") else b"")
        self.main = next(self.root.all("main"), self.root)

    @property
    def text(self):
        """Of the page's main part, with single blanks."""
        return self.main.text

    def has(self, *texts):
        for text in texts:
            expect(text in self.text, f"{self.path} lacks {text!r}: {self.text[:3000]}")
        return self

    def lacks(self, *texts):
        for text in texts:
            expect(text not in self.text, f"{self.path} has {text!r}: {self.text[:3000]}")
        return self

    def find(self, tag, text):
        """The first with exactly that text, or else the first that has it; the main part comes before the menu."""
        found = [*self.main.all(tag), *self.root.all(tag)]
        found = [one for one in found if one.text == text] or [one for one in found if text in one.text]
        expect(found, f"{self.path} has no <{tag}> with {text!r}: {self.text[:3000]}")
        return found[0]

    @property
    def links(self):
        """The paths of this server that it links to."""
        return [link.get("href").split("#")[0] for link in self.root.all("a") if link.get("href", "").startswith("/")]

    def follow(self, text, status=200):
        return self.visitor.get(self.find("a", text).get("href").split("#")[0] or self.path, status)

    def form(self, button, /, **values):
        """A value is a text, a list of them, None for a box without a check, or (file name, bytes)."""
        return Form(self, self.find("button", button), values)

    def submit(self, button, status=200, /, **values):
        return self.form(button, **values).send(status)

    def rows(self, heading):
        """The texts of the cells in the body of each table of the section with that heading."""
        section = self.find("h2", heading)
        while section.tag not in ("section", "main"):
            section = section.parent
        return [[cell.text for cell in row.all("th", "td")] for body in section.all("tbody") for row in body.all("tr")]

    def figure(self, label):
        """The text that follows the term in a list of figures or facts."""
        return next(self.find("dt", label).parent.all("dd")).text


def awaited(headers):
    """Where the page that shows the progress of long work leads on to, or None."""
    return headers["Refresh"].split("url=")[1] if headers["Refresh"] else None


class Visitor:
    """One person's cookies.  It follows redirects within the site and waits for long work; `status` is that of the last page, or None for any."""

    def __init__(self, server):
        self.server, self.cookie, self.waits = server, "", True

    def send(self, method, path, body=None, status=200, headers=None):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.server.port, timeout=COMMAND_SECONDS)) as line:
            line.request(method, path, body, ({"Cookie": self.cookie} if self.cookie else {}) | (headers or {}))
            page = Page(self, path, line.getresponse())
        for line in page.headers.get_all("Set-Cookie", ()):
            name = line.split("=")[0] + "="
            self.cookie = "; ".join([one for one in self.cookie.split("; ") if one and not one.startswith(name)] + [line.split(";")[0]])
        if self.waits and awaited(page.headers):
            return self.get(awaited(page.headers), status)
        if page.status == 303 and page.headers["Location"].startswith("/"):
            return self.get(page.headers["Location"].split("#")[0], status)
        if status not in (None, page.status):
            raise Failure(f"{method} {path} gets {page.status}, not {status}: {page.text[:1500] or page.raw[:1500]}")
        return page

    def get(self, path, status=200):
        return self.send("GET", path, None, status)

    def post(self, path, status=200, /, **values):
        """Without loading a form, as for one that the role is not shown."""
        body = urllib.parse.urlencode({"once": secrets.token_hex(8)} | values).encode()
        return self.send("POST", path, body, status, {"Content-Type": "application/x-www-form-urlencoded"})


def invite(node, role, name=None):
    """The path of a new account's sign-in link."""
    name = name or f"{role.title()} {secrets.token_hex(2)}"
    login = re.sub(r"[^a-z0-9]+", ".", name.lower()).strip(".")
    return urllib.parse.urlsplit(node.ask("staff", "add", login, name=name, role=role)["link"]).path


def sign_in(server, role="admin", name=None):
    """A new person with that role, signed in."""
    visitor = Visitor(server)
    page = visitor.get(invite(server.node, role, name))
    form = next(page.main.all("form"))
    passwords = {field.get("name"): PASSWORD for field in form.all("input") if field.get("type") == "password"}
    Form(page, next(form.all("button")), passwords).send(None)
    expect(visitor.cookie, "the link did not sign in")
    return visitor


def kind_of(path):
    """Pages that differ only in an id, a state or the values of their query are of one kind."""
    return re.sub(r"[0-9a-f]{12,}|\d+|US(-[A-Z]{2})+|(?<==)[^&]*", "*", path)


def crawl(visitor, *starts, each=2, first="/", within="/", without=r"$^", kind=kind_of):
    """Every page and download that links lead to, but only `each` of a kind.  It follows no link into the manual,
    and none that begins with the pattern `without`."""
    waiting, seen, kinds = [first, *starts], set(), collections.Counter()
    while waiting:
        path = waiting.pop(0)
        if path in seen or (kinds[kind(path)] >= each and path not in starts):
            continue
        seen.add(path)
        kinds[kind(path)] += 1
        page = visitor.get(path, None)
        yield page
        waiting += [link for link in page.links if link.startswith(within) and not re.match(f"/help|{without}", link)]
        waiting += [frame.get("src") for frame in page.root.all("iframe") if frame.get("src")]
