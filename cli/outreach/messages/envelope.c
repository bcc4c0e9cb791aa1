/* Finds who gets a copy of an email, and which invoices' PDFs it has, before it is written. */
#include "envelope.h"

#include "private.h"

#include "base/tree.h"
#include "office_settings/changes.h"
#include "records/labels.h"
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

/* ---- the folder of invoices ---- */

/* In the sender's table: a hash of the folder's names, and a row for the alias of each. */
#define FOLDER      "invoice_folder"
#define FOLDER_FILE "invoice_file "

/* An account number is the user's text, and must not lead out of the folder.  Each source and each
 * creditor has its own numbers, so a shared one may name another customer's file. */
bool tl_envelope_folder_name(char out[TL_PDF_NAME_TEXT], struct tl_workspace *ws,
                             const char *number)
{
    char meant[TL_FILE_NUMBER_TEXT];
    struct tl_records *records;
    size_t count = 0;

    if (number == NULL ||
        snprintf(out, TL_PDF_NAME_TEXT, "%s.pdf", number) >= (int)TL_PDF_NAME_TEXT ||
        tl_workspace_records(ws, &records, NULL) != TL_OK)
        return false;
    for (char *at = out; (at = strchr(at, '/')) != NULL;)
        *at = '-';
    for (uint32_t turn = 0; tl_number_of_file(meant, tl_bytes(out, strlen(number)), turn); turn++)
        TL_LABELS_NUMBERED (label, records, tl_bytes_str(meant))
            if (++count >= 2)
                break;
    return count < 2 && tl_db_status(records->db, NULL) == TL_OK;
}

static bool is_in_folder(struct tl_records *records, const char *name)
{
    TL_TEXT(key, FOLDER_FILE "%s", tl_alias_of(records, FOLDER, name).text);

    return tl_sender_number(records, key) != 0;
}

static void store_folder(struct tl_records *records, const struct tl_json *names, const char *hash)
{
    tl_db_script(records->db, "DELETE FROM sender WHERE name LIKE '" FOLDER_FILE "%'");
    TL_EACH_ITEM (name, names) {
        TL_TEXT(key, FOLDER_FILE "%s", tl_alias_of(records, FOLDER, tl_json_chars(name)).text);

        tl_sender_set(records, key, 1, "");
    }
    tl_sender_set(records, FOLDER, 0, hash);
    tl_sender_set(records, TL_SENDER_CHANGES, tl_sender_number(records, TL_SENDER_CHANGES) + 1, "");
}

enum tl_status tl_envelope_note_folder(struct tl_workspace *ws, const char *folder,
                                       struct tl_why *why)
{
    char now[2u * TL_HASH_BYTES + 1u] = "";
    char was[sizeof now];
    struct tl_records *records;
    struct tl_hasher hasher;
    struct tl_hash hash;
    struct tl_json *names;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    names = tl_json_array();
    tl_hasher_domain(&hasher, "folder");
    if (folder != NULL)
        TL_EACH_FILE (file, folder, NULL, NULL) {
            if (!tl_utf8_ok(tl_bytes_str(file.name))) /* it is no invoice's */
                continue;
            tl_hasher_put(&hasher, tl_bytes(file.name, strlen(file.name) + 1u));
            tl_json_add(names, tl_json_str(file.name));
        }
    tl_hasher_done(&hasher, &hash);
    if (tl_json_count(names) > 0)
        tl_hex(now, tl_bytes(hash.b, TL_HASH_BYTES));
    tl_sender_text(records, FOLDER, was, sizeof was);
    if (strcmp(now, was) != 0) {
        tl_db_begin(records->db);
        store_folder(records, names, now);
        status = tl_records_commit(records->db, why);
    }
    tl_json_free(names);
    return status;
}

/* ---- the envelope ---- */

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

/* The PDF that is kept with the invoice; or NULL.  A replaced one keeps its name, so the document's
 * number tells them apart. */
static struct tl_json *stored_pdf_of(struct tl_workspace *ws, const struct tl_json *debt)
{
    char name[TL_PDF_NAME_TEXT];
    struct tl_invoice_pdf pdf;
    struct tl_id id;

    if (!tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(debt, "pdf_case")) ||
        tl_invoice_pdf_find(ws, &id, &pdf, &(struct tl_why){0}) != TL_OK || pdf.number == 0)
        return NULL;
    tl_envelope_pdf_name(name, tl_json_get_str(debt, "number"));
    return TL_OBJECT(TL_STR("name", name), TL_INT("document", pdf.number));
}

/* The carrier leaves out a PDF that it cannot find, and so does this. */
static struct tl_json *pdfs_of(const struct tl_pass *p, const struct tl_json *facts,
                               bool has_folder)
{
    const struct tl_json *debts = tl_json_get(facts, "debts");
    struct tl_json *pdfs = tl_json_array();

    for (size_t i = 0; i < tl_json_count(debts) && tl_json_count(pdfs) < TL_EMAIL_INVOICES_MAX;
         i++) {
        const struct tl_json *debt = tl_json_at(debts, i);
        struct tl_json *pdf = tl_envelope_takes_pdfs(facts) ? stored_pdf_of(p->ws, debt) : NULL;
        char name[TL_PDF_NAME_TEXT];

        if (pdf == NULL && has_folder && i < TL_EMAIL_INVOICES_MAX &&
            tl_envelope_folder_name(name, p->ws, tl_json_get_chars(debt, "number")) &&
            is_in_folder(p->records, name))
            pdf = TL_OBJECT(TL_STR("name", name));
        if (pdf != NULL)
            tl_json_add(pdfs, pdf);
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
    if (!tl_json_has_str(settings, "attach", "nothing"))
        tl_json_set(envelope, "pdfs",
                    pdfs_of(p, facts, tl_json_has_str(settings, "attach", "invoices")));
    tl_json_free(settings);
    return envelope;
}
