"""What OPERATING tells an operator to do, done, with people's data three days old: everything is there afterwards.

unmounted   a disk with part of a vault is away at a start, or for good.
lostledger  a ledger is lost or rebuilt: the owner's, an agency's.
procedures  journal, backup, image, moved directories, a vault that is lost.
"""
import glob
import os
import shutil
import time

import crash
import join
import privacy
import small
from consortium import PAIR, TRIO, Consortium, expect, tail, wait_until
from join import configure, refuses
from old_copy import old_copy
from privacy import CASE, OTHER, PERSON

DAYS = 3
ALONE = "c0ffee00000000000000000000000003"
LATER = "c0ffee00000000000000000000000004"
VAULT = ("vault", "vault-keys-a", "vault-keys-b")


def age(*nodes):
    """What lies in their vaults was put there days ago."""
    then = time.time() - DAYS * 86400
    for node in nodes:
        for blob in glob.glob(node.dir + "/vault/blobs/*/*"):
            os.utime(blob, (then, then))


def begin(consortium):
    """The owner's person, who is also the agency's."""
    consortium.start()
    privacy.prepare(consortium)
    privacy.agreement(consortium, CASE)
    privacy.put(consortium["creditor"], CASE, PERSON)
    privacy.place(consortium, CASE, "agency-a")
    privacy.gets(consortium["agency-a"], CASE, PERSON)
    consortium.agree()


def back(consortium, node):
    node.start()
    wait_until(lambda: node.status() or not node.running(), 60, f"{node.member} to be back")
    expect(node.running(), f"{node.member} ended: {tail(node.log)}")
    consortium.agree(120)


def erase(consortium):
    """Orders the erasure."""
    creditor = consortium["creditor"]
    privacy.submit(creditor, "PAYMENT", CASE, "2000-01-02", "amount_minor=25000", "method=transfer", ref="pay-1")
    creditor.run("day", "close", until="2000-05-15")
    creditor.run("erasure", "request", CASE, ground="not_needed")


def unmounted(build, rng):
    """A node with a missing vault disk refuses to start, and heals.

    A copy of the keys is on a disk that is away: the node says so, and makes none in its place."""
    del rng
    with Consortium(build, members=PAIR) as consortium:
        creditor, agency = consortium["creditor"], consortium["agency-a"]
        disk, away = os.path.join(consortium.base, "mnt"), os.path.join(consortium.base, "away")
        configure(creditor, vault_keys_b=os.path.join(disk, "keys"))
        begin(consortium)
        creditor.stop()
        age(creditor)
        os.rename(disk, away)
        refuses(creditor, "tally vault heal")
        os.mkdir(disk)
        refuses(creditor, disk + "/keys")
        expect(not os.listdir(disk), "something was made in the place of the disk")
        os.rmdir(disk)
        os.rename(away, disk)
        back(consortium, creditor)
        privacy.gets(creditor, CASE, PERSON)
        # The next one never comes back.
        creditor.stop()
        shutil.rmtree(disk)
        agency.stop()
        shutil.rmtree(os.path.join(agency.dir, "vault-keys-a"))
        for node in (creditor, agency):
            refuses(node, "tally vault heal")
            consortium.tool("vault", "heal", node.dir)
        creditor.start()
        back(consortium, agency)
        for node in (creditor, agency):
            privacy.gets(node, CASE, PERSON)
        # All is away, or burnt: that nothing is left of a person somebody has to say.
        agency.stop()
        for part in VAULT:
            shutil.rmtree(os.path.join(agency.dir, part))
        back(consortium, agency)
        privacy.gets(agency, CASE, PERSON)
        erase(consortium)
        for node in (creditor, agency):
            wait_until(lambda n=node: not privacy.blobs(n), 30, f"{node.member} to destroy the data")
        done = agency.run("erasure", "attest", "--all", check=False)
        expect(done.returncode == 6 and "tally vault heal" in done.stderr, f"attested by a vault begun anew: {done.stderr}")
        agency.stop()
        consortium.tool("vault", "heal", agency.dir)
        back(consortium, agency)
        for node in (creditor, agency):
            node.run("erasure", "attest", "--all")
        expect(creditor.ask("erasure", "list") == [], "the erasure is not complete")
        consortium.stop()


# ---- the ledger ----

class Custody:
    """Who is to have whose data."""

    def __init__(self, consortium):
        self.consortium = consortium
        self.held = {}  # case -> (person, agency or None)

    def open(self, case, agency=None):
        consortium = self.consortium
        person = {**PERSON, "phone": f"+1 202 555 01{len(self.held):02}"}
        privacy.agreement(consortium, case)
        privacy.put(consortium["creditor"], case, person)
        if agency:
            privacy.place(consortium, case, agency)
            privacy.gets(consortium[agency], case, person)
        self.held[case] = (person, agency)

    def move(self, case, agency):
        privacy.submit(self.consortium["creditor"], "PLACEMENT_RECALL", case, "2000-01-02")
        privacy.place(self.consortium, case, agency)
        self.held[case] = (self.held[case][0], agency)

    def kept(self, after):
        """Everybody reads what is theirs, and nobody else's."""
        for case, (person, agency) in self.held.items():
            for node in self.consortium.nodes:
                if node.member in ("creditor", agency):
                    wait_until(lambda n=node, c=case, p=person: privacy.person_at(n, c) == p, 60,
                               f"the data of {case[-2:]} at {node.member} after {after}")
                else:
                    expect(privacy.person_at(node, case) is None, f"{node.member} reads {case[-2:]} after {after}")


