/* Writes the bank's sightings, which follow from where each entry went. */

#include "private.h"

#include "records/sightings.h"

static bool stands(enum tl_item_state state)
{
    return state == TL_ITEM_POSTING || state == TL_ITEM_POSTED || state == TL_ITEM_RECORDED;
}

static const struct tl_bank_debt *debt_of(const struct tl_bank_items *all,
                                          const struct tl_share *share)
{
    return share->debt != TL_NO_DEBT ? &all->debts.debt[share->debt] : NULL;
}

static bool is_deposit(const struct tl_bank_items *all, const struct tl_choice *choice)
{
    for (size_t i = 1; i < choice->count; i++) {
        const struct tl_bank_debt *first = debt_of(all, &choice->share[0]);
        const struct tl_bank_debt *debt = debt_of(all, &choice->share[i]);

        if (strcmp(choice->share[i].payment, choice->share[0].payment) != 0 ||
            (first != NULL && debt != NULL && first->party != debt->party))
            return true;
    }
    return false;
}

/* Takes the share's part out of what is left, so that the parts add up. */
static int64_t part_of(int64_t *left, int64_t share, int64_t shares_left)
{
    const int64_t part = share >= shares_left
                             ? *left
                             : (int64_t)((double)*left * ((double)share / (double)shares_left));

    *left -= part;
    return part;
}

static void put_shares(struct tl_bank_session *b, const struct tl_bank_item *item,
                       struct tl_sighting row)
{
    const struct tl_choice *choice = &item->chosen;
    const bool exchanged = choice->currency != 0 && choice->currency != item->line.currency;
    int64_t gross = tl_choice_sum(choice);
    int64_t received = llabs(item->line.amount_minor);
    /* The ledger has an agency's commission, so it must not be booked as a fee too. */
    int64_t fee = strcmp(choice->reason, tl_item_remitted) == 0 ? 0 : choice->fee_minor;

    row.currency = exchanged ? choice->currency : item->line.currency;
    row.received_currency = exchanged ? item->line.currency : 0;
    for (size_t i = 0; i < choice->count; i++) {
        const struct tl_share *share = &choice->share[i];

        row.case_id = share->id;
        row.payment = share->payment;
        row.gross_minor = share->minor;
        row.fee_minor = part_of(&fee, share->minor, gross);
        row.received_minor = exchanged ? part_of(&received, share->minor, gross) : 0;
        row.linked = row.kind == TL_SIGHTED_PAYMENT ? !tl_item_owns(item, share)
                                                    : item->state == TL_ITEM_RECORDED;
        tl_sighting_put(b->records->db, &row);
        if (strcmp(choice->reason, tl_item_was_refunded) == 0) {
            struct tl_sighting refund = row;

            refund.kind = TL_SIGHTED_REFUND;
            tl_sighting_put(b->records->db, &refund);
        }
        gross -= share->minor;
    }
}

void tl_bank_session_write_sightings(struct tl_bank_session *b, const struct tl_bank_item *item)
{
    const bool credit = item->line.amount_minor > 0;
    const bool deposit = credit && is_deposit(&b->all, &item->chosen);
    char check[24] = "";

    if (item->released ||
        (!stands(item->state) && (item->attempt > 0 || item->manual || stands(item->was))))
        tl_sighting_drop(b->records->db, TL_ROUTE_BANK, item->id);
    if (!stands(item->state) || item->chosen.count == 0)
        return;
    /* A payment that only has the amount may be another check. */
    if (!deposit && strcmp(item->chosen.reason, tl_item_known_by_amount) != 0 &&
        tl_clues_check_number(&item->line) != 0)
        TL_FORMAT(check, "%" PRIu64, tl_clues_check_number(&item->line));
    put_shares(b, item,
               (struct tl_sighting){.route = TL_ROUTE_BANK,
                                    .id = item->id,
                                    .kind = credit                    ? TL_SIGHTED_PAYMENT
                                            : tl_item_is_refund(item) ? TL_SIGHTED_REFUND
                                                                      : TL_SIGHTED_REVERSAL,
                                    .day = item->line.booked_on,
                                    .reference = check,
                                    .deposit = deposit ? item->id : "",
                                    .named = item->names_invoice});
}
