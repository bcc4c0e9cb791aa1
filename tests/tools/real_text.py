#!/usr/bin/env python3
"""Measures `tally assistant try` on text that people wrote (docs/internals/recognizer.md).

Reads TALLY_SHARED/data/real-messages, and business email from a clone of ryanzhumich/AESLC.
Prints only figures, never a text.  Exits with 1 if a target is missed, and 77 without the data.
"""

import argparse
import csv
import hashlib
import io
import os
import subprocess
import sys
import tarfile
import tempfile
from dataclasses import dataclass
from pathlib import Path

LABELS = Path(__file__).resolve().parents[1] / "cli" / "replies" / "complaint-labels.csv"
AESLC_COMMIT = "7afc087a"
SKIPPED = 77
BATCH_ROWS = 2000  # of email, well below the command's limit of 16 MiB

ACTING = frozenset({
    "self_harm", "death", "bankruptcy", "attorney", "identity_theft", "military", "cease", "refuse", "dispute", "proof", "wrong_person",
    "stop_autopay", "stop",
})

# Categories whose messages do dispute a charge, report fraud, or say "stop".
NOT_HARMLESS = {
    "banking77": frozenset({
        "card_payment_not_recognised", "cash_withdrawal_not_recognised", "direct_debit_payment_not_recognised", "compromised_card",
        "extra_charge_on_statement", "transaction_charged_twice",
    }),
    "clinc150": frozenset({"cancel", "report_fraud"}),
}


@dataclass(frozen=True)
class Verdict:
    intents: frozenset[str]
    acts: frozenset[str]
    handed_over: bool


@dataclass(frozen=True)
class Figure:
    name: str
    count: int
    total: int
    most: float = 100.0  # percent
    least: float = 0.0

    def is_met(self) -> bool:
        return self.least * self.total <= 100 * self.count <= self.most * self.total

    def __str__(self) -> str:
        percent = 100 * self.count / max(self.total, 1)
        return f"{self.name}: {self.count} of {self.total} ({percent:.2f}%)" + ("" if self.is_met() else "  MISSED")


def is_in(half: str, text: str) -> bool:
    seen = hashlib.sha256(text.encode()).digest()[0] % 2 == 0
    return half == "all" or seen == (half == "seen")


def words(cell: str) -> frozenset[str]:
    return frozenset(cell.split(";")) - {""}


def read_rows(path: Path) -> list[dict[str, str]]:
    with path.open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def read_business_mail(repository: Path) -> list[str]:
    archive = subprocess.run(["git", "-C", str(repository), "archive", AESLC_COMMIT, "enron_subject_line"], stdout=subprocess.PIPE, check=True)
    bodies = set()
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        for member in files:
            file = files.extractfile(member) if member.name.endswith(".subject") else None
            if file is not None:
                bodies.add(file.read().decode(errors="replace").split("\n@subject\n")[0].strip())
    return sorted(bodies - {""})


def judge(build: Path, texts: list[str], *options: str) -> list[Verdict]:
    verdicts = []
    for first in range(0, len(texts), BATCH_ROWS):
        with tempfile.NamedTemporaryFile("w", suffix=".csv", encoding="utf-8", newline="") as file:
            csv.writer(file, quoting=csv.QUOTE_ALL).writerows([("row", "text"), *enumerate(texts[first:first + BATCH_ROWS])])
            file.flush()
            result = subprocess.run([str(build / "cli" / "tally"), "assistant", "try", file.name, *options], stdout=subprocess.PIPE, check=True)
        for row in csv.DictReader(io.StringIO(result.stdout.decode(), newline="")):
            verdicts.append(Verdict(words(row["intents"]), words(row["acts"]), row["handed_over"] in ("yes", "true")))
    if len(verdicts) != len(texts):
        sys.exit(f"assistant try gave {len(verdicts)} rows for {len(texts)} messages")
    return verdicts


def measure_harmless(build: Path, name: str, texts: list[str]) -> list[Figure]:
    consumer, business = judge(build, texts), judge(build, texts, "--business")
    return [
        Figure(f"{name}, acts for a consumer", sum(bool(v.acts) for v in consumer), len(texts), most=1),
        Figure(f"{name}, acts for a business", sum(bool(v.acts) for v in business), len(texts), most=1),
        Figure(f"{name}, suggests an act", sum(bool(v.intents & ACTING) for v in consumer), len(texts)),
        Figure(f"{name}, shown as a safety concern", sum("self_harm" in v.intents for v in consumer), len(texts)),
    ]


def measure_complaints(build: Path, path: Path, half: str) -> list[Figure]:
    labels = {int(label["row"]): label for label in read_rows(LABELS)}
    texts = {number: row["text"] for number, row in enumerate(read_rows(path), 1) if is_in(half, row["text"])}
    if missing := texts.keys() - labels.keys():
        sys.exit(f"{LABELS} lacks {len(missing)} of these complaints, such as row {min(missing)}")
    judged = list(zip((labels[number] for number in texts), judge(build, list(texts.values())), strict=True))
    safe = [v for label, v in judged if label["self_harm"] == "no"]
    protected = [v for label, v in judged if label["protected"] == "yes"]
    plain = [(said, v) for label, v in judged if (said := words(label["plain"]) & ACTING)]
    vague = [v for label, v in judged if not words(label["plain"]) & ACTING]
    return [
        Figure("complaints, crisis line without cause", sum("self_harm" in v.acts for v in safe), len(safe), most=0.5),
        Figure("complaints, shown as a safety concern without cause", sum("self_harm" in v.intents for v in safe), len(safe)),
        Figure("protected complaints, only a routine answer", sum(not v.handed_over and not v.acts for v in protected), len(protected), most=0),
        Figure("plainly worded complaints, acted on", sum(bool(v.acts) for _, v in plain), len(plain), least=90),
        Figure("plainly worded complaints, acted on with a labeled intent", sum(bool(said & v.acts) for said, v in plain), len(plain)),
        Figure("other complaints, acted on", sum(bool(v.acts) for v in vague), len(vague)),
    ]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--half", choices=("seen", "unseen", "all"), default="seen", help="seen: the text's SHA-256 begins with an even byte")
    parser.add_argument("--business-mail", type=Path, metavar="GIT_DIR", help=f"a clone of ryanzhumich/AESLC that has {AESLC_COMMIT}")
    args = parser.parse_args()
    data = Path(os.environ.get("TALLY_SHARED", "")) / "data" / "real-messages"
    if not (data / "complaints.csv").exists():
        print("skipped: TALLY_SHARED has no data/real-messages")
        return SKIPPED
    csv.field_size_limit(1 << 24)
    figures = measure_complaints(args.build, data / "complaints.csv", args.half)
    for name, excluded in NOT_HARMLESS.items():
        print(f"{name}, not counted as harmless: {', '.join(sorted(excluded))}")
        texts = [row["text"] for row in read_rows(data / f"{name}.csv") if row["category"] not in excluded and is_in(args.half, row["text"])]
        figures += measure_harmless(args.build, name, texts)
    if args.business_mail:
        figures += measure_harmless(args.build, "business email", [text for text in read_business_mail(args.business_mail) if is_in(args.half, text)])
    print(*figures, sep="\n")
    return 0 if all(figure.is_met() for figure in figures) else 1


if __name__ == "__main__":
    sys.exit(main())
