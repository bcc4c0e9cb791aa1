"""The page docs/integrate/sql.md: every statement runs as it stands there, and gives the answer that stands below it.

hold    the page against a creditor's SQLite book of the shipped portfolio, and against what the CSV and the node say.
With `run.py --large book`, TALLY_BLESS=1 writes today's answers into the page.
"""
import datetime
import os
import re
import sqlite3

import bureau
from consortium import expect

PAGE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "docs", "integrate", "sql.md")
ASKED = re.compile(r"^## (?P<title>[^\n]+)\n(?P<before>.*?)```sql\n(?P<statement>.*?)```\n\n(?P<answer>(?:\|[^\n]*\n)+|\?\n)",
                   re.S | re.M)
LEAST = 10
ENDED = ("paid", "settled", "cancelled", "uncollectible", "discharged")


def page():
    with open(PAGE) as file:
        return file.read()


def same(one, other):
    """A figure is the same however a program writes it."""
    try:
        return float(one) == float(other)
    except (TypeError, ValueError):
        return (one or "") == (other or "")


def alike(ours, theirs):
    return len(ours) == len(theirs) and all(len(a) == len(b) and all(map(same, a, b)) for a, b in zip(ours, theirs))


def printed(answer):
    """Columns and rows of a table in Markdown."""
    lines = [[cell.strip() for cell in line.strip("|").split("|")] for line in answer.splitlines()]
    return lines[0], lines[2:]


def asked(path, statement):
    base = sqlite3.connect(path)
    try:
        answer = base.execute(statement)
        return [column[0] for column in answer.description], answer.fetchall()
    finally:
        base.close()


def word(column, value):
    if isinstance(value, float):
        return f"{value:.1f}" if column == "percent" else f"{value:.2f}"
    return "" if value is None else str(value)


def bless(path):
    """Today's answers in place of those that stand there."""
    def written(found):
        columns, rows = asked(path, found["statement"])
        right = [any(isinstance(row[i], (int, float)) for row in rows) for i in range(len(columns))]
        lines = [columns, ["--:" if figure else "---" for figure in right],
                 *[[word(column, value) for column, value in zip(columns, row)] for row in rows]]
        table = "".join("| " + " | ".join(line) + " |\n" for line in lines)
        return found[0][:found.start("answer") - found.start()] + table
    text = ASKED.sub(written, page())
    with open(PAGE, "w") as file:
        file.write(text)


def answers(ask, whole=True):
    """Runs each statement with `ask`; {title: rows}. The page's figures are those of the `whole` portfolio."""
    found = {}
    for question in ASKED.finditer(page()):
        columns, rows = printed(question["answer"])
        said, given = ask(question["statement"])
        expect(said is None or said == columns, f"{question['title']} has the columns {said}, not {columns}")
        expect(given or not rows, f"{question['title']} has no answer")
        expect(not whole or alike(rows, given), f"{question['title']}: the page says {rows}, the book {given}")
        found[question["title"]] = given
    statements = page().count("```sql")
    expect(len(found) == statements >= LEAST, f"{len(found)} questions of {statements} statements were asked")
    return found


# ---- the same, counted apart ----

def money(cents):
    return round(cents / 100, 2)


def owing(node):
    """Open debts by the creditor's own numbers, as the node has them."""
    numbers = {bureau.case_id(row["case_id"]): row["case_id"] for row in bureau.portfolio()}
    return {numbers[case["case"]]: case for case in node.ask("query")
            if case["owed_minor"] > 0 and case["stage"] not in ENDED}


def owes_most(debts):
    most = sorted(debts, key=lambda number: (-debts[number]["owed_minor"], number))[:3]
    return [[number, 840, 1, money(debts[number]["owed_minor"])] for number in most]


def days(text):
    return datetime.date.fromisoformat(text).toordinal()


def silent(debts, rows, today):
    told = ("reminder", "demand", "demand_letter", "told", "announced", "called")
    heard = {row["case_id"] for row in rows if row["event"] in told and days(row["date"]) > days(today) - 60}
    late = [number for number, debt in debts.items() if debt["days_past_due"] > 0 and number not in heard]
    late.sort(key=lambda number: (-debts[number]["days_past_due"], number))
    return [[number, debts[number]["days_past_due"], debts[number]["stage"]] for number in late[:3]]


def disputed(rows, today):
    over = {(row["case_id"], row["name"]) for row in rows if row["event"].startswith("dispute_")}
    old = [[row["case_id"], row["date"], row["detail"], days(today) - days(row["date"])] for row in rows
           if row["event"] == "dispute" and (row["case_id"], row["name"]) not in over]
    return sorted((row for row in old if row[3] > 30), key=lambda row: (-row[3], row[0]))


def came_back(rows):
    paid = {(row["case_id"], row["name"]): row for row in rows if row["event"] == "payment"}
    back = [(row["date"], paid[row["case_id"], row["name"]]) for row in rows if row["event"] == "bounced"]
    back.sort(key=lambda pair: pair[1]["case_id"])
    back.sort(key=lambda pair: pair[0], reverse=True)
    return [[date, row["case_id"], row["detail"], money(int(row["amount_cents"]))] for date, row in back[:3]]


def counted(node, today, imported):
    rows = [row for row in imported if row["date"] <= today]
    debts = owing(node)
    return {"Who owes the most?": owes_most(debts),
            "Who has not heard from us for 60 days?": silent(debts, rows, today),
            "Which disputes are older than 30 days?": disputed(rows, today),
            "Which payments were returned?": came_back(rows)}


def hold(node, path, today, imported):
    whole = imported == bureau.portfolio()
    if os.environ.get("TALLY_BLESS") and whole:
        bless(path)
    found = answers(lambda statement: asked(path, statement), whole)
    for title, rows in counted(node, today, imported).items():
        expect(alike(rows, found[title]), f"{title}: counted are {rows}, the book has {found[title]}")
