"""An agency knows the creditor's numbers without its file, also of debts that have no personal data."""

import privacy
from consortium import Consortium, expect, wait_until
from office import VAULT, Clerk, legacy


def records_travel(build, rng):
    with Consortium(build, (("creditor", "creditor,servicer"), ("agency-a", "agency"), ("agency-b", "agency"),
                            ("bureau", "bureau"))) as consortium:
        consortium.start()
        privacy.prepare(consortium)
        owner, agency = Clerk(consortium, "ann", "creditor"), Clerk(consortium, "bob", "agency-a")
        for number, vault in ((1, VAULT), (2, "")):
            case = f"{number:032x}"
            privacy.agreement(consortium, case)
            legacy(owner, consortium["creditor"].status()["chain_id"], [(case, f"INV-{number}", f"K{number}")])
            owner.run("status")
            if vault:
                owner.run("vault", "put", case, "--field", "name=Example Works")
            privacy.place(consortium, case, "agency-a")
            wait_until(lambda n=number: f'"K{n}"' in agency.run("case", "show", f"INV-{n}", "--json", code=None), 30,
                       "the agency to learn the numbers")
        expect(sorted(row["number"] for row in agency.ask("book", "cases")) == ["INV-1", "INV-2"], "its database lacks them")
        fields = agency.run("vault", "get", f"{1:032x}", "--purpose", "test")
        expect("Example Works" in fields and "creditor_name" in fields, f"the vault has {fields}")
        expect(agency.load((1,), code=8)["rejected"] == 1, "the agency's own debt is mistaken for the creditor's")
        owner.run("letterhead", "--name", "Acme Supply")
        wait_until(lambda: "Acme Supply" in agency.run("vault", "get", "INV-2", "--purpose", "test", code=None), 30,
                   "the creditor's name to follow the debts that were placed before")
