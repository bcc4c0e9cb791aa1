"""`tally https` puts the pages and the portal behind real Caddy, which listens on loopback and uses only its own authority."""
import contextlib
import http.client
import json
import os
import pathlib
import socket
import ssl
import subprocess
import urllib.parse

from consortium import COMMAND_SECONDS, expect, free_ports, wait_until
from paging import PASSWORD
from receivables import same
from serving import Creditor, Server, program
from test_doctor import examine

PAGES, PORTAL, OWN = "ledger.localhost", "pay.localhost", "own.localhost"
ATTEMPTS = 20
# An owner's file.  Its last site is like the one that Debian ships.
CADDYFILE = """{{
	admin off
	skip_install_trust
	default_bind 127.0.0.1
	http_port {plain}
	https_port {port}
	storage file_system {folder}/data
}}
https://own.localhost:{port} {{
	tls internal
	respond "the owner's"
}}
:{plain} {{
	respond "welcome"
}}"""


class Caddy:
    def __init__(self, acme):
        self.program, self.folder, self.node = program("caddy"), acme.home / "caddy", acme.node
        self.port, self.plain = free_ports(2)
        self.file, self.log = self.folder / "Caddyfile", acme.home / "caddy.log"
        self.root = self.folder / "data/pki/authorities/local/root.crt"
        self.folder.mkdir()
        self.file.write_text(CADDYFILE.format(port=self.port, plain=self.plain, folder=self.folder))
        self.file.chmod(0o640)
        acme.environment["PATH"] = f"{pathlib.Path(self.program).parent}:{os.environ['PATH']}"

    def files(self):
        paths = (*self.folder.glob("tallystick/*"), self.file, *pathlib.Path(self.node.dir).glob("*.yaml"))
        return {path: (path.read_bytes(), path.stat().st_mode) for path in paths}

    def set_up(self, code=0, **options):
        done = self.node.run("https", check=False, caddyfile=self.file, **options)
        same(done.returncode, code, f"the exit code after {done.stderr}")
        return done.stdout + done.stderr

    @contextlib.contextmanager
    def running(self):
        home = dict.fromkeys(("HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"), str(self.folder))
        with self.log.open("ab") as log, subprocess.Popen([self.program, "run", "--config", self.file], env=home, stderr=log) as process:
            try:
                wait_until(lambda: self.answers(PAGES) and self.answers(PORTAL) and self.answers(OWN), COMMAND_SECONDS, "Caddy")
                yield
            finally:
                process.terminate()

    def answers(self, name):
        with contextlib.suppress(OSError):
            return self.ask(name, "/style.css")
        return None

    def ask(self, name, path, form=None, client="127.0.0.1", **headers):
        """(status, headers, text), with the certificate checked for that name."""
        with contextlib.closing(http.client.HTTPConnection(name, self.port)) as line:
            plain = socket.create_connection(("127.0.0.1", self.port), COMMAND_SECONDS, (client, 0))
            line.sock = ssl.create_default_context(cafile=self.root).wrap_socket(plain, server_hostname=name)
            if form is not None:
                headers |= {"Content-Type": "application/x-www-form-urlencoded", "Origin": f"https://{name}:{self.port}"}
            line.request("GET" if form is None else "POST", path, form and urllib.parse.urlencode(form), headers)
            answer = line.getresponse()
            return answer.status, answer.headers, answer.read().decode()


def refusals(caddy, names):
    """None of these changes a file.  The public names are never loaded."""
    before = caddy.files()
    plan = json.loads(caddy.set_up(pages="Ledger.Example.COM", portal="https://pay.example.com/", dry_run=True, json=True))
    same((plan["pages"], plan["authority"], len(plan["sites"])), ("https://ledger.example.com", "public", 2), "the plan")
    expect("tls internal" not in json.dumps(plan), f"public names get the local authority: {plan}")
    for cause, options in (("--local", {"pages": PAGES}), ("not a host name", {"pages": "a.example.com {\nrespond"}),
                           ("not a host name", {"portal": "pay.example.com/debts"}), ("--pages", {}),
                           ("different names", {"pages": PAGES, "portal": PAGES, "local": True}),
                           ("ambiguous site", names | {"portal": f"{OWN}:{caddy.port}"})):
        expect(cause in caddy.set_up(2, **options), f"{options} is not refused for: {cause}")
    same(caddy.files(), before, "the files after refusals")


