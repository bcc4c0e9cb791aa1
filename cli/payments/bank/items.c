/* Keeps items, and the ways to book them. */
#include "items.h"

#include "base/mem.h"

const char *const tl_item_state_names[TL_ITEM_OUT] = {"waiting", "posting",  "posted",
                                                      "undoing", "recorded", "aside"};

struct tl_bank_item *tl_item_add(struct tl_bank_items *all)
{
    struct tl_bank_item *item = tl_texts_room(&all->debts.pool, sizeof *item);
    struct tl_bank_line *line = &item->line;

    line->bank_ref = line->our_ref = line->batch_ref = line->trace = line->reference = "";
    line->payer = line->payer_account = line->check = line->text = line->code = "";
    line->corrected = line->stated = line->doubt = "";
    line->value_on = TL_DATE_NONE;
    item->account = item->format = item->decided_by = "";
    item->chosen.reason = item->chosen.other = "";
    all->item = (struct tl_bank_item **)tl_mem_grow((void *)all->item, &all->cap, all->count + 1u,
                                                    sizeof(struct tl_bank_item *));
    all->item[all->count++] = item;
    return item;
}

void tl_items_free(struct tl_bank_items *all)
{
    tl_mem_free((void *)all->item);
    tl_bank_debts_free(&all->debts);
}

/* ---- order ---- */

TL_POINTER_ORDER(by_day, struct tl_bank_item, TL_ASC(line.booked_on),
                 TL_COMPARE(b->line.amount_minor > 0, a->line.amount_minor > 0), TL_ASC(place),
                 TL_ASC(id));
TL_POINTER_ORDER(by_amount, struct tl_bank_item, TL_ASC(line.currency),
                 TL_COMPARE(tl_bank_line_gross(&a->line), tl_bank_line_gross(&b->line)),
                 TL_ASC(line.booked_on));

static void shares_find(const struct tl_bank_items *all, const struct tl_choice *choice)
{
    for (size_t i = 0; i < choice->count; i++)
        choice->share[i].debt = tl_bank_debt_find(&all->debts, &choice->share[i].id);
}

void tl_items_index(struct tl_bank_items *all)
{
    const size_t size = sizeof(struct tl_bank_item *);

    TL_SORT(all->item, all->count, by_day);
    all->credit = (struct tl_bank_item **)tl_texts_room(&all->debts.pool, all->count * size);
    all->credits = 0;
    for (size_t i = 0; i < all->count; i++) {
        struct tl_bank_item *item = all->item[i];

        shares_find(all, &item->chosen);
        for (size_t k = 0; k < item->candidates; k++)
            shares_find(all, &item->candidate[k]);
        if (item->line.amount_minor > 0)
            all->credit[all->credits++] = item;
    }
    TL_SORT(all->credit, all->credits, by_amount);
}

struct tl_places tl_items_credits(const struct tl_bank_items *all, const struct tl_bank_line *line,
                                  int64_t minor, int32_t from, int32_t to)
{
    struct tl_bank_item edge = {
        .line = {.currency = line->currency, .amount_minor = minor, .booked_on = from}};
    const struct tl_bank_item *key = &edge;
    struct tl_places span;

    span.from = TL_FIRST_FROM(all->credit, all->credits, by_amount, &key);
    edge.line.booked_on = to + 1;
    span.to = TL_FIRST_FROM(all->credit, all->credits, by_amount, &key);
    return span;
}

/* ---- choices ---- */

struct tl_choice tl_choice_new(struct tl_bank_items *all, size_t shares, const char *reason,
                               bool named)
{
    return (struct tl_choice){.share =
                                  tl_texts_room(&all->debts.pool, shares * sizeof(struct tl_share)),
                              .reason = reason,
                              .other = "",
                              .named = named};
}

void tl_choice_give(struct tl_choice *choice, const struct tl_bank_items *all,
                    const struct tl_bank_debt *debt, int64_t minor)
{
    const uint32_t place = (uint32_t)(debt - all->debts.debt);
    size_t at = 0;

    if (minor == 0)
        return;
    while (at < choice->count && choice->share[at].debt != place)
        at++;
    if (at == choice->count)
        choice->share[choice->count++] = (struct tl_share){debt->id, place, 0, ""};
    choice->share[at].minor += minor;
}

