/* Gives PDFs to their invoices, by the numbers in their names.
 *
 * A wrong match would mail one customer's invoice to another.  So only one place in a name counts:
 * its first number that is no date, or the first after the word "invoice". */
#include "tl/invoice_details.h"

#include "base/ascii.h"
#include "mapping/column_role.h"
#include "records/labels.h"
#include "result/emit.h"
#include "vault/invoice_fields.h"
#include "workspace/follow.h"

#include <strings.h>

#define NAME_MAX_BYTES 255u
#define DIGITS         "0123456789"
#define OTHER_PAPERS                                                                               \
    "credit|cm|cn|po|order|estimate|quote|statement|receipt|payment|check|bill|slip|remittance"

static const struct tl_column columns[] = {
    TL_COLUMN("file", "file", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "invoice", TEXT, .rank = 3, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("outcome", "outcome", WORD, .rank = 2),
    TL_COLUMN("reason", "reason", TEXT, .rank = 4),
    TL_COLUMN_END};
static const struct tl_shape tl_invoice_pdfs_shape = {
    "invoice.pdfs", "PDFs of invoices", {{.list = true, .columns = columns}}};

struct invoice_pdf_matcher {
    struct tl_records *records;
    char stem[NAME_MAX_BYTES + 1u]; /* the name without ".pdf" */
    struct tl_json *row;
    struct tl_id id;
    size_t found;
};

static bool is_word_byte(char c)
{
    return tl_is_digit((uint8_t)c) || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || (c & 0x80) != 0;
}

/* The length of 2026-03-31, 03.31.2026 or the like; 0: there is none. */
static size_t date_at(const char *text)
{
    size_t len[3];
    size_t at = 0;

    for (size_t i = 0; i < 3; i++) {
        len[i] = strspn(text + at, DIGITS);
        at += len[i];
        if (len[i] == 0 || (i < 2 && !tl_is_one_of((uint8_t)text[at++], "-._")))
            return 0;
    }
    return len[1] <= 2 && ((len[0] == 4 && len[2] <= 2 && strncmp(text, "20", 2) == 0) ||
                           (len[0] <= 2 && len[2] == 4))
               ? at
               : 0;
}

static const char *first_number(const char *text)
{
    text += strcspn(text, DIGITS);
    while (date_at(text) > 0) {
        text += date_at(text);
        text += strcspn(text, DIGITS);
    }
    return text;
}

/* Where the word "inv" or "invoice" begins, if a number follows; or NULL. */
static const char *invoice_word(const char *stem)
{
    for (const char *at = stem; *at != '\0'; at++) {
        const size_t len = strncasecmp(at, "invoice", 7) == 0 ? 7
                           : strncasecmp(at, "inv", 3) == 0   ? 3
                                                              : 0;

        if (len > 0 && (at == stem || !is_word_byte(at[-1])) &&
            (!is_word_byte(at[len]) || tl_is_digit((uint8_t)at[len])) && *first_number(at) != '\0')
            return at;
    }
    return NULL;
}

static void look_up(struct invoice_pdf_matcher *m, const char *from, const char *to)
{
    char number[TL_FILE_NUMBER_TEXT];

    for (uint32_t turn = 0; tl_number_of_file(number, tl_bytes(from, (size_t)(to - from)), turn);
         turn++)
        TL_LABELS_NUMBERED (label, m->records, tl_bytes_str(number)) {
            if (label->erased)
                continue;
            m->id = label->case_id;
            tl_json_set(m->row, "number", tl_json_text(label->number));
            if (m->found == 0 && label->customer.len > 0)
                tl_json_set(m->row, "customer", tl_json_text(label->customer));
            if (++m->found >= 2)
                break;
        }
}

/* "1001-2" and "1001A" may be other invoices than 1001. */
static bool may_end(const char *at)
{
    if (*at == '-' || *at == '.')
        return !tl_is_digit((uint8_t)at[1]) || date_at(at + 1) > 0;
    return !is_word_byte(*at);
}

/* Tries the runs of whole words around the number, the longest first. */
static void match(struct invoice_pdf_matcher *m)
{
    const char *end = m->stem + strlen(m->stem);
    const char *word = invoice_word(m->stem);
    const char *digit = first_number(word != NULL ? word : m->stem);
    const bool joined = word != NULL && (digit == word + 3 || digit == word + 7);

    look_up(m, m->stem, end);
    if (*digit == '\0' ||
        (word == NULL &&
         tl_name_has_word(tl_bytes(m->stem, (size_t)(digit - m->stem)), OTHER_PAPERS)))
        return;
    for (const char *from = m->stem; from <= digit && m->found == 0; from++) {
        if (!is_word_byte(*from) ||
            (from > m->stem && is_word_byte(from[-1]) && !(joined && from == digit)))
            continue;
        for (const char *to = end; to > digit && m->found == 0; to--)
            if (is_word_byte(to[-1]) && may_end(to))
                look_up(m, from, to);
    }
}

static enum tl_status find_invoice(struct invoice_pdf_matcher *m, const char *name,
                                   struct tl_why *why)
{
    size_t len = strlen(name);

    if (len > NAME_MAX_BYTES)
        return tl_why_set(why, TL_ERR_USAGE, "its name is too long");
    if (len > 4 && strcasecmp(name + len - 4u, ".pdf") == 0)
        len -= 4u;
    (void)memcpy(m->stem, name, len);
    match(m);
    if (m->found == 1)
        return TL_OK;
    return tl_why_set(why, TL_ERR_USAGE,
                      m->found == 0 ? "its name has no number of an invoice that is recorded"
                                    : "several invoices have its number; add it on the right one");
}

/* `taken` has the cases that earlier files went to. */
static enum tl_status put_one(struct tl_workspace *ws, const struct tl_named_pdf *file,
                              struct tl_json *taken, struct tl_json *row, struct tl_why *why)
{
    struct invoice_pdf_matcher m = {.records = &ws->records, .row = row};
    char hex[TL_ID_TEXT_BYTES];
    bool changed = false;
    enum tl_status status = tl_invoice_pdf_check(file->bytes, why);

    if (status == TL_OK)
        status = find_invoice(&m, file->name, why);
    if (status != TL_OK)
        return status;
    tl_hex(hex, tl_bytes(m.id.b, TL_ID_BYTES));
    tl_json_set_str(row, "case", hex);
    if (tl_json_get(taken, hex) != NULL)
        return tl_why_set(why, TL_ERR_USAGE, "another of these files has the same number");
    tl_json_set_bool(taken, hex, true);
    status = tl_invoice_pdf_put(ws, &m.id, file->bytes, &changed, why);
    tl_json_set_str(row, "outcome", changed ? "stored" : "unchanged");
    return status;
}

enum tl_status tl_invoice_pdfs_put(struct tl_workspace *ws, const struct tl_named_pdf *files,
                                   size_t count, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *taken = tl_json_object();
    enum tl_status status =
        count > 0 ? tl_workspace_learn(ws, why)
                  : tl_why_field(why, TL_ERR_USAGE, "pdfs", "choose at least one PDF");

    for (size_t i = 0; i < count && status == TL_OK; i++) {
        struct tl_json *row = tl_json_object();
        struct tl_why cause = {0};
        const enum tl_status put = put_one(ws, &files[i], taken, row, &cause);

        tl_json_set_str(row, "file", files[i].name);
        tl_json_add(rows, row);
        status = tl_db_status(ws->records.db, why);
        if (put == TL_OK)
            continue;
        tl_json_set_str(row, "outcome", "left out");
        tl_json_set_str(row, "reason", cause.text);
        if (tl_status_fault(put) == TL_FAULT_ENV)
            status = tl_why_set(why, put, "%s", cause.text);
    }
    tl_json_free(taken);
    return tl_emit_if_ok(status, sink, &tl_invoice_pdfs_shape, &rows, why);
}
