/* Finds what a debtor with a plan or settlement has yet to be told: a payment that is coming, one
 * that was missed or declined, and the end of the agreement.  Any debtor is told of a payment that
 * failed. */

#include "charge_notices.h"
#include "private.h"
#include "supposed.h"

#include "autopay/failures.h"
#include "autopay/forecast.h"
#include "autopay/installments.h"
#include "autopay/late_notices.h"
#include "base/mem.h"
#include "records/on_way.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "workspace/position.h"

#include "tl/basics.h"
#include "tl/facets.h"
#include "tl/menu.h"

/* Then a weekend still leaves three business days before a charge. */
#define AHEAD_DAYS 5
/* For so long an automatic payment may still be charged or settle. */
#define CHARGE_DAYS 3
/* After that, a miss or an end is old news. */
#define NEWS_DAYS 7

struct notice_search {
    struct tl_outgoing *o;
    struct tl_facets *facets;
    int32_t today;
    uint8_t debtor;                  /* who gets the notices of the case at hand */
    struct tl_failed_payment failed; /* of that case */
    struct tl_json *unseen; /* true for each case that may have one, and is still to come */
    bool failures_only;
    struct tl_shared_agreement shared; /* without shares, only the case at hand is meant */
};

struct notice {
    enum tl_plan_news news;
    int32_t on;
    int64_t minor;
    int64_t automatic_minor; /* what will be taken of a payment that is coming */
    uint32_t takings;
    int32_t unseen_on; /* the day of an earlier payment that is still open, or 0 */
    int64_t unseen_minor;
    enum tl_failure failure;
    char failed[sizeof((struct tl_failed_payment){0}).id]; /* tells it from an earlier failure */
};

struct notice_run {
    struct notice missed;
    struct notice coming;
    int64_t noticed_minor; /* of `coming`: charges that have notices of their own */
    /* Of a plan for several debts: */
    int64_t most_minor; /* that its automatic payments can take of `coming` */
    bool partly; /* a debt is left out or paid separately, so each takes only its own share */
};

/* The debtor must not be told to send nothing, unless the payment will be taken. */
static int64_t automatic_most(const struct notice_search *f, const struct tl_case *c)
{
    struct tl_authorization given;

    if (!f->facets->f.autopay)
        return 0;
    given = tl_authorization_of(f->o->book, &c->id);
    return tl_authorization_most(&given, &f->facets->f);
}

/* Why the charge of an installment failed, if it did. */
static enum tl_failure charge_failure(const struct notice_search *f, int32_t due_on)
{
    return f->failed.charge && f->failed.made_s >= (int64_t)due_on * 86400 ? f->failed.reason
                                                                           : TL_FAILURE_NONE;
}

static bool was_declined(const struct notice_search *f, int32_t due_on)
{
    return charge_failure(f, due_on) != TL_FAILURE_NONE && !tl_failure_is_ours(f->failed.reason);
}

/* Counts the debt's declined charges since a day. */
#define DECLINES                                                                                   \
    "SELECT count(*) FROM card_share s JOIN card_checkout c ON c.id = s.checkout JOIN "            \
    "card_failure"                                                                                 \
    " x ON x.checkout = c.id WHERE s.case_id = ? AND c.made_s >= ? AND c.automatic = 1 AND "       \
    "c.state"                                                                                      \
    " = 3 AND x.reason < ?"

/* A debtor who entered another card must hear that it was declined too. */
static bool is_declined_again(const struct notice_search *f, const struct tl_case *c,
                              int32_t due_on)
{
    return tl_db_number(f->o->records->db, DECLINES,
                        TL_VALUES(TL_ID_TEXT(&c->id), (int64_t)due_on * 86400, TL_FAILURE_ACCOUNT),
                        0) > 1;
}

/* Of a payment whose day has come. */
static enum tl_plan_news news_of(const struct notice_search *f, const struct tl_case *c,
                                 int32_t due_on)
{
    const struct tl_supposed *supposed = f->o->book->supposed;
    const bool awaited = tl_late_is_awaited(c, due_on);
    const bool automatic = f->shared.automatic || automatic_most(f, c) > 0;

    if (due_on + NEWS_DAYS < f->today && !awaited)
        return TL_PLAN_NO_NEWS;
    if (f->shared.count == 0 && was_declined(f, due_on))
        return TL_PLAN_DECLINED;
    /* The agenda supposes that nobody pays, but an automatic payment will be taken. */
    if (awaited || (automatic && supposed != NULL && due_on + CHARGE_DAYS > supposed->closed_on))
        return TL_PLAN_NO_NEWS;
    return due_on + (automatic ? CHARGE_DAYS : 0) < f->today ? TL_PLAN_MISSED : TL_PLAN_NO_NEWS;
}

