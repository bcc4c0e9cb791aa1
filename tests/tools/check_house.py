#!/usr/bin/env python3
"""House rules that a compiler cannot hold.  docs/internals/contributing.md says why each exists.

Usage: check_house.py [ROOT]

Prints every breach as FILE:LINE: text, and exits 1 when a rule is broken.
"""
import os
import re
import subprocess
import sys

ROOT = os.path.abspath(sys.argv[1] if len(sys.argv) > 1 else os.path.join(os.path.dirname(__file__), "../.."))

FILE_LINES_MAX = 800
# Must stand alone, whatever that costs: docs/internals/architecture.md.
FILE_LINES = {"cli/verify/tally-verify.c": 3600}
FUNCTION_LINES_MAX = 70
TEXT_MAX = 72

# Deepest folder first: node/host is a room of its own inside node.
ROOMS = ("cli/formats/policy/yaml", "node/consensus", "node/host", "node/signer", "ledger", "contracts", "node",
         "cli", "tests")
PURE = ("ledger", "contracts", "node/consensus")
MAY_INCLUDE = {
    "ledger": {"ledger"},
    "contracts": {"ledger", "contracts"},
    "node/consensus": {"ledger", "node/consensus"},
    "node/host": {"ledger", "contracts", "node/host"},
    "cli/formats/policy/yaml": {"ledger", "contracts", "node/host", "cli/formats/policy/yaml"},
    "node/signer": {"ledger", "node/consensus", "node/host", "node/signer"},
    "node": {"ledger", "contracts", "node/consensus", "node/host", "node/signer", "node"},
    # The build keeps the modules of cli apart: .cmake/tl_module.cmake.
    "cli": {"ledger", "contracts", "node/host", "cli/formats/policy/yaml", "cli"},
}

# A foreign library is entered through one door, so replacing it is one file's
# work.  Where the doors are more than one, each is named with its reason.
DOORS = {
    "rocksdb/": {"node/host/store/rocksdb_library.h"},
    "sodium": {"ledger/bytes/sign.c", "node/host/vault_box.c", "node/host/backup/backup_box.c", "cli/verify/tally-verify.c",
               "cli/verify/tally-verify-tiles.c", "cli/desk/events/signature.c", "cli/payments/cards/stripe_events.c",
               "cli/member/staff/password.c", "cli/common/base/stash.c", "cli/common/http/ssh_key.c", "cli/payments/cards/copy.c",
               "cli/member/replay/verified_source.c",
               "cli/payments/bank/stored_keys.c"},
    "openssl/": {"ledger/bytes/hash.c", "node/host/tlscert.c", "cli/common/base/hmac_sha1.c"},
    "msgpack": {"ledger/bytes/codec_write.c"},
    # Peers, API server, API client, and the TLS pin they share.
    "nng/": {"node/net/stream.c", "node/net/hangup.h", "node/net/hangup.c", "node/net/earshot.h", "node/net/earshot.c",
             "node/net/api_socket.c", "cli/member/client/client.c", "cli/member/client/local.c",
             "cli/member/client/dial_in_time.h", "cli/member/client/nng_start.c", "node/host/include/tl/nng_text.h",
             "cli/apps/cmd/audit/http_nng.c", "node/host/tls_pin.c"},
    "lz4.h": {"node/host/packing.c"},
    "jansson": {"cli/common/base/json.c"},
    "sqlite3.h": {"cli/common/db/db_sqlite.c", "cli/common/db/sqlite_start.c", "cli/common/db/checkpointer.c", "cli/common/db/page_copy.c"},
    "libpq": {"cli/common/db/db_postgres.c", "cli/common/db/libpq.c"},
    "curl/": {"cli/common/http/curl_library.h"},
    "microhttpd.h": {"cli/apps/serve/http/listener.c"},
    "gmime/": {"cli/delivery/mail/mime.c"},
    "resolv.h": {"cli/delivery/mail/dns.c"},
    "csv.h": {"cli/common/base/csv_rows.c"},
    "yaml.h": {"node/host/yaml.c"},
    "utf8proc.h": {"cli/common/base/words.c"},
    "qrencode.h": {"cli/common/base/qr.c"},
    "png.h": {"cli/outreach/brand/png_file.c"},
    "jpeglib.h": {"cli/outreach/brand/jpeg_file.c"},
    "jerror.h": {"cli/outreach/brand/jpeg_file.c"},
    "zlib.h": {"cli/common/base/gz.c"},
    "zip.h": {"cli/common/intake/zip_job.c"},
    "linear.h": {"cli/reports/learn/solver.c"},
    "expat.h": {"cli/common/intake/xml_job.c"},
    "cairo": {"cli/delivery/paper/canvas.c"},
    "qpdf/": {"cli/delivery/paper/binder_job.c"},
    "seccomp.h": {"cli/common/confine/walls.c"},
    "zxcvbn.h": {"cli/member/staff/password.c"},
    "liboath/": {"cli/member/staff/totp.c"},
    "cjose/": {"cli/common/oauth/id_token.c"},
    "pango/": {"cli/delivery/paper/canvas.c"},
    "hb-": {"cli/delivery/paper/canvas.c"},
}
# Versions of the contract's rules are compared in one place, where each correction has a name.
VERSIONS = {"contracts/run/versions.c",
            "ledger/bytes/record.c",  # since which rules a field is written
            "ledger/block/epoch.c",  # a plan never goes back
            "ledger/block/genesis.c",  # since which rules a key can have a right
            "cli/apps/cmd/members/programs.c",  # what other members' programs say they know
            "cli/member/client/rules_needed.c",  # the office's one check
            "cli/verify/tally-verify.c"}  # as epoch.c, alone