def people(consortium):
    consortium.start()
    consortium["creditor"].run("policy", "publish",
                               os.path.join(small.EXAMPLES, "policies", "fines-conservative.yaml"))
    privacy.prepare(consortium)
    custody = Custody(consortium)
    custody.open(CASE, "agency-a")
    custody.open(OTHER, "agency-b")
    custody.open(ALONE)
    consortium.agree()
    return custody


def down(node):
    node.stop()
    age(node)


def lose_ledger(consortium, node):
    down(node)
    shutil.rmtree(os.path.join(node.dir, "data"))
    back(consortium, node)


def rebuild(consortium, node):
    down(node)
    with open(os.path.join(node.dir, "divergence.txt"), "w") as file:
        file.write("as if\n")
    consortium.tool("resume", node.dir, "--rebuild")
    back(consortium, node)


def lostledger(build, rng):
    """Personal data survives a lost or rebuilt ledger."""
    del rng
    with Consortium(build, members=TRIO) as consortium:
        custody = people(consortium)
        for lose in (lose_ledger, rebuild):
            for member in ("creditor", "agency-a"):
                lose(consortium, consortium[member])
                custody.kept(f"{lose.__name__} of {member}")
        for agency in ("agency-b", "agency-a"):  # who had it before gets it again
            custody.move(CASE, agency)
            custody.kept(f"moving to {agency}")
        consortium.stop()


# ---- everything else ----

def rejoin(consortium, node):
    """The journal is lost, or doubtful, and nobody else runs as this member."""
    consortium.tool("rejoin", node.dir)
    follow(consortium, node)


def follow(consortium, node):
    times = 1 + (len(join.said(node, "rejoined")) if os.path.exists(node.log) else 0)
    node.start()
    join.rejoined(consortium, node, times)


def lose_journal(consortium, node):
    down(node)
    join.lose_journal(node)
    refuses(node, "tally rejoin")
    rejoin(consortium, node)


def move_parts(consortium, node):
    """Ledger and vault go to other disks, by tallyd.conf."""
    down(node)
    for name, setting in (("data", "data"), ("vault", "vault"), ("vault-keys-b", "vault_keys_b")):
        place = os.path.join(consortium.base, f"{node.member}-{name}")
        os.rename(os.path.join(node.dir, name), place)
        configure(node, **{setting: place})
    back(consortium, node)


def away(consortium, node, name):
    return os.path.join(consortium.base, f"{name}-of-{node.member}")


def put_away(consortium, node):
    """A backup, an image and the keys of today."""
    down(node)
    old_copy(node.dir, away(consortium, node, "backup"))
    shutil.copytree(node.dir, away(consortium, node, "image"), ignore=shutil.ignore_patterns("*.sock"))
    shutil.copytree(os.path.join(node.dir, "keys"), away(consortium, node, "keys"))
    back(consortium, node)


def restore(consortium, node, with_vault):
    """Of an older backup; the disks of the vault are whole, or burnt as well."""
    down(node)
    old = away(consortium, node, "old")
    os.rename(node.dir, old)
    consortium.tool("restore", away(consortium, node, "backup"), node.dir, "--keys", away(consortium, node, "keys"))
    for part in VAULT if with_vault else ():
        shutil.rmtree(os.path.join(node.dir, part))
        os.rename(os.path.join(old, part), os.path.join(node.dir, part))
    shutil.rmtree(old)
    follow(consortium, node)


def put_image_back(consortium, node):
    down(node)
    shutil.rmtree(node.dir)
    shutil.copytree(away(consortium, node, "image"), node.dir)
    age(node)
    rejoin(consortium, node)


def lose_vault(consortium, node, parts):
    down(node)
    for part in parts:
        shutil.rmtree(os.path.join(node.dir, part))
    if parts != VAULT:
        refuses(node, "tally vault heal")
        consortium.tool("vault", "heal", node.dir)
    back(consortium, node)


def procedures(build, rng):
    """Each documented recovery procedure keeps personal data."""
    del rng
    with Consortium(build) as consortium:
        custody = people(consortium)
        creditor, a, b = (consortium[member] for member in ("creditor", "agency-a", "agency-b"))
        for node in (creditor, a):
            put_away(consortium, node)
        # What the backups do not know.
        custody.open(LATER, "agency-a")
        custody.move(CASE, "agency-b")
        custody.move(OTHER, "agency-a")
        custody.kept("moving")
        for what, done in (
                ("a lost journal", lambda: lose_journal(consortium, b)),
                ("a restore of the owner", lambda: restore(consortium, creditor, True)),
                ("a restore of an agency without its vault", lambda: restore(consortium, a, False)),
                ("an image put back", lambda: put_image_back(consortium, a)),
                ("moved directories", lambda: move_parts(consortium, b)),
                ("a lost vault", lambda: lose_vault(consortium, a, VAULT)),
                ("lost keys", lambda: lose_vault(consortium, a, VAULT[1:])),
                ("lost blobs", lambda: lose_vault(consortium, a, VAULT[:1]))):
            done()
            custody.kept(what)
        crash.same_books(crash.books(creditor), crash.books(a), "at the end")
        consortium.stop()
