"""A ledger grows from one member to four, and at each size it survives the loss of each machine."""
import os
import shutil

from consortium import Consortium, Node, expect, free_ports, tail, wait_until
from privacy import CASE, PERSON, agreement, person_at, prepare, put, submit

# What `members propose` and `status` must say of a failing member, by the number of voters.
FAILURES = {1: "the ledger stops while", 2: "waits while any of its 2", 3: "waits while any of its 3",
            4: "goes on while 1 of its 4"}


class Ledger:
    def __init__(self, consortium):
        self.consortium, self.creditor = consortium, consortium["creditor"]
        self.key = os.path.join(consortium.base, "backup.key")
        self.plan = os.path.join(consortium.base, "plan.tally")
        self.payments = self.backups = 0
        consortium.tool("backup", "keygen", self.key)

    def pay(self):
        self.payments += 1
        submit(self.creditor, "PAYMENT", CASE, "2000-01-02", "amount_minor=1", ref=f"pay-{self.payments}")

    def back_up(self, node):
        self.backups += 1
        path = os.path.join(self.consortium.base, f"backup-{self.backups}")
        self.consortium.tool("backup", "make", node.dir, path, "--for", self.key + ".pub")
        return path

    def use_plan(self, node):
        shutil.copy(self.plan, node.dir)
        with open(os.path.join(node.dir, "tallyd.conf"), "w") as conf:
            conf.write("peers: plan.tally\n")

    def add(self, member):
        voters = list(self.consortium.nodes)
        node = Node(self.consortium, member, "agency", free_ports(1)[0])
        self.consortium.tool("keygen", node.dir, "--member", member, "--address", f"127.0.0.1:{node.port}",
                             "--roles", "agency", "--rights", "all")
        for voter in voters:  # to propose the same plan is to approve it
            said = voter.run("members", "propose", add=node.dir, out=self.plan).stderr
            expect(FAILURES[len(voters) + 1] in said, f"the proposal does not say what a failure means: {said}")
        shutil.copy(self.consortium.genesis, node.dir)
        self.use_plan(node)
        self.consortium.nodes.append(node)
        self.consortium.start(member)
        self.pay()
        self.consortium.agree()

    def lose_and_restore(self, node, backup, *options, plan=False):
        before = self.consortium.agree()
        node.kill()
        shutil.rmtree(node.dir)
        self.consortium.tool("restore", backup, node.dir, "--secret", self.key, *options)
        if plan:
            node.start()
            expect(node.process.wait(30) == 6 and "second history" in tail(node.log),
                   f"a backup from before the others joined went on alone: {tail(node.log)}")
            self.use_plan(node)
        self.consortium.start(node.member)
        wait_until(lambda: " rejoined" in tail(node.log, 1000), 60, f"{node.member} to rejoin")
        wait_until(node.status, 30, f"{node.member} to answer after its rejoin")
        self.pay()
        self.same_history(before)

    def same_history(self, before):
        after = self.consortium.agree()
        expect(after["log_size"] > before["log_size"], "the ledger did not go on")
        owed = self.creditor.ask("case", "history", CASE)
        recorded = sum(row["type"] == "PAYMENT" for row in owed)
        expect(recorded == self.payments, f"{recorded} payments are on the ledger, {self.payments} were acknowledged")
        for node in self.consortium.nodes:
            log = tail(node.log, 1000)
            expect(node.status()["blocks_from"] <= 1, f"{node.member} has lost its first blocks: {log}")
            expect("double-vote" not in log and " alarm " not in log, f"{node.member} complains: {log}")


def growth(build, rng):
    """A ledger grows from one member to four; at each size each member loses its machine and comes back."""
    with Consortium(build, members=(("creditor", "creditor,servicer"),)) as consortium:
        creditor = consortium.start()["creditor"]
        ledger = Ledger(consortium)
        prepare(consortium)
        agreement(consortium, CASE)
        put(creditor, CASE, PERSON)
        ledger.pay()
        when_alone = ledger.back_up(creditor)
        ledger.lose_and_restore(creditor, when_alone, "--alone")
        when_alone = ledger.back_up(creditor)
        for member in ("agency-a", "agency-b", "agency-c"):
            ledger.add(member)
            said = creditor.status()["if_a_member_fails"]
            expect(FAILURES[len(consortium.nodes)] in said, f"status says: {said}")
            if member == "agency-a":
                ledger.lose_and_restore(creditor, when_alone, "--alone", plan=True)
            for node in rng.sample(consortium.nodes, len(consortium.nodes)):
                backup = ledger.back_up(node)
                ledger.pay()  # so that the backup lacks something
                ledger.lose_and_restore(node, backup)
        expect(person_at(creditor, CASE) == PERSON, "the debtor's personal data did not survive")
        export = os.path.join(consortium.base, "ledger.export")
        creditor.run("export", export)
        consortium.tool("audit", export)
