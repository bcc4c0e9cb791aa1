/* Recognizes returns and rejections of the member's own debits. */
#include "answers.h"

#include "settle.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/tell.h"
#include "records/register_markers.h"
#include "tables/stored_numbers.h"
#include "workspace/same_return.h"

#include "tl/return_codes.h"

#define RETURN_WORDS "RETURN|RETD|RTN|CHARGEBACK|REVERSAL|RUCKLAST|RUECKLAST|STORNO|IMPAYE|REJET"
#define RETURN_DAYS  400            /* SEPA: 13 months for a debit without a mandate */
#define PROMPT_DAYS  9              /* five banking days, within which all but refunds come */
#define CHARGE_DAYS  TL_AGREED_DAYS /* between a return file and the statement */
/* These say that the bank got something twice.  The first one stands. */
#define DUPLICATES "|R24|AM05|DU01|DU02|DU03|DU04|DU05|DUPL|"
/* These say that the file was at fault, and not the debtor's account. */
#define OUR_FAULTS "||FF01|FF05|DT01|TM01|BE05|AM10|AM18|NARR|"

static const char is_known_return[] = "it is the return of a debit that is reversed already";

static bool is_among(const char *code, const char *codes)
{
    char barred[16];

    TL_FORMAT(barred, "|%.8s|", code);
    return strstr(codes, barred) != NULL;
}

/* Only what has the form of a code, because it goes on the ledger.  Statements put Nacha's into the
 * text. */
