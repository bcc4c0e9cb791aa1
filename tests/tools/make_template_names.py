#!/usr/bin/env python3
"""Writes docs/reference/template-names.md from cli/outreach/wording/names.def.

Usage: make_template_names.py [--check] ROOT
"""
import pathlib
import sys

from generated_page import Fault, main, rows, source, table

INTRODUCTION = """\
These are the names that [templates](../guides/templates.md) can use. Put an optional value inside its own section, as in
`{{#customer}}Customer {{.}}{{/customer}}`: printing an absent one is an error. A condition only opens a section.

Dates read "March 2, 2026" or "2 de marzo de 2026". Amounts read "$1,500.00", or "1,500.00 EUR" in another currency. A message
with several currencies gives each its code and its own total."""
# Each group's heading and introduction, in the page's order.
GROUPS = {
    "EVERY_MESSAGE": ("Every message", "`call_consumer`, `push` and `collector_subject` have only these names."),
    "MESSAGE": ("Messages about debts", "All other templates have these too, except the assistant's answers."),
    "DEBT": ("A debt", "Inside `debts` and `coming`, these names hide those of the message."),
    "PAYMENT": ("A payment", "These names are inside `payments`."),
    "SENDER": ("The sender", "These come from the [settings](settings.md#sender). All but `sender.name` are optional."),
    "EVERY_ANSWER": ("Every answer", ("[The assistant](../guides/assistant.md) uses the templates whose names begin with `answer`.\n"
                                      "`answer_safety`, `answer_stop` and `answer_unknown` have only these names.")),
    "LINKED_ANSWER": ("Answers with a link", "`answer`, `answer_talk`, `answer_waits` and `answer_link` have these too."),
    "ANSWER": ("The full answer", "Only `answer` has these. Several conditions can be set together."),
    "ANSWER_DEBT": ("A debt in an answer", "These names are inside `debts`."),
    "BUSINESS_ANSWER": ("An answer to a business", "`answer_business` has only these."),
    "INVOICES": ("Some invoices", "These names are inside `will_pay`, `has_paid`, `due`, `promises` and `orders`."),
    "DRAFT": ("A draft for staff", "`answer_draft` has only these. Each is about the reply."),
    "OFFER": ("An offer", "These names are inside `offers`."),
    "TALK": ("A conversation", "Only `answer_talk` has these. A collector's emails and texts have only the writer's own figures."),
    "TALK_DEBT": ("A debt in a conversation", "These names are inside `debts`."),
    "TALK_PAYMENT": ("A past payment", "These names are inside `payments`."),
}


def meaning_of(kind: str, inner: str, meaning: str) -> str:
    if inner == "NONE":
        return f"a list: {meaning}" if kind == "TEXTS" else meaning
    heading = GROUPS[inner][0].lower()
    link = f"[{heading}](#{heading.replace(' ', '-')})"
    return f"a list: {meaning}. Each item is {link}" if kind == "LIST" else f"{meaning}; see {link}"


def page(root: pathlib.Path) -> list[str]:
    names = rows(source(root / "cli/outreach/wording/names.def"), "NAME")
    if unknown := {group for group, *_ in names} - GROUPS.keys():
        raise Fault(f"add {', '.join(sorted(unknown))} to GROUPS in tests/tools/make_template_names.py")
    objects = {inner: f"{name}." for _, name, kind, inner, _ in names if kind == "OBJECT"}
    out = ["# Names in templates", INTRODUCTION]
    for group, (heading, introduction) in GROUPS.items():
        out += [f"## {heading}", introduction]
        for head, flags in (("value", "meaning"), False), (("condition", "is set if"), True):
            body = [(f"`{objects.get(group, '')}{name}`", meaning_of(kind, inner, meaning))
                    for own, name, kind, inner, meaning in names if own == group and (kind == "FLAG") == flags]
            if body:
                out.append(table(head, body))
    return out


if __name__ == "__main__":
    sys.exit(main("docs/reference/template-names.md", page))