# The office has no paths for old rules (ADR 171).  Only these may ask what the ledger's rules have.
ASKS_RULES = re.compile(r"\btl_rules_have_(?!email\b)")
MAY_ASK_RULES = {"cli/member/client/rules_needed.c",  # the one check
                 # They read history.
                 "cli/member/receipt/guest_file_check.c", "cli/member/replay/shadow.c",
                 # They record imports, payments and protections, which works under any rules.
                 "cli/accounts/actions/pay.c", "cli/accounts/autopay/started_payments.c", "cli/accounts/facts/record.c",
                 "cli/accounts/people/consumer_facts.c", "cli/accounts/people/follow.c", "cli/member/client/vault_send.c",
                 "cli/member/post/verdict.c", "cli/payments/bank/post.c"}
# A total of what customers owe is a sum of their figures (ADR 195).  These add up something else.
SUMS_OWED = re.compile(r"""(?i:\bsum)\([^()]*\bowed_minor|\bowed_minor \+=|tl_json_(?:raise|sum)\([^,]*, "owed_minor\"""")
MAY_SUM_OWED = {"cli/member/workspace/payer_figures.c", "cli/member/workspace/position.c",
                # The balances of some debts, beside a count or a list of just those.
                "cli/accounts/actions/campaign.c", "cli/accounts/facts/gaps.c", "cli/accounts/search/search.c",
                "cli/desk/collectors/assign.c", "cli/desk/collectors/show.c", "cli/desk/today/broken.c",
                "cli/desk/today/sending.c", "cli/member/gate/holds.c",
                # The ledger's cases, which have no customers.
                "cli/apps/cmd/cases/sample_totals.c", "cli/apps/cmd/demo/demo_report.c",
                "cli/apps/serve/pages/ledger/overview.c", "cli/desk/ledger/overview.c", "cli/reports/report/report_days.c",
                "cli/verify/tally-verify.c"}
ORDER = r"(?<![-<>])[<>]=?(?![<>])"
A_VERSION = (r"(?:(?:\w+(?:\[\w+\])?(?:->|\.))*rules\b(?!\s*(?:->|\.|\[|\())"
             r"|TL_RULES_(?:OLDEST|RELEASED|NEWEST)\b)")
NUMBER = r"(?:1[0-9]u?\b|TL_RULES_)"
VERSION = re.compile(rf"{A_VERSION}\s*{ORDER}|{ORDER}\s*{A_VERSION}|\b(?:rules|version)\s*(?:[!=]=|{ORDER})\s*{NUMBER}")
A_VERSION_WORD = re.compile("rules|version|TL_RULES_")  # VERSION is slow, and few lines can match it
PURE_SYSTEM = {"stdint.h", "stddef.h", "stdckdint.h", "string.h"}

DISCOURAGED = re.compile(r"\b(sprintf|vsprintf|strcpy|strcat|strncat|gets|scanf|sscanf|fscanf|atoi|atol|atoll|atof"
                         r"|strtok|alloca|rand|srand|system|popen|tmpnam|mktemp|gmtime|localtime|asctime|ctime)\s*\(")
