/* Table deadline: open disputes, and what else the law wants done by a day.  The work list shows
 * them to the member that has the duty. */
#include "court_dates.h"
#include "policies.h"
#include "substantiation.h"
#include "table.h"

#include "tl/outlook.h"

#include "base/mem.h"

/* Each payment on a reported debt starts this term, and the monthly file ends it.  It is worth a
 * row only when that file is about to be too late. */
#define BUREAU_UPDATE_DAYS 7

struct duties {
    struct tl_casebook *book;
    const struct tl_cell *case_id;
    const struct tl_case *c;
    const struct tl_policy *policy;
    struct tl_facets facets;
};

struct duty {
    const char *kind;
    const char *rule;
    uint64_t leaf;
    uint32_t member;
    int32_t due_on;
    int32_t deadline_on;
    bool unlisted;
};

static void put_duty(const struct duties *d, const struct duty *duty)
{
    char due[11];
    char deadline[11];
    const struct tl_cell leaf = tl_cell_int((int64_t)duty->leaf);
    const struct tl_cell cells[] = {*d->case_id,
                                    tl_cell_text(duty->kind),
                                    leaf,
                                    tl_cell_text(duty->rule),
                                    tl_book_member(d->book, duty->member),
                                    tl_book_date_cell(due, duty->due_on),
                                    tl_book_date_cell(deadline, duty->deadline_on),
                                    tl_cell_int(!duty->unlisted),
                                    leaf};

    TL_BOOK_RUN(d->book,
                "INSERT INTO deadline (case_id, kind, leaf, rule, member, due_on, deadline_on,"
                " listed, ref) VALUES (?, ?, ?, ?, ?, ?, ?, ?, (SELECT nullif(name, '') FROM"
                " dispute WHERE leaf = ?)) ON CONFLICT DO NOTHING",
                cells);
}

static bool is_party(const struct duties *d, uint32_t party)
{
    return party == d->c->owner || party == d->c->holder ||
           (tl_case_parties(d->c, 0) & tl_member_bit(party)) != 0;
}

/* A furnisher that can no longer read the case leaves the answer to the holder. */
static uint32_t furnisher_of(const struct duties *d)
{
    return is_party(d, d->facets.f.furnisher) ? d->facets.f.furnisher : d->c->holder;
}

/* The bureau that asked keeps the same deadline (15 USC 1681i(a)(1)). */
static void await_answer(const struct duties *d, uint64_t leaf)
{
    const struct tl_cell cells[] = {*d->case_id, tl_cell_int((int64_t)leaf),
                                    tl_cell_int((int64_t)leaf),
                                    tl_book_member(d->book, d->c->owner)};

    TL_BOOK_RUN(d->book,
                "UPDATE deadline SET member = (SELECT member FROM progress), rule = 'work.awaited'"
                " WHERE case_id = ? AND kind = 'bureau_dispute' AND leaf = ? AND EXISTS (SELECT 1"
                " FROM leaf l CROSS JOIN progress p WHERE l.leaf = ? AND l.author = p.member AND"
                " p.member <> deadline.member AND p.member <> ?)",
                cells);
}

static void put_dispute(const struct duties *d, const struct tl_open_dispute *dispute)
{
    const int32_t substantiate_on = tl_substantiation_due(d->c, dispute);
    enum tl_law rule = TL_LAW_RF_28;
    struct duty duty = {.kind = "dispute_answer",
                        .rule = "work.dispute",
                        .leaf = dispute->leaf,
                        .member = d->c->holder,
                        .due_on = dispute->opened_on,
                        .deadline_on =
                            tl_law_dispute_due(d->policy, d->c, &d->facets, dispute, &rule)};

    if (duty.deadline_on == TL_DATE_NONE && tl_case_ended(d->c))
        return;
    if (duty.deadline_on != TL_DATE_NONE || dispute->hold == TL_HOLD_DISPUTE_VALIDATION)
        duty.rule = tl_law_rule(rule)->id;
    if (substantiate_on != TL_DATE_NONE &&
        (duty.deadline_on == TL_DATE_NONE || substantiate_on < duty.deadline_on)) {
        duty.rule = TL_SUBSTANTIATION_RULE;
        duty.deadline_on = substantiate_on;
    }
    if (dispute->regime == TL_REGIME_FCRA_ACDV)
        duty.kind = "bureau_dispute";
    if (dispute->regime == TL_REGIME_FCRA_ACDV || dispute->regime == TL_REGIME_FCRA_DIRECT)
        duty.member = dispute->bureau != 0 || is_party(d, dispute->answerer) ? dispute->answerer
                                                                             : furnisher_of(d);
    if (dispute->regime == TL_REGIME_FCBA || dispute->regime == TL_REGIME_FCBA_TOLD)
        duty.member = d->c->owner;
    put_duty(d, &duty);
    if (dispute->regime == TL_REGIME_FCRA_ACDV)
        await_answer(d, dispute->leaf);
}

static bool notice_is_listed(const struct duties *d)
{
    return tl_db_number(
               d->book->db,
               "SELECT 1 FROM next_step x WHERE x.case_id = ? AND ((x.step = 'notice' AND"
               " x.ready_leaf IS NOT NULL) OR (x.waiting = 0 AND EXISTS (SELECT 1 FROM action a"
               " WHERE a.case_id = ? AND a.kind = 'notice' AND a.next_leaf IS NULL AND a.done_leaf"
               " IS NULL)))",
               TL_VALUES(*d->case_id, *d->case_id), 0) != 0;
}

