/* Looks for the receipts that a line of money out may take back. */
#include "private.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/return_codes.h"

/* The most credits whose words are compared. */
#define WORDS_MOST 200u
/* The most debits that are tried in pairs and threes. */
#define DEBITS_MOST 60u
/* Banks' fees are round. */
#define FEE_STEP_MINOR 50
/* The most equally likely payments that are weighed. */
#define EQUALS_MOST 256u

struct search {
    struct tl_bank_items *all;
    const struct tl_bank_item *item;
    const struct tl_clues *clues;
    struct tl_return_fits *fits;
    struct tl_returnables found;
    struct tl_tokens words;
    int64_t minor; /* what the line takes back, with any fee that it does not state */
    size_t checks_read;
    size_t compared;
    size_t read; /* credits whose clues were found */
};

enum tl_reversal_reason tl_bank_return_reason(const struct tl_bank_line *line)
{
    if (line->code[0] == '\0' && line->method == TL_PAY_CARD)
        return TL_REVERSAL_CHARGEBACK;
    return tl_return_reason(tl_return_class(tl_bytes_str(line->code)));
}

bool tl_item_may_be_spending(const struct tl_bank_item *item)
{
    return item->line.amount_minor < 0 && item->line.kind != TL_LINE_RETURN &&
           item->line.doubt[0] == '\0';
}

/* ---- signs ---- */

static bool is_same(const char *a, const char *b)
{
    return a[0] != '\0' && strcmp(a, b) == 0;
}

static bool has_words_of(struct search *s, const struct tl_bank_item *credit)
{
    struct tl_tokens its;

    if (s->compared++ >= WORDS_MOST)
        return false;
    tl_tokens_read(&its, credit->line.payer[0] != '\0' ? credit->line.payer : credit->line.text);
    return tl_tokens_have(&s->words, &its);
}

/* A debt that has left the agency has no name, so the payment's own words stand in. */
static bool names_payer(struct search *s, const struct tl_bank_item *credit,
                        const struct tl_bank_debt *debt)
{
    return debt->former ? has_words_of(s, credit) : tl_clues_name(s->clues, debt);
}

static enum tl_sign sign_between(const struct tl_clues *back, const struct tl_clues *paid)
{
    for (size_t i = 0; i < paid->mentions; i++)
        for (size_t k = 0; k < paid->mention[i].options; k++)
            if (tl_clues_mention(back, paid->mention[i].option[k]))
                return TL_SIGN_NUMBER;
    for (size_t i = 0; i < paid->payers && !back->strong && !back->strangers; i++)
        for (size_t k = 0; k < back->payers; k++)
            if (paid->payer[i].party == back->payer[k].party)
                return TL_SIGN_NAME;
    return TL_SIGN_NONE;
}

/* A credit that was not posted, such as a duplicate, has no debts.  One that followed a list may be
 * on others than it names, and a debt that has left the agency has no name. */
static bool has_telling_debts(const struct search *s, const struct tl_choice *chosen)
{
    return chosen->count > 0 && chosen->listed_on == 0 &&
           (chosen->share->debt == TL_NO_DEBT || !s->all->debts.debt[chosen->share->debt].former);
}

static enum tl_sign sign_of_text(struct search *s, const struct tl_bank_item *credit)
{
    struct tl_clues *paid;
    enum tl_sign sign;

    if (has_telling_debts(s, &credit->chosen) || s->clues->mentions + s->clues->payers == 0 ||
        s->read++ >= WORDS_MOST)
        return TL_SIGN_NONE;
    paid = tl_mem_new(1, sizeof *paid);
    tl_clues_find(paid, &s->all->debts, &credit->line);
    sign = sign_between(s->clues, paid);
    tl_mem_free(paid);
    return sign;
}

/* The bank's references and words for a deposit say nothing of one payment in it. */
static bool has_its_id(struct search *s, const struct tl_inflow *r)
{
    const struct tl_bank_line *line = &s->item->line;

    return r->extent == TL_EXTENT_WHOLE && (is_same(line->our_ref, r->credit->line.our_ref) ||
                                            is_same(line->check, r->credit->line.check));
}

