"""docs/concepts/auditing.md, step by step: its commands are run on a stick of a real ledger, and what they print is what the
document says, hashes, numbers and names aside.

TALLY_BLESS=1 writes what was printed into the document.
"""
import difflib
import os
import random
import re
import shutil
import subprocess

import governance
import small
from consortium import Consortium, Skip, expect, wait_until

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..")
DOCUMENT = os.path.join(ROOT, "docs", "concepts", "auditing.md")
MARK = "-- the next command --"


def all_have_signed(consortium):
    node = consortium.nodes[0]
    note = node.run("checkpoint").stdout
    return int(note.split("\n")[1]) == node.status()["log_size"] and note.count("\n\N{EM DASH} ") == 8


def stick_of(consortium):
    """What a member would put on a stick; gives the case that its dossier is about."""
    stick = os.path.join(consortium.base, "stick")
    node = consortium.nodes[0]
    node.run("export", stick=stick)
    expect(node.run("export", check=False, stick=stick).returncode == 6, "a stick was written over another")
    case = max(node.ask("query"), key=lambda r: (r["paid_minor"] > 0 and r["owed_minor"] > 0,
                                                        r["leaves"] < 18 and r["leaves"]))["case"]
    node.run("case", "dossier", case, out=os.path.join(stick, "dossier.html"))
    node.run("receipt", "get", "7", out=os.path.join(stick, "7.receipt"))
    return stick, case


def blocks_of(text):
    """Each console block of the document: commands and what they are said to print."""
    return [m.group(1) for m in re.finditer(r"^```console\n(.*?)^```$", text, re.M | re.S)]


def commands_of(block):
    """A command goes on in the next line after a backslash."""
    return re.findall(r"^\$ ((?:.*\\\n)*.*)$", block, re.M)


def run_all(commands, stick, tally):
    """One shell for all, as a person would have it; what each printed, errors too."""
    script = "".join(f"{command}\nprintf '%s\\n' '{MARK}'\n" for command in commands)
    env = dict(os.environ, PATH=os.path.dirname(tally) + os.pathsep + os.environ["PATH"], LC_ALL="C")
    done = subprocess.run(["bash", "-c", "exec 2>&1\n" + script], cwd=stick, stdin=subprocess.DEVNULL, env=env,
                          stdout=subprocess.PIPE, text=True, timeout=300, check=False)
    return done.stdout.split(MARK + "\n")[:-1]


def blurred(text):
    """What differs from ledger to ledger and from run to run."""
    text = re.sub(r"\b[0-9a-f]{16,}\b", "HASH", text)
    text = re.sub(r"(signed by|cosigned by)( +)[a-z -]+", r"\1 NAMES", text)
    text = re.sub(r"(cosigned by|signed by) NAMES\n(?:\1 NAMES\n)*", r"\1 NAMES\n", text)
    text = re.sub(r"[0-9][0-9,.]*", "N", text)
    return re.sub(r"[ \t]+", " ", text).strip()


def fits(block, printed):
    """A line of three dots in the document stands for any lines."""
    parts = (blurred(block) + "\n").split("\n...\n")
    return re.fullmatch(r"\n(?:.*\n)*?".join(map(re.escape, parts)), blurred(printed) + "\n") is not None


def said(printed, commands):
    return "".join(f"$ {c}\n{p if p.endswith(chr(10)) or not p else p + chr(10)}" for c, p in zip(commands, printed))


def no_signature_may_fail(consortium, stick):
    """A checkpoint with one member's line damaged is refused by whoever is asked, though the others make a quorum."""
    genesis, epochs = (os.path.join(stick, name) for name in ("genesis.tally", "tiles/epochs"))
    changed = os.path.join(consortium.base, "changed")
    second = os.path.join(consortium.build, "cli", "tally-verify")
    with open(os.path.join(stick, "tiles", "checkpoint"), encoding="utf-8") as f:
        note = f.read()
    signed = [m.end() - 9 for m in re.finditer("^\u2014 .*$", note, re.M)]
    expect(len(signed) == 8, f"{len(signed)} signatures of four members, each as log and as cosigner")
    for at in [None] + signed:
        with open(changed, "w", encoding="utf-8") as f:
            f.write(note if at is None else note[:at] + ("A" if note[at] != "A" else "B") + note[at + 1:])
        for words in ([consortium.tally_path, "members", "verify", epochs, "--checkpoint", changed, "--genesis", genesis],
                      [second, "checkpoint", changed, "--genesis", genesis, "--epochs", epochs]):
            done = subprocess.run(words, capture_output=True, text=True, timeout=60, check=False)
            expect(done.returncode == (0 if at is None else 4), f"{words[1]}, {at}: {done.returncode} {done.stderr}")
            expect(at is None or "does not verify" in done.stderr, f"{words[1]} says {done.stderr}")


def auditor(build, _rng):
    """AUDITOR runs as written and prints what it shows."""
    for program in ("cc", "bash"):
        if shutil.which(program) is None:
            raise Skip(f"no {program} here")
    with open(DOCUMENT, encoding="utf-8") as f:
        document = f.read()
    with Consortium(build) as consortium:
        consortium.start()
        small.fill(consortium, 60, random.Random(5))
        governance.rotate(consortium, "agency-a", "log,cosign")  # honest members exchange keys
        height = consortium.agree()["height"]
        wait_until(lambda: all_have_signed(consortium), 60, "all members to sign the checkpoint")
        stick, case = stick_of(consortium)
        consortium.stop()
        blocks = blocks_of(document)
        commands = [[re.sub(r"^CASE=.*", f"CASE={case}", re.sub(r"^HEIGHT=.*", f"HEIGHT={height}", c))
                     for c in commands_of(b)] for b in blocks]
        printed = run_all([c for block in commands for c in block], stick, consortium.tally_path)
        expect(len(printed) == sum(map(len, commands)), f"the commands ended early: {printed[-1:]}")
        at = 0
        for block, words in zip(blocks, commands):
            now = said(printed[at:at + len(words)], words).replace(stick + "/", "")
            at += len(words)
            if os.environ.get("TALLY_BLESS") and not fits(block, now):
                document = document.replace("```console\n" + block + "```", "```console\n" + now + "```", 1)
                continue
            diff = list(difflib.unified_diff(blurred(block).split("\n"), blurred(now).split("\n"), "the document",
                                             "what was printed", lineterm="", n=1))
            expect(fits(block, now), "docs/concepts/auditing.md says something else:\n" + "\n".join(diff))
        if os.environ.get("TALLY_BLESS"):
            with open(DOCUMENT, "w", encoding="utf-8") as f:
                f.write(document)
        text = "".join(printed)
        expect(text.count("exit code 4") == 3, "a changed byte went unnoticed")
        expect("every check passed" in text, "the audit did not pass")
        no_signature_may_fail(consortium, stick)
        print(f"{sum(map(len, commands))} commands, as the document says")
