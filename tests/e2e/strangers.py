"""Who does not belong gets nothing, and does no harm."""
import concurrent.futures
import contextlib
import json
import os
import shutil
import socket
import ssl
import struct
import subprocess

import join
import small
from consortium import Consortium, Node, expect, free_ports, sized, tail, wait_until

# nng's greeting on a stream: zero, "SP", version, protocol number, reserved.
GREETING = b"\0SP\0" + struct.pack(">HH", 0x30, 0)  # REQ
PUSH_GREETING = b"\0SP\0" + struct.pack(">HH", 0x50, 0)
TLS_HELLO = b"\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03"


def random_bytes(rng, most):
    return rng.randbytes(rng.randrange(most))


def openings(rng):
    """Things a stranger may say first, from nonsense to nearly right."""
    yield random_bytes(rng, 64)
    yield b""
    yield random_bytes(rng, 1 << 20)
    yield TLS_HELLO + random_bytes(rng, 4096)
    for greeting in (GREETING, PUSH_GREETING):
        yield greeting + random_bytes(rng, 256)
        # A message of the right frame with nonsense in it, and one that promises far too much.
        body = struct.pack(">I", rng.getrandbits(32) | 0x80000000) + random_bytes(rng, 2048)
        yield greeting + b"\x01" + struct.pack(">Q", len(body)) + body
        yield greeting + b"\x01" + struct.pack(">Q", 1 << 62) + body


def shout(address, family, bytes_):
    with socket.socket(family) as s, contextlib.suppress(OSError):
        s.settimeout(2)
        s.connect(address)
        s.sendall(bytes_)
        s.settimeout(0.2)
        s.recv(4096)


def unharmed(consortium, before, what):
    for node in consortium.nodes:
        expect(node.running(), f"{node.member} ended after {what}")
    after = consortium.agree()
    expect(after["state_root"] == before["state_root"], f"the state changed after {what}")


def nonsense(consortium, rng, before):
    def shout_at(node, said):
        for bytes_ in said:
            shout(node.socket, socket.AF_UNIX, bytes_)
            shout(("127.0.0.1", node.port), socket.AF_INET, bytes_)

    said = [[bytes_ for _ in range(sized(1, 12)) for bytes_ in openings(rng)] for _ in consortium.nodes]
    with concurrent.futures.ThreadPoolExecutor(len(said)) as pool:
        list(pool.map(shout_at, consortium.nodes, said))
    unharmed(consortium, before, "random bytes on every port and socket")


def stranger_dir(consortium):
    """A directory with good keys and certificate that genesis does not know."""
    path = os.path.join(consortium.base, "stranger")
    consortium.tool("keygen", path, "--member", "stranger", "--address", "127.0.0.1:1", "--roles", "agency")
    return path


