/* Surveys the day: its figures from the reports, and the work and approvals that wait. */
#include "survey.h"

#include "broken.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/today.h"
#include "client/business_date.h"
#include "messages/journal.h"
#include "pipeline/work_words.h"
#include "records/money_at_risk.h"
#include "report/as_dated.h"
#include "result/emit.h"
#include "workspace/bureau_work.h"
#include "workspace/inside.h"

#include "tl/bureaus.h"
#include "tl/compliance.h"
#include "tl/reports.h"
#include "tl/roles.h"
#include "tl/sales.h"

/* ---- figures ---- */

struct survey_sums {
    struct tl_sink sink;
    struct tl_json *collected;
};

static enum tl_status sum_collected(struct tl_sink *sink, size_t section, const struct tl_json *row,
                                    struct tl_why *why)
{
    const struct survey_sums *s = (const struct survey_sums *)sink;
    struct tl_json *sum = tl_survey_sum(s->collected, tl_json_get_int(row, "currency"));

    (void)section;
    (void)why;
    tl_json_raise(sum, "collected_minor", tl_json_get_int(row, "collected_minor"));
    tl_json_raise(sum, "payments", tl_json_get_int(row, "payments"));
    tl_json_free(sum);
    return TL_OK;
}

/* The member's own.  Misfits are counted apart, as on the Compliance page. */
static void count_month(struct tl_db *db, int32_t today, struct tl_json *survey)
{
    static const char *const counts[][2] = {
        {"violations",
         "SELECT count(*) FROM violation t CROSS JOIN progress p WHERE t.date >= ? AND"
         " t.party = p.member AND t.kind <> '" TL_RULE_OF_MISFITS "'"},
        {"misfits", "SELECT count(*) FROM violation t CROSS JOIN progress p WHERE t.date >= ? AND"
                    " t.party = p.member AND t.kind = '" TL_RULE_OF_MISFITS "'"}};
    struct tl_cell cell;

    cell = tl_cell_text(TL_DATE(today - (int32_t)tl_date_to_civil(today).day + 1));
    for (size_t i = 0; i < TL_COUNT(counts); i++)
        tl_json_set_int(survey, counts[i][0], tl_db_number(db, counts[i][1], &cell, 1, 0));
}

static enum tl_status add_figures(struct tl_workspace *ws, struct tl_casebook *book,
                                  struct tl_json *survey, struct tl_why *why)
{
    const int32_t today = tl_today();
    const struct tl_report_request request = {.report = TL_REPORT_COLLECTED,
                                              .has_since = true,
                                              .since = today - (int32_t)tl_weekday(today),
                                              .has_until = true,
                                              .until = today};
    const struct tl_listener listener = ws->config.listener;
    struct survey_sums s = {.sink = {.row = sum_collected}, .collected = tl_json_array()};
    enum tl_status status;

    count_month(book->db, today, survey);
    status = tl_db_status(book->db, why);
    /* The report's standing caveats belong to its own page: nobody can act on them here. */
    ws->config.listener.message = NULL;
    if (status == TL_OK)
        status = tl_report_as_dated(ws, &request, &s.sink, why);
    ws->config.listener = listener;
    tl_json_set(survey, "collected", s.collected);
    return status;
}

/* ---- work ---- */

/* Most urgent first.  Kinds that are not named here come last. */
static const char *const urgent[] = {
    "dispute_answer",  "bureau_dispute",   "notice",       "negative_notice", "court",
    TL_BROKEN_PROMISE, "review",           "legal_review", "bureau_update",   "call",
    "demand",          "settlement_offer", "reminder"};
#define URGENT    TL_COUNT(urgent)
#define KINDS_MAX 32u

struct kind {
    char word[32];
    char oldest[TL_DATE_TEXT];
    int64_t due;       /* steps; a broken plan's item stands for any number of calls */
    int64_t near;      /* deadlines */
    int64_t unwritten; /* items whose debt is in no letter that waits to be mailed */
    char oldest_unwritten[TL_DATE_TEXT];
    struct tl_today_items items;
};

struct survey_sorter {
    struct kind kind[KINDS_MAX];
    struct tl_due_list calls; /* by leaf */
    struct tl_json *written;  /* the debts in letters that wait to be mailed */
    struct tl_json *broken;   /* tl_broken_agreements */
    struct tl_json *listed;   /* the broken plans that have an item, by their first debts */
    int32_t near_on;
};

TL_ORDER(by_leaf, struct tl_due, TL_ASC(leaf));

static const struct tl_due *call_of(const struct survey_sorter *s, uint64_t leaf)
{
    return TL_FIND(s->calls.item, s->calls.count, by_leaf, &(struct tl_due){.leaf = leaf});
}

static struct kind *kind_of(struct survey_sorter *s, const char *word)
{
    struct kind *kind = s->kind;

