/* Finds what a consumer has agreed to or paid off, and has yet to get in writing; and likewise the
 * answer to any debtor's dispute.
 *
 * Each follows from the ledger, so the route by which it was agreed does not matter. */

#include "private.h"

#include "actions/dispute_answers.h"
#include "autopay/forecast.h"
#include "autopay/installments.h"
#include "base/mem.h"
#include "records/labels.h"
#include "records/restores.h"
#include "reporting/table.h"
#include "tables/stored_numbers.h"
#include "workspace/position.h"

#include "tl/facets.h"

/* In the sender's table: what is older than this day gets no confirmation. */
#define SINCE "confirmations_since"
/* For so long one is tried. */
#define FRESH_DAYS 60
/* An unpaid check or debit is returned by then, and 23 NYCRR 1.5 allows 20 business days. */
#define CLEARING_DAYS 14

#define COLLECTORS (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM | TL_ROLE_DEBT_BUYER)

struct confirmation_search {
    struct tl_outgoing *o;
    struct tl_debit_session d;
    struct tl_facets *facets;
    int32_t since_on;
    int32_t restored_on; /* TL_DATE_NONE: never */
    bool answers;        /* it looks for those, and not for confirmations */
    const struct tl_case *c;
    struct tl_cell id; /* of that case */
    char hex[TL_ID_TEXT_BYTES];
};

/* The last leaf of some types. */
struct event {
    int64_t leaf; /* 0: none */
    int32_t on;
    uint64_t nth; /* unlike the leaf, the same after a restore of the ledger */
    bool changes; /* a running plan */
    bool is_ours; /* the member has had the debt since */
};

void tl_confirmations_begin(struct tl_records *records, int32_t day)
{
    if (tl_sender_number(records, SINCE) == 0)
        tl_sender_set(records, SINCE, day, "");
}

#define EVENTS(CONDITION)                                                                          \
    "SELECT leaf, date, CASE WHEN type IN ('PLAN_CHANGE', 'PLAN_MOVE') THEN 1 ELSE 0 END AS"       \
    " changes, CASE WHEN height IS NULL THEN 0 ELSE 1 END AS seen FROM leaf WHERE case_id = ? AND" \
    " void = 0 AND " CONDITION " ORDER BY leaf"

/* What happened while an agency had the debt is that agency's to confirm. */
static struct event last_of(const struct confirmation_search *f, const char *sql)
{
    struct event e = {.on = TL_DATE_NONE};

    /* leaf, date, whether it changes a plan, whether it came while the member was a party */
    TL_FEW_ROWS (row, f->o->book->db, sql, &f->id, 1)
        e = (struct event){row->cell[0].number, tl_book_date(row->cell[1], TL_DATE_NONE),
                           e.nth + 1u, row->cell[2].number != 0, row->cell[3].number != 0};
    e.is_ours = e.is_ours && e.on >= f->since_on &&
                tl_db_number(f->o->book->db,
                             "SELECT count(*) FROM placement l CROSS JOIN progress p WHERE"
                             " l.case_id = ? AND l.ended_leaf > ? AND l.agency <> p.member",
                             TL_VALUES(f->id, e.leaf), 0) == 0;
    return e;
}

/* Restored records lack later messages, but the ledger has them, unless they got no entry. */
static bool may_be_lost(const struct confirmation_search *f, const struct tl_due *due)
{
    char prefix[40];

    if (due->step_on > f->restored_on)
        return false;
    TL_FORMAT(prefix, "work-%llu-%%", (unsigned long long)due->leaf);
    return tl_due_is_off_ledger(due) ||
           tl_db_number(f->o->book->db,
                        "SELECT count(*) FROM leaf WHERE case_id = ? AND ref LIKE ?",
                        TL_VALUES(f->id, prefix), 0) > 0;
}

struct subject {
    enum tl_writing writing;
    struct event event;
    int32_t ready_on;
    int64_t minor;
    uint32_t other_debts; /* that the same plan covers */
};

static bool is_payoff(enum tl_writing writing)
{
    return writing == TL_WRITING_PAID || writing == TL_WRITING_SETTLED;
}

