/* Turns the notices that debits wait for into letters. */

#include "private.h"

#include "autopay/forecast.h"

struct debit_notice_addition {
    struct tl_due_list *list;
    struct tl_client *client; /* NULL: the addressee does not matter */
    struct tl_debit_session d;
};

/* The step leaves out the day of the debit, which moves while the letter has no result. */
static void add(void *host, const struct tl_debit_case *debt, const struct tl_next_debit *coming)
{
    struct debit_notice_addition *a = host;
    const struct tl_debit *debit = &coming->debit;
    struct tl_hasher hasher;
    struct tl_due *due;

    if (coming->state != TL_NEXT_DEBIT_NOTICE)
        return;
    due = tl_due_add_debtor(a->list, a->d.book, &debt->c.id,
                            a->client != NULL ? tl_account_holder_of(a->client, &debt->c) : 0);
    if (due == NULL)
        return;
    due->leaf = (uint64_t)debit->authority;
    due->kind = TL_DUE_NOTICE;
    due->step_on = a->d.today;
    due->asked_minor = debit->amount_minor;
    due->debit = true;
    due->debit_on = (int32_t)debit->settle_on;
    tl_hasher_domain(&hasher, "debit notice");
    tl_hasher_u64(&hasher, (uint64_t)debit->due_on);
    tl_hasher_u64(&hasher, (uint64_t)debit->retry);
    tl_hasher_u64(&hasher, (uint64_t)debit->amount_minor);
    tl_hasher_done(&hasher, &due->step);
}

enum tl_status tl_outgoing_debit_notices(struct tl_outgoing *o, const struct tl_id *only,
                                         struct tl_why *why)
{
    struct debit_notice_addition a = {.list = &o->due, .client = o->client};

    tl_debiting_join(&a.d, o->ws, o->book, why);
    tl_debits_forecast_of(&a.d, only, &o->in_doubt, &(struct tl_next_debit_visitor){add, &a});
    (void)tl_debiting_ok(&a.d);
    return a.d.status;
}
