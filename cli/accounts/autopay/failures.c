/* Finds a debt's failed payment among card payments (cards/store.c) and debits. */
#include "failures.h"

#include "store.h"

#include "base/moment.h"
#include "base/today.h"
#include "tables/stored_numbers.h"

#include "tl/return_codes.h"
#include "tl/stored_values.h"

#define KEPT_DAYS 30
#define DAY_S     INT64_C(86400)

struct failure_search {
    struct tl_failed_payment failed;
    int64_t at_s;
};

bool tl_failure_is_ours(enum tl_failure failure)
{
    return failure >= TL_FAILURE_ACCOUNT;
}

const char *tl_failure_flag(enum tl_failure failure)
{
    static const char *const flags[] = {[TL_FAILURE_DECLINED] = "card_refused",
                                        [TL_FAILURE_EXPIRED] = "card_expired",
                                        [TL_FAILURE_AUTHENTICATION] = "card_unconfirmed",
                                        [TL_FAILURE_REFUSED] = "bank_refused",
                                        [TL_FAILURE_RETURNED] = "bank_returned",
                                        [TL_FAILURE_RETRIED] = "debit_retried",
                                        [TL_FAILURE_REVOKED] = "autopay_ended",
                                        [TL_FAILURE_ACCOUNT] = "our_fault",
                                        [TL_FAILURE_NETWORK] = "our_fault"};

    return (size_t)failure < TL_COUNT(flags) ? flags[failure] : NULL;
}

static struct tl_cell since_s(void)
{
    return tl_cell_int(tl_now_s() - KEPT_DAYS * DAY_S);
}

static enum tl_failure reason_of(struct tl_bytes code)
{
    const enum tl_return_class kind = tl_return_class(code);

    if (kind == TL_RETURN_DEATH)
        return TL_FAILURE_NONE;
    if (kind == TL_RETURN_FUNDS)
        return TL_FAILURE_RETRIED;
    return tl_return_reason(kind) == TL_REVERSAL_UNAUTHORISED ? TL_FAILURE_REVOKED
                                                              : TL_FAILURE_RETURNED;
}

static void take_debit(struct failure_search *f, const struct tl_db_row *row)
{
    const int32_t on = (int32_t)tl_row_int(row, "returned_on");

    if (f->failed.reason != TL_FAILURE_NONE && f->failed.on >= on)
        return;
    f->at_s = on * DAY_S - INT64_C(60) * tl_local_offset_min(on * DAY_S);
    f->failed = (struct tl_failed_payment){.reason = reason_of(tl_row_bytes(row, "code")),
                                           .on = on,
                                           .amount_minor = tl_row_int(row, "amount_minor"),
                                           .whole_minor = tl_row_int(row, "whole_minor")};
    TL_ROW_COPY(f->failed.id, row, "id");
}

/* Card payments come from the records, which know the time of day and what is pending. */
static int64_t paid_since(struct tl_db *db, struct tl_casebook *book, struct tl_cell debt,
                          const struct failure_search *f)
{
    int64_t sum = tl_db_number(
        book->db,
        "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM payment WHERE case_id = ? AND"
        " paid_day >= ? AND coalesce(payment, '') NOT LIKE '" TL_CARD_PREFIX "%'",
        TL_VALUES(debt, f->failed.on), 0);

    if (tl_debits_in_use(db))
        sum += tl_db_number(db,
                            "SELECT CAST(coalesce(sum(amount_minor), 0) AS INTEGER) FROM debit"
                            " WHERE case_id = ? AND settle_on >= ? AND state = " SQL_DEBIT_SENT
                            " AND posted = 0",
                            TL_VALUES(debt, f->failed.on), 0);
    sum += tl_db_number(
        db,
        "SELECT CAST(coalesce(sum(s.amount_minor), 0) AS INTEGER) FROM card_share s JOIN"
        " card_checkout c ON c.id = s.checkout WHERE s.case_id = ? AND c.id <> ? AND c.state IN"
        " (1, 4) AND c.charged_back_minor = 0 AND (c.made_s > ? OR c.paid_s > ?)",
        TL_VALUES(debt, f->failed.id, f->at_s, f->at_s), 0);
    return sum;
}

