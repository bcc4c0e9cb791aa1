"""A file that cannot be written or read is named with the system's cause, and a failed write leaves nothing whole."""
import contextlib
import os
import pathlib
import resource
import sqlite3
import subprocess

from consortium import expect, wait_until
from one_member import CASES, DAY, PAYMENTS, ends, fields, one_member, written

CASE = CASES[0]
PROFILE = pathlib.Path(__file__).parents[2] / "docs/examples/metro2/creditor.yaml"
OUT = object()  # stands for the path in a command


def writers(node):
    """(name of the output, command) for the commands that write files."""
    mapping = written(node, "payments.yaml", PAYMENTS)
    bad = written(node, "bad.csv", "case,day,ref,payment,amount\n" + f"7,{DAY},r,p,many\n" * 400)
    side = written(node, "side.csv", "case,segment,ConsumerAccountNumber\n")
    invoices = written(node, "invoices.csv", "invoice,customer,date,due,amount\nI-1,K-1,2000-01-01,2000-02-01,10.00\n")
    ask, tally = node.command, node.consortium.tally_path
    return [
        ("x.export", ask("export", OUT)),
        ("archive/", ask("export", "--archive", OUT)),
        ("stick/", ask("export", "--stick", OUT)),
        ("tiles/", ask("tiles", OUT)),
        ("x.receipt", ask("receipt", "get", "1", "--out", OUT)),
        ("case.receipt", ask("receipt", "get", "--case", CASE, "--out", OUT)),
        ("x.proof", ask("receipt", "get", "1", "--out", "/dev/stdout", "--tlog-proof", OUT)),
        ("x.html", ask("case", "dossier", CASE, "--out", OUT)),
        ("dossier/", ask("case", "dossier", CASE, "--out", OUT)),
        ("x.m2", ask("metro2", "export", OUT, profile=PROFILE, side=side)),
        ("x.plan", ask("members", "propose", "--delta-ms", "321", "--dry-run", "--out", OUT)),
        ("x.epochs", ask("members", "history", "--out", OUT)),
        ("promises/", ask("submit", "PAYMENT", *fields(payment="p", amount_minor=1), "--promises", OUT, case=CASE, date=DAY)),
        ("x.csv", ask("import", bad, "--quarantine", OUT, map=mapping, dry_run=True)),
        ("x.yaml", [tally, "import", invoices, "--suggest-map", "--out", OUT]),
        ("x.key", [tally, "backup", "keygen", OUT]),
        ("member/", [tally, "keygen", OUT, "--member", "m", "--address", "127.0.0.1:1", "--roles", "agency"]),
        ("x.genesis", [tally, "genesis", "create", "--name", "a.example/b", "--first-date", DAY, "--out", OUT, node.dir]),
    ]


def run(node, command, path=None, limit=None, stdout=subprocess.PIPE, **variables):
    def restrict():
        if limit is not None:
            resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))

    return subprocess.run([str(path if word is OUT else word) for word in command], preexec_fn=restrict, stdout=stdout,
                          stderr=subprocess.PIPE, text=True, errors="replace", check=False, timeout=300,
                          env={**node.consortium.environment, **variables}, cwd=node.consortium.base)


def files_in(folder):
    return sorted(str(path.relative_to(folder)) for path in folder.rglob("*") if path.is_file())


@contextlib.contextmanager
def records_open(node, command, unwritable):
    """A Metro 2 file waits for the member's records.  They take room to open, unless another program has them open."""
    records = os.path.join(node.dir, "records", "records.db")
    ends(run(node, command, unwritable), 13)
    ends(run(node, command, unwritable, limit=8), 11, "records.db", "File too large")
    with contextlib.closing(sqlite3.connect(records)) as db:
        db.execute("SELECT count(*) FROM sqlite_master").fetchall()
        yield


def failed_writes(node, base):
    plain = pathlib.Path(written(node, "plain-file", ""))
    for number, (name, command) in enumerate(writers(node)):
        folder = base / f"out{number}"
        folder.mkdir()
        with records_open(node, command, plain / name) if name == "x.m2" else contextlib.nullcontext():
            ends(run(node, command, folder / name, limit=8), 13, str(folder / name), "File too large")
        expect(not files_in(folder), f"{name}: a failed write left {files_in(folder)}")
        ends(run(node, command, plain / name), 13, str(plain), "Not a directory")
        if not name.endswith("/"):
            ends(run(node, command, base / "none" / name), 13, str(base / "none" / name), "No such file or directory")


