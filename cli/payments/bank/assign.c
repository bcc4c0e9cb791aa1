/* Posts an entry of the inbox where a person says. */
#include "decide.h"

#include "tokens.h"

#include "actions/act.h"
#include "base/mem.h"
#include "base/tell.h"

#include <string.h>

struct target {
    struct tl_id *id; /* the invoice's, or all of the customer's */
    size_t count;
    int64_t minor; /* 0: not stated */
    bool customer;
    struct tl_bank_key entry; /* instead of the rest, for a return */
};

struct assigning {
    struct tl_deciding d;
    const struct tl_bank_assign_request *request;
    struct target *target;
    size_t debts; /* of all targets */
};

/* ---- targets ---- */

static void target_find(struct assigning *a, const struct tl_bank_target *typed, struct target *out)
{
    const struct tl_currency *currency = tl_currency_numbered(a->d.key.currency);
    const struct tl_target target = {.name = typed->name,
                                     .currency = currency != NULL ? currency->code : NULL};
    struct tl_action_session act;

    if (tl_deciding_find(&a->d, typed->name, &out->entry) == 1)
        return;
    out->entry.id[0] = '\0';
    tl_act_open(&act, a->d.b.ws, &target, a->d.why);
    act.former = true;
    tl_act_find(&act, TL_TARGET_EITHER);
    out->minor =
        tl_act_amount(&act, &(struct tl_amount){typed->amount, typed->amount_minor}, false);
    out->customer = act.whole;
    out->id = tl_pool_new(&a->d.b.all.debts.pool, act.debts, sizeof *out->id);
    for (size_t i = 0; i < act.debts; i++)
        if (!act.whole || !act.debt[i].former)
            out->id[out->count++] = act.debt[i].c.id;
    a->debts += out->count;
    a->d.status = tl_act_free(&act);
}

static void request_check(struct assigning *a)
{
    const struct tl_bank_assign_request *r = a->request;

    if ((r->candidate == 0) == (r->target_count == 0))
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets",
                         "name either a candidate, or invoices or a customer");
    if (r->candidate != 0 && r->rest_aside)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets", "a candidate leaves no rest");
    if (r->candidate != 0 && r->listed != TL_PAY_LISTED_UNKNOWN)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "targets",
                         "a candidate says by itself whether a list has shown it");
    if (r->once && r->payer != NULL)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "a payer is either remembered or not");
}

static struct tl_fit fit_of(struct assigning *a, const struct target *target)
{
    struct tl_items *all = &a->d.b.all;
    struct tl_fit fit = {.all = all, .on = a->d.item->line.booked_on, .reason = ""};

    fit.debt = (struct tl_bank_debt **)tl_pool_new(&all->debts.pool, target->count,
                                                   sizeof(struct tl_bank_debt *));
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
static void check_apart(struct assigning *a, size_t customer)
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

static void check_rest(struct assigning *a, int64_t left)
{
    const struct tl_bank_line *line = &a->d.item->line;
    char money[TL_MONEY_TEXT];

    (void)tl_money_text(money, left < 0 ? -left : left, line->currency, TL_MONEY_FULL);
    if (left < 0)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "the amounts are %s more than the entry",
                         money);
    else if (left > 0 && !a->request->rest_aside)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "rest_aside", "%s of the entry is left over", money);
    else if (left == 0 && a->request->rest_aside)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "nothing is left to set aside");
}

static struct tl_choice divide(struct assigning *a)
{
    const struct tl_bank_assign_request *r = a->request;
    struct tl_choice choice = tl_choice_new(&a->d.b.all, a->debts, "a person's choice", true);
    int64_t left = a->d.item->line.amount_minor;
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

static void check_words(struct assigning *a)
{
    struct tl_tokens text;
    struct tl_tokens words;

    tl_tokens_read(&text, a->d.item->line.payer);
    tl_tokens_add(&text, a->d.item->line.text);
    tl_tokens_read(&words, a->request->payer);
    if (!tl_tokens_have(&text, &words))
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "the entry does not have the words '%.100s'",
                         a->request->payer);
    tl_tokens_of_name(&words);
    if (words.len < TL_NAME_MIN || (words.count == 1 && words.token[0].digits))
        tl_deciding_fail(&a->d, TL_ERR_USAGE, NULL, "'%.100s' is too little to know a payer by",
                         a->request->payer);
}

