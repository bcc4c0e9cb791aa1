/* Adds to a story what the ledger does not have: notes, and the words of messages. */
#include "private.h"

#include "actions/act.h"
#include "base/mem.h"
#include "base/moment.h"
#include "client/vault_read.h"
#include "messages/journal.h"
#include "pipeline/ways.h"
#include "records/moves.h"
#include "reporting/answer_ref.h"

static struct tl_json *event_new(const char *case_id, const char *topic)
{
    return TL_OBJECT(TL_STR("case", case_id), TL_STR("topic", topic));
}

/* ---- notes ---- */

struct extra_notes {
    struct tl_timeline *t;
    const struct tl_id *id;
    struct tl_json *events;
};

static void add_note(const struct extra_notes *n, const char *case_id, const struct tl_json *note)
{
    struct tl_json *event = event_new(case_id, "note");
    char pattern[48];
    int64_t version = 0;
    int64_t leaf;

    (void)tl_json_number(tl_json_at(note, 2), &version);
    TL_FORMAT(pattern, "{\"version\":%lld,%%", (long long)version);
    leaf = tl_db_number(n->t->book->db,
                        "SELECT leaf FROM leaf WHERE case_id = ? AND type = 'VAULT_PUT' AND void ="
                        " 0 AND replace(body, ' ', '') LIKE ?",
                        TL_VALUES(case_id, pattern), -1);
    if (leaf >= 0)
        tl_json_set_int(event, "leaf", leaf);
    TL_SET(event, TL_STR("title", "Note"), TL_TREE("date", tl_json_keep(tl_json_at(note, 0))),
           TL_TREE("words", tl_json_keep(tl_json_at(note, 1))));
    tl_json_add(n->events, event);
}

static void take_notes(void *host, size_t index, const struct tl_answer *answer)
{
    const struct extra_notes *n = host;
    struct tl_personal data;
    struct tl_json *notes;

    if (answer->status != TL_OK ||
        tl_record_decode(&tl_personal_record, &data, answer->body) != TL_OK)
        return;
    for (unsigned field = 1; (notes = tl_notes_field(data.fields, field)) != NULL; field++) {
        TL_EACH_ITEM (note, notes)
            if (tl_json_chars(tl_json_at(note, 1)) != NULL)
                add_note(n, TL_ID_TEXT(&n->id[index]), note);
        tl_json_free(notes);
    }
}

enum tl_status tl_story_notes(struct tl_timeline *t, const struct tl_json *cases,
                              const char *purpose, struct tl_json *events, struct tl_why *why)
{
    struct tl_id *id = tl_mem_new(tl_json_count(cases) + 1u, sizeof *id);
    size_t count = 0;
    enum tl_status status;

    TL_EACH_ITEM (item, cases)
        if (tl_json_get_int(item, "stored") != 0 &&
            tl_unhex(id[count].b, TL_ID_BYTES, tl_json_get_str(item, "case")))
            count++;
    status = tl_vault_read_each(t->ws->client,
                                &(struct tl_vault_reading){id, count, purpose, take_notes,
                                                           &(struct extra_notes){t, id, events}},
                                why);
    tl_mem_free(id);
    return status;
}

/* ---- messages ---- */

struct extra_lister {
    struct tl_timeline *t;
    const char *case_id;
    struct tl_json *events;
    struct tl_json *by_ref;
    struct tl_json *noted; /* the messages whose references it has */
    const struct tl_journal_row *message;
};

static void add_message(const struct extra_lister *l, const char *id, struct tl_moment moment,
                        struct tl_line *title)
{
    struct tl_json *event = event_new(l->case_id, "message");
    char text[TL_MOMENT_TEXT];

    tl_line_set(title, event, "title");
    tl_date_text(text, moment.date);
    tl_json_set_str(event, "date", text);
    tl_moment_text(text, moment.time_s, moment.offset_min);
    tl_json_set_str(event, "at", text);
    tl_json_set_str(event, "message", id);
    tl_json_add(l->events, event);
}

/* NULL: it did not go to the customer. */
static const char *state_words(const struct tl_journal_row *m)
{
    static const char *const words[][2] = {
        {TL_SENDING, " is being sent"},      {TL_UNCLEAR, " may or may not have been sent"},
        {TL_CALLING, " is under way"},       {TL_BATCHED, " is being printed"},
        {TL_PRINTED, " waits to be mailed"}, {TL_SENT, " sent"},
        {TL_BOUNCED, " came back"},          {TL_UNDELIVERED, " was not delivered"}};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (tl_journal_is(m, words[i][0]))
            return words[i][1];
    return NULL;
}

