"""Walks a site as its users would, and judges every page and confirmation that it meets in two ways.

Offers: each link that a page offers opens, and each form that it offers takes valid input.
Words: no page shows an id, a rule's code without its sentence, an entry's type, a field's name, a path, or a word that the
glossary has retired.  The tests walk_business, walk_agency and walk_portal give it their sites.  TALLY_WALK_LOG=1 prints
each form that is sent, with its answer.

Lists order equal rows by their ids, and a walk opens the first page of each kind.  So the sites get the same ids in every run,
and their clocks stand at a fixed hour.  TALLY_WALK_IDS=N gives them other ids, which leads the walk to other pages.
"""
import contextlib
import datetime
import os
import pathlib
import re

import paging
from consortium import expect

DOCS = pathlib.Path(__file__).parents[2] / "docs/reference"
ROLES = ("viewer", "collector", "compliance", "clerk", "manager", "admin")  # from the least to the most that they may do

# ---- all that the walks leave out ----

# Forms that are not sent, by their action.  They end the walker's own session, or need another machine, a vendor's file or a real secret.
UNSENT = re.compile(r"""/sign-out | /account/ | /settings/staff/.*/(remove|role)
    | /lists/results | /scrub/answer
    | /settings/(connections|test|doctor|backups|joining|save) | /settings/sending/(login|sign-in|mail)""", re.VERBOSE)
# Pages for auditors, which keep the ledger's own words.
AUDITORS = re.compile(r"/ledger|show=everything")
# Faults that are known, as patterns of the lines that a walk prints.
# Only the preview of an experiment can count the customers that it would affect.
EXCUSED = (r"offers: /settings/experiments/new: .*Each arm needs",)

# These forms do not depend on how an open debt stands, so they are sent only for a plain debt and for closed ones.
PLAIN_FORMS = {"note", "document", "invoice", "address", "number", "consent", "consent-end", "code", "complaint", "hours", "itemization"}


@contextlib.contextmanager
def same_ids(member, nth=0):
    """The keys and ids that the member's commands make meanwhile depend only on `nth`.  It needs the library of faults.c."""
    member.environment["TALLY_ENTROPY"] = str(100 * int(os.environ.get("TALLY_WALK_IDS", "0")) + nth)
    yield
    del member.environment["TALLY_ENTROPY"]


@contextlib.contextmanager
def created(member):
    """Enters the member's context.  The ids of its debts and customers follow from the keys that it gets here."""
    with contextlib.ExitStack() as stack:
        with same_ids(member):
            stack.enter_context(member)
        yield member


def kind_of(path):
    """The pages of all templates are of one kind too, and so are those of all batches of letters and all receipts."""
    return paging.kind_of(re.sub(r"(/templates|/letters)/(e[ns]/)?[\w-]+|(/receipts)/.*", lambda found: f"{found[1] or found[3]}/*", path))


# ---- words ----


def retired_words():
    table = (DOCS / "glossary.md").read_text().split("## Names on the pages")[1].split("\n## ")[0]
    return [word for row in table.splitlines() if row.startswith("|") for word in re.findall(r"`([^`]+)`", row.split("|")[-2])]


def entry_types():
    types = re.findall(r"(?m)^\| \d+ \| ([A-Z_]{4,}) \|", (DOCS / "records.md").read_text())
    expect("AGREEMENT" in types and len(types) > 50, f"the reference lists only these types of records: {types}")
    return types


WRONG = {"an id": r"(?<!Confirmation )\b(?=[a-f]*\d)(?=\d*[a-f])[0-9a-f]{8,}\b|\bguest_\d+|(?<!uch as )\bUS-[A-Z]{2}\b|\b[a-z]+-\d{4}-\d\d-\d\d-\w+",
         "a field's name": r"(?<![\w@./{-])[a-z]+(?:_[a-z]+)+\b(?![@}])",
         "an entry's type": rf"\b(?:{'|'.join(entry_types())})\b",
         "a path": r"(?<![\w/.:<])(?<!followed by )/[a-z][\w.-]*/[\w./-]+",
         "an amount without its sign": r"\d USD\b",
         "a retired word": rf"(?i:(?<![\w/-])(?<!in )(?<!in that )(?<!in any )(?<!court and )(?:{'|'.join(retired_words())})(?![\w/-]))"}
RULE = re.compile(r"\b(?:AM|DF|FC|HO|JU|MD|PM|PR|RF|ST|US)-\d\d\b")


def shown(element, hidden=("code", "pre", "textarea")):
    """What people read or hear.  Commands, secrets to copy and the source of a message are meant to be exact."""
    labels = [element.get(name, "") for name in ("aria-label", "placeholder")]
    inner = "".join(child if isinstance(child, str) else shown(child) for child in element.children if getattr(child, "tag", "") not in hidden)
    return inner if element.tag in paging.INLINE else f" {' '.join(labels)} {inner} "


