"""Letters on paper: what the windows of an envelope show, what the pages hold, and the vendor's file."""
import csv
import html
import json
import pathlib
import re
import shutil
import subprocess
import tempfile

from consortium import Skip, expect, sized
from paper_pages import RECIPIENT, SENDER, notice_blocks, page, paragraph, reminder

INCH = 72
MM = INCH / 25.4
# The sheet, its first fold, the envelope, and each window as left, bottom, width and height.
ENVELOPES = {
    "letter": ((8.5 * INCH, 11 * INCH), 3.875 * INCH, (9.5 * INCH, 4.125 * INCH),
               [[INCH * n for n in (0.875, 0.5, 4.5, 1.125)], [INCH * n for n in (0.875, 2.5, 3.5, 0.875)]]),
    "a4": ((210 * MM, 297 * MM), 105 * MM, (220 * MM, 110 * MM), [[MM * n for n in (20, 15, 90, 45)]]),
}


def run(*command, **options):
    return subprocess.run(command, capture_output=True, check=True, **options)


class Printer:
    def __init__(self, build, folder):
        self.program = f"{build}/tests/send/print_pages"
        self.folder = pathlib.Path(folder)
        self.count = 0

    def call(self, inputs, settings, *name):
        path = self.folder / "send.yaml"
        path.write_text(json.dumps({"letters": {"folder": ".", **settings}}), encoding="utf-8")
        return run(self.program, path, *name, input="".join(json.dumps(i) + "\n" for i in inputs).encode())

    def batch(self, pages, facts=None, **settings):
        """The file, and the reasons for refused pages by their index."""
        self.count += 1
        done = self.call([{"page": p, "facts": facts} for p in pages], settings, str(self.count))
        refused = {int(n): why for n, why in re.findall(r"^(\d+) (.*)$", done.stderr.decode(), re.MULTILINE)}
        expect(len(refused) == done.stderr.count(b"\n"), f"a library wrote to stderr: {done.stderr}")
        return self.folder / f"{self.count}.{settings.get('format', 'pdf')}", refused

    def pages(self, pages, **settings):
        path, refused = self.batch(pages, **settings)
        expect(not refused, f"refused: {refused}")
        return words_of(path)


def words_of(path):
    """For each page its words, as (text, left, top, right, bottom)."""
    word = re.compile(r'<word xMin="(\S+)" yMin="(\S+)" xMax="(\S+)" yMax="(\S+)">(.*?)</word>')
    return [[(html.unescape(text), *map(float, box)) for *box, text in word.findall(sheet)]
            for sheet in run("pdftotext", "-bbox", path, "-").stdout.decode().split("<page ")[1:]]


def texts(words):
    return [word[0] for word in words]


def shown(words, window, fold, shift):
    """The words that a window shows whole, and those that it shows at all."""
    left, bottom = window[0] - shift[0], fold - window[1] + shift[1]
    right, top = left + window[2], bottom - window[3]
    whole = [t for t, x0, y0, x1, y1 in words if left <= x0 and x1 <= right and top <= y0 and y1 <= bottom]
    touched = [t for t, x0, y0, x1, y1 in words if left < x1 and x0 < right and top < y1 and y0 < bottom]
    return sorted(whole), sorted(touched)


def check_layout(words, size):
    for n, (text, x0, y0, x1, y1) in enumerate(words):
        expect(x0 >= 36 and x1 <= size[0] - 36 and y0 >= 36 and y1 <= size[1] - 22, f"{text} is in the margin")
        for other, a0, b0, a1, b1 in words[:n]:
            expect(min(x1, a1) - max(x0, a0) < 0.5 or min(y1, b1) - max(y0, b0) < 0.5, f"{text} is on {other}")


def address(rng, lines, words):
    return [" ".join("".join(rng.choices("AWMeilnñé12", k=rng.randrange(2, 8))) for _ in range(rng.randint(1, words)))
            for _ in range(rng.randint(2, lines))]