def tls_refused(node, identity):
    """Whether the peer port hangs up on a client that shows `identity` (or nothing)."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    if identity:
        context.load_cert_chain(os.path.join(identity, "tls.crt"), os.path.join(identity, "keys", "tls.key"))
    try:
        with socket.create_connection(("127.0.0.1", node.port), timeout=20) as raw, context.wrap_socket(raw) as s:
            s.settimeout(20)
            s.sendall(PUSH_GREETING)
            return s.recv(64) == b""
    except (ssl.SSLError, ConnectionError):
        return True
    except socket.timeout:
        return False


def unknown_certificate(consortium, stranger, before):
    for node in consortium.nodes:
        expect(tls_refused(node, stranger), f"{node.member} talks to an unknown certificate")
        expect(tls_refused(node, None), f"{node.member} talks to a peer without a certificate")
    unharmed(consortium, before, "unknown certificates")


def refused(node, text, *words, **options):
    done = node.run(*words, check=False, seconds=60, **options)
    said = done.stderr + done.stdout
    expect(done.returncode == 5, f"tally {words[0]} {text} ended with {done.returncode}, not 5 (denied): {said}")
    expect(said.strip(), f"tally {words[0]} {text} was refused without a reason")


def unknown_key(consortium, stranger, before):
    key = os.path.join(stranger, "keys", "author-main.key")
    for node in consortium.nodes:
        refused(node, "with an unknown key", "status", key=key, to=node.member)
    unharmed(consortium, before, "requests by an unknown key")


def connect(address, family):
    """A client that greets as one of ours does and then asks nothing."""
    s = socket.socket(family)
    s.connect(address)
    s.settimeout(20)
    if family == socket.AF_INET:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        s = context.wrap_socket(s)
    s.sendall(GREETING)
    return s


def idle_clients(consortium, port):
    """More than a node has places for, from one machine: they make room for who comes later."""
    node = consortium["creditor"]
    for address, family, url in ((node.socket, socket.AF_UNIX, "ipc://" + node.socket),
                                 (("127.0.0.1", port), socket.AF_INET, f"tls+tcp://127.0.0.1:{port}")):
        held = [connect(address, family) for _ in range(200)]
        expect(node.status(), f"200 idle connections to {url} keep the member itself out")
        asked = consortium.tool("status", "--node", url, "--genesis", consortium.genesis, "--key", node.key, check=False)
        expect(asked.returncode == 0, f"200 idle connections to {url} keep others out: {asked.stderr}")
        with contextlib.suppress(ConnectionError):
            while held[0].recv(64):
                pass  # its greeting; then the end
        for s in held:
            s.close()


def missing_right(consortium, rng, before):
    creditor = consortium["creditor"]
    reader = os.path.join(creditor.dir, "keys", "author-reader.key")
    creditor.ask("status", key=reader)
    log = small.log(consortium, "denied.csv", 3, rng)
    done = small.try_import(consortium, log, key=reader)
    expect(done.returncode == 5, f"an import by a key that may only read ended with {done.returncode}: {done.stderr}")
    unharmed(consortium, before, "an import without the right")


def wrong_genesis(consortium):
    """agency-b runs with its own keys and address, but with the genesis file of another ledger.

    The node starts from a copy of the directory that never ran: with the journal of this ledger it would not start."""
    real, others = consortium["agency-b"], [n for n in consortium.nodes if n.member != "agency-b"]
    real.stop()
    wait_until(lambda: not any(takes(n, "agency-b") for n in others), 60, "the others to miss agency-b")
    other = Node(consortium, real.member, real.roles, real.port)
    other.dir = real.dir + ".unused"
    consortium.tool("genesis", "create", "--out", os.path.join(other.dir, "genesis.tally"), "--name", "other.example/ledger",
                    "--first-date", "1999-12-31", *[n.dir for n in consortium.nodes])
    before = {n: turned_away(n) for n in others}

    def all_refused():
        expect(other.running(), f"the node of the other ledger ended: {tail(other.log)}")
        for node in others:
            expect(not takes(node, "agency-b"), f"{node.member} takes a peer of another ledger for agency-b")
        return all(turned_away(n) > before[n] for n in others)

    other.start()
    try:
        wait_until(all_refused, 60, "every member to refuse the node of another ledger")
    finally:
        other.kill()


def turned_away(node):
    return node.status()["counters"]["strangers"]


def takes(node, member):
    return next(m["up"] for m in node.status()["members"] if m["id"] == member)


def with_reader(consortium):
    consortium.tool("keygen", consortium["creditor"].dir, "--add-author", "--author", "reader", "--rights", "read")
    shutil.copytree(consortium["agency-b"].dir, consortium["agency-b"].dir + ".unused")  # for wrong_genesis


def unanswered(consortium):
    """A port that neither accepts nor refuses, as behind a firewall that drops: --timeout ends it."""
    node, held = consortium["creditor"], []
    with socket.socket() as deaf:
        deaf.bind(("127.0.0.1", 0))
        deaf.listen(0)
        for _ in range(8):
            held.append(socket.socket())
            held[-1].setblocking(False)
            held[-1].connect_ex(deaf.getsockname())
        argv = node.command("status", to=node.member, timeout=1)
        argv[argv.index("--node") + 1] = f"tls+tcp://127.0.0.1:{deaf.getsockname()[1]}"
        done = subprocess.run(argv, timeout=60, capture_output=True, text=True, check=False)
        expect(done.returncode != 0 and "nobody answers" in done.stderr, f"a deaf port: {done.returncode}, {done.stderr}")
    for s in held:
        s.close()


def strangers(build, rng):
    """Unknown keys, certificates, ledgers and noise are refused."""
    with Consortium(build, after_keys=with_reader) as consortium:
        port = free_ports(1)[0]
        join.configure(consortium["creditor"], api_listen=f"127.0.0.1:{port}")
        consortium.start()
        small.fill(consortium, 10, rng)
        before = consortium.agree()
        stranger = stranger_dir(consortium)
        nonsense(consortium, rng, before)
        unknown_certificate(consortium, stranger, before)
        unknown_key(consortium, stranger, before)
        missing_right(consortium, rng, before)
        idle_clients(consortium, port)
        unanswered(consortium)
        wrong_genesis(consortium)
        consortium["agency-b"].start()
        consortium.agree()
        print(json.dumps({"state_root": before["state_root"]}))
