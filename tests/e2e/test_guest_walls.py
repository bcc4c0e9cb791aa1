"""A guest gets nothing of a rival's from any page, route, export, receipt or error, and all of the host's is closed to it."""
import base64
import json
import pathlib
import re

from consortium import expect
from guesting import MONTH, Host, invited, path_of, secret_on
from paging import Visitor, crawl, sign_in
from receivables import same
from serving import Client, Server
from test_pages_guards import routes

SITE = pathlib.Path(__file__).parents[2] / "cli/apps/serve/guest"
MISSING = "ab" * 16
OPEN_PAGES = r"/(sign-in|sign-out|welcome/.*|settings/connections/return)$"
# The host's paths that the guests' site has too, about the guest's own affairs.
SHARED = r"/(sign-in|sign-out|welcome/.*|account(/.*)?|settings|search)?$"
BODY = {"amount_minor": 100, "pay_by": "2026-06-30", "reason": "error", "fact": "cease", "kind": "suit", "answer": "approve",
        "name": "a.txt", "file": "YQ==", "result": "talked", "offer": 1, "proposal": 1, "state": "TX", "from": "2026-01-01", "step": "filed"}


def unpacked(raw):
    """With what the base64 in it stands for."""
    texts = re.findall(rb"[A-Za-z0-9+/]{60,}={0,2}", raw)
    return b"\n".join([raw, *(base64.b64decode(text) for text in texts if len(text) % 4 == 0)])


def marks(texts, amounts, ids):
    """Each as text, and as the ledger encodes it."""
    found = [text.lower().encode() for text in (*texts, *ids)] + [bytes.fromhex(one) for one in ids]
    for minor in amounts:
        found += [str(minor).encode(), f"{minor / 100:.2f}".encode(), f"{minor / 100:,.2f}".encode(), minor.to_bytes(4, "big")]
    return found


def check(raw, planted, where, sent=""):
    """A digest or a random reference may hold any digits, so long runs of hex count only for ids."""
    whole = unpacked(raw)
    plain = re.sub(rb"[0-9a-f]{16,}|[a-z0-9+/]{60,}", b"", whole.lower())
    found = [mark for mark in planted if mark not in sent.lower().encode()
             and (mark in whole if len(mark) in (16, 32) or not mark.isascii() or b"\0" in mark else mark in plain)]
    expect(not found, f"{where} shows {found}: {raw[:3000]}")


def calls(api, case):
    """Each route of the guests' description, about that account."""
    document = api.get("/v1/guest/openapi.json")
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            body = None
            if method != "get":
                name = operation["requestBody"]["content"]["application/json"]["schema"]["$ref"].split("/")[-1]
                schema = document["components"]["schemas"][name]
                fields = {key: field for key, field in schema.get("properties", {}).items() if key in (*schema.get("required", ()), "result")}
                body = {key: case if key == "case" else BODY[key] if BODY[key] in field.get("enum", [BODY[key]]) else field["enum"][0]
                        for key, field in fields.items()}
            yield method.upper(), path.format(case=case, month=MONTH, document=1, request="abcdef"), body, "{case}" in path or "case" in (body or {})


def page_paths(method, case):
    source = "".join(path.read_text() for path in SITE.glob("*.c"))
    forms = re.findall(r'^    \{"([a-z]+)", "', source.split("tl_guest_account_forms[] = {")[1].split("};")[0], re.MULTILINE)
    expect(len(forms) > 10, f"only {forms} were found")
    return sorted({"/guest" + path.format(case=case, form=form, month=MONTH, document=1, request="abcdef", secret="x")
                   for path in re.findall(rf'\{{"{method}",\s+"([^"]+)"', source) for form in forms})