def check_windows(printer, rng):
    for name, (size, fold, envelope, windows) in ENVELOPES.items():
        letters = [reminder(rng, recipient=address(rng, 6, 8), sender=address(rng, 5, 6),
                            references=[{"label": "Debt " * rng.randint(1, 9), "value": "9" * rng.randint(1, 60)}])
                   for _ in range(sized(25, 400))]
        path, refused = printer.batch(letters, paper=name)
        expect(all("does not fit the window" in why for why in refused.values()), f"refused: {refused}")
        printed = [letter for n, letter in enumerate(letters) if n not in refused]
        expect(len(printed) > len(letters) / 2, "most addresses fit")
        for letter, words in zip(printed, words_of(path), strict=True):
            check_layout(words, size)
            wanted = [letter["recipient"], letter["sender"]]
            if len(windows) == 1:
                wanted = [[*letter["recipient"], " · ".join(letter["sender"])]]
            for window, lines in zip(windows, wanted, strict=True):
                want = sorted(" ".join(lines).split())
                for shift in [(x, y) for x in (0, envelope[0] - size[0]) for y in (0, envelope[1] - fold)]:
                    seen = shown(words, window, fold, shift)
                    expect(seen == (want, want), f"{name}, shifted by {shift}: the window shows {seen}, not {want}")


def check_tables(printer, rng):
    letters = [reminder(rng, debts) for debts in [*rng.sample(range(8, 60), sized(8, 52)), 150]]
    sheets = iter(printer.pages(letters))
    for letter in letters:
        table = letter["blocks"][3]
        own = [next(sheets)]
        while "collector." not in texts(own[-1]):
            own.append(next(sheets))
        amounts = []
        for number, words in enumerate(own, 1):
            check_layout(words, ENVELOPES["letter"][0])
            if len(own) > 1:
                expect(texts(w for w in words if w[2] > 750) == [str(number), "/", str(len(own))], "the page number")
            rows = [w for w in words if w[0].startswith("INV-") or w[0] == "Total"]
            expect(not rows or ("Invoice" in texts(words) and texts(rows) != ["Total"]), "the header, and a row")
            for row in sorted(rows, key=lambda w: w[2]):
                amount = max((w for w in words if abs(w[2] - row[2]) < 1), key=lambda w: w[3])
                expect(abs(amount[3] - 553) < 0.5, f"{amount} is not flush right")
                amounts.append([row[0], amount[0]])
        expect(amounts == [[row[0], row[2]] for row in [*table["rows"], table["total"]]], "each row once, in order")


def check_notices(printer, rng):
    both = page([*notice_blocks(), {"type": "break", "references": [{"label": "Fecha", "value": "2"}]},
                 *notice_blocks()])
    for name, (size, *_) in ENVELOPES.items():
        sheets = printer.pages([both, reminder(rng)], paper=name, duplex=True)
        expect([bool(words) for words in sheets] == [True, False] * 3, "each notice is the front of its own sheet")
        expect("Fecha" in texts(sheets[2]) and "Fecha" not in texts(sheets[0]), "a break has its own references")
        for words in sheets[0:4:2]:
            check_layout(words, size)
            expect(next(w for w in words if w[0] == "respond?")[2] > size[1] * 0.7, "the form is at the foot")
            expect(texts(words).count("Akron,") == 2, "the address is in the window and on the form")
    long = notice_blocks()
    long[1]["right"].append(paragraph(" ".join(f"w{n}" for n in range(1500))))
    sheets = printer.pages([page(long)])
    for words in sheets:
        check_layout(words, ENVELOPES["letter"][0])
    expect({f"w{n}" for n in range(1500)} | {"respond?"} <= {w[0] for words in sheets for w in words}, "nothing is cut")


def check_text(printer):
    plain = ["<b>A&amp;B</b>", "<span", "size='99'>", "(a\\b)", "office", "Muñoz", "¿Cuánto?", "€5", "Łódź", "Иван",
             "Nguyễn"]
    digits = "1234567890" * 30
    words, = printer.pages([page([paragraph(" ".join(plain)), paragraph("Ann\u202e owes $12.34"), paragraph(digits)])])
    expect(set(plain) | {"owes", "$12.34"} <= set(texts(words)), f"text stays text: {texts(words)}")
    expect("".join(w[0] for w in words if w[0].isdigit() and w[2] > 270) == digits, "a long word is broken, not cut")
    numbers = [f"INV-2026-{n}" for n in range(60)]
    words, = printer.pages([page([paragraph(" ".join(numbers)), paragraph("-".join(numbers))])])
    check_layout(words, ENVELOPES["letter"][0])
    expect(set(numbers) <= set(texts(words)), "a number is not broken at its hyphen")


