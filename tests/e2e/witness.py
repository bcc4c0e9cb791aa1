"""A witness over HTTP: it cosigns what grows, whatever crashes, and refuses everything else."""
import base64
import csv
import hashlib
import http.client
import http.server
import json
import os
import shutil
import signal
import subprocess
import threading

from consortium import PAIR, Consortium, Skip, expect, free_ports, shared, wait_until

SIGSUM_KEY = bytes.fromhex("ffdc2d4d98e4124d3feaf788c0c2f9abfd796083d1f0495437f302ec79cf100f")
SIGSUM_LOG = "sigsum.org/v1/tree/4d6d8825a6bb689d459628312889dfbb0bcd41b5211d9e1ce768b0ff0309e562"
TRANSCRIPT = "vectors/tlog-witness/litewitness.txt"


def vkey(name, key, kind=1):
    typed = bytes([kind]) + key
    key_id = hashlib.sha256(name.encode() + b"\n" + typed).digest()[:4]
    return f"{name}+{key_id.hex()}+{base64.b64encode(typed).decode()}"


class Witness:
    """A witness process; started again it must know what it signed."""

    def __init__(self, tally, base, policies, name="witness.example/w1"):
        self.tally, self.dir, self.policies, self.name = tally, os.path.join(base, "witness"), policies, name
        self.port = free_ports(1)[0]
        self.process, self.vkey = None, None

    @property
    def url(self):
        return f"http://127.0.0.1:{self.port}"

    def start(self):
        logs = [word for policy in self.policies for word in ("--log", policy)]
        name = [] if os.path.exists(self.dir) else ["--name", self.name]
        self.process = subprocess.Popen([self.tally, "witness", "serve", self.dir, "--listen", self.url, "--csv", *logs,
                                         *name], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        lines = [self.process.stdout.readline() for _ in range(2)]
        expect(lines[1], "the witness did not start")
        self.vkey = next(csv.DictReader(lines))["vkey"]
        return self

    def kill(self):
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()
        self.process.stdout.close()

    def stop(self):
        self.process.send_signal(signal.SIGTERM)
        expect(self.process.wait(20) == 0, "the witness did not end well")
        self.process.stdout.close()

    def restart(self):
        self.kill()
        return self.start()

    def post(self, body, path="/add-checkpoint", method="POST"):
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=20)
        connection.request(method, path, body)
        answer = connection.getresponse()
        found = answer.status, answer.getheader("Content-Type"), answer.read()
        connection.close()
        return found


def exchanges(path):
    """(request, status, unknown log) of each exchange of the transcript: bodies stand between fences."""
    with open(path, "rb") as f:
        parts = f.read().split(b"```\n")
    for i in range(1, len(parts) - 1, 2):
        said = parts[i + 1]
        status = int(said.split(b"HTTP ")[1].split()[0])
        unknown = b"unknown log" in said.split(b"POST ")[0]
        yield parts[i], status, unknown


def transcript(build, base):
    """The exchanges of another witness, over HTTP."""
    try:
        path = shared(TRANSCRIPT)
    except Skip as reason:
        print(f"skipped: {reason}")
        return
    policy = os.path.join(base, "sigsum.policy")
    with open(policy, "w", encoding="ascii") as f:
        f.write(f"log {vkey(SIGSUM_LOG, SIGSUM_KEY)}\nquorum none\n")
    w = Witness(os.path.join(build, "cli", "tally"), base, [policy]).start()
    try:
        replay(w, path)
        w.stop()
    finally:
        w.process.kill()
    shutil.rmtree(w.dir)


