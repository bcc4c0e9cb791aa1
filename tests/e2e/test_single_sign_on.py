"""A person whom a welcome link has bound signs in through the identity provider, and nobody else does."""
import contextlib
import pathlib
import re
import time
import urllib.parse

import paging
from consortium import expect, free_ports
from identity_providers import CLIENT, SECRET, Imitation
from paging import PASSWORD, Visitor
from receivables import same
from serving import Creditor, Server

PEOPLE = {"dana": "dana@acme.example", "robin": "robin@acme.example", "mallory": "dana@acme.example"}
BUTTON = "Sign in through your organization"


@contextlib.contextmanager
def pages(acme, provider):
    port = free_ports(1)[0]
    secret = pathlib.Path(acme.node.dir, "sign-on.secret")
    secret.write_text(SECRET)
    secret.chmod(0o600)
    provider.set_up(f"http://127.0.0.1:{port}/sign-in/provider/return", PEOPLE)
    server = Server(acme.node, f"listen: 127.0.0.1:{port}\nsecond_factor: required\nsingle_sign_on:\n  issuer: {provider.issuer}\n"
                    f"  client_id: {CLIENT}\n  secret_file: sign-on.secret\n  second_factor: true\n  passwords: false\n")
    server.provider = provider
    server.start(port)
    try:
        yield server
    finally:
        server.stop()


def way_back(visitor, start, person, **lies):
    link = next(a for a in visitor.get(start).main.all("a") if a.text.startswith(BUTTON))
    back = urllib.parse.urlsplit(visitor.server.provider.answer(visitor.get(link.get("href"), 303).headers["Location"], person, **lies))
    return f"{back.path}?{back.query}"


def enter(server, person, start="/sign-in", status=200, **lies):
    visitor = Visitor(server)
    visitor.get(way_back(visitor, start, person, **lies), status)
    expect((visitor.get("/account").path == "/account") == (status == 200), f"{person} with {lies}: {server.log.read_text()}")
    return visitor


def binds_by_link(server):
    node = server.node
    enter(server, "dana", status=403)
    admin = enter(server, "dana", urllib.parse.urlsplit(node.ask("staff", "add", role="admin")["link"]).path)
    enter(server, "dana").get("/account").has("dana@acme.example", "through your organization")
    enter(server, "mallory", status=403)  # who has the same email address
    made = admin.get("/settings/staff").submit(next(b.text for b in admin.get("/settings/staff").main.all("button") if "dd" in b.text or "nvite" in b.text),
                                               name="Robin Vale", login="robin", role="viewer")
    link = re.search(r"/welcome/\w+", made.text)[0]
    Visitor(server).post(link, 422, password=PASSWORD, password_again=PASSWORD).has("Passwords are turned off")
    enter(server, "dana", link, 403)
    robin = enter(server, "robin", link)
    node.run("staff", "remove", "robin")
    same(robin.get("/account").path.split("?")[0], "/sign-in", "a removed person's page")
    enter(server, "robin", status=403)


def counts_only_in_its_browser(server):
    visitor, other = Visitor(server), Visitor(server)
    back = way_back(visitor, "/sign-in", "dana")
    way_back(other, "/sign-in", "dana")
    for stranger in (other, Visitor(server)):
        stranger.get(back, 403)
    visitor.get(back)


def lets_the_operator_in(server):
    page = Visitor(server).get(paging.invite(server.node, "admin", "Sam Reed"))
    same(page.submit("Save and sign in", password=PASSWORD, password_again=PASSWORD).path, "/account/codes", "where a shell's link leads")
    Visitor(server).post("/sign-in", 422, login="sam.reed", password=PASSWORD).has("Passwords are turned off")


def single_sign_on(build, _rng):
    with Creditor(build) as acme, Imitation(acme.home) as provider, pages(acme, provider) as server:
        binds_by_link(server)
        counts_only_in_its_browser(server)
        lets_the_operator_in(server)
        for lie in ({"aud": "another"}, {"aud": [CLIENT, "another"]}, {"nonce": "another"}, {"iss": "https://example.com"}, {"sub": ""},
                    {"exp": int(time.time()) - 600}, {"key": provider.other_key}, {"alg": "none"}, {"alg": "HS256"}):
            enter(server, "dana", status=403, **lie)
        enter(server, "dana", aud=[CLIENT])
