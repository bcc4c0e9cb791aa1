/* Finds the debits and charges that a later fact speaks against, and says what to do. */
#include "overtaken.h"

#include "account.h"
#include "installments.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "base/today.h"
#include "tables/stored_numbers.h"

#include "tl/basics.h"
#include "tl/facets.h"
#include "tl/law.h"
#include "tl/person.h"
#include "tl/stored_values.h"

#define RECENT_DAYS 183 /* notice of a bankruptcy can take months */
#define SKEW_S      600 /* between this machine's clock and a block's time */
#define MATCH_DAYS  30  /* in which staff answer whether two debtors are one person */
#define FEW_LEAVES  2000u
#define HOLD(name)  (1u << TL_HOLD_##name)

struct overtaken_intake {
    char id[TL_DEBIT_ID];
    int64_t minor;       /* the debt's part */
    int64_t whole_minor; /* of the debit or charge */
    int64_t left_s;
    int32_t on; /* when the money is taken */
    int32_t due_on;
    uint16_t currency;
    uint8_t cardholder;
    bool by_card;
    bool posted;
};

struct takings {
    struct overtaken_intake *item;
    size_t count;
    size_t cap;
};

/* ---- what has left ---- */

#define DEBITS                                                                                     \
    " FROM debit s JOIN debit_file f ON f.name = s.file WHERE s.state = " SQL_DEBIT_SENT           \
    " AND s.amount_minor > 0 AND s.settle_on >= ?"
/* Those that did not fail, and have not gone back (cards/course.c). */
#define CHARGES                                                                                    \
    " FROM card_share s JOIN card_checkout c ON c.id = s.checkout WHERE c.automatic = 1 AND"       \
    " c.state IN (" SQL_COURSE_OPEN ", " SQL_COURSE_PENDING ", " SQL_COURSE_PAID                   \
    ") AND c.refunded_minor + c.charged_back_minor < s.amount_minor AND"                           \
    " c.made_s / 86400 >= ?"

static struct overtaken_intake *add(struct takings *all, const struct tl_db_row *row)
{
    struct overtaken_intake *one;

    one = TL_APPENDED(all->item, all->count, all->cap);
    *one = (struct overtaken_intake){.minor = tl_row_int(row, "amount_minor"),
                                     .whole_minor = tl_row_int(row, "whole_minor"),
                                     .posted = row->cell[2].number != 0};
    TL_ROW_COPY(one->id, row, "id");
    return one;
}

static void take_charge(struct takings *all, const struct tl_db_row *row)
{
    struct overtaken_intake *one = add(all, row);

    one->by_card = true;
    one->left_s = tl_row_int(row, "made_s");
    one->on = one->due_on = tl_moment_of(one->left_s, tl_local_offset_min(one->left_s)).date;
    one->currency = (uint16_t)tl_row_int(row, "currency");
    one->cardholder = (uint8_t)tl_row_int(row, "debtor");
}

static struct takings takings_of(struct tl_debit_session *d, const struct tl_id *case_id)
{
    const struct tl_cell cells[] = {tl_cell_int(d->today - RECENT_DAYS),
                                    tl_cell_text(TL_ID_TEXT(case_id))};
    struct takings all = {.item = NULL};

    if (tl_debits_in_use(d->db))
        TL_FEW_ROWS (
            row, d->db,
            "SELECT s.id, s.amount_minor, CASE WHEN s.synced = s.version THEN s.posted ELSE 0"
            " END, f.made_on, f.minute, s.settle_on, s.due_on, s.scheme, s.whole_minor" DEBITS
            " AND s.case_id = ? ORDER BY s.serial",
            cells, 2) {
            struct overtaken_intake *one = add(&all, row);
            const int64_t local_s =
                tl_row_int(row, "made_on") * TL_DAY_S + tl_row_int(row, "minute") * 60;

            one->left_s = local_s - (int64_t)tl_local_offset_min(local_s) * 60;
            one->on = (int32_t)tl_row_int(row, "settle_on");
            one->due_on = (int32_t)tl_row_int(row, "due_on");
            one->currency = tl_scheme_currency(
                tl_row_int(row, "scheme") == TL_SCHEME_ACH ? TL_SCHEME_ACH : TL_SCHEME_SEPA);
        }
    TL_FEW_ROWS (row, d->db,
                 "SELECT c.id, s.amount_minor, c.posted_minor, c.made_s, c.currency, c.debtor, "
                 "(SELECT CAST(sum(w.amount_minor) AS BIGINT) FROM card_share w WHERE w.checkout = "
                 "c.id) AS whole_minor" CHARGES " AND s.case_id = ? ORDER BY c.made_s",
                 cells, 2)
        take_charge(&all, row);
    return all;
}