    while (kind < &s->kind[KINDS_MAX - 1u] && kind->word[0] != '\0' &&
           strcmp(word, kind->word) != 0)
        kind++;
    TL_COPY(kind->word, word);
    return kind;
}

/* True: the agreement is a plan that has its one item already. */
static bool is_listed(struct survey_sorter *s, const struct tl_json *broken)
{
    const char *first = tl_json_get_chars(broken, "case");
    const bool listed = first != NULL && tl_json_get(s->listed, first) != NULL;

    if (first != NULL)
        tl_json_set_bool(s->listed, first, true);
    return listed;
}

/* A broken plan needs a person also while no call is due. */
static void add_broken_plans(struct survey_sorter *s, struct tl_json *survey)
{
    struct kind *kind = kind_of(s, TL_BROKEN_PROMISE);
    struct tl_today_items plans = {.count = 0};
    struct tl_json *list = tl_json_object();

    TL_EACH_MEMBER (member, s->broken) {
        struct tl_today_item item = {.leaf = (uint64_t)tl_json_get_int(member.value, "leaf")};
        const char *day = tl_json_get_str(member.value, "due_on");

        if (!tl_json_has_str(member.value, "case", member.key) ||
            !tl_unhex(item.case_id.b, TL_ID_BYTES, member.key))
            continue;
        tl_items_add(&plans, &item);
        if (kind->items.count == 0 || strcmp(day, kind->oldest) < 0)
            TL_COPY(kind->oldest, day);
        if (!is_listed(s, member.value))
            tl_items_add(&kind->items, &item);
    }
    tl_items_put(&plans, list);
    tl_json_set(survey, "broken_plans", list);
}

/* A call joins the item of the broken agreement that it is about. */
static void take_work(struct survey_sorter *s, const struct tl_db_row *row)
{
    struct tl_today_item item = {.leaf = (uint64_t)tl_row_int(row, "leaf")};
    const struct tl_due *call;
    const char *word = tl_cell_chars(tl_row_cell(row, "kind"));
    const struct tl_json *broken;
    struct kind *kind;
    char day[TL_DATE_TEXT];
    char hex[TL_ID_TEXT_BYTES];
    int32_t deadline;

    if (!tl_cell_to_case(&item.case_id, tl_row_cell(row, "case_id")))
        return;
    TL_ROW_COPY(hex, row, "case_id");
    broken = strcmp(word, "call") == 0 ? tl_json_get(s->broken, hex) : NULL;
    kind = kind_of(s, broken != NULL ? TL_BROKEN_PROMISE : word);
    kind->due++;
    TL_ROW_COPY(day, row, "due_on");
    if (kind->items.count == 0 || strcmp(day, kind->oldest) < 0)
        (void)memcpy(kind->oldest, day, sizeof day);
    if (tl_json_get(s->written, hex) == NULL &&
        (kind->unwritten++ == 0 || strcmp(day, kind->oldest_unwritten) < 0))
        (void)memcpy(kind->oldest_unwritten, day, sizeof day);
    kind->near +=
        tl_date_parse(tl_row_bytes(row, "deadline_on"), &deadline) && deadline <= s->near_on;
    call = call_of(s, item.leaf);
    if (call != NULL && call->places > 0) {
        item.has_place = true;
        item.place = call->place[0];
    }
    if (!is_listed(s, broken))
        tl_items_add(&kind->items, &item);
}

/* What an export of that way would look at. */
static struct tl_json *due_by(const struct survey_sorter *s, enum tl_way way)
{
    struct tl_json *due = tl_json_object();
    const char *oldest = NULL;

    for (const struct kind *kind = s->kind; kind < s->kind + KINDS_MAX; kind++) {
        const int64_t count = way == TL_WAY_LETTERS ? kind->unwritten : kind->due;
        const char *first = way == TL_WAY_LETTERS ? kind->oldest_unwritten : kind->oldest;
        uint8_t number = TL_DUE_CALL;

        if (count == 0 ||
            (strcmp(kind->word, TL_BROKEN_PROMISE) != 0 &&
             !tl_work_kind_find(tl_bytes_str(kind->word), &number)) ||
            (tl_ways[way].kinds & TL_WORK_KIND(number)) == 0)
            continue;
        tl_json_raise(due, "count", count);
        if (first[0] != '\0' && (oldest == NULL || strcmp(first, oldest) < 0))
            oldest = first;
    }
    tl_json_set_given(due, "oldest_on", oldest);
    return due;
}

/* `kind` is a list of the survey. */
static void calls_order(struct tl_json *kind, const struct survey_sorter *s,
                        struct tl_records *records)
{
    const size_t count = (size_t)tl_items_count(kind);
    struct tl_call_turn *turns = tl_mem_new(count + 1u, sizeof *turns);
    struct tl_today_items items = {.count = 0};

