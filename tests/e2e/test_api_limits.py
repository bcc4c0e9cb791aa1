"""The server refuses what is past a limit or not for it, and slow clients do not keep others out."""
import base64
import concurrent.futures
import contextlib
import signal
import socket
import time

from consortium import expect, wait_until
from receivables import same
from serving import Client, Creditor, Server, today

PAYMENT = {"case": "INV-1", "amount_minor": 100}


def connect(server):
    return socket.create_connection(("127.0.0.1", server.port), timeout=60)


def status_of(server, data):
    with connect(server) as line:
        line.sendall(data)
        return int(line.makefile("rb").readline().split()[1])


def is_closed(line):
    try:
        return line.recv(1) == b""
    except ConnectionResetError:
        return True


def hosts(api):
    for host in ("evil.example", "localhost.evil.example", "127.0.0.1.evil.example:80", "localhost:80@evil.example", ""):
        for path in ("/v1/cases", "/v1/openapi.json", "/nowhere"):
            same(api.send("GET", path, headers={"Host": host}).problem, "misdirected", f"{path} at {host}")
    for host in ("localhost:7480", "[::1]:1", "Ledger.Example", "ledger.example:443"):
        api.send("GET", "/v1/cases", headers={"Host": host}, status=200)
    same(status_of(api.server, b"GET /v1/openapi.json HTTP/1.0\r\n\r\n"), 421, "a request without a host")


def mistakes(api):
    for problem, method, path, body, headers in (
            ("malformed", "POST", "/v1/payments", b'{"case": "INV-1",}', {}),
            ("malformed", "POST", "/v1/payments", b'{"amount_minor": 1, "amount_minor": 2}', {}),
            ("malformed", "POST", "/v1/payments", b'{"case": "M\xfcller"}', {}),
            ("invalid", "POST", "/v1/payments", b'{"case": "A\\u0000"}', {}),
            ("malformed", "POST", "/v1/payments", b"[" * 100000, {}),
            ("malformed", "POST", "/v1/payments", None, {}),
            ("malformed", "GET", "/v1/cases/%ff", None, {}),
            ("malformed", "GET", "/v1/cases/INV-1%00", None, {}),
            ("malformed", "GET", "/v1/cases/%4", None, {}),
            ("malformed", "GET", "/v1/cases?sort=owed&sort=days", None, {}),
            ("malformed", "GET", "/v1/cases", b"{}", {}),
            ("malformed", "POST", "/v1/payments", b"1, 2", {}),
            ("invalid", "POST", "/v1/payments", b"0", {}),
            ("invalid", "POST", "/v1/entries", b'"INV-1"', {}),
            ("invalid", "POST", "/v1/payments", [PAYMENT], {}),
            ("invalid", "POST", "/v1/payments?date=2026-01-01", PAYMENT, {}),
            ("invalid", "POST", "/v1/payments", PAYMENT | {"é" * 30 + "x": 1, "x" + "é" * 30: 1}, {}),
            ("invalid", "POST", "/v1/payments", PAYMENT, {"Idempotency-Key": "k" * 256}),
            ("invalid", "GET", "/v1/cases?limit=1001", None, {}),
            ("invalid", "GET", "/v1/cases/INV-1?case=INV-2", None, {}),
            ("media-type", "POST", "/v1/payments", PAYMENT, {"Content-Type": "application/x-www-form-urlencoded"}),
            ("method", "DELETE", "/v1/cases/INV-1", None, {}),
            ("too-large", "POST", "/v1/payments", b" " * ((1 << 20) + 1), {}),
            ("headers", "GET", "/v1/cases", None, {"X-Padding": "x" * 9000})):
        same(api.send(method, path, body, headers=headers).problem, problem, f"{method} {path} {body!s:.60}")
    head = b"POST /v1/payments HTTP/1.1\r\nHost: localhost\r\n"
    for status, rest in ((400, b"Content-Length: 2\r\nContent-Length: 5\r\n\r\n"),
                         (400, b"Content-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n"),
                         (413, b"Content-Length: 99999999999\r\n\r\n"),
                         (413, b"Content-Length: 2000000\r\nExpect: 100-continue\r\n\r\n"),
                         (413, b"Transfer-Encoding: chunked\r\n\r\n" + (b"10000\r\n" + b" " * 65536 + b"\r\n") * 17 + b"0\r\n\r\n")):
        same(status_of(api.server, head + rest), status, rest[:60])
    same(api.get("/v1/cases/INV-1")["owed_minor"], 10000, "the balance after mistakes")
    api.send("POST", "/v1/payments", b'\xef\xbb\xbf{"case": "INV-1", "amount_minor": 1, "ref": null}\r\n' + b" " * 1000000,
             headers={"Content-Type": "application/json; charset=utf-8"}, status=201)
    same(api.send("HEAD", "/v1/cases/INV-1", status=200).raw, b"", "the body of a HEAD")


