"""What once needed a shell: a due date, a write-off, a void, a refund, a skipped step, a lifted stop, and erasure."""
from sending import invoice


def steps(office):
    clerk, admin = office.clerk, office.admin
    far = {"Due Date": "2070-12-30"}
    office.load("everyday", [invoice(6100 + n, 61, "500.00", Customer="Juniper Deli", **far) for n in (1, 2)])
    clerk.go("/search?q=INV-6101").record("Change the due date").type("New due date", "2070-12-31")
    clerk.press("Save due date").record("Skip the next step").press("Skip it").sees("is skipped")
    clerk.record("Write off").type("Amount", "20").press("Write off").sees("$480.00")
    clerk.record("Record a payment").type("Amount", "480").press("Save payment")
    clerk.record("Void the invoice").check("everyday-void")
    clerk.go("/search?q=INV-6102").record("Void the invoice").press("Void invoice").sees("is void")
    clerk.go("/search?q=INV-6101").record("Record a payment").type("Amount", "27").press("Save payment")
    clerk.tab.locator("input[name=sure]").check()
    clerk.press("Save payment").record("Record a refund").press("Save refund").sees("The refund is recorded")

    clerk.go("/sending").open("Stop an address").type("Email address or phone number", "ap61@example.com").press("Stop messages")
    admin.go("/search?q=INV-6101").record("Allow messages again").check("everyday-unstop").press("Allow messages").sees("messages again")

    admin.record("Erase personal data").sees("This destroys the name").choose("no longer need").choose("cannot be undone")
    admin.press("Erase for good").sees("Nothing was erased", "retention period").check("everyday-erase")
    admin.go("/compliance").open("Erasures").check("everyday-erasures")

    clerk.go("/customers/new").type("Customer's name", "Kestrel Farm").press("Add customer")
    clerk.go("/search?q=kestrel").sees("No invoice").check("everyday-search").open("Kestrel Farm")
    clerk.open("Remove customer").press("Remove customer")
    clerk.go("/customers").open("Join duplicates").check("everyday-link")
    clerk.go("/money").open("Card payments").check("everyday-cards")
