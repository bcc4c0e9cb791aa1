"""On every page and form: rivals see nothing, roles and origins are checked, text stays text, and reads are logged."""
import contextlib
import pathlib
import re
import sqlite3

from consortium import MEMBERS, expect, wait_until
from paging import crawl, sign_in
from receivables import same
from serving import Server
from test_agency_day import debt
from test_api_rivals import OTHERS, SECRETS, Rivals, shows

PAGES = pathlib.Path(__file__).parents[2] / "cli/apps/serve/pages"
MARKUP = "<script>alert(1)</script>\"'&amp;"
NUMBER = "OWN-<b>1\""
OWN = debt(NUMBER, "Ann", "TX", "2025-08-01", surname=MARKUP + "Quux", street="7 <i>Quux Street", creditor_name="<script>Bank")
PERSONAL = (b"Quux", b"ann@example.com", b"555-0165")
STAFF = "clerk collector compliance manager admin"
# Who may post, from docs/staff/users.md and not from the code.  The first pattern that fits counts.
MAY_POST = (
    (r"/portfolio/campaigns|/sales", "manager admin"),
    (r"/cases/.*/suit-(military|residence)$", "clerk collector manager admin"),
    (r"/cases/.*/suit-garnishment$", "clerk manager admin"),
    (r"/cases/.*/suit-", "manager admin"),
    (r"/settings/state(s/|-rules)", "compliance manager admin"),
    (r"/bureau/(search|disputes/|tradelines/.*/dispute$)", STAFF),
    (r"/(bureau|compliance/bureaus)/", "compliance manager admin"),
    (r"/(sign-in|sign-out|welcome|account)", f"viewer {STAFF}"),
    (r"/settings/connections/(add|finish|return|accounts|remove)", "admin"),
    (r"/settings/(staff|tokens|sending/mail|test|backups|doctor|joining)|/compliance/erasures|/cases/.*/(erase|document-withdrawal)$", "admin"),
    (r"/outbox/(approval|thanks|.*/approve)$", "manager admin"),
    (r"/outbox|/cases/.*/skip$", "clerk collector manager admin"),
    (r"/replies/.*/accept|/customers$", STAFF),
    (r"/settings|/collectors|/forms/(collector-|request-answer|standing|override|restore|mandate)|/setup|/money/(month-end/reopen|dropped/.*/replace)|/approvals|/reviews|.*/(place|recall|accept|decline|keep|return)$", "manager admin"),
    (r"/money|/questions|/portfolio/forecast/|/forms/(invoice|link|unlink|card-|debit-cancel|remittance|wrong-fees|deduction)|.*/(invoice|credit|correct|reversal|apply|refund|due-date|loan|void|write-off|write-off-undo|credit-undo|refund-undo|waive-fee)$", "clerk manager admin"),
    (r"/sending/resume|/automation/start|/forms/dismiss|/forms/facts|/forms/unknown-tradelines|/compliance|/forms/complaint-answer|/cases/.*/(time-limit|release|dispute-end|verification|complaint-answer|report-end|unstop)$", "compliance manager admin"),
    (r"/replies/.*/undo|/people-questions", "clerk compliance manager admin"),
    (r"/sending/pause|/automation/stop|/replies/.*/stop|/forms/stop|.*/(autopay-stop|letter|dispute|creditor-request|hold|complaint|report|note|document)$", STAFF),
    (r"/requests/seen|/customers/|/next|/lists|/scrub|/sending|/replies|.*/(ask-client|itemization|consent|consent-end|number|call|callback|callback-cancel|pay-link|phone-debits|payment|promise|plan|plan-move|plan-change|plan-end|debits|hours|settlement|address|code)$", "clerk collector manager admin"))


def place(ledger):
    ledger.begin("US-TX")
    ledger.load([OWN, *OTHERS])
    placed = (("agency-a", NUMBER), ("agency-b", "RIVAL-1"), ("agency-b", "RIVAL-3"))
    for agency, number in placed:
        ledger.enter("creditor", "placement", "offer", number, agency)
    for agency in ("agency-a", "agency-b"):
        ledger.level("creditor", agency)
        ledger.enter(agency, "placement", "accept", "--all")
        ledger.level(agency, "creditor")
    for agency, number in placed:
        wait_until(lambda a=agency, n=number: ledger.run(a, "vault", "get", n, "--purpose", "test", code=None).returncode == 0,
                   60, "the consumer's data")
    ledger.enter("agency-a", "note", NUMBER, MARKUP + "Quux")
    ledger.enter("agency-b", "pay", "RIVAL-1", "77.77", "--ref", "RIVAL")
    ledger.enter("agency-b", "note", "RIVAL-1", "quillfeather")
    ledger.level("agency-b", "creditor")
    ledger.morning(ledger.today)
    return {row["number"]: row["case"] for row in ledger.ask("creditor", "query")}


def routes(method, case):
    """Every route in the source, with each of its forms."""
    source = "".join(path.read_text() for path in PAGES.glob("*/*.c"))
    paths = re.findall(rf'\{{"{method}",\s+"([^"]+)"', source)

    def forms(path):
        table = "tl_plain_forms" if path.startswith("/forms/") else "tl_case_forms"
        return re.findall(r'^    \{"([a-z-]+)", "', source.split(table + "[] = {")[1].split("};")[0], re.MULTILINE)

    paths = [path.replace("{form}", form) for path in paths for form in (forms(path) if "{form}" in path else [""])]
    expect(len(paths) > 50, f"only {len(paths)} routes were found")
    return [re.sub(r"\{\w+\}", case, path) for path in paths]


