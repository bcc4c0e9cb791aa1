"""Members review, replace and withdraw plans; a removed agency's debts come back; new keys need a new backup."""
import json
import pathlib
import subprocess

import paging
from consortium import TRIO, Consortium, expect, wait_until
from one_member import ends
from receivables import same
from serving import Server
from test_successor import begin, bill


def agree(ledger, *change):
    said = ledger["creditor"].run("members", "propose", *change, json=True)
    ledger.agree()
    for node in ledger.nodes[1:]:
        node.run("members", "approve", json.loads(said.stdout)["plan"])
    ledger.agree()
    return said.stderr


def review(ledger):
    rival, node = ledger["agency-b"], ledger["creditor"]
    public = pathlib.Path(rival.dir, "member.txt")
    public.write_text(public.read_text().replace("roles agency", "roles agency,bureau"))
    plan = rival.ask("members", "propose", replace=rival.dir)["plan"]
    ledger.agree()
    ends(node.run("members", "changes"), 0, plan, "agency-b gets the role bureau")
    with Server(node) as server:
        paging.sign_in(server).get("/approvals").has(plan, "agency-b gets the role bureau", "Social Security number")


def waiting_plan(ledger):
    node = ledger["creditor"]
    ends(node.run("members", "propose", "--from-height", "20310401", check=False), 2, "not a date")
    agree(ledger, "--remove", "agency-b", "--from-height", "90000")
    same([row["agreed"] for row in node.ask("members", "changes")], [True], "the waiting plans")
    ends(node.run("members", "propose", "--withdraw", "--delta-ms", "9", check=False), 2, "leave it out")
    agree(ledger, "--withdraw")
    same((node.ask("members", "changes"), node.ask("members", "history")[-1]["voters"]), ([], 3), "the members after a withdrawal")


def backup_finding(node):
    return next(row for row in json.loads(node.run("doctor", json=True, check=False).stdout)["findings"] if row["check"] == "backup")


def new_keys(ledger):
    node, key = ledger["creditor"], f"{ledger.base}/backup.key"
    ledger.genesis = f"{node.dir}/genesis.tally"  # the doctor finds the directory by it
    ledger.tool("backup", "keygen", key)
    ledger.tool("backup", "make", node.dir, f"{ledger.base}/1.backup", "--for", f"{key}.pub")
    wait_until(lambda: backup_finding(node)["state"] == "ok", 30, "the node to know the backup")
    ends(ledger.tool("keygen", node.dir, "--rotate", "log"), 0, "new backup")
    expect("new backup" in agree(ledger, "--replace", node.dir), "the proposal asks for no backup")
    expect("would not restore" in backup_finding(node)["text"], "the doctor accepts dead keys")
    ledger.tool("backup", "make", node.dir, f"{ledger.base}/2.backup", "--for", f"{key}.pub")
    same(backup_finding(node)["state"], "ok", "the new backup")


def removal(ledger):
    node = ledger["creditor"]
    for number, agency in (("INV-2", "agency-b"), ("INV-3", "agency-b"), ("INV-4", "agency-a")):
        bill(node, number, "400.00")
        node.run("placement", "offer", number, agency)
    ledger.agree()
    ledger["agency-b"].run("placement", "accept", node.ask("case", "show", "INV-2")["id"])
    ledger.agree()
    listed = node.run("members", "propose", "--remove", "agency-b", "--dry-run").stderr
    same([number in listed for number in ("INV-1", "INV-2", "INV-3", "INV-4")], [False, True, True, False], "the listed debts")
    plan = node.ask("members", "propose", remove="agency-b")["plan"]
    ledger.agree()
    for other in ledger.nodes[1:]:
        other.run("members", "approve", plan)
    wait_until(lambda: node.ask("members", "history")[-1]["voters"] == 2, 30, "the removal")
    pathlib.Path(node.dir, "send.yaml").write_text("run: {close_days: false}\n")
    done = subprocess.run(node.command("run", "--once"), env=ledger.environment, capture_output=True, text=True, check=False)
    expect("because a member was removed: 2" in done.stderr, done.stderr)
    same([node.ask("case", "show", number)["placement"] for number in ("INV-2", "INV-3", "INV-4")], ["none", "none", "offered"], "placements")


def parting(build, _rng):
    with Consortium(build, TRIO, seats=1) as ledger:
        begin(ledger)
        review(ledger)
        waiting_plan(ledger)
        new_keys(ledger)
        removal(ledger)
