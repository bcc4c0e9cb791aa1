"""An OAuth server on loopback, and a relay that takes only its tokens."""
import base64
import hashlib
import http.server
import json
import secrets
import subprocess
import threading
import time
import urllib.parse

from consortium import COMMAND_SECONDS, expect
from mailserver import MailServer, smtp

USER, CLIENT, SECRET = "billing@example.com", "client-1", "s3cret &=+"


def parameters(query):
    return dict(urllib.parse.parse_qsl(query))


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        form = parameters(self.rfile.read(int(self.headers["Content-Length"])).decode())
        code, answer = self.server.introspect(form) if self.path.startswith("/introspect") else self.server.grant(form)
        body = json.dumps(answer).encode()
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


class TokenServer(http.server.ThreadingHTTPServer):
    """Each refresh gives a new refresh token.  The old one ends when the new one is first used, or at once if `strict`."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.codes, self.access, self.refresh, self.issued = {}, set(), set(), []
        self.lifetime, self.strict, self.delay, self.outages, self.refreshes = 3600, False, 0, 0, 0
        self.more = {}  # further members of a grant

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def secret(self):
        self.issued.append(secrets.token_urlsafe(900) + "/+")  # as long as Microsoft's
        return self.issued[-1]

    def consent(self, link, **wrong):
        """What a person does in the browser; gives the address that it ends on."""
        expect(link.startswith(self.url + "/authorize?"), f"the link leads elsewhere: {link}")
        asked = parameters(urllib.parse.urlsplit(link).query) | wrong
        expect((asked["response_type"], asked["client_id"], asked["code_challenge_method"]) == ("code", CLIENT, "S256"), link)
        code = self.secret()
        self.codes[code] = (asked["code_challenge"], asked["redirect_uri"])
        return asked["redirect_uri"] + "?" + urllib.parse.urlencode({"code": code, "state": asked["state"], "session_state": "1"})

    def is_granted(self, form):
        if form["grant_type"] == "authorization_code":
            challenge = base64.urlsafe_b64encode(hashlib.sha256(form["code_verifier"].encode()).digest()).decode().rstrip("=")
            return self.codes.pop(form["code"], None) == (challenge, form["redirect_uri"])
        self.refreshes += 1
        if form["refresh_token"] not in self.refresh:
            return False
        self.refresh = set() if self.strict else {form["refresh_token"]}
        time.sleep(self.delay)
        return True

    def grant(self, form):
        if self.outages:
            self.outages -= 1
            return 503, {}
        if form["client_id"] != CLIENT or form.get("client_secret") != SECRET:
            return 401, {"error": "invalid_client"}
        if not self.is_granted(form):
            return 400, {"error": "invalid_grant", "error_description": f"not valid: {form}", "error_codes": [50173]}
        access, refresh = self.secret(), self.secret()
        self.access.add(access)
        self.refresh.add(refresh)
        return 200, {"token_type": "Bearer", "access_token": access, "refresh_token": refresh, "expires_in": self.lifetime} | self.more

    def introspect(self, form):
        return 200, {"active": str(form["token"] in self.access).lower(), "email": USER}

    def revoke(self):
        self.access.clear()
        self.refresh.clear()

    def shows_no_secret(self, text):
        expect(not any(one[:20] in text for one in self.issued) and "s3cret" not in text, f"a secret is shown: {text[:2000]}")


class TokenRelay(MailServer):
    """It offers only XOAUTH2.  `refusal` is its answer to every login, if set."""

    def __init__(self, folder, tokens):
        super().__init__(folder, tls=True, login=(USER, None))
        self.tokens, self.refusal = tokens, None

    def _session(self):
        smtp.SMTP.line_length_limit = 12288  # RFC 4954 allows that much for a login
        session = super()._session()
        session._auth_methods = {"XOAUTH2": session._auth_methods["XOAUTH2"]}
        return session

    async def auth_XOAUTH2(self, server, _words):
        await server.push("334 ")
        said = base64.b64decode(await server._reader.readline()).decode()
        self.logins.append(said)
        valid = not self.refusal and any(said == f"user={USER}\1auth=Bearer {one}\1\1" for one in self.tokens.access)
        return smtp.AuthResult(success=valid, handled=False, message=self.refusal)


def settings(acme, tokens, relay, *more, mailbox="maildir:replies"):
    """Every address is on loopback, so that no preset is ever contacted."""
    (acme.dir / "client.secret").write_text(SECRET)
    (acme.dir / "client.secret").chmod(0o600)
    lines = [f"from: {USER}", "login: microsoft", f"client_id: {CLIENT}", "client_secret_file: client.secret",
             f"authorize_url: {tokens.url}/authorize", f"token_url: {tokens.url}/token", f"smtp: {relay.url}",
             f"ca_file: {relay.ca_file}", f"mailbox: {mailbox}", *more]
    return ('live: true\ntime_zone: America/Chicago\nsender: {name: Acme, address: "12 Mill Road, Albany, NY 12207"}\n'
            "letters: {folder: letters}\nemail:\n" + "".join(f"  {line}\n" for line in lines))


def login(acme, tokens, browser=None, **wrong):
    """Runs `send login`, and pastes the address unless a `browser` opens it.  Gives the exit code and the messages."""
    with acme.start_tally("send", "login", stdin=subprocess.PIPE) as process:
        try:
            address = tokens.consent(process.stdout.readline().strip(), **wrong)
            if browser:
                browser(address)
            out, said = process.communicate(None if browser else address + "\n", timeout=COMMAND_SECONDS)
        finally:
            process.kill()
    tokens.shows_no_secret(out + said)
    return process.returncode, said
