/* Stores what the assistant has made of a reply so far. */
#include "private.h"

#include <stdarg.h>

void tl_tell_staff(struct tl_reply_analysis *h, const char *format, ...)
{
    struct tl_json *told = tl_json_keep(tl_json_get(h->reply.ask.notes, TL_NOTE_TOLD));
    char text[500];
    bool known = false;
    va_list values;

    va_start(values, format);
    tl_shorten_list(text, sizeof text, format, values);
    va_end(values);
    told = told != NULL ? told : tl_json_array();
    TL_EACH_ITEM (item, told)
        known |= strcmp(tl_json_chars(item), text) == 0;
    if (!known)
        tl_json_add(told, tl_json_str(text));
    tl_json_set(h->reply.ask.notes, TL_NOTE_TOLD, told);
}

static void raise_alarm(struct tl_reply_analysis *h)
{
    if (!TL_SAID(h, SELF_HARM) || tl_json_get_bool(h->reply.ask.notes, "alarm"))
        return;
    tl_json_set_bool(h->reply.ask.notes, "alarm", true);
    tl_sender_set(h->records, TL_SAFETY_ALARMS, tl_sender_number(h->records, TL_SAFETY_ALARMS) + 1,
                  "");
}

/* Nothing comes back that an erasure has removed meanwhile. */
enum tl_status tl_analysis_keep(struct tl_reply_analysis *h, const struct tl_json *answer,
                                struct tl_why *why)
{
    char words[TL_INTENTS_WORDS];
    const struct tl_alias id = h->occasion == 0 ? tl_alias_of(h->records, "answer", h->reply.id)
                                                : tl_alias_of(h->records, h->reply.id,
                                                              tl_intents_words(words, h->occasion));
    struct tl_db *db = h->records->db;

    tl_db_begin(db);
    if (tl_db_number(db, "SELECT count(sealed) FROM inbound WHERE id = ?", TL_VALUES(h->reply.id),
                     0) == 0)
        return tl_records_commit(db, why);
    raise_alarm(h);
    if (h->superseded[0] != '\0')
        tl_talk_supersede(h->records, h->superseded);
    h->superseded[0] = '\0';
    tl_read_back_store(h);
    tl_ask_row_keep(h->records, &h->reply.ask);
    if (h->closes || tl_json_get_bool(h->reply.ask.notes, TL_NOTE_COURTESY))
        tl_reply_close(h->records, h->reply.id);
    if (answer != NULL && tl_answer_row_add(h->records, &id, h->reply.id, answer, !h->page) &&
        h->page && tl_json_get_bool(answer, "closes"))
        tl_reply_close(h->records, h->reply.id);
    return tl_records_commit(db, why);
}
