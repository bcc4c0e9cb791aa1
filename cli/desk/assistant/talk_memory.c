/* Keeps a conversation's state in the notes of its replies, and finds the latest. */
#include "private.h"

#include "base/mem.h"

#include "tl/basics.h"

#define EARLIER_MAX "60"
#define LATE_YES_S  (90 * TL_DAY_S)

/* ---- as JSON ---- */

/* clang-format off */
#define TERMS_FIELDS(F) F(kind, enum tl_terms_kind) F(amount_minor, int64_t) F(step, enum tl_step) \
    F(on, int32_t) F(owed_minor, int64_t) F(extras.down_minor, int64_t) \
    F(extras.then_on, int32_t) F(extras.second_day, uint8_t)
#define MEMORY_FIELDS(F) F(turn, int64_t) F(agreed_s, int64_t) F(had_plan, bool) F(quiet, bool)    \
    F(discreet, bool) F(state.stage, enum tl_talk_stage) F(state.needs, enum tl_assent)            \
    F(state.was_read, bool) F(state.stalls, int32_t) F(state.with_person, bool)                    \
    F(state.wish.kind, enum tl_terms_kind) F(state.wish.amount_minor, int64_t)                     \
    F(state.wish.typed, bool) F(state.wish.all, bool) F(state.wish.least, bool)                    \
    F(state.wish.count, int32_t) F(state.wish.unit, int32_t) F(state.wish.pay_unit, int32_t)       \
    F(state.wish.on, int32_t) F(state.wish.from_on, int32_t) F(state.wish.until_on, int32_t)       \
    F(state.wish.needs_day, bool) F(state.wish.needs_purpose, bool) F(state.wish.autopay, bool)    \
    F(reply.move, enum tl_move) F(reply.questions, unsigned) F(reply.needs_person, bool)           \
    F(reply.changed, bool) F(spanish, int32_t) F(news_turn, int64_t) F(proposed, bool) \
    F(reply.corrects, bool) F(state.wish.down_minor, int64_t) F(state.wish.then_on, int32_t) \
    F(state.wish.month_day[0], int32_t) F(state.wish.month_day[1], int32_t)
/* clang-format on */
#define PUT(field, type) tl_json_set_int(object, #field, (int64_t)from->field);
#define GET(field, type) out->field = (type)tl_json_get_int(object, #field);

struct tl_json *tl_terms_json(const struct tl_terms *from)
{
    struct tl_json *object = tl_json_object();

    TERMS_FIELDS(PUT)
    return object;
}

struct tl_terms tl_terms_of_json(const struct tl_json *object)
{
    struct tl_terms out[1];

    TERMS_FIELDS(GET)
    return *out;
}

void tl_talk_memory_note(struct tl_json *notes, const struct tl_talk_memory *from)
{
    struct tl_json *object = tl_json_object();

    MEMORY_FIELDS(PUT)
    tl_json_set_str(object, "case", from->debt);
    TL_SET(object, TL_TREE("terms", tl_terms_json(&from->state.terms)),
           TL_TREE("agreed", tl_terms_json(&from->state.agreed)),
           TL_TREE("said", tl_terms_json(&from->reply.terms)));
    tl_json_set(notes, TL_NOTE_TALK, object);
}

bool tl_talk_memory_read(struct tl_talk_memory *out, const struct tl_json *notes)
{
    const struct tl_json *object = tl_json_get(notes, TL_NOTE_TALK);

    MEMORY_FIELDS(GET)
    TL_COPY(out->debt, tl_json_get_str(object, "case"));
    out->state.terms = tl_terms_of_json(tl_json_get(object, "terms"));
    out->state.agreed = tl_terms_of_json(tl_json_get(object, "agreed"));
    out->reply.terms = tl_terms_of_json(tl_json_get(object, "said"));
    if (out->reply.move == TL_MOVE_AGREE && !tl_acts_hold(notes, TL_DID_AGREE))
        out->state = (struct tl_talk){.with_person = true};
    return object != NULL;
}

/* ---- what came before ---- */

struct talk_memory_history {
    const struct tl_reply_analysis *h;
    struct tl_talk_past *past;
    int64_t last_s;
    /* The newest other reply that says more than yes: of all, and of those that are unread. */
    int64_t other_s, unread_s;
};

static bool only_agrees(struct tl_records *records, const char *id, const struct tl_cell *sealed)
{
    struct tl_json *words = tl_sealed_open(records, id, sealed);
    char *own = tl_ruling_own_text(NULL, tl_json_get_chars(words, "text"));
    const bool agrees = tl_talk_only_agrees(own);

    tl_mem_free(own);
    tl_json_free(words);
    return agrees;
}

static bool is_same_writer(const struct tl_reply_analysis *h, const struct tl_db_row *row,
                           const struct tl_ask_row *ask)
{
    return tl_row_int(row, "way") == h->reply.way && ask->debtor == h->reply.ask.debtor &&
           (h->page ||
            tl_bytes_eq(tl_row_bytes(row, "address"), tl_bytes_str(h->reply.address.text)));
}

