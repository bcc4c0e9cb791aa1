/* Ranks the customers who need a person. */
#include "survey.h"

#include "base/among.h"
#include "base/mem.h"
#include "base/today.h"
#include "db/db_json.h"
#include "facts/gaps.h"
#include "messages/journal.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/payer_figures.h"

#include "tl/intents.h"

#define ROUTINE_ROWS 3u
#define LOOK_AHEAD   10u /* times the rows wanted, for items that are done by now */
/* Items of a kind that are looked at for their customer: always, and to find enough customers. */
#define ITEMS_MIN 200u
#define ITEMS_MAX 2000u

enum rank { SAFETY, PROTECTED, DEADLINE_NEAR, REPLY, DEADLINE, PROMISE, REVIEW, CALL };

/* Letters and reminders are not here: the sender or a vendor takes them.  A notice is, once its
 * deadline is near. */
static const struct {
    const char *kind;
    enum rank rank;
} kinds[] = {{"dispute_answer", DEADLINE},
             {"bureau_dispute", DEADLINE},
             {"negative_notice", DEADLINE},
             {"bureau_update", DEADLINE},
             {"court", DEADLINE},
             {TL_BROKEN_PROMISE, PROMISE},
             {"review", REVIEW},
             {"call", CALL},
             {"campaign", CALL}};

struct need {
    struct tl_json *row;
    struct tl_json *customer; /* customer_of */
    enum rank rank;
    size_t place;
    int64_t items; /* that the row stands for */
    bool shown;
};

struct need_ranker {
    struct tl_survey_reading reading;
    struct tl_records *records;
    struct need *need;
    size_t count;
    size_t cap;
    uint64_t wanted;
    int64_t total;
};

static bool is_near(const struct tl_json *row)
{
    int32_t deadline;

    return tl_date_parse(tl_bytes_str(tl_json_get_str(row, "deadline_on")), &deadline) &&
           deadline <= tl_today() + TL_DEADLINE_NEAR_DAYS;
}

/* The caller gets {owner, currency, customer, case_id}, or NULL if there is no such case. */
static struct tl_json *customer_of(const struct need_ranker *r, const char *case_id)
{
    struct tl_json *customer = NULL;

    TL_FIRST_ROW (
        row, r->reading.book->db,
        "SELECT c.owner, c.currency, n.customer, c.case_id FROM case_now c LEFT JOIN name n "
        "ON n.case_id ="
        " c.case_id WHERE c.case_id = ?",
        TL_VALUES(case_id))
        customer = tl_db_json(row);
    return customer;
}

static bool is_same(const struct tl_json *a, const struct tl_json *b)
{
    const char *key = tl_json_get_chars(a, "customer") != NULL ? "customer" : "case_id";

    return a != NULL && tl_json_has_str(b, key, tl_json_get_str(a, key)) &&
           tl_json_has_str(b, "owner", tl_json_get_str(a, "owner"));
}

/* Among the needs from `from` up to `end`; NULL: there is none. */
static struct need *need_of(const struct need_ranker *r, size_t from, size_t end,
                            const struct tl_json *customer)
{
    for (size_t i = from; i < end; i++)
        if (is_same(r->need[i].customer, customer))
            return &r->need[i];
    return NULL;
}

/* True: a need from `first` on is that customer's, and now stands for this item too. */
static bool joins(struct need_ranker *r, size_t first, const char *case_id)
{
    struct tl_json *customer = customer_of(r, case_id);
    struct need *need = need_of(r, first, r->count, customer);

    tl_json_free(customer);
    if (need != NULL)
        need->items++;
    return need != NULL;
}

static void add(struct need_ranker *r, const struct tl_json *row, enum rank rank)
{
    struct need need = {.row = tl_json_keep(row),
                        .customer = customer_of(r, tl_json_get_str(row, "case")),
                        .rank = rank,
                        .place = r->count,
                        .items = 1};

    if (is_near(row)) {
        need.rank = DEADLINE_NEAR;
        tl_json_set_bool(need.row, "urgent", true);
    }
    TL_APPEND(r->need, r->count, r->cap, need);
}

TL_ORDER(by_rank, struct need, TL_ASC(rank),
         strcmp(tl_json_get_str(a->row, "deadline_on"), tl_json_get_str(b->row, "deadline_on")),
         TL_ASC(place));

static void add_kind(struct need_ranker *r, const struct tl_json *kind, enum rank rank)
{
    /* Routine work of one kind must not hide the next kind. */
    const uint64_t wanted = rank > DEADLINE && r->wanted > ROUTINE_ROWS ? ROUTINE_ROWS : r->wanted;
    const size_t first = r->count;
    uint64_t checked = 0;

    r->total += (int64_t)tl_items_count(kind);
    for (uint64_t at = 0; at < tl_items_count(kind) && at < ITEMS_MAX; at++) {
        const bool enough = r->count - first >= wanted || checked >= r->wanted * LOOK_AHEAD;
        const struct tl_today_item item = tl_items_at(kind, at);

        if (enough && at >= ITEMS_MIN)
            break;
        if (joins(r, first, TL_ID_TEXT(&item.case_id)) || enough)
            continue;
        checked++;
        r->reading.rows = tl_json_array();
        if (tl_survey_still_due(&r->reading, kind, at, 1) == 0)
            add(r, tl_json_at(r->reading.rows, 0), rank);
        else
            r->total--;
        tl_json_free(r->reading.rows);
    }
}

/* The survey has those with a deadline first. */
static void add_notices(struct need_ranker *r, const struct tl_json *kind)
{
    struct tl_json *near = TL_OBJECT(TL_STR("kind", "notice"), TL_SHARED("items", kind),
                                     TL_INT("count", tl_json_get_int(kind, "near")));

    add_kind(r, near, DEADLINE);
    tl_json_free(near);
}