    for (size_t i = 0; i < count; i++) {
        const struct tl_today_item item = tl_items_at(kind, i);
        const struct tl_due *call = call_of(s, item.leaf);

        turns[i] = (struct tl_call_turn){.case_id = item.case_id,
                                         .owed_minor = call != NULL ? call->sums.owed_minor : 0,
                                         .item = i};
    }
    if (tl_calls_order(records, turns, count)) {
        for (size_t i = 0; i < count; i++) {
            const struct tl_today_item item = tl_items_at(kind, turns[i].item);

            tl_items_add(&items, &item);
        }
        tl_items_put(&items, kind);
    }
    tl_mem_free(turns);
}

static bool is_call(const char *word)
{
    return strcmp(word, "call") == 0 || strcmp(word, TL_BROKEN_PROMISE) == 0 ||
           strcmp(word, "campaign") == 0;
}

static void add_work(struct tl_json *survey, struct tl_casebook *book, struct tl_records *records)
{
    struct survey_sorter *s = tl_mem_new(1, sizeof *s);
    struct tl_json *kinds = tl_json_array();

    for (size_t i = 0; i < URGENT; i++)
        TL_COPY(s->kind[i].word, urgent[i]);
    s->near_on = tl_today() + TL_DEADLINE_NEAR_DAYS;
    s->written = tl_json_object();
    s->broken = tl_broken_agreements(book);
    s->listed = tl_json_object();
    TL_EACH_ROW (row, records->db,
                 "SELECT c.case_id FROM message m JOIN message_case c ON c.message = m.id WHERE"
                 " m.state <> m.recorded AND m.state IN ('" TL_BATCHED "', '" TL_PRINTED "')",
                 NULL, 0)
        tl_json_set_bool(s->written, tl_cell_chars(tl_row_cell(row, "case_id")), true);
    tl_due_load(&s->calls, book, TL_WAY_CALLS, UINT32_MAX);
    TL_SORT(s->calls.item, s->calls.count, by_leaf);
    TL_EACH_ROW (
        row, book->db,
        "SELECT w.kind, w.due_on, w.case_id, w.leaf, w.deadline_on FROM work_today w ORDER BY"
        " coalesce(w.deadline_on, '9999'), w.due_on, w.owed_minor DESC, w.leaf",
        NULL, 0)
        take_work(s, row);
    tl_json_set(survey, "letters", due_by(s, TL_WAY_LETTERS));
    tl_json_set(survey, "calls", due_by(s, TL_WAY_CALLS));
    add_broken_plans(s, survey);
    for (size_t i = 0; i < KINDS_MAX; i++) {
        struct tl_json *kind;

        if (s->kind[i].items.count == 0)
            continue;
        kind = TL_OBJECT(TL_STR("kind", s->kind[i].word), TL_FILLED("oldest_on", s->kind[i].oldest),
                         TL_INT("near", s->kind[i].near));
        tl_items_put(&s->kind[i].items, kind);
        if (is_call(s->kind[i].word))
            calls_order(kind, s, records);
        tl_json_add(kinds, kind);
    }
    tl_json_set(survey, "kinds", kinds);
    tl_due_free(&s->calls);
    tl_json_free(s->written);
    tl_json_free(s->broken);
    tl_json_free(s->listed);
    tl_mem_free(s);
}

/* ---- approvals ---- */

struct survey_notes {
    struct tl_sink sink;
    struct tl_today_items items;
    struct tl_json *seen;
};

static enum tl_status note_approval(struct tl_sink *sink, size_t section, const struct tl_json *row,
                                    struct tl_why *why)
{
    struct survey_notes *n = (struct survey_notes *)sink;
    const char *id = tl_json_get_str(row, "case");
    const struct tl_cell cell = tl_cell_text(id);
    struct tl_today_item item = {.leaf = 0};

    (void)section;
    (void)why;
    if (tl_json_get(n->seen, id) == NULL && tl_cell_to_case(&item.case_id, &cell))
        tl_items_add(&n->items, &item);
    tl_json_set_bool(n->seen, id, true);
    return TL_OK;
}

static enum tl_status add_approvals(struct tl_workspace *ws, struct tl_json *survey,
                                    struct tl_why *why)
{
    struct survey_notes n = {.sink = {.row = note_approval}, .seen = tl_json_object()};
    const enum tl_status status = tl_work_approvals(ws, &n.sink, why);
    struct tl_json *approvals = tl_json_object();

    tl_items_put(&n.items, approvals);
    tl_json_set(survey, "approvals", approvals);
    tl_json_free(n.seen);
    return status;
}

