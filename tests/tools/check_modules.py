#!/usr/bin/env python3
"""The compiler refuses each module the headers of the module above it, and gives it those of the one below.

Usage: check_modules.py BUILD_DIR     (configured)
"""
import itertools
import json
import pathlib
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator

CLI = pathlib.Path(__file__).resolve().parents[2] / "cli"


def modules() -> list[str]:
    """Lowest first."""
    return str(re.findall(r"module IN ITEMS ([\w ]+)\)", (CLI / "CMakeLists.txt").read_text())[0]).split()


def headers(module: str) -> list[str]:
    """One private header, and one public header if the module has any."""
    private = min((CLI / module).glob("*/*.h")).relative_to(CLI / module)
    public = re.findall(r"HEADERS (\w+)", (CLI / module / "CMakeLists.txt").read_text())
    return [str(private), *(f"tl/{name}.h" for name in public)]


def can_include(commands: list[dict[str, str]], module: str, header: str) -> bool:
    words = shlex.split(next(one["command"] for one in commands if one["file"].startswith(f"{CLI / module}/")
                             and f"/tl_{module}.dir/" in one["command"]))
    done = subprocess.run([*words[:words.index("-o")], "-E", "-x", "c", "-"], input=f'#include "{header}"\n', text=True,
                          capture_output=True, check=False)
    return done.returncode == 0


def faults(commands: list[dict[str, str]]) -> Iterator[str]:
    for low, high in itertools.pairwise(modules()):
        yield from (f"{low} can include {header} of {high}" for header in headers(high) if can_include(commands, low, header))
        yield from (f"{high} cannot include {header} of {low}" for header in headers(low)
                    if not can_include(commands, high, header))


def main() -> int:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    found = list(faults(json.loads(pathlib.Path(sys.argv[1], "compile_commands.json").read_text())))
    print(*found, f"check_modules: {len(modules())} modules, {len(found)} faults", sep="\n")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
