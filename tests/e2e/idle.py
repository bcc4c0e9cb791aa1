"""On a ledger at rest the heartbeat makes empty blocks, and every member's status knows how far the others are."""
import os

from consortium import Consortium, wait_until


def same_heights(consortium):
    """The height that all four say of all four, or 0."""
    told = {member["height"] for node in consortium.nodes for member in (node.status() or {"members": [{"height": 0}]})["members"]}
    return told.pop() if len(told) == 1 else 0


def heartbeat(build, rng):
    """On an idle ledger every member knows the others' heights."""
    consortium = Consortium(build)
    plan = os.path.join(consortium.base, "plan.yaml")
    with open(plan, "w") as file:
        file.write("heartbeat_ms: 1000\n")
    consortium.genesis_options = ("--config", plan)
    with consortium:
        consortium.start()
        first = wait_until(lambda: same_heights(consortium), 60, "all members to know each other's heights")
        wait_until(lambda: same_heights(consortium) > first, 60, "the same of a later block")
        consortium.stop()
