"""Staff sign in with links, passwords and codes; roles, seats and removals hold, also across a restore."""
import base64
import concurrent.futures
import contextlib
import hmac
import pathlib
import re
import sqlite3
import time
import urllib.parse

from consortium import expect, wait_until
from paging import PASSWORD, Visitor, invite, sign_in
from receivables import same
from serving import Client, Creditor, Server

SCRIPT = "<script>alert(1)</script>"
WRONG = "the login, the password or the code is wrong"


def code_of(key, step):
    """RFC 6238."""
    mac = hmac.digest(base64.b32decode(key), step.to_bytes(8, "big"), "sha1")
    return f"{(int.from_bytes(mac[mac[19] & 15:][:4], 'big') & 0x7fffffff) % 10 ** 6:06}"


def enter(server, login, password=PASSWORD, code="", status=200):
    return Visitor(server).get("/sign-in?next=/account").submit("Sign in", status, login=login, password=password, code=code)


def is_in(visitor):
    return visitor.get("/account").path == "/account"


def secret_of(page):
    return next(page.main.all("code")).text


def accounts(m):
    return {row.get("login"): row for row in m.node.ask("staff", "list")}


def refused(m, code, text, *words):
    done = m.node.run("staff", *words, check=False)
    expect(done.returncode == code and text in " ".join(done.stderr.split()), f"staff {words}: {done.returncode} {done.stderr}")


def in_records(m, sql, *values):
    with contextlib.closing(sqlite3.connect(f"{m.node.dir}/records/records.db", timeout=60)) as db, db:
        return db.execute(sql, values).fetchall()


def first_admin(m, server):
    path = urllib.parse.urlsplit(m.link).path
    admin = Visitor(server)
    admin.get(path)
    page = admin.get(path)
    chosen = {"name": SCRIPT, "login": " Ada@Example.com ", "password": PASSWORD, "password_again": PASSWORD}
    for change, says in (({"password": "short", "password_again": "short"}, "at least 12"), ({"password_again": "other"}, "differ"),
                         ({"login": "two words"}, "one word"), ({"login": "staff-3"}, "name of a seat")):
        page.submit("Save and sign in", 422, **chosen | change).has(says)
    page.submit("Save and sign in", None, **chosen)
    admin.get("/account").has(SCRIPT, "ada@example.com", "Admin")
    Visitor(server).get(path, 404).has("was used or has expired")
    return admin


def adding(m, server, admin):
    form = admin.get("/settings/staff").has(SCRIPT, "You can add 11 more").form("Add and show", name="Bo Reed", login="bo", role="clerk")
    link = secret_of(form.send())
    expect(link.startswith(f"{server.url}/welcome/"), f"the link is {link}")
    form.send().lacks(link, "already in use")
    admin.get("/settings/staff").submit("Add and show", 422, name="Other", login="BO", role="viewer").has("already in use")
    bo = Visitor(server)
    bo.get(urllib.parse.urlsplit(link).path).has("Bo Reed").submit("Save and sign in", None, password=PASSWORD, password_again=PASSWORD)
    same([accounts(m)["bo"][key] for key in ("role", "seat", "state")], ["clerk", "staff-2", "active"], "the new account")
    for path in ("/settings/staff", "/settings/staff/staff-1", "/settings/tokens", "/compliance/reads"):
        bo.get(path, 403)
    for path in ("staff", "staff/staff-2/role", "staff/staff-1/link", "staff/staff-1/remove", "tokens", "tokens/revoke"):
        bo.post(f"/settings/{path}", 403, role="admin", name="x", login="x", sure="on", rights="read")
    admin.get("/settings/staff").follow("Bo Reed").submit("Save the role", role="compliance").has("is now compliance")
    bo.get("/compliance/reads")
    own = admin.get("/settings/staff/staff-1")
    own.submit("Save the role", 422, role="manager").has("last admin")
    own.submit("Remove this account", 422, sure="on").has("last admin")
    return bo


