#!/usr/bin/env python3
"""check_keys.py finds each kind of read without a writer in a small made-up tree, and nothing else."""

import tempfile
from pathlib import Path

from check_keys import faults_in

FILES = {
    "cli/member/show/row.c": """
static void fill(struct tl_json *row)
{
    TL_SET(row, TL_INT("paid_minor", 1), TL_STR(late ? "late_on" : "due_on", day));
    tl_json_get(row, "only_above");
}
""",
    "cli/desk/today/list.c": """
#define NOTE "misspelled_constant"

static const struct tl_column columns[] = {TL_COLUMN("misspelled_column", "title", TEXT)};

static bool has(const struct tl_json *row, const char *key)
{
    return tl_json_get(row, key) != NULL;
}

static void show(struct tl_json *to, const struct tl_json *row)
{
    /* tl_json_get(row, "in_a_comment") */
    tl_json_set(to, "only_above", tl_json_get(row, "paid_minor"));
    tl_json_share(to, row, "due_on late_on misspelled_shared");
    if (has(row, "misspelled_wrapped") || has(row, NOTE))
        tl_warn("misspelled_wrapped");
}
""",
    "cli/apps/serve/templates/list.html": "{{paid_minor}} {{#due_on.misspelled_tag}}",
}

with tempfile.TemporaryDirectory() as folder:
    for name, text in FILES.items():
        Path(folder, name).parent.mkdir(parents=True)
        Path(folder, name).write_text(text)
    found = {fault.split("'")[1] for fault in faults_in(Path(folder))}
kinds = ("constant", "column", "shared", "wrapped", "tag")
assert found == {"only_above", *(f"misspelled_{kind}" for kind in kinds)}, found