/* ---- what speaks against it ---- */

struct overtaken_judgment {
    struct tl_debit_session *d;
    const struct tl_id *case_id;
    const struct tl_case *c; /* NULL: it has left the member, as it may at a bankruptcy */
    struct tl_facets facets;
    int64_t unposted_minor;
    const struct overtaken_intake *taking;
};

#define FIRST_DAY(condition)                                                                       \
    "SELECT date FROM leaf WHERE case_id = ? AND recorded >= ? AND void = 0 AND " condition        \
    " ORDER BY date"

/* Of the entries that were recorded after it left; or TL_DATE_MAX. */
static int32_t first_day(const struct overtaken_judgment *j, const char *sql)
{
    char since[TL_MOMENT_TEXT];
    int32_t day = TL_DATE_MAX;

    tl_moment_text(since, j->taking->left_s - SKEW_S, 0);
    TL_FEW_ROWS (row, j->d->book->db, sql, TL_VALUES(TL_ID_TEXT(j->case_id), since))
        if (tl_date_parse(row->cell[0].bytes, &day))
            break;
    return day;
}

static uint32_t payer_holds(const struct overtaken_judgment *j)
{
    return j->taking->by_card ? tl_payer_holds(j->c, &j->facets, j->taking->cardholder)
                              : tl_account_holds(j->d->ws->client, j->c, &j->facets);
}

/* A report on the person's other debt leaves no entry on this one, and perhaps no day.  It may also
 * arrive only with a later match of the two. */
static bool befell(const struct overtaken_judgment *j, uint32_t holds, int32_t known_on,
                   const char *sql)
{
    const int32_t on = j->taking->on;

    if (j->c == NULL)
        return first_day(j, sql) <= on;
    if ((payer_holds(j) & holds) == 0)
        return false;
    return j->d->today <= on || first_day(j, sql) <= on ||
           (known_on != TL_DATE_NONE
                ? known_on <= on
                : first_day(j, FIRST_DAY("type = 'PERSON_MATCH'")) <= on + MATCH_DAYS);
}

static bool is_bankrupt(const struct overtaken_judgment *j)
{
    return befell(j, TL_HOLDS_OF_BANKRUPTCY, j->c != NULL ? j->c->bankruptcy_on : TL_DATE_NONE,
                  FIRST_DAY("type IN ('BANKRUPTCY_FILED', 'BANKRUPTCY_DISCHARGED')"));
}

static bool has_died(const struct overtaken_judgment *j)
{
    return befell(j, HOLD(DECEASED), j->c != NULL ? j->c->deceased_on : TL_DATE_NONE,
                  FIRST_DAY("type = 'DECEASED'"));
}

/* Such a report stops no debit (ADR 91), so staff must answer it in time. */
static bool is_reported(const struct overtaken_judgment *j)
{
    for (uint32_t i = 0; j->c != NULL && i < tl_facets_debtors(&j->facets); i++) {
        const struct tl_debtor_facts *facts = &j->facets.debtor[i];

        for (uint32_t k = 0; k < facts->d.waiting.count; k++)
            if (facts->waiting[k].kind <= TL_REPORT_DISCHARGE &&
                facts->waiting[k].on <= j->taking->on)
                return true;
    }
    return false;
}

/* A plan's last charge ends its own authorization on that day. */
static bool is_revoked(const struct overtaken_judgment *j)
{
    const struct overtaken_intake *t = j->taking;
    const int32_t on = j->c == NULL          ? first_day(j, FIRST_DAY("type = 'AUTOPAY_REVOKE'"))
                       : j->facets.f.autopay ? TL_DATE_NONE
                                             : j->facets.f.autopay_revoked_on;

    return on != TL_DATE_NONE && on <= t->on - (t->by_card && t->posted);
}

