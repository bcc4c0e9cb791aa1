/* Decides for each case whether the file reports it, deletes it or skips it. */
#include "metro2_history.h"
#include "metro2_words.h"
#include "private.h"

#include "tl/check.h"
#include "tl/product.h"
#include "tl/tradeline.h"

#include "base/among.h"
#include "base/mem.h"
#include "facts/facts.h"

#define SHOWN(text) (int)(text).len, (const char *)(text).ptr
#define PAID        "13 61 62 63 64 65"
#define UNCONFIRMED                                                                                \
    "blocked: a death or bankruptcy is on hold but not confirmed; record it, or release the hold"

/* One case on its way to a line. */
struct metro2_line_builder {
    const struct tl_metro2_export *export;
    const struct tl_metro2_case *one;
    const struct tl_case *c;
    const struct tl_metro2_summary *before;
    struct tl_metro2_profile account;
    char number[31];
    uint8_t furnisher;      /* the last one on the ledger; UINT8_MAX: none */
    bool unconfirmed;       /* `c` lacks a hold that the case has */
    int32_t stated_paid_on; /* the last payment, as a client gave it; or TL_DATE_NONE */
    struct tl_metro2_line line;
};

/* ---- what the bureaus have --------------------------------------------- */

/* The side file's, or the case's id as far as it fits.  True: the side file's. */
static bool account_number(const struct tl_metro2_export *export, const struct tl_id *id,
                           char out[31])
{
    static const char digits[] = "0123456789ABCDEF";
    size_t count;
    const struct tl_metro2_side_row *row = tl_metro2_side_find(export->side, id, &count);
    bool given = false;

    for (size_t i = 0; i < 30; i++)
        out[i] = digits[((uint32_t)id->b[i / 2u] >> (i % 2u == 0 ? 4u : 0u)) & 15u];
    out[30] = '\0';
    for (size_t i = 0; row != NULL && i < row->pairs; i++) {
        const struct tl_metro2_pair *pair = &export->side->pair[row->first + i];

        if (row->kind == TL_METRO2_BASE && pair->field == TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER) {
            TL_FORMAT_INTO(out, 31, "%.30s", (const char *)pair->text.ptr);
            given = true;
        }
    }
    return given;
}

static const struct tl_metro2_summary *before_of(const struct tl_metro2_export *export,
                                                 const char *account,
                                                 uint8_t key[TL_METRO2_KEY_BYTES])
{
    uint8_t base[TL_METRO2_MAIN_BYTES];
    struct tl_bytes identification;
    struct tl_bytes number;

    tl_metro2_blank(base, TL_METRO2_BASE);
    if (!tl_metro2_set_words(base, TL_METRO2_BASE_IDENTIFICATION_NUMBER,
                             export->profile->account.identification) ||
        !tl_metro2_set_words(base, TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER, tl_bytes_str(account)))
        return NULL;
    identification = tl_metro2_text(base, TL_METRO2_BASE_IDENTIFICATION_NUMBER);
    number = tl_metro2_text(base, TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER);
    memcpy(key, identification.ptr, identification.len);
    memcpy(key + identification.len, number.ptr, number.len);
    return tl_metro2_index_find(export->before, key);
}

static bool status_in(const uint8_t status[2], const char *list)
{
    for (size_t i = 0; i + 1u < strlen(list); i += 3u) {
        if (memcmp(list + i, status, 2) == 0)
            return true;
    }
    return false;
}

bool tl_metro2_is_open(const struct tl_metro2_summary *before)
{
    return before != NULL && before->owes && !status_in(before->status, "DA DF " PAID);
}

static bool was_deleted(const struct metro2_line_builder *m)
{
    return m->before != NULL && status_in(m->before->status, "DA DF");
}

static bool has_bit(const struct metro2_line_builder *m, uint32_t members)
{
    return (members >> m->export->member & 1u) != 0;
}

/* Rules before 15 record only the last furnisher. */
static bool stands_on_ledger(const struct metro2_line_builder *m)
{
    if (m->c == NULL)
        return m->one->owes_report;
    return has_bit(m, m->c->tradelines) || m->furnisher == m->export->member;
}

