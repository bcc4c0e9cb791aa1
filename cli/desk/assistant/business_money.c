/* Prepares a business's promises, and looks for the payments that it reports. */
#include "private.h"

#include "bank_files/statement.h"
#include "workspace/inside.h"

#define UNDATED_DAYS 30 /* in which a payment without a day is looked for */
#define EARLY_DAYS   3  /* by which a customer may be wrong about the day */

static const struct tl_json *debt_at(const struct tl_business_email *b, size_t i)
{
    return tl_json_at(b->debts, i);
}

/* Those of a set that are open, or those that are not. */
static struct tl_invoice_set those(const struct tl_business_email *b,
                                   const struct tl_invoice_set *set, bool open)
{
    struct tl_invoice_set part = {{false}};

    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        part.has[i] = set->has[i] && tl_json_has_str(debt_at(b, i), "state", "open") == open;
    return part;
}

/* A sum in the answer has one currency. */
static bool is_mixed(const struct tl_business_email *b)
{
    int64_t currency = 0;

    for (size_t i = 0; i < tl_json_count(b->debts); i++) {
        const int64_t own = tl_json_get_int(debt_at(b, i), "currency");

        if (!b->said.paid.has[i] && !b->said.promised.has[i])
            continue;
        if (currency != 0 && own != currency)
            return true;
        currency = own;
    }
    return false;
}

/* ---- promises ---- */

/* With one item for each day. */
static void list_promises(struct tl_business_email *b, const char *list, struct tl_invoice_set left)
{
    for (size_t first = 0; first < tl_json_count(b->debts); first++) {
        const int32_t day = b->said.promised_on[first];
        struct tl_invoice_set same = {{false}};

        if (!left.has[first])
            continue;
        for (size_t i = first; i < tl_json_count(b->debts); i++) {
            same.has[i] = left.has[i] && b->said.promised_on[i] == day;
            left.has[i] &= !same.has[i];
        }
        if (day != TL_DATE_NONE)
            (void)tl_business_list(b, list, &same, day);
        else
            tl_json_set(b->view, "asks_day", tl_business_numbers(b, &same));
    }
}

static enum tl_status prepare_promises(struct tl_business_email *b, struct tl_why *why)
{
    const struct tl_invoice_set open = those(b, &b->said.promised, true);
    const size_t before = tl_json_count(b->h->prepared);
    enum tl_status status = TL_OK;

    /* They may be about to pay twice. */
    if (tl_invoice_set_count(&open) < tl_invoice_set_count(&b->said.promised) && !b->h->confirmed &&
        (tl_invoice_set_count(&open) == 0 || b->said.names_amount)) {
        TL_LEAVE_TO_STAFF(b->h, "The customer promises to pay an invoice that is already paid.");
        return TL_OK;
    }
    for (size_t i = 0; i < tl_json_count(b->debts) && status == TL_OK; i++)
        if (open.has[i])
            status = tl_prepare_promise(b->h, debt_at(b, i), b->said.promised_on[i], 0, why);
    list_promises(
        b, b->h->confirmed || tl_json_count(b->h->prepared) == before ? "promises" : "will_pay",
        open);
    return status;
}

/* ---- "already paid" ---- */

struct search {
    struct tl_business_email *b;
    struct tl_invoice_set open;
    int64_t minor;
    int32_t from_on;
    char entry[24]; /* of that amount, in the bank inbox */
};

/* An equal amount proves nothing, so a person decides. */
static void search_inbox(struct search *s, int64_t currency)
{
    TL_EACH_ROW (row, s->b->h->records->db,
                 "SELECT id FROM bank_entry WHERE state = 'waiting' AND booked_on >= ? AND"
                 " amount_minor = ? AND currency = ? AND kind = ?",
                 TL_VALUES(s->from_on, s->minor, currency, TL_LINE_MONEY)) {
        TL_ROW_COPY(s->entry, row, "id");
        break;
    }
}

/* Such money may be the payment, short or on the wrong invoice. */
static bool has_other_money(const struct search *s, struct tl_casebook *book)
{
    const struct tl_business_email *b = s->b;
    bool found = false;

    for (size_t i = 0; i < tl_json_count(b->debts) && !found; i++) {
        const struct tl_cell cells[] = {tl_cell_text(tl_json_get_str(debt_at(b, i), "case")),
                                        tl_cell_int(s->from_on)};
        const int64_t minor = tl_db_number(book->db,
                                           "SELECT CAST(sum(amount_minor) AS BIGINT) FROM payment "
                                           "WHERE case_id = ? AND paid_day >= ?",
                                           cells, 2, 0);

        found = (minor > 0 && (s->open.has[i] || (!b->said.paid.has[i] && minor == s->minor))) ||
                (s->open.has[i] &&
                 tl_db_number(b->h->records->db, "SELECT 1 FROM bank_pause WHERE case_id = ?",
                              cells, 1, 0) != 0);
    }
    return found;
}

static void await_payment(const struct search *s, struct tl_casebook *book)
{
    struct tl_business_email *b = s->b;

    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        if (s->open.has[i])
            tl_prepare_payment(b->h, book, debt_at(b, i));
    if (b->h->confirmed)
        tl_json_set(b->view, "awaited", tl_business_numbers(b, &s->open));
    else
        (void)tl_business_list(b, "has_paid", &s->open, TL_DATE_NONE);
}

static enum tl_status find_payment(struct tl_business_email *b, struct tl_why *why)
{
    const struct tl_invoice_set closed = those(b, &b->said.paid, false);
    struct search s = {.b = b,
                       .open = those(b, &b->said.paid, true),
                       .from_on = b->said.paid_on != TL_DATE_NONE ? b->said.paid_on - EARLY_DAYS
                                                                  : b->today - UNDATED_DAYS};
    struct tl_casebook *book;
    int64_t currency = 0;
    const enum tl_status status = tl_workspace_book(b->h->ws, &book, why);

    tl_json_set(b->view, "received", tl_business_numbers(b, &closed));
    if (status != TL_OK || tl_invoice_set_count(&s.open) == 0)
        return status;
    for (size_t i = 0; i < tl_json_count(b->debts); i++) {
        if (!s.open.has[i])
            continue;
        s.minor += tl_json_get_int(debt_at(b, i), "owed_minor");
        currency = tl_json_get_int(debt_at(b, i), "currency");
    }
    search_inbox(&s, currency);
    if (s.entry[0] != '\0')
        TL_LEAVE_TO_STAFF(b->h, "The bank entry %.8s may be this payment; see the bank inbox.",
                          s.entry);
    else if (has_other_money(&s, book))
        TL_LEAVE_TO_STAFF(b->h, "Money from this customer has arrived, but has not paid these "
                                "invoices in full.");
    else if (b->said.paid_long_ago)
        TL_LEAVE_TO_STAFF(b->h, "Neither the ledger nor the bank inbox has this payment, and it "
                                "should have arrived by now.");
    else
        await_payment(&s, book);
    return tl_db_status(book->db, why);
}

enum tl_status tl_business_pay(struct tl_business_email *b, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (!b->said.terms_clear || is_mixed(b)) {
        b->h->for_person = true;
        return TL_OK;
    }
    if (tl_invoice_set_count(&b->said.paid) > 0)
        status = find_payment(b, why);
    return status == TL_OK && tl_invoice_set_count(&b->said.promised) > 0 ? prepare_promises(b, why)
                                                                          : status;
}