struct tl_failed_payment tl_failed_payment_of(struct tl_db *records, struct tl_casebook *book,
                                              const struct tl_id *case_id)
{
    const struct tl_cell debt = tl_cell_text(TL_ID_TEXT(case_id));
    struct failure_search f = {.at_s = 0};

    TL_FIRST_ROW (
        row, records,
        "SELECT c.id, f.reason, f.at_s, f.back_minor, s.amount_minor, c.debtor,"
        " c.automatic, c.made_s, (SELECT CAST(sum(w.amount_minor) AS BIGINT) FROM card_share w"
        " WHERE w.checkout = c.id) AS whole_minor FROM card_share s JOIN card_checkout c ON c.id ="
        " s.checkout JOIN card_failure f ON f.checkout = c.id WHERE s.case_id = ? AND"
        " f.at_s >= ? ORDER BY f.at_s DESC, c.made_s DESC, c.id LIMIT 1",
        TL_VALUES(debt, since_s())) {
        const int64_t amount = tl_row_int(row, "back_minor");

        f.at_s = tl_row_int(row, "at_s");
        f.failed = (struct tl_failed_payment){
            .reason = (enum tl_failure)tl_row_int(row, "reason"),
            .on = tl_moment_of(f.at_s, tl_local_offset_min(f.at_s)).date,
            .amount_minor = amount > 0 && amount < tl_row_int(row, "amount_minor")
                                ? amount
                                : tl_row_int(row, "amount_minor"),
            .debtor = (uint8_t)tl_row_int(row, "debtor"),
            .charge = tl_row_int(row, "automatic") != 0 && amount == 0,
            .made_s = tl_row_int(row, "made_s")};
        f.failed.whole_minor =
            f.failed.charge ? tl_row_int(row, "whole_minor") : f.failed.amount_minor;
        TL_ROW_COPY(f.failed.id, row, "id");
    }
    if (tl_debits_in_use(records))
        TL_FIRST_ROW (row, records,
                      "SELECT id, code, returned_on, amount_minor, whole_minor FROM debit WHERE "
                      "case_id = ? AND"
                      " amount_minor > 0 AND state = " SQL_DEBIT_RETURNED
                      " AND returned_on >= ? ORDER BY returned_on DESC, serial DESC LIMIT 1",
                      TL_VALUES(debt, tl_today() - KEPT_DAYS))
            take_debit(&f, row);
    if (f.failed.reason == TL_FAILURE_NONE ||
        paid_since(records, book, debt, &f) >= f.failed.amount_minor)
        return (struct tl_failed_payment){.reason = TL_FAILURE_NONE};
    f.failed.new_card =
        tl_db_number(
            records,
            "SELECT count(*) FROM card_mandate WHERE case_id = ? AND state = " SQL_MANDATE_ACTIVE
            " AND made_s > ?",
            TL_VALUES(debt, f.at_s), 0) > 0;
    return f.failed;
}

struct tl_json *tl_failed_payment_cases(struct tl_db *records)
{
    struct tl_json *cases = tl_json_object();

    TL_EACH_ROW (row, records,
                 "SELECT s.case_id FROM card_failure f JOIN card_share s ON s.checkout ="
                 " f.checkout WHERE f.at_s >= ? ORDER BY s.case_id",
                 TL_VALUES(since_s()))
        tl_json_set_bool(cases, tl_cell_chars(row->cell), true);
    if (tl_debits_in_use(records))
        TL_EACH_ROW (row, records,
                     "SELECT case_id FROM debit WHERE state = " SQL_DEBIT_RETURNED
                     " AND returned_on >= ? ORDER BY case_id",
                     TL_VALUES(tl_today() - KEPT_DAYS))
            tl_json_set_bool(cases, tl_cell_chars(row->cell), true);
    return cases;
}
