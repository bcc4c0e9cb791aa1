#!/usr/bin/env python3
"""The API from elsewhere: TLS pinned by genesis, rights checked, each refusal with its reason.

Usage: test_remote.py BUILD_DIR
"""
import contextlib
import json
import os
import random
import shutil
import socket
import ssl
import sys
import threading

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))
import governance  # noqa: E402
import small  # noqa: E402
from consortium import Consortium, Failure, expect, free_ports  # noqa: E402


def reachable(consortium):
    """Every node gets an address for clients elsewhere; the creditor gets a key that may only read."""
    consortium.tool("keygen", consortium["creditor"].dir, "--add-author", "--author", "reader", "--rights", "read")
    consortium.api = {}
    for node, port in zip(consortium.nodes, free_ports(len(consortium.nodes))):
        consortium.api[node.member] = f"tls+tcp://127.0.0.1:{port}"
        with open(os.path.join(node.dir, "tallyd.conf"), "w", encoding="utf-8") as config:
            config.write(f"api-listen: 127.0.0.1:{port}\n")


def remote(consortium, address, *words, **options):
    """A tally command that asks a node at `address`, with the creditor's key unless another is named."""
    options.setdefault("key", consortium["creditor"].key)
    options.setdefault("genesis", consortium.genesis)
    named = [f"--{name}={value}" for name, value in options.items()]
    return consortium.tool(*words, "--node", address, *named, check=False, seconds=60)


def refused(done, code, *texts):
    said = done.stderr + done.stdout
    expect(done.returncode == code, f"ended with {done.returncode}, not {code}: {said}")
    for text in texts:
        expect(text in said, f"\"{text}\" is not in: {said}")


def asks_and_writes(consortium):
    address = consortium.api["creditor"]
    done = remote(consortium, address, "status", "--json")
    expect(done.returncode == 0, f"status over TLS: {done.stderr}{done.stdout}")
    log = small.log(consortium, "remote.csv", 30, random.Random(1))
    done = remote(consortium, address, "import", log, map=small.MAP, quarantine=log + ".q")
    expect(small.all_read(done), f"import over TLS: {done.stderr}{done.stdout}")
    consortium.agree()  # final at the node that was asked; the others are a moment behind
    done = remote(consortium, consortium.api["bureau"], "query", "--json", to="bureau")
    expect(done.returncode == 0 and '"stage"' in done.stdout, f"query at another member: {done}")
    done = remote(consortium, address, "export", os.path.join(consortium.base, "remote.export"))
    expect(done.returncode == 0, f"export over TLS: {done.stderr}{done.stdout}")
    consortium.tool("audit", os.path.join(consortium.base, "remote.export"))


def denied_publication(consortium):
    """Final is not accepted: the contract refuses a version it has already."""
    policy = os.path.join(small.EXAMPLES, "policies", "fines-conservative.yaml")
    done = remote(consortium, consortium.api["creditor"], "policy", "publish", policy)
    refused(done, 6, "a version as new is published")


def members_by_name(consortium):
    """Offers are shown with the agency's id, not its number."""
    done = remote(consortium, consortium.api["creditor"], "decisions", "--type", "PLACEMENT_OFFERED", "--limit", "5")
    expect(done.returncode == 0, f"decisions over TLS: {done.stderr}{done.stdout}")
    offers = done.stdout.count("PLACEMENT_OFFERED")
    expect(offers > 0, "no case was offered to an agency")
    expect(done.stdout.count("agency agency-") == offers, f"an agency has no name: {done.stdout}")