static bool is_authorization(enum tl_writing writing)
{
    return writing == TL_WRITING_DEBITS || writing == TL_WRITING_CARD;
}

static struct tl_hash step_of(const struct subject *s, uint8_t debtor)
{
    struct tl_hasher hasher;
    struct tl_hash step;

    tl_hasher_domain(&hasher, s->other_debts > 0 ? "whole plan confirmation" : "confirmation");
    tl_hasher_u64(&hasher, s->writing);
    tl_hasher_u64(&hasher, s->event.nth);
    tl_hasher_u64(&hasher, is_authorization(s->writing) ? 0 : debtor);
    tl_hasher_done(&hasher, &step);
    return step;
}

static void add(const struct confirmation_search *f, const struct subject *s, uint8_t debtor)
{
    struct tl_due key = {.case_id = f->c->id,
                         .leaf = (uint64_t)s->event.leaf,
                         .step_on = s->ready_on,
                         .step = step_of(s, debtor),
                         .writing = s->writing,
                         .collector = (f->d.roles & COLLECTORS) != 0};
    struct tl_due *due;

    if (tl_given_was_sent(&f->o->given, &key) || may_be_lost(f, &key))
        return;
    if (s->writing == TL_WRITING_DEBITS && f->o->client != NULL)
        debtor = tl_account_holder_of(f->o->client, f->c);
    due = tl_due_add_debtor(&f->o->due, f->o->book, &f->c->id, debtor);
    if (due == NULL)
        return;
    due->leaf = key.leaf;
    due->kind = TL_DUE_NOTICE;
    due->writing = s->writing;
    due->collector = key.collector;
    due->step = key.step;
    due->step_on = s->ready_on;
    due->due_on = s->event.on;
    due->asked_minor = s->minor;
    due->other_debts = s->other_debts;
    due->late = false;
    if (is_payoff(s->writing)) { /* a former holder has the case as it last was */
        due->sums = (struct tl_sums){.owed_minor = 0};
        due->barred = due->extinguished = false;
        due->undecided = NULL;
        due->growth = 0;
    }
}

/* Nobody may write to a debtor who has died, is in bankruptcy, has a lawyer or asked to cease. */
static void add_for_all(const struct confirmation_search *f, const struct subject *s)
{
    const uint32_t protects = 1u << TL_HOLD_BANKRUPTCY_STAY | 1u << TL_HOLD_DISCHARGED |
                              1u << TL_HOLD_DECEASED | 1u << TL_HOLD_CEASE | 1u << TL_HOLD_ATTORNEY;

    for (uint8_t i = 0; i < tl_facets_debtors(f->facets); i++) {
        const struct tl_debtor *debtor = &f->facets->debtor[i].d;

        if (((f->c->holds | (f->facets->used ? debtor->holds : 0u)) & protects) == 0 &&
            !(is_payoff(s->writing) && f->facets->used &&
              (debtor->closed >> TL_CHANNEL_LETTER & 1u) != 0))
            add(f, s, i);
    }
}

static struct subject arrangement_of(const struct confirmation_search *f)
{
    const struct event e =
        last_of(f, EVENTS("type IN ('PLAN_ACCEPT', 'PLAN_CHOSEN', 'PLAN_CHANGE', 'PLAN_MOVE',"
                          " 'PLAN_CUSTOM', 'SETTLEMENT_ACCEPT', 'SETTLEMENT_CHOSEN')"));

    return (struct subject){e.changes ? TL_WRITING_CHANGE : TL_WRITING_PLAN, e, e.on, 0, 0};
}

static struct subject authorization_of(const struct confirmation_search *f, enum tl_writing writing)
{
    const struct event e = last_of(f, EVENTS("type = 'AUTOPAY_AUTHORISE'"));

    return (struct subject){writing, e, e.on, f->facets->f.autopay_minor, 0};
}

/* Whether any of the debts has had the confirmation of that day's terms: its own, or the whole's.
 */
