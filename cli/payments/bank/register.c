/* Reads and writes the register's items.  The bank's texts are encrypted. */
#include "bank_session.h"

#include "base/mem.h"
#include "records/labels.h"
#include "records/messages.h"

/* ---- texts ---- */

struct tl_bytes tl_bank_session_seal(const struct tl_bank_session *b, const char *row,
                                     const char *const *texts, size_t count)
{
    size_t len = 0;
    uint8_t *plain;
    struct tl_cell sealed;

    for (size_t i = 0; i < count; i++)
        len += strlen(texts[i]) + 1u;
    plain = tl_mem_new(len + 1u, 1);
    for (size_t i = 0, at = 0; i < count; at += strlen(texts[i++]) + 1u)
        (void)memcpy(plain + at, texts[i], strlen(texts[i]) + 1u);
    sealed = tl_bytes_seal(&b->records->key, tl_bytes_str(row), tl_bytes(plain, len));
    tl_mem_free_wiped(plain, len);
    return sealed.bytes;
}

void tl_bank_session_unseal(struct tl_bank_session *b, const char *row, const struct tl_cell *cell,
                            const char **const *texts, size_t count)
{
    char *memory;
    struct tl_buf plain;

    if (cell->kind != TL_CELL_BLOB)
        return;
    memory = tl_texts_room(&b->all.debts.pool, cell->bytes.len);
    plain = tl_buf(memory, cell->bytes.len);
    if (tl_vault_decrypt(&plain, &b->records->key, tl_bytes_str(row), cell->bytes) != TL_OK) {
        tl_db_fail(b->records->db, TL_ERR_CORRUPT, "a text in it is damaged");
        return;
    }
    for (size_t i = 0, at = 0; i < count && at < plain.len; at += strlen(memory + at) + 1u)
        *texts[i++] = memory + at;
}

/* As they are stored.  A notice of change has an account number, which belongs in the vault. */
#define TEXTS(of, line)                                                                            \
    {                                                                                              \
        of(line).payer, of(line).payer_account, of(line).text, of(line).reference,                 \
            of(line).our_ref, of(line).batch_ref, of(line).trace, of(line).bank_ref,               \
            of(line).check, of(line).code, of(line).doubt, of(line).stated                         \
    }

struct tl_bytes tl_bank_session_seal_line(const struct tl_bank_session *b, const char *row,
                                          const struct tl_bank_line *line)
{
    const char *const texts[] = TEXTS(, *line);

    return tl_bank_session_seal(b, row, texts, TL_COUNT(texts));
}

void tl_bank_session_unseal_line(struct tl_bank_session *b, const char *row,
                                 const struct tl_cell *cell, struct tl_bank_line *line)
{
    const char **const texts[] = TEXTS(&, *line);

    for (size_t i = 0; i < TL_COUNT(texts); i++)
        *texts[i] = "";
    line->corrected = "";
    tl_bank_session_unseal(b, row, cell, texts, TL_COUNT(texts));
}

/* ---- reading ---- */

struct register_reader {
    struct tl_bank_session *b;
};

static const char *text_of(const struct register_reader *r, const struct tl_cell *cell)
{
    return tl_texts_keep(&r->b->all.debts.pool, cell->bytes);
}

static enum tl_item_state state_of(const struct register_reader *r, const struct tl_cell *cell)
{
    for (int state = 0; state < TL_ITEM_OUT; state++)
        if (tl_bytes_eq(cell->bytes, tl_bytes_str(tl_item_state_names[state])))
            return (enum tl_item_state)state;
    tl_db_fail(r->b->records->db, TL_ERR_CORRUPT, "an entry in it has an unknown state");
    return TL_ITEM_ASIDE;
}

#define ENTRY_COLUMNS                                                                              \
    "id, account, format, booked_on, currency, amount_minor, entry_minor, detail, original_minor," \
    " kind, method, place, state, reason, attempt, manual, other, decided_by, sealed, fee_minor,"  \
    " balance_minor"