static enum tl_failure failure_of(const struct notice_search *f, struct notice notice)
{
    if (notice.news == TL_PAYMENT_FAILED)
        return f->failed.reason;
    if (notice.news == TL_PLAN_COMING)
        return TL_FAILURE_NONE;
    return charge_failure(f, notice.on - (notice.news == TL_PLAN_ENDED ? NEWS_DAYS : 0));
}

static struct notice notice_of(const struct notice_search *f, const struct tl_case *c,
                               enum tl_plan_news news, int32_t on, int64_t minor)
{
    struct notice notice = {.news = news, .on = on, .minor = minor};

    notice.failure = failure_of(f, notice);
    if (news == TL_PAYMENT_FAILED || (news == TL_PLAN_DECLINED && is_declined_again(f, c, on)))
        (void)memcpy(notice.failed, f->failed.id, sizeof notice.failed);
    if (news == TL_PLAN_COMING && f->shared.count == 0 && on >= f->facets->f.autopay_from_on) {
        notice.automatic_minor = tl_within(automatic_most(f, c), minor);
        notice.takings = notice.automatic_minor > 0;
    }
    return notice;
}

static struct tl_hash step_of(const struct notice *notice, bool whole)
{
    const bool failed = notice->news == TL_PLAN_MISSED || notice->news == TL_PLAN_DECLINED;
    const bool alone = notice->news == TL_PAYMENT_FAILED;
    struct tl_hasher hasher;
    struct tl_hash step;

    tl_hasher_domain(&hasher, whole ? "whole plan notice" : "plan notice");
    tl_hasher_u64(&hasher, failed ? TL_PLAN_MISSED : notice->news);
    tl_hasher_u64(&hasher, alone ? 0 : (uint64_t)notice->on);
    if (alone || notice->failed[0] != '\0')
        tl_hasher_put(&hasher, tl_bytes_str(notice->failed));
    tl_hasher_done(&hasher, &step);
    return step;
}

static bool is_news(const struct notice_search *f, const struct notice *notice)
{
    return notice->news != TL_PLAN_NO_NEWS && notice->minor > 0 &&
           (!f->failures_only || notice->news == TL_PAYMENT_FAILED);
}

/* False: there is nothing to tell, or it was told.  `others` is 0 for the debt's own notice. */
static bool add(const struct notice_search *f, const struct tl_case *c, struct notice notice,
                size_t others)
{
    const bool alone = notice.news == TL_PAYMENT_FAILED;
    const struct tl_due key = {.case_id = c->id, .step = step_of(&notice, others > 0)};
    struct tl_due *due;

    if (!is_news(f, &notice) || tl_given_was_sent(&f->o->given, &key))
        return false;
    due = tl_due_add_debtor(&f->o->due, f->o->book, &c->id, alone ? f->failed.debtor : f->debtor);
    if (due == NULL)
        return false;
    due->leaf = alone ? due->opened_leaf : c->deal_leaf;
    due->kind = TL_DUE_REMINDER;
    due->step = key.step;
    due->step_on = notice.on - (notice.news == TL_PLAN_COMING ? AHEAD_DAYS : 0);
    due->news = notice.news;
    due->asked_minor = notice.minor;
    due->due_on = notice.on;
    due->late = false;
    due->other_debts = (uint32_t)others;
    due->failure = (uint8_t)notice.failure;
    due->automatic_minor = notice.automatic_minor;
    due->takings = notice.takings;
    due->unseen_on = notice.unseen_on;
    due->unseen_minor = notice.unseen_minor;
    return true;
}

/* A charge that was declined has the notice of its installment, or of the plan's end. */
static struct notice failed_notice(const struct notice_search *f, const struct tl_case *c)
{
    const struct tl_failed_payment *failed = &f->failed;

