"""What the four sets of books share: a server on loopback with faults, OAuth, and the bookkeeper's methods.

Amounts are minor units, days are datetime.date, and ids are those that the connector reports."""
import base64
import collections
import email.utils
import hashlib
import http.server
import json
import pathlib
import secrets
import threading
import time
import urllib.parse

CLIENT, SECRET = "client-1", "s3cret &=+"
# `kind` is what Books.kind_of says: "token", "list" for the first page of a listing, "next" for a later one, "write" or "other".
Request = collections.namedtuple("Request", "method path query headers body kind")
# `body` is bytes, or a value for JSON.
Answer = collections.namedtuple("Answer", "code body headers", defaults=({},))
RATE_LIMIT, ERROR_IN_200, LOST_ANSWER, DENIED = "rate limit", "error in 200", "lost answer", "denied"


class NotApplicable(Exception):
    """This system has no such thing."""


class Handler(http.server.BaseHTTPRequestHandler):
    def handle_any(self):
        books, url = self.server.books, urllib.parse.urlsplit(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
        request = Request(self.command, url.path, urllib.parse.parse_qsl(url.query, keep_blank_values=True), self.headers, body, "")
        answer = books.serve(request._replace(kind=books.kind_of(request)))
        if answer is None:
            return
        is_bytes = isinstance(answer.body, bytes)
        body = answer.body if is_bytes else books.dumps(answer.body).encode()
        try:
            self.send_response(answer.code)
            for name, value in ({"Content-Type": "application/json", "Content-Length": len(body)} | answer.headers).items():
                self.send_header(name, str(value))
            self.end_headers()
            self.wfile.write(body)
        except ConnectionError:
            pass  # the test killed the client

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = handle_any

    def date_time_string(self, _timestamp=None):
        return email.utils.formatdate(self.server.books.now(), usegmt=True)

    def log_message(self, *_):
        pass


class Books:
    vendor = ""
    account = ""  # takes payments
    page_size = None  # a smaller limit than the vendor's

    def __init__(self, folder):
        self.folder, self.requests, self.faults, self.lock_of_state = pathlib.Path(folder), [], [], threading.RLock()
        self.now = time.time
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.books, self.url = self, f"http://127.0.0.1:{self.server.server_port}"

    def __enter__(self):
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.server.shutdown()
        self.server.server_close()

    def fault(self, when, what, times=1):
        """For the next requests of the kind `when`, or for which it is true.  A function `what` runs before the answer."""
        self.faults += [(when if callable(when) else lambda request: request.kind == when, what)] * times

    def serve(self, request):
        with self.lock_of_state:
            self.requests.append(request)
            at = next((i for i, (when, _) in enumerate(self.faults) if when(request)), None)
            what = self.faults.pop(at)[1] if at is not None else None
            if what == RATE_LIMIT:
                return self.rate_limit()
            if what == ERROR_IN_200:
                return self.error_in_200(request)
            if what == DENIED:
                return Answer(403, b"Forbidden")
            if callable(what):
                what()
            answer = self.answer(request)
            return None if what == LOST_ANSWER else answer

    def secret_file(self, secret):
        path = self.folder / f"{self.vendor}.secret"
        path.write_text(secret + "\n")
        return str(path)

    # The vendor's side.
    def kind_of(self, request):
        raise NotImplementedError

    def answer(self, request):
        raise NotImplementedError

    def dumps(self, value):
        return json.dumps(value)

    def rate_limit(self):
        return Answer(429, {}, {"Retry-After": 3600})

    def error_in_200(self, _request):
        return Answer(200, b"<html>Down for maintenance</html>", {"Content-Type": "text/html"})

    # The bookkeeper's side.  Every system has access, connect, add_customer, add_invoice, pay, add_credit, apply_credit, void,
    # balances, payments, revoke and switch_company.
    def lacks(self, *_, **__):
        raise NotApplicable

    delete_payment = delete = renumber = set_due = merge = lock = expire_tokens = lacks

    def forget_idempotency_keys(self):
        pass


class Grants:
    """An OAuth server's state.  A refresh token rotates with each use, and the one before it works for `grace` seconds more."""

    def __init__(self, books, lifetime, grace):
        self.books, self.lifetime, self.grace = books, lifetime, grace
        self.codes, self.access, self.refresh, self.issued = {}, {}, {}, []

    def new_secret(self):
        self.issued.append(secrets.token_urlsafe(40))
        return self.issued[-1]

    def consent(self, link, company, **more):
        """What a person does in the browser; gives the address that it ends on."""
        asked = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(link).query))
        assert link.startswith(self.books.url) and (asked["response_type"], asked["client_id"]) == ("code", CLIENT), link
        code = self.new_secret()
        self.codes[code] = (asked, company)
        return asked["redirect_uri"] + "?" + urllib.parse.urlencode({"code": code, "state": asked["state"], **more})

    def company_of_grant(self, form):
        if form.get("grant_type") == "authorization_code":
            asked, company = self.codes.pop(form.get("code"), ({}, None))
            digest = hashlib.sha256(form.get("code_verifier", "").encode()).digest()
            challenge = base64.urlsafe_b64encode(digest).decode().rstrip("=")
            fits = asked.get("code_challenge", challenge) == challenge and asked.get("redirect_uri") == form.get("redirect_uri")
            return company if fits else None
        company, ends = self.refresh.get(form.get("refresh_token"), (None, 0))
        if ends < self.books.now():
            return None
        self.refresh[form["refresh_token"]] = (company, min(ends, self.books.now() + self.grace))
        return company

    def grant(self, request, secret=None, **more):
        form = dict(urllib.parse.parse_qsl(request.body.decode()))
        if (form.get("client_id"), form.get("client_secret")) != (CLIENT, secret):
            return Answer(401, {"error": "invalid_client"})
        company = self.company_of_grant(form)
        if company is None:
            return Answer(400, {"error": "invalid_grant"})
        access, refresh = self.new_secret(), self.new_secret()
        self.access[access], self.refresh[refresh] = (company, self.books.now() + self.lifetime), (company, float("inf"))
        return Answer(200, {"token_type": "bearer", "access_token": access, "refresh_token": refresh, "expires_in": self.lifetime, **more})

    def company_of(self, request):
        """None: the request has no valid token."""
        company, ends = self.access.get(request.headers.get("Authorization", "").removeprefix("Bearer "), (None, 0))
        return company if ends > self.books.now() else None

    def revoke(self):
        self.access.clear()
        self.refresh.clear()