static bool has_its_check(struct search *s, const struct tl_inflow *r)
{
    const uint64_t check = s->fits->check;

    return check != 0 && (tl_inflow_has_check(s->all, r, check) ||
                          (r->extent == TL_EXTENT_WHOLE && s->checks_read++ < WORDS_MOST &&
                           tl_clues_check_number(&r->credit->line) == check));
}

static enum tl_sign sign_of_shares(struct search *s, const struct tl_inflow *r)
{
    enum tl_sign sign = TL_SIGN_NONE;

    for (size_t i = 0; i < r->paid.count; i++) {
        const uint32_t debt = r->paid.share[i].debt;

        if (debt != TL_NO_DEBT && tl_clues_mention(s->clues, debt))
            return TL_SIGN_NUMBER;
        if (debt != TL_NO_DEBT && names_payer(s, r->credit, &s->all->debts.debt[debt]))
            sign = TL_SIGN_NAME;
    }
    return sign;
}

static enum tl_sign sign_of_words(struct search *s, const struct tl_inflow *r)
{
    const struct tl_clues *clues = s->clues;
    const bool whole = r->extent == TL_EXTENT_WHOLE;
    enum tl_sign sign = whole ? sign_of_text(s, r->credit) : TL_SIGN_NONE;

    if (sign != TL_SIGN_NONE)
        return sign;
    sign = sign_of_shares(s, r);
    if (sign != TL_SIGN_NUMBER && r->paid.count > 0 && (clues->strong || clues->strangers))
        return TL_SIGN_ODD;
    if (sign != TL_SIGN_NONE)
        return sign;
    if (r->paid.count > 0 && clues->payers > 0)
        return TL_SIGN_ODD;
    if (whole && (is_same(s->item->line.payer_account, r->credit->line.payer_account) ||
                  has_words_of(s, r->credit)))
        return TL_SIGN_NAME;
    return clues->payers > 0 || clues->strong ? TL_SIGN_ODD : TL_SIGN_AMOUNT;
}

static enum tl_sign sign_of(struct search *s, const struct tl_inflow *r)
{
    enum tl_sign sign;

    if (has_its_id(s, r))
        return TL_SIGN_ID;
    sign = sign_of_words(s, r);
    return sign > TL_SIGN_ODD && has_its_check(s, r) ? TL_SIGN_ID : sign;
}

/* ---- gathering ---- */

void tl_returnables_add(struct tl_returnables *list, const struct tl_bank_items *all,
                        const struct tl_bank_item *back, const struct tl_inflow *receipt,
                        enum tl_sign sign)
{
    struct tl_returnable known = {sign, receipt->on, .awaited = tl_inflow_is_awaited(all, receipt)};
    const enum tl_inflow_state state = tl_inflow_state(all, receipt, back, &known.back_on);
    size_t at = 0;

    if (state != TL_INFLOW_REPORTED)
        known.back_on = TL_DATE_NONE;
    if (state == TL_INFLOW_GONE ||
        (state != TL_INFLOW_REPORTED && sign <= list->sign && list->count >= EQUALS_MOST))
        return;
    while (at < list->count && !tl_inflow_same(&list->receipt[at], receipt))
        at++;
    if (at < list->count && list->known[at].sign >= sign)
        return;
    list->known = tl_mem_grow(list->known, &list->cap[0], at + 1u, sizeof known);
    list->receipt = tl_mem_grow(list->receipt, &list->cap[1], at + 1u, sizeof *receipt);
    list->known[at] = known;
    list->receipt[at] = *receipt;
    list->count += at == list->count;
    list->sign = sign > list->sign ? sign : list->sign;
}

void tl_returnables_weigh(struct tl_returnables *list, const struct tl_return_report *report,
                          struct tl_return_fits *out)
{
    struct tl_return_verdict verdict;