def replay(witness, path):
    """Each exchange is answered as it was, with a kill -9 after every one; then what no log says."""
    count = 0
    for body, status, unknown in exchanges(path):
        code, kind, answer = witness.post(body)
        # The transcript is older than the rule that an unknown log is 404.
        expect(code == (404 if unknown else status), f"exchange {count}: {code} instead of {status}: {answer!r}")
        expect((kind == "text/x.tlog.size") == (code == 409), f"exchange {count}: {code} has type {kind}")
        if code == 200:
            expect(answer.startswith(b"\xe2\x80\x94 witness.example/w1 "), f"exchange {count} answers {answer!r}")
        witness.restart()
        count += 1
    expect(count == 9, f"the transcript has {count} exchanges")
    for body in (b"", b"old 0\n", b"\0" * 1000, b"old 0\n\n" + b"x" * 60000):
        code = witness.post(body)[0]
        expect(code in (400, 403), f"{body[:20]!r} is answered with {code}")
    expect(refused(witness, b"x" * 200000), "a request of any length is read")
    expect(witness.post(b"", path="/")[0] == 404, "every path is answered")
    expect(witness.post(None, method="GET")[0] in (404, 405), "GET is answered")


def refused(witness, body):
    """Answered with an error, or cut off while it is still being sent."""
    try:
        return witness.post(body)[0] in (400, 413)
    except OSError:
        return True


def ask(consortium, asked, node="creditor", **options):
    options.setdefault("witness", asked.vkey)
    return consortium[node].run("witness", "ask", asked.url, json=True, check=False, **options)


def cosigned(consortium, witness, leaves, **options):
    """Asks until the node's checkpoint has come to that size: it signs soon after finality, not at once."""

    def came():
        done = ask(consortium, witness, **options)
        expect(done.returncode == 0, f"asking ended with {done.returncode}: {done.stdout}{done.stderr}")
        found = json.loads(done.stdout)
        return found["note"] if found["leaves"] == leaves else None

    return wait_until(came, 30, f"{leaves} leaves to be cosigned")


def entries(consortium, first, count):
    for number in range(first, first + count):
        consortium["creditor"].run("submit", "AUDIT_ACCESS", "--set", f"who=clerk {number}", date="2000-01-01")
    return consortium.agree()["log_size"]


def growing(consortium, witness):
    """Each checkpoint continues the last one, also across a crash of the witness; any member may ask."""
    cosigned(consortium, witness, entries(consortium, 1, 1))
    cosigned(consortium, witness, entries(consortium, 2, 3))
    witness.restart()
    size = entries(consortium, 5, 2)
    cosigned(consortium, witness, size, node="agency-a")
    path = os.path.join(consortium.base, "checkpoint")
    cosigned(consortium, witness, size, out=path)
    with open(path, encoding="utf-8") as f:
        expect(f.read().split("\n")[1] == str(size), "the file is another checkpoint")


def believed(consortium, witness):
    """A policy that also wants the witness accepts the note, by our reader and by the second one."""
    policy = os.path.join(consortium.base, "tiles", "policy")
    with open(policy, encoding="ascii") as f:
        lines = [line for line in f.read().split("\n") if line and not line.startswith("quorum")]
    lines += [f"witness outside {witness.vkey}", "group everybody all q outside", "quorum everybody"]
    stricter = os.path.join(consortium.base, "stricter.policy")
    with open(stricter, "w", encoding="ascii") as f:
        f.write("\n".join(lines) + "\n")
    path = os.path.join(consortium.base, "checkpoint")
    verifier = os.path.join(consortium.build, "cli", "tally-verify-tiles")

    def accepted():
        ask(consortium, witness, out=path)
        done = subprocess.run([verifier, "checkpoint", path, "--policy", stricter], capture_output=True, check=False)
        return done.returncode == 0

    wait_until(accepted, 30, "a quorum and the witness to have cosigned")