static void take_item(const struct register_reader *r, const struct tl_db_row *row)
{
    struct tl_bank_item *item = tl_item_add(&r->b->all);

    TL_COPY(item->id, (const char *)row->cell[0].bytes.ptr);
    item->account = text_of(r, &row->cell[1]);
    item->format = text_of(r, &row->cell[2]);
    item->line.booked_on = (int32_t)row->cell[3].number;
    item->line.currency = (uint32_t)row->cell[4].number;
    item->line.amount_minor = row->cell[5].number;
    item->line.entry_minor = row->cell[6].number;
    item->line.detail = (uint32_t)row->cell[7].number;
    item->line.original_minor = row->cell[8].number;
    item->line.kind = (enum tl_bank_line_kind)row->cell[9].number;
    item->line.method = (enum tl_pay_method)row->cell[10].number;
    item->place = row->cell[11].number;
    item->state = item->was = state_of(r, &row->cell[12]);
    item->chosen.reason = text_of(r, &row->cell[13]);
    item->attempt = (uint32_t)row->cell[14].number;
    item->manual = row->cell[15].number != 0;
    item->chosen.other = text_of(r, &row->cell[16]);
    item->decided_by = text_of(r, &row->cell[17]);
    item->line.fee_minor = row->cell[19].number;
    item->line.has_balance = row->cell[20].kind == TL_CELL_INT;
    item->line.balance_minor = row->cell[20].number;
    item->stored = true;
    tl_bank_session_unseal_line(r->b, item->id, &row->cell[18], &item->line);
}

/* Its shares come last first, so the first row tells how many there are. */
static void share_take(const struct register_reader *r, struct tl_choice *choice,
                       const struct tl_cell *cell)
{
    const size_t place = (size_t)cell[2].number;
    struct tl_id id;

    if (!tl_cell_to_case(&id, &cell[3]))
        return;
    if (choice->count == 0 && place < TL_ENVELOPE_ENTRIES_MAX * 64u) {
        choice->count = place + 1u;
        choice->share = tl_texts_room(&r->b->all.debts.pool, choice->count * sizeof *choice->share);
        for (size_t i = 0; i < choice->count; i++)
            choice->share[i].payment = "";
    }
    if (place < choice->count)
        choice->share[place] =
            (struct tl_share){id, TL_NO_DEBT, cell[4].number, text_of(r, &cell[5])};
}

static void take_share(const struct register_reader *r, const struct tl_db_row *row)
{
    const struct tl_cell *cell = row->cell;
    struct tl_bank_item *item = tl_bank_session_item(r->b, (const char *)cell[0].bytes.ptr);
    const size_t number = (size_t)cell[1].number;
    struct tl_choice *choice;

    if (item == NULL || number > TL_CANDIDATES)
        return;
    choice = number == 0 ? &item->chosen : &item->candidate[number - 1u];
    share_take(r, choice, cell);
    choice->named = cell[7].number != 0;
    choice->listed_on = (int32_t)cell[9].number;
    choice->fee_minor = cell[10].number;
    choice->currency = (uint32_t)cell[11].number;
    if (number > 0) {
        choice->reason = text_of(r, &cell[6]);
        choice->other = text_of(r, &cell[8]);
        item->candidates = number;
    }
}

void tl_bank_session_load_where(struct tl_bank_session *b, const char *where,
                                const struct tl_cell *cells, size_t count)
{
    struct register_reader r = {.b = b};
    TL_TEXT(sql, "SELECT " ENTRY_COLUMNS " FROM bank_entry e%s", where);

    TL_EACH_ROW (row, b->records->db, sql, cells, count)
        take_item(&r, row);
    tl_bank_session_order_ids(b);
    tl_text_set(
        &sql,
        "SELECT s.entry, s.choice, s.place, s.case_id, s.amount_minor, s.payment, s.reason,"
        " s.named, s.other, s.listed_on, s.fee_minor, s.share_currency FROM bank_entry e JOIN "
        "bank_share s ON s.entry = e.id%s"
        " ORDER BY s.entry, s.choice, s.place DESC",
        where);
    TL_EACH_ROW (row, b->records->db, sql, cells, count)
        take_share(&r, row);
}

void tl_bank_session_load_items(struct tl_bank_session *b, int32_t from_on, int32_t to_on,
                                bool open_too)
{
    tl_bank_session_load_where(
        b,
        open_too
            ? " WHERE e.booked_on BETWEEN ? AND ? OR e.state IN ('waiting', 'posting', 'undoing')"
            : " WHERE e.booked_on BETWEEN ? AND ?",
        TL_VALUES(from_on, to_on));
}

/* ---- writing ---- */

