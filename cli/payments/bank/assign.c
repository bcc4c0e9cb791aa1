/* Posts an entry of the inbox where a person says. */
#include "private.h"

#include "actions/booked.h"
#include "base/mem.h"
#include "base/tell.h"
#include "reporting/posting.h"

#define DIGITS "0123456789"

struct target {
    struct tl_id *id; /* the invoice's, or all of the customer's */
    size_t count;
    int64_t minor; /* 0: not stated */
    uint32_t currency;
    bool customer;
    struct tl_bank_key entry; /* instead of the rest, for a return */
};

struct assignment {
    struct tl_bank_decision_session d;
    const struct tl_bank_assign_request *request;
    struct target *target;
    size_t debts; /* of all targets */
    struct tl_payout_terms terms;
    struct tl_bank_line worth; /* the entry's line, in the currency of the terms */
    bool all_known;            /* the targets only repeat the named payments */
};

/* ---- targets ---- */

/* People leave out an invoice's prefix, and type its letters in any case.  The caller gets the id
 * of the one invoice that the text can mean; NULL if it is some number as it stands, or fits none.
 */
static char *invoice_like(struct assignment *a, const char *typed)
{
    struct tl_db *book = a->d.b.book->db;
    const size_t len = strlen(typed);
    TL_SCOPED char *first = NULL;
    char *id = NULL;

    if (tl_db_number(book,
                     "SELECT 1 FROM name WHERE number = ? UNION ALL SELECT 1 FROM name WHERE"
                     " customer = ? UNION ALL SELECT 1 FROM name WHERE case_id = ? LIMIT 1",
                     TL_VALUES(typed, typed, typed), 0) != 0)
        return NULL;
    TL_EACH_ROW (row, book,
                 "SELECT n.case_id, n.number FROM name n CROSS JOIN case_now c WHERE"
                 " lower(substr(n.number, length(n.number) + 1 - ?)) = lower(CAST(? AS TEXT)) AND"
                 " c.case_id = n.case_id AND c.party <> 0 AND c.undone = 0 AND c.charged_minor <> 0"
                 " ORDER BY n.number",
                 TL_VALUES((int64_t)len, typed)) {
        const char *number = tl_cell_chars(tl_row_cell(row, "number"));
        const size_t prefix = strlen(number) - len;

        if (prefix > 0 && (strspn(typed, DIGITS) != len || strcspn(number, DIGITS) != prefix))
            continue;
        if (id != NULL) {
            tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets",
                             "'%s' may be '%s' or '%s'; enter the whole number",
                             TL_BRIEF(60, typed), first, number);
            break;
        }
        first = tl_text_copy(number);
        id = tl_cell_dup(tl_row_cell(row, "case_id"));
    }
    return id;
}

static void target_find(struct assignment *a, const struct tl_bank_target *typed,
                        struct target *out)
{
    TL_SCOPED char *like = NULL;
    struct tl_target target = {.name = typed->name,
                               .currency = tl_terms_currency(&a->d, a->request, typed)};
    struct tl_action_session act;

    if (tl_deciding_find(&a->d, typed->name, &out->entry) == 1)
        return;
    out->entry.id[0] = '\0';
    like = a->d.status == TL_OK ? invoice_like(a, typed->name) : NULL;
    if (a->d.status != TL_OK)
        return;
    target.name = like != NULL ? like : typed->name;
    tl_act_open(&act, a->d.b.ws, &target, a->d.why);
    act.former = true;
    if (a->request->target_count == 1)
        tl_act_find_payer(&act);
    else /* a parent's jobs may be named beside it */
        tl_act_find(&act, TL_TARGET_EITHER);
    out->minor =
        tl_act_amount(&act, &(struct tl_amount){typed->amount, typed->amount_minor}, false);
    out->currency = act.currency;
    out->customer = act.whole;
    out->id = tl_texts_room(&a->d.b.all.debts.pool, act.debts * sizeof *out->id);
    for (size_t i = 0; i < act.debts; i++)
        if (!act.whole || !act.debt[i].former)
            out->id[out->count++] = act.debt[i].c.id;
    for (size_t i = 0; i < out->count; i++)
        tl_case_ids_add(&a->d.b.wanted, &out->id[i]);
    a->debts += out->count;
    a->d.status = tl_act_free(&act);
    if (a->d.status != TL_OK && a->request->currency == NULL && a->d.why->field != NULL &&
        strcmp(a->d.why->field, "currency") == 0)
        a->d.why->field = "rate";
}