def unreadable_files(api):
    """They are the client's mistake, and no fault of the server, after which a client would try again."""
    for method, path, name, more in (("POST", "/v1/scrub-answers", "file", {"purpose": "scrub"}), ("POST", "/v1/learning", "history", {}),
                                     ("POST", "/v1/brand", "logo", {}), ("PATCH", "/v1/invoices/INV-1", "pdf", {})):
        for content in (b"Fruit,Color\napple,red\n", b"PK\3\4 cut short", b"\x89PNG\r\n\x1a\n cut short", b'a,"b\n'):
            reply = api.send(method, path, {name: base64.b64encode(content).decode(), **more})
            expect(reply.problem == "invalid" and reply.json.get("field") in (name, "columns"), f"{path} with {content}: {reply.raw}")


def large_files(api):
    """A file may be as large as its schema says.  Nothing else makes a body large, and no stranger's is read."""
    path, content = "/v1/cases/INV-1/documents", b"%PDF-1.4\n" + bytes(range(256)) * (20 << 12)
    document = {"name": "scan.pdf", "kind": "contract", "file": base64.b64encode(content[:20 << 20]).decode()}
    first, again = (api.send("POST", path, document, key="scan", status=201) for _ in range(2))
    same(again.raw, first.raw, "the answer to a repeat")
    expect(api.send("GET", f"{path}/1?purpose=test", status=200).raw == content[:20 << 20], "the document came back changed")
    pdf = base64.b64encode(content[:2 << 20]).decode()
    api.post("/v1/invoices", number="INV-2", amount_minor=100, due_on=today(30), customer="K2", pdf=pdf)
    for client, body, problem, says in (
            (Client(api.server, None), {"file": pdf}, "unauthorized", "Bearer"),
            (api.server.client("reader", "read"), {"file": pdf}, "forbidden", "submit"),
            (api, {"name": '\\"', "file": [[]] * 400000}, "too-large", "besides a file"),
            (api, document | {"file": "A" * (28 << 20)}, "invalid", "larger than its limit"),
            (api, document | {"file": "A" * (65 << 20)}, "too-large", "the file is too large"),
            (api, document | {"file": "AAAA\nAAAA"}, "invalid", "on one line")):
        reply = client.send("POST", path, body)
        expect(reply.problem == problem and says in reply.json["detail"], f"not {problem}: {reply.raw}")
    same(api.send("POST", "/v1/payments", PAYMENT | {"ref": pdf}).problem, "too-large", "the problem at a route without a file")


def queries_fit_the_url(api):
    def longest(schema):
        return max([schema.get("maxLength", 0), *map(longest, schema.get("anyOf", []))])
    same([path for path, methods in api.get("/v1/openapi.json")["paths"].items()
          if sum(longest(one["schema"]) for one in methods.get("get", {}).get("parameters", []) if "schema" in one) > 4096],
         [], "routes whose texts need a body")


def crowds(api):
    """Five times as many idle and slow connections as the server allows, each kind in turn."""
    request = f"GET /v1/cases/INV-1 HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {api.token}\r\n\r\n".encode()
    with contextlib.ExitStack() as stack:
        kept = stack.enter_context(connect(api.server))
        answers = kept.makefile("rb")
        for begun in (b"", b"GET /v1/ca", b"GET /v1/cases HTTP/1.1\r\nHost: localhost\r\nX-Slow: ",
                      b"POST /v1/payments HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\n{"):
            kept.sendall(request)
            expect(b" 200 " in answers.readline(), "a client with a token lost its connection to strangers")
            while not answers.readline().endswith(b"}\n"):
                pass
            crowd = [stack.enter_context(connect(api.server)) for _ in range(40)]
            for line in crowd:
                with contextlib.suppress(ConnectionError):
                    line.sendall(begun)
            api.get("/v1/cases/INV-1")
            expect(is_closed(crowd[0]), "the oldest of the crowd is still there")