static bool was_confirmed(const struct confirmation_search *f,
                          const struct tl_shared_agreement *all, const struct subject *of,
                          bool as_one)
{
    struct confirmation_search share = *f;

    for (size_t i = 0; i < all->count; i++) {
        struct tl_due key = {.case_id = all->share[i].case_id};
        struct subject s;

        share.id = tl_cell_case(share.hex, &key.case_id);
        s = is_authorization(of->writing) ? authorization_of(&share, of->writing)
                                          : arrangement_of(&share);
        s.other_debts = as_one;
        key.step = step_of(&s, 0);
        if (s.event.on == of->event.on && tl_given_was_sent(&f->o->given, &key))
            return true;
    }
    return false;
}

/* False: another debt's confirmation covers this one. */
static bool join_plan(const struct confirmation_search *f, const struct tl_shared_agreement *all,
                      struct subject *s)
{
    if (all->count < 2 || was_confirmed(f, all, s, false))
        return true;
    if (was_confirmed(f, all, s, true))
        return false;
    if (tl_one_plan_telling(f->o, all) != TL_TELL_AS_ONE)
        return true;
    s->other_debts = (uint32_t)all->count - 1u;
    return tl_shared_is_first(all, &f->c->id);
}

static void find_arrangement(const struct confirmation_search *f)
{
    struct tl_shared_agreement all = {.share = NULL};
    struct subject s = arrangement_of(f);
    struct tl_installments parts;

    if (!s.event.is_ours)
        return;
    if (f->c->deal == TL_DEAL_SETTLEMENT)
        s.writing = TL_WRITING_SETTLEMENT;
    else
        all = tl_shared_agreement_of(f->o->book, f->c);
    if (join_plan(f, &all, &s)) {
        parts = s.other_debts > 0 ? tl_installments_shared(f->o->book, f->c, &all)
                                  : tl_installments_of(f->o->book, f->c);
        for (size_t i = 0; i < parts.count; i++)
            s.minor += parts.item[i].amount_minor;
        tl_mem_free(parts.item);
        add_for_all(f, &s);
    }
    tl_mem_free(all.share);
}

static void find_authorization(const struct confirmation_search *f)
{
    const struct tl_authorization given = tl_authorization_of(f->o->book, &f->c->id);
    struct subject s = authorization_of(f, given.by_card ? TL_WRITING_CARD : TL_WRITING_DEBITS);
    struct tl_shared_agreement all = {.share = NULL};
    size_t kept = 0;
    bool told;

    if (!s.event.is_ours || tl_authorization_most(&given, &f->facets->f) == 0)
        return;
    if (given.other_debts > 0)
        all = tl_shared_agreement_of(f->o->book, f->c);
    for (size_t i = 0; i < all.count; i++)
        if (tl_authorization_covers(f->o->book, &given, &all.share[i].case_id))
            all.share[kept++] = all.share[i];
    all.count = kept;
    told = join_plan(f, &all, &s);
    tl_mem_free(all.share);
    if (!told)
        return;
    if (s.other_debts > 0)
        s.minor = given.whole_minor;
    if (!given.by_card)
        add(f, &s, 0);
    else if (tl_db_number(f->d.db,
                          "SELECT count(*) FROM card_mandate WHERE case_id = ? AND state "
                          "= " SQL_MANDATE_ACTIVE,
                          &f->id, 1, 0) > 0)
        add(f, &s, tl_cardholder_of(f->d.db, &f->c->id));
}

static bool has_stage(const struct confirmation_search *f, int64_t leaf, const char *pattern)
{
    return tl_db_number(f->o->book->db, "SELECT count(*) FROM leaf WHERE leaf = ? AND body LIKE ?",
                        TL_VALUES(leaf, pattern), 0) > 0;
}

