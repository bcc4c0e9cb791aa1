"""Documents follow custody through placement, recall, sale and erasure; they survive restarts, backups and a lost vault."""
import hashlib
import os
import pathlib
import shutil
import subprocess

import privacy
from consortium import MEMBERS, Consortium, expect, sized, wait_until
from privacy import CASE, OTHER, submit

PLANTED = b"Ottoline Brackenbury agrees to pay"
MIB = 1 << 20


class Papers:
    def __init__(self, consortium, rng):
        self.base, self.rng = pathlib.Path(consortium.base), rng

    def make(self, name, size):
        path = self.base / name
        path.write_bytes(PLANTED + self.rng.randbytes(size - len(PLANTED)))
        return path

    def get(self, node, case, number, check=False):
        (self.base / "got").unlink(missing_ok=True)
        return node.run("vault", "get", case, check=check, key=privacy.clerk(node), document=number, out=self.base / "got",
                        purpose="dispute", json=True)

    def arrives(self, node, case, number, path):
        wait_until(lambda: self.get(node, case, number).returncode == 0, 90, f"{path.name} at {node.member}")
        expect((self.base / "got").read_bytes() == path.read_bytes(), f"{node.member} has another {path.name}")


def attach(node, case, kind, *paths):
    return node.ask("vault", "attach", case, *map(str, paths), key=privacy.clerk(node), kind=kind)


def boxes(node, case=CASE):
    return privacy.blobs(node, case)


def holds(node, count, case=CASE):
    wait_until(lambda: len(boxes(node, case)) == count, 90, f"{count} files of {case[-2:]} at {node.member}")


def ends(done, code, text):
    said = " ".join((done.stdout + done.stderr).split())
    expect(done.returncode == code and text in said, f"{done.args[1:3]}: {done.returncode} {said}")


def bad_files(papers, creditor, good):
    large, empty = papers.base / "large.pdf", papers.base / "empty.pdf"
    empty.touch()
    with open(large, "wb") as out:
        out.truncate(20 * MIB + 1)
    for path, code, text in ((large, 2, "20 MiB"), (empty, 2, "is empty"), (papers.base, 2, "is a folder"),
                             (papers.base / "none.pdf", 3, "none.pdf")):
        ends(creditor.run("vault", "attach", CASE, str(good), str(path), kind="contract", check=False), code, text)
    expect(creditor.ask("vault", "list", CASE) == [], "a refused command attached a file")


def for_a_court(consortium, papers, agency, contract, leaf):
    """The agency's copy is the committed one: by tally without a node, by the formula, and by the dossier."""
    (papers.base / "got").unlink(missing_ok=True)
    row = agency.ask("vault", "get", CASE, document=1, out=papers.base / "got", purpose="court")
    digest = hashlib.sha256(b"tallystick/document/v1\0" + bytes.fromhex(row["salt"]) + contract.read_bytes()).hexdigest()
    expect((row["commitment"], row["name"], row["leaf"]) == (digest, contract.name, leaf), f"the contract: {row}")
    receipt, page = str(papers.base / "contract.receipt"), papers.base / "dossier.html"
    agency.run("receipt", "get", str(leaf), out=receipt, key=privacy.clerk(agency))
    forged = papers.base / "forged.pdf"
    forged.write_bytes(contract.read_bytes()[:-1] + bytes([contract.read_bytes()[-1] ^ 1]))
    for proof in (("--receipt", receipt, "--genesis", consortium.genesis), ("--commitment", digest)):
        consortium.tool("vault", "verify", str(contract), "--salt", row["salt"], *proof)
        ends(consortium.tool("vault", "verify", str(forged), "--salt", row["salt"], *proof, check=False), 4, "not the committed")
    agency.run("case", "dossier", CASE, out=page)
    expect(digest in page.read_text(encoding="utf-8"), "the dossier lacks the commitment")
    expect(digest in agency.run("case", "history", CASE, json=True).stdout, "the history lacks the commitment")
    done = subprocess.run([os.path.join(consortium.build, "cli", "tally-verify"), "dossier", str(page),
                           "--genesis", consortium.genesis], capture_output=True, text=True, check=False)
    expect(done.returncode == 0, f"tally-verify refuses the dossier: {done.stdout} {done.stderr}")


def placement(consortium, papers):
    creditor, a, b = consortium["creditor"], consortium["agency-a"], consortium["agency-b"]
    contract, wrong = papers.make("contrat é.pdf", sized(MIB + 7, 20 * MIB)), papers.make("wrong.pdf", 500)
    bad_files(papers, creditor, contract)
    first = attach(creditor, CASE, "contract", contract, wrong)
    again = attach(creditor, CASE, "contract", wrong)
    expect((again[0]["outcome"], again[0]["leaf"]) == ("already attached", first[1]["leaf"]), f"a repeat: {again}")
    ends(privacy.get(creditor, CASE), 3, "no personal data")
    privacy.put(creditor, CASE, {"name": "First"})
    privacy.put(creditor, CASE, privacy.PERSON)
    consortium.agree()
    ends(papers.get(a, CASE, 1), 5, "does not have custody")
    privacy.place(consortium, CASE, "agency-a")
    a.kill()
    consortium.start("agency-a")
    papers.arrives(a, CASE, 1, contract)
    papers.arrives(a, CASE, 2, wrong)
    for_a_court(consortium, papers, a, contract, first[0]["leaf"])
    expect(a.run("vault", "withdraw", CASE, document=2, check=False).returncode == 6, "an agency withdrew the owner's document")
    creditor.run("vault", "withdraw", CASE, document=2)
    holds(a, 2)
    holds(creditor, 2)
    ends(papers.get(a, CASE, 2), 3, "withdrawn")
    expect(not boxes(b), "an agency without custody has a file")
    log = {(row["method"], row["purpose"], row["refused"]) for row in privacy.reads(a, CASE)}
    expect({("DOCUMENT_GET", "dispute", True), ("DOCUMENT_GET", "court", False)} <= log, f"the read log: {log}")
    return contract