    if (failed->reason == TL_FAILURE_NONE || tl_failure_is_ours(failed->reason) || failed->charge ||
        failed->on + NEWS_DAYS < f->today || tl_case_owed(c, f->today - 1) <= 0 ||
        (f->facets->used && f->facets->debtor[failed->debtor].d.holds != 0))
        return (struct notice){.news = TL_PLAN_NO_NEWS};
    return notice_of(f, c, TL_PAYMENT_FAILED, failed->on, failed->amount_minor);
}

/* A charge that must be announced has a notice of its own. */
static bool has_own_notice(const struct notice_search *f, const struct tl_case *c,
                           struct notice coming)
{
    struct tl_noticed_charges charges;
    struct tl_why ignored = {0}; /* the databases keep their failures */
    struct tl_debit_session d;
    bool has;

    if (coming.minor == 0 || coming.automatic_minor < coming.minor)
        return false;
    tl_debiting_join(&d, f->o->ws, f->o->book, &ignored);
    charges = tl_noticed_charges_of(&d, &c->id);
    has = tl_noticed_charge_on(&charges, coming.on) != NULL;
    tl_mem_free(charges.item);
    return has;
}

/* ---- the payments of one debt, or of all in f->shared ---- */

static int64_t owed_of(const struct notice_search *f, const struct tl_case *c)
{
    return f->shared.count > 0 ? tl_shared_owed(&f->shared) : tl_case_owed(c, f->today - 1);
}

static int64_t on_way_of(const struct notice_search *f, const struct tl_case *c)
{
    int64_t sum = f->shared.count > 0 ? 0 : tl_on_way_minor(f->o->records, &c->id, TL_ON_WAY_ANY);

    for (size_t i = 0; i < f->shared.count; i++)
        sum += tl_on_way_minor(f->o->records, &f->shared.share[i].case_id, TL_ON_WAY_ANY);
    return sum;
}

static int64_t uncovered_of(const struct notice_search *f, const struct tl_case *c)
{
    struct tl_positions positions = {.records = f->o->records, .book = f->o->book};
    int64_t covered = f->shared.count > 0 ? 0 : tl_position_of(&positions, &c->id).covered_minor;

    for (size_t i = 0; i < f->shared.count; i++)
        covered += tl_position_of(&positions, &f->shared.share[i].case_id).covered_minor;
    tl_positions_free(&positions);
    return owed_of(f, c) - covered;
}

/* The books may have its payment, until they have reached its day. */
static bool is_known(const struct notice_search *f, const struct tl_case *c, int32_t day)
{
    struct tl_positions positions = {.records = f->o->records, .book = f->o->book};
    const bool known =
        (tl_supposed_is_ahead(f->o->book) ? tl_supposed_known_through(f->o->book, &c->id, f->today)
                                          : tl_position_known_through(&positions, &c->id)) >= day;

    tl_positions_free(&positions);
    return known;
}

static struct notice_run running_of(const struct notice_search *f, const struct tl_case *c)
{
    const struct tl_installments list = tl_installments_shared(f->o->book, c, &f->shared);
    int64_t left = uncovered_of(f, c);
    int64_t on_way = on_way_of(f, c);
    struct notice_run r = {.missed.news = TL_PLAN_NO_NEWS, .coming.news = TL_PLAN_NO_NEWS};

    for (uint32_t i = 0; i < list.count && r.coming.minor == 0; i++) {
        const struct tl_installment *part = &list.item[i];
        int64_t open;

        if (part->due_on > f->today + AHEAD_DAYS)
            break;
        left += part->unbilled_minor;
        open = tl_within(tl_within(part->missing_minor, part->amount_minor), left);
        left -= open;
        if (open == 0 || tl_plan_deferred(c, i))
            continue;
        on_way -= open;
        if (on_way >= 0)
            continue;
        if (part->due_on > f->today)
            r.coming = notice_of(f, c, TL_PLAN_COMING, part->due_on, open);
        else
            r.missed = notice_of(f, c, news_of(f, c, part->due_on), part->due_on, open);
    }
    tl_mem_free(list.item);
    /* With a weekly list, a miss is often certain only once the plan has ended. */
    if (r.missed.minor > 0 && r.missed.on + CHARGE_DAYS <= f->today && !f->facets->f.autopay) {
        r.coming.unseen_on = r.missed.on;
        r.coming.unseen_minor = r.missed.minor;
    }
    if (r.missed.news == TL_PLAN_MISSED && !is_known(f, c, r.missed.on))
        r.missed.news = TL_PLAN_NO_NEWS;
    if (has_own_notice(f, c, r.coming)) {
        r.coming.news = TL_PLAN_NO_NEWS;
        r.noticed_minor = r.coming.minor;
    }
    return r;
}