# These cut a text and tell nobody.  The verifiers stand alone, so they cannot use tl/basics.h.
CUTS = re.compile(r"\(void\)v?snprintf\(|\bstrncpy\(|\bg_strlc(py|at)\(")
# Such a text is a pointer, so its size is not its room.
GROWN = re.compile(r"\bTL_(?:TEXT|EMPTY_TEXT|PATH)\((\w+)|\bTL_SCOPED (?:const )?char \*(\w+)")
MEASURED = re.compile(r"\b(?:sizeof|TL_COUNT)\b ?\(?(\w+)\b(?![.\[]|->)")
FLOAT = re.compile(r"\b(float|double)\b")
LEFTOVER = re.compile(r"\b(TODO|FIXME|XXX|HACK)\b|(?i:not (yet )?implemented|placeholder|\bstubs?\b)")
FILLER_TABLES = {"cli/common/base/fillers.c"}  # they list such words as data
TYPEDEF = re.compile(r"^\s*typedef\s+(struct|union|enum)\b")
INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')
STATUS = re.compile(r'TL_STATUS\((\w+),\s*\w+,\s*\d+,\s*"([^"]*)"\)')
# A reason is compared with English, in C or in SQL.  The fixed lines of key files and backups are no English.
BY_WORDS = re.compile(r'\bstr(?:str|n?cmp)\([^;\n]*(?:reason|why|cause|denial|fault|detail|text)[^;\n]*, '
                      r'"(?!tallystick | key v1|\\n)[^"\n]*[a-z] [a-z]'
                      r"|\b(?:reason|waits|detail) (?:=|<>|LIKE|IN) \(?'%?[a-z]+ [a-z]")
LOCAL_PATH = re.compile(r"(?<![\w.])/(work|root|home)/\w")

TOP = {"node", "ledger", "contracts", "cli", "tests", "docs", "CMakeLists.txt", "CMakePresets.json", "Makefile",
       "README.md", "LICENSE"}

breaches = []


def breach(path, line, text):
    breaches.append(f"{path}:{line}: {text}")


def tracked(*suffixes):
    out = subprocess.run(["git", "-C", ROOT, "ls-files", "-co", "--exclude-standard"],
                         capture_output=True, text=True, check=True).stdout
    return [p for p in out.split("\n") if p.endswith(suffixes) and os.path.exists(os.path.join(ROOT, p))]


def lines_of(path):
    with open(os.path.join(ROOT, path), encoding="utf-8", errors="replace") as f:
        return f.read().removesuffix("\n").split("\n")


def room_of(path):
    return next((room for room in ROOMS if path.startswith(room + "/")), None)


