/* Takes the writer's yes or no to what the assistant read back (ADR 204).
 *
 * A yes only marks the earlier reply, which is then read again.  So its acts get the same checks as
 * before, against the debts as they are now. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "intents/cues.h"

#define GREETING_MAX 30u /* bytes */

static bool is_asked(const struct tl_json *notes)
{
    return tl_json_has_str(notes, TL_NOTE_READ_BACK, TL_READ_BACK_ASKED);
}

bool tl_read_back_is_open(const struct tl_json *notes)
{
    return is_asked(notes) && tl_prepared_intents(notes) != 0;
}

/* What follows "Hi Pat," or "Dear Acme Supply,"; or else all of the text. */
static const char *after_greeting(const char *text)
{
    const size_t len = strcspn(text, ",!\n");
    char *folded = tl_cues_fold(tl_bytes(text, len));
    bool greets = len <= GREETING_MAX && tl_cue_found(folded, "^ hi |^ hello |^ dear |^ hola ");

    for (size_t i = 1; i < len; i++)
        greets &= text[i - 1u] != ' ' || text[i] < 'a';
    tl_mem_free(folded);
    return greets ? text + len : text;
}

enum tl_talk_verdict tl_read_back_verdict(const struct tl_json *notes, const char *text,
                                          int32_t today)
{
    const struct tl_json *acts = tl_json_get(notes, TL_NOTE_PREPARED);
    const char *day = tl_json_get_str(tl_json_at(acts, 0), "day");
    struct tl_talk_subject subject = {.paid = tl_prepared_intents(notes) ==
                                              TL_INTENTS_OF(PAYMENT_SENT)};
    bool one_day = true;

    TL_EACH_ITEM (act, acts) {
        one_day &= tl_json_has_str(act, "day", day);
        subject.minor += tl_json_get_int(act, "amount_minor");
    }
    subject.promised = one_day && tl_date_parse(tl_bytes_str(day), &subject.on);
    return tl_talk_verdict_on(after_greeting(text), today, &subject);
}

void tl_read_back_note(struct tl_ask_row *asked, bool yes)
{
    TL_SET(asked->notes, TL_STR(TL_NOTE_READ_BACK, yes ? TL_READ_BACK_YES : TL_READ_BACK_NO),
           TL_BOOL(TL_NOTE_SETTLED, false));
    asked->unread |= yes;
}

/* Finds the same writer's reply whose answer this one answers. */
static void find_asked(struct tl_reply_analysis *h)
{
    const struct tl_stored_reply *reply = &h->reply;
    const bool by_thread = !h->page && tl_is_our_answer(h->records, &h->origin) &&
                           !tl_json_get_bool(reply->words, "crossed");
    const char *message = by_thread ? reply->message : "?";
    const char *after = h->question != NULL && h->question->after != NULL ? h->question->after : "";
    char id[33] = "";

    TL_FIRST_ROW (
        row, h->records->db,
        "SELECT i.id FROM inbound i WHERE i.customer = ? AND i.way = ? AND i.address = ?"
        " AND i.time_s > ? AND i.id <> ? AND (i.id = ? OR i.id IN (SELECT reply FROM draft"
        " WHERE message = ?) OR EXISTS (SELECT 1 FROM ask_answer a WHERE a.ask = i.id AND"
        " a.message = ?))",
        TL_VALUES(reply->customer.text, reply->way, reply->address.text,
                  reply->time_s - TL_TALK_MEMORY_S, reply->id, after, message, message))
        TL_ROW_COPY(id, row, "id");
    if (id[0] != '\0' && tl_ask_row_read(h->records, id, &h->asked) &&
        (!is_asked(h->asked.notes) || h->asked.debtor != reply->ask.debtor))
        h->asked.id[0] = '\0';
}

/* The portal takes a yes or no before it becomes a reply; see page.c. */
bool tl_read_back_hear(struct tl_reply_analysis *h)
{
    const struct tl_json *words = h->reply.words;
    const struct tl_intents *intents = &h->reply.intents;
    enum tl_talk_verdict verdict;

    if (h->off || tl_json_get_bool(words, "by_machine") ||
        !(h->known || tl_json_get_bool(words, "verified")))
        return false;
    find_asked(h);
    if (h->page || h->asked.id[0] == '\0' || tl_json_count(tl_json_get(words, "files")) > 0 ||
        (tl_prepared_intents(h->asked.notes) |
         tl_noted_intents(h->asked.notes, TL_NOTE_ACCEPTED)) == 0)
        return false;
    verdict = tl_read_back_verdict(h->asked.notes, h->own, tl_received_on(h));
    /* The recognizer does not know what we asked, and so guesses that "no" refuses to pay. */
    if (verdict == TL_TALK_NEITHER ||
        (intents->found & TL_INTENTS_PROTECTED &
         ~(intents->guessed & (TL_INTENTS_OF(REFUSE) | TL_INTENTS_OF(DISPUTE)))) != 0)
        return false;
    tl_read_back_note(&h->asked, verdict == TL_TALK_YES);
    tl_json_set_bool(h->reply.ask.notes, TL_NOTE_COURTESY, true);
    return true;
}

void tl_read_back_ask(struct tl_reply_analysis *h)
{
    const struct tl_json *earlier = tl_json_get(h->asked.notes, TL_NOTE_PREPARED);
    bool corrects = h->asked.id[0] != '\0' && tl_json_count(h->prepared) > 0 &&
                    (tl_prepared_intents(h->asked.notes) & TL_INTENTS_OF(UPDATE_CONTACT)) == 0;

    tl_json_set_str(h->reply.ask.notes, TL_NOTE_READ_BACK, TL_READ_BACK_ASKED);
    TL_EACH_ITEM (act, earlier)
        corrects &= tl_debts_have(h->prepared, tl_json_get_str(act, "case"));
    if (corrects)
        TL_SET(h->asked.notes, TL_STR(TL_NOTE_READ_BACK, TL_READ_BACK_CORRECTED),
               TL_TREE(TL_NOTE_PREPARED, tl_json_array()));
}

/* Staff may have marked the earlier reply as done before the yes or no came. */
void tl_read_back_store(struct tl_reply_analysis *h)
{
    if (h->asked.id[0] == '\0' || is_asked(h->asked.notes))
        return;
    tl_ask_row_keep(h->records, &h->asked);
    if (tl_json_has_str(h->asked.notes, TL_NOTE_READ_BACK, TL_READ_BACK_CORRECTED))
        tl_reply_close(h->records, h->asked.id);
    else
        tl_db_put(h->records->db, "UPDATE inbound SET handled_s = NULL WHERE id = ?",
                  TL_VALUES(h->asked.id));
}