/* ---- an agreement on several debts ---- */

/* One authorization takes one payment for all its debts. */
static void join_coming(struct notice_run *whole, const struct notice_run *own,
                        const struct notice_search *one, const struct tl_case *c)
{
    const struct tl_authorization given = tl_authorization_of(one->o->book, &c->id);
    const int64_t most = whole->coming.on >= one->facets->f.autopay_from_on
                             ? tl_authorization_most(&given, &one->facets->f)
                             : 0;
    const bool joint = given.other_debts > 0;

    whole->partly = whole->partly || most == 0 || !joint || c->holds != 0 || c->disputes.count > 0;
    whole->most_minor += tl_lesser(most, owed_of(one, c));
    whole->coming.automatic_minor += own->coming.automatic_minor;
    whole->noticed_minor += own->noticed_minor;
    if (joint ? most > 0 && memcmp(given.first.b, c->id.b, TL_ID_BYTES) == 0
              : own->coming.automatic_minor > 0)
        whole->coming.takings++;
}

static void join_missed(struct notice_run *whole, const struct notice_run *own,
                        const struct tl_failed_payment *failed)
{
    if (own->missed.news != TL_PLAN_DECLINED) {
        if (whole->missed.failure == TL_FAILURE_NONE && own->missed.on == whole->missed.on)
            whole->missed.failure = own->missed.failure;
    } else if (failed->whole_minor > failed->amount_minor) { /* one charge for several debts */
        whole->missed = own->missed;
        whole->missed.minor = failed->whole_minor;
    } else if (whole->missed.news == TL_PLAN_DECLINED) {
        whole->missed.minor += own->missed.minor;
    } else {
        whole->missed = own->missed;
    }
}

static void join_share(struct notice_run *whole, const struct notice_search *f,
                       const struct tl_id *case_id)
{
    struct notice_search one = {
        .o = f->o, .facets = tl_mem_new(1, sizeof *one.facets), .today = f->today};
    struct tl_debit_session d = {.book = f->o->book};
    struct tl_debit_case debt;

    if (tl_debit_case_load(&debt, &d, case_id)) {
        struct notice_run own;

        tl_facets_read(one.facets, debt.c.facets);
        one.failed = tl_failed_payment_of(f->o->records->db, f->o->book, case_id);
        own = running_of(&one, &debt.c);
        join_coming(whole, &own, &one, &debt.c);
        join_missed(whole, &own, &one.failed);
        if (whole->missed.news == TL_PLAN_MISSED && tl_late_is_awaited(&debt.c, whole->missed.on))
            whole->missed.news = TL_PLAN_NO_NEWS;
    }
    tl_debit_case_free(&debt);
    tl_mem_free(one.facets);
}

static struct notice_run whole_running_of(const struct notice_search *all, const struct tl_case *c)
{
    struct notice_run whole = running_of(all, c);

    for (size_t i = 0; i < all->shared.count && all->shared.automatic; i++)
        if (all->shared.share[i].open)
            join_share(&whole, all, &all->shared.share[i].case_id);
    whole.coming.automatic_minor = tl_lesser(
        whole.coming.minor, whole.partly ? whole.coming.automatic_minor : whole.most_minor);
    if (whole.noticed_minor >= whole.coming.minor)
        whole.coming.news = TL_PLAN_NO_NEWS;
    return whole;
}

/* Adds the notice of the whole agreement, or else the debt's own.  A share that seems late is no
 * news while the whole is kept. */
static bool tell(const struct notice_search *all, const struct tl_case *c, struct notice whole,
                 struct notice own)
{
    const struct tl_shared_agreement *shared = &all->shared;
    const struct tl_hash as_one = step_of(&whole, true);
    const struct tl_hash apart = step_of(&whole, false);
    enum tl_plan_telling telling = TL_TELL_APART;

    if (shared->count == 0)
        return add(all, c, own, 0);
    if (!is_news(all, &whole) || tl_one_plan_was_sent(all->o, shared, &as_one))
        return false;
    if (!tl_one_plan_was_sent(all->o, shared, &apart))
        telling = tl_one_plan_telling(all->o, shared);
    /* The other debts are charged all the same. */
    if (telling == TL_TELL_APART || (telling == TL_TELL_LATER && whole.automatic_minor > 0))
        return add(all, c, own, 0);
    return telling == TL_TELL_AS_ONE && tl_shared_is_first(shared, &c->id) &&
           add(all, c, whole, shared->count - 1u);
}

