/* Finds the debts of a reply, and applies the rule (intents/ruling.h) to them. */
#include "private.h"

#include "base/among.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "intents/cues.h"
#include "messages/drafts.h"
#include "workspace/inside.h"

#include "tl/file.h"

#include <strings.h>

static_assert(TL_DEBTOR_DEBTS_MAX <= TL_MENTIONS_DEBTS_MAX, "the rule takes all of them");

void tl_heard_origin(struct tl_records *records, const struct tl_stored_reply *reply,
                     struct tl_journal_row *out)
{
    (void)tl_journal_find(records, TL_JOURNAL_SELECT "id = ?",
                          reply->way == TL_WAY_PORTAL ? tl_json_get_str(reply->ask.notes, "message")
                                                      : reply->message,
                          out);
}

bool tl_is_our_answer(struct tl_records *records, const struct tl_journal_row *message)
{
    struct tl_stored_drafts drafts;
    bool ours;

    if (strcmp(message->step, TL_STEP_OWN_ANSWER) != 0)
        return strcmp(message->step, TL_STEP_ANSWER) == 0 ||
               strcmp(message->step, TL_STEP_COPY) == 0;
    drafts = tl_drafts_read(records, TL_DRAFT_SELECT "d.message = ?", TL_VALUES(message->id));
    ours = drafts.count > 0 && tl_json_get_bool(drafts.item[0].body, "automated");
    tl_drafts_free(&drafts);
    return ours;
}

int32_t tl_received_on(const struct tl_reply_analysis *h)
{
    return tl_moment_of(h->reply.time_s, tl_local_offset_min(h->reply.time_s)).date;
}

bool tl_heard_words(const struct tl_reply_analysis *h, const char *letters)
{
    const size_t len = strlen(letters);

    for (const char *at = h->own; *at != '\0'; at++)
        if (strncasecmp(at, letters, len) == 0)
            return true;
    return false;
}

bool tl_heard_cue(const struct tl_reply_analysis *h, const char *cue)
{
    char *folded = tl_cues_fold(tl_bytes_str(h->own));
    const bool found = tl_cue_found(folded, cue);

    tl_mem_free(folded);
    return found;
}

void tl_analysis_begin(struct tl_reply_analysis *h)
{
    struct tl_ask_row *ask = &h->reply.ask;
    const struct tl_intents *intents = &h->reply.intents;

    h->page = h->reply.way == TL_WAY_PORTAL;
    h->known = ask->has_case && (h->page || tl_json_get_bool(h->reply.words, "answerable"));
    (void)memcpy(ask->id, h->reply.id, sizeof ask->id);
    if (ask->notes == NULL)
        ask->notes = tl_json_object();
    tl_heard_origin(h->records, &h->reply, &h->origin);
    h->own = tl_ruling_own_text(NULL, tl_json_get_chars(h->reply.words, "text"));
    h->ruling.said = intents->found & ~intents->guessed;
    h->open = tl_json_array();
    h->about = tl_json_array();
    h->disputed = tl_json_array();
    h->meant = tl_json_array();
    h->prepared = tl_json_array();
}

void tl_analysis_fini(struct tl_reply_analysis *h)
{
    tl_stored_reply_fini(&h->reply);
    tl_mem_free(h->own);
    tl_json_free(h->debts);
    tl_json_free(h->open);
    tl_json_free(h->about);
    tl_json_free(h->disputed);
    tl_json_free(h->meant);
    tl_json_free(h->prepared);
    tl_json_free(h->asked.notes);
    tl_json_free(h->answer);
    tl_wipe(&h->who, sizeof h->who);
}

static bool was_named(const struct tl_reply_analysis *h, const struct tl_json *debt)
{
    const struct tl_cell cells[] = {tl_cell_text(tl_json_get_str(debt, "case")),
                                    tl_cell_text(h->origin.id)};
    const struct tl_id id = tl_heard_case(debt);

    if (h->page || h->origin.id[0] == '\0')
        return h->page || memcmp(&id, &h->reply.ask.case_id, sizeof id) == 0;
    return tl_db_number(h->records->db,
                        "SELECT 1 FROM message_case WHERE case_id = ? AND message = ?", cells, 2,
                        0) != 0;
}

static bool is_business(const struct tl_json *debts)
{
    TL_EACH_ITEM (debt, debts)
        if (tl_json_get_bool(debt, "consumer"))
            return false;
    return tl_json_count(debts) > 0;
}

