"""The matcher loads only some debts.  It still finds old and closed ones, and follows changes that it was not there for."""
from banks import bank, inbox, states
from receivables import creditor, reconcile, same

HEAD = "Number,Customer No,Customer,Date,Due Date,Open Balance\n"
NAMES = {"C1": "Alder Cafe LLC", "C2": "Northeastern Orthopedic Supply", "C3": "Cedar Dental", "C4": "Dogwood Press"}


def listed(node, invoices, day):
    rows = "".join(f"{number},{customer},{NAMES[customer]},2020-01-15,2020-02-15,{amount:.2f}\n"
                   for number, (customer, amount) in invoices.items())
    reconcile(node, rows, day, "--yes", "--allow-closing", head=HEAD)


def candidates(node, text):
    return [[share["number"] for share in one["shares"]] for one in inbox(node)[text]["candidates"]]


def bank_selection(build, _rng):
    still_open = {"INV-2001": ("C2", 310), "INV-2002": ("C2", 420), "INV-3001": ("C3", 77.31), "INV-4001": ("C4", 55), "INV-4002": ("C4", 66)}
    with creditor(build) as node:
        listed(node, {"INV-1001": ("C1", 500), **still_open}, 500)
        bank(node, [(490, "ALDER CAFE INV-1001", 500), (489, "ZELLE FROM D QUILL", 55)])
        node.run("bank", "assign", inbox(node)["ZELLE FROM D QUILL"]["entry"], "INV-4001", "--payer", "D QUILL")
        del still_open["INV-4001"]
        listed(node, still_open, 400)
        bank(node, [(399, "PAYROLL", -10)])

        found = states(bank(node, [(3, "ACH CREDIT NORTHEASTERN ORT ID 77", 730), (3, "ZELLE FROM D QUILL", 66), (3, "DEPOSIT", 77.31),
                                   (3, "PAYMENT INV-1001", 500), (3, "ALDER CAFE", 12)]))
        same(found["ACH CREDIT NORTHEASTERN ORT ID 77"], ("posted", "INV-2001, INV-2002"), "a name that the bank has cut")
        same(found["ZELLE FROM D QUILL"], ("posted", "INV-4002"), "a payer who was confirmed for a debt that is closed")
        same(candidates(node, "DEPOSIT"), [["INV-3001"]], "an amount alone")
        same(candidates(node, "PAYMENT INV-1001"), [["INV-1001"]], "a closed invoice")
        same("no customer" in inbox(node)["ALDER CAFE"]["reason"], False, "a former customer is a stranger")

        node.run("customer", "change", "C3", "--name", "Spruce Smiles")
        same(states(bank(node, [(2, "SPRUCE SMILES", 77.31)]))["SPRUCE SMILES"], ("posted", "INV-3001"), "a new name")
