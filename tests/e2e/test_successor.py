"""A member vanishes for good, and the others go on with a successor that no verifier mistakes for the old ledger."""
import json
import pathlib
import shutil
import subprocess

import paging
from consortium import PAIR, TRIO, Consortium, expect, wait_until
from guesting import texas_law
from one_member import ends, written
from portaling import Portal
from receivables import same
from serving import today

POLICY = f"policy: plain\nversion: 1\ntitle: plain\nrules: []\n{texas_law()}"


def bill(node, number, amount):
    node.run("invoice", number, amount, "--date", today(-60), "--due", today(-30), "--customer", f"C-{number}", "--name", "Alder Cafe",
             "--email", f"{number}@example.com", "--street", "12 Elm Street", "--city", "Austin", "--state", "TX", "--zip", "78701",
             "--policy", "plain", "--class", "commercial", "--currency", "USD", "--country", "US")


def begin(ledger):
    ledger.start()
    node = ledger["creditor"]
    node.run("policy", "publish", written(node, "plain.yaml", POLICY))
    bill(node, "INV-1", "900.00")
    return node


def verifiers(ledger, export, genesis):
    """What the two programs say of an export."""
    trust = ("--genesis", genesis) if genesis else ()
    second = subprocess.run([f"{ledger.build}/cli/tally-verify", "export", export, *trust], capture_output=True, text=True, check=False)
    return ledger.tool("audit", export, *trust, check=False), second


def exported(ledger, node, name):
    node.stop()
    ledger.tool("export", f"{ledger.base}/{name}", "--dir", node.dir)
    return f"{ledger.base}/{name}"


def facts(node):
    return [(row["number"], row["owed_minor"], row["stage"]) for row in node.ask("query")], node.ask("vault", "get", "INV-1", purpose="test")


def old_history_goes_on(ledger, before):
    """The missing member and a copy of the survivor's old directory make a quorum of the old ledger."""
    node, home = ledger["creditor"], ledger["creditor"].dir
    shutil.move(home, f"{ledger.base}/kept")
    shutil.move(before, home)
    ledger.start()
    node.run("pay", "INV-1", "7.00")
    ledger.agree()
    ledger["agency-a"].stop()
    export = exported(ledger, node, "rival.export")
    shutil.rmtree(home)
    shutil.move(f"{ledger.base}/kept", home)
    return export


def one_of_two(build):
    with Consortium(build, PAIR, seats=1) as ledger:
        node, missing, old = begin(ledger), ledger["agency-a"], ledger.genesis
        bill(node, "INV-2", "400.00")
        node.run("pay", "INV-1", "100.00")
        node.run("person", "report", "INV-1", "stop-email")
        node.run("placement", "offer", "INV-2", "agency-a")
        ledger.agree()
        missing.run("placement", "accept", "--all")
        with Portal(node) as portal:
            link = portal.link("INV-1")
        height, known = ledger.agree()["height"], facts(node)
        node.run("receipt", "get", "1", out=f"{ledger.base}/old.receipt")
        missing.kill()
        ends(ledger.tool("successor", node.dir, "--missing", "agency-a", "--yes", check=False), 6, "cannot begin")
        first = exported(ledger, node, "old.export")
        shutil.copytree(node.dir, f"{ledger.base}/before", ignore=shutil.ignore_patterns("*.sock"))
        ends(ledger.tool("successor", node.dir, "--missing", "nobody", "--yes", check=False), 2, "not a member")
        ends(ledger.tool("successor", node.dir, "--missing", "agency-a", "--author", "node", check=False), 5, "cannot propose")
        ends(ledger.tool("successor", node.dir, "--missing", "agency-a"), 0, "nothing was changed")
        made = json.loads(ledger.tool("successor", node.dir, "--missing", "agency-a", "--yes", "--json").stdout)
        same(pathlib.Path(made["old_genesis"]).read_bytes(), pathlib.Path(old).read_bytes(), "the old genesis file")
        rival = old_history_goes_on(ledger, f"{ledger.base}/before")

        new = ledger.genesis = f"{node.dir}/genesis.tally"
        ledger.start("creditor")
        same(facts(node), known, "the debts and the vault")
        expect("OPT_OUT" in [row["type"] for row in node.ask("case", "history", "INV-1")], "the opt-out is lost")
        with Portal(node) as portal:
            paging.Visitor(portal).get(link)
        node.run("pay", "INV-1", "50.00")
        node.run("placement", "recall", "INV-2")
        missing.start()
        wait_until(missing.status, 30, "the missing member to answer")
        node.run("pay", "INV-1", "25.00")
        expect(missing.height() <= height + 1, "the missing member follows the successor")
        missing.stop()
        page = f"{ledger.base}/dossier.html"
        node.run("case", "dossier", "INV-1", out=page)
        expect("A successor ledger took over" in pathlib.Path(page).read_text(), "the dossier hides the break")
        subprocess.run([f"{ledger.build}/cli/tally-verify", "dossier", page, "--genesis", new], check=True, capture_output=True)
        ends(ledger.tool("case", "dossier", "--verify", page, "--genesis", old, check=False), 4, "successor")
        ledger.tool("receipt", "verify", f"{ledger.base}/old.receipt", "--genesis", new)
        second = exported(ledger, node, "new.export")

        for export, genesis, code, text in ((first, old, 0, ""), (rival, old, 0, ""), (first, new, 0, ""),
                                            (second, new, 0, f"a break after block {height}"), (second, None, 0, made["chain_id"]),
                                            (second, old, 4, "successor"), (rival, new, 4, "successor ledger has left")):
            for done in verifiers(ledger, export, genesis):
                ends(done, code, text)
        for genesis in (old, new):
            blamed = ledger.tool("blame", second, rival, "--genesis", genesis, "--json", check=False)
            expect('"member"' not in blamed.stdout, f"a successor counts as a double vote: {blamed.stdout}")


