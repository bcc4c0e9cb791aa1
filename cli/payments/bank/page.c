/* Gives one page of the register, and reads only the debts that its entries name. */
#include "private.h"

#include "base/mem.h"
#include "records/labels.h"
#include "records/register.h"

struct ids {
    char (*id)[TL_ITEM_ID + 1u];
    size_t count;
    size_t cap;
};

static void take_id(struct ids *ids, const struct tl_db_row *row)
{
    ids->id = tl_mem_grow(ids->id, &ids->cap, ids->count + 1u, sizeof *ids->id);
    tl_cell_copy(ids->id[ids->count++], sizeof *ids->id, &row->cell[0]);
}

/* With one more than the limit, if there are more. */
static void ids_find(struct tl_bank_session *b, const struct tl_bank_page_request *request,
                     struct ids *ids)
{
    TL_FEW_ROWS (row, b->records->db,
                 request->decided ? "SELECT id FROM bank_entry WHERE state <> 'waiting' ORDER BY"
                                    " booked_on DESC, id LIMIT ? OFFSET ?"
                                  : "SELECT id FROM bank_entry WHERE state = 'waiting' ORDER BY"
                                    " booked_on, id LIMIT ? OFFSET ?",
                 TL_VALUES((int64_t)request->limit + 1, (int64_t)request->offset))
        take_id(ids, row);
}

/* ---- rows ---- */

static void names_set(const struct tl_bank_session *b, const struct tl_json *holder,
                      const struct tl_choice *choice)
{
    for (size_t i = 0; i < choice->count; i++) {
        struct tl_json *share = tl_json_keep(tl_json_at(tl_json_get(holder, "shares"), i));
        const uint32_t debt = tl_bank_debt_find(&b->all.debts, &choice->share[i].id);

        tl_json_set_str(share, "name", b->all.debts.debt[debt].name);
        tl_json_free(share);
    }
}

static const char *effect_of(const struct tl_bank_item *item, const struct tl_choice *choice)
{
    if (strcmp(choice->reason, tl_item_no_payment) == 0)
        return "none";
    if (tl_choice_is_refund(choice))
        return tl_choice_is_known_refund(choice) ? "known" : "post";
    if (item->line.amount_minor < 0)
        return "reverse";
    return tl_seen_is_known(choice) || choice->listed_on != 0 ? "known" : "post";
}

static struct tl_json *row_of(const struct tl_bank_session *b, const struct tl_bank_item *item)
{
    struct tl_json *row = tl_bank_session_inbox_row(b, item);

    tl_json_set_str(row, "id", item->id);
    names_set(b, row, &item->chosen);
    for (size_t i = 0; i < item->candidates; i++) {
        struct tl_json *candidate = tl_json_keep(tl_json_at(tl_json_get(row, "candidates"), i));

        names_set(b, candidate, &item->candidate[i]);
        tl_json_set_str(candidate, "stamp", tl_choice_stamp(&item->candidate[i]).text);
        tl_json_set_str(candidate, "effect", effect_of(item, &item->candidate[i]));
        tl_json_free(candidate);
    }
    return row;
}

static struct tl_json *rows_read(struct tl_bank_session *b, const struct ids *ids, size_t count)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < count; i++)
        tl_bank_session_load_where(b, " WHERE e.id = ?", TL_VALUES(ids->id[i]));
    tl_bank_session_load_named(b);
    for (size_t i = 0; i < b->all.count; i++)
        tl_json_add(rows, row_of(b, b->all.item[i]));
    return rows;
}

static struct tl_json *page_of(struct tl_bank_session *b, const struct ids *ids, size_t limit)
{
    const struct tl_register_waiting waiting = tl_register_waiting(b->records);
    struct tl_json *page =
        TL_OBJECT(TL_TREE("entries", rows_read(b, ids, ids->count < limit ? ids->count : limit)),
                  TL_BOOL("more", ids->count > limit), TL_INT("waiting", waiting.entries));

    if (waiting.entries > 0)
        tl_json_set_str(page, "oldest_waiting", TL_DATE(waiting.oldest_on));
    return page;
}

enum tl_status tl_bank_page(struct tl_workspace *ws, const struct tl_bank_page_request *request,
                            struct tl_json **out, struct tl_why *why)
{
    struct tl_bank_decision_session d = {.why = why};
    struct tl_json *page = NULL;
    struct ids ids = {.count = 0};

    if (request->entry != NULL)
        tl_deciding_open(&d, ws, request->entry, why);
    else
        d.status = tl_bank_session_connect(&d.b, ws, why);
    if (d.status == TL_OK && request->entry != NULL)
        take_id(&ids, &(struct tl_db_row){.cell = (struct tl_cell[]){tl_cell_text(d.key.id)}});
    else if (d.status == TL_OK)
        ids_find(&d.b, request, &ids);
    if (d.status == TL_OK) {
        page = page_of(&d.b, &ids, request->entry != NULL ? 1u : request->limit);
        d.status = tl_bank_session_status(&d.b, why);
    }
    tl_bank_session_free(&d.b);
    tl_mem_free(ids.id);
    if (d.status == TL_OK)
        *out = page;
    else
        tl_json_free(page);
    return d.status;
}
