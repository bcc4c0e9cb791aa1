"""`metro2 answers` records nothing of a file or pipe that it refuses, and all of one that it accepts."""
import json
import subprocess

from consortium import COMMAND_SECONDS, expect
from one_member import CASES, DAY, ends, one_member


def piped(node, text):
    command = node.command("metro2", "answers", "/dev/stdin", date=DAY, json=True)
    return subprocess.run(command, input=text, env=node.consortium.environment, capture_output=True, text=True,
                          timeout=COMMAND_SECONDS, check=False)


def recorded(node):
    return sum(step.get("type") == "BUREAU_ACK" for step in node.ask("case", "history", CASES[0]))


def answers(build, _rng):
    # Enough rows to fill several envelopes before the reader reaches the fault.
    cycles = [f"{year}{month:02}" for year in range(1900, 2000) for month in range(1, 13)]
    good = "case,cycle,code\n" + "".join(f"{CASES[0]},{cycle},\n" for cycle in cycles)
    with one_member(build) as node:
        ends(piped(node, good + "\n" * 20_000_000), 2, "more than 20000000 rows")
        ends(piped(node, good + f"{CASES[0]},199913,\n"), 4, "line 1202")
        expect(recorded(node) == 0, "a refused file is partly recorded")
        done = piped(node, f"case,cycle,code\n{CASES[0]},199912,\n{CASES[1]},199912,E-17\n")
        ends(done, 0)
        expect(json.loads(done.stdout) == {"accepted": 1, "rejected": 1}, f"the counts are {done.stdout}")
        expect(recorded(node) == 1, "the acknowledgment is not recorded once")