static bool stands(const struct metro2_line_builder *m)
{
    return !was_deleted(m) && (m->before != NULL || stands_on_ledger(m));
}

/* After custody, an agency reports a case only until the bureaus have its end. */
static bool owes_report(const struct metro2_line_builder *m)
{
    const struct tl_case *c = m->c;

    if (was_deleted(m))
        return false;
    if (c != NULL && has_bit(m, c->tradelines))
        return !has_bit(m, c->tradelines_closed);
    if (c == NULL && m->one->recorded)
        return m->one->owes_report;
    if (m->before != NULL)
        return !status_in(m->before->status, PAID);
    return c != NULL && stands_on_ledger(m) && !tl_tradeline_status_paid(c->account_status);
}

/* ---- whose it is ------------------------------------------------------- */

bool tl_metro2_is_agency(const struct tl_metro2_export *export)
{
    struct tl_bytes type = export->profile->account.account_type;

    return tl_metro2_is_collector(type.ptr) && !tl_bytes_eq(type, tl_bytes_str("0C"));
}

static bool has_custody(const struct metro2_line_builder *m)
{
    if (m->c == NULL)
        return false;
    if (tl_metro2_is_agency(m->export))
        return m->c->placement == TL_PLACEMENT_PLACED && m->c->agency == m->export->member;
    return m->c->owner == m->export->member;
}

static bool asked_for(const struct tl_metro2_export *export, const struct tl_id *id)
{
    return export->only == NULL || tl_id_is_among(id, export->only, export->only_count);
}

static uint8_t furnisher_of(const struct tl_case *c)
{
    struct tl_facet facet;
    struct tl_list list;

    if (c == NULL || c->reporting != TL_REPORTING_FURNISHED)
        return UINT8_MAX;
    list = c->facets;
    return tl_list_next(&list, &tl_facet_record, &facet) ? facet.furnisher : UINT8_MAX;
}

static void begin(struct metro2_line_builder *m, const struct tl_metro2_export *export,
                  const struct tl_metro2_case *one)
{
    m->one = one;
    m->c = one->c;
    m->stated_paid_on = TL_DATE_NONE;
    m->furnisher = furnisher_of(one->c);
    m->line.account.from_side = account_number(export, &one->id, m->number);
    m->before = before_of(export, m->number, m->line.account.key);
    if (was_deleted(m) && tl_metro2_is_certified(one->c, export->member))
        m->before = NULL; /* it comes back as a new tradeline */
    m->account = export->profile->account;
    m->account.account = tl_bytes_str(m->number);
}

bool tl_metro2_wants(const struct tl_metro2_export *export, const struct tl_metro2_case *one)
{
    struct metro2_line_builder m = {.export = export};

    if (!asked_for(export, &one->id))
        return false;
    begin(&m, export, one);
    if (!has_custody(&m))
        return tl_metro2_is_agency(export) && (owes_report(&m) || tl_metro2_is_open(m.before));
    return export->profile->all || stands(&m) ||
           (one->c->reporting != TL_REPORTING_NONE && !was_deleted(&m));
}

/* ---- what the case's leaves say ---------------------------------------- */

static const struct tl_metro2_leaf *last_of(const struct metro2_line_builder *m, uint16_t type)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(m->export, &m->one->id, &count);

    while (count-- > 0) {
        if (leaf[count].type == type &&
            (type != TL_DECISION_PLACEMENT_ACCEPTED || leaf[count].agency == m->export->member))
            return &leaf[count];
    }
    return NULL;
}

static bool is_fraud(const struct metro2_line_builder *m)
{
    const struct tl_metro2_leaf *answer = tl_metro2_delete_answer(m->export, &m->one->id);

    if (answer != NULL && answer->fraud && (m->c == NULL || m->c->barred == 0))
        return true;
    if (m->c == NULL)
        return m->one->fraud;
    return m->c->idtheft_on != TL_DATE_NONE || (m->c->holds >> TL_HOLD_IDTHEFT_BLOCK & 1u) != 0;
}

