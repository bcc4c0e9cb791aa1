"""In a new consortium, each administrator exports and replays the ledger, and every refusal names a remedy that works."""
import pathlib
import re
import shlex
import shutil

import governance
import small
from agencies import same
from consortium import TRIO, Consortium, expect

# What the first key of a member had before there was an audit key.
EARLIER_RIGHTS = "read,submit,calendar,policy,operate,govern,vault,keys,evidence"


class Founded(Consortium):
    """The members have the default keys, apart from agency-b, which has those of an earlier release."""

    def tool(self, *words, **options):
        if words[0] == "keygen" and "--member" in words:
            at = words.index("--rights")
            words = (*words[:at], *(("--rights", EARLIER_RIGHTS) if "agency-b" in words else ()), *words[at + 2:])
        return super().tool(*words, **options)


def key_of(node, name):
    return f"{node.dir}/keys/author-{name}.key"


def remedy(node, *words, code=5, **options):
    """The commands that a refusal names, without the word tally."""
    done = node.run(*words, check=False, **options)
    same(done.returncode, code, f"the status of {words}: {done.stderr}")
    said = " ".join(done.stderr.split()).replace("DIR", node.dir)
    return [shlex.split(command) for command in re.findall(r"tally ((?:key|members)[^&]*)", said)]


def administrators(ledger):
    """The default keys export and explain, but an agency's lists still have only its own cases."""
    creditor, agency = ledger["creditor"], ledger["agency-a"]
    everything, own = ({row["case"] for row in node.ask("query")} for node in (creditor, agency))
    expect(own and own < everything, f"the agency lists {len(own)} of {len(everything)} cases")
    case = min(own)
    placed = next(row for row in agency.ask("case", "history", case) if row["type"] == "PLACEMENT_ACCEPTED")
    for node in (creditor, agency):
        node.run("export", f"{ledger.base}/{node.member}.export")
        expect("PLACEMENT_ACCEPTED" in node.run("case", "why", case, str(placed["leaf"])).stdout, "nothing is explained")
    expect(creditor.ask("policy", "diff", "fines", f"{small.EXAMPLES}/policies/fines-strict.yaml"), "no case differs")
    for words in (("report", "cure"), ("report", "delinquency", "--height", "1"), ("decisions",)):
        same(agency.run(*words, check=False).returncode, 5, f"the status of {words}, which would have rivals' cases")
        agency.run(*words, key=key_of(agency, "audit"))
    same({row["case"] for row in agency.ask("query")}, own, "the agency's cases after its export")


def sticks(ledger):
    stick = pathlib.Path(ledger.base, "stick")
    ledger["creditor"].run("export", stick=stick)
    said = ledger.tool("audit", str(stick), "--genesis", ledger.genesis).stdout
    expect("every check passed" in said and "decisions" in said and "tiles" in said, said)
    for name in ("tiles/checkpoint", "tiles/SHA256SUMS", "ledger.export"):
        copy = shutil.copytree(stick, stick.with_name(name.replace("/", "-") + ".lost"))
        (copy / name).unlink()
        done = ledger.tool("audit", str(copy), check=False)
        expect(done.returncode != 0 and f"{copy}/{name}" in done.stderr, f"a stick without {name}: {done.stderr}")


def other_keys(ledger):
    """A key that only reads does not borrow the audit key beside it, but the administrator can grant the right."""
    node, out = ledger["creditor"], f"{ledger.base}/visitor.export"
    node.run("key", "grant", "reader")
    (grant,) = remedy(node, "export", out, key=key_of(node, "reader"))
    node.run(*(word.replace("NAME", "visitor") for word in grant))
    node.run("export", out, key=key_of(node, "visitor"))
    refused = node.run("key", "grant", "wide", rights="read,vault,audit", check=False)
    expect(refused.returncode == 6 and "--rights read,audit" in refused.stderr, refused.stderr)
    node.run("key", "revoke", key_of(node, "audit") + ".pub")
    refused = node.run("export", out + "2", check=False)
    expect(refused.returncode == 5 and "author-audit.key" in refused.stderr and "revoked" in refused.stderr, refused.stderr)
    small.import_log(ledger, f"{ledger.base}/small.csv")  # everyday work goes on without that key


def earlier_member(ledger):
    """Its rights are as they were, until the members approve the key that each refusal names."""
    node, out = ledger["agency-b"], f"{ledger.base}/earlier.export"
    keygen, propose = remedy(node, "export", out)
    same(remedy(node, "key", "grant", "visitor", code=6, rights="read,audit"), [keygen, propose], "the remedy of a grant")
    same(remedy(node, "policy", "diff", "fines", "fines"), [keygen, propose], "the remedy of a comparison")
    ledger.tool(*keygen)
    same(remedy(node, "export", out), [keygen, propose], "the remedy before the members approve")
    same(propose, ["members", "propose", "--replace", node.dir], "the proposal")
    governance.change(ledger, node, [ledger["creditor"], ledger["agency-a"]], replace=node.dir)
    node.run("export", out)
    node.run("key", "grant", "visitor", rights="read,audit")


def own_audit(build, rng):
    with Founded(build, TRIO, genesis_options=small.FIRST_FINE) as ledger:
        ledger.start()
        small.fill(ledger, 12, rng)
        ledger.agree()
        administrators(ledger)
        sticks(ledger)
        other_keys(ledger)
        earlier_member(ledger)
