/* Merges the records, messages and notes of a case or customer into one timeline. */
#include "private.h"

#include "base/mem.h"
#include "db/db_json.h"
#include "result/emit.h"

static const char *const parts[] = {"main",      "messages",   "money",
                                    "decisions", "everything", "events"};
const struct tl_names tl_story_part_words = {parts, TL_COUNT(parts)};

const struct tl_column tl_story_columns[] = {
    TL_COLUMN("date", "date", DATE, .rank = 2),
    TL_COLUMN("title", "what", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("headline", "what", TEXT, .rank = 1, .in = TL_IN_TABLE),
    TL_COLUMN("detail", "detail", TEXT, .rank = 4),
    TL_COLUMN("reason", "reason", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("rule", "rule", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("citation", "source", TEXT, .rank = 5),
    TL_COLUMN("person", "by", TEXT, .sparse = true),
    TL_COLUMN("member", "member", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN("leaf", "record", LEAF, .rank = 3),
    TL_COLUMN("void", "without effect", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("topic", "topic", WORD, .in = TL_IN_DATA),
    TL_COLUMN("kind", "kind", WORD, .in = TL_IN_DATA),
    TL_COLUMN("type", "type", WORD, .in = TL_IN_DATA),
    TL_COLUMN("ref", "reference", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("at", "local time", TIME, .in = TL_IN_DATA),
    TL_COLUMN("recorded", "recorded", TIME, .in = TL_IN_DATA),
    TL_COLUMN("message", "message", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("ours", "sent by us", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("subject", "subject", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("words", "words", TEXT, .sparse = true, .personal = true),
    TL_COLUMN_END};
static const struct tl_column end_columns[] = {TL_COLUMN("more", "more", FLAG), TL_COLUMN_END};
const struct tl_shape tl_story_shape = {"case.timeline",
                                        "Timeline",
                                        {{.key = "events",
                                          .list = true,
                                          .empty = "Nothing has happened yet.",
                                          .columns = tl_story_columns},
                                         {.in = TL_IN_JSON, .columns = end_columns}}};

struct story {
    struct tl_timeline *t;
    const struct tl_story_request *request;
    struct tl_json *by_ref;
    struct tl_json *told; /* the messages that have an event */
    struct tl_json **event;
    size_t count;
    size_t cap;
};

static void keep(struct story *s, struct tl_json *take)
{
    s->event = tl_mem_grow((void *)s->event, &s->cap, s->count + 1u, sizeof(struct tl_json *));
    s->event[s->count++] = take;
}

static bool is_wanted(enum tl_story_part part, enum tl_topic topic, const struct tl_json *event)
{
    const bool decision = tl_json_has_str(event, "kind", "decision");

    switch (part) {
    case TL_STORY_EVENTS:
        return topic != TL_TOPIC_BOOKKEEPING && !tl_json_has_str(event, "type", "ACTION_DUE") &&
               !tl_json_has_str(event, "type", "STAGE_CHANGED");
    case TL_STORY_MAIN:
        return topic != TL_TOPIC_BOOKKEEPING;
    case TL_STORY_MESSAGES:
        return topic == TL_TOPIC_MESSAGE || topic == TL_TOPIC_CALL || topic == TL_TOPIC_NOTE;
    case TL_STORY_MONEY:
        return topic == TL_TOPIC_MONEY || topic == TL_TOPIC_DEAL;
    case TL_STORY_DECISIONS:
        return decision && topic != TL_TOPIC_BOOKKEEPING;
    case TL_STORY_EVERYTHING:
        break;
    }
    return true;
}

/* A recorded call's reference goes on with its result. */
static const char *message_of(const struct story *s, const struct tl_json *event)
{
    const char *ref = tl_json_get_str(event, "ref");
    const char *result = strstr(ref, "-r");
    const char *whole = tl_json_get_chars(s->by_ref, ref);

    if (whole != NULL)
        return whole;
    TL_TEXT(start, "%.*s", (int)(result != NULL ? (size_t)(result - ref) : strlen(ref)), ref);
    return tl_json_get_chars(s->by_ref, start);
}

/* A message about several debts is on the ledger for each, and appears once.  All records are
 * read, because the journal's own event stands only for a message that has none. */
static void take_record(struct story *s, const struct tl_db_row *row)
{
    enum tl_topic topic = TL_TOPIC_OTHER;
    struct tl_json *event = tl_event_of(s->t, row, &topic);
    const char *message = message_of(s, event);
    const bool again = message != NULL && tl_json_get(s->told, message) != NULL;
    const bool repeats = again && (topic == TL_TOPIC_MESSAGE || topic == TL_TOPIC_CALL) &&
                         s->request->part != TL_STORY_EVERYTHING;

    if (event == NULL || repeats || !is_wanted(s->request->part, topic, event)) {
        tl_json_free(event);
        return;
    }
    if (message != NULL && !again) {
        tl_json_set_str(event, "message", message);
        tl_json_set_int(s->told, message, 1);
    }
    keep(s, event);
}

static void keep_extras(struct story *s, const struct tl_json *extras)
{
    char again[11] = "";

    if (s->t->closed)
        tl_closed_placed_again(s->t, again);
    TL_EACH_ITEM (extra, extras) {
        const char *message = tl_json_get_chars(extra, "message");

        if (again[0] != '\0' && tl_json_get(extra, "leaf") == NULL &&
            strcmp(tl_json_get_str(extra, "date"), again) >= 0)
            continue;
        if (message != NULL && tl_json_get(s->told, message) != NULL)
            continue;
        if (message != NULL)
            tl_json_set_int(s->told, message, 1);
        keep(s, tl_json_keep(extra));
    }
}

#define OF_CUSTOMER                                                                                \
    "name n CROSS JOIN case_now c%s WHERE c.case_id = n.case_id AND c.party <> 0 AND n.customer "  \
    "= ?"
#define OF_CASE "case_now c%s WHERE c.case_id = ?"

static enum tl_status gather(struct story *s, struct tl_why *why)
{
    const bool whole = s->request->customer && s->t->customer != NULL && !s->t->shared;
    const struct tl_cell key = tl_cell_text(whole ? s->t->customer : s->t->hex);
    struct tl_json *extras = tl_json_array();
    enum tl_status status = TL_OK;
    char from[2][200];
    char sql[1200];

    TL_FORMAT(from[0], whole ? OF_CUSTOMER : OF_CASE, "");
    TL_FORMAT(from[1], whole ? OF_CUSTOMER : OF_CASE, " CROSS JOIN leaf l");
    if (is_wanted(s->request->part, TL_TOPIC_MESSAGE, NULL)) {
        struct tl_json *cases;

        TL_FORMAT(sql,
                  "SELECT c.case_id AS \"case\", (SELECT count(*) FROM leaf l WHERE l.case_id"
                  " = c.case_id AND l.type = 'VAULT_PUT') AS stored FROM %s",
                  from[0]);
        cases = tl_db_json_rows(s->t->book->db, sql, &key, 1);
        tl_story_messages(s->t, cases, extras, s->by_ref);
        tl_story_deeds(s->t, cases, extras);
        if (s->request->purpose != NULL && s->t->closed)
            tl_closed_notes(s->t, extras);
        else if (s->request->purpose != NULL)
            status = tl_story_notes(s->t, cases, s->request->purpose, extras, why);
        tl_json_free(cases);
    }
    TL_FORMAT(sql, TL_EVENT_SELECT "%s AND l.case_id = c.case_id%s ORDER BY l.leaf", from[1],
              s->t->closed ? " AND " TL_IN_CLOSED_FILE : "");
    TL_EACH_ROW (row, s->t->book->db, sql, &key, 1)
        take_record(s, row);
    keep_extras(s, extras);
    tl_json_free(extras);
    return status;
}

static int later_text(const struct tl_json *a, const struct tl_json *b, const char *key)
{
    return strcmp(tl_json_get_str(b, key), tl_json_get_str(a, key));
}

/* Within a day, what the ledger lacks is the newest. */
TL_POINTER_ORDER(newest_first, struct tl_json, later_text(a, b, "date"),
                 TL_COMPARE(tl_json_get_int_or(b, "leaf", INT64_MAX),
                            tl_json_get_int_or(a, "leaf", INT64_MAX)),
                 later_text(a, b, "at"), later_text(a, b, "message"), later_text(a, b, "words"));

/* A column of its own would be lost on a narrow screen. */
static void set_headline(struct tl_json *event)
{
    struct tl_line line = {.currency = 0};
    bool is_void = false;

    (void)tl_json_truth(tl_json_get(event, "void"), &is_void);
    tl_line_add(&line, is_void ? "Had no effect: " : "");
    tl_line_add(&line, tl_json_get_str(event, "title"));
    tl_line_set(&line, event, "headline");
}

static void finish(struct story *s, struct tl_json *event)
{
    struct tl_json *own = tl_json_object();

    set_headline(event);
    tl_event_explain(s->t, event);
    if (s->request->purpose != NULL)
        tl_story_words(s->t, event);
    tl_json_set_str(own, "case", tl_json_get_str(event, "case"));
    tl_casebook_own(s->t->book, own);
    tl_json_set(event, "number", tl_json_keep(tl_json_get(own, "number")));
    tl_json_free(own);
}

enum tl_status tl_story_events(struct tl_timeline *t, const struct tl_story_request *request,
                               struct tl_json *events, bool *more, struct tl_why *why)
{
    struct story s = {
        .t = t, .request = request, .by_ref = tl_json_object(), .told = tl_json_object()};
    const enum tl_status status = gather(&s, why);
    size_t at = request->offset;

    TL_SORT(s.event, s.count, newest_first);
    for (; status == TL_OK && at < s.count &&
           (request->limit == 0 || at - request->offset < request->limit);
         at++) {
        finish(&s, s.event[at]);
        tl_json_add(events, tl_json_keep(s.event[at]));
    }
    *more = at < s.count;
    for (size_t i = 0; i < s.count; i++)
        tl_json_free(s.event[i]);
    tl_mem_free((void *)s.event);
    tl_json_free(s.by_ref);
    tl_json_free(s.told);
    return status;
}

enum tl_status tl_case_story(struct tl_workspace *ws, const struct tl_story_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *take[] = {tl_json_array(), tl_json_object()};
    struct tl_timeline t;
    bool more = false;
    enum tl_status status = tl_timeline_open_as(&t, ws, &request->name, TL_TIMELINE_EITHER, why);

    if (status == TL_OK)
        status = tl_story_events(&t, request, take[0], &more, why);
    tl_json_set_bool(take[1], "more", more);
    status = tl_timeline_close(&t, status, why);
    return tl_emit_if_ok(status, sink, &tl_story_shape, take, why);
}
