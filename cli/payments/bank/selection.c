/* Chooses the debts that matching sees. */
#include "selection.h"

#include "advice.h"
#include "stored_keys.h"

#include "base/mem.h"
#include "records/payers.h"

/* For so many lines, loading all debts is quicker than searching. */
#define LINES_FOR_ALL 20000u

static void add_paid(struct tl_bank_session *b, int32_t from_on)
{
    tl_case_ids_select(&b->wanted, b->book->db, "SELECT case_id FROM payment WHERE paid_day >= ?",
                       TL_VALUES(from_on));
}

enum tl_status tl_selection_begin(struct tl_bank_session *b, struct tl_why *why)
{
    b->parents = tl_payers_load(b->records, NULL);
    b->mirrored = tl_db_any(b->records->db, "books_mirror");
    add_paid(b, b->from_on - TL_RETURN_DAYS);
    return tl_stored_keys_update(b, &b->wanted, why);
}

static void add_line(struct tl_bank_session *b, const struct tl_bank_line *line)
{
    if (++b->searched == LINES_FOR_ALL)
        tl_case_ids_select(&b->wanted, b->book->db, "SELECT case_id FROM case_now", NULL, 0);
    if (b->searched >= LINES_FOR_ALL)
        return;
    tl_stored_keys_find(b, line, &b->wanted);
    /* An amount that more than a few debts have suggests none of them. */
    if (line->amount_minor > 0)
        tl_case_ids_select(&b->wanted, b->book->db,
                           "SELECT case_id FROM case_now WHERE party = 1 AND owed_minor = ? AND"
                           " currency = ? LIMIT 64",
                           TL_VALUES(tl_bank_line_gross(line), line->currency));
}

static void add_file(struct tl_bank_session *b, const struct tl_bank_file *file)
{
    for (size_t i = 0; i < file->lines; i++)
        add_line(b, &file->line[i]);
    for (size_t i = 0; i < file->failures; i++)
        add_line(b, &file->failed[i]);
    for (size_t i = 0; i < file->advices; i++)
        add_line(b, &file->advice[i]);
}

static void add_choice(struct tl_bank_session *b, const struct tl_choice *choice)
{
    for (size_t i = 0; i < choice->count; i++)
        tl_case_ids_add(&b->wanted, &choice->share[i].id);
}

/* A posted credit's text is only compared with those of the others. */
static bool may_change(const struct tl_bank_item *item)
{
    return item->state != TL_ITEM_POSTED || item->line.amount_minor < 0;
}

static void add_item(struct tl_bank_session *b, const struct tl_bank_item *item)
{
    add_choice(b, &item->chosen);
    for (size_t i = 0; i < item->candidates; i++)
        add_choice(b, &item->candidate[i]);
    if (may_change(item))
        add_line(b, &item->line);
}

/* What join.c, seen_load.c, remittances.c and went_out.c read. */
static void add_money(struct tl_bank_session *b)
{
    const int32_t since = b->from_on - TL_RETURN_DAYS;
    int32_t paid_on = since;

    for (size_t i = 0; i < b->all.count; i++)
        if (may_change(b->all.item[i]))
            paid_on = tl_earlier(paid_on, b->all.item[i]->line.booked_on - TL_RETURN_DAYS);
    add_paid(b, paid_on);
    tl_case_ids_select(&b->wanted, b->book->db,
                       "SELECT case_id FROM payment WHERE paid_day >= ? AND received_by <> ?",
                       TL_VALUES(since - TL_REMIT_DAYS, b->ws->key.member));
    tl_case_ids_select(&b->wanted, b->book->db,
                       "SELECT case_id FROM posting WHERE kind = 'refund' AND day >= ?",
                       TL_VALUES(since));
    tl_case_ids_select(&b->wanted, b->records->db, "SELECT case_id FROM debit WHERE settle_on >= ?",
                       TL_VALUES(since));
}

void tl_selection_finish(struct tl_bank_session *b)
{
    struct tl_bank_debts *d = &b->all.debts;

    for (size_t i = 0; i < b->inputs; i++)
        add_file(b, &b->input[i].file);
    for (size_t i = 0; i < b->all.count; i++)
        add_item(b, b->all.item[i]);
    tl_advice_each_undecided(b, add_line);
    add_money(b);
    tl_bank_session_load_debts(b, &b->wanted);
    tl_stored_keys_find_parties(b, &b->wanted);
    tl_bank_session_load_debts(b, &b->wanted);
    tl_bank_session_load_lists(b);
    for (size_t i = 0; i < d->count; i++)
        tl_case_ids_add(&b->wanted, &d->debt[i].id);
    tl_bank_session_load_payers(b, &b->wanted);
    tl_bank_debts_index(d);
}
