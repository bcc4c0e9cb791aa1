/* Gives stored replies to the recognizer. */
#include "reply_intents.h"

#include "base/mem.h"

#include <string.h>

struct counting {
    struct tl_reply_reader reader;
    int64_t *count;
};

/* Our own subject may name a law firm or a hospital, which says nothing about the debtor. */
static void blank_our_subject(char *subject, struct tl_records *records,
                              const struct tl_cell answered[2])
{
    char id[TL_MESSAGE_ID_TEXT];
    struct tl_json *words;
    const char *ours;
    char *at;

    tl_cell_copy(id, sizeof id, &answered[0]);
    words = tl_sealed_open(records, id, &answered[1]);
    ours = tl_json_chars(tl_json_get(words, "subject"));
    at = ours != NULL ? strstr(subject, ours) : NULL;
    if (at != NULL)
        (void)memset(at, ' ', strlen(ours));
    tl_json_free(words);
}

struct tl_intents tl_reply_intents(struct tl_reply_reader *reader, const struct tl_json *words,
                                   const struct tl_cell answered[2])
{
    const char *given = tl_json_chars(tl_json_get(words, "subject"));
    char *subject = given != NULL && given[0] != '\0' ? tl_mem_copy(given, strlen(given)) : NULL;
    struct tl_intents intents;

    if (reader->recognizer == NULL)
        reader->recognizer = tl_recognizer_new();
    if (subject != NULL)
        blank_our_subject(subject, reader->records, answered);
    intents =
        tl_intents_read(reader->recognizer, subject, tl_json_chars(tl_json_get(words, "text")));
    tl_mem_free(subject);
    return intents;
}

/* id and sealed of the reply, and then of our message */
static bool count_reply(void *host, const struct tl_db_row *row)
{
    struct counting *c = host;
    struct tl_json *words;
    char id[33];

    tl_cell_copy(id, sizeof id, &row->cell[0]);
    words = tl_sealed_open(c->reader.records, id, &row->cell[1]);
    c->count[tl_reply_intents(&c->reader, words, &row->cell[2]).first]++;
    tl_json_free(words);
    return true;
}

void tl_replies_count(struct tl_records *records, int64_t count[TL_INTENT_COUNT])
{
    struct counting c = {.reader = {.records = records}};

    c.count = count;
    tl_db_each(records->db,
               "SELECT i.id, i.sealed, m.id AS ours, m.sealed AS our_words FROM inbound i LEFT JOIN"
               " message m ON m.id = i.message WHERE i.handled_s IS NULL",
               NULL, 0, &(struct tl_db_visitor){count_reply, &c});
    tl_recognizer_free(c.reader.recognizer);
}
