/* Keeps what is supposed to happen before a day to come, and finds the steps that follow. */
#include "supposed.h"

#include "base/mem.h"
#include "records/labels.h"
#include "records/source_days.h"
#include "reporting/money_waits.h"
#include "reporting/policies.h"
#include "reporting/table.h"

#define STEP_TEXT (2u * TL_HASH_BYTES + 1u)
#define NO_ACT    UINT8_MAX

void tl_supposed_begin(struct tl_supposed *supposed, struct tl_casebook *book,
                       struct tl_records *records)
{
    *supposed = (struct tl_supposed){.closed_on = book->closed_on,
                                     .deeds = tl_json_object(),
                                     .records = records,
                                     .known = tl_json_object(),
                                     .planned = *records};
    supposed->planned.db = NULL;
    book->supposed = supposed;
}

enum tl_status tl_supposed_end(struct tl_casebook *book, struct tl_why *why)
{
    struct tl_supposed *supposed = book->supposed;
    enum tl_status status = tl_db_status(book->db, why);

    if (supposed->planned.db != NULL) {
        if (status == TL_OK)
            status = tl_db_status(supposed->planned.db, why);
        tl_db_close(supposed->planned.db);
    }
    book->closed_on = supposed->closed_on;
    book->supposed = NULL;
    tl_json_free(supposed->deeds);
    tl_json_free(supposed->known);
    tl_wipe(supposed, sizeof *supposed);
    return status;
}

/* ---- deeds ---- */

static const char *step_text(char out[STEP_TEXT], const struct tl_due *due)
{
    tl_hex(out, tl_bytes(due->step.b, TL_HASH_BYTES));
    return out;
}

static const struct tl_json *deeds_of(const struct tl_supposed *supposed,
                                      const struct tl_id *case_id)
{
    return supposed != NULL ? tl_json_get(supposed->deeds, TL_ID_TEXT(case_id)) : NULL;
}

/* A notice that does not come from the work list completes none of the ledger's steps. */
static uint8_t act_of(const struct tl_due *due, enum tl_supposed_deed deed)
{
    const bool listed = !due->debit && !due->negative && due->writing == TL_WRITING_NONE;

    return listed && deed != TL_SUPPOSED_SET_ASIDE ? due->kind : NO_ACT;
}

void tl_suppose_deed(struct tl_casebook *book, const struct tl_due *due, enum tl_supposed_deed deed,
                     enum tl_way way)
{
    struct tl_json *all = tl_json_keep(deeds_of(book->supposed, &due->case_id));
    char step[STEP_TEXT];

    if (all == NULL)
        all = tl_json_array();
    tl_json_add(all, TL_OBJECT(TL_INT("deed", deed), TL_INT("act", act_of(due, deed)),
                               TL_INT("on", book->closed_on + 1), TL_INT("way", way),
                               TL_STR("step", due->leaf != 0 && deed != TL_SUPPOSED_NAMED
                                                  ? step_text(step, due)
                                                  : "")));
    tl_json_set(book->supposed->deeds, TL_ID_TEXT(&due->case_id), all);
}

bool tl_supposed_has_step(const struct tl_supposed *supposed, const struct tl_due *due)
{
    char step[STEP_TEXT];

    TL_EACH_ITEM (deed, deeds_of(supposed, &due->case_id))
        if (tl_json_has_str(deed, "step", step_text(step, due)))
            return true;
    return false;
}

bool tl_supposed_named_since(const struct tl_supposed *supposed, const struct tl_due *due,
                             int32_t day)
{
    TL_EACH_ITEM (deed, deeds_of(supposed, &due->case_id))
        if (tl_json_get_int(deed, "deed") == TL_SUPPOSED_NAMED &&
            tl_json_get_int(deed, "on") >= day &&
            !tl_way_is_spoken((enum tl_way)tl_json_get_int(deed, "way")))
            return true;
    return false;
}

int64_t tl_supposed_times(const struct tl_casebook *book, const struct tl_id *case_id, bool demands,
                          int32_t since)
{
    int64_t last = since;
    int64_t times = 0;

    TL_EACH_ITEM (deed, deeds_of(book->supposed, case_id)) {
        const int64_t act = tl_json_get_int(deed, "act");
        const bool reminds = act == TL_DUE_REMINDER || act == TL_DUE_PREDUE_REMINDER;

        if (tl_json_get_int(deed, "deed") < TL_SUPPOSED_SENT ||
            tl_json_get_int(deed, "on") <= last || (act != TL_DUE_DEMAND && (demands || !reminds)))
            continue;
        last = tl_json_get_int(deed, "on");
        times++;
    }
    return times;
}