    tl_same_return(&verdict, report, list->known, list->count);
    TL_CHECK(verdict.count == 0 || list->receipt != NULL);
    for (size_t i = 0; i < verdict.count; i++)
        out->best[i] = list->receipt[verdict.best[i]];
    out->count = verdict.count;
    out->sign = verdict.sign;
    tl_mem_free(list->known);
    tl_mem_free(list->receipt);
    *list = (struct tl_returnables){.count = 0};
}

/* ---- one receipt ---- */

/* Without a name, only a recent receipt counts, unless the bank says that one came back. */
static bool is_enough(const struct search *s, const struct tl_inflow *r, enum tl_sign sign)
{
    const struct tl_bank_line *line = &s->item->line;
    const int32_t age = line->booked_on - r->on;

    if (sign > TL_SIGN_AMOUNT)
        return true;
    if (s->fits->with_fee)
        return sign == TL_SIGN_AMOUNT && !tl_item_may_be_spending(s->item) && age <= TL_SOON_DAYS &&
               r->extent != TL_EXTENT_SHARE && (s->minor - r->minor) % FEE_STEP_MINOR == 0;
    if (sign == TL_SIGN_AMOUNT && !tl_item_may_be_spending(s->item))
        return true;
    return age <= TL_RECENT_DAYS && r->credit->state != TL_ITEM_ASIDE;
}

/* Equal payments may be linked crosswise, so a later deposit may hold the one that staff reversed.
 */
static void consider(void *host, const struct tl_inflow *r)
{
    struct search *s = host;
    const enum tl_inflow_state state = tl_inflow_state(s->all, r, s->item, NULL);
    enum tl_sign sign;

    if (state == TL_INFLOW_GONE ||
        (r->on > s->item->line.booked_on &&
         (state != TL_INFLOW_REPORTED || r->credit->state != TL_ITEM_RECORDED)))
        return;
    sign = sign_of(s, r);
    if (is_enough(s, r, sign))
        tl_returnables_add(&s->found, s->all, s->item, r, sign);
}

static void look(struct search *s, int64_t least, int64_t most, int32_t days)
{
    const struct tl_bank_line *line = &s->item->line;

    tl_inflows_each(s->all,
                    &(struct tl_inflow_query){line->currency, least, most, line->booked_on - days,
                                              line->booked_on + TL_AGREED_DAYS, consider, s});
}

static void look_for_amount(struct search *s)
{
    const int64_t original = s->item->line.original_minor;

    look(s, s->minor, s->minor, TL_RETURN_DAYS);
    if (original > 0 && original != s->minor)
        look(s, original, original, TL_RETURN_DAYS);
}

static void look_for_less(struct search *s)
{
    const struct tl_bank_line *line = &s->item->line;
    const bool named = s->clues->payers + s->clues->mentions > 0;

    s->fits->with_fee = true;
    if ((named || !tl_item_may_be_spending(s->item)) && line->fee_minor == 0 && s->minor > 1)
        look(s, s->minor > TL_RETURN_FEE_MINOR ? s->minor - TL_RETURN_FEE_MINOR : 1, s->minor - 1,
             !tl_item_may_be_spending(s->item) ? TL_RETURN_DAYS : TL_RECENT_DAYS);
}

/* ---- several debits ---- */

struct debits {
    const struct tl_inflow *debit[DEBITS_MOST];
    size_t count;
    enum tl_sign sign;
};

static bool is_open_debit(struct search *s, const struct tl_inflow *r)
{
    const struct tl_bank_line *line = &s->item->line;

    return r->currency == line->currency && r->minor < s->minor && r->on <= line->booked_on &&
           r->on >= line->booked_on - TL_SOON_DAYS &&
           (s->clues->payers == 0 ||
            tl_clues_name(s->clues, &s->all->debts.debt[r->paid.share->debt])) &&
           tl_inflow_state(s->all, r, s->item, NULL) != TL_INFLOW_GONE;
}

