"""What once needed a shell: a due date, a write-off, a void, a refund, a skipped step, a lifted stop, and erasure."""
from sending import invoice


def steps(office):
    clerk, admin = office.clerk, office.admin
    far = {"Due Date": "2070-12-30"}
    office.load("everyday", [invoice(6100 + n, 61, "500.00", Customer="Juniper Deli", **far) for n in (1, 2)])
    clerk.go("/search?q=INV-6101").open("Change the due date").type("New due date", "2070-12-31")
    clerk.press("Save due date").open("Skip the next step").press("Skip it").sees("is skipped")
    clerk.open("Write off").type("Amount", "20").press("Write off").sees("$480.00")
    office.member.tally("pay", "INV-6101", "507")
    clerk.go("/search?q=INV-6101").open("Record a refund").press("Save refund").sees("The refund is recorded")
    clerk.go("/search?q=INV-6102").open("Void the invoice").press("Void invoice").sees("is void")

    clerk.visitor.get("/forms/stop").submit("Stop messages", address="ap61@example.com")
    admin.go("/search?q=INV-6101").open("Allow messages again").press("Allow messages").sees("messages again")

    admin.visitor.get("/search?q=INV-6101").has("Your policy lets you erase it from").lacks("Erase personal data")
    admin.go("/compliance").open("Erasures").sees("Not complete yet")

    added = clerk.visitor.get("/customers/new").submit("Add customer", name="Kestrel Farm")
    clerk.go("/search?q=kestrel").sees("has no invoice").check("everyday-search")
    added.follow("Remove customer").submit("Remove customer")