/* ---- one debt ---- */

/* A debit for several debts comes back as one, and its first debt tells of that. */
static bool tell_failed(const struct notice_search *f, const struct notice_search *all,
                        const struct tl_case *c)
{
    const struct notice own = failed_notice(f, c);
    const struct tl_agreement_share *first = all->shared.share;
    struct notice whole = own;

    if (own.news == TL_PLAN_NO_NEWS || all->shared.count == 0 ||
        f->failed.whole_minor == f->failed.amount_minor)
        return add(f, c, own, 0);
    while (!first->open && first + 1 < all->shared.share + all->shared.count)
        first++;
    if (strcmp(tl_failed_payment_of(f->o->records->db, f->o->book, &first->case_id).id,
               f->failed.id) != 0)
        return add(f, c, own, 0);
    whole.minor = f->failed.whole_minor;
    return tell(all, c, whole, own);
}

/* A miss goes before the next payment, which then waits for another pass. */
static void add_running(const struct notice_search *f, const struct notice_search *all,
                        const struct tl_case *c)
{
    const struct notice_run own = running_of(f, c);
    const struct notice_run whole = all->shared.count > 0 ? whole_running_of(all, c) : own;
    const struct notice failed = failed_notice(f, c);

    /* The notice of a failure may wait for staff, and that of an automatic payment must not. */
    if (failed.news != TL_PLAN_NO_NEWS &&
        ((whole.coming.automatic_minor > 0 && tell(all, c, whole.coming, own.coming)) ||
         tell_failed(f, all, c)))
        return;
    if (!tell(all, c, whole.missed, own.missed))
        (void)tell(all, c, whole.coming, own.coming);
}

/* The day on which the ledger will judge the next payment, which waits for the books (ADR 144).  It
 * may be after the eve of the supposed day. */
static int32_t judged_on(struct tl_casebook *book, const struct tl_policy *policy,
                         const struct tl_case *c)
{
    const int32_t deadline_on =
        c->deal_deadline_on != TL_DATE_NONE ? c->deal_deadline_on : c->deal_next_on;
    int32_t day = c->deal_next_on;

    while (day <= book->closed_on && day < deadline_on + policy->confirm_days &&
           tl_supposed_known_through(book, &c->id, day + 1) < deadline_on)
        day++;
    return day;
}

/* The day on which the ledger will end the agreement, if that is before a supposed day and nobody
 * pays; otherwise TL_DATE_NONE.  A share of a joint plan is judged as the whole, which the ledger
 * is told only on the eve of the deadline. */
static int32_t supposed_end(const struct notice_search *all, const struct tl_case *c)
{
    struct tl_casebook *book = all->o->book;
    const struct tl_policy *policy;
    struct tl_installments list;
    int64_t counted = c->covered_minor;
    int32_t day;
    bool missed;

    if (book->supposed == NULL || c->deal_next_on == TL_DATE_NONE ||
        c->deal_next_on > book->closed_on || c->deal_next_on <= book->supposed->closed_on ||
        (c->deal == TL_DEAL_PLAN && c->deal_spare > 0) || all->shared.automatic ||
        automatic_most(all, c) > 0)
        return TL_DATE_NONE;
    policy = tl_book_policy_fetch(book, &c->policy);
    day = policy != NULL ? judged_on(book, policy, c) : TL_DATE_MAX;
    if (policy == NULL || day > book->closed_on)
        return TL_DATE_NONE;
    if (c->deal == TL_DEAL_PLAN && policy->confirm_days > 0)
        counted += tl_shared_difference(&all->shared, c, false);
    list = tl_installments_of(book, c);
    missed = c->deal_done < list.count && list.item[c->deal_done].missing_minor > counted;
    tl_mem_free(list.item);
    return missed ? day : TL_DATE_NONE;
}

