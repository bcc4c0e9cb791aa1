/* Recognizes the credits that the member's own debits bring.  They only confirm what is posted. */
#include "answers.h"

#include "base/mem.h"

#include <string.h>

#define EARLY_DAYS 3 /* a bank may credit before the settlement day, */
#define LATE_DAYS  7 /* or hold the money for some days */
#define SUMS       3u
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

static bool take_lump(void *host, const struct tl_db_row *row)
{
    struct tl_answering *a = host;
    struct tl_lump lump = {.scheme = row->cell[1].number, .settle_on = row->cell[2].number};

    if (row->cell[0].bytes.len > 0)
        (void)snprintf(lump.name, sizeof lump.name, "%.*s", (int)row->cell[0].bytes.len,
                       (const char *)row->cell[0].bytes.ptr);
    for (size_t i = 0; i < SUMS; i++)
        lump.sum_minor[i] = row->cell[3u + i].number;
    a->lump = tl_mem_grow(a->lump, &a->lump_cap, a->lumps + 1u, sizeof lump);
    a->lump[a->lumps++] = lump;
    return true;
}

#define SUM_IF(condition)                                                                          \
    ", CAST(sum(CASE WHEN " condition " THEN amount_minor ELSE 0 END) AS BIGINT)"
#define SUMMED                                                                                     \
    SUM_IF("1 = 1")                                                                                \
    SUM_IF("state <> 2") SUM_IF("state = 0 OR (state = 1 AND returned_on > settle_on)")
#define LUMPS(name, by)                                                                            \
    "SELECT " name ", scheme, settle_on" SUMMED " FROM debit WHERE settle_on >= ? GROUP BY " by

void tl_answering_begin(struct tl_answering *a, int32_t from_on)
{
    static const char *const kinds[] = {LUMPS("batch", "1, 2, 3"), LUMPS("file", "1, 2, 3"),
                                        LUMPS("''", "2, 3")};
    const struct tl_cell from = tl_cell_int(from_on - LATE_DAYS);

    a->holders = tl_json_object();
    for (uint32_t i = 0; i < TL_SCHEMES; i++)
        tl_originator_load(&a->originator[i], a->d.db, (enum tl_scheme)i);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
        tl_db_few(a->d.db, kinds[i], &from, 1, &(struct tl_db_visitor){take_lump, a});
}

void tl_answering_end(struct tl_answering *a)
{
    tl_mem_free(a->lump);
    tl_json_free(a->holders);
}

static void confirm(struct tl_answering *a, const struct tl_debit *debit, const char *entry)
{
    tl_answer_proves(a, debit);
    tl_db_put(a->d.db, "UPDATE debit SET credit = ? WHERE id = ? AND credit = ''",
              (const struct tl_cell[]){tl_cell_text(entry), tl_cell_text(debit->id)}, 2);
}

static const char replaces[] = "it fits a returned debit, but may be the debtor's own payment";

/* A debtor who makes up for a debit often quotes it. */
static bool follows_return(const struct tl_bank_line *line, const struct tl_debit *debit)
{
    return debit->state == TL_DEBIT_RETURNED && line->booked_on > debit->returned_on &&
           line->booked_on > debit->settle_on;
}

/* ---- lump sums ---- */

static bool fits(const struct tl_lump *lump, const struct tl_bank_line *line)
{
    bool equal = false;

    for (size_t i = 0; i < SUMS; i++)
        equal = equal || lump->sum_minor[i] == line->amount_minor ||
                (line->original_minor != 0 && lump->sum_minor[i] == line->original_minor);
    return equal && line->currency == tl_scheme_currency((enum tl_scheme)lump->scheme);
}

static struct tl_debits debits_of(struct tl_answering *a, const struct tl_lump *lump)
{
    const struct tl_cell name = tl_cell_text(lump->name);
    const struct tl_cell cells[] = {tl_cell_int(lump->settle_on), tl_cell_int(lump->scheme), name,
                                    name};

    if (lump->name[0] == '\0')
        return tl_debits_where(&a->d, "settle_on = ? AND scheme = ?", cells, 2);
    return tl_debits_where(&a->d, "settle_on = ? AND scheme = ? AND (batch = ? OR file = ?)", cells,
                           4);
}