def sees_nothing(guest, api, own, rivals, planted, searches):
    starts = [*page_paths("GET", own), *(f"/guest/{page}?search={text}" for page in ("accounts", "export") for text in searches)]
    seen = 0
    for page in crawl(guest, *starts, first="/guest/"):
        expect(page.status < 500, f"{page.path} gets {page.status}: {page.text[:500]}")
        expect(all(link.startswith("/guest/") for link in page.links), f"{page.path} leads out: {page.links}")
        check(page.raw, planted, page.path, page.path)
        seen += 1
    expect(seen > 30, f"only {seen} pages were seen")
    for text in searches:
        same(api.get("/v1/guest/accounts", search=text)["total"], 0, f"a search for {text}")
    for rival in rivals:
        for method in ("GET", "POST"):
            for theirs, nobodys in zip(page_paths(method, rival), page_paths(method, MISSING), strict=True):
                if rival in theirs:
                    one, other = (guest.get(path, None) if method == "GET" else guest.post(path, None, answer="approve")
                                  for path in (theirs, nobodys))
                    same((one.status, one.text), (other.status, other.text), f"{method} {theirs}, and a missing account")
        for (method, path, body, named), (_, other_path, other_body, _) in zip(calls(api, rival), calls(api, MISSING), strict=True):
            if named:
                one, other = api.send(method, path, body), api.send(method, other_path, other_body)
                expect(one.status in (403, 404) and one.raw == other.raw, f"{method} {path}: {one.raw}, and for no account: {other.raw}")
    for method, path, body, _ in sorted(calls(api, own), key=lambda call: (call[0], call[1].endswith(("recalls", "returns")))):
        reply = api.send(method, path, body)
        expect(reply.status < 500, f"{method} {path} gets {reply.status}: {reply.raw}")
        check(reply.raw, planted, f"{method} {path}")


def all_else_is_closed(server, guest, api, staff, case):
    answers = set()
    for path, methods in Client(server, None).get("/v1/openapi.json")["paths"].items():
        expect(not path.startswith("/v1/guest/"), f"the host's description has {path}")
        answers |= {api.send(method.upper(), re.sub(r"\{\w+\}", case, path), None if method == "get" else {}, status=403).raw
                    for method, operation in methods.items() if operation.get("security") != []}
    same(len(answers), 1, "different refusals of a guest's token")
    host = server.client("host")
    for method, path, body, _ in calls(api, case):
        host.send(method, path, body, status=200 if path.endswith("openapi.json") else 403)

    # The guest's session, also under the name of the staff's cookie; and the other way around.
    def under(visitor, name_of):
        [(name, _)], [(_, secret)] = (re.findall(r"(tally\w*_[0-9a-f]{8})=(\w+)", one.cookie) for one in (name_of, visitor))
        both = Visitor(server)
        both.cookie = f"{visitor.cookie}; {name}={secret}"
        return both

    curious = under(guest, staff)
    same(under(staff, guest).get("/guest/accounts").path.split("?")[0], "/guest/sign-in", "the host's staff on a guest's page")
    for path in routes("GET", case):
        if not re.match(OPEN_PAGES, path):
            same(curious.get(path).path.split("?")[0], "/sign-in", f"a guest on {path}")
        if not re.match(SHARED, path):
            guest.get("/guest" + path, 404)
    for path in routes("POST", case):
        if not re.match(OPEN_PAGES.replace("|settings/connections/return", ""), path):
            curious.post(path, 401)
        if not re.match(SHARED, path):
            guest.post("/guest" + path, 404)


def users_stay_apart(server, alder, birch, staff):
    link = secret_on(birch.get("/guest/settings/staff").submit("Add and show the link", name="Okapi Clerk", login="okapi", role="clerk"))
    theirs = birch.get("/guest/settings/staff").find("a", "Okapi Clerk").get("href")
    alder.get(theirs, 404)
    for action in ("link", "remove", "role"):
        alder.post(f"{theirs}/{action}", 404, sure="on", role="admin")
    Visitor(server).get(path_of(link)).has("Okapi Clerk")
    alder.post("/guest/settings/tokens/revoke", 422, token=f"{birch.code}/billing")
    staff.get("/settings/staff").lacks("Okapi", "Pat Admin").submit("Add and show the link", name="Pat", login="pat", role="viewer")
    staff.get("/settings/tokens").has("No program has a token")
    door = Visitor(server).get("/guest/sign-in")
    same(len({door.submit("Sign in", 422, organization=code, login="okapi", password="not the right one").text
              for code in (alder.code, birch.code, "256", "0", "acme")}), 1, "different refusals at the door")