def waiting_plan_stays_in_sight(ledger):
    """It also begins a second epoch, so that a newcomer meets the break after a turn."""
    node = ledger["creditor"]
    node.run("members", "propose", member_day_mib=700, from_height=node.height() + 8)
    plan = node.ask("members", "changes")[0]["plan"]
    for member in ("agency-a", "agency-b"):
        ledger.agree()
        ledger[member].run("members", "approve", plan)
    ledger.agree()
    node.run("members", "propose", "--withdraw")
    same([row["plan"] for row in node.ask("members", "changes") if row["agreed"]], [plan], "the plan that waits beside a withdrawal")
    while len(node.ask("members", "history")) < 2:
        node.run("pay", "INV-1", "1.00", "--again")


def two_of_three(build):
    """Each remaining member signs, and a newcomer can start from the first block."""
    with Consortium(build, TRIO) as ledger:
        node, other = begin(ledger), ledger["agency-a"]
        waiting_plan_stays_in_sight(ledger)
        ledger.agree()
        ledger.stop()
        draft = json.loads(ledger.tool("successor", node.dir, "--missing", "agency-b", "--yes", "--json").stdout)
        same((draft["begun"], draft["unsigned"]), (False, "agency-a"), "the first draft")
        ends(ledger.tool("successor", ledger["agency-b"].dir, "--sign", draft["draft"], "--yes", check=False), 6, "among the missing")
        spoiled = bytearray(pathlib.Path(draft["draft"]).read_bytes())
        spoiled[-5] ^= 1
        pathlib.Path(ledger.base, "spoiled").write_bytes(spoiled)
        ends(ledger.tool("successor", other.dir, "--sign", f"{ledger.base}/spoiled", "--yes", check=False), 4, "wrong signature")
        signed = json.loads(ledger.tool("successor", other.dir, "--sign", draft["draft"], "--yes", "--json").stdout)
        expect(signed["begun"], "the last signer has not begun")
        ledger.tool("successor", node.dir, "--sign", signed["draft"], "--yes")
        ledger.genesis = f"{node.dir}/genesis.tally"
        ledger.start("creditor", "agency-a")
        node.run("pay", "INV-1", "50.00")
        other.stop()
        shutil.rmtree(f"{other.dir}/data")
        ledger.start("agency-a")
        node.run("pay", "INV-1", "60.00")
        ledger.agree()
        same(other.ask("members", "history")[-1]["members"], "creditor, agency-a, agency-b (removed)", "the members")
        for done in verifiers(ledger, exported(ledger, other, "new.export"), ledger.genesis):
            ends(done, 0, "agency-b")


def successor(build, _rng):
    one_of_two(build)
    two_of_three(build)
    with Consortium(build) as ledger:
        node = begin(ledger)
        node.stop()
        ends(ledger.tool("successor", node.dir, "--missing", "bureau", "--yes", check=False), 6, "are a quorum")