static bool is_collection(const struct tl_answering *a, const struct tl_bank_line *line,
                          int64_t scheme)
{
    const struct tl_originator *o = &a->originator[scheme];

    return line->method == TL_PAY_DIRECT_DEBIT || tl_answer_says(line, OWN_WORDS) ||
           tl_answer_says(line, o->company_id) || tl_answer_says(line, o->creditor_id);
}

/* It says who paid, or how, and so is somebody's own payment. */
static bool is_another(const struct tl_answering *a, const struct tl_bank_line *line,
                       int64_t scheme)
{
    const struct tl_bank_line payer = {.payer = line->payer, .text = ""};

    return line->check[0] != '\0' || line->reference[0] != '\0' || line->method == TL_PAY_CHECK ||
           line->method == TL_PAY_CARD || line->method == TL_PAY_CASH ||
           (line->payer[0] != '\0' && !tl_answer_says(&payer, a->originator[scheme].name));
}

static bool follows_returns(const struct tl_bank_line *line, const struct tl_debits *list)
{
    for (size_t i = 0; i < list->count; i++)
        if (list->item[i].state != TL_DEBIT_CANCELED && !follows_return(line, &list->item[i]))
            return false;
    return true;
}

static void confirm_all(struct tl_answering *a, const struct tl_debits *list, const char *entry)
{
    for (size_t i = 0; i < list->count; i++)
        if (list->item[i].state != TL_DEBIT_CANCELED)
            confirm(a, &list->item[i], entry);
}

static struct tl_debit_answer take_lump_sum(struct tl_answering *a, const struct tl_lump *lump,
                                            const struct tl_bank_line *line, const char *entry,
                                            bool named)
{
    struct tl_debits list = debits_of(a, lump);
    struct tl_debit_answer answer =
        TL_TAKEN("it is the sum of debits, which are posted one by one");
    bool live = false;
    bool open = true;
    bool foreign = true; /* the line names a customer or an invoice, and none of these */

    for (size_t i = 0; i < list.count; i++) {
        live = live || list.item[i].state != TL_DEBIT_CANCELED;
        open = open && list.item[i].credit[0] == '\0';
        foreign = foreign && tl_answer_tie(a, &list.item[i]) > TL_TIE_ITS;
    }
    if (!named && !is_collection(a, line, lump->scheme))
        answer = !live || !open || is_another(a, line, lump->scheme)
                     ? TL_NO_ANSWER
                     : TL_DOUBT("it may be the sum of that day's debits, which are posted already");
    else if (!named && foreign)
        answer = TL_DOUBT("it is the sum of that day's debits, but names another debt");
    else if (!live)
        answer = TL_DOUBT("it fits debits that were canceled here, and may be debited again");
    else if (!open)
        answer = TL_DOUBT("it fits debits that another entry has confirmed");
    else if (!named && follows_returns(line, &list))
        answer = TL_DOUBT(replaces);
    if (answer.kind == TL_ANSWER_TAKEN)
        confirm_all(a, &list, entry);
    tl_mem_free(list.item);
    return answer;
}

static struct tl_debit_answer by_lump(struct tl_answering *a, const struct tl_bank_line *line,
                                      const char *entry, const char *name)
{
    struct tl_debit_answer found = TL_NO_ANSWER;

    for (size_t i = 0; i < a->lumps; i++) {
        const struct tl_lump *lump = &a->lump[i];
        const bool near = line->booked_on >= lump->settle_on - EARLY_DAYS &&
                          line->booked_on <= lump->settle_on + LATE_DAYS;
        struct tl_debit_answer answer;

        if (!fits(lump, line) ||
            (name != NULL ? strncmp(lump->name, name, strlen(name)) != 0 : !near))
            continue;
        answer = take_lump_sum(a, lump, line, entry, name != NULL);
        if (answer.kind == TL_ANSWER_TAKEN)
            return answer;
        found = answer.kind == TL_ANSWER_DOUBT ? answer : found;
    }
    return found;
}

/* ---- single debits ---- */

