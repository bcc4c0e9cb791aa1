/* Records a business's promises, and looks for the payments that it reports. */
#include "private.h"

#include "bank_files/statement.h"
#include "base/mem.h"
#include "workspace/inside.h"

#include "tl/offers.h"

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

static bool was_planned(const struct tl_business_email *b, const char *act, size_t i)
{
    const struct tl_json *did = tl_json_get(b->h->reply.ask.notes, "did");

    TL_EACH_ITEM (item, did)
        if (tl_json_has_str(item, "act", act) &&
            tl_json_has_str(item, "case", tl_json_get_str(debt_at(b, i), "case")))
            return true;
    return false;
}

/* Lends the new act. */
static struct tl_json *plan_in(struct tl_business_email *b, const char *list, const char *act,
                               size_t i)
{
    struct tl_json *notes = b->h->reply.ask.notes;
    struct tl_json *did = tl_json_keep(tl_json_get(notes, list));
    struct tl_json *one = tl_json_object();

    did = did != NULL ? did : tl_json_array();
    tl_json_set_str(one, "act", act);
    tl_json_set_str(one, "case", tl_json_get_str(debt_at(b, i), "case"));
    TL_SET(one, TL_STR("number", b->debt[i].number), TL_STR("state", TL_ACT_PLANNED));
    tl_json_add(did, one);
    tl_json_set(notes, list, did);
    return one;
}

/* ---- promises ---- */

/* NULL: the ledger takes it.  *known: it has that promise already. */
static const char *obstacle_to(const struct tl_arranged *now, int32_t day, bool *known)
{
    *known = day != TL_DATE_NONE && now->promise_on == day && now->promise_minor >= now->owed_minor;
    if (now->barrier != TL_MENU_OPEN)
        return "it is disputed or on hold";
    if (now->kind != TL_ARRANGED_NONE)
        return "it has a payment arrangement";
    if (now->promise_on != TL_DATE_NONE && !*known)
        return "it has another promise";
    if (now->promise_until_on == TL_DATE_NONE && !*known)
        return "an earlier promise was broken";
    return day != TL_DATE_NONE && day < now->today ? "the day has passed" : NULL;
}

static enum tl_status check_promises(struct tl_business_email *b, const struct tl_invoice_set *open,
                                     struct tl_invoice_set *fresh, struct tl_why *why)
{
    struct tl_arranged *now = tl_mem_new(1, sizeof *now);
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < tl_json_count(b->debts) && status == TL_OK; i++) {
        const struct tl_id id = tl_heard_case(debt_at(b, i));
        const char *obstacle = NULL;
        bool known = true;

        if (!open->has[i] || was_planned(b, TL_DID_PROMISE, i))
            continue;
        status = tl_arranged_of(b->h->ws, &id, now, why);
        if (status == TL_OK)
            obstacle = tl_json_get(debt_at(b, i), "past_due_minor") != NULL
                           ? "it is a loan, so the amount is unclear"
                           : obstacle_to(now, b->said.promised_on[i], &known);
        if (obstacle != NULL)
            TL_BUSINESS_STUCK(b, "No promise was recorded, because of %s: %s.", b->debt[i].number,
                              obstacle);
        fresh->has[i] = !known && b->said.promised_on[i] != TL_DATE_NONE;
    }
    tl_mem_free(now);
    return status;
}

static void tell_promises(struct tl_business_email *b, struct tl_invoice_set left)
{
    for (size_t first = 0; first < tl_json_count(b->debts); first++) {
        const int32_t day = b->said.promised_on[first];
        struct tl_invoice_set same = {{false}};
        char words[TL_DATE_WORDS];
        struct tl_json *item;

        for (size_t i = first; i < tl_json_count(b->debts) && (left.has[first] || same.has[first]);
             i++) {
            same.has[i] = left.has[i] && b->said.promised_on[i] == day;
            left.has[i] &= !same.has[i];
        }
        if (!same.has[first])
            continue;
        if (day == TL_DATE_NONE || !tl_date_words(words, TL_DATE(day), b->language, false)) {
            tl_json_set(b->view, "asks_day", tl_business_numbers(b, &same));
            continue;
        }
        item = TL_OBJECT(TL_TREE("invoices", tl_business_numbers(b, &same)), TL_STR("day", words));
        tl_business_list(b, "promises", item);
    }
}