static void code_of(char out[8], const struct tl_bank_line *line)
{
    const char *text = line->text;

    out[0] = '\0';
    if (tl_scheme_number(out, 5, tl_bytes_str(line->code)) && strlen(out) >= 3 &&
        out[strspn(out, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789")] == '\0')
        return;
    out[0] = '\0';
    for (const char *at = strchr(text, 'R'); at != NULL; at = strchr(at + 1, 'R'))
        if ((at == text || tl_is_one_of((uint8_t)at[-1], " :(")) &&
            strspn(at + 1, "0123456789") == 2 &&
            (at[3] == '\0' || tl_is_one_of((uint8_t)at[3], " :)-,")))
            TL_FORMAT_INTO(out, 8, "%.3s", at);
}

static void warn_of(const struct tl_debit_answers *a, const struct tl_debit *debit,
                    const char *code)
{
    const enum tl_return_class kind = tl_return_class(tl_bytes_str(code));

    if (code[0] == '\0' || kind == TL_RETURN_FUNDS)
        return;
    tl_warn(tl_workspace_listener(a->d.ws), NULL, "debit %s came back with %s: %s", debit->id, code,
            tl_debit_code_is_past(debit, code) ? "that was the earlier account, so its debits go on"
            : kind == TL_RETURN_DEATH          ? "the account holder has died; review the case"
            : tl_return_reason(kind) == TL_REVERSAL_UNAUTHORISED
                ? "its authorization has ended"
                : "its debits stop until they are authorized again");
}

/* A second line about the same return can only add the code. */
static void note_return(struct tl_debit_answers *a, const struct tl_debit *debit, const char *code,
                        int32_t on)
{
    const int64_t day = debit->state == TL_DEBIT_RETURNED ? debit->returned_on
                        : on < a->d.today                 ? on
                                                          : a->d.today;
    const struct tl_cell cells[] = {
        tl_cell_int(TL_DEBIT_RETURNED), tl_cell_text(code), tl_cell_int(day),
        tl_cell_int(debit->posted || debit->credit[0] != '\0' || debit->settle_on <= day),
        tl_cell_text(debit->id)};

    if (debit->state == TL_DEBIT_RETURNED && (code[0] == '\0' || debit->code[0] != '\0'))
        return;
    tl_answer_proves(a, debit);
    tl_db_put(a->d.db,
              "UPDATE debit SET state = ?, code = ?, returned_on = ?, posted = ?, version = version"
              " + 1 WHERE id = ?",
              cells, 5);
    warn_of(a, debit, code);
}

/* A return file may be made days after the bank took the money.  The earlier day counts, unless the
 * ledger has the reversal already. */
static void note_charged(struct tl_debit_answers *a, const struct tl_debit *debit,
                         const struct tl_bank_line *line, const char *entry)
{
    const struct tl_cell day = tl_cell_int(line->booked_on);
    const struct tl_cell id = tl_cell_text(debit->id);

    tl_db_put(a->d.db, "UPDATE debit SET charged = ? WHERE id = ?", TL_VALUES(entry, id));
    tl_db_put(a->d.db,
              "UPDATE debit SET returned_on = ? WHERE id = ? AND returned_on > ? AND synced <>"
              " version",
              TL_VALUES(day, id, day));
}

void tl_debit_returned_by(struct tl_debit_answers *a, const struct tl_debit *debit,
                          const struct tl_bank_line *line, const char *entry)
{
    char code[8];

    code_of(code, line);
    note_return(a, debit, code, line->booked_on);
    if (entry != NULL && debit->charged[0] == '\0')
        note_charged(a, debit, line, entry);
}

bool tl_debit_returned_only_by(const struct tl_debit *debit, const struct tl_bank_line *line,
                               const char *reason)
{
    char code[8];

    code_of(code, line);
    return strcmp(reason, tl_item_debit_return) == 0 && strcmp(code, debit->code) == 0;
}

static void note_doubt(struct tl_debit_answers *a, const struct tl_debit *debit)
{
    if (a->item != NULL)
        tl_db_put(a->d.db, "INSERT INTO debit_doubt VALUES (?, ?) ON CONFLICT DO NOTHING",
                  TL_VALUES(a->item, debit->id));
}

/* A statement's entry fitted this debit and another, and a person chose the other. */
static bool went_to_another(struct tl_debit_answers *a, const struct tl_debit *debit, int32_t on)
{
    return debit->state == TL_DEBIT_SENT &&
           tl_db_number(a->d.db,
                        "SELECT count(*) FROM debit_doubt q JOIN debit t ON t.charged = q.entry"
                        " JOIN bank_entry e ON e.id = q.entry WHERE q.debit = ? AND t.returned_on"
                        " BETWEEN ? AND ? AND e.state IN ('posting', 'posted')",
                        TL_VALUES(debit->id, on - CHARGE_DAYS, on + CHARGE_DAYS), 0) > 0;
}

/* A statement's entry with neither id nor code was taken for the latest of equal debits. */
static bool was_taken_for_another(struct tl_debit_answers *a, const struct tl_debit *debit,
                                  int32_t on)
{
    return debit->state == TL_DEBIT_SENT &&
           tl_db_number(a->d.db,
                        "SELECT count(*) FROM debit own JOIN debit t ON t.case_id = own.case_id AND"
                        " t.whole_minor = own.whole_minor AND t.settle_on > own.settle_on JOIN"
                        " debit_doubt q ON q.entry = t.charged AND q.debit = t.id WHERE own.id = ?"
                        " AND t.state = " SQL_DEBIT_RETURNED
                        " AND t.code = '' AND t.returned_on BETWEEN ? AND ?",
                        TL_VALUES(debit->id, on - CHARGE_DAYS, on + CHARGE_DAYS), 0) > 0;
}

/* The line may include the bank's fee, which is not the debtor's cost. */
static struct tl_debit_answer judge(struct tl_debit_answers *a, const struct tl_debit *debit,
                                    const struct tl_bank_line *line, const char *entry)
{
    char code[8];

    code_of(code, line);
    if (tl_return_class(tl_bytes_str(code)) == TL_RETURN_BETWEEN_BANKS)
        return TL_DOUBT("the banks dispute the return of a debit");
    if (is_among(code, DUPLICATES))
        return TL_DOUBT("the bank returns a debit as a duplicate; ask it whether one stands");
    if (debit->state == TL_DEBIT_CANCELED)
        return TL_DOUBT("it returns a debit that was canceled here");
    if (line->currency != tl_scheme_currency((enum tl_scheme)debit->scheme) ||
        -line->amount_minor < debit->amount_minor)
        return TL_DOUBT("it names a debit, but is less: it may be the fee for a return");
    if (entry != NULL && debit->charged[0] != '\0')
        return TL_DOUBT("it names a debit that another entry has reversed");
    if (entry == NULL && went_to_another(a, debit, line->booked_on))
        return TL_DOUBT("it may be the return that a person assigned to another debit");
    if (entry == NULL && was_taken_for_another(a, debit, line->booked_on))
        return TL_DOUBT("it may be the statement's return that reversed a later debit");
    return TL_TAKEN(entry != NULL && debit->state == TL_DEBIT_RETURNED ? is_known_return
                                                                       : tl_item_debit_return);
}

static struct tl_debit_answer take(struct tl_debit_answers *a, const struct tl_debit *debit,
                                   const struct tl_bank_line *line, const char *entry)
{
    const struct tl_debit_answer answer = judge(a, debit, line, entry);

    if (answer.kind == TL_ANSWER_TAKEN)
        tl_debit_returned_by(a, debit, line, entry);
    else
        note_doubt(a, debit);
    return answer;
}

/* ---- without an id ---- */

/* The account's holder need not be the customer, whose other payments the register weighs. */
static struct tl_returnable returnable_of(struct tl_debit_answers *a,
                                          const struct tl_bank_line *line, const char *entry,
                                          const struct tl_debit *debit)
{
    const bool returned = debit->state == TL_DEBIT_RETURNED;
    const enum tl_answer_tie tie = tl_answer_tie(a, debit);
    const bool payers = (returned && tie == TL_TIE_ITS) ||
                        (tie != TL_TIE_OTHER_INVOICE && tl_answer_names(a, line, debit));

    return (struct tl_returnable){.sign = payers ? TL_SIGN_NAME : TL_SIGN_NONE,
                                  .paid_on = (int32_t)debit->settle_on,
                                  .back_on = returned ? (int32_t)debit->returned_on : TL_DATE_NONE,
                                  .seen = (entry != NULL) != (debit->charged[0] == '\0'),
                                  .awaited = true};
}

static struct tl_return_report report_of(const struct tl_bank_line *line)
{
    char code[8];

    code_of(code, line);
    return (struct tl_return_report){
        line->booked_on,
        tl_return_reason(tl_return_class(tl_bytes_str(code))) == TL_REVERSAL_BOUNCED ? PROMPT_DAYS
                                                                                     : 0};
}

/* An old debit is certain only if the bank says that it returns a debit. */
static bool is_certain(const struct tl_debit_answers *a, const struct tl_bank_line *line,
                       const struct tl_debit *debit)
{
    const int32_t days = report_of(line).prompt_days;

    return line->doubt[0] == '\0' && tl_answer_tie(a, debit) != TL_TIE_OTHER_CUSTOMER &&
           (line->method == TL_PAY_DIRECT_DEBIT ||
            (days > 0 && line->booked_on - debit->settle_on <= days));
}

static struct tl_debit_answer by_name(struct tl_debit_answers *a, const struct tl_bank_line *line,
                                      const char *entry, enum tl_scheme scheme)
{
    struct tl_debits list = tl_whole_debits_where(
        &a->d,
        "whole_minor = ? AND settle_on BETWEEN ? AND ? AND scheme = ? AND state "
        "<> " SQL_DEBIT_CANCELED,
        TL_VALUES(line->original_minor != 0 ? line->original_minor : -line->amount_minor,
                  line->booked_on - RETURN_DAYS, line->booked_on + 1, scheme));
    struct tl_returnable *known = tl_mem_new(list.count + 1u, sizeof *known);
    const struct tl_return_report report = report_of(line);
    struct tl_debit_answer answer = TL_NO_ANSWER;
    struct tl_return_verdict verdict;

    for (size_t i = 0; i < list.count; i++)
        known[i] = returnable_of(a, line, entry, &list.item[i]);
    tl_same_return(&verdict, &report, known, list.count);
    for (size_t i = 0; i < list.count; i++)
        if (verdict.kind == TL_RETURN_ASK ? known[i].sign != TL_SIGN_NONE
                                          : verdict.count == 1 && verdict.best[0] == i)
            note_doubt(a, &list.item[i]);
    if (verdict.kind == TL_RETURN_KNOWN ||
        (verdict.kind == TL_RETURN_TAKES && is_certain(a, line, &list.item[verdict.best[0]])))
        answer = take(a, &list.item[verdict.best[0]], line, entry);
    else if (verdict.kind != TL_RETURN_NONE)
        answer = TL_DOUBT(line->doubt[0] != '\0'
                              ? line->doubt
                              : "it may return one of this payer's debits; reverse that payment");
    tl_mem_free(known);
    tl_mem_free(list.item);
    return answer;
}

static int64_t sum_of(const struct tl_debits *list, int64_t day)
{
    int64_t sum = 0;

    for (size_t i = 0; i < list->count; i++)
        if (day == TL_DATE_NONE || list->item[i].returned_on == day)
            sum += list->item[i].amount_minor;
    return sum;
}

/* The returns of one day, or all that no entry has charged yet.  It reverses nothing itself. */
static struct tl_debit_answer by_lump(struct tl_debit_answers *a, const struct tl_bank_line *line,
                                      const char *entry, enum tl_scheme scheme)
{
    struct tl_debits list = tl_whole_debits_where(
        &a->d,
        "settle_on >= ? AND scheme = ? AND state = " SQL_DEBIT_RETURNED " AND charged"
        " = '' AND returned_on BETWEEN ? AND ?",
        TL_VALUES(line->booked_on - RETURN_DAYS, scheme, line->booked_on - CHARGE_DAYS,
                  line->booked_on + CHARGE_DAYS));
    struct tl_returnable sums[2u * CHARGE_DAYS + 1u];
    struct tl_return_verdict verdict;
    int64_t day = TL_DATE_NONE;
    bool fits = sum_of(&list, day) == -line->amount_minor;

    for (size_t i = 0; i < TL_COUNT(sums); i++) {
        const int32_t on = line->booked_on - CHARGE_DAYS + (int32_t)i;
        const bool equal = sum_of(&list, on) == -line->amount_minor;

        sums[i] = (struct tl_returnable){equal ? TL_SIGN_AMOUNT : TL_SIGN_NONE, on, .back_on = on};
    }
    tl_same_return(&verdict, &(struct tl_return_report){.on = line->booked_on}, sums,
                   TL_COUNT(sums));
    if (!fits && verdict.kind == TL_RETURN_KNOWN) {
        day = sums[verdict.best[0]].back_on;
        fits = true;
    }
    for (size_t i = 0; i < list.count && fits; i++)
        if (day == TL_DATE_NONE || list.item[i].returned_on == day)
            note_charged(a, &list.item[i], line, entry);
    tl_mem_free(list.item);
    return fits ? TL_TAKEN("it is the sum of returned debits, which are reversed one by one")
                : TL_NO_ANSWER;
}

struct tl_debit_answer tl_answer_return(struct tl_debit_answers *a, const struct tl_bank_line *line,
                                        const char *entry)
{
    struct tl_debit_answer answer;
    struct tl_debit debit;
    enum tl_scheme scheme;

    if (tl_answer_debit(&debit, a, line))
        return take(a, &debit, line, entry);
    if (line->check[0] != '\0' || line->method == TL_PAY_CHECK || line->method == TL_PAY_CARD ||
        !tl_scheme_of(&scheme, line->currency) ||
        (line->kind != TL_LINE_RETURN && !tl_answer_begins_word(line, RETURN_WORDS)))
        return TL_NO_ANSWER;
    answer = by_name(a, line, entry, scheme);
    return answer.kind == TL_ANSWER_NONE && entry != NULL && a->nameless
               ? by_lump(a, line, entry, scheme)
               : answer;
}

struct tl_debit_answer tl_answer_prenote(struct tl_debit_answers *a,
                                         const struct tl_bank_line *line)
{
    struct tl_debit debit;

    if (!tl_answer_debit(&debit, a, line) || debit.amount_minor != 0)
        return TL_NO_ANSWER;
    tl_debit_returned_by(a, &debit, line, NULL);
    return TL_TAKEN("the debtor's bank refuses the account, so it is not debited");
}

/* ---- rejections ---- */

static struct tl_debit_answer reject(struct tl_debit_answers *a, const struct tl_debit *debit,
                                     const struct tl_bank_line *line, bool alone)
{
    const struct tl_cell cells[] = {tl_cell_int(TL_DEBIT_CANCELED), tl_cell_int(a->d.today),
                                    tl_cell_text(debit->id), tl_cell_int(TL_DEBIT_SENT)};
    char code[8];

    code_of(code, line);
    if (is_among(code, DUPLICATES))
        return TL_DOUBT("the bank rejects debits as duplicates; ask it whether the first stand");
    if (alone && !is_among(code, OUR_FAULTS) && debit->state != TL_DEBIT_CANCELED)
        note_return(a, debit, code, line->booked_on);
    else if (debit->credit[0] != '\0')
        return TL_DOUBT("the bank rejects debits that it has credited");
    else
        tl_db_put(a->d.db,
                  "UPDATE debit SET state = ?, returned_on = ?, version = version + 1 WHERE id = ?"
                  " AND state = ?",
                  cells, 4);
    return TL_TAKEN("the bank has rejected the debit or its file");
}

struct tl_debit_answer tl_answer_rejection(struct tl_debit_answers *a,
                                           const struct tl_bank_line *line)
{
    const struct tl_cell name = tl_cell_text(line->batch_ref);
    struct tl_debit_answer answer = TL_NO_ANSWER;
    struct tl_debits list;
    struct tl_debit debit;

    if (line->our_ref[0] != '\0')
        return tl_answer_debit(&debit, a, line) ? reject(a, &debit, line, true) : TL_NO_ANSWER;
    list = tl_whole_debits_where(&a->d, "(batch = ? OR file = ?)", TL_VALUES(name, name));
    for (size_t i = 0; i < list.count && answer.kind != TL_ANSWER_DOUBT; i++)
        if (line->doubt[0] == '\0')
            answer = reject(a, &list.item[i], line, false);
        else if (list.item[i].state == TL_DEBIT_SENT)
            answer = TL_DOUBT(line->doubt);
        else
            answer = TL_TAKEN("its debits are returned or canceled already");
    tl_mem_free(list.item);
    return answer;
}