static bool follows(const struct tl_metro2_leaf *leaf, const struct tl_metro2_leaf *earlier)
{
    return leaf != NULL && leaf->index > earlier->index;
}

/* The answer `delete` only ends eligibility on the ledger.  `report: all` ignores that, and a
 * policy may grant it again before the deletion has gone out. */
static bool answered_delete(const struct metro2_line_builder *m)
{
    const struct tl_metro2_leaf *answer = tl_metro2_delete_answer(m->export, &m->one->id);

    if (answer == NULL || follows(last_of(m, TL_DECISION_PLACEMENT_ACCEPTED), answer))
        return false;
    return m->c->reporting == TL_REPORTING_NONE ||
           !follows(last_of(m, TL_ENTRY_FURNISH_DELETE), answer);
}

/* The last report of an account that the previous file still shows as open, or NULL.  Recording it
 * ended the agency's access, so a second export of the cycle cannot write it again. */
static const struct tl_metro2_leaf *final_report(const struct metro2_line_builder *m)
{
    const struct tl_metro2_leaf *last = tl_metro2_last_report(m->export, &m->one->id);

    if (has_custody(m) || !tl_metro2_is_open(m->before) || last == NULL)
        return NULL;
    return !owes_report(m) || (last->type == TL_ENTRY_FURNISH_DELETE && !stands_on_ledger(m))
               ? last
               : NULL;
}

static void note_account(struct metro2_line_builder *m)
{
    struct tl_metro2_account *account = &m->line.account;

    account->continues = m->before != NULL;
    account->recorded = stands_on_ledger(m);
    account->in_last_cycle = tl_metro2_reported_in(m->export, &m->one->id, m->export->before_cycle);
}

/* The first of the month, or the day after an earlier report, so that no payment is missed. */
static int32_t period_start(const struct metro2_line_builder *m)
{
    struct tl_civil month = tl_date_to_civil(m->export->point.closed_on);
    int32_t first;

    month.day = 1;
    first = tl_date_from_civil(month);
    if (m->before == NULL || m->before->reported_on == TL_DATE_NONE ||
        m->before->reported_on >= first)
        return first;
    return m->before->reported_on + 1;
}

/* Why a report of identity theft bars the tradeline, or NULL.  15 USC 1681s-2(a)(6)(B) bars what
 * the report names.  It may name the person's other debts too, and a skip would leave them at the
 * bureaus as owed, so they are deleted without the claim of fraud. */
static const char *theft_of(const struct tl_case *c)
{
    if (c->idtheft_on != TL_DATE_NONE)
        return "the consumer reported identity theft";
    if ((c->fact_holds >> TL_HOLD_FRAUD_INVESTIGATION & 1u) != 0)
        return "the consumer reported identity theft on another debt";
    return NULL;
}

/* A hold alone says that somebody reported a death or bankruptcy, as a debtor can on the portal.  A
 * deletion is final, and the code for a death locks a living person out of credit.  A creditor's
 * bankruptcy indicator waits for the chapter anyway. */
static void drop_unconfirmed(struct metro2_line_builder *m, struct tl_case *copy)
{
    uint32_t holds = 1u << TL_HOLD_DECEASED;

    if (m->c == NULL)
        return;
    if (tl_metro2_is_collector(m->account.account_type.ptr))
        holds |= 1u << TL_HOLD_BANKRUPTCY_STAY;
    holds &= m->c->manual_holds & ~m->c->fact_holds;
    if (holds == 0)
        return;
    *copy = *m->c;
    copy->holds &= ~holds;
    copy->manual_holds &= ~holds;
    m->c = copy;
    m->unconfirmed = true;
}

static void note_debtors(struct metro2_line_builder *m)
{
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(m->export, &m->one->id, &count);
    bool filed = false;

    for (size_t i = 0; i < count; i++)
        filed = filed || leaf[i].bankruptcy;
    if (m->c == NULL)
        return;
    tl_metro2_debtors(&m->line.debtors, m->c, m->before, filed);
    m->line.joint_ecoa = tl_metro2_joint_ecoa(m->c);
    m->line.first_ecoa = tl_metro2_first_ecoa(m->c);
}

