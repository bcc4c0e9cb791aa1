/* Keeps advice in the register, encrypted like the bank's texts, and describes it. */
#include "advice.h"
#include "private.h"

#include "base/currency.h"
#include "base/mem.h"
#include "base/spool.h"
#include "base/today.h"
#include "intake/encoding.h"
#include "result/emit.h"

#include "tl/messages.h"

#include <strings.h>

/* ---- keeping ---- */

/* `alike` tells equal payments of one file apart. */
static void id_of(char out[TL_ITEM_ID + 1u], const struct tl_bank_session *b,
                  const struct tl_bank_line *advice, struct tl_json *seen)
{
    const char *const texts[] = {advice->stated, advice->check, advice->batch_ref};
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_bank_line_hash(&hash, "advice", advice);
    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(hash.b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, (uint64_t)advice->amount_minor);
    for (size_t i = 0; i < TL_COUNT(texts); i++)
        tl_hasher_put(&hasher, tl_bytes(texts[i], strlen(texts[i]) + 1u));
    tl_hasher_done(&hasher, &hash);
    tl_bank_line_id(out, &b->records->key, &hash, 0, advice->detail);
    tl_json_raise(seen, out, 1);
    tl_bank_line_id(out, &b->records->key, &hash, (uint64_t)tl_json_get_int(seen, out),
                    advice->detail);
}

size_t tl_advice_keep(struct tl_bank_session *b, const struct tl_bank_file *file, bool mailed,
                      char (*ids)[TL_ITEM_ID + 1u])
{
    struct tl_json *seen = tl_json_object();
    size_t added = 0;

    for (size_t i = 0; i < file->advices; i++) {
        const struct tl_bank_line *line = &file->advice[i];
        char id[TL_ITEM_ID + 1u];
        struct tl_bytes sealed;

        id_of(id, b, line, seen);
        sealed = tl_bank_session_seal_line(b, id, line);
        added +=
            tl_db_run(
                b->records->db,
                "INSERT INTO bank_advice VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, '', '', '', ?) ON"
                " CONFLICT DO NOTHING",
                TL_VALUES(id, line->booked_on != TL_DATE_NONE ? line->booked_on : tl_today(),
                          line->currency, line->amount_minor, line->fee_minor,
                          (int64_t)line->method, line->batch_ref, line->detail, (int64_t)i, mailed,
                          tl_cell_blob(sealed))) > 0;
        tl_mem_free((void *)sealed.ptr);
        if (!mailed)
            tl_db_put(b->records->db,
                      "UPDATE bank_advice SET mailed = 0 WHERE id = ? AND mailed <> 0",
                      TL_VALUES(id));
        if (ids != NULL)
            TL_COPY(ids[i], id);
    }
    tl_json_free(seen);
    return added;
}

void tl_advice_write(struct tl_bank_session *b, const struct tl_advice *advice)
{
    tl_db_put(b->records->db,
              "UPDATE bank_advice SET entry = ?, parent = ?, asked = ? WHERE id = ?",
              TL_VALUES(advice->entry, advice->parent, advice->asked, advice->id));
}

/* ---- loading ---- */