static void add_all(const struct notice_search *f, const struct tl_case *c, int32_t ended_on)
{
    struct notice_search all = *f;

    if (c->deal == TL_DEAL_PLAN || c->promise_on == TL_DATE_NONE)
        all.shared = tl_shared_agreement_of(f->o->book, c);
    if (all.shared.count < 2)
        all.shared = (struct tl_shared_agreement){.share = all.shared.share};
    if (c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT)
        ended_on = supposed_end(&all, c);
    if ((c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT) && ended_on == TL_DATE_NONE)
        add_running(f, &all, c);
    else if (!tell_failed(f, &all, c) && ended_on != TL_DATE_NONE && on_way_of(&all, c) == 0)
        (void)tell(&all, c, notice_of(f, c, TL_PLAN_ENDED, ended_on, owed_of(&all, c)),
                   notice_of(f, c, TL_PLAN_ENDED, ended_on, owed_of(f, c)));
    tl_mem_free(all.shared.share);
}

/* record, case_id, the day on which its last agreement broke */
static bool take_case(struct notice_search *f, const struct tl_db_row *row)
{
    const int32_t ended_on = tl_book_date(row->cell[2], TL_DATE_NONE);
    char hex[TL_ID_TEXT_BYTES];
    struct tl_case c;

    if (tl_case_decode(&c, row->cell[0].bytes) != TL_OK) {
        tl_book_damaged(f->o->book, "case", row->cell[1].bytes);
        return false;
    }
    tl_facets_read(f->facets, c.facets);
    f->debtor = f->facets->f.autopay ? tl_cardholder_of(f->o->records->db, &c.id) : 0;
    f->failed = (struct tl_failed_payment){.reason = TL_FAILURE_NONE};
    tl_cell_copy(hex, sizeof hex, &row->cell[1]);
    if (tl_json_get_bool(f->unseen, hex)) {
        f->failed = tl_failed_payment_of(f->o->records->db, f->o->book, &c.id);
        tl_json_set_bool(f->unseen, hex, false);
    }
    if (c.holds != 0 || c.unconfirmed || c.disputes.count > 0 ||
        (f->facets->used && f->facets->debtor[f->debtor].d.holds != 0))
        return true;
    add_all(f, &c, ended_on);
    return true;
}

#define AGREEMENTS(WHICH)                                                                          \
    "SELECT c.record, c.case_id, a.ended_on FROM (SELECT case_id, max(ended_on) AS ended_on FROM"  \
    " promise WHERE latest <> 0 AND kind <> 'promise' AND accepted_on IS NOT NULL AND (ended_on"   \
    " IS NULL OR (outcome = 'broken' AND ended_on >= ?))" WHICH " GROUP BY case_id) a"             \
    " CROSS JOIN case_now c CROSS JOIN progress p WHERE c.case_id = a.case_id AND c.party <> 0"    \
    " AND c.ended = 0 AND c.holder = p.member ORDER BY a.case_id"

void tl_outgoing_plan_notices(struct tl_outgoing *o, const struct tl_id *only, bool failures_only)
{
    struct notice_search f = {.o = o,
                              .facets = tl_mem_new(1, sizeof *f.facets),
                              .today = o->book->closed_on + 1,
                              .unseen = only != NULL ? tl_json_object()
                                                     : tl_failed_payment_cases(o->records->db),
                              .failures_only = failures_only};

    if (only != NULL)
        tl_json_set_bool(f.unseen, TL_ID_TEXT(only), true);
    TL_EACH_ROW (row, o->book->db, only != NULL ? AGREEMENTS(" AND case_id = ?") : AGREEMENTS(""),
                 (const struct tl_cell[]){tl_cell_text(TL_DATE(f.today - NEWS_DAYS)),
                                          only != NULL ? tl_cell_text(TL_ID_TEXT(only))
                                                       : tl_cell_text(NULL)},
                 only != NULL ? 2 : 1)
        if (!take_case(&f, row))
            break;
    /* A debt without an agreement.  Its member of `unseen` changes, but no member comes or goes. */
    TL_EACH_MEMBER (member, f.unseen)
        if (tl_json_get_bool(f.unseen, member.key))
            TL_EACH_ROW (
                row, f.o->book->db,
                "SELECT c.record, c.case_id, CAST(NULL AS TEXT) FROM case_now c CROSS JOIN"
                " progress p WHERE c.case_id = ? AND c.party <> 0 AND c.ended = 0 AND c.holder ="
                " p.member",
                TL_VALUES(member.key))
                if (!take_case(&f, row))
                    break;
    tl_json_free(f.unseen);
    tl_mem_free(f.facets);
}
