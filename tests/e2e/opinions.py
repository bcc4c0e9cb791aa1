"""Two verifiers that share no code say the same, to the cent, about cases under every policy that is shipped; and take no
page on which one figure is another.
"""
import csv
import glob
import gzip
import hashlib
import json
import os
import re
import subprocess

import bureau
from consortium import Consortium, expect, sized
from small import EXAMPLES

# What moves money in its own way; the first case that has it is taken for each policy.
WANTED = ("payment", "bounced", "dispute_in_part", "dispute_upheld", "judgment", "discharged", "settle_accept", "goodwill")


def publish_all(consortium):
    """Each policy under the name of its file: two of them share one.  Gives the names."""
    names = []
    for path in sorted(glob.glob(os.path.join(EXAMPLES, "policies", "*.yaml"))):
        names.append(os.path.basename(path)[:-len(".yaml")])
        with open(path, encoding="utf-8") as f:
            text = re.sub(r"^policy: .*", "policy: " + names[-1], f.read(), count=1, flags=re.M)
        own = os.path.join(consortium.base, os.path.basename(path))
        with open(own, "w", encoding="utf-8") as f:
            f.write(text)
        consortium["creditor"].run("policy", "publish", own)
    return names


def write_cases(consortium, policies):
    """A few cases of the portfolio once under each policy, and a mapping that takes it from its column."""
    with gzip.open(os.path.join(EXAMPLES, "portfolio.csv.gz"), "rt", encoding="utf-8") as f:
        rows = list(csv.DictReader(f))
    cases = {next(r["case_id"] for r in rows if r["event"] == event) for event in WANTED}
    path, mapping = (os.path.join(consortium.base, name) for name in ("cases.csv", "cases.yaml"))
    with open(path, "w", encoding="utf-8", newline="") as f:
        out = csv.DictWriter(f, [*rows[0], "policy"])
        out.writeheader()
        for number, policy in enumerate(policies):
            out.writerows({**r, "case_id": f"P{number}{r['case_id']}", "policy": policy} for r in rows
                          if r["case_id"] in cases)
    with open(os.path.join(EXAMPLES, "maps", "portfolio.yaml"), encoding="utf-8") as f:
        text = f.read()
    with open(mapping, "w", encoding="utf-8") as f:
        f.write(text.replace("policy: {column: debt_class, map: policies}", "policy: {column: policy}"))
    return path, mapping


def second(consortium, *words, program="tally-verify"):
    """What the second verifier prints, by its first column; the lines of signers as a set."""
    done = subprocess.run([os.path.join(consortium.build, "cli", program), *words], capture_output=True, text=True,
                          timeout=120, check=False)
    expect(done.returncode == 0, f"{program} {' '.join(words)}: {done.stderr}")
    pairs = [re.split(r" {2,}", line, maxsplit=1) for line in done.stdout.splitlines()]
    said = {pair[0]: pair[-1] for pair in pairs}
    said["signed by"] = {pair[-1] for pair in pairs if pair[0] == "signed by"}
    return said


def first(consortium, *words):
    return json.loads(consortium.tool(*words, "--genesis", consortium.genesis, "--json").stdout)


def compare(ours, theirs, names, what):
    for name, other in names.items():
        expect(str(ours[name]) == theirs[other].split(",")[0], f"{what}: {name} {ours[name]}, {other} {theirs[other]}")


CASE = {"case": "case", "owed_minor": "owed", "height": "height", "block": "block"}


def same_about(consortium, case):
    """A dossier and a receipt of the case, read by both."""
    node, genesis = consortium.nodes[0], consortium.genesis
    page, receipt = (os.path.join(consortium.base, case + end) for end in (".html", ".receipt"))
    node.run("case", "dossier", case, out=page)
    node.run("receipt", "get", case=case, out=receipt, custody=True)
    with open(page, encoding="utf-8") as f:
        expect("Not itemised" not in f.read(), f"the dossier of {case} leaves something open")
    for ours, theirs in ((first(consortium, "case", "dossier", "--verify", page),
                          second(consortium, "dossier", page, "--genesis", genesis)),
                         (first(consortium, "receipt", "verify", receipt),
                          second(consortium, "receipt", receipt, "--genesis", genesis))):
        theirs["owed"] = theirs["owed"].replace(" minor units", "")
        compare(ours, theirs, CASE, case)
        signers = ours["signed_by"]
        expect(set(signers.split() if isinstance(signers, str) else signers) == theirs["signed by"], f"signers: {signers}")
    return page


def no_figure_is_free(consortium, page, rng):
    """Each figure that a reader sees is changed once, and the page sealed again as a forger would."""
    with open(page, encoding="utf-8") as f:
        text = f.read()
    body = text[:text.rindex("<!-- sha256")]
    figures = [m.start(1) for m in re.finditer(r">[^<>]*?(\d[\d,.]*)[^<>]*(?=<)", body) if m.start() > body.index("<main>")]
    figures = sized(rng.sample(figures, 3), figures)
    forged = page + ".forged.html"
    for at in figures:
        other = body[:at] + ("8" if body[at] != "8" else "3") + body[at + 1:]
        with open(forged, "w", encoding="utf-8") as f:
            f.write(f"{other}<!-- sha256 {hashlib.sha256(other.encode()).hexdigest()} -->\n")
        for words in ([consortium.tally_path, "case", "dossier", "--verify", forged],
                      [os.path.join(consortium.build, "cli", "tally-verify"), "dossier", forged]):
            done = subprocess.run([*words, "--genesis", consortium.genesis], capture_output=True, text=True, timeout=60,
                                  check=False)
            expect(done.returncode == 4, f"{words[0]} takes '{other[at - 20:at + 20]}' for '{body[at - 20:at + 20]}'")
    return len(figures)


def whole_ledger(consortium):
    """An export and an archive, with the roots that both programs print."""
    archive = os.path.join(consortium.base, "archive")
    consortium.nodes[0].run("export", archive=archive)
    ours = first(consortium, "audit", os.path.join(archive, "ledger.export"))
    theirs = second(consortium, "export", os.path.join(archive, "ledger.export"), "--genesis", consortium.genesis)
    compare(ours, theirs, {"height": "height", "blocks": "blocks", "decisions": "decisions", "log_root": "log root",
                           "state_root": "state root", "chain_id": "chain id"}, "an export")
    note = second(consortium, "checkpoint", os.path.join(archive, "checkpoint"), "--genesis", consortium.genesis,
                  "--epochs", os.path.join(archive, "epochs"))
    compare(first(consortium, "audit", archive), note, {"leaves": "size", "log_root": "root"}, "an archive")
    second(consortium, archive, "--policy", os.path.join(archive, "policy"), program="tally-verify-tiles")


def opinions(build, rng):
    """`tally` and `tally-verify` agree under every shipped policy."""
    with Consortium(build, genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        creditor, policies = consortium["creditor"], publish_all(consortium)
        rows, mapping = write_cases(consortium, policies)
        done = creditor.run("import", rows, map=mapping, check=False, quarantine=rows + ".quarantine")
        expect(done.returncode in (0, 8), f"the import ended with {done.returncode}: {done.stderr}")
        figures, cases = 0, creditor.ask("query")
        for policy in policies:
            own = [c for c in cases if c["policy_name"] == policy]
            expect(len(own) >= 5, f"{len(own)} cases under {policy}")
            pages = [same_about(consortium, c["case"]) for c in sized(rng.sample(own, 1), own)]
            figures += no_figure_is_free(consortium, min(pages, key=os.path.getsize), rng)
        whole_ledger(consortium)
        print(f"{len(cases)} cases under {len(policies)} policies, {figures} figures changed")