static struct tl_debit_answer by_id(struct tl_answering *a, const struct tl_debit *debit,
                                    const struct tl_bank_line *line, const char *entry)
{
    if (debit->state == TL_DEBIT_CANCELED)
        return TL_DOUBT("it is a debit that was canceled here, and may be debited again");
    if (line->kind == TL_LINE_RETURN)
        return TL_DOUBT("the bank has reversed the return of a debit");
    if (line->currency != tl_scheme_currency((enum tl_scheme)debit->scheme) ||
        (line->amount_minor != debit->amount_minor && line->original_minor != debit->amount_minor))
        return TL_DOUBT("it names a debit of another amount");
    if (debit->credit[0] != '\0' || debit->charged[0] != '\0')
        return TL_DOUBT("it names a debit that another entry has confirmed or reversed");
    if (follows_return(line, debit))
        return TL_DOUBT(replaces);
    confirm(a, debit, entry);
    return TL_TAKEN("it confirms a debit");
}

/* Without a sign that the bank collected it, the debtor may have sent the same amount as well. */
static struct tl_debit_answer by_name(struct tl_answering *a, const struct tl_bank_line *line,
                                      const char *entry, enum tl_scheme scheme)
{
    const struct tl_cell cells[] = {tl_cell_int(line->amount_minor),
                                    tl_cell_int(line->booked_on - LATE_DAYS),
                                    tl_cell_int(line->booked_on + EARLY_DAYS), tl_cell_int(scheme)};
    struct tl_debits list = tl_debits_where(&a->d,
                                            "amount_minor = ? AND settle_on BETWEEN ? AND ? AND "
                                            "scheme = ? AND state <> 2 AND credit = ''",
                                            cells, 4);
    struct tl_debit_answer answer = TL_NO_ANSWER;

    for (size_t i = 0; i < list.count; i++) {
        const struct tl_debit *debit = &list.item[i];
        const enum tl_answer_tie tie = tl_answer_tie(a, debit);

        if (tie != TL_TIE_ITS && !tl_answer_names(a, line, debit))
            continue;
        if (tie != TL_TIE_OTHER_INVOICE && is_collection(a, line, scheme)) {
            answer = by_id(a, debit, line, entry);
            break;
        }
        answer = TL_DOUBT("it may be this payer's debit, which is posted already");
    }
    tl_mem_free(list.item);
    return answer;
}

static struct tl_debit_answer credit(struct tl_answering *a, const struct tl_bank_line *line,
                                     const char *entry)
{
    char name[TL_DEBIT_ID];
    struct tl_debit_answer answer;
    struct tl_debit_answer lump;
    struct tl_debit debit;
    enum tl_scheme scheme;

    if (tl_answer_debit(&debit, a, line))
        return by_id(a, &debit, line, entry);
    if (tl_answer_id(name, line, "TF")) {
        answer = by_lump(a, line, entry, name);
        if (answer.kind != TL_ANSWER_NONE)
            return answer;
        if (tl_db_number(a->d.db, "SELECT count(*) FROM debit_file WHERE name = substr(?, 1, 13)",
                         (const struct tl_cell[]){tl_cell_text(name)}, 1, 0) > 0)
            return TL_DOUBT("it names a debit file, but is not the sum of its debits");
    }
    if (line->kind != TL_LINE_MONEY || !tl_scheme_of(&scheme, line->currency) ||
        line->check[0] != '\0')
        return TL_NO_ANSWER;
    answer = by_name(a, line, entry, scheme);
    if (answer.kind == TL_ANSWER_TAKEN)
        return answer;
    lump = by_lump(a, line, entry, NULL);
    return lump.kind != TL_ANSWER_NONE ? lump : answer;
}

struct tl_debit_answer tl_debits_answer(struct tl_answering *a, const struct tl_bank_line *line,
                                        const char *entry)
{
    if (!tl_debiting_ok(&a->d) || line->kind == TL_LINE_ORDER)
        return TL_NO_ANSWER;
    if (line->kind == TL_LINE_CHANGE)
        return tl_answer_change(a, line);
    if (line->kind == TL_LINE_REJECTED)
        return tl_answer_rejection(a, line);
    if (line->amount_minor < 0)
        return tl_answer_return(a, line, entry);
    return line->amount_minor > 0 && entry != NULL ? credit(a, line, entry) : TL_NO_ANSWER;
}