/* A case includes money that moved after the last closed day, so its tradeline bears that date. */
static int32_t information_date(const struct metro2_line_builder *m)
{
    const int32_t closed_on = m->export->point.closed_on;
    int32_t date = m->c->paid_on > closed_on ? m->c->paid_on : closed_on;
    size_t count;
    const struct tl_metro2_leaf *leaf = tl_metro2_export_leaves(m->export, &m->one->id, &count);

    for (size_t i = 0; i < count && date == closed_on; i++) {
        if (leaf[i].moves_money && leaf[i].date > closed_on)
            date = closed_on + 1;
    }
    return date;
}

/* ---- a deletion -------------------------------------------------------- */

static void opening_of(const struct metro2_line_builder *m, struct tl_metro2_deletion *deletion)
{
    const struct tl_metro2_leaf *placed = last_of(m, TL_DECISION_PLACEMENT_ACCEPTED);

    if (m->c == NULL) {
        deletion->opened_on = m->one->placed_on;
        deletion->highest_minor = m->one->placed_minor;
    } else if (!tl_metro2_is_agency(m->export)) {
        deletion->opened_on = m->c->opened_on;
        deletion->highest_minor = m->c->principal_charged_minor;
    } else if (placed != NULL) {
        deletion->opened_on = placed->date;
        deletion->highest_minor = placed->placed_minor;
    } else if (m->c->agency == m->export->member) {
        deletion->opened_on = m->c->placed_on;
        deletion->highest_minor = m->c->placed_minor;
    }
}

static void delete_line(struct metro2_line_builder *m, const char *reason)
{
    struct tl_metro2_line *line = &m->line;
    struct tl_metro2_deletion deletion = {
        .on = m->export->point.closed_on, .opened_on = TL_DATE_NONE, .fraud = is_fraud(m)};

    opening_of(m, &deletion);
    if (m->c != NULL && m->before != NULL && status_in(m->before->status, PAID))
        deletion.owed_minor = tl_case_balance(m->c);
    line->left_out = NULL;
    line->as_of = deletion.on;
    line->transferred = !has_custody(m);
    line->deleted = tl_mem_copy(reason, strlen(reason));
    line->buyer[0] = '\0';
    if (deletion.opened_on == TL_DATE_NONE)
        line->left_out = "the ledger shows no placement with this reporter";
    else if (tl_metro2_deletion(line->base, &m->account, &deletion) != TL_OK)
        line->left_out = "an amount or the profile does not fit";
}

/* Why the reporter has nothing more to say about the case; NULL: it has. */
static const char *withdrawn(const struct metro2_line_builder *m)
{
    const struct tl_case *c = m->c;

    if (!has_custody(m) && (c == NULL || !tl_tradeline_paid(c) || c->agency != m->export->member))
        return "the debt is no longer with this agency";
    if (tl_tradeline_barred(c, m->export->member))
        return "a dispute or identity theft deleted it, and it is not certified";
    if (c->barred == 0 && answered_delete(m)) /* before rules 18 */
        return "the answer to a bureau's dispute was to delete it";
    if (c->reporting == TL_REPORTING_NONE && (!m->export->profile->all || stands_on_ledger(m) ||
                                              last_of(m, TL_ENTRY_FURNISH_DELETE) != NULL))
        return "the debt is not eligible for reporting";
    return tl_metro2_withdrawn(c, &m->account);
}

/* ---- the compliance rules ---------------------------------------------- */

/* An account that has recovered from an old delinquency harms nobody, and stays. */
static bool stands_as_late(const struct metro2_line_builder *m)
{
    return stands(m) && (m->before == NULL || m->before->dofd != TL_DATE_NONE);
}