static void request_check(struct assignment *a)
{
    const struct tl_bank_assign_request *r = a->request;

    if ((r->candidate == 0) == (r->target_count == 0 && r->same_as == NULL))
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets",
                         "name either a candidate, or invoices or a customer");
    if (r->again && r->target_count == 0)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets", "another payment needs its invoices");
    if (r->candidate != 0 && r->rest_aside)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets", "a candidate leaves no rest");
    if (r->candidate != 0 && r->listed != TL_PAY_LISTED_UNKNOWN)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets",
                         "a candidate says by itself whether a list has shown it");
    if (r->candidate != 0 && tl_terms_given(r))
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets",
                         "a fee or a rate needs the invoices, and no candidate");
    if (r->once && r->payer != NULL)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "a payer is either remembered or not");
}

static struct tl_fit fit_of(struct assignment *a, const struct target *target)
{
    struct tl_bank_items *all = &a->d.b.all;
    struct tl_fit fit = {.all = all, .on = a->d.item->line.booked_on, .reason = ""};

    fit.debt = (struct tl_bank_debt **)tl_texts_room(&all->debts.pool,
                                                     target->count * sizeof(struct tl_bank_debt *));
    for (size_t i = 0; i < target->count; i++) {
        const uint32_t debt = tl_bank_debt_find(&all->debts, &target->id[i]);

        if (debt != TL_NO_DEBT)
            fit.debt[fit.count++] = &all->debts.debt[debt];
    }
    if (fit.count == 0)
        tl_deciding_fail(&a->d, TL_ERR_NOT_FOUND, "targets", "that is none of your debts");
    return fit;
}

/* ---- credits ---- */

static int64_t owed_by(const struct tl_fit *fit)
{
    int64_t owed = 0;

    for (size_t i = 0; i < fit->count && owed < TL_AMOUNT_MAX; i++)
        owed += tl_fit_whole(fit->debt[i], fit->on);
    return owed;
}

/* A customer's share is spread over what was open before the other shares. */
static void check_apart(struct assignment *a, size_t customer)
{
    const struct target *whole = &a->target[customer];

    for (size_t i = 0; i < a->request->target_count; i++)
        for (size_t k = 0; i != customer && a->target[i].count > 0 && k < whole->count; k++)
            if (memcmp(a->target[i].id[0].b, whole->id[k].b, TL_ID_BYTES) == 0)
                tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL,
                                 "'%s' includes '%s'; name the invoices instead of the customer",
                                 a->request->targets[customer].name, a->request->targets[i].name);
}

/* It keeps all debts if no undisputed one is open. */
static void keep_undisputed(struct tl_fit *fit)
{
    size_t kept = 0;

    for (size_t i = 0; i < fit->count; i++)
        if (!fit->debt[i]->disputed && tl_fit_whole(fit->debt[i], fit->on) > 0)
            fit->debt[kept++] = fit->debt[i];
    if (kept > 0)
        fit->count = kept;
}

static void give(struct tl_choice *choice, const struct tl_fit *fit, bool customer)
{
    struct tl_choice found[TL_CANDIDATES];

    if (!customer || tl_fit_sets(fit, found) != 1)
        found[0] = tl_fit_spread(fit, customer ? NULL : fit->debt[0]);
    if (found[0].count == 0) /* nothing is open: it is the customer's credit */
        tl_choice_give(choice, fit->all, fit->debt[fit->count - 1u], fit->minor);
    for (size_t i = 0; i < found[0].count; i++)
        tl_choice_give(choice, fit->all, &fit->all->debts.debt[found[0].share[i].debt],
                       found[0].share[i].minor);
}

static void check_rest(struct assignment *a, int64_t left)
{
    char money[TL_MONEY_TEXT];

    (void)tl_money_text(money, left < 0 ? -left : left, a->terms.currency, TL_MONEY_FULL);
    if (left < 0)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "fee", "the amounts are %s more than the entry",
                         money);
    else if (left > 0 && !a->request->rest_aside)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "rest_aside", "%s of the entry is left over", money);
    else if (left == 0 && a->request->rest_aside)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "nothing is left to set aside");
}

/* What a rate is checked against; 0: nothing, as when recorded payments take a part. */
static int64_t owed_for_rate(struct assignment *a, const struct tl_choice *known)
{
    int64_t owed = 0;

    if (a->request->rate == NULL || known->count > 0)
        return 0;
    for (size_t i = 0; i < a->request->target_count; i++) {
        const struct tl_fit fit = fit_of(a, &a->target[i]);

        owed += owed_by(&fit);
    }
    return owed;
}

