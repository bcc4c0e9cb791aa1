"""A member that has no other copy: backed up while it works, its machine lost, restored, and on it goes."""
import fcntl
import os
import shutil
import threading

import governance
from consortium import Consortium, Node, expect, free_ports, tail, wait_until
from privacy import CASE, OTHER, PERSON, agreement, person_at, prepare, put, submit

MOVERS = [f"c0ffee000000000000000000000000{number:02}" for number in range(10, 12)]
LATER = {**PERSON, "phone": "+1 (202) 555-0199"}


class Work:
    """Entries, and new data of people in place of old, until it is told to stop."""

    def __init__(self, node):
        self.node, self.over, self.failed = node, threading.Event(), None
        self.thread = threading.Thread(target=self.run)

    def run(self):
        number = 0
        while not self.over.is_set() and self.failed is None:
            number += 1
            mover = {**PERSON, "address": f"{number} Quenelle Crescent"}
            for done in (put(self.node, MOVERS[number % len(MOVERS)], mover, check=False),
                         submit(self.node, "PAYMENT", CASE, "2000-01-02", "amount_minor=1", ref=f"pay-{number}")):
                if done.returncode not in (0, 8):
                    self.failed = done.stderr

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.over.set()
        self.thread.join()
        expect(self.failed is None, f"work during the backup failed: {self.failed}")


def make_key(consortium):
    key = os.path.join(consortium.base, "kept-elsewhere.key")
    consortium.tool("backup", "keygen", key)
    return key


def back_up(consortium, node, target, key, *more):
    return consortium.tool("backup", "make", node.dir, target, "--for", key + ".pub", *more)


def refused(consortium, words, code, said):
    done = consortium.tool(*words, check=False)
    expect(done.returncode == code and said in done.stderr,
           f"tally {' '.join(words[:2])} ended with {done.returncode}, not {code} with \"{said}\": {done.stderr}")


def spoilt(consortium, backup, key):
    """What is cut, changed, or for another key is refused with the cause, and nothing is written."""
    there = os.path.join(consortium.base, "nowhere")
    with open(backup, "rb") as f:
        good = f.read()
    other = os.path.join(consortium.base, "other.key")
    consortium.tool("backup", "keygen", other)
    for name, bytes_now, said in (("cut", good[:-1000], "is truncated"),
                                  ("none", b"something else", "not a backup file"),
                                  ("changed", good[:5000] + bytes([good[5000] ^ 1]) + good[5001:], "was changed")):
        bad = os.path.join(consortium.base, name)
        with open(bad, "wb") as f:
            f.write(bytes_now)
        refused(consortium, ("backup", "verify", bad), 4, said)
        refused(consortium, ("restore", bad, there, "--secret", key), 4, said)
    refused(consortium, ("restore", backup, there, "--secret", other), 5, "encrypted for another key")
    refused(consortium, ("backup", "verify", backup, "--secret", other), 5, "encrypted for another key")
    refused(consortium, ("restore", backup, there), 2, "--secret")
    expect(not os.path.exists(there), "a refused backup left something behind")


def secrets_in(consortium, backup, node):
    with open(backup, "rb") as f:
        sealed = f.read()
    with open(os.path.join(node.dir, "keys", "consensus.key")) as f:
        seed = f.read().split("seed ")[1].strip()
    for secret in (seed.encode(), bytes.fromhex(seed), PERSON["name"].encode()):
        expect(secret not in sealed, "a secret stands in the backup as it is")


def refused_meanwhile(consortium, node, target, key):
    """One backup at a time: the second would take away what the first is reading."""
    held = os.open(f"{node.dir}/keys", os.O_RDONLY)
    fcntl.flock(held, fcntl.LOCK_EX)
    refused(consortium, ("backup", "make", node.dir, target, "--for", key + ".pub"), 6, "another backup")
    os.close(held)


def lose(node):
    """The machine with everything on it."""
    node.kill()
    shutil.rmtree(node.dir)


def busy(build, rng):
    """Ledger and vault in a backup are of one moment, whatever went on: nobody whom the ledger names is missing."""
    with Consortium(build, members=(("creditor", "creditor,servicer"),)) as consortium:
        node = consortium.start()["creditor"]
        prepare(consortium)
        for case in (CASE, *MOVERS):
            agreement(consortium, case)
            put(node, case, PERSON)
        key = make_key(consortium)
        backups = [os.path.join(consortium.base, f"backup-{number}") for number in range(2)]
        with Work(node):
            for backup in backups:
                before = node.height()
                wait_until(lambda: node.height() > before, 30, "the ledger to go on")
                back_up(consortium, node, backup, key)
        heights = []
        for backup in backups:
            lose(node)
            consortium.tool("restore", backup, node.dir, "--secret", key, "--alone")
            consortium.start()
            heights.append(node.height())
            for case in (CASE, *MOVERS):
                person = person_at(node, case)
                expect(person is not None and person["name"] == PERSON["name"],
                       f"{backup} names the person of {case} and lacks their data: {tail(node.log)}")
        expect(heights == sorted(heights) and heights[0] < heights[-1], f"nothing went on meanwhile: {heights}")


