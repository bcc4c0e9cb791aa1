#!/usr/bin/env python3
"""Writes docs/reference/authority.md from the table that the contract reads."""
import pathlib
import re
import sys

import generated_page

# In the order of enum tl_party.
PARTIES = {
    "owner": "owns the debt",
    "holder": "is the agency or law firm that has custody",
    "offered": "is the agency that is offered the placement",
    "buyer": "is offered the debt, or has bought it",
    "former": "had custody, or is engaged by a member that had",
    "bureau": "is a bureau, and the debt was furnished or is blocked",
    "processor": "is a processor that the owner or holder has engaged",
    "gateway": "is a gateway that the owner or holder has engaged",
    "admin": "is an administrator that the owner or holder has engaged",
    "payee": "has received a payment on the debt",
    "keeper": "has had the personal data",
}

def word(cell: str) -> str:
    return cell.lower().replace("_", " ")

def conditions(root: pathlib.Path) -> dict[str, str]:
    text = re.sub(r'"\s+"', "", generated_page.source(root / "contracts/case/authority.c"))
    return dict(re.findall(r'case TL_MAY_(\w+):\s*return "([^"]+)";', text))

def roles(root: pathlib.Path) -> dict[str, str]:
    """The roles that may write each type of entry about a debt."""
    text = generated_page.source(root / "ledger/block/entry_types.c")
    groups = dict(re.findall(r"#define (\w+) +\(([\w |]+)\)\n", text))
    order = re.findall(r"TL_ROLE_(\w+) = 1u", generated_page.source(root / "ledger/include/tl/genesis_schema.h"))

    def expand(mask: str) -> set[str]:
        return {role for name in re.findall(r"\w+", mask)
                for role in (expand(groups[name]) if name in groups else {name.removeprefix("TL_ROLE_")})}

    return {name: "any" if "ALL" in expand(mask) else ", ".join(role.lower() for role in sorted(expand(mask), key=order.index))
            for name, mask in re.findall(r'(?:FACT|ACT)\(\w+,\s*"(\w+)",\s*\w+,([^,]+),', text)}

def who(cells: list[str]) -> str:
    return ", ".join(party if cell == "YES" else f"{party} ({word(cell)})"
                     for party, cell in zip(PARTIES, cells, strict=True) if cell != "NO")

def page(root: pathlib.Path) -> list[str]:
    header = generated_page.source(root / "contracts/include/tl/authority.h")
    if [name.lower() for name in dict.fromkeys(re.findall(r"TL_PARTY_(\w+)", header))] != list(PARTIES):
        raise generated_page.Fault("PARTIES differs from enum tl_party")
    text = generated_page.source(root / "contracts/include/tl/authority.def")
    rows = generated_page.rows(re.sub(r"LEDGER\(\w+\)", "", text), "CASE")
    needs = roles(root)
    return [
        "# Who may record what",
        ("An entry about a debt takes effect only if its author has one of the listed relations to that debt.\n"
         "The author also needs one of the listed roles, and a key with the right `submit`. Any member with those can open a new case by an AGREEMENT.\n"
         "[Who can change a debt](contract.md#who-can-change-a-debt) has a summary."),
        "## Relations",
        generated_page.table(("relation", "the author"), PARTIES.items()),
        "## Conditions",
        generated_page.table(("condition", "meaning"), ((word(cell), says) for cell, says in conditions(root).items())),
        "## Entries",
        generated_page.table(("type", "who may record it", "with one of these roles"),
                             ((row[0], who(row[1:]), needs[row[0]]) for row in rows)),
    ]

if __name__ == "__main__":
    sys.exit(generated_page.main("docs/reference/authority.md", page))
