"""Our requests to SimpleFIN and its imitation's answers fit the tables of version 1 of the protocol, and its example is read right.

TALLY_SPECS names a folder that has simplefin/protocol.md."""
import json
import os
import pathlib
import re
from typing import Any

from consortium import Skip, expect
from sending import sender
from simplefin import Bridge

TYPES = {"array": list, "string": str, "numeric string": str, "UNIX epoch timestamp": int, "boolean": bool, "object": dict}


def section(protocol: str, heading: str) -> str:
    return protocol.split(f"\n## {heading}\n")[1].split("\n## ")[0]


def table(protocol: str, heading: str) -> dict[str, list[str]]:
    """The first one under the heading, by its first column."""
    lines = re.findall(r"(?:^\|.*\n)+", section(protocol, heading), re.MULTILINE)[0].splitlines()[2:]
    return {cells[0]: cells[1:] for cells in ([cell.strip() for cell in line.strip("|").split("|")] for line in lines)}


def faults(protocol: str, heading: str, value: dict[str, Any]) -> list[str]:
    fields = table(protocol, heading)
    found = [f"{heading} lacks {name}" for name, (_, required, *_) in fields.items() if required == "**yes**" and name not in value]
    for name, one in value.items():
        kind = fields.get(name, [""])[0]
        if inner := re.search(r"\[(\w+?)s?\]", kind):
            found += [fault for item in (one if kind.startswith("array") else [one]) for fault in faults(protocol, inner[1], item)]
        elif not isinstance(one, TYPES.get(kind, ())):
            found.append(f"{heading} has {name}: {one!r}")
    return found


def simplefin_spec(build: str, _rng: Any) -> None:
    path = pathlib.Path(os.environ.get("TALLY_SPECS", "")) / "simplefin/protocol.md"
    if not path.exists():
        raise Skip("TALLY_SPECS lacks SimpleFIN's protocol")
    protocol = path.read_text()
    with sender(build) as member, Bridge(member.home) as bridge:
        bridge.now = lambda: member.now.timestamp()
        member.set("run:", "  staff: owner@example.com", "  settle_seconds: 0")
        bridge.add_account("ACT-1", "Checking")
        bridge.add("ACT-1", "19.99", "ALDER")
        bridge.add("ACT-1", "5.00", "BIRCH", pending=True)
        member.tally("connect", "simplefin", "bank", "--secret-file", bridge.secret_file(bridge.token()), "--accounts", "Checking=4417")
        member.tally("connect", "poll")
        for request in bridge.requests:
            heading = f"{request.method} " + re.sub(r"(?<=/claim/).*", ":token", request.path.removeprefix("/simplefin"))
            expect(f"\n## {heading}\n" in protocol, f"the protocol has no {heading}")
            expect(set(dict(request.query)) <= set(table(protocol, heading)), f"{heading} lacks one of {request.query}")
            if request.method == "GET":
                found = faults(protocol, "Account Set", bridge.account_set(dict(request.query)))
                expect(not found, f"the imitation differs: {found}")
        expect(len(faults(protocol, "Transaction", {"id": 1, "day": 2})) == 5, "the check accepts a wrong transaction")

        printed = re.findall(r"^\{\n.*?^\}", section(protocol, "Account Set"), re.MULTILINE | re.DOTALL)[0]
        example = json.loads(re.sub(r",(?=\s*[]}])", "", printed))  # it has commas that JSON forbids
        bridge.account_set = lambda _query: example
        listed = member.ask("connect", "simplefin", "bank")["accounts"]
        expect([(one["id"], one["code"]) for one in listed] == [(one["id"], one["currency"]) for one in example["accounts"]], str(listed))