def check_refusals(printer, rng):
    bad = {
        "recipient's address has a character": page([], recipient=["Pat \U0003fffd Doe"]),
        "the text has a character": page([paragraph("Mu\ufffdoz")]),
        "recipient's address does not fit": page([], recipient=["Pat Doe"] * 7),
        "sender's address does not fit": page([], sender=["Northfield " * 40]),
        "control character": page([paragraph("a\x1bb")]),
        "'txet'": page([{"type": "paragraph", "txet": "a disclosure"}]),
        "different lengths": page([{"type": "table", "rows": [["a"], ["a", "b"]]}]),
        "row that is longer": page([{"type": "table", "rows": [["word " * 4000]]}]),
        "wider than": page([{"type": "table", "rows": [["9" * 25] * 8], "align": ["right"] * 8}]),
        "500 pages": page([paragraph("\n" * 40000)]),
    }
    path, refused = printer.batch([reminder(rng), *bad.values(), reminder(rng)])
    for index, reason in enumerate(bad, 1):
        expect(reason in refused.get(index, ""), f"{reason}: {refused.get(index)}")
    expect(not any("Doe" in why for why in refused.values()), "a reason names no person")
    expect(len(words_of(path)) == 2, "a refused letter leaves no page")


def statement_of(printer, *pages):
    path = printer.folder / "statement.pdf"
    path.write_bytes(printer.call([{"page": p} for p in pages], {"duplex": True}).stdout)
    return path, run("pdffonts", path).stdout.decode().splitlines()[2:]


def check_statement(printer, rng):
    last = reminder(rng, window=False, title="Estado de cuenta nº 1")
    last["blocks"] += [paragraph("AVATAR (To \\ Señor Müller) “€5” – ", {"bold": "WAVE"}, " yet"),
                       {"type": "list", "items": ["one"]}, {"type": "note", "text": "boxed"}]
    path, fonts = statement_of(printer, reminder(rng, 40, window=False), last)
    light = [word for sheet in words_of(path) for word in sheet]
    expect(last["blocks"][3]["total"][2] in texts(light), "the statement has its total")
    info = run("pdfinfo", path)
    expect(last["title"] in info.stdout.decode() and not info.stderr, "and its title")
    expect(fonts and all("Helvetica" in font for font in fonts) and path.stat().st_size < 4000, f"fonts: {fonts}")

    last["blocks"][-2]["items"] = ["one Łódź"]
    path, fonts = statement_of(printer, last)
    expect(fonts and all(re.search(r"LiberationSans.* yes yes yes", font) for font in fonts), f"fonts: {fonts}")
    expect(path.stat().st_size < 20000, "the fonts are embedded without hints")
    embedded = [word for sheet in words_of(path) for word in sheet if word[0] != "Łódź"]
    expect(texts(embedded) == texts(light), "both kinds of file have the same words")
    expect(all(abs(a[1] - b[1]) < 0.5 and abs(a[3] - b[3]) < 0.5 for a, b in zip(light, embedded)), "in the same places")


def check_vendor(printer):
    facts = {"step": "validation", "language": "fr", "name": '=Pat "P", Doe', "street": "2 Elm Street",
             "postcode": "04301", "currency": 840, "total_minor": 228456, "interest_minor": -5, "fees_minor": 0,
             "debts": [{"number": "A-1", "owed_minor": 228457}]}
    path, refused = printer.batch([page(notice_blocks()), page([{"type": "box"}])], facts, format="csv")
    with open(path, encoding="utf-8", newline="") as file:
        row, = csv.DictReader(file)
    want = {"id": "abcdefghij0123456789", "step": "validation", "language": "en", "name": "'" + facts["name"],
            "postcode": "04301", "currency": "USD", "total": "2284.56", "interest": "-0.05", "fees": "0.00",
            "offer": "", "debts": "1", "number": "A-1", "owed": "2284.57"}
    expect({key: row[key] for key in want} == want and list(refused) == [1], f"the row is {row}")
    words, = printer.pages([page(notice_blocks())])
    expect(sorted(w for w in row["text"].split() if w.strip("[]|*_") and "--" not in w) == sorted(texts(words)),
           "the vendor's text has the words of the printed letter")
    expect(row["text"].startswith("\n".join(SENDER)) and "\n".join(RECIPIENT) in row["text"], "with its lines")
    path, _ = printer.batch([page([])], {"currency": 392, "total_minor": 1500}, format="csv")
    expect(",JPY,,,1500," in path.read_text(encoding="utf-8"), "the yen has no decimals")


def paper(build, rng):
    if shutil.which("pdftotext") is None:
        raise Skip("pdftotext is not installed (poppler-utils)")
    with tempfile.TemporaryDirectory() as folder:
        printer = Printer(build, folder)
        check_windows(printer, rng)
        check_tables(printer, rng)
        check_notices(printer, rng)
        check_text(printer)
        check_refusals(printer, rng)
        check_statement(printer, rng)
        check_vendor(printer)
