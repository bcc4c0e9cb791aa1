/* Finds receipts that come again with another day, inside a batch, or in a second report. */
#include "private.h"

#include "base/mem.h"

/* A long weekend, but not a week: a standing order keeps its reference. */
#define NEAR_DAYS 4
/* How far a search goes among receipts that are all alike. */
#define NEIGHBORS 16u

struct receipt {
    const struct tl_bank_item *item;
    const char *reference;      /* empty: it is compared by its payer and amount alone */
    struct tl_bank_item *fresh; /* the item, if it is new */
};

void tl_repeat_doubt(struct tl_bank_items *all, struct tl_bank_item *item,
                     const struct tl_bank_item *known)
{
    char doubt[96];

    TL_FORMAT(doubt, "it may be entry %.*s again, from another file", TL_ITEM_SHOWN, known->id);
    item->line.doubt = tl_texts_keep(&all->debts.pool, tl_bytes_str(doubt));
}

static const char *payer_of(const struct tl_bank_line *line)
{
    return line->payer[0] != '\0' ? line->payer : line->text;
}

TL_ORDER(by_kind, struct receipt, TL_ASC(reference), TL_ASC(item->line.amount_minor),
         a->reference[0] != '\0' ? TL_ASC(item->line.currency) : 0,
         strcmp(payer_of(&a->item->line), payer_of(&b->item->line)));
TL_ORDER(by_kind_and_day, struct receipt, by_kind(a, b), TL_ASC(item->line.booked_on));

/* A payer may use one reference for all payments, which the bank's own then tell apart. */
static bool are_told_apart(const struct tl_bank_item *a, const struct tl_bank_item *b)
{
    return strcmp(a->format, b->format) == 0 && a->line.bank_ref[0] != '\0' &&
           b->line.bank_ref[0] != '\0' && strcmp(a->line.bank_ref, b->line.bank_ref) != 0;
}

/* Within one file, each day's statement is taken at its word. */
static bool may_repeat(const struct receipt *fresh, const struct receipt *other)
{
    const struct tl_bank_item *a = fresh->item;
    const struct tl_bank_item *b = other->item;

    if (by_kind(fresh, other) != 0 || are_told_apart(a, b) ||
        (a->account[0] != '\0' && b->account[0] != '\0' &&
         !tl_bank_account_same(a->account, b->account)))
        return false;
    /* On one day and in one currency, it would have been a twin. */
    if (fresh->reference[0] == '\0' &&
        (other->fresh != NULL || payer_of(&a->line)[0] == '\0' ||
         (a->line.booked_on == b->line.booked_on) == (a->line.currency == b->line.currency)))
        return false;
    if (other->fresh != NULL)
        return b->line.statement < a->line.statement && b->line.booked_on == a->line.booked_on;
    return a->line.booked_on - b->line.booked_on <= NEAR_DAYS &&
           b->line.booked_on - a->line.booked_on <= NEAR_DAYS;
}

static void judge(struct tl_bank_items *all, const struct receipt *list, size_t count, size_t at)
{
    struct tl_bank_item *item = list[at].fresh;

    for (size_t i = at > NEIGHBORS ? at - NEIGHBORS : 0;
         i < count && i <= at + NEIGHBORS && item->line.doubt[0] == '\0'; i++)
        if (may_repeat(&list[at], &list[i]))
            tl_repeat_doubt(all, item, list[i].item);
}

void tl_repeats_find(struct tl_bank_items *all, size_t first_new,
                     const struct tl_bank_item *const *lacking, size_t lacks)
{
    struct receipt *list = tl_mem_new(3u * all->count + 1u, sizeof *list);
    size_t count = 0;

    for (size_t i = 0; i < all->count; i++) {
        struct tl_bank_item *item = all->item[i];
        struct tl_bank_item *fresh = i >= first_new ? item : NULL;
        const char *const references[] = {item->line.bank_ref, item->line.our_ref};

        for (size_t k = 0; k < 2 && item->line.amount_minor > 0 && !item->in_file; k++)
            if (references[k][0] != '\0')
                list[count++] = (struct receipt){item, references[k], fresh};
        if (fresh != NULL && lacks > 0 && item->line.amount_minor > 0)
            list[count++] = (struct receipt){item, "", fresh};
    }
    for (size_t i = 0; i < lacks; i++)
        list[count++] = (struct receipt){lacking[i], "", NULL};
    TL_SORT(list, count, by_kind_and_day);
    for (size_t i = 0; i < count; i++)
        if (list[i].fresh != NULL)
            judge(all, list, count, i);
    tl_mem_free(list);
}