def leave_to_act(consortium):
    """ALLOW and DENY, each with a proof of its own, and nothing is recorded by asking."""
    address = consortium.api["creditor"]
    rows = json.loads(remote(consortium, address, "query", "--json", "--limit", "40").stdout)
    case = next(row["case"] for row in rows if row["holder"] == "creditor" and row["owed_minor"] > 0)

    def permit(*words):
        done = remote(consortium, address, "permit", case, "--json", *words)
        return done.returncode, json.loads(done.stdout)

    code, yes = permit("--act", "contact", "--set", "channel=letter")
    expect(code == 0 and yes["answer"] == "ALLOW" and yes["rules"] == "" and len(yes["proof"]) == 64, f"leave: {yes}")
    expect(permit("--act", "contact", "--set", "channel=letter")[1] == yes, "the same question, another answer")
    other = permit("--act", "contact", "--set", "channel=call")[1]
    expect(other["proof"] != yes["proof"], "two questions have one proof")
    remote(consortium, address, "submit", "HOLD_SET", "--case", case, "--date", "2012-01-01", "--set", "hold=manual")
    code, no = permit("--act", "contact", "--set", "channel=letter")
    expect(code == 6 and no["answer"] == "DENY" and no["rules"] == "HO-01", f"a hold: {code} {no}")
    expect(no["proof"] != yes["proof"] and no["height"] > yes["height"], f"the proof did not move on: {no}")
    remote(consortium, address, "submit", "HOLD_RELEASE", "--case", case, "--date", "2012-01-01", "--set", "hold=manual")


def one_payment_for_several(consortium):
    """The consumer's word first, then the oldest; nothing to a disputed debt, 12 CFR 1006.30(c)."""
    address = consortium.api["creditor"]
    a, b, c = [f"{number:032x}" for number in (0xa1, 0xa2, 0xa3)]
    for case, day, owed in ((a, 1, 40000), (b, 2, 30000), (c, 3, 50000)):
        fields = ["currency=978", "policy=fines", f"opened_on=2012-05-0{day}", f"due_on=2012-07-0{day}",
                  f"principal_minor={owed}"]
        remote(consortium, address, "submit", "AGREEMENT", "--case", case, "--date", f"2012-05-0{day}",
               *[word for field in fields for word in ("--set", field)])

    def split(*words):
        done = remote(consortium, address, "payment", "split", a, b, c, "--json", "--date", "2012-06-01", *words)
        return done.returncode, {row["case"]: row for row in json.loads(done.stdout)}

    remote(consortium, address, "submit", "DISPUTE_OPENED", "--case", b, "--date", "2012-01-01", "--set", "dispute=d",
           "--set", "regime=contract", "--set", "reason=amount")
    code, rows = split("--amount", "60000", "--dry-run")
    shares = [rows[case]["share_minor"] for case in (a, b, c)]
    expect(code == 0 and shares == [40000, 0, 20000], f"the oldest first, nothing to a disputed one: {rows}")
    code, rows = split("--amount", "60000", "--direct", c, "--ref", "cheque 7")
    shares = [rows[case]["share_minor"] for case in (a, b, c)]
    expect(code == 0 and shares == [10000, 0, 50000], f"the consumer's word first: {rows}")
    shown = [json.loads(remote(consortium, address, "case", "show", case, "--json").stdout) for case in (a, b, c)]
    expect([case["paid_minor"] for case in shown] == shares, f"what is recorded is another split: {shown}")
    done = remote(consortium, address, "payment", "split", a, b, c, "--date", "2012-06-01", "--amount", "60000", "--ref",
                  "cheque 7")
    refused(done, 6, "on record already")
    code, rows = split("--amount", "10000", "--direct", b, "--ref", "cheque 8")
    expect(code == 6 and all(row["share_minor"] == 0 for row in rows.values()), f"held: {code} {rows}")
    done = remote(consortium, address, "payment", "split", a, "--date", "2012-06-01", "--amount", "5",
                  "--ref", "Ada Lovelace")
    refused(done, 6, "a name or an address")


def wrong_certificate(consortium):
    """The agency's node answers where the creditor's should."""
    done = remote(consortium, consortium.api["agency-a"], "status", timeout=5)
    refused(done, 12, "certificate", '"creditor"', "genesis")