def passwords(server, bo):
    other = enter(server, "BO").visitor
    page = bo.get("/account")
    new = "crème brûlée at noon"
    page.submit("Change password", 422, password="not my password", new_password=new, new_password_again=new).has("is wrong")
    page.submit("Change password", password=PASSWORD, new_password=new, new_password_again=new).has("password is changed")
    expect(is_in(bo) and not is_in(other), "a new password must end the other sessions, and only those")
    enter(server, "bo", status=422)
    copy = Visitor(server)
    page = enter(server, "bo", "cre\u0300me bru\u0302le\u0301e at noon")
    copy.cookie = page.visitor.cookie
    page.submit("Sign out")
    expect(not is_in(copy), "a session outlives signing out")


def codes(server):
    cy = sign_in(server, "viewer", "Cy")
    page = cy.get("/account").follow("Set up an app")
    key, step = secret_of(page).replace(" ", ""), int(time.time()) // 30
    page = page.submit("Turn codes on", 422, password=PASSWORD, code=code_of(key, step - 100)).has("code is wrong")
    step = int(time.time()) // 30
    page.submit("Turn codes on", password=PASSWORD, code=code_of(key, step)).has("now takes a code")
    for code in ("", code_of(key, step), code_of(key, step + 100)):
        enter(server, "cy", code=code, status=422)
    step = max(step + 1, int(time.time()) // 30)
    page = enter(server, "cy", code=code_of(key, step))
    enter(server, "cy", code=code_of(key, step), status=422)
    stored = b"".join(path.read_bytes() for path in pathlib.Path(server.node.dir, "records").glob("records.db*"))
    for secret in (key.encode(), base64.b32decode(key), PASSWORD.encode(), cy.cookie.split("=")[1].encode()):
        expect(secret not in stored, f"the records have {secret}")
    refused = page.submit("Turn codes off", None, password="not the password")
    expect([one.get("id") for one in refused.main.all("input") if one.get("aria-invalid")] == ["confirm"], "another form's field is marked")
    page.submit("Turn codes off", password=PASSWORD)
    enter(server, "cy")


def guessing(server):
    """Tries that come at once count too."""
    sign_in(server, "viewer", "Di")
    for login in ("nobody", "di"):
        with concurrent.futures.ThreadPoolExecutor(7) as pool:
            texts = [page.text.lower() for page in pool.map(lambda n, who=login: enter(server, who, f"guess {n}", status=422), range(7))]
        same((sum(WRONG in text for text in texts), sum("too many tries" in text for text in texts)), (5, 2), f"guesses at {login}")
    enter(server, "di", status=422).has("Too many tries")


def time_passes(m, server):
    in_records(m, "UPDATE staff_try SET last_s = last_s - 61")
    enter(server, "nobody", status=422).has("is wrong")
    enter(server, "nobody", status=422).has("in 2 minutes")
    di = enter(server, "di").visitor
    in_records(m, "UPDATE staff_session SET seen_s = seen_s - 1801 WHERE staff = ?", accounts(m)["di"]["id"])
    expect(not is_in(di), "a session outlives half an hour without use")


def forged(m, server):
    """Whoever can only write to the records gets no role."""
    di = enter(server, "di").visitor
    ids = {login: row["id"] for login, row in accounts(m).items()}
    in_records(m, "UPDATE staff_session SET staff = ? WHERE staff = ?", ids["ada@example.com"], ids["di"])
    expect(not is_in(di), "a session moved to an admin works")
    di = enter(server, "di").visitor
    in_records(m, "UPDATE staff SET role = 5 WHERE login = 'di'")
    expect(not is_in(di) and accounts(m)["di"]["state"] == "invalid", "a role written into the records counts")
    refused(m, 11, "another program has changed", "link", "di")
    m.node.run("staff", "remove", "di")


def tokens(m, server, admin):
    page = admin.get("/settings/tokens").has("No program has a token")
    page.submit("Create the token", 422, name="My System").has("lowercase")
    page.submit("Create the token", 422, name="crm", rights=None).has("Choose what")
    client = Client(server, secret_of(page.submit("Create the token", name="crm", rights=["read", "vault"])))
    client.get("/v1/cases")
    same([(row["rights"], row["key"]) for row in m.node.ask("token", "list")], [("read,vault", "serve")], "the token")
    admin.get("/settings/tokens").lacks("tally_").submit("Revoke").has("is revoked")
    client.get("/v1/cases", 401)


def as_seat(m, seat):
    words = m.node.command("status")
    words[words.index("--key") + 1] = f"{m.node.dir}/keys/seats/{seat}.key"
    return m.tool(*words[1:], check=False).returncode


def seats(m, server, admin, bo):
    admin.get("/settings/staff/staff-2").submit("Remove this account", sure="on").has("Former staff")
    expect(not is_in(bo) and as_seat(m, "staff-2") == 0, "the pages end a session, and cannot revoke a key")
    m.node.run("staff", "remove", "bo")
    expect(as_seat(m, "staff-2") != 0, "the command does not revoke the seat")
    m.node.run("key", "revoke", f"{m.node.dir}/keys/seats/staff-5.key.pub")
    given = [m.node.ask("staff", "add", role="viewer")["seat"] for _ in range(7)]
    same(given, [f"staff-{n}" for n in range(6, 13)], "seats after those that were held or revoked")
    refused(m, 2, "tally staff seats --add", "add", "bo", "--role", "clerk")
    refused(m, 2, "room for", "seats", "--add", "128")
    m.node.run("staff", "seats", "--add", "3", "--dir", m.node.dir)
    sign_in(server, "clerk", "Bo").get("/compliance")
    same([(row["seat"], row["state"]) for row in m.node.ask("staff", "list") if row.get("login") == "bo"],
         [("staff-13", "active"), ("staff-2", "removed")], "a login that came back")
    books = [path.name for path in pathlib.Path(m.node.dir, "records").glob("book-*.db")]
    same(len(books), 1, f"reporting databases {books}")


def new_keys(m, server):
    """Seats give way to new ones, and a link moves an account."""
    m.tool("keygen", m.node.dir, "--rotate", "author")
    refused(m, 6, "differs from the ledger", "seats", "--add", "1")
    m.node.run("members", "propose", "--replace", m.node.dir)
    wait_until(lambda: as_seat(m, "staff-16") == 0, 60, "the new seats")
    for name in ("main", "serve"):
        successor = pathlib.Path(m.node.dir, f"keys/author-{name}.next.key")
        if successor.exists():
            successor.replace(successor.with_name(f"author-{name}.key"))
    server.stop()
    server.start()
    enter(server, "ada@example.com", status=403).has("new sign-in link")
    same(m.node.ask("staff", "link", "ada@example.com")["seat"], "staff-16", "the seat after new keys")


def a_restore(m, server, admin):
    link = invite(m.node, "admin", "Late")
    m.tool("backup", "keygen", f"{m.base}/backup.key")
    m.tool("backup", "make", m.node.dir, f"{m.base}/acme.backup", "--for", f"{m.base}/backup.key.pub")
    admin.get("/node").has("The system is working", "There is no other copy").lacks("Never")
    m.node.run("staff", "remove", "cy")
    m.node.stop()
    admin.get("/node").has("Your system is down", "acme")
    server.stop()
    pathlib.Path(m.node.dir).rename(m.home / "lost")
    m.tool("restore", f"{m.base}/acme.backup", m.node.dir, "--secret", f"{m.base}/backup.key", "--alone")
    m.start()
    server.start()
    expect(not is_in(admin), "a session outlives a restore")
    enter(server, "cy", status=422)
    admin.get(link, 404)
    link = urllib.parse.urlsplit(m.node.ask("staff", "link", "ada@example.com")["link"]).path
    expect(not is_in(admin), "a new link revives an old session")
    enter(server, "ada@example.com", status=422)
    admin.get(link).submit("Save and sign in", None, password=PASSWORD, password_again=PASSWORD)
    admin.get("/settings/staff").has("Needs a new link")


class Founded(Creditor):
    """It keeps the link that `tally init` prints."""

    def tool(self, *words, **options):
        done = super().tool(*words, **options)
        if words[0] == "init":
            self.link = re.search(r"http://127.0.0.1:7480/welcome/\w+", done.stdout)[0]
        return done


def staff(build, _):
    same(code_of(base64.b32encode(b"12345678901234567890"), 59 // 30), "287082", "RFC 6238, appendix B")
    with Founded(build) as m, Server(m.node) as server:
        admin = first_admin(m, server)
        bo = adding(m, server, admin)
        passwords(server, bo)
        codes(server)
        guessing(server)
        time_passes(m, server)
        forged(m, server)
        tokens(m, server, admin)
        seats(m, server, admin, bo)
        a_restore(m, server, admin)
        new_keys(m, server)