static void terms_find(struct assignment *a, const struct tl_choice *known)
{
    const bool targets = a->request->target_count > 0;
    const uint32_t currency = targets            ? a->target[0].currency
                              : known->count > 0 ? known->currency
                                                 : a->d.key.currency;
    int64_t stated = 0;
    bool all_stated = true;

    for (size_t i = 0; i < a->request->target_count; i++) {
        if (a->target[i].entry.id[0] != '\0')
            tl_deciding_fail(&a->d, TL_ERR_NOT_FOUND, "targets", "that is none of your debts");
        if (a->target[i].currency != a->target[0].currency)
            tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets",
                             "the debts are in different currencies");
        all_stated = all_stated && a->target[i].minor > 0;
        stated += a->target[i].minor;
    }
    if (known->count > 0 && known->currency != currency)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL,
                         "the named payments and the debts are in different currencies");
    if (!targets)
        stated = tl_choice_sum(known);
    if (a->d.status == TL_OK)
        a->terms = tl_terms_of(&a->d, a->request, currency, all_stated ? stated : 0,
                               owed_for_rate(a, known));
    if (a->d.status != TL_OK || currency == a->worth.currency)
        return;
    a->worth.currency = currency;
    a->worth.fee_minor = a->terms.fee_minor;
    a->worth.amount_minor = a->terms.gross_minor - a->terms.fee_minor;
}

/* A currency also keeps a fee of 0 from being taken for the line's. */
static void terms_apply(const struct assignment *a, struct tl_choice *choice)
{
    const struct tl_bank_line *line = &a->d.item->line;

    choice->fee_minor = a->terms.fee_minor;
    if (a->terms.currency != line->currency || (a->terms.fee_minor == 0 && line->fee_minor != 0))
        choice->currency = a->terms.currency;
}

static struct tl_choice divide(struct assignment *a, int64_t known_minor)
{
    const struct tl_bank_assign_request *r = a->request;
    struct tl_choice choice = tl_choice_new(&a->d.b.all, a->debts, "a person's choice", true);
    int64_t left = a->terms.gross_minor - known_minor;
    size_t last = r->target_count; /* without an amount: it takes the rest */

    for (size_t i = 0; i < r->target_count; i++) {
        left -= a->target[i].minor;
        last = a->target[i].minor == 0 && !r->rest_aside ? i : last;
    }
    for (size_t i = 0; i < r->target_count && a->d.status == TL_OK && left >= 0; i++) {
        struct tl_fit fit = fit_of(a, &a->target[i]);

        if (a->target[i].customer) {
            check_apart(a, i);
            keep_undisputed(&fit);
        }
        fit.minor = a->target[i].minor;
        if (fit.minor == 0) {
            fit.minor = i == last || owed_by(&fit) > left ? left : owed_by(&fit);
            left -= fit.minor;
        }
        if (fit.minor == 0)
            tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets", "nothing would go to '%s'",
                             r->targets[i].name);
        if (a->d.status == TL_OK)
            give(&choice, &fit, a->target[i].customer);
    }
    check_rest(a, left);
    terms_apply(a, &choice);
    if (r->rest_aside)
        choice.reason = "a person's choice; the rest is set aside";
    return choice;
}

static bool is_one_party(const struct tl_bank_debts *d, const struct tl_choice *choice)
{
    for (size_t i = 1; i < choice->count; i++)
        if (d->debt[choice->share[i].debt].party != d->debt[choice->share[0].debt].party)
            return false;
    return true;
}

static void check_words(struct assignment *a)
{
    struct tl_tokens text;
    struct tl_tokens words;

    tl_tokens_read(&text, a->d.item->line.payer);
    tl_tokens_add(&text, a->d.item->line.text);
    tl_tokens_read(&words, a->request->payer);
    if (!tl_tokens_have(&text, &words))
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "the entry does not have the words '%s'",
                         TL_BRIEF(100, a->request->payer));
    tl_tokens_of_name(&words);
    if (words.len < TL_NAME_MIN || (words.count == 1 && words.token[0].digits))
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "'%s' is too little to know a payer by",
                         TL_BRIEF(100, a->request->payer));
}

