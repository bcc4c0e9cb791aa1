/* Knows an agency's remittance by the agency's name, and by the amount of its statement. */
#include "private.h"

#include "remittance/incoming.h"
#include "workspace/parties.h"

struct tl_remittance_month {
    const char *name[2]; /* the agency's id, and a guest's name or "" */
    uint32_t currency;
    int64_t minor;
    int32_t last_on; /* of its collections */
    bool sent;
    struct tl_choice collected;
};

/* ---- loading ---- */

static void collection_add(struct tl_bank_session *b, struct tl_remittance_month *month,
                           const struct tl_incoming_line *line)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&line->case_id)),
                                    tl_cell_int((int64_t)line->leaf)};
    struct tl_choice *collected = &month->collected;

    month->last_on = line->on > month->last_on ? line->on : month->last_on;
    month->collected.share[month->collected.count] = (struct tl_share){
        line->case_id, tl_bank_debt_find(&b->all.debts, &line->case_id), line->amount_minor, ""};
    TL_FIRST_ROW (row, b->book->db,
                  "SELECT coalesce(payment, '') FROM payment WHERE case_id = ? AND entry = ? AND"
                  " amount_minor > 0",
                  cells, 2)
        collected->share[collected->count++].payment =
            tl_texts_keep(&b->all.debts.pool, row->cell[0].bytes);
}

static struct tl_remittance_month month_of(struct tl_bank_session *b,
                                           const struct tl_incoming_month *from)
{
    struct tl_texts **pool = &b->all.debts.pool;
    struct tl_remittance_month month = {
        .name = {tl_texts_keep(pool, tl_bytes_str(from->agency)), ""},
        .currency = from->currency,
        .minor = from->remit_minor,
        .last_on = TL_DATE_MIN,
        .sent = from->sent,
        .collected = tl_choice_new(&b->all, from->lines, "", false)};
    struct tl_guest_row guest;

    if (tl_guest_with_id(b->ws, from->agency, &guest))
        month.name[1] = tl_texts_keep(pool, tl_bytes_str(guest.name));
    for (size_t i = 0; i < from->lines; i++)
        if (from->line[i].amount_minor > 0)
            collection_add(b, &month, &from->line[i]);
    return month;
}

enum tl_status tl_remittances_load(struct tl_bank_session *b, struct tl_why *why)
{
    struct tl_seen_payments *seen = b->all.seen;
    struct tl_incoming_statement incoming;
    const enum tl_status status =
        tl_incoming_read(&incoming, b->ws, b->book, b->from_on - TL_REMIT_DAYS, why);

    seen->month = tl_texts_room(&b->all.debts.pool, incoming.count * sizeof *seen->month);
    for (size_t i = 0; i < incoming.count && status == TL_OK; i++)
        seen->month[seen->months++] = month_of(b, &incoming.month[i]);
    tl_incoming_free(&incoming);
    return status;
}

/* ---- the agency's name ---- */

/* A member's id may be a common word. */
static bool is_in_payers_name(const struct tl_bank_items *all, const struct tl_clues *clues,
                              const struct tl_tokens *words)
{
    struct tl_tokens name;

    for (size_t i = 0; i < clues->payers; i++) {
        tl_tokens_read(&name, tl_bank_party_debt(&all->debts, clues->payer[i].party, 0)->name);
        if (tl_tokens_have(&name, words))
            return true;
    }
    return false;
}

static bool names(const struct tl_bank_items *all, const struct tl_bank_item *item,
                  const struct tl_clues *clues, const struct tl_remittance_month *month)
{
    struct tl_tokens text;
    struct tl_tokens words;

    tl_tokens_read(&text, item->line.payer);
    tl_tokens_add(&text, item->line.text);
    for (size_t i = 0; i < TL_COUNT(month->name); i++) {
        tl_tokens_read(&words, month->name[i]);
        tl_tokens_of_name(&words);
        if (tl_tokens_have(&text, &words) && !is_in_payers_name(all, clues, &words))
            return true;
    }
    return false;
}

bool tl_remittances_name(const struct tl_bank_items *all, const struct tl_bank_item *item,
                         const struct tl_clues *clues)
{
    const struct tl_remittance_month *month = all->seen->month;

    for (size_t i = 0; i < all->seen->months; i++)
        if ((i == 0 || strcmp(month[i].name[0], month[i - 1u].name[0]) != 0) &&
            names(all, item, clues, &month[i]))
            return true;
    return false;
}

/* ---- the statement's amount ---- */

/* False: the bank has shown a part of them already, or the ledger has none of them any more. */
static bool collections_find(struct tl_bank_items *all, const struct tl_bank_item *item,
                             const struct tl_remittance_month *month, struct tl_choice *out)
{
    *out = tl_choice_new(all, month->collected.count, tl_item_is_earlier, false);
    for (size_t i = 0; i < month->collected.count; i++) {
        const struct tl_share *share = &month->collected.share[i];
        const struct tl_seen_payment *p = tl_seen_find(all, &item->line, share);

        if (p != NULL && (p->known.routes >> TL_ROUTE_BANK & 1u) != 0)
            return false;
        if (p != NULL)
            out->share[out->count++] = *share;
    }
    out->fee_minor = tl_choice_sum(out) - item->line.amount_minor;
    return out->count > 0;
}

static bool names_other_customer(const struct tl_bank_items *all, const struct tl_clues *clues,
                                 const struct tl_choice *collected)
{
    for (size_t i = 0; i < collected->count; i++)
        if (tl_clues_mention(clues, collected->share[i].debt) ||
            tl_clues_name(clues, &all->debts.debt[collected->share[i].debt]))
            return false;
    return clues->strong || clues->named;
}

static bool may_link(const struct tl_bank_items *all, const struct tl_bank_item *item)
{
    return !item->manual && item->line.doubt[0] == '\0' && item->line.kind == TL_LINE_MONEY &&
           item->line.booked_on <= all->today;
}

bool tl_remittances_check(struct tl_bank_items *all, struct tl_bank_item *item,
                          const struct tl_clues *clues)
{
    for (size_t i = 0; i < all->seen->months; i++) {
        const struct tl_remittance_month *month = &all->seen->month[i];
        struct tl_choice collected;
        bool named;

        if (month->currency != item->line.currency ||
            month->minor != tl_bank_line_gross(&item->line) ||
            month->last_on > item->line.booked_on ||
            !collections_find(all, item, month, &collected))
            continue;
        named = names(all, item, clues, month);
        if (!named && names_other_customer(all, clues, &collected))
            continue;
        if (collected.fee_minor < 0) /* a collection has since been reversed as a mistake */
            return true;
        /* Without a commission, a debtor may have sent the same amount. */
        if (!may_link(all, item) ||
            !(named || (month->sent && tl_choice_sum(&collected) > month->minor)) ||
            !tl_seen_take(all, item, collected))
            tl_item_suggest(item, collected);
        return true;
    }
    return false;
}
