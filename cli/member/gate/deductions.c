/* Stores deductions as holds, and ends those that the books or a payment have settled. */
#include "deductions.h"

#include "base/mem.h"
#include "reporting/table.h"

#include "tl/listing.h"

void tl_deduction_put(struct tl_records *records, const struct tl_id *debt, const char *entry,
                      int64_t minor)
{
    struct tl_debt_hold hold;

    TL_FORMAT(hold.subject, "%s %" PRId64, entry, minor);
    tl_stored_hold_end(records, TL_CAUSE_DEDUCTION_OPEN, debt, NULL);
    tl_stored_hold_put(
        records, &(struct tl_stored_hold){TL_CAUSE_DEDUCTION_OPEN, debt, hold.subject, "", 0});
}

/* The ledger may not have its payment yet. */
static bool receipt_stands(struct tl_records *records, struct tl_casebook *book,
                           const struct tl_debt_hold *hold)
{
    bool stands = false;
    TL_TEXT(entry, "%.*s", (int)strcspn(hold->subject, " "), hold->subject);

    TL_FIRST_ROW (row, records->db,
                  "SELECT case_id, payment FROM bank_share WHERE entry = ? AND choice = 0 ORDER BY"
                  " CASE WHEN case_id = ? THEN 0 ELSE 1 END LIMIT 1",
                  TL_VALUES(entry, TL_ID_TEXT(&hold->debt)))
        stands = tl_db_number(book->db,
                              "SELECT CAST(coalesce(sum(amount_minor), 1) AS BIGINT) FROM payment"
                              " WHERE case_id = ? AND payment = ?",
                              row->cell, 2, 1) > 0;
    return stands;
}

/* Without the fees and interest that only the ledger has. */
static int64_t owed_as_billed(struct tl_casebook *book, const struct tl_id *debt)
{
    int64_t owed = 0;

    TL_CASE_OF (c, book, TL_ID_TEXT(debt)) {
        const int64_t own = tl_listing_sums(c).own_minor;

        owed = tl_case_ended(c) ? 0 : tl_case_net(c) - (own > 0 ? own : 0);
    }
    return owed > 0 ? owed : 0;
}

int64_t tl_deduction_left(struct tl_records *records, struct tl_casebook *book,
                          const struct tl_debt_hold *hold)
{
    const int64_t taken = strtoll(hold->subject + strcspn(hold->subject, " "), NULL, 10);

    return receipt_stands(records, book, hold) ? tl_lesser(taken, owed_as_billed(book, &hold->debt))
                                               : 0;
}

static bool is_asked(struct tl_records *records, struct tl_casebook *book,
                     const struct tl_debt_hold *hold)
{
    return owed_as_billed(book, &hold->debt) > 0 &&
           tl_hold_override_until(records, TL_CAUSE_ADVICE_DIFFERS, &hold->debt) < book->closed_on;
}

void tl_deductions_review(struct tl_records *records, struct tl_casebook *book)
{
    static const enum tl_cause causes[] = {TL_CAUSE_DEDUCTION_OPEN, TL_CAUSE_ADVICE_DIFFERS};

    for (size_t k = 0; k < TL_COUNT(causes); k++) {
        const struct tl_debt_holds holds = tl_debt_holds_of(records, causes[k]);

        for (size_t i = 0; i < holds.count; i++) {
            const struct tl_debt_hold *hold = &holds.item[i];
            const bool stays =
                k == 0 ? tl_deduction_left(records, book, hold) > 0 : is_asked(records, book, hold);

            if (!stays && tl_db_status(book->db, NULL) == TL_OK)
                tl_stored_hold_end(records, causes[k], &hold->debt, hold->subject);
        }
        tl_mem_free(holds.item);
    }
}
