/* Finds who gets a copy of an email, and which invoices' PDFs it has, before it is written. */
#include "envelope.h"

#include "private.h"

#include "office_settings/changes.h"
#include "vault/invoice_fields.h"
#include "workspace/inside.h"

#include "tl/file.h"

bool tl_envelope_takes_pdfs(const struct tl_json *facts)
{
    return strstr(tl_json_get_str(facts, "step"), "reminder") != NULL ||
           tl_json_has_str(facts, "step", "demand");
}

void tl_envelope_pdf_name(char out[TL_PDF_NAME_TEXT], const char *number)
{
    TL_FORMAT_INTO(out, TL_PDF_NAME_TEXT, "%.70s.pdf",
                   number[0] != '\0' && strlen(number) <= 70 ? number : "invoice");
    for (char *at = out; (at = strpbrk(at, "/\\:*?\"<>|")) != NULL;)
        *at = '-';
}

static struct tl_json *copies_of(const struct tl_pass *p, struct tl_outgoing *o,
                                 const struct tl_outgoing_row *row, const struct tl_json *facts)
{
    struct tl_json *copies = tl_json_array();
    struct tl_contact_list others;
    struct tl_why why = {0};
    const enum tl_status status = tl_copies_find(p, o, row, facts, &others, &why);

    if (status != TL_OK)
        tl_db_fail(o->book->db, status, "cannot tell who gets a copy: %s", why.text);
    for (size_t i = 0; i < others.count && status == TL_OK; i++)
        tl_json_add(copies, tl_json_str(others.at[i].email));
    tl_wipe(&others, sizeof others);
    return copies;
}

/* The carrier leaves out a PDF that it cannot find, and so does this.  A replaced PDF keeps its
 * name, so the document's number tells them apart. */
static struct tl_json *pdfs_of(struct tl_workspace *ws, const struct tl_json *facts)
{
    struct tl_json *pdfs = tl_json_array();

    TL_EACH_ITEM (debt, tl_json_get(facts, "debts")) {
        char name[TL_PDF_NAME_TEXT];
        struct tl_invoice_pdf pdf;
        struct tl_id id;

        if (tl_json_count(pdfs) == TL_EMAIL_INVOICES_MAX ||
            !tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(debt, "pdf_case")) ||
            tl_invoice_pdf_find(ws, &id, &pdf, &(struct tl_why){0}) != TL_OK || pdf.number == 0)
            continue;
        tl_envelope_pdf_name(name, tl_json_get_str(debt, "number"));
        tl_json_add(pdfs, TL_OBJECT(TL_STR("name", name), TL_INT("document", pdf.number)));
    }
    return pdfs;
}

struct tl_json *tl_envelope_of(const struct tl_pass *p, struct tl_outgoing *o,
                               const struct tl_outgoing_row *row, const struct tl_json *facts)
{
    struct tl_json *envelope = TL_OBJECT(TL_TREE("copies", copies_of(p, o, row, facts)));
    struct tl_json *settings;

    if (tl_json_get(facts, "draft") != NULL) /* it has only the files that staff chose */
        return envelope;
    settings = tl_settings_copy(p->records, TL_COPY_SENDING);
    tl_json_share(envelope, settings, "attach");
    if (tl_envelope_takes_pdfs(facts) && !tl_json_has_str(settings, "attach", "nothing"))
        tl_json_set(envelope, "pdfs", pdfs_of(p->ws, facts));
    tl_json_free(settings);
    return envelope;
}