static enum tl_status add_work(struct tl_workspace *ws, struct need_ranker *r,
                               const struct tl_json *survey, struct tl_why *why)
{
    const struct tl_json *all = tl_json_get(survey, "kinds");
    enum tl_status status = tl_workspace_book(ws, &r->reading.book, why);

    if (status != TL_OK)
        return status;
    r->reading.outlook = tl_outlook_with_facts(ws);
    add_notices(r, tl_json_find(all, "kind", "notice"));
    for (size_t i = 0; i < TL_COUNT(kinds); i++)
        add_kind(r, tl_json_find(all, "kind", kinds[i].kind), kinds[i].rank);
    status = tl_db_status(r->reading.book->db, why);
    if (status == TL_OK)
        status = tl_outlook_status(r->reading.outlook, why);
    tl_outlook_free(r->reading.outlook);
    return status;
}

static enum tl_status add_replies(struct tl_workspace *ws, struct need_ranker *r,
                                  struct tl_json *needs, struct tl_why *why)
{
    struct tl_json *replies;
    const enum tl_status status = tl_replies_ranked(ws, &replies, why);

    for (size_t i = 0; i < tl_json_count(replies) && i < r->wanted * LOOK_AHEAD; i++) {
        struct tl_json *row = tl_json_keep(tl_json_at(replies, i));
        const char *urgency = tl_json_get_str(row, "urgency");

        tl_json_set_str(row, "kind", "reply");
        add(r, row,
            strcmp(urgency, tl_urgency_words[TL_URGENCY_NOW]) == 0     ? SAFETY
            : strcmp(urgency, tl_urgency_words[TL_URGENCY_TODAY]) == 0 ? PROTECTED
                                                                       : REPLY);
        tl_json_free(row);
    }
    r->total += (int64_t)tl_json_count(replies);
    tl_json_set_int(needs, "replies", (int64_t)tl_json_count(replies));
    tl_json_free(replies);
    return status;
}

static enum tl_status add_complaints(struct tl_workspace *ws, struct need_ranker *r,
                                     struct tl_json *needs, struct tl_why *why)
{
    struct tl_json *complaints;
    const enum tl_status status = tl_today_complaints(ws, &complaints, why);

    for (size_t i = 0; i < tl_json_count(complaints) && i < r->wanted * LOOK_AHEAD; i++)
        add(r, tl_json_at(complaints, i), DEADLINE);
    r->total += (int64_t)tl_json_count(complaints);
    tl_json_set_int(needs, "complaints", (int64_t)tl_json_count(complaints));
    tl_json_free(complaints);
    return status;
}

/* ---- one row for each customer ---- */

/* The row shows what the customer is asked for, so its credit is taken off. */
static void add_balance(const struct need_ranker *r, const struct need *need)
{
    struct tl_positions positions = {.records = r->records, .book = r->reading.book};
    struct tl_payer_figures payer;
    struct tl_id id;

    if (!tl_unhex(id.b, TL_ID_BYTES, tl_json_get_str(need->customer, "case_id")))
        return;
    payer = tl_figures(&positions, &id);
    if (payer.open > 1)
        tl_json_set(need->row, "whole",
                    TL_OBJECT(TL_INT("open", payer.open), TL_INT("currency", payer.currency),
                              TL_INT("owed_minor", payer.owed_minor)));
    else if (tl_position_of(&positions, &id).covered_minor > 0 &&
             tl_json_get(need->row, "owed_minor") != NULL)
        tl_json_set_int(need->row, "owed_minor", payer.owed_minor);
    tl_positions_free(&positions);
}

static void add_other(struct need *to, const struct need *other)
{
    struct tl_json *others = tl_json_keep(tl_json_get(to->row, "others"));

    if (others == NULL)
        others = tl_json_array();
    tl_json_add(others, tl_json_keep(other->row));
    tl_json_set(to->row, "others", others);
}

/* A customer's most urgent need gets the row. */
static void add_rows(struct need_ranker *r, struct tl_json *needs)
{
    struct tl_json *rows = tl_json_array();
    int64_t shown = 0;

    TL_SORT(r->need, r->count, by_rank);
    for (size_t i = 0; i < r->count; i++) {
        struct need *need = &r->need[i];
        struct need *first = need_of(r, 0, i, need->customer);

        if (first == NULL && tl_json_count(rows) < r->wanted) {
            add_balance(r, need);
            tl_json_add(rows, tl_json_keep(need->row));
            need->shown = true;
        } else if (first != NULL && first->shown) {
            add_other(first, need);
            need->shown = true;
        }
        shown += need->shown ? need->items : 0;
    }
    TL_SET(needs, TL_TREE("rows", rows), TL_INT("shown", shown), TL_INT("total", r->total));
}

enum tl_status tl_today_needs(struct tl_workspace *ws, const struct tl_json *survey, uint32_t count,
                              struct tl_json **out, struct tl_why *why)
{
    struct need_ranker r = {.records = &ws->records, .wanted = count};
    struct tl_json *needs = tl_json_object();
    enum tl_status status = tl_workspace_book(ws, &r.reading.book, why);

    if (status == TL_OK)
        status = add_replies(ws, &r, needs, why);
    if (status == TL_OK)
        status = add_complaints(ws, &r, needs, why);
    if (status == TL_OK)
        status = add_work(ws, &r, survey, why);
    if (status == TL_OK) {
        add_rows(&r, needs);
        status = tl_casebook_status(r.reading.book, why);
    }
    for (size_t i = 0; i < r.count; i++) {
        tl_json_free(r.need[i].row);
        tl_json_free(r.need[i].customer);
    }
    tl_mem_free(r.need);
    return tl_give_if_ok(status, needs, out);
}