def clients(build):
    with Host(build, "agency,admin") as m, Server(m.node) as server:
        alder = invited(server, "Alder Dental", "creditor", "25").accept()
        birch = invited(server, "Birchwood Xylo", "creditor", "31.37").accept()
        alder.place(("A-1", "Ada Works", "1000.00"))
        birch.place(("A-1", "Ada Works", "7777.77"), ("ZEBRA-9", "Quagga Ltd", "4242.42"))
        api, rival = alder.token(), birch.token()
        [own], theirs = ([row["case"] for row in one.get("/v1/guest/accounts")["accounts"]] for one in (api, rival))
        m.node.run("pay", own, "400.00", "--ref", "CHK-1")
        m.node.run("pay", theirs[0], "1313.13", "--ref", "narwhal")
        m.node.run("note", own, "pangolin")
        # The same key is another request for each guest.
        rival.post("/v1/guest/payments", key="k", case="ZEBRA-9", amount_minor=98765, ref="ibex")
        api.post("/v1/guest/payments", key="k", case="A-1", amount_minor=500)
        staff = sign_in(server, "admin")
        users_stay_apart(server, alder, birch, staff)
        planted = marks(("Birchwood", birch.code, "ZEBRA", "Quagga", "narwhal", "ibex", "okapi", "pangolin", "31.37", ": 3137", ":3137"),
                        (777777, 424242, 131313, 98765), theirs)
        # The search would find what is there.
        for page in (birch.get("/guest/export"), birch.get("/guest/settings/file")):
            expect(sum(mark in unpacked(page.raw).lower() or mark in unpacked(page.raw) for mark in planted) > 3, f"{page.path} lacks the marks")
        sees_nothing(alder, api, own, (theirs[0], "ZEBRA-9"), planted, ("Quagga", "ZEBRA"))
        all_else_is_closed(server, alder, api, staff, own)


def agencies(build):
    """South has D-1 before North, and D-2 after it."""
    with Host(build, "creditor,servicer") as m, Server(m.node) as server:
        north = invited(server, "North Recovery", "agency", "20").accept()
        south = invited(server, "Southpaw Law", "law_firm", "37.13").accept()
        api, rival = north.token(), south.token()
        for number, name, first in (("D-1", "Ada Works", south), ("D-2", "Bo Tools", north), ("ZEBRA-9", "Quagga Ltd", south)):
            m.invoice(number, name, "9000.00")
            m.node.run("placement", "offer", number, first.id)
        api.post("/v1/guest/payments", case="D-2", amount_minor=1000, ref="881")
        south.get(south.account("ZEBRA-9").lacks("Record a step of the suit").path + "/suit").submit("Save step", 422, step="served").has("no suit is approved")
        rival.post("/v1/guest/requests", case="ZEBRA-9", kind="suit", until="2026-12-31")
        m.node.run("placement", "answer", m.node.ask("placement", "requests")["requests"][0]["request"], "approve")
        south.account("ZEBRA-9").follow("Record a step of the suit").submit("Save step").has("Have the suit served", "Its deadline")
        rival.post("/v1/guest/payments", case="D-1", amount_minor=131313, ref="narwhal")
        for number, second in (("D-1", north), ("D-2", south)):
            m.node.run("placement", "recall", number)
            m.node.run("placement", "offer", number, second.id)
        rival.post("/v1/guest/payments", case="D-2", amount_minor=98765, ref="ibex")
        rival.post("/v1/guest/payment-reversals", 404, case="D-2", reason="error", payment="881")
        rival.post("/v1/guest/accounts/D-2/documents", name="okapi.txt", file="YQ==")
        rival.post("/v1/guest/licenses", state="TX", number="pangolin", **{"from": "2026-01-01"})
        theirs = rival.get("/v1/guest/accounts/ZEBRA-9")["case"]
        # 48,757 and 36,671 are South's commissions, and 800,235 is the balance that it left.
        planted = marks(("Southpaw", south.code, "ZEBRA", "Quagga", "narwhal", "ibex", "okapi", "pangolin", "37.13", ": 3713", ":3713"),
                        (131313, 98765, 48757, 36671, 800235), [theirs])
        check(json.dumps(api.get("/v1/guest/accounts/D-2")).encode(), planted, "a former account")
        sees_nothing(north, api, "D-2", (), planted, ())
        sees_nothing(north, api, "D-1", (theirs,), planted, ("Quagga", "ZEBRA"))


def guest_walls(build, _):
    clients(build)
    agencies(build)