def bare_rules(page):
    """A code needs its sentence: after it in the same row or paragraph, or before it if the code is in parentheses."""
    for block in page.main.all("p", "li", "tr", "dd", "h1", "h2", "h3", "summary"):
        for code in RULE.finditer(block.text):
            before, after = block.text[:code.start()], block.text[code.end():]
            if len(after.split(".")[0].split()) < 3 and not (re.search(r"\([^)]*$", before) and len(before.split()) > 4):
                yield code[0], block.text[max(0, code.start() - 60):code.end() + 30]


# ---- forms ----

QUESTIONS = {"sure": "true", "again": "true", "not_personal": "true", "in_list": "false"}  # a form may ask back, and is then answered


def form_of(element):
    while element.tag not in ("form", ""):
        element = element.parent
    return element


def buttons(page):
    """Those of forms that change something, by a name that is the same for all of a kind."""
    found = {}
    for button in page.main.all("button"):
        form = form_of(button)
        action = button.get("formaction") or form.get("action") or page.path
        changes = form.get("method") == "post" or re.search(r"/debts/\w+/(promise|plan)", action)  # these lead to a last look
        if changes and "disabled" not in button.attributes and not UNSENT.search(action):
            value = button.get("value", "")
            value = value if value.isalpha() else "" if form.get("method") == "post" else "review"
            found.setdefault(f"{kind_of(action.split('?')[0])} {value}".strip(), button)
    return found


