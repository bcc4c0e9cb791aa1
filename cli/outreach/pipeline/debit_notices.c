/* Turns the notices that debits wait for into letters. */

#include "private.h"

#include "autopay/forecast.h"
#include "base/mem.h"

struct debit_notice_addition {
    struct tl_outgoing *o;
    struct tl_due_list *list;
    struct tl_client *client; /* NULL: the addressee does not matter */
    struct tl_debit_session d;
};

/* The debts of one debit have one notice, unless one message may not tell of them all. */
static bool is_told_as_one(struct tl_outgoing *o, const struct tl_next_debit *coming)
{
    struct tl_shared_agreement all = {.count = coming->parts};
    bool one;

    if (coming->parts < 2)
        return false;
    all.share = tl_mem_new(all.count, sizeof *all.share);
    for (size_t i = 0; i < all.count; i++)
        all.share[i] =
            (struct tl_agreement_share){.case_id = coming->part[i].case_id, .open = true};
    one = tl_one_plan_telling(o, &all) != TL_TELL_APART;
    tl_mem_free(all.share);
    return one;
}

/* The step leaves out the day of the debit, which moves while the letter has no result. */
static void add(void *host, const struct tl_debit_case *debt, const struct tl_next_debit *coming)
{
    struct debit_notice_addition *a = host;
    const struct tl_debit *debit = &coming->debit;
    struct tl_hasher hasher;
    struct tl_due *due;
    bool whole;

    if (coming->state != TL_NEXT_DEBIT_NOTICE)
        return;
    whole = is_told_as_one(a->o, coming);
    if (whole && memcmp(coming->part[0].case_id.b, debt->c.id.b, TL_ID_BYTES) != 0)
        return;
    due = tl_due_add_debtor(a->list, a->d.book, &debt->c.id,
                            a->client != NULL ? tl_account_holder_of(a->client, &debt->c) : 0);
    if (due == NULL)
        return;
    due->leaf = (uint64_t)debit->authority;
    due->kind = TL_DUE_NOTICE;
    due->step_on = a->d.today;
    due->asked_minor = whole ? debit->whole_minor : debit->amount_minor;
    due->other_debts = whole ? (uint32_t)coming->parts - 1u : 0;
    due->debit = true;
    due->debit_on = (int32_t)debit->settle_on;
    tl_hasher_domain(&hasher, "debit notice");
    tl_hasher_u64(&hasher, (uint64_t)debit->due_on);
    tl_hasher_u64(&hasher, (uint64_t)debit->retry);
    tl_hasher_u64(&hasher, (uint64_t)due->asked_minor);
    tl_hasher_done(&hasher, &due->step);
}

enum tl_status tl_outgoing_debit_notices(struct tl_outgoing *o, const struct tl_id *only,
                                         struct tl_why *why)
{
    struct debit_notice_addition a = {.o = o, .list = &o->due, .client = o->client};

    tl_debiting_join(&a.d, o->ws, o->book, why);
    tl_debits_forecast_of(&a.d, only, &o->in_doubt, &(struct tl_next_debit_visitor){add, &a});
    (void)tl_debiting_ok(&a.d);
    return a.d.status;
}

struct debit_notice_naming {
    struct tl_outgoing_row *row;
    const struct tl_due *told;
};

static void name_parts(void *host, const struct tl_debit_case *debt,
                       const struct tl_next_debit *coming)
{
    const struct debit_notice_naming *n = host;
    struct tl_outgoing_row *row = n->row;

    (void)debt;
    if (coming->state != TL_NEXT_DEBIT_NOTICE || coming->debit.settle_on != n->told->debit_on ||
        coming->debit.whole_minor != n->told->asked_minor)
        return;
    for (size_t i = 1; i < coming->parts; i++) {
        struct tl_due *named = TL_APPENDED(row->named, row->names, row->names_cap);

        *named = *n->told;
        named->number = named->customer = NULL;
        named->case_id = coming->part[i].case_id;
        named->leaf = (uint64_t)coming->part[i].authority;
        named->asked_minor = coming->part[i].amount_minor;
    }
}

enum tl_status tl_outgoing_name_debit_parts(struct tl_outgoing *o, struct tl_outgoing_row *row,
                                            struct tl_why *why)
{
    struct debit_notice_naming n = {row, tl_outgoing_due(o, row->place[0].step)};
    struct tl_debit_session d;

    tl_debiting_join(&d, o->ws, o->book, why);
    tl_debits_forecast_of(&d, &n.told->case_id, &o->in_doubt,
                          &(struct tl_next_debit_visitor){name_parts, &n});
    if (tl_debiting_ok(&d) && row->names != n.told->other_debts)
        tl_outgoing_skip(o, row->place[0].step, "its debit has just changed");
    return d.status;
}
