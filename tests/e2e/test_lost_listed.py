"""A list stores the names and addresses again that the vault has lost, and never only a part of them."""
from alone import back_up, lose, make_key
from consortium import expect, wait_until
from join import said as said_by
from one_member import written
from privacy import person_at
from receivables import ago, creditor, same, tally
from test_lost_people import lose_vaults

HEAD = "Number,Customer,Street,Date,Due Date,Amount,Open Balance\n"
MEMBERS = (("creditor", "creditor,admin"), ("agency-a", "agency"))


def load(node, day, street="1 Elm St"):
    rows = f"INV-7,Acme,{street},2020-01-15,2020-02-15,100.00,100.00\nINV-8,Birch,2 Oak St,2020-01-15,2020-02-15,50.00,50.00\n"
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


def lost_listed(build, _rng):
    with creditor(build, members=MEMBERS) as node:
        load(node, 9)
        restore_after_a_note(node)
        same(listed(node, "INV-7"), (None, None), "after the restore")
        notes = node.run("note", "list", "INV-7", check=False)
        same((notes.returncode, notes.stdout), (3, ""), f"notes that cannot be read: {notes.stderr}")
        said = load(node, 9)
        expect("missing from the vault: 1, such as INV-7" in said, said)
        same([listed(node, "INV-7"), listed(node, "INV-8")], [("Acme", "1 Elm St"), ("Birch", "2 Oak St")], "after the same list")
        said = load(node, 8)
        expect("missing" not in said, said)

        lose_vaults(node.consortium, node)
        load(node, 7, street="9 New Rd")
        same(listed(node, "INV-7"), ("Acme", "9 New Rd"), "after a new address")
