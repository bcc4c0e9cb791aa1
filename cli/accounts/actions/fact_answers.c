/* Takes one answer for many debts, or the facts of one debt, to their vaults. */
#include "act.h"

#include "base/mem.h"
#include "base/today.h"
#include "facts/following.h"
#include "facts/gaps.h"
#include "import/batch_people.h"
#include "result/emit.h"

#define WORDS(...)                                                                                 \
    {                                                                                              \
        (const char *const[]){__VA_ARGS__},                                                        \
            sizeof(const char *const[]){__VA_ARGS__} / sizeof(const char *)                        \
    }
const struct tl_names tl_debt_kind_words =
    WORDS("medical", "hospital", "card", "loan", "rent", "utility", "other");
const struct tl_names tl_yes_no_words = WORDS("yes", "no");
const struct tl_names tl_checked_words = WORDS("age", "status");
const struct tl_names tl_balance_date_words =
    WORDS("statement", "charge_off", "payment", "service");

static const struct tl_column head_columns[] = {TL_COLUMN("answered", "debts answered", NUMBER),
                                                TL_COLUMN_END};
const struct tl_shape tl_facts_answer_shape = {"facts.answer",
                                               "An answer",
                                               {{.columns = head_columns},
                                                {.key = "gaps",
                                                 .title = "Still missing",
                                                 .list = true,
                                                 .empty = "No fact is missing.",
                                                 .columns = tl_fact_gap_columns}}};

#define HOLDS_AT_ONCE 200u
#define CREDITOR_MAX  199u

struct fact_answer {
    struct tl_workspace *ws;
    const struct tl_facts_answer *answer;
    struct tl_why *why;
    struct tl_fact_answers remembered;
    char client[TL_FACTS_CLIENT];
    bool one;
    struct tl_id debt; /* that one */
    struct tl_people texts;
    struct tl_json *answered; /* an object of the debts' ids */
    int64_t count;
};

/* ---- the request ---- */

static bool is_among(const struct tl_names *words, const char *text)
{
    return text == NULL || tl_name_find(words, tl_bytes_str(text), &(uint8_t){0});
}

static enum tl_status check(const struct tl_facts_answer *q, struct tl_why *why)
{
    const bool one = q->case_name.name != NULL;
    const bool dated = q->first_delinquency.given || q->incurred_on.given;

    if (!is_among(&tl_debt_kind_words, q->kind) || !is_among(&tl_yes_no_words, q->due_is_first) ||
        !is_among(&tl_balance_date_words, q->balance_date) ||
        !is_among(&tl_checked_words, q->checked))
        return tl_why_set(why, TL_ERR_USAGE, "an answer is not a valid choice");
    if (q->kind == NULL && q->due_is_first == NULL && q->balance_date == NULL &&
        q->original_creditor == NULL && q->checked == NULL && !q->time_barred && !dated)
        return tl_why_field(why, TL_ERR_USAGE, "kind", "give at least one answer");
    if (one && q->client != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "client", "name a client or one debt, not both");
    if (one && q->balance_date != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "balance_date",
                            "for one debt, enter its itemization");
    if (!one && dated)
        return tl_why_field(
            why, TL_ERR_USAGE, "case",
            "a date is one debt's; for many, load their file again with that column");
    if ((q->first_delinquency.given && q->first_delinquency.days > tl_today()) ||
        (q->incurred_on.given && q->incurred_on.days > tl_today()))
        return tl_why_field(why, TL_ERR_USAGE,
                            q->incurred_on.given ? "incurred_on" : "first_delinquency",
                            "that date is in the future");
    if (q->original_creditor != NULL &&
        (q->original_creditor[0] == '\0' || strlen(q->original_creditor) > CREDITOR_MAX ||
         !tl_utf8_ok(tl_bytes_str(q->original_creditor))))
        return tl_why_field(why, TL_ERR_USAGE, "original_creditor",
                            "give a name on one short line");
    return TL_OK;
}

static struct tl_fact_answers answers_in(const struct tl_facts_answer *q)
{
    struct tl_fact_answers given = {.has_balance_date = false};

    if (q->kind != NULL)
        given.kind = tl_debt_kind_of(tl_bytes_str(q->kind));
    if (q->due_is_first != NULL)
        given.due_is_first = strcmp(q->due_is_first, "yes") == 0 ? TL_STATED_YES : TL_STATED_NO;
    given.has_balance_date =
        q->balance_date != NULL &&
        tl_stated_itemized_by(tl_bytes_str(q->balance_date), &given.balance_date);
    return given;
}

static enum tl_status find_debt(struct fact_answer *w)
{
    const struct tl_target target = {.name = w->answer->case_name.name, .kind = TL_TARGET_INVOICE};
    struct tl_action_session a;
    struct tl_facts_debt debt = {.record = NULL};