static void remember(struct assigning *a)
{
    struct tl_bank_session *b = &a->d.b;
    const struct tl_item *item = a->d.item;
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

static bool has_share(const struct tl_choice *choice, const struct tl_share *share)
{
    for (size_t i = 0; i < choice->count; i++)
        if (choice->share[i].debt == share->debt &&
            strcmp(choice->share[i].payment, share->payment) == 0)
            return true;
    return false;
}

static struct tl_item *foreign_of(const struct tl_items *all, const struct tl_choice *choice)
{
    for (size_t i = 0; i < all->foreigns && choice->count > 0; i++)
        if (all->foreign[i]->state == TL_ITEM_FOREIGN &&
            has_share(&all->foreign[i]->chosen, &choice->share[0]) &&
            tl_choice_sum(&all->foreign[i]->chosen) == tl_choice_sum(choice))
            return all->foreign[i];
    return NULL;
}

static const struct tl_choice *candidate_of(struct assigning *a)
{
    const struct tl_item *item = a->d.item;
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

static void ask_about_list(struct assigning *a, int32_t list_on)
{
    char day[11];

    tl_date_text(day, list_on);
    tl_deciding_fail(&a->d, TL_ERR_CONFLICT, "listed",
                     "the list of %s lowered this customer's balance without explanation; was "
                     "that this payment?",
                     day);
}

/* A candidate is the answer if the inbox has offered both. */
static void heed_lists(struct assigning *a, struct tl_choice *choice)
{
    const struct tl_item *item = a->d.item;
    const enum tl_pay_listed answer = a->request->listed;
    struct tl_choice listed;
    const enum tl_listed found = tl_listed_find(&a->d.b.all, item, choice, &listed);

    if (answer == TL_PAY_LISTED_YES && !tl_listed_find_told(&a->d.b.all, item, choice, &listed)) {
        tl_deciding_fail(&a->d, TL_ERR_CONFLICT, "unlisted",
                         "no list has a decrease that fits and that no other payment explains");
    } else if (answer == TL_PAY_LISTED_YES ||
               (found == TL_LISTED_EITHER && answer != TL_PAY_LISTED_NO)) {
        listed.reason = choice->reason;
        *choice = listed;
    } else if (found == TL_LISTED_NOWHERE) {
        return;
    } else if (answer == TL_PAY_LISTED_NO ||
               (a->request->candidate != 0 && tl_listed_offered(item) != NULL)) {
        choice->reason = tl_item_not_listed;
    } else {
        ask_about_list(a, listed.listed_on);
    }
}

/* The contract reads lists by amounts and days, whatever a person knows. */
static void warn_of_lists(const struct assigning *a, const struct tl_choice *choice)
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
        else if (!in_list && debt->listed && !debt->is_credit && tl_fit_whole(debt, on) == 0)
            tl_warn(listener, NULL, "'%s' is closed, so the money becomes the customer's credit",
                    debt->number);
    }
}

/* ---- assigning a credit ---- */

static void assign_credit(struct assigning *a)
{
    struct tl_items *all = &a->d.b.all;
    const struct tl_choice *candidate = a->request->candidate != 0 ? candidate_of(a) : NULL;
    struct tl_choice choice;

    if (candidate != NULL && strcmp(candidate->reason, tl_item_is_earlier) == 0) {
        struct tl_item *foreign = foreign_of(all, candidate);

        if (foreign == NULL)
            tl_deciding_fail(&a->d, TL_ERR_CONFLICT, "inbox", "another entry has that payment");
        else
            tl_recorded_claim(a->d.item, foreign);
        return;
    }
    choice = candidate != NULL ? *candidate : divide(a);
    if (a->d.status != TL_OK)
        return;
    choice.reason = candidate != NULL ? "a person's choice" : choice.reason;
    heed_lists(a, &choice);
    if (a->d.status != TL_OK)
        return;
    warn_of_lists(a, &choice);
    tl_item_post(all, a->d.item, choice);
    remember(a);
}

/* ---- returns ---- */

static bool is_standing(const struct tl_item *credit)
{
    return credit->line.amount_minor > 0 && !credit->reversed && credit->chosen.other[0] == '\0' &&
           credit->state != TL_ITEM_OUT && credit->state != TL_ITEM_UNDOING;
}

static bool is_on(const struct tl_item *credit, const struct target *target)
{
    for (size_t i = 0; i < credit->chosen.count; i++)
        for (size_t k = 0; k < target->count; k++)
            if (memcmp(credit->chosen.share[i].id.b, target->id[k].b, TL_ID_BYTES) == 0)
                return true;
    return false;
}

/* The one payment on the target that has the return's amount, or else its only one. */
static struct tl_item *payment_on(struct assigning *a, const struct target *target)
{
    const struct tl_items *all = &a->d.b.all;
    const struct tl_bank_line *line = &a->d.item->line;
    struct tl_item *found[2] = {NULL, NULL};
    size_t count[2] = {0, 0};