static bool is_disputed(const struct overtaken_judgment *j)
{
    return (j->c == NULL || j->c->disputes.count > 0) &&
           first_day(j, FIRST_DAY("type IN ('DISPUTE_OPENED', 'BILLING_ERROR')")) <= j->taking->on;
}

static bool is_on_hold(const struct overtaken_judgment *j)
{
    return (j->c == NULL || (j->c->holds & ~TL_PERSONAL_HOLDS) != 0 || j->c->manual_holds != 0) &&
           first_day(
               j, FIRST_DAY("(type IN ('HOLD_SET', 'HARDSHIP', 'IDTHEFT_REPORT', 'IDTHEFT_BLOCK',"
                            " 'REGULATOR_HOLD', 'MORATORIUM', 'DISASTER') OR (type = 'ACDV_STATUS' "
                            "AND body LIKE '%delete_fraud%'))")) <= j->taking->on;
}

/* With all that is on its way, more is paid than the debt or its installments so far. */
static bool is_excess(const struct overtaken_judgment *j)
{
    const int32_t until_on = j->taking->due_on > j->d->today ? j->taking->due_on : j->d->today;
    const struct tl_installments parts = tl_installments_of(j->d->book, j->c);
    const int64_t owed = tl_case_net(j->c) + tl_case_pending(j->c, j->d->today);
    int64_t missing = owed;

    for (size_t i = 0; i < parts.count && parts.item[i].due_on <= until_on; i++)
        missing = parts.item[i].missing_minor;
    tl_mem_free(parts.item);
    return (missing < owed ? missing : owed) < j->unposted_minor;
}

static bool is_paid(const struct overtaken_judgment *j)
{
    return first_day(j,
                     FIRST_DAY("type IN ('PAYMENT', 'PAYMENT_SHARE') AND coalesce(ref, '') NOT LIKE"
                               " 'TD___________' AND coalesce(ref, '') NOT LIKE '" TL_CARD_PREFIX
                               "%'")) <= j->taking->on &&
           (j->c == NULL || is_excess(j));
}

static const struct cause {
    const char *code;
    bool (*applies)(const struct overtaken_judgment *j);
    const char *words;
} causes[] = {{"bankruptcy", is_bankrupt, "the debtor is bankrupt"},
              {"death", has_died, "the debtor has died"},
              {"revocation", is_revoked, "the authorization has ended"},
              {"dispute", is_disputed, "the debt is disputed"},
              {"hold", is_on_hold, "the debt is on hold"},
              {"report", is_reported, "another owner reports a death or a bankruptcy"},
              {"payment", is_paid, "another payment has come for it"}};

/* ---- what to do ---- */

static void describe(char out[TL_WHY_MAX], const struct overtaken_judgment *j, const char *number,
                     const char *cause)
{
    const struct overtaken_intake *t = j->taking;
    char money[TL_MONEY_TEXT];
    char day[11];

    (void)tl_money_text(money, t->whole_minor, t->currency, TL_MONEY_FULL);
    tl_date_text(day, t->on);
    if (t->by_card)
        tl_shorten(out, TL_WHY_MAX,
                   "automatic card charge %.8s of '%s' took %s on %s, but %s. It cannot be "
                   "stopped. Unless you may keep it, refund it at the processor, or under Card "
                   "payments if it left a credit",
                   t->id, number, money, day, cause);
    else if (t->on >= j->d->today)
        tl_shorten(out, TL_WHY_MAX,
                   "debit %s of '%s' is already in a file, and takes %s on %s unless your bank "
                   "deletes it first, but %s. Ask the bank to stop it, and then cancel it (tally "
                   "debit cancel %s). If that is too late, pay the money back",
                   t->id, number, money, day, cause, t->id);
    else
        tl_shorten(out, TL_WHY_MAX,
                   "debit %s of '%s' took %s on %s, but %s. Unless you may keep it, pay it back "
                   "through your bank, and reverse its payment (tally pay reverse). If the bank "
                   "stopped it, cancel it (tally debit cancel %s)",
                   t->id, number, money, day, cause, t->id);
}

