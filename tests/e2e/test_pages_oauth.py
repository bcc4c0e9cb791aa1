"""An admin signs in to the mailbox on the pages, sees when that has ended, and cannot have the token sent elsewhere."""
import pathlib
import types

import paging
import serving
from consortium import expect
from test_pages_settings import SENDING, outcome, routine, settled
from tokenserver import CLIENT, SECRET, USER, TokenRelay, TokenServer, settings


def link_of(admin):
    return settled(admin, SENDING).find("a", "Open the sign-in page").get("href")


def signing_in(admin, tokens, relay):
    page = settled(admin, SENDING).has("Not signed in")
    page.submit("Save and sign in", 422, login="google", client_id="other").has("client secret")
    expect("Done" in outcome(page, "Save and sign in", account=USER, client_id=CLIENT, client_password=SECRET), "nothing was saved")
    link = link_of(admin)
    admin.get(SENDING).submit("Finish sign-in", 422, ended_on="localhost").has("whole address")
    refused = admin.get(SENDING).submit("Finish sign-in", 422, ended_on=tokens.consent(link, state="other")).has("wrong state")
    tokens.shows_no_secret(refused.raw.decode())
    expect("Done" in outcome(admin.get(SENDING), "Finish sign-in", ended_on=tokens.consent(link)), "the sign-in failed")
    page = admin.get(SENDING).has("Signed in").lacks("Finish sign-in")
    said = outcome(page, "Send a test email", to="me@example.com")
    expect("left, but the incoming server failed" in said and len(relay.messages) == 1, said)


def pages_oauth(build, _):
    with serving.Creditor(build) as acme, serving.Server(acme.node) as server, TokenServer() as tokens, \
            TokenRelay(acme.base, tokens) as relay:
        folder = pathlib.Path(acme.node.dir)
        file = folder / "send.yaml"
        # The relay stands where an IMAP server should, so the mailbox cannot be read.
        file.write_text(settings(types.SimpleNamespace(dir=folder), tokens, relay, mailbox=f"imaps://127.0.0.1:{relay.port}"))
        (folder / "client.secret").write_text("outdated")
        acme.load([("I1", "C1", 9, "100.00")])
        admin = paging.sign_in(server, "admin")
        with routine(acme):
            tokens.more = {"refresh_token_expires_in": 86400}
            signing_in(admin, tokens, relay)
            admin.get("/").has("when the sign-in to your mailbox runs out", "Sign in again")
            tokens.revoke()
            expect("Settings > Sending" in outcome(admin.get(SENDING), "Send a test email", to="me@example.com"), "no remedy")
        acme.node.run("run", "--once", check=False)
        admin.get(SENDING).has("Not signed in")
        admin.get("/").has("Settings > Sending")
        admin.get(SENDING).submit("Save mail server", smtp=relay.url)
        acme.node.run("run", "--once", check=False)
        expect("login" not in file.read_text() and "token_url" not in file.read_text(), f"the token is still used: {file.read_text()}")
        for path in (acme.home / "routine.log", server.log, *(folder / "records").glob("*.*")):
            tokens.shows_no_secret(path.read_bytes().decode("latin-1"))