/* The newest come first. */
static void recall(struct talk_memory_history *r, const struct tl_db_row *row)
{
    const int64_t time_s = tl_row_int(row, "time_s");
    struct tl_talk_memory memory;
    struct tl_ask_row ask;
    char id[33];
    bool unread;

    TL_ROW_COPY(id, row, "id");
    unread = !tl_ask_row_read(r->h->records, id, &ask) || ask.unread;
    r->past->waits |= tl_row_cell(row, "handled_s")->kind != TL_CELL_INT && !unread &&
                      r->h->reply.time_s - time_s < TL_TALK_MEMORY_S;
    if (tl_talk_memory_read(&memory, ask.notes) && is_same_writer(r->h, row, &ask)) {
        r->past->today += r->h->reply.time_s - time_s < TL_DAY_S;
        if (memory.turn > r->past->last.turn) {
            r->past->last = memory;
            r->last_s = time_s;
            (void)memcpy(r->past->id, id, sizeof id);
        }
    } else if ((r->other_s == 0 || (unread && r->unread_s == 0)) &&
               !only_agrees(r->h->records, id, tl_row_cell(row, "sealed"))) {
        r->other_s = r->other_s != 0 ? r->other_s : time_s;
        r->unread_s = unread ? time_s : r->unread_s;
    }
    tl_json_free(ask.notes);
}

/* Whether the reply answers what we said to that one.  A text answers our latest message, unless
 * the two have crossed. */
static bool answers_last(const struct tl_reply_analysis *h, const char *last)
{
    struct tl_json *answers = tl_answer_rows(h->records, last);
    const bool talked = tl_json_has_str(tl_json_at(answers, 0), "form", "answer_talk");

    tl_json_free(answers);
    if (h->page)
        return talked && h->question != NULL &&
               (h->question->after == NULL || strcmp(h->question->after, last) == 0);
    return talked && h->reply.message[0] != '\0' && !tl_json_get_bool(h->reply.words, "crossed") &&
           tl_db_number(h->records->db, "SELECT 1 FROM ask_answer WHERE ask = ? AND message = ?",
                        TL_VALUES(last, h->reply.message), 0) != 0;
}

struct tl_talk_past tl_talk_recall(const struct tl_reply_analysis *h)
{
    struct tl_talk_past past = {.id = ""};
    struct talk_memory_history r = {.h = h, .past = &past};

    TL_EACH_ROW (
        row, h->records->db,
        "SELECT id, time_s, way, address, handled_s, sealed FROM inbound WHERE customer = ?"
        " AND customer <> '' AND id <> ? AND kind = ? AND time_s > ? AND sealed IS NOT NULL"
        " ORDER BY time_s DESC LIMIT " EARLIER_MAX,
        TL_VALUES(h->reply.customer.text, h->reply.id, TL_INBOUND_REPLY,
                  h->reply.time_s - LATE_YES_S))
        recall(&r, row);
    /* A late yes gets the terms again, as they are today.  All else begins afresh. */
    if (h->reply.time_s - r.last_s >= TL_TALK_MEMORY_S)
        return past.last.state.stage >= TL_TALK_OFFERED && past.last.state.stage != TL_TALK_DONE &&
                       tl_talk_only_agrees(h->own)
                   ? past
                   : (struct tl_talk_past){.id = "", .waits = past.waits};
    past.saw_last = past.last.turn > 0 && r.other_s <= r.last_s && r.unread_s < r.last_s &&
                    h->reply.time_s >= r.last_s && answers_last(h, past.id);
    return past;
}

void tl_talk_supersede(struct tl_records *records, const char *id)
{
    const struct tl_alias answer = tl_alias_of(records, "answer", id);
    struct tl_json *answers = tl_answer_rows(records, id);
    struct tl_json *facts = tl_json_keep(tl_json_at(answers, 0));
    struct tl_ask_row ask = {.notes = NULL};

    if (tl_json_get_bool(facts, "passing")) {
        if (tl_ask_row_read(records, id, &ask) && tl_proposal_intent(ask.notes) != 0) {
            tl_json_set(ask.notes, TL_NOTE_PROPOSAL, tl_json_null());
            tl_ask_row_keep(records, &ask);
        }
        if (tl_db_number(records->db, "SELECT to_send FROM ask_answer WHERE id = ?",
                         TL_VALUES(answer.text), 0) != 0) {
            tl_json_set_str(facts, "delivery", "It was not sent: the customer has written again.");
            tl_answer_row_set(records, answer.text, facts, "", false);
        }
        if (tl_json_get(facts, "answer_by") == NULL)
            tl_reply_close(records, id);
    }
    tl_json_free(ask.notes);
    tl_json_free(facts);
    tl_json_free(answers);
}