/* ---- the planned journal ---- */

/* It has the columns that the limits and the wording ask about, so that their queries serve both
 * journals. */
static const char journal_tables[] =
    "CREATE TABLE message (id TEXT PRIMARY KEY, day INTEGER, step TEXT, level INTEGER, state TEXT,"
    " case_id TEXT, debtor INTEGER, customer TEXT, person TEXT, way INTEGER, capped INTEGER);"
    "CREATE INDEX message_customer ON message (customer);"
    "CREATE INDEX message_person ON message (person);"
    "CREATE TABLE message_case (case_id TEXT, message TEXT, PRIMARY KEY (case_id, message));"
    "CREATE TABLE message_mark (mark TEXT, message TEXT, day INTEGER, case_id TEXT, evidence TEXT,"
    " billed INTEGER, owner INTEGER, PRIMARY KEY (mark, message));"
    "CREATE INDEX message_mark_day ON message_mark (day);"
    "CREATE INDEX message_mark_case ON message_mark (case_id);";

struct tl_records *tl_supposed_journal(struct tl_casebook *book)
{
    struct tl_records *planned = &book->supposed->planned;
    struct tl_why why = {0};
    enum tl_status status;

    if (planned->db != NULL)
        return planned;
    status = tl_db_open(&planned->db, NULL, &why);
    if (status != TL_OK) {
        tl_db_fail(book->db, status, "cannot keep the planned messages: %s", why.text);
        planned->db = NULL;
        return NULL;
    }
    tl_db_begin(planned->db); /* nothing needs to reach a disk */
    tl_db_script(planned->db, journal_tables);
    return planned;
}

struct tl_records *tl_journal_after(const struct tl_records *past, const struct tl_casebook *book)
{
    struct tl_records *planned = book->supposed != NULL ? &book->supposed->planned : NULL;

    return planned != NULL && planned != past && planned->db != NULL ? planned : NULL;
}

int64_t tl_journals_most(struct tl_records *records, const struct tl_casebook *book,
                         const char *sql, const struct tl_cell *cells, size_t count)
{
    int64_t most = 0;

    TL_EACH_JOURNAL (past, records, book)
        most = tl_greater(most, tl_db_number(past->db, sql, cells, count, 0));
    return most;
}

/* ---- steps ---- */

int32_t tl_supposed_known_through(struct tl_casebook *book, const struct tl_id *case_id,
                                  int32_t day)
{
    struct tl_supposed *supposed = book->supposed;
    TL_EMPTY_TEXT(source);

    TL_LABEL_OF (label, supposed->records, case_id)
        if (label->source.len > 0)
            tl_text_set(&source, "%.*s", (int)label->source.len, (const char *)label->source.ptr);
    TL_TEXT(key, "%d %s", (int)day, source);
    if (tl_json_get(supposed->known, key) == NULL)
        tl_json_set_int(supposed->known, key,
                        tl_source_expected_through(supposed->records, source, day));
    return (int32_t)tl_json_get_int(supposed->known, key);
}

struct tl_steps_ahead tl_supposed_case(struct tl_casebook *book, struct tl_case *c)
{
    const struct tl_json *deeds = deeds_of(book->supposed, &c->id);
    const bool moves = deeds != NULL || tl_supposed_is_ahead(book);
    const struct tl_policy *policy = moves ? tl_book_policy_fetch(book, &c->policy) : NULL;
    struct tl_steps_ahead steps = {.ended = 0};
    struct tl_supposed_act *act;
    size_t acts = 0;

    if (policy == NULL) {
        for (size_t kind = 0; kind < TL_COUNT(steps.due_on); kind++)
            steps.due_on[kind] = TL_DATE_NONE;
        return steps;
    }
    /* The routine confirms that day to the ledger before it closes the eve (ADR 144). */
    if (policy->confirm_days > 0 && tl_supposed_is_ahead(book))
        c->confirmed_on = tl_supposed_known_through(book, &c->id, book->closed_on + 1);
    act = tl_mem_new(tl_json_count(deeds) + 1u, sizeof *act);
    TL_EACH_ITEM (deed, deeds)
        if (tl_json_get_int(deed, "act") != NO_ACT)
            act[acts++] = (struct tl_supposed_act){
                (uint8_t)tl_json_get_int(deed, "act"), (int32_t)tl_json_get_int(deed, "on"),
                tl_json_get_int(deed, "deed") == TL_SUPPOSED_OWN_EMAIL};
    steps = tl_case_ahead(
        policy, c,
        &(struct tl_days_ahead){act, acts, book->supposed->closed_on + 1, book->closed_on});
    tl_mem_free(act);
    return steps;
}