static void remember(struct assignment *a)
{
    struct tl_bank_session *b = &a->d.b;
    const struct tl_bank_item *item = a->d.item;
    const char *words = a->request->payer != NULL ? a->request->payer : item->line.payer;
    const bool one = is_one_party(&b->all.debts, &item->chosen);
    struct tl_clues *clues;

    if (a->request->payer != NULL)
        check_words(a);
    if (a->request->payer != NULL && !one)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "a payer is remembered for one customer only");
    if (a->request->once || !one || a->d.status != TL_OK)
        return;
    clues = tl_mem_new(1, sizeof *clues);
    tl_clues_find(clues, &b->all.debts, &item->line);
    if (words[0] != '\0' || item->line.payer_account[0] != '\0')
        tl_bank_session_keep_payer(b, item, words);
    else if (clues->payers == 0)
        tl_inform(tl_workspace_listener(b->ws), "payer",
                  "the bank names no payer apart from the text, so none is remembered");
    tl_mem_free(clues);
}

/* ---- candidates ---- */

static const struct tl_choice *candidate_of(struct assignment *a)
{
    const struct tl_bank_item *item = a->d.item;
    const uint32_t number = a->request->candidate;
    const struct tl_choice *choice =
        number <= item->candidates ? &item->candidate[number - 1u] : NULL;

    if (choice == NULL)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "inbox", "the entry has no candidate %u",
                         (unsigned)number);
    else if (a->request->stamp != NULL &&
             strcmp(a->request->stamp, tl_choice_stamp(choice).text) != 0)
        tl_deciding_fail(&a->d, TL_ERR_STALE, "inbox",
                         "the suggestion has changed since it was shown");
    else if (strcmp(choice->reason, tl_item_no_payment) == 0)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "no_payment",
                         "that candidate has no payment to reverse");
    for (size_t i = 0; choice != NULL && i < choice->count; i++)
        if (choice->share[i].debt == TL_NO_DEBT)
            tl_deciding_fail(&a->d, TL_ERR_NOT_FOUND, NULL, "that debt is no longer yours");
    return a->d.status == TL_OK ? choice : NULL;
}

/* ---- lists ---- */

/* A candidate is the answer if the inbox has offered both. */
static void heed_lists(struct assignment *a, struct tl_choice *choice)
{
    const struct tl_bank_item *item = a->d.item;
    const enum tl_pay_listed answer = a->request->listed;
    struct tl_choice listed;
    const enum tl_listed found = tl_listed_find(&a->d.b.all, item, choice, &listed);

    if (answer == TL_PAY_LISTED_YES && !tl_listed_find_told(&a->d.b.all, item, choice, &listed)) {
        tl_deciding_fail(&a->d, TL_ERR_CONFLICT, "unlisted",
                         "no list has a decrease that fits and that no other payment explains");
    } else if (answer == TL_PAY_LISTED_YES ||
               (found == TL_LISTED_EITHER && answer != TL_PAY_LISTED_NO)) {
        listed.reason = choice->reason;
        listed.fee_minor = choice->fee_minor;
        listed.currency = choice->currency;
        *choice = listed;
    } else if (found == TL_LISTED_NOWHERE) {
        return;
    } else if (answer == TL_PAY_LISTED_NO ||
               (a->request->candidate != 0 && tl_listed_offered(item) != NULL)) {
        choice->reason = tl_item_not_listed;
    } else {
        tl_deciding_ask_about_list(&a->d, listed.listed_on);
    }
}

/* The contract reads lists by amounts and days, whatever a person knows. */
static void warn_of_lists(const struct assignment *a, const struct tl_choice *choice)
{
    const struct tl_listener *listener = tl_workspace_listener(a->d.b.ws);
    const struct tl_bank_debts *d = &a->d.b.all.debts;
    const int32_t booked_on = a->d.item->line.booked_on;
    const bool early = choice->listed_on != 0 && choice->listed_on < booked_on;
    const int32_t on = early ? choice->listed_on : booked_on;
    const bool in_list = choice->listed_on != 0 || a->request->listed == TL_PAY_LISTED_YES;

    for (size_t i = 0; i < choice->count && !tl_bank_lists_cover(d, booked_on); i++) {
        const struct tl_bank_debt *debt = &d->debt[choice->share[i].debt];
        const struct tl_bank_debt *absorber = tl_listed_absorber(d, &choice->share[i], on);

        if (absorber != NULL && !absorber->is_credit)
            tl_warn(listener, NULL,
                    "the decrease of '%s' was taken for the payment on '%s', which stays owed "
                    "until a list shows that payment",
                    debt->number, absorber->number);
        else if (!in_list && tl_bank_debt_fall(debt, on) >= choice->share[i].minor &&
                 (absorber != NULL || a->request->listed == TL_PAY_LISTED_NO))
            tl_warn(listener, NULL,
                    "a list has lowered '%s' since the booking day; if that was not this payment, "
                    "the balance is too high until a list shows it",
                    debt->number);
        else if (!in_list && debt->listed && !debt->is_credit && tl_fit_whole(debt, on) == 0 &&
                 debt->lost_minor == 0)
            tl_warn(listener, NULL, "'%s' is closed, so the money becomes the customer's credit",
                    debt->number);
    }
}