/* A candidate without shares is a row without a case. */
static void write_choice(struct tl_db *db, const struct tl_bank_item *item, size_t number)
{
    const struct tl_choice *choice = number == 0 ? &item->chosen : &item->candidate[number - 1u];

    for (size_t i = 0; i < choice->count || (i == 0 && number > 0); i++) {
        const struct tl_share *share = i < choice->count ? &choice->share[i] : NULL;

        tl_db_put(db, "INSERT INTO bank_share VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                  TL_VALUES(item->id, (int64_t)number, (int64_t)i,
                            share != NULL ? tl_cell_text(TL_ID_TEXT(&share->id)) : tl_cell_text(""),
                            share != NULL ? share->minor : 0, share != NULL ? share->payment : "",
                            number > 0 ? choice->reason : "", choice->named,
                            number > 0 ? choice->other : "", choice->listed_on, choice->fee_minor,
                            choice->currency));
    }
}

/* The texts of a row that is there stay, so an erasure is not undone. */
void tl_bank_session_write_item(struct tl_bank_session *b, const struct tl_bank_item *item)
{
    struct tl_db *db = b->records->db;
    const struct tl_bank_line *line = &item->line;
    const struct tl_bytes sealed =
        item->stored ? TL_BYTES_NONE : tl_bank_session_seal_line(b, item->id, line);
    const struct tl_cell cells[] = {tl_cell_text(item->id),
                                    tl_cell_text(item->account),
                                    tl_cell_text(item->format),
                                    tl_cell_int(line->booked_on),
                                    tl_cell_int(line->currency),
                                    tl_cell_int(line->amount_minor),
                                    tl_cell_int(line->entry_minor),
                                    tl_cell_int(line->detail),
                                    tl_cell_int(line->original_minor),
                                    tl_cell_int(line->kind),
                                    tl_cell_int(line->method),
                                    tl_cell_int(item->place),
                                    tl_cell_text(tl_item_state_names[item->state]),
                                    tl_cell_text(item->chosen.reason),
                                    tl_cell_int(item->attempt),
                                    tl_cell_int(item->manual),
                                    tl_cell_text(item->chosen.other),
                                    tl_cell_text(item->decided_by),
                                    sealed.len > 0 ? tl_cell_blob(sealed) : tl_cell_text(NULL),
                                    tl_cell_int(line->fee_minor),
                                    line->has_balance ? tl_cell_int(line->balance_minor)
                                                      : tl_cell_text(NULL)};

    tl_db_put(
        db,
        "INSERT INTO bank_entry (" ENTRY_COLUMNS ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,"
        " ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET state = excluded.state,"
        " reason = excluded.reason, attempt = excluded.attempt, manual = excluded.manual,"
        " other = excluded.other, decided_by = excluded.decided_by, fee_minor = excluded.fee_minor",
        cells, TL_COUNT(cells));
    tl_mem_free((void *)sealed.ptr);
    tl_db_put(db, "DELETE FROM bank_share WHERE entry = ?", cells, 1);
    for (size_t number = 0; number <= item->candidates; number++)
        write_choice(db, item, number);
    tl_bank_session_write_sightings(b, item);
    if (item->stored && (item->state == TL_ITEM_UNDOING || item->reversed || item->denials > 0))
        tl_db_put(db, "DELETE FROM bank_netted WHERE entry = ?", cells, 1);
    for (size_t i = 0; i < item->chosen.nets && item->state == TL_ITEM_POSTING && !item->reversed;
         i++)
        tl_db_put(db, "INSERT INTO bank_netted VALUES (?, ?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(TL_ID_TEXT(&item->chosen.netted[i].id), item->id,
                            item->chosen.netted[i].minor));
}

void tl_bank_session_write_pauses(struct tl_bank_session *b)
{
    const struct tl_bank_debts *d = &b->all.debts;
    bool *paused = tl_mem_new(d->count + 1u, sizeof *paused);
    struct tl_hasher hasher;
    struct tl_hash hash;
    struct tl_cell cells[2];

    tl_items_pauses(&b->all, paused);
    tl_hasher_init(&hasher);
    for (size_t i = 0; i < d->count; i++)
        if (paused[i])
            tl_hasher_put(&hasher, tl_bytes(d->debt[i].id.b, TL_ID_BYTES));
    tl_hasher_done(&hasher, &hash);
    cells[1] = tl_cell_int((int64_t)(tl_get_u64be(hash.b) >> 1 | 1u));
    tl_db_put(b->records->db, "DELETE FROM bank_pause WHERE stamp <> ?", &cells[1], 1);
    for (size_t i = 0; i < d->count; i++) {
        if (!paused[i])
            continue;
        cells[0] = tl_cell_text(TL_ID_TEXT(&d->debt[i].id));
        tl_db_put(b->records->db, "INSERT INTO bank_pause VALUES (?, ?) ON CONFLICT DO NOTHING",
                  cells, 2);
    }
    tl_mem_free(paused);
}