/* What keeps the policy from asking for work. */
static void add_obstacles(struct tl_json *survey, struct tl_casebook *book)
{
    struct tl_day_limit limit;
    struct tl_why ignored = {0}; /* the page then says only that days are open */

    if (book->closed_on < tl_today() - 1 &&
        tl_day_limit_ask(book->client, &limit, &ignored) == TL_OK &&
        book->closed_on >= limit.over_on)
        tl_json_set_int(survey, "next_close_s", tl_day_limit_end_s(&limit, book->closed_on + 1));
    tl_json_set_int(survey, "set_aside",
                    tl_db_number(book->db,
                                 "SELECT count(*) FROM next_step x CROSS JOIN progress p WHERE "
                                 "x.waits_for = 'set_aside' AND x.member = p.member",
                                 NULL, 0, 0));
}

static enum tl_status add_sales(struct tl_workspace *ws, struct tl_json *survey, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    const enum tl_status status = ws->guest == 0 ? tl_sales_waiting(ws, &rows, why) : TL_OK;

    tl_json_set_int(survey, "sales", (int64_t)tl_json_count(rows));
    tl_json_free(rows);
    return status;
}

/* Both counts read every report of two years, so neither is made without a cause. */
static enum tl_status add_reporting(struct tl_workspace *ws, struct tl_casebook *book,
                                    struct tl_json *survey, struct tl_why *why)
{
    struct tl_json *files = NULL;
    struct tl_json *rejected = NULL;
    int64_t waiting = 0;
    enum tl_status status = TL_OK;

    if (tl_member_bureau_role(ws) != TL_NO_BUREAU)
        status = tl_bureau_files(ws, &files, why);
    TL_EACH_ITEM (file, files)
        waiting += tl_json_get_int(file, "waiting");
    if (status == TL_OK && !tl_member_is_bureau(ws) &&
        tl_db_number(book->db, "SELECT 1 FROM leaf WHERE type = 'BUREAU_REJECT' LIMIT 1", NULL, 0,
                     0) != 0)
        status = tl_bureau_rejections(ws, &rejected, why);
    TL_SET(survey, TL_INT("tradelines_waiting", waiting),
           TL_INT("tradelines_rejected", (int64_t)tl_json_count(rejected)));
    tl_json_free(rejected);
    tl_json_free(files);
    return status;
}

static enum tl_status fill(struct tl_workspace *ws, struct tl_json *survey, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_records *records;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_messages_open(ws, NULL, &records, why);
    if (status != TL_OK)
        return status;
    tl_json_set_str(survey, "day", TL_DATE(tl_today()));
    tl_json_set_day(survey, "closed_on", book->closed_on);
    status = add_reporting(ws, book, survey, why);
    if (status != TL_OK || tl_member_is_bureau(ws))
        return status;
    add_obstacles(survey, book);
    add_work(survey, book, records);
    tl_survey_sending(survey, book, records);
    tl_survey_clients(survey, book);
    status = tl_db_status(records->db, why);
    if (status == TL_OK)
        status = add_figures(ws, book, survey, why);
    if (status == TL_OK)
        status = add_sales(ws, survey, why);
    return status == TL_OK ? add_approvals(ws, survey, why) : status;
}

enum tl_status tl_today_survey(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_json *survey = tl_json_object();

    return tl_give_if_ok(tl_why_wrap(why, fill(ws, survey, why), "cannot survey the day"), survey,
                         out);
}

enum tl_status tl_today_has_debts(struct tl_workspace *ws, bool *out, struct tl_why *why)
{
    struct tl_casebook *book;
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    *out = tl_db_number(book->db, "SELECT 1 FROM case_now LIMIT 1", NULL, 0, 0) != 0;
    return tl_db_status(book->db, why);
}

static unsigned with_use(unsigned known, unsigned use, struct tl_db *db, const char *sql)
{
    if (db == NULL)
        return known;
    if (tl_db_number(db, sql, NULL, 0, 0) != 0)
        return known | use;
    return tl_db_status(db, NULL) == TL_OK ? known & ~use : known;
}

unsigned tl_features_in_use(struct tl_workspace *ws, unsigned known)
{
    char collectors[80];

    TL_FORMAT(collectors, "SELECT 1 FROM staff WHERE role = %d AND removed_s = 0 LIMIT 1",
              TL_STAFF_COLLECTOR);
    known = with_use(known, TL_USES_CONSUMERS, ws->book.db,
                     "SELECT 1 FROM case_now WHERE debt_class = 'consumer' LIMIT 1");
    known = with_use(known, TL_USES_VIOLATIONS, ws->book.db, "SELECT 1 FROM violation LIMIT 1");
    known = with_use(known, TL_USES_COMPLAINTS, ws->records.db, "SELECT 1 FROM complaint LIMIT 1");
    known = with_use(known, TL_USES_COLLECTORS, ws->records.db, collectors);
    return with_use(known, TL_USES_GUESTS, ws->records.db, "SELECT 1 FROM guest LIMIT 1");
}