/* The last payment must have ended the debt, unlike a later credit, and must not be reversed. */
static bool was_paid_off(const struct confirmation_search *f, const struct event *end)
{
    return tl_db_number(
               f->o->book->db,
               "SELECT CASE WHEN y.amount_minor > 0 AND y.day >= ? AND NOT EXISTS (SELECT 1 FROM"
               " leaf l WHERE l.case_id = y.case_id AND l.leaf > ? AND l.void = 0 AND l.type ="
               " 'PAYMENT_REVERSAL') THEN 1 ELSE 0 END FROM payment y WHERE y.case_id = ? ORDER BY"
               " y.leaf DESC LIMIT 1",
               TL_VALUES(end->on - CLEARING_DAYS, end->leaf, f->id), 0) != 0;
}

/* A creditor confirms only the end of an arrangement, and not on top of its thanks. */
static bool is_expected(const struct confirmation_search *f, const struct subject *s)
{
    if ((f->d.roles & COLLECTORS) != 0 || s->writing == TL_WRITING_SETTLED)
        return true;
    return tl_db_number(f->o->book->db,
                        "SELECT count(*) FROM promise WHERE case_id = ? AND kind = 'plan' AND"
                        " outcome = 'kept' AND ended_on >= ?",
                        TL_VALUES(f->id, TL_DATE(s->event.on)), 0) > 0 &&
           tl_db_number(f->d.db,
                        "SELECT count(*) FROM message_case c CROSS JOIN message m WHERE c.case_id ="
                        " ? AND m.id = c.message AND m.step = 'thanks' AND m.day >= ? AND m.state ="
                        " 'sent'",
                        TL_VALUES(f->id, s->event.on), 0) == 0;
}

static void find_payoff(const struct confirmation_search *f)
{
    const struct event e = last_of(f, EVENTS("type = 'STAGE_CHANGED'"));
    struct subject s = {TL_WRITING_PAID, e, e.on + CLEARING_DAYS, 0, 0};

    if (!e.is_ours || s.ready_on > f->o->book->closed_on + 1)
        return;
    if (has_stage(f, e.leaf, "%\"to\":%\"settled\"%"))
        s.writing = TL_WRITING_SETTLED;
    else if (!has_stage(f, e.leaf, "%\"to\":%\"paid\"%") ||
             tl_debt_was_written_off(f->o->book, &f->c->id) ||
             tl_debt_end_of(f->c) == TL_DEBT_CLEARED)
        return;
    if (was_paid_off(f, &e) && is_expected(f, &s))
        add_for_all(f, &s);
}

/* An answer's step is named by its reference, which a restore of the ledger leaves as it is. */
static void find_answers(const struct confirmation_search *f)
{
    struct tl_json *answers = tl_dispute_answers(f->o->book, f->o->records, &f->c->id,
                                                 f->o->book->closed_on + 1 - FRESH_DAYS);

    TL_EACH_ITEM (answer, answers) {
        struct subject s = {TL_WRITING_ANSWER, {.leaf = tl_json_get_int(answer, "leaf")}, 0, 0, 0};
        struct tl_hash name;

        if (!tl_json_get_bool(answer, "sends") ||
            !tl_date_parse(tl_bytes_str(tl_json_get_str(answer, "answered_on")), &s.event.on))
            continue;
        tl_hash_plain(&name, tl_bytes_str(tl_json_get_str(answer, "ref")));
        s.event.nth = tl_get_u64be(name.b);
        s.ready_on = s.event.on;
        add_for_all(f, &s);
    }
    tl_json_free(answers);
}

/* record, case_id, whether the member collects it */
static bool take_case(struct confirmation_search *f, const struct tl_db_row *row)
{
    struct tl_case c;

    if (!tl_book_case_read(f->o->book, row, "record", &c))
        return false;
    /* A confirmation would tell a victim of identity theft that the debt was theirs. */
    if ((c.debt_class != TL_DEBT_CONSUMER && !f->answers) ||
        (c.holds >> TL_HOLD_IDTHEFT_BLOCK & 1u) != 0)
        return true;
    f->c = &c;
    f->id = tl_cell_case(f->hex, &c.id);
    tl_facets_read(f->facets, c.facets);
    if (f->answers) {
        find_answers(f);
    } else if (tl_row_int(row, "collects") == 0) {
        find_payoff(f);
    } else {
        if (c.deal == TL_DEAL_PLAN || c.deal == TL_DEAL_SETTLEMENT)
            find_arrangement(f);
        if (f->facets->f.autopay)
            find_authorization(f);
    }
    f->c = NULL;
    return true;
}