class Walk:
    """`typed` has valid input by a field's name, which is used where a field is required and empty.  `typed_for` has more by a
    pattern of the form's name, which is used wherever the form has such a field and offers such a choice.  A value may be a function of no arguments.
    `foreign` has a pattern of more words that this reader must not meet, and one of the paths where they are in place."""

    def __init__(self, today, typed, typed_for, foreign=(r"$^", "")):
        self.today, self.typed, self.typed_for, self.foreign = today, typed, typed_for, foreign
        self.faults, self.read, self.sent, self.pages, self.forms = {}, set(), set(), 0, 0

    def day(self, days):
        return str(self.today + datetime.timedelta(days))

    def fault(self, kind, where, what, text):
        self.faults.setdefault((kind, what if kind == "words" else "", where, re.sub(r".*«|».*|[\da-f]", "", text) if kind == "words" else ""), f"{kind}: {where}: {what}: {text}")

    def see(self, page):
        self.pages += 1
        where, text = kind_of(page.path), " ".join(shown(page.root).split())
        if text and text not in self.read and not AUDITORS.search(page.path):
            self.read.add(text)
            for what, pattern in (WRONG | ({} if re.match(self.foreign[1], page.path) else {"a foreign word": self.foreign[0]})).items():
                for hit in re.finditer(pattern, text):
                    self.fault("words", where, what, f"{text[max(0, hit.start() - 40):hit.start()]}«{hit[0]}»{text[hit.end():hit.end() + 30]}")
            for _, context in bare_rules(page):
                self.fault("words", where, "a rule's code alone", context)
        return page

    def opened(self, page, role):
        """The page that an offered link has led to."""
        obstacle = next((one for one in page.main.all() if one.get("id") == "obstacle"), None)
        if page.status >= 400 or obstacle:
            self.fault("offers", kind_of(page.path), f"the link fails for {role}", (obstacle or page).text[:200])
        return self.see(page)

    def values(self, form, name):
        fields = [field for field in form.all("input", "select", "textarea") if field.get("name") and field.get("type") != "hidden"]
        given = dict(paging.default_values(form))
        values = {}
        for field in fields:
            key, kind = field.get("name"), field.get("type")
            if ("required" not in field.attributes and kind != "file") or given.get(key) or key in values:
                continue
            if kind == "file" and "required" not in field.attributes and key not in self.typed:
                continue
            if kind == "file":
                values[key] = self.typed.get(key, ("sample.txt", b"We agree."))
            elif kind in ("radio", "checkbox"):
                values[key] = field.get("value", "on")
            elif field.tag == "select":
                values[key] = next(option.get("value") for option in field.all("option") if option.get("value"))
            else:
                values[key] = self.typed.get(key, self.day(20) if kind == "date" else "Sample")
        names = {field.get("name") for field in fields}
        values |= {key: "true" for key in names & {"confirm", "agreed"} if key not in values}
        boxes = [field.get("value") for field in fields if field.get("type") == "checkbox" and field.get("name") in ("customer", "rights", "document")]
        values |= {key: boxes[0] for key in names & {"customer", "rights", "document"} if boxes}
        if "letter" in names and (values.get("letter") or given.get("letter")) != "verification":
            values.pop("document", None)
        radios = {key: {field.get("value") for field in fields if field.get("name") == key}
                  for key in {field.get("name") for field in fields if field.get("type") == "radio"}}
        for pattern, more in self.typed_for.items():
            if re.search(pattern, name) and all(value in radios[key] for key, value in more.items() if key in radios):
                values |= {key: value for key, value in more.items() if key in names}
        return {key: value() if callable(value) else value for key, value in values.items()}

    def send(self, page, name, who):
        """Sends the form, answers what it asks back, and confirms what it shows for a last look."""
        button = buttons(page)[name]
        values = self.values(form_of(button), name)
        self.forms += 1
        answer = self.see(paging.Form(page, button, values).send(None))
        for _ in range(3):
            again = buttons(answer).get(name)
            fields = {field.get("name") for field in form_of(again).all("input")} if again else set()
            asked = {key: value for key, value in QUESTIONS.items()
                     if key in fields and key not in values and key not in {field.get("name") for field in form_of(button).all()}}
            last = next((one for key, one in buttons(answer).items() if re.search(r" send$|/agree$|/promise$", key)), None)
            if answer.status == 422 and asked:
                values |= asked
                answer = self.see(paging.Form(answer, again, values).send(None))
            elif answer.status == 200 and last and name.endswith(" review"):
                answer = self.see(paging.Form(answer, last, self.values(form_of(last), name)).send(None))
        said = " ".join(one.text for one in answer.main.all("p") if one.get("class", "").startswith("banner"))
        if os.environ.get("TALLY_WALK_LOG"):
            print(f"{who}: {name}: {answer.status} {said}")
        if answer.status >= 400 or any(one.get("id") == "error" for one in answer.main.all("p")):
            self.fault("offers", name, f"refused for {who}", said[:300] or answer.text[:300])
        return answer

    def is_new(self, role, name):
        """A manager and an admin may do all that the others may, so they send only what nobody else was offered."""
        new = (role, name) not in self.sent and (role not in ("manager", "admin") or all(name != done for _, done in self.sent))
        self.sent.add((role, name))
        return new

    def site(self, visitor, role, *starts, first="/", apart=r"$^"):
        """Opens a page of each kind, and then sends each form that is still offered.  Paths that fit `apart` are only read."""
        referrer, found = {}, {}
        # Only an admin tries each filter and each download.  The explorer has a test of its own.
        brief = "admin" not in role
        for page in paging.crawl(visitor, *starts, first=first, each=1, kind=lambda path: kind_of(path.split("?")[0] if brief else path),
                                 without=r"/ledger/" + r"|.*(\.csv|\.pdf|/dossier|/cases/\w+/)" * brief):
            self.opened(page, role)
            referrer |= {link: page.path for link in page.links if link not in referrer}
            if not re.search(apart, page.path):
                found |= {name: page.path for name in buttons(page) if name not in found}
        for name, path in found.items():
            if self.is_new(role, name) and (path in (first, *starts) or path not in referrer or path in visitor.get(referrer[path], None).links):
                page = visitor.get(path, None)
                if name in buttons(page):
                    self.send(page, name, role)

    def debt(self, visitor, who, fresh, wanted=lambda _name: True, once=False):
        """Sends each form that a debt's page links to.  `fresh` gives the path of another debt in the same state, which takes the
        place of one that has lost an offer.  With `once`, a form that another role has sent is only opened."""
        def offers(page):
            own = page.path.rsplit("/", 1)[1]
            found = (re.fullmatch(rf"/(?:cases|guest/accounts)/{own}/(?!dossier|statement|person-export)([a-z-]+)(?:\?.*)?|/outbox/(write)/{own}", link)
                     for link in page.links)
            return {one[1] or one[2]: one[0] for one in found if one}

        page = self.see(visitor.get(fresh()))
        first = set(offers(page))
        for form in filter(wanted, sorted(first)):
            if not first <= set(offers(page)):
                page = self.see(visitor.get(fresh()))
            opened = self.opened(visitor.get(offers(page)[form], None), who)
            for name in list(buttons(opened))[:1] if not once or self.is_new("admin", form) else ():
                answer = self.send(opened, name, who)
                page = answer if answer.path == page.path else visitor.get(page.path, None)

    def end(self, least_pages, least_forms):
        print(f"{self.pages} pages were read, and {self.forms} forms were sent")
        faults = sorted(line for line in self.faults.values() if not any(re.search(pattern, line) for pattern in EXCUSED))
        expect(not faults, f"{len(faults)} faults:\n" + "\n".join(faults))
        expect(self.pages >= least_pages and self.forms >= least_forms, "the walk was too short to show anything")
