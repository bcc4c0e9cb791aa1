"""The example for nginx works in front of the server, for a member that had no key for the API."""
import concurrent.futures
import contextlib
import http.client
import json
import pathlib
import socket
import ssl
import subprocess
import time
import urllib.parse

from consortium import (
    COMMAND_SECONDS,
    Consortium,
    expect,
    free_ports,
    sized,
    wait_until,
)
from one_member import written
from paging import PASSWORD, invite
from receivables import same
from serving import Server, program, segment, today
from test_api_billing import POLICY

DOCS = pathlib.Path(__file__).parents[2] / "docs"
NAME = "ledger.example.com"
NUMBER = "2026/A 7"
FRAME = """daemon off; master_process off; pid {0}/pid; error_log {0}/error.log;
events {{}}
http {{
    access_log off; client_body_temp_path {0}/body; proxy_temp_path {0}/proxy;
    fastcgi_temp_path {0}/other; uwsgi_temp_path {0}/other; scgi_temp_path {0}/other;
    include {0}/tallystick.conf;
}}
"""


class Proxy:
    """The example with this test's ports and folder."""

    def __init__(self, nginx, folder, server):
        self.folder, self.token, (self.port,) = folder, server.client().token, free_ports(1)
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
                        f"/CN={NAME}", "-addext", f"subjectAltName=DNS:{NAME}", "-keyout", f"{folder}/{NAME}.key",
                        "-out", f"{folder}/{NAME}.pem"], check=True, capture_output=True)
        text = (DOCS / "examples/nginx/tallystick.conf").read_text()
        for old, new in (("listen 443", f"listen 127.0.0.1:{self.port}"), ("127.0.0.1:7480", f"127.0.0.1:{server.port}"),
                         ("/etc/ssl/certs", folder), ("/etc/ssl/private", folder), ("/var/log/nginx", folder)):
            expect(old in text, f"the example lacks {old}")
            text = text.replace(old, str(new))
        (folder / "tallystick.conf").write_text(text)
        (folder / "nginx.conf").write_text(FRAME.format(folder))
        self.tls = ssl.create_default_context(cafile=f"{folder}/{NAME}.pem")
        self.process = subprocess.Popen([nginx, "-p", str(folder), "-e", f"{folder}/error.log", "-c", f"{folder}/nginx.conf"])

    def close(self):
        self.process.terminate()
        self.process.wait(COMMAND_SECONDS)

    @contextlib.contextmanager
    def open(self, path, body=None, **headers):
        """It connects to loopback, and checks the certificate for the example's name."""
        with contextlib.closing(http.client.HTTPConnection(NAME)) as line:
            line.sock = self.tls.wrap_socket(socket.create_connection(("127.0.0.1", self.port), 100), server_hostname=NAME)
            line.request("GET" if body is None else "POST", path, body,
                         {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json", **headers})
            yield line.getresponse()

    def ask(self, path, body=None, status=200, **headers):
        with self.open(path, body, **headers) as answer:
            raw = answer.read()
        expect(answer.status == status, f"{path} gets {answer.status}, not {status}: {raw[:500]}")
        return raw


def add_key(node):
    """By the manual's command."""
    expect("services.md" in node.run("token", "add", "early", check=False).stderr, "a token without a key")
    lines = (DOCS / "reference/services.md").read_text().split("`author-serve.key`\n")[1].split("```")[1].strip().splitlines()
    node.run(*(node.dir if word == "DIR" else word for word in lines[0].split()[1:]))
    wait_until(lambda: node.run("token", "add", "first", check=False).returncode == 0, 60, "the key to be in force")


def requests(proxy):
    invoice = json.dumps({"number": NUMBER, "amount_minor": 500, "due_on": today(30), "customer": "K1"}).encode()
    proxy.ask("/v1/invoices", invoice.ljust(1 << 20), 201)
    same(json.loads(proxy.ask(f"/v1/cases/{segment(NUMBER)}"))["owed_minor"], 500, "a number with a slash")
    scan = {"name": "scan.pdf", "kind": "contract", "file": "AAAA" * (1 << 20)}
    proxy.ask(f"/v1/cases/{segment(NUMBER)}/documents", json.dumps(scan).encode(), 201)
    proxy.ask("/v1/payments", b" " * ((1 << 20) + 1), 413)
    proxy.ask("/v1/invoices", b"", 413, **{"Content-Length": str((65 << 20) + 1)})
    proxy.ask("/v1/cases", status=421, Host="other.example.com")
    proxy.ask("/v1/cases", status=401, Authorization="Bearer none")
    proxy.ask("/readyz", status=404)


def pages(proxy, node):
    """Signing in through TLS gives a cookie that the browser sends only that way."""
    browser = {"Authorization": "", "Content-Type": "application/x-www-form-urlencoded", "Host": f"{NAME}:{proxy.port}",
               "Origin": f"https://{NAME}:{proxy.port}"}
    link, body = invite(node, "clerk"), urllib.parse.urlencode({"password": PASSWORD, "password_again": PASSWORD}).encode()
    proxy.ask(link, body, 403, **browser | {"Origin": "https://other.example.com"})
    with proxy.open(link, body, **browser) as answer:
        same((answer.status, answer.headers["Set-Cookie"].split("; ")[-1]), (303, "Secure"), "signing in")


def long_poll(proxy):
    """At the large size it waits for as long as the server allows."""
    with proxy.open(f"/v1/events?lastEventId=now&timeout={sized(0, 60000)}") as answer:
        same((answer.status, json.load(answer)), (200, []), "a wait without news")
        link = answer.headers["Link"].split(">")[0].removeprefix("<").split("&")[0]
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(proxy.ask, f"{link}&timeout=60000")
        time.sleep(0.5)
        expect(not waiting.done(), "the request does not wait")
        proxy.ask("/v1/payments", json.dumps({"case": NUMBER, "amount_minor": 100}).encode(), 201)
        same(json.loads(waiting.result())[0]["type"], "tallystick.payment", "the event")


def large_reply(proxy, server):
    direct = server.client("direct").send("GET", "/v1/openapi.json").raw
    with proxy.open("/v1/openapi.json") as answer:
        pieces = list(iter(lambda: answer.read(4096), b""))
    expect(len(direct) > 100_000 and b"".join(pieces) == direct, f"a reply of {len(direct)} bytes differs")


def api_nginx(build, _rng):
    """TLS, Host, the body limit, a long poll and a large reply through real nginx."""
    nginx = program("nginx")
    with Consortium(build, (("acme", "creditor,servicer"),)) as m:
        node, folder = m["acme"], pathlib.Path(m.base, "nginx")
        folder.mkdir()
        m.start()
        node.run("policy", "publish", written(node, "policy.yaml", POLICY))
        add_key(node)
        with Server(node, f"hosts: [{NAME}]\n") as server, contextlib.closing(Proxy(nginx, folder, server)) as proxy:
            wait_until(lambda: (folder / "pid").exists() or proxy.process.poll() is not None, 60, "nginx to listen")
            expect(proxy.process.poll() is None, f"nginx did not start: {(folder / 'error.log').read_text()}")
            requests(proxy)
            pages(proxy, node)
            long_poll(proxy)
            large_reply(proxy, server)
        logs = "".join(path.read_text() for path in folder.glob("*.log"))
        expect(" POST 201 " in logs and "/v1/" not in logs and "temporary file" not in logs, f"nginx logs: {logs}")