static void take_reply(const struct extra_lister *l, const struct tl_db_row *row)
{
    struct tl_line title = {.currency = 0};
    char ref[32];
    char id[33];

    TL_ROW_COPY(id, row, "id");
    TL_FORMAT(ref, "in-%.24s", id);
    tl_json_set_str(l->by_ref, ref, id);
    tl_line_add(&title, "The customer wrote by ");
    tl_line_word(&title, tl_ways[(uint64_t)tl_row_int(row, "way") % TL_ALL_WAYS].word);
    add_message(l, id, tl_moment_of(tl_row_int(row, "time_s"), l->message->offset_min), &title);
}

/* One message can have the steps of thousands of debts, so they are read once. */
static void note_references(const struct extra_lister *l)
{
    const struct tl_journal_row *m = l->message;

    if (tl_json_get(l->noted, m->id) != NULL)
        return;
    tl_json_set_bool(l->noted, m->id, true);
    /* An answer completes no step, and its record has the message's own reference. */
    if (strncmp(m->reference, TL_ANSWER_REF, strlen(TL_ANSWER_REF)) == 0)
        tl_json_set_str(l->by_ref, m->reference, m->id);
    TL_FEW_ROWS (found, l->t->records->db, "SELECT leaf, given_on FROM given WHERE reference = ?",
                 TL_VALUES(m->reference)) {
        int32_t day[2] = {m->day, m->day};
        char ref[TL_GIVEN_ENTRY_REF];

        if (!tl_date_parse(tl_row_bytes(found, "given_on"), &day[1]))
            day[1] = day[0];
        for (size_t i = 0; i < 2u; i++) {
            tl_given_entry_ref(ref, (uint64_t)tl_row_int(found, "leaf"), m->reference, day[i]);
            tl_json_set_str(l->by_ref, ref, m->id);
        }
    }
}

static void take_message(struct extra_lister l, const struct tl_db_row *row)
{
    struct tl_db *db = l.t->records->db;
    struct tl_line title = {.currency = 0};
    struct tl_journal_row m;

    tl_journal_row_read(&m, row);
    if (state_words(&m) == NULL)
        return;
    l.message = &m;
    tl_line_word(&title, tl_ways[m.way].word);
    tl_line_add(&title, state_words(&m));
    add_message(&l, m.id, (struct tl_moment){m.time_s, m.offset_min, m.day}, &title);
    note_references(&l);
    TL_FEW_ROWS (found, db,
                 "SELECT id, way, time_s FROM inbound WHERE message = ? AND kind IN (?, ?)",
                 TL_VALUES(m.id, TL_INBOUND_REPLY, TL_INBOUND_OPT_OUT))
        take_reply(&l, found);
}

void tl_story_messages(struct tl_timeline *t, const struct tl_json *cases, struct tl_json *events,
                       struct tl_json *by_ref)
{
    struct extra_lister l = {.t = t, .events = events, .by_ref = by_ref};
    char sql[512];

    l.noted = tl_json_object();
    TL_FORMAT(sql, TL_JOURNAL_SELECT "%s", TL_MESSAGES_EVER_NAMING);
    TL_EACH_ITEM (item, cases) {
        l.case_id = tl_json_get_str(item, "case");
        TL_EACH_ROW (row, t->records->db, sql, TL_VALUES(l.case_id))
            take_message(l, row);
    }
    tl_json_free(l.noted);
}

void tl_story_words(struct tl_timeline *t, struct tl_json *event)
{
    const struct tl_cell id = tl_cell_text(tl_json_get_chars(event, "message"));

    if (id.kind == TL_CELL_TEXT)
        TL_FIRST_ROW (row, t->records->db,
                      "SELECT sealed, 1 FROM message WHERE id = ? UNION ALL SELECT sealed, 0 FROM"
                      " inbound WHERE id = ?",
                      TL_VALUES(id, id)) {
            struct tl_json *words = tl_sealed_open(t->records, tl_json_get_str(event, "message"),
                                                   tl_row_cell(row, "sealed"));

            TL_SET(event, TL_FILLED("subject", tl_json_get_str(words, "subject")),
                   TL_FILLED("words", tl_json_get_str(words, "text")),
                   TL_BOOL("ours", row->cell[1].number != 0));
            tl_json_free(words);
        }
}