static void case_note(struct tl_bank_session *b, const char *advice,
                      const struct tl_bank_debt *debt)
{
    tl_db_put(b->records->db, "INSERT INTO bank_advice_case VALUES (?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(advice, TL_ID_TEXT(&debt->id)));
}

/* Advice that never finds its money is erased with the debts that it names. */
static void cases_note(struct tl_bank_session *b, const struct tl_advice *advice,
                       struct tl_clues *clues)
{
    const struct tl_bank_debts *d = &b->all.debts;

    tl_clues_find(clues, d, &advice->line);
    for (size_t i = 0; i < clues->mentions; i++)
        for (size_t k = 0; k < clues->mention[i].options; k++)
            case_note(b, advice->id, &d->debt[clues->mention[i].option[k]]);
    for (size_t i = 0; i < clues->payers && clues->mentions == 0; i++)
        case_note(b, advice->id, tl_bank_party_debt(d, clues->payer[i].party, 0));
}

static void take(struct tl_bank_session *b, struct tl_advice *advice, const struct tl_db_row *row)
{
    struct tl_texts **pool = &b->all.debts.pool;

    TL_ROW_COPY(advice->id, row, "id");
    advice->line = (struct tl_bank_line){.booked_on = (int32_t)tl_row_int(row, "day"),
                                         .value_on = TL_DATE_NONE,
                                         .currency = (uint32_t)tl_row_int(row, "currency"),
                                         .amount_minor = tl_row_int(row, "amount_minor"),
                                         .fee_minor = tl_row_int(row, "fee_minor"),
                                         .method = (enum tl_pay_method)tl_row_int(row, "method"),
                                         .detail = (uint32_t)tl_row_int(row, "batch")};
    tl_bank_session_unseal_line(b, tl_cell_chars(tl_row_cell(row, "id")),
                                tl_row_cell(row, "sealed"), &advice->line);
    advice->line.batch_ref = tl_texts_keep(pool, tl_row_bytes(row, "deposit"));
    advice->mailed = tl_row_int(row, "mailed") != 0;
    advice->entry = tl_texts_keep(pool, tl_row_bytes(row, "entry"));
    advice->parent = tl_texts_keep(pool, tl_row_bytes(row, "parent"));
    advice->asked = tl_texts_keep(pool, tl_row_bytes(row, "asked"));
}

void tl_advice_each_undecided(struct tl_bank_session *b,
                              void (*see)(struct tl_bank_session *b,
                                          const struct tl_bank_line *line))
{
    TL_EACH_ROW (
        row, b->records->db,
        "SELECT * FROM bank_advice a WHERE day >= ? AND NOT EXISTS (SELECT 1 FROM bank_entry e"
        " WHERE e.id = a.entry AND e.state = 'posted')",
        TL_VALUES((int64_t)b->from_on - TL_RETURN_DAYS)) {
        struct tl_advice advice;

        take(b, &advice, row);
        see(b, &advice.line);
    }
}

void tl_advice_load(struct tl_bank_session *b)
{
    const struct tl_cell from = tl_cell_int((int64_t)b->from_on - TL_RETURN_DAYS);
    struct tl_db *db = b->records->db;
    const size_t count =
        (size_t)tl_db_number(db, "SELECT count(*) FROM bank_advice WHERE day >= ?", &from, 1, 0);
    struct tl_clues *clues = tl_mem_new(1, sizeof *clues);

    b->advice = tl_texts_room(&b->all.debts.pool, count * sizeof *b->advice);
    TL_EACH_ROW (row, db,
                 "SELECT * FROM bank_advice WHERE day >= ? ORDER BY deposit, currency, day, batch, "
                 "place, id",
                 &from, 1)
        if (b->advices < count)
            take(b, &b->advice[b->advices++], row);
    for (size_t i = 0; i < b->advices; i++)
        if (b->advice[i].entry[0] == '\0')
            cases_note(b, &b->advice[i], clues);
    tl_mem_free(clues);
}

bool tl_advice_is_late(struct tl_records *records, int32_t today)
{
    return tl_db_number(
               records->db,
               "SELECT 1 FROM bank_advice a JOIN bank_entry e ON e.amount_minor = a.amount_minor"
               " AND e.booked_on BETWEEN a.day - ? AND a.day + ? WHERE a.entry = '' AND"
               " a.asked = '' AND a.day >= ? LIMIT 1",
               TL_VALUES(TL_ADVICE_DAYS, TL_ADVICE_DAYS, today - 3 * TL_ADVICE_DAYS), 0) != 0;
}

/* ---- an attachment ---- */

static bool may_be_advice(const char *name)
{
    static const char *const ends[] = {".csv", ".tsv", ".xlsx", ".820", ".edi", ".x12"};
    const char *end = strrchr(name, '.');

    for (size_t i = 0; i < TL_COUNT(ends) && end != NULL; i++)
        if (strcasecmp(end, ends[i]) == 0)
            return true;
    return false;
}

/* Only a bank says what is in a deposit. */
static bool is_read(struct tl_bank_file *file, const struct tl_bank_session *b, const char *path,
                    const char *charset, struct tl_why *refusal)
{
    /* Mail programs put these two labels on any attachment. */
    const bool declared = charset[0] != '\0' && strcasecmp(charset, "utf-8") != 0 &&
                          strcasecmp(charset, "us-ascii") != 0 &&
                          tl_encoding_check(charset, NULL) == TL_OK;
    const struct tl_bank_file_request request = {.path = path,
                                                 .usual_encoding = declared ? charset : NULL,
                                                 .kind = TL_AS_ADVICE,
                                                 .usual_currency = TL_USD,
                                                 .near_on = tl_today(),
                                                 .temp_dir = b->ws->config.temp_dir};
    struct tl_why cause = {0};
    const enum tl_status status = tl_bank_encoded_read(b->records->db, file, request, &cause);

    /* Only its headings show that a table is something else. */
    if (file->format == TL_BANK_ADVICE && file->heading == 0)
        return false;
    if (status != TL_OK)
        *refusal = cause;
    return status == TL_OK && (file->format == TL_BANK_X12 || file->format == TL_BANK_ADVICE);
}

enum tl_status tl_bank_advice_mailed(struct tl_workspace *ws,
                                     const struct tl_message_file *attached, size_t *added,
                                     struct tl_why *refusal, struct tl_why *why)
{
    struct tl_bank_session b = {.ws = ws};
    struct tl_bank_file file = {.lines = 0};
    struct tl_spool spool;
    enum tl_status status;

    if (!may_be_advice(attached->name))
        return TL_OK;
    status = tl_spool_keep(&spool, attached->bytes, ws->config.temp_dir, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &b.records, why);
    if (status == TL_OK && is_read(&file, &b, spool.path, attached->charset, refusal)) {
        tl_db_begin(b.records->db);
        *added += tl_advice_keep(&b, &file, true, NULL);
        status = tl_records_commit(b.records->db, why);
    }
    tl_bank_file_free(&file);
    tl_spool_close(&spool);
    return status;
}

/* ---- rows ---- */

#define ADVICE_COLUMNS                                                                             \
    TL_COLUMN("payer", "advice from", TEXT, .rank = 1, .personal = true),                          \
        TL_COLUMN("date", "date", DATE, .rank = 4),                                                \
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),                             \
        TL_COLUMN("amount_minor", "amount", MONEY, .rank = 2),                                     \
        TL_COLUMN("reference", "reference", TEXT, .rank = 5, .personal = true),                    \
        TL_COLUMN("deposit", "deposit", TEXT, .in = TL_IN_DATA),                                   \
        TL_COLUMN("text", "text", TEXT, .in = TL_IN_DATA, .personal = true),                       \
        TL_COLUMN("lines", "lines", TREE, .in = TL_IN_JSON, .personal = true),                     \
        TL_COLUMN("entry", "bank entry", TEXT, .rank = 3)

