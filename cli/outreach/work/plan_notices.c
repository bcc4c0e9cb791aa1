/* Finds what a debtor with a plan or settlement has yet to be told: a payment that is coming, one
 * that was missed or declined, and the end of the agreement. */
#include "outgoing.h"

#include "autopay/forecast.h"
#include "autopay/installments.h"
#include "base/mem.h"
#include "book/rows.h"
#include "book/table.h"
#include "records/labels.h"

#include "tl/facets.h"
#include "tl/menu.h"

/* Then a weekend still leaves three business days before a charge. */
#define AHEAD_DAYS 5
/* For so long an automatic payment may still be charged or settle. */
#define CHARGE_DAYS 3
/* After that, a miss or an end is old news. */
#define NEWS_DAYS 7

struct finding {
    struct tl_outgoing *o;
    struct tl_facets *facets;
    int32_t today;
    uint8_t debtor; /* who gets the notices of the case at hand */
};

struct notice {
    enum tl_plan_news news;
    int32_t on;
    int64_t minor;
};

static int64_t within(int64_t amount, int64_t most)
{
    return amount < 0 ? 0 : amount < most ? amount : most;
}

/* Counts the debt's card payments since a day that meet a condition (cards/store.c). */
#define CARDS                                                                                      \
    "SELECT count(*) FROM card_share s JOIN card_checkout c ON c.id = s.checkout WHERE s.case_id"  \
    " = ? AND c.made_s >= ? AND "
#define DECLINED   CARDS "c.automatic = 1 AND c.state = 3"
#define ON_ITS_WAY CARDS "(c.state = 1 OR c.due <> c.done)"

static bool has_card(const struct finding *f, const struct tl_case *c, const char *sql,
                     int32_t since_on)
{
    struct tl_db *db = f->o->records->db;
    char hex[2u * TL_ID_BYTES + 1u];
    const struct tl_cell cells[] = {tl_cell_case(hex, &c->id),
                                    tl_cell_int((int64_t)since_on * 86400)};

    return tl_db_has(db, "card_share") && tl_db_number(db, sql, cells, 2, 0) > 0;
}

/* The debtor must not be told to send nothing, unless the payment will be taken. */
static int64_t automatic_most(const struct finding *f, const struct tl_case *c)
{
    struct tl_authorization given;

    if (!f->facets->f.autopay)
        return 0;
    given = tl_authorization_of(f->o->book, &c->id);
    return tl_authorization_most(&given, &f->facets->f);
}

/* Of a payment whose day has come. */
static enum tl_plan_news news_of(const struct finding *f, const struct tl_case *c, int32_t due_on)
{
    if (due_on + NEWS_DAYS < f->today || has_card(f, c, ON_ITS_WAY, due_on - NEWS_DAYS))
        return TL_PLAN_NO_NEWS;
    if (has_card(f, c, DECLINED, due_on))
        return TL_PLAN_DECLINED;
    return due_on + (automatic_most(f, c) > 0 ? CHARGE_DAYS : 0) < f->today ? TL_PLAN_MISSED
                                                                            : TL_PLAN_NO_NEWS;
}

/* False: there is nothing to tell, or it was told. */
static bool add(const struct finding *f, const struct tl_case *c, struct notice notice)
{
    const bool failed = notice.news == TL_PLAN_MISSED || notice.news == TL_PLAN_DECLINED;
    struct tl_due key = {.case_id = c->id};
    struct tl_hasher hasher;
    struct tl_due *due;

    if (notice.news == TL_PLAN_NO_NEWS || notice.minor <= 0)
        return false;
    tl_hasher_domain(&hasher, "plan notice");
    tl_hasher_u64(&hasher, failed ? TL_PLAN_MISSED : notice.news);
    tl_hasher_u64(&hasher, (uint64_t)notice.on);
    tl_hasher_done(&hasher, &key.step);
    due = tl_given_was_sent(&f->o->given, &key)
              ? NULL
              : tl_due_add_debtor(&f->o->due, f->o->book, &c->id, f->debtor);
    if (due == NULL)
        return false;
    due->leaf = c->deal_leaf;
    due->kind = TL_DUE_REMINDER;
    due->step = key.step;
    due->step_on = notice.on - (notice.news == TL_PLAN_COMING ? AHEAD_DAYS : 0);
    due->news = notice.news;
    due->asked_minor = notice.minor;
    due->due_on = notice.on;
    due->late = false;
    if (notice.news == TL_PLAN_COMING)
        due->automatic_minor = within(automatic_most(f, c), notice.minor);
    return true;
}

