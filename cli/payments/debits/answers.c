/* Recognizes the credits that the member's own debits bring.  They only confirm what is posted.
 *
 * This reads a line's clues, and tl_same_payment weighs them (ADR 97). */
#include "answers.h"

#include "base/mem.h"
#include "tables/stored_numbers.h"
#include "workspace/same_payment.h"

#define SUMS 3u
#define OWN_WORDS                                                                                  \
    "ACH SETTLEMENT|ACH ORIGINATION|ACH BATCH|ACH OFFSET|ACH COLLECTION|DIRECT DEBIT|RETRY PYMT|"  \
    "LASTSCHRIFT|INCASSO|PRELEVEMENT|DOMICILIATION|ADEUDO"

/* Debits that a bank may credit as one sum: a batch, a file, or those of a day. */
struct tl_lump {
    char name[TL_DEBIT_ID]; /* "": the day's */
    int64_t scheme;
    int64_t settle_on;
    int64_t sum_minor[SUMS]; /* of all; less the canceled; less the rejected too */
};

static void take_lump(struct tl_debit_answers *a, const struct tl_db_row *row)
{
    struct tl_lump lump = {.scheme = row->cell[1].number, .settle_on = row->cell[2].number};

    if (row->cell[0].bytes.len > 0)
        TL_FORMAT(lump.name, "%.*s", (int)row->cell[0].bytes.len,
                  (const char *)row->cell[0].bytes.ptr);
    for (size_t i = 0; i < SUMS; i++)
        lump.sum_minor[i] = row->cell[3u + i].number;
    TL_APPEND(a->lump, a->lumps, a->lump_cap, lump);
}

#define SUM_IF(condition)                                                                          \
    ", CAST(sum(CASE WHEN " condition " THEN amount_minor ELSE 0 END) AS BIGINT)"
#define SUMMED                                                                                     \
    SUM_IF("1 = 1")                                                                                \
    SUM_IF("state <> " SQL_DEBIT_CANCELED)                                                         \
    SUM_IF("state = " SQL_DEBIT_SENT " OR (state = " SQL_DEBIT_RETURNED                            \
           " AND returned_on > settle_on)")
#define LUMPS(name, by)                                                                            \
    "SELECT " name ", scheme, settle_on" SUMMED " FROM debit WHERE settle_on >= ? GROUP BY " by

void tl_answering_begin(struct tl_debit_answers *a, int32_t from_on)
{
    static const char *const kinds[] = {LUMPS("batch", "1, 2, 3"), LUMPS("file", "1, 2, 3"),
                                        LUMPS("''", "2, 3")};

    a->holders = tl_json_object();
    for (uint32_t i = 0; i < TL_SCHEMES; i++)
        tl_originator_load(&a->originator[i], a->d.db, (enum tl_scheme)i);
    for (size_t i = 0; i < TL_COUNT(kinds); i++)
        TL_FEW_ROWS (row, a->d.db, kinds[i], TL_VALUES(from_on - TL_LAG_DAYS))
            take_lump(a, row);
}

void tl_answering_end(struct tl_debit_answers *a)
{
    tl_mem_free(a->lump);
    tl_json_free(a->holders);
}

static void confirm(struct tl_debit_answers *a, const struct tl_debit *debit, const char *entry,
                    bool deposit)
{
    const struct tl_debits parts = tl_debits_where(&a->d, "id = ?", TL_VALUES(debit->id));

    tl_answer_proves(a, debit);
    tl_db_put(a->d.db, "UPDATE debit SET credit = ? WHERE id = ? AND credit = ''",
              TL_VALUES(entry, debit->id));
    for (size_t i = 0; i < parts.count; i++)
        tl_sighting_put(a->d.db, &(struct tl_sighting){
                                     .route = TL_ROUTE_BANK,
                                     .id = entry,
                                     .case_id = parts.item[i].case_id,
                                     .payment = debit->id,
                                     .day = (int32_t)debit->settle_on,
                                     .currency = tl_scheme_currency((enum tl_scheme)debit->scheme),
                                     .gross_minor = parts.item[i].amount_minor,
                                     .deposit = deposit ? entry : NULL,
                                     .linked = true});
    tl_mem_free(parts.item);
}

/* ---- what the line says ---- */

static struct tl_debits debits_of(struct tl_debit_answers *a, const struct tl_lump *lump)
{
    const struct tl_cell name = tl_cell_text(lump->name);
    const struct tl_cell cells[] = {tl_cell_int(lump->settle_on), tl_cell_int(lump->scheme), name,
                                    name};

    if (lump->name[0] == '\0')
        return tl_whole_debits_where(&a->d, "settle_on = ? AND scheme = ?", cells, 2);
    return tl_whole_debits_where(&a->d, "settle_on = ? AND scheme = ? AND (batch = ? OR file = ?)",
                                 cells, 4);
}

static bool is_collection(const struct tl_debit_answers *a, const struct tl_bank_line *line,
                          int64_t scheme)
{
    const struct tl_originator *o = &a->originator[scheme];

    return line->method == TL_PAY_DIRECT_DEBIT || tl_answer_says(line, OWN_WORDS) ||
           tl_answer_says(line, o->company_id) || tl_answer_says(line, o->creditor_id);
}