    tl_act_begin(&a, w->ws, &target, TL_TARGET_INVOICE, w->why);
    if (a.status == TL_OK) {
        w->debt = a.debt[0].c.id;
        debt = tl_facts_debt_read(w->ws, &w->debt);
    }
    if (debt.record == NULL || (w->ws->guest != 0 && strcmp(debt.client, w->client) != 0))
        tl_act_fail(&a, TL_ERR_REFUSED, "case",
                    "only an open consumer debt in the US has these facts");
    (void)memcpy(w->client, debt.client, sizeof w->client);
    tl_mem_free(debt.record);
    return tl_act_free(&a);
}

/* ---- the debts ---- */

/* The named debt; or the client's debts that lack `fact` and have all the TL_STOPS_* `stops`. */
static struct tl_case_ids debts_with(struct fact_answer *w, const char *fact, unsigned stops)
{
    struct tl_case_ids list = {.count = 0};
    TL_TEXT(sql,
            "SELECT DISTINCT case_id FROM debt_gap WHERE client = ? AND fact LIKE '%s' AND "
            "(stops & %u) = %u ORDER BY 1",
            fact, stops, stops);

    if (w->one) {
        list.at = tl_mem_new(1, sizeof *list.at);
        list.at[list.count++] = w->debt;
    } else {
        tl_case_ids_select(&list, w->ws->records.db, sql,
                           (struct tl_cell[]){tl_cell_text(w->client)}, strchr(sql, '?') != NULL);
    }
    for (size_t i = 0; i < list.count; i++) {
        char hex[TL_ACT_HEX];

        tl_hex(hex, tl_bytes(list.at[i].b, TL_ID_BYTES));
        w->count += tl_json_get(w->answered, hex) == NULL;
        tl_json_set_bool(w->answered, hex, true);
    }
    return list;
}

static void add_field(struct fact_answer *w, enum tl_blocker fact, const char *name,
                      const char *value)
{
    const enum tl_intake_field field = tl_intake_field_named(tl_bytes_str(name));
    struct tl_case_ids debts;

    if (value == NULL)
        return;
    debts = debts_with(w, tl_blocker_code(fact), 0);
    for (size_t i = 0; i < debts.count; i++) {
        if (field <= TL_INTAKE_INCURRED)
            tl_facts_add_answer(&w->texts, &debts.at[i], field, value);
        else
            tl_facts_add_text(&w->texts, &debts.at[i], name, value);
    }
    tl_mem_free(debts.at);
}

static void add_day(struct fact_answer *w, enum tl_intake_field field, struct tl_day day)
{
    if (!day.given)
        return;
    add_field(w, TL_BLOCKER_DELINQUENCY, tl_intake_field_name(field), TL_DATE(day.days));
}

/* Records that staff checked each debt's current status.  A changed status holds it again. */
static void add_status_checks(struct fact_answer *w)
{
    const struct tl_case_ids debts = debts_with(w, tl_blocker_code(TL_BLOCKER_STATUS), 0);

    for (size_t i = 0; i < debts.count; i++) {
        char digest[12];

        TL_FORMAT(digest, "%08" PRIx32,
                  tl_copied_facts_of(&w->ws->records, &debts.at[i]).stated.doubt);
        tl_facts_add_text(&w->texts, &debts.at[i], TL_FIELD_STATUS_CHECKED, digest);
    }
    tl_mem_free(debts.at);
}

static enum tl_status write_fields(struct fact_answer *w)
{
    const struct tl_facts_answer *q = w->answer;
    enum tl_status status;

    add_field(w, TL_BLOCKER_KIND, tl_intake_field_name(TL_INTAKE_KIND), q->kind);
    add_field(w, TL_BLOCKER_DELINQUENCY, TL_FIELD_DUE_IS_FIRST, q->due_is_first);
    add_field(w, TL_BLOCKER_CREDITOR, tl_intake_field_name(TL_INTAKE_CREDITOR),
              q->original_creditor);
    add_day(w, TL_INTAKE_DELINQUENT, q->first_delinquency);
    add_day(w, TL_INTAKE_INCURRED, q->incurred_on);
    if (q->checked != NULL && strcmp(q->checked, "age") == 0)
        add_field(w, TL_BLOCKER_WAS_MINOR, TL_FIELD_AGE_CHECKED, "yes");
    else if (q->checked != NULL)
        add_status_checks(w);
    status = tl_db_status(w->ws->records.db, w->why);
    return status == TL_OK && w->texts.count > 0
               ? tl_people_send(&w->texts, w->ws->client, &(uint64_t){0}, w->why)
               : status;
}