/* A deletion is final, so an obstacle that passes only delays the update. */
static bool must_go(const struct metro2_line_builder *m, const struct tl_metro2_verdict *verdict)
{
    static const enum tl_law lasting[] = {TL_LAW_RF_20, TL_LAW_FC_06, TL_LAW_FC_08, TL_LAW_FC_09,
                                          TL_LAW_FC_14, TL_LAW_FC_15, TL_LAW_FC_17, TL_LAW_DF_02};

    for (size_t i = 0; i < TL_COUNT(lasting); i++) {
        if (verdict->broken[lasting[i]])
            return true;
    }
    if (theft_of(m->c) != NULL || (verdict->broken[TL_LAW_FC_10] && stands_as_late(m)))
        return true;
    /* A balance that nobody owes must not stay; FC-01 only waits for a restatement to settle. */
    return tl_case_ended(m->c) && tl_case_balance(m->c) == 0 && !verdict->broken[TL_LAW_FC_01] &&
           (!has_custody(m) || tl_metro2_is_open(m->before) ||
            (m->before == NULL && m->c->furnished_minor > 0));
}

/* `report: all` reports accounts that no rule made eligible, also under a creditor's policy that
 * has no law in it. */
static bool is_waived(const struct metro2_line_builder *m, const struct tl_metro2_verdict *verdict)
{
    const bool own = !tl_metro2_is_collector(m->account.account_type.ptr);

    if (!m->export->profile->all || !verdict->denied || verdict->firm)
        return false;
    return !verdict->missing ||
           (verdict->lawless && own && !tl_product_is_medical(tl_case_product(m->c)) &&
            theft_of(m->c) == NULL);
}

struct tl_metro2_question tl_metro2_question(const struct tl_metro2_case *one, int32_t on)
{
    return (struct tl_metro2_question){
        {.type = TL_ENTRY_PERMIT_REQUEST, .case_id = one->id, .value_date = on},
        {.act = TL_ACT_FURNISH, .marks = one->c->disputes.count > 0 ? TL_MARK_DISPUTED : 0}};
}

static enum tl_status ask(const struct metro2_line_builder *m, const struct tl_metro2_judge *judge,
                          int32_t on, struct tl_metro2_verdict *verdict)
{
    enum tl_status status;

    *verdict = (struct tl_metro2_verdict){.denied = false};
    status = judge->ask(judge->host, m->one, on, verdict);
    verdict->waived = is_waived(m, verdict);
    verdict->denied &= !verdict->waived;
    return status;
}

/* The file leaves on the first open day, and its record on the ledger bears the tradeline's date.
 * Both days must be lawful, so a tradeline that only the open day allows is dated then. */
static enum tl_status permit(struct metro2_line_builder *m, const struct tl_metro2_judge *judge,
                             struct tl_metro2_verdict *verdict)
{
    const int32_t today = m->export->point.closed_on + 1;
    struct tl_metro2_verdict earlier;
    enum tl_status status = ask(m, judge, m->line.as_of > today ? m->line.as_of : today, verdict);

    if (status != TL_OK || verdict->denied || m->line.as_of >= today)
        return status;
    status = ask(m, judge, m->line.as_of, &earlier);
    if (earlier.denied)
        m->line.as_of = today;
    return status;
}

/* ---- a tradeline ------------------------------------------------------- */

static void name_buyer(struct metro2_line_builder *m)
{
    struct tl_member buyer;

    if (m->c->stage == TL_STAGE_SOLD &&
        tl_genesis_member(m->export->point.genesis, m->c->sale_to, &buyer))
        TL_FORMAT(m->line.buyer, "%.*s", SHOWN(buyer.id));
}

/* A sold debt keeps its last status.  Without one it would be current, because nothing is owed. */
static bool lacks_status(const struct metro2_line_builder *m)
{
    return m->c->stage == TL_STAGE_SOLD && m->before == NULL && !m->c->charged_off;
}

/* The status of the last recorded report, without a history. */
static struct tl_metro2_summary recorded_report(const struct metro2_line_builder *m)
{
    const uint8_t status = m->c->account_status;
    struct tl_metro2_summary summary = {
        .status = {(uint8_t)('0' + status / 10), (uint8_t)('0' + status % 10)},
        .dofd = TL_DATE_NONE,
        .reported_on = m->line.as_of};

    memset(summary.php, 'B', sizeof summary.php);
    return summary;
}