/* It says who paid, or how, and so is somebody's own payment. */
static bool is_another(const struct tl_debit_answers *a, const struct tl_bank_line *line,
                       int64_t scheme)
{
    const struct tl_bank_line payer = {.payer = line->payer, .text = ""};

    return line->check[0] != '\0' || line->reference[0] != '\0' || line->method == TL_PAY_CHECK ||
           line->method == TL_PAY_CARD || line->method == TL_PAY_CASH ||
           (line->payer[0] != '\0' && !tl_answer_says(&payer, a->originator[scheme].name));
}

/* ---- what it may be ---- */

/* A known payment's `host` is the list of its debits. */
struct answer_query {
    struct tl_debit_answers *a;
    const struct tl_bank_line *line;
    struct tl_payment_report report;
    struct tl_known_payment known[TL_KNOWN_MAX];
    struct tl_debits debits[TL_KNOWN_MAX];
    size_t count;
};

static bool has_amount(const struct tl_bank_line *line, int64_t scheme, int64_t minor)
{
    return line->currency == tl_scheme_currency((enum tl_scheme)scheme) && minor != 0 &&
           (minor == line->amount_minor || minor == line->original_minor);
}

/* It takes over the list.  The debits have come back, or were canceled, only if all have. */
static void add_known(struct answer_query *q, struct tl_known_payment known, struct tl_debits list)
{
    bool stands = false;

    if (q->count == TL_KNOWN_MAX || list.count == 0) {
        tl_mem_free(list.item);
        return;
    }
    known.on = (int32_t)list.item->settle_on;
    known.routes = 1u << TL_ROUTE_DEBIT;
    known.canceled = true;
    for (const struct tl_debit *debit = list.item; debit < list.item + list.count; debit++) {
        if (debit->credit[0] != '\0' ||
            (known.kind == TL_KNOWN_DEBIT && debit->charged[0] != '\0' &&
             known.tie == TL_TIED_BY_REFERENCE))
            known.routes |= 1u << TL_ROUTE_BANK;
        if (debit->state == TL_DEBIT_RETURNED && debit->returned_on > known.returned_on)
            known.returned_on = (int32_t)debit->returned_on;
        known.canceled = known.canceled && debit->state == TL_DEBIT_CANCELED;
        stands = stands || debit->state == TL_DEBIT_SENT;
    }
    known.returned_on = stands ? 0 : known.returned_on;
    known.host = &q->debits[q->count];
    q->debits[q->count] = list;
    q->known[q->count++] = known;
}

static void add_debit(struct answer_query *q, const struct tl_debit *debit, enum tl_known_tie tie)
{
    const struct tl_debits list = {.item = tl_mem_new(1, sizeof *debit), .count = 1};
    const bool equal = has_amount(q->line, debit->scheme, debit->amount_minor);

    *list.item = *debit;
    add_known(q,
              (struct tl_known_payment){
                  .kind = TL_KNOWN_DEBIT, .tie = tie, .minor = equal ? q->report.minor : 0},
              list);
}

static void add_payers_debits(struct answer_query *q, enum tl_scheme scheme)
{
    const struct tl_bank_line *line = q->line;
    struct tl_debits list = tl_whole_debits_where(
        &q->a->d, "whole_minor = ? AND settle_on BETWEEN ? AND ? AND scheme = ? AND credit = ''",
        TL_VALUES(line->amount_minor, line->booked_on - TL_LAG_DAYS, line->booked_on + TL_LAG_DAYS,
                  scheme));

    for (size_t i = 0; i < list.count; i++) {
        const enum tl_answer_tie tie = tl_answer_tie(q->a, &list.item[i]);

        if (tie == TL_TIE_ITS || tl_answer_names(q->a, line, &list.item[i]))
            add_debit(q, &list.item[i],
                      tie == TL_TIE_OTHER_INVOICE ? TL_TIED_ELSEWHERE : TL_TIED_BY_INVOICE);
    }
    tl_mem_free(list.item);
}

static enum tl_known_tie tie_of_sum(const struct tl_debit_answers *a, const struct tl_debits *list)
{
    for (size_t i = 0; i < list->count; i++)
        if (tl_answer_tie(a, &list->item[i]) <= TL_TIE_ITS)
            return TL_TIED_NOT;
    return TL_TIED_ELSEWHERE;
}

/* The sums of the line's amount; with a `name`, only those of that file or batch. */
static void add_sums(struct answer_query *q, const char *name)
{
    for (size_t at = 0; at < q->a->lumps; at++) {
        const struct tl_lump *lump = &q->a->lump[at];
        struct tl_debits list;
        bool equal = false;

        for (size_t i = 0; i < SUMS; i++)
            equal = equal || has_amount(q->line, lump->scheme, lump->sum_minor[i]);
        if (!equal || (name != NULL ? strncmp(lump->name, name, strlen(name)) != 0
                                    : llabs(lump->settle_on - q->report.on) > TL_LAG_DAYS))
            continue;
        list = debits_of(q->a, lump);
        add_known(q,
                  (struct tl_known_payment){.kind = TL_KNOWN_BATCH,
                                            .tie = name != NULL ? TL_TIED_BY_REFERENCE
                                                                : tie_of_sum(q->a, &list),
                                            .minor = q->report.minor},
                  list);
    }
}

