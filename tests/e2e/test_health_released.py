"""`--can-stop` is right while some members still run the last release, which says nothing about its ability to vote."""
import os
import pathlib
import random

import upgrade
from consortium import Consortium, Node, expect, tail, wait_until
from receivables import same

PATIENCE = 90


def records(node: Node, who: str) -> None:
    node.run("submit", "AUDIT_ACCESS", "--set", f"who={who}", date="2000-01-01", timeout=PATIENCE)


def may_stop(node: Node) -> bool:
    code = node.run("status", "--can-stop", check=False).returncode
    expect(code in (0, 12), f"--can-stop exits with {code}")
    return code == 0


def state_of(member: str, at: Node) -> str:
    return next(str(row["state"]) for row in at.ask("members") if row["id"] == member)


def health_released(build: str, _: random.Random) -> None:
    old = upgrade.released(upgrade.EARLIER.commit)
    consortium = Consortium(old)
    plan = pathlib.Path(consortium.base, "idle.yaml")
    plan.write_text("heartbeat_ms: 0\n")  # so that members vote only when the test records
    consortium.genesis_options = ("--config", str(plan))
    with consortium:
        first, restored, other = consortium["creditor"], consortium["agency-a"], consortium["bureau"]
        consortium.start()
        records(first, "before")
        consortium.agree()

        # The new command asks a node that has not restarted yet.
        first.tally_path = os.path.join(os.path.abspath(build), "cli", "tally")
        wait_until(lambda: may_stop(first), PATIENCE, "four level members to be enough")
        expect("only connections and heights count" in " ".join(first.run("status").stdout.split()), "the estimate is not named")
        other.stop()
        wait_until(lambda: not may_stop(first), PATIENCE, "a stopped member not to count")
        consortium.start(other.member)

        first.stop()
        first.program = os.path.join(os.path.abspath(build), "node", "tallyd")
        consortium.start(first.member)
        wait_until(lambda: first.run("status", "--check", check=False).returncode == 0, PATIENCE, "the upgraded node to be healthy")
        same(may_stop(first), False, "--can-stop before the others have voted")
        wait_until(lambda: records(first, "upgraded") or may_stop(first), PATIENCE, "their votes to count")

        # It logs `rejoined` and is level, but may not vote in the next two views.
        restored.stop()
        consortium.tool("rejoin", restored.dir)
        consortium.start(restored.member)
        wait_until(lambda: " rejoined " in tail(restored.log, 100) and restored.status(), PATIENCE, "the rejoin")
        wait_until(lambda: state_of(restored.member, first) == "unconfirmed", PATIENCE, "the restored member to be connected")
        same(may_stop(first), False, "--can-stop beside a member that cannot vote yet")
        wait_until(lambda: records(first, "restored") or may_stop(first), PATIENCE, "the restored member to vote")
        first.stop()
        records(other, "without the first")

        # Three members upgrade, and adopt rules at which the fourth stops.
        consortium.start(first.member)
        for node in (restored, consortium["agency-b"]):
            node.stop()
            node.tally_path, node.program = first.tally_path, first.program
            consortium.start(node.member)
        wait_until(lambda: records(first, "three upgraded") or may_stop(first), PATIENCE, "all four to vote")
        plan_id = first.ask("members", "propose", rules=upgrade.EARLIER.rules + 1, force=True)["plan"]
        for node in (restored, consortium["agency-b"]):
            node.run("members", "approve", plan_id, force=True)
        wait_until(lambda: not other.running() and state_of(other.member, first) == "outdated", PATIENCE, "the cause to be named")
        same(may_stop(first), False, "--can-stop beside a member that does not support the rules")
        records(first, "under the new rules")