static void tell_of_recoveries(const struct assignment *a, const struct tl_choice *choice)
{
    for (const struct tl_share *share = choice->share; share < choice->share + choice->count;
         share++) {
        const struct tl_bank_debt *debt = &a->d.b.all.debts.debt[share->debt];
        const int32_t on = a->d.item->line.booked_on;
        const int64_t excess = share->minor - tl_fit_whole(debt, on) - tl_bank_debt_fall(debt, on);

        if (excess <= 0 || debt->lost_minor == 0)
            continue;
        const bool earlier =
            tl_db_number(a->d.b.book->db,
                         "SELECT max(day) FROM posting WHERE case_id = ? AND " TL_POSTING_IS_LOSS,
                         TL_VALUES(TL_ID_TEXT(&debt->id)), on) > on;

        tl_inform(tl_workspace_listener(a->d.b.ws), NULL, "'%s' was written off%s, so %s %s%s",
                  debt->number, earlier ? " after this money came" : "",
                  TL_MONEY(tl_lesser(excess, debt->lost_minor), debt->currency, TL_MONEY_FULL),
                  earlier ? "comes off the loss" : "counts as a recovery",
                  excess > debt->lost_minor ? ", and the rest becomes the customer's credit" : "");
    }
}

/* No set of the payer's decreases has just the amount, but together they could hold it. */
static void warn_of_other_falls(const struct assignment *a, const struct tl_choice *choice)
{
    const struct tl_bank_debts *d = &a->d.b.all.debts;
    const int32_t on = a->d.item->line.booked_on;
    const struct tl_bank_debt *first = choice->count > 0 ? &d->debt[choice->share[0].debt] : NULL;
    int64_t unshown = 0;
    int64_t fallen = 0;

    if (first == NULL || choice->listed_on != 0 || a->request->listed != TL_PAY_LISTED_UNKNOWN)
        return;
    for (size_t i = 0; i < d->party[first->party].live; i++) {
        const struct tl_bank_debt *debt = tl_bank_party_debt(d, first->party, i);

        fallen += debt->currency == first->currency ? tl_bank_debt_fall(debt, on) : 0;
    }
    for (size_t i = 0; i < choice->count; i++) {
        const struct tl_bank_debt *debt = &d->debt[choice->share[i].debt];
        const int64_t fall = tl_bank_debt_fall(debt, on);
        const int64_t shown = fall < choice->share[i].minor ? fall : choice->share[i].minor;

        if (debt->party != first->party)
            continue;
        unshown += choice->share[i].minor - shown;
        fallen -= fall;
    }
    if (unshown > 0 && 5 * fallen > 4 * unshown)
        tl_warn(tl_workspace_listener(a->d.b.ws), NULL,
                "a list has lowered other invoices of this payer by %s without explanation; if "
                "that was this money, it now counts twice, so undo this and assign it to them",
                TL_MONEY(fallen, first->currency, TL_MONEY_FULL));
}

/* ---- assigning a credit ---- */

static bool names_invoices(const struct assignment *a)
{
    for (size_t i = 0; i < a->request->target_count; i++)
        if (a->target[i].customer)
            return false;
    return true;
}

static bool has_share_of(const struct target *target, const struct tl_choice *known)
{
    for (size_t i = 0; i < target->count; i++)
        for (size_t k = 0; k < known->count; k++)
            if (memcmp(target->id[i].b, known->share[k].id.b, TL_ID_BYTES) == 0)
                return true;
    return false;
}

/* A converted entry never equals its payments, and what a rate leaves over is no new money. */
static bool is_all_known(const struct assignment *a, const struct tl_choice *known)
{
    if (known->count == 0 || a->worth.currency == a->d.key.currency)
        return false;
    for (size_t i = 0; i < a->request->target_count; i++)
        if (!has_share_of(&a->target[i], known))
            return false;
    return a->request->target_count == 0 ||
           tl_rates_may_differ(tl_choice_sum(known), a->terms.gross_minor);
}