bool tl_share_is_called(const struct tl_bank_items *all, const struct tl_share *share,
                        const char *name)
{
    const struct tl_bank_debt *debt = &all->debts.debt[share->debt];
    const char *colon = strchr(name, ':');
    const struct tl_bytes number = tl_bytes(name, colon != NULL ? (size_t)(colon - name) : 0);

    return (name[0] != '\0' && strcmp(share->payment, name) == 0) ||
           (colon != NULL && strcmp(share->payment, colon + 1) == 0 &&
            (tl_bytes_eq(number, tl_bytes_str(debt->number)) ||
             tl_bytes_eq(number, tl_bytes_str(debt->customer))));
}

bool tl_choice_same(const struct tl_choice *a, const struct tl_choice *b)
{
    if (a->count != b->count || a->listed_on != b->listed_on || strcmp(a->other, b->other) != 0)
        return false;
    for (size_t i = 0; i < a->count; i++)
        if (a->share[i].debt != b->share[i].debt || a->share[i].minor != b->share[i].minor ||
            strcmp(a->share[i].payment, b->share[i].payment) != 0)
            return false;
    return true;
}

int64_t tl_choice_sum(const struct tl_choice *choice)
{
    int64_t sum = 0;

    for (size_t i = 0; i < choice->count; i++)
        sum += choice->share[i].minor;
    return sum;
}

int64_t tl_choice_share(const struct tl_choice *choice, uint32_t debt)
{
    int64_t sum = 0;

    for (size_t i = 0; i < choice->count; i++)
        sum += choice->share[i].debt == debt ? choice->share[i].minor : 0;
    return sum;
}

void tl_item_suggest(struct tl_bank_item *item, struct tl_choice choice)
{
    for (size_t i = 0; i < item->candidates; i++)
        if (tl_choice_same(&item->candidate[i], &choice))
            return;
    if (item->candidates < TL_CANDIDATES)
        item->candidate[item->candidates++] = choice;
}

void tl_item_end(struct tl_bank_item *item, enum tl_item_state state, const char *reason)
{
    item->state = state;
    item->chosen.reason = reason;
    item->dirty = true;
}

/* A name stays taken on a case after its payment is reversed. */
const char *tl_item_payment(struct tl_bank_items *all, const struct tl_bank_item *item)
{
    char name[TL_ITEM_PAYMENT];

    if (item->attempt == 0)
        TL_FORMAT(name, TL_ITEM_PREFIX "%s", item->id);
    else
        TL_FORMAT(name, TL_ITEM_PREFIX "%s.%u", item->id, (unsigned)item->attempt);
    return tl_texts_keep(&all->debts.pool, tl_bytes_str(name));
}

bool tl_item_owns(const struct tl_bank_item *item, const struct tl_share *share)
{
    const size_t prefix = strlen(TL_ITEM_PREFIX);

    return strncmp(share->payment, TL_ITEM_PREFIX, prefix) == 0 &&
           strncmp(share->payment + prefix, item->id, TL_ITEM_ID) == 0;
}

int32_t tl_item_paid_on(const struct tl_bank_item *item)
{
    const int32_t listed_on = item->line.amount_minor > 0 ? item->chosen.listed_on : 0;

    return listed_on != 0 && listed_on < item->line.booked_on ? listed_on : item->line.booked_on;
}

bool tl_item_stands_for(const struct tl_bank_items *all, const struct tl_bank_item *item,
                        uint32_t party)
{
    const uint32_t debt = item->chosen.count > 0 ? item->chosen.share[0].debt : TL_NO_DEBT;

    return (item->state == TL_ITEM_POSTED || item->state == TL_ITEM_POSTING) && !item->reversed &&
           debt != TL_NO_DEBT && all->debts.debt[debt].party == party;
}

bool tl_item_is_by_amount(const struct tl_bank_item *item)
{
    return strcmp(item->chosen.reason, tl_item_by_amount) == 0;
}

void tl_item_post(struct tl_bank_items *all, struct tl_bank_item *item, struct tl_choice choice)
{
    const char *name = tl_item_payment(all, item);

    if (choice.fee_minor == 0 && choice.currency == 0)
        choice.fee_minor = item->line.fee_minor;
    item->chosen = choice;
    item->candidates = 0;
    for (size_t i = 0; i < choice.count; i++) {
        choice.share[i].payment = name;
        tl_bank_debt_pay(&all->debts, choice.share[i].debt, choice.share[i].minor,
                         tl_item_paid_on(item));
    }
    for (size_t i = 0; i < choice.nets; i++)
        if (choice.netted[i].minor < 0)
            all->debts.debt[choice.netted[i].debt].netted_minor -= choice.netted[i].minor;
    tl_item_end(item, TL_ITEM_POSTING, choice.reason);
}