def turned_certificate(consortium):
    """A member's certificate is replaced: who knows the genesis file alone still finds the member, and nobody else."""
    member, address = consortium["bureau"], consortium.api["bureau"]
    before = os.path.join(consortium.base, "before")
    shutil.copytree(member.dir, before, ignore=shutil.ignore_patterns("data", "*.sock"))
    consortium.tool("keygen", member.dir, "--rotate", "tls")
    governance.change(consortium, consortium["creditor"], [consortium["agency-a"], consortium["agency-b"]],
                      replace=member.dir)
    for again in range(2):
        done = remote(consortium, address, "status", "--json", to="bureau")
        expect(done.returncode == 0, f"status after the turn, {again}: {done.stderr}{done.stdout}")
        member.stop()
        consortium.start("bureau")
        consortium.agree()
    epochs = os.path.join(consortium.base, "epochs")
    done = remote(consortium, address, "members", "history", to="bureau", out=epochs)
    expect(done.returncode == 0, f"members history over TLS: {done.stderr}")
    done = remote(consortium, address, "status", to="bureau", epochs=epochs)
    expect(done.returncode == 0, f"status with an epoch file: {done.stderr}")
    # Somebody else, and whoever has the old key: neither is believed by who knows the epoch.
    done = remote(consortium, consortium.api["agency-a"], "status", to="bureau", timeout=5)
    refused(done, 12, "certificate", '"bureau"')
    with old_certificate(before) as thief:
        done = remote(consortium, thief, "status", to="bureau", epochs=epochs, timeout=5)
        refused(done, 12, "certificate", '"bureau"')
    done = remote(consortium, address, "status", to="bureau", epochs=consortium.genesis, timeout=5)
    refused(done, 4, "epoch file")


@contextlib.contextmanager
def old_certificate(before):
    """Somebody who answers with the certificate and key the bureau had before."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(os.path.join(before, "tls.crt"), os.path.join(before, "keys", "tls.key"))
    with socket.create_server(("127.0.0.1", 0)) as listener:

        def answer():
            while listener.fileno() != -1:
                with contextlib.suppress(OSError), listener.accept()[0] as plain:
                    with context.wrap_socket(plain, server_side=True) as peer:
                        peer.recv(1)

        threading.Thread(target=answer, daemon=True).start()
        yield f"tls+tcp://127.0.0.1:{listener.getsockname()[1]}"


def wrong_rights(consortium):
    reader = os.path.join(consortium["creditor"].dir, "keys", "author-reader.key")
    address = consortium.api["creditor"]
    expect(remote(consortium, address, "status", key=reader).returncode == 0, "a reader may not read")
    log = small.log(consortium, "denied.csv", 3, random.Random(2))
    done = remote(consortium, address, "import", log, map=small.MAP, quarantine=log + ".q", key=reader)
    refused(done, 5, "right")
    stranger = os.path.join(consortium.base, "stranger")
    consortium.tool("keygen", stranger, "--member", "stranger", "--address", "127.0.0.1:1", "--roles", "agency")
    done = remote(consortium, address, "status", to="creditor", key=os.path.join(stranger, "keys", "author-main.key"))
    refused(done, 5, "genesis")


def nobody_there(consortium):
    done = remote(consortium, f"tls+tcp://127.0.0.1:{free_ports(1)[0]}", "status", timeout=5)
    refused(done, 12, "nobody answers")
    done = remote(consortium, "tls+tcp://127.0.0.1:notaport", "status", timeout=5)
    refused(done, 2, "a node's address is")
    done = remote(consortium, "http://127.0.0.1:1", "status", timeout=5)
    refused(done, 2, "ipc:///path or tls+tcp://host:port")
    wrong = os.path.join(consortium.base, "other.tally")
    consortium.tool("genesis", "create", "--out", wrong, "--name", "other.example/ledger", "--first-date",
                    "1999-12-31", *[n.dir for n in consortium.nodes])
    done = remote(consortium, consortium.api["creditor"], "status", genesis=wrong)
    refused(done, 4, "another ledger")


def main():
    try:
        with Consortium(sys.argv[1], after_keys=reachable) as consortium:
            consortium.start()
            small.prepare(consortium)
            asks_and_writes(consortium)
            denied_publication(consortium)
            members_by_name(consortium)
            leave_to_act(consortium)
            one_payment_for_several(consortium)
            wrong_certificate(consortium)
            turned_certificate(consortium)
            wrong_rights(consortium)
            nobody_there(consortium)
    except Failure as failure:
        sys.exit(f"FAILED: {failure}")


if __name__ == "__main__":
    main()
