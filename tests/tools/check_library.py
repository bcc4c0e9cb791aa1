#!/usr/bin/env python3
"""Proves that the library is free of the command line.

Usage: check_library.py BUILD_DIR     (built; what the linker sees is what is checked)

An object file of a library module may not use a standard stream, the environment or anything of cli/apps/cmd, and
may not have a writable global.  Its string literals may not name an option or a command.
Prints each breach with its file, and exits with status 1 if there is one.
"""
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
MODULES = [f"cli/{name}" for name in ("common", "formats", "member", "reports", "accounts", "outreach", "payments", "desk", "delivery")]
FORBIDDEN = re.compile(r"(__)?(stdin|stdout|stderr|v?printf|puts|putchar|perror|getchar|isatty|(secure_)?getenv|environ"
                       r"|setenv|exit|chdir|umask|signal|setlocale|strtok|localtime|gmtime)(_chk)?")
# What sanitizers and coverage add.
INSTRUMENTED = re.compile(r"__(asan|odr_asan|gcov|sancov|unnamed|tsan)|\.L|_*sancov")
# libpq, libcurl, libzip and LIBLINEAR are loaded, and nng, SQLite, GMime and liboath are set up, once for the process.  What
# servers say of the date is about the process's clock, whichever workspace asked them.  So are its one parser and its list of hosts.
# What a reply's words mean is the same for every workspace too, and so is the encoding that the program was started with.
MAY_KEEP_STATE = {"cli/common/db/libpq.c", "cli/common/http/curl_library.c", "cli/common/intake/zip_job.c",
                  "cli/member/client/nng_start.c", "cli/common/db/sqlite_start.c", "cli/common/db/page_pool.c",
                  "cli/reports/learn/solver.c", "cli/common/http/outside_dates.c", "cli/delivery/mail/mime.c", "cli/member/staff/totp.c",
                  "cli/common/confine/client.c", "cli/common/http/outbound.c", "cli/outreach/messages/reply_intents.c",
                  "cli/common/intake/text.c"}
LITERAL = re.compile(r'/\*.*?\*/|\'(?:\\.|[^\'\\\n])*\'|"((?:\\.|[^"\\\n])*)"', re.DOTALL)
COMMAND_LINE = re.compile(r"(?<![\w-])--[a-z]{2}|\btally [a-z]+|TALLY_[A-Z]")
# Text that is not a message: frozen in dossiers, a line of the manual, a comment in a file that a person edits, a released JSON value.
# Or a remedy that only a command offers, which the pages must name too.  Or the arguments of a program that is started.
MAY_NAME_COMMANDS = re.compile(
    r"cli/\w+/(autopay/overtaken|cases/dossier_\w+|lists/suggest_write|pipeline/approvals|show/next_words|workspace/witness|mail/server"
    r"|office_settings/setting_list|gate/shipping|client/rules_needed)\.c")


def objects(build: pathlib.Path, folder: str) -> dict[str, str]:
    """Object file -> its source, for the sources that still exist."""
    found = {}
    for path in (build / folder).rglob("*.c.o"):
        source = re.sub(r"CMakeFiles/[^/]+\.dir/", "", str(path.relative_to(build))).removesuffix(".o")
        if (ROOT / source).exists():
            found[str(path)] = source
    return found


def symbols(files: dict[str, str]) -> Iterator[tuple[str, str, str, str]]:
    """Source, name, class and section of each symbol."""
    said = subprocess.run(["nm", "-A", "-f", "sysv", *files], capture_output=True, text=True, check=True).stdout
    for line in said.splitlines():
        cells = [cell.strip() for cell in line.split("|")]
        if len(cells) == 7:
            path, name = cells[0].rsplit(":", 1)
            yield files[path], name, cells[2], cells[6]


def symbol_breaches(library: dict[str, str], commands: dict[str, str]) -> Iterator[str]:
    own = list(symbols(library))
    defined = {name for _, name, kind, _ in own if kind != "U"}
    above = {name for _, name, kind, _ in symbols(commands) if kind in "TDRB"} - defined
    for source, name, kind, section in own:
        writable = section.startswith((".bss", ".data", ".tbss", ".tdata")) and not section.startswith(".data.rel.ro")
        if kind == "U" and (name in above or FORBIDDEN.fullmatch(name)):
            yield f"{source}: uses {name}"
        elif writable and source not in MAY_KEEP_STATE and not INSTRUMENTED.match(name):
            yield f"{source}: {name} is a writable global"


def text_breaches() -> Iterator[str]:
    for path in sorted(path for module in MODULES for path in (ROOT / module).rglob("*.c")):
        source, text = str(path.relative_to(ROOT)), path.read_text(encoding="utf-8")
        if MAY_NAME_COMMANDS.fullmatch(source):
            continue
        for literal in LITERAL.finditer(text):
            found = COMMAND_LINE.search(literal[1] or "")
            if found:
                line = text.count("\n", 0, literal.start()) + 1
                yield f"{source}:{line}: a message names the command line ({found[0]}): set the field of tl_why"


def main() -> int:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    build = pathlib.Path(sys.argv[1]).resolve()
    library = {path: source for module in MODULES for path, source in objects(build, module).items()}
    commands = objects(build, "cli/apps/cmd")
    if not library or not commands:
        sys.exit(f"check_library: {build} has no built library")
    breaches = sorted([*symbol_breaches(library, commands), *text_breaches()])
    print("\n".join([*breaches, f"check_library: {len(library)} files, {len(breaches)} breaches"]))
    return 1 if breaches else 0


if __name__ == "__main__":
    sys.exit(main())