/* `set` has a bit for each debit. */
static void try_set(struct search *s, const struct debits *d, uint64_t set, int64_t minor)
{
    struct tl_inflow all = {.minor = 0};

    if (minor != s->minor && minor != s->item->line.original_minor)
        return;
    for (size_t i = 0; i < d->count && s->found.count < TL_CANDIDATES; i++)
        if ((set >> i & 1u) != 0)
            tl_inflow_join(s->all, &all, d->debit[i]);
    if (all.paid.count > 1)
        tl_returnables_add(&s->found, s->all, s->item, &all, d->sign);
}

static void try_few(struct search *s, const struct debits *d)
{
    for (size_t i = 0; i < d->count; i++)
        for (size_t k = 0; k < i; k++) {
            const uint64_t pair = UINT64_C(1) << i | UINT64_C(1) << k;
            const int64_t minor = d->debit[i]->minor + d->debit[k]->minor;

            try_set(s, d, pair, minor);
            for (size_t n = 0; n < k && minor < s->minor; n++)
                try_set(s, d, pair | UINT64_C(1) << n, minor + d->debit[n]->minor);
        }
}

static void try_days(struct search *s, const struct debits *d)
{
    for (size_t from = 0, to = 0; from < d->count; from = to) {
        uint64_t set = 0;
        int64_t minor = 0;

        for (; to < d->count && d->debit[to]->on == d->debit[from]->on; to++) {
            set |= UINT64_C(1) << to;
            minor += d->debit[to]->minor;
        }
        try_set(s, d, set, minor);
    }
}

static void look_for_debits(struct search *s)
{
    struct debits d = {.sign = s->clues->payers > 0 ? TL_SIGN_NAME : TL_SIGN_AMOUNT};
    size_t count;
    const struct tl_inflow *debit = tl_inflows_debits(s->all, &count);

    if (s->item->line.kind != TL_LINE_RETURN || s->fits->check != 0)
        return;
    for (size_t i = count; i-- > 0 && d.count < DEBITS_MOST;)
        if (is_open_debit(s, &debit[i]))
            d.debit[d.count++] = &debit[i];
    try_days(s, &d);
    try_few(s, &d);
}

/* ---- one of several checks ---- */

/* Against a payment of just the amount, it must look like several of that kind. */
static bool is_rival_bundle(const struct search *s, const struct tl_inflow *r)
{
    const struct tl_return_fits *fits = s->fits;

    if (fits->sign <= TL_SIGN_AMOUNT || r->minor % s->minor == 0)
        return true;
    for (size_t i = 0; i < fits->best->paid.count; i++)
        if (fits->best->paid.share[i].debt == r->paid.share->debt)
            return true;
    return false;
}

static void consider_bundle(void *host, const struct tl_inflow *r)
{
    struct search *s = host;
    struct tl_return_fits *fits = s->fits;
    enum tl_sign sign;

    if (r->paid.count != 1 || r->paid.share->minor != r->minor ||
        fits->bundles == TL_RETURNS_BEST || !is_rival_bundle(s, r) ||
        (fits->count > 0 && tl_inflow_same(fits->best, r)) ||
        tl_inflow_state(s->all, r, s->item, NULL) != TL_INFLOW_STANDS)
        return;
    sign = sign_of_words(s, r);
    if (sign < (fits->bundle_named ? TL_SIGN_NAME : TL_SIGN_AMOUNT) ||
        tl_clues_check_number(&r->credit->line) != 0 ||
        tl_bundle_of(s->all, r->credit, r->paid.share) == NULL)
        return;
    fits->bundle[fits->bundles++] = *r;
}