/* Gives the line the date of account information and the history of a debt that was paid on that
 * day, and perhaps its date closed too. */
static enum tl_status date_as_paid_on(struct metro2_line_builder *m, int32_t day, bool closed_then)
{
    static const enum tl_metro2_field dated[] = {TL_METRO2_BASE_DATE_CLOSED,
                                                 TL_METRO2_BASE_DATE_ACCOUNT_INFORMATION,
                                                 TL_METRO2_BASE_PAYMENT_HISTORY_PROFILE};
    uint8_t base[TL_METRO2_MAIN_BYTES];
    struct tl_case paid = *m->c;
    enum tl_status status;

    paid.paid_on = day;
    status = tl_metro2_from_case(base, &paid, &m->account, m->before, m->line.as_of);
    for (size_t i = closed_then ? 0 : 1; i < TL_COUNT(dated) && status == TL_OK; i++) {
        const struct tl_bytes text = tl_metro2_text(base, dated[i]);

        memcpy(m->line.base + (text.ptr - base), text.ptr, text.len);
    }
    return status;
}

/* A debt that a credit or a correction brought to zero closed on that day.  On the day of its last
 * payment it was still owed, and the bureaus may have later reports that say so. */
static enum tl_status date_by_credit(struct metro2_line_builder *m)
{
    if (m->c->stage != TL_STAGE_PAID || m->c->paid_up_on <= m->c->paid_on ||
        m->c->paid_up_on > m->line.as_of || !tl_metro2_ended_by_credit(m->export, &m->one->id))
        return TL_OK;
    return date_as_paid_on(m, m->c->paid_up_on, true);
}

/* A payoff that was recorded late is older than reports that call the debt owed, and the bureaus
 * would keep those.  So the line is dated now, and has no data for the months since the payoff.
 * Later files keep that date.  The date closed stays the day of the payoff. */
static enum tl_status replace_later_reports(struct metro2_line_builder *m)
{
    enum tl_status status;
    int32_t closed_on;

    if (m->before == NULL || m->before->reported_on == TL_DATE_NONE ||
        !tl_metro2_date(m->line.base, TL_METRO2_BASE_DATE_CLOSED, &closed_on) ||
        closed_on == TL_DATE_NONE || closed_on >= m->before->reported_on)
        return TL_OK;
    status = date_as_paid_on(
        m, status_in(m->before->status, PAID) ? m->before->reported_on : m->line.as_of, false);
    m->line.doubtful = tl_metro2_months_close(m->line.base, closed_on);
    return status;
}

/* 15 USC 1681s-2(a)(4).  The closure shares its field with the dispute codes. */
static void mark_closed(struct metro2_line_builder *m)
{
    const enum tl_metro2_field field = TL_METRO2_BASE_COMPLIANCE_CONDITION_CODE;
    const uint8_t dispute = tl_metro2_text(m->line.base, field).ptr[1];
    const char *code = dispute == 'B' ? "XD" : dispute == 'F' ? "XJ" : "XA";
    struct tl_list facets = m->c->facets;
    struct tl_facet facet;

    if (tl_list_next(&facets, &tl_facet_record, &facet) && facet.closed_on != TL_DATE_NONE) {
        const bool fits = tl_metro2_set_text(m->line.base, field, tl_bytes_str(code));

        TL_CHECK(fits);
    }
}

/* The contract counts what was paid before a take-over from the day the debt began. */
static void date_earlier_payment(struct metro2_line_builder *m)
{
    if (m->c->taken_over && m->c->paid_on != TL_DATE_NONE &&
        !tl_metro2_has_dated_payment(m->export, &m->one->id)) {
        const bool fits =
            tl_metro2_set_date(m->line.base, TL_METRO2_BASE_DATE_LAST_PAYMENT, m->stated_paid_on);

        TL_CHECK(fits);
    }
}

static enum tl_status fill_base(struct metro2_line_builder *m)
{
    const struct tl_metro2_summary recorded = recorded_report(m);
    enum tl_status status = tl_metro2_from_case(
        m->line.base, m->c, &m->account, lacks_status(m) ? &recorded : m->before, m->line.as_of);