def count(node, query, *values):
    with contextlib.closing(sqlite3.connect(f"file:{node.dir}/records/records.db?mode=ro", uri=True)) as records:
        return records.execute(query, values).fetchone()[0]


def leaves(node):
    return len(node.ask("case", "history", NUMBER))


def read_everything(node, admin, viewer, case):
    """paging.Parser fails on any script, and on markup that a name has opened."""
    def logged():
        return count(node, "SELECT count(*) FROM staff_read JOIN staff ON staff.id = staff WHERE name = ?", MARKUP)

    starts = [*routes("GET", case), "/search?q=quux", "/search?q=%3Cscript%3E", "/search?q=%22%3E%3Cb%3E"]
    before, recorded, named = logged(), leaves(node), 0
    for page in crawl(admin, *starts):
        expect(page.status < 500, f"{page.path} gets {page.status}: {page.text[:500]}")
        expect(b"<script" not in page.raw or page.headers["Content-Disposition"], f"{page.path} has the name as markup")
        named += MARKUP + "Quux" in page.text
        before, earlier = logged(), before
        expect(before > earlier or not any(text in page.raw for text in PERSONAL), f"{page.path} shows personal data without a log")
    expect(named >= 8, f"only {named} pages show the name")
    same(leaves(node), recorded, "the case's records after every GET")
    for page in crawl(viewer, *starts):
        expect(page.status < 500 and not any(text in page.raw for text in PERSONAL), f"a viewer on {page.path}: {page.text[:500]}")
    admin.get(f"/compliance/reads?case={case}").has(MARKUP)


def rivals(admin, rival, ids):
    theirs = [case for number, case in ids.items() if number != NUMBER]
    searches = [f"/search?q={text}" for text in ("Xanthe", "RIVAL-1", "RIVAL-3", "Example", "xanthe%40example.com", theirs[0])]
    for page in crawl(admin, *routes("GET", ids["RIVAL-1"]), *routes("GET", ids["RIVAL-3"]), *searches):
        found = [secret for secret in SECRETS + theirs if secret.lower() not in page.path.lower() and shows(page.raw, secret)]
        expect(not found, f"{page.path} shows {found}: {page.raw}")
    for path in ("/cases/", "/customers/"):
        same(admin.get(path + ids["RIVAL-1"], 404).text, admin.get(path + "ab" * 16, 404).text, "a rival's case, and none")
    for path in routes("POST", ids["RIVAL-1"]):
        if path.startswith(("/cases/", "/customers/")) and ids["RIVAL-1"] in path:
            admin.post(path, 404, amount="1.00", text="x")
    rival.get(f"/cases/{ids['RIVAL-1']}").has("Xanthe", "RIVAL-1", "quillfeather", "7,313.40")


def forms(node, people, case):
    recorded = leaves(node)
    for path in routes("POST", case):
        allowed = next((roles for pattern, roles in MAY_POST if re.match(pattern, path)), None)
        expect(allowed, f"MAY_POST lacks {path}")
        for role, person in people.items():
            if role not in allowed.split():
                person.post(path, 403, amount="1.00", text="x").has("does not allow")
        for headers in ({"Origin": "http://127.0.0.1:1"}, {"Origin": "null"}, {"Sec-Fetch-Site": "same-site"},
                        {"Sec-Fetch-Site": "cross-site", "Origin": people["admin"].server.url}):
            people["admin"].send("POST", path, b"once=1&amount=1.00&text=x", 403, headers).has("another site")
    same(leaves(node), recorded, "the case's records after the refused forms")
    people["admin"].send("GET", "/", None, 421, {"Host": "other.example.com"})


def remittance(ledger, server, admin):
    page = admin.get("/money").follow("Remittances").submit("Show", month="2026-03").has("$77.77").lacks("Record the remittance")
    admin.get("/forms/remittance?with=creditor&month=2026-03").submit("Save remittance", 422).has("not over")
    admin.get("/money/remittances?month=soon", 422)
    expect(b"RIVAL-1" in page.follow("CSV of the payments").raw, "the CSV lacks the payment")
    ledger.morning("2026-04-01")
    admin.get(page.path).follow("Record the remittance").submit("Save remittance", bank_ref="W-1").has("It is recorded. The month's remittance is $", "Settled")
    api = server.client()
    api.post("/v1/remittances", **{"with": "creditor", "month": "2026-03"})
    same([row["state"] for row in api.get("/v1/remittances")["statements"]], ["settled"], "the API's statements")


def pages_guards(build, _):
    with Rivals(build, "2026-03-02", MEMBERS[:3], seats=6) as ledger:
        ids, node = place(ledger), ledger["agency-a"]
        with Server(node) as server, Server(ledger["agency-b"]) as rival_server:
            people = {role: sign_in(server, role, MARKUP if role == "admin" else None) for role in f"viewer {STAFF}".split()}
            wait_until(lambda: "Quux" in people["admin"].get("/search?q=ann").text, 120, "the search index")
            read_everything(node, people["admin"], people["viewer"], ids[NUMBER])
            rival = sign_in(rival_server)
            rivals(people["admin"], rival, ids)
            forms(node, people, ids[NUMBER])
            remittance(ledger, rival_server, rival)