static void consider_bundle_with_fee(void *host, const struct tl_inflow *r)
{
    struct search *s = host;

    for (int64_t checks = 2; checks <= TL_BUNDLED_MOST && !s->fits->bundle_less_fee; checks++) {
        const int64_t fee_minor = s->minor - r->minor / checks;

        s->fits->bundle_less_fee =
            r->minor % checks == 0 && fee_minor > 0 && fee_minor <= TL_RETURN_FEE_MINOR &&
            fee_minor % FEE_STEP_MINOR == 0 && r->paid.count == 1 &&
            r->paid.share->minor == r->minor && !tl_inflow_same(s->fits->best, r) &&
            tl_inflow_state(s->all, r, s->item, NULL) == TL_INFLOW_STANDS &&
            tl_bundle_of(s->all, r->credit, r->paid.share) != NULL;
    }
}

static void look_for_bundles(struct search *s)
{
    const struct tl_bank_line *line = &s->item->line;
    struct tl_inflow_query query = {line->currency,
                                    s->minor + 1,
                                    TL_AMOUNT_MAX,
                                    line->booked_on - TL_SOON_DAYS,
                                    line->booked_on,
                                    consider_bundle,
                                    s};

    /* Only debits come back with a code. */
    if (tl_item_may_be_spending(s->item) || s->fits->sign == TL_SIGN_ID || s->minor <= 0 ||
        line->code[0] != '\0' || line->method == TL_PAY_CARD)
        return;
    s->compared = s->read = 0;
    s->fits->bundle_named = s->clues->payers > 0 || s->clues->strong;
    if (s->fits->bundle_named)
        tl_inflows_each(s->all, &query);
    for (int64_t checks = 2; checks <= TL_BUNDLED_MOST && !s->fits->bundle_named; checks++) {
        query.least_minor = query.most_minor = checks * s->minor;
        tl_inflows_each(s->all, &query);
    }
    if (s->fits->sign == TL_SIGN_AMOUNT && s->fits->count == 1 && line->fee_minor == 0) {
        query.least_minor =
            s->minor > TL_RETURN_FEE_MINOR ? 2 * (s->minor - TL_RETURN_FEE_MINOR) : 1;
        query.most_minor = TL_BUNDLED_MOST * s->minor;
        query.visit = consider_bundle_with_fee;
        tl_inflows_each(s->all, &query);
    }
}

/* ---- the best reading ---- */

/* The line may as well be a fresh reversal with the bank's fee, if only its amount says otherwise.
 */
static void add_reversed(const struct search *s, struct tl_return_fits *out)
{
    const struct tl_return_fits *less = s->fits;

    if (out->sign != TL_SIGN_AMOUNT || less->sign != TL_SIGN_AMOUNT || !less->with_fee ||
        tl_inflow_state(s->all, out->best, s->item, NULL) == TL_INFLOW_REPORTED)
        return;
    for (size_t i = 0; i < less->count && out->count < TL_RETURNS_BEST; i++) {
        int32_t on = TL_DATE_NONE;

        if (tl_inflow_state(s->all, &less->best[i], s->item, &on) == TL_INFLOW_REPORTED &&
            abs(on - s->item->line.booked_on) <= TL_AGREED_DAYS)
            out->best[out->count++] = less->best[i];
    }
}

/* A debt that has left the agency has no name, so its payment may be the named debtor's too. */
static void add_former(const struct search *s, const struct tl_return_fits *exact,
                       struct tl_return_fits *out)
{
    for (size_t i = 0; i < exact->count && out->with_fee && out->count < TL_RETURNS_BEST; i++) {
        const struct tl_choice *paid = &exact->best[i].paid;

        if (paid->count > 0 && paid->share->debt != TL_NO_DEBT &&
            s->all->debts.debt[paid->share->debt].former)
            out->best[out->count++] = exact->best[i];
    }
}

