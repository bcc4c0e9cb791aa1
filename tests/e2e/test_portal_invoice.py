"""The portal shows an invoice's PO number, description and PDF, and the API gives them with a purpose."""
import base64

from consortium import expect
from portaling import DEBTS, portal
from serving import Server

PDF = b"%PDF-1.4 shelves"


def portal_invoice(build, _):
    with portal(build) as site, Server(site.node) as server:
        number, api = DEBTS[0][0], server.client()
        path = f"/v1/invoices/{number}"
        api.send("PATCH", path, {"pdf": "not base64"}, status=422)
        change = {"po_number": "PO-77", "description": "<b>Shelves", "pdf": base64.b64encode(PDF).decode()}
        expect(api.send("PATCH", path, change).json["outcome"] == "recorded", "the change")
        expect(api.get(path, purpose="test")["po_number"] == "PO-77", "the API's PO number")
        expect(api.send("GET", path + "/pdf?purpose=test", status=200).raw == PDF, "the API's PDF")
        server.client("no-vault", "read,submit").get(path, 403, purpose="test")
        visitor = site.sign_in(number)
        visitor.get(visitor.debt).has("PO-77", "<b>Shelves", "Download the invoice")
        expect(visitor.get(f"{visitor.debt}/documents/1").raw == PDF, "the portal's PDF")