/* Gives a doubt that no debit can lift; or NULL. */
static const char *gather(struct answer_query *q)
{
    const struct tl_bank_line *line = q->line;
    char name[TL_DEBIT_ID];
    struct tl_debit debit;
    enum tl_scheme scheme;

    if (tl_answer_debit(&debit, q->a, line)) {
        add_debit(q, &debit, TL_TIED_BY_REFERENCE);
        return line->kind == TL_LINE_RETURN ? "the bank has reversed the return of a debit" : NULL;
    }
    if (tl_answer_id(name, line, "TF")) {
        add_sums(q, name);
        if (q->count > 0)
            return NULL;
        if (tl_db_number(q->a->d.db,
                         "SELECT count(*) FROM debit_file WHERE name = substr(?, 1, 13)",
                         TL_VALUES(name), 0) > 0)
            return "it names a debit file, but is not the sum of its debits";
    }
    if (line->kind != TL_LINE_MONEY || !tl_scheme_of(&scheme, line->currency) ||
        line->check[0] != '\0')
        return NULL;
    add_payers_debits(q, scheme);
    add_sums(q, NULL);
    q->report.collected = q->count > 0 && is_collection(q->a, line, scheme);
    q->report.plain = q->count > 0 && !is_another(q->a, line, scheme);
    return NULL;
}

/* ---- the answer ---- */

static const char *doubt_of(const struct answer_query *q, const struct tl_known_payment *k)
{
    const bool sum = k->kind == TL_KNOWN_BATCH;

    if (k->tie != TL_TIED_BY_REFERENCE && !q->report.collected && sum)
        return "it may be the sum of that day's debits, which are posted already";
    if (k->tie == TL_TIED_ELSEWHERE || (k->tie != TL_TIED_BY_REFERENCE && !q->report.collected))
        return sum ? "it is the sum of that day's debits, but names another debt"
                   : "it may be this payer's debit, which is posted already";
    if (k->canceled)
        return sum ? "it fits debits that were canceled here, and may be debited again"
                   : "it is a debit that was canceled here, and may be debited again";
    if (k->minor != q->report.minor)
        return "it names a debit of another amount";
    if ((k->routes >> TL_ROUTE_BANK & 1u) != 0)
        return sum ? "it fits debits that another entry has confirmed"
                   : "it names a debit that another entry has confirmed or reversed";
    return "it fits a returned debit, but may be the debtor's own payment";
}

static struct tl_debit_answer take(const struct answer_query *q, const struct tl_known_payment *k,
                                   const char *entry)
{
    const struct tl_debits *list = k->host;

    for (size_t i = 0; i < list->count; i++)
        if (list->item[i].state != TL_DEBIT_CANCELED)
            confirm(q->a, &list->item[i], entry, list->count > 1);
    return TL_TAKEN(k->kind == TL_KNOWN_BATCH
                        ? "it is the sum of debits, which are posted one by one"
                        : "it confirms a debit");
}

static struct tl_debit_answer credit(struct tl_debit_answers *a, const struct tl_bank_line *line,
                                     const char *entry)
{
    struct tl_payment_verdict verdict = {.fits = 0};
    struct tl_debit_answer answer;
    struct answer_query q;
    const char *doubt;

    q.a = a;
    q.line = line;
    q.count = 0;
    q.report = (struct tl_payment_report){
        .route = TL_ROUTE_BANK, .minor = line->amount_minor, .on = line->booked_on, .has_id = true};
    doubt = gather(&q);
    answer = doubt != NULL ? TL_DOUBT(doubt) : TL_NO_ANSWER;
    if (doubt == NULL && q.count > 0)
        tl_same_payment(&verdict, &q.report, q.known, q.count);
    for (size_t i = 0; i < q.count; i++) {
        if (verdict.fits > 0 && tl_payment_fit_has(&verdict.fit[0], i))
            answer = verdict.kind == TL_PAYMENT_SAME ? take(&q, &q.known[i], entry)
                                                     : TL_DOUBT(doubt_of(&q, &q.known[i]));
        tl_mem_free(q.debits[i].item);
    }
    return answer;
}

struct tl_debit_answer tl_debits_answer(struct tl_debit_answers *a, const struct tl_bank_line *line,
                                        const char *entry)
{
    if (!tl_debiting_ok(&a->d) || line->kind == TL_LINE_ORDER)
        return TL_NO_ANSWER;
    if (line->kind == TL_LINE_CHANGE)
        return tl_answer_change(a, line);
    if (line->kind == TL_LINE_REJECTED)
        return tl_answer_rejection(a, line);
    if (line->amount_minor == 0 && line->kind == TL_LINE_RETURN)
        return tl_answer_prenote(a, line);
    if (line->amount_minor < 0)
        return tl_answer_return(a, line, entry);
    return line->amount_minor > 0 && entry != NULL ? credit(a, line, entry) : TL_NO_ANSWER;
}
