"""An invoice's own fields and PDF, unused columns, and dropped files that need a person."""
from consortium import expect

HEAD = "Invoice,Customer,Email,Due Date,Balance,PO Number,Memo,Terms\n"


def rows(amount):
    return f"{HEAD}6201,Fir Hardware,fir@example.com,2071-05-25,{amount},PO-4471,Oak shelving,Net 30\n"


def pdf(name):
    return {"name": name, "mimeType": "application/pdf", "buffer": b"%PDF-1.4 " + name.encode()}


def own_fields(office):
    clerk = office.clerk
    office.member.drop("lists/fields/first.csv", rows("900.00"))
    office.member.round()
    clerk.go("/money").open("Add invoice PDFs")
    clerk.tab.get_by_label("PDF files").set_input_files([pdf("Invoice_6201.pdf"), *(pdf(f"scan {n}.pdf") for n in "abcd")])
    clerk.press("Upload PDFs").sees("1 PDF is with its invoice", "4 files were left out", "scan d.pdf").check("pdfs")
    clerk.open("6201").sees("PO-4471", "Oak shelving", "invoice.pdf").open("Invoice details").check("invoice-details")
    clerk.type("PO number", "").press("Save invoice details").sees("Oak shelving")
    expect("PO-4471" not in clerk.text, "an emptied PO number stays")


def blocked_row(office):
    office.member.tally("dispute", "6201")
    office.member.drop("lists/fields/second.csv", rows("700.00"))
    office.member.round()
    office.clerk.go("/").sees("See 6201").open("Resolve").sees("6201", "Fir Hardware").check("dropped-blocked")
    office.clerk.press("Check the file").patiently().press("Change them too").patiently()
    office.clerk.sees("Columns that are not used", "Terms").check("list-columns").press("Record this list").patiently()
    office.clerk.go("/money/dropped").sees("No file needs you")


def failed_files(office):
    office.member.drop("lists/fields/third.csv", rows("seven"))
    office.member.drop("bank/june.csv", "not a statement\n")
    office.member.round()
    admin = office.admin.go("/").sees("third.csv").open("Resolve").sees("june.csv", "Messages wait").check("dropped-failed")
    admin.use("button", "Set aside", 1)
    admin.tab.get_by_text("Replace it with a corrected file").click()
    admin.attach("Corrected file", ("any.csv", rows("700.00").encode())).press("Replace")
    office.member.round()
    admin.go("/money/dropped").sees("No file needs you")


def steps(office):
    office.member.set("max_age: {list: 0}", "run: {settle_seconds: 0}")
    own_fields(office)
    blocked_row(office)
    failed_files(office)
    office.member.set("max_age: {list: 0}")
