"""A node that does not start names the cause, the remedy and an entry of the troubleshooting page; comments alone stop nothing."""
import contextlib
import os
import pathlib
import re
import socket
import subprocess

from consortium import ALONE, Consortium, expect, free_ports
from receivables import same

SOURCE = pathlib.Path(__file__).parents[2]
SAYS_NOTHING = (b"", b"# log-level: debug\n", b"\xef\xbb\xbf# a\r\n\r\n", b"---\n\t# a\n")


def page_has_every_reason():
    codes = re.findall(r'^STOP\(\w+, "([\w-]+)"', (SOURCE / "node/state/stop_reasons.def").read_text(), re.MULTILINE)
    page = (SOURCE / "docs/operate/troubleshooting.md").read_text().split("## The node does not start")[1].split("\n## ")[0]
    same(re.findall(r"^### (.*)", page, re.MULTILINE), codes, "the entries of the troubleshooting page")


def ends_for(node, code, text, *more):
    done = subprocess.run([node.program, node.dir, *more], capture_output=True, text=True, timeout=120, check=False)
    said = re.search(r"^tallyd: (.+)\n  cause: .+\n  remedy: .+\n  see: docs/operate/troubleshooting.md#(.+)\n\Z", done.stderr, re.MULTILINE)
    expect(done.returncode > 0 and said and said[2] == code and text in said[1] and "Unknown error" not in done.stderr,
           f"the node should stop for '{code}' and say '{text}'; it ended with {done.returncode}: {done.stderr}")


@contextlib.contextmanager
def replaced(node, name, content):
    """The file or folder has this content for a while, or is gone."""
    path, aside = pathlib.Path(node.dir, name), pathlib.Path(node.dir, "aside")
    if path.exists():
        path.rename(aside)
    if content is not None:
        path.write_bytes(content)
        path.chmod(0o600)
    yield path
    path.unlink(missing_ok=True)
    if aside.exists():
        aside.rename(path)


def wrong_files(node, other_genesis):
    for name, content, code, text in (
            ("tallyd.conf", b"log-level: [\n", "settings", "tallyd.conf:2"),
            ("tallyd.conf", b"loglevel: debug\n", "settings", "not recognized"),
            ("tallyd.conf", b"records:\n", "settings", "give it a value"),
            ("tallyd.conf", b"peers: genesis.tally\n", "peers", "not usable"),
            ("tallyd.conf", b"api-socket: " + b"a" * 120 + b"\n", "clients", "100 characters"),
            ("genesis.tally", None, "genesis", "No such file"),
            ("genesis.tally", b"text", "genesis", "not usable"),
            ("genesis.tally", other_genesis, "other-ledger", "another genesis file"),
            ("keys/consensus.key", None, "keys", "consensus.key"),
            ("keys/log.key", b"text", "keys", "log.key"),
            ("tls.crt", b"text", "keys", "tls.crt"),
            ("journal-a", None, "journal", "journal-a"),
            ("vault-keys-b", None, "vault", "vault-keys-b"),
            ("clock-mark", b"text", "clock", "clock-mark")):
        with replaced(node, name, content):
            ends_for(node, code, text)
    key = pathlib.Path(node.dir, "keys/vault.key")
    for mode, code in ((0o644, "keys"), (0, "permissions"))[:1 if os.geteuid() == 0 else 2]:
        key.chmod(mode)
        ends_for(node, code, "vault.key")
    key.chmod(0o600)


def taken_ports(node):
    with socket.create_server(("127.0.0.1", node.port)):
        ends_for(node, "address", "in use")
    (port,) = free_ports(1)
    with socket.create_server(("127.0.0.1", port)), replaced(node, "tallyd.conf", f"api-listen: 127.0.0.1:{port}\n".encode()):
        ends_for(node, "clients", "in use")


def comments_alone(ledger, node):
    def settings():
        return subprocess.run([node.program, node.dir, "--check-config"], capture_output=True, check=True).stdout

    clean = settings()
    for text in SAYS_NOTHING:
        with replaced(node, "tallyd.conf", text):
            same(settings(), clean, f"the settings of {text!r}")
    for text in (*SAYS_NOTHING, b"email:\n  # from: a@example.com\nrun:\n  backup:\n  staff:\ndays:\nletters:\n"):
        with replaced(node, "send.yaml", text) as path:
            same(node.ask("run", "--check", config=path)["live"], False, f"the routine's settings of {text!r}")
    with replaced(node, "send.yaml", b"live: true\ntest_address:\n") as path:
        expect("give it a value" in node.run("run", "--check", config=path, check=False).stderr, "a blank test address counts as none")
    with replaced(node, "tallyd.conf", SAYS_NOTHING[2]):
        ledger.start()
        ledger.tool("backup", "keygen", f"{ledger.base}/backup.key")
        ledger.tool("backup", "make", node.dir, f"{ledger.base}/night.backup", "--for", f"{ledger.base}/backup.key.pub")


def stops(build, _rng):
    page_has_every_reason()
    with Consortium(build, ALONE) as ledger:
        node = ledger["creditor"]
        ledger.tool("genesis", "create", "--out", f"{ledger.base}/other.tally", "--name", "test.example/other", node.dir)
        ledger.start()
        node.run("day", "close", until="2000-01-03")
        repair = pathlib.Path(node.dir, "data.joining")
        repair.mkdir()
        ends_for(node, "in-use", str(node.process.pid))
        expect(repair.exists(), "a second node has removed the ledger that the first one is building")
        ledger.stop()
        ends_for(node, "arguments", "--verbose", "--verbose")
        wrong_files(node, pathlib.Path(ledger.base, "other.tally").read_bytes())
        taken_ports(node)
        comments_alone(ledger, node)
        node.run("day", "close", until="2000-01-05")