/* A miss goes before the next payment, which then waits for another pass. */
static void add_running(const struct finding *f, const struct tl_case *c)
{
    const struct tl_installments list = tl_installments_of(f->o->book, c);
    int64_t left = tl_case_owed(c, f->today - 1);
    struct notice missed = {.news = TL_PLAN_NO_NEWS};
    struct notice coming = {.news = TL_PLAN_NO_NEWS};

    for (uint32_t i = 0; i < list.count && coming.minor == 0; i++) {
        const struct tl_installment *part = &list.item[i];
        int64_t open;

        if (part->due_on > f->today + AHEAD_DAYS)
            break;
        left += part->unbilled_minor;
        open = within(within(part->missing_minor, part->amount_minor), left);
        left -= open;
        if (open == 0 || tl_plan_deferred(c, i))
            continue;
        if (part->due_on > f->today)
            coming = (struct notice){TL_PLAN_COMING, part->due_on, open};
        else
            missed = (struct notice){news_of(f, c, part->due_on), part->due_on, open};
    }
    tl_mem_free(list.item);
    if (!add(f, c, missed) && !has_card(f, c, ON_ITS_WAY, f->today - NEWS_DAYS))
        (void)add(f, c, coming);
}

/* The debtor whose card is saved, or else the first. */
static uint8_t payer_of(const struct finding *f, const struct tl_case *c)
{
    struct tl_db *db = f->o->records->db;
    char hex[2u * TL_ID_BYTES + 1u];
    const struct tl_cell cells[] = {tl_cell_case(hex, &c->id),
                                    tl_cell_int(tl_facets_debtors(f->facets))};

    if (cells[1].number < 2 || !f->facets->f.autopay || !tl_db_has(db, "card_mandate") ||
        !tl_authorization_of(f->o->book, &c->id).by_card)
        return 0;
    return (uint8_t)tl_db_number(
        db, "SELECT debtor FROM card_mandate WHERE case_id = ? AND debtor < ? AND state = 1", cells,
        2, 0);
}

/* record, case_id, the day on which its last agreement broke */
static bool take_case(void *host, const struct tl_db_row *row)
{
    struct finding *f = host;
    const int32_t ended_on = tl_book_date(row->cell[2], TL_DATE_NONE);
    struct tl_case c;

    if (tl_case_decode(&c, row->cell[0].bytes) != TL_OK) {
        tl_book_damaged(f->o->book, "case", row->cell[1].bytes);
        return false;
    }
    tl_facets_read(f->facets, c.facets);
    f->debtor = payer_of(f, &c);
    if (c.holds != 0 || c.unconfirmed || c.disputes.count > 0 ||
        (f->facets->used && f->facets->debtor[f->debtor].d.holds != 0))
        return true;
    if (c.deal == TL_DEAL_PLAN || c.deal == TL_DEAL_SETTLEMENT)
        add_running(f, &c);
    else if (ended_on != TL_DATE_NONE)
        (void)add(f, &c, (struct notice){TL_PLAN_ENDED, ended_on, tl_case_owed(&c, f->today - 1)});
    return true;
}

#define AGREEMENTS(WHICH)                                                                          \
    "SELECT c.record, c.case_id, a.ended_on FROM (SELECT case_id, max(ended_on) AS ended_on FROM"  \
    " promise WHERE latest <> 0 AND kind <> 'promise' AND accepted_on IS NOT NULL AND (ended_on"   \
    " IS NULL OR (outcome = 'broken' AND ended_on >= ?))" WHICH " GROUP BY case_id) a JOIN"        \
    " case_now c ON c.case_id = a.case_id CROSS JOIN progress p WHERE c.party <> 0 AND c.ended ="  \
    " 0 AND c.holder = p.member ORDER BY c.case_id"

void tl_outgoing_plan_notices(struct tl_outgoing *o, const struct tl_id *only)
{
    struct finding f = {
        .o = o, .facets = tl_mem_new(1, sizeof *f.facets), .today = o->book->closed_on + 1};
    char hex[2u * TL_ID_BYTES + 1u];
    char since[11];

    tl_date_text(since, f.today - NEWS_DAYS);
    tl_db_each(o->book->db, only != NULL ? AGREEMENTS(" AND case_id = ?") : AGREEMENTS(""),
               (const struct tl_cell[]){tl_cell_text(since), only != NULL ? tl_cell_case(hex, only)
                                                                          : tl_cell_text(NULL)},
               only != NULL ? 2 : 1, &(struct tl_db_visitor){take_case, &f});
    tl_mem_free(f.facets);
}
