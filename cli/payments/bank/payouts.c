/* Sets a card processor's payouts aside, before matching sees them. */
#include "run.h"

#include "tokens.h"

#include "records/payouts.h"

struct looking {
    const struct tl_bank_line *line;
    bool found;
};

/* The amount alone is not enough: a debtor may have sent the same. */
static bool look(void *host, const struct tl_db_row *row)
{
    struct looking *l = host;
    struct tl_tokens text;
    struct tl_tokens words;

    tl_tokens_read(&text, l->line->payer);
    tl_tokens_add(&text, l->line->text);
    for (size_t i = 0; i < row->count && !l->found; i++) {
        char name[TL_TOKEN_KEY];

        tl_cell_copy(name, sizeof name, &row->cell[i]);
        tl_tokens_read(&words, name);
        l->found = tl_tokens_have(&text, &words);
    }
    return !l->found;
}

void tl_bank_run_payouts(struct tl_bank_run *run)
{
    struct tl_bank_session *b = &run->b;

    if (!tl_payouts_in_use(b->records->db))
        return;
    for (size_t i = 0; i < b->all.count; i++) {
        struct tl_item *item = b->all.item[i];
        struct looking l = {.line = &item->line};

        if (item->state != TL_ITEM_WAITING || item->manual || item->line.amount_minor <= 0)
            continue;
        tl_payouts_like(b->records->db,
                        &(struct tl_payout){.amount_minor = item->line.amount_minor,
                                            .currency = item->line.currency,
                                            .arrives_on = item->line.booked_on},
                        &(struct tl_db_visitor){look, &l});
        if (!l.found)
            continue;
        item->candidates = 0;
        tl_item_end(item, TL_ITEM_ASIDE, "the card processor's payout");
    }
}