struct new_step {
    int32_t on;
    int64_t less_minor; /* what is owed, negated */
    struct tl_id case_id;
    uint8_t kind;
};
TL_ORDER(by_urgency, struct new_step, TL_ASC(on), TL_ASC(less_minor), TL_ASC(case_id),
         TL_ASC(kind));

struct new_steps {
    struct new_step *step;
    size_t count;
    size_t cap;
};

static void add_steps_of(struct new_steps *all, struct tl_casebook *book, struct tl_case c)
{
    const struct tl_steps_ahead steps = tl_supposed_case(book, &c);

    for (uint8_t kind = 0; kind <= TL_DUE_LAST; kind++)
        if (steps.due_on[kind] != TL_DATE_NONE &&
            (c.promise_on == TL_DATE_NONE || kind == TL_DUE_NOTICE))
            TL_APPEND(all->step, all->count, all->cap,
                      (struct new_step){steps.due_on[kind], -tl_case_owed(&c, book->closed_on),
                                        c.id, kind});
}

/* A debt can get a new step if one of its timers runs out, or if its last step is supposed done. */
static struct tl_json *cases_with_news(struct tl_casebook *book)
{
    struct tl_json *cases = tl_json_array();

    TL_EACH_ROW (row, book->db,
                 "SELECT case_id FROM timer WHERE due_day <= ? UNION SELECT case_id FROM next_step"
                 " WHERE due_on <= ? AND ready_leaf IS NULL",
                 TL_VALUES(book->closed_on, TL_DATE(book->closed_on))) {
        char hex[TL_ID_TEXT_BYTES];

        TL_ROW_COPY(hex, row, "case_id");
        if (tl_json_get(book->supposed->deeds, hex) == NULL)
            tl_json_add(cases, tl_json_str(hex));
    }
    TL_EACH_MEMBER (member, book->supposed->deeds)
        tl_json_add(cases, tl_json_str(member.key));
    return cases;
}

/* The work list has the same conditions.  What pauses a step today is supposed to last, except a
 * promise. */
#define IF_LISTED                                                                                  \
    "SELECT CAST(? AS TEXT) AS kind, n.customer, c.case_id, c.record FROM case_now c CROSS JOIN"   \
    " progress p LEFT JOIN name n ON n.case_id = c.case_id LEFT JOIN next_step x ON x.case_id ="   \
    " c.case_id WHERE c.case_id = ? AND c.ended = 0 AND c.holder = p.member AND (? <> 0 OR"        \
    " (x.says_paid_until IS NULL AND c.deal NOT IN ('plan',"                                       \
    " 'settlement') AND NOT " TL_BOOK_MONEY_ON_WAY(                                                \
        "c.case_id") " AND NOT " TL_BOOK_MONEY_WAITS_FOR_ONE("c.case_id", "n.customer") "))"

void tl_supposed_steps(struct tl_casebook *book, const struct tl_json *cases,
                       const struct tl_db_visitor *visitor)
{
    struct new_steps all = {.count = 0};
    struct tl_json *ids;
    bool wanted = true;

    if (!tl_supposed_is_ahead(book))
        return;
    ids = cases != NULL ? tl_json_keep(cases) : cases_with_news(book);
    TL_EACH_ITEM (id, ids)
        TL_CASE_OF (c, book, tl_json_chars(id))
            add_steps_of(&all, book, *c);
    TL_SORT(all.step, all.count, by_urgency);
    for (const struct new_step *s = all.step; s != NULL && s < all.step + all.count && wanted; s++)
        TL_FIRST_ROW (row, book->db, IF_LISTED,
                      TL_VALUES(tl_name_of(&tl_action_kind_names, s->kind), TL_ID_TEXT(&s->case_id),
                                s->kind == TL_DUE_NOTICE))
            wanted = visitor->visit(visitor->host, row);
    tl_mem_free(all.step);
    tl_json_free(ids);
}
