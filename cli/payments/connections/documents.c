/* Stores what the books have beside the figures: each invoice's PDF and payment link, and what the
 * vendor's terms forbid. */
#include "private.h"

#include "base/tell.h"
#include "base/today.h"
#include "import/batch_people.h"
#include "records/data_terms.h"
#include "records/gate_holds.h"
#include "records/labels.h"
#include "tables/stored_numbers.h"
#include "vault/invoice_fields.h"

/* Xero allows 1,000 requests a day, and a document takes two. */
#define BUSY_MAX  20
#define QUIET_MAX 1
#define DAILY_MAX 200
#define RENEW_S   ((TL_MIRROR_LINK_DAYS - 2) * INT64_C(86400))
#define RETRY_S   21600

static enum tl_status pdf_store(const struct tl_poll *p, struct tl_mirror_row *row,
                                struct tl_bytes pdf, struct tl_why *why)
{
    enum tl_status status;
    bool changed;

    /* A PDF may differ with each download, so one for a renewed link is no news. */
    if (pdf.len == 0 || tl_json_get_int(row->notes, "pdf") == row->digest)
        return TL_OK;
    status = tl_invoice_pdf_check(pdf, why);
    if (status == TL_OK)
        status = tl_invoice_pdf_put(p->connection->ws, &row->case_id, pdf, &changed, why);
    if (status == TL_OK)
        tl_json_set_int(row->notes, "pdf", row->digest);
    return status;
}

static enum tl_status document_fetch(struct tl_poll *p, struct tl_mirror_row *row,
                                     struct tl_why *why)
{
    struct tl_books_session *session = &p->connection->session;
    struct tl_books_document document = {.link = ""};
    enum tl_status status = session->connector->document(session, row->record.id, &document, why);

    /* A connector reads the link first, and a customer can pay by it without the PDF. */
    if (status == TL_OK || document.link[0] != '\0') {
        const bool usable = strncmp(document.link, "https://", 8) == 0 &&
                            strpbrk(document.link, " \t\r\n<>\"") == NULL;

        tl_json_set_str(row->notes, "link", usable ? document.link : "");
        tl_json_set_int(row->notes, "link_s", tl_now_s());
    }
    if (status == TL_OK)
        status = pdf_store(p, row, tl_bytes(document.pdf.bytes, document.pdf.len), why);
    tl_books_answer_free(&document.pdf);
    return status;
}

static enum tl_status turn_store(struct tl_poll *p, const struct tl_mirror_row *row, int64_t next_s,
                                 struct tl_why *why)
{
    struct tl_db *db = p->mirror.records->db;
    const struct tl_cell cells[] = {tl_cell_int(next_s), tl_cell_text(p->mirror.name),
                                    tl_cell_text(row->record.id)};

    tl_db_begin(db);
    tl_mirror_keep(&p->mirror, row);
    tl_db_put(db,
              "UPDATE books_mirror SET document_s = ? WHERE name = ? AND kind = " SQL_BOOKS_INVOICE
              " AND id = ? AND"
              " erased = 0",
              cells, 3);
    return tl_records_commit(db, why);
}

/* The books' PDF and link may name another customer than the debt has so far. */
static bool change_waits(const struct tl_poll *p, const struct tl_mirror_row *row)
{
    bool waits = false;

    TL_HOLDS_OF_DEBT (hold, p->mirror.records, &row->case_id)
        waits = waits || hold->cause == TL_CAUSE_CHANGE_WAITS;
    return waits;
}

/* False: the next would fail too. */
static bool one_fetch(struct tl_poll *p, struct tl_mirror_row *row)
{
    struct tl_why why = {0};
    const bool has_case = tl_poll_has_case(p, row) && !change_waits(p, row);
    enum tl_status status = has_case ? document_fetch(p, row, &why) : TL_OK;
    int64_t next_s = tl_now_s() + RETRY_S;

    if (status != TL_OK)
        tl_warn(tl_workspace_listener(p->connection->ws), NULL,
                "cannot store the PDF of the invoice with the id '%s', and will try again: %s",
                row->record.id, why.text);
    else if (has_case)
        next_s = tl_json_get_str(row->notes, "link")[0] != '\0' ? tl_now_s() + RENEW_S : 0;
    p->count.documents += has_case && status == TL_OK;
    return turn_store(p, row, next_s, &why) == TL_OK &&
           (status == TL_OK || status == TL_ERR_USAGE || status == TL_ERR_ENCODING);
}

void tl_poll_documents_fetch(struct tl_poll *p)
{
    const int64_t used = tl_json_get_int(p->reading, "documents_on") == p->today
                             ? tl_json_get_int(p->reading, "documents")
                             : 0;
    const int64_t usual = p->count.changed > 0 || p->was_full ? BUSY_MAX : QUIET_MAX;
    const int64_t room = DAILY_MAX - used < usual ? DAILY_MAX - used : usual;
    struct tl_mirror_rows rows = {0};
    size_t done = 0;

    if (room <= 0 || p->connection->session.connector->document == NULL)
        return;
    tl_mirror_load(&p->mirror, "document_s BETWEEN 1 AND ? ORDER BY document_s LIMIT ?",
                   TL_VALUES(tl_now_s(), room), &rows);
    while (done < rows.count && one_fetch(p, &rows.at[done]))
        done++;
    tl_json_set_int(p->reading, "documents_on", p->today);
    tl_json_set_int(p->reading, "documents", used + (int64_t)done);
    tl_mirror_rows_free(&rows);
}

/* It is a field of the vault, so that it travels with the debt and outlasts the connection. */
enum tl_status tl_poll_terms_label(struct tl_poll *p, struct tl_why *why)
{
    const struct tl_connector *connector = p->connection->session.connector;
    struct tl_records *records = p->mirror.records;
    struct tl_people people = {.count = 0};
    struct tl_vault_text field = {tl_bytes_str(TL_FIELD_DATA_TERMS), {NULL, 0}};
    enum tl_status status;
    uint64_t put;

    if (!connector->forbids_training)
        return TL_OK;
    tl_db_begin(records->db);
    field.value = tl_bytes_str(
        tl_texts_print(&p->texts, "%s forbids training models on this data", connector->title));
    for (size_t i = 0; i < p->items.rows.count; i++) {
        struct tl_mirror_row *row = &p->items.rows.at[i];

        if (row->erased || tl_json_get_bool(row->notes, "labeled") || !tl_poll_has_case(p, row) ||
            tl_label_is_erased(p->mirror.records, &row->case_id))
            continue;
        tl_people_add(&people, &row->case_id, &field);
        tl_data_terms_forbid(records, &row->case_id);
        tl_json_set_bool(row->notes, "labeled", true);
        p->items.extra[i].noted = true;
    }
    status = tl_records_commit(records->db, why);
    if (status == TL_OK && people.count > 0)
        status = tl_people_send(&people, p->connection->ws->client, &put, why);
    tl_people_free(&people);
    return status;
}