class Retold(http.server.BaseHTTPRequestHandler):
    """Hands a witness's answers on as other servers would: in chunks, or without a length."""
    protocol_version = "HTTP/1.1"
    behind, answer = None, None

    def do_POST(self):  # pylint: disable=invalid-name
        body = self.rfile.read(int(self.headers["Content-Length"]))
        code, kind, said = self.answer(body) if self.answer else self.behind.post(body)
        self.send_response(code)
        self.send_header("Content-Type", kind)
        if not said:
            self.send_header("Content-Length", "0")
        elif code == 200:
            self.send_header("Transfer-Encoding", "chunked")
            said = b"".join(b"%x;x=y\r\n%s\r\n" % (len(said[i:i + 50]), said[i:i + 50]) for i in range(0, len(said), 50))
            said += b"0\r\nX-Trailer: 1\r\n\r\n"
        self.end_headers()
        self.wfile.write(said)
        self.close_connection = True

    def log_message(self, format, *args):  # pylint: disable=redefined-builtin
        pass


def retold(consortium, witness):
    """An answer in chunks is the same answer; 409 without a body, for a size we gave, is a fork."""
    def forks(body):
        size = int(body.split(b"\n\n", 1)[1].split(b"\n")[1])
        if int(body.split(b"\n")[0].split()[1]) != size:
            return 409, "text/x.tlog.size", b"%d\n" % size
        return 409, "text/plain", b""

    Retold.behind = witness
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Retold) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        done = consortium["creditor"].run("witness", "ask", url, json=True, check=False, witness=witness.vkey)
        expect(done.returncode == 0, f"an answer in chunks: {done.returncode}, {done.stdout}{done.stderr}")
        Retold.answer = staticmethod(forks)
        done = consortium["creditor"].run("witness", "ask", url, json=True, check=False, witness=witness.vkey)
        expect(done.returncode == 21, f"409 without a body: {done.returncode}, {done.stdout}{done.stderr}")
        server.shutdown()


def rolled_back(consortium, witness):
    """A consortium restored from an older copy is refused: shorter at first, another log later."""
    consortium.stop()
    for node in consortium.nodes:
        shutil.copytree(node.dir, node.dir + ".kept", ignore=shutil.ignore_patterns("*.sock"))
    consortium.start()
    ahead = entries(consortium, 20, 3)
    cosigned(consortium, witness, ahead)
    consortium.stop()
    for node in consortium.nodes:
        shutil.rmtree(node.dir)
        os.rename(node.dir + ".kept", node.dir)
    consortium.start()
    done = ask(consortium, witness)
    expect(done.returncode == 20, f"a shorter log: {done.returncode}, {done.stdout}")
    number = 40
    while entries(consortium, number, 1) < ahead:
        number += 1
    done = ask(consortium, witness)
    expect(done.returncode == 21, f"another log of that size: {done.returncode}, {done.stdout}")
    entries(consortium, number + 1, 1)
    done = ask(consortium, witness)
    expect(done.returncode == 21, f"another, longer log: {done.returncode}, {done.stdout}")


def published(consortium):
    """Readers keep tiles for long: one that is there is never written again."""
    out = os.path.join(consortium.base, "tiles")
    found = []
    for _ in range(2):
        consortium["creditor"].run("tiles", out)
        tiles = [os.path.join(root, name) for root, _, names in os.walk(os.path.join(out, "tile")) for name in names]
        found.append({path: (os.stat(path).st_ino, os.stat(path).st_mtime_ns) for path in tiles})
    expect(found[0] and found[0] == found[1], f"tiles were written again: {found}")


def witness(build, rng):
    """A witness cosigns growth and refuses rollbacks and forks."""
    del rng
    with Consortium(build, members=PAIR) as consortium:
        transcript(consortium.build, consortium.base)
        consortium.start()
        entries(consortium, 900, 1)
        published(consortium)
        w = Witness(consortium.tally_path, consortium.base, [os.path.join(consortium.base, "tiles", "policy")]).start()
        try:
            growing(consortium, w)
            believed(consortium, w)
            done = ask(consortium, w, witness=vkey("witness.example/w1", SIGSUM_KEY, kind=4))
            expect(done.returncode != 0, "a cosignature by another key was taken")
            retold(consortium, w)
            rolled_back(consortium, w)
            w.stop()
            done = ask(consortium, w)
            expect(done.returncode == 12, f"a witness that is gone: {done.returncode}, {done.stdout}")
        finally:
            w.process.kill()