/* A later way of looking wins only by a stronger sign. */
void tl_return_search(struct tl_bank_items *all, const struct tl_bank_item *item,
                      const struct tl_clues *clues, struct tl_return_fits *out)
{
    static void (*const ways[])(struct search *) = {look_for_amount, look_for_debits,
                                                    look_for_less};
    const uint64_t check = tl_clues_check_number(&item->line);
    /* Only a disputed debit comes back late. */
    const bool prompt =
        item->line.original_minor == 0 && tl_bank_return_reason(&item->line) == TL_REVERSAL_BOUNCED;
    const struct tl_return_report report = {item->line.booked_on, prompt ? TL_SOON_DAYS : 0};
    struct search s = {
        .all = all, .item = item, .clues = clues, .minor = -tl_bank_line_gross(&item->line)};

    tl_tokens_read(&s.words, item->line.payer);
    tl_tokens_add(&s.words, item->line.text);
    *out = (struct tl_return_fits){.check = check};
    for (size_t i = 0; i < TL_COUNT(ways) && out->sign < TL_SIGN_NAME; i++) {
        struct tl_return_fits fits = {.check = check};

        s.fits = &fits;
        s.checks_read = s.compared = s.read = 0;
        ways[i](&s);
        tl_returnables_weigh(&s.found, &report, &fits);
        if (fits.sign > out->sign) {
            add_former(&s, out, &fits);
            *out = fits;
        } else {
            add_reversed(&s, out);
        }
    }
    s.fits = out;
    look_for_bundles(&s);
}

/* ---- a second try ---- */

struct retry {
    const struct tl_bank_items *all;
    const struct tl_bank_item *credit;
    uint64_t check;
    struct tl_inflow found;
    bool unsure;
};

static bool is_owed_again(const struct retry *t, const struct tl_inflow *r)
{
    const struct tl_bank_debt *debt = t->all->debts.debt;
    int32_t reversed_on = TL_DATE_NONE;

    for (size_t i = 0; i < r->paid.count; i++) {
        const struct tl_share *share = &r->paid.share[i];

        if (share->debt == TL_NO_DEBT ||
            tl_fit_whole(&debt[share->debt], t->credit->line.booked_on) < share->minor ||
            (t->found.paid.count > 0 &&
             debt[t->found.paid.share->debt].party != debt[share->debt].party))
            return false;
    }
    return r->paid.currency == 0 && tl_choice_sum(&r->paid) == r->minor &&
           tl_inflow_state(t->all, r, t->credit, &reversed_on) >= TL_INFLOW_REPORTED &&
           reversed_on < t->credit->line.booked_on;
}

static void look_at_check(void *host, const struct tl_inflow *r)
{
    struct retry *t = host;

    if (r->credit == t->credit || r->extent == TL_EXTENT_SHARE ||
        !(tl_inflow_has_check(t->all, r, t->check) ||
          (r->extent == TL_EXTENT_WHOLE && r->credit->reversed &&
           tl_clues_check_number(&r->credit->line) == t->check)))
        return;
    t->unsure = t->unsure || !is_owed_again(t, r);
    if (!t->unsure && t->found.paid.count == 0)
        t->found = *r;
}

bool tl_redeposit_post(struct tl_bank_items *all, struct tl_bank_item *credit,
                       const struct tl_clues *clues)
{
    const struct tl_bank_line *line = &credit->line;
    struct retry t = {all, credit, .check = tl_clues_check_number(line)};
    struct tl_choice choice;
    struct tl_choice listed;

    if (t.check == 0 || credit->manual || line->doubt[0] != '\0' || line->booked_on > all->today ||
        clues->payers > 0 || clues->strong || clues->strangers)
        return false;
    tl_inflows_each(all, &(struct tl_inflow_query){
                             line->currency, tl_bank_line_gross(line), tl_bank_line_gross(line),
                             line->booked_on - TL_RECENT_DAYS, line->booked_on, look_at_check, &t});
    if (t.unsure || t.found.paid.count == 0)
        return false;
    choice = tl_choice_new(all, t.found.paid.count, "a returned check, deposited again", false);
    for (size_t i = 0; i < t.found.paid.count; i++)
        tl_choice_give(&choice, all, &all->debts.debt[t.found.paid.share[i].debt],
                       t.found.paid.share[i].minor);
    if (tl_listed_find(all, credit, &choice, &listed) != TL_LISTED_NOWHERE)
        return false;
    tl_item_post(all, credit, choice);
    return true;
}