static enum tl_status hold_some(struct fact_answer *w, const struct tl_id *id, size_t count)
{
    const struct tl_target target = {.doubts = TL_DOUBTS_CONFIRMED};
    struct tl_act_step step = {.type = TL_ENTRY_HOLD_SET, .what = "hold"};
    struct tl_action_session a;
    char hex[TL_ACT_HEX];

    tl_act_open(&a, w->ws, &target, w->why);
    for (size_t i = 0; i < count; i++) {
        tl_hex(hex, tl_bytes(id[i].b, TL_ID_BYTES));
        tl_act_load(&a, "c.case_id = ?", hex);
    }
    tl_act_name(&a, "barred", 0);
    for (; step.debt < a.debts; step.debt++)
        if ((a.debt[step.debt].c.holds >> TL_HOLD_TIMEBARRED & 1u) == 0)
            tl_act_add(&a, step, &(struct tl_body_hold){.hold = TL_HOLD_TIMEBARRED});
    tl_act_send(&a);
    for (size_t i = 0; a.status == TL_OK && i < a.steps; i++)
        if (a.step[i].outcome == TL_STEP_DENIED)
            tl_act_fail(&a, TL_ERR_REFUSED, "time_barred", "the contract denied the hold of '%s'",
                        a.debt[a.step[i].debt].number);
    return tl_act_free(&a);
}

static enum tl_status treat_as_barred(struct fact_answer *w)
{
    const struct tl_case_ids debts = debts_with(w, "%", TL_STOPS_BY_TIME_BAR);
    enum tl_status status = tl_db_status(w->ws->records.db, w->why);

    for (size_t at = 0; at < debts.count && status == TL_OK; at += HOLDS_AT_ONCE)
        status = hold_some(w, debts.at + at,
                           debts.count - at < HOLDS_AT_ONCE ? debts.count - at : HOLDS_AT_ONCE);
    tl_mem_free(debts.at);
    return status;
}

/* Stores the client's answers, and marks the debts that they affect to be read again.  That is all
 * of them if `due_is_first` is no, or the kind has changed to medical or hospital. */
static enum tl_status remember(struct fact_answer *w)
{
    struct tl_records *records = &w->ws->records;
    const enum tl_debt_kind kind = w->remembered.kind;
    struct tl_case_ids debts = {.count = 0};

    if (w->remembered.has_balance_date)
        debts = debts_with(w, tl_blocker_code(TL_BLOCKER_ITEMIZATION), 0);
    if (w->remembered.due_is_first == TL_STATED_NO ||
        ((kind == TL_DEBT_KIND_MEDICAL || kind == TL_DEBT_KIND_HOSPITAL) &&
         kind != tl_fact_answers_of(records, w->client).kind))
        tl_case_ids_select(
            &debts, records->db,
            "SELECT f.case_id FROM debt_fact f JOIN label l ON l.case_id = f.case_id "
            "WHERE l.source = ?",
            TL_VALUES(w->client));
    tl_db_begin(records->db);
    tl_fact_answers_keep(records, w->client, &w->remembered);
    for (size_t i = 0; i < debts.count; i++)
        tl_facts_unread(records, &debts.at[i]);
    tl_mem_free(debts.at);
    return tl_records_commit(records->db, w->why);
}

/* The other answers come first, because they may settle the time bar. */
static enum tl_status record(struct fact_answer *w)
{
    enum tl_status status = w->one ? find_debt(w) : TL_OK;

    if (status == TL_OK)
        status = write_fields(w);
    if (status == TL_OK && !w->one)
        status = remember(w);
    if (status == TL_OK)
        status = tl_facts_refresh(w->ws, w->why);
    if (status != TL_OK || !w->answer->time_barred)
        return status;
    status = treat_as_barred(w);
    return status == TL_OK ? tl_facts_refresh(w->ws, w->why) : status;
}

enum tl_status tl_facts_answer(struct tl_workspace *ws, const struct tl_facts_answer *answer,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct fact_answer w = {
        .ws = ws, .answer = answer, .why = why, .one = answer->case_name.name != NULL};
    struct tl_json *head;
    enum tl_status status = check(answer, why);

    if (status == TL_OK)
        status = tl_facts_refresh(ws, why);
    if (status == TL_OK)
        status = tl_facts_client(ws, answer->client, w.client, why);
    if (status != TL_OK)
        return status;
    w.remembered = answers_in(answer);
    w.answered = tl_json_object();
    status = record(&w);
    tl_people_free(&w.texts);
    tl_json_free(w.answered);
    if (status != TL_OK)
        return status;
    if (w.one)
        tl_hex(w.client, tl_bytes(w.debt.b, TL_ID_BYTES));
    head = TL_OBJECT(TL_INT("answered", w.count));
    return tl_emit(sink, &tl_facts_answer_shape,
                   (struct tl_json *[]){head, tl_fact_gaps(ws, w.client, false)}, why);
}