#define CASES                                                                                      \
    "SELECT c.record, c.case_id, CASE WHEN c.party <> 0 AND c.ended = 0 AND c.holder = p.member"   \
    " THEN 1 ELSE 0 END AS collects FROM case_now c CROSS JOIN progress p WHERE c.record IS NOT"   \
    " NULL AND c.case_id IN "
/* Only a collector's payoffs and a loan's debits come without an arrangement. */
#define CANDIDATES                                                                                 \
    "(SELECT case_id FROM promise WHERE kind <> 'promise' AND accepted_on IS NOT NULL AND"         \
    " (ended_on IS NULL OR ended_on >= ?) UNION SELECT case_id FROM promise WHERE kind ="          \
    " 'settlement' AND ended_on >= ? UNION SELECT case_id FROM payment WHERE ? <> 0 AND day >= ?"  \
    " UNION SELECT case_id FROM leaf WHERE ? <> 0 AND type = 'AUTOPAY_AUTHORISE' AND date >= ?)"   \
    " ORDER BY c.case_id"

static void find_all(struct confirmation_search *f)
{
    char since[11];

    tl_date_text(since, f->since_on);
    TL_EACH_ROW (row, f->o->book->db, CASES CANDIDATES,
                 TL_VALUES(since, since, (f->d.roles & COLLECTORS) != 0,
                           f->since_on - CLEARING_DAYS, tl_debits_in_use(f->d.db), since))
        if (!take_case(f, row))
            break;
}

/* The ledger lets only a debt's owner and its holder write to the debtor. */
static void find_all_answers(struct confirmation_search *f, const struct tl_id *only)
{
    const struct tl_cell cells[] = {tl_cell_int(f->o->book->closed_on + 1 - FRESH_DAYS),
                                    tl_cell_text(only != NULL ? TL_ID_TEXT(only) : NULL)};

    f->answers = true;
    TL_FEW_ROWS (answer, f->o->records->db,
                 only != NULL ? "SELECT DISTINCT case_id FROM dispute_answer WHERE sends = 1 AND"
                                " day >= ? AND case_id = ?"
                              : "SELECT DISTINCT case_id FROM dispute_answer WHERE sends = 1 AND"
                                " day >= ? ORDER BY case_id",
                 cells, only != NULL ? 2 : 1)
        TL_FIRST_ROW (row, f->o->book->db, CASES "(?) AND c.party <> 0",
                      tl_row_cell(answer, "case_id"), 1)
            (void)take_case(f, row);
}

enum tl_status tl_outgoing_confirmations(struct tl_outgoing *o, const struct tl_id *only,
                                         struct tl_why *why)
{
    const int32_t today = o->book->closed_on + 1;
    const int64_t since = tl_sender_number(o->records, SINCE);
    struct confirmation_search f = {.o = o, .since_on = since != 0 ? (int32_t)since : today};
    int64_t restored_s = 0;

    tl_debiting_join(&f.d, o->ws, o->book, why);
    if (f.d.status == TL_OK)
        f.d.status = tl_restores_last(o->records, &restored_s, why);
    if (f.d.status != TL_OK)
        return f.d.status;
    f.restored_on = restored_s != 0 ? (int32_t)(restored_s / 86400) : TL_DATE_NONE;
    if (f.since_on < today - FRESH_DAYS)
        f.since_on = today - FRESH_DAYS;
    f.facets = tl_mem_new(1, sizeof *f.facets);
    if (only != NULL) {
        TL_EACH_ROW (row, o->book->db, CASES "(?)", TL_VALUES(TL_ID_TEXT(only)))
            if (!take_case(&f, row))
                break;
    } else
        find_all(&f);
    find_all_answers(&f, only);
    tl_mem_free(f.facets);
    (void)tl_debiting_ok(&f.d);
    return f.d.status;
}
