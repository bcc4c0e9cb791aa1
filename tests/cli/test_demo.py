#!/usr/bin/env python3
"""`tally demo --data` runs a log of fines under both policies and ends with four equal checkpoints.

Usage: test_demo.py TALLY TALLYD
The demo of the shipped portfolio is the end-to-end test `demo`.
"""
import json
import os
import random
import subprocess
import sys
import tempfile

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))
import synthetic  # noqa: E402

CASES = 30


def main():
    tally, tallyd = sys.argv[1:3]
    with tempfile.TemporaryDirectory(prefix="tally-") as folder:
        log = os.path.join(folder, "fines.csv")
        rows = synthetic.write_log(log, CASES, random.Random(1))
        done = subprocess.run([tally, "demo", "--json", "--tallyd", tallyd, "--data", log], capture_output=True, text=True,
                              timeout=280, check=False)
    if done.returncode != 0:
        sys.exit(f"tally demo ended with {done.returncode}: {done.stdout} {done.stderr}")
    said = json.loads(done.stdout)
    faults = [f"{name} is {said[name]}, not {wanted}"
              for name, wanted in (("rows", rows), ("cases", CASES), ("quarantined", 0)) if said[name] != wanted]
    faults += [f"{policy}: {said[policy]}" for policy in ("conservative", "strict")
               if sum(said[policy].values()) != CASES or said[policy]["tp"] == 0]
    if len(said["nodes"]) != 4 or len({node["log_root"] for node in said["nodes"]}) != 1:
        faults.append(f"the nodes differ: {said['nodes']}")
    sys.exit("; ".join(faults) if faults else 0)


if __name__ == "__main__":
    main()