def late_failures(node, base):
    """The first files fit.  What is left does not pass for the whole, and does not keep the next attempt out."""
    for option in ("--archive", "--stick"):
        command = node.command("export", option, base / option[2:])
        ends(run(node, command, limit=50000), 13, "tally-verify.c", "File too large")
        expect("ledger.export" not in files_in(base / option[2:]), f"{option} looks whole")
        ends(run(node, command), 0)


def full_device(node, base):
    link = base / "full.html"
    link.symlink_to("/dev/full")
    ends(run(node, node.command("case", "dossier", CASE, out=link)), 13, str(link), "No space left on device")
    expect(link.is_symlink(), "a device was replaced by a file")
    tally = node.consortium.tally_path
    with open("/dev/full", "wb") as full:
        for command in ([tally, "help", "--json"], [tally, "export", "--help"], node.command("status"),
                        node.command("case", "history", CASE, json=True), node.command("query", csv=True)):
            ends(run(node, command, stdout=full), 13, "standard output", "/dev/full", "No space left on device")
        ends(run(node, node.command("case", "show", "f" * 32, json=True), stdout=full), 3, "No space left on device")


def failed_reads(node, base):
    tally, genesis = node.consortium.tally_path, node.consortium.genesis
    unreadable = "/proc/self/mem"  # opens, and its first read fails
    for path, cause in ((base / "nothing", "No such file or directory"), (unreadable, "Input/output error")):
        for command in ([tally, "audit", OUT], [tally, "audit", "replay", OUT],
                        [tally, "audit", "blame", OUT, OUT, "--genesis", genesis],
                        [tally, "receipt", "verify", OUT, "--genesis", genesis],
                        [tally, "receipt", "get", "--case", CASE, "--height", "1", "--ledger", OUT, "--genesis", genesis],
                        [tally, "case", "dossier", "--verify", OUT, "--genesis", genesis],
                        [tally, "metro2", "acdv", "list", "--ledger", OUT], [tally, "metro2", "check", OUT],
                        [tally, "interchange", OUT]):
            done = run(node, command, path)
            expect(done.returncode != 0, f"{command} read {path}")
            ends(done, done.returncode, str(path), cause)


def changed_dossier(node, base):
    node.run("case", "dossier", CASE, out=base / "whole")
    (base / "whole" / "dossier.json").write_text("{}")
    ends(node.run("case", "dossier", verify=base / "whole", check=False), 4, "dossier.json' is not valid")
    page = base / "whole" / "dossier.html"
    page.write_bytes(page.read_bytes().replace(b"1,000.00", b"9,000.00").replace(b"1000.00", b"9000.00"))
    for path in (page, page.parent):
        ends(node.run("case", "dossier", verify=path, check=False), 4, "was changed since it was written")


def node_without_room(node):
    """The limit leaves room for the node's log, a pipe here, and for nothing else."""
    node.stop()
    with subprocess.Popen([node.program, node.dir], stderr=subprocess.PIPE, text=True) as node.process:
        try:
            wait_until(node.status, 60, "the node starts")
            resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (1, 1))
            ends(node.run("vault", "get", CASE, purpose="test", check=False), 13, node.dir, "File too large")
            node.run("day", "close", until="2000-01-09", timeout=1, check=False)
            log = node.process.communicate(timeout=60)[1]
        finally:
            node.process.kill()
    for event in ("disk-failed", "machine-failed"):
        lines = [line for line in log.splitlines() if event in line]
        expect(lines and all("File too large" in line and node.dir in line for line in lines), f"no cause in {event}: {log}")


def causes(build, _rng):
    with one_member(build) as node:
        base = pathlib.Path(os.path.realpath(node.consortium.base))
        node.run("day", "close", until=DAY)
        for part in (failed_writes, late_failures, full_device, failed_reads, changed_dossier):
            part(node, base)
        node_without_room(node)