def without_comments(lines):
    """The same lines with comments and string contents blanked, so that words in prose break no rule."""
    text = "\n".join(lines)
    token = re.compile(r'/\*.*?\*/|//[^\n]*|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'', re.S)

    def blank(match):
        return re.sub(r"[^\n]", " ", match.group()) if match.group()[0] == "/" else '""'

    return token.sub(blank, text).split("\n")


def functions(lines):
    """(name, first line, length of the body) of each function of clang-formatted code."""
    start = None
    for i, line in enumerate(lines):
        if line == "{":
            start = i
        elif line.startswith("}") and start is not None:
            head = " ".join(lines[max(0, start - 6):start])
            names = re.findall(r"(\w+)\s*\(", head)
            if line == "}" and names:
                yield names[-1], start + 1, i - start - 1
            start = None


def check_includes(path, lines, owners):
    room = room_of(path)
    for n, line in enumerate(lines, 1):
        found = INCLUDE.match(line)
        if not found:
            continue
        kind, name = found.groups()
        if ".." in name.split("/"):
            breach(path, n, f"include '{name}' climbs out of its folder: use a public header")
        if room not in MAY_INCLUDE:
            continue
        if kind == '"' and name.startswith("tl/"):
            owner = owners.get(name)
            if owner is None:
                breach(path, n, f"no room has a public header '{name}'")
            elif owner not in MAY_INCLUDE[room]:
                breach(path, n, f"room {room} may not look into {owner} ('{name}')")
        door = next((d for d in DOORS if name.startswith(d) and kind == "<"), None)
        if door:
            if path not in DOORS[door] and path != "cli/packaging/loaded_libraries.c":  # which only links them
                breach(path, n, f"<{name}> has its door elsewhere: {', '.join(sorted(DOORS[door]))}")
        elif kind == "<" and room in PURE and name not in PURE_SYSTEM:
            breach(path, n, f"pure room {room} may not include <{name}>")


def check_words(path, lines, code):
    room = room_of(path)
    test = room == "tests"
    grown = set()
    for n, (line, bare) in enumerate(zip(lines, code), 1):
        grown = set() if bare.startswith("}") else grown | {a or b for a, b in GROWN.findall(bare)}
        for name in grown.intersection(MEASURED.findall(bare)):
            breach(path, n, f"{name} is a text that grows, so sizeof gives only the size of a pointer")
        found = DISCOURAGED.search(bare)
        if found and not test and "discouraged:" not in line:
            breach(path, n, f"{found.group(1)} is discouraged; if it must be, say why: /* discouraged: reason */")
        if room == "cli" and CUTS.search(bare) and "discouraged:" not in line and not path.startswith("cli/verify/"):
            breach(path, n, "a text may be cut unnoticed: write it as docs/internals/idioms.md says")
        if TYPEDEF.match(bare) and path.startswith(tuple(ROOMS)) and not test:
            breach(path, n, "typedef hides what is a struct or enum")
        if room in PURE and FLOAT.search(bare):
            breach(path, n, "no floating point in a pure room")
        if not test and A_VERSION_WORD.search(bare) and VERSION.search(bare) and path not in VERSIONS:
            breach(path, n, "a version of the rules is compared: ask rules_have for the correction by name")
        if room == "cli" and ASKS_RULES.search(bare) and path not in MAY_ASK_RULES:
            breach(path, n, "a path for old rules: leave the refusal to cli/member/client/rules_needed.h")
        if room == "cli" and SUMS_OWED.search(line) and path not in MAY_SUM_OWED:
            breach(path, n, "a new total of what is owed: add up the figures of cli/member/workspace/payer_figures.h")
        if room == "cli" and BY_WORDS.search(line):
            breach(path, n, "a reason is known by its words: give it a code (docs/internals/contributing.md)")
        if LEFTOVER.search(line) and not test and not (path in FILLER_TABLES and not bare.strip(' ";')):
            breach(path, n, "leftover: " + line.strip()[:60])
        if LOCAL_PATH.search(line):
            breach(path, n, "path of one machine: " + line.strip()[:60])


def check_header(path, lines):
    name = path.split("include/", 1)[1]
    if not re.match(r"/\* " + re.escape(name) + r" -- \S", lines[0]):
        breach(path, 1, f"a public header begins with its essay: '/* {name} -- what it is ...'")


def check_status(path, lines):
    for n, line in enumerate(lines, 1):
        found = STATUS.search(line)
        if not found:
            continue
        text = found.group(2)
        if text[:1].isupper() or text.endswith(".") or len(text) > TEXT_MAX:
            breach(path, n, f"status text '{text}': lower case, no full stop, at most {TEXT_MAX} characters")


def check_shape(path, lines):
    most = FILE_LINES.get(path, FILE_LINES_MAX)
    if len(lines) > most and room_of(path) != "tests":
        breach(path, len(lines), f"{len(lines)} lines: a file has at most {most}")
    for name, at, length in functions(lines):
        reason = any("long:" in line for line in lines[max(0, at - 8):at])
        if length > FUNCTION_LINES_MAX and not reason:
            breach(path, at, f"{name} has {length} lines: at most {FUNCTION_LINES_MAX}, or a comment 'long: reason'")


def check_top():
    """The front of the house stays as it is: what is new has a room."""
    for name in sorted({p.split("/")[0] for p in tracked("") if p} - TOP):
        if not name.startswith("."):
            breach(name, 0, "nothing more at the top level: see TOP")


def main():
    check_top()
    sources = [p for p in tracked(".c", ".h", ".def") if room_of(p)]
    owners = {}
    for path in sources:
        if "/include/tl/" in path:
            owners["tl/" + path.split("/include/tl/")[1]] = room_of(path)
    for path in sources:
        lines = lines_of(path)
        code = without_comments(lines)
        check_includes(path, lines, owners)
        check_words(path, lines, code)
        if "/include/tl/" in path:
            check_header(path, lines)
        if path.endswith("status.def"):
            check_status(path, lines)
        if path.endswith(".c"):
            check_shape(path, lines)
    for line in breaches:
        print(line)
    print(f"check_house: {len(sources)} files, {len(breaches)} breaches")
    return 1 if breaches else 0


sys.exit(main())