def deadlines_and_rates(m):
    with Server(m.node, "limits: {request_seconds: 1, requests_per_second: 1}") as server, connect(server) as slow:
        slow.sendall(b"GET /v1/cases HTTP/1.1\r\nHost: localhost\r\n")
        expect(is_closed(slow), "a request that never ends keeps its connection")
        eager, other = server.client("eager"), server.client("other")
        wait_until(lambda: [eager.send("GET", "/v1/cases?limit=0") for _ in range(5)][-1].status == 429, 60, "a refusal of the rate")
        other.get("/v1/cases")
        wait_until(lambda: eager.send("GET", "/v1/cases").status == 200, 60, "the token to be served again")
    for text, says in (("limits: {connection: 5}", "serve.yaml:1"), ("hosts: ledger.example", "must be a list"),
                       ("hosts: [https://ledger.example]", "name alone"), ("listen: ledger.example", "IP address")):
        server.settings.write_text(text)
        done = m.node.run("serve", check=False)
        expect(done.returncode == 2 and says in " ".join(done.stderr.split()), f"{text}: {done.returncode} {done.stderr}")
    server.settings.unlink()


def without_the_node(m):
    m.environment["TALLY_TIMEOUT"] = "1"
    m.node.stop()
    with Server(m.node) as server:
        api = server.client("early")
        same(api.send("POST", "/v1/payments", PAYMENT, key="k").problem, "unavailable", "a write without the node")
        m.start()
        wait_until(lambda: api.send("POST", "/v1/payments", PAYMENT, key="k").status == 201, 60, "the write")
    del m.environment["TALLY_TIMEOUT"]


def an_outage(m):
    """Many workspaces dial again at the same moment."""
    with Server(m.node, "limits: {workers: 24}") as server, concurrent.futures.ThreadPoolExecutor(24) as pool:
        api = server.client("patient")
        m.node.process.send_signal(signal.SIGSTOP)
        waiting = [pool.submit(api.get, "/v1/cases/INV-1") for _ in range(24)]
        time.sleep(0.5)
        m.node.process.send_signal(signal.SIGCONT)
        same({one.result()["number"] for one in waiting}, {"INV-1"}, "answers after a pause")
        m.node.stop()
        time.sleep(2.5)  # a client replaces its dialer after two seconds
        m.start()
        wait_until(lambda: api.send("GET", "/v1/cases/INV-1").status == 200, 60, "an answer after the outage")
    server.settings.unlink()


def a_stop(m):
    """A write that is under way at SIGTERM gets its answer."""
    with Server(m.node) as server, concurrent.futures.ThreadPoolExecutor(2) as pool:
        api = server.client("last")
        api.get("/v1/cases")
        m.node.process.send_signal(signal.SIGSTOP)
        twins = [pool.submit(api.send, "POST", "/v1/payments", PAYMENT, key="k") for _ in range(2)]
        same(next(concurrent.futures.as_completed(twins)).result().problem, "under-way", "the second of two at once")
        server.process.terminate()
        m.node.process.send_signal(signal.SIGCONT)
        same(sorted(twin.result().status for twin in twins), [201, 409], "answers at a stop")
        same(server.process.wait(), 0, "the exit code")
    same(m.node.ask("case", "show", "INV-1")["owed_minor"], 9799, "the balance")


def api_limits(build, _):
    with Creditor(build) as m:
        m.load([("INV-1", "K1", 10, "100.00")])
        with Server(m.node, "hosts: [ledger.example]\nlimits: {connections: 8}") as server:
            api = server.client()
            hosts(api)
            mistakes(api)
            unreadable_files(api)
            large_files(api)
            queries_fit_the_url(api)
            crowds(api)
        deadlines_and_rates(m)
        without_the_node(m)
        an_outage(m)
        a_stop(m)