    if (status != TL_OK)
        return status;
    mark_closed(m);
    date_earlier_payment(m);
    status = date_by_credit(m);
    return status == TL_OK ? replace_later_reports(m) : status;
}

static void report_line(struct metro2_line_builder *m)
{
    const struct tl_metro2_export *export = m->export;
    struct tl_metro2_line *line = &m->line;
    enum tl_status status = fill_base(m);

    line->balance_minor = tl_case_balance(m->c) + tl_case_pending(m->c, line->as_of);
    line->restarts = m->before == NULL && stands_on_ledger(m) &&
                     !tl_metro2_is_collector(m->account.account_type.ptr);
    if (status == TL_ERR_REFUSED && !has_custody(m))
        delete_line(m, "the debt can no longer be reported");
    else if (status == TL_ERR_REFUSED && stands_as_late(m))
        delete_line(m, tl_metro2_refusal(m->c, &m->account, m->before, line->as_of));
    else if (status == TL_ERR_REFUSED)
        tl_metro2_leave_out(line, "blocked: %s",
                            tl_metro2_refusal(m->c, &m->account, m->before, line->as_of));
    else if (status != TL_OK)
        line->left_out = "an amount or the profile does not fit";
    else if (export->has_created && line->as_of > export->point.closed_on &&
             line->as_of > export->created_on)
        line->left_out = "it has changed since the file's creation date";
}

static bool awaits_notice(const struct metro2_line_builder *m)
{
    struct tl_list facets = m->c->facets;
    struct tl_facet facet;

    return m->export->profile->notice_first && !stands(m) &&
           (!tl_list_next(&facets, &tl_facet_record, &facet) ||
            facet.negative_notice_on == TL_DATE_NONE);
}

static void deny(struct metro2_line_builder *m, const struct tl_metro2_verdict *verdict)
{
    m->line.banned = stands(m) && verdict->broken[TL_LAW_FC_17];
    if (stands(m) && must_go(m, verdict))
        delete_line(m, theft_of(m->c) != NULL ? theft_of(m->c) : verdict->reason);
    else if (m->unconfirmed && !tl_case_ended(m->c))
        m->line.left_out = UNCONFIRMED;
    else
        tl_metro2_leave_out(&m->line, "%s%s", verdict->reason,
                            stands(m) ? "; the bureaus keep its last report" : "");
}

static enum tl_status judge_line(struct metro2_line_builder *m, const struct tl_metro2_judge *judge)
{
    struct tl_metro2_verdict verdict;
    enum tl_status status;

    m->line.as_of = information_date(m);
    status = permit(m, judge, &verdict);
    if (status != TL_OK)
        return status;
    /* The payment of a tradeline that the ledger does not know of must be reported all the same. */
    m->line.unrecordable = verdict.stranger;
    m->line.waived = verdict.waived;
    m->line.owner = m->c->owner;
    name_buyer(m);
    if (verdict.denied)
        deny(m, &verdict);
    else if (m->unconfirmed && !tl_case_ended(m->c))
        m->line.left_out = UNCONFIRMED;
    else if (!stands(m) && m->furnisher != UINT8_MAX && m->furnisher != m->export->member)
        m->line.left_out = "blocked: another member reports this debt and has not deleted it";
    else if (lacks_status(m) && !stands_on_ledger(m))
        m->line.left_out = "blocked: the debt was sold, and no earlier report gives its status";
    else if (awaits_notice(m))
        m->line.left_out = "the notice that it may be reported has not been mailed";
    else
        report_line(m);
    if (m->line.deleted == NULL && (stands(m) || !verdict.denied)) {
        m->line.case_record = tl_mem_copy((const char *)m->one->record.ptr, m->one->record.len);
        m->line.case_bytes = m->one->record.len;
    }
    return TL_OK;
}