def setup(caddy, names, server):
    owners = caddy.file.read_text()
    expect("run this command again" in caddy.set_up(**names), "no word of the missing root certificate")
    once = caddy.files()
    caddy.set_up(**names)
    caddy.set_up(**{key: value for key, value in names.items() if key != "pages"})
    same(caddy.files(), once, "the files after repeats")
    expect(caddy.file.read_text().startswith(owners) and once[caddy.file][1] & 0o777 == 0o640, "the owner's Caddyfile was changed")
    expect(all(part in server.settings.read_text() for part in ("# ours", f'["{names["pages"]}", "old.localhost"]')), "serve.yaml")
    site = caddy.folder / "tallystick/acme.pages.caddy"
    site.write_bytes(once[site][0].split(b"\n", 1)[1])
    expect("your own file" in caddy.set_up(6, **names), "an edited site is replaced")
    site.write_bytes(once[site][0])


def sites(caddy, node):
    for name, path in ((PAGES, "/sign-in"), (PORTAL, "/")):
        status, headers, _ = caddy.ask(name, path)
        same((status, headers["Strict-Transport-Security"]), (200, "max-age=31536000"), name)
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", caddy.plain, COMMAND_SECONDS)) as line:
            line.request("GET", path, headers={"Host": name})
            expect(line.getresponse().headers["Location"].startswith(f"https://{name}"), "plain HTTP is not redirected")
    same(caddy.ask(OWN, "/")[2], "the owner's", "the owner's site")
    same([caddy.ask(PAGES, path)[0] for path in ("/readyz", "/metrics", "/v1/cases")], [404, 404, 401], "the probes and the API")
    link = urllib.parse.urlsplit(node.ask("staff", "add", "pat", role="clerk")["link"])
    same((link.scheme, link.netloc), ("https", f"{PAGES}:{caddy.port}"), "a sign-in link")
    status, headers, _ = caddy.ask(PAGES, link.path, {"name": "Pat", "password": PASSWORD, "password_again": PASSWORD})
    same((status, headers["Set-Cookie"].split("; ")[-1]), (303, "Secure"), "signing in")


def limits(caddy):
    """A client cannot choose its address, and does not shut another one out.  It regains attempts while a slow test runs."""
    for attempt in range(3 * ATTEMPTS):
        status, headers, _ = caddy.ask(PAGES, f"/welcome/wrong{attempt}", client="127.0.0.2", **{"X-Forwarded-For": f"192.0.2.{attempt}"})
        if status != 404:
            break
    expect(status == 429 and attempt >= ATTEMPTS and int(headers["Retry-After"]) <= 30, f"attempt {attempt} gets {status}")
    same(caddy.ask(PAGES, "/sign-in", {"login": "pat", "password": PASSWORD})[0], 303, "another client's sign-in")


def https(build, _rng):
    program("caddy")
    with Creditor(build) as acme:
        node, caddy, (port, portal_port) = acme.node, Caddy(acme), free_ports(2)
        server = Server(node, f"listen: 127.0.0.1:{port}  # ours\nhosts: [old.localhost]\n")
        portal = Server(node)
        portal.command, portal.settings = "portal", pathlib.Path(node.dir, "portal.yaml")
        portal.settings.write_text(f"listen: 127.0.0.1:{portal_port}\n")
        names = {"pages": f"{PAGES}:{caddy.port}", "portal": f"{PORTAL}:{caddy.port}", "local": True, "caddy_root": caddy.root}
        refusals(caddy, names)
        setup(caddy, names, server)
        with contextlib.ExitStack() as stack:
            stack.callback(server.start(port).stop)
            examine(node).are("https", "failed", "systemctl status caddy")
            stack.enter_context(caddy.running())
            status, headers, _ = caddy.ask(PORTAL, "/l/secret-of-a-debtor")
            same((status, "Strict-Transport-Security" in headers), (502, True), "a portal that is down")
            stack.callback(portal.start(portal_port).stop)
            examine(node).are("certificate", "failed", "authority")
            caddy.set_up(pages=names["pages"], local=True, caddy_root=caddy.root)
            same(pathlib.Path(node.dir, "https-root.crt").read_text(), caddy.root.read_text(), "the root certificate")
            examine(node).are("https", "ok", PAGES, PORTAL).are("certificate", "ok", "hours").are("portal", "ok")
            sites(caddy, node)
            limits(caddy)
        expect("secret-of-a-debtor" not in caddy.log.read_text(), "Caddy logs a URL")
