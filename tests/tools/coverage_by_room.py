#!/usr/bin/env python3
"""Line and branch coverage of each room, from gcovr's CSV on standard input.

Exits 1 when a room is below its floor.  With --files ROOM each file of that room
first, and no floor.
"""
import csv
import sys

ROOMS = ("ledger", "contracts", "node/consensus", "node/host", "node/signer", "node", "cli/formats/policy/yaml", "cli")
FLOORS = {"contracts": (95, 90)}  # per cent of lines, of branches


def main():
    room_of_files = sys.argv[2] if sys.argv[1:2] == ["--files"] else None
    sums = {}
    files = []
    for row in csv.DictReader(sys.stdin):
        path = row["filename"]
        room = next((r for r in sorted(ROOMS, key=len, reverse=True) if path.startswith(r + "/")), None)
        names = [room, "all"] if room else []
        if room and room == room_of_files:
            names.append(path)
            files.append(path)
        for name in names:
            for i, key in enumerate(("line_covered", "line_total", "branch_covered", "branch_total")):
                sums.setdefault(name, [0] * 4)[i] += int(row[key] or 0)
    width = max([15] + [len(f) for f in files])
    print(f"{'room':<{width}} {'lines':>7} {'covered':>8} {'branches':>9} {'covered':>8}")
    for name in [*files, *(r for r in (*ROOMS, "all") if r in sums)]:
        hit, lines, taken, branches = sums[name]
        print(f"{name:<{width}} {lines:>7} {100 * hit / max(1, lines):>7.1f}% {branches:>9} "
              f"{100 * taken / max(1, branches):>7.1f}%")
    if room_of_files:
        return 0
    below = [name for name, (least_lines, least_branches) in FLOORS.items()
             if 100 * sums[name][0] < least_lines * sums[name][1] or 100 * sums[name][2] < least_branches * sums[name][3]]
    for name in below:
        print(f"coverage: {name} is below {FLOORS[name][0]} % of lines or {FLOORS[name][1]} % of branches", file=sys.stderr)
    return 1 if below else 0


if __name__ == "__main__":
    sys.exit(main())