    for (size_t i = 0; i < all->credits; i++) {
        struct tl_item *credit = all->credit[i];
        const bool equal = credit->line.amount_minor == -line->amount_minor;

        if (is_standing(credit) && credit->line.booked_on <= line->booked_on &&
            is_on(credit, target)) {
            found[equal] = credit;
            count[equal]++;
        }
    }
    if (count[1] == 1 || (count[1] == 0 && count[0] == 1))
        return found[count[1]];
    tl_deciding_fail(&a->d, TL_ERR_USAGE, "return", "'%s' has %s that this return could take back",
                     a->request->targets[0].name,
                     count[0] + count[1] == 0 ? "no payment" : "several payments");
    return NULL;
}

static struct tl_item *payment_meant(struct assigning *a)
{
    const struct tl_bank_assign_request *r = a->request;
    const struct tl_choice *candidate = r->candidate != 0 ? candidate_of(a) : NULL;

    if (r->target_count > 1 || r->rest_aside || r->payer != NULL || r->once ||
        (r->target_count == 1 && (r->targets[0].amount != NULL || r->targets[0].amount_minor != 0)))
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "return", "a return takes back one whole payment");
    if (a->d.status != TL_OK)
        return NULL;
    if (candidate != NULL)
        return candidate->other[0] != '\0' ? tl_bank_session_item(&a->d.b, candidate->other)
                                           : foreign_of(&a->d.b.all, candidate);
    return a->target[0].entry.id[0] != '\0' ? tl_bank_session_item(&a->d.b, a->target[0].entry.id)
                                            : payment_on(a, &a->target[0]);
}

/* A payment that a list has shown must be on the ledger for its return to raise the balance. */
static void post_if_listed(struct assigning *a, struct tl_item *credit)
{
    const struct tl_bank_assign_request *r = a->request;
    const struct tl_choice *offered = tl_listed_offered(credit);
    const bool chosen = r->candidate != 0 && a->d.item->candidate[r->candidate - 1u].listed_on != 0;
    const struct tl_bank_debts *d = &a->d.b.all.debts;

    if (offered == NULL) {
        if (r->listed == TL_PAY_LISTED_YES)
            tl_deciding_fail(&a->d, TL_ERR_CONFLICT, NULL,
                             "its payment waits too; assign entry %.*s first", TL_ITEM_SHOWN,
                             credit->id);
        else if (r->listed == TL_PAY_LISTED_UNKNOWN && d->last_list_on != TL_DATE_NONE &&
                 credit->line.booked_on <= d->last_list_on &&
                 !tl_bank_lists_cover(d, a->d.item->line.booked_on))
            tl_warn(tl_workspace_listener(a->d.b.ws), NULL,
                    "its payment was never posted; if a list has shown it, the balance is too low "
                    "until a list shows the return");
    } else if (chosen || r->listed == TL_PAY_LISTED_YES) {
        struct tl_choice choice = *offered;

        choice.reason = "a person's choice";
        credit->decided_by = tl_bank_session_who(&a->d.b);
        tl_item_post(&a->d.b.all, credit, choice);
    } else if (r->candidate == 0 && r->listed == TL_PAY_LISTED_UNKNOWN) {
        ask_about_list(a, offered->listed_on);
    }
}

static void assign_return(struct assigning *a)
{
    const struct tl_bank_line *line = &a->d.item->line;
    struct tl_item *credit = payment_meant(a);
    char money[TL_MONEY_TEXT];

    if (credit == NULL || credit->line.amount_minor <= 0 ||
        credit->line.booked_on > line->booked_on || credit->line.currency != line->currency ||
        credit->state == TL_ITEM_UNDOING) {
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "return",
                         "that is no payment in the %d days before the return", TL_RETURN_DAYS);
        return;
    }
    (void)tl_money_text(money, credit->line.amount_minor, line->currency, TL_MONEY_FULL);
    /* It may be more, by the bank's fee. */
    if (credit->line.amount_minor > -line->amount_minor)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "partial",
                         "the payment of %s is more than the return", money);
    else if (credit->chosen.count > 0 && credit->chosen.share[0].payment[0] == '\0')
        tl_deciding_fail(&a->d, TL_ERR_REFUSED, NULL,
                         "the payment has no reference by which to reverse it");
    else if (credit->state == TL_ITEM_WAITING)
        post_if_listed(a, credit);
    else if (a->request->listed != TL_PAY_LISTED_UNKNOWN)
        tl_deciding_fail(&a->d, TL_ERR_USAGE, "return", "a return takes back one whole payment");
    if (a->d.status == TL_OK)
        tl_return_take(&a->d.b.all, a->d.item, credit, "a person's choice");
}

enum tl_status tl_bank_assign(struct tl_workspace *ws, const struct tl_bank_assign_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct assigning a = {.request = request};

    tl_deciding_open(&a.d, ws, request->entry, why);
    a.d.b.told_listed = request->listed == TL_PAY_LISTED_YES;
    request_check(&a);
    a.target = tl_pool_new(&a.d.b.all.debts.pool, request->target_count, sizeof *a.target);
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
