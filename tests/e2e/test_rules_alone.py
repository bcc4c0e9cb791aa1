"""A member alone adopts the newest rules and the shipped policy in one step, by command or click, and never without a backup."""
import contextlib
import pathlib
import re
import subprocess

import paging
from agencies import same
from consortium import Consortium, expect, sized
from one_member import ends, written
from serving import Server
from small import EXAMPLES
from test_everyday import MAPPING, day

# As release 0.2.0 published it for a member alone.
OLD_POLICY = re.sub(r"(?m)^agencies:\n(  .*\n)+|^  - id: commercial.place\n(    .*\n)+", "",
                    pathlib.Path(EXAMPLES, "portfolio", "policies", "us-commercial.yaml").read_text(encoding="utf-8"))
EDITED = OLD_POLICY.replace("version: 5", "version: 7").replace("days: 25}", "days: 28}")
INVOICES = MAPPING.replace("public, jurisdiction: IT", "commercial, jurisdiction: US-XX").replace("policy: plain", "policy: us-commercial")
ADOPT = ("rules", "adopt")


@contextlib.contextmanager
def member(build, rules, policy=OLD_POLICY, seats=0):
    with Consortium(build, (("acme", "creditor,servicer"),), rules=rules, seats=seats) as ledger:
        node = ledger.start()["acme"]
        pathlib.Path(node.dir, "policies").mkdir()
        node.run("policy", "publish", written(node, "acme/policies/us-commercial.yaml", policy))
        node.run("day", "close", "--until", day(-41))
        rows = "".join(f"I{n},C{n},Shop {n},,{day(-40)},{day(-10)},{n}0000,840\n" for n in (1, 2))
        node.run("import", written(node, "a.csv", "invoice,customer,name,tax,date,due,amount,currency\n" + rows),
                 map=written(node, "a.yaml", INVOICES))
        node.run("day", "close", "--until", day(-1))
        yield node


def state(node):
    """The rules, and each debt's version of the policy and balance."""
    versions = {row["hash"]: row["version"] for row in node.ask("policy", "show")}
    return node.status()["rules"], sorted((versions[node.ask("case", "show", row["case"])["policy"]], row["owed_minor"])
                                          for row in node.ask("query"))


def debts(version):
    return [(version, 10000), (version, 20000)]


def never_unasked(node, rules):
    ends(node.run("status"), 0, f"rules {rules} are too old", "tally rules adopt")
    ends(node.run(*ADOPT, check=False), 2, "cannot be undone", "add --yes", "A newer one is shipped")
    ends(node.run(*ADOPT, "--dry-run", shipped_policy="all"), 0, "A backup will be made", "will move")
    ends(node.run(*ADOPT, "--yes", shipped_policy="some", check=False), 2, "none, new or all")
    expect(not pathlib.Path(node.dir, "before-new-rules").exists(), "a preview left files")
    for done in (node.run("rules", "adopt", "--yes", "--backup-folder", written(node, "a-file", ""), check=False),
                 node.run("rules", "adopt", "--yes", "--backup-key", node.key + ".pub", check=False)):
        expect(done.returncode != 0 and "the backup failed" in done.stderr, f"{done.args[1:6]}: {done.stderr}")
    same(state(node), (rules, debts(5)), "the ledger before it was asked to change")


def way_back(node, done, rules):
    """The backup is that of the ledger before the change."""
    node.stop()
    key = written(node, "taken.key", node.consortium.tool("backup", "key", node.dir).stdout)
    pathlib.Path(key).chmod(0o600)
    node.dir += "-restored"
    node.consortium.tool("restore", done["backup"], node.dir, "--secret", key, "--alone")
    node.consortium.start()
    same(state(node), (rules, debts(5)), "the restored ledger")


def step_by_step(build, rules):
    with member(build, rules) as node:
        never_unasked(node, rules)
        done = node.ask(*ADOPT, "--yes")
        same((done["rules_before"], done["policies"]), (rules, [{"policy": "us-commercial", "version": 5, "state": "older"}]), "the result")
        ends(node.run("status"), 0, "Erasures do not reach")
        ends(node.run(*ADOPT, "--yes", shipped_policy="new"), 0, "already has rules 18", "Open debts keep theirs")
        same(state(node), (18, debts(5)), "open debts under a new policy for new ones")
        folder = pathlib.Path(node.dir, "policies")
        expect((folder / "us-commercial.yaml.old-1").read_text() == OLD_POLICY and
               "\nversion: 6\n" in (folder / "us-commercial.yaml").read_text(), "the member's file does not follow its policy")
        node.run(*ADOPT, "--yes", shipped_policy="all")
        same(state(node), (18, debts(6)), "the moved debts")
        way_back(node, done, rules)


def killed(build, rules):
    """Each try is killed one step further on, and the node with it."""
    with member(build, rules) as node:
        folder, words = pathlib.Path(node.dir), (*ADOPT, "--yes", "--shipped-policy", "all")
        for sign in (lambda: any(folder.glob("backup-*.key")), lambda: any(folder.glob("before-new-rules/*.backup")),
                     lambda: "epoch=1" in pathlib.Path(node.log).read_text(errors="replace"), lambda: any(folder.glob("policies/*.old-1"))):
            with subprocess.Popen(node.command(*words), env=node.consortium.environment, stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL) as command:
                while command.poll() is None and not sign():
                    pass
                command.kill()
            node.kill()
            node.consortium.start()
        node.run(*words)
        same(state(node), (18, debts(6)), "the ledger after the kills")
        same([row["rules"] for row in node.ask("members", "history")], [rules, 18], "the epochs")


def by_click(build):
    with member(build, 14, EDITED, seats=2) as node, Server(node) as server:
        secret = pathlib.Path(node.consortium.base, "backup.key")
        node.consortium.tool("backup", "keygen", str(secret))
        written(node, "acme/send.yaml", "run:\n  backup: {key: ../backup.key.pub, folder: ../backups}\n")
        ends(node.run(*ADOPT, "--dry-run"), 0, "backups/before-new-rules", "your own edits")
        admin, manager = paging.sign_in(server, "admin"), paging.sign_in(server, "manager")
        manager.get("/").lacks("Newer rules")
        manager.post("/settings/rules", 403)
        admin.get("/").follow("Review them").has("cannot be undone", "has your own edits").submit("Back up and adopt", shipped_policy="all")
        node.run("run", "--once", check=False)
        same(state(node), (18, debts(7)), "an edited policy after the click")
        made = list(secret.parent.glob("backups/before-new-rules/*.backup"))
        node.consortium.tool("backup", "verify", str(made[0]), "--secret", str(secret))
        admin.get("/").lacks("Newer rules")
        page = admin.get("/settings/rules").has("rules 18, the newest", made[0].name, "kept your own version")
        page.submit("Save the choice", shipped_policy="all", replace_edits="yes")
        node.run("run", "--once", check=False)
        same(state(node), (18, debts(8)), "the policy that replaced the edits")
        admin.get("/settings/rules").has("2 open debts moved").lacks("Save the choice")


def rules_alone(build, _):
    for rules in sized((13,), (13, 14, 15)):
        step_by_step(build, rules)
    for rules in sized((15,), (13, 14, 15)):
        killed(build, rules)
    by_click(build)