def places_of_its_own(consortium):
    """Not all members have everything where it is by default."""
    with open(os.path.join(consortium.nodes[0].dir, "tallyd.conf"), "w") as conf:
        conf.write("data: ledger\nvault: people\n")


def alone(build, rng):
    """The machine of a member alone is lost; the backup on an empty one goes on with everything."""
    with Consortium(build, members=(("creditor", "creditor,servicer"),), after_keys=places_of_its_own) as consortium:
        node = consortium.start()["creditor"]
        prepare(consortium)
        for case in (CASE, OTHER, *MOVERS):
            agreement(consortium, case)
        put(node, CASE, PERSON)
        key = make_key(consortium)
        places = os.path.join(consortium.base, "backups")
        os.mkdir(places)
        with Work(node):
            back_up(consortium, node, places, key, "--keep", "1")
        backup = os.path.join(places, os.listdir(places)[0])
        expect(len(os.listdir(places)) == 1, f"beside the backup lies more: {os.listdir(places)}")
        for folder in ("ledger", "people"):
            expect(not os.path.exists(os.path.join(node.dir, folder, "backup")), f"{folder} has a stage left")
        consortium.tool("backup", "verify", backup)
        consortium.tool("backup", "verify", backup, "--secret", key)
        refused_meanwhile(consortium, node, places, key)
        secrets_in(consortium, backup, node)
        put(node, CASE, LATER)
        spoilt(consortium, backup, key)
        refused(consortium, ("restore", backup, node.dir, "--secret", key), 6, "is not empty")

        lose(node)
        consortium.tool("restore", backup, node.dir, "--secret", key)
        node.start()
        expect(node.process.wait(30) != 0, "a member alone went on although nobody said that it is alone")
        expect("--alone" in log_of(node), "the node does not say how a member alone goes on")
        consortium.tool("rejoin", node.dir, "--alone")
        consortium.start()
        expect(person_at(node, CASE) == PERSON, "the data of a person is not that of the backup")
        height = node.height()
        submit(node, "PAYMENT", CASE, "2000-01-02", "amount_minor=500", ref="after")
        put(node, OTHER, LATER)
        expect(person_at(node, OTHER) == LATER and node.height() > height, "the ledger does not go on")
        consortium.stop()
        consortium.tool("audit", node.dir)

        back_up(consortium, node, backup, key)  # of a stopped member, in place of the other
        shutil.rmtree(node.dir)
        consortium.tool("restore", backup, node.dir, "--secret", key, "--alone")
        consortium.start()
        expect(person_at(node, OTHER) == LATER, "the backup of a stopped member lacks somebody")
        consortium.stop()
        consortium.tool("audit", node.dir)
        doubt = os.path.join(node.dir, "people", "begun-anew")  # keys may lie on the disks that were lost
        expect(os.path.exists(doubt), "a restored member would attest erasures at once")
        consortium.tool("vault", "heal", node.dir)
        expect(not os.path.exists(doubt), "the word that the disks are lost was not taken")


def join(consortium, member):
    """A new member with a vote; its plan is how others find everybody."""
    first = consortium.nodes[0]
    node = Node(consortium, member, "agency", free_ports(1)[0])
    consortium.tool("keygen", node.dir, "--member", member, "--address", f"127.0.0.1:{node.port}",
                    "--roles", node.roles, "--rights", "all")
    plan = os.path.join(node.dir, "plan.tally")
    governance.change(consortium, first, consortium.nodes[1:], add=node.dir, out=plan)
    use_plan(node, plan)
    shutil.copy(consortium.genesis, os.path.join(node.dir, "genesis.tally"))
    consortium.nodes.append(node)
    consortium.start(member)
    wait_until(lambda: governance.begun(node, governance.epoch_of(first)), 60, f"{member} to vote: {tail(node.log)}")
    return plan


def log_of(node):
    with open(node.log, errors="replace") as log:
        return log.read()


def use_plan(node, plan):
    with open(os.path.join(node.dir, "tallyd.conf"), "w") as conf:
        conf.write(f"peers: {os.path.basename(plan)}\n")


def joined(build, rng):
    """Who was alone at its backup and is one of several now follows the others; so does one of several."""
    with Consortium(build, members=(("creditor", "creditor,servicer"),)) as consortium:
        node = consortium.start()["creditor"]
        prepare(consortium)
        agreement(consortium, CASE)
        put(node, CASE, PERSON)
        key = make_key(consortium)
        early, late = (os.path.join(consortium.base, name) for name in ("early", "late"))
        back_up(consortium, node, early, key)
        for member in ("agency-a", "agency-b", "agency-c"):
            plan = join(consortium, member)
        shutil.copy(plan, consortium.base)
        back_up(consortium, node, late, key)
        for backup in (early, late):
            lose(node)
            consortium.tool("restore", backup, node.dir, "--secret", key)
            if backup == early:
                shutil.copy(os.path.join(consortium.base, "plan.tally"), node.dir)
                use_plan(node, plan)
            consortium.start("creditor")
            wait_until(lambda: " rejoined " in log_of(node), 60, f"a fenced rejoin: {tail(node.log)}")
            expect("rejoined-alone" not in log_of(node), "one of several went on by itself")
            consortium.agree()
        expect(person_at(node, CASE) == PERSON, "the data of a person did not come back with the member")
