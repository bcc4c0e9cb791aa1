"""Failed sign-ins are limited for each client of a proxy, on the pages and the portal, and opting out never is."""
import concurrent.futures

import paging
import portaling
from consortium import expect
from receivables import same
from serving import Creditor, Server

ATTEMPTS = 20


def status(server, path, client):
    return paging.Visitor(server).send("GET", path, None, None, {"X-Forwarded-For": client} if client else {}).status


def exhaust(server, path, wrong):
    """All at once, each with another made-up address before the proxy's."""
    with concurrent.futures.ThreadPoolExecutor(ATTEMPTS + 10) as pool:
        got = list(pool.map(lambda n: status(server, f"{path}{n}", f"198.51.100.{n}, 192.0.2.1"), range(ATTEMPTS + 10)))
    expect(set(got) == {wrong, 429} and got.count(wrong) >= ATTEMPTS, f"the attempts get {got}")
    same([status(server, f"{path}0", client) for client in ("192.0.2.2", None)], [wrong] * 2, "other clients")


def sign_in_limit(build, _rng):
    with Creditor(build) as acme, Server(acme.node) as server, portaling.Portal(acme.node) as portal:
        link = paging.invite(acme.node, "clerk")
        same({status(server, link, "192.0.2.1") for _ in range(ATTEMPTS + 2)}, {200}, "attempts that do not fail")
        exhaust(server, "/welcome/wrong", 404)
        same(status(server, "/sign-in", "192.0.2.1"), 200, "the form")
        exhaust(portal, "/l/wrong", 422)
        expect(status(portal, "/stop/wrong", "192.0.2.1") != 429, "opting out is limited")