static void judge(const struct overtaken_judgment *j, const char *number,
                  const struct tl_overtaken_visitor *visitor)
{
    char text[TL_WHY_MAX];

    for (size_t i = 0; i < TL_COUNT(causes) && tl_debiting_ok(j->d); i++) {
        if (!causes[i].applies(j))
            continue;
        describe(text, j, number, causes[i].words);
        visitor->visit(visitor->host,
                       &(struct tl_overtaken){*j->case_id, j->taking->id, causes[i].code,
                                              j->taking->by_card, text});
        return;
    }
}

void tl_overtaken_each(struct tl_debit_session *d, const struct tl_id *case_id,
                       const struct tl_overtaken_visitor *visitor)
{
    const struct takings all = takings_of(d, case_id);
    struct tl_debit_case debt;
    struct overtaken_judgment *j;

    if (all.count == 0)
        return;
    j = tl_mem_new(1, sizeof *j);
    j->d = d;
    j->case_id = case_id;
    j->c = tl_debit_case_load(&debt, d, case_id) ? &debt.c : NULL;
    if (j->c != NULL)
        tl_facets_read(&j->facets, j->c->facets);
    for (size_t i = 0; i < all.count; i++)
        j->unposted_minor += all.item[i].posted ? 0 : all.item[i].minor;
    for (j->taking = all.item; j->taking < all.item + all.count; j->taking++)
        judge(j, debt.number, visitor);
    tl_debit_case_free(&debt);
    tl_mem_free(j);
    tl_mem_free(all.item);
}

static void warn(void *ws, const struct tl_overtaken *one)
{
    tl_warn(tl_workspace_listener(ws), NULL, "%s", one->text);
}

void tl_overtaken_warn(struct tl_workspace *ws, struct tl_casebook *book,
                       const struct tl_id *case_id)
{
    struct tl_why why = {0};
    struct tl_debit_session d;

    if (ws->guest != 0 || ws->records.db == NULL || !tl_takings_exist(ws->records.db))
        return;
    tl_debiting_join(&d, ws, book, &why);
    tl_overtaken_each(&d, case_id, &(struct tl_overtaken_visitor){warn, ws});
    if (!tl_debiting_ok(&d))
        tl_warn(tl_workspace_listener(ws), NULL,
                "cannot tell whether a debit or charge has left: %s", why.text);
}

/* ---- where to look ---- */

bool tl_takings_exist(struct tl_db *records)
{
    return tl_debits_in_use(records) || tl_db_any(records, "card_share") ||
           tl_db_any(records, "card_mandate");
}

/* Whichever is shorter: the debts with news, or those with a debit or charge. */
struct tl_json *tl_overtaken_candidates(struct tl_debit_session *d, uint64_t from_leaf)
{
    const struct tl_cell recent = tl_cell_int(d->today - RECENT_DAYS);
    struct tl_json *cases = tl_json_array();

    if (d->book->next < from_leaf + FEW_LEAVES) {
        TL_EACH_ROW (row, d->book->db,
                     "SELECT DISTINCT case_id FROM (SELECT case_id FROM leaf WHERE leaf >= ? LIMIT "
                     "1000000) t WHERE case_id IS NOT NULL",
                     TL_VALUES((int64_t)from_leaf))
            tl_json_add(cases, tl_json_text(tl_row_bytes(row, "case_id")));
        return cases;
    }
    if (tl_debits_in_use(d->db))
        TL_EACH_ROW (row, d->db, "SELECT DISTINCT s.case_id" DEBITS, &recent, 1)
            tl_json_add(cases, tl_json_text(tl_row_bytes(row, "case_id")));
    TL_EACH_ROW (row, d->db, "SELECT DISTINCT s.case_id" CHARGES, &recent, 1)
        tl_json_add(cases, tl_json_text(tl_row_bytes(row, "case_id")));
    return cases;
}

bool tl_debt_has_news(struct tl_casebook *book, const struct tl_id *case_id, uint64_t from_leaf)
{
    return book->next > from_leaf &&
           tl_db_number(book->db, "SELECT 1 FROM leaf WHERE case_id = ? AND leaf >= ? LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(case_id), (int64_t)from_leaf), 0) != 0;
}
