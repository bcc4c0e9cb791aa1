"""A list stores the names and addresses again that the vault has lost, and never only a part of them."""
import signal
import threading

from alone import back_up, lose, make_key
from consortium import expect, wait_until
from join import said as said_by
from one_member import written
from privacy import person_at
from receivables import POLICY, ago, creditor, same, tally
from test_lost_people import lose_vaults

HEAD = "Number,Customer Number,Customer,Street,Date,Due Date,Amount,Open Balance\n"
ROWS = "INV-7,C1,Acme,{},2020-01-15,2020-02-15,100.00,100.00\nINV-8,C2,{},2 Oak St,2020-01-15,2020-02-15,50.00,50.00\n"
LAW = "law: [{rules: [JU-01, US-06], area: US, from: 1993-01-01, reviewed: test}]\n"
MEMBERS = (("creditor", "creditor,admin"), ("agency-a", "agency"))


def load(node, day, street="1 Elm St", name="Birch"):
    rows = ROWS.format(street, name)
    return " ".join(tally(node, "reconcile", written(node, "list.csv", HEAD + rows), "--yes", "--as-of", ago(day))["said"].split())


def listed(node, number):
    person = person_at(node, number) or {}
    return person.get("name"), person.get("street")


def restore_after_a_note(node):
    """The other member has the note's entry, so the ledger names a version that the backup lacks."""
    consortium = node.consortium
    key, backup = make_key(consortium), f"{consortium.base}/backup"
    back_up(consortium, node, backup, key)
    node.run("note", "INV-7", "calls back")
    height = consortium.agree()["height"]
    lose(node)
    consortium.tool("restore", backup, node.dir, "--secret", key)
    consortium.start(node.member)
    # It starts once more when it has rejoined.
    wait_until(lambda: len(said_by(node, "ready")) > 1 and node.height() >= height, 60, "the restored node to catch up")


def add_clerk(consortium):
    consortium.tool("keygen", consortium["creditor"].dir, "--add-author", "--author", "clerk", "--rights", "read,submit")


def needs_the_vault_right(node):
    path = written(node, "list.csv", HEAD + ROWS.format("1 Elm St", "Birch"))
    done = node.run("reconcile", path, "--yes", "--as-of", ago(8), key=f"{node.dir}/keys/author-clerk.key", check=False)
    expect(done.returncode == 5 and "first list since a restore" in " ".join(done.stderr.split()), done)


def a_late_copy_wins(node, agency):
    """The agency delivers the corrected address while the command waits."""
    node.run("placement", "offer", "INV-8", agency.member)
    agency.run("placement", "accept", "--all")
    node.run("vault", "put", "INV-8", "--add", "--field", "street=5 Right Way")
    case = node.ask("case", "show", "INV-8")["case"]
    wait_until(lambda: listed(agency, case) == ("Birch", "5 Right Way"), 30, "the delivery to the agency")
    agency.process.send_signal(signal.SIGSTOP)
    resume = threading.Timer(3, agency.process.send_signal, [signal.SIGCONT])
    try:
        lose_vaults(node.consortium, node)
        resume.start()
        load(node, 7, name="Birch Inc")
    finally:
        agency.process.send_signal(signal.SIGCONT)
    same(listed(node, "INV-8"), ("Birch Inc", "5 Right Way"), "the list's new name with the corrected address")


def lost_listed(build, _rng):
    with creditor(build, POLICY + LAW, members=MEMBERS, after_keys=add_clerk) as node:
        load(node, 9)
        restore_after_a_note(node)
        same(listed(node, "INV-7"), (None, None), "after the restore")
        notes = node.run("note", "list", "INV-7", check=False)
        same((notes.returncode, notes.stdout), (3, ""), f"notes that cannot be read: {notes.stderr}")
        needs_the_vault_right(node)
        said = load(node, 9)
        expect("missing from the vault: 1, such as INV-7" in said, said)
        same([listed(node, "INV-7"), listed(node, "INV-8")], [("Acme", "1 Elm St"), ("Birch", "2 Oak St")], "after the same list")
        said = load(node, 8)
        expect("missing" not in said, said)
        a_late_copy_wins(node, node.consortium["agency-a"])

        lose_vaults(node.consortium, node)
        load(node, 6, street="9 New Rd", name="Birch Inc")
        same(listed(node, "INV-7"), ("Acme", "9 New Rd"), "after a new address")