enum tl_status tl_metro2_offer(struct tl_metro2_export *export, const struct tl_metro2_case *one,
                               const struct tl_metro2_judge *judge)
{
    struct metro2_line_builder m = {.export = export, .line = {.case_id = one->id}};
    enum tl_status status = TL_OK;
    const struct tl_metro2_leaf *final;
    struct tl_case confirmed;
    const char *reason;

    begin(&m, export, one);
    drop_unconfirmed(&m, &confirmed);
    export->continued += tl_metro2_is_open(m.before);
    final = final_report(&m);
    m.line.finished = final != NULL && !final->correction;
    if (!has_custody(&m) && !owes_report(&m) && !m.line.finished)
        return TL_OK;
    note_account(&m);
    note_debtors(&m);
    m.line.since_on = period_start(&m);
    reason = withdrawn(&m);
    if (m.line.finished && !owes_report(&m))
        tl_metro2_line_finish(&m.line);
    else if (reason != NULL && stands(&m))
        delete_line(&m, reason);
    else if (reason != NULL || was_deleted(&m))
        tl_metro2_leave_out(&m.line, "blocked: %s",
                            reason != NULL ? reason : "the previous file deleted it");
    else
        status = judge_line(&m, judge);
    TL_APPEND(export->line, export->lines, export->line_cap, m.line);
    return status;
}

/* ---- the debt's facts -------------------------------------------------- */

static void forbid(struct metro2_line_builder *m, const char *reason)
{
    if (stands(m))
        delete_line(m, reason);
    else
        tl_metro2_leave_out(&m->line, "blocked: %s", reason);
}

static uint32_t approved_of(const struct metro2_line_builder *m)
{
    return (uint32_t)tl_json_get_int(m->export->approved, TL_ID_TEXT(&m->one->id));
}

/* A collector reports the day on which it got the debt.  A creditor's account was open by the time
 * it was late, though a file may have given only a later date. */
static void report_with(struct metro2_line_builder *m, struct tl_metro2_known *known)
{
    if (tl_metro2_is_collector(m->account.account_type.ptr))
        known->c.opened_on = m->c->opened_on;
    else if (known->missed_on != TL_DATE_NONE && known->missed_on < known->c.opened_on)
        known->c.opened_on = known->missed_on;
    /* The contract takes its own date for the one that was reported, but the file knows better. */
    if (m->c->commenced_by_on == 0 && m->before != NULL && m->before->dofd != TL_DATE_NONE)
        known->c.commenced_by_on = 0;
    m->stated_paid_on = known->paid_on;
    m->c = &known->c;
    report_line(m);
}

/* To skip a tradeline would leave its last report standing, so one with an unknown fact is updated
 * until a person approves its deletion. */
static void obey(struct metro2_line_builder *m, struct tl_metro2_known *known)
{
    const uint32_t unknown = known->unknown & (stands(m) ? approved_of(m) : UINT32_MAX);

    m->line.kind = (uint8_t)known->kind;
    if (known->verdict.denied &&
        (!stands(m) || known->forbidden == NULL || must_go(m, &known->verdict))) {
        deny(m, &known->verdict);
    } else if (known->forbidden != NULL) {
        forbid(m, known->forbidden);
    } else {
        m->line.unknown = stands(m) ? known->unknown : 0;
        if (unknown != 0)
            forbid(m, tl_blocker_sentence(tl_blocker_first(unknown)));
        else if (m->line.left_out == NULL)
            report_with(m, known);
    }
}

void tl_metro2_apply_facts(const struct tl_metro2_export *export, struct tl_metro2_line *line,
                           const struct tl_personal *data)
{
    struct metro2_line_builder m = {.export = export, .line = *line};
    struct tl_metro2_known known;
    struct tl_case confirmed;
    struct tl_case c;
    const struct tl_metro2_case one = {.id = line->case_id, .c = &c};
    enum tl_status status;

    if (line->case_record == NULL)
        return;
    status = tl_case_decode(&c, tl_bytes(line->case_record, line->case_bytes));
    TL_CHECK(status == TL_OK); /* its source has decoded the same bytes */
    begin(&m, export, &one);
    drop_unconfirmed(&m, &confirmed);
    tl_metro2_know(&known, export, m.c, data);
    obey(&m, &known);
    tl_mem_free(m.line.case_record);
    m.line.case_record = NULL;
    *line = m.line;
}