const struct tl_column tl_advice_columns[] = {ADVICE_COLUMNS, TL_COLUMN_END};
static const struct tl_column stored_columns[] = {TL_COLUMN("id", "id", TEXT, .rank = 1),
                                                  ADVICE_COLUMNS, TL_COLUMN_END};
const struct tl_shape tl_advice_shape = {
    "bank.advice",
    "Remittance advice",
    {{.list = true, .empty = "There is no advice.", .columns = stored_columns}}};

/* X12 gives a code of its element 426.  The rare ones stay as they are. */
static struct tl_json *reason_of(struct tl_bytes reason)
{
    static const char *const codes[][2] = {
        {"01", "pricing error"},         {"03", "extension error"},
        {"04", "not accepted: damaged"}, {"05", "not accepted: quality"},
        {"06", "quantity contested"},    {"07", "incorrect product"},
        {"11", "returned: damaged"},     {"12", "returned: quality"},
        {"59", "not received"},          {"L2", "discount"}};

    for (size_t i = 0; i < TL_COUNT(codes); i++)
        if (tl_bytes_eq(reason, tl_bytes_str(codes[i][0])))
            return tl_json_str(codes[i][1]);
    return reason.len > 0 ? tl_json_text(reason) : NULL;
}

static struct tl_json *lines_of(const struct tl_bank_line *advice)
{
    struct tl_bytes rest = tl_clues_lines(advice);
    struct tl_json *lines = tl_json_array();
    struct tl_stated stated;

    while (tl_stated_next(&rest, advice->currency, &stated)) {
        struct tl_json *line = TL_OBJECT(TL_BYTES("number", stated.number),
                                         TL_TREE("reason", reason_of(stated.reason)));

        if (stated.has_amount)
            TL_SET(line, TL_INT("amount_minor", stated.paid_minor),
                   TL_INT("deducted_minor", stated.deducted_minor));
        tl_json_add(lines, line);
    }
    return lines;
}

struct tl_json *tl_advice_row(const struct tl_bank_session *b, const struct tl_bank_line *advice,
                              const char *id)
{
    const char *entry = id != NULL ? tl_json_get_str(b->links, id) : "";
    struct tl_json *row =
        TL_OBJECT(TL_STR("payer", advice->payer), TL_INT("currency", advice->currency),
                  TL_INT("amount_minor", advice->amount_minor),
                  TL_STR("reference", advice->our_ref[0] != '\0' ? advice->our_ref : advice->check),
                  TL_STR("deposit", advice->batch_ref), TL_STR("text", advice->text),
                  TL_TREE("lines", lines_of(advice)),
                  TL_BYTES("entry", tl_bytes(entry, entry[0] != '\0' ? TL_ITEM_SHOWN : 0)));

    if (advice->booked_on != TL_DATE_NONE)
        tl_json_set_str(row, "date", TL_DATE(advice->booked_on));
    return row;
}

struct tl_json *tl_advice_lines_of(struct tl_bank_session *b, const struct tl_bank_item *item)
{
    struct tl_advice advice = {.line = item->line};

    TL_FIRST_ROW (row, b->records->db,
                  "SELECT * FROM bank_advice WHERE entry = ? ORDER BY mailed, id LIMIT 1",
                  TL_VALUES(item->id))
        take(b, &advice, row);
    return lines_of(&advice.line);
}

struct tl_json *tl_advice_stored_row(struct tl_bank_session *b, const struct tl_db_row *found)
{
    struct tl_advice advice;
    struct tl_json *row;

    take(b, &advice, found);
    row = tl_advice_row(b, &advice.line, NULL);
    TL_SET(row, TL_BYTES("id", tl_bytes(advice.id, TL_ITEM_SHOWN)),
           TL_BYTES("entry", tl_bytes(advice.entry, advice.entry[0] != '\0' ? TL_ITEM_SHOWN : 0)));
    return row;
}