static void list_promises(struct tl_business_email *b, const char *list,
                          const struct tl_invoice_set *set)
{
    for (size_t i = 0; i < tl_json_count(b->debts); i++) {
        struct tl_json *act = set->has[i] ? plan_in(b, list, TL_DID_PROMISE, i) : NULL;

        if (act == NULL)
            continue;
        tl_json_set_str(act, "day", TL_DATE(b->said.promised_on[i]));
        tl_json_set_int(act, "amount_minor", tl_debtor_debt_promisable(debt_at(b, i)));
        tl_json_set_bool(act, TL_ACT_BY_BUSINESS, true);
    }
}

void tl_business_suggest_promises(struct tl_business_email *b)
{
    struct tl_invoice_set dated = those(b, &b->said.promised, true);

    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        dated.has[i] &= b->said.promised_on[i] != TL_DATE_NONE &&
                        b->said.promised_on[i] >= b->today &&
                        tl_debtor_debt_promisable(debt_at(b, i)) > 0;
    if (tl_json_get(b->h->reply.ask.notes, TL_NOTE_PROMISES) == NULL)
        list_promises(b, TL_NOTE_PROMISES, &dated);
}

static enum tl_status plan_promises(struct tl_business_email *b, struct tl_why *why)
{
    const struct tl_invoice_set open = those(b, &b->said.promised, true);
    struct tl_invoice_set fresh = {{false}};
    const bool was_stuck = b->stuck;
    enum tl_status status;

    /* They may be about to pay twice. */
    if (tl_invoice_set_count(&open) < tl_invoice_set_count(&b->said.promised) &&
        (tl_invoice_set_count(&open) == 0 || b->said.names_amount)) {
        TL_BUSINESS_STUCK(b, "The customer promises to pay an invoice that is already paid.");
        return TL_OK;
    }
    b->stuck = false;
    status = check_promises(b, &open, &fresh, why);
    if (status == TL_OK && !b->stuck)
        list_promises(b, "did", &fresh);
    b->stuck |= was_stuck;
    tell_promises(b, open);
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

/* Another pause would also put off the call that is due if the payment never comes. */
static void await_payment(struct search *s, struct tl_casebook *book)
{
    struct tl_business_email *b = s->b;
    bool overdue = b->said.paid_long_ago;

    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        overdue |= s->open.has[i] && !was_planned(b, TL_DID_SAYS_PAID, i) &&
                   tl_db_number(book->db,
                                "SELECT 1 FROM next_step WHERE case_id = ? AND says_paid_until IS"
                                " NOT NULL",
                                TL_VALUES(tl_json_get_str(debt_at(b, i), "case")), 0) != 0;
    if (overdue) {
        TL_BUSINESS_STUCK(b,
                          "Neither the ledger nor the bank inbox has this payment, and it should "
                          "have arrived by now.");
        return;
    }
    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        if (s->open.has[i] && !was_planned(b, TL_DID_SAYS_PAID, i))
            (void)plan_in(b, "did", TL_DID_SAYS_PAID, i);
    tl_json_set(b->view, "awaited", tl_business_numbers(b, &s->open));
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
        TL_BUSINESS_STUCK(b, "The bank entry %.8s may be this payment; see the bank inbox.",
                          s.entry);
    else if (has_other_money(&s, book))
        TL_BUSINESS_STUCK(b, "Money from this customer has arrived, but has not paid these "
                             "invoices in full.");
    else
        await_payment(&s, book);
    return tl_db_status(book->db, why);
}

enum tl_status tl_business_pay(struct tl_business_email *b, struct tl_why *why)
{
    const struct tl_json *notes = b->h->reply.ask.notes;
    enum tl_status status = tl_invoice_set_count(&b->said.paid) > 0 ? find_payment(b, why) : TL_OK;

    if (status == TL_OK && tl_invoice_set_count(&b->said.promised) > 0)
        status = plan_promises(b, why);
    if (status != TL_OK || tl_json_get(notes, "did") == NULL)
        return status;
    tl_db_reset(b->h->records->db);
    status = tl_analysis_keep(b->h, NULL, why);
    if (status == TL_OK)
        status = tl_acts_do(b->h, why);
    TL_EACH_ITEM (item, tl_json_get(notes, "did"))
        b->stuck |= tl_json_has_str(item, "state", TL_ACT_FAILED);
    return status;
}
