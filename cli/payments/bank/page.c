/* Gives one page of the register, and reads only the debts that its entries name. */
#define _GNU_SOURCE /* strcasestr */
#include "private.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "records/labels.h"
#include "records/register.h"

#include <string.h>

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
                 "SELECT id FROM bank_entry WHERE state = 'waiting' ORDER BY booked_on, id LIMIT ?"
                 " OFFSET ?",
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
    return TL_OBJECT(TL_TREE("entries", rows_read(b, ids, ids->count < limit ? ids->count : limit)),
                     TL_BOOL("more", ids->count > limit));
}

/* ---- what has left the inbox ---- */

static bool is_found(const struct tl_bank_session *b, const struct tl_bank_item *item,
                     const char *words)
{
    const struct tl_bank_line *line = &item->line;
    const int64_t minor = llabs(line->amount_minor);
    bool found =
        strcasestr(line->payer, words) != NULL || strcasestr(line->text, words) != NULL ||
        strcasestr(line->reference, words) != NULL || strcasestr(line->check, words) != NULL ||
        strstr(TL_MONEY(minor, line->currency, TL_MONEY_GROUPED), words + (words[0] == '$')) !=
            NULL ||
        strstr(TL_MONEY(minor, line->currency, TL_MONEY_PLAIN), words + (words[0] == '$')) != NULL;

    for (size_t i = 0; i < item->chosen.count && !found; i++) {
        const struct tl_bank_debt *debt =
            &b->all.debts.debt[tl_bank_debt_find(&b->all.debts, &item->chosen.share[i].id)];

        found = strcasestr(debt->number, words) != NULL ||
                strcasestr(debt->customer, words) != NULL || strcasestr(debt->name, words) != NULL;
    }
    return found;
}

/* The payments of a divided deposit are entries of their own. */
static void total_add(struct tl_json *totals, const struct tl_bank_item *item)
{
    const int64_t minor = item->line.amount_minor;
    struct tl_json *total = NULL;

    if (strcmp(item->chosen.reason, tl_item_divided) == 0)
        return;
    TL_EACH_ITEM (each, totals)
        if (tl_json_get_int(each, "currency") == item->line.currency)
            total = tl_json_keep(each);
    if (total == NULL) {
        total = TL_OBJECT(TL_INT("currency", item->line.currency), TL_INT("posted_minor", 0));
        tl_json_add(totals, tl_json_keep(total));
    }
    tl_json_raise(total,
                  item->state == TL_ITEM_ASIDE      ? "aside_minor"
                  : minor < 0                       ? "back_minor"
                  : item->state == TL_ITEM_RECORDED ? "recorded_minor"
                                                    : "posted_minor",
                  minor);
    tl_json_free(total);
}

TL_POINTER_ORDER(newest_first, struct tl_bank_item, TL_DESC(line.booked_on), TL_ASC(id));

static struct tl_json *decided_of(struct tl_bank_session *b,
                                  const struct tl_bank_page_request *request)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *totals = tl_json_array();
    uint64_t count = 0;

    tl_bank_session_load_where(b, " WHERE e.booked_on BETWEEN ? AND ? AND e.state <> 'waiting'",
                               TL_VALUES(request->since, request->until));
    tl_bank_session_load_named(b);
    TL_SORT(b->all.item, b->all.count, newest_first);
    for (size_t i = 0; i < b->all.count; i++) {
        const struct tl_bank_item *item = b->all.item[i];

        if (request->find != NULL && !is_found(b, item, request->find))
            continue;
        total_add(totals, item);
        if (count++ >= request->offset && tl_json_count(rows) < request->limit)
            tl_json_add(rows, row_of(b, item));
    }
    return TL_OBJECT(TL_TREE("entries", rows), TL_TREE("totals", totals),
                     TL_INT("count", (int64_t)count),
                     TL_BOOL("more", count > request->offset + request->limit));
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
    else if (d.status == TL_OK && !request->decided)
        ids_find(&d.b, request, &ids);
    if (d.status == TL_OK) {
        const struct tl_register_waiting waiting = tl_register_waiting(d.b.records);

        page = request->decided ? decided_of(&d.b, request)
                                : page_of(&d.b, &ids, request->entry != NULL ? 1u : request->limit);
        tl_json_set_int(page, "waiting", waiting.entries);
        if (waiting.entries > 0)
            tl_json_set_str(page, "oldest_waiting", TL_DATE(waiting.oldest_on));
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