/* What the targets take and the ledger lacks.  An entry that was undone has lost its link. */
static struct tl_choice new_money(struct assignment *a, struct tl_choice *known)
{
    struct tl_choice choice = tl_choice_new(&a->d.b.all, 0, "a person's choice", true);

    if (a->request->target_count == 0 && !tl_terms_given(a->request) &&
        known->currency == a->d.key.currency)
        return choice;
    terms_find(a, known);
    a->all_known = is_all_known(a, known);
    if (a->all_known) {
        terms_apply(a, &choice);
        return choice;
    }
    if (a->d.status == TL_OK)
        choice = divide(a, tl_choice_sum(known));
    if (a->d.status == TL_OK && !a->request->again && !a->d.item->manual)
        tl_seen_sort_out(&a->d, &a->worth, &choice, known, names_invoices(a));
    return choice;
}

static void assign_credit(struct assignment *a)
{
    struct tl_bank_items *all = &a->d.b.all;
    const struct tl_choice *candidate = a->request->candidate != 0 ? candidate_of(a) : NULL;
    struct tl_choice known;
    struct tl_choice choice;

    a->worth = a->d.item->line;
    tl_bank_session_load_seen(&a->d.b);
    a->d.item->names_invoice = names_invoices(a);
    if (candidate != NULL && tl_seen_is_known(candidate)) {
        if (!tl_seen_take(all, a->d.item, *candidate))
            tl_deciding_fail(&a->d, TL_ERR_CONFLICT, "inbox", "another entry has that payment");
        return;
    }
    known = tl_seen_named(&a->d, a->request->same_as);
    choice = candidate != NULL ? *candidate : new_money(a, &known);
    choice.reason = candidate != NULL ? "a person's choice" : choice.reason;
    if (a->d.status == TL_OK && choice.count > 0)
        heed_lists(a, &choice);
    if (a->d.status != TL_OK)
        return;
    warn_of_lists(a, &choice);
    warn_of_other_falls(a, &choice);
    tell_of_recoveries(a, &choice);
    if (known.count > 0) {
        struct tl_bank_assign_request request = *a->request;

        request.target_count = a->all_known ? 0 : request.target_count;
        tl_seen_assign(&a->d, &a->worth, known, choice, &request);
        return;
    }
    tl_item_post(all, a->d.item, choice);
    remember(a);
}

/* ---- returns ---- */

static void assign_return(struct assignment *a)
{
    const struct tl_bank_assign_request *r = a->request;
    const struct tl_choice *candidate = r->candidate != 0 ? candidate_of(a) : NULL;
    struct tl_bank_debtor *named =
        tl_texts_room(&a->d.b.all.debts.pool, r->target_count * sizeof *named);
    const bool given = r->fee.text != NULL || r->fee.minor != 0;
    const int64_t fee = given ? tl_terms_fee(&a->d, &r->fee) : 0;

    for (size_t i = 0; i < r->target_count; i++)
        named[i] = (struct tl_bank_debtor){r->targets[i].name, a->target[i].entry.id,
                                           a->target[i].id, a->target[i].count, a->target[i].minor};
    tl_deciding_take_back(&a->d, r, candidate, named, fee);
}

enum tl_status tl_bank_assign(struct tl_workspace *ws, const struct tl_bank_assign_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct assignment a = {.request = request};

    tl_deciding_open(&a.d, ws, request->entry, why);
    a.d.b.told_listed = request->listed == TL_PAY_LISTED_YES;
    a.d.retry_later = request->retry_later;
    request_check(&a);
    a.target = tl_texts_room(&a.d.b.all.debts.pool, request->target_count * sizeof *a.target);
    for (size_t i = 0; i < request->target_count && a.d.status == TL_OK; i++)
        target_find(&a, &request->targets[i], &a.target[i]);
    tl_deciding_begin(&a.d, true);
    if (a.d.status == TL_OK && a.d.item->line.amount_minor == 0)
        tl_deciding_fail(&a.d, TL_ERR_USAGE, "aside", "the entry has no money");
    if (a.d.status == TL_OK && a.d.item->line.booked_on > a.d.b.all.today)
        tl_deciding_fail(&a.d, TL_ERR_USAGE, NULL, "the entry is dated in the future");
    if (a.d.status == TL_OK)
        (a.d.item->line.amount_minor > 0 ? assign_credit : assign_return)(&a);
    return tl_deciding_end(&a.d, sink);
}