static size_t list_open(struct tl_reply_analysis *h, struct tl_open_debt *out)
{
    size_t count = 0;

    TL_EACH_ITEM (debt, h->debts) {
        const bool dollars = tl_json_get_int(debt, "currency") == TL_DOLLARS;

        if (!tl_json_has_str(debt, "state", "open"))
            continue;
        out[count] =
            (struct tl_open_debt){.number = tl_json_get_str(debt, "number"),
                                  .owed_cents = dollars ? tl_json_get_int(debt, "owed_minor") : 0,
                                  .consumer = tl_json_get_bool(debt, "consumer"),
                                  .asked = was_named(h, debt)};
        tl_json_add(h->open, tl_json_keep(debt));
        if (out[count++].asked)
            tl_json_add(h->about, tl_json_keep(debt));
    }
    return count;
}

static void apply_rule(struct tl_reply_analysis *h, const struct tl_recognizer *recognizer)
{
    const struct tl_json *notes = h->reply.ask.notes;
    struct tl_open_debt open[TL_DEBTOR_DEBTS_MAX];
    const size_t count = list_open(h, open);
    struct tl_ruling *ruling = &h->ruling;

    h->business = is_business(h->debts);
    *ruling = tl_ruling_of(
        &(struct tl_ruling_request){.recognizer = recognizer,
                                    .intents = &h->reply.intents,
                                    .subject = tl_json_get_chars(h->reply.words, "subject"),
                                    .text = tl_json_get_chars(h->reply.words, "text"),
                                    .business = h->business,
                                    .debts = {open, count},
                                    .confirmed = tl_noted_intents(notes, TL_NOTE_CONFIRMED)});
    for (size_t i = 0; i < count; i++) {
        if (ruling->disputed[i])
            tl_json_add(h->disputed, tl_json_keep(tl_json_at(h->open, i)));
        if (ruling->meant[i])
            tl_json_add(h->meant, tl_json_keep(tl_json_at(h->open, i)));
    }
    /* A form has done what it is for, so only a danger in its words is left. */
    if (tl_json_get(notes, "topic") != NULL) {
        ruling->acts &= TL_INTENTS_OF(SELF_HARM);
        ruling->suggested &= TL_INTENTS_OF(SELF_HARM);
        ruling->to_ask = 0;
    }
}

static bool is_paid(const struct tl_json *debt)
{
    return tl_json_has_str(debt, "state", "paid") || tl_json_has_str(debt, "state", "settled");
}

static enum tl_status find_paid_since(struct tl_reply_analysis *h, struct tl_why *why)
{
    struct tl_casebook *book;
    enum tl_status status;

    TL_EACH_ITEM (debt, h->debts)
        if (!is_paid(debt))
            return TL_OK;
    status = tl_workspace_book(h->ws, &book, why);
    if (status != TL_OK)
        return status;
    h->paid_since =
        tl_json_count(h->debts) > 0 &&
        tl_db_number(book->db,
                     "SELECT count(*) FROM leaf WHERE case_id = ? AND void = 0 AND type ="
                     " 'PAYMENT' AND date >= ?",
                     TL_VALUES(TL_ID_TEXT(&h->reply.ask.case_id), TL_DATE(tl_received_on(h))),
                     0) > 0;
    return tl_db_status(book->db, why);
}

enum tl_status tl_analysis_debts(struct tl_reply_analysis *h, const struct tl_reply_reader *reader,
                                 struct tl_why *why)
{
    enum tl_status status = tl_workspace_reach(h->ws, why);

    h->who.case_id = h->reply.ask.case_id;
    h->who.debtor = h->reply.ask.debtor;
    /* No customer number leads to a joint debtor's other debts. */
    if (h->who.debtor != 0)
        (void)memcpy(h->who.message, h->origin.id, sizeof h->who.message);
    if (h->question != NULL)
        h->who = *h->question->who;
    else if (status == TL_OK)
        status = tl_debtor_find(h->ws, &h->who, why);
    if (status == TL_OK)
        status = tl_debtor_debts(h->ws, &h->who, &h->debts, why);
    if (status == TL_OK)
        status = find_paid_since(h, why);
    if (status == TL_OK)
        apply_rule(h, reader->recognizer);
    if (status != TL_ERR_NOT_FOUND)
        return status;
    /* The debt has left the member, or was erased. */
    *why = (struct tl_why){0};
    h->known = false;
    return TL_OK;
}

bool tl_debts_have(const struct tl_json *debts, const char *case_hex)
{
    return tl_json_find(debts, "case", case_hex) != NULL;
}

bool tl_debts_may_prompt(const struct tl_json *debts)
{
    TL_EACH_ITEM (debt, debts)
        if (!tl_json_get_bool(debt, "may_prompt") || tl_json_get_bool(debt, "paused"))
            return false;
    return true;
}