def handover(consortium, papers):
    """The agency returns the case while the owner is down.  Its judgment must still get there."""
    creditor, a = consortium["creditor"], consortium["agency-a"]
    judgment = papers.make("judgment.pdf", 300000)
    creditor.stop()
    attach(a, CASE, "judgment", judgment)
    submit(a, "PLACEMENT_RETURN", CASE, "2000-01-02", "reason=request")
    holds(a, 1)
    ends(papers.get(a, CASE, 3), 5, "does not have custody")
    consortium.start("creditor")
    papers.arrives(creditor, CASE, 3, judgment)
    holds(a, 0)
    return judgment


def sale(consortium, papers, contract, judgment):
    buyer, b = consortium["buyer"], consortium["agency-b"]
    submit(consortium["creditor"], "DEBT_SALE", CASE, "2000-01-02", "buyer=buyer")
    submit(buyer, "DEBT_SALE_ACCEPT", CASE, "2000-01-02")
    submit(buyer, "AGREEMENT", OTHER, "2000-01-02", f"debt_id={CASE}", "debt_class=public", "product=fine", "jurisdiction=IT",
           "currency=978", "policy=private", "opened_on=2000-01-02", "due_on=2000-01-02", "principal_minor=25000")
    submit(buyer, "PLACEMENT_OFFER", OTHER, "2000-01-02", "agency=agency-b")
    submit(b, "PLACEMENT_ACCEPT", OTHER, "2000-01-02")
    papers.arrives(b, OTHER, 1, contract)
    papers.arrives(b, OTHER, 2, judgment)
    rows = b.ask("vault", "list", OTHER)
    expect([(row["kind"], row["state"]) for row in rows] == [("contract", "here"), ("judgment", "here")], f"the list: {rows}")


def repairs(consortium, papers, contract, judgment):
    """A damaged file and a lost vault are fetched again, and a backup brings documents back when nobody else is up."""
    b, secret, backup = consortium["agency-b"], str(papers.base / "backup.key"), str(papers.base / "b.backup")
    box = min(boxes(b, OTHER), key=lambda path: path.stat().st_size)
    box.write_bytes(box.read_bytes()[:-1] + bytes([box.read_bytes()[-1] ^ 1]))
    ends(papers.get(b, OTHER, 2), 11, "damaged")
    papers.arrives(b, OTHER, 2, judgment)
    b.stop()
    shutil.rmtree(os.path.join(b.dir, "vault"))
    consortium.tool("vault", "heal", b.dir)
    consortium.start("agency-b")
    holds(b, 2, OTHER)
    consortium.tool("backup", "keygen", secret)
    consortium.tool("backup", "make", b.dir, backup, "--for", secret + ".pub")
    consortium.stop()
    shutil.rmtree(b.dir)
    consortium.tool("restore", backup, b.dir, "--secret", secret)
    consortium.start("agency-b")
    papers.arrives(b, OTHER, 1, contract)
    consortium.start("creditor", "agency-a", "buyer")


def erasure(consortium, papers, contract):
    """The buyer's case has documents and no other personal data.  The seller's case is another subject, and keeps its own."""
    buyer, b = consortium["buyer"], consortium["agency-b"]
    submit(buyer, "PAYMENT", OTHER, "2000-01-02", "amount_minor=25000", "method=transfer", ref="all")
    holds(b, 0, OTHER)
    consortium["creditor"].run("day", "close", until="2000-02-15")
    consortium.agree()
    buyer.run("erasure", "request", OTHER, ground="consent")
    holds(buyer, 0, OTHER)
    buyer.run("erasure", "attest", OTHER)
    ends(papers.get(buyer, OTHER, 1), 5, "erased")
    ends(buyer.run("vault", "attach", OTHER, str(contract), kind="contract", check=False), 5, "erased")
    papers.arrives(consortium["creditor"], CASE, 1, contract)


def nothing_in_the_clear(consortium):
    for node in consortium.nodes:
        for path in pathlib.Path(node.dir).rglob("*"):
            if path.is_file() and path.stat().st_size < 32 * MIB:
                content = path.read_bytes()
                expect(PLANTED not in content and b"judgment.pdf" not in content, f"{path} has a document in the clear")


def documents(build, rng):
    """One contract and one judgment, from the creditor to a buyer's agency."""
    members = (*MEMBERS[:3], ("buyer", "debt_buyer"))
    with Consortium(build, members=members, after_keys=privacy.with_clerks) as consortium:
        consortium.start()
        privacy.prepare(consortium)
        privacy.agreement(consortium, CASE)
        papers = Papers(consortium, rng)
        contract = placement(consortium, papers)
        judgment = handover(consortium, papers)
        sale(consortium, papers, contract, judgment)
        repairs(consortium, papers, contract, judgment)
        erasure(consortium, papers, contract)
        consortium.agree()
        consortium.stop()
        for member in ("agency-a", "buyer"):  # returned and erased data is not lost data
            consortium.tool("backup", "make", consortium[member].dir, str(papers.base), "--for", str(papers.base / "backup.key.pub"))
        nothing_in_the_clear(consortium)
