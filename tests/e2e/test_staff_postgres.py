"""Accounts, sessions and the page Compliance work with the records and the reporting database in PostgreSQL."""
import copy
import functools

import postgres
from consortium import expect
from guesting import invited
from paging import sign_in
from serving import Server
from test_compliance_pages import AGENCY, break_rules, duties, ledger_of, place, reads
from test_large_ledger import beside, figures
from test_staff import codes, guessing


def a_guest(server):
    guest = invited(server, "Alder Dental", "creditor", "25").accept()
    guest.get("/guest/settings/staff").follow("Pat Admin")
    api = guest.token()
    api.get("/v1/guest/summary")
    sign_in(server, "compliance").get("/compliance/reads")
    server.node.run("guest", "end", "Alder Dental", "--days", "0")
    api.get("/v1/guest/summary", 401)


def as_if_large(node, database):
    """A second server shows the figures that the first has stored."""
    own = copy.copy(node)
    own.command = functools.partial(node.command, key=f"{node.dir}/keys/author-serve.key")  # TALLY_BOOK is for that key alone
    servers = [Server(own, "large_from: 1\n") for _ in range(2)]
    for server in servers:
        server.environment = server.environment | {"TALLY_BOOK": database.connection()}
    with servers[0], servers[1]:
        servers[0].node = node
        admin = sign_in(servers[0])
        first = figures(admin, "/portfolio")[0]
        stored = "SELECT count(*) FROM tallystick.stored_figure WHERE value IS NOT NULL"
        expect(database.psql(stored) != [["0"]], "no figures are stored")
        second, aged = figures(beside(admin, servers[1]), "/portfolio")
        expect(aged and second == first, f"the second server has other figures: {first}\n{second}")
        for path in ("/", "/search?q=nobody", "/customers?find=a", "/cases?stage=ended", "/queue"):
            admin.get(path)
        admin.post("/sending/pause", None)
        admin.post("/sending/resume", None)


def staff_postgres(build, _):
    with postgres.Server() as database, ledger_of(build, seats=None) as ledger:
        place(ledger)
        node = ledger[AGENCY]
        node.stop()
        ledger.environment["PGPASSWORD"] = postgres.PASSWORD
        with open(f"{node.dir}/tallyd.conf", "a", encoding="utf-8") as file:
            file.write(f"records: postgresql://tally@/ledger?host={database.base}\n")
        ledger.start(AGENCY)
        break_rules(ledger)
        server = Server(node)
        server.environment = server.environment | {"TALLY_BOOK": database.connection()}
        with server:
            duties(ledger, sign_in(server, "viewer"))
            codes(server)
            guessing(server)
            node.run("staff", "remove", "di")
            reads(ledger, server, sign_in(server, "compliance"))
            a_guest(server)
        as_if_large(node, database)