/* A deletion for identity theft should not wait for the monthly file. */
static int32_t update_listed_on(const struct duties *d, int32_t deadline_on)
{
    if ((d->c->fact_holds >> TL_HOLD_FRAUD_INVESTIGATION & 1u) != 0 &&
        d->facets.f.stale_on != TL_DATE_NONE)
        return d->facets.f.stale_on - 1;
    return deadline_on - BUREAU_UPDATE_DAYS;
}

static void put_term(const struct duties *d, enum tl_law rule, struct duty duty)
{
    duty.deadline_on = tl_law_due(rule, d->policy, d->c, &d->facets);
    if (duty.deadline_on == TL_DATE_NONE)
        return;
    duty.rule = tl_law_rule(rule)->id;
    duty.leaf = d->c->opened_leaf;
    duty.unlisted = rule == TL_LAW_RF_24 && notice_is_listed(d);
    if (rule == TL_LAW_FC_02)
        duty.due_on = update_listed_on(d, duty.deadline_on);
    put_duty(d, &duty);
}

static bool is_at_agency(const struct duties *d)
{
    struct tl_party_name holder;

    return d->c->holder != d->c->owner && tl_party_name(d->book->names, d->c->holder, &holder) &&
           (holder.roles & TL_ROLE_LAW_FIRM) == 0;
}

/* The notice is due for as long as it has not gone out, whatever held it back on the day of the
 * approval.  The owner and its law firm each keep the court's days. */
static void put_suit(const struct duties *d)
{
    const struct tl_case *c = d->c;
    const bool at_agency = is_at_agency(d);
    const struct tl_court_dates dates = tl_court_dates_of(d->book, c);
    const struct tl_court_duty next = tl_court_duty_of(c, &d->facets.f, &dates, at_agency);
    struct duty duty = {"court",     next.rule,        c->legal_leaf, c->owner,
                        next.due_on, next.deadline_on, false};

    if (c->legal == TL_LEGAL_RELEASED && !tl_case_ended(c) && !at_agency &&
        d->facets.f.legal_notice_until_on == TL_DATE_NONE)
        put_duty(d, &(struct duty){"notice", "engine.release", c->legal_leaf, c->holder,
                                   c->released_on, TL_DATE_NONE, false});
    if (next.rule == NULL)
        return;
    put_duty(d, &duty);
    duty.leaf = c->placed_leaf;
    duty.member = c->holder;
    if (c->holder != c->owner && !at_agency)
        put_duty(d, &duty);
}

/* Only a member that reports has this to do, which the sender knows, so it is on no list. */
static void put_report_notice(const struct duties *d)
{
    const struct tl_case *c = d->c;

    if (c->reporting == TL_REPORTING_ELIGIBLE && c->debt_class == TL_DEBT_CONSUMER &&
        !tl_case_ended(c) && (!d->facets.used || d->facets.f.negative_notice_on == TL_DATE_NONE))
        put_duty(d, &(struct duty){"report_notice", tl_law_rule(TL_LAW_FC_07)->id, c->opened_leaf,
                                   c->holder, c->opened_on, TL_DATE_NONE, true});
}

static void put_duties(const struct duties *d)
{
    const struct tl_facet *f = &d->facets.f;
    struct tl_list disputes = d->c->disputes;
    struct tl_open_dispute dispute;

    while (tl_list_next(&disputes, &tl_open_dispute_record, &dispute))
        put_dispute(d, &dispute);
    if (d->c->legal != TL_LEGAL_NONE)
        put_suit(d);
    if (d->c->holder != d->c->owner || d->c->placements == 0) /* not for an agency that had it */
        put_term(
            d, TL_LAW_RF_24,
            (struct duty){.kind = "notice", .member = d->c->holder, .due_on = f->collector_on});
    /* Nobody may write to a victim of identity theft, and the tradeline is deleted. */
    if ((d->c->holds >> TL_HOLD_IDTHEFT_BLOCK & 1u) == 0)
        put_term(d, TL_LAW_FC_07,
                 (struct duty){.kind = "negative_notice",
                               .member = d->c->owner,
                               .due_on = f->first_furnished_on});
    put_report_notice(d);
    if (f->furnisher < TL_MEMBERS_MAX)
        put_term(d, TL_LAW_FC_02, (struct duty){.kind = "bureau_update", .member = f->furnisher});
}

static void renew(struct tl_casebook *book, const struct tl_cell batch[2])
{
    tl_db_put(book->db, "DELETE FROM deadline WHERE " TL_BOOK_IN_BATCH, batch, 2);
}

static void stand(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c)
{
    const struct tl_policy *policy = tl_book_policy(book, &c->policy);
    struct duties *d;

    if (policy == NULL || (c->disputes.count == 0 && c->facets.count == 0 &&
                           c->reporting == TL_REPORTING_NONE && c->legal == TL_LEGAL_NONE))
        return;
    d = tl_mem_new(1, sizeof *d);
    d->book = book;
    d->case_id = case_id;
    d->c = c;
    d->policy = policy;
    tl_facets_read(&d->facets, c->facets);
    d->facets.fixes = tl_law_fixes(book->names->rules);
    put_duties(d);
    tl_mem_free(d);
}

const struct tl_table tl_table_deadline = {
    /* due_on: since when it is to be done.  deadline_on: the last day, if the law sets one.
     * listed: 0 where a task on the list says the same.  ref: the dispute's name. */
    .tables = "CREATE TABLE deadline (case_id TEXT NOT NULL, kind TEXT NOT NULL, leaf INTEGER NOT"
              " NULL, rule TEXT NOT NULL, member TEXT, due_on TEXT, deadline_on TEXT, listed"
              " INTEGER NOT NULL, ref TEXT, PRIMARY KEY (case_id, kind, leaf));",
    .renew = renew,
    .stand = stand};
